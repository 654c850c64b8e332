"""A school that is closed tells those who have booked something of it."""

from datetime import date

import pytest
from django.urls import reverse

from common.school_days import weekdays
from home.actions import set_closed_days
from meetings import actions as meetings
from meetings.answers.actions import answer
from meetings.models import Meeting
from resources.bookings import actions as bookings
from resources.models import Booking, Resource
from tests.pages import confirm, press, send, text, words
from tests.resources.helpers import at


def test_whoever_booked_something_for_a_closed_day_is_told_once(cast, sign_in, emails_to, news_to, told):
    hall = Resource.objects.create(owner=cast.brook_lane, kind="room", name="Hall", offered_by=cast.organiser)
    hall.shared_with.add(cast.cluster)
    for school, by, day in ((cast.moss_bank, cast.sbm, 14), (cast.brook_lane, cast.lender, 15)):
        times = {"starts_at": at(day, 9), "ends_at": at(day, 11)}
        bookings.book(Booking(resource=hall, school=school, purpose="Concert", **times), by=by)
    told()
    client, page = sign_in(cast.lender), reverse("closed_days", args=[cast.brook_lane.pk])

    asked = send(client, page, closed="14 January 2027, 15 January 2027 INSET")
    assert "Hall, Thursday 14 January 2027, 9am to 11am" in text(asked)
    assert "Friday 15 January" not in text(asked)
    assert told() == {}

    assert "Still booked: Hall (Friday 15 January)." in text(confirm(client, asked))
    send(client, page, closed="14 January 2027, 15 January 2027 new boiler")

    assert told() == {cast.sbm.email: ["Can you still have Hall on Thursday 14 January?"]}
    email = emails_to(cast.sbm)[-1].text
    assert "Brook Lane Primary School is closed that day: INSET." in email
    assert "/resources/?day=2027-01-14&part=morning&kind=room" in email

    send(client, page, closed="15 January 2027 new boiler")

    opened = "Hall, Thursday 14 January 2027, 9am to 11am: Brook Lane Primary School is open that day after all"
    assert news_to(cast.sbm)[-1] == opened


def test_meetings_on_a_day_that_is_closed_now_are_named(cast, sign_in):
    times = {"starts_at": at(14, 13), "ends_at": at(14, 15)}
    meetings.schedule(Meeting(group=cast.cluster, title="Moderation", place="Hall", **times), by=cast.organiser)
    client, page = sign_in(cast.organiser), reverse("closed_days", args=[cast.brook_lane.pk])

    first, second = (text(send(client, page, closed="14 January 2027 INSET")) for _ in range(2))

    assert "Still booked: Moderation (Thursday 14 January)." in first
    assert "Still booked" not in second


def test_one_email_names_all_the_closed_days_of_a_weekly_booking(cast, emails_to):
    hall = Resource.objects.create(owner=cast.brook_lane, kind="room", name="Hall", offered_by=cast.organiser)
    hall.shared_with.add(cast.cluster)
    first = Booking(resource=hall, school=cast.moss_bank, purpose="Choir", starts_at=at(14, 9), ends_at=at(14, 11))
    bookings.book(first, until=date(2027, 1, 28), by=cast.sbm)
    before = len(emails_to(cast.sbm))

    set_closed_days(cast.brook_lane, {date(2027, 1, day): "INSET" for day in (14, 28)}, by=cast.lender)

    (email,) = emails_to(cast.sbm)[before:]
    assert "This also affects your later booking: Thursday 28 January" in email.text


def test_closed_days_can_be_changed_after_a_closure_of_twelve_weeks(cast, sign_in):
    for day in weekdays(date(2027, 1, 4), date(2027, 3, 26)):
        cast.moss_bank.closed_days.create(day=day, reason="Roof repairs")
    client = sign_in(cast.member)
    page = client.get(reverse("closed_days", args=[cast.moss_bank.pk]))

    saved = press(client, page, closed=page.context["form"].initial["closed"] + "\n19 April 2027 INSET")

    assert "Check the years" not in words(saved)
    assert cast.moss_bank.closed_days.count() == 61


@pytest.mark.parametrize(
    "typed", ["Spring 1: 5 January to 12 February 2027", "Term starts 5 January", "Open 15 to 19 February"]
)
def test_a_school_is_asked_before_its_terms_are_saved_as_closed_days(cast, sign_in, typed):
    client = sign_in(cast.sbm)

    asked = send(client, reverse("closed_days", args=[cast.moss_bank.pk]), closed=f"{typed}\n1 to 4 June half term")

    assert "List only days when you’re closed, not your terms" in text(asked)
    assert words(asked).count("We would mark you as closed") == 1
    assert not cast.moss_bank.closed_days.exists()
    confirm(client, asked)
    assert cast.moss_bank.closed_days.exists()


@pytest.mark.parametrize("choice", ["coming", "cant_come"])
def test_a_meeting_that_the_school_hosts_is_named_once_whoever_comes(cast, sign_in, choice):
    times = {"starts_at": at(14, 13), "ends_at": at(14, 15)}
    meeting = Meeting(group=cast.cluster, title="Moderation", host_school=cast.moss_bank, **times)
    answer(meetings.schedule(meeting, by=cast.organiser), cast.moss_bank, choice=choice, by=cast.member)

    saved = send(sign_in(cast.member), reverse("closed_days", args=[cast.moss_bank.pk]), closed="14 January 2027")

    assert "Still booked: Moderation (Thursday 14 January)." in text(saved)
