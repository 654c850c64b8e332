"""Joining and signing in, as people do it: from the invitation, and with a passkey."""

import re

import pytest
from django.core.cache import cache
from django.urls import reverse
from playwright.sync_api import expect

from accounts import actions
from accounts.models import Invitation, User
from tests import factories
from tests.browser.axe import assert_keyboard_reaches_everything, assert_summary_links_focus, look
from tests.browser.clicks import follow, press, sign_in_by_form, sign_out, stay_and_click
from tests.factories import PASSWORD

pytestmark = pytest.mark.django_db(transaction=True)
# A phone that unlocks by finger: it keeps the passkey and says that it was the person.
PHONE = {
    "protocol": "ctap2",
    "transport": "internal",
    "hasResidentKey": True,
    "hasUserVerification": True,
    "isUserVerified": True,
    "automaticPresenceSimulation": True,
}


@pytest.fixture(autouse=True)
def nobody_has_tried_yet():
    """Sign-ins are counted in the cache, which outlives a test."""
    cache.clear()


@pytest.fixture
def head():
    return User.objects.create_user("head@mossbank.example", PASSWORD, name="Head teacher, Moss Bank")


@pytest.fixture
def link():
    """The link in the email of a new head teacher."""
    officer = factories.person("officer@ashworth.example", "Governance officer, Ashworth")
    _, token = actions.invite("new@moss.example", "Head teacher", purpose="head teacher at Moss Bank", by=officer)
    return reverse("clusters:open_invitation", args=[token])


def test_an_invited_person_joins(page, link):

    page.goto(link)
    assert page.url.endswith("/account/invitation/")
    look(page)
    press(page, "Join")
    assert_summary_links_focus(page)
    page.get_by_label("Your full name").fill("Head teacher, Moss Bank")
    page.get_by_label("Choose a password").fill(PASSWORD)
    press(page, "Join")

    expect(page.get_by_text("Welcome, Head teacher, Moss Bank.")).to_be_visible()
    assert Invitation.objects.get().problem == "used"


def test_an_invitation_is_usable_without_scripts(open_page, link):
    page = open_page(java_script_enabled=False)

    page.goto(link)
    page.get_by_label("Choose a password").fill(PASSWORD)
    press(page, "Join")

    expect(page.get_by_text("Signed in as Head teacher")).to_be_visible()


def test_an_invitation_for_someone_else_says_so_on_a_sound_page(page, link, head, sign_in_page):
    sign_in_page(page, head)

    page.goto(link)

    expect(page.get_by_role("heading", name="This invitation is for someone else")).to_be_visible()
    look(page)


@pytest.mark.trial
def test_the_account_page_is_sound(page, head):
    sign_in_by_form(page, head)

    for path in ["/account/settings/", "/account/settings/name/"]:
        page.goto(path)
        look(page)
        assert_keyboard_reaches_everything(page)


def test_a_passkey_is_added_and_signs_in_without_a_password(page, head):
    phone = page.context.new_cdp_session(page)
    phone.send("WebAuthn.enable")
    phone.send("WebAuthn.addVirtualAuthenticator", {"options": PHONE})
    sign_in_by_form(page, head)

    page.goto("/account/2fa/webauthn/add/")
    page.get_by_label("Name").fill("My phone")
    page.keyboard.press("Enter")
    expect(page.get_by_role("heading", name="Your recovery codes")).to_be_visible()
    sign_out(page)
    page.goto("/account/login/?next=/account/settings/")
    press(page, "Passkey")

    expect(page).to_have_url(re.compile("/account/settings/$"))
    expect(page.get_by_text(f"Signed in as {head}")).to_be_visible()


def test_the_organisations_button_leaves_for_a_host_that_the_policy_does_not_name(page, head, provider):
    provider(email=head.email, email_verified=True)
    page.goto("/account/login/?next=/account/settings/")

    press(page, "Northmoor Council account")
    press(page, "17")

    expect(page).to_have_url(re.compile("/account/settings/$"))


