"""When a resource is free."""

from datetime import date

import pytest
from django.core.exceptions import ValidationError

from common import dates
from resources.bookings import actions, times
from resources.models import Resource
from tests.resources.helpers import at


@pytest.mark.parametrize(
    ("taken", "free"),
    [
        ([], ["8am to 6pm"]),
        ([(10, 12)], ["8am to 9:30am", "12:30pm to 6pm"]),
        ([(8, 9), (10, 12)], ["12:30pm to 6pm"]),
        ([(8, 9), (10.25, 12)], ["9:30am to 9:45am", "12:30pm to 6pm"]),
        ([(8, 17.25)], ["5:45pm to 6pm"]),
        ([(8, 18)], []),
    ],
)
def test_a_day_is_free_round_its_bookings_and_their_gaps(cast, minibus, draft, taken, free):
    bookings = [draft(start=start, end=end) for start, end in taken]
    for booking in bookings:
        booking.copy_terms()

    assert [slot.hours for slot in times.free_slots(minibus, date(2027, 1, 14), bookings)] == free


def test_a_day_is_free_within_its_hours_after_the_notice_and_with_all_papers(cast, share, now):
    van = share(gates={"permit": "2027-01-14"}, notice_hours=24)
    now.move_to("2027-01-13T09:50Z")

    week = times.Week(Resource.objects.for_guard().get(pk=van.pk), date(2027, 1, 14))

    assert week.when == "11 to 15 January"
    assert [[str(cell) if cell.free else "" for cell in cells] for _, cells in week.rows] == [
        [""] * 5,
        *[["", "", "", "free", ""]] * 4,
    ]
    week = times.Week(van, date(2027, 1, 14), closed=[date(2027, 1, 14)])
    assert str(week.rows[1][1][3]) == "closed"


def test_the_table_of_a_week_shows_what_is_free_of_each_row_and_who_has_it(cast, share, draft):
    hall = share(name="Hall", opens_at="08:30", closes_at="13:00", at_weekends=True)
    actions.book(draft(resource=hall, start=10, end=11.5), by=cast.sbm)

    week = times.Week(Resource.objects.for_guard().get(pk=hall.pk), date(2027, 1, 17))

    assert [day.day for day in week.days] == [11, 12, 13, 14, 15, 16, 17]
    thursday = [(dates.clock(starts), cells[3]) for starts, cells in week.rows]
    assert [(starts, cell.free and str(cell), len(cell.bookings)) for starts, cell in thursday] == [
        ("8:30am", "until 9:30am", 1),
        ("10:30am", "from midday", 1),
        ("12:30pm", "free", 0),
    ]


def test_hours_are_those_of_londons_clocks(minibus):
    monday_in_summer = times.free_slots(minibus, date(2027, 3, 29), [])

    assert [(slot.hours, slot.starts_at.hour) for slot in monday_in_summer] == [("8am to 6pm", 7)]


@pytest.mark.parametrize(
    ("start", "end", "expected"),
    [
        (10, 13, ["Wednesday 13 January 2027, 3pm to 6pm", "Thursday 14 January 2027, 12:30pm to 3:30pm"]),
        (9, 9.5, ["Thursday 14 January 2027, 9am to 9:30am"]),
        (9, 10, ["Thursday 14 January 2027, 8:30am to 9:30am", "Thursday 14 January 2027, 12:30pm to 1:30pm"]),
        (8, 18, ["Wednesday 13 January 2027, 8am to 6pm", "Friday 15 January 2027, 8am to 6pm"]),
        (7, 19, []),
    ],
)
def test_the_nearest_free_times_are_as_long(cast, booking, draft, start, end, expected):
    assert [str(slot) for slot in times.nearest(draft(start=start, end=end))] == expected


@pytest.mark.parametrize(
    ("fields", "sentence"),
    [
        ({"day": 16}, "Minibus can be booked 8am to 6pm, Monday to Friday"),
        ({"start": 7}, "Minibus can be booked 8am to 6pm, Monday to Friday"),
        ({"end": 19}, "Minibus can be booked 8am to 6pm, Monday to Friday"),
        ({"starts_at": at(14, 17), "ends_at": at(15, 9)}, "Minibus can be booked 8am to 6pm, Monday to Friday"),
        (
            {"starts_at": at(14, 9).replace(year=2026)},
            "The start must be in the future. To charge for what has happened, add a shared invoice",
        ),
        (
            {"starts_at": at(14, 9).replace(year=2072), "ends_at": at(14, 10).replace(year=2072)},
            "The date must be within the next 2 years. Check the year",
        ),
    ],
)
def test_a_time_at_which_it_cant_be_used_is_refused(cast, draft, fields, sentence):
    with pytest.raises(ValidationError) as refusal:
        actions.book(draft(**fields), by=cast.sbm)

    assert refusal.value.message_dict == {"date": [sentence]}


def test_too_little_notice_and_papers_that_run_out_are_refused(cast, share, draft, now):
    coach = share(name="Coach", notice_hours=48, gates={"insurance": "2027-01-15"})
    now.move_to(at(13, 10))

    with pytest.raises(ValidationError, match="Coach needs 48 hours’ notice"):
        actions.book(draft(resource=coach), by=cast.sbm)
    with pytest.raises(ValidationError, match="Insurance, valid until Friday 15 January 2027"):
        actions.book(draft(resource=coach, day=18), by=cast.sbm)
    assert actions.book(draft(resource=coach, day=15), by=cast.sbm).pk


def test_within_the_notice_a_booking_can_end_later_but_not_start_earlier(cast, share, draft, now):
    booking = actions.book(draft(resource=share(name="Coach", notice_hours=48)), by=cast.sbm)
    now.move_to(at(13, 10))

    booking.ends_at = at(14, 13)
    actions.move(booking, seen=booking.version, by=cast.sbm)

    booking.refresh_from_db()
    assert booking.ends_at == at(14, 13)
    booking.starts_at = at(14, 9)
    with pytest.raises(ValidationError, match="Coach needs 48 hours’ notice"):
        actions.move(booking, seen=booking.version, by=cast.sbm)
