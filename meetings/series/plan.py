"""The meetings that a series would be, before anyone is told."""

from datetime import date, datetime

from django.utils import timezone

from common import dates
from common.facts import simple_fields
from common.school_days import ONE_DAY
from meetings import clashes
from meetings.models import Meeting
from meetings.series.forms import TURNS
from meetings.terms import closures


class Plan:
    """The `meetings` of a valid SeriesForm, not saved yet; what to know of some of them, in `notes`; and in `left_out`
    a sentence about each date on which there is none."""

    def __init__(self, form, group, *, terms):
        self.typed, self.group = form.cleaned_data, group
        schools, first, last = list(form.schools.values()), timezone.localdate() + ONE_DAY, self.typed["until"]
        known = closures.terms_of(schools)
        self.closed = closures.by_school(schools, first, last, known=known)
        # Partners such as a college stay open in the holidays, but nobody would come.
        counted = [self.closed[school.pk] for school in schools if not school.is_partner] or list(self.closed.values())
        everywhere = {
            day: why for day, why in next(iter(counted), {}).items() if all(day in closed for closed in counted)
        }
        days, self.left_out = form.pattern.days(first, last, terms=terms, closed=everywhere)
        booked = set(Meeting.objects.of_group(group).open().values_list("starts_at", flat=True))
        taken = [day for day in days if self._at(day, "start") in booked]
        self.left_out += [f"{dates.near_day(day)}: the group already meets at that time" for day in taken]
        days = [day for day in days if day not in taken]
        self.hosted = Meeting.objects.of_group(group).not_cancelled().last_hosted()
        self.leave_on = dict(group.memberships.current().exclude(ends_on=None).values_list("school", "ends_on"))
        self.meetings = [self._meeting(day, self._host_on(day, form.schools)) for day in days]
        self.notes = [*closures.warnings(schools, day, closed=self.closed) for day in days]
        self.notes += closures.beyond_terms(schools, days, known)
        if days and not terms:
            self.notes.append("We don’t have the term dates, so some of these may be in the holidays. Please check.")
        if days:
            self.notes += clashes.about_the_time(self.meetings[0].starts_at)
        self.notes += clashes.of_series(self.meetings, schools)
        self.notes += [
            f"{meeting.host_school} {why} {dates.near_day(day)}."
            for day, meeting in zip(days, self.meetings, strict=True)
            if meeting.host_school and (why := self._why_gone(meeting.host_school, day))
        ]

    def _why_gone(self, school, day):
        if self.leave_on.get(school.pk, date.max) <= day:
            return "will have left the group by"
        return "is due to close before" if (school.closes_on or date.max) < day else ""

    def _host_on(self, day, schools):
        """Whose turn it is: of the schools that are open, haven't left and aren't due to close, the one that hosted
        longest ago or never. A partner hosts only where no school can."""
        if self.typed["host"] != TURNS:
            return schools.get(self.typed["host"])
        is_open = [school for school in schools.values() if day not in self.closed[school.pk]]
        gone = [each for each in is_open if self._why_gone(each, day)]
        host = min(is_open, key=lambda each: (each in gone, each.is_partner, self.hosted.get(each.pk, 0)))
        self.hosted[host.pk] = max(self.hosted.values(), default=0) + 1  # last in line
        return host

    def _at(self, day, field):
        return datetime.combine(day, self.typed[field], dates.LONDON)

    def _meeting(self, day, host):
        return Meeting(
            group=self.group,
            title=self.typed["title"],
            starts_at=self._at(day, "start"),
            ends_at=self._at(day, "end"),
            host_school=host,
            **{name: self.typed[name] for name in simple_fields(Meeting)},
        )
