"""Booking, changing and cancelling, as people and two people at once do them."""

from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, date, datetime, timedelta
from time import sleep

import pytest
from django.core.exceptions import ValidationError
from django.db import connection, transaction
from django.utils import timezone

from clusters.actions import put_in
from clusters.models import HistoryLine, Post
from clusters.permissions.table import Job
from common.editing import Overtaken
from meetings import actions, tasks
from meetings.answers.actions import answer
from meetings.emails import please_answer
from meetings.minutes.actions import begin, name_note_taker
from meetings.models import Answer, Meeting, Reminder
from meetings.reminders import actions as reminders
from outbox.models import Email
from tests import factories
from tests.leaving import person_leaves, school_leaves, takes_over
from tests.meetings.changing import change, lines, move
from tests.together import at_once

COMING, CANT_COME = Answer.Choice.COMING, Answer.Choice.CANT_COME
QUEUED, WITHDRAWN = Email.State.QUEUED, Email.State.WITHDRAWN


def subjects(emails):
    """[(state, first word of the subject)]."""
    return [(email.state, email.subject.partition(" ")[0]) for email in emails]


# --- booking ---------------------------------------------------------------------------------------


def test_a_meeting_is_booked_with_its_agenda_in_order(cast, draft):
    agenda = [f"Item {number}" for number in range(1, 13)]

    meeting = actions.schedule(draft(), agenda=agenda, by=cast.organiser)

    assert (meeting.booked_by, lines(meeting)) == (cast.organiser, agenda)
    assert str(HistoryLine.objects.latest("pk")) == (
        "Head teacher, Brook Lane booked “Spring meeting” for Thursday 14 January 2027, 1:30pm"
    )


def test_everyone_who_sits_in_the_group_and_joined_is_invited(cast, draft):
    factories.post(factories.person(joined_at=None, is_active=False), cast.moss_bank)

    actions.schedule(draft(), by=cast.officer)

    invited = Email.objects.values_list("address", flat=True)
    assert sorted(invited) == sorted(person.email for person in (cast.organiser, cast.member, cast.officer))


@pytest.mark.parametrize(
    ("fields", "refusal"),
    [
        ({"starts_at": datetime(2026, 11, 23, 8, tzinfo=UTC)}, "The meeting must start in the future"),
        ({"host_school": None, "place": ""}, "Choose a host school, or enter a place or a link to join online"),
        ({"ends_at": datetime(2027, 1, 14, 13, tzinfo=UTC)}, "The meeting must end after it starts"),
        ({"title": ""}, "This field cannot be blank"),
    ],
)
def test_a_meeting_that_cannot_be_is_refused_and_leaves_nothing_behind(cast, draft, fields, refusal):
    with pytest.raises(ValidationError, match=refusal):
        actions.schedule(draft(**fields), by=cast.organiser)

    assert not Meeting.objects.exists()
    assert not Email.objects.exists()


def test_a_host_from_outside_the_group_is_refused(cast, draft):
    with pytest.raises(ValidationError, match="Far Away Primary School isn’t in North cluster"):
        actions.schedule(draft(host_school=cast.far_away), by=cast.organiser)


def test_a_meeting_is_not_moved_into_the_past(cast, meeting):
    with pytest.raises(ValidationError, match="must start in the future"):
        move(meeting, hours=-60 * 24, by=cast.organiser)


def test_a_closed_group_has_no_more_meetings(cast, draft):
    cast.cluster.closed_at = timezone.now()
    cast.cluster.save()

    with pytest.raises(ValidationError, match="North cluster was closed"):
        actions.schedule(draft(), by=cast.organiser)


# --- changing --------------------------------------------------------------------------------------


@pytest.mark.parametrize(
    "fields",
    [
        {"host_school": None},
        {"join_link": "https://meet.example/spring"},
        {"ends_at": datetime(2027, 1, 14, 16, tzinfo=UTC)},
    ],
)
def test_another_time_place_or_link_asks_the_schools_again(cast, meeting, emails_to, fields):
    answer(meeting, cast.moss_bank, choice=COMING, by=cast.member)

    change(meeting, by=cast.organiser, **fields)

    assert not Answer.objects.up_to_date().filter(school=cast.moss_bank).exists()
    assert subjects(emails_to(cast.member)) == [(WITHDRAWN, "Spring"), (QUEUED, "Changed:")]


