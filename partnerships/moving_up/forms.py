"""Which schools pupils move between, and what is done."""

from django import forms
from django.core.exceptions import ValidationError

from clusters.models import School
from partnerships.moving_up.models import Tick


class MoveForm(forms.Form):
    """From which school to which, one of them `own`."""

    school = forms.ModelChoiceField(School.objects.none(), label="From which school?", empty_label="Choose a school")
    next_school = forms.ModelChoiceField(School.objects.none(), label="To which school?", empty_label="Choose a school")

    def __init__(self, *args, schools, own, **kwargs):
        super().__init__(*args, **kwargs)
        self.own = own
        for field in self.fields.values():
            field.queryset = School.objects.filter(pk__in=[school.pk for school in schools])

    def clean(self):
        cleaned = super().clean()
        if not self.errors and not {cleaned["school"], cleaned["next_school"]} & set(self.own):
            raise ValidationError("One of the two must be your own school.")
        return cleaned


class TickForm(forms.Form):
    steps = forms.ModelMultipleChoiceField(
        Tick.objects.none(), label="What has your school done?", required=False, widget=forms.CheckboxSelectMultiple
    )
    seen = forms.CharField(required=False, widget=forms.HiddenInput)
    marks_optional = False

    def __init__(self, *args, move, **kwargs):
        super().__init__(*args, **kwargs)
        self.fields["steps"].queryset = move.ticks.all()
        self.initial["seen"] = " ".join(str(step.pk) for step in self.initial["steps"])

    @property
    def changed(self):
        """{a step's id: whether it's ticked} of those that were changed on this page, whatever colleagues did since."""
        seen, chosen = self.cleaned_data["seen"].split(), self.cleaned_data["steps"]
        steps = {step.pk: step in chosen for step in self.fields["steps"].queryset}
        return {step: is_ticked for step, is_ticked in steps.items() if is_ticked != (str(step) in seen)}
