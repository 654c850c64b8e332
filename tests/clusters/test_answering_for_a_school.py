"""What a head teacher hears when an officer answers for their school, and what the page that adds schools says."""

from datetime import date

import pytest
from django.utils import timezone

from clusters import actions
from clusters.models import SchoolInvitation
from partnerships.actions import add_schools
from tests import factories
from tests.pages import pages_in, press, words

at = pages_in("clusters")


@pytest.fixture
def invitation(cast):
    """An organiser who works at no school has invited Moss Bank to a partnership."""
    group, organiser = factories.partnership("Town partnership"), factories.person()
    factories.post(organiser, group)
    actions.put_in(group, [cast.moss_bank], starts_on=timezone.localdate(), by=organiser)
    return SchoolInvitation.objects.get()


@pytest.mark.parametrize(("act", "verb"), [(actions.accept, "accepted"), (actions.decline, "declined")])
def test_a_head_hears_who_answered_for_their_school(cast, invitation, news_to, act, verb):
    act(invitation, by=cast.officer)

    assert news_to(cast.member) == [f"{invitation}: {cast.officer} {verb} this invitation for your school"]


def test_a_head_who_declined_hears_that_an_officer_added_the_school(cast, invitation, sign_in, news_to):
    actions.decline(invitation, by=cast.member)
    client = sign_in(cast.officer)

    checked = press(client, client.get(at("put_in", invitation.group)), text="Moss Bank\nBrook Lane")
    press(client, checked, "save")

    assert "Declined last time Moss Bank Primary School" in words(checked)
    assert "added Moss Bank Primary School to this group" in news_to(cast.member)[-1]
    assert news_to(cast.organiser) == []
    assert "has been added to Town partnership" in words(sign_in(cast.member).get(invitation.get_absolute_url()))


def test_a_school_that_joins_later_is_not_said_to_be_in_the_group(cast, invitation, sign_in):
    actions.put_in(invitation.group, [cast.brook_lane], starts_on=date(2027, 9, 1), by=cast.officer)
    client = sign_in(cast.officer)

    shown = words(press(client, client.get(at("put_in", invitation.group)), text="Brook Lane"))

    assert "Brook Lane Primary School joins on Wednesday 1 September 2027. For a school to join earlier" in shown


def test_an_invitation_to_a_group_that_has_closed_says_so(cast, invitation, sign_in):
    group = actions.close(invitation.group, reason="A mistake", by=cast.officer)

    assert group.why_closed in words(sign_in(cast.member).get(invitation.get_absolute_url()))


def test_a_head_who_was_invited_hears_once_that_the_school_was_added_to_a_partnership(cast, invitation, news_to):
    add_schools(invitation.group, [cast.moss_bank], starts_on=timezone.localdate(), by=cast.officer)

    assert len(news_to(cast.member)) == 1