def test_another_name_leaves_the_answers_and_the_agenda(cast, meeting, emails_to):
    answer(meeting, cast.moss_bank, choice=COMING, by=cast.member)

    change(meeting, by=cast.organiser, title="Heads")

    assert Answer.objects.up_to_date().filter(school=cast.moss_bank).exists()
    assert lines(meeting) == ["Transition", "Moderation"]
    assert subjects(emails_to(cast.member)) == [(QUEUED, "Spring"), (QUEUED, "Changed:")]


def test_a_change_of_nothing_tells_nobody(cast, meeting):
    assert change(meeting, by=cast.organiser) == {}
    assert Email.objects.count() == 2


def test_the_history_says_what_changed(cast, meeting):
    change(meeting, by=cast.organiser, place="Library", title="Heads")

    assert HistoryLine.objects.latest("pk").text == (
        "changed “Spring meeting” of Thursday 14 January 2027, 1:30pm: “Title” is now Heads; "
        "“Where” is now Library, Brook Lane Primary School"
    )


@pytest.mark.django_db(transaction=True)
def test_of_two_changes_at_once_the_later_one_is_shown_the_first(cast, meeting):
    outcomes = at_once(
        lambda: move(meeting, by=cast.organiser, seen=1), lambda: move(meeting, by=cast.officer, hours=2, seen=1)
    )

    assert sum(isinstance(outcome, Overtaken) for outcome in outcomes) == 1
    assert Meeting.objects.get().sequence == 1


# --- cancelling ------------------------------------------------------------------------------------


@pytest.mark.django_db(transaction=True)
def test_cancelled_twice_at_once_everyone_is_told_once(cast, meeting, emails_to):
    outcomes = at_once(*[lambda: actions.cancel(meeting, reason="Snow", by=cast.organiser)] * 2)

    assert sum(isinstance(outcome, ValidationError) for outcome in outcomes) == 1
    assert not Reminder.objects.exists()
    assert subjects(emails_to(cast.member)) == [(WITHDRAWN, "Spring"), (QUEUED, "Cancelled:")]


@pytest.mark.django_db(transaction=True)
def test_cancelled_and_moved_at_once_it_ends_cancelled_and_the_last_email_says_so(cast, meeting):
    at_once(
        lambda: actions.cancel(meeting, reason="Snow", by=cast.organiser),
        lambda: move(meeting, by=cast.officer, seen=1),
    )

    assert Meeting.objects.get().cancelled_at
    assert not Reminder.objects.exists()
    assert {email.subject[:9] for email in Email.objects.filter(state=QUEUED)} == {"Cancelled"}


def test_once_begun_or_cancelled_nothing_changes(cast, draft, meeting, now):
    cancelled = actions.schedule(draft(), by=cast.organiser)
    actions.cancel(cancelled, reason="Snow", by=cast.organiser)
    with pytest.raises(ValidationError, match="This meeting was cancelled: Snow"):
        move(cancelled, by=cast.organiser)
    with pytest.raises(ValidationError, match="This meeting was cancelled: Snow"):
        actions.repeat_for([cast.partnership], Meeting.objects.get(pk=cancelled.pk), by=cast.officer)

    now.move_to(meeting.starts_at)
    with pytest.raises(ValidationError, match="This meeting has begun"):
        move(meeting, by=cast.organiser)
    with pytest.raises(ValidationError, match="This meeting has begun"):
        actions.cancel(meeting, reason="Snow", by=cast.organiser)


# --- reminding -------------------------------------------------------------------------------------

A_WEEK_BEFORE, A_DAY_BEFORE = datetime(2027, 1, 7, 13, 30, tzinfo=UTC), datetime(2027, 1, 13, 13, 30, tzinfo=UTC)


def reminded():
    """Who got reminders, with the beginning of each subject."""
    found = Email.objects.exclude(once="").order_by("pk")
    return [(email.address, email.subject.partition(":")[0]) for email in found]


def test_reminders_are_due_at_the_same_time_of_day_also_when_the_clocks_change(cast, draft):
    starts_at = datetime(2027, 3, 29, 8, tzinfo=UTC)  # 9am, the day after the clocks went forward
    actions.schedule(draft(starts_at=starts_at, ends_at=datetime(2027, 3, 29, 9, tzinfo=UTC)), by=cast.organiser)

    assert list(Reminder.objects.order_by("due_at").values_list("due_at", flat=True)) == [
        datetime(2027, 3, 22, 9, tzinfo=UTC),
        datetime(2027, 3, 28, 8, tzinfo=UTC),
    ]