def test_a_key_that_fails_says_so(page, head):
    phone = page.context.new_cdp_session(page)
    phone.send("WebAuthn.enable")
    phone.send("WebAuthn.addVirtualAuthenticator", {"options": PHONE})
    sign_in_by_form(page, head)
    page.goto("/account/2fa/webauthn/add/")
    press(page, "Add the key")

    page.goto("/account/2fa/webauthn/add/")
    page.get_by_role("button", name="Add the key").press("Enter")
    expect(page.get_by_text("this key is already on your account")).to_be_visible()

    head.authenticator_set.all().delete()
    sign_out(page)
    page.goto("/account/login/")
    press(page, "Passkey")
    expect(page.get_by_text("It may have been removed from your account").first).to_be_visible()


def test_a_passkey_opens_the_administration_pages(page, head, settings):
    settings.REQUIRE_SECOND_FACTOR = True
    phone = page.context.new_cdp_session(page)
    phone.send("WebAuthn.enable")
    phone.send("WebAuthn.addVirtualAuthenticator", {"options": PHONE})
    sign_in_by_form(page, head)
    User.objects.update(is_staff=True, is_superuser=True)

    page.goto("/admin/accounts/user/")
    follow(page, "Add a passkey or security key")
    page.get_by_label("Name").fill("My phone")
    press(page, "Add the key")
    press(page, "Continue to the page you wanted")

    expect(page).to_have_url(re.compile("/admin/accounts/user/$"))


def test_a_security_key_is_the_second_step(page, head):
    key = page.context.new_cdp_session(page)
    key.send("WebAuthn.enable")
    key.send("WebAuthn.addVirtualAuthenticator", {"options": {**PHONE, "transport": "usb"}})
    sign_in_by_form(page, head)
    page.goto("/account/2fa/webauthn/add/")
    expect(page.get_by_label("Name")).to_have_value("My key")
    page.get_by_role("checkbox").uncheck()
    press(page, "Add the key")
    expect(page.get_by_role("heading", name="Your recovery codes")).to_be_visible()
    sign_out(page)

    page.goto("/account/login/")
    page.get_by_label("Email address").fill(head.email)
    page.get_by_label("Password", exact=True).fill(PASSWORD)
    press(page, "Sign in", exact=True)
    press(page, "Use a passkey or security key")

    expect(page.get_by_text(f"Signed in as {head}")).to_be_visible()


def test_whoever_does_nothing_is_asked_before_the_session_ends_and_typing_counts(open_page, sign_in_page, cast):
    page = sign_in_page(open_page(390), cast.member)
    page.clock.install()
    page.goto(reverse("accounts:name"))
    question = page.get_by_role("alertdialog", name="Are you still there?")

    page.clock.fast_forward("45:00")
    with page.expect_response(lambda response: response.request.method == "HEAD" and response.ok):
        page.get_by_label("Your full name").press("s")
    page.clock.fast_forward("45:00")
    expect(question).to_be_hidden()

    page.clock.fast_forward("06:00")
    expect(question).to_be_visible()
    with page.expect_response(lambda response: response.request.method == "HEAD" and response.ok):
        page.keyboard.press("Enter")
    expect(page.get_by_label("Your full name")).to_be_focused()


def test_whoever_comes_back_too_late_is_told_and_another_tab_counts(page, sign_in_page, cast):
    sign_in_page(page, cast.member).clock.install()
    page.goto(reverse("accounts:name"))
    page.clock.fast_forward("51:00")
    expect(page.get_by_role("alertdialog")).to_be_visible()

    page.context.new_page().goto(reverse("accounts:settings"))
    expect(page.get_by_role("alertdialog")).to_be_hidden()

    page.clock.fast_forward("56:00")
    page.context.clear_cookies()
    stay_and_click(page.get_by_role("button", name="Stay signed in"))
    expect(page.get_by_role("alertdialog", name="You may have been signed out")).to_be_visible()
    stay_and_click(page.get_by_role("button", name="Close"))
    page.clock.fast_forward("10:00")
    expect(page.get_by_role("alertdialog")).to_be_hidden()
