"""On which weekdays schools are closed, and why: bank holidays, the holidays between terms, and each school's own days.

Ask `warnings` wherever someone picks a day.
"""

from dataclasses import dataclass
from datetime import date, timedelta
from itertools import pairwise

from django.db.models import Q
from django.utils import timezone

from clusters.models import LocalAuthority, School
from common import dates, school_days
from common.wording import listed
from meetings.terms.models import ClosedDay, Term

ONE_DAY = timedelta(days=1)
LONGEST_HOLIDAYS = timedelta(days=75)
"""After a longer gap between terms one is missing, and nobody knows when schools are open."""
HOLIDAYS = {
    3: "Easter holidays",
    4: "Easter holidays",
    6: "summer holidays",
    7: "summer holidays",
    8: "summer holidays",
    12: "Christmas holidays",
}
"""By the month in which they begin. The others are half terms."""
ESTIMATED = "probably holidays"
"""The summer holidays, while nobody has entered when the next school year begins. It has to fit a day of the month."""
SCHOOLS_NAMED = 4


@dataclass(frozen=True, order=True)
class Closure:
    """Days in a row on which a school is closed for one reason. A weekend between them doesn't interrupt it."""

    first: date
    last: date
    why: str

    def __str__(self):
        """ "Monday 4 January, INSET" or "15 to 19 February, half term"."""
        return f"{self.when}, {self.why}"

    @property
    def when(self):
        return dates.near_days(self.first, self.last)


def by_school(schools, first, last, *, known=None):
    """{school's id: {day: why it's closed}} for the days from `first` to `last`. Members that are no schools keep only
    bank holidays. Two queries, or one where their `terms_of` are `known` already."""
    schools, holidays = list(schools), {}
    for authority, (nation, terms) in (known or terms_of(schools)).items():
        holidays[authority, False] = _holidays(nation, terms, first, last)
        holidays[authority, True] = _holidays(nation, [], first, last)
    closed = {school.pk: dict(holidays[school.authority_id, school.is_partner]) for school in schools}
    own = ClosedDay.objects.between(first, last).filter(school__in=list(closed))
    for school, day, reason in own.values_list("school", "day", "reason"):
        closed[school].setdefault(day, reason)  # keep the holidays' name, so that they stay in one piece
    return closed


def as_they_were(schools, first, last):
    """Like `by_school`, but each school has the holidays of the council that it had on the day. Two more queries for
    each council that one has left since `first`."""
    closed, days = by_school(schools, first, last), list(school_days.weekdays(first, last))
    earlier = {}
    for school in (each for each in schools if each.moved_on):
        for authority in {school.authority_id_on(day) for day in days} - {school.authority_id}:
            earlier.setdefault(authority, []).append(school)
    for authority, moved in earlier.items():
        there = by_school([School(pk=each.pk, kind=each.kind, authority_id=authority) for each in moved], first, last)
        for school in moved:
            then = {day for day in days if school.authority_id_on(day) == authority}
            kept = {day: why for day, why in closed[school.pk].items() if day not in then}
            closed[school.pk] = kept | {day: why for day, why in there[school.pk].items() if day in then}
    return closed


def around(schools, first, last, *, authorities=(), known=None):
    """The same from long before to long after those days, so that holidays which reach beyond them are whole. Without
    `schools`, the holidays of `authorities`."""
    first, last = first - LONGEST_HOLIDAYS, last + LONGEST_HOLIDAYS
    return by_school(schools, first, last, known=known) or holidays_of(authorities, first, last)


def terms_of(schools):
    """{authority's id: (its nation, its terms in order)} of `schools`. One query."""
    return _terms_in({school.authority_id for school in schools})


def unknown_days(days, terms):
    """The weekdays among `days` that are neither in one of `terms` nor in their holidays."""
    holidays = [*holidays_between(terms), *_summer_after(terms)]
    spans = [(term.first_day, term.last_day) for term in terms] + [(each.first, each.last) for each in holidays]
    return [day for day in days if day.weekday() < 5 and not any(first <= day <= last for first, last in spans)]


