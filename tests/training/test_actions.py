"""Commissioning, opening, changing, confirming and cancelling courses and their sessions."""

from datetime import UTC, date, datetime, timedelta

import pytest
from django.core.exceptions import ValidationError
from django.utils import timezone

from clusters.models import HistoryLine
from common.editing import Overtaken
from home.actions import close_group
from outbox.actions import choose_summary
from outbox.models import Email, label_of
from resources import actions as resources
from resources.models import Booking, Resource
from tests import factories
from tests.training.changing import change, change_session, fresh, name, numbers
from training import actions, tasks
from training.attendance.actions import record_everyone
from training.models import Course
from training.places import actions as places
from training.sessions import actions as session_actions

CALLED = "Managing safely (North cluster)"
HEAD, SBM = "head@mossbank.example", "sbm@mossbank.example"


# --- commissioning and opening ---------------------------------------------------------------------


def test_a_course_is_commissioned_with_its_sessions_and_nobody_is_told(cast, draft, on):
    course = actions.commission(draft(), sessions=[on(14), on(21)], by=cast.sbm)

    assert (course.commissioned_by, course.sessions.count(), course.opened_at) == (cast.sbm, 2, None)
    assert not Email.objects.exists()


def test_a_closed_group_commissions_and_opens_nothing(cast, draft):
    earlier = actions.commission(draft(title="Earlier"), by=cast.organiser)
    cast.cluster.closed_at = datetime(2026, 9, 1, tzinfo=UTC)
    cast.cluster.save()

    with pytest.raises(ValidationError, match="North cluster was closed"):
        actions.commission(draft(), by=cast.organiser)
    with pytest.raises(ValidationError, match="North cluster was closed"):
        actions.open_for_places(earlier, by=cast.organiser)


def test_opening_tells_the_leaders_of_every_school_what_the_course_is(cast, course, told, emails_to):
    opened = [f"Reserve places: {CALLED}"]
    assert told() == {HEAD: opened, SBM: opened}
    text = emails_to(cast.sbm)[0].text
    for line in (
        "Head teacher, Brook Lane is organising this course for North cluster.",
        "- Thursday 14 January 2027, 9am to 4pm, Hall, Brook Lane Primary School",
        "Qualification: IOSH Managing Safely\nRenewal: Every 36 months",
        "Expected price: £1,250.00 plus £250.00 VAT",
        "If every place is taken, each costs £500.00 with VAT.",
    ):
        assert line in text


def test_a_course_is_opened_once_and_decided_between_now_and_its_first_session(cast, course, draft, on):
    with pytest.raises(ValidationError, match="This course was opened on Monday 23 November 2026"):
        actions.open_for_places(course, by=cast.organiser)
    for day, refusal in (
        (date(2026, 11, 22), "The decision date has passed"),
        (date(2027, 1, 15), "must not be after the first session, Thursday 14 January 2027"),
    ):
        other = actions.commission(draft(decide_on=day), sessions=[on()], by=cast.organiser)
        with pytest.raises(ValidationError, match=refusal):
            actions.open_for_places(other, by=cast.organiser)
    with pytest.raises(ValidationError, match="Open the course for places"):
        actions.confirm(other, by=cast.organiser)
    with pytest.raises(ValidationError, match="must not be after the first session"):
        change(course, decide_on=date(2027, 1, 15), by=cast.organiser)


def test_a_place_costs_more_the_fewer_are_taken_rounded_up_to_a_penny(cast, course, reserve):
    assert fresh(course).pence_per_place is None

    reserve(cast.moss_bank, 2)

    course = fresh(course)
    assert (course.pence_per_place, course.pence_per_place_if_full) == (75_000, 50_000)
    assert (course.left, course.missing) == (1, 0)
    assert Course(net_pence=10_000, vat_pence=0, maximum=3).pence_per_place_if_full == 3_334


# --- changing --------------------------------------------------------------------------------------


