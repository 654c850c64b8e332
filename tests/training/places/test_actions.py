"""Reserving places, naming people, cancelling and moving up, as schools and many schools at once do it."""

import random
from collections import Counter
from contextlib import suppress
from datetime import UTC, date, datetime, timedelta

import icalendar
import pytest
from django.core.exceptions import ValidationError
from django.db import IntegrityError, transaction
from django.utils import timezone

from clusters.actions import close
from clusters.models import HistoryLine, Qualification
from common.editing import Overtaken
from outbox.models import Email
from tests import factories
from tests.closing import IN_MAY, LATER, converts
from tests.pages import submit
from tests.together import at_once
from tests.training.changing import change, change_session, fresh, name, numbers
from training import actions
from training.attendance.actions import record_attendance, record_everyone
from training.models import Course, Session
from training.places import actions as places
from training.places.models import Place
from training.sessions import actions as session_actions
from training.tasks import clear_places

CALLED = "Managing safely (North cluster)"


@pytest.fixture
def more_schools(cast):
    """Put so many more schools into the cluster."""

    def join(count):
        schools = [factories.school() for _ in range(count)]
        for school in schools:
            factories.membership(cast.cluster, school)
        return schools

    return join


# --- reserving -------------------------------------------------------------------------------------


def test_a_school_reserves_places_in_the_only_session(cast, course, session, reserve, told):
    told()

    reserved = reserve(cast.moss_bank, 2)

    assert [(place.is_held, place.session) for place in reserved] == [(True, session)] * 2
    said = "Business manager, Moss Bank reserved 2 places"
    assert told() == {"head@mossbank.example": [f"{said} for Moss Bank Primary School"]}
    assert str(HistoryLine.objects.latest("pk")) == f"{said} on “Managing safely” for Moss Bank Primary School"


def test_nobody_reserves_what_a_closed_group_runs(cast, course, reserve):
    close(cast.cluster, reason="The schools merge", by=cast.officer)

    with pytest.raises(ValidationError, match="North cluster was closed"):
        reserve(cast.moss_bank)


def test_what_is_not_left_goes_on_the_waiting_list(cast, course, reserve):
    reserve(cast.moss_bank, 2)

    first, second = reserve(cast.brook_lane, 2)

    assert (first.is_held, second.is_waiting, second.session) == (True, True, None)
    assert numbers(course) == (3, 1)


def test_of_two_sessions_the_school_chooses_one_now_or_later(cast, course, session, on, reserve):
    second = session_actions.add_session(on(21, course=course), by=cast.organiser)
    change_session(session, by=cast.organiser, capacity=1)

    with pytest.raises(ValidationError, match="has 1 place left"):
        reserve(cast.moss_bank, 2, session=session)
    assert [reserve(cast.moss_bank, session=chosen)[0].session for chosen in (None, second)] == [None, second]


def test_a_place_that_cannot_be_is_not_reserved(cast, course, session, draft, reserve, now):
    with pytest.raises(ValidationError, match="can reserve 2 more: each school can have 2"):
        reserve(cast.moss_bank, 3)
    with pytest.raises(ValidationError, match="Far Away Primary School isn’t in North cluster"):
        places.reserve(course, cast.far_away, by=cast.outsider)
    with pytest.raises(ValidationError, match="This course is being prepared"):
        places.reserve(actions.commission(draft(), by=cast.organiser), cast.moss_bank, by=cast.sbm)
    now.move_to(session.starts_at)
    with pytest.raises(ValidationError, match="Every session of this course has begun"):
        reserve(cast.moss_bank)


def test_once_the_course_is_confirmed_a_school_can_have_what_others_left_or_wait_for_more(cast, course, reserve):
    reserve(cast.moss_bank, 2)

    with pytest.raises(ValidationError, match="can reserve no more: each school can have 2"):
        reserve(cast.moss_bank)
    actions.confirm(course, by=cast.organiser)

    assert [place.is_held for place in reserve(cast.moss_bank, 2)] == [True, False]
    change(course, by=cast.organiser, provider="Another firm")


