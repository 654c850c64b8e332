"""The pages about bookings."""

import re
from datetime import date, timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from meetings.calendars.busy import as_text
from meetings.terms.models import ClosedDay
from outbox.models import Email
from resources import actions as resources
from resources.bookings import actions
from resources.bookings.actions import why_not_changed
from resources.models import Booking, Resource
from tests import factories
from tests.pages import confirm, day_in, hidden, press, queries, send, text, words
from tests.resources.helpers import at, boxes, page

TIME = boxes("date", "14 1 2027") | {"start": "10am", "end": "midday"}
TYPED = {"date": "2027-01-14", "start": "10am", "end": "midday", "purpose": "Trip & more"}


def tick(*times):
    """What the form sends for hours of January 2027 that are ticked: (day, from, until) each."""
    return {"times": [as_text(at(day, start), at(day, end)) for day, start, end in times]}


@pytest.fixture
def book(minibus, sign_in):
    """Send the form on the minibus's page with what is `typed`; the text that follows."""

    def booked(person, **typed):
        return text(send(sign_in(person), minibus.get_absolute_url(), **{"purpose": "Trip & more"} | typed))

    return booked


def test_ticked_times_are_booked_at_one_press(cast, minibus, book):
    kept = book(cast.sbm, **tick((14, 10, 12), (14, 8, 10)))

    assert "Minibus is kept for you until Brook Lane Primary School has approved it" in kept

    booking = Booking.objects.get()
    assert (booking.school, booking.booked_by) == (cast.moss_bank, cast.sbm)
    assert (booking.starts_at, booking.ends_at) == (at(14, 8), at(14, 12))


def test_times_with_a_gap_stay_ticked_and_are_not_summed_up(cast, book):
    refused = book(cast.sbm, **tick((12, 8, 10), (14, 12, 14)))

    assert len(re.findall(r'name="times"[^>]* checked', refused)) == 2
    assert "8am to 2pm" not in refused


def test_weekly_bookings_say_what_they_cost_together(cast, minibus, book):
    Resource.objects.update(rate_pence=25_00, rate_unit="hour")

    checked = book(cast.sbm, **tick((14, 8, 10)), until_day="28", until_month="1", until_year="2027")

    assert re.search(r"All 3 bookings.{0,80}About £150.00", checked)


def test_exact_times_of_an_evening_need_no_pm(cast, book, sign_in):
    Resource.objects.update(closes_at="22:00")

    book(cast.sbm, **tick((14, 18, 20)), start="7", end="7:30")

    assert (Booking.objects.get().starts_at, Booking.objects.get().ends_at) == (at(14, 19), at(14, 19.5))

    send(sign_in(cast.sbm), page("move", Booking.objects.get()), **TIME | {"start": "7", "end": "9pm"})
    assert Booking.objects.get().when == "Thursday 14 January 2027, 7pm to 9pm"


def test_exact_times_that_begin_before_an_afternoon_are_not_at_night(cast, book):
    assert "Enter times within that" in book(cast.sbm, **tick((14, 12, 14)), start="11:30", end="1")


def test_exact_times_shorten_what_is_ticked(cast, book):
    ticked = tick((14, 8, 10), (14, 10, 12))

    assert "You chose 8am to midday above" in book(cast.sbm, **ticked, start="7:30am")
    book(cast.sbm, **ticked, start="9:15am", end="11:30am")

    assert (Booking.objects.get().starts_at, Booking.objects.get().ends_at) == (at(14, 9.25), at(14, 11.5))


@pytest.mark.parametrize(
    ("ticked", "sentence"),
    [
        ({}, "Choose a time that is free"),
        ({"times": ["soon"]}, "Choose one of the options listed"),
        (tick((14, 8, 10), (14, 12, 14)), "Choose back-to-back times on one day"),
        (tick((14, 8, 10), (15, 8, 10)), "Choose back-to-back times on one day"),
        (tick((16, 8, 10)), "Minibus can be booked 8am to 6pm, Monday to Friday"),
    ],
)
def test_times_that_cannot_be_booked_are_refused(cast, book, ticked, sentence):
    assert sentence in book(cast.sbm, **ticked)
    assert not Booking.objects.exists()


