"""When a person's own calendar says that they are busy."""

from datetime import datetime, timedelta

import pytest
from django.urls import reverse

from common.dates import LONDON
from meetings.calendars import busy
from meetings.calendars.busy_times import busy_times
from meetings.models import OwnCalendar
from tests.meetings.calendars.replying import OUTLOOK_ZONE
from tests.pages import press, text

ADDRESS = "webcal://calendar.example/private-me.ics"


def calendar(*events, head=""):
    """A calendar file with `events`, each given by its lines."""
    each = [
        f"BEGIN:VEVENT\nUID:{number}\nDTSTAMP:20260101T000000Z\n{lines}\nEND:VEVENT\n"
        for number, lines in enumerate(events)
    ]
    file = f"BEGIN:VCALENDAR\nVERSION:2.0\nPRODID:-//T//T//EN\n{head}{''.join(each)}END:VCALENDAR\n"
    return file.replace("\n", "\r\n").encode()


def moment(text):
    return datetime.fromisoformat(text).replace(tzinfo=LONDON)


def taken(*events, head=""):
    """What `events` take of the summer half of 2027, by London's clocks."""
    found = busy_times(calendar(*events, head=head), moment("2027-03-01"), moment("2027-10-31"))
    return [f"{start:%d %b %H:%M} to {end:%d %b %H:%M}" for start, end in found]


@pytest.mark.parametrize(
    ("lines", "expected"),
    [
        ("DTSTART:20270614T120000Z\nDTEND:20270614T130000Z", ["14 Jun 13:00 to 14 Jun 14:00"]),
        ("DTSTART:20270614T120000\nDURATION:PT30M", ["14 Jun 12:00 to 14 Jun 12:30"]),
        ("DTSTART;TZID=America/New_York:20270614T120000\nDURATION:PT1H", ["14 Jun 17:00 to 14 Jun 18:00"]),
        ("DTSTART;VALUE=DATE:20270614\nDTEND;VALUE=DATE:20270616", ["14 Jun 00:00 to 16 Jun 00:00"]),
        ("DTSTART:20270614T120000Z", []),
        ("DTSTART:20270614T120000Z\nDURATION:PT1H\nTRANSP:TRANSPARENT", []),
        ("DTSTART:20270614T120000Z\nDURATION:PT1H\nSTATUS:CANCELLED", []),
        ("DTSTART:tomorrow\nDURATION:PT1H", []),
    ],
)
def test_what_takes_time(lines, expected):
    assert taken(lines) == expected


def test_a_weekly_meeting_stays_at_its_hour_when_the_clocks_change_and_may_be_moved_or_left_out():
    weekly = "DTSTART;TZID=GMT Standard Time:20270321T090000\nDURATION:PT1H\nRRULE:FREQ=WEEKLY;COUNT=4"
    moved = "RECURRENCE-ID;TZID=GMT Standard Time:20270404T090000\nDTSTART;TZID=GMT Standard Time:20270405T100000"
    events = [f"{weekly}\nEXDATE;TZID=GMT Standard Time:20270411T090000", f"{moved}\nDURATION:PT1H"]

    file = calendar(*events, head=OUTLOOK_ZONE).replace(b"UID:1", b"UID:0")
    found = [f"{start:%d %H:%M}" for start, _ in busy_times(file, moment("2027-03-01"), moment("2027-05-01"))]

    assert found == ["21 09:00", "28 09:00", "05 10:00"]


@pytest.fixture
def own(cast, internet):
    """The organiser's calendar, in which 14 January 2027 is partly taken."""
    internet.pages["/private-me.ics"] = (
        200,
        {},
        [calendar("DTSTART:20270114T130000Z\nDTEND:20270114T140000Z", "DTSTART:20270114T133000Z\nDURATION:PT1H")],
    )
    made = OwnCalendar(user=cast.organiser)
    made.address = ADDRESS.replace("webcal", "https")
    made.save()
    return made


def at(day, start="13:30", end="15:30"):
    return moment(f"{day}T{start}"), moment(f"{day}T{end}")