# --- naming people ---------------------------------------------------------------------------------


def test_a_school_names_one_of_its_people_or_someone_without_an_account(cast, reserve):
    first, second = reserve(cast.moss_bank, 2)

    name(first, person=cast.site_manager, by=cast.sbm)
    name(second, typed_name="Ann Lee", job="caretaker", by=cast.sbm)

    assert [fresh(place).who for place in (first, second)] == [str(cast.site_manager), "Ann Lee, caretaker"]


def test_nobody_is_named_from_elsewhere_or_before_they_accept_their_post(cast, reserve):
    (place,) = reserve(cast.moss_bank)
    invited = factories.person(joined_at=None, is_active=False)
    factories.post(invited, cast.moss_bank, "teacher")

    for person in (cast.organiser, invited):
        with pytest.raises(ValidationError, match="doesn’t have a role at Moss Bank Primary School"):
            name(place, person=person, by=cast.sbm)


def test_nobody_has_two_places_on_a_course_or_is_in_two_sessions_at_once(cast, opened, on, reserve):
    first, second = reserve(cast.moss_bank, 2)
    name(first, person=cast.site_manager, by=cast.sbm)
    overlapping, after = (places.reserve(opened(on(hour=hour)), cast.moss_bank, by=cast.sbm)[0] for hour in (13, 16))

    with pytest.raises(ValidationError, match="This person already has a place on the course"):
        name(second, person=cast.site_manager, by=cast.sbm)
    with pytest.raises(ValidationError, match="is in another session at that time"):
        name(overlapping, person=cast.site_manager, by=cast.sbm)
    name(after, person=cast.site_manager, by=cast.sbm)


@pytest.mark.django_db(transaction=True)
def test_one_person_named_for_two_courses_at_once_gets_one_place(cast, opened, on):
    both = [places.reserve(opened(on(hour=hour)), cast.moss_bank, by=cast.sbm)[0] for hour in (9, 13)]
    cast.site_manager  # noqa: B018 because both threads need the same

    outcomes = at_once(*[lambda place=place: name(place, person=cast.site_manager, by=cast.sbm) for place in both])

    assert sorted(isinstance(outcome, ValidationError) for outcome in outcomes) == [False, True]


def test_a_place_stays_as_it_is_once_the_session_starts_or_a_colleague_was_quicker(cast, session, reserve, now):
    (place,) = reserve(cast.moss_bank)
    name(place, typed_name="Caretaker", by=cast.sbm)
    with pytest.raises(Overtaken):
        name(place, seen=1, typed_name="Cook", by=cast.member)

    now.move_to(session.starts_at)
    for attempt in (lambda: name(place, typed_name="Cook", by=cast.sbm), lambda: places.cancel(place, by=cast.sbm)):
        with pytest.raises(ValidationError, match="has begun, so the place stays as it is"):
            attempt()

    assert fresh(place).who == "Caretaker"


def test_nobody_is_named_while_the_school_waits(cast, reserve):
    reserve(cast.moss_bank, 2)
    _, waits = reserve(cast.brook_lane, 2)

    with pytest.raises(ValidationError, match="The school is on the waiting list"):
        name(waits, typed_name="Caretaker", by=cast.organiser)


def test_people_are_told_once_the_course_is_confirmed(cast, course, reserve, emails_to):
    (place,) = reserve(cast.moss_bank)
    name(place, person=cast.site_manager, by=cast.sbm)
    assert emails_to(cast.site_manager) == []
    actions.confirm(course, by=cast.organiser)
    name(place, person=cast.site_manager, job="", by=cast.sbm)

    name(place, person=cast.deputy, by=cast.sbm)

    assert [email.subject for email in emails_to(cast.deputy)] == [f"Your place: {CALLED}"]
    assert [email.subject for email in emails_to(cast.site_manager)] == [
        f"Your place: {CALLED}",
        f"Please don’t come: {CALLED}",
    ]


