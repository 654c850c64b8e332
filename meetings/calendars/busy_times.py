"""When the owner of a calendar file is busy. `busy.py` runs this in a separate process, and stops it if it takes too
long: a few lines can describe events without end."""

from datetime import datetime, time

import recurring_ical_events
from icalendar import Calendar

from common.dates import LONDON

MOST_EVENTS = 5_000


def busy_times(ics, first, last):
    """(start, end) of each event in the bytes `ics` between the moments `first` and `last`, but for those that are
    cancelled or leave their owner free. Raises ValueError if `ics` is no calendar, or has too many."""
    calendar = Calendar.from_ical(ics)
    if calendar.name != "VCALENDAR":
        raise ValueError
    events = recurring_ical_events.of(calendar, skip_bad_series=True).between(first, last)
    if len(events) > MOST_EVENTS:
        raise ValueError("Too many events")
    times = (
        (_moment(event.start), _moment(event.end))
        for event in events
        if event.get("TRANSP", "").upper() != "TRANSPARENT" and event.get("STATUS", "").upper() != "CANCELLED"
    )
    return sorted((start, end) for start, end in times if start < end)


def _moment(value):
    """A day begins at midnight in London, and a time without a zone is London's."""
    if not isinstance(value, datetime):
        return datetime.combine(value, time(), LONDON)
    return value.astimezone(LONDON) if value.tzinfo else value.replace(tzinfo=LONDON)
