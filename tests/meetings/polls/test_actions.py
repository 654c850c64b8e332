"""Asking which dates suit the schools, answering, and choosing one."""

from datetime import UTC, date, datetime, timedelta

import pytest
from django.core.exceptions import ValidationError
from django.utils import timezone

from accounts.models import User
from clusters.models import HistoryLine
from meetings import tasks
from meetings.actions import schedule
from meetings.answers import actions as answers
from meetings.models import Answer, Meeting, Poll, PollAnswer
from meetings.polls import actions, home
from meetings.polls.grid import Grid, ruled_out_before
from meetings.tasks import invite_newcomers
from outbox.actions import summarise
from outbox.models import Email
from outbox.rendering import text_of
from tests import factories
from tests.meetings.changing import move
from tests.together import at_once


def test_every_school_is_asked_but_that_of_whoever_asks(cast, poll, told):
    assert told() == {
        address: ["Spring meeting: which dates suit you?"] for address in (cast.member.email, cast.third.email)
    }
    assert Grid(poll).left(cast.brook_lane) == 0


def test_the_question_says_that_schools_can_join_online(cast, draft, times):
    actions.ask(
        draft(join_link="https://meet.example/spring"), times=times, answer_by=date(2027, 1, 6), by=cast.organiser
    )

    assert "Place: Hall, Brook Lane Primary School, and online." in text_of(Email.objects.to(cast.member).get().body)


@pytest.mark.parametrize(
    ("answer_by", "kept", "sentence"),
    [
        (date(2027, 1, 12), 3, "Schools must answer before the first date, Tuesday 12 January"),
        (date(2026, 11, 22), 3, "The last day to answer must be today or later"),
        (date(2027, 1, 6), 1, "Choose from 2 to 10 days"),
    ],
)
def test_what_makes_no_sense_is_not_asked(cast, draft, times, answer_by, kept, sentence):
    with pytest.raises(ValidationError, match=sentence):
        actions.ask(draft(), times=times[:kept], answer_by=answer_by, by=cast.organiser)


def test_whoever_asked_is_told_once_all_have_answered(cast, poll, answer, told):
    told()
    answer(cast.moss_bank, "yes", "maybe", "yes", by=cast.member)
    answer(cast.ferndale, "no", "yes", by=cast.third)
    assert told() == {}

    answer(cast.ferndale, "no", "yes", "yes", by=cast.third)
    answer(cast.ferndale, "yes", by=cast.third)

    assert told() == {cast.organiser.email: ["Spring meeting: everyone has answered, choose a date"]}


@pytest.mark.parametrize(("is_sent", "summary_goes"), [(False, False), (True, False), (True, True)])
def test_undoing_the_last_answer_takes_back_that_everyone_has_answered(
    cast, poll, answer, news_to, now, is_sent, summary_goes
):
    answer(cast.ferndale, "yes", "yes", "yes", by=cast.third)
    actions.say_all_suit(poll, cast.moss_bank, seen="3", by=cast.member)
    emails = Email.objects.to(cast.organiser)
    if is_sent:
        emails.update(state=Email.State.SENT, sent_at=timezone.now())
    now.shift(timedelta(minutes=1))

    for _ in range(2):
        actions.undo(poll, cast.moss_bank, by=cast.member)

    assert not emails.not_sent().exists()
    assert news_to(cast.organiser) == ([f"{poll}: Moss Bank withdrew its answer"] if is_sent else [])
    if summary_goes:
        now.shift(timedelta(minutes=1))
        summarise(cast.organiser, until=timezone.now())
    actions.say_all_suit(poll, cast.moss_bank, seen="3", by=cast.member)
    assert (emails.not_sent().filter(subject__endswith="choose a date").count(), news_to(cast.organiser)) == (1, [])


def test_only_ones_own_answers_are_undone_and_only_for_some_minutes(cast, poll, answer, now):
    answer(cast.moss_bank, "yes", by=cast.member)

    for by, minutes in (cast.sbm, 0), (cast.member, 11):
        now.shift(timedelta(minutes=minutes))
        with pytest.raises(ValidationError, match="too late to undo"):
            actions.undo(poll, cast.moss_bank, by=by)


def test_who_has_not_answered_is_reminded_once_the_day_before_it_closes(cast, poll, answer, told, now):
    answer(cast.moss_bank, "yes", "yes", "yes", by=cast.member)
    answer(cast.ferndale, "yes", by=cast.third)
    told()

    now.move_to(datetime(2027, 1, 5, 8, 59, tzinfo=UTC))
    tasks.follow_polls()
    assert told() == {}
    now.move_to(datetime(2027, 1, 5, 9, 1, tzinfo=UTC))
    tasks.follow_polls()
    tasks.follow_polls()
    assert told() == {cast.third.email: ["Reminder: Spring meeting: which dates suit you?"]}