def test_a_week_before_schools_are_reminded_that_havent_answered(cast, meeting, now):
    answer(meeting, cast.brook_lane, choice=COMING, by=cast.organiser)
    now.move_to(A_WEEK_BEFORE)

    for _ in range(3):
        tasks.remind()

    assert reminded() == [(cast.member.email, "Reminder")]


def test_whoever_runs_the_meeting_reminds_those_schools_once_a_day(cast, meeting, now):
    answer(meeting, cast.brook_lane, choice=COMING, by=cast.organiser)

    for _ in range(2):
        assert reminders.remind_schools(meeting, by=cast.organiser) == 1
    assert reminded() == [(cast.member.email, "Reminder")]

    now.move_to(meeting.starts_at)
    with pytest.raises(ValidationError, match="This meeting has begun"):
        reminders.remind_schools(meeting, by=cast.organiser)


def test_the_day_before_everyone_is_reminded_who_may_come(cast, meeting, now):
    answer(meeting, cast.moss_bank, choice=CANT_COME, by=cast.member)
    now.move_to(A_DAY_BEFORE)

    tasks.remind()

    assert reminded() == [(cast.organiser.email, "Tomorrow")]
    assert Email.objects.get(subject__startswith="Tomorrow").expires_at == datetime(2027, 1, 14, tzinfo=UTC)


@pytest.mark.django_db(transaction=True)
def test_four_workers_at_once_remind_once(meeting, now):
    now.move_to(A_DAY_BEFORE)

    at_once(*[lambda: reminders.remind(meeting)] * 4)

    assert len(reminded()) == 2


@pytest.mark.django_db(transaction=True)
def test_reminders_that_go_out_while_the_meeting_moves_say_nothing_of_the_old_time(cast, meeting, now):
    def do(job):
        try:
            job()
        finally:
            connection.close()

    now.move_to(A_DAY_BEFORE)
    with ThreadPoolExecutor() as pool:
        with transaction.atomic(), connection.cursor() as cursor:
            move(meeting, by=cast.organiser)
            change(meeting, by=cast.organiser, host_school=cast.moss_bank)
            reminding = [
                pool.submit(do, tasks.remind),
                pool.submit(do, lambda: reminders.remind_schools(meeting, by=cast.organiser)),
            ]
            while cursor.rowcount < 2:  # until both wait
                sleep(0.05)
                cursor.execute("SELECT FROM pg_locks WHERE NOT granted")
        for job in reminding:
            job.result()

    (email,) = Email.objects.exclude(once="")
    assert email.subject == "Reminder: Spring meeting, Thursday 14 January: is Moss Bank coming?"
    assert "2:30pm to 4pm\nHall, Moss Bank Primary School" in email.text


def test_after_an_outage_the_latest_reminder_goes_out_alone(meeting, now):
    now.move_to(datetime(2027, 1, 14, 9, tzinfo=UTC))

    tasks.remind()

    assert {begins for _, begins in reminded()} == {"Today"}
    assert {email.expires_at for email in Email.objects.filter(subject__startswith="Today")} == {meeting.ends_at}


def test_reminders_follow_a_meeting_that_moves_and_end_with_one_that_is_cancelled(cast, meeting, now):
    now.move_to(A_WEEK_BEFORE)
    tasks.remind()

    move(meeting, by=cast.organiser, hours=24)

    waiting = Reminder.objects.waiting().order_by("due_at").values_list("due_at", flat=True)
    assert list(waiting) == [datetime(2027, 1, 8, 13, 30, tzinfo=UTC), datetime(2027, 1, 14, 13, 30, tzinfo=UTC)]
    assert set(Email.objects.exclude(once="").values_list("state", flat=True)) == {WITHDRAWN}
    actions.cancel(meeting, reason="Snow", by=cast.organiser)
    assert not Reminder.objects.waiting().exists()


@pytest.mark.parametrize("has_gone", [True, False])
def test_organisers_hear_that_the_role_of_the_note_taker_has_run_out(cast, meeting, now, news_to, has_gone):
    Meeting.objects.update(note_taker=cast.member)
    cast.member.posts.update(ends_on=date(2027, 1, 1) if has_gone else None)
    now.move_to(A_WEEK_BEFORE)

    tasks.remind()

    assert any("was to take the notes" in line for line in news_to(cast.organiser)) == has_gone
    name_note_taker(meeting, cast.organiser, by=cast.organiser)
    assert not any("was to take the notes" in line for line in news_to(cast.organiser))