def test_a_link_chooses_the_time(cast, minibus, sign_in):
    client, address = sign_in(cast.sbm), minibus.get_absolute_url()
    shown = text(client.get(f"{address}?date=2027-01-14&start=10am&end=1pm"))

    assert re.findall(r'value="([^"]+)" id="id_times_\d+" checked', shown) == tick((14, 10, 12), (14, 12, 14))["times"]
    assert "about £36.00" in shown
    assert "<title>Error" not in shown
    assert client.get(f"{address}?date=soon&school=x&times=y").status_code == 200


def test_whoever_picks_a_day_without_school_is_warned(cast, booking, sign_in):
    ClosedDay.objects.create(school=cast.brook_lane, day="2027-01-15", reason="INSET")
    client, typed = sign_in(cast.sbm), TIME | boxes("date", "15 1 2027")
    warning = "Brook Lane Primary School is closed on Friday 15 January: INSET."

    assert warning in text(client.get(f"{booking.resource.get_absolute_url()}?week=2027-01-11"))
    warned = send(client, page("move", booking), **typed)
    assert warning in text(warned)
    confirm(client, warned)
    assert Booking.objects.get().starts_at == at(15, 10)


def test_whoever_acts_for_two_schools_says_for_which(cast, minibus, sign_in):
    factories.post(cast.sbm, cast.brook_lane, "sbm")
    client = sign_in(cast.sbm)

    assert "Choose the school" in text(send(client, minibus.get_absolute_url(), **TYPED))
    send(client, minibus.get_absolute_url(), **TYPED, school=cast.moss_bank.pk)

    assert Booking.objects.get().school == cast.moss_bank


@pytest.mark.parametrize(
    ("wrong", "sentence"),
    [
        ({"start": "1pm"}, "The end must be after the start"),
        ({"end": "7pm"}, "Minibus can be booked 8am to 6pm, Monday to Friday"),
        ({"date": "2027-03-28", "start": "1:30am"}, "The clocks go forward that night"),
        ({"purpose": ""}, "Say what it’s for"),
    ],
)
def test_what_cannot_be_is_said_on_the_form(cast, minibus, sign_in, wrong, sentence):
    assert sentence in text(send(sign_in(cast.sbm), minibus.get_absolute_url(), **TYPED | wrong))


def test_instead_of_a_taken_time_the_nearest_are_offered_with_all_that_was_typed(cast, booking, third, sign_in):
    shown = text(send(sign_in(third), booking.resource.get_absolute_url(), **TYPED))

    assert "That slot has just been taken." in shown
    assert 'href="?date=2027-01-14&amp;start=12:30pm&amp;end=2:30pm&amp;purpose=Trip+%26+more"' in shown


def test_the_owner_decides_once_and_rejects_with_a_reason(cast, booking, sign_in):
    client, decide = sign_in(cast.lender), page("decide", booking)

    assert "Enter the reason" in text(send(client, decide, decision="reject"))
    assert "The answer is saved" in text(send(client, decide, decision="approve"))
    assert "This booking has already been approved." in text(client.get(decide))


def test_a_move_that_a_colleague_overtook_shows_what_changed(cast, booking, sign_in):
    client, move = sign_in(cast.sbm), page("move", booking)
    opened = hidden(client.get(move))
    send(sign_in(cast.member), move, **TIME | {"start": "11am"})

    response = client.post(move, opened | TIME | {"start": "9am"})

    assert "Someone else changed this while you had it open" in text(response)
    assert Booking.objects.get().starts_at == at(14, 11)


def test_a_booking_is_cancelled_with_a_reason(cast, booking, sign_in):
    client, cancel = sign_in(cast.sbm), page("cancel", booking)

    assert "Enter the reason" in text(send(client, cancel, reason=""))
    assert "on Monday 23 November 2026: The pool is closed" in text(send(client, cancel, reason="The pool is closed"))


@pytest.mark.parametrize("count", [1, 5])
def test_the_pages_take_few_queries(cast, minibus, draft, sign_in, count):
    for day in (11, 12, 13, 14, 15)[-count:]:
        booking = actions.book(draft(day=day), by=cast.sbm)
    owners = [page(name, booking) for name in ("booking", "decide", "cancel", "used")]

    assert [queries(sign_in(cast.organiser), url) for url in owners] == [6, 7, 7, 5]
    assert [queries(sign_in(cast.sbm), url) for url in (page("move", booking), minibus.get_absolute_url())] == [6, 10]


