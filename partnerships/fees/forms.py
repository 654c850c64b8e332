"""Forms of the yearly fee: what members pay, and collecting it for a year."""

from django import forms

from common.editing import SharedForm
from common.forms import PoundsField
from meetings.decisions.forms import DecisionField, ask_which_decision
from partnerships.fees.models import MOST_PENCE, FeeScheme


class FeeSchemeForm(SharedForm, forms.ModelForm):
    """Rates in pounds; an empty box is nothing."""

    school_pence = PoundsField(label="For each school", required=False, at_most=MOST_PENCE)
    pupil_pence = PoundsField(
        label="And for each pupil on roll",
        required=False,
        at_most=MOST_PENCE,
        help_text="Taken from the school register. Leave this empty if every school pays the same",
    )
    partner_pence = PoundsField(
        label="For each organisation",
        required=False,
        at_most=MOST_PENCE,
        help_text="Those that haven’t signed up yet are left out, because nobody there can agree",
    )
    marks_optional = False

    class Meta:
        model = FeeScheme
        fields = ["school_pence", "pupil_pence", "partner_pence"]

    def clean(self):
        cleaned = super().clean()
        return cleaned | {name: cleaned[name] or 0 for name in self.Meta.fields if name in cleaned}


class CollectForm(forms.Form):
    """For which of the `years`, and who agreed it. `seen_pence` is the total on the page that was checked."""

    year = forms.TypedChoiceField(
        label="For which school year?",
        coerce=int,
        widget=forms.RadioSelect,
        error_messages={"invalid_choice": "The fee for that year has already been collected"},
    )
    decision = DecisionField(label="Which decision agreed it?", help_text="Every member sees it next to their share")
    seen_pence = forms.IntegerField(required=False, widget=forms.HiddenInput)

    def __init__(self, *args, years, decisions=(), **kwargs):
        super().__init__(*args, **kwargs)
        ask_which_decision(self, decisions)
        self.fields["year"].choices = years
