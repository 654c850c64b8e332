"""School days as far as the calendar alone tells: weekdays that aren't bank holidays. School years, from September to
August: each is known by the calendar year of its September."""

from datetime import date, timedelta
from functools import lru_cache

import holidays
from django.utils import timezone

ONE_DAY = timedelta(days=1)


def year_of(day=None):
    """The school year in which `day` (today) falls: 2026 for 2026/27."""
    day = day or timezone.localdate()
    return day.year if day.month >= 9 else day.year - 1


def first_of_year(day=None):
    """1 September of the school year in which `day` (today) falls."""
    return date(year_of(day), 9, 1)


def year_in_words(year=None):
    """ "2026/27", by default for this school year."""
    year = year or year_of()
    return f"{year}/{(year + 1) % 100:02d}"


@lru_cache
def bank_holidays(year, nation="ENG"):
    """{day: name} of the bank holidays of `year` in a LocalAuthority.Nation. St Andrew's Day is left out: councils
    that close their schools then say so in their term dates."""
    found = holidays.country_holidays("GB", subdiv=nation, years=year)
    return {day: name for day, name in found.items() if "Andrew" not in name}


def next_weekday(day):
    """The first weekday after `day`."""
    return day + ONE_DAY * (1 if day.weekday() < 4 else 7 - day.weekday())


def after(day, number, closed=None):
    """The day on which `number` school days have passed since `day`, which doesn't count itself.

    `closed`: the weekdays without school, where more is known than England's bank holidays.
    `meetings.terms.closures.school_day_after` knows an authority's holidays.
    """
    while number:
        day = next_weekday(day)
        number -= day not in (bank_holidays(day.year) if closed is None else closed)
    return day


def in_a_row(days):
    """[(first, last)] of the runs that the weekdays `days` form. A weekend doesn't interrupt one."""
    runs = []
    for day in sorted(days):
        if runs and next_weekday(runs[-1][1]) == day:
            runs[-1] = runs[-1][0], day
        else:
            runs.append((day, day))
    return runs


def weekdays(first, last):
    """The weekdays from `first` to `last`."""
    day = next_weekday(first - ONE_DAY)
    while day <= last:
        yield day
        day = next_weekday(day)
