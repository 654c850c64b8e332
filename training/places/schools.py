"""The places of a course, school by school."""

from collections import Counter
from dataclasses import dataclass
from datetime import timedelta
from itertools import groupby

from clusters import members
from clusters.models import School, Succession
from clusters.permissions.roles import roles_for
from clusters.permissions.table import Role
from common import dates
from training.models import Session
from training.places.models import Place


@dataclass(frozen=True)
class SchoolRow:
    school: School
    places: list[Place]
    allowed: int = 0
    """How many more it can reserve. Only `own_schools` works that out."""

    @property
    def held(self):
        return sum(place.is_held for place in self.places)

    @property
    def in_short(self):
        """[(place, how many like it)]: those for which nobody is named yet are counted, session by session."""
        alike = {}
        for place in self.places:
            key = place.pk if place.who else (place.is_waiting, place.session_id, place.attendance)
            alike.setdefault(key, []).append(place)
        return [(places[0], len(places)) for places in alike.values()]

    @property
    def has_unnamed(self):
        """Whether it still has to say who goes."""
        return any(place.is_held and not place.is_named and not place.why_closed for place in self.places)


def count_by_school(places):
    """{school's id: how many of `places` count towards what each school can have}. An academy's include those of the
    school it was. `places` have their schools; it takes a query only if one of them closes."""
    schools = [place.school for place in places if place.school]
    own = Counter(school.pk for school in schools)
    links = Succession.objects.completed().filter(predecessor__in={school for school in schools if school.closes_on})
    numbers = own.copy()
    for former, academy in links.values_list("predecessor", "successor"):
        numbers[academy] += own[former]
    return numbers


def schools_of(places):
    """A row for each school that has some of the `places` of a course or is on the waiting list, by name."""
    by_school = groupby(places, key=lambda place: place.school)
    return [SchoolRow(school, list(theirs)) for school, theirs in by_school]


def own_schools(course, rows, user):
    """The same for the schools for which `user` reserves places, also if they have none yet: first their own, then
    those whose training they book. A school that has left keeps the places it holds, and gets no more. Needs
    `take_numbers_from`."""
    roles = roles_for(user, {Role.HELPER})
    budgets, helped = _in_groups_of(course, roles.budgets), _in_groups_of(course, roles.helped)
    own = [school for school in members.schools_of(user) if school.pk in budgets] if budgets else []
    own += School.objects.filter(pk__in=helped - budgets) if helped else []
    found = {row.school: row.places for row in rows}
    numbers = count_by_school(place for row in rows for place in row.places) if own else {}
    booked_for = roles.places_with("school", {Role.HEAD, Role.SBM, Role.HELPER})
    left = [
        SchoolRow(row.school, [place for place in row.places if place.is_held], allowed=0)
        for row in rows
        if row.school.pk in booked_for and row.school not in own and row.held
    ]
    return [SchoolRow(school, found.get(school, []), _allowed(course, numbers[school.pk])) for school in own] + left


def schools_that_send(user, course):
    """The ids of the schools for which `user` sits in one of the groups of `course`. Those for which they reserve count
    only if there is no other: an unnamed place there is the school's, and not their own."""
    roles = roles_for(user, {Role.HELPER})
    seats = _in_groups_of(course, roles.seats)
    return seats - _in_groups_of(course, roles.budgets) - _in_groups_of(course, roles.helped) or seats


def _in_groups_of(course, schools):
    """Those of `schools`, {group's id: ids of schools}, that are in a group of `course`."""
    return {*schools.get(group.pk, ()) for group in course.groups}


def school_that_sends(user, course):
    """Which of them pays for the place of `user`: the one for which they have asked already, or else that with the
    fewest places."""
    own = list(course.schools().filter(pk__in=schools_that_send(user, course)))
    if len(own) > 1:
        places = course.places.not_cancelled()
        asked = places.asked_for_themselves(user, own).values_list("school", flat=True).first()
        own.sort(key=lambda school: (school.pk != asked, places.of_school(school).count()))
    return own[0] if own else None


def _allowed(course, number):
    """How many more places a school that has `number` can reserve."""
    allowed = max(course.places_per_school - number, 0)
    if course.confirmed_at:
        allowed = max(allowed, course.left, 1)
    return 0 if course.have_all_begun else allowed


def times_taken(schools, schools_of, first, last):
    """[(school's id, start, end)] of the sessions from the day `first` to `last` that keep people from a meeting: those
    that `schools` host, confirmed or not, and those to which one of the people in `schools_of` ({person's id: schools})
    goes. Two queries."""
    start, end = dates.midnight(first), dates.midnight(last + timedelta(days=1))
    sessions = Session.objects.not_cancelled().filter(course__cancelled_at=None, starts_at__lt=end, ends_at__gt=start)
    columns = ["starts_at", "ends_at", "days"]
    hosted = sessions.filter(host_school__in=schools).only("host_school", *columns)
    places = Place.objects.held().filter(person__in=schools_of, session__in=sessions).select_related("session")
    places = places.only("person", *(f"session__{name}" for name in columns))
    taken = [(session, session.host_school_id) for session in hosted]
    taken += [(place.session, school.pk) for place in places for school in schools_of[place.person_id]]
    return [(school, *times) for session, school in taken for times in session.times if start <= times[0] < end]
