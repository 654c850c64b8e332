"""Enter money in a fund."""

from django import forms

from common.forms import PoundsField


class EntryForm(forms.Form):
    way = forms.ChoiceField(
        label="Money in or out?",
        choices=[("in", "Into the fund"), ("out", "Out of the fund")],
        widget=forms.RadioSelect,
        initial="in",
        error_messages={"required": "Choose whether it came in or went out"},
    )
    amount = PoundsField(label="Amount", at_least=1)
    text = forms.CharField(
        label="What is it?",
        max_length=150,
        help_text="For example, opening balance on 1 September",
        error_messages={"required": "Enter what it is"},
    )

    @property
    def pence(self):
        """Negative if it went out."""
        amount = self.cleaned_data["amount"]
        return amount if self.cleaned_data["way"] == "in" else -amount
