"""The forms of courses and sessions."""

import re
from datetime import datetime, timedelta
from itertools import chain

from crispy_forms.layout import Fieldset
from django import forms
from django.core.exceptions import ValidationError
from django.db.models import Q
from django.utils import timezone

from clusters.models import School
from common import dates
from common.editing import SharedForm
from common.facts import simple_fields
from common.forms import (
    DateField,
    FormLayout,
    IfAsked,
    LinesField,
    LinkField,
    PoundsField,
    ReasonField,
    TimeField,
    VatField,
)
from common.hours import HoursMixin, read_hours
from common.school_days import year_of
from common.validators import refuse_unlikely
from meetings.decisions.forms import DecisionField, ask_which_decision
from training.models import Course, Session

FIGURES = forms.NumberInput({"class": "govuk-input--width-4"})


def ask_which_priority(form):
    """Offer the shared priorities of the course's group, if it has any this school year or next, and the one that the
    course is for already."""
    course, priorities = form.instance, form.instance.group.priorities.in_order()
    priorities = priorities.filter(Q(year__gte=year_of()) | Q(pk=course.priority_id))
    form.fields["priority"].label_from_instance = _with_year
    form.fields["priority"].queryset, form.fields["priority"].empty_label = priorities, "None"
    if not priorities:
        del form.fields["priority"]


def _with_year(priority):
    return str(priority) if priority.year == year_of() else f"{priority} ({priority.school_year})"


class CourseForm(forms.ModelForm):
    """What a course is, for how many, until when, and what it is expected to cost."""

    net_pence = PoundsField(label="Expected price without VAT", called="the expected price")
    vat_pence = VatField()
    decision = DecisionField(help_text="If you share the cost, everyone who sees the invoice can read it")

    helper = FormLayout(
        "title",
        "provider",
        "description",
        IfAsked("decision"),
        IfAsked("priority"),
        "award",
        "renew_after_months",
        "pass_mark",
        Fieldset("Places", "places_per_school", "minimum", "maximum"),
        Fieldset("Dates", "decide_on", "free_until"),
        Fieldset("Cost", "net_pence", "vat_pence"),
    )

    class Meta:
        model = Course
        fields = [
            "decision",
            "priority",
            "title",
            "renew_after_months",
            "net_pence",
            "vat_pence",
            *simple_fields(Course),
        ]
        field_classes = {"decide_on": DateField, "free_until": DateField}
        widgets = {
            "description": forms.Textarea({"rows": 4}),
            **dict.fromkeys(["renew_after_months", "pass_mark", "places_per_school", "minimum", "maximum"], FIGURES),
        }

    def __init__(self, *args, decisions=(), **kwargs):
        super().__init__(*args, **kwargs)
        ask_which_decision(self, decisions)
        ask_which_priority(self)

    def clean_decide_on(self):
        """A day to come, unless it stays as it was."""
        day = self.cleaned_data["decide_on"]
        if day < timezone.localdate() and day != self.initial.get("decide_on"):
            raise ValidationError("The decision date must be today or in the future")
        return day

    def clean_free_until(self):
        """Not in a mistyped year: schools keep a day that they were promised, even once it's corrected."""
        day, course = self.cleaned_data["free_until"], self.instance
        if day == self.initial.get("free_until"):
            return day
        refuse_unlikely(day)
        if day < timezone.localdate() - dates.HALF_A_YEAR:
            raise ValidationError("Check the year: that day is long past")
        last = course.pk and course.sessions.order_by("ends_at").last()
        if last and day > timezone.localdate(last.ends_at) + dates.HALF_A_YEAR:
            raise ValidationError("Check the year: that day is long after the last session")
        return day


class ChangeCourseForm(SharedForm, CourseForm):
    """The same for a course that is there, with what someone else changed meanwhile."""

    def __init__(self, *args, may_see_meetings, **kwargs):
        super().__init__(*args, **kwargs)
        if not may_see_meetings:
            self.fields.pop("decision", None)  # it would quote the one that someone else chose


