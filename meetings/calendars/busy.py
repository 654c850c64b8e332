"""When people are busy, as their own calendar says. Any page can show it beside dates:

1. The view puts `busy.address([(starts_at, ends_at), …])` into the context as `busy`.
2. The template says `{% busy_at starts_at ends_at %}` beside each date, and once, below them all,
   `{% include "meetings/calendars/_busy.html" %}`.

A second request fills them in, so that a slow calendar never delays the page.
"""

from datetime import UTC, datetime, timedelta
from urllib.parse import urlencode

from django.core.cache import cache
from django.urls import reverse
from django.utils import timezone

from common import dates, separate
from common.fetching import CannotFetchError, fetch
from meetings.calendars.busy_times import busy_times

ONE_DAY = timedelta(days=1)
MOST_SECONDS = 8
MOST_MEMORY = 2**30
MOST_AT_ONCE = 2
MOST_TIMES = 60
LATEST = datetime(9999, 1, 1, tzinfo=UTC)


class UnreadableError(Exception):
    """The calendar can't be fetched, or isn't one, or takes too long."""


def address(times):
    """Where a page asks whether its reader, who is signed in, is busy at `times`, (start, end) each."""
    return f"{reverse('meetings:busy')}?{urlencode({'at': [as_text(*each) for each in times]}, doseq=True)}"


def as_text(starts_at, ends_at):
    """What addresses and pages call a time."""
    return f"{starts_at.timestamp():.0f}-{ends_at.timestamp():.0f}"


def times_in(texts):
    """The times that an address asks about; those that can't be read are left out."""
    times = []
    for text in texts[:MOST_TIMES]:
        try:
            start, end = (datetime.fromtimestamp(int(each), UTC) for each in text.split("-"))
            if start < end < start + ONE_DAY < LATEST:
                times.append((start, end))
        except ValueError, OverflowError, OSError:
            continue
    return times


def busy_at(times, *, own):
    """(the time as_text, its start, when one is busy meanwhile) of each of `times`: "1pm to 2pm", "all day" or nothing.
    Raises UnreadableError if the OwnCalendar `own` can't be read."""
    taken = _read(own, min(start for start, _ in times), max(end for _, end in times)) if times else []
    return [(as_text(start, end), start, _describe_overlap(start, end, taken)) for start, end in times]


def refuse_unreadable(own):
    """Raises UnreadableError if the OwnCalendar `own` can't be read."""
    _read(own, timezone.now(), timezone.now() + ONE_DAY)


def _read(own, first, last):
    """The times at which the owner of `own` is busy between two moments."""
    # Whoever asks again and again waits for their own calendar, and not the portal with them.
    places = [f"own-calendar-{own.user_id}-{number}" for number in range(MOST_AT_ONCE)]
    place = next((each for each in places if cache.add(each, True, 30)), None)
    if not place:
        raise UnreadableError
    try:
        return separate.call(busy_times, fetch(own.address), first, last, seconds=MOST_SECONDS, memory=MOST_MEMORY)
    except (CannotFetchError, separate.StoppedError) as problem:
        raise UnreadableError from problem
    finally:
        cache.delete(place)


def _describe_overlap(starts_at, ends_at, taken):
    """When `taken` overlaps with the time, on its day."""
    day = dates.in_london(starts_at).date()
    midnight, next_midnight = dates.midnight(day), dates.midnight(day + ONE_DAY)
    joined = []
    for start, end in taken:
        if starts_at < end and start < ends_at:
            if joined and start <= joined[-1][1]:
                joined[-1][1] = max(joined[-1][1], min(end, next_midnight))
            else:
                joined.append([max(start, midnight), min(end, next_midnight)])
    if joined == [[midnight, next_midnight]]:
        return "all day"
    return " and ".join(f"{dates.clock(start)} to {dates.clock(end)}" for start, end in joined[:10])
