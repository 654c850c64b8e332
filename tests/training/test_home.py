"""What is to do in training."""

from datetime import UTC, datetime, timedelta

import pytest
from django.urls import reverse

from accounts.models import User
from clusters import members
from clusters.permissions.roles import roles_of
from tests.training.changing import name
from tests.training.events.typed import publish
from training import actions, home
from training.attendance.actions import record_attendance
from training.home import diary
from training.places import actions as places
from training.tickets import actions as tickets


def to_do(user):
    return [(thing.text, thing.detail, thing.url) for thing in home.waiting_for(user)]


def test_places_are_filled_in_from_the_confirmation_until_the_session(cast, course, session, reserve, now):
    first, _ = reserve(cast.moss_bank, 2)
    name(first, typed_name="Caretaker", by=cast.sbm)
    assert to_do(cast.sbm) == to_do(cast.organiser) == to_do(cast.officer) == []

    actions.confirm(course, by=cast.organiser)

    url = f"{reverse('training:names', args=[course.pk])}?school={cast.moss_bank.pk}"
    line = ("Managing safely: who’s going?", "Moss Bank has 1 place", url)
    assert to_do(cast.sbm) == to_do(cast.member) == [line]
    assert to_do(cast.organiser) == []
    assert [thing.due for thing in home.waiting_for(cast.sbm)] == [session.starts_at]
    now.move_to(session.starts_at)
    assert to_do(cast.sbm) == []


def test_a_place_from_the_waiting_list_is_shown_for_three_days(cast, course, reserve, now):
    mine, _ = reserve(cast.moss_bank, 2)
    reserve(cast.brook_lane, 2)
    now.shift(timedelta(hours=1))
    places.cancel(mine, by=cast.sbm)

    url = f"{reverse('training:names', args=[course.pk])}?school={cast.brook_lane.pk}"
    assert to_do(cast.organiser) == [("Managing safely: who’s going?", "Brook Lane has 1 place", url)]
    now.shift(timedelta(days=4))
    assert to_do(cast.organiser) == []


def test_whoever_runs_a_course_decides_from_a_week_before_the_decision_date(cast, opened, now):
    course = opened(by=cast.sbm)
    now.move_to(datetime(2026, 12, 6, 9, tzinfo=UTC))
    assert to_do(cast.organiser) == []

    now.shift(timedelta(days=1))

    line = ("Managing safely: is it going ahead?", "North cluster", course.get_absolute_url())
    assert to_do(cast.organiser) == to_do(cast.sbm) == [line]
    assert to_do(cast.officer) == to_do(cast.member) == []


def test_a_course_that_is_over_and_was_never_confirmed_is_asked_about_in_the_past(cast, course, session, now):
    now.move_to(session.ends_at)

    assert to_do(cast.organiser) == [
        ("Managing safely: did it take place?", "North cluster", course.get_absolute_url())
    ]


def test_attendance_is_to_do_until_every_place_is_marked(cast, session, reserve, now):
    first, second = reserve(cast.moss_bank, 2)
    now.move_to(session.starts_at)
    line = ("Managing safely: who came?", "North cluster", reverse("training:attendance", args=[session.pk]))

    record_attendance(session, {first: ("absent", "")}, by=cast.organiser)
    assert line in to_do(cast.organiser)
    record_attendance(session, {second: ("absent", "")}, by=cast.organiser)
    assert line not in to_do(cast.organiser)


def test_sessions_are_in_the_diary_of_who_goes_and_of_the_school_that_hosts_them(cast, session, reserve):
    def diary(user):
        return [(entry.title, entry.summary, entry.state, entry.url) for entry in home.diary(user)]

    name(reserve(cast.moss_bank)[0], person=cast.governor, by=cast.sbm)

    line = ("Managing safely", "9am to 4pm, Brook Lane")
    assert diary(cast.organiser) == [(*line, "Hosting", session.get_absolute_url())]
    # Who goes need not be allowed to see the course.
    assert diary(cast.governor) == [(*line, "Going", reverse("training:list"))]
    assert diary(cast.member) == diary(cast.officer) == diary(cast.outsider) == []


def test_it_takes_four_queries(cast, course, django_assert_num_queries):
    person = User.objects.get(pk=cast.sbm.pk)
    roles_of(person), members.schools_of(person)

    with django_assert_num_queries(4):
        home.waiting_for(person)


def test_an_event_is_in_the_diary_of_those_it_invites(cast, now):
    event = publish(cast.cluster, by=cast.organiser)
    (entry,) = home.diary(cast.site_manager)
    assert (entry.title, entry.url, entry.state) == ("Every child talks", event.get_absolute_url(), "You can book")

    tickets.book(event, [], by=cast.site_manager)

    assert [entry.state for entry in home.diary(cast.site_manager)] == ["Going"]
    tickets.book(event, [], by=cast.sbm)
    tickets.book(event, [], by=cast.member)
    assert [entry.state for entry in home.diary(cast.member)] == ["On the waiting list"]
    assert list(home.diary(cast.outsider)) == []


@pytest.mark.parametrize("number", [1, 5])
def test_the_diary_takes_few_queries(cast, opened, on, django_assert_num_queries, number):
    for day in range(number):
        opened(on(11 + day), title=f"Day {day}")
    user = User.objects.get(pk=cast.organiser.pk)

    with django_assert_num_queries(7):
        assert len(list(diary(user))) == number
