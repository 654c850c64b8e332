"""A group lets others read what it keeps to itself, and stops it; nobody learns who has joined the portal by it."""

import re
from datetime import timedelta

import pytest
import time_machine
from django.core.exceptions import ValidationError
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from accounts.models import User
from clusters.actions import close
from clusters.grants import actions
from clusters.joining import actions as joining
from clusters.models import Grant, HistoryLine
from clusters.permissions.table import Permission
from home.personal_data.actions import erase
from outbox.models import Email, News
from outbox.rendering import text_of
from tests import factories
from tests.pages import press, queries, send, text, words
from tests.test_a_new_address import changes_address
from tests.together import at_once


@pytest.fixture
def page(cast):
    return reverse("clusters:grants", kwargs={"slug": cast.cluster.slug})


@pytest.fixture
def give(cast):
    """Let the governor group, or the person at `email`, read the cluster's papers."""

    def given(**said):
        reader = None if said else cast.governors
        return actions.give(Grant(group=cast.cluster, what="papers", to_group=reader), **said, by=cast.organiser)

    return given


def may_view_meetings(user, group):
    return User.objects.get(pk=user.pk).has_perm(Permission.MEETING_VIEW, group)


def test_the_matched_group_is_let_in_and_told(cast, sign_in, page, told):
    browser = sign_in(cast.organiser)

    shown = [text(send(browser, page, reader=cast.governors.pk, what="papers")) for _ in range(2)]

    assert "North governors can now read the papers of North cluster. We’re letting them know." in shown[0]
    assert "That group can already read this." in shown[1]
    assert may_view_meetings(cast.governor, cast.cluster)
    lines = told()
    assert lines.keys() == {cast.governor.email}
    assert "Your group North governors can now read the papers of North cluster" in lines[cast.governor.email][0]
    line = HistoryLine.objects.of_group(cast.cluster).get()
    assert str(line) == "Head teacher, Brook Lane let North governors read the papers of North cluster"


@pytest.mark.parametrize("state", ["unknown", "joined", "invited", "closed"])
def test_the_page_is_the_same_whoever_is_behind_the_address(cast, sign_in, page, state):
    """The chair types an address and must not learn by it who has joined the portal, or under what name."""
    joined = {"joined": {}, "closed": {"is_active": False}, "invited": {"joined_at": None, "is_active": False}}
    if state in joined:
        factories.person("auditor@firm.example", "Someone in person", **joined[state])

    typed = {"reader": "person", "name": "An auditor", "email": "auditor@firm.example", "what": "accounts"}
    shown = text(send(sign_in(cast.organiser), page, **typed))

    assert "An auditor can now read the accounts of North cluster. We’re letting them know." in shown
    assert "Someone in person" not in shown
    assert HistoryLine.objects.get().text == "let one person from outside the group read the accounts of North cluster"
    emails = [(email.address, email.subject) for email in Email.objects.all()]
    invitation = ("auditor@firm.example", "Invitation: read the accounts of North cluster")
    assert emails == ([] if state == "closed" else [invitation])


@pytest.mark.parametrize(
    ("typed", "sentence"),
    [
        ({"reader": "person"}, "Enter the person’s full name and email address"),
        (
            {"reader": "person", "last_on_day": "1", "last_on_month": "9", "last_on_year": "2025"},
            "The last day must be today or later",
        ),
    ],
)
def test_a_mistake_gets_a_sentence(cast, sign_in, page, typed, sentence):
    assert sentence in text(send(sign_in(cast.organiser), page, what="papers", **typed))
    assert not Grant.objects.exists()


def test_a_closed_group_gives_nothing_new(cast, give):
    cast.cluster.closed_at = timezone.now()
    cast.cluster.save()

    with pytest.raises(ValidationError, match="was closed"):
        give()


@pytest.mark.parametrize("closes", ["cluster", "governors"])
def test_the_pages_say_that_nobody_reads_while_either_group_is_closed(cast, sign_in, page, give, closes):
    grant, browser = give(), sign_in(cast.organiser)
    group = close(getattr(cast, closes), reason="It merges", by=cast.officer)

    assert not may_view_meetings(cast.governor, cast.cluster)
    for url in (page, reverse("clusters:end_grant", args=[grant.pk])):
        assert f"They can’t read it while {group} is closed." in text(browser.get(url))


