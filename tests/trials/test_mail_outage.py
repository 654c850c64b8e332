"""A mail server that stops and comes back: who looks after the portal learns of it, and nothing waits long after it."""

import subprocess
import sys
import time

import pytest

from tests.trials.field import FULL, sql

pytestmark = [pytest.mark.trial, pytest.mark.full_dose]
PROBLEMS = "import django; django.setup(); from config import health; print(*health.problems())"


def problems(field):
    """The names of what /readyz complains of."""
    command = [sys.executable, "-c", PROBLEMS]
    return subprocess.run(command, env=field.environment, capture_output=True, text=True, check=True).stdout.split()


def test_an_outage_is_noticed_and_ends_within_a_minute(field):
    field.start_worker()
    field.start_beat("config.celery")
    field.seed(5).wait()
    field.wait_until_settled(5, seconds=30)

    field.sink.kill()
    stopped = time.monotonic()
    field.seed(30, seconds=2).wait()  # the first five are told the same again, which is not sent
    if FULL:
        field.wait(lambda: problems(field) == ["outbox"], 300, "the outage to be noticed")
        print(f"mail server stopped: noticed after {time.monotonic() - stopped:.0f} s")
    else:
        assert problems(field) == []
        sql(field.database_url, "UPDATE outbox_email SET next_try_at = next_try_at - interval '4 minutes'")
        sql(field.database_url, "UPDATE outbox_email SET sent_at = sent_at - interval '4 minutes'")
        assert problems(field) == ["outbox"]

    field.start_sink()
    returned = time.monotonic()
    field.wait_until_settled(30, seconds=60)

    print(f"mail server back: all emails sent after {time.monotonic() - returned:.0f} s")
    assert field.duplicates() == []
    assert field.lost() == set()
    assert problems(field) == []