def test_after_the_last_day_nobody_answers_and_whoever_asked_can_choose(cast, poll, answer, told, now):
    now.move_to(datetime(2027, 1, 7, 8, tzinfo=UTC))
    told()

    with pytest.raises(ValidationError, match="Schools could answer until Wednesday 6 January"):
        answer(cast.moss_bank, "yes", by=cast.member)
    tasks.follow_polls()
    tasks.follow_polls()
    actions.tell_it_closed(poll)  # a second worker

    assert told() == {cast.organiser.email: ["Spring meeting: replies have closed, choose a date"]}
    assert actions.choose(poll.dates.first(), by=cast.organiser).poll == poll


def test_no_reply_never_counts_as_no(cast, poll, answer):
    answer(cast.moss_bank, "no", "yes", "no", by=cast.member)

    grid = Grid(poll)

    assert [len(column.no) for column in grid.columns] == [1, 0, 1]
    assert grid.why_best == "Thursday 14 January suits everyone who has answered"


def test_choosing_books_the_meeting_and_keeps_what_was_answered(cast, poll, answer, told):
    answer(cast.moss_bank, "no", "yes", "yes", by=cast.member)
    answer(cast.ferndale, "yes", "maybe", "yes", by=cast.third)
    told()

    meeting = actions.choose(poll.dates.all()[1], by=cast.organiser)

    assert (str(meeting), meeting.place, meeting.starts_at) == ("Spring meeting", "Hall", poll.dates.all()[1].starts_at)
    assert [item.text for item in meeting.agenda.all()] == ["Transition"]
    assert {str(each) for each in meeting.answers.all()} == {"Moss Bank is coming", "Brook Lane is coming"}
    # "If need be" is asked again.
    assert told()[cast.third.email] == ["Spring meeting, Thursday 14 January: is Ferndale coming?"]
    assert Poll.objects.get().meeting == meeting
    assert actions.choose(poll.dates.all()[1], by=cast.organiser) == meeting
    with pytest.raises(ValidationError, match="has chosen"):
        actions.cancel(poll, by=cast.organiser)


def test_a_date_that_a_school_ruled_out_needs_a_reason_which_everyone_reads(cast, poll, answer):
    answer(cast.moss_bank, "no", "yes", "yes", by=cast.member)
    ruled_out = poll.dates.first()

    with pytest.raises(ValidationError, match="Give a reason for choosing this date, as Moss Bank can’t come"):
        actions.choose(ruled_out, by=cast.organiser)
    meeting = actions.choose(ruled_out, reason="The therapist only comes on Tuesdays", by=cast.organiser)

    assert [str(each) for each in meeting.answers.filter(school=cast.moss_bank)] == ["Moss Bank can’t come"]
    assert "only comes on Tuesdays" in Email.objects.to(cast.member).latest("pk").text


def test_a_school_suggests_a_date_which_is_asked_once_an_organiser_adds_it(cast, poll, answer, told):
    for school, by in (cast.moss_bank, cast.member), (cast.ferndale, cast.third):
        answer(school, "yes", "yes", "yes", by=by)
    told()

    with pytest.raises(ValidationError, match="must start in the future"):
        actions.suggest(poll, cast.moss_bank, starts_at=timezone.now(), by=cast.member)
    suggested = actions.suggest(poll, cast.moss_bank, starts_at=datetime(2027, 1, 21, 9, tzinfo=UTC), by=cast.member)
    assert told() == {cast.organiser.email: ["Moss Bank suggests Thursday 21 January, 9am"]}
    assert len(Grid(poll).columns) == 3
    actions.offer(suggested, by=cast.organiser)
    actions.offer(suggested, by=cast.organiser)

    assert told() == {cast.third.email: ["Spring meeting: does Thursday 21 January suit you too?"]}
    assert Grid(poll).columns[-1].roll == [(cast.brook_lane, "yes"), (cast.ferndale, "wait"), (cast.moss_bank, "yes")]


def test_offering_a_date_a_second_time_asks_nobody_again(cast, poll, now, told):
    suggested = actions.suggest(poll, cast.moss_bank, starts_at=datetime(2027, 1, 21, 9, tzinfo=UTC), by=cast.member)
    actions.offer(suggested, by=cast.organiser)
    now.shift(timedelta(days=1))
    told()

    actions.offer(suggested, by=cast.organiser)

    assert told() == {}


