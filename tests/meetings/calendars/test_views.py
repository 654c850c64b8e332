"""Meetings in people's own calendars."""

import re
from datetime import UTC, datetime, timedelta

import icalendar
import pytest
from django.urls import reverse

from common.links import absolute
from home.personal_data.actions import erase
from meetings import actions
from meetings.agenda import actions as agenda
from meetings.models import AgendaItem, CalendarAddress
from tests import factories
from tests.pages import text


def feed_of(user):
    return reverse("calendar_feed", args=[CalendarAddress.objects.add(user)])


def events(response):
    return icalendar.Calendar.from_ical(response.content).walk("VEVENT")


def test_a_feed_opens_without_a_session_and_shows_ones_own_meetings(cast, client, draft, meeting):
    actions.schedule(draft(group=cast.foreign_cluster, host_school=None), by=cast.outsider)

    response = client.get(feed_of(cast.member))

    assert response["Content-Type"] == "text/calendar; charset=utf-8"
    assert response["Cache-Control"] == "private"
    assert [event["URL"] for event in events(response)] == [absolute(meeting.get_absolute_url())]
    assert "ATTENDEE" not in events(response)[0]


def test_an_entry_of_a_feed_keeps_its_id_and_is_not_mistaken_for_the_invitation(cast, client, meeting):
    address = feed_of(cast.member)
    (before,) = events(client.get(address))

    actions.cancel(meeting, reason="Snow", by=cast.organiser)

    (after,) = events(client.get(address))
    assert after["UID"] == before["UID"] != str(meeting.uid)


def test_a_feed_makes_nobody_busy_for_meetings_that_they_may_only_read(cast, client, meeting):
    feeds = [events(client.get(feed_of(person))) for person in (cast.member, cast.of_cluster.reader)]

    assert [event["TRANSP"] for (event,) in feeds] == ["OPAQUE", "TRANSPARENT"]


def test_a_feed_keeps_cancelled_meetings_and_those_of_the_last_three_months(cast, client, meeting, now):
    address = feed_of(cast.member)
    actions.cancel(meeting, reason="Snow", by=cast.organiser)
    assert [event["STATUS"] for event in events(client.get(address))] == ["CANCELLED"]

    now.move_to(datetime(2027, 4, 15, tzinfo=UTC))
    assert len(events(client.get(address))) == 1
    now.move_to(datetime(2027, 4, 18, tzinfo=UTC))
    assert events(client.get(address)) == []


def test_a_feed_that_has_not_changed_is_not_sent_again(cast, client, meeting, now, django_assert_num_queries):
    address = feed_of(cast.member)
    etag = client.get(address)["ETag"]

    with django_assert_num_queries(4):
        same = client.get(address, headers={"If-None-Match": etag})
    assert (same.status_code, same.content, same["ETag"]) == (304, b"", etag)

    type(cast.brook_lane).objects.filter(pk=cast.brook_lane.pk).update(postcode="BL6 5DJ")
    changed = client.get(address, headers={"If-None-Match": etag})
    assert b"BL6 5DJ" in changed.content

    now.shift(60)
    agenda.add(AgendaItem(meeting=meeting, text="Uniforms"), by=cast.organiser)
    assert b"Uniforms" in client.get(address, headers={"If-None-Match": changed["ETag"]}).content


def test_a_name_that_was_erased_leaves_calendars_the_next_day(cast, client, meeting, now):
    ruth, address = factories.person(name="Ruth Okafor"), feed_of(cast.member)
    agenda.add(AgendaItem(meeting=meeting, text="Farewell to Ruth Okafor"), by=cast.organiser)
    etag = client.get(address)["ETag"]
    erase(ruth)

    now.shift(timedelta(days=1))

    (event,) = events(client.get(address, headers={"If-None-Match": etag}))
    assert "Farewell to Someone who has left" in event["DESCRIPTION"]


def test_characters_that_no_calendar_file_may_hold_are_left_out(cast, client, meeting):
    agenda.add(AgendaItem(meeting=meeting, text="Co\x02operation\x1b, copied from a PDF"), by=cast.organiser)

    (event,) = events(client.get(feed_of(cast.member)))

    assert "Cooperation, copied from a PDF" in event["DESCRIPTION"]