def warnings(schools, first, last=None, *, closed=None, known=None):
    """Sentences for whoever picks the day `first`, or the days from it to `last`: whether these are at a weekend, which
    of `schools` are closed and why, and whether their term dates are missing.

    A page that has asked already gives `closed`, from `by_school`, and `known`, from `terms_of`. Without `known` it
    has to say itself which term dates are missing.
    """
    schools, last, names = [school for school in schools if not school.is_partner], last or first, {}
    if not closed:
        known = terms_of(schools)
        closed = by_school(schools, first, last, known=known)
    for school in schools:
        for closure in in_a_row({day: why for day, why in closed[school.pk].items() if first <= day <= last}):
            names.setdefault(closure, []).append(str(school))
    said = [f"{dates.day(day)} is at a weekend." for day in dict.fromkeys([first, last]) if day.weekday() >= 5]
    for closure, those in names.items():
        begins = "on" if closure.first == closure.last else "from"
        said.append(f"{_who(those, len(schools))} closed {begins} {closure.when}: {closure.why}.")
    if known:
        days = school_days.weekdays(first, last)
        perhaps_open = [day for day in days if any(day not in closed[school.pk] for school in schools)]
        said += beyond_terms(schools, perhaps_open, known)
    return said


def beyond_terms(schools, days, known):
    """A sentence, in a list, about those `days` for which the `known` terms of `schools` say nothing. Silent about a
    council that has entered no terms at all: its schools would have to confirm every day that they pick."""
    authorities = {school.authority_id for school in schools if not school.is_partner}
    entered = [terms for authority, (_, terms) in known.items() if authority in authorities and terms]
    unknown = sorted({*unknown_days(days, terms) for terms in entered})
    if not unknown:
        return []
    when = " to ".join(dict.fromkeys([dates.near_day(unknown[0]), dates.near_day(unknown[-1])]))
    return [f"We don’t have the term dates for {when}. Check that the schools are open."]


def page_to_check(schools, *days):
    """For the `check` of a form page: a second page with the `warnings` about `days`; None if there are none."""
    said = {day: found for day in sorted(set(days)) if (found := warnings(schools, day))}
    if not said:
        return None
    lead = f"{listed([dates.day(day) for day in said])}."
    title = "Check the dates" if len(said) > 1 else "Check the date"
    return {"title": title, "lead": lead, "warnings": [each for found in said.values() for each in found]}


def coming_up(school):
    """The next five Closures of `school`."""
    today = timezone.localdate()
    closures = in_a_row(around([school], today, today + timedelta(days=365))[school.pk])
    return [closure for closure in closures if closure.last >= today][:5]


def in_a_row(closed):
    """The Closures that {day: why} of one school amounts to, in order."""
    days = {}
    for day, why in closed.items():
        days.setdefault(why, []).append(day)
    return sorted(Closure(*run, why) for why, those in days.items() for run in school_days.in_a_row(those))


def holidays_between(terms):
    """The Closures between `terms`, which are in order."""
    for term, following in pairwise(terms):
        days = list(school_days.weekdays(term.last_day + ONE_DAY, following.first_day - ONE_DAY))
        if days and following.first_day - term.last_day <= LONGEST_HOLIDAYS:
            # A day or two are neither: a local holiday in Scotland, say.
            why = HOLIDAYS.get((term.last_day + ONE_DAY).month, "half term") if len(days) > 2 else "holiday"
            yield Closure(days[0], days[-1], why)


def _summer_after(terms):
    """Where the known `terms` end with a school year, holidays follow: to the end of August, or for six weeks where
    schools break up early, as in Scotland."""
    last = terms[-1].last_day if terms else None
    if last and (6, 20) <= (last.month, last.day) <= (7, 31):
        is_early = (last.month, last.day) < (7, 14)
        yield Closure(last + ONE_DAY, last + timedelta(weeks=6) if is_early else date(last.year, 8, 31), ESTIMATED)