def test_once_cancelled_nobody_answers_or_chooses(cast, poll, answer, told):
    told()
    actions.cancel(poll, by=cast.organiser)
    actions.cancel(poll, by=cast.organiser)

    line = "The dates that were offered on Monday 23 November 2026 have been withdrawn"
    assert told() == {user.email: [line] for user in (cast.member, cast.third)}
    with pytest.raises(ValidationError, match="These dates have been withdrawn"):
        answer(cast.moss_bank, "yes", by=cast.member)
    with pytest.raises(ValidationError, match="These dates have been withdrawn"):
        actions.choose(poll.dates.first(), by=cast.organiser)
    assert HistoryLine.objects.filter(text__startswith="stopped looking").count() == 1


def test_the_weekdays_that_ruled_out_the_same_schools_before_are_named(cast, poll):
    for day in ("2026-10-01", "2026-10-08"):
        earlier = factories.poll(cast.cluster, cast.organiser, day, "2026-10-13")
        Poll.objects.filter(pk=earlier.pk).update(asked_at=datetime(2026, 9, 1, tzinfo=UTC))
        for each in earlier.dates.all():
            PollAnswer.objects.create(date=each, school=cast.moss_bank, choice="no", given_by=cast.member)

    assert ruled_out_before(Grid(poll)) == ["Moss Bank couldn’t come on 2 earlier Thursdays"]


def test_an_answer_from_before_a_meeting_moved_does_not_count_against_its_new_weekday(cast, draft, times, now):
    for day, is_moved in ((1, True), (8, True), (10, False), (17, False)):
        start = datetime(2026, 12, day, 13, 30, tzinfo=UTC)
        meeting = schedule(draft(starts_at=start, ends_at=start + timedelta(hours=1)), by=cast.organiser)
        answers.answer(meeting, cast.moss_bank, choice=Answer.Choice.CANT_COME, by=cast.member)
        if is_moved:
            move(meeting, hours=24, by=cast.organiser)  # from Tuesday to Wednesday
    now.move_to(datetime(2026, 12, 18, 9, tzinfo=UTC))

    poll = actions.ask(draft(), times=times, answer_by=date(2027, 1, 6), by=cast.organiser)

    assert ruled_out_before(Grid(poll)) == ["Moss Bank couldn’t come on 2 earlier Thursdays"]


@pytest.mark.django_db(transaction=True)
def test_of_two_who_choose_different_dates_at_once_one_books_the_meeting(cast, poll):
    outcomes = at_once(*[lambda date=date: actions.choose(date, by=cast.organiser) for date in poll.dates.all()[:2]])

    assert {type(outcome) for outcome in outcomes} == {Meeting, ValidationError}
    assert Poll.objects.get().meeting == Meeting.objects.get()


@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize("number", [10, pytest.param(50, marks=pytest.mark.trial)])
def test_schools_that_answer_in_the_same_second_leave_every_answer_and_one_email(
    cast, more_schools, draft, times, number
):
    more_schools(number - 2)
    poll = actions.ask(draft(), times=times[:2], answer_by=date(2027, 1, 6), by=cast.organiser)
    people, (one, other) = Grid(poll).people, poll.dates.all()
    for school, person in people.items():
        actions.answer(one, school, choice="yes", by=person)

    at_once(
        *[
            lambda school=school, person=person: actions.answer(other, school, choice="yes", by=person)
            for school, person in people.items()
        ]
    )

    assert PollAnswer.objects.count() == 2 * number
    assert Email.objects.to(cast.organiser).count() == 1


def test_the_no_of_a_school_that_has_left_needs_no_reason(cast, poll, answer):
    answer(cast.ferndale, "no", by=cast.third)
    cast.ferndale.memberships.update(ends_on=timezone.localdate())

    meeting = actions.choose(poll.dates.offered().first(), by=cast.organiser)

    assert not meeting.answers.filter(school=cast.ferndale).exists()


def test_the_organisers_take_over_from_someone_who_asked_and_left(cast, draft, times, now, news_to):
    poll = actions.ask(draft(), times=times, answer_by=date(2027, 1, 6), by=cast.member)
    cast.member.posts.update(ends_on=timezone.localdate())

    actions.suggest(poll, cast.ferndale, starts_at=datetime(2027, 1, 21, 13, 30, tzinfo=UTC), by=cast.third)
    now.move_to(datetime(2027, 1, 7, 9, tzinfo=UTC))

    assert [len(news_to(each)) for each in (cast.member, cast.organiser)] == [0, 1]
    assert home.waiting_for(User.objects.get(pk=cast.member.pk)) == []
    now.move_to(datetime(2027, 1, 11, 9, tzinfo=UTC))
    people = cast.organiser, cast.of_cluster.clerk, cast.third
    assert [len(home.waiting_for(User.objects.get(pk=each.pk))) for each in people] == [1, 1, 0]

    actions.tell_it_closed(poll)
    assert f"You get this because {cast.member}, who asked" in Email.objects.to(cast.organiser).latest("pk").text


