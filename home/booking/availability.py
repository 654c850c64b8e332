"""Which schools are free on which day, as far as they have told the portal."""

from collections import defaultdict
from datetime import datetime, time, timedelta
from itertools import islice, pairwise

from django.utils import timezone
from django.utils.functional import cached_property

from common import dates
from common.school_days import weekdays
from meetings import clashes
from meetings.terms import closures
from training.places.schools import times_taken as trainings_of

AHEAD = timedelta(days=100)
"""So far beyond the days that are asked for, another day is looked for: beyond the summer holidays."""
NOTICE = 5
"""School days until the first day that is proposed."""
CHOICE_OF_DAYS = 10
NEARBY = timedelta(days=7)


class Availability:
    """When the schools that are `invited` are free for `meeting`, from the month of `first` until a while after `last`.
    A school isn't while it hosts training, or whoever would come for it has another meeting or training, nor on a day
    on which it is closed. Five queries."""

    def __init__(self, meeting, invited, first, last):
        schools = list(invited.posts)
        # The month's first week may begin before it.
        first, last = first.replace(day=1) - timedelta(days=6), last + AHEAD
        self.meeting, self.invited, self.schools, self.first, self.last = meeting, invited, schools, first, last
        self._terms = closures.terms_of(schools)
        self.closed = closures.around(schools, first, last, known=self._terms)

    @cached_property
    def _taken(self):
        """{day: [(school's id, start, end, what it has on)]}."""
        meetings = clashes.times_taken(self.meeting, self.schools, self.first, self.last)
        trainings = trainings_of(self.schools, self.invited.schools_of, self.first, self.last)
        by_day = defaultdict(list)
        for what, taken in [("Another meeting", meetings), ("Training", trainings)]:
            for school, starts_at, ends_at in taken:
                by_day[dates.in_london(starts_at).date()].append((school, starts_at, ends_at, what))
        return by_day

    def lacks_term_dates(self, days):
        """Whether the council of any school hasn't entered its term dates for one of `days`."""
        authorities = {school.authority_id for school in self.schools if not school.is_partner}
        return any(closures.unknown_days(days, self._terms[authority][1]) for authority in authorities)

    def free_on(self, day, times=None):
        """The schools that are free on `day`: between the two `times`, or all day."""
        busy = {school for school, *_ in self._taken_on(day, times)}
        return [school for school in self.schools if school.pk not in busy and day not in self.closed[school.pk]]

    def closed_on(self, day):
        return [school for school in self.schools if day in self.closed[school.pk]]

    def busy_on(self, day, times=None):
        """{school's id: why it isn't free then, "Training, 1pm"}, but for days on which it is closed."""
        taken = self._taken_on(day, times)
        return {school: f"{what}, {dates.clock(starts_at)}" for school, starts_at, _, what in taken}

    def _taken_on(self, day, times):
        start, end = (datetime.combine(day, each, dates.LONDON) for each in times or (time.min, time.max))
        return [each for each in self._taken[day] if each[1] < end and start < each[2]]

    def is_school_day(self, day, among=()):
        """Whether any school is open. `among` limits which are checked. A college or another partner counts only
        where there is no school."""
        members = among or self.schools
        schools = [school for school in members if not school.is_partner] or members
        return any(day not in self.closed[school.pk] for school in schools)

    def best_day(self, times, soonest=None, *, booked_on):
        """A day to begin with: of the next school days, a school week ahead or from `soonest` on, the first on which
        most schools are free. Nobody wants to meet on the first day after holidays. Days near those that the
        group is `booked_on` already are avoided if possible."""
        today = timezone.localdate()
        pairs = pairwise(weekdays(today - timedelta(days=3), self.last))
        days = [(before, day) for before, day in pairs if day > today and self.is_school_day(day)]
        days = [pair for pair in days if pair[1] >= soonest] if soonest else days[NOTICE - 1 :]
        suitable = (day for before, day in days if self.is_school_day(before) and self.free_on(day, times))
        otherwise = next(weekdays(soonest or today + timedelta(days=7), self.last))
        choice = list(islice(suitable, 2 * CHOICE_OF_DAYS))
        choice = [day for day in choice if not is_near(day, booked_on)] or choice
        return max(choice[:CHOICE_OF_DAYS], key=lambda day: len(self.free_on(day, times)), default=otherwise)

    def day_for_all(self, day, times):
        """The nearest other day on which all schools are free; None if there is none."""
        days = weekdays(max(self.first, timezone.localdate() + timedelta(days=1)), self.last)
        suitable = [each for each in days if len(self.free_on(each, times)) == len(self.schools)]
        return min(suitable, key=lambda each: abs(each - day), default=None)


def is_near(day, days):
    """Whether `day` is within a week of one of `days`."""
    return any(abs(each - day) <= NEARBY for each in days)
