"""What a school adds to its answer."""

from django import forms

from common.editing import SharedForm
from common.forms import DateField
from meetings.answers.models import Answer


class SubstituteForm(SharedForm, forms.ModelForm):
    """Who comes instead."""

    class Meta:
        model = Answer
        fields = ["substitute"]


class AwayForm(forms.Form):
    """From when to when someone is away."""

    first = DateField(label="First day")
    last = DateField(label="Last day")

    def clean_last(self):
        first, last = self.cleaned_data.get("first"), self.cleaned_data["last"]
        if first and last < first:
            raise forms.ValidationError("The last day must be the same as or after the first day")
        return last
