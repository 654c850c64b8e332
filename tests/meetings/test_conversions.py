"""What a school said of a meeting still counts once it has become an academy."""

from datetime import UTC, date, datetime

import pytest
from django.core.exceptions import ValidationError
from django.utils import timezone

from clusters.models import School
from clusters.successions import actions as successions
from meetings.actions import cancel, schedule
from meetings.answers import actions as answers
from meetings.answers.links import answer_link, reply_address
from meetings.attendance import actions as attendance
from meetings.attendance.register import schools_away
from meetings.decisions import actions as decisions
from meetings.links import reply_link
from meetings.minutes import actions as minutes
from meetings.polls import actions as polls
from meetings.polls.grid import Grid
from meetings.schools import rows_of
from meetings.tasks import invite_newcomers
from tests import factories
from tests.closing import follows
from tests.pages import words

DURING_THE_MEETING = "2027-01-14T14:00Z"
CLOSED = {"status": School.Status.CLOSED, "closes_on": date(2026, 12, 31)}


@pytest.fixture
def convert(cast):
    """Confirm that the schools become one academy on 1 January, and return it."""

    def confirm(*schools, into=None, moves_people=True, register=CLOSED):
        academy = into or factories.school("Moss Bank Academy", opened_on=date(2027, 1, 1))
        for school in schools:
            School.objects.filter(pk=school.pk).update(**register)
            link = follows(academy, School.objects.get(pk=school.pk))
            people = list(successions.plan(link, by=cast.officer).people) if moves_people else []
            successions.confirm(link, people=people, by=cast.officer)
        academy.posts.update(accepted_at=datetime(2026, 12, 1, tzinfo=UTC))
        return academy

    return confirm


@pytest.fixture
def poll(cast, draft):
    """Moss Bank can't come on the first date and Ferndale on the second. Replies close on 8 January."""
    times = [(datetime(2027, 1, day, 9, tzinfo=UTC), datetime(2027, 1, day, 11, tzinfo=UTC)) for day in (20, 21)]
    head_of_ferndale = cast.third
    poll = polls.ask(draft(), times=times, answer_by=date(2027, 1, 8), by=cast.organiser)
    for day, moss_bank, ferndale in zip(poll.dates.offered(), ["no", "yes"], ["yes", "no"], strict=True):
        polls.answer(day, cast.moss_bank, choice=moss_bank, by=cast.member)
        polls.answer(day, cast.ferndale, choice=ferndale, by=head_of_ferndale)
    return poll


def answers_of(school, poll):
    return [column.answers[school] for column in Grid(poll).columns]


def test_a_date_that_the_old_school_ruled_out_still_needs_a_reason(cast, poll, convert, now):
    academy = convert(cast.moss_bank)
    now.move_to("2027-01-11T09:00Z")

    assert answers_of(academy, poll) == ["no", "yes"]
    with pytest.raises(ValidationError, match="as Moss Bank Academy can’t come"):
        polls.choose(poll.dates.offered().first(), by=cast.organiser)


def test_a_merged_school_cannot_come_when_either_could_not(cast, poll, convert, now):
    academy = convert(cast.moss_bank, cast.ferndale)
    now.move_to("2027-01-11T09:00Z")

    assert answers_of(academy, poll) == ["no", "no"]


def test_while_there_is_time_the_academy_is_asked_and_the_old_link_leads_there(cast, poll, convert, now, client):
    link = reply_link(poll, cast.moss_bank, cast.member)
    academy = convert(cast.moss_bank)
    now.move_to("2027-01-04T09:00Z")

    assert answers_of(academy, poll) == ["wait", "wait"]
    assert "Which dates suit Moss Bank Academy?" in words(client.get(link))


@pytest.mark.parametrize(("moves", "status"), [(True, 200), (False, 410)])
def test_the_links_of_old_emails_work_only_for_whoever_moved(cast, draft, poll, convert, now, client, moves, status):
    meeting = schedule(draft(), by=cast.organiser)
    links = [answer_link(meeting, cast.moss_bank, cast.member), reply_link(poll, cast.moss_bank, cast.member)]
    convert(cast.moss_bank, moves_people=moves)
    now.move_to("2027-01-04T09:00Z")

    assert [client.get(link).status_code for link in links] == [status, status]


