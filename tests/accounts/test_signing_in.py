"""Signing in by password, code and passkey; resetting the password; sessions; changing the address."""

import re
from datetime import timedelta
from unittest.mock import patch

import pytest
import time_machine
from allauth.account.models import EmailAddress
from allauth.mfa.adapter import get_adapter
from allauth.mfa.models import Authenticator
from allauth.mfa.totp.internal.auth import TOTP, generate_totp_secret
from django.contrib.auth.hashers import get_hasher
from django.core import mail
from django.test import Client
from django.urls import reverse
from django.utils import timezone
from qrcode import QRCode

from accounts import actions
from tests import factories
from tests.factories import PASSWORD
from tests.pages import hidden, text

ANOTHER = {"password1": "another long pass phrase", "password2": "another long pass phrase"}


def sign_in_by_password(client, email="head@mossbank.example", password=PASSWORD, **where):
    return client.post("/account/login/", {"login": email, "password": password}, **where)


def is_signed_in(client):
    return client.get("/account/settings/").status_code == 200


def code_in_the_email():
    return re.search(r"^\s*([A-Z0-9]{3,}-?[A-Z0-9]{3,})\s*$", mail.outbox[-1].body, re.MULTILINE)[1]


def test_a_password_signs_in(client, head):
    response = sign_in_by_password(client)

    assert response.url == "/"
    assert is_signed_in(client)


def test_capitals_in_the_address_do_not_matter(client, head):
    assert sign_in_by_password(client, "Head@MossBank.example").url == "/"


def test_signing_in_leads_back_to_the_page_that_was_wanted(client, head):
    wanted = client.get("/account/settings/").url

    response = client.post(wanted, {"login": head.email, "password": PASSWORD, "next": "/account/settings/"})

    assert wanted == "/account/login/?next=/account/settings/"
    assert response.url == "/account/settings/"


def test_signing_in_leads_to_no_other_site(client, head):
    response = client.post("/account/login/", {"login": head.email, "password": PASSWORD, "next": "//evil.example/"})

    assert response.url == "/"


def test_an_address_that_nobody_confirmed_is_confirmed_by_a_code_first(client, head):
    EmailAddress.objects.update(verified=False)

    asked = client.get(sign_in_by_password(client).url)
    client.post(asked.request["PATH_INFO"], {"code": code_in_the_email()})

    assert is_signed_in(client)


def test_a_wrong_password_reads_like_an_unknown_address(head):
    answers = [sign_in_by_password(Client(), email, "wrong password") for email in [head.email, "nobody@x.example"]]

    known, unknown = (re.sub(r'value="[^"]*"', "", answer.content.decode()) for answer in answers)
    assert known == unknown
    assert {answer.status_code for answer in answers} == {200}


def test_a_person_who_has_not_joined_reads_like_an_unknown_address(head):
    actions.invite("new@moss.example", "Head teacher", purpose="head teacher", by=head)
    answers = [sign_in_by_password(Client(), email, "wrong password") for email in ["new@moss.example", "no@x.example"]]

    invited, unknown = (re.sub(r'value="[^"]*"', "", answer.content.decode()) for answer in answers)
    assert invited == unknown


@pytest.mark.parametrize("name", ["head", "nobody", "invited", "closed"])
def test_a_wrong_password_is_hashed_once_whoever_has_the_address(head, name):
    """Hashing is most of the wait, so doing it twice or not at all would tell a stranger who has an account."""
    actions.invite("invited@mossbank.example", "Head teacher", purpose="head teacher", by=head)
    factories.person("closed@mossbank.example", is_active=False)
    hasher = get_hasher()

    with patch.object(hasher, "encode", wraps=hasher.encode) as hashing:
        sign_in_by_password(Client(), f"{name}@mossbank.example", "wrong password")

    assert hashing.call_count == 1


def test_a_code_by_email_signs_in(client, head):
    client.post("/account/login/code/", {"email": head.email})

    response = client.post("/account/login/code/confirm/", {"code": code_in_the_email()})

    assert response.url == "/"
    assert is_signed_in(client)
    assert mail.outbox[-1].to == [head.email]


