"""Officers use the portal only in a session that has used two-step verification."""

import re
import sys
import time
from urllib.parse import quote

import pytest
import time_machine
from allauth.account.models import EmailAddress
from allauth.mfa.models import Authenticator
from allauth.mfa.recovery_codes.internal.auth import RecoveryCodes
from allauth.mfa.totp.internal.auth import TOTP, format_hotp_value, generate_totp_secret, hotp_value
from django.core import mail
from django.http import HttpResponse
from django.test import Client
from django.urls import path
from django.utils import timezone

from accounts.actions import turn_off_two_step
from clusters.models import LocalAuthority
from clusters.permissions.guard import requires
from clusters.permissions.table import Permission
from clusters.permissions.two_step import WANTED
from config.urls import urlpatterns as portal
from tests.factories import PASSWORD
from tests.pages import confirm_by_code, text

OFFICERS_PAGE = "/officers-page/801/"


@requires(Permission.AREA_RUN, on=LocalAuthority)
def officers_page(request, authority):
    """A page for officers alone."""
    return HttpResponse("for officers")


urlpatterns = [path("officers-page/<str:code>/", officers_page), *portal]


@pytest.fixture(autouse=True)
def two_step_is_required(settings, emails_go_out_at_once, no_earlier_attempts):
    settings.REQUIRE_SECOND_FACTOR = True
    settings.ROOT_URLCONF = sys.modules[__name__]


@pytest.fixture
def officer(cast):
    """The governance officer, with a password."""
    cast.officer.set_password(PASSWORD)
    cast.officer.save()
    EmailAddress.objects.create(user=cast.officer, email=cast.officer.email, verified=True, primary=True)
    return cast.officer


@pytest.fixture
def secret(officer):
    """The officer's authenticator app, set up on another day."""
    secret = generate_totp_secret()
    TOTP.activate(officer, secret)
    RecoveryCodes.activate(officer)
    return secret


