"""Read a council's calendar file. It runs in a separate process (ADR 37), so it imports no models."""

from datetime import datetime, timedelta

from icalendar import Calendar

from common import dates

REPEATS = ", repeated"
"""Ends the line of an event that a calendar file repeats."""
LONGEST_NAME = 200


def events_in(content):
    """The events of a calendar file as lines of text, in order. A damaged one can raise any exception."""
    lines = []
    for event in Calendar.from_ical(content).walk("VEVENT"):
        if str(event.get("status", "")).upper() == "CANCELLED":
            continue
        first, last = dates.in_london(event.start), dates.in_london(event.end)
        if isinstance(first, datetime):
            first, last = first.date(), max(first, last - timedelta(seconds=1)).date()  # midnight ends the day before
        else:
            last -= timedelta(days=1)  # such an event ends as the next day begins
        name = " ".join(str(event.get("summary", "")).split())[:LONGEST_NAME]
        until = f" to {dates.day(last)}" if first < last else ""
        repeats = REPEATS if "rrule" in event or "rdate" in event else ""
        lines.append((first, f"{name}: {dates.day(first)}{until}{repeats}"))
    return [line for _, line in sorted(lines)]
