"""How long a session lasts, and its cookies."""

import json
import re
from datetime import timedelta
from unittest.mock import patch

import pytest
import time_machine
from allauth.mfa.totp.internal.auth import TOTP, generate_totp_secret
from allauth.usersessions.models import UserSession
from cryptography.hazmat.primitives.asymmetric import ec
from django.contrib.sessions.backends.base import UpdateError
from django.contrib.sessions.models import Session
from django.core import mail
from django.core.cache import caches
from django.db import OperationalError
from django.utils import timezone
from fido2 import cose, utils, webauthn

from accounts import tasks
from tests.clusters.permissions import test_two_step
from tests.factories import PASSWORD
from tests.pages import confirm_by_code, text


@pytest.fixture
def browser(client, head):
    """A browser in which the head teacher has just signed in."""
    client.post("/account/login/", {"login": head.email, "password": PASSWORD})
    return client


def is_signed_in(client):
    caches["sessions"].clear()  # its own clock does not travel with ours
    return client.get("/account/settings/").status_code == 200


def test_a_session_ends_after_an_hour_without_a_page(browser):
    began = timezone.now()
    for minutes, signed_in in [(50, True), (100, True), (165, False)]:
        with time_machine.travel(began + timedelta(minutes=minutes), tick=False):
            assert is_signed_in(browser) == signed_in


def test_a_session_that_only_the_cache_has_leads_to_signing_in(browser, head):
    Session.objects.all().delete()  # as restoring a backup does

    with time_machine.travel(timezone.now() + timedelta(minutes=10)):
        assert browser.get("/account/settings/").url.startswith("/account/login/")
        browser.post("/account/login/", {"login": head.email, "password": PASSWORD})
        assert browser.get("/account/settings/").status_code == 200


def test_a_session_that_cannot_be_saved_leaves_the_cache(browser):
    session = browser.session
    Session.objects.all().delete()

    with pytest.raises(UpdateError):
        session.save()

    assert browser.get("/account/settings/").url.startswith("/account/login/")


def test_a_fault_of_the_database_while_saving_signs_nobody_out(browser):
    with patch.object(Session, "save", side_effect=OperationalError), pytest.raises(UpdateError):
        browser.session.save()

    assert is_signed_in(browser)


def test_a_busy_session_ends_after_a_day(browser):
    began = timezone.now()
    for minutes in range(40, 24 * 60, 40):
        with time_machine.travel(began + timedelta(minutes=minutes), tick=False):
            assert is_signed_in(browser)

    assert Session.objects.get().expire_date <= began + timedelta(hours=24)
    with time_machine.travel(began + timedelta(hours=24, minutes=1), tick=False):
        assert not is_signed_in(browser)


def test_most_pages_write_no_session(browser, django_assert_num_queries):
    browser.get("/accessibility/")
    before = Session.objects.get()
    browser.get("/accessibility/")

    assert Session.objects.get().session_data == before.session_data


def test_the_cookie_ends_with_the_browser_and_is_out_of_reach_of_scripts(browser):
    cookie = browser.cookies["session"]

    assert (cookie["max-age"], cookie["expires"]) == ("", "")
    assert cookie["httponly"]
    assert cookie["samesite"] == "Lax"


def test_ended_sessions_are_forgotten(browser):
    tasks.forget_ended_sessions()
    assert UserSession.objects.exists()

    with time_machine.travel(timezone.now() + timedelta(hours=13), tick=False):
        tasks.forget_ended_sessions()

    assert not Session.objects.exists()
    assert not UserSession.objects.exists()


def test_someone_without_a_password_enters_a_code_before_changing_their_address(client, head):
    head.set_unusable_password()
    head.save()
    client.post("/account/login/code/", {"email": head.email})
    code = re.search(r"\b[A-Z0-9]{4}-[A-Z0-9]{4}\b", mail.outbox[-1].body)[0]
    client.post("/account/login/code/confirm/", {"code": code})
    assert "Use another address" in text(client.get("/account/email/"))

    with time_machine.travel(timezone.now() + timedelta(minutes=6)):
        asked = client.post("/account/email/", {"email": "new@elsewhere.example", "action_add": ""}, follow=True)
        assert "Is it you?" in text(asked)
        assert len(mail.outbox) == 1
        assert "Use another address" in text(confirm_by_code(client, asked))
        assert len(mail.outbox) == 2  # a passer-by may have typed the address
        client.post("/account/email/", {"email": "new@elsewhere.example", "action_add": ""})

    assert [email.to for email in mail.outbox[1:]] == [[head.email], ["new@elsewhere.example"]]


