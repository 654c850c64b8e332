"""What the home page shows: what waits for an answer, and what is next."""

from datetime import UTC, datetime, timedelta

import pytest

from clusters import members
from clusters.permissions.roles import roles_of
from clusters.permissions.table import Job
from meetings import actions, home
from meetings.answers.actions import answer
from meetings.models import Answer, Meeting
from tests import factories
from tests.meetings.changing import change

PEOPLE = ["member", "organiser", "sbm", "governor", "officer", "outsider"]


def waiting(user):
    """[(meeting, school)] that wait for an answer of `user`."""
    return [(invitation.meeting, invitation.school) for invitation in home.waiting_for_reply(user)]


def again(user):
    """The same person in another request."""
    return type(user).objects.get(pk=user.pk)


def test_a_meeting_waits_for_the_answer_of_each_school_but_the_bookers(cast, meeting):
    assert waiting(cast.member) == [(meeting, cast.moss_bank)]
    assert waiting(cast.organiser) == []


def test_a_colleague_who_may_answer_for_the_school_sees_it_wait(cast, meeting):
    assert waiting(cast.sbm) == [(meeting, cast.moss_bank)]


@pytest.mark.parametrize("who", ["governor", "officer", "outsider"])
def test_nothing_waits_for_people_who_do_not_answer(cast, meeting, who):
    assert waiting(getattr(cast, who)) == []


def test_an_answer_of_a_colleague_is_enough_until_the_meeting_moves(cast, meeting):
    answer(meeting, cast.moss_bank, choice=Answer.Choice.COMING, by=cast.sbm)
    assert waiting(cast.member) == []

    change(meeting, by=cast.organiser, host_school=cast.moss_bank)
    assert waiting(cast.member) == [(meeting, cast.moss_bank)]


def test_what_was_just_answered_stays_in_place_for_some_minutes(cast, meeting, now):
    answer(meeting, cast.moss_bank, choice=Answer.Choice.COMING, by=cast.member)

    (question,) = home.questions(cast.member, home.open_meetings(cast.member))
    assert question.sentence == "You’re coming"
    # A colleague doesn't look for it.
    assert home.questions(cast.sbm, home.open_meetings(cast.sbm)) == []

    now.shift(timedelta(minutes=10))
    assert home.questions(cast.member, home.open_meetings(cast.member)) == []


def test_a_school_in_two_groups_is_asked_by_both_until_it_has_answered_both(cast, draft, meeting):
    other = factories.cluster(None, cast.moss_bank, cast.brook_lane)
    second = actions.schedule(draft(group=other), by=cast.organiser)
    answer(meeting, cast.moss_bank, choice=Answer.Choice.COMING, by=cast.sbm)
    assert waiting(again(cast.member)) == [(second, cast.moss_bank)]

    answer(second, cast.moss_bank, choice=Answer.Choice.CANT_COME, by=cast.member)
    assert waiting(again(cast.member)) == []


def test_a_head_of_two_schools_of_a_group_is_asked_for_the_one_that_has_not_answered(cast, meeting):
    factories.post(cast.organiser, cast.moss_bank, Job.HEAD)

    assert waiting(again(cast.organiser)) == [(meeting, cast.moss_bank)]


def test_three_meetings_are_asked_about_at_a_time_the_soonest_first(cast, draft):
    days = [draft().starts_at - timedelta(days=before) for before in range(5)]
    sooner = [actions.schedule(draft(starts_at=day), by=cast.organiser) for day in reversed(days)]

    assert [meeting for meeting, _ in waiting(cast.member)] == sooner[:3]


def test_nothing_waits_once_a_meeting_has_begun_or_was_cancelled(cast, draft, meeting, now):
    actions.cancel(actions.schedule(draft(), by=cast.organiser), reason="Snow", by=cast.organiser)
    assert waiting(cast.member) == [(meeting, cast.moss_bank)]

    now.move_to(datetime(2027, 1, 14, 13, 30, tzinfo=UTC))
    assert waiting(cast.member) == []


@pytest.mark.parametrize(("who", "is_theirs"), list(zip(PEOPLE, [True, True, True, False, False, False], strict=True)))
def test_next_meetings_are_those_of_ones_own_groups(cast, meeting, who, is_theirs):
    assert list(home.next_meetings(getattr(cast, who))) == [meeting] * is_theirs


def test_who_may_only_read_a_groups_papers_does_not_go_to_its_meetings(cast, meeting):
    assert Meeting.objects.concerning(cast.of_cluster.reader).exists()
    assert not home.next_meetings(cast.of_cluster.reader)


def test_an_officer_has_in_their_diary_what_they_booked_and_governor_groups(cast, draft):
    booked = actions.schedule(draft(), by=cast.officer)
    governors = actions.schedule(
        draft(group=cast.governors, starts_at=booked.starts_at - timedelta(days=1)), by=cast.officer
    )

    assert list(home.next_meetings(cast.officer)) == [governors, booked]
    assert list(home.next_meetings(cast.governor)) == [governors]


def test_a_meeting_stays_until_it_is_over(cast, meeting, now):
    now.move_to(datetime(2027, 1, 14, 14, tzinfo=UTC))
    assert list(home.next_meetings(cast.member)) == [meeting]

    now.move_to(datetime(2027, 1, 14, 15, tzinfo=UTC))
    assert not home.next_meetings(cast.member)


def test_the_diary_says_what_ones_school_answered(cast, meeting):
    def states(user):
        return [(entry.state, entry.kind) for entry in home.diary(home.next_meetings(again(user)))]

    assert states(cast.member) == [("Reply", "wait")]
    assert states(cast.organiser) == [("Hosting", "yes")]
    answer(meeting, cast.moss_bank, choice=Answer.Choice.COMING, by=cast.member)
    assert states(cast.member) == [("Coming", "yes")]
    answer(meeting, cast.moss_bank, choice=Answer.Choice.CANT_COME, by=cast.member)
    assert states(cast.member) == [("Can’t come", "away")]


@pytest.mark.parametrize("meetings", [1, 5])
def test_the_home_page_asks_as_often_for_five_meetings_as_for_one(cast, draft, meetings, django_assert_num_queries):
    for _ in range(meetings):
        actions.schedule(draft(), by=cast.organiser)
    person = again(cast.member)
    roles_of(person), members.schools_of(person)

    with django_assert_num_queries(2):
        ahead = home.open_meetings(person)
    with django_assert_num_queries(2):
        assert len(home.questions(person, ahead)) == min(meetings, 3)
