"""What can be done with bookings, and who is told."""

from datetime import timedelta

import icalendar
import pytest
from django.db import IntegrityError, transaction
from django.urls import reverse
from django.utils import timezone

from clusters.models import HistoryLine
from common.editing import Overtaken
from resources.bookings import actions
from resources.models import Booking, Resource
from resources.tasks import withdraw_from_closed_schools
from tests.closing import IN_MAY, LATER, converts
from tests.resources.helpers import at, refusal_of


def event_in(email):
    """(method, event) of the calendar file that goes with it."""
    ((_, _, content),) = email.attachments
    calendar = icalendar.Calendar.from_ical(content)
    return str(calendar["METHOD"]), calendar.walk("VEVENT")[0]


# --- booking ---------------------------------------------------------------------------------------


def test_a_booking_asks_the_owner_and_keeps_the_time(cast, booking, emails_to):
    (asked,), (waits,) = emails_to(cast.lender), emails_to(cast.sbm)
    method, event = event_in(waits)

    subject = "Minibus for Moss Bank Primary School, Thursday 14 January 2027, 10am"
    assert (booking.state, booking.free_again_at) == ("asked", at(14, 12.5))
    assert (asked.subject, waits.subject) == (f"Approve or reject: {subject}", f"Waiting for approval: {subject}")
    assert f"/resources/bookings/{booking.pk}/decide/" in asked.text
    assert "We’re keeping the time for you until Brook Lane Primary School decides." in waits.text
    for said in ("Purpose: Swimming", "Cost: £12 an hour: about £24.00", "Where it is: School yard"):
        assert said in waits.text
    assert (method, event["STATUS"], event["SEQUENCE"]) == ("REQUEST", "TENTATIVE", 0)
    assert event["LOCATION"] == "School yard, Brook Lane Primary School"
    assert emails_to(cast.member) == emails_to(cast.outsider) == []
    assert {line.school for line in HistoryLine.objects.filter(text=f"asked for {booking}")} == {
        cast.moss_bank,
        cast.brook_lane,
    }


def test_without_approval_it_is_booked_at_once_and_the_owner_reads_of_it_later(cast, share, draft, emails_to, news_to):
    hall = share(name="Hall", kind="room", needs_approval=False)

    booking = actions.book(draft(resource=hall), by=cast.sbm)

    assert booking.state == "booked"
    assert emails_to(cast.sbm)[-1].subject.startswith("Booked: Hall for Moss Bank Primary School")
    assert emails_to(cast.lender) == []
    assert news_to(cast.lender) == ["Hall: Booked for Moss Bank Primary School, " + booking.when]


def test_the_owner_needs_no_approval_and_pays_nothing(cast, draft):
    own = actions.book(draft(school=cast.brook_lane), by=cast.lender)

    assert (own.state, own.cost) == ("booked", "No charge")


def test_price_and_gap_are_those_of_the_day_it_was_booked(booking):
    Resource.objects.update(rate_pence=9900, gap_minutes=0)
    booking.refresh_from_db()

    assert (booking.price, booking.free_again_at) == ("£12 an hour", at(14, 12.5))


@pytest.mark.parametrize(
    ("unit", "minutes", "cost"),
    [
        ("hour", 100, "£12 an hour: about £20.04 by journal (no VAT)"),
        ("day", 120, "£12 a day: about £12.00 by journal (no VAT)"),
        ("mile", 120, "£12 a mile"),
    ],
)
def test_what_a_time_will_cost(cast, draft, unit, minutes, cost):
    planned = draft(rate_pence=1200, rate_unit=unit, vat_percent=20)
    planned.ends_at = planned.starts_at + timedelta(minutes=minutes)

    assert planned.cost == cost


@pytest.mark.parametrize(("start", "end"), [(10, 12), (9, 10), (12, 13), (9.75, 13)])
def test_a_time_that_someone_has_is_refused_with_the_gaps_around_it(cast, booking, draft, third, start, end):
    wanted = draft(start=start, end=end, school=cast.ferndale)

    assert refusal_of(actions.book, wanted, by=third) == "That slot has just been taken. Choose another time."


def test_the_time_after_the_gap_is_free(cast, booking, draft):
    assert actions.book(draft(start=12.5, end=13), by=cast.sbm).pk
    assert actions.book(draft(start=8, end=9.5), by=cast.sbm).pk


def test_the_database_itself_refuses_two_at_a_time(cast, booking):
    fields = {"starts_at": at(14, 11), "ends_at": at(14, 13), "free_again_at": at(14, 13)}

    with pytest.raises(IntegrityError, match="booking_once_at_a_time"), transaction.atomic():
        Booking.objects.create(resource=booking.resource, school=cast.moss_bank, booked_by=cast.sbm, **fields)


def test_a_school_outside_the_groups_cannot_book(cast, draft):
    refusal = refusal_of(actions.book, draft(school=cast.far_away), by=cast.outsider)

    assert refusal == "Minibus is not shared with Far Away Primary School. Choose another school."


# --- deciding, moving, cancelling ------------------------------------------------------------------


def test_approval_tells_both_schools_and_their_calendars(cast, booking, emails_to):
    actions.approve(booking, by=cast.lender)

    booking.refresh_from_db()
    overtaken, email = emails_to(cast.sbm)
    method, event = event_in(email)
    assert (booking.state, booking.decided_by) == ("booked", cast.lender)
    assert (overtaken.state, email.subject[:17]) == ("withdrawn", "Approved: Minibus")
    assert (method, event["STATUS"], event["SEQUENCE"], event["UID"]) == ("REQUEST", "CONFIRMED", 1, str(booking.uid))
    assert "Declining it in your calendar doesn’t cancel the booking" in email.text
    assert refusal_of(actions.reject, booking, reason="No", by=cast.lender) == "This booking has already been approved."


