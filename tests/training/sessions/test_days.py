"""A session on several days, often a week apart."""

import re
from datetime import timedelta

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse
from django.utils import timezone

from outbox.models import Email
from resources import actions as resources
from resources.bookings import actions as bookings
from resources.models import Booking, Resource
from tests.pages import press, text, words
from tests.training.changing import change_session, fresh, name
from training import actions, home
from training.attendance.actions import record_everyone
from training.models import Session
from training.places import actions as places
from training.places.schools import times_taken
from training.sessions import actions as session_actions

THREE = "Thursday 14 January, Thursday 21 January and Thursday 28 January 2027, 9am to 4pm"


@pytest.fixture
def weekly(cast, course, session, sign_in):
    """The session of the course, changed on its page to three Thursdays."""
    client = sign_in(cast.organiser)
    page = client.get(reverse("training:change_session", args=[session.pk]))
    press(client, page, further_days="21 1 2027\n28 January 2027, 9am to 4pm")
    return fresh(session)


@pytest.fixture
def going(cast, weekly, reserve):
    """The place of the site manager in it, on the confirmed course."""
    (place,) = reserve(cast.moss_bank)
    name(place, person=cast.site_manager, by=cast.sbm)
    actions.confirm(weekly.course, by=cast.organiser)
    return place


def files_to(user):
    """The first lines of the calendar files of the latest email to `user`."""
    return [content for _, _, content in Email.objects.to(user).latest("pk").attachments]


def test_all_its_days_are_named_wherever_it_is(cast, weekly, going, sign_in):
    assert str(weekly) == THREE
    assert THREE in text(sign_in(cast.organiser).get(weekly.get_absolute_url()))
    assert THREE in Email.objects.to(cast.site_manager).latest("pk").body.replace("\\", "")
    entries = [entry.starts_at for entry in home.diary(cast.site_manager)]
    assert entries == [start for start, _ in weekly.times]


def test_the_calendar_gets_each_day_and_loses_those_that_are_dropped(cast, weekly, going):
    first = files_to(cast.site_manager)
    assert [f"DTSTART:202701{day}T090000Z" in file for day, file in zip((14, 21, 28), first, strict=True)] == [True] * 3
    assert len({line for file in first for line in file.splitlines() if line.startswith("UID")}) == 3

    change_session(weekly, days=weekly.days[:2], ends_at=weekly.days[1][1], by=cast.organiser)

    assert ["METHOD:CANCEL" in file for file in files_to(cast.site_manager)] == [False, False, True]
    (note,) = files_to(cast.sbm)
    assert re.findall(r"STATUS:(\w+)", note) == ["CONFIRMED", "CONFIRMED", "CANCELLED"]


def test_nobody_is_named_who_is_elsewhere_on_a_later_day(cast, going, opened, on):
    same, between = (places.reserve(opened(on(day)), cast.moss_bank, by=cast.sbm)[0] for day in (21, 19))

    with pytest.raises(ValidationError, match="is in another session at that time"):
        name(same, person=cast.site_manager, by=cast.sbm)
    name(between, person=cast.site_manager, by=cast.sbm)


def test_it_is_not_moved_to_a_day_on_which_one_of_its_people_is_elsewhere(cast, weekly, going, opened, on):
    (elsewhere,) = places.reserve(opened(on(19)), cast.moss_bank, by=cast.sbm)
    name(elsewhere, person=cast.site_manager, by=cast.sbm)
    on_that_day = [[start - timedelta(days=2), end - timedelta(days=2)] for start, end in weekly.days[1:2]]

    with pytest.raises(ValidationError, match="is in another session at that time"):
        change_session(weekly, days=[weekly.days[0], *on_that_day], ends_at=on_that_day[0][1], by=cast.organiser)