# --- calendars -------------------------------------------------------------------------------------


@pytest.fixture
def events_of(emails_to):
    """(method, event) of the calendar files in the emails to one person, oldest first."""

    def events(user):
        files = [icalendar.Calendar.from_ical(text) for email in emails_to(user) for _, _, text in email.attachments]
        return [(str(file["METHOD"]), event) for file in files for event in file.walk("VEVENT")]

    return events


def test_the_session_follows_into_calendars(cast, course, session, on, reserve, events_of):
    (place,) = reserve(cast.moss_bank)
    name(place, person=cast.site_manager, by=cast.sbm)
    actions.confirm(course, by=cast.organiser)
    change_session(session, by=cast.organiser, starts_at=session.starts_at + timedelta(hours=1))
    second = session_actions.add_session(on(21, course=course), by=cast.organiser)
    name(place, session=second, by=cast.sbm)
    name(place, session=session, by=cast.sbm)
    actions.cancel(course, reason="Too few", by=cast.organiser)

    events = events_of(cast.site_manager)
    of_first = [(method, event) for method, event in events if event["UID"] == str(session.uid)]
    sequences = [event["SEQUENCE"] for _, event in of_first]
    assert [method for method, _ in of_first] == ["REQUEST", "REQUEST", "CANCEL", "REQUEST", "CANCEL"]
    assert sequences == sorted(set(sequences))
    event, last = of_first[1][1], of_first[-1][1]
    assert (event["SUMMARY"], event.start) == (CALLED, session.starts_at + timedelta(hours=1))
    assert event["LOCATION"].startswith("Hall, Brook Lane Primary School, ZZ")
    assert last["DESCRIPTION"].startswith("Cancelled: Too few")


def test_the_schools_leaders_stay_free(cast, course, reserve, events_of):
    reserve(cast.moss_bank)
    actions.confirm(course, by=cast.organiser)

    ((method, event),) = events_of(cast.sbm)

    assert (method, event["TRANSP"], "ATTENDEE" in event) == ("PUBLISH", "TRANSPARENT", False)


# --- cancelling, and the waiting list --------------------------------------------------------------


@pytest.fixture
def full(cast, course, reserve):
    """A full course, for which Brook Lane waits with one place: (Moss Bank's places, Brook Lane's)."""
    return reserve(cast.moss_bank, 2), reserve(cast.brook_lane, 2)


def test_whoever_leads_two_schools_that_move_up_gets_one_email(cast, course, full, more_schools, emails_to):
    (third,) = more_schools(1)
    factories.post(cast.lender, third)
    places.reserve(course, third, by=cast.lender)

    change(course, maximum=5, by=cast.organiser)

    (email,) = [each for each in emails_to(cast.lender) if each.subject.startswith("You have a place now")]
    assert f"{cast.brook_lane} has 2 places" in email.text
    assert f"{third} has 1 place" in email.text


def test_a_cancelled_place_goes_to_the_first_school_waiting(cast, course, full, more_schools, now, told):
    (mine, other), (_, waits) = full
    third, fourth = more_schools(2)
    for school in (third, fourth):
        now.shift(timedelta(minutes=1))
        places.reserve(course, school, by=cast.organiser)
    told()

    assert not places.cancel(mine, by=cast.sbm).still_pays
    assert fresh(waits).is_held
    assert told()["head@brooklane.example"] == [f"You have a place now: {CALLED}"]
    assert Email.objects.get(subject__startswith="You have a place now").reply_to == cast.organiser.email

    places.cancel(other, by=cast.sbm)
    held = [course.places.held().of_school(school).count() for school in (cast.brook_lane, third, fourth)]
    assert held == [2, 1, 0]
    with pytest.raises(ValidationError, match="This place was cancelled on Monday 23 November 2026"):
        places.cancel(mine, by=cast.sbm)


def test_a_school_can_leave_the_waiting_list(cast, course, full):
    places.cancel(full[1][1], by=cast.organiser)

    assert numbers(course) == (3, 0)


