"""Who may cancel for free when a session is cancelled, and when another replaces it."""

from datetime import UTC, date, datetime, timedelta

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from tests.pages import text
from tests.training.changing import fresh
from training.costs.actions import BOOKED, share_cost
from training.sessions import actions as session_actions


@pytest.fixture
def late(now):
    """After the course's last day to cancel for free."""
    now.move_to(datetime(2027, 1, 5, 9, tzinfo=UTC))


@pytest.fixture
def course(opened, on):
    return opened(on(21), on(28))


@pytest.fixture
def days(course):
    return list(course.sessions.order_by("starts_at"))


def test_a_school_without_a_session_is_told_once_there_is_no_room_left(cast, days, reserve, late, told, sign_in):
    (place,) = reserve(cast.moss_bank)
    told()
    session_actions.cancel_session(days[0], reason="Snow", by=cast.organiser)
    assert (told(), fresh(place).is_free_to_cancel) == ({}, False)
    page = sign_in(cast.organiser).get(reverse("training:cancel_session", args=[days[1].pk]))
    assert "Schools that haven’t chosen a session get an email" in text(page)

    session_actions.cancel_session(days[1], reason="More snow", by=cast.organiser)

    assert told()[cast.sbm.email] == ["Session cancelled: Managing safely (North cluster)"]
    assert fresh(place).free_until == date(2027, 1, 28)
    with pytest.raises(ValidationError, match="cancelled"):
        reserve(cast.moss_bank, session=days[1])


def test_a_session_that_replaces_the_last_gives_days_to_cancel(cast, course, days, on, reserve, late, now, news_to):
    (place,) = reserve(cast.moss_bank, session=days[0])
    for session in days[::-1]:
        session_actions.cancel_session(session, reason="Snow", by=cast.organiser)
    now.move_to(datetime(2027, 1, 22, 9, tzinfo=UTC))

    session_actions.add_session(on(29, course=course), by=cast.organiser)

    assert news_to(cast.sbm)[-1].endswith("or cancel them for free by Wednesday 27 January 2027")
    assert fresh(place).free_until == date(2027, 1, 27)


def test_a_replacement_gives_no_days_once_the_cost_is_shared(cast, course, days, on, reserve, late, now):
    (place,) = reserve(cast.moss_bank, session=days[0])
    share_cost(course, split=BOOKED, payer=cast.brook_lane, net_pence=100_00, by=cast.organiser)
    for session in days[::-1]:
        session_actions.cancel_session(session, reason="Snow", by=cast.organiser)
    now.move_to(datetime(2027, 1, 22, 9, tzinfo=UTC))

    session_actions.add_session(on(29, course=course), by=cast.organiser)

    assert not fresh(place).is_free_to_cancel


def test_a_further_session_gives_no_days_to_a_school_that_had_a_choice(cast, course, days, on, reserve, late):
    (place,) = reserve(cast.moss_bank)
    session_actions.cancel_session(days[0], reason="Snow", by=cast.organiser)

    session_actions.add_session(on(29, course=course), by=cast.organiser)

    assert not fresh(place).is_free_to_cancel


def test_a_day_to_catch_up_gives_no_days_to_a_school_that_stayed_away(cast, course, days, on, reserve, now):
    (place,) = reserve(cast.moss_bank, session=days[0])
    now.move_to(days[0].starts_at - timedelta(days=2))
    session_actions.cancel_session(days[0], reason="Snow", by=cast.organiser)
    now.move_to(days[1].ends_at)

    session_actions.add_session(on(29, course=course), by=cast.organiser)

    assert not fresh(place).is_free_to_cancel