def test_a_poll_names_no_day_as_chosen_to_which_its_meeting_moved(cast, poll):
    meeting = actions.choose(poll.dates.offered().first(), by=cast.organiser)
    assert "has chosen Tuesday 12 January" in Poll.objects.get().why_closed

    move(meeting, hours=14 * 24, by=cast.organiser)

    assert "The meeting has changed since, and is on Tuesday 26 January" in Poll.objects.get().why_closed


def test_only_who_joins_while_a_poll_is_open_is_asked_later_and_once(cast, poll, told):
    school, head = factories.school(), factories.person()
    factories.post(head, school)
    factories.membership(cast.cluster, school, starts_on=timezone.localdate())
    Email.objects.to(cast.member).update(state=Email.State.FAILED)
    told()

    invite_newcomers()
    invite_newcomers()

    assert told() == {head.email: [f"{poll}: which dates suit you?"]}


@pytest.mark.parametrize("who", ["member", "organiser"])
def test_whoever_takes_on_a_second_school_is_asked_for_it_once(cast, poll, told, emails_to, now, who):
    school, head = factories.school("Hill Top"), getattr(cast, who)
    factories.membership(cast.cluster, school)
    now.move_to("2026-11-25T09:00Z")
    factories.post(head, school, starts_on=timezone.localdate())
    told()

    invite_newcomers()
    now.move_to("2026-11-26T09:00Z")
    invite_newcomers()

    assert told() == {head.email: [f"{poll}: which dates suit you?"]}
    assert "Hill Top" in emails_to(head)[-1].text


def test_schools_that_have_not_signed_up_are_not_said_to_agree_and_are_heard_later(cast, poll, told, emails_to, now):
    quiet, head = factories.school(), factories.person()
    factories.membership(cast.cluster, quiet)
    for school, _ in Grid(poll).waiting:
        actions.say_all_suit(poll, school, seen=str(poll.dates.offered().count()), by=cast.organiser)
    assert "The others haven’t signed up yet" in emails_to(cast.organiser)[-1].text
    assert "suits everyone who has answered" in emails_to(cast.organiser)[-1].text
    factories.post(head, quiet, accepted_at=timezone.now())
    invite_newcomers()
    told()

    actions.say_all_suit(poll, quiet, seen=str(poll.dates.offered().count()), by=head)

    assert told() == {cast.organiser.email: [f"{poll}: everyone has answered, choose a date"]}


@pytest.mark.parametrize(
    ("minutes", "has_answered", "state", "emails"),
    [(5, False, "sent", 0), (5, True, "sent", 1), (5, False, "failed", 1), (90, False, "sent", 1)],
)
def test_dates_that_are_added_together_need_one_email(
    cast, poll, answer, now, told, minutes, has_answered, state, emails
):
    answer(cast.ferndale, "yes", "yes", "yes", by=cast.third)
    now.shift(timedelta(days=1))
    times = [datetime(2027, 1, day, 9, tzinfo=UTC) for day in (21, 22)]
    first, second = (actions.suggest(poll, cast.moss_bank, starts_at=each, by=cast.member) for each in times)
    told()
    actions.offer(first, by=cast.organiser)
    assert cast.third.email in told()
    Email.objects.update(state=state, sent_at=timezone.now())
    if has_answered:
        actions.answer(first, cast.ferndale, choice="no", by=cast.third)
    now.shift(timedelta(minutes=minutes))

    actions.offer(second, by=cast.organiser)

    assert len(told().get(cast.third.email, [])) == emails


def test_a_date_can_be_chosen_after_a_fact_was_removed_from_meetings(cast, poll):
    Poll.objects.update(facts={"join_link": "https://meet.example/spring", "removed_since": "Behind the hall"})

    meeting = actions.choose(poll.dates.first(), by=cast.organiser)

    assert meeting.join_link == "https://meet.example/spring"


def test_a_poll_does_not_wait_for_someone_whose_account_is_closed(cast):
    poll = factories.poll(cast.cluster, cast.organiser, "2027-01-14", "2027-01-21")
    assert cast.moss_bank in dict(Grid(poll).waiting)

    User.objects.filter(posts__school=cast.moss_bank).update(is_active=False)

    assert cast.moss_bank not in dict(Grid(poll).waiting)


def test_whoever_answered_for_a_school_is_named(cast, poll, answer):
    colleagues = [cast.member, factories.post(factories.person(), cast.moss_bank).user]

    for person in colleagues:
        PollAnswer.objects.filter(school=cast.moss_bank).delete()
        answer(cast.moss_bank, "yes", by=person)

        assert Grid(poll).people[cast.moss_bank] == person
