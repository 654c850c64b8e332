"""The form that books meetings by a pattern."""

import calendar
from datetime import timedelta

from crispy_forms.layout import Row
from django import forms
from django.utils import timezone

from common.facts import simple_fields
from common.forms import DateField, FormLayout, LinesField, LinkField, TimeField
from common.hours import HoursMixin
from meetings.models import AgendaItem, Meeting
from meetings.series.pattern import HALF_TERM, MONTH, WHICH, Pattern

TURNS, ONLINE = "turns", "online"
LONGEST = timedelta(days=731)


class SeriesForm(HoursMixin, forms.Form):
    """When, where and about what the meetings are. `schools` may host them."""

    helper = FormLayout(
        "title", "which", "weekday", "each", "until", Row("start", "end"), "host", *simple_fields(Meeting), "agenda"
    )
    title = forms.CharField(max_length=Meeting._meta.get_field("title").max_length)
    which = forms.TypedChoiceField(label="Which week?", coerce=int, choices=list(WHICH.items()), initial=2)
    weekday = forms.TypedChoiceField(
        label="Which day?",
        coerce=int,
        choices=list(enumerate(calendar.day_name))[:5],
        initial=1,
        widget=forms.RadioSelect,
    )
    each = forms.ChoiceField(
        label="How often?",
        choices=[(each, f"Each {each}") for each in (HALF_TERM, MONTH)],
        widget=forms.RadioSelect,
    )
    until = DateField(label="Until", called="the last day")
    start = TimeField(label="From", called="the start time")
    end = TimeField(label="To", called="the end time")
    host = forms.ChoiceField(label="Where?")
    agenda = LinesField(
        label="Agenda of every meeting",
        required=False,
        longest=AgendaItem._meta.get_field("text").max_length,
        most=40,
        widget=forms.Textarea({"rows": 3}),
        help_text="One item on each line. You can change it for each meeting later",
    )

    def __init__(self, *args, schools, **kwargs):
        super().__init__(*args, **kwargs)
        self.fields |= forms.fields_for_model(Meeting, simple_fields(Meeting), field_classes={"join_link": LinkField})
        self.schools = {str(school.pk): school for school in schools}
        hosts = [(str(school.pk), f"Always at {school.short_name}") for school in schools]
        turns = [(TURNS, "Schools take turns")] if hosts else []
        self.fields["host"].choices = [*turns, *hosts, (ONLINE, "Online")]

    def clean(self):
        """Refuse an end before the start, and meetings that are nowhere."""
        cleaned = super().clean()
        start, end = cleaned.get("start"), cleaned.get("end")
        if start and end and end <= start:
            self.add_error("end", "The end time must be after the start time")
        if cleaned.get("until") and cleaned["until"] > timezone.localdate() + LONGEST:
            self.add_error("until", "The last day must be within the next 2 years")
        if cleaned.get("host") == ONLINE and not cleaned.get("join_link"):
            self.add_error("join_link", "Enter the Teams or Zoom link")
        return cleaned

    @property
    def pattern(self):
        return Pattern(*(self.cleaned_data[name] for name in ("which", "weekday", "each")))
