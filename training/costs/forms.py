"""The provider's invoice for a course, and how it is split."""

from django import forms
from django.utils import timezone

from common.forms import Choice, DateField, PoundsField, VatField
from common.validators import refuse_unlikely
from ledger.shares.table import MOST_VAT
from training.costs.actions import ATTENDED, BOOKED


class CostForm(forms.Form):
    net_pence = PoundsField(label="Cost without VAT", called="the cost", at_least=1)
    vat_pence = VatField()
    split = forms.ChoiceField(
        label="How is it split?",
        choices=[
            (BOOKED, Choice("By places booked", "Places cancelled too late count, unless another school took them")),
            (ATTENDED, Choice("By places attended", "Only people marked as having attended count")),
        ],
        initial=BOOKED,
        widget=forms.RadioSelect,
    )
    payer = forms.ModelChoiceField(
        None,
        label="Which school pays the provider?",
        empty_label="Choose a school",
        error_messages={"required": "Choose the school that pays the provider"},
    )
    invoiced_on = DateField(label="Date of the course", validators=[refuse_unlikely])
    invoice_reference = forms.CharField(label="Invoice number", required=False, max_length=80)

    def __init__(self, *args, course, **kwargs):
        super().__init__(*args, **kwargs)
        self.fields["payer"].queryset = course.schools()
        begins_on = course.begins_at and timezone.localdate(course.begins_at)
        self.initial = {"net_pence": course.net_pence, "vat_pence": course.vat_pence, "invoiced_on": begins_on}

    def clean(self):
        cleaned = super().clean()
        if "net_pence" in cleaned and (cleaned.get("vat_pence") or 0) > cleaned["net_pence"] * MOST_VAT:
            self.add_error("vat_pence", "The VAT is more than a quarter of the cost. Check both amounts")
        return cleaned
