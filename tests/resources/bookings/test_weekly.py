"""Bookings that repeat every week through a term."""

from datetime import date, time

import pytest
from django.core.exceptions import ValidationError

from clusters.models import School, Succession
from clusters.successions import actions as successions
from common.money import pounds
from meetings.terms.models import ClosedDay
from outbox.models import Email
from outbox.rendering import text_of
from resources import actions as resources
from resources.bookings import actions
from resources.home import waiting_for
from resources.models import Booking, Resource
from resources.tasks import warn_of_closures
from tests import factories
from tests.pages import confirm, hidden, press, queries, send, text
from tests.resources.helpers import at, boxes, page, refusal_of

UNTIL = date(2027, 2, 12)


@pytest.fixture
def swimming(cast, draft):
    """Every Thursday from 14 January, but for the 21st, when Brook Lane is closed, and the 28th, which is taken."""
    ClosedDay.objects.create(school=cast.brook_lane, day="2027-01-21", reason="INSET")
    actions.book(draft(day=28, start=11, end=12, school=cast.brook_lane), by=cast.lender)
    return actions.book(draft(), until=UNTIL, by=cast.sbm)


def days(**having):
    return [
        f"{each.starts_at:%-d %b}"
        for each in Booking.objects.filter(purpose="Swimming", **having).order_by("starts_at")
    ]


def test_exceptions_are_shown_before_anything_is_booked(cast, minibus, draft, sign_in):
    ClosedDay.objects.create(school=cast.brook_lane, day="2027-01-21", reason="INSET")
    actions.book(draft(day=28, start=11, end=12, school=cast.brook_lane), by=cast.lender)
    typed = {"date": "2027-01-14"} | boxes("until", "12 2 2027") | {"start": "10am", "end": "midday"}
    client = sign_in(cast.sbm)

    checked = send(client, minibus.get_absolute_url(), **typed, purpose="Trip")

    assert "Not on Thursday 21 January 2027: INSET" in text(checked)
    assert "Not on Thursday 28 January 2027: it’s already booked" in text(checked)
    assert "Thursday 4 February 2027, 10am to midday" in text(checked)
    assert "The same goes for 2 more weeks" in text(confirm(client, checked))
    assert Booking.objects.filter(purpose="Trip").count() == 3
    assert Email.objects.to(cast.sbm).get().subject.endswith("and 2 more weeks")


@pytest.mark.parametrize(("until", "must_be"), [("13 1 2027", "after"), ("12 2 2028", "within a year of")])
def test_a_last_day_with_the_wrong_year_is_pointed_out(cast, minibus, sign_in, until, must_be):
    typed = {"date": "2027-01-14"} | boxes("until", until) | {"start": "10am", "end": "midday"}

    answer = send(sign_in(cast.sbm), minibus.get_absolute_url(), **typed, purpose="Trip")

    assert f"The last day must be {must_be} the first" in text(answer)


def test_the_owner_decides_once_for_all_weeks(cast, swimming, emails_to):
    assert days(school=cast.moss_bank) == ["14 Jan", "4 Feb", "11 Feb"]
    assert "Also: Thursday 11 February 2027, 10am to midday" in emails_to(cast.lender)[-1].text
    assert [thing.text for thing in waiting_for(cast.lender)] == ["Minibus: can Moss Bank have it?"]

    actions.approve(swimming, by=cast.lender)

    assert days(state="booked", school=cast.moss_bank) == ["14 Jan", "4 Feb", "11 Feb"]


def test_a_week_is_cancelled_alone_or_with_those_after_it(cast, swimming, sign_in):
    first, second, _ = Booking.objects.filter(school=cast.moss_bank).order_by("starts_at")
    client = sign_in(cast.sbm)
    assert "Thursday 11 February 2027, 10am to midday" in text(client.get(page("booking", first)))

    send(client, page("cancel", first), reason="Ill")
    assert days(state="cancelled") == ["14 Jan"]
    assert "Cancel the following week too" in text(client.get(page("cancel", second)))
    send(client, page("cancel", second), reason="No pool", later_too="on")

    assert days(state="cancelled") == ["14 Jan", "4 Feb", "11 Feb"]


