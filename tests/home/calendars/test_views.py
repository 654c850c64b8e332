"""Courses and events in a person's subscribed calendar."""

from datetime import timedelta

import icalendar
import pytest
from django.urls import reverse
from django.utils import timezone

from meetings.models import CalendarAddress
from tests.pages import queries, text
from tests.training.conftest import draft, now, on, opened
from tests.training.events.typed import publish
from tests.training.named_place import place
from training.models import Course, Place, Session, Ticket
from training.tickets import actions as tickets

__all__ = ["draft", "now", "on", "opened", "place"]

WORKSHOPS = "10am Phonics (20 places)\n10am Maths (20 places)"


def feed_of(user):
    return reverse("calendar_feed", args=[CalendarAddress.objects.add(user)])


def entries(response):
    events = icalendar.Calendar.from_ical(response.content).walk("VEVENT")
    return [(event["SUMMARY"], f"{event['DTSTART'].dt:%d %B}") for event in events]


def test_each_day_of_a_course_shows_only_for_whoever_goes(cast, client, place):
    name = "Managing safely (North cluster)"

    assert entries(client.get(feed_of(cast.member))) == [(name, "14 January"), (name, "21 January")]
    assert entries(client.get(feed_of(cast.sbm))) == []


@pytest.mark.parametrize("why", ["not confirmed", "cancelled", "passed on"])
def test_a_course_does_not_show_unless_one_is_expected(cast, client, place, why):
    address = feed_of(cast.member)
    etag = client.get(address)["ETag"]

    if why == "not confirmed":
        Course.objects.update(confirmed_at=None)
    elif why == "cancelled":
        Course.objects.update(cancelled_at=timezone.now(), cancel_reason="Snow")
    else:
        Place.objects.update(person=cast.sbm)

    assert entries(client.get(address, headers={"If-None-Match": etag})) == []


def test_an_event_shows_once_it_is_booked_and_is_not_sent_again_unchanged(cast, client, now):
    event, address = publish(cast.cluster, by=cast.organiser, programme="9am Tea"), feed_of(cast.site_manager)
    assert entries(client.get(address)) == []

    tickets.book(event, [], by=cast.site_manager)

    response = client.get(address)
    assert entries(response) == [("Every child talks", "11 March")]
    now.shift(timedelta(hours=1))
    assert client.get(address, headers={"If-None-Match": response["ETag"]}).status_code == 304


def test_an_event_has_its_link_to_join_and_the_parts_that_one_chose(cast, client):
    event = publish(cast.cluster, by=cast.organiser, programme=WORKSHOPS)
    Session.objects.update(join_link="https://meet.example/a")
    phonics, maths = event.items.order_by("pk")
    tickets.book(event, [phonics], by=cast.member)
    tickets.book(event, [maths], by=cast.sbm)

    (entry,) = icalendar.Calendar.from_ical(client.get(feed_of(cast.member)).content).walk("VEVENT")

    assert entry["DESCRIPTION"] == "10am Phonics (20 places)\nhttps://meet.example/a"


def test_an_event_shows_although_one_had_another_at_that_time(cast, client):
    first, second = (publish(cast.cluster, by=cast.organiser, programme="9am Tea", title=each) for each in "AB")
    ticket = tickets.book(first, [], by=cast.member)
    tickets.book(second, [], by=cast.member)
    address = feed_of(cast.member)
    assert entries(client.get(address)) == [("A", "11 March"), ("B", "11 March")]

    tickets.cancel(ticket)

    assert entries(client.get(address)) == [("B", "11 March")]


def test_an_event_does_not_show_while_one_waits_for_a_place(cast, client):
    event = publish(cast.cluster, by=cast.organiser, programme="9am Tea")
    for person in cast.sbm, cast.site_manager, cast.member:  # it has two places
        tickets.book(event, [], by=person)

    assert entries(client.get(feed_of(cast.member))) == []


def test_an_event_stays_when_its_tickets_are_deleted(cast, client):
    tickets.book(publish(cast.cluster, by=cast.organiser, programme="9am Tea"), [], by=cast.member)
    Ticket.objects.all().delete()

    assert entries(client.get(feed_of(cast.member))) == [("Every child talks", "11 March")]


def test_more_places_take_no_more_queries(cast, client, place):
    def book_on(day):
        event = publish(cast.cluster, by=cast.organiser, programme=WORKSHOPS, date_day=str(day))
        tickets.book(event, [event.items.first()], by=cast.member)

    address = feed_of(cast.member)
    book_on(1)
    one = queries(client, address)
    for day in range(2, 6):
        book_on(day)

    assert queries(client, address) == one <= 12


def test_the_page_warns_that_the_address_shows_the_link_to_join_a_course(cast, sign_in, place):
    Session.objects.update(join_link="https://meet.example/a")
    client = sign_in(cast.member)

    page = client.post(reverse("meetings:calendar_settings"), {"step": "open"}, follow=True)

    assert "https://meet.example/a" in client.get(feed_of(cast.member)).text
    assert "courses and events, with agendas and links to join" in text(page)


def test_the_page_says_that_a_course_shows_only_once_it_is_confirmed(cast, sign_in):
    page = sign_in(cast.member).get(reverse("meetings:calendar_settings"))

    assert "A course shows once it’s confirmed." in text(page)
