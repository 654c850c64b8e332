"""What nginx says by itself, with the site of deploy/nginx.conf and no portal behind it."""

import re
import socket
import subprocess
from http.client import HTTPConnection
from pathlib import Path

import pytest

from tests.ports import free_port
from tests.programs import installed

pytestmark = pytest.mark.trial


@pytest.fixture
def nginx(tmp_path, request):
    """A connection to that site, without TLS. Its parameter may be "http2"."""
    port, collected = free_port(), tmp_path / "current/build/collected"
    collected.parent.mkdir(parents=True)
    collected.symlink_to(Path("build/static").resolve())
    site = re.sub(r"listen \[::\].*|ssl_.*", "", Path("deploy/nginx.conf").read_text())
    site = site.replace("443 ssl http2", f"127.0.0.1:{port} {getattr(request, 'param', '')}")
    site = site.replace("listen 80", f"listen 127.0.0.1:{free_port()}")
    site = re.sub("/srv/portal|/var/log/nginx|/run", str(tmp_path), site)
    settings = tmp_path / "nginx.conf"
    main = f"master_process off; pid {tmp_path}/pid; error_log {tmp_path}/error.log;"
    settings.write_text(f"{main} events {{}} http {{ access_log off; {site} }}")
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


@pytest.mark.parametrize("nginx", ["http2"], indirect=True)
def test_too_large_an_upload_gets_the_same_page_over_http2(nginx, tmp_path):
    """Sent by hand (RFC 9113), because curl sometimes drops an answer that comes before its upload has ended."""
    fields = {":method": "POST", ":scheme": "http", ":authority": "portal", ":path": "/answer/s3cret/"}
    fields["content-length"] = "200000000"
    block = "".join(f"\0{len(name):c}{name}{len(value):c}{value}" for name, value in fields.items())
    preface, settings = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n", "\0\0\0\4\0\0\0\0\0"
    headers = f"\0\0{len(block):c}\1\4\0\0\0\1{block}"

    with socket.create_connection((nginx.host, nginx.port), timeout=10) as browser, browser.makefile("rb") as answer:
        browser.sendall((preface + settings + headers).encode("ascii"))
        title = next(line for line in answer if b"<title>" in line)

    assert b"too much to upload" in title
    assert not any("s3cret" in log.read_text() for log in tmp_path.glob("*.log"))


def test_the_log_names_the_page_that_got_no_answer(nginx, tmp_path):
    for address in "/search/?q=Ann", "/":  # by the time the second is answered, the first is logged
        nginx.request("POST", address)
        nginx.getresponse().read()

    assert "POST /search/ 502" in (tmp_path / "portal.log").read_text()
