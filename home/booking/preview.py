"""What the booking page says before anyone is told: who is invited, who is free, and what to think of."""

import itertools
from dataclasses import dataclass
from datetime import date, timedelta

from django.utils import timezone
from django.utils.functional import cached_property

from accounts.models import User
from clusters import members
from clusters.models import School
from clusters.schools.models import in_number
from common.school_days import ONE_DAY, weekdays
from common.templatetags.kit import MOST_MARKS
from common.wording import count, listed
from home.booking.availability import Availability, is_near
from home.booking.forms import OTHER, moments
from meetings import actions, clashes
from meetings.calendars import busy, month
from meetings.invited import invited_to
from meetings.models import Meeting

MORE_DAYS = timedelta(days=14)
"""So much longer than usual schools may take to answer."""
ENDS_TOO_EARLY = "Check the times: the meeting must end after it starts."
NO_TERM_DATES = "We don’t have the term dates for then. Check that the schools are open."
NO_DAY_TO_ANSWER = (
    "The schools are closed on every day on which they can answer. Give them longer, or offer later dates."
)


@dataclass(frozen=True)
class Guest:
    """A school that is invited, with those of its people who joined."""

    school: School
    people: list[User]
    why_nobody: str
    is_host: bool
    why_away: str
    """ "Training, 1pm", "Closed" or nothing."""


@dataclass(frozen=True)
class Day:
    """`number` counts those that can still be picked."""

    on: date
    number: int | None
    is_chosen: bool
    why_closed: str
    mostly_closed: int
    """How many schools are closed, if that is most of them."""
    free: int
    times: list
    """When the meeting would start and end on this day; empty without its times."""

    @property
    def month(self):
        """ "January"."""
        return f"{self.on:%B}"