def test_the_owner_approves_no_time_that_it_has_not_seen(cast, swimming, sign_in):
    owner = sign_in(cast.lender)
    seen = owner.get(page("decide", swimming))
    later = Booking.objects.get(starts_at__date="2027-02-04")
    later.starts_at, later.ends_at = at(15, 9), at(15, 15)
    actions.move(later, seen=later.version, by=cast.sbm)

    answer = owner.post(page("decide", swimming), hidden(seen) | {"decision": "approve"})

    assert "This has changed since you opened the page" in text(answer)
    assert days(state="booked", school=cast.moss_bank) == []


def test_an_owner_who_need_not_approve_reads_of_every_week(cast, draft, minibus, news_to):
    Resource.objects.update(needs_approval=False)

    actions.book(draft(), until=UNTIL, by=cast.sbm)

    assert news_to(cast.lender)[-1].endswith("and 4 more weeks up to Thursday 11 February")


def test_the_other_weeks_are_still_one_thing_to_do_without_the_first(cast, swimming):
    actions.cancel(swimming, reason="Not the first week", by=cast.sbm)

    assert [f"{each.starts_at:%-d %b}" for each in Booking.objects.to_decide()] == ["4 Feb"]


def test_the_request_leads_to_the_other_weeks_once_the_first_is_cancelled(cast, swimming, sign_in):
    actions.cancel(swimming, reason="Not the first week", by=cast.sbm)
    client = sign_in(cast.lender)

    press(client, client.get(page("decide", swimming), follow=True), decision="approve")

    assert days(state="booked", school=cast.moss_bank) == ["4 Feb", "11 Feb"]
    assert "Not the first week" in text(client.get(page("decide", swimming)))


def test_all_weeks_are_cancelled_in_one_email_when_the_sharing_stops(cast, swimming, minibus, told):
    told()

    assert resources.withdraw(minibus, reason="Sold", by=cast.lender) == 4

    assert len(told()[cast.sbm.email]) == 1
    assert days(state="cancelled") == days()


def test_weeks_without_term_dates_are_pointed_out(cast, minibus, sign_in):
    cast.ashworth.terms.create(first_day=date(2027, 1, 4), last_day=date(2027, 2, 12))
    typed = {"date": "2027-01-14"} | boxes("until", "26 2 2027") | {"start": "10am", "end": "midday"}

    checked = send(sign_in(cast.sbm), minibus.get_absolute_url(), **typed, purpose="Trip")

    assert "We don’t have the term dates for Thursday 18 February to Thursday 25 February" in text(checked)


def test_the_email_about_all_weeks_still_goes_if_only_the_first_is_moved_and_rejected(cast, swimming, emails_to):
    first = actions.approve(swimming, by=cast.lender)
    approved = emails_to(cast.sbm)[-1]
    first.ends_at = at(14, 13)
    actions.move(first, seen=first.version, by=cast.sbm)

    actions.reject(first, reason="We need it at midday", by=cast.lender)

    assert Email.objects.get(pk=approved.pk).state == Email.State.QUEUED


def test_nothing_is_booked_for_after_its_school_has_closed(cast, draft, minibus, sign_in):
    School.objects.filter(pk=cast.brook_lane.pk).update(closes_on="2027-01-21")
    actions.book(draft(day=27, purpose="While it’s only proposed"), by=cast.sbm)
    academy = factories.school("Brook Lane Academy", opened_on=date(2027, 1, 22))
    link = Succession.objects.create(predecessor_id=cast.brook_lane.pk, successor=academy, successor_urn=academy.urn)
    successions.confirm(link, by=cast.officer)

    actions.book(draft(), until=UNTIL, by=cast.sbm)

    assert days() == ["14 Jan", "21 Jan"]
    assert [Resource.objects.open_on(date(2027, 1, day), time(13), time(14)).count() for day in (21, 22)] == [1, 0]
    assert "only be booked until" in text(sign_in(cast.sbm).get(minibus.get_absolute_url()))
    with pytest.raises(ValidationError, match="only be booked until Thursday 21 January 2027"):
        actions.book(draft(day=22), by=cast.sbm)


@pytest.mark.parametrize(("status", "booked"), [(School.Status.OPEN, 5), (School.Status.CLOSED, 2)])
def test_a_school_books_nothing_for_after_its_own_last_day_once_that_is_certain(cast, draft, status, booked):
    School.objects.filter(pk=cast.moss_bank.pk).update(closes_on="2027-01-21", status=status)

    actions.book(draft(school=School.objects.get(pk=cast.moss_bank.pk)), until=UNTIL, by=cast.sbm)

    assert len(days()) == booked


