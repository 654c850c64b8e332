"""Each person's own account page."""

import pytest
from allauth.mfa.models import Authenticator
from django.db import connection
from django.urls import reverse

from accounts.models import User
from clusters import history
from clusters.models import HistoryLine
from tests import factories


def test_the_account_page_leads_to_everything_about_the_person(sign_in, cast):
    page = sign_in(cast.member).get("/account/settings/").content.decode()

    for address in ["settings/name/", "email/", "password/change/", "2fa/", "sessions/"]:
        assert f'href="/account/{address}"' in page
    assert "3rdparty" not in page


def test_the_account_page_offers_connected_accounts_where_they_are_configured(sign_in, cast, settings):
    settings.ORGANISATIONS = [{"provider_id": "council", "name": "Northmoor Council"}]

    assert 'href="/account/3rdparty/"' in sign_in(cast.member).get("/account/settings/").content.decode()


@pytest.mark.parametrize("rows", [1, 5])
@pytest.mark.parametrize(("address", "queries"), [("/account/settings/", 8), ("/account/settings/name/", 2)])
def test_the_account_pages_take_few_queries(sign_in, cast, django_assert_num_queries, address, queries, rows):
    for _ in range(rows):
        factories.post(cast.member, factories.school())
        Authenticator.objects.create(user=cast.member, type=Authenticator.Type.WEBAUTHN, data={})
    browser = sign_in(cast.member)
    browser.get(address)

    with django_assert_num_queries(queries):
        assert browser.get(address).status_code == 200


def test_a_person_changes_their_name(sign_in, cast):
    line = history.record("did something", by=cast.member, school=cast.moss_bank)

    response = sign_in(cast.member).post("/account/settings/name/", {"name": "Head, Moss Bank"}, follow=True)

    cast.member.refresh_from_db()
    assert cast.member.name == "Head, Moss Bank"
    assert "Your name has been changed." in response.content.decode()
    assert str(HistoryLine.objects.get(pk=line.pk)) == "Head teacher, Moss Bank did something"


@pytest.mark.parametrize(
    ("name", "sentence"), [(" ", "Enter your full name"), ("Head\u200b", "Leave out characters that can’t be seen")]
)
def test_a_name_can_be_read(sign_in, cast, name, sentence):
    response = sign_in(cast.member).post("/account/settings/name/", {"name": name})

    assert sentence in response.content.decode()


def test_changing_a_name_does_not_reopen_an_account_that_was_just_closed(cast, sign_in):
    client = sign_in(cast.member)

    def close_first(execute, sql, *args):
        if sql.startswith('UPDATE "accounts_user"') and '"name"' in sql:
            User.objects.filter(pk=cast.member.pk).update(is_active=False)
        return execute(sql, *args)

    with connection.execute_wrapper(close_first):
        client.post(reverse("accounts:name"), {"name": "Someone"})

    cast.member.refresh_from_db()
    assert (cast.member.name, cast.member.is_active) == ("Someone", False)


def test_a_new_address_that_is_too_long_to_keep_is_refused(client, head):
    client.post("/account/login/", {"login": head.email, "password": factories.PASSWORD})

    page = client.post("/account/email/", {"email": f"{'a' * 250}@mossbank.example", "action_add": ""})

    assert "Enter an email address of 254 characters or fewer" in page.content.decode()
