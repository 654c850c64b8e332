"""What runs in a separate process is stopped at its limits."""

import time

import pytest

from common import separate


def test_what_takes_too_long_is_stopped():
    with pytest.raises(separate.StoppedError):
        separate.call(time.sleep, 5, seconds=1)


def test_what_takes_too_much_memory_is_stopped(caplog):
    with pytest.raises(separate.StoppedError):
        separate.call(bytearray, separate.MOST_MEMORY, seconds=20)

    assert "MemoryError" in caplog.text


def test_the_log_does_not_quote_what_could_not_be_read(caplog):
    with pytest.raises(separate.StoppedError):
        separate.call(int, "Tom is off sick", seconds=20)

    assert caplog.messages == ["builtins.int was stopped: ValueError"]


def test_what_a_library_prints_does_not_spoil_the_answer():
    assert separate.call(print, "3 is out of range", seconds=20) is None
