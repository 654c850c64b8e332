"""Joining by the link of an invitation."""

import logging
import re
from datetime import timedelta

import pytest
from django.core.exceptions import ValidationError
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from accounts import actions
from accounts.models import Invitation, User
from clusters.grants import actions as grants
from clusters.joining import actions as joining
from clusters.models import Grant
from clusters.people import actions as posts
from outbox.models import label_of
from tests import factories
from tests.factories import PASSWORD
from tests.pages import hidden, text
from tests.present import NOW, in_days
from tests.together import at_once

JOINING = {"name": "Head teacher, Moss Bank", "password": PASSWORD}
OPENED = "/account/invitation/"


@pytest.fixture
def inviter(db):
    return factories.person("inviter@ashworth.example", "Governance officer, Ashworth")


@pytest.fixture
def link(inviter):
    """The link in the email of a new head teacher."""
    _, token = actions.invite("new@moss.example", "Head teacher", purpose="head teacher at Moss Bank", by=inviter)
    return reverse("clusters:open_invitation", args=[token])


def spoil(**moments):
    Invitation.objects.update(sent_at=timezone.now() - timedelta(days=30), **moments)


def heading(response):
    return re.search(r"<h1[^>]*>(.*?)</h1>", response.content.decode())[1]


def test_the_link_goes_on_at_an_address_without_the_token(client, link):
    response = client.get(link)

    assert response.url == OPENED
    assert response["Referrer-Policy"] == "origin"
    assert "no-store" in response["Cache-Control"]


@pytest.mark.parametrize("moments", [{}, {"withdrawn_at": NOW}])
def test_the_token_stays_out_of_the_logs_and_of_the_pages(client, link, caplog, moments):
    spoil(**moments)
    token = link.split("/")[-2]

    with caplog.at_level(logging.DEBUG, logger="django.request"):
        page = client.get(link, follow=True).content.decode()

    assert token not in caplog.text + page


def test_the_page_says_who_invites_to_what_and_uses_nothing_up(client, link):
    page = client.get(link, follow=True).content.decode()
    client.get(link, follow=True)

    assert "Governance officer, Ashworth invites you as head teacher at Moss Bank." in page
    assert 'value="Head teacher"' in page
    assert Invitation.objects.get().is_open


def test_accepting_signs_the_person_in_and_takes_them_home(client, link):
    client.get(link)

    response = client.post(OPENED, JOINING, follow=True)

    assert response.redirect_chain == [("/", 302)]
    assert response.wsgi_request.user.email == "new@moss.example"
    assert "Welcome, Head teacher, Moss Bank. You have joined School clusters." in response.content.decode()
    assert client.get("/account/sessions/").context["session_count"] == 1


def test_an_auditor_who_joins_finds_the_accounts(cast, client):
    _, token = actions.invite("auditor@firm.example", "An auditor", purpose="auditor", by=cast.organiser)
    grant = Grant(group=cast.cluster, what="accounts")
    grants.give(grant, email="auditor@firm.example", name="An auditor", by=cast.organiser)
    Invitation.objects.filter(about="").update(about=label_of(grant))
    client.get(reverse("clusters:open_invitation", args=[token]))

    joined = client.post(OPENED, JOINING, follow=True)

    accounts = reverse("ledger:accounts", args=[cast.cluster.slug])
    assert joined.redirect_chain == [(accounts, 302)]
    assert accounts in text(client.get(reverse("ledger:list")))
    assert "shared costs of other groups</a>" in text(client.get("/"))


@pytest.mark.parametrize(
    ("password", "error"),
    [
        ("", "Enter the password that you want to use"),
        ("short", "This password is too short"),
        ("headteachermossbank", "too similar"),
    ],
)
def test_a_weak_password_is_refused_beside_its_field(client, link, password, error):
    client.get(link)

    response = client.post(OPENED, {"name": "headteachermossbank", "password": password})

    assert error in response.content.decode()
    assert Invitation.objects.get().is_open


@pytest.mark.parametrize(
    ("moments", "says"),
    [
        ({"expires_at": NOW - timedelta(days=1)}, "This invitation has expired"),
        ({"withdrawn_at": NOW}, "This invitation was withdrawn"),
        ({"accepted_at": NOW}, "You’ve already joined"),
    ],
)
def test_an_invitation_that_cannot_be_used_says_why(client, link, moments, says):
    spoil(**moments)

    response = client.get(link, follow=True)

    assert (response.status_code, heading(response)) == (410, says)


