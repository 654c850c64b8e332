"""The form by which someone says when they are away."""

from django import forms

from common.forms import DateField


class AwayForm(forms.Form):
    """From when to when someone is away."""

    first = DateField(label="First day")
    last = DateField(label="Last day")

    def clean_last(self):
        first, last = self.cleaned_data.get("first"), self.cleaned_data["last"]
        if first and last < first:
            raise forms.ValidationError("The last day must be the same as or after the first day")
        return last
