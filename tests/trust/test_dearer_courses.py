"""No school is held to a course that has become dearer without hearing of it."""

from datetime import date

import pytest
from django.urls import reverse

from tests.pages import press, words
from tests.training.changing import change, change_session, fresh
from tests.training.conftest import course, draft, now, on, opened, reserve
from training import actions as courses
from training.places import actions as places
from training.swaps import actions as swaps

__all__ = ["course", "draft", "now", "on", "opened", "reserve"]

LAST_FREE_DAY, TOO_LATE = "2026-12-11T16:00Z", "2026-12-14T09:00Z"


@pytest.mark.parametrize(("before", "after"), [((1000, 0), (1000, 200)), ((1000, 200), (1200, 0))])
def test_a_higher_price_with_or_without_vat_gives_time_to_cancel(cast, opened, on, now, before, after):
    course = opened(on(), net_pence=before[0] * 100, vat_pence=before[1] * 100)
    (place,) = places.reserve(course, cast.moss_bank, by=cast.sbm)
    now.move_to(TOO_LATE)

    change(course, by=cast.organiser, net_pence=after[0] * 100, vat_pence=after[1] * 100)

    assert not places.cancel(place, by=cast.sbm).still_pays


def test_a_school_that_cancelled_late_hears_of_a_higher_price(cast, course, reserve, now, news_to):
    (place,) = reserve(cast.moss_bank)
    now.move_to(TOO_LATE)
    places.cancel(place, by=cast.sbm)

    for pence in 50_000_00, 5000_00:
        change(course, by=cast.organiser, net_pence=pence)

    (line,) = [each for each in news_to(cast.sbm) if "price" in each]
    assert "is now: £5,000.00" in line


@pytest.fixture
def just_enough(cast, opened, on, now):
    """(course, Moss Bank's place, Brook Lane's two) on the last free day, with a minimum of three."""
    course = opened(on(), minimum=3)
    (place,) = places.reserve(course, cast.moss_bank, by=cast.sbm)
    others = places.reserve(course, cast.brook_lane, number=2, by=cast.organiser)
    now.move_to(LAST_FREE_DAY)
    return course, place, others


def test_a_confirmed_course_that_falls_short_gives_the_other_schools_time_to_cancel(cast, just_enough, now, news_to):
    course, place, (first, second) = just_enough
    courses.confirm(course, by=cast.organiser)

    places.cancel(first, by=cast.organiser)

    assert "You can cancel for free until Wednesday 16 December" in news_to(cast.sbm)[-1]
    now.move_to(TOO_LATE)
    assert (fresh(place).is_free_to_cancel, fresh(second).is_free_to_cancel) == (True, False)


def test_schools_read_only_once_that_it_fell_short(cast, just_enough, news_to, opened, on):
    course, _, others = just_enough
    other = opened(on(21), title="Other")
    courses.confirm(course, by=cast.organiser)

    for place in others:
        places.cancel(place, by=cast.organiser)

    assert sum("below its minimum" in line for line in news_to(cast.sbm)) == 1
    assert fresh(other).fell_short_at is None


@pytest.mark.parametrize("reserves_another", [False, True])
def test_two_schools_cant_keep_giving_each_other_more_days(cast, just_enough, now, reserves_another):
    course, place, (first, second) = just_enough
    courses.confirm(course, by=cast.organiser)
    places.cancel(first, by=cast.organiser)
    now.move_to(TOO_LATE)
    if reserves_another:
        places.reserve(course, cast.moss_bank, by=cast.sbm)

    assert not places.cancel(place, by=cast.sbm).still_pays
    assert places.cancel(second, by=cast.organiser).still_pays


def test_a_school_that_gets_back_what_it_cancelled_too_late_has_no_more_days(cast, course, reserve, now):
    (late,), _ = reserve(cast.moss_bank), reserve(cast.brook_lane, 2)
    now.move_to(TOO_LATE)
    places.cancel(late, by=cast.sbm)
    change(course, by=cast.organiser, maximum=2)
    (waiting,) = reserve(cast.moss_bank)

    change(course, by=cast.organiser, maximum=3)

    assert places.cancel(waiting, by=cast.sbm).still_pays


def test_a_lower_minimum_gives_time_to_cancel_while_others_can_still_leave(cast, just_enough, now):
    course, place, _ = just_enough

    change(course, by=cast.organiser, minimum=1)

    now.move_to(TOO_LATE)
    assert fresh(place).is_free_to_cancel


def test_an_old_page_reserves_no_place_in_a_session_that_has_moved(cast, sign_in, opened, on):
    course, client = opened(on(14), on(21), on(28)), sign_in(cast.sbm)
    session, old = course.sessions.order_by("starts_at")[1], client.get(reverse("training:reserve", args=[course.pk]))

    change_session(session, by=cast.organiser, starts_at=on(22).starts_at, ends_at=on(22).ends_at)

    assert "have just changed" in words(press(client, old, number=1, session=session.pk))
    assert not course.places.exists()


