"""Answering for a school, by one of its people and by two at once."""

from datetime import date, timedelta

import pytest
from django.core.exceptions import ValidationError

from clusters.models import HistoryLine
from clusters.permissions.table import Profile
from common.editing import Overtaken
from meetings import actions
from meetings.answers.actions import answer, undo
from meetings.answers.questions import choices
from meetings.models import Answer, Meeting
from outbox.models import News
from tests import factories
from tests.meetings.changing import change, move
from tests.together import at_once

COMING, SENDING, CANT_COME = Answer.Choice


def news():
    return [(line.reader, line.line) for line in News.objects.order_by("pk")]


def test_an_answer_is_the_schools_whoever_gives_it(cast, meeting):
    answer(meeting, cast.moss_bank, choice=SENDING, by=cast.member)
    answer(meeting, cast.moss_bank, choice=COMING, by=cast.sbm)

    given = Answer.objects.get(school=cast.moss_bank)
    assert (given.choice, given.given_by) == (COMING, cast.sbm)


def test_what_people_wrote_stays_whatever_they_press_later(cast, meeting):
    answer(meeting, cast.moss_bank, choice=SENDING, substitute="Deputy head", by=cast.member)
    answer(meeting, cast.moss_bank, choice=COMING, is_online=True, by=cast.member)
    answer(meeting, cast.moss_bank, choice=CANT_COME, by=cast.member)

    given = Answer.objects.get(school=cast.moss_bank)
    assert (given.substitute, given.is_online) == ("Deputy head", False)


def test_whoever_was_to_be_sent_is_not_named_for_another_day(cast, meeting):
    answer(meeting, cast.moss_bank, choice=SENDING, substitute="Deputy head", by=cast.member)
    week = timedelta(days=7)
    change(meeting, starts_at=meeting.starts_at + week, ends_at=meeting.ends_at + week, by=cast.organiser)
    meeting.refresh_from_db()

    assert str(answer(meeting, cast.moss_bank, choice=SENDING, by=cast.member)) == "Moss Bank is sending someone"


def test_nobody_joins_online_once_the_link_is_gone(cast, draft):
    meeting = actions.schedule(draft(join_link="https://meet.example/1"), by=cast.organiser)
    for school, head in [(cast.moss_bank, cast.member), (cast.brook_lane, cast.organiser)]:
        answer(meeting, school, choice=COMING, is_online=True, by=head)

    change(meeting, join_link="", by=cast.organiser)
    answer(Meeting.objects.get(), cast.moss_bank, choice=COMING, by=cast.member)

    assert sorted(map(str, Answer.objects.up_to_date())) == ["Brook Lane is coming", "Moss Bank is coming"]


def test_it_is_in_the_groups_history_and_not_in_the_schools(cast, meeting):
    answer(meeting, cast.moss_bank, choice=COMING, by=cast.member)

    line = HistoryLine.objects.latest("pk")
    assert line.text == "answered “Spring meeting”: Moss Bank is coming"
    assert (line.group_id, line.school_id) == (cast.cluster.pk, None)


def test_whoever_booked_the_meeting_reads_news_of_it_in_their_summary(cast, meeting):
    for _ in range(2):
        answer(meeting, cast.moss_bank, choice=COMING, by=cast.member)
    answer(meeting, cast.brook_lane, choice=COMING, by=cast.organiser)

    assert news() == [(cast.organiser, "Moss Bank is coming")]


def test_a_booker_who_has_left_is_told_nothing(cast, meeting):
    cast.organiser.posts.update(ends_on=date(2026, 11, 1))

    answer(meeting, cast.moss_bank, choice=COMING, by=cast.member)

    assert news() == [(cast.officer, "Moss Bank is coming")]  # nobody else runs it


def test_nobody_stands_in_for_a_member_of_a_statutory_board(cast, draft):
    board = actions.schedule(
        draft(group=factories.cluster("Board", cast.moss_bank, profile=Profile.STATUTORY), host_school=None),
        by=cast.officer,
    )

    assert choices(board) == [COMING, CANT_COME]
    with pytest.raises(ValidationError, match="Choose one of the answers that this meeting allows"):
        answer(board, cast.moss_bank, choice=SENDING, by=cast.member)


def test_once_moved_begun_or_cancelled_it_is_refused(cast, draft, meeting, now):
    cancelled = actions.schedule(draft(), by=cast.organiser)
    actions.cancel(cancelled, reason="Snow", by=cast.organiser)
    with pytest.raises(ValidationError, match="This meeting was cancelled"):
        answer(cancelled, cast.moss_bank, choice=COMING, by=cast.member)

    move(meeting, by=cast.organiser)
    with pytest.raises(ValidationError, match="The meeting has changed since you opened this page"):
        answer(meeting, cast.moss_bank, choice=COMING, by=cast.member)

    meeting.refresh_from_db()
    now.move_to(meeting.starts_at)
    with pytest.raises(ValidationError, match="has begun"):
        answer(meeting, cast.moss_bank, choice=COMING, by=cast.member)
    with pytest.raises(ValidationError, match="has begun"):
        undo(meeting, cast.moss_bank, by=cast.member)


@pytest.mark.django_db(transaction=True)
def test_of_two_colleagues_who_saw_no_answer_the_first_is_kept(cast, meeting):
    outcomes = at_once(
        lambda: answer(meeting, cast.moss_bank, choice=COMING, seen=0, by=cast.member),
        lambda: answer(meeting, cast.moss_bank, choice=CANT_COME, seen=0, by=cast.sbm),
    )

    assert {type(outcome) for outcome in outcomes} == {Answer, Overtaken}
    assert Answer.objects.get(school=cast.moss_bank).version == 1


