"""What is due first comes first."""

from datetime import UTC, date, datetime, timedelta

import pytest
import time_machine
from django.utils import timezone

from common.todo import ToDo, soonest


def thing(text, due=None):
    return ToDo(text, "Moss Bank", "Reply", "/", due)


@pytest.mark.parametrize(
    ("due", "words"),
    [
        (None, "Moss Bank"),
        (date(2027, 1, 4), "Moss Bank, by today"),
        (datetime(2027, 1, 5, 9, tzinfo=UTC), "Moss Bank, by tomorrow, 9am"),
        (datetime(2027, 1, 14, 13, 30, tzinfo=UTC), "Moss Bank, by Thursday 14 January, 1:30pm"),
        (date(2026, 12, 18), "Moss Bank, was due on Friday 18 December"),
    ],
)
@time_machine.travel("2027-01-04T12:00Z")
def test_a_thing_says_where_and_by_when(due, words):
    assert thing("Agree", due).summary == words


def test_a_day_lasts_until_midnight_and_what_has_no_day_comes_last():
    afternoon, day = datetime(2027, 7, 1, 15, tzinfo=UTC), date(2027, 7, 1)
    next_morning = datetime(2027, 7, 1, 23, 30, tzinfo=UTC)  # 0:30 in London
    things = [thing("whenever"), thing("next morning", next_morning), thing("that day", day), thing("3pm", afternoon)]

    assert [each.text for each in soonest(things)] == ["3pm", "that day", "next morning", "whenever"]
    assert len(soonest(things * 3)) == 11


def test_what_belongs_to_a_meeting_that_is_on_comes_before_what_is_late():
    late, minutes = thing("late", date(2026, 1, 4)), ToDo("Write", "", "Write", "/", date(2027, 1, 4), is_now=True)

    assert soonest([late, minutes]) == [minutes, late]


@time_machine.travel("2027-01-04T09:00Z")
def test_what_is_late_does_not_push_out_what_is_due_in_a_few_hours():
    late = [thing("Late", date(2026, 12, 1))] * 11

    assert soonest([*late, thing("Cover", datetime(2027, 1, 4, 12, tzinfo=UTC))])[0].text == "Cover"


def test_what_is_due_by_the_end_of_tomorrow_comes_before_what_is_late():
    today = timezone.localdate()
    late, tomorrow, later = (thing(str(days), today + timedelta(days=days)) for days in (-30, 1, 2))

    assert soonest([later, late, tomorrow]) == [tomorrow, late, later]
