"""Who does an action, and why nobody needs to."""

from django import forms

from common.forms import ReasonField


class OwnerForm(forms.Form):
    owner = forms.ModelChoiceField(None, label="Who does it?", empty_label=None)

    def __init__(self, *args, people, **kwargs):
        super().__init__(*args, **kwargs)
        self.fields["owner"].queryset = people
        if self.initial.get("owner") not in [person.pk for person in people]:  # they have left
            self.fields["owner"].empty_label = "Choose someone"


class DropForm(forms.Form):
    reason = ReasonField(
        label="Why is it no longer needed?",
        help_text="Everyone who can see the meeting reads this",
        missing="Say why it is no longer needed",
    )