def test_no_other_time_is_approved_than_was_seen(cast, booking):
    seen = str(actions.times_of(booking))
    booking.ends_at = at(14, 15)
    actions.move(booking, seen=booking.version, by=cast.sbm)

    assert "has changed the times" in refusal_of(actions.approve, booking, seen=seen, by=cast.lender)


def test_a_rejection_says_why_and_frees_the_time(cast, booking, draft, third, emails_to):
    assert refusal_of(actions.reject, booking, reason="", by=cast.lender) == "Enter the reason."

    actions.reject(booking, reason="The driver is away", by=cast.lender)

    email = emails_to(cast.sbm)[-1]
    assert "The driver is away" in email.text
    assert f"/resources/{booking.resource_id}/" in email.text
    assert event_in(email)[0] == "CANCEL"
    assert actions.book(draft(school=cast.ferndale), by=third).pk


def test_a_move_asks_the_owner_again(cast, booking, emails_to):
    booking = actions.approve(booking, by=cast.lender)
    booking.starts_at, booking.ends_at = at(15, 13), at(15, 15)

    actions.move(booking, seen=booking.version, by=cast.sbm)

    booking.refresh_from_db()
    email = emails_to(cast.lender)[-1]
    _, event = event_in(email)
    assert (booking.state, booking.decided_by, booking.free_again_at) == ("asked", None, at(15, 15.5))
    assert email.subject.startswith("Moved, please approve again: Minibus for Moss Bank Primary School, Friday 15")
    assert "Before: Thursday 14 January 2027, 10am to midday" in email.text
    assert (event["UID"], event["SEQUENCE"], event.start) == (str(booking.uid), 2, at(15, 13))


def test_a_move_clashes_with_others_and_not_with_itself(cast, booking, draft, third):
    actions.book(draft(day=15, school=cast.ferndale), by=third)

    booking.starts_at, booking.ends_at = at(15, 11), at(15, 13)
    assert "has just been taken" in refusal_of(actions.move, booking, seen=1, by=cast.sbm)
    booking.refresh_from_db()
    booking.starts_at, booking.ends_at = at(14, 11), at(14, 13)
    assert actions.move(booking, seen=1, by=cast.sbm).version == 2
    with pytest.raises(Overtaken):
        actions.move(booking, seen=1, by=cast.sbm)


@pytest.mark.parametrize("who", ["sbm", "organiser"])
def test_either_school_cancels_and_both_are_told_why(cast, booking, emails_to, who):
    actions.cancel(booking, reason="The pool is closed", by=getattr(cast, who))

    for person in (cast.sbm, cast.lender):
        assert "The pool is closed" in emails_to(person)[-1].text
        assert event_in(emails_to(person)[-1])[0] == "CANCEL"


@pytest.mark.parametrize("how", ["cancelled", "begun"])
def test_what_was_cancelled_or_has_begun_stays_so(cast, booking, now, how):
    sentence = "This booking has begun, so it can’t be changed any more."
    if how == "cancelled":
        booking = actions.cancel(booking, reason="The pool is closed", by=cast.sbm)
        sentence = "This booking was cancelled on Monday 23 November 2026: The pool is closed"
    else:
        now.move_to(booking.starts_at)

    assert refusal_of(actions.approve, booking, by=cast.lender) == sentence
    assert refusal_of(actions.move, booking, seen=booking.version, by=cast.sbm) == sentence
    assert refusal_of(actions.cancel, booking, reason="Again", by=cast.sbm) == sentence


def test_once_the_booker_has_left_the_schools_leaders_are_told(cast, booking, emails_to):
    cast.sbm.posts.update(ends_on="2026-11-01")

    actions.approve(booking, by=cast.lender)

    assert len(emails_to(cast.sbm)) == 1
    assert emails_to(cast.member)[-1].subject.startswith("Approved: Minibus")


@pytest.mark.parametrize("leaves", ["moss_bank", "brook_lane"])
def test_no_more_time_is_taken_once_either_school_has_left_the_group(cast, draft, leaves):
    booking = actions.book(draft(), by=cast.sbm)
    getattr(cast, leaves).memberships.update(ends_on=timezone.localdate())
    booking.ends_at += timedelta(hours=1)

    assert "is not shared with" in refusal_of(actions.book, draft(day=21), by=cast.sbm)
    assert "is no longer shared with" in refusal_of(actions.move, booking, seen=booking.version, by=cast.sbm)


def test_what_a_closed_school_booked_is_free_once_nobody_is_left(cast, minibus, now, emails_to):
    actions.book(Booking(resource=minibus, school=cast.moss_bank, purpose="Swimming", **IN_MAY), by=cast.sbm)
    converts(cast.moss_bank, by=cast.officer)
    withdraw_from_closed_schools()
    assert Booking.objects.upcoming().exists()

    now.move_to(LATER)
    withdraw_from_closed_schools()

    assert not Booking.objects.upcoming().exists()
    assert "Moss Bank Primary School has closed" in emails_to(cast.lender)[-1].text


def test_a_cancellation_links_to_nothing_that_the_school_can_no_longer_see(cast, booking, emails_to):
    cast.cluster.memberships.filter(school=cast.moss_bank).update(ends_on=timezone.localdate())

    actions.cancel(booking, reason="Broken", by=cast.lender)

    assert f"{reverse('resources:list')}?day=" in emails_to(cast.sbm)[-1].text
