"""Forms of shared invoices."""

import re

from django import forms
from django.utils import timezone

from clusters.successions.pupils import fill_in_pupils
from common import dates
from common.editing import SharedForm
from common.forms import DateField, PoundsField, ReasonField, VatField
from common.validators import refuse_unlikely
from documents.forms import UploadField
from ledger import totals
from ledger.models import CfrCode, Fund, SharedInvoice
from ledger.shares.table import BOX, SharesForm, former_members, key_of, members_and
from ledger.sources import source_of
from meetings.decisions.forms import DecisionField, ask_which_decision

Split = SharedInvoice.Split
SEVERAL = "several"
AMOUNTS_AND_DAY = ["net_pence", "vat_pence", "subsidy_net_pence", "weights_on"]
"""What a shared invoice keeps beside the fields of its form."""
SCHOOL_YEAR = re.compile(r"(?<![\d/])(?<!\d[–-])(?:20)?(\d\d)[/–-](?:20)?(\d\d)(?![\d/]|[–-]\d)")
"""Such as 2027/28 or 27-28, but not part of a date."""
FOR_ANY_GROUP = [
    "title",
    "supplier",
    "invoice_reference",
    "net",
    "vat",
    "invoiced_on",
    "delivered_on",
    "cfr_code",
    "split",
]
"""The fields that are the same whichever group shares it."""
SOURCES = {
    Split.EQUAL: "equal shares",
    Split.PLACES: "places booked",
    Split.ATTENDED: "places attended",
    Split.PUPILS: "pupils on roll in the school register",
    Split.PERCENT: "a percentage entered for each school",
    Split.EXACT: "an amount entered for each school",
    Split.USE: "hours, days or miles used",
}


