"""Mark several recharges as paid."""

from django import forms
from django.utils import timezone

from common.forms import DateField
from ledger.models import Recharge


class PaidForm(forms.Form):
    """The ticked ones of `recharges`."""

    recharge = forms.ModelMultipleChoiceField(
        None,
        widget=forms.CheckboxSelectMultiple,
        error_messages={
            "required": "Tick what was paid",
            "invalid_choice": "One of these no longer needs paying. Check the list, then try again",
        },
    )
    reference = forms.CharField(
        label="Journal or bank reference",
        max_length=80,
        error_messages={"required": "Enter the journal or bank reference, so that the other side can find it"},
    )
    paid_on = DateField(label="Date of the payment", initial=timezone.localdate)

    def __init__(self, *args, recharges, **kwargs):
        super().__init__(*args, **kwargs)
        self.fields["recharge"].queryset = Recharge.objects.filter(pk__in=[recharge.pk for recharge in recharges])