class Preview:
    """The meeting that the valid fields of `form` make for `schools`, and the month from which its day is picked.
    `before`: the meeting as it is, where one is moved. `booked`: the group's other meetings. Nothing is looked up
    before the page shows it."""

    is_several = False

    def __init__(self, form, schools, *, before=None, booked=(), by):
        self.form, self.schools, self.before, self.booked, self.by = form, schools, before, booked, by
        self.is_large = len(self.schools) > MOST_MARKS
        self._shown = month.first_of(form.data.get("month"))

    @cached_property
    def invited(self):
        return invited_to(self.form.instance, self.schools)

    @cached_property
    def _availability(self):
        days = [day for day in (self._shown, *self._asked_for) if day] or [timezone.localdate()]
        return Availability(self.form.instance, self.invited, min(days), max(days))

    @property
    def _asked_for(self):
        """The days that the form says."""
        return [self.form.chosen_day]

    # --- the choice --------------------------------------------------------------------------------

    @cached_property
    def day(self):
        """The chosen day; on a new form the one that suits best."""
        if self.form.is_bound or self.form.chosen_day:
            return self.form.chosen_day
        return self._best_day()

    def _best_day(self, soonest=None):
        return self._availability.best_day(self.form.times, soonest, booked_on=self._booked_days.values())

    @cached_property
    def _booked_days(self):
        """{meeting: its day} of the group's meetings to come, the next one first."""
        ahead = sorted((each for each in self.booked if not each.has_begun), key=lambda each: each.starts_at)
        return {each: timezone.localdate(each.starts_at) for each in ahead}

    @property
    def days(self):
        """The days that are chosen."""
        return [self.day] if self.day else []

    @cached_property
    def month(self):
        first = self._shown or (self.day or timezone.localdate()).replace(day=1)
        return month.month_of(first, meetings=Meeting.objects.none(), closed=self._availability.closed)

    @cached_property
    def weeks(self):
        """(band, [Day]) of each week of the month: one of the two is empty."""
        numbers, today, is_typed = itertools.count(), timezone.localdate(), self.form["day"].value() == OTHER
        return [
            (
                week.band,
                [
                    Day(
                        day.on,
                        next(numbers) if day.on >= today else None,
                        day.on in self.days and not is_typed,
                        day.why_closed,
                        len(day.closed) if len(day.closed) > len(self.schools) / 2 else 0,
                        len(self._availability.free_on(day.on, self.form.times)),
                        moments(day.on, self.form.times or []),
                    )
                    for day in week.days
                ],
            )
            for week in self.month.weeks
        ]

    @property
    def _open_days(self):
        """The Days of the month that aren't past, and on which some school is open."""
        return [day for _, days in self.weeks for day in days if day.number is not None and not day.why_closed]

    @property
    def busy(self):
        """Where the page asks on which of the days its reader is busy."""
        return busy.address([day.times for day in self._open_days if day.times])

    @cached_property
    def lacks_term_dates(self):
        """Whether nobody can say if a chosen day is in the holidays."""
        return self._availability.lacks_term_dates(self.days)

    @property
    def month_lacks_term_dates(self):
        """Whether term dates are missing for any open day of the month."""
        return self._availability.lacks_term_dates([day.on for day in self._open_days])

    @property
    def has_earlier_months(self):
        return self.month.first > timezone.localdate()

    @property
    def days_elsewhere(self):
        """The chosen days that are in none of the weeks that show."""
        shown = [day.on for _, days in self.weeks for day in days]
        return [day for day in self.days if day not in shown and self.form["day"].value() != OTHER]

    # --- what comes of it --------------------------------------------------------------------------

    @cached_property
    def meeting(self):
        """As it would be."""
        meeting = self.form.instance
        if self.is_timed:
            meeting.starts_at, meeting.ends_at = moments(self.day, self.form.times)
        return meeting

    @property
    def is_timed(self):
        return bool(self.day and self.form.times)

    @property
    def _ends_too_early(self):
        return self.is_timed and self.meeting.ends_at <= self.meeting.starts_at

    @cached_property
    def warnings(self):
        if self._ends_too_early:
            return [ENDS_TOO_EARLY]
        if not self.is_timed:
            return self._about_term_dates
        said = clashes.warnings(self.meeting, self.invited, by=self.by, closed=self._availability.closed)
        return said + self._about_term_dates

    @cached_property
    def meetings_nearby(self):
        """The group's meetings to come within a week of a chosen day: a colleague may have booked this one already."""
        return [meeting for meeting, day in self._booked_days.items() if is_near(day, self.days)]

    @property
    def _about_term_dates(self):
        return [NO_TERM_DATES] if self.lacks_term_dates else []

    @cached_property
    def free(self):
        """The schools that are free then."""
        return self._availability.free_on(self.day, self.form.times) if self.day else self.schools

    @cached_property
    def who_is_closed(self):
        """ "6 schools closed: INSET"; empty if all are open on the chosen days."""
        closed = [why for why in self._availability.closed.values() if any(day in why for day in self.days)]
        reasons = list(dict.fromkeys(why[day] for why in closed for day in self.days if day in why))
        return f"{count(len(closed), 'school')} closed: {listed(reasons[:2])}" if closed else ""

    @property
    def caution(self):
        """What to think of most, in a few words for beside the button: the warnings may be out of sight."""
        if self._ends_too_early:
            return "Check the times"
        if self.who_is_closed:
            return self.who_is_closed
        if self.is_timed and not self.is_several and self.schools and not self.free:
            return "No school is free"
        if self.lacks_term_dates:
            return "Check it’s term time"
        if self.warnings:
            return "Read the warning"
        return "Close to another meeting" if self.meetings_nearby else ""

    @property
    def time_and_place(self):
        """ "1:30pm to 3pm, Brook Lane", or only the time while there is no place."""
        if self.is_several or not self.is_timed:
            return ""
        return self.meeting.in_short if self.meeting.where_or_online else self.meeting.hours

    @cached_property
    def day_for_all(self):
        """Another day, on which all schools are free; None if they are, or if there is none."""
        if self.day and len(self.free) < len(self.schools):
            return self._availability.day_for_all(self.day, self.form.times)
        return None

    @cached_property
    def guests(self):
        """A Guest for each school, by name."""
        joined, host = {user.pk for user in self.invited.people}, self.meeting.host_school_id
        return [
            Guest(
                school,
                list(dict.fromkeys(post.user for post in posts if post.accepted_at and post.user_id in joined)),
                members.why_nobody(posts),
                school.pk == host,
                self._why_away(school),
            )
            for school, posts in self.invited.posts.items()
        ]

    def _why_away(self, school):
        if school in self.free:
            return ""
        busy = self._availability.busy_on(self.day, self.form.times)
        return "Closed" if self.day in self._availability.closed[school.pk] else busy[school.pk]

    @cached_property
    def away(self):
        return [guest for guest in self.guests if guest.why_away]

    @cached_property
    def changes(self):
        """What differs from the meeting as it is: {name: Change}."""
        if not self.before or not self.form.is_bound:
            return {}
        return actions.differences(self.before, self.meeting)

    @property
    def asks_again(self):
        return bool(self.changes) and actions.asks_again(self.before, self.meeting)

    @cached_property
    def counted_in(self):
        """The school that is coming because its own person chooses when to meet; None if there is none."""
        own = actions.school_still_coming(self.before, self.meeting, by=self.by)
        return next((school for school in self.schools if school.pk == own), None)

    @property
    def button(self):
        """Named for what pressing it does."""
        people = len(self.invited.people)
        if not self.before:
            return f"Send {count(people, 'invitation')}"
        return f"{'Move' if 'when' in self.changes else 'Change'} it and tell {count(people, 'person', 'people')}"