def test_the_bar_follows_the_school_that_is_chosen(cast, minibus, sign_in):
    factories.post(cast.sbm, cast.brook_lane, "sbm")
    client = sign_in(cast.sbm)

    def shown(**chosen):
        return text(client.get(minibus.get_absolute_url(), TYPED | chosen))

    assert "It’s yours straight away" in shown(school=cast.brook_lane.pk)
    assert all("Brook Lane needs to approve it" in page for page in (shown(), shown(school=cast.moss_bank.pk)))
    assert "Choose a time that is free" in shown(start="3pm", end="1pm")


def test_closed_then_open_then_closed_ends_with_closed(cast, booking, sign_in, told, now, news_to):
    client, page = sign_in(cast.lender), reverse("closed_days", args=[cast.brook_lane.pk])
    told()
    confirm(client, send(client, page, closed="14 January 2027 INSET"))
    assert cast.sbm.email in told()
    Email.objects.update(state="sent", sent_at=timezone.now())
    now.shift(timedelta(minutes=10))
    send(client, page, closed="")
    assert "open that day after all" in news_to(cast.sbm)[-1]
    now.shift(timedelta(minutes=10))
    confirm(client, send(client, page, closed="14 January 2027 INSET"))
    assert not news_to(cast.sbm)
    assert cast.sbm.email in told()


def test_a_school_warned_of_a_mistyped_insurance_date_hears_that_it_is_corrected(cast, minibus, booking, told):
    def save(day):
        r = Resource.objects.get(pk=minibus.pk)
        resources.change(r, groups=[cast.cluster], gates={"insurance": day}, seen=r.version, by=cast.lender)

    told()
    save(date(2026, 12, 31))
    assert cast.sbm.email in told()
    save(date(2027, 12, 31))
    assert cast.sbm.email in told()


def test_a_warning_about_papers_does_not_remove_that_the_school_is_open_after_all(
    cast, minibus, booking, sign_in, news_to
):
    client, page = sign_in(cast.lender), reverse("closed_days", args=[cast.brook_lane.pk])
    confirm(client, send(client, page, closed="14 January 2027 INSET"))
    send(client, page, closed="")
    assert "open that day after all" in news_to(cast.sbm)[-1]
    r = Resource.objects.get(pk=minibus.pk)
    resources.change(r, groups=[cast.cluster], gates={"insurance": date(2026, 12, 31)}, seen=r.version, by=cast.lender)
    assert [line for line in news_to(cast.sbm) if "open that day after all" in line]


def test_no_more_weeks_are_booked_than_were_checked(cast, sign_in, share, third):
    bus, client, until = share(needs_approval=False), sign_in(cast.sbm), date(2027, 2, 11)
    other = Booking(resource=bus, school=cast.ferndale, purpose="Choir", starts_at=at(21, 10), ends_at=at(21, 12))
    actions.book(other, until=until, by=third)
    typed = {"date": "2027-01-07", "start": "10am", "end": "midday", "purpose": "Swimming", **day_in("until", until)}
    checked = send(client, bus.get_absolute_url(), **typed)

    actions.cancel(other, reason="No choir", later_too=True, by=third)

    assert "The free weeks have just changed" in words(confirm(client, checked))
    assert not Booking.objects.filter(school=cast.moss_bank)


def test_no_week_that_was_checked_is_left_out_unseen(cast, sign_in, share, third):
    bus, client, until = share(needs_approval=False), sign_in(cast.sbm), date(2027, 2, 11)
    typed = {"date": "2027-01-07", "start": "10am", "end": "midday", "purpose": "Swimming", **day_in("until", until)}
    checked = send(client, bus.get_absolute_url(), **typed)

    other = Booking(resource=bus, school=cast.ferndale, purpose="Choir", starts_at=at(21, 10), ends_at=at(21, 12))
    actions.book(other, by=third)

    assert "The free weeks have just changed" in words(confirm(client, checked))
    assert not Booking.objects.filter(school=cast.moss_bank)


