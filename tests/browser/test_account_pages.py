"""Every page of signing in and of one's account, in a real browser."""

import pytest
from allauth.account.models import EmailAddress
from allauth.mfa.totp.internal.auth import format_hotp_value, hotp_value, yield_hotp_counters_from_time
from django.core.cache import cache
from playwright.sync_api import expect

from tests import factories
from tests.browser.axe import assert_summary_links_focus, look
from tests.browser.clicks import follow, go_by, press, sign_in_by_form, sign_out
from tests.factories import PASSWORD

pytestmark = pytest.mark.django_db(transaction=True)

SIGNED_OUT = [
    "/account/login/",
    "/account/login/code/",
    "/account/password/reset/",
    "/account/password/reset/done/",
    "/account/password/reset/key/1-wrong/",
    "/account/signup/",
    "/account/inactive/",
    "/account/3rdparty/login/cancelled/",
    "/account/3rdparty/login/error/",
    "/accessibility/",
    "/privacy/",
    "/cookies/",
    "/no-such-page/",
]
SIGNED_IN = [
    "/account/email/",
    "/account/password/change/",
    "/account/2fa/",
    "/account/2fa/totp/activate/",
    "/account/2fa/webauthn/",
    "/account/2fa/webauthn/add/",
    "/account/2fa/recovery-codes/generate/",
    "/account/sessions/",
    "/account/reauthenticate/",
    "/account/reauthenticate/code/",
    "/account/logout/",
]


@pytest.fixture(autouse=True)
def nobody_has_tried_yet():
    """Sign-ins are counted in the cache, which outlives a test."""
    cache.clear()


@pytest.fixture
def person():
    user = factories.person("head@mossbank.example", "Head teacher, Moss Bank")
    user.set_password(PASSWORD)
    user.save()
    EmailAddress.objects.create(user=user, email=user.email, verified=True, primary=True)
    return user


@pytest.mark.trial
def test_pages_for_everyone(page):
    for path in SIGNED_OUT:
        page.goto(path)
        look(page)


@pytest.mark.trial
def test_pages_of_an_account(page, person):
    sign_in_by_form(page, person)

    for path in SIGNED_IN:
        page.goto(path)
        assert path in page.url
        look(page)


@pytest.mark.parametrize(
    ("path", "button"),
    [
        ("/account/login/", "Sign in"),
        ("/account/login/code/", "Send the code"),
        ("/account/password/reset/", "Continue"),
    ],
)
def test_each_error_leads_to_its_control(page, path, button):
    page.goto(path)

    go_by(page.get_by_role("main").get_by_role("button", name=button, exact=True))

    assert page.title().startswith("Error: ")
    look(page)
    assert_summary_links_focus(page)


@pytest.mark.trial
def test_two_step_verification_is_set_up_and_asked_for(page, person):
    sign_in_by_form(page, person)
    page.goto("/account/2fa/totp/activate/")
    secret = page.locator("code").inner_text()
    page.get_by_label("Code from your authenticator app").fill(code_of(secret))
    press(page, "Turn on")
    expect(page.get_by_role("heading", level=1)).to_have_text("Your recovery codes")
    look(page)

    page.goto("/account/2fa/totp/deactivate/")
    look(page)
    sign_out(page)
    cache.clear()
    page.goto("/account/login/")
    page.get_by_label("Email address").fill(person.email)
    page.get_by_label("Password", exact=True).fill(PASSWORD)
    press(page, "Sign in", exact=True)

    expect(page.get_by_role("heading", level=1)).to_have_text("Two-step verification")
    look(page)


def code_of(secret):
    _, now, _ = yield_hotp_counters_from_time()  # the one before would be too old if the half minute ends meanwhile
    return format_hotp_value(hotp_value(secret, now))


def test_a_passkey_is_added_renamed_and_removed(page, person):
    sign_in_by_form(page, person)
    with_a_virtual_key(page)
    page.goto("/account/2fa/webauthn/add/")
    page.get_by_label("Name").fill("My laptop")

    press(page, "Add the key")

    page.wait_for_url("**/recovery-codes/**")
    page.goto("/account/2fa/webauthn/")
    expect(page.get_by_role("rowheader")).to_contain_text("My laptop")
    look(page)
    for link in ["Rename My laptop", "Remove My laptop"]:
        page.goto("/account/2fa/webauthn/")
        follow(page, link)
        look(page)


def with_a_virtual_key(page):
    debugger = page.context.new_cdp_session(page)
    debugger.send("WebAuthn.enable")
    options = {"protocol": "ctap2", "transport": "internal", "hasResidentKey": True, "hasUserVerification": True}
    options |= {"isUserVerified": True, "automaticPresenceSimulation": True}
    debugger.send("WebAuthn.addVirtualAuthenticator", {"options": options})


def test_signing_in_needs_no_scripts(open_page, person):
    page = open_page(java_script_enabled=False)

    sign_in_by_form(page, person)
    sign_out(page)

    expect(page.get_by_role("link", name="Sign in").first).to_be_visible()


def test_the_menu_closes_on_escape_and_when_the_focus_leaves_it(page, sign_in_page, cast):
    sign_in_page(page, cast.member).goto("/")
    opener, sign_out = page.locator(".me summary"), page.locator(".me button")

    opener.press("Enter")
    sign_out.press("Escape")
    expect(sign_out).to_be_hidden()
    expect(opener).to_be_focused()

    opener.press("Enter")
    sign_out.press("Tab")
    expect(sign_out).to_be_hidden()
