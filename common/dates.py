"""Days and times in Europe/London: how they read ("Thursday 14 January 2027, 1:30pm")."""

import re
from contextlib import suppress
from datetime import UTC, date, datetime, time, timedelta
from zoneinfo import ZoneInfo

from django.utils import timezone
from django.utils.timesince import timesince

from common.wording import listed

LONDON = ZoneInfo("Europe/London")
DAYS_WITHOUT_YEAR = 300
HALF_A_YEAR = timedelta(days=183)
LONG_AGO = timedelta(days=90)
FLOURISHES = re.compile(r"(?<=\d)(st|nd|rd|th)| of\b|,|(?<=sep)t\b", re.IGNORECASE)
"""What turns "3 Sep 2019" into "3rd of Sept, 2019"."""


def in_london(value):
    """The aware datetime `value` on London's clocks; a date, a time or a naive datetime comes back as it is."""
    if isinstance(value, datetime) and value.tzinfo is not None:
        return value.astimezone(LONDON)
    return value


def day_in(text):
    """The day that an address names ("2027-01-14"), or None."""
    try:
        day = date.fromisoformat(text or "")
    except ValueError:
        return None
    return day if 2000 <= day.year < 2200 else None


def day_typed(text):
    """The day that someone wrote, such as 31/8/2030, 31 August 2030 or, in a spreadsheet, 2030-08-31 00:00:00. Raises
    ValueError for anything else."""
    text = re.sub(r"[/.-]", " ", FLOURISHES.sub("", text.removesuffix(" 00:00:00")))
    for form in ("%d %m %Y", "%Y %m %d", "%d %m %y", "%d %B %Y", "%d %b %Y", "%d %b %y", "%B %d %Y", "%b %d %Y"):
        with suppress(ValueError):
            return datetime.strptime(text, form).date()  # noqa: DTZ007
    raise ValueError(text)


def midnight(day):
    """The moment at which `day` begins."""
    return datetime.combine(day, time(), LONDON)


def first_of_next_month(day):
    """1 February for any day in January."""
    return (day.replace(day=1) + timedelta(days=32)).replace(day=1)


def day(value):
    """ "Thursday 14 January 2027", from a date or a datetime."""
    local = in_london(value)
    return f"{local:%A} {local.day} {local:%B %Y}"


def short_day(value):
    """ "14 January 2027", for a table where the weekday does not matter."""
    local = in_london(value)
    return f"{local.day} {local:%B %Y}"


def near_day(value):
    """ "Thursday 14 January", from a date or a datetime. A day that is far from today has its year, so that a mistyped
    one shows."""
    local = in_london(value)
    return _without_year(local) if is_near(local) else day(local)


def is_near(value):
    """Whether a day is close enough to today to be shown without its year."""
    return abs(value.toordinal() - timezone.localdate().toordinal()) <= DAYS_WITHOUT_YEAR


def year_warning(value):
    """A question about a day that is expected to be soon, if its year may be mistyped; otherwise empty."""
    today = timezone.localdate()
    if value < today - LONG_AGO:
        return f"{day(value)} was {timesince(value, today, depth=1)} ago. Is the year right?"
    return "" if is_near(value) else f"{day(value)} is {timesince(today, value, depth=1)} away. Is the year right?"


def _without_year(value):
    return day(value).rpartition(" ")[0]


def near_days(first, last):
    """ "Thursday 14 January", "15 to 19 February" or "21 December to 1 January"; with years if they are far from
    today, or from each other."""
    if first == last:
        return near_day(first)
    if not (is_near(first) and is_near(last)) or (last - first).days > DAYS_WITHOUT_YEAR:
        return f"{short_day(first).removesuffix(f' {last.year}')} to {short_day(last)}"
    return f"{first.day}{'' if first.month == last.month else f' {first:%B}'} to {last.day} {last:%B}"


def clock(value):
    """ "1:30pm", "9am", "midday" or "midnight", from a time or a datetime.

    The hour that happens twice when the clocks go back says which of the two it is.
    """
    local = in_london(value)
    if (local.hour, local.minute) in {(0, 0), (12, 0)}:
        return "midday" if local.hour else "midnight"
    minutes = f":{local:%M}" if local.minute else ""
    return f"{local.hour % 12 or 12}{minutes}{'pm' if local.hour >= 12 else 'am'}{_which_of_two(local)}"


def moment(value):
    """ "Thursday 14 January 2027, 1:30pm"."""
    return f"{day(value)}, {clock(value)}"


def span(start, end):
    """ "Thursday 14 January 2027, 1:30pm to 3pm"; both days are named when they differ."""
    if in_london(start).date() == in_london(end).date():
        return f"{moment(start)} to {clock(end)}"
    return f"{moment(start)} to {moment(end)}"


def spans(times):
    """ "Thursday 14 January and Thursday 21 January 2027, 9am to 4pm", from the (start, end) of each day; days with
    times of their own are named one after the other."""
    clocks = {(clock(start), clock(end)) for start, end in times}
    if len(times) == 1 or len(clocks) > 1:
        return "; ".join(span(start, end) for start, end in times)
    ((starts, ends),) = clocks
    days = listed([_without_year(start) for start, _ in times])
    return f"{days} {in_london(times[-1][0]).year}, {starts} to {ends}"


def _which_of_two(local):
    if not isinstance(local, datetime) or local.tzinfo is None:
        return ""
    first, second = local.replace(fold=0), local.replace(fold=1)
    if first.utcoffset() <= second.utcoffset():
        return ""
    return " (the second, GMT)" if local.fold else " (the first, BST)"


def instants(day, time):
    """The instants (UTC) at which London's clocks show `time` on `day`: none in the hour left out in spring, two in the
    hour that comes twice in autumn, otherwise one."""
    shown = datetime.combine(day, time)
    candidates = [shown.replace(tzinfo=LONDON, fold=fold).astimezone(UTC) for fold in (0, 1)]
    return sorted({each for each in candidates if each.astimezone(LONDON).replace(tzinfo=None, fold=0) == shown})
