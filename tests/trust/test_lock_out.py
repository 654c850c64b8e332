"""Nobody can keep someone else from signing in by typing wrong passwords, or by asking for codes, in their name."""

import pytest
from django.core import mail
from django.core.cache import cache
from django.test import Client

from accounts.models import User
from tests.factories import PASSWORD

ELSEWHERE = "203.0.113.9"
AT_SCHOOL = "198.51.100.7"
"""The one address of everyone at the school, pupils included."""


@pytest.fixture(autouse=True)
def counts_begin_at_nothing(emails_go_out_at_once):
    cache.clear()


@pytest.fixture
def victim(db):
    return User.objects.create_user("head@mossbank.example", PASSWORD, name="Head teacher, Moss Bank")


def sign_in(browser, password=PASSWORD):
    browser.post("/account/login/", {"login": "head@mossbank.example", "password": password})
    return browser.get("/account/settings/").status_code == 200


def attack(address):
    """Try whatever a stranger can, each time as a new browser."""
    for _ in range(12):
        sign_in(Client(REMOTE_ADDR=address), "a wrong password")
        Client(REMOTE_ADDR=address).post("/account/login/code/", {"email": "head@mossbank.example"})
        Client(REMOTE_ADDR=address).post("/account/password/reset/", {"email": "head@mossbank.example"})


def gets_an_email(browser, page):
    """Whether the code or link that is asked for on `page` comes."""
    before = len(mail.outbox)
    browser.post(page, {"email": "head@mossbank.example"})
    return len(mail.outbox) == before + 1


@pytest.mark.trial
@pytest.mark.parametrize("page", ["/account/login/", "/account/login/code/", "/account/password/reset/"])
def test_a_whole_council_signs_in_from_one_address_at_nine(victim, page):
    """All within a minute. Who they are makes no difference to the count."""
    for number in range(300):
        Client(REMOTE_ADDR=AT_SCHOOL).post(page, {"email": f"teacher{number}@mossbank.example"})

    browser = Client(REMOTE_ADDR=AT_SCHOOL)
    assert sign_in(browser) if page == "/account/login/" else gets_an_email(browser, page)


@pytest.mark.trial
def test_a_whole_council_signs_in_with_passkeys(db):
    browser = Client(REMOTE_ADDR=AT_SCHOOL)

    assert {browser.post("/account/2fa/webauthn/login/").status_code for _ in range(301)} == {302}


@pytest.mark.parametrize("page", ["/account/login/code/", "/account/password/reset/"])
def test_a_stranger_elsewhere_locks_nobody_out(victim, page):
    attack(ELSEWHERE)

    assert sign_in(Client(REMOTE_ADDR=AT_SCHOOL))
    assert gets_an_email(Client(REMOTE_ADDR=AT_SCHOOL), page)


@pytest.mark.parametrize("page", ["/account/login/code/", "/account/password/reset/"])
def test_a_pupil_locks_no_teacher_out_of_their_own_browser(victim, page):
    """Both have the school's address. The teacher signed in here yesterday."""
    browser = Client(REMOTE_ADDR=AT_SCHOOL)
    sign_in(browser)
    browser.post("/account/logout/")
    attack(AT_SCHOOL)

    assert sign_in(browser)
    browser.post("/account/logout/")
    assert gets_an_email(browser, page)


def test_five_wrong_passwords_and_three_codes_lock_out_nobody_at_the_same_school(victim):
    """Not even in a browser that the person never used before."""
    for _ in range(5):
        sign_in(Client(REMOTE_ADDR=AT_SCHOOL), "a wrong password")
    for _ in range(3):
        Client(REMOTE_ADDR=AT_SCHOOL).post("/account/login/code/", {"email": victim.email})

    assert sign_in(Client(REMOTE_ADDR=AT_SCHOOL))
    assert gets_an_email(Client(REMOTE_ADDR=AT_SCHOOL), "/account/login/code/")


def test_whoever_guesses_is_stopped(victim):
    attack(ELSEWHERE)

    assert not sign_in(Client(REMOTE_ADDR=ELSEWHERE))


def test_a_browser_of_ones_own_gives_no_more_guesses_at_someone_else(victim):
    User.objects.create_user("pupil@mossbank.example", PASSWORD, name="Pupil")
    browser = Client(REMOTE_ADDR=AT_SCHOOL)
    for _ in range(12):
        browser.post("/account/login/", {"login": "pupil@mossbank.example", "password": PASSWORD})
        browser.post("/account/logout/")
        sign_in(browser, "a wrong password")

    assert not sign_in(browser)