def test_an_address_is_added_replaced_removed_and_never_shown(cast, sign_in, own):
    own.delete()
    client, page = sign_in(cast.organiser), reverse("meetings:own_calendar")

    press(client, client.get(page), address=ADDRESS)

    assert OwnCalendar.objects.get().address == "https://calendar.example/private-me.ics"
    assert b"private-me" not in bytes(OwnCalendar.objects.get().encrypted)
    assert "private-me" not in text(client.get(page)) + text(client.get(reverse("meetings:calendar_settings")))
    press(client, client.get(page), instead="yes")
    assert not OwnCalendar.objects.exists()


def test_an_address_is_read_until_the_key_is_changed_and_the_earlier_one_dropped(own, settings):
    settings.SECRET_KEY, settings.SECRET_KEY_FALLBACKS = "another", [settings.SECRET_KEY]
    assert own.address == ADDRESS.replace("webcal", "https")

    settings.SECRET_KEY_FALLBACKS = []
    assert own.address == ""


@pytest.mark.parametrize(
    ("address", "said"),
    [
        ("http://calendar.example/private-me.ics", "must begin with https://"),
        ("https://calendar.example/missing", "can’t read a calendar"),
        ("https://127.0.0.1/", "can’t read a calendar"),
        ("https://calendar.example/page", "can’t read a calendar"),
    ],
)
def test_an_address_without_a_calendar_is_refused(cast, sign_in, internet, address, said):
    internet.pages["/page"] = (200, {}, [b"<!DOCTYPE html><p>Calendar"])
    client = sign_in(cast.organiser)

    assert said in text(client.post(reverse("meetings:own_calendar"), {"address": address}))
    assert not OwnCalendar.objects.exists()


def test_one_sees_when_one_is_busy(cast, sign_in, own):
    times = [at("2027-01-14"), at("2027-01-15"), at("2027-01-14", "09:00", "10:00")]
    url = busy.address(times)

    page = text(sign_in(cast.organiser).get(url))
    part = text(sign_in(cast.organiser).get(url, headers={"HX-Request": "true"}))

    assert "You’re busy 1pm to 2:30pm" in page
    assert page.count("You’re busy") == 1
    assert f"#busy-{busy.as_text(*times[0])}" in part
    assert "<h1>" not in part
    other = text(sign_in(cast.member).get(url, headers={"HX-Request": "true"}))
    assert "You’re busy" not in other
    assert reverse("meetings:own_calendar") in other


def test_a_calendar_that_takes_a_whole_day_says_so(own, internet):
    internet.pages["/private-me.ics"] = (200, {}, [calendar("DTSTART;VALUE=DATE:20270113\nDURATION:P3D")])

    ((_, _, said),) = busy.busy_at([at("2027-01-14")], own=own)

    assert said == "all day"


@pytest.mark.trial
@pytest.mark.parametrize(
    "lines",
    [
        "DTSTART:19000101T000000Z\nDURATION:PT1S\nRRULE:FREQ=SECONDLY",
        "DTSTART:19000101T000000Z\nDURATION:PT1H\nRRULE:FREQ=SECONDLY;BYMONTH=2;BYMONTHDAY=30",
    ],
)
def test_a_calendar_without_end_is_given_up(own, internet, monkeypatch, lines):
    internet.pages["/private-me.ics"] = (200, {}, [calendar(lines)])
    monkeypatch.setattr(busy, "MOST_SECONDS", 2)

    with pytest.raises(busy.UnreadableError):
        busy.busy_at([at("2027-01-14")], own=own)


def test_addresses_that_make_no_sense_ask_about_nothing(cast, sign_in, own):
    day = timedelta(days=2).total_seconds()
    last = "253402300000-253402300799"  # of the year 9999

    assert busy.times_in(["", "1", "a-b", "5-4", f"0-{day:.0f}", "9" * 30 + "-1", "1-2-3", last]) == []
    assert sign_in(cast.organiser).get(reverse("meetings:busy")).status_code == 200


def test_a_calendar_with_thousands_of_events_is_not_read():
    with pytest.raises(ValueError, match="Too many"):
        taken("DTSTART:20270614T120000Z\nDURATION:PT1S\nRRULE:FREQ=MINUTELY;COUNT=5001")