def test_the_sign_in_page_asks_for_a_code_with_the_address_typed_there(client, head):
    assert 'formaction="/account/login/code/?next=%2Fcosts%2F"' in client.get("/account/login/?next=/costs/").text
    asked = client.post("/account/login/code/", {"login": head.email, "password": "", "next": "/costs/"})

    response = client.post(asked.url, {"code": code_in_the_email()})

    assert response.url == "/costs/"
    assert is_signed_in(client)


def test_a_wrong_code_does_not_sign_in(client, head):
    client.post("/account/login/code/", {"email": head.email})

    response = client.post("/account/login/code/confirm/", {"code": "WRONG1"})

    assert response.status_code == 200
    assert response.content.decode().count("The code is wrong") == 2  # above the page, and beside the field
    assert not is_signed_in(client)


def test_another_code_can_be_asked_for_and_takes_the_place_of_the_first(client, head):
    client.post("/account/login/code/", {"email": head.email})
    first = code_in_the_email()
    assert "Send a new code" in client.get("/account/login/code/confirm/").content.decode()

    client.post("/account/login/code/confirm/", {"action": "resend"})

    assert code_in_the_email() != first
    client.post("/account/login/code/confirm/", {"code": code_in_the_email()})
    assert is_signed_in(client)


def test_another_code_for_an_unknown_address_looks_the_same(client, db):
    client.post("/account/login/code/", {"email": "nobody@schools.example"})

    response = client.post("/account/login/code/confirm/", {"action": "resend"}, follow=True)

    assert "We’ve sent a new code." in response.content.decode()
    assert "We’ve sent a code to <strong>nobody@schools.example</strong>" in response.content.decode()
    assert mail.outbox == []


@pytest.mark.parametrize("address", ["/account/login/code/", "/account/password/reset/"])
def test_asking_for_an_email_reads_alike_for_every_address(head, address):
    actions.invite("new@moss.example", "Head teacher", purpose="head teacher", by=head)
    closed = factories.person("closed@moss.example", is_active=False)
    emails = [head.email, "nobody@moss.example", "new@moss.example", closed.email]

    answers = [Client().post(address, {"email": email}, follow=True) for email in emails]

    pages = {
        re.sub(r'value="[^"]*"', "", answer.content.decode()).replace(email, "")
        for email, answer in zip(emails, answers, strict=True)
    }
    assert len(pages) == 1
    assert [email.to for email in mail.outbox] == [[head.email]]


def test_a_forgotten_password_is_replaced_through_the_link(client, head):
    client.post("/account/password/reset/", {"email": head.email})
    link = re.search(r"http://testserver(/\S+)", mail.outbox[-1].body)[1]

    form = client.get(link, follow=True)
    client.post(form.redirect_chain[-1][0], ANOTHER)

    assert not is_signed_in(client)
    assert sign_in_by_password(client, password="another long pass phrase").url == "/"
    assert mail.outbox[-1].subject == "Your password was reset"


def test_a_reset_link_works_once(client, head):
    client.post("/account/password/reset/", {"email": head.email})
    link = re.search(r"http://testserver(/\S+)", mail.outbox[-1].body)[1]
    form = client.get(link, follow=True)
    client.post(form.redirect_chain[-1][0], ANOTHER)

    page = Client().get(link, follow=True)

    assert "password1" not in page.content.decode()


def test_changing_the_password_signs_out_everywhere_else(client, head):
    elsewhere = Client()
    sign_in_by_password(client)
    sign_in_by_password(elsewhere)

    response = client.post("/account/password/change/", {"oldpassword": PASSWORD, **ANOTHER})

    assert response.url == "/account/settings/"
    assert is_signed_in(client)
    assert not is_signed_in(elsewhere)


def test_signing_out_ends_the_session(client, head):
    sign_in_by_password(client)
    thief = Client()
    thief.cookies["session"] = client.cookies["session"].value
    assert is_signed_in(thief)

    response = client.post("/account/logout/")

    assert response.url == "/"
    assert not is_signed_in(client)
    assert not is_signed_in(thief)


