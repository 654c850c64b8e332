"""The form by which a meeting is booked and moved."""

import calendar
from contextlib import suppress
from datetime import date, datetime, time, timedelta

from django import forms
from django.utils import timezone

from clusters.models import School
from common import dates
from common.editing import SharedForm
from common.facts import simple_fields
from common.forms import DateField, LinesField, LinkField, TimeField
from common.hours import HoursMixin
from common.school_days import ONE_DAY, weekdays
from documents.forms import SeveralFilesInput, UploadsField
from meetings.agenda.actions import PAPERS
from meetings.models import AgendaItem, Meeting
from meetings.series.forms import ONLINE

USUAL_TIMES = [(time(13, 30), time(15, 30)), (time(9), time(11)), (time(16), time(17))]
OTHER = "other"
# Nobody books so far ahead; whoever seems to has mistyped the year.
AHEAD = timedelta(days=5 * 365)
MUST_BE_AHEAD = "The meeting must start in the future"


class PickField(forms.TypedChoiceField):
    """One of the buttons that the page shows now, or anything else that `coerce` can read, such as a day of another
    month. `say` puts it into words."""

    widget = forms.RadioSelect

    def __init__(self, *, say, **kwargs):
        super().__init__(**kwargs)
        self.say = say

    def valid_value(self, value):
        return True

    def label_for(self, text):
        """ "Thursday 21 January" for "2027-01-21"."""
        try:
            return "Another" if text == OTHER else self.say(self.coerce(text))
        except ValueError:
            return text


class DaysField(forms.TypedMultipleChoiceField):
    """Days that are ticked, of whatever month."""

    def __init__(self, **kwargs):
        super().__init__(coerce=likely_day, empty_value=[], **kwargs)

    def valid_value(self, value):
        return True


def likely_day(text):
    if day := dates.day_in(text):
        return day
    raise ValueError(text)


def read_day(text):
    return text if text == OTHER else date.fromisoformat(text)


def read_times(text):
    """The start and the end that "13:30-15:30" says."""
    if text == OTHER:
        return text
    start, end = text.split("-")
    return time.fromisoformat(start), time.fromisoformat(end)


def times_as_text(times):
    return "-".join(f"{each:%H:%M}" for each in times)


def moments(day, times):
    """The two moments at which a meeting on `day` starts and ends."""
    return [datetime.combine(day, each, dates.LONDON) for each in times]


class GroupForm(forms.Form):
    """Which of the `groups` is to meet."""

    group = forms.ChoiceField(label="Who is it for?", error_messages={"required": "Choose a group"})

    def __init__(self, *args, groups, **kwargs):
        super().__init__(*args, **kwargs)
        self.fields["group"].choices = [("", "Choose a group"), *((group.slug, str(group)) for group in groups)]