def test_an_old_page_reserves_no_place_once_cancelling_is_no_longer_free(cast, sign_in, course, now):
    now.move_to("2026-12-11T23:55Z")
    client = sign_in(cast.sbm)
    old = client.get(reverse("training:reserve", args=[course.pk]))

    now.move_to("2026-12-12T00:05Z")

    assert "It’s too late to cancel for free" in words(press(client, old, number=1))
    assert not course.places.exists()


def test_an_old_page_takes_over_no_place_whose_vat_has_become_cost(cast, sign_in, course, reserve):
    (place,), client = reserve(cast.brook_lane), sign_in(cast.sbm)
    old = client.get(swaps.offer(place, cast.moss_bank, by=cast.organiser).get_absolute_url())

    change(course, by=cast.organiser, net_pence=1500_00, vat_pence=0)
    press(client, old)

    assert fresh(place).school == cast.brook_lane


def test_an_earlier_last_free_day_does_not_take_away_the_time_to_cancel(cast, just_enough, now):
    course, place, (first, second) = just_enough
    change(course, by=cast.organiser, free_until=date(2026, 12, 10))
    courses.confirm(course, by=cast.organiser)
    places.hand_over(second, cast.moss_bank, by=cast.sbm)  # nor does a place that changes hands

    assert not places.cancel(first, by=cast.organiser).still_pays

    now.move_to(TOO_LATE)
    assert not places.cancel(place, by=cast.sbm).still_pays


def test_a_school_that_cancels_one_place_still_reads_that_it_can_cancel_the_other(cast, just_enough, news_to):
    course, place, (first, _) = just_enough
    courses.confirm(course, by=cast.organiser)

    places.cancel(place, by=cast.sbm)
    places.cancel(first, by=cast.organiser)

    assert str(news_to(cast.organiser)).count("You can cancel for free until") == 1


@pytest.mark.parametrize(("minimum", "lines"), [(3, 1), (1, 0)])
def test_a_school_that_cancelled_late_hears_that_it_fell_short(cast, opened, on, now, news_to, minimum, lines):
    course = opened(on(), minimum=minimum)
    (place,) = places.reserve(course, cast.moss_bank, by=cast.sbm)
    others = places.reserve(course, cast.brook_lane, number=2, by=cast.organiser)
    courses.confirm(course, by=cast.organiser)
    now.move_to(TOO_LATE)
    assert places.cancel(place, by=cast.sbm).still_pays
    change(course, by=cast.organiser, net_pence=1300_00)

    for other in others:
        assert not places.cancel(other, by=cast.organiser).still_pays

    assert sum("Moss Bank cancelled late may cost more" in line for line in news_to(cast.sbm)) == lines


@pytest.fixture
def at_minimum(cast, opened, on):
    """A confirmed course with just enough places: (it, Moss Bank's place, Brook Lane's)."""
    course = opened(on(), minimum=2)
    (place,) = places.reserve(course, cast.moss_bank, by=cast.sbm)
    (other,) = places.reserve(course, cast.brook_lane, by=cast.organiser)
    courses.confirm(course, by=cast.organiser)
    return course, place, other


@pytest.mark.parametrize("was_short", [False, True])
def test_falling_short_weeks_earlier_does_not_take_away_the_time_to_cancel(cast, at_minimum, now, was_short):
    course, place, other = at_minimum
    if was_short:
        places.cancel(other, by=cast.organiser)
        now.move_to(LAST_FREE_DAY)
        (other,) = places.reserve(course, cast.brook_lane, by=cast.organiser)
    now.move_to(LAST_FREE_DAY)
    change(course, by=cast.organiser, free_until=date(2026, 12, 10))

    assert not places.cancel(other, by=cast.organiser).still_pays

    now.move_to(TOO_LATE)
    assert not places.cancel(place, by=cast.sbm).still_pays


@pytest.mark.parametrize("was_short", [False, True])
def test_a_shortfall_that_was_made_up_in_time_does_not_count_after_a_price_rise(cast, at_minimum, now, was_short):
    course, place, other = at_minimum
    if was_short:
        places.cancel(other, by=cast.organiser)
        (other,) = places.reserve(course, cast.brook_lane, by=cast.organiser)
    now.move_to(LAST_FREE_DAY)
    change(course, by=cast.organiser, net_pence=1300_00)

    now.move_to("2026-12-16T16:00Z")  # the last of the days that the price rise gave
    assert not places.cancel(other, by=cast.organiser).still_pays

    now.move_to("2026-12-17T09:00Z")
    assert not places.cancel(place, by=cast.sbm).still_pays


def test_a_school_that_cancelled_late_hears_only_the_latest_price(cast, opened, on, now, news_to):
    course = opened(on(), minimum=1)
    (place,) = places.reserve(course, cast.moss_bank, by=cast.sbm)
    places.reserve(course, cast.brook_lane, by=cast.organiser)
    courses.confirm(course, by=cast.organiser)
    now.move_to(TOO_LATE)
    places.cancel(place, by=cast.sbm)

    change(course, by=cast.organiser, net_pence=900_00)
    change(fresh(course), by=cast.organiser, net_pence=800_00)

    (line,) = [line for line in news_to(cast.sbm) if "still counts" in line]
    assert "£800.00" in line
    assert "The place that Moss Bank cancelled late" in line