def test_a_school_that_sent_apologies_is_listed_once_after_a_backdated_conversion(cast, draft, convert, now):
    meeting = schedule(draft(), by=cast.organiser)
    answers.answer(meeting, cast.moss_bank, choice="cant_come", by=cast.member)
    now.move_to(DURING_THE_MEETING)
    decisions.record(meeting, text="Share a therapist", by=cast.organiser)
    now.move_to("2027-01-18T09:00Z")
    convert(cast.moss_bank)

    minutes.send(meeting, by=cast.organiser)

    assert {row.school: row.came[0] for row in rows_of(meeting)} == {
        cast.brook_lane: "present",
        cast.moss_bank: "apologies",
    }


@pytest.mark.parametrize("coming", ["moss_bank", "ferndale"])
def test_the_minutes_begin_with_what_the_old_schools_answered(cast, draft, convert, now, coming):
    heads = {cast.moss_bank: cast.member, cast.ferndale: cast.third}
    meeting = schedule(draft(), by=cast.organiser)
    for school, head in heads.items():
        answers.answer(meeting, school, choice="coming" if school == getattr(cast, coming) else "cant_come", by=head)
    now.move_to("2027-01-18T09:00Z")
    academy = convert(*heads)
    assert schools_away(meeting) == []

    minutes.send(meeting, by=cast.organiser)

    assert dict(meeting.attendances.values_list("school", "state")) == {
        cast.brook_lane.pk: "present",
        academy.pk: "present",
    }


def test_apologies_from_before_a_conversion_stay_apologies(cast, draft, convert, now):
    meeting = schedule(draft(), by=cast.organiser)
    answers.answer(meeting, cast.moss_bank, choice="cant_come", by=cast.member)
    academy = convert(cast.moss_bank)
    now.move_to(DURING_THE_MEETING)

    for is_here in (True, False):
        attendance.record(meeting, academy, is_here=is_here, by=cast.organiser)

    assert meeting.attendances.get(school=academy).state == "apologies"


def test_a_school_that_takes_in_another_speaks_only_for_itself(cast, draft, convert, now, client):
    assert cast.third  # Ferndale is in the cluster, and doesn't answer
    meeting = schedule(draft(), by=cast.organiser)
    answers.answer(meeting, cast.moss_bank, choice="coming", by=cast.member)
    link = answer_link(meeting, cast.moss_bank, cast.member)
    convert(cast.moss_bank, into=cast.ferndale)
    now.move_to("2027-01-04T09:00Z")
    assert client.get(link).status_code == 410
    now.move_to(DURING_THE_MEETING)

    minutes.send(meeting, by=cast.organiser)

    assert meeting.attendances.get(school=cast.ferndale).state == "absent"


@pytest.mark.parametrize(
    "register",
    [{"status": School.Status.OPEN}, CLOSED | {"closes_on": date(2027, 1, 3), "closing_is_assumed": True}],
    ids=["still shown as open", "closing day assumed"],
)
def test_an_answer_counts_though_the_register_is_late(cast, draft, convert, now, register):
    meeting = schedule(draft(), by=cast.organiser)
    answers.answer(meeting, cast.moss_bank, choice="coming", by=cast.member)
    academy = convert(cast.moss_bank, register=register)
    now.move_to(DURING_THE_MEETING)

    minutes.send(meeting, by=cast.organiser)

    assert meeting.attendances.get(school=academy).state == "present"


@pytest.mark.parametrize("choice", ["coming", "cant_come"])
def test_whoever_moved_across_is_not_asked_again(cast, draft, convert, now, choice):
    meeting = schedule(draft(), by=cast.organiser)
    answers.answer(meeting, cast.moss_bank, choice=choice, by=cast.member)
    academy = convert(cast.moss_bank)
    academy.posts.update(accepted_at=timezone.now())
    now.move_to("2027-01-04T09:00Z")

    invite_newcomers()

    assert {row.school: row.answer.choice for row in rows_of(meeting)}[academy] == choice


