"""One id in the log leads from the press of a button to the mail server."""

import json
import re
import subprocess
import sys
from urllib.parse import urlencode
from urllib.request import HTTPCookieProcessor, Request, build_opener

import pytest

from tests.pages import HIDDEN
from tests.trials.field import sql

pytestmark = pytest.mark.trial
REQUEST_ID = "0123456789abcdef0123456789abcdef"


def test_the_log_follows_a_press_to_the_mail_server(own_field):
    subprocess.run([sys.executable, "-m", "tests.trials.document"], env=own_field.environment, check=True)
    ((slug,),) = sql(own_field.database_url, "SELECT slug FROM clusters_group WHERE name = 'North cluster'")
    _, port = own_field.start_web()
    own_field.start_worker()
    browser, page = build_opener(HTTPCookieProcessor()), f"http://localhost:{port}/groups/{slug}/contact/"

    hidden = dict(HIDDEN.findall(browser.open(page).read().decode()))
    typed = {"name": "Ada Lowe", "email": "ada@schools.example", "message": "When do you meet?"}
    browser.open(Request(page, urlencode(hidden | typed).encode(), {"X-Request-ID": REQUEST_ID}))
    own_field.wait(lambda: " was sent." in (own_field.folder / "log").read_text(), 30, "the email")

    log = (own_field.folder / "log").read_text()
    lines = [json.loads(line) for line in log.splitlines() if line.startswith("{")]
    messages = "\n".join(line["message"] for line in lines if line["request_id"] == REQUEST_ID)
    (message_id,) = re.findall(r"clusters/contact/emails/\w+ waits to be sent: (\S+)", messages)
    assert "POST clusters:contact 302" in messages
    assert f"Email {message_id} was sent." in messages
    assert not re.search("ada lowe|schools.example|When do you meet", log, re.IGNORECASE)