def test_a_change_is_told_to_schools_with_places(cast, course, reserve, told):
    reserve(cast.moss_bank)
    told()

    assert change(course, by=cast.organiser) == {}
    assert told() == {}
    change(course, by=cast.organiser, free_until=date(2026, 12, 9))

    news = "“Last day to cancel for free” is now Wednesday 9 December 2026"
    kept = "You can cancel your places for free until Friday 11 December 2026, if they haven’t started"
    line = [f"Head teacher, Brook Lane changed the course: {news}. {kept}"]
    assert told() == {HEAD: line, SBM: line}
    assert HistoryLine.objects.latest("pk").text == f"changed “Managing safely”: {news}"


def test_a_larger_course_takes_schools_from_the_waiting_list(cast, course, reserve, told):
    reserve(cast.moss_bank, 2)
    reserve(cast.brook_lane, 2)
    told()

    change(course, by=cast.organiser, maximum=4)

    assert numbers(course) == (4, 0)
    assert f"You have a place now: {CALLED}" in told()["head@brooklane.example"]


def test_a_course_keeps_the_places_that_schools_have(cast, course, reserve):
    reserve(cast.moss_bank, 2)

    with pytest.raises(ValidationError, match="Schools already have 2 places"):
        change(course, by=cast.organiser, maximum=1, minimum=1, places_per_school=1)
    with pytest.raises(ValidationError, match="A school already has 2 places"):
        change(course, by=cast.organiser, places_per_school=1)


def test_whoever_saves_after_someone_else_is_shown_that_first(cast, course, session, reserve):
    seen = course.version
    reserve(cast.moss_bank)
    actions.confirm(course, by=cast.organiser)
    change_session(session, by=cast.organiser, room="Library")

    with pytest.raises(Overtaken):
        change(course, by=cast.officer, seen=seen, title="Safety")
    with pytest.raises(Overtaken):
        change_session(session, by=cast.officer, seen=session.version, room="Gym")
    with pytest.raises(ValidationError, match="Someone confirmed this course"):
        actions.cancel(course, reason="Too few", seen=seen, by=cast.officer)

    assert fresh(course).confirmed_at


# --- confirming and cancelling ---------------------------------------------------------------------


def test_confirming_tells_schools_their_places_and_people_when_to_come(cast, course, reserve, told, emails_to):
    first, _ = reserve(cast.moss_bank, 2)
    name(first, person=cast.site_manager, by=cast.sbm)
    told()

    actions.confirm(course, by=cast.organiser)

    goes_ahead = [f"Confirmed: {CALLED}"]
    assert told() == {HEAD: goes_ahead, SBM: goes_ahead, cast.site_manager.email: [f"Your place: {CALLED}"]}
    text = emails_to(cast.sbm)[-1].text
    assert f"- {cast.site_manager}: Thursday 14 January 2027, 9am to 4pm, Hall, Brook Lane Primary School" in text
    assert "- Nobody named yet: Thursday 14 January 2027" in text
    with pytest.raises(ValidationError, match="This course was confirmed on Monday 23 November 2026"):
        actions.confirm(course, by=cast.organiser)


def test_a_school_that_only_waits_isnt_asked_who_goes(cast, course, reserve, emails_to):
    change(course, maximum=2, by=cast.organiser)
    reserve(cast.brook_lane, 2)
    reserve(cast.moss_bank)

    actions.confirm(course, by=cast.organiser)

    waits, has_places = (emails_to(each)[-1].text for each in (cast.sbm, cast.organiser))
    assert "Say who’s going" not in waits
    assert "is on the waiting list for 1 place." in waits
    assert "Say who’s going" in has_places


def test_a_course_is_confirmed_once_it_has_a_session_and_a_place(cast, course, opened):
    with pytest.raises(ValidationError, match="No school has a place"):
        actions.confirm(course, by=cast.organiser)
    with pytest.raises(ValidationError, match="Add a session first"):
        actions.confirm(opened(), by=cast.organiser)


