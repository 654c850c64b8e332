"""Places on a course of which one session has run with an empty seat, and the other is full."""

import pytest
from django.urls import reverse

from tests.pages import press, queries, words
from training import actions
from training.attendance.actions import record_attendance
from training.models import Course
from training.places import actions as places
from training.sessions import actions as session_actions


@pytest.fixture
def course(cast, opened, on):
    course = opened(on(14, capacity=2), on(21, capacity=2), maximum=4, places_per_school=3)
    first, second = course.sessions.order_by("starts_at")
    places.reserve(course, cast.brook_lane, session=first, by=cast.organiser)
    places.reserve(course, cast.brook_lane, number=2, session=second, by=cast.organiser)
    actions.confirm(course, by=cast.organiser)
    return course


def test_a_school_waits_until_a_session_to_come_has_room(cast, course, sign_in, now):
    now.move_to("2027-01-18T10:00Z")
    client = sign_in(cast.sbm)
    page = client.get(reverse("training:reserve", args=[course.pk]))

    press(client, page, number="1")

    assert "Join the waiting list" in words(page)
    assert course.places.get(school=cast.moss_bank).is_waiting

    second = course.sessions.latest("starts_at")
    second.capacity = 3
    session_actions.change_session(second, seen=second.version, by=cast.organiser)

    assert course.places.get(school=cast.moss_bank).is_held


@pytest.mark.parametrize("when", ["2027-01-20T15:00Z", "2027-01-21T10:00Z"])
def test_a_place_that_fits_no_session_is_not_passed_on(cast, course, sign_in, now, when):
    (place,) = places.reserve(course, cast.moss_bank, by=cast.sbm)
    places.reserve(course, cast.ferndale, by=cast.third)
    now.move_to(when)
    client = sign_in(cast.sbm)
    page = client.get(reverse("training:cancel_place", args=[place.pk]))

    press(client, page)

    assert "Moss Bank pays for it until another school takes it" in words(page)
    assert course.places.get(school=cast.moss_bank).still_pays
    assert not course.places.get(school=cast.ferndale).is_held


def test_whoever_came_to_an_earlier_session_leaves_room_for_a_school_that_waits(cast, course, now):
    Course.objects.update(maximum=5)
    course.sessions.update(capacity=3)
    (undecided,) = places.reserve(course, cast.moss_bank, by=cast.sbm)
    now.move_to("2027-01-18T10:00Z")
    (waiting,) = places.reserve(course, cast.ferndale, by=cast.third)
    assert waiting.is_waiting

    record_attendance(course.sessions.earliest("starts_at"), {undecided: ("attended", "Bob")}, by=cast.organiser)

    assert course.places.get(school=cast.ferndale).is_held


def test_its_page_takes_no_more_queries_once_it_is_under_way(cast, course, sign_in, now):
    before = queries(sign_in(cast.sbm), course.get_absolute_url())

    now.move_to("2027-01-18T10:00Z")

    assert queries(sign_in(cast.sbm), course.get_absolute_url()) <= before


def test_the_page_that_confirms_it_shows_no_free_places(cast, course, sign_in, now):
    Course.objects.update(confirmed_at=None)
    now.move_to("2027-01-18T10:00Z")

    page = sign_in(cast.organiser).get(reverse("training:confirm", args=[course.pk]))

    assert page.context["course"].left == 0