def test_who_came_is_recorded_from_the_last_day(cast, weekly, going, now):
    now.move_to(weekly.days[1][1])
    with pytest.raises(ValidationError, match="from Thursday 28 January 2027, 9am"):
        record_everyone(weekly, by=cast.organiser)
    assert list(home.waiting_for(cast.organiser)) == []

    now.move_to(weekly.ends_at)

    assert [thing.text for thing in home.waiting_for(cast.organiser)] == ["Managing safely: who came?"]
    assert record_everyone(weekly, by=cast.organiser) == 1
    assert cast.site_manager.qualifications.get().awarded_on == timezone.localdate()


def test_whoever_plans_a_meeting_sees_only_the_days_themselves(cast, weekly, going):
    def taken(day):
        day = weekly.starts_at.date().replace(day=day)
        return times_taken([], {cast.site_manager.pk: [cast.moss_bank]}, day, day)

    assert [len(taken(day)) for day in (14, 15, 21, 28)] == [1, 0, 1, 1]


def test_a_later_day_moves_while_the_session_goes_on(cast, weekly, going, now, sign_in):
    now.move_to(weekly.days[0][1])
    client, page = sign_in(cast.organiser), reverse("training:change_session", args=[weekly.pk])

    shown = press(client, client.get(page), further_days="22 1 2027, 9am to 4pm\n28 1 2027")
    assert "The session is saved." in text(shown)
    assert [start.day for start, _ in fresh(weekly).times] == [14, 22, 28]

    with pytest.raises(ValidationError, match="The first day has begun"):
        change_session(weekly, starts_at=weekly.starts_at + timedelta(days=2), by=cast.organiser)

    now.move_to(weekly.ends_at)
    assert "This session has begun." in text(client.get(page))


def test_nobody_is_told_to_change_places_once_it_has_begun(cast, weekly, going, now, emails_to):
    now.move_to(weekly.starts_at + timedelta(days=1))

    change_session(weekly, room="Library", by=cast.organiser)

    assert "Library" in emails_to(cast.sbm)[-1].text
    assert "name someone else" not in emails_to(cast.sbm)[-1].text


def test_a_room_is_held_for_each_day(cast, weekly):
    hall = Resource(owner=cast.brook_lane, kind="room", name="Hall", needs_approval=False)
    resources.offer(hall, groups=[cast.cluster], by=cast.lender)

    session_actions.hold_room(weekly, hall, by=cast.lender)
    change_session(weekly, days=weekly.days[1:], starts_at=weekly.days[1][0], by=cast.organiser)

    held = Booking.objects.live().order_by("starts_at").values_list("starts_at", flat=True)
    assert list(held) == [start for start, _ in weekly.days[1:]]


@pytest.fixture
def hall(cast, weekly):
    """Brook Lane's hall, held for the three Thursdays."""
    room = Resource(owner=cast.brook_lane, kind=Resource.Kind.ROOM, name="Hall")
    room = resources.offer(room, groups=[cast.cluster], by=cast.organiser)
    session_actions.hold_room(weekly, room, by=cast.organiser)
    return room


def test_the_days_that_stay_keep_their_room_when_their_hours_change(cast, weekly, hall, sign_in):
    client = sign_in(cast.organiser)
    page = client.get(reverse("training:change_session", args=[weekly.pk]))

    press(client, page, date_day="21", end="3pm", further_days="28 1 2027")

    assert [each.when for each in Booking.objects.held_for(weekly).order_by("starts_at")] == [
        "Thursday 21 January 2027, 9am to 3pm",
        "Thursday 28 January 2027, 9am to 3pm",
    ]


def test_no_room_is_held_for_a_cancelled_session(cast, weekly, hall):
    session_actions.cancel_session(weekly, reason="Snow", by=cast.organiser)

    with pytest.raises(ValidationError, match="was cancelled"):
        session_actions.hold_room(weekly, hall, by=cast.organiser)


def test_a_day_without_a_room_does_not_take_that_of_a_later_day(cast, weekly, hall):
    bookings.cancel(Booking.objects.held_for(weekly).earliest("starts_at"), reason="Exams", by=cast.organiser)
    shorter = [(start, end - timedelta(hours=1)) for start, end in weekly.times]

    change_session(weekly, by=cast.organiser, days=shorter, ends_at=shorter[-1][1])

    held = Booking.objects.held_for(weekly).order_by("starts_at").values_list("starts_at", "ends_at")
    assert list(held) == shorter[1:]


