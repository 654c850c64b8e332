"""The forms of contracts."""

from crispy_forms.layout import Fieldset
from django import forms
from django.db.models import Q
from django.utils import timezone

from clusters import members
from clusters.models import School
from common import dates
from common.editing import SharedForm
from common.forms import DateField, FormLayout, PoundsField
from resources.contracts.models import DAY
from resources.forms import ask_which_school
from resources.models import Contract, ContractMember


class YearlyPriceField(PoundsField):
    """Up to a million pounds a year."""

    def __init__(self, **kwargs):
        super().__init__(at_most=100_000_000, **kwargs)


class ContractForm(forms.ModelForm):
    """What a group has agreed with a supplier."""

    last_day = DateField(label="Last day", help_text="The last day of the contract")
    alone_pence = YearlyPriceField(
        label="Price for one school alone, a year",
        called="the price alone",
        help_text="What a school would pay without the group. Each school can give its own when it joins",
    )
    together_pence = YearlyPriceField(
        label="Price for each school together, a year",
        called="the price together",
        help_text="What a school pays in this contract, without VAT",
    )

    class Meta:
        model = Contract
        fields = ["title", "supplier", "starts_on", "notice_on", "renews_on", "alone_pence", "together_pence"]
        fields += ["vat_percent", "payer", "reference", "signed_by", "note"]
        field_classes = dict.fromkeys(["starts_on", "notice_on", "renews_on"], DateField)
        widgets = {"note": forms.Textarea({"rows": 3})}

    helper = FormLayout(
        "title",
        "supplier",
        Fieldset("Dates", "starts_on", "last_day", "notice_on", "renews_on"),
        Fieldset("Price", "alone_pence", "together_pence", "vat_percent", "payer"),
    )

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        in_group = Q(pk__in=members.member_schools(self.instance.group))
        pays_now = Q(pk=self.instance.payer_id)  # it may have left the group
        self.fields["payer"].queryset = School.objects.any_of(in_group, pays_now).order_by("name", "urn")
        self.fields["payer"].empty_label = "Each school pays the supplier itself"
        self.initial["last_day"] = self.instance.ends_on and self.instance.last_day

    def clean(self):
        cleaned = super().clean()
        if cleaned.get("last_day"):
            self.instance.ends_on = cleaned["last_day"] + DAY
        return cleaned

    def year_warnings(self):
        """Warnings about a new day to give notice or to renew whose reminders would never come, or far too late."""
        said = []
        for name in "notice_on", "renews_on":
            day = name in self.changed_data and self.cleaned_data[name]
            if day and day < timezone.localdate():
                said.append(f"{dates.day(day)} has passed, so nobody is reminded of it. Is the year right?")
            elif day and day > self.instance.ends_on + dates.HALF_A_YEAR:
                said.append(f"{dates.day(day)} is long after the contract’s last day. Is the year right?")
        return said


class RecordForm(ContractForm):
    """A new contract, with those of `schools` that are asked to join it."""

    schools = forms.ModelMultipleChoiceField(
        queryset=School.objects.none(),
        label="Schools to invite",
        required=False,
        widget=forms.CheckboxSelectMultiple,
        help_text="Each decides for itself, yours too. Untick any you don’t want to invite: they can still join later",
    )

    def __init__(self, *args, schools, **kwargs):
        super().__init__(*args, **kwargs)
        self.fields["schools"].queryset = schools
        self.initial["schools"] = schools

    def clean_last_day(self):
        """No school can join a contract that is over."""
        day = self.cleaned_data["last_day"]
        if self.cleaned_data.get("starts_on", day) <= day < timezone.localdate():
            raise forms.ValidationError("This day has passed. To share what an old contract cost, add a shared invoice")
        return day


class ChangeForm(SharedForm, ContractForm):
    """The same for a contract that is recorded, with what a colleague changed meanwhile."""

    lowers_prices = forms.BooleanField(
        required=False,
        label="Lower the price of schools that pay more than the price together",
        help_text="For example, to correct a mistake. Invoices that they have already been sent stay as they are",
    )
    helper = FormLayout(*ContractForm.helper.layout, "lowers_prices")

    def clean(self):
        ended_on = self.instance.ends_on  # before the form changes it
        cleaned = super().clean()
        ends_on, renews_on = self.instance.ends_on, cleaned.get("renews_on")
        if renews_on and ends_on < min(ended_on, renews_on):
            self.add_error("renews_on", "The contract now ends before this day. Change it, or leave it empty")
        return cleaned


class JoinForm(forms.ModelForm):
    """One of `schools` joins a contract, at prices of its own."""

    alone_pence = YearlyPriceField(label="What your school would pay alone, a year", called="the price alone")
    together_pence = YearlyPriceField(
        label="What your school pays in this contract, a year",
        called="the price together",
        help_text="As agreed with those who look after the contract",
    )

    class Meta:
        model = ContractMember
        fields = ["school", "starts_on", "alone_pence", "together_pence"]
        field_classes = {"starts_on": DateField}

    def __init__(self, *args, schools, **kwargs):
        super().__init__(*args, **kwargs)
        contract = self.instance.contract
        self.initial |= {
            "starts_on": contract.usual_first_day(schools),
            "alone_pence": contract.alone_pence,
            "together_pence": contract.together_pence,
        }
        ask_which_school(self, schools)


class LeaveForm(forms.Form):
    last_day = DateField(
        label="Your school’s last day", called="your school’s last day", help_text="For example, 31 3 2027"
    )
