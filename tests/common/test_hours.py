"""Times that are typed without "pm"."""

import pytest

from common.hours import read_hours


@pytest.mark.parametrize(
    ("start", "end", "hours"),
    [
        ("6", "8", (18, 20)),
        ("7.30", "9 P.M.", (19, 21)),
        ("9", "4", (9, 16)),
        ("9", "7pm", (9, 19)),
        ("8", "9", (8, 9)),
        ("7am", "9pm", (7, 21)),
        ("8:30", "21:00", (8, 21)),
        ("6pm", "08:00", (18, 8)),
        ("6:30", "8:30am", (6, 8)),
        ("6pm", "8am", (18, 8)),
        ("6", "1am", (18, 1)),
        ("6", "midday", (6, 12)),
    ],
)
def test_a_start_and_an_end_are_read_together(start, end, hours):
    assert tuple(each.hour for each in read_hours(start, end)) == hours