def test_closing_a_group_shuts_out_its_auditors_and_says_so_first(cast, sign_in, page):
    cast.cluster.grants.create(what="accounts", to_person=cast.outsider, granted_by=cast.organiser)
    assert "Invite again" in text(sign_in(cast.organiser).get(page))
    closing = sign_in(cast.officer).get(reverse("close_group", args=[cast.cluster.slug]))
    assert "given access can’t read its papers or accounts" in text(closing)

    close(cast.cluster, reason="It merges", by=cast.officer)

    assert "Invite again" not in text(sign_in(cast.organiser).get(page))


def test_stopping_it_takes_effect_at_once_and_tells_them(cast, sign_in, give, news_to):
    browser, page = sign_in(cast.organiser), reverse("clusters:end_grant", kwargs={"pk": give().pk})

    send(browser, page)

    assert not may_view_meetings(cast.governor, cast.cluster)
    assert "North governors can no longer read the papers of North cluster" in news_to(cast.governor)[-1]
    assert "This ended on" in text(browser.get(page))
    assert not give().is_over


def test_stopping_it_withdraws_the_invitation(cast, give):
    grant = give(email="auditor@firm.example", name="An auditor")

    actions.end(grant, by=cast.organiser)

    assert not grant.to_person.invitations.open().exists()
    assert Email.objects.get().state == "withdrawn"


def test_after_the_last_day_it_is_over_by_itself(cast, give):
    give()
    for days, may in ((1, True), (0, False)):
        Grant.objects.update(starts_on="2026-01-01", ends_on=timezone.localdate() + timedelta(days=days))
        assert may_view_meetings(cast.governor, cast.cluster) == may


@pytest.mark.django_db(transaction=True)
def test_two_organisers_at_once_give_it_once_and_end_it_once(cast, give):
    given = at_once(give, give)
    grant = Grant.objects.get()
    ended = at_once(*[lambda: actions.end(grant, by=cast.organiser)] * 2)

    for outcomes in (given, ended):
        assert sum(isinstance(each, ValidationError) for each in outcomes) == 1


@pytest.mark.parametrize("count", [1, 5])
def test_the_pages_take_few_queries(cast, sign_in, page, give, count):
    grants = [give(email=f"person{number}@firm.example", name="P") for number in range(count)]
    browser = sign_in(cast.organiser)

    assert [queries(browser, url) for url in (page, reverse("clusters:end_grant", args=[grants[0].pk]))] == [5, 3]


def test_an_invitation_that_expired_is_sent_again(cast, sign_in, page, give):
    with time_machine.travel(timezone.now() - timedelta(days=15)):
        grant = give(email="auditor@firm.example", name="An auditor")
    assert not grant.to_person.invitations.open().exists()
    browser = sign_in(cast.of_cluster.chair)
    assert "Invite again" in text(browser.get(page))

    for _ in range(2):
        send(browser, reverse("clusters:invite_reader_again", args=[grant.pk]))

    assert grant.to_person.invitations.open().count() == 1
    _, again = Email.objects.about(grant).order_by("pk")
    assert "/account/invitation/" in again.body.replace("\\", "")
    assert again.sender == cast.of_cluster.chair


@pytest.mark.parametrize("state", [{}, {"is_active": False}, {"joined_at": None, "is_active": False}])
def test_inviting_again_does_not_say_who_has_joined(cast, sign_in, give, state):
    factories.person("auditor@firm.example", "Someone in person", **state)
    with time_machine.travel(timezone.now() - timedelta(days=15)):
        grant = give(email="auditor@firm.example", name="An auditor")

    for _ in range(2):
        shown = text(send(sign_in(cast.organiser), reverse("clusters:invite_reader_again", args=[grant.pk])))

    assert grant.group.history.about(grant).count() == 2
    assert "The invitation is on its way." in shown
    assert "Someone in person" not in shown


def test_nobody_is_invited_again_to_what_has_ended_nor_is_a_group(cast, sign_in, give):
    grant = give(email="auditor@firm.example", name="An auditor")
    actions.end(grant, by=cast.organiser)

    with pytest.raises(ValidationError, match="ended on"):
        actions.resend(grant, by=cast.organiser)
    assert sign_in(cast.organiser).get(reverse("clusters:invite_reader_again", args=[give().pk])).status_code == 404


@pytest.mark.parametrize(("email", "sentence"), [(None, "can’t give yourself"), (f"{'a' * 250}@x.example", "too long")])
def test_nobody_lets_in_themselves_or_an_address_that_cannot_be(cast, email, sentence):
    grant = Grant(group=cast.cluster, what=Grant.What.ACCOUNTS)

    with pytest.raises(ValidationError, match=sentence):
        actions.give(grant, email=email or cast.organiser.email, name="External auditor", by=cast.organiser)


