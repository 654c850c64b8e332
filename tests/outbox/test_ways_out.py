"""What a council's IT types into the settings: a mail server that wants a token, and a provider's own interface."""

import json
import os
import socket
import subprocess
import sys
import threading
from http.server import BaseHTTPRequestHandler, HTTPServer

import pytest

from outbox import actions as outbox
from outbox.delivery import deliver
from outbox.models import Email
from tests import mail_server, token_server


@pytest.fixture
def exchange():
    """A mail server that wants a token, and where tokens are given out: (script, environment)."""
    script = mail_server.WantsToken()
    controller = mail_server.start(script, auth_require_tls=False)
    with token_server.running() as address:
        yield (
            script,
            {
                "EMAIL_URL": f"smtp://portal%40council.example@127.0.0.1:{controller.port}",
                "MAIL_OAUTH_URL": address,
                "MAIL_OAUTH_FORM": "client_id=portal",
            },
        )
    controller.stop()


def send_test_email(**environment):
    command = [sys.executable, "manage.py", "sendtestemail", "it@council.example"]
    settings = {"DJANGO_SETTINGS_MODULE": "config.settings", **environment}
    return subprocess.run(command, env=os.environ | settings, capture_output=True, text=True, check=False)


def test_a_wrong_token_sends_nothing(exchange, no_earlier_attempts):
    script, environment = exchange

    assert "535" in send_test_email(**environment | {"MAIL_OAUTH_FORM": "client_id=other"}).stderr
    assert script.taken == []


def test_a_user_without_a_password_signs_in_with_a_token(exchange, no_earlier_attempts):
    script, environment = exchange

    assert send_test_email(**environment).stderr == ""
    assert [email["To"] for email in script.taken] == ["it@council.example"]


@pytest.mark.parametrize("name", ["St. Helens Schools", '"St. Helens, North"', "Ysgolion Môn"])
def test_the_senders_name_arrives_as_it_was_typed(name, exchange, no_earlier_attempts):
    script, environment = exchange

    assert send_test_email(**environment, DEFAULT_FROM_EMAIL=f"{name} <portal@council.example>").stderr == ""
    assert script.taken[0]["From"].addresses[0].display_name == name.strip('"')


@pytest.fixture
def provider():
    """A provider's own interface, as Postmark's is: the readers it was asked for, and the settings that lead there."""
    asked = []

    class Provider(BaseHTTPRequestHandler):
        def do_POST(self):
            asked.append(json.loads(self.rfile.read(int(self.headers["Content-Length"])))["To"])
            is_known = "unknown" not in asked[-1]
            self.send_response(200 if is_known else 422)
            self.send_header("Content-Type", "application/json")
            self.end_headers()
            said = {"ErrorCode": 0 if is_known else 300, "Message": "OK", "MessageID": "1", "To": asked[-1]}
            self.wfile.write(json.dumps([said]).encode())

        def log_message(self, *_):
            """Say nothing."""

    server = HTTPServer(("127.0.0.1", 0), Provider)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    address = f"http://127.0.0.1:{server.server_port}/"
    yield asked, {"POSTMARK_SERVER_TOKEN": "secret", "POSTMARK_API_URL": address}
    server.shutdown()
    server.server_close()


def test_a_provider_is_chosen_by_settings(provider):
    asked, keys = provider
    typed = ",".join(f"{name}={value}" for name, value in keys.items())

    assert send_test_email(EMAIL_BACKEND="anymail.backends.postmark.EmailBackend", ANYMAIL=typed).stderr == ""
    assert asked == ["it@council.example"]


def test_what_a_provider_refuses_for_good_is_not_tried_again(provider, template, settings, db):
    settings.MAILERS = {"default": {"BACKEND": "anymail.backends.postmark.EmailBackend"}}
    _, settings.ANYMAIL = provider
    for reader in ("unknown", "head"):
        outbox.send(template("Subject\n\nBody"), to=f"{reader}@schools.example")

    deliver()

    assert dict(Email.objects.values_list("address", "state")) == {
        "unknown@schools.example": "failed",
        "head@schools.example": "sent",
    }


def test_a_silent_provider_may_have_sent_the_email_but_one_that_is_away_has_not(template, settings, db):
    settings.MAILERS = {"default": {"BACKEND": "anymail.backends.postmark.EmailBackend"}}
    name = template("Subject\n\nBody")
    with socket.create_server(("127.0.0.1", 0)) as silent:
        address = f"http://127.0.0.1:{silent.getsockname()[1]}/"
        settings.ANYMAIL = {"POSTMARK_SERVER_TOKEN": "secret", "POSTMARK_API_URL": address, "REQUESTS_TIMEOUT": 0.2}
        outbox.send(name, to="first@schools.example")
        deliver()
    outbox.send(name, to="second@schools.example")
    deliver()

    assert list(Email.objects.order_by("pk").values_list("attempts", "unconfirmed_attempts")) == [(1, 1), (1, 0)]