class InvoiceForm(SharesForm, forms.ModelForm):
    """A new shared invoice. Once valid, `parts` is {school: weight} and `payers` {school: (net, VAT)}, in pence."""

    file = UploadField(
        label="The supplier’s invoice", required=False, help_text="For example, a PDF. The schools can open it"
    )
    invoiced_on = DateField(label="Invoice date", initial=timezone.localdate)
    delivered_on = DateField(
        label="Delivery date", required=False, validators=[refuse_unlikely], help_text="Or the day of the training"
    )
    net = PoundsField(label="Cost without VAT", called="the cost without VAT", at_least=1)
    vat = VatField()
    payer = forms.ChoiceField(
        label="Who paid the supplier?", error_messages={"required": "Choose who paid the supplier"}
    )
    decision = DecisionField(help_text="Everyone who sees the invoice can read it. Each school is still asked")
    from_fund = forms.ModelChoiceField(Fund.objects.none(), required=False, empty_label="None", label="Fund")
    subsidy = PoundsField(required=False, label="How much does it pay, without VAT?", called="what the fund pays")
    number = forms.IntegerField(required=False, widget=forms.HiddenInput)
    """For which the shares were checked: with another, the odd pennies would fall differently."""
    field_order = ["title", "supplier", "invoice_reference", "net", "vat", "file", "invoiced_on", "payer"]

    class Meta:
        model = SharedInvoice
        fields = ["title", "supplier", "invoice_reference", "invoiced_on", "delivered_on", "cfr_code", "decision"]
        fields += ["split", "weights_source", "from_fund"]
        widgets = {"split": forms.RadioSelect}
        error_messages = {
            "title": {"required": "Enter what was bought"},
            "split": {"required": "Choose how the cost is split"},
        }

    def __init__(self, *args, decisions=(), schools_of_user=(), like=None, **kwargs):
        """`like` is a cancelled one whose entries a new one starts from."""
        for name in [*self.Meta.fields, *AMOUNTS_AND_DAY] if like else ():
            setattr(kwargs["instance"], name, getattr(like, name))
        super().__init__(*args, **kwargs)
        ask_which_decision(self, decisions)
        if like:
            self.fields["file"].help_text = "If the cancelled one had a file, attach it again. The schools can open it"
        if not self.instance.is_fee:
            self.fields["from_fund"].queryset = self.instance.group.funds.open().for_listing()
        invoice, self.parts, self.payers, self.rows = self.instance, {}, {}, []
        saved = like or (invoice if invoice.pk else None)
        self.was_by_pupils = invoice.pk and invoice.split == Split.PUPILS
        self.shares = {share.school: share for share in saved.shares.by_member()} if saved else {}
        self.paid = list(saved.paid_lines.by_member()) if saved else []
        taking_part = source_of(saved).schools if saved else []
        schools = members_and([*self.shares, *(line.school for line in self.paid), *taking_part], invoice.group)
        at_first = {"payer": _only_one(schools, schools_of_user), "split": self.initial.get("split") or Split.EQUAL}
        self.former = [] if invoice.is_fee else former_members(invoice.group)
        schools += [school for school in self.former if school not in schools]
        self.with_old_pupils = fill_in_pupils(schools)
        self.fields["split"].choices = Split.choices
        self.fields["cfr_code"].choices = [("", "Not stated"), *CfrCode.choices]
        names = [(key_of(school), self.name_of(school)) for school in schools]
        self.fields["payer"].choices = [("", "Choose who paid"), *names, (SEVERAL, "Several of them")]
        if invoice.is_fee:
            del self.fields["payer"]
            self.fields["vat"].disabled = not invoice.vat_pence  # a fund would count VAT as its own money
        self.initial |= self._stored() if saved else at_first
        for school in schools:
            self._add(school)

    @classmethod
    def initial_from(cls, sent):
        """Initial values from what the form of another group `sent`, as they were typed."""
        return {name: cls.base_fields[name].widget.value_from_datadict(sent, {}, name) for name in FOR_ANY_GROUP}

    def _add(self, school):
        """Add the row of `school`, ticked at first. Few costs concern partners and leavers, so they aren't."""
        key, share = key_of(school), self.shares.get(school)
        self.initial[f"takes_{key}"] = share is not None if self.shares else self.usually_shares(school)
        self.initial[f"figure_{key}"] = _figure_of(self.instance, share)
        boxes = {}
        for name, what in (("paid_net", "net amount"), ("paid_vat", "VAT")):
            self.fields[f"{name}_{key}"] = PoundsField(
                label=f"{what[0].upper()}{what[1:]} that {school} paid",
                called=f"the {what} that {school} paid",
                required=False,
                widget=forms.TextInput(dict(BOX)),
            )
            boxes[name] = self[f"{name}_{key}"]
        # A new register doesn't change what schools have agreed.
        self.add_row(school, pupils=int(share.weight) if share and self.was_by_pupils else school.pupils, **boxes)

    def _stored(self):
        """What the boxes show of an invoice that is saved, beside the fields of the model and those of each share."""
        invoice = self.instance
        stored = {"net": invoice.net_pence, "vat": invoice.vat_pence, "subsidy": invoice.subsidy_net_pence or None}
        if len(self.paid) == 1:
            return stored | {"payer": key_of(self.paid[0].school)}
        for line in self.paid:
            stored[f"paid_net_{key_of(line.school)}"] = line.net_pence
            stored[f"paid_vat_{key_of(line.school)}"] = line.vat_pence
        return stored | {"payer": SEVERAL}

    @property
    def chosen_split(self):
        value = self["split"].value()
        return value if value in Split.values else ""

    @property
    def typed_net(self):
        return self["net"].value()

    @property
    def paid_so_far(self):
        """The sentence under what several paid; empty while nothing is typed there."""
        if not any(box.value() for row in self.rows for box in (row.paid_net, row.paid_vat)):
            return ""
        sentences = []
        for name, label in (("net", "Net"), ("vat", "VAT")):
            paid = sum(totals.hundredths(getattr(row, f"paid_{name}").value()) for row in self.rows)
            wanted = totals.hundredths(self[name].value())
            sentences.append(f"{label}: {totals.sentence(totals.Rule(unit='£'), paid, wanted)}")
        return " ".join(sentences)

    @property
    def shows_several(self):
        """Whether the table of what several paid is open."""
        return self["payer"].value() == SEVERAL or bool(self.paid_so_far)

    def clean_invoiced_on(self):
        day = self.cleaned_data["invoiced_on"]
        if day > timezone.localdate() + dates.HALF_A_YEAR:
            raise forms.ValidationError("The invoice date is months ahead. Check the year")
        return day

    def clean_title(self):
        title = " ".join(self.cleaned_data["title"].split())
        fee = getattr(self.instance, "fee", None) if self.instance.pk and self.instance.is_fee else None
        named = [int(first) for first, second in SCHOOL_YEAR.findall(title) if int(second) == int(first) + 1]
        if fee and named and fee.year % 100 not in named:  # that year could be collected twice
            raise forms.ValidationError(
                f"This is the {fee.school_year} fee. For another year, withdraw it and collect again"
            )
        return title

    def clean(self):
        cleaned, invoice = super().clean(), self.instance
        invoice.net_pence, invoice.vat_pence = cleaned.get("net"), cleaned.get("vat")
        fund = cleaned.get("from_fund")
        invoice.subsidy_net_pence = (cleaned.get("subsidy") or 0) if fund else 0
        if cleaned.get("subsidy") and not fund:
            self.add_error("from_fund", "Choose the fund that pays part of it")
        if fund and not cleaned.get("subsidy") and "subsidy" not in self.errors:
            self.add_error("subsidy", "Enter how much the fund pays")
        if split := cleaned.get("split"):
            self.parts = self.chosen_parts()
            stored = {school: share.weight for school, share in self.shares.items()}
            if self.initial.get("split") == split and self.parts == stored:
                cleaned["weights_source"] = invoice.weights_source
            else:
                cleaned["weights_source"], invoice.weights_on = SOURCES[split], self._date_of_figures(split)
                if split == Split.PUPILS and self.with_old_pupils.keys() & self.parts.keys():
                    cleaned["weights_source"] += " (for a new school, those of its old school)"
                    self._refuse_same_pupils()
        if not invoice.is_fee:
            self.payers = self._payers(cleaned.get("payer"))
        return cleaned

    def _refuse_same_pupils(self):
        for school, old in self.with_old_pupils.items():
            if school in self.parts and old & self.parts.keys():
                self.add_error(None, f"{school} and its old school have the same pupils. Untick one of them")

    def _date_of_figures(self, split):
        """The oldest date in the register for pupils; today for what is typed."""
        if split != Split.PUPILS:
            return timezone.localdate()
        days = [school.census_on for school in self.parts]
        if self.was_by_pupils:
            days.append(self.instance.weights_on)
        return min(filter(None, days), default=timezone.localdate())

    def _payers(self, payer):
        net, vat = self.cleaned_data.get("net"), self.cleaned_data.get("vat")
        if payer != SEVERAL:
            if self.paid_so_far and payer:
                self.add_error("payer", "Choose “Several of them”, or clear the amounts each one paid")
            return {row.school: (net, vat) for row in self.rows if key_of(row.school) == payer}
        boxes = {row.school: (row.paid_net.name, row.paid_vat.name) for row in self.rows}
        paid = {school: tuple(self.cleaned_data.get(name) or 0 for name in names) for school, names in boxes.items()}
        if None not in (net, vat) and tuple(map(sum, zip(*paid.values(), strict=True))) != (net, vat):
            self.add_error("payer", f"Enter what each of them paid, adding up to the total. {self.paid_so_far}".strip())
        return {school: amounts for school, amounts in paid.items() if any(amounts)}


