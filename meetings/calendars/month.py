"""A sheet of the calendar: whole weeks from Monday to Friday, with the meetings of each day, and holidays as bands."""

import calendar
from dataclasses import dataclass
from datetime import date, timedelta

from django.utils import timezone
from django.utils.functional import cached_property

from common.dates import day_in, in_london, midnight, near_day
from common.school_days import next_weekday
from common.wording import listed
from meetings.models import Meeting
from meetings.terms import closures

ONE_DAY = timedelta(days=1)
AHEAD = timedelta(weeks=7)


@dataclass(frozen=True)
class Day:
    on: date
    meetings: list[Meeting]
    closed: dict[int, str]
    """{id of a school that is closed: why}."""
    why_closed: str
    """Why all the schools are closed; empty while one is open."""
    note: str
    """ "term starts", "term ends" or nothing."""
    is_today: bool
    is_past: bool


@dataclass(frozen=True)
class Week:
    """The `days` of a week; or a `band` for one or more weeks in which all the schools are closed. The weeks among them
    in which something takes place follow it, `in_band`."""

    days: list[Day]
    band: closures.Closure | None = None
    in_band: bool = False


@dataclass(frozen=True)
class Month:
    first: date
    weeks: list[Week]

    @property
    def previous(self):
        """The first day of the month before."""
        return (self.first - ONE_DAY).replace(day=1)

    @property
    def next(self):
        return (self.first + timedelta(days=31)).replace(day=1)

    @cached_property
    def named(self):
        """The days beside which the month's name stands: wherever it changes, and after a band at the top."""
        days, month = [], None if self.weeks[0].band else self.first.month
        for day in (day.on for week in self.weeks for day in week.days):
            if day.month != month:
                days, month = [*days, day], day.month
        return days

    def next_change(self, schools):
        """ "Term ends tomorrow" or "Term starts on Tuesday, except at Moss Bank", a few days before, and in the
        holidays when they end; else empty. `schools` are those that the month was made for."""
        day = next((day for week in self.weeks for day in week.days if day.note and not day.is_past), None)
        if day and (days := (day.on - timezone.localdate()).days) < 5:
            when = {0: "today", 1: "tomorrow"}.get(days, f"on {day.on:%A}")
        elif day and day.note == "term starts":
            when = f"on {near_day(day.on)}"
        else:
            return ""
        closed = [school.short_name for school in schools if school.pk in day.closed]
        return f"{day.note.capitalize()} {when}" + (f", except at {listed(closed)}" if closed else "")

    @property
    def weekdays(self):
        """Monday to Friday; to Sunday where a meeting is at a weekend."""
        return calendar.day_name[: max([5, *(len(week.days) for week in self.weeks)])]


def page(meetings, asked, *, near, schools=(), authorities=()):
    """The month that an address asks for ("2027-01"), or that of the moment `near`, with those of `meetings` that take
    place in it and the days on which `schools` are closed or, for someone without one, the schools of `authorities`.
    Three queries at most."""
    first = first_of(asked) or in_london(near).date().replace(day=1)
    start, end = midnight(first - timedelta(days=7)), midnight(first + timedelta(days=40))
    closed = closures.around(schools, first, first + timedelta(days=31), authorities=authorities)
    return month_of(first, meetings=meetings.not_cancelled().starting_between(start, end), closed=closed)


def ahead(meetings, *, schools, authorities=()):
    """The next weeks, as a Month that begins today, with the holidays of `schools` or, for someone without one, of
    `authorities`. Two queries at most."""
    today, last = timezone.localdate(), timezone.localdate() + AHEAD
    closed = closures.around(schools, today, last, authorities=authorities)
    return Month(today, sheet(today, last, meetings=meetings, closed=closed))


def month_of(first, *, meetings, closed):
    """The Month that begins on `first`. `closed`: as for a `sheet`."""
    last = first + timedelta(days=calendar.monthrange(first.year, first.month)[1] - 1)
    return Month(first, sheet(first, last, meetings=meetings, closed=closed))


def sheet(first, last, *, meetings, closed):
    """The Weeks from that of `first` to that of `last`, with those of `meetings`, or of other entries of a diary, that
    start in them, and the days on which schools are `closed`, as closures.around gives them."""
    first, last = first - ONE_DAY * first.weekday(), last + ONE_DAY * (6 - last.weekday())
    by_day = {}
    for meeting in meetings:
        if first <= (on := in_london(meeting.starts_at).date()) <= last:
            by_day.setdefault(on, []).append(meeting)
    why_closed = _closed_together(closed)
    holidays = closures.in_a_row(why_closed)
    notes, today = _notes(holidays, why_closed), timezone.localdate()

    def day(on):
        those = {school: why[on] for school, why in closed.items() if on in why}
        return Day(on, by_day.get(on, []), those, why_closed.get(on, ""), notes.get(on, ""), on == today, on < today)

    weeks, length = [], 7 if any(on.weekday() > 4 for on in by_day) else 5
    for number in range(0, (last - first).days, 7):
        week = [first + timedelta(days=number + weekday) for weekday in range(length)]
        band = next((each for each in holidays if each.first <= week[0] and week[4] <= each.last), None)
        if band and band not in [each.band for each in weeks]:
            weeks.append(Week([], band))
        if not band or not by_day.keys().isdisjoint(week):
            weeks.append(Week([day(on) for on in week], in_band=bool(band)))
    return weeks


def _closed_together(closed):
    """{day: why} of the days on which all schools are `closed`, as closures.by_school gives them."""
    first, *others = closed.values() or [{}]
    return {
        day: why if all(other[day] == why for other in others) else "closed"
        for day, why in first.items()
        if all(day in other for other in others)
    }


def _notes(holidays, closed):
    """{day: "term ends" or "term starts"} around Christmas, Easter and summer."""
    notes = {}
    for each in holidays:
        if each.why in (*closures.HOLIDAYS.values(), closures.ESTIMATED):
            day = each.first - ONE_DAY
            while day in closed or day.weekday() >= calendar.SATURDAY:
                day -= ONE_DAY
            notes[day] = "term ends"
        if each.why in closures.HOLIDAYS.values():
            day = next_weekday(each.last)
            while day in closed:
                day = next_weekday(day)
            notes[day] = "term starts"
    return notes


def first_of(text):
    """The first day of the month that an address asks for, such as "2027-01"; None for anything else."""
    return day_in(f"{text}-01")