def test_a_person_sees_their_sessions_and_ends_the_others(client, head):
    elsewhere = Client(HTTP_USER_AGENT="Mozilla/5.0 (Windows NT 10.0) Firefox/150.0")
    sign_in_by_password(client)
    sign_in_by_password(elsewhere)

    page = client.get("/account/sessions/").content.decode()
    client.post("/account/sessions/")

    assert "Firefox on Windows" in page
    assert is_signed_in(client)
    assert not is_signed_in(elsewhere)


@pytest.mark.parametrize("typed", ["new@mossbank.example", "New@MossBank.example"])
def test_the_address_changes_once_the_new_one_is_confirmed(client, head, typed):
    sign_in_by_password(client)

    client.post("/account/email/", {"email": typed, "action_add": ""})
    head.refresh_from_db()
    before = head.email
    client.post("/account/confirm-email/", {"code": code_in_the_email()})

    head.refresh_from_db()
    assert (before, head.email) == ("head@mossbank.example", "new@mossbank.example")
    assert EmailAddress.objects.get().email == "new@mossbank.example"
    assert mail.outbox[-1].to == [before]
    assert "change your password" not in mail.outbox[-1].body
    assert sign_in_by_password(Client(), "new@mossbank.example").url == "/"


def test_cancelling_a_new_address_after_a_while_does_not_ask_who_it_is(client, head):
    sign_in_by_password(client)
    page = client.post("/account/email/", {"email": "new@mossbank.example", "action_add": ""}, follow=True)
    cancel = re.search(r'href="([^"]+)">Cancel', page.content.decode())[1]

    with time_machine.travel(timezone.now() + timedelta(minutes=6)):
        assert head.email in text(client.get(cancel))


def test_changing_the_address_asks_again_who_it_is_after_a_while(client, head):
    sign_in_by_password(client)
    session = client.session
    records = session["account_authentication_methods"]
    records[0]["at"] -= 3600
    session["account_authentication_methods"] = records
    session.save()

    response = client.post("/account/email/", {"email": "new@mossbank.example", "action_add": ""})

    assert response.url.startswith("/account/reauthenticate/")


def test_nobody_takes_an_address_that_someone_has_or_was_invited_by(client, head):
    actions.invite("taken@moss.example", "Clerk", purpose="clerk", by=head)
    sign_in_by_password(client)
    client.post("/account/email/", {"email": "taken@moss.example", "action_add": ""})

    page = client.post("/account/confirm-email/", {"code": code_in_the_email()}, follow=True)

    head.refresh_from_db()
    assert head.email == "head@mossbank.example"
    assert "This address has another account, or was sent an invitation" in page.content.decode()


@pytest.mark.parametrize("address", ["/account/signup/", "/account/3rdparty/signup/"])
def test_nobody_signs_up_by_themselves(client, db, address):
    words = {"email": "stranger@x.example", "password1": PASSWORD}

    shown, sent = client.get(address, follow=True), client.post(address, words, follow=True)

    assert "password1" not in shown.content.decode() + sent.content.decode()
    assert not is_signed_in(client)


def test_a_closed_account_is_signed_out_on_the_next_request(client, head):
    sign_in_by_password(client)
    assert is_signed_in(client)

    actions.close_account(head, by=factories.person())

    assert not is_signed_in(client)
    assert sign_in_by_password(Client()).url == "/account/inactive/"


def test_a_form_sent_after_the_session_ended_shows_what_was_typed(client, cast):
    page = reverse("book_meeting", args=[cast.cluster.slug])

    unseen = dict.fromkeys(["booking_key", "shown", "shown_for", "month", "warned", "typed_by"], "6f0d7c1e")

    answer = client.post(page, {"title": "Spring meeting", "agenda": "Welcome\nR&D", **unseen})

    shown = answer.content.decode()
    assert answer.status_code == 403
    assert "Spring meeting" in shown
    assert "Welcome<br>R&amp;D" in shown
    assert f'href="{reverse("account_login")}?next={page}"' in shown
    assert "6f0d7c1e" not in shown
    assert "no-store" in answer.headers["Cache-Control"]


