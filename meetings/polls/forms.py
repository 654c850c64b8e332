"""Suggest another date, and choose one."""

from datetime import datetime

from django import forms

from common import dates
from common.forms import DateField, ReasonField, TimeField


class SuggestForm(forms.Form):
    """When else a school could meet."""

    date = DateField(help_text="For example, 14 1 2027")
    start = TimeField(label="From", called="the start time", help_text="For example, 1:30pm")

    @property
    def starts_at(self):
        return datetime.combine(self.cleaned_data["date"], self.cleaned_data["start"], dates.LONDON)


class ReasonForm(forms.Form):
    """Why a date is chosen on which a school can't come."""

    reason = ReasonField(
        label="Why this date?",
        help_text="Everyone reads it in the invitation",
        missing="Enter a reason for choosing this date",
    )
