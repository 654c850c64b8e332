"""On which days a pattern such as "second Tuesday of each half term" falls, and which of them are left out."""

import calendar
from dataclasses import dataclass
from datetime import date, timedelta
from itertools import pairwise

from common import dates
from common.school_days import ONE_DAY, weekdays

WHICH = {1: "First", 2: "Second", 3: "Third", 4: "Fourth", -1: "Last"}
HALF_TERM, MONTH = "half term", "month"
LONGEST_HALF_TERM = timedelta(weeks=9)
LONGEST_HOLIDAY, LONGEST_SUMMER = timedelta(weeks=4), timedelta(weeks=10)


@dataclass(frozen=True)
class Pattern:
    """The second Tuesday of each half term: `which` is 2, `weekday` 1 and `each` HALF_TERM."""

    which: int
    weekday: int
    each: str

    def __str__(self):
        return f"{WHICH[self.which]} {calendar.day_name[self.weekday]} of each {self.each}"

    def in_period(self, first, last):
        """The day on which it falls between the days `first` and `last`; None if it falls on none."""
        if self.which < 0:
            day = last - ONE_DAY * ((last.weekday() - self.weekday) % 7)
        else:
            day = first + ONE_DAY * ((self.weekday - first.weekday()) % 7) + timedelta(weeks=self.which - 1)
        return day if first <= day <= last else None

    def days(self, first, last, *, terms, closed):
        """(the days from `first` to `last`, [sentence about each that is left out]). `terms` are those of the
        authority, half terms apart, and `closed` says on which days all schools are closed: {day: why}."""
        days, left_out = [], []
        for name, start, end in self._periods(first, last, terms):
            day = self.in_period(start, end)
            if day is None:
                left_out.append(f"{name} has no {WHICH[self.which].lower()} {calendar.day_name[self.weekday]}")
            elif first <= day <= last and day in closed:
                left_out.append(f"{dates.near_day(day)}: {closed[day]}")
            elif first <= day <= last:
                days.append(day)
        if self.each == HALF_TERM:
            left_out += _missing(terms, first, last)
        return days, left_out

    def _periods(self, first, last, terms):
        """(name, first day, last day) of each half term or month."""
        if self.each == HALF_TERM:
            return [
                (f"The half term from {dates.near_day(start)}", start, end)
                for start, end in _half_terms(terms)
                if start <= last and first <= end
            ]
        months = [(year, month) for year in range(first.year, last.year + 1) for month in range(1, 13)]
        return [
            (f"{start:%B}", start, date(year, month, calendar.monthrange(year, month)[1]))
            for year, month in months
            if first.replace(day=1) <= (start := date(year, month, 1)) <= last
        ]


def _missing(terms, first, last):
    """A sentence about each time from `first` to `last` for which there should be `terms`."""
    if not terms:
        yield "We don’t have the term dates. Choose “Each month”, or ask the governance officer for them"
        return
    if _is_too_long_for_holidays(first, terms[0].first_day):
        yield f"We don’t have the term dates before {dates.day(terms[0].first_day)}"
    for one, following in pairwise(terms):
        ends, begins = one.last_day, following.first_day
        if _is_too_long_for_holidays(ends, begins) and first < begins and ends < last:
            yield f"We don’t have the term dates between {dates.day(ends)} and {dates.day(begins)}"
    if terms[-1].last_day < last:
        yield f"We don’t have the term dates after {dates.day(terms[-1].last_day)}"


def _is_too_long_for_holidays(first, term_begins):
    return term_begins - first > (LONGEST_SUMMER if term_begins.month in (8, 9) else LONGEST_HOLIDAY)


def _half_terms(terms):
    """(first day, last day) of each. A council's local holiday makes two `terms` of one half term."""
    found = []
    for term in terms:
        if found and _goes_on(*found[-1], term):
            found[-1] = found[-1][0], term.last_day
        else:
            found.append(term.days)
    return found


def _goes_on(first, last, term):
    """Whether only a long weekend lies between the half term from `first` to `last` and `term`. In February and
    October that may be a council's whole break, which shows in how long the half term would get."""
    if last.month in (2, 10) and term.last_day - first > LONGEST_HALF_TERM:
        return False
    return len(list(weekdays(last + ONE_DAY, term.first_day - ONE_DAY))) <= 2