def test_an_answer_that_is_undone_leaves_only_its_history(cast, meeting):
    answer(meeting, cast.moss_bank, choice=CANT_COME, by=cast.member)

    for _ in range(2):  # a second press
        undo(meeting, cast.moss_bank, by=cast.member)

    assert not meeting.answers.of_school(cast.moss_bank).exists()
    assert news() == []
    assert HistoryLine.objects.filter(text__startswith="took back the answer").count() == 1


def test_undoing_leaves_the_same_answer_of_a_school_of_the_same_name_in_the_summary(cast, meeting):
    namesake = factories.school("Moss Bank Primary")
    factories.membership(cast.cluster, namesake)
    answer(meeting, namesake, choice=CANT_COME, by=factories.post(factories.person(), namesake).user)
    answer(meeting, cast.moss_bank, choice=CANT_COME, by=cast.member)

    undo(meeting, cast.moss_bank, by=cast.member)

    assert [line for _, line in news()] == [*["Moss Bank can’t come"] * 2, "Moss Bank withdrew its answer"]


def test_the_booker_is_told_of_an_undone_answer_that_they_have_read(cast, meeting):
    answer(meeting, cast.moss_bank, choice=COMING, by=cast.member)
    News.objects.all().delete()  # the summary went out

    undo(meeting, cast.moss_bank, by=cast.member)

    assert news() == [(cast.organiser, "Moss Bank withdrew its answer")]


@pytest.mark.parametrize(("who", "minutes", "said"), [("sbm", 0, "has answered since"), ("member", 11, "too late")])
def test_only_ones_own_answer_is_undone_and_only_for_some_minutes(cast, meeting, now, who, minutes, said):
    answer(meeting, cast.moss_bank, choice=COMING, by=cast.member)
    now.shift(timedelta(minutes=minutes))

    with pytest.raises(ValidationError, match=said):
        undo(meeting, cast.moss_bank, by=getattr(cast, who))

    assert meeting.answers.of_school(cast.moss_bank).exists()


def test_an_answer_that_replaced_another_or_came_with_booking_is_not_undone(cast, meeting):
    answer(meeting, cast.moss_bank, choice=SENDING, by=cast.sbm)
    answer(meeting, cast.moss_bank, choice=CANT_COME, by=cast.member)

    for school, person in (cast.moss_bank, cast.member), (cast.brook_lane, cast.organiser):
        with pytest.raises(ValidationError, match="too late"):
            undo(meeting, school, by=person)


def test_after_a_move_the_new_answer_is_undone_but_not_that_of_whoever_moved_it(cast, meeting):
    answer(meeting, cast.moss_bank, choice=COMING, by=cast.member)
    move(meeting, by=cast.member)
    meeting.refresh_from_db()
    answer(meeting, cast.brook_lane, choice=CANT_COME, by=cast.organiser)

    undo(meeting, cast.brook_lane, by=cast.organiser)

    (kept,) = meeting.answers.all()
    assert (kept.given_by, kept.may_be_undone_by(cast.member)) == (cast.member, False)


@pytest.mark.django_db(transaction=True)
def test_undoing_never_removes_what_a_colleague_answers_at_once(cast, meeting):
    answer(meeting, cast.moss_bank, choice=COMING, by=cast.member)

    at_once(
        lambda: undo(meeting, cast.moss_bank, by=cast.member),
        lambda: answer(meeting, cast.moss_bank, choice=CANT_COME, by=cast.sbm),
    )

    assert meeting.answers.of_school(cast.moss_bank).get().given_by == cast.sbm


def test_those_who_run_the_group_hear_the_answers_once_the_booker_has_left(cast, meeting, news_to):
    chair = cast.of_cluster.chair
    cast.organiser.posts.update(ends_on="2026-11-01")

    answer(Meeting.objects.for_guard().get(), cast.moss_bank, choice="coming", by=cast.member)

    assert "Moss Bank is coming" in news_to(chair)[-1]
    assert news_to(cast.organiser) == []


def test_whoever_was_coming_hears_of_a_colleagues_no_until_it_is_put_right(cast, meeting, news_to):
    answer(meeting, cast.moss_bank, choice=Answer.Choice.COMING, by=cast.sbm)

    answer(meeting, cast.moss_bank, choice=Answer.Choice.CANT_COME, by=cast.member)
    assert ["is down as not coming" in line for line in news_to(cast.sbm)] == [True]

    answer(meeting, cast.moss_bank, choice=Answer.Choice.COMING, by=cast.member)
    assert news_to(cast.sbm) == []


@pytest.mark.parametrize("has_moved", [False, True])
def test_a_no_is_put_right_whoever_repeated_it_and_also_after_a_move(cast, meeting, news_to, has_moved):
    for choice, by in [(COMING, cast.member), (CANT_COME, cast.sbm), (CANT_COME, cast.deputy)]:
        answer(meeting, cast.moss_bank, choice=choice, by=by)
    if has_moved:
        move(meeting, by=cast.organiser)
        meeting.refresh_from_db()

    answer(meeting, cast.moss_bank, choice=COMING, by=cast.sbm)

    assert news_to(cast.member) == []


def test_a_no_stays_in_the_summary_when_a_school_of_the_same_name_is_coming(cast, meeting, news_to):
    namesake = factories.school("Moss Bank Primary")
    factories.membership(cast.cluster, namesake)
    head = factories.post(factories.person(), namesake).user
    for choice, by in [(COMING, cast.member), (CANT_COME, cast.sbm)]:
        answer(meeting, cast.moss_bank, choice=choice, by=by)

    for choice in (CANT_COME, COMING):
        answer(meeting, namesake, choice=choice, by=head)

    assert "Moss Bank is down as not coming" in "".join(news_to(cast.member))
