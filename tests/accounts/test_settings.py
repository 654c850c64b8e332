"""What depends on the environment: cookies of a site with https, and organisations with accounts to sign in with."""

import json
import os
import subprocess
import sys

import pytest

ASK = """
import json
import django
django.setup()
from django.conf import settings
from django.test import Client
browser = Client(headers={"host": "portal.example"})
shown = browser.get("/account/login/", secure=True)
print(json.dumps({
    "cookies": [getattr(settings, f"{kind}_COOKIE_NAME") for kind in ("SESSION", "CSRF", "MESSAGE", "BROWSER")],
    "secure": [settings.SESSION_COOKIE_SECURE, settings.CSRF_COOKIE_SECURE],
    "policy": shown["Content-Security-Policy"],
    "domains": [each["settings"]["domains"] for each in settings.ORGANISATIONS],
    "page": shown.content.decode(),
}))
"""


def installation(**environment):
    """What an installation with this environment says of itself, asked in a process of its own."""
    environment = {**os.environ, "ALLOWED_HOSTS": "portal.example", "DEBUG": "true", **environment}
    run = subprocess.run([sys.executable, "-c", ASK], env=environment, capture_output=True, text=True, check=True)
    return json.loads(run.stdout.splitlines()[-1])


@pytest.fixture(scope="module")
def with_https():
    return installation(PORTAL_URL="https://portal.example", DJANGO_SETTINGS_MODULE="config.settings")


def test_with_https_the_cookies_belong_to_this_host_alone(with_https):
    assert with_https["cookies"] == ["__Host-session", "__Host-csrf", "__Host-messages", "__Host-browser"]
    assert with_https["secure"] == [True, True]


def test_nothing_leads_to_other_sites_unless_configured(with_https):
    assert "form-action 'self';" in with_https["policy"] + ";"
    assert "Northmoor Council account" not in with_https["page"]


def test_an_organisation_appears_once_configured():
    shown = installation(
        PORTAL_URL="https://portal.example",
        DJANGO_SETTINGS_MODULE="config.settings",
        OIDC=" council",  # as after a comma
        OIDC_COUNCIL_NAME="Northmoor Council",
        OIDC_COUNCIL_URL="https://login.example/directory/v2.0/.well-known/openid-configuration",
        OIDC_COUNCIL_DOMAINS="northmoor.example, school.example",
        OIDC_COUNCIL_CLIENT_ID="id",
        OIDC_COUNCIL_CLIENT_SECRET="secret",
    )

    assert "Northmoor Council account" in shown["page"]
    assert shown["domains"] == [["northmoor.example", "school.example"]]
    assert "form-action 'self';" in shown["policy"] + ";"


def test_the_policy_allows_only_our_own_files_and_no_frames(with_https):
    assert set(with_https["policy"].split("; ")) == {
        "default-src 'self'",
        "object-src 'none'",
        "base-uri 'none'",
        "frame-ancestors 'none'",
        "form-action 'self'",
    }
