"""Officers decline a request or establish the group, everyone learns by email, and of two at once one wins."""

import pytest
from django.core.exceptions import ValidationError

from clusters import actions as groups
from clusters import members
from clusters.models import Group, GroupRequest, HistoryLine
from clusters.permissions.table import GOVERNORS
from clusters.requests import actions
from outbox.actions import choose_summary
from outbox.models import Email
from tests.together import at_once


@pytest.fixture
def group(cast, south):
    """The governor group for the cluster, not made yet."""
    fields = {"authority": cast.ashworth, "matched_cluster": south, "seats": GOVERNORS, "state": "established"}
    return Group(kind=Group.Kind.GOVERNORS, name="South governors", **fields)


def last_email_to(address):
    return Email.objects.filter(address=address).latest("pk")


def test_asking_again_while_it_waits_adds_to_it(cast, ask):
    asked = ask()

    assert ask(why="The trust supports it too.") == asked

    assert [message.text for message in asked.messages.all()] == ["The trust supports it too."]
    assert last_email_to(cast.officer.email).subject == (
        "A parent governor, through the public form writes about South cluster"
    )


def test_who_signs_in_takes_over_what_was_asked_under_their_address(cast, ask):
    ask(email=cast.member.email)

    asked = ask(by=cast.member, why="It is me")

    assert (asked.asked_by, asked.why, GroupRequest.objects.count()) == (cast.member, "It is me", 1)


def test_declining_tells_the_asker_why_and_they_may_ask_again(cast, ask):
    asked = ask()

    actions.decline(asked, reason="Too few schools", by=cast.officer)

    email = last_email_to("parent@home.example")
    assert email.subject == "Declined: a governor group for South cluster"
    assert "Too few schools" in email.text
    with pytest.raises(ValidationError, match="declined this request on"):
        actions.say(asked, "But", by=cast.officer)
    assert ask() != asked


def test_the_new_group_answers_everyone_who_asked_and_the_members_hear_of_it(cast, ask, group, news_to):
    asked, _ = ask(), ask(by=cast.member)

    groups.establish(group, with_schools=True, asked=asked, by=cast.officer)

    for address in ("parent@home.example", cast.member.email):
        assert last_email_to(address).subject == "Agreed: a governor group for South cluster"
    line = "South governors: Governance officer, Ashworth set up this governor group for the schools of South cluster"
    choose_summary(cast.member.pk, is_wanted=False)
    assert news_to(cast.member) == news_to(cast.organiser) == [f"{line}. Say who represents yours"]
    assert list(members.member_schools(group)) == [cast.brook_lane, cast.moss_bank]
    assert not GroupRequest.objects.waiting().exists()
    with pytest.raises(ValidationError, match="already has a governor group"):
        ask()


def test_a_group_that_is_made_or_matched_later_answers_too(cast, ask, south, group):
    other = GroupRequest.objects.create(cluster=cast.foreign_cluster, name="Pat", email="pat@home.example")
    ask()
    group.matched_cluster = None
    groups.create(group, by=cast.officer)
    group.matched_cluster = south

    groups.change(group, seen=1, by=cast.officer)

    assert last_email_to("parent@home.example").subject == "Agreed: a governor group for South cluster"
    assert "made South governors the governor group on" in south.requests.get().outcome
    assert GroupRequest.objects.waiting().get() == other


@pytest.mark.django_db(transaction=True)
def test_of_two_officers_at_once_one_wins_and_the_other_is_told(cast, ask, south, group):
    asked = ask()
    outcomes = at_once(
        lambda: groups.establish(group, with_schools=True, asked=asked, by=cast.officer),
        lambda: actions.decline(asked, reason="Too few schools", by=cast.officer),
    )

    (refused,) = (each for each in outcomes if isinstance(each, ValidationError))
    asked = GroupRequest.objects.for_guard().get()
    assert refused.messages == [asked.outcome]
    assert Group.objects.filter(matched_cluster=south).count() == bool(asked.governor_group)


@pytest.mark.django_db(transaction=True)
def test_two_who_ask_at_once_from_one_address_make_one_request(ask):
    at_once(ask, ask)

    assert GroupRequest.objects.count() == 1


def test_whoever_asked_hears_what_happens_next(cast, ask, group):
    groups.establish(group, with_schools=True, asked=ask(), by=cast.officer)

    said = "has made South governors the governor group for South cluster. They’ll invite"
    assert said in last_email_to("parent@home.example").text


def test_the_history_of_the_cluster_does_not_say_why_a_request_was_declined(cast, ask, south):
    actions.decline(ask(), reason="Your complaint is still open", by=cast.officer)

    assert HistoryLine.objects.filter(group=south).latest("pk").text == "declined a governor group for South cluster"


def test_a_request_waits_while_the_group_is_only_proposed(cast, ask, group):
    ask()
    group.state = Group.State.PROPOSED
    groups.establish(group, with_schools=True, by=cast.officer)
    assert GroupRequest.objects.waiting().exists()

    group.state = Group.State.ESTABLISHED
    groups.change(group, seen=group.version, by=cast.officer)

    assert not GroupRequest.objects.waiting().exists()


def test_a_closed_cluster_gets_no_governor_group(cast, ask, group, south):
    asked = ask()
    groups.close(south, reason="Merged", by=cast.officer)

    with pytest.raises(ValidationError, match="was closed"):
        groups.establish(group, with_schools=True, asked=asked, by=cast.officer)