class PreviewOfSeveral(Preview):
    """The same where the schools are asked which of several days suit them."""

    is_several = True

    @property
    def _asked_for(self):
        return [timezone.localdate(), *self.form.chosen_days]  # schools answer from today on

    @cached_property
    def day(self):
        """The first of them."""
        return min(self.days, default=None)

    @cached_property
    def days(self):
        """Those that are ticked; at first the one that suits best, once schools have had a week to answer."""
        chosen, in_a_week = self.form.chosen_days, self.form.in_a_week
        is_new = not self.form.is_bound or self.form.data.get("step") == "several"
        if is_new and (not chosen or self._is_early_suggestion(chosen[0])):
            return [self._best_day(soonest=in_a_week + ONE_DAY)]
        return chosen

    def _is_early_suggestion(self, day):
        """Whether the form for one day suggested `day`, and it leaves schools less than a week to answer."""
        return day == self.form.in_a_week or (day < self.form.in_a_week and day == self._best_day())

    @property
    def warnings(self):
        """None about clashes: beside each day stands how many schools are free."""
        if self._ends_too_early:
            return [ENDS_TOO_EARLY]
        days = weekdays(timezone.localdate(), self.answer_by) if self.day else ()
        if not self._availability.schools:
            return ["This group has no schools yet, so nobody can answer. Add schools first."]
        signed_up = [guest.school for guest in self.guests if guest.people]
        if self.day and not any(self._availability.is_school_day(day, among=signed_up) for day in days):
            return [NO_DAY_TO_ANSWER, *self._about_term_dates]
        return self._about_term_dates

    @property
    def cannot_answer(self):
        """ "Moss Bank and Whinfield", where nobody would get the question; only their number if they are many."""
        schools = [guest.school for guest in self.guests if not guest.people]
        if len(schools) > MOST_MARKS:
            return in_number(schools)
        return listed([school.short_name for school in schools]) if schools else ""

    @property
    def dates(self):
        """(day, how many schools are free then) of each."""
        return [(day, len(self._availability.free_on(day, self.form.times))) for day in self.days]

    @property
    def answer_by(self):
        return self.form.last_to_answer(self.day) if self.day else None

    @cached_property
    def usual_answer_by(self):
        return self.form.usual_last_to_answer(self.day)

    @property
    def last_days(self):
        """The days on which answering can end, each with the schools that are closed then."""
        if not self.day:
            return []
        possible = weekdays(timezone.localdate(), min(self.day - ONE_DAY, self.form.in_a_week + MORE_DAYS))
        return [(day, self._availability.closed_on(day)) for day in sorted({self.answer_by, *possible})]

    @property
    def button(self):
        return f"Ask {in_number(self.schools)}"
