"""The form of a group's payment terms."""

from django import forms
from django.utils import timezone

from common.editing import SharedForm
from common.forms import DateField, PoundsField
from ledger.models import PaymentTerms
from meetings.decisions.forms import DecisionField, ask_which_decision


class TermsForm(SharedForm, forms.ModelForm):
    small_up_to_pence = PoundsField(
        label="Settle small amounts with the next recharge, up to",
        called="the amount",
        at_most=10_000,
        help_text="In pounds. Enter 0 if each recharge is paid on its own",
    )
    decision = DecisionField(help_text="Needed if small amounts wait for the next recharge")
    closed_until = DateField(
        label="The books are closed up to",
        called="the day",
        required=False,
        help_text="Nothing can be posted on or before this day. Leave this empty while the year is open",
    )

    class Meta:
        model = PaymentTerms
        fields = ["days_to_pay", "remind_every", "small_up_to_pence", "decision", "pay_to", "closed_until"]
        labels = {"days_to_pay": "Days to pay", "remind_every": "Days between reminders"}
        help_texts = {"remind_every": "Enter 0 if the portal shouldn’t remind anyone automatically"}

    def __init__(self, *args, decisions, **kwargs):
        super().__init__(*args, **kwargs)
        ask_which_decision(self, decisions)

    def clean_small_up_to_pence(self):
        pence = self.cleaned_data["small_up_to_pence"]
        if pence and "decision" not in self.fields:
            raise forms.ValidationError("The schools must agree to this first. Record that in the minutes, or enter 0")
        return pence

    def clean_closed_until(self):
        day = self.cleaned_data["closed_until"]
        if day and day >= timezone.localdate():
            raise forms.ValidationError("Choose a date in the past")
        return day