@pytest.mark.parametrize("has_gone", [True, False])
def test_the_minutes_do_not_name_a_note_taker_whose_role_has_run_out(cast, meeting, now, has_gone):
    Meeting.objects.update(note_taker=cast.member)
    cast.member.posts.update(ends_on=date(2027, 1, 14 if has_gone else 15))
    now.move_to("2027-01-18T09:00Z")

    begin(meeting, by=cast.organiser)

    assert Meeting.objects.get().minutes.taken_by == (cast.organiser if has_gone else cast.member)


def test_the_minutes_do_not_name_a_note_taker_whose_school_has_left(cast, meeting, now):
    Meeting.objects.update(note_taker=cast.member)
    cast.moss_bank.memberships.update(ends_on=date(2027, 1, 1))
    now.move_to(meeting.ends_at)

    begin(meeting, by=cast.organiser)

    assert Meeting.objects.get().minutes.taken_by == cast.organiser


def test_the_successor_of_a_head_who_left_is_reminded(cast, meeting, now):
    now.move_to(A_WEEK_BEFORE)
    cast.member.posts.update(ends_on=date(2027, 1, 1))
    successor = factories.person("new@mossbank.example")
    factories.post(successor, cast.moss_bank, Job.HEAD, starts_on=date(2027, 1, 1))

    tasks.remind()

    assert reminded() == [(successor.email, "Reminder")]


# --- inviting those who come later -----------------------------------------------------------------


def test_a_new_head_teacher_is_invited_once_to_what_lies_ahead(cast, draft, meeting, emails_to):
    cancelled = actions.schedule(draft(title="Cancelled"), by=cast.organiser)
    actions.cancel(cancelled, reason="Snow", by=cast.organiser)
    successor = factories.person("new.head@mossbank.example", "New head teacher, Moss Bank")
    factories.post(successor, cast.moss_bank, starts_on=timezone.localdate())

    for _ in range(2):
        tasks.invite_newcomers()

    (email,) = emails_to(successor)
    assert email.subject == "Spring meeting, Thursday 14 January: is Moss Bank coming?"
    assert HistoryLine.objects.latest("pk").text == (
        "invited New head teacher, Moss Bank to “Spring meeting”, who came in, came back or needed new links "
        "after it was booked"
    )


def test_whoever_joins_the_portal_or_whose_school_joins_the_group_is_invited_then(cast, meeting, emails_to):
    invited, neighbour, school = (
        factories.person(joined_at=None, is_active=False),
        factories.person(),
        factories.school(),
    )
    factories.post(invited, cast.moss_bank)
    factories.post(neighbour, school)
    tasks.invite_newcomers()
    assert emails_to(invited) + emails_to(neighbour) == []

    invited.joined_at, invited.is_active = timezone.now(), True
    invited.save()
    invited.posts.update(accepted_at=timezone.now())
    factories.membership(cast.cluster, school, starts_on=timezone.localdate())
    tasks.invite_newcomers()

    assert [len(emails_to(invited)), len(emails_to(neighbour))] == [1, 1]


def test_to_a_meeting_that_has_begun_nobody_is_invited(cast, meeting, now, emails_to):
    newcomer = factories.person()
    factories.post(newcomer, cast.moss_bank)
    now.move_to(meeting.starts_at)

    actions.invite_newcomers(meeting)

    assert emails_to(newcomer) == []


def test_a_newcomer_is_not_invited_on_behalf_of_someone_who_has_left(cast, meeting, emails_to):
    newcomer = factories.person()
    factories.post(newcomer, cast.moss_bank)
    meeting.booked_by.posts.update(ends_on=timezone.localdate())

    actions.invite_newcomers(meeting)

    assert [email.sender for email in emails_to(newcomer)] == [None]


def test_a_booker_who_has_left_is_not_told_of_changes(cast, emails_to):
    meeting = factories.meeting(cast.cluster, cast.member, cast.brook_lane)
    cast.member.posts.update(ends_on=timezone.localdate())

    actions.cancel(meeting, reason="Snow", by=cast.officer)

    assert emails_to(cast.organiser)
    assert not emails_to(cast.member)


