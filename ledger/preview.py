"""What the page of a shared invoice says before anyone is told: what each school pays, how, and who is asked."""

from django.core.exceptions import ValidationError
from django.utils import timezone
from django.utils.functional import cached_property

from clusters import members
from clusters.permissions.table import Permission
from clusters.schools.models import in_number
from common import dates
from common.wording import listed
from ledger import actions
from ledger.models import Recharge, SharedInvoice
from ledger.parties import is_member
from ledger.recharges.calculation import new_recharges
from ledger.shares import asking
from ledger.shares.lines import new_shares, paid_lines, with_payers
from ledger.vat import cost_of


class Preview:
    """The shared invoice that the valid fields of `form` make. `by` is who looks."""

    def __init__(self, form, *, by):
        self.form, self.invoice, self.by, self.problem = form, form.instance, by, ""
        self.is_new = not self.invoice.pk  # as it was: what is refused after it was saved has an id too
        self.shares, self.recharges = [], []
        if not form.is_bound or None in (self.invoice.net_pence, self.invoice.vat_pence):
            return
        if not form.parts or None in form.parts.values():
            self.problem = "Tick the schools that share it, and enter any figures that are missing."
            return
        try:
            actions.check(self.invoice)
            paid = paid_lines(self.invoice, form.payers)
            self.shares = with_payers(self.invoice, new_shares(self.invoice, form.parts), paid)
            self.recharges = new_recharges(self.invoice, self.shares, paid)
        except ValidationError as refusal:
            self.problem = refusal.messages[0]

    @cached_property
    def lines(self):
        """(school, who answers for it, what it costs its budget in pence) of each share."""
        costs, schools = {share.school: cost_of(share) for share in self.shares}, [each.school for each in self.shares]
        found = members.budget_holders_by_school(sorted(schools, key=lambda school: (school.is_partner, school.name)))
        return [(school, self._who(school, people), costs[school]) for school, people in found]

    def _who(self, school, people):
        if self.by in people:
            return f"Your {school.noun}"
        return str(people[0]) if people else "Hasn’t signed up yet"

    @property
    def sharing(self):
        """The schools whose share isn't £0.00."""
        return [share.school for share in self.shares if share.gross_pence]

    @property
    def total(self):
        return sum(cost for _, _, cost in self.lines)

    @cached_property
    def asked(self):
        """The schools that are asked when the green button is pressed. Of an invoice that is saved, those that would
        pay more."""
        own = [school for school, who, _ in self.lines if who == f"Your {school.noun}"]
        asked = [share for share in self.shares if share.needs_agreement and share.school not in own]
        if self.is_new:
            return [share.school for share in asked]
        if not self.invoice.is_asked:
            return []
        before = self.invoice.shares.all()
        again = asking.to_ask_again(asked, self.recharges, before, new_recharges(self.invoice, before), by=self.by)
        return [share.school for share in again]

    @property
    def button(self):
        if not self.shares and self.is_new:
            return "Ask the schools to agree"
        if not self.asked:
            return "Save it" if self.is_new else "Save the change"
        again = " to agree" if self.is_new else " again"
        return f"Ask {in_number(self.asked)}{again}"

    @property
    def files(self):
        return [] if self.is_new else self.invoice.files.all()

    @property
    def answer_by(self):
        return asking.earliest_answer_day(self.invoice)

    @property
    def with_vat(self):
        """ "With VAT, by invoice: Whinfield Academy (£257.14). The others pay by journal transfer." """
        invoiced = [each for each in self.recharges if each.route == Recharge.Route.INVOICE and each.vat_pence]
        if not invoiced:
            return ""
        names = listed(f"{recharge.payer} ({recharge.left})" for recharge in invoiced)
        others = len([recharge for recharge in self.recharges if is_member(recharge.payer)]) > len(invoiced)
        return f"With VAT, by invoice: {names}.{' The others pay by journal transfer.' if others else ''}"

    @property
    def odd_dates(self):
        """(name, day) of those so far from today that their year may be mistyped."""
        days = {"invoice date": self.invoice.invoiced_on, "delivery date": self.invoice.delivered_on}
        return [
            (name, day) for name, day in days.items() if day and abs(day - timezone.localdate()) > dates.HALF_A_YEAR
        ]

    @cached_property
    def same_invoices(self):
        """Those that may be this one, added before."""
        return SharedInvoice.objects.where(self.by, may=Permission.INVOICE_VIEW).with_invoice_of(self.invoice)
