"""What a school paid other schools and got from them in a financial year, and what is still open at its end."""

from dataclasses import dataclass
from datetime import date, timedelta

from django.db.models import Case, F, When
from django.utils import timezone
from django.utils.functional import cached_property

from clusters.models import LocalAuthority, School
from clusters.schools.models import school_names
from ledger.models import PaidLine, Recharge, Share
from ledger.recharges.models import PARTIES
from ledger.vat import cost_of, is_maintained

IN_ROWS = ["route", "net_pence", "vat_pence", "left_pence", "to_confirm_pence", "due_on", "cancelled_at"]
IN_ROWS += ["included_in__net_pence", "invoice__title", "invoice__posting_on", "debtor_fund__name"]
IN_ROWS += ["invoice__cancels", "invoice__corrects", "invoice__credit_note__cancels", "creditor_fund__name"]
IN_ROWS += school_names("debtor_school", "creditor_school")
YEARS_BACK = 7  # accounts are kept for six years after their own
APRIL, AUGUST, SEPTEMBER = 4, 8, 9


@dataclass(frozen=True)
class Year:
    """A financial year: from April for maintained schools, from September for academies, from August for colleges."""

    starts_on: date

    def __str__(self):
        return f"{self.starts_on:%B %Y} to {self.ends_on - timedelta(days=1):%B %Y}"

    @property
    def ends_on(self):
        """The first day that is no longer part of it."""
        return self.starts_on.replace(year=self.starts_on.year + 1)

    @property
    def has_reached_last_month(self):
        return self.ends_on - timedelta(days=31) <= timezone.localdate()

    @property
    def is_being_closed(self):
        """Whether its last month has begun, and schools may still be working on its accounts."""
        return self.has_reached_last_month and timezone.localdate() < self.ends_on + timedelta(days=61)

    @property
    def key(self):
        """ "2026-04", in addresses and names of files."""
        return f"{self.starts_on:%Y-%m}"


def years(school, today):
    """The latest financial years of `school` that have begun by `today`, the latest first."""
    has_council_year = is_maintained(school) or school.authority.nation != LocalAuthority.Nation.ENGLAND
    months = {School.Kind.TRUST: SEPTEMBER, School.Kind.COLLEGE: AUGUST}
    months[School.Kind.SCHOOL] = APRIL if has_council_year else SEPTEMBER
    month = months.get(school.kind, APRIL)
    latest = today.year if today >= date(today.year, month, 1) else today.year - 1
    return [Year(date(latest - back, month, 1)) for back in range(YEARS_BACK)]


def in_rows(ids):
    """The recharges with these `ids`, the latest first, with no more than a row of the page shows."""
    rows = Recharge.objects.these(ids).select_related("invoice__credit_note", "included_in", *PARTIES).only(*IN_ROWS)
    return rows.order_by("-invoice__posting_on", "-pk")


class Statement:
    """The recharges of `school` that were issued in `year`, the latest first, and the shares that belong to the year
    though they weren't issued in it."""

    def __init__(self, school, year):
        self.school, self.year = school, year
        self.recharges = Recharge.objects.of_school(school).issued_in(year).for_statement()

    @cached_property
    def _amounts(self):
        """A few columns of each recharge, read once for the list and the sums: a year may have thousands."""
        amounts = ("debtor_school", "route", "net_pence", "vat_pence", "left_pence", "to_confirm_pence")
        side = Case(When(included_in__lt=F("pk"), then="included_in__net_pence"), default="net_pence")
        return list(self.recharges.values_list("pk", side, *amounts))

    @property
    def ids(self):
        """Those of the recharges, in their order."""
        return [row[0] for row in self._amounts]

    @cached_property
    def sums(self):
        """In pence: what the school pays others (`we_pay`) and gets (`they_pay`), and what is left of each
        (`to_pay`, `to_get`), which includes payments that aren't confirmed. A credit that was taken off lowers what it
        was taken off, as in `Recharge.sides`. So a cancellation counts in its own year, and a year that is closed stays
        as it was."""
        sums = dict.fromkeys(("we_pay", "they_pay", "to_pay", "to_get"), 0)
        sums |= {"we_paid_unconfirmed": 0, "they_paid_unconfirmed": 0}
        school, journal = self.school.pk, Recharge.Route.JOURNAL.value
        for _, net_for_side, debtor, route, net, vat, left, to_confirm in self._amounts:
            sign = 1 if debtor == school else -1
            pays, still_pays = sign * (net if route == journal else net + vat), sign * left
            is_ours = (debtor == school) != (net_for_side < 0)
            sums["we_pay" if is_ours else "they_pay"] += pays if is_ours else -pays
            sums["to_pay" if still_pays > 0 else "to_get"] += abs(still_pays)
            sums["we_paid_unconfirmed" if still_pays > 0 else "they_paid_unconfirmed"] += abs(to_confirm)
        return sums

    @property
    def to_suppliers(self):
        """(net, VAT) that the school paid to suppliers for the group."""
        return PaidLine.objects.of_school(self.school).to_suppliers().issued_in(self.year).total()

    @property
    def to_get_back(self):
        """(what it paid or lent for the `accruals` of all schools, what later credits take off), its own share
        included; in pence, without VAT."""
        lines = PaidLine.objects.of_school(self.school).delivered_in(self.year).not_issued_in(self.year)
        sums = lines.new_and_changed(self.year)
        return sum(pence for pence in sums if pence > 0), -sum(pence for pence in sums if pence < 0)

    @property
    def accruals(self):
        """Shares of what was delivered in the year and was issued after it, or isn't issued yet."""
        return self._with_cost(Share.objects.of_school(self.school).delivered_in(self.year).not_issued_in(self.year))

    @property
    def commitments(self):
        """Shares that schools were asked to agree in the year, of what comes after it."""
        return [share for share in self._delivered_later if share not in self.prepayments]

    @cached_property
    def prepayments(self):
        """Shares that were issued by the end of the year, of what comes after it."""
        return [each for each in self._delivered_later if (each.invoice.posting_on or date.max) < self.year.ends_on]

    @cached_property
    def _delivered_later(self):
        return self._with_cost(Share.objects.of_school(self.school).promised_in(self.year))

    def _with_cost(self, shares):
        shares = shares.exclude(net_pence=0, vat_pence=0).select_related("invoice__group").order_by("invoice_id")
        of_invoice = ("invoice__title", "invoice__asked_at", "invoice__issued_at", "invoice__corrects")
        of_invoice += ("invoice__cancels", "invoice__posting_on", "invoice__group__name")
        found = list(shares.only("school", "net_pence", "vat_pence", *of_invoice))
        for share in found:
            share.school = self.school
            share.cost = cost_of(share)
        return found