def test_cancelling_tells_everyone_why_and_withdraws_what_has_not_gone_out(cast, course, reserve, told, emails_to):
    (place,) = reserve(cast.moss_bank)
    name(place, person=cast.site_manager, by=cast.sbm)
    actions.confirm(course, by=cast.organiser)
    told()

    actions.cancel(course, reason="The trainer is ill.", by=cast.officer)

    cancelled = [f"Cancelled: {CALLED}"]
    assert told() == {
        HEAD: cancelled,
        SBM: cancelled,
        "head@brooklane.example": cancelled,
        cast.site_manager.email: [f"Please don’t come: {CALLED}"],
    }
    why = "You no longer have a place on Thursday 14 January 2027, 9am to 4pm: The trainer is ill."
    assert why in emails_to(cast.site_manager)[-1].text
    assert emails_to(cast.sbm)[0].state == Email.State.WITHDRAWN


def test_a_school_that_was_to_pay_for_cancelling_late_hears_that_the_course_is_off(cast, course, reserve, now, told):
    (late,) = reserve(cast.moss_bank)
    now.move_to(datetime(2026, 12, 20, 9, tzinfo=UTC))
    places.cancel(late, by=cast.sbm)
    told()

    actions.cancel(course, reason="The trainer is ill.", by=cast.officer)

    assert told().get(SBM) == [f"Cancelled: {CALLED}"]


def test_a_confirmed_course_can_no_longer_be_cancelled_once_a_session_has_begun(cast, course, session, now):
    places.reserve(course, cast.moss_bank, by=cast.sbm)
    actions.confirm(course, by=cast.organiser)
    now.move_to(session.starts_at)

    with pytest.raises(ValidationError, match="has begun, so the course can no longer be cancelled"):
        actions.cancel(course, reason="Too late", by=cast.organiser)


def test_an_unconfirmed_course_can_be_cancelled_afterwards_unless_someone_came(cast, course, session, reserve, now):
    reserve(cast.moss_bank)
    now.move_to(session.ends_at)
    assert actions.why_not_cancelled(course) == ""

    course.places.update(typed_name="Jo Hill")
    record_everyone(session, by=cast.organiser)

    assert "can no longer be cancelled" in actions.why_not_cancelled(course)


def test_nothing_can_be_done_with_a_cancelled_course(cast, course, session, on):
    actions.cancel(course, reason="Too few", by=cast.organiser)

    for attempt in (
        lambda: places.reserve(course, cast.moss_bank, by=cast.sbm),
        lambda: session_actions.add_session(on(course=course), by=cast.organiser),
        lambda: session_actions.cancel_session(session, reason="Too few", by=cast.organiser),
        lambda: actions.confirm(course, by=cast.organiser),
        lambda: actions.cancel(course, reason="Too few", by=cast.organiser),
    ):
        with pytest.raises(ValidationError, match="This course was cancelled on Monday 23 November 2026: Too few"):
            attempt()


def test_cancelling_a_course_that_was_never_open_tells_nobody(cast, draft):
    course = actions.commission(draft(), by=cast.organiser)
    factories.membership(cast.partnership, cast.far_away)
    actions.invite(course, [cast.partnership], by=cast.organiser)

    actions.cancel(course, reason="A mistake", by=cast.organiser)

    assert not Email.objects.exists()


def test_the_history_says_who_decided_what(cast, course, reserve):
    reserve(cast.moss_bank)
    actions.confirm(course, by=cast.organiser)

    lines = HistoryLine.objects.filter(about=label_of(course), group=cast.cluster).order_by("pk")
    assert [line.text for line in lines] == [
        "commissioned “Managing safely” from Safety Trainers",
        "opened “Managing safely” for places",
        "reserved 1 place on “Managing safely” for Moss Bank Primary School",
        "confirmed “Managing safely”",
    ]


# --- the decision date -----------------------------------------------------------------------------


def reminders(user):
    return list(Email.objects.to(user).filter(subject="Confirm or cancel today: Managing safely").order_by("pk"))


def test_whoever_runs_the_course_is_reminded_once_from_seven_on_the_decision_date(cast, course, reserve, now):
    reserve(cast.moss_bank)
    for moment, number in (("2026-12-14T06:59Z", 0), ("2026-12-14T07:00Z", 1), ("2026-12-15T07:00Z", 1)):
        now.move_to(datetime.fromisoformat(moment))
        tasks.remind()
        assert len(reminders(cast.organiser)) == number

    actions.remind_to_decide(course)  # a second worker
    assert len(reminders(cast.organiser)) == 1
    text = reminders(cast.organiser)[0].text
    assert "1 of 3 places is taken. It needs 1 more to reach the minimum of 2." in text
    assert "Each place would cost £1,500.00." in text