class ChangeForm(SharedForm, InvoiceForm):
    """The same for a shared invoice that is saved, with what someone else changed meanwhile."""

    number = None


def _only_one(schools, ids):
    """The key of the school whose id is in `ids`, if it is the only one."""
    own = [key_of(school) for school in schools if school.pk in ids]
    return own[0] if len(own) == 1 else ""


def _figure_of(invoice, share):
    """What someone typed for `share`."""
    if share is None or totals.RULES[invoice.split].counts != "figures":
        return ""
    return share.net_pence if invoice.split == Split.EXACT else f"{share.weight.normalize():f}"


class AskForm(forms.Form):
    answer_by = DateField(
        label="Last day to answer",
        called="the last day to answer",
        help_text="Schools have at least 10 school days",
    )

    def clean_answer_by(self):
        if self.cleaned_data["answer_by"] > timezone.localdate() + dates.HALF_A_YEAR:
            raise forms.ValidationError("Check the year. Choose a day within the next 6 months")
        return self.cleaned_data["answer_by"]


class IssueForm(forms.Form):
    posting_on = DateField(
        required=False,
        label="Posting date",
        help_text="The date it’s posted to every school’s accounts",
        initial=timezone.localdate,
    )

    def __init__(self, *args, invoice, **kwargs):
        super().__init__(*args, **kwargs)
        self.invoice = invoice

    def clean_posting_on(self):
        day = self.cleaned_data["posting_on"]
        if reason := day and self.invoice.why_too_early(day):
            raise forms.ValidationError(reason)
        original = self.invoice.corrects
        if day and original and day < original.posting_on:
            raise forms.ValidationError(
                f"What this corrects was posted on {dates.day(original.posting_on)}. Choose that day or later"
            )
        return day


class CancelForm(forms.Form):
    reason = ReasonField(
        label="Why are you cancelling it?",
        help_text="Every school that shares it will see this",
        missing="Enter a reason for cancelling",
    )
    posting_on = DateField(
        required=False,
        label="Posting date of the credit",
        help_text="Leave it empty for today. If this was posted to the wrong year, enter the date it was posted",
    )

    def __init__(self, *args, invoice, may_backdate, **kwargs):
        super().__init__(*args, **kwargs)
        self.invoice = invoice
        if invoice.is_payout and invoice.about:
            self.fields["reason"].help_text += ". It stays in the accounts for good, so don’t name a child"
        if not may_backdate:
            del self.fields["posting_on"]

    def clean_posting_on(self):
        day, first = self.cleaned_data["posting_on"], self.invoice.posting_on
        if day and first and day < first:
            raise forms.ValidationError(f"This was posted on {dates.day(first)}. Choose that day or later")
        return day
