"""Pages made for one person are kept nowhere; public ones may be. What is missing has a page of our own."""

import pytest
from django.test import Client

from outbox.texts.actions import IS_IT_YOURS
from outbox.texts.models import Mobile
from outbox.tokens import token_for


def test_a_signed_in_persons_page_is_not_stored(cast, sign_in):
    assert sign_in(cast.member).get("/privacy/").headers["Cache-Control"] == "private, no-store"


def test_a_page_behind_a_secret_link_is_not_stored(cast, client):
    mobile = Mobile.objects.create(user=cast.member, number="+447700900123")

    page = client.get(f"/emails/mobile/{token_for(cast.member, mobile.number, purpose=IS_IT_YOURS)}/")

    assert "07700 900123" in page.text
    assert page.get("Cache-Control") == "private, no-store"


def test_the_page_for_a_new_password_is_not_stored(client, db):
    assert client.get("/account/password/reset/key/1-set-password/")["Cache-Control"] == "private, no-store"


def test_a_public_page_may_be_stored(client, db):
    assert "Cache-Control" not in client.get("/privacy/").headers


@pytest.fixture
def debug(settings):
    settings.DEBUG = True


@pytest.mark.parametrize("address", ["/nowhere/", "/groups/nowhere/"], ids=["no such address", "no such group"])
def test_with_debug_on_what_is_missing_still_has_the_portals_page(db, debug, address):
    answer = Client().get(address)

    assert answer.status_code == 404
    assert "Page not found – School clusters" in answer.content.decode()


def test_with_debug_on_a_hidden_page_has_the_portals_page(cast, debug, sign_in):
    answer = sign_in(cast.outsider).get(f"/groups/{cast.cluster.slug}/history/")

    assert answer.status_code == 404
    assert "Page not found – School clusters" in answer.content.decode()


def test_with_debug_on_a_forgotten_slash_is_forgiven(db, debug):
    assert Client().get("/privacy").headers["Location"] == "/privacy/"
