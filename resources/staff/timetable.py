"""What takes place of a timetable, and what each school pays for it.

Nobody pays for holidays, for days on which their school or the place is closed, or while the person is away. Schools
that share a lesson each pay the same part. It never rises because another school declines or leaves: the employer bears
what is left.
"""

from collections import defaultdict
from dataclasses import dataclass, field
from datetime import date, datetime, timedelta
from decimal import Decimal
from urllib.parse import urlencode

from django.urls import reverse
from django.utils import timezone
from django.utils.functional import cached_property

from clusters.models import School
from common import dates, school_days
from common.money import pounds
from common.wording import count
from ledger.allocation import allocate, place_of
from ledger.models import Recharge
from ledger.recharges.calculation import route_between
from meetings.terms import closures
from resources.prices import amount
from resources.staff.models import DAY, Absence, SharedPerson, SharingSchool, WeeklyTime

CLOSED_FOR_GOOD = "closed for good"
AWAY = "away"


@dataclass(frozen=True)
class Visit:
    """A weekly `time` on one `day`. `missed` says why a school doesn't get it, by the school's id."""

    shared: SharedPerson
    day: date
    time: WeeklyTime
    schools: list[SharingSchool]
    missed: dict[int, str]
    absence: Absence | None
    """That of the person, if they are away from all schools."""

    sequence = 0

    @property
    def uid(self):
        """By which calendars know it."""
        return f"shared-staff-{self.time.pk}-{self.day}"

    @property
    def starts_at(self):
        return datetime.combine(self.day, self.time.starts, dates.LONDON)

    @property
    def ends_at(self):
        return datetime.combine(self.day, self.time.ends, dates.LONDON)

    @cached_property
    def parts(self):
        """{school's id: (net, VAT) in pence}. Odd pennies take turns from week to week."""
        schools = {place_of(each.school): each.school_id for each in self.schools}
        net, vat = (
            allocate(pence, dict.fromkeys(schools, 1), self.day.toordinal() // 7)
            for pence in self.shared.cost_of(self.time.hours)
        )
        return {schools[place]: (net[place], vat[place]) for place in schools}

    @property
    def cover_url(self):
        """Where a school asks for cover, filled in for this time."""
        when = {"date": self.day, "start": dates.clock(self.time.starts), "end": dates.clock(self.time.ends)}
        page = reverse("resources:ask_cover", args=[self.shared.group.slug])
        return f"{page}?{urlencode({'work': self.shared.work, **when})}"

    def route_for(self, sharing):
        """By journal or by invoice, as the schools' councils are on its day."""
        return route_between(sharing.school, self.shared.employer, on=self.day)

    def why_not_for(self, schools):
        """Why none of `schools` gets it; empty if one does."""
        reasons = [self.missed.get(each.school_id, "") for each in schools]
        return reasons[0] if all(reasons) else ""

    @property
    def takes_place(self):
        """Whether a school that agreed to it gets it."""
        return any(each.counts_on(self.day) and self.takes_place_for(each) for each in self.schools)

    def takes_place_for(self, sharing):
        agreed_too_late = sharing.agreed_at and sharing.agreed_at >= self.ends_at
        return sharing.school_id not in self.missed and not sharing.has_left_by(self.day) and not agreed_too_late


@dataclass
class Total:
    """What several Visits come to for one school."""

    visits: int = 0
    hours: Decimal = field(default_factory=Decimal)
    net_pence: int = 0
    vat_pence: int = 0
    vat_to_pay_pence: int = 0
    """Leaves out visits that it pays for by journal."""
    first_day: date | None = None

    def add(self, visit, sharing):
        net, vat = visit.parts[sharing.school_id]
        self.visits += 1
        self.hours += visit.time.hours
        self.net_pence += net
        self.vat_pence += vat
        self.vat_to_pay_pence += vat if visit.route_for(sharing) == Recharge.Route.INVOICE else 0
        self.first_day = self.first_day or visit.day

    @property
    def in_hours(self):
        """ "4 times, 12 hours"."""
        return f"{count(self.visits, 'time')}, {amount(round(self.hours, 2), 'hour')}"

    def __str__(self):
        """ "4 times, £456.00 plus £91.20 VAT"."""
        times = count(self.visits, "time")
        if not self.net_pence:
            return times
        vat = f" plus {pounds(self.vat_to_pay_pence)} VAT" if self.vat_to_pay_pence else ""
        return f"{times}, {pounds(self.net_pence)}{vat}"


def visits(shared, first, last):
    """The Visits from the day `first` to `last`, in order, with those that don't take place. Three queries."""
    first, last = max(first, shared.starts_on), min(last, shared.last_day)
    times = shared.times
    schools = {time.place for time in times} | {each.school for those in times.values() for each in those}
    closed = closures.as_they_were(schools, first, last)
    for school, last_day in _last_days({*schools, shared.employer}):
        afterwards = dict.fromkeys(school_days.weekdays(max(first, last_day + DAY), last), CLOSED_FOR_GOOD)
        for each in closed if school == shared.employer_id else [school]:
            closed[each] = afterwards | closed[each]  # a holiday stays one
    absences = list(shared.absences.all())
    found = []
    for day in school_days.weekdays(first, last):
        away = {each.school_id: each for each in absences if each.is_on(day)}
        absence = away.get(shared.employer_id)
        for time, those in times.items():
            if time.is_on(day, since=shared.starts_on):
                missed = {}
                for school in {each.school_id for each in those}:
                    why = closed[time.place_id].get(day) or closed[school].get(day)
                    if why or absence or school in away:
                        missed[school] = why or AWAY
                found.append(Visit(shared, day, time, those, missed, absence))
    return found


def expected_at(school, days):
    """{SharedPerson who comes to `school`: {(day, weekly time, school's id)}} of the visits due on `days`."""
    return {
        shared: {
            (visit.day, visit.time, each.school_id)
            for visit in visits(shared, min(days), max(days))
            for each in visit.schools
            if visit.day in days and each.counts_on(visit.day) and each.school_id not in visit.missed
        }
        for shared in (SharedPerson.objects.coming_to(school).for_guard() if days else ())
    }


def _last_days(schools):
    """(id, its last day) of those of `schools` that are gone. No query while none has a day to close."""
    closing = [school.pk for school in schools if school.closes_on]
    return School.objects.gone().filter(pk__in=closing).values_list("pk", "closes_on")


def is_at_work(user, starts_at, ends_at):
    """Whether `user` is at a school that shares them at some time from `starts_at` to `ends_at`."""
    first, last = (dates.in_london(each).date() for each in (starts_at, ends_at))
    return any(
        visit.takes_place and visit.starts_at < ends_at and starts_at < visit.ends_at
        for shared in SharedPerson.objects.of_person(user).filter(starts_on__lte=last, ends_on__gt=first).for_guard()
        for visit in visits(shared, first, last)
    )


def coming_months(shared, sharing):
    """{first day of a month: Total} of what `sharing` gets from today on, if it agrees."""
    found = defaultdict(Total)
    for visit in _coming(shared, sharing):
        found[visit.day.replace(day=1)].add(visit, sharing)
    return dict(found)


def unknown_terms(shared, sharing):
    """A warning, in a list, if `sharing` may be charged for visits in holidays that we don't know of."""
    school, known = sharing.school, closures.terms_of([sharing.school])
    _, terms = known[school.authority_id]
    if school.is_partner and not shared.is_free:
        return [f"{school} has no term dates, so it’s charged for visits in the school holidays too."]
    if not terms and not shared.is_free:
        return ["We don’t have your term dates. Enter your holidays as closed days, or you’ll be charged for them."]
    return closures.beyond_terms([school], {visit.day for visit in _coming(shared, sharing)}, known)


def _coming(shared, sharing):
    ahead = visits(shared, timezone.localdate(), shared.last_day)
    ahead = [visit for visit in ahead if visit.ends_at > timezone.now()]
    return [visit for visit in ahead if sharing in visit.schools and visit.takes_place_for(sharing)]


def month_to_charge(shared):
    """{(SharingSchool, route): {weekly time: Total}} of what took place since the last recharges until the end of that
    month, and the day after it. The route changes within a month only with a school's council."""
    first = shared.charged_until
    after = dates.first_of_next_month(first)
    found = {}
    for visit in visits(shared, first, after - timedelta(days=1)):
        for each in visit.schools:
            if not each.is_employer and each.counts_on(visit.day) and visit.takes_place_for(each):
                found.setdefault((each, visit.route_for(each)), defaultdict(Total))[visit.time].add(visit, each)
    return found, after