def school_day_after(day, number, *, authority):
    """As common.school_days.after, without the holidays of `authority`. One query."""
    return _latest_after(day, number, [authority.pk])


def school_day_for_all(day, number, *, group):
    """The same for the members of `group`, which may be in several councils: the latest of their days."""
    of_members = Q(pk__in=group.memberships.current().values("school__authority"))
    return _latest_after(day, number, LocalAuthority.objects.filter(of_members | Q(pk=group.authority_id)))


def _latest_after(day, number, authorities):
    """Where terms aren't known, the weeks in which most schools are closed don't count either."""
    last, found = day + timedelta(days=2 * number) + 2 * LONGEST_HOLIDAYS, []
    for nation, terms in _terms_in(authorities).values():
        usual = [each for each in school_days.weekdays(day, last) if _is_usually_closed(each, nation)]
        unknown = {each for each in usual if not any(term.first_day <= each <= term.last_day for term in terms)}
        found.append(school_days.after(day, number, closed=unknown.union(_holidays(nation, terms, day, last))))
    return max(found)


def _is_usually_closed(day, nation):
    """From 22 July (in Scotland and Northern Ireland from 26 June) to 31 August, and from 22 December to 2 January."""
    in_year = day.month, day.day
    begins_early = nation in (LocalAuthority.Nation.SCOTLAND, LocalAuthority.Nation.NORTHERN_IRELAND)
    return ((6, 26) if begins_early else (7, 22)) <= in_year <= (8, 31) or in_year >= (12, 22) or in_year <= (1, 2)


def next_school_day(school):
    """The next day on which `school` is open, or for a partner the schools around it; for None the next weekday that is
    no bank holiday in England. At most two queries."""
    today = timezone.localdate()
    if not school:
        return school_days.after(today, 1)
    if school.is_partner:
        closed = holidays_of([school.authority_id], today, today + LONGEST_HOLIDAYS)[school.authority_id]
    else:
        closed = by_school([school], today, today + LONGEST_HOLIDAYS)[school.pk]
    return school_days.after(today, 1, closed=closed)


def holidays_of(authorities, first, last):
    """{authority's id: {day: why}} of bank holidays and the holidays between terms. One query."""
    return {pk: _holidays(*found, first, last) for pk, found in _terms_in(authorities).items()}


def _terms_in(authorities):
    """{authority's id: (its nation, its terms in order)}. One query."""
    rows = LocalAuthority.objects.filter(pk__in=authorities).order_by("terms__first_day")
    terms = {}
    for pk, nation, first_day, last_day in rows.values_list("pk", "nation", "terms__first_day", "terms__last_day"):
        _, found = terms.setdefault(pk, (nation, []))
        if first_day:  # an authority without terms has one row too
            found.append(Term(first_day=first_day, last_day=last_day))
    return terms


def _holidays(nation, terms, first, last):
    closed = {}
    for year in range(first.year, last.year + 1):
        closed |= dict.fromkeys(school_days.bank_holidays(year, nation), "bank holiday")
    for holidays in [*holidays_between(terms), *_summer_after(terms)]:
        closed |= dict.fromkeys(school_days.weekdays(holidays.first, holidays.last), holidays.why)
    return {day: why for day, why in closed.items() if first <= day <= last and day.weekday() < 5}


def _who(names, number):
    """ "Both schools are", "Harrow Edge and Moss Bank are" or "12 of the 64 schools are"."""
    if len(names) == number > 1:
        return "Both schools are" if number == 2 else f"All {number} schools are"
    if len(names) > SCHOOLS_NAMED:
        return f"{len(names)} of the {number} schools are"
    return f"{listed(names)} {'is' if len(names) == 1 else 'are'}"