def test_a_place_cancelled_too_late_is_paid_for_until_another_school_takes_one(cast, reserve, now, told):
    (place,) = reserve(cast.moss_bank)
    told()
    now.move_to(datetime(2026, 12, 12, 9, tzinfo=UTC))

    assert places.cancel(place, by=cast.sbm).still_pays
    assert list(Place.objects.paid()) == [place]
    line = "Moss Bank Primary School cancelled a place, and still pays for it until another school takes it"
    assert told() == {"head@mossbank.example": [line], "head@brooklane.example": [line]}

    (taken,) = reserve(cast.brook_lane)
    assert list(Place.objects.paid()) == [taken]


def test_a_school_that_waited_has_three_school_days_to_cancel_free(cast, full, now):
    (mine, _), (_, waits) = full
    now.move_to(datetime(2026, 12, 20, 9, tzinfo=UTC))
    assert not places.cancel(mine, by=cast.sbm).still_pays

    assert fresh(waits).free_until == date(2027, 1, 5)  # 21 December, then the holidays
    now.move_to(datetime(2027, 1, 5, 20, tzinfo=UTC))
    assert fresh(waits).can_be_turned_down
    now.move_to(datetime(2027, 1, 6, 9, tzinfo=UTC))
    assert not fresh(waits).is_free_to_cancel


@pytest.mark.django_db(transaction=True)
def test_places_cancelled_at_once_each_move_one_school_up(cast, course, full, more_schools):
    (mine, other), _ = full
    places.reserve(course, *more_schools(1), by=cast.organiser)

    outcomes = at_once(*[lambda place=place: places.cancel(place, by=cast.sbm) for place in (mine, mine, other)])

    assert [type(outcome) for outcome in outcomes].count(ValidationError) == 1
    assert numbers(course) == (3, 0)


@pytest.mark.parametrize("seed", range(2))
def test_whatever_schools_do_the_numbers_hold(cast, course, more_schools, now, seed):
    """No more places than there are, also of those paid for; nobody waits while one is left; who waited longest was
    served first."""
    chance, schools, there = random.Random(seed), more_schools(4), []
    for _ in range(40):
        now.shift(timedelta(hours=chance.randint(1, 20)))
        with suppress(ValidationError):
            if there and chance.random() < 0.4:
                places.cancel(chance.choice(there), by=cast.organiser)
            else:
                places.reserve(course, chance.choice(schools), number=chance.randint(1, 2), by=cast.organiser)

        there = list(course.places.all())
        held, waiting = ([place for place in there if getattr(place, which)] for which in ("is_held", "is_waiting"))
        assert len(held) == course.maximum or not waiting
        assert len(held) + sum(place.still_pays for place in there) <= course.maximum
        assert max(Counter(place.school_id for place in held + waiting).values(), default=0) <= course.places_per_school
        assert all(
            up.asked_at <= still.asked_at or up.reserved_at < still.asked_at
            for up in held
            for still in waiting
            if up.has_moved_up
        )


# --- what the database keeps by itself -------------------------------------------------------------


def write(course, school, by, **fields):
    """A place written past every action; the name of the constraint that refused it."""
    held = {"reserved_at": "2026-11-23T09:00Z", "asked_at": "2026-11-23T09:00Z"}
    try:
        with transaction.atomic():
            Place.objects.create(course=course, school=school, asked_by=by, **{**held, **fields})
    except IntegrityError as error:
        return error.__cause__.diag.constraint_name


def test_the_database_refuses_a_place_too_many(cast, course, session, opened, on):
    small, other = opened(on(capacity=1)), opened(on())
    write(small, cast.moss_bank, cast.sbm, session=small.sessions.get())

    assert write(small, cast.brook_lane, cast.sbm, session=small.sessions.get()) == "place_within_session"
    assert write(course, cast.moss_bank, cast.sbm, session=other.sessions.get()) == "place_in_session_of_course"
    refused = [write(course, school, cast.sbm) for school in [cast.moss_bank] * 3 + [cast.brook_lane] * 2]
    assert refused == [None, None, "place_within_school", None, "place_within_course"]