class SessionForm(HoursMixin, forms.ModelForm):
    """One time at which a course is given."""

    date = DateField(label="Date", help_text="For example, 14 1 2027", validators=[refuse_unlikely])
    start = TimeField(label="Start time", called="the start time", help_text="For example, 9am or 09:00")
    end = TimeField(label="End time", called="the end time", help_text="For example, 4pm or 16:00")
    further_days = LinesField(
        required=False,
        longest=60,
        most=20,
        help_text="If the session continues on other days, enter each on its own line. For example, 21 1 2027, or with "
        "other times 21 1 2027, 9am to 1pm. If one is somewhere else, say so under “Room or place”",
        widget=forms.Textarea({"rows": 3}),
    )
    field_order = ["date", "start", "end", "further_days"]

    class Meta:
        model = Session
        fields = ["host_school", "room", *simple_fields(Session), "capacity"]
        field_classes = {"join_link": LinkField}
        widgets = {"capacity": FIGURES}
        error_messages = {"capacity": {"required": "Enter how many people there is room for"}}

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        session, host_school = self.instance, self.fields["host_school"]
        hosts_now = Q(pk=session.host_school_id)  # it may have left the group
        hosts = School.objects.any_of(Q(pk__in=session.course.schools()), hosts_now)
        host_school.queryset = hosts.order_by("name", "urn")
        host_school.empty_label = "No host school"
        host_school.error_messages["invalid_choice"] = f"Choose a school that is in {session.course.for_whom}"
        if session.pk:
            starts_at, ends_at = map(dates.in_london, session.times[0])
            self.initial |= {"date": starts_at.date(), "start": starts_at.time(), "end": ends_at.time()}
            self.initial["further_days"] = [_line(*times) for times in session.times[1:]] or [
                dates.short_day(starts_at + timedelta(days=number))  # entered as one stretch of several days
                for number in range(1, (ends_at.date() - starts_at.date()).days + 1)
            ]

    def clean(self):
        cleaned = super().clean()
        day, start, end = (cleaned.get(name) for name in ("date", "start", "end"))
        if day and start and end:
            times = [_on(day, start, end), *cleaned.get("further_days", [])]
            moments = list(chain(*times))
            if moments[0] <= timezone.now() and moments[0] != self.instance.starts_at:
                self.add_error("date", "The session must start in the future")
            elif moments[1] <= moments[0]:
                self.add_error("end", "The session must end after it starts")
            elif moments != sorted(moments):
                self.add_error("further_days", "Enter the days in order, each with an end after its start")
            self.instance.starts_at, self.instance.ends_at = moments[0], moments[-1]
            self.instance.days = times if len(times) > 1 else []
        return cleaned

    def clean_further_days(self):
        """The start and end of each, at the hours of the first day unless its line says others."""
        start, end = (self.cleaned_data.get(name) for name in ("start", "end"))
        days = [_read(line, start, end) for line in self.cleaned_data["further_days"]] if start and end else []
        for starts_at, _ in days:
            refuse_unlikely(starts_at.date())
        return days


def _on(day, start, end):
    return [datetime.combine(day, start, dates.LONDON), datetime.combine(day, end, dates.LONDON)]


def _line(start, end):
    return f"{dates.short_day(start)}, {dates.clock(start)} to {dates.clock(end)}"


def _read(line, start, end):
    """The times of a day that is typed like "21 1 2027" or "21 1 2027, 9am to 1pm"."""
    day, _, hours = line.partition(",")
    try:
        if hours:
            typed_start, typed_end = re.split(" to |[-–]", hours)
            start, end = read_hours(typed_start, typed_end)
        return _on(dates.day_typed(day), start, end)
    except (ValueError, ValidationError) as unclear:
        raise ValidationError(f"Enter “{line}” like 21 1 2027, or like 21 1 2027, 9am to 1pm") from unclear


class ChangeSessionForm(SharedForm, SessionForm):
    """The same for a session that is there."""


class CancelForm(forms.Form):
    reason = ReasonField(
        label="Why are you cancelling it?",
        help_text="Everyone we tell will see this, and so will anyone who opens its page",
        missing="Enter a reason for cancelling",
    )