def test_a_school_that_closes_is_told_why_it_cant_book_a_later_day(cast, draft):
    School.objects.filter(pk=cast.moss_bank.pk).update(closes_on="2027-01-21", status=School.Status.CLOSED)

    with pytest.raises(ValidationError, match="Moss Bank Primary School closes on Thursday 21 January 2027"):
        actions.book(draft(day=22, school=School.objects.get(pk=cast.moss_bank.pk)), by=cast.sbm)


def test_things_of_a_school_that_may_close_take_no_more_queries_to_find(cast, minibus, share, sign_in):
    School.objects.filter(pk=cast.brook_lane.pk).update(closes_on="2027-01-12")
    client, address = sign_in(cast.sbm), "/resources/?day=2027-01-14&part=morning"
    assert "Minibus" in text(client.get(address))
    with_one = queries(client, address)

    for number in range(4):
        share(name=f"Minibus {number}")

    assert queries(client, address) == with_one


def test_whoever_booked_for_after_a_closure_is_warned_once_it_is_confirmed(cast, swimming, told):
    owner = School.objects.filter(pk=cast.brook_lane.pk)
    owner.update(closes_on="2027-01-14")
    told()
    warn_of_closures()
    assert not told()

    owner.update(status=School.Status.CLOSED)
    warn_of_closures()
    warn_of_closures()

    assert told() == {cast.sbm.email: ["You can’t have Minibus after Thursday 14 January 2027"]}


def test_the_warning_of_a_closure_lists_the_bookings_after_the_last_day(cast, swimming, emails_to, in_batches):
    School.objects.filter(pk=cast.brook_lane.pk).update(closes_on="2027-01-14", status=School.Status.CLOSED)

    in_batches(warn_of_closures)

    listed = [line for line in text_of(emails_to(cast.sbm)[-1].body).splitlines() if line.startswith("- ")]
    assert listed == [f"- Thursday {day} February 2027, 10am to midday" for day in (4, 11)]


def test_both_schools_hear_once_of_bookings_for_after_the_last_day_of_the_one_that_booked(
    cast, swimming, told, emails_to
):
    school = School.objects.filter(pk=cast.moss_bank.pk)
    school.update(closes_on="2027-01-14")
    told()
    warn_of_closures()
    assert not told()

    school.update(status=School.Status.CLOSED)
    warn_of_closures()
    warn_of_closures()

    subjects = [f"Check whether {cast.moss_bank} still needs Minibus after Thursday 14 January 2027"]
    assert told() == {person.email: subjects for person in (cast.sbm, cast.lender, cast.organiser)}
    listed = [line for line in text_of(emails_to(cast.sbm)[-1].body).splitlines() if line.startswith("- ")]
    assert listed == [f"- Thursday {day} February 2027, 10am to midday" for day in (4, 11)]


def test_nobody_is_told_to_book_again_what_its_owner_takes_away(cast, swimming, told):
    both = School.objects.filter(pk__in=[cast.moss_bank.pk, cast.brook_lane.pk])
    both.update(closes_on="2027-01-14", status=School.Status.CLOSED)
    told()

    warn_of_closures()

    assert told() == {cast.sbm.email: ["You can’t have Minibus after Thursday 14 January 2027"]}


def test_the_page_of_a_booking_says_that_its_owner_closes(cast, swimming, sign_in):
    School.objects.filter(pk=cast.brook_lane.pk).update(closes_on="2027-01-14", status=School.Status.CLOSED)

    assert "later days will be cancelled" in text(sign_in(cast.sbm).get(swimming.get_absolute_url()))


@pytest.mark.parametrize("day", ["2027-01-14", "2027-02-04"])
def test_the_owners_calendar_still_follows_after_approval_is_turned_off(cast, swimming, emails_to, day):
    actions.approve(swimming, by=cast.lender)
    Resource.objects.update(needs_approval=False)

    actions.cancel(Booking.objects.get(starts_at__date=day), reason="No pool", by=cast.sbm)

    email = emails_to(cast.lender)[-1]
    assert email.subject.startswith("Cancelled")
    assert email.text.startswith("Cancelled")
    ((_, _, file),) = email.attachments
    assert "METHOD:CANCEL" in file


