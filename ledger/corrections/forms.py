"""Correct an issued invoice."""

from django import forms

from clusters.successions.pupils import fill_in_pupils
from common.editing import show_instead
from common.forms import PoundsField, ReasonField, VatField
from common.money import pounds
from ledger import totals
from ledger.corrections.actions import ShareNow, last_correction, shares_now, totals_now
from ledger.shares.table import SharesForm, Split, key_of, members_and
from ledger.sources import source_of


class ReasonForm(forms.Form):
    """Why an invoice is corrected. If it no longer can be, the page uses this alone to show what was typed."""

    reason = ReasonField(
        label="Why are you correcting it?",
        help_text="For example, Park Road joined late. Every school whose share changes will see this",
        missing="Enter a reason for the correction",
    )


class CorrectionForm(SharesForm, ReasonForm):
    """What the issued `invoice` costs and who shares it from now on, with the figures as they are. Once valid, `totals`
    is (net, VAT) in pence and `parts` {school: weight}."""

    RULES = {**totals.RULES, Split.PUPILS: totals.Rule("Pupils", sentence="Total pupils: {got}.")}
    """The numbers of pupils by which it was split stay, whatever the register says by now. So they have boxes."""

    net = PoundsField(label="Cost without VAT", called="the cost without VAT", at_least=1)
    vat = VatField()
    seen = forms.IntegerField(required=False, widget=forms.HiddenInput)
    """The `last_correction` of the invoice when the page was opened."""

    def __init__(self, *args, invoice, **kwargs):
        super().__init__(*args, **kwargs)
        self.instance, self.parts, self.rows, self.before = invoice, {}, [], shares_now(invoice)
        self.sign = -1 if invoice.net_pence < 0 else 1
        self.initial |= dict(zip(("net", "vat"), map(abs, totals_now(invoice)), strict=True))
        self.initial["seen"] = last_correction(invoice)
        self.fields["vat"].disabled = invoice.is_fee and not self.initial["vat"]
        if invoice.is_collected_fee:  # all of it can be refunded, also where it can no longer be cancelled
            self.fields["net"] = PoundsField(label="Cost without VAT", called="the cost without VAT", at_least=0)
        schools = members_and([*self.before, *source_of(invoice).schools], invoice.group)
        if self.chosen_split == Split.PUPILS:
            fill_in_pupils(schools)
        for school in schools:
            now, key = self.before.get(school, ShareNow(school)), key_of(school)
            self.initial |= {f"takes_{key}": now.takes_part, f"figure_{key}": self._figure(now)}
            self.add_row(school, pupils=school.pupils, now=now)

    def _figure(self, share):
        if not share.takes_part:
            return share.school.pupils if self.chosen_split == Split.PUPILS else None
        return abs(share.net_pence) if self.chosen_split == Split.EXACT else f"{share.weight.normalize():f}"

    @property
    def chosen_split(self):
        return self.instance.split

    @property
    def typed_net(self):
        return self["net"].value()

    @property
    def totals(self):
        """(net, VAT) of the whole invoice as corrected, in pence."""
        return tuple(self.sign * self.cleaned_data[name] for name in ("net", "vat"))

    def clean(self):
        cleaned = super().clean()
        if cleaned.get("seen") not in (None, self.initial["seen"]):
            self._say_what_it_is_now()
        for row in self.rows:
            is_left_out = not (row.now.takes_part or cleaned.get(row.takes_part.name))
            if is_left_out and cleaned.get(row.figure.name) and row.figure.name in self.changed_data:
                self.add_error(row.figure.name, f"Tick {row.school}, or remove its figure")
        if self.chosen_split == Split.EXACT and cleaned.get("net") == 0 and self.initial["net"]:  # all is refunded
            self.parts = dict.fromkeys(self.before, (0, 0))
            return cleaned
        self.parts = self.chosen_parts()
        if self.chosen_split == Split.EXACT:
            self.parts = {school: self.sign * (net or 0) for school, net in self.parts.items()}
        return cleaned

    def _say_what_it_is_now(self):
        """Warn once that the boxes still hold the old figures, which would undo the other correction."""
        self.add_error(
            None,
            f"This has been corrected since you opened the page. It now costs {pounds(self.initial['net'])} plus "
            f"{pounds(self.initial['vat'])} VAT. Check every figure and school below, so that you don’t undo that",
        )
        show_instead(self, seen=self.initial["seen"])