class MeetingForm(HoursMixin, forms.ModelForm):
    """When, where and about what a meeting is. Its instance brings the group, whose `schools` may host it; the buttons
    begin with `usual_times`. `chosen_day` and `times` hold what is chosen, as far as it can be read."""

    day = PickField(label="Day", coerce=read_day, say=dates.near_day, error_messages={"required": "Choose a day"})
    date = DateField(label="Date", required=False, help_text="For example, 14 1 2027")
    time = PickField(
        label="Time",
        coerce=read_times,
        say=lambda times: " to ".join(map(dates.clock, times)),
        error_messages={"required": "Choose a time"},
    )
    start = TimeField(label="From", required=False, called="the start time")
    end = TimeField(label="Until", required=False, called="the end time")
    where = forms.ChoiceField(
        choices=[("school", "At a school"), ("online", "Online"), ("both", "Both")], widget=forms.RadioSelect
    )
    agenda = LinesField(
        required=False,
        longest=AgendaItem._meta.get_field("text").max_length,
        most=40,
        widget=forms.Textarea({"rows": 4}),
        help_text="One item on each line, with its minutes if you like: Training 10 min",
    )
    papers = UploadsField(
        label="Papers",
        required=False,
        widget=SeveralFilesInput({"hx-preserve": True}),
        help_text=f"Up to {UploadsField.MOST} files of 20 MB each. They go on the agenda under “{PAPERS}”",
    )

    field_order = ["day", "date", "time", "start", "end", "where", "host_school", "place", "join_link", "title"]
    """As on the page, so that errors are listed in that order."""

    class Meta:
        model = Meeting
        fields = ["title", "host_school", "place", *simple_fields(Meeting)]
        field_classes = {"join_link": LinkField}

    def __init__(self, *args, schools, usual_times=(), **kwargs):
        super().__init__(*args, **kwargs)
        meeting, times = self.instance, [*usual_times, *USUAL_TIMES]
        self.chosen_day = None
        if meeting.starts_at:
            starts_at, ends_at = dates.in_london(meeting.starts_at), dates.in_london(meeting.ends_at)
            self.chosen_day, self.initial["day"] = starts_at.date(), starts_at.date().isoformat()
            times.insert(0, (starts_at.time(), ends_at.time()))
        self.times, self.initial["time"] = times[0], times_as_text(times[0])
        words = {times_as_text(each): self.fields["time"].say(each) for each in times}
        self.fields["time"].choices = [*words.items(), (OTHER, "Another time")]
        self.initial["where"] = ("both" if meeting.where else "online") if meeting.join_link else "school"
        if meeting.host_school and meeting.host_school not in schools:  # it has left the group, or closed
            self.initial["place"] = meeting.where_with_postcode
        host = self.fields["host_school"]
        host.queryset = School.objects.filter(pk__in=[school.pk for school in schools])
        host.choices = [("", "Somewhere else"), *((school.pk, school.short_name) for school in schools)]
        host.error_messages["invalid_choice"] = f"Choose a school that is in {meeting.group}"
        for name in ("date", "start", "end", "host_school", "place", "join_link"):
            self.fields[name].marks_optional = False
        self.fields["place"].error_messages["required"] = "Choose a host school, or enter the place"
        self.fields["join_link"].error_messages["required"] = "Enter the Teams or Zoom link"

    @property
    def further_facts(self):
        """The fields that Meeting.FACTS adds by itself."""
        return [self[name] for name in simple_fields(Meeting) if name != "join_link"]

    def for_a_series(self):
        """{field of SeriesForm: text} of what was typed, right or wrong. Not the suggested host: schools take turns."""
        typed = {name: self[name].data for name in ("title", "agenda", "start", "end", *simple_fields(Meeting))}
        if self["time"].data != OTHER:
            with suppress(ValueError):
                typed["start"], typed["end"] = map(dates.clock, read_times(self["time"].data or ""))
        if self["where"].data == "online":
            typed["host"] = ONLINE
        elif "host_school" in self.changed_data:
            typed["host"] = self["host_school"].data
        if self["where"].data == "school":
            del typed["join_link"]
        self.is_valid()  # reads the chosen day, even if there are mistakes
        if self.chosen_day and self.chosen_day.weekday() < calendar.SATURDAY:
            typed["weekday"] = str(self.chosen_day.weekday())
        return {name: text for name, text in typed.items() if text}

    def clean(self):
        cleaned = super().clean()
        self._drop_what_is_hidden(cleaned)
        self.chosen_day, self.times = cleaned.get("day"), cleaned.get("time")
        if self.chosen_day == OTHER:
            self.chosen_day = self._typed("date")
        self._refuse_impossible_day(cleaned)
        if self.times == OTHER:
            start, end = self._typed("start"), self._typed("end")
            self.times = None if start is None or end is None else (start, end)
        if self.chosen_day and self.times:
            self.instance.starts_at, self.instance.ends_at = moments(self.chosen_day, self.times)
            self._refuse_impossible_times(cleaned)
        if cleaned.get("where") in ("school", "both") and not (cleaned.get("host_school") or cleaned.get("place")):
            self._typed("place")
        if cleaned.get("where") in ("online", "both"):
            self._typed("join_link")
        return cleaned

    def _drop_what_is_hidden(self, cleaned):
        """Forget what was typed into fields that the page no longer shows."""
        hidden = {"online": ["host_school", "place"], "school": ["join_link"]}.get(cleaned.get("where"), [])
        hidden += ["date"] if cleaned.get("day") != OTHER else []
        hidden += ["start", "end"] if cleaned.get("time") != OTHER else []
        for name in hidden:
            self.errors.pop(name, None)
            cleaned[name] = self.fields[name].clean(None)

    def _typed(self, name):
        """What was typed into a field that is needed only now; None if it is missing or can't be read."""
        typed = self.cleaned_data.get(name)
        if typed in (None, "") and name not in self.errors:
            self.add_error(name, self.fields[name].error_messages["required"])
        return typed

    def _refuse_impossible_day(self, cleaned):
        day, today = self.chosen_day, timezone.localdate()
        if day and not today <= day <= today + AHEAD:
            said = MUST_BE_AHEAD if day < today else "The date must be within the next 5 years. Check the year"
            self.add_error("date" if cleaned["day"] == OTHER else "day", said)
            self.chosen_day = None

    def _refuse_impossible_times(self, cleaned):
        meeting = self.instance
        if meeting.ends_at <= meeting.starts_at:
            self.add_error("end", "The end time must be after the start time")
        elif not all(dates.instants(self.chosen_day, each) for each in self.times):
            self.add_error("start", "The clocks go forward that night. Enter times before 1am or from 2am")
        elif meeting.has_begun:
            self.add_error("start" if cleaned["time"] == OTHER else "time", MUST_BE_AHEAD)


class SeveralDaysForm(MeetingForm):
    """The same for a meeting whose schools are asked which of several `days` suit them, and answer within a week if
    nobody says otherwise."""

    days = DaysField(required=False)
    answer_by = forms.DateField(required=False)

    def __init__(self, *args, in_a_week, **kwargs):
        super().__init__(*args, **kwargs)
        self.in_a_week, self.chosen_days = in_a_week, []
        self.fields["day"].required = False

    def clean(self):
        """Each day must be possible, as the one day of a meeting must be."""
        self.chosen_days = sorted(set(self.cleaned_data.get("days") or []))
        for day in self.chosen_days or [None]:
            self.cleaned_data["day"] = day
            super().clean()
            if self.errors:
                return self.cleaned_data
        if len(self.chosen_days) < 2:
            self.add_error("day", "Choose at least 2 days")
        return self.cleaned_data

    def last_to_answer(self, first):
        """The last day on which schools can answer, where `first` is the first date: a weekday before it."""
        typed = self.cleaned_data.get("answer_by") if self.is_bound else None
        return _before(first, typed or self.in_a_week)

    def usual_last_to_answer(self, first):
        """The same if nobody chooses. The page sends it as empty, so that it follows the dates that are ticked."""
        return _before(first, self.in_a_week)


def _before(first, day):
    """`day`, or the weekday before `first` if that is earlier."""
    eve = first - ONE_DAY
    return min(day, max(weekdays(timezone.localdate(), eve), default=eve))


class MoveForm(SharedForm, MeetingForm):
    """The same for a meeting that is in the diary, with what someone else changed meanwhile. Papers and views may hang
    on its agenda by now, so each item is changed by itself (meetings/agenda)."""

    agenda = papers = None