def test_a_morning_and_an_afternoon_of_one_day_each_keep_their_room(cast, weekly, hall, sign_in):
    client, address = sign_in(cast.organiser), reverse("training:change_session", args=[weekly.pk])
    press(client, client.get(address), end="12pm", further_days="14 1 2027, 2pm to 4pm")

    press(client, client.get(address), end="11am", further_days="14 1 2027, 2pm to 3pm")

    assert [each.when for each in Booking.objects.held_for(weekly).order_by("starts_at")] == [
        "Thursday 14 January 2027, 9am to 11am",
        "Thursday 14 January 2027, 2pm to 3pm",
    ]


def test_whoever_loses_the_room_of_one_day_is_led_to_the_session(cast, weekly, emails_to):
    hall = Resource(owner=cast.brook_lane, kind="room", name="Hall", needs_approval=False)
    resources.offer(hall, groups=[cast.cluster], by=cast.lender)
    session_actions.hold_room(weekly, hall, by=cast.member)

    bookings.cancel(Booking.objects.latest("starts_at"), reason="Exams", by=cast.lender)

    told = emails_to(cast.member)[-1].text
    assert "The session still goes ahead" in told
    assert weekly.get_absolute_url() in told


def test_one_stretch_of_several_days_reads_as_days_in_the_form(cast, session, sign_in):
    """As it was entered before 1.3."""
    type(session).objects.update(ends_at=session.ends_at + timedelta(days=1))

    page = text(sign_in(cast.organiser).get(reverse("training:change_session", args=[session.pk])))

    assert "15 January 2027</textarea>" in page


def test_the_annual_report_counts_one_place(cast, weekly, going, now, sign_in):
    now.move_to(weekly.ends_at)
    record_everyone(weekly, by=cast.organiser)
    report = sign_in(cast.member).get(reverse("report", args=[cast.cluster.slug]))
    assert (1, "place attended on courses and events") in report.context["figures"]


def test_whoever_leaves_passes_on_each_place_once_whatever_its_days_and_title(cast, going, opened, on, sign_in):
    (other,) = places.reserve(opened(on(15)), cast.moss_bank, number=1, by=cast.sbm)
    for place in going, other:
        name(place, person=cast.member, by=cast.sbm)
    shown = text(sign_in(cast.member).get(reverse("end_post", args=[cast.member.posts.get().pk])))
    assert shown.count("Your place on Managing safely") == 2


@pytest.mark.parametrize("typed", ["21 1 2072", "31 12 9999"])
def test_a_further_day_with_a_mistyped_year_is_refused(cast, weekly, sign_in, typed):
    client = sign_in(cast.organiser)

    page = press(client, client.get(reverse("training:change_session", args=[weekly.pk])), further_days=typed)

    assert "Check the year" in text(page)


def test_a_later_day_is_not_moved_into_the_past(cast, weekly, now, sign_in):
    now.move_to("2027-01-26T09:00Z")
    client, page = sign_in(cast.organiser), reverse("training:change_session", args=[weekly.pk])

    shown = press(client, client.get(page), further_days="21 1 2027\n25 1 2027")

    assert "A day can’t be moved into the past" in words(shown)
    assert Session.objects.get(pk=weekly.pk).ends_at == weekly.ends_at


def test_whoever_goes_is_told_when_the_only_day_that_is_left_is_dropped(cast, weekly, going, now, emails_to):
    *kept, (_, ends_at) = weekly.times
    now.move_to(ends_at - timedelta(days=3))

    change_session(weekly, days=kept, ends_at=kept[-1][1], by=cast.organiser)

    email = emails_to(cast.site_manager)[-1]
    assert (email.subject.partition(":")[0], email.expires_at) == ("Changed", ends_at)
    assert "until the session starts" not in email.text