@pytest.mark.django_db(transaction=True)
def test_two_workers_at_once_invite_a_newcomer_once(cast, meeting, emails_to):
    newcomer = factories.person()
    factories.post(newcomer, cast.moss_bank)

    at_once(*[lambda: actions.invite_newcomers(meeting)] * 4)

    assert len(emails_to(newcomer)) == 1


@pytest.mark.parametrize("who_moves", ["school", "head"])
def test_who_comes_back_or_answers_for_another_school_is_invited_again_once(cast, meeting, now, told, who_moves):
    now.move_to(timezone.now() + timedelta(days=1))
    if who_moves == "school":
        school_leaves(cast.moss_bank, cast.cluster, by=cast.member)
        factories.membership(cast.cluster, cast.moss_bank, starts_on=timezone.localdate())
    else:
        person_leaves(cast.member, cast.moss_bank)
        takes_over(cast.ferndale, cast.member, by=cast.officer)
    told()

    tasks.invite_newcomers()
    tasks.invite_newcomers()

    (subject,) = told()[cast.member.email]
    assert ("is Moss Bank coming?" if who_moves == "school" else "is Ferndale coming?") in subject


def test_a_school_that_is_added_from_a_day_long_gone_is_invited_even_after_a_reminder(cast, meeting, emails_to):
    school, head = factories.school(), factories.person()
    factories.post(head, school)
    put_in(cast.cluster, [school], starts_on=timezone.localdate() - timedelta(days=30), by=cast.officer)
    please_answer(meeting, to=[head], once="today")

    tasks.invite_newcomers()

    assert [bool(email.attachments) for email in emails_to(head)] == [False, True]


def test_a_second_job_at_the_same_school_brings_no_second_invitation(cast, draft, now, told):
    actions.schedule(draft(group=cast.governors), by=cast.officer)
    now.move_to(timezone.now() + timedelta(days=1))
    factories.post(cast.governor, cast.moss_bank, "chair_of_governors", starts_on=timezone.localdate())
    told()

    tasks.invite_newcomers()

    assert not told()


def test_a_head_is_invited_for_a_second_school_once_they_have_accepted_it(cast, meeting, now, emails_to):
    now.move_to(timezone.now() + timedelta(days=1))
    offer = factories.post(cast.member, cast.ferndale, starts_on=timezone.localdate(), accepted_at=None)
    actions.invite_newcomers(meeting)
    now.move_to(timezone.now() + timedelta(days=2))
    Post.objects.filter(pk=offer.pk).update(accepted_at=timezone.now())

    actions.invite_newcomers(meeting)

    assert ["Ferndale" in email.text for email in emails_to(cast.member)] == [False, True]


def test_a_meeting_that_moves_online_says_so(cast, meeting, emails_to):
    change(meeting, by=cast.organiser, host_school=None, place="", join_link="https://meet.example/spring")

    assert "Where: online. Before:" in emails_to(cast.member)[-1].text


def test_another_room_at_the_same_school_is_announced_but_leaves_the_answers(cast, meeting, emails_to):
    answer(meeting, cast.moss_bank, choice=COMING, by=cast.member)

    change(meeting, by=cast.organiser, place="Library")

    assert Answer.objects.up_to_date().filter(school=cast.moss_bank).exists()
    assert "Library" in emails_to(cast.member)[-1].text


def test_whoever_moves_a_meeting_no_longer_sends_the_person_they_named(cast, meeting):
    answer(meeting, cast.brook_lane, choice=Answer.Choice.SENDING, substitute="Kasia", by=cast.organiser)

    change(meeting, by=cast.organiser, ends_at=meeting.ends_at + timedelta(hours=1))

    assert Answer.objects.get(school=cast.brook_lane).substitute == ""


@pytest.mark.parametrize(("choice", "number"), [(COMING, 2), (Answer.Choice.CANT_COME, 0)])
def test_whoever_answered_without_being_invited_hears_of_changes(cast, meeting, emails_to, choice, number):
    answer(meeting, cast.moss_bank, choice=choice, by=cast.sbm)

    change(meeting, by=cast.organiser, ends_at=meeting.ends_at + timedelta(hours=1))
    sent = [email.text for email in emails_to(cast.sbm)]
    actions.cancel(meeting, reason="Snow", by=cast.organiser)
    sent += [email.text for email in emails_to(cast.sbm)[len(sent) :]]

    assert len(sent) == number
    assert all(said in email for said, email in zip(["answer no longer counts", ": Snow"], sent, strict=False))
