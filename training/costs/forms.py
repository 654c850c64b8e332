"""The provider's invoice for a course, and how it is split."""

from django import forms
from django.utils import timezone

from clusters.models import School
from common.forms import Choice, DateField, PoundsField, VatField
from common.validators import refuse_unlikely
from ledger.models import SharedInvoice
from ledger.shares.table import MOST_VAT, former_members
from training.costs.actions import ATTENDED, BOOKED

BY_ATTENDANCE = ATTENDED, Choice("By places attended", "Only people marked as having attended count")
SPLITS_OF_EVENT = [
    (
        BOOKED,
        Choice("By places booked", "Places that were cancelled, or given to someone else at the door, don’t count"),
    ),
    BY_ATTENDANCE,
]


class CostForm(forms.Form):
    net_pence = PoundsField(label="Cost without VAT", called="the cost", at_least=1)
    vat_pence = VatField()
    split = forms.ChoiceField(
        label="How is it split?",
        choices=[
            (BOOKED, Choice("By places booked", "Places cancelled too late count, unless another school took them")),
            BY_ATTENDANCE,
        ],
        initial=BOOKED,
        widget=forms.RadioSelect,
    )
    supplier = forms.CharField(
        label="Who is paid?",
        max_length=SharedInvoice._meta.get_field("supplier").max_length,
        help_text="For example, the speaker or the venue",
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
        payers = [*course.schools(), *former_members(course.group)]  # one may have paid before it became an academy
        self.fields["payer"].queryset = School.objects.filter(pk__in=[each.pk for each in payers])
        if hasattr(course, "event"):
            self.fields["split"].choices = SPLITS_OF_EVENT
            self.fields["invoiced_on"].label = "Date of the event"
        else:
            del self.fields["supplier"]  # a course names its provider
        begins_on = course.begins_at and timezone.localdate(course.begins_at)
        self.initial = {"net_pence": course.net_pence, "vat_pence": course.vat_pence, "invoiced_on": begins_on}

    def clean(self):
        cleaned = super().clean()
        if "net_pence" in cleaned and (cleaned.get("vat_pence") or 0) > cleaned["net_pence"] * MOST_VAT:
            self.add_error("vat_pence", "The VAT is more than a quarter of the cost. Check both amounts")
        return cleaned
