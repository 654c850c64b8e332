"""A real ClamAV, which knows the one virus that is made for tests, looks at uploads."""

import hashlib
import subprocess
import time

import pytest
from django.core.exceptions import ValidationError
from django.core.files.uploadedfile import SimpleUploadedFile

from documents import antivirus, uploads
from tests.programs import installed

# In two pieces, so that no scanner takes this file for it.
EICAR = rb"X5O!P%@AP[4\PZX54(P^)7CC)7}$EICAR-STANDARD-" + rb"ANTIVIRUS-TEST-FILE!$H+H*"
CONFIGURATION = """
Foreground yes
User root
LocalSocket {folder}/socket
DatabaseDirectory {folder}/known
TemporaryDirectory {folder}
"""


@pytest.fixture(scope="module")
def scanner(tmp_path_factory):
    """The socket of a running clamd."""
    program = installed("clamd", package="clamav-daemon")
    folder = tmp_path_factory.mktemp("clamav")
    (folder / "known").mkdir()
    (folder / "known" / "own.hdb").write_text(
        f"{hashlib.md5(EICAR, usedforsecurity=False).hexdigest()}:{len(EICAR)}:Test\n"
    )
    (folder / "conf").write_text(CONFIGURATION.format(folder=folder))
    process = subprocess.Popen([program, "-c", folder / "conf"], stdout=subprocess.DEVNULL)
    until = time.monotonic() + 30
    while not (folder / "socket").exists() and time.monotonic() < until:
        time.sleep(0.1)
    yield str(folder / "socket")
    process.terminate()
    process.wait()


def upload(content):
    return uploads.check(SimpleUploadedFile("notes.txt", content))


def test_a_virus_is_refused_and_nothing_else(scanner, settings):
    settings.CLAMAV_SOCKET = scanner

    assert upload(b"Harmless").content.read() == b"Harmless"
    with pytest.raises(ValidationError, match=antivirus.INFECTED):
        upload(EICAR)


def test_nothing_is_taken_while_the_scanner_is_away(settings, tmp_path):
    settings.CLAMAV_SOCKET = str(tmp_path / "nobody")

    with pytest.raises(ValidationError, match=antivirus.AWAY):
        upload(b"Harmless")