def test_the_database_refuses_a_smaller_session_or_course_than_is_taken(cast, reserve):
    reserve(cast.moss_bank, 2)

    for rows, fields in ((Session.objects, {"capacity": 1}), (Course.objects, {"maximum": 1})):
        with pytest.raises(IntegrityError), transaction.atomic():
            rows.update(**fields)


@pytest.mark.django_db(transaction=True)
def test_the_database_gives_the_last_place_to_one_of_many(cast, course, more_schools):
    schools = more_schools(6)
    for school in schools[:2]:
        write(course, school, cast.sbm)

    outcomes = at_once(*[lambda school=school: write(course, school, cast.sbm) for school in schools])

    assert outcomes.count(None) == 1


def test_a_late_cancellation_does_not_become_free_by_the_schools_own_waiting_place(cast, course, reserve, now):
    reserve(cast.brook_lane, 2)
    held, waiting = reserve(cast.moss_bank, 2)
    now.move_to("2027-01-12T09:00Z")

    places.cancel(held, by=cast.sbm)
    places.cancel(waiting, by=cast.sbm)

    assert course.places.paid().of_school(cast.moss_bank).count() == 1


def test_a_school_whose_session_is_cancelled_can_cancel_free_for_a_while(cast, opened, on, now, emails_to):
    course = opened(on(14), on(21))
    second = course.sessions.latest("starts_at")
    soon, late = places.reserve(course, cast.moss_bank, number=2, session=second, by=cast.sbm)
    now.move_to("2027-01-15T09:00Z")

    session_actions.cancel_session(second, reason="The trainer is ill", by=cast.organiser)

    assert "cancel them for free by Thursday 21 January 2027" in emails_to(cast.sbm)[-1].text
    assert not places.cancel(soon, by=cast.sbm).still_pays
    now.move_to("2027-01-22T09:00Z")
    assert places.cancel(late, by=cast.sbm).still_pays


def test_a_school_gains_no_time_to_cancel_by_waiting_for_its_own_place(cast, course, reserve, now):
    reserve(cast.brook_lane, 2)
    (held,) = reserve(cast.moss_bank)
    (waiting,) = reserve(cast.moss_bank)
    now.move_to(datetime.combine(course.free_until, datetime.min.time(), UTC))

    places.cancel(held, by=cast.sbm)

    waiting.refresh_from_db()
    assert (waiting.is_held, waiting.free_until) == (True, course.free_until)


def test_the_places_of_a_closed_school_go_to_those_that_wait_once_nobody_is_left(cast, opened, on, now):
    course = opened(on(**IN_MAY), maximum=2, decide_on=date(2027, 4, 30), free_until=date(2027, 4, 28))
    places.reserve(course, cast.moss_bank, number=2, by=cast.sbm)
    places.reserve(course, cast.brook_lane, by=cast.organiser)
    converts(cast.moss_bank, by=cast.officer)
    clear_places()
    assert course.places.held().of_school(cast.moss_bank).count() == 2

    now.move_to(LATER)
    clear_places()

    assert [place.school for place in course.places.paid()] == [cast.brook_lane]


def test_a_school_is_told_of_each_place_that_it_gets_from_the_waiting_list(cast, opened, on, emails_to):
    course = opened(on(), maximum=2)
    held = places.reserve(course, cast.brook_lane, number=2, by=cast.organiser)
    places.reserve(course, cast.moss_bank, number=2, by=cast.sbm)

    for place in held:
        places.cancel(place, by=cast.organiser)

    assert "has 2 places" in emails_to(cast.sbm)[-1].text
    assert "1 of them was on the waiting list" in emails_to(cast.sbm)[-1].text


