"""The form in which governors declare interests."""

import re

from django import forms
from django.core.exceptions import ValidationError

from common.forms import LinesField

HAS_YEAR = re.compile(r"\b(19|20)\d\d\b")


class InterestsForm(forms.Form):
    interests = LinesField(
        label="Your interests, one on each line",
        longest=300,
        most=30,
        widget=forms.Textarea({"rows": 5}),
        help_text="What it is, with whom and since when. For example: Director of Hartley Builders Ltd since 2019",
        error_messages={"required": "Enter your interests, or press “Nothing to declare”"},
    )

    def __init__(self, *args, are_kept, **kwargs):
        super().__init__(*args, **kwargs)
        self.are_kept = are_kept

    def clean_interests(self):
        lines = self.cleaned_data["interests"]
        for line in lines:
            if self.are_kept and not HAS_YEAR.search(line):
                raise ValidationError(f"Say since when, such as “since 2019”: {line}")
        return lines
