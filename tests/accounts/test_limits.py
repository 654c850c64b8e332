"""How often sign-in may be tried, and what happens while the cache that counts is away."""

import re

import pytest
from django.core import mail
from django.core.cache import cache, caches
from django.test import Client
from redis.exceptions import ConnectionError as CacheAway

from accounts.models import User
from tests import factories
from tests.factories import PASSWORD

TOO_MANY = "Too many wrong attempts. Wait ten minutes, or sign in with a code sent by email"


def try_to_sign_in(email, password, browser=None):
    return (browser or Client()).post("/account/login/", {"login": email, "password": password})


@pytest.fixture
def no_cache(settings):
    """The cache at an address where nothing listens."""
    away = {
        name: {**each, "LOCATION": "unix:///tmp/nothing-listens-here.sock"} for name, each in settings.CACHES.items()
    }
    settings.CACHES = away


def test_after_ten_wrong_passwords_the_right_one_is_refused_too(head):
    for _ in range(10):
        try_to_sign_in(head.email, "wrong password")

    assert TOO_MANY in try_to_sign_in(head.email, PASSWORD).content.decode()


def test_an_account_under_attack_still_opens_by_a_code(client, head):
    for _ in range(10):
        try_to_sign_in(head.email, "wrong password")

    client.post("/account/login/code/", {"email": head.email})

    assert [email.to for email in mail.outbox] == [[head.email]]


def test_one_persons_wrong_passwords_do_not_lock_out_the_school(head):
    colleague = User.objects.create_user("sbm@mossbank.example", PASSWORD, name="Business manager, Moss Bank")
    for _ in range(11):
        try_to_sign_in(head.email, "wrong password")

    assert try_to_sign_in(colleague.email, PASSWORD).status_code == 302


def test_a_whole_staff_signs_in_from_one_address_at_half_past_eight(db):
    staff = [User.objects.create_user(f"staff{n}@mossbank.example", PASSWORD, name=f"Teacher {n}") for n in range(12)]

    for each in staff:
        try_to_sign_in(each.email, "mistyped password")
    answers = {try_to_sign_in(each.email, PASSWORD).status_code for each in staff}

    assert answers == {302}


def test_ten_emails_in_ten_minutes_are_enough(head):
    for page in ["/account/login/code/", "/account/password/reset/"] * 5:
        Client().post(page, {"email": head.email})

    refused = Client().post("/account/login/code/", {"email": head.email})

    assert len(mail.outbox) == 10
    assert "We’ve sent several emails to this address." in refused.content.decode()


def test_whoever_chose_another_password_may_use_it_at_once(client, head):
    for _ in range(10):
        try_to_sign_in(head.email, "an old password", client)
    client.post("/account/password/reset/", {"email": head.email})
    link = re.search(r"http://testserver(/\S+)", mail.outbox[-1].body)[1]
    form = client.get(link, follow=True).redirect_chain[-1][0]
    client.post(form, {"password1": "another long pass phrase", "password2": "another long pass phrase"})

    assert try_to_sign_in(head.email, "another long pass phrase", client).status_code == 302


def test_one_network_is_counted_once_however_many_addresses_it_has(head):
    for number in range(10):
        try_to_sign_in(head.email, "wrong password", Client(REMOTE_ADDR=f"2001:db8:1:2::{number}"))

    assert TOO_MANY in try_to_sign_in(head.email, PASSWORD, Client(REMOTE_ADDR="2001:db8:1:2::ff")).content.decode()
    assert try_to_sign_in(head.email, PASSWORD, Client(REMOTE_ADDR="2001:db8:9::1")).status_code == 302


def test_ipv4_addresses_that_are_written_as_ipv6_are_not_one_network(head):
    for _ in range(10):
        try_to_sign_in(head.email, "wrong password", Client(REMOTE_ADDR="::ffff:192.0.2.1"))

    assert TOO_MANY in try_to_sign_in(head.email, PASSWORD, Client(REMOTE_ADDR="::ffff:192.0.2.1")).content.decode()
    assert try_to_sign_in(head.email, PASSWORD, Client(REMOTE_ADDR="::ffff:198.51.100.7")).status_code == 302


def test_an_address_that_tries_without_end_is_told_to_wait(head, settings):
    settings.ACCOUNT_RATE_LIMITS = {"login": "2/m/ip"}
    for _ in range(2):
        try_to_sign_in(head.email, "wrong password")

    response = try_to_sign_in(head.email, PASSWORD)

    assert response.status_code == 429
    assert "Please wait a few minutes" in response.content.decode()


def test_the_counts_are_in_the_cache_that_all_processes_share(head, settings):
    try_to_sign_in(head.email, "wrong password")

    assert settings.CACHES["default"]["BACKEND"] == "django.core.cache.backends.redis.RedisCache"
    assert cache._cache.get_client().keys("*password*")


def test_without_the_cache_pages_still_open_for_someone_signed_in(client, head, no_cache):
    with pytest.raises(CacheAway):
        cache.get("anything")
    client.force_login(head)

    pages = ["/", "/account/settings/", "/account/sessions/", "/account/2fa/", "/privacy/"]

    assert {page: client.get(page).status_code for page in pages} == dict.fromkeys(pages, 200)
    assert caches["sessions"].get("anything") is None


def test_without_the_cache_a_session_that_was_cached_goes_on(client, head, settings):
    try_to_sign_in(head.email, PASSWORD, client)
    settings.CACHES = {name: {**each, "LOCATION": "unix:///tmp/nothing.sock"} for name, each in settings.CACHES.items()}

    assert client.get("/account/settings/").status_code == 200


@pytest.mark.parametrize(
    ("address", "words"),
    [
        ("/account/login/", {"login": "head@mossbank.example", "password": PASSWORD}),
        ("/account/login/code/", {"email": "head@mossbank.example"}),
        ("/account/password/reset/", {"email": "head@mossbank.example"}),
    ],
)
def test_without_the_cache_signing_in_is_refused_in_plain_words(client, head, no_cache, address, words):
    response = client.post(address, words)

    assert response.status_code == 503
    assert "Nobody can sign in" in response.content.decode()
    assert client.get("/account/settings/").status_code == 302


def test_without_the_cache_people_can_still_sign_out(client, head, no_cache):
    client.force_login(head)

    assert client.post("/account/logout/").url == "/"
    assert client.get("/account/settings/").status_code == 302


def test_a_cache_that_is_away_is_not_waited_for(client, head, no_cache, django_assert_max_num_queries):
    client.force_login(head)

    with django_assert_max_num_queries(12):
        client.get("/account/settings/")


def test_a_person_without_an_account_is_counted_like_one_with(head):
    factories.person("sbm@mossbank.example")
    for _ in range(10):
        try_to_sign_in("nobody@mossbank.example", "wrong password")

    assert TOO_MANY in try_to_sign_in("nobody@mossbank.example", "wrong password").content.decode()


def test_an_address_that_a_visitor_claims_does_not_count(head, settings):
    def through_proxy(addresses):
        return Client(headers={"X-Forwarded-For": addresses})

    settings.ALLAUTH_TRUSTED_PROXY_COUNT = 1
    for number in range(10):
        try_to_sign_in(head.email, "wrong password", through_proxy(f"192.0.2.{number}, 203.0.113.1"))

    assert TOO_MANY in try_to_sign_in(head.email, PASSWORD, through_proxy("203.0.113.1")).text
    assert try_to_sign_in(head.email, PASSWORD, through_proxy("203.0.113.2")).status_code == 302
