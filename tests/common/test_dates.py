"""How days and times read, both clock changes, and school days."""

from datetime import UTC, date, datetime, time

import pytest

from common import dates


@pytest.mark.parametrize(
    ("value", "reads"),
    [
        (time(0, 0), "midnight"),
        (time(0, 30), "12:30am"),
        (time(9, 0), "9am"),
        (time(9, 5), "9:05am"),
        (time(12, 0), "midday"),
        (time(12, 15), "12:15pm"),
        (time(13, 30), "1:30pm"),
        (datetime(2027, 7, 14, 12, 30, tzinfo=UTC), "1:30pm"),
        (datetime(2027, 1, 14, 13, 30, tzinfo=UTC), "1:30pm"),
    ],
)
def test_clock(value, reads):
    assert dates.clock(value) == reads


def test_days_at_the_same_hours_are_named_together():
    first, second, third = [
        (datetime(2027, 1, day, 9, tzinfo=UTC), datetime(2027, 1, day, end, tzinfo=UTC))
        for day, end in [(14, 16), (21, 16), (28, 13)]
    ]

    assert dates.spans([first]) == "Thursday 14 January 2027, 9am to 4pm"
    assert dates.spans([first, second]) == "Thursday 14 January and Thursday 21 January 2027, 9am to 4pm"
    assert dates.spans([first, third]) == "Thursday 14 January 2027, 9am to 4pm; Thursday 28 January 2027, 9am to 1pm"


def test_the_hour_that_happens_twice_says_which_it_is():
    before_the_change = datetime(2027, 10, 31, 0, 30, tzinfo=UTC)
    after_the_change = datetime(2027, 10, 31, 1, 30, tzinfo=UTC)

    assert dates.clock(before_the_change) == "1:30am (the first, BST)"
    assert dates.clock(after_the_change) == "1:30am (the second, GMT)"
    assert dates.clock(datetime(2027, 10, 31, 2, 30, tzinfo=UTC)) == "2:30am"


def test_the_hour_that_never_happens_is_not_marked():
    assert dates.clock(datetime(2027, 3, 28, 1, 30, tzinfo=UTC)) == "2:30am"


def test_day_of_a_moment_is_the_day_in_london():
    assert dates.day(datetime(2027, 7, 14, 23, 30, tzinfo=UTC)) == "Thursday 15 July 2027"
    assert dates.day(date(2027, 1, 14)) == "Thursday 14 January 2027"
    assert dates.short_day(date(2027, 1, 4)) == "4 January 2027"


def test_moment():
    assert dates.moment(datetime(2027, 1, 14, 13, 30, tzinfo=UTC)) == "Thursday 14 January 2027, 1:30pm"


def test_span_names_the_day_once_unless_it_ends_on_another():
    start = datetime(2027, 1, 14, 13, 30, tzinfo=UTC)

    assert dates.span(start, datetime(2027, 1, 14, 15, tzinfo=UTC)) == "Thursday 14 January 2027, 1:30pm to 3pm"
    assert (
        dates.span(start, datetime(2027, 1, 15, 12, tzinfo=UTC))
        == "Thursday 14 January 2027, 1:30pm to Friday 15 January 2027, midday"
    )


@pytest.mark.parametrize(
    ("day", "shown", "instants"),
    [
        (date(2027, 1, 14), time(13, 30), ["2027-01-14T13:30"]),
        (date(2027, 7, 14), time(13, 30), ["2027-07-14T12:30"]),
        (date(2027, 3, 28), time(0, 59), ["2027-03-28T00:59"]),
        (date(2027, 3, 28), time(1, 0), []),
        (date(2027, 3, 28), time(1, 30), []),
        (date(2027, 3, 28), time(2, 0), ["2027-03-28T01:00"]),
        (date(2026, 10, 25), time(1, 30), ["2026-10-25T00:30", "2026-10-25T01:30"]),
        (date(2027, 10, 31), time(1, 30), ["2027-10-31T00:30", "2027-10-31T01:30"]),
        (date(2027, 10, 31), time(2, 0), ["2027-10-31T02:00"]),
    ],
)
def test_a_time_of_day_happens_once_twice_or_never(day, shown, instants):
    assert dates.instants(day, shown) == [datetime.fromisoformat(instant).replace(tzinfo=UTC) for instant in instants]


@pytest.mark.parametrize(
    ("last", "reads"),
    [
        (date(2027, 2, 15), "Monday 15 February"),
        (date(2027, 2, 19), "15 to 19 February"),
        (date(2027, 3, 1), "15 February to 1 March"),
        (date(2027, 11, 19), "15 February to 19 November 2027"),
        (date(2028, 2, 19), "15 February 2027 to 19 February 2028"),
    ],
)
def test_days_near_today_go_without_a_year(time_machine, last, reads):
    time_machine.move_to("2026-12-26T09:00Z")

    assert dates.near_days(date(2027, 2, 15), last) == reads


@pytest.mark.parametrize(
    ("day", "reads"),
    [
        (date(2027, 7, 14), "Wednesday 14 July"),
        (date(2028, 1, 14), "Friday 14 January 2028"),
        (date(2026, 1, 14), "Wednesday 14 January 2026"),
    ],
)
def test_a_day_that_is_far_from_today_has_its_year(time_machine, day, reads):
    time_machine.move_to("2026-12-26T09:00Z")

    assert dates.near_day(day) == reads