def press_sign_out(browser):
    signing_out = hidden(browser.get("/account/logout/"))
    browser.post("/account/logout/", signing_out)
    return signing_out


@pytest.mark.parametrize("page", ["book_meeting", "clusters:contact"])
def test_after_signing_out_what_was_typed_is_shown_only_to_whoever_typed_it(cast, page):
    browser, page = Client(enforce_csrf_checks=True), reverse(page, args=[cast.cluster.slug])
    browser.force_login(cast.member)
    sent = hidden(browser.get(page)) | {"message": "Only for Moss Bank"}
    press_sign_out(browser)

    assert "Only for Moss Bank" not in text(browser.post(page, sent))
    browser.force_login(cast.organiser)
    assert "Only for Moss Bank" not in text(browser.post(page, sent))
    browser.force_login(cast.member)
    assert "Only for Moss Bank" in text(browser.post(page, sent))


def test_signing_out_also_counts_once_the_session_has_ended(cast):
    browser, page = Client(enforce_csrf_checks=True), reverse("book_meeting", args=[cast.cluster.slug])
    browser.force_login(cast.member)
    sent = hidden(browser.get(page)) | {"title": "Only for Moss Bank"}
    browser.session.flush()
    assert "Only for Moss Bank" in text(browser.post(page, sent))

    browser.post("/account/logout/", sent)

    assert "Only for Moss Bank" not in text(browser.post(page, sent))


@pytest.mark.parametrize(("origin", "is_shown"), [("http://testserver", False), ("https://elsewhere.example", True)])
def test_signing_out_in_an_older_tab_counts_too_but_not_from_another_site(cast, origin, is_shown):
    browser, page = Client(enforce_csrf_checks=True), reverse("book_meeting", args=[cast.cluster.slug])
    browser.force_login(cast.member)
    older_tab = press_sign_out(browser)
    browser.force_login(cast.member)
    sent = hidden(browser.get(page)) | {"title": "Only for Moss Bank"}
    browser.session.flush()

    browser.post("/account/logout/", older_tab, headers={"Origin": origin})

    assert ("Only for Moss Bank" in text(browser.post(page, sent))) == is_shown


def test_a_form_that_does_not_say_whose_it_is_shows_nothing_of_what_was_typed(db):
    answer = Client(enforce_csrf_checks=True).post("/account/email/", {"email": "ada@home.example"})

    assert answer.status_code == 403
    assert "ada@home.example" not in text(answer)


def test_signing_out_in_a_second_tab_is_no_mistake(head):
    browser = Client(enforce_csrf_checks=True)
    browser.force_login(head)
    signing_out = press_sign_out(browser)

    assert browser.post("/account/logout/", signing_out).url == "/"

    browser.force_login(head)
    assert browser.post("/account/logout/", signing_out).status_code == 403


def test_every_email_bears_the_portals_name(client, head):
    client.post("/account/login/code/", {"email": head.email})

    assert mail.outbox[-1].from_email.startswith("School clusters")
    assert mail.outbox[-1].body.rstrip().endswith("School clusters")


def test_the_picture_for_an_app_is_that_of_the_key_and_needs_no_address(client, head):
    sign_in_by_password(client)

    page = client.get("/account/2fa/totp/activate/")

    code = QRCode()
    code.add_data(page.context["totp_url"])
    dark = {(x, y) for y, row in enumerate(code.get_matrix()) for x, is_dark in enumerate(row) if is_dark}
    assert page.context["form"].secret in page.context["totp_url"]
    assert {(int(x), int(y)) for x, y in re.findall(r"M(\d+) (\d+)h1v1h-1z", page.content.decode())} == dark
    assert "data:" not in page.headers["Content-Security-Policy"] + page.content.decode()