def test_the_owner_is_still_asked_about_weeks_that_the_first_has_been_moved_past(cast, sign_in, draft):
    first = actions.book(draft(), until=date(2027, 1, 28), by=cast.sbm)

    for hour in (10, 11):
        first.refresh_from_db()
        first.starts_at, first.ends_at = at(29, hour), at(29, 12)
        actions.move(first, seen=first.version, by=cast.sbm)

    (earliest,) = Booking.objects.to_decide()
    assert earliest.starts_at == at(21, 10)
    assert "28 January" in Email.objects.to(cast.lender).not_sent().earliest("pk").text
    assert sign_in(cast.lender).get(reverse("resources:decide", args=[first.pk])).url.count(f"/{earliest.pk}/")
    actions.approve(earliest, by=cast.lender)
    assert [each.state for each in Booking.objects.all()] == [Booking.State.BOOKED] * 3


def test_a_later_week_that_was_moved_can_be_answered_on_its_own(cast, sign_in, draft):
    first = actions.approve(actions.book(draft(), until=date(2027, 1, 28), by=cast.sbm), by=cast.lender)
    for week in Booking.objects.later_weeks(first).for_guard():
        week.starts_at -= timedelta(hours=1)
        actions.move(week, seen=week.version, by=cast.sbm)

    assert sign_in(cast.lender).get(reverse("resources:decide", args=[week.pk])).status_code == 200


def test_a_booking_that_was_moved_meanwhile_can_be_approved_from_the_page_that_says_so(cast, booking, sign_in):
    client = sign_in(cast.lender)
    opened = client.get(page("decide", booking))
    booking.starts_at = at(14, 9)
    actions.move(booking, seen=booking.version, by=cast.sbm)

    warned = press(client, opened, decision="approve")
    assert "9am to midday" in text(warned)
    assert Booking.objects.get().is_asked

    press(client, warned)
    assert Booking.objects.get().state == "booked"


def test_whoever_booked_and_now_only_governs_the_school_cannot_change_the_booking(cast, booking, sign_in):
    cast.sbm.posts.update(ends_on=timezone.localdate())
    factories.post(cast.sbm, cast.moss_bank, "governor")
    factories.membership(cast.cluster, next_school := factories.school())
    factories.post(cast.sbm, next_school, "sbm")
    client = sign_in(cast.sbm)

    for name in ("move", "cancel"):
        answer = client.post(reverse(f"resources:{name}", args=[booking.pk]), {"reason": "No"})
        assert "Only the head teacher or business manager" in text(answer)
    assert Booking.objects.live().exists()
    page = text(client.get(booking.get_absolute_url()))
    assert "Only the head teacher or business manager" in page
    assert "Move it" not in page


@pytest.mark.parametrize("has", ["a seat", "the resource"])
def test_a_governor_can_change_a_booking_by_a_seat_or_as_the_lender(cast, booking, has):
    person = cast.governor if has == "a seat" else cast.organiser
    if has == "a seat":
        booking.resource.shared_with.add(cast.governors)
    else:
        factories.post(person, cast.moss_bank, "governor")

    assert why_not_changed(booking, by=person) == ""


@pytest.mark.parametrize(("vat", "said"), [(20, "about £36.00 without VAT"), (None, "about £36.00")])
def test_the_sum_beside_the_button_says_if_it_leaves_out_vat(cast, share, sign_in, vat, said):
    address = share(vat_percent=vat).get_absolute_url()

    assert f"{said}</span>" in text(sign_in(cast.sbm).get(f"{address}?date=2027-01-14&start=10am&end=1pm"))


def test_who_leads_two_schools_cannot_book_for_a_third(cast, book):
    factories.post(cast.sbm, cast.ferndale, "sbm")

    book(cast.sbm, **tick((14, 10, 12)), school=cast.brook_lane.pk)

    assert not Booking.objects.exists()


def test_decisions_of_another_group_that_may_book_it_are_not_offered(cast, share, sign_in):
    hall = share(name="Hall", kind="room", groups=[cast.cluster, cast.governors])
    factories.decision(cast.cluster, cast.organiser, "We share a bus.")

    shown = [text(sign_in(user).get(hall.get_absolute_url())) for user in (cast.member, cast.governor)]

    assert ["We share a bus." in each for each in shown] == [True, False]