def code(secret, later=0):
    """What the app shows `later` turns of 30 seconds from now. Each code is taken once."""
    return format_hotp_value(hotp_value(secret, int(time.time()) // 30 + later))


def sign_in_by_password(client, user, password=PASSWORD):
    return client.post("/account/login/", {"login": user.email, "password": password})


def set_up_an_app(client):
    """Set up an authenticator app in a browser. What follows of it follows on commit: the test must really commit."""
    secret = client.get("/account/2fa/totp/activate/").context["form"].secret
    return client.post("/account/2fa/totp/activate/", {"code": code(secret)}, follow=True)


def test_an_officer_without_one_is_sent_to_set_it_up(client, officer):
    sign_in_by_password(client, officer)

    response = client.get(OFFICERS_PAGE, follow=True)

    assert response.redirect_chain == [("/account/2fa/", 302)]
    assert "Set up two-step verification first." in response.content.decode()


@pytest.mark.parametrize(("came_from", "wanted"), [("http://testserver/costs/", None), ("https://evil.example/", "/")])
def test_a_form_sent_too_early_shows_what_was_typed_and_leads_back(client, officer, came_from, wanted):
    sign_in_by_password(client, officer)

    sent = client.post(OFFICERS_PAGE, {"reply": "It was the second quote"}, headers={"Referer": came_from})

    assert sent.status_code == 403
    assert "That wasn’t saved" in text(sent)
    assert "It was the second quote" in text(sent)
    assert 'href="/account/2fa/"' in text(sent)
    assert client.session[WANTED] == (wanted or came_from)


def test_a_form_from_a_session_that_has_not_used_the_app_shows_what_was_typed(sign_in, officer, secret):
    sent = text(sign_in(officer).post(OFFICERS_PAGE, {"reply": "It was the second quote"}))

    assert "It was the second quote" in sent
    assert 'href="/account/2fa/reauthenticate/?next=' in sent


def test_back_to_the_account_page_does_not_forget_the_page_that_was_wanted(client, officer):
    sign_in_by_password(client, officer)
    client.get(OFFICERS_PAGE)

    client.get("/account/settings/")

    assert client.session[WANTED] == OFFICERS_PAGE


@pytest.mark.django_db(transaction=True)
def test_once_it_is_set_up_the_officer_goes_on_to_the_page_they_wanted(client, officer):
    sign_in_by_password(client, officer)
    client.get(OFFICERS_PAGE)

    response = set_up_an_app(client)

    assert response.redirect_chain == [("/account/2fa/recovery-codes/", 302)]
    assert f'href="{OFFICERS_PAGE}"' in response.content.decode()
    assert client.get(OFFICERS_PAGE).content == b"for officers"
    assert OFFICERS_PAGE not in client.get("/account/2fa/").content.decode()


@pytest.mark.django_db(transaction=True)
def test_setting_it_up_tells_the_officer_and_ends_their_other_sessions(client, officer, cast):
    cast.member.set_password(PASSWORD)
    cast.member.save()
    EmailAddress.objects.create(user=cast.member, email=cast.member.email, verified=True, primary=True)
    someone_else = Client()
    sign_in_by_password(someone_else, cast.member)
    elsewhere = Client()
    sign_in_by_password(elsewhere, officer)
    sign_in_by_password(client, officer)

    set_up_an_app(client)

    assert client.get("/account/settings/").status_code == 200
    assert elsewhere.get("/account/settings/").status_code == 302
    assert [email.to for email in mail.outbox] == [[officer.email]]
    assert someone_else.get("/account/settings/").status_code == 200


def test_having_one_is_not_enough_for_a_session_that_has_not_used_it(sign_in, officer, secret):
    browser = sign_in(officer)

    response = browser.get(OFFICERS_PAGE)
    back = browser.post(response.url, {"code": code(secret), "next": OFFICERS_PAGE})

    assert response.url == f"/account/2fa/reauthenticate/?next={quote(OFFICERS_PAGE, safe='')}"
    assert back.url == OFFICERS_PAGE
    assert browser.get(OFFICERS_PAGE).content == b"for officers"


def test_signing_in_with_password_and_app_opens_the_page(client, officer, secret):
    asked = sign_in_by_password(client, officer)

    client.post("/account/2fa/authenticate/", {"code": code(secret)})

    assert asked.url == "/account/2fa/authenticate/"
    assert client.get(OFFICERS_PAGE).content == b"for officers"


def test_a_code_of_the_app_is_taken_once(client, officer, secret):
    sign_in_by_password(client, officer)
    once = code(secret)
    client.post("/account/2fa/authenticate/", {"code": once})

    another = Client()
    sign_in_by_password(another, officer)
    response = another.post("/account/2fa/authenticate/", {"code": once})

    assert "The code is wrong." in response.content.decode()
    assert another.get("/account/settings/").status_code == 302


def test_a_code_is_remembered_for_as_long_as_it_is_valid(client, officer, secret, settings):
    # Unlike Valkey, this cache follows the test's clock.
    settings.CACHES = settings.CACHES | {"default": {"BACKEND": "django.core.cache.backends.locmem.LocMemCache"}}
    sign_in_by_password(client, officer)
    once = code(secret, later=1)
    assert client.post("/account/2fa/authenticate/", {"code": once}).status_code == 302
    another = Client()
    sign_in_by_password(another, officer)

    with time_machine.travel(time.time() + 60):
        response = another.post("/account/2fa/authenticate/", {"code": f"{once[:3]} {once[3:]}"})

    assert "The code is wrong." in response.content.decode()


def test_an_officer_without_a_password_may_take_their_time_to_install_an_app(sign_in, officer):
    officer.set_unusable_password()
    officer.save()
    browser, page = sign_in(officer), "/account/2fa/totp/activate/"
    secret = confirm_by_code(browser, browser.get(page, follow=True)).context["form"].secret

    with time_machine.travel(time.time() + 15 * 60):
        confirm_by_code(browser, browser.post(page, {"code": code(secret)}, follow=True))

    assert officer.authenticator_set.filter(type="totp").exists()


def test_a_recovery_code_opens_the_page_once(client, officer, secret):
    spare = Authenticator.objects.get(user=officer, type="recovery_codes").wrap().get_unused_codes()[0]
    sign_in_by_password(client, officer)

    client.post("/account/2fa/authenticate/", {"code": spare})

    assert client.get(OFFICERS_PAGE).content == b"for officers"
    another = Client()
    sign_in_by_password(another, officer)
    assert another.post("/account/2fa/authenticate/", {"code": spare}).status_code == 200


def test_a_code_by_email_is_no_second_step(client, officer, secret):
    client.post("/account/login/code/", {"email": officer.email})
    email = next(line.strip() for line in mail.outbox[-1].body.splitlines() if line.strip().isupper())

    response = client.post("/account/login/code/confirm/", {"code": email})

    assert response.url == "/account/2fa/authenticate/"
    assert client.get(OFFICERS_PAGE).url.startswith("/account/login/")


def test_a_new_password_does_not_go_round_it(client, officer, secret):
    client.post("/account/password/reset/", {"email": officer.email})
    link = re.search(r"http://testserver(/\S+)", mail.outbox[-1].body)[1]
    form = client.get(link, follow=True)
    words = {"password1": "another long pass phrase", "password2": "another long pass phrase"}
    client.post(form.redirect_chain[-1][0], words)

    response = sign_in_by_password(client, officer, "another long pass phrase")

    assert response.url == "/account/2fa/authenticate/"
    assert client.get(OFFICERS_PAGE).url.startswith("/account/login/")


def test_five_wrong_codes_stop_the_guessing(client, officer, secret):
    sign_in_by_password(client, officer)
    for _ in range(5):
        client.post("/account/2fa/authenticate/", {"code": "000000"})

    response = client.post("/account/2fa/authenticate/", {"code": code(secret)})

    assert "Too many wrong attempts, so nothing was done." in response.content.decode()


def test_a_password_alone_turns_nothing_off(sign_in, officer, secret):
    browser = sign_in(officer)

    asked = browser.get("/account/2fa/totp/deactivate/")
    by_password = browser.post("/account/reauthenticate/", {"password": PASSWORD})
    by_email = browser.post("/account/reauthenticate/code/", {"recipient": officer.email})

    assert asked.url.startswith("/account/2fa/reauthenticate/")
    assert by_email.url.startswith("/account/2fa/reauthenticate/")
    assert by_password.url.startswith("/account/2fa/reauthenticate/")


def test_taking_it_away_closes_the_page(client, officer, secret):
    sign_in_by_password(client, officer)
    client.post("/account/2fa/authenticate/", {"code": code(secret)})

    client.post("/account/2fa/totp/deactivate/")

    assert not Authenticator.objects.exists()
    assert client.get(OFFICERS_PAGE).url == "/account/2fa/"


def test_nothing_is_asked_where_the_installation_does_not_ask(sign_in, officer, settings):
    settings.REQUIRE_SECOND_FACTOR = False

    assert sign_in(officer).get(OFFICERS_PAGE).content == b"for officers"


def test_an_officer_whose_post_ends_is_shut_out_on_the_next_request(sign_in, officer, settings):
    settings.REQUIRE_SECOND_FACTOR = False
    browser = sign_in(officer)
    before = browser.get(OFFICERS_PAGE).status_code

    officer.posts.update(ends_on=timezone.localdate())

    assert (before, browser.get(OFFICERS_PAGE).status_code) == (200, 404)


def test_other_people_are_refused_and_not_asked(sign_in, cast):
    assert sign_in(cast.organiser).get(OFFICERS_PAGE).status_code in {403, 404}
    assert sign_in(cast.member).get("/account/settings/").status_code == 200


@pytest.mark.django_db(transaction=True)
def test_support_is_asked_before_the_administration_pages(client, officer):
    officer.is_staff = officer.is_superuser = True
    officer.save()
    sign_in_by_password(client, officer)

    asked = client.get("/admin/accounts/user/")
    set_up_an_app(client)

    assert asked.url == "/account/2fa/"
    assert client.get("/admin/accounts/user/").status_code == 200


def test_the_administration_pages_have_no_sign_in_of_their_own(client, sign_in, cast):
    assert client.get("/admin/", follow=True).redirect_chain[-1][0].startswith("/account/login/")
    assert sign_in(cast.member).get("/admin/login/").status_code == 403


def test_support_changes_a_password_where_everyone_does(client, officer, secret):
    officer.is_staff = True
    officer.save()
    sign_in_by_password(client, officer)
    client.post("/account/2fa/authenticate/", {"code": code(secret)})

    assert client.post("/admin/password_change/").url == "/account/password/change/"


def test_the_councils_colours_are_not_the_page_that_was_wanted(sign_in, officer):
    assert sign_in(officer).get("/council.css").status_code == 200


def test_whoever_waits_at_the_second_step_starts_again_once_support_has_turned_it_off(client, officer, secret):
    sign_in_by_password(client, officer)
    assert "Lost your phone and your recovery codes? Ask" in text(client.get("/account/2fa/authenticate/"))

    turn_off_two_step(officer)

    assert client.get("/account/2fa/authenticate/", follow=True).request["PATH_INFO"] == "/account/login/"
    assert client.get(OFFICERS_PAGE).url.startswith("/account/login/")


@pytest.mark.parametrize(("left", "said"), [(3, "a recovery code, and have 3 left."), (0, "your last recovery code.")])
def test_signing_in_with_a_recovery_code_says_how_many_are_left(client, officer, secret, left, said):
    codes = Authenticator.objects.get(type="recovery_codes").wrap()
    own, *others = codes.get_unused_codes()
    for each in others[left:]:
        codes.validate_code(each)
    sign_in_by_password(client, officer)

    assert f"You used {said}" in text(client.post("/account/2fa/authenticate/", {"code": own}, follow=True))