def test_a_wrong_code_while_an_app_is_set_up_says_what_to_check_and_keeps_the_key(client, head):
    sign_in_by_password(client)
    key = client.get("/account/2fa/totp/activate/").context["form"].secret

    refused = client.post("/account/2fa/totp/activate/", {"code": "000000"})

    text = refused.content.decode()
    assert "Check that your app has the key on this page" in text
    assert "recovery code" not in text
    assert refused.context["form"].secret == key


def test_no_two_keys_of_a_person_get_the_same_name(head):
    adapter, webauthn = get_adapter(), Authenticator.Type.WEBAUTHN

    def add():
        name = adapter.generate_authenticator_name(head, webauthn)
        return Authenticator.objects.create(user=head, type=webauthn, data={"name": name})

    first, second = add(), add()
    first.delete()

    assert [key.data["name"] for key in (second, add(), add())] == ["My key 2", "My key", "My key 3"]


def test_the_log_says_who_signed_in_or_was_refused_without_names(client, head, caplog):
    caplog.set_level("INFO", logger="accounts")
    for email, password in [("nobody@x.example", "wrong"), (head.email, "wrong"), (head.email, PASSWORD)]:
        sign_in_by_password(client, email, password)

    assert [record.getMessage() for record in caplog.records if record.name == "accounts.adapter"] == [
        "A sign-in was refused for a wrong password: an unknown address",
        f"A sign-in was refused for a wrong password: person {head.pk}",
        f"Person {head.pk} signed in",
    ]


def test_guesses_on_the_page_that_changes_the_password_stop_after_ten(client, head):
    sign_in_by_password(client)
    began, guesses = timezone.now(), 0
    for minute in range(9):
        with time_machine.travel(began + timedelta(seconds=62 * minute)):
            for _ in range(5):
                page = client.post("/account/password/change/", {"oldpassword": "wrong guess", **ANOTHER})
                guesses += "current password. Check" in text(page)
    assert 0 < guesses <= 10


@pytest.mark.parametrize("why", ["a wrong second step", "a wrong code from an email", "the account is closed"])
def test_each_refused_sign_in_is_logged(client, head, caplog, why):
    if why == "a wrong second step":
        TOTP.activate(head, generate_totp_secret())
        sign_in_by_password(client)
        client.post("/account/2fa/authenticate/", {"code": "000000"})
    elif why == "a wrong code from an email":
        client.post("/account/login/code/", {"email": head.email})
        client.post("/account/login/code/confirm/", {"code": "WRONG1"})
    else:
        actions.close_account(head, by=None)
        sign_in_by_password(client)

    assert f"{why}: person {head.pk}" in caplog.text


@pytest.mark.parametrize(("wrong", "signs_in"), [(2, True), (3, False)])
def test_a_code_by_email_is_for_one_browser_and_three_tries(client, head, wrong, signs_in):
    elsewhere = Client()
    for browser in (elsewhere, client):
        browser.post("/account/login/code/", {"email": head.email})
    code = code_in_the_email()

    elsewhere.post("/account/login/code/confirm/", {"code": code})
    for typed in ["WRONG1"] * wrong + [code]:
        client.post("/account/login/code/confirm/", {"code": typed})

    assert not is_signed_in(elsewhere)
    assert is_signed_in(client) == signs_in


@pytest.mark.usefixtures("emails_go_out_at_once")
def test_a_code_that_comes_too_late_is_explained(client, head):
    page = client.post("/account/login/code/", {"login": head.email}).url

    with time_machine.travel(timezone.now() + timedelta(minutes=11)):
        shown = client.post(page, {"code": code_in_the_email(), "next": "/emails/"}, follow=True)

    assert "That code no longer works. Please start again." in text(shown)
    assert hidden(shown)["next"] == "/emails/"
    assert not is_signed_in(client)


def test_a_second_step_that_comes_too_late_is_explained(client, head):
    TOTP.activate(head, generate_totp_secret())
    page = sign_in_by_password(client).url

    with time_machine.travel(timezone.now() + timedelta(minutes=16)):
        assert "That code no longer works" in text(client.post(page, {"code": "12345678"}, follow=True))