def test_a_page_left_open_lets_in_no_group_that_was_matched_since(cast, sign_in, page):
    browser = sign_in(cast.organiser)
    shown = browser.get(page).context["form"].fields["reader"].choices[0][0]
    cast.governors.matched_cluster = None
    cast.governors.save()
    factories.governor_group("Other governors", area=cast.ashworth, matched_cluster=cast.cluster)

    assert "Choose one of the options listed" in text(send(browser, page, reader=shown, what="papers"))
    assert not Grant.objects.exists()


def test_the_officers_of_a_governor_group_are_not_told_that_they_can_read_accounts(cast, told):
    grant = actions.give(Grant(group=cast.cluster, what="accounts", to_group=cast.governors), by=cast.organiser)
    actions.end(grant, by=cast.organiser)

    assert list(told()) == [cast.governor.email]


def test_whoever_only_reads_papers_finds_them_on_the_home_page(cast, give, sign_in):
    reader = factories.person()
    give(email=reader.email)

    page = text(sign_in(reader).get("/"))

    assert ("meetings of other groups" in page, "You’re not in a group yet" in page) == (True, False)


def test_nobody_makes_an_account_for_access_that_has_ended(cast, give):
    grant = give(email="reader@firm.example", name="A reader")
    invitation = grant.to_person.invitations.get()
    Grant.objects.update(starts_on="2026-11-20", ends_on="2026-11-22")

    with pytest.raises(ValidationError, match="until Saturday 21 November 2026"):
        joining.join(invitation, name="A reader", password="a long enough pass phrase")


@pytest.mark.parametrize(("days", "until"), [(3, "Wednesday 25 November 2026"), (60, "Monday 7 December 2026, ")])
def test_a_reader_is_told_to_join_before_their_access_ends(cast, client, days, until):
    grant = Grant(group=cast.cluster, what="accounts", ends_on=timezone.localdate() + timedelta(days=days))
    actions.give(grant, email="auditor@firm.example", name="An auditor", by=cast.organiser)
    link = re.search(r"/account/invitation/[^/]+/", text_of(Email.objects.get().body))[0]

    assert f"You can accept until {until}" in words(client.get(link, follow=True))


def test_a_person_whose_access_is_stopped_hears_of_it_without_a_summary(cast, give):
    actions.end(give(email=cast.outsider.email, name="A visitor"), by=cast.organiser)

    assert News.objects.get(reader=cast.outsider).must_act


def test_the_chair_hears_that_an_organiser_let_someone_in(cast, give, news_to):
    chair = cast.of_cluster.chair

    give(email="private@home.example", name="Council auditor")

    assert news_to(chair) == [f"North cluster: {cast.organiser} let someone from outside the group read its papers"]
    assert news_to(cast.organiser) == []


def test_governors_who_are_matched_to_another_cluster_stop_reading(cast, give, sign_in, news_to):
    give()
    officer, other = sign_in(cast.officer), factories.cluster("South cluster")

    press(officer, officer.get(reverse("clusters:edit_group", args=[cast.governors.slug])), matched_cluster=other.pk)

    assert not may_view_meetings(cast.governor, cast.cluster)
    assert "North governors can no longer read the papers of North cluster" in news_to(cast.governor)[-1]


def test_an_auditor_finds_the_contracts_from_the_accounts(cast, sign_in):
    accounts = sign_in(cast.of_partnership.auditor).get(reverse("ledger:accounts", args=[cast.partnership.slug]))

    assert reverse("resources:contracts", args=[cast.partnership.slug]) in text(accounts)


def test_nobody_learns_a_readers_later_address_and_erasing_them_removes_the_first(cast, give, page, sign_in):
    grant, browser = give(email="ann@firm.example", name="Ann"), sign_in(cast.organiser)
    token = re.search(r"/account/invitation/[^/]+/", text_of(Email.objects.get(address="ann@firm.example").body))[0]
    visitor = Client()
    press(visitor, visitor.get(token, follow=True), name="Ann Auditor", password=factories.PASSWORD)
    reader = User.objects.get(email="ann@firm.example")
    assert reader.email in text(browser.get(page))

    changes_address(reader, "ann@home.example")

    assert reader.email == "ann@home.example"
    again = reverse("clusters:invite_reader_again", args=[grant.pk])
    with time_machine.travel(timezone.now() + timedelta(minutes=2)):
        send(browser, again)
    assert str(cast.organiser) in Email.objects.filter(address=reader.email).latest("pk").text
    for url in (page, again, reverse("outbox:sent")):
        assert reader.email not in text(browser.get(url))
    erase(reader)
    assert "ann@firm.example" not in text(browser.get(reverse("outbox:sent")))