def test_an_invitation_that_ran_out_names_whom_to_ask(client, link):
    spoil(expires_at=timezone.now() - timedelta(days=1))

    assert "ask Governance officer, Ashworth to send you a new one." in client.get(link, follow=True).content.decode()


def test_an_unknown_link_says_what_to_do(client, db):
    response = client.get(reverse("clusters:open_invitation", args=["cut-short"]), follow=True)

    assert (response.status_code, heading(response)) == (404, "This link doesn’t work")


def test_someone_elses_invitation_is_left_alone(link, sign_in, cast):
    browser = sign_in(cast.member)

    response = browser.get(link, follow=True)

    assert (response.status_code, heading(response)) == (409, "This invitation is for someone else")
    assert browser.post(OPENED, JOINING).status_code == 409
    assert Invitation.objects.get().is_open


def test_a_person_who_joined_and_opens_the_link_again_goes_home(client, link):
    client.get(link)
    client.post(OPENED, JOINING)

    assert client.get(link, follow=True).redirect_chain[-1] == ("/", 302)


@pytest.mark.django_db(transaction=True)
def test_two_browsers_that_accept_at_once_make_one_member(link):
    def accept(name):
        browser = Client()
        browser.get(link)
        return browser.post(OPENED, {"name": name, "password": PASSWORD}).status_code, name

    outcomes = at_once(*[lambda name=name: accept(name) for name in ("Head teacher 1", "Head teacher 2")])

    (lost, _), (won, name) = sorted(outcomes, key=lambda outcome: outcome[0] == 302)
    assert won == 302
    assert lost in {200, 410}  # refused by the action, or by the page when the other was quicker
    assert User.objects.get(email="new@moss.example").name == name


@pytest.mark.parametrize("rows", [1, 5])
def test_the_pages_take_few_queries(client, inviter, link, django_assert_num_queries, rows):
    for number in range(rows):
        actions.invite("new@moss.example", "", purpose=f"clerk of group {number}", by=inviter)

    with django_assert_num_queries(4):
        client.get(link)
    for status, number in (200, 2), (410, 1):
        with django_assert_num_queries(number):
            assert client.get(OPENED).status_code == status
        spoil(expires_at=timezone.now() - timedelta(days=1))


def test_another_invitation_that_was_opened_meanwhile_is_not_accepted_unseen(cast, client, link):
    first = client.get(link, follow=True)
    _, token = actions.invite("auditor@firm.example", "An auditor", purpose="auditor", by=cast.organiser)
    client.get(reverse("clusters:open_invitation", args=[token]))

    again = client.post(OPENED, hidden(first) | JOINING)

    assert "opened another invitation" in text(again)
    assert not Invitation.objects.filter(accepted_at__isnull=False, user__email="auditor@firm.example").exists()


def test_the_link_makes_no_account_once_the_role_has_ended(cast, client, time_machine):
    post = posts.offer(
        cast.moss_bank, job="deputy", email="new@moss.example", name="Jo", ends_on=in_days(3), by=cast.officer
    )
    _, token = actions.invite(post.user.email, "Jo", purpose=post.title, about=post, by=cast.officer)
    opened = client.get(reverse("clusters:open_invitation", args=[token]), follow=True)
    time_machine.move_to(timezone.now() + timedelta(days=3))
    client.cookies.clear()

    shown = client.get(reverse("clusters:open_invitation", args=[token]), follow=True)
    client.post(OPENED, JOINING)

    assert not User.objects.get(email="new@moss.example").has_joined
    assert "Accept and join" in text(opened)
    assert "Accept and join" not in text(shown)
    assert "is no longer open" in text(shown)
    with pytest.raises(ValidationError, match="is no longer open"):
        joining.join(post.user.invitations.latest("pk"), **JOINING)


def test_someone_who_tried_to_sign_in_before_they_joined_can_still_join(client, link):
    for _ in range(11):
        client.post("/account/login/", {"login": "new@moss.example", "password": "a guess"})
    client.get(link)

    client.post(OPENED, JOINING)

    assert client.get("/account/settings/").status_code == 200
