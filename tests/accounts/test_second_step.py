"""Setting up two-step verification on a phone, and being asked for the second step that one has."""

from datetime import timedelta

import pytest
from allauth.mfa.recovery_codes.internal.auth import RecoveryCodes
from allauth.mfa.totp.internal.auth import TOTP, generate_totp_secret
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from tests.accounts.test_sessions import new_key
from tests.clusters.permissions.test_two_step import code, set_up_an_app, sign_in_by_password
from tests.factories import PASSWORD
from tests.pages import words

SET_UP, DOWNLOAD = reverse("mfa_activate_totp"), reverse("mfa_download_recovery_codes")
TURNS_OFF = "This turns two-step verification off, and your recovery codes stop working"


@pytest.fixture
def browser(client, head):
    """That of the head teacher, who has just signed in."""
    sign_in_by_password(client, head)
    return client


@pytest.fixture
def key(browser, head):
    """The head teacher's passkey."""
    options = browser.get(reverse("mfa_add_webauthn")).context["js_data"]["creation_options"]["publicKey"]
    browser.post(reverse("mfa_add_webauthn"), new_key(options))
    return head.authenticator_set.get(type="webauthn")


def wait(time_machine, minutes):
    time_machine.move_to(timezone.now() + timedelta(minutes=minutes))


def test_the_key_of_an_app_survives_a_reload(browser, head):
    first, again = browser.get(SET_UP), browser.get(SET_UP)

    browser.post(SET_UP, {"code": code(first.context["form"].secret)})

    assert not again.context["form"].errors
    assert head.second_steps() == ["totp"]


def test_a_key_that_was_shown_long_ago_is_not_shown_again(browser, head, time_machine):
    first = browser.get(SET_UP).context["form"].secret
    wait(time_machine, 16)
    browser.post(reverse("account_reauthenticate"), {"password": PASSWORD})

    assert browser.get(SET_UP).context["form"].secret != first


def test_back_after_setting_up_an_app_does_not_offer_to_turn_it_off(browser):
    set_up_an_app(browser)

    assert browser.get(SET_UP).url == reverse("mfa_index")


def test_the_file_of_recovery_codes_says_what_they_are_for(browser, head, settings):
    codes = RecoveryCodes.activate(head).get_unused_codes()

    saved = browser.get(DOWNLOAD).text

    assert saved.startswith(f"Recovery codes for {settings.PORTAL_NAME}\nAccount: {head.email}")
    assert saved.split()[-10:] == codes


def test_confirming_before_a_download_leads_back_to_the_codes(browser, head, time_machine):
    TOTP.activate(head, secret := generate_totp_secret())
    RecoveryCodes.activate(head)
    wait(time_machine, 6)

    asked = browser.get(DOWNLOAD, follow=True)
    shown = browser.post(asked.redirect_chain[-1][0], {"code": code(secret)}, follow=True)

    assert "Download the codes" in words(shown)
    assert "attachment" in browser.get(DOWNLOAD)["Content-Disposition"]


@pytest.mark.parametrize(("has_app", "has_key"), [(True, False), (False, True), (True, True)])
def test_signing_in_offers_only_what_the_person_has(head, request, has_app, has_key):
    if has_key:
        request.getfixturevalue("key")
    if has_app:
        TOTP.activate(head, generate_totp_secret())
    other = Client()

    shown = words(other.get(sign_in_by_password(other, head).url))

    assert ("authenticator app" in shown) is has_app
    assert ("Use a passkey or security key" in shown) is has_key


def test_someone_with_only_a_key_confirms_with_it(browser, key, time_machine):
    wait(time_machine, 6)

    asked = browser.get(reverse("mfa_remove_webauthn", args=[key.pk]), follow=True)

    assert asked.request["PATH_INFO"] == reverse("mfa_reauthenticate_webauthn")
    assert "Use a recovery code" in words(asked)


def test_removing_the_last_second_step_says_what_stops_working(browser, head, key):
    remove_key, turn_app_off = reverse("mfa_remove_webauthn", args=[key.pk]), reverse("mfa_deactivate_totp")
    assert TURNS_OFF in words(browser.get(remove_key))

    TOTP.activate(head, generate_totp_secret())
    assert TURNS_OFF not in words(browser.get(remove_key)) + words(browser.get(turn_app_off))

    key.delete()
    assert TURNS_OFF in words(browser.get(turn_app_off))


def test_a_code_from_a_second_tab_finds_the_person_signed_in(head):
    browser = Client(enforce_csrf_checks=True)
    browser.force_login(head)

    shown = browser.post(reverse("mfa_authenticate"), {"code": "123456"}, follow=True)

    assert f"You’re already signed in as {head}" in words(shown)