@pytest.mark.parametrize(("day", "subjects"), [("2027-01-15", ["Cancelled"]), ("2027-02-12", [])])
def test_a_cancellation_that_is_held_up_still_goes_until_the_last_week_is_over(cast, swimming, now, day, subjects):
    actions.cancel(swimming, reason="Sold", later_too=True, by=cast.lender)

    now.move_to(f"{day}T09:00Z")

    assert [email.subject.partition(":")[0] for email in Email.objects.to(cast.sbm).due()] == subjects


def test_a_request_that_is_held_up_goes_only_while_a_week_is_undecided(cast, swimming):
    def due(person):
        return [email.subject.partition(":")[0] for email in Email.objects.to(person).due().order_by("pk")]

    _, second, third = Booking.objects.filter(school=cast.moss_bank).order_by("starts_at")
    third.starts_at, third.ends_at = third.starts_at.replace(hour=13), third.ends_at.replace(hour=14)
    actions.move(third, seen=third.version, by=cast.sbm)
    actions.cancel(swimming, reason="Not the first week", by=cast.sbm)
    assert "Approve or reject" in due(cast.lender)

    actions.approve(second, by=cast.lender)

    assert due(cast.lender) == ["Booked", "Cancelled", "Approved"]
    assert due(cast.sbm) == ["Cancelled", "Approved"]


def test_a_cancelled_week_leads_to_the_later_ones_and_says_that_they_stay(cast, swimming, sign_in, emails_to):
    client, stay = sign_in(cast.sbm), "This doesn’t affect the later weeks."
    second, third = Booking.objects.later_weeks(swimming)

    shown = text(send(client, page("cancel", swimming), reason="Ill"))

    assert stay in shown
    assert f'<a href="{third.get_absolute_url()}">{third.when}</a> (waiting for approval)' in shown
    assert stay in emails_to(cast.lender)[-1].text
    assert stay not in text(send(client, page("cancel", second), reason="No pool", later_too="on"))
    assert stay not in emails_to(cast.lender)[-1].text


def test_a_school_books_nothing_for_after_it_has_left_the_group(cast, draft):
    cast.moss_bank.memberships.update(ends_on="2027-01-22")
    factories.membership(cast.cluster, cast.moss_bank, starts_on="2027-09-01")
    refusal = "Minibus is only shared with Moss Bank Primary School until Thursday 21 January 2027"

    first = actions.book(draft(), until=UNTIL, by=cast.sbm)

    assert days() == ["14 Jan", "21 Jan"]
    assert refusal in refusal_of(actions.book, draft(day=22), by=cast.sbm)
    first.starts_at, first.ends_at = at(22, 10), at(22, 12)
    assert refusal in refusal_of(actions.move, first, seen=first.version, by=cast.sbm)


def test_a_week_that_was_moved_is_rejected_alone(cast, swimming, sign_in):
    second, _ = Booking.objects.later_weeks(swimming)
    second.ends_at = second.ends_at.replace(hour=13)
    actions.move(second, seen=second.version, by=cast.sbm)
    owner = sign_in(cast.lender)

    asked = owner.get(page("decide", second))
    press(owner, asked, decision="reject", reason="We need it at midday")

    assert days(state="asked", school=cast.moss_bank) == ["14 Jan", "11 Feb"]
    assert "If you reject it, you still need to decide on them" in text(asked)


def test_weeks_keep_their_real_length_when_the_clocks_change(cast, share, sign_in):
    hall = share(opens_at=time(0), closes_at=time(23), at_weekends=True)
    client, typed = sign_in(cast.sbm), {"start": "12:30am", "purpose": "Swimming"}

    spring = send(
        client, hall.get_absolute_url(), date="2027-03-21", end="1:30am", **typed, **boxes("until", "5 4 2027")
    )
    autumn = send(client, hall.get_absolute_url(), date="2027-10-24", end="3am", **typed, **boxes("until", "8 11 2027"))

    assert "the clocks go forward that night" in text(spring)
    press(client, autumn, "save")
    assert pounds(sum(each.planned_pence for each in Booking.objects.all())) in text(autumn)