def test_a_closed_school_keeps_its_places_on_a_course_that_is_over(cast, course, now):
    places.reserve(course, cast.moss_bank, by=cast.sbm)
    course.places.update(session=None)
    converts(cast.moss_bank, by=cast.officer)
    now.move_to(LATER)

    clear_places()

    assert course.places.held().count() == 1
    assert not Place.objects.of_deserted_schools().exists()

    course.sessions.update(cancelled_at=timezone.now(), cancel_reason="The trainer was ill")
    clear_places()

    assert not course.places.held().exists()  # it waits for a new date, so it isn't over


def test_a_school_that_reserves_again_what_it_cancelled_too_late_pays_for_one_place(
    cast, course, reserve, now, sign_in
):
    (theirs,), (mine,) = reserve(cast.brook_lane), reserve(cast.moss_bank)
    now.move_to(datetime(2026, 12, 12, 9, tzinfo=UTC))
    places.cancel(theirs, by=cast.organiser)
    now.shift(timedelta(hours=1))
    client = sign_in(cast.sbm)
    submit(client, "training:cancel_place", mine.pk)
    submit(client, "training:reserve", course.pk, number="1")
    assert course.places.held().of_school(cast.moss_bank).count() == 1
    assert course.places.paid().of_school(cast.moss_bank).count() == 1


def test_a_place_that_is_cancelled_and_booked_again_returns_to_the_calendar(cast, course, reserve, emails_to):
    (place,) = reserve(cast.moss_bank)
    name(place, person=cast.site_manager, by=cast.sbm)
    actions.confirm(course, by=cast.organiser)
    places.cancel(place, by=cast.sbm)
    (again,) = reserve(cast.moss_bank)
    name(again, person=cast.site_manager, by=cast.sbm)
    files = [icalendar.Calendar.from_ical(t) for e in emails_to(cast.site_manager) for _, _, t in e.attachments]
    got = [(str(f["METHOD"]), str(e["UID"]), int(e["SEQUENCE"])) for f in files for e in f.walk("VEVENT")]
    assert [g[0] for g in got] == ["REQUEST", "CANCEL", "REQUEST"]
    assert len({g[1] for g in got}) == 1
    assert got[2][2] > got[1][2]


def test_a_qualification_given_by_mistake_is_not_announced_once_it_is_taken_back(
    cast, course, session, reserve, now, news_to
):
    (place,) = reserve(cast.moss_bank)
    name(place, person=cast.site_manager, by=cast.sbm)
    actions.confirm(course, by=cast.organiser)
    now.move_to(datetime(2027, 1, 14, 17, tzinfo=UTC))
    record_everyone(session, by=cast.organiser)
    record_attendance(session, {place: (Place.Attendance.ABSENT, "")}, by=cast.organiser)
    assert not Qualification.objects.exists()
    assert "has a new qualification" not in news_to(cast.member)[-1]


def test_only_whoever_has_left_is_taken_off_their_place(cast, course, reserve):
    leaves, stays = reserve(cast.moss_bank, 2)
    name(leaves, person=cast.site_manager, by=cast.sbm)
    name(stays, person=cast.member, by=cast.sbm)
    cast.site_manager.posts.update(ends_on=timezone.localdate())

    for place in (stays, leaves):
        places.remove_leaver(place)

    assert [fresh(place).person for place in (leaves, stays)] == [None, cast.member]


@pytest.mark.parametrize(("seats", "advice"), [(2, "with room yet, so you may want to"), (3, "another session, or")])
def test_places_that_no_other_session_can_take_stay_free_to_cancel(cast, opened, on, emails_to, seats, advice):
    course = opened(on(14, capacity=2), on(21, capacity=seats), maximum=4)
    first, second = course.sessions.order_by("starts_at")
    places.reserve(course, cast.moss_bank, number=2, session=first, by=cast.sbm)
    places.reserve(course, cast.brook_lane, number=2, session=second, by=cast.organiser)

    session_actions.cancel_session(first, reason="The trainer is ill", by=cast.organiser)

    said = emails_to(cast.sbm)[-1].text
    assert f"{advice} cancel them for free by Thursday 14 January" in said