def test_a_head_teacher_is_invited_once_a_late_link_is_confirmed(cast, draft, convert, now, emails_to, news_to):
    meeting = schedule(draft(), by=cast.organiser)
    academy, head = factories.school("Moss Bank Academy", opened_on=date(2027, 1, 1)), factories.person()
    factories.post(head, academy, job="head")
    now.move_to("2027-01-12T09:00Z")
    convert(cast.moss_bank, into=academy, moves_people=False)

    invite_newcomers()

    assert [meeting.title in email.subject for email in emails_to(head)] == [True]
    assert "If the group has met since, mark in the minutes whether it came" in news_to(cast.organiser)[-1]


def test_a_former_head_teachers_apology_does_not_come_back_when_another_school_joins(cast, draft, convert, now):
    meeting = schedule(draft(), by=cast.organiser)
    answers.answer(meeting, cast.moss_bank, choice="cant_come", by=cast.member)
    academy, other = convert(cast.moss_bank, moves_people=False), factories.school()
    now.move_to("2027-01-04T09:00Z")
    factories.post(factories.person(), academy, job="head", starts_on="2027-01-01", accepted_at=timezone.now())
    invite_newcomers()
    factories.membership(cast.cluster, other, starts_on="2027-01-04")
    factories.post(factories.person(), other, job="head")

    invite_newcomers()

    assert not meeting.answers.filter(school=academy).exists()


@pytest.mark.parametrize("register", [CLOSED, {"status": School.Status.OPEN}], ids=["closed", "still shown as open"])
@pytest.mark.parametrize("has_moved", [False, True])
def test_a_cancellation_reaches_those_who_are_between_the_two_schools(
    cast, draft, convert, now, emails_to, settings, has_moved, register
):
    settings.REPLY_ADDRESS = "replies@portal.example"
    leaver = factories.post(factories.person(), cast.moss_bank, "head").user
    meeting = schedule(draft(), by=cast.organiser)
    leaver.posts.update(ends_on=date(2026, 12, 1))
    academy = convert(cast.moss_bank, register=register)
    if not has_moved:
        academy.posts.update(accepted_at=None)
    now.move_to("2027-01-05T09:00Z")
    before = len(emails_to(cast.member))

    cancel(meeting, reason="Ofsted are at Ferndale", by=cast.organiser)

    [email] = emails_to(cast.member)[before:]
    [(_, _, entry)] = email.attachments
    assert email.subject.startswith("Cancelled:")
    assert "METHOD:CANCEL" in entry
    assert f"UID:{meeting.uid}" in entry
    assert reply_address(meeting, cast.member) in entry.replace("\r\n ", "")
    assert ("Ofsted" in email.text + entry) == has_moved
    assert not emails_to(leaver)[-1].subject.startswith("Cancelled:")


@pytest.mark.parametrize("is_invited_again", [True, False])
def test_after_a_merger_the_answer_of_whoever_stays_counts(cast, draft, convert, now, is_invited_again):
    meeting = schedule(draft(), by=cast.organiser)
    answers.answer(meeting, cast.moss_bank, choice="cant_come", by=cast.member)
    answers.answer(meeting, cast.ferndale, choice="coming", by=cast.third)
    academy = convert(cast.moss_bank)
    convert(cast.ferndale, into=academy, moves_people=False)
    if is_invited_again:
        now.move_to("2027-01-04T09:00Z")
        invite_newcomers()
    now.move_to(DURING_THE_MEETING)

    minutes.send(meeting, by=cast.organiser)

    assert meeting.attendances.get(school=academy).state == "apologies"


def test_both_schools_of_a_split_cannot_come_when_the_old_one_could_not(cast, poll, now):
    School.objects.filter(pk=cast.moss_bank.pk).update(**CLOSED)
    halves = [factories.school(name, opened_on=date(2027, 1, 1)) for name in ("Infants", "Juniors")]
    links = [follows(half, cast.moss_bank) for half in halves]
    cast.moss_bank.successions.update(link_type="Successor - Split School")
    successions.confirm(links[0], by=cast.officer)
    now.move_to("2027-01-11T09:00Z")

    assert [answers_of(half, poll) for half in halves] == [["no", "yes"]] * 2
