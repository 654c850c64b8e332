"""Whole terms, autumn to summer, by which money is paid. An authority's own dates have two parts for most of them."""

from dataclasses import dataclass
from datetime import date, timedelta

from common.school_days import year_of
from meetings.terms.models import Term

USUAL = {"Autumn term": ((9, 1), (12, 18)), "Spring term": ((1, 5), (3, 27)), "Summer term": ((4, 13), (7, 21))}
"""For school years of which the authority hasn't entered dates."""
EARLIEST_END = timedelta(days=30)
"""The most by which a term can end before its usual last day. Scotland's summer term ends nearly four weeks early."""


@dataclass(frozen=True)
class WholeTerm:
    """ "Spring term" from its first day to its last, with a half term between."""

    name: str
    first_day: date
    last_day: date

    def __str__(self):
        return self.name

    @property
    def short_name(self):
        """ "spring", as in "£1,750.00 in spring"."""
        return self.name.split()[0].lower()


def terms_from(authority, day, number):
    """The `number` WholeTerms of `authority` that are under way on `day` or follow it. One query."""
    first = year_of(day) - 1  # Scotland's school year begins in August
    known = {}
    for term in Term.objects.filter(authority=authority, first_day__gte=date(first, 8, 1)):
        known.setdefault((term.school_year, term.name), []).append(term)
    found, year = [], first
    while len(found) < number:
        terms = [_whole(name, year, known.get((year, name))) for name in USUAL]
        found += [term for term in terms if term.last_day >= day]
        year += 1
    return found[:number]


def _whole(name, year, parts):
    first, last = [date(year + (month < 8), month, day) for month, day in USUAL[name]]
    if not parts:
        return WholeTerm(name, first, last)
    is_half_entered = last - parts[-1].last_day > EARLIEST_END
    return WholeTerm(name, parts[0].first_day, last if is_half_entered else parts[-1].last_day)