def test_a_feed_dies_with_the_post_and_the_account(cast, client, meeting):
    new = feed_of(cast.member)

    cast.member.posts.update(ends_on="2026-11-23")
    assert events(client.get(new)) == []
    type(cast.member).objects.filter(pk=cast.member.pk).update(is_active=False)
    assert client.get(new).status_code == 404


@pytest.mark.parametrize("count", [1, 5])
def test_a_feed_takes_few_queries(cast, client, draft, count, django_assert_max_num_queries):
    for _ in range(count):
        actions.schedule(draft(), agenda=["Transition"], by=cast.organiser)
    address = feed_of(cast.member)

    with django_assert_max_num_queries(9):
        assert len(events(client.get(address))) == count


def test_one_meeting_can_be_fetched(cast, sign_in, meeting):
    response = sign_in(cast.member).get(reverse("meetings:ics", args=[meeting.pk]))

    assert [event["UID"] for event in events(response)] == [str(meeting.uid)]


def test_each_calendar_has_an_address_that_is_shown_once_until_all_are_closed(cast, sign_in):
    of_another = feed_of(cast.organiser)
    client, settings = sign_in(cast.member), reverse("meetings:calendar_settings")
    address = re.compile(r"http://localhost:8000(/calendar/[\w-]+\.ics)")

    (first,) = address.findall(text(client.post(settings, {"step": "open"})))
    assert address.findall(text(client.get(settings))) == []
    (second,) = address.findall(text(client.post(settings, {"step": "open"})))
    assert [client.get(each).status_code for each in (first, second)] == [200, 200]
    client.post(settings, {"step": "close"})

    assert [client.get(each).status_code for each in (first, second)] == [404, 404]
    assert client.get(of_another).status_code == 200


def test_whoever_likes_is_reminded(cast, client, sign_in, meeting):
    page = text(sign_in(cast.member).post(reverse("meetings:calendar_settings"), {"step": "open", "remind": "60"}))
    (address,) = set(re.findall(r"<code id=\"address\">http://localhost:8000(/calendar/[\w-]+\.ics\?remind=60)", page))

    ((alarm,),) = (event.walk("VALARM") for event in events(client.get(address)))

    assert alarm["TRIGGER"].to_ical() == b"-PT1H"
    assert b"VALARM" not in client.get(address.partition("?")[0]).content
    assert b"VALARM" not in client.get(f"{address}0000").content


def test_one_press_subscribes_on_a_phone_in_outlook_and_in_google(cast, sign_in):
    page = text(sign_in(cast.member).post(reverse("meetings:calendar_settings"), {"step": "open"}))

    (token,) = set(re.findall(r"localhost:8000/calendar/([\w-]+)\.ics</code>", page))
    feed = f"localhost%3A8000%2Fcalendar%2F{token}.ics"
    assert f'href="webcal://localhost:8000/calendar/{token}.ics"' in page
    assert f"https://outlook.office.com/calendar/0/addfromweb?url=http%3A%2F%2F{feed}&amp;name=School+clusters" in page
    assert f"https://calendar.google.com/calendar/r?cid=webcal%3A%2F%2F{feed}" in page


def test_the_page_says_what_google_holds_back(cast, sign_in):
    page = text(sign_in(cast.member).get(reverse("meetings:calendar_settings")))

    assert "may take 8 to 24 hours to show a change" in page
    assert "press “I know the sender”" in page
    assert "If you accept it into your calendar too, you may see the meeting twice" in page


def test_one_meeting_as_a_file_goes_into_ones_own_calendar_and_can_still_be_moved(
    cast, draft, settings, sign_in, emails_to
):
    settings.REPLY_ADDRESS = "replies@portal.example"
    meeting = actions.schedule(draft(), by=cast.organiser)
    (invited,) = icalendar.Calendar.from_ical(emails_to(cast.member)[0].attachments[0][2]).events

    response = sign_in(cast.member).get(reverse("meetings:ics", args=[meeting.pk]))

    assert b"X-WR-CALNAME" not in response.content
    assert [(event["UID"], event["ORGANIZER"]) for event in events(response)] == [
        (invited["UID"], invited["ORGANIZER"])
    ]