def test_the_page_for_a_new_address_asks_who_it_is_before_anything_is_typed(sign_in, head):
    head.set_unusable_password()
    head.save()
    browser = sign_in(head)

    asked = browser.get("/account/email/", follow=True)
    assert "Is it you?" in text(asked)
    assert "Use another address" in text(confirm_by_code(browser, asked))
    browser.post("/account/email/", {"email": "new@elsewhere.example", "action_add": ""})

    assert mail.outbox[-1].to == ["new@elsewhere.example"]


def test_a_password_that_is_sent_before_confirming_is_neither_kept_nor_set(sign_in, head):
    head.set_unusable_password()
    head.save()
    browser, typed = sign_in(head), dict.fromkeys(["password1", "password2"], "violet-kettle-93-otters")

    asked = browser.post("/account/password/set/", typed, follow=True)
    assert "violet" not in str(browser.session.items())
    assert confirm_by_code(browser, asked).request["PATH_INFO"] == "/account/password/set/"
    assert browser.post("/account/password/set/", typed).url == "/account/settings/"


def test_confirming_does_not_turn_off_two_step_verification_for_a_passer_by(sign_in, head):
    TOTP.activate(head, secret := generate_totp_secret())
    browser, page = sign_in(head), "/account/2fa/totp/deactivate/"

    assert browser.post(browser.post(page).url, {"code": test_two_step.code(secret)}).url == page
    assert head.authenticator_set.exists()


def new_key(options):
    """What a browser sends to add a key, made with the challenge in `options`."""
    public = cose.ES256.from_cryptography_key(ec.generate_private_key(ec.SECP256R1()).public_key())
    key = webauthn.AttestedCredentialData.create(bytes(16), b"key", public)
    flags = webauthn.AuthenticatorData.FLAG
    data = webauthn.AuthenticatorData.create(utils.sha256(b"testserver"), flags.UP | flags.UV | flags.AT, 0, key)
    response = webauthn.AuthenticatorAttestationResponse(
        client_data=webauthn.CollectedClientData.create("webauthn.create", options["challenge"], "https://testserver"),
        attestation_object=webauthn.AttestationObject.create("none", data, {}),
    )
    return {"credential": json.dumps(dict(webauthn.RegistrationResponse(raw_id=b"key", response=response)))}


def test_confirming_does_not_add_the_key_of_a_passer_by(client, head):
    """allauth accepts the challenge for signing in, which anyone can get, for adding a key too."""
    offered = client.get("/account/2fa/webauthn/login/", headers={"Accept": "application/json"}).json()
    page, key = "/account/2fa/webauthn/add/", new_key(offered["request_options"]["publicKey"])
    test_two_step.sign_in_by_password(client, head)

    with time_machine.travel(timezone.now() + timedelta(minutes=10)):
        confirmed = client.post(client.post(page, key).url, {"password": PASSWORD}, follow=True)
        assert not head.authenticator_set.exists()
        client.post(page, new_key(confirmed.context["js_data"]["creation_options"]["publicKey"]))

    assert head.authenticator_set.exists()


def test_codes_go_only_to_ones_own_address_and_stop_after_ten_attempts(browser, head):
    refused = browser.post("/account/reauthenticate/code/", {"recipient": "thief@elsewhere.example"})
    with time_machine.travel(timezone.now()) as clock:
        for _ in range(12):
            clock.shift(30)
            browser.post("/account/reauthenticate/code/", {"recipient": head.email})

    assert "recipient" in refused.context["form"].errors
    assert [email.to for email in mail.outbox] == [[head.email]] * 9


def test_the_page_that_the_browser_asks_for_to_stay_signed_in_keeps_the_session_going(browser):
    url = re.search(r'id="idle"[^>]* data-url="([^"]+)"', browser.get("/").text)[1]

    with time_machine.travel(timezone.now() + timedelta(minutes=52), tick=False) as clock:
        browser.head(url)
        clock.shift(timedelta(minutes=52))

        assert 'id="idle"' in browser.get("/").text


def test_a_session_that_is_still_in_the_cache_ends_after_a_day_too(browser, settings):
    settings.LONGEST_SESSION = timedelta(minutes=1)

    with time_machine.travel(timezone.now() + timedelta(minutes=2)):
        assert browser.get("/account/stay/").status_code == 302