def test_the_reminder_about_a_course_that_is_over_asks_whether_it_took_place(cast, course, session, now):
    now.move_to(session.ends_at)

    tasks.remind()

    assert f"Did {course} take place?" in reminders(cast.organiser)[0].text


def test_a_later_decision_date_is_reminded_of_again_and_a_confirmed_course_never(
    cast, course, reserve, now, in_batches
):
    now.move_to(datetime(2026, 12, 14, 8, tzinfo=UTC))
    in_batches(tasks.remind)
    change(course, by=cast.officer, decide_on=date(2026, 12, 16))
    now.shift(timedelta(days=2))
    tasks.remind()
    assert len(reminders(cast.organiser)) == 2

    change(course, by=cast.officer, decide_on=date(2026, 12, 18))
    reserve(cast.moss_bank)
    actions.confirm(course, by=cast.organiser)
    now.shift(timedelta(days=2))
    tasks.remind()
    assert len(reminders(cast.organiser)) == 2


# --- sessions --------------------------------------------------------------------------------------


def test_a_session_that_moves_is_told_to_its_schools_and_people(cast, course, session, reserve, told):
    (place,) = reserve(cast.moss_bank)
    name(place, person=cast.site_manager, by=cast.sbm)
    actions.confirm(course, by=cast.organiser)
    told()

    assert change_session(session, by=cast.organiser, capacity=30) == {}
    assert told() == {}
    change_session(session, by=cast.organiser, starts_at=session.starts_at + timedelta(hours=1))

    changed = [f"Session changed: {CALLED}"]
    assert told() == {HEAD: changed, SBM: changed, cast.site_manager.email: [f"Changed: {CALLED}"]}


def test_a_session_takes_its_room_along_and_gives_it_back(cast, course, session):
    hall = Resource(owner=cast.brook_lane, kind="room", name="Hall", needs_approval=False)
    resources.offer(hall, groups=[cast.cluster], by=cast.lender)
    session_actions.hold_room(session, hall, by=cast.lender)

    session.starts_at, session.ends_at = (each + timedelta(days=7) for each in (session.starts_at, session.ends_at))
    session_actions.change_session(session, seen=session.version, by=cast.lender)
    assert [booking.starts_at for booking in Booking.objects.live()] == [session.starts_at]

    actions.cancel(course, reason="Too few", by=cast.lender)
    assert not Booking.objects.live().exists()


def test_a_session_names_the_room_that_it_has_and_not_one_that_it_lost(cast, session):
    library = Resource(owner=cast.brook_lane, kind="room", name="Library", needs_approval=False, closes_at="17:00")
    resources.offer(library, groups=[cast.cluster], by=cast.lender)

    session_actions.hold_room(session, Resource.objects.get(), by=cast.lender)
    assert fresh(session).room == "Library"

    change_session(session, ends_at=session.ends_at + timedelta(hours=3), by=cast.lender)
    assert not Booking.objects.live().exists()
    assert fresh(session).room == ""


def test_a_session_doesnt_move_onto_another_of_its_people(cast, course, session, on, opened, reserve):
    (place,) = reserve(cast.moss_bank)
    name(place, person=cast.site_manager, by=cast.sbm)
    (elsewhere,) = places.reserve(opened(on(15), title="First aid"), cast.moss_bank, by=cast.sbm)
    name(elsewhere, person=cast.site_manager, by=cast.sbm)

    with pytest.raises(ValidationError, match="is in another session at that time"):
        change_session(session, by=cast.organiser, starts_at=on(15).starts_at, ends_at=on(15).ends_at)

    assert fresh(session).starts_at == session.starts_at


