"""What nginx says by itself, with the site of deploy/nginx.conf and no portal behind it."""

import re
import subprocess
from http.client import HTTPConnection
from pathlib import Path

import pytest

from tests.ports import free_port
from tests.programs import installed

pytestmark = pytest.mark.trial


@pytest.fixture
def nginx(tmp_path):
    """A connection to that site, without TLS."""
    port, collected = free_port(), tmp_path / "current/build/collected"
    collected.parent.mkdir(parents=True)
    collected.symlink_to(Path("build/static").resolve())
    site = re.sub(r"listen \[::\].*|ssl_.*", "", Path("deploy/nginx.conf").read_text())
    site = site.replace("443 ssl http2", f"127.0.0.1:{port}").replace("listen 80", f"listen 127.0.0.1:{free_port()}")
    site = re.sub("/srv/portal|/var/log/nginx|/run", str(tmp_path), site)
    settings = tmp_path / "nginx.conf"
    settings.write_text(f"master_process off; pid {tmp_path}/pid; events {{}} http {{ access_log off; {site} }}")
    command = [installed("nginx", package="nginx-light"), "-c", settings, "-e", tmp_path / "error.log"]
    subprocess.run(command, check=True)
    connection = HTTPConnection("127.0.0.1", port, timeout=10)
    yield connection
    connection.close()
    subprocess.run([*command, "-s", "stop"], check=True)


@pytest.mark.parametrize(
    ("size", "status", "said"), [(0, 502, "the portal isn’t answering"), (200_000_000, 413, "too much to upload")]
)
def test_its_errors_are_in_plain_words_and_not_cached(nginx, tmp_path, size, status, said):
    nginx.request("POST", "/answer/s3cret/", headers={"Content-Length": size})

    answer = nginx.getresponse()

    assert (answer.status, answer.getheader("Cache-Control")) == (status, None)
    assert said in answer.read().decode()
    assert not any("s3cret" in log.read_text() for log in tmp_path.glob("*.log"))