def test_a_cancelled_session_leaves_the_places_which_go_into_another(cast, course, session, on, reserve, told):
    (place,) = reserve(cast.moss_bank)
    name(place, person=cast.site_manager, by=cast.sbm)
    actions.confirm(course, by=cast.organiser)
    told()

    session_actions.cancel_session(session, reason="The hall is flooded", by=cast.organiser)

    place = fresh(place)
    assert (place.is_held, place.session, place.person) == (True, None, cast.site_manager)
    off = [f"Session cancelled: {CALLED}"]
    assert told() == {HEAD: off, SBM: off, cast.site_manager.email: [f"Please don’t come: {CALLED}"]}

    session_actions.add_session(on(21, course=course), by=cast.organiser)

    choose_summary(cast.member.pk, is_wanted=False)
    choose = "Choose a session for your places, or cancel them for free by Thursday 14 January 2027"
    another = [f"New session: Thursday 21 January 2027, 9am to 4pm. {choose}"]
    assert told() == {HEAD: another, SBM: another}


def test_a_session_must_be_possible(cast, course, session, on, reserve, now):
    reserve(cast.moss_bank, 2)
    for fields, refusal in (
        ({"starts_at": datetime(2026, 11, 23, 8, tzinfo=UTC)}, "must start in the future"),
        ({"host_school": cast.far_away}, "Far Away Primary School isn’t in North cluster"),
        (
            {"starts_at": datetime(2026, 12, 1, 8, tzinfo=UTC)},
            "not be before the decision date, Monday 14 December 2026",
        ),
        ({"capacity": 1}, "This session already has 2 places booked"),
    ):
        with pytest.raises(ValidationError, match=refusal):
            change_session(session, by=cast.organiser, **fields)

    now.move_to(session.starts_at)
    with pytest.raises(ValidationError, match="This session has begun"):
        change_session(session, by=cast.organiser, room="Library")
    with pytest.raises(ValidationError, match="This session has begun"):
        session_actions.cancel_session(session, reason="Late", by=cast.organiser)


# --- a real partnership ----------------------------------------------------------------------------


def test_twenty_one_schools_fill_three_sessions_with_two_places_each(cast, opened, on):
    """21 schools, 42 places, at most 20 to a session."""
    schools = [factories.school() for _ in range(21)]
    group = factories.cluster("Catholic partnership", *schools)
    sessions = [on(day, host_school=None) for day in (14, 21, 28)]
    course = opened(*sessions, group=group, minimum=20, maximum=42, by=cast.officer)
    first, second, third = course.sessions.order_by("starts_at")

    for number, school in enumerate(schools):
        session = (first, second)[number % 2] if number < 20 else None
        places.reserve(course, school, number=2, session=session, by=cast.officer)

    course = fresh(course)
    assert (course.held, course.left, course.missing) == (42, 0, 0)
    assert course.pence_per_place == 3_572  # £1,500.00 by 42, rounded up
    late = course.places.without_session()
    with pytest.raises(ValidationError, match="has no places left"):
        name(late[0], session=first, by=cast.officer)
    for place in late:
        name(place, session=third, typed_name="Caretaker", by=cast.officer)
    assert [session.places.count() for session in (first, second, third)] == [20, 20, 2]


def test_whoever_books_for_two_schools_gets_one_confirmation(cast, course, reserve, emails_to):
    factories.post(cast.sbm, cast.brook_lane, "sbm")
    for school in cast.moss_bank, cast.brook_lane:
        reserve(school)

    actions.confirm(course, by=cast.organiser)

    (email,) = [each for each in emails_to(cast.sbm) if each.subject.startswith("Confirmed")]
    assert email.text.count("has 1 place") == 2
    assert emails_to(cast.member)[-1].text.count("has 1 place") == 1


@pytest.mark.parametrize("has_left", [False, True])
def test_who_commissioned_a_course_hears_that_it_ends_with_its_group(cast, course, told, has_left):
    Course.objects.update(commissioned_by=cast.sbm)
    if has_left:
        cast.sbm.posts.update(ends_on=timezone.localdate())
    told()

    close_group(cast.cluster, reason="Merged", by=cast.officer)

    assert told().get(cast.sbm.email) == (None if has_left else ["Cancelled: Managing safely (North cluster)"])
