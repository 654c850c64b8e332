"""What each school owes once the recharges for a shared invoice are issued, and by when it is to be paid."""

import re
from datetime import timedelta

from django.db import models
from django.db.models import Case, Count, ExpressionWrapper, F, Max, Min, OuterRef, Q, Subquery, Sum, Value, When
from django.db.models.functions import Abs, Coalesce, NullIf, Sign
from django.urls import reverse
from django.utils import timezone

from clusters.models import School
from clusters.permissions.scope import Scope, ScopedQuerySet
from clusters.permissions.table import Permission
from common import dates
from common.money import pounds
from common.wording import count
from ledger.parties import code_of, side_of
from ledger.payment_terms.models import PaymentTerms
from ledger.vat import is_maintained

TO_INVOICE = ("invoice", "invoice__corrects", "invoice__cancels__corrects")
PARTIES = ("debtor_school", "debtor_fund", "creditor_school", "creditor_fund")
REFERENCE = re.compile(r"(?P<kind>[PF]?)(?P<code>[0-9]{1,9})-(?P<number>[0-9]{4,9})")
UNRECORDED = Abs(F("left_pence") - F("to_confirm_pence"))


class RechargeQuerySet(ScopedQuerySet):
    def of_school(self, school):
        """What the school owes and what it is owed."""
        return self.filter(Q(debtor_school=school) | Q(creditor_school=school))

    def of_schools(self, schools):
        return self.filter(Q(debtor_school__in=schools) | Q(creditor_school__in=schools))

    def with_reference(self, typed):
        """The one whose `reference` is `typed`, if any. No query for other text."""
        found = REFERENCE.fullmatch(typed.strip().upper())
        if not found:
            return self.none()
        column = {"": "creditor_school__urn", "P": "creditor_school", "F": "creditor_fund"}[found["kind"]]
        return self.filter(**{column: int(found["code"])}, number=int(found["number"]))

    def about(self, *rows):
        """Those of shared invoices about rows of another app."""
        return self.filter(invoice__about__in=rows)

    def these(self, ids):
        """Those with these `ids`."""
        return self.filter(pk__in=ids)

    def of_group(self, group):
        return self.filter(invoice__group=group)

    def with_changes(self, *invoices):
        """Those of `invoices`, of their corrections, and of the credits that cancelled these."""
        return self.any_of(*(Q(**{f"{path}__in": invoices}) for path in TO_INVOICE))

    def refunding(self, recharge):
        """The unpaid credits of later corrections, which give back part of what was paid for `recharge`."""
        same_two = {party: getattr(recharge, f"{party}_id") for party in PARTIES}
        original = recharge.invoice.corrects_id or recharge.invoice_id
        return self.filter(invoice__corrects=original, pk__gt=recharge.pk, left_pence__lt=0, **same_two)

    def unpaid_invoices(self):
        """The ids of the invoices of which any of these is unpaid, by itself or as a small amount in a later recharge,
        and of the invoices that those change."""
        rows = self.filter(~Q(left_pence=0) | Q(included_in__gt=F("pk")))
        rows = rows.values_list("left_pence", "included_in", *TO_INVOICE)
        owed = Recharge.objects.still_owed({later for _, later, *_ in rows if later})
        return {pk for left, later, *invoices in rows if left or later in owed for pk in invoices}

    def still_owed(self, ids):
        """Those of `ids` whose recharge is unpaid, or is included in one that is. No query without any."""
        if not ids:
            return set()
        rows = self.these(ids).values_list("pk", "left_pence", "included_in")
        owed = self.still_owed({later for pk, _, later in rows if later and later > pk})
        return {pk for pk, left, later in rows if left or later in owed}

    def paid_lately(self):
        """Those that were paid, the latest first, with `paid_pence`."""
        paid = self.filter(left_pence=0, cancelled_at=None, included_in=None)
        return paid.for_listing().with_paid().order_by("-invoice__posting_on", "-pk")

    def unpaid(self):
        """Those of which something is still to be paid."""
        return self.exclude(left_pence=0)

    def unrecorded(self):
        """Those of which something is left that nobody has recorded a payment of."""
        return self.unpaid().exclude(left_pence=F("to_confirm_pence"))

    def due(self):
        """Those that are to be paid by a day; the rest waits for the next recharge between the two."""
        return self.unpaid().filter(due_on__isnull=False)

    def late(self):
        """Those that should have been paid before today."""
        return self.unrecorded().filter(due_on__lt=timezone.localdate())

    def with_reminders(self):
        """Late ones of groups that have payers reminded, with the days between reminders in `every`."""
        terms = PaymentTerms.objects.filter(group=OuterRef("invoice__group")).values("remind_every")[:1]
        every = Coalesce(Subquery(terms), PaymentTerms._meta.get_field("remind_every").default)
        return self.late().annotate(every=every).filter(every__gt=0)

    def to_remind_of(self):
        """Those of which their payers must be reminded today, as often as their group has set."""
        day = ExpressionWrapper(F("every") * Value(timedelta(days=1)), output_field=models.DurationField())
        return self.with_reminders().filter(Q(reminded_at=None) | Q(reminded_at__lt=timezone.now() - day))

    def payable_by(self, schools):
        """What any of `schools` is to pay, or to give back."""
        return self.filter(
            Q(debtor_school__in=schools, left_pence__gt=0) | Q(creditor_school__in=schools, left_pence__lt=0)
        )

    def payable_by_funds(self):
        """What a fund is to pay, or to give back."""
        return self.filter(
            Q(debtor_fund__isnull=False, left_pence__gt=0) | Q(creditor_fund__isnull=False, left_pence__lt=0)
        )

    def payable_to_funds(self):
        """What a fund is to be paid, or to get back."""
        return self.filter(
            Q(creditor_fund__isnull=False, left_pence__gt=0) | Q(debtor_fund__isnull=False, left_pence__lt=0)
        )

    def payable_by_funds_of(self, groups):
        return self.payable_by_funds().filter(invoice__group__in=groups)

    def paying_schools(self):
        """The ids of the schools that are to pay these, or to give something back."""
        payer = Case(When(left_pence__gt=0, then="debtor_school"), When(left_pence__lt=0, then="creditor_school"))
        return self.values_list(payer)

    def payable_to(self, schools):
        """What any of `schools` is to be paid, or to get back."""
        return self.filter(
            Q(creditor_school__in=schools, left_pence__gt=0) | Q(debtor_school__in=schools, left_pence__lt=0)
        )

    def last_number(self, creditor):
        """Of the last recharge of `creditor`, a school, partner or fund; 0 if there is none."""
        return self.filter(**{f"creditor_{side_of(creditor)}": creditor}).aggregate(n=Max("number", default=0))["n"]

    def for_guard(self):
        return super().for_guard().select_related("invoice__group", "debtor_school", "creditor_school")

    def for_listing(self):
        """The oldest first."""
        rows = self.select_related("invoice__group", "invoice__cancels", "invoice__credit_note", *PARTIES)
        return rows.order_by("invoice__posting_on", "invoice_id", "pk")

    def issued_in(self, year):
        """Those with a posting date in `year`."""
        return self.filter(invoice__posting_on__gte=year.starts_on, invoice__posting_on__lt=year.ends_on)

    def in_sum(self):
        """(how many, pence that nobody recorded as paid, the first day on which one is due). One query."""
        left = Sum(UNRECORDED, default=0)
        return tuple(self.aggregate(number=Count("pk"), left=left, first=Min("due_on")).values())

    def left_for(self, schools):
        """(what others are to pay `schools`, what these are to pay), in pence. One query."""
        ids, owed, owes = {school.pk for school in schools}, 0, 0
        pairs = self.unpaid().of_schools(ids).values_list("debtor_school", "creditor_school", Sign("left_pence"))
        for debtor, creditor, sign, pence in pairs.annotate(Sum("left_pence")):
            payer, payee = (debtor, creditor) if sign > 0 else (creditor, debtor)
            owed += abs(pence) if payee in ids else 0
            owes += abs(pence) if payer in ids else 0
        return owed, owes

    def sums_by(self, side):
        """A row for each "payer" or each "payee" of these unpaid ones: its `kind`, which is None for a fund, how many
        `recharges` it has, the `pence` that are left, and `late_pence`. One query."""
        is_debtor = Q(left_pence__gt=0) if side == "payer" else Q(left_pence__lt=0)

        def of_party(column):
            return Case(When(is_debtor, then=f"debtor_{column}"), default=f"creditor_{column}")

        parties = self.values(school=of_party("school"), fund=of_party("fund"), kind=of_party("school__kind"))
        late = Sum(UNRECORDED, filter=Q(due_on__lt=timezone.localdate()), default=0)
        return list(parties.annotate(recharges=Count("pk"), pence=Sum(Abs("left_pence")), late_pence=late))

    def for_statement(self):
        """The latest first, with all that files for finance say. Thousands may share a few schools and groups, so
        those are read once."""
        schools = School.objects.select_related("authority")
        shared = ["invoice__group", *(models.Prefetch(side, schools) for side in ("debtor_school", "creditor_school"))]
        joined = ("invoice__decision", "invoice__cancels", "invoice__credit_note")
        joined += ("included_in", "debtor_fund", "creditor_fund")
        return self.select_related(*joined).prefetch_related(*shared).order_by("-invoice__posting_on", "-pk")

    def for_paying(self):
        """What should be paid first before the rest."""
        return self.for_listing().order_by(F("due_on").asc(nulls_last=True), "pk")

    def for_ticking(self, first_invoice=None):
        """The same, and the schools of one shared invoice by name, as one looks for them. Those of `first_invoice`, an
        id, come before all others. Among them, those already recorded as paid come last."""
        names = [
            Coalesce(NullIf(f"{school}__local_name", Value("")), f"{school}__name")
            for school in ("debtor_school", "creditor_school")
        ]
        recorded = When(invoice=first_invoice, left_pence=F("to_confirm_pence"), then=1)
        first = [Case(recorded, When(invoice=first_invoice, then=0), default=2)] if first_invoice else []
        return self.for_listing().order_by(*first, F("due_on").asc(nulls_last=True), "invoice_id", *names, "pk")

    def locked(self, recharge):
        """`recharge` as it is now, locked until the transaction ends."""
        rows = self.select_related("invoice__group", *PARTIES)
        return rows.select_for_update(no_key=True, of=["self"]).get(pk=recharge.pk)

    def with_paid(self):
        """With `paid_pence`: the payments that count, negative where the creditor gave money back."""
        counts = Q(payments__confirmed_at__isnull=False, payments__undone_at__isnull=True)
        return self.annotate(paid_pence=Sum("payments__amount_pence", filter=counts, default=0))


class Recharge(models.Model):
    """What one debtor owes one creditor for one shared invoice; if negative, what the creditor gives back.

    Written when the recharges are issued. A trigger keeps all of it but what is left to pay, and checks that what is
    left between two parties is what was issued less what was paid.
    """

    SCOPE = Scope(school="debtor_school_id", lender="creditor_school_id", group="invoice__group_id")
    MAY_SEE = Permission.RECHARGE_VIEW

    class Route(models.TextChoices):
        JOURNAL = "journal", "Journal transfer (no VAT)"
        INVOICE = "invoice", "Invoice with VAT"

    invoice = models.ForeignKey("ledger.SharedInvoice", on_delete=models.PROTECT, related_name="recharges")
    number = models.PositiveIntegerField(help_text="Counts the creditor’s recharges, without gaps")
    debtor_school = models.ForeignKey(School, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    debtor_fund = models.ForeignKey("ledger.Fund", on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    creditor_school = models.ForeignKey(School, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    creditor_fund = models.ForeignKey("ledger.Fund", on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    net_pence = models.BigIntegerField()
    vat_pence = models.BigIntegerField()
    route = models.CharField(max_length=10, choices=Route)
    vat_number = models.CharField(
        max_length=20, blank=True, default="", db_default="", help_text="The creditor’s, when this was issued"
    )
    due_on = models.DateField(
        "to be paid by", null=True, blank=True, help_text="Empty: it is paid with the next recharge between the two"
    )
    left_pence = models.BigIntegerField("left to pay", default=0, help_text="Negative if the creditor gives money back")
    to_confirm_pence = models.BigIntegerField(
        "paid but not confirmed", default=0, help_text="The part of what is left that someone recorded as paid"
    )
    cancelled_at = models.DateTimeField(null=True, blank=True, help_text="When what was left was cancelled")
    included_in = models.ForeignKey(
        "self",
        on_delete=models.PROTECT,
        null=True,
        blank=True,
        related_name="includes",
        help_text="The recharge between the same two with which what was left is paid",
    )
    reminded_at = models.DateTimeField(null=True, blank=True)

    objects = RechargeQuerySet.as_manager()

    class Meta:
        constraints = [
            models.CheckConstraint(
                condition=Q(debtor_school__isnull=False, debtor_fund__isnull=True)
                | Q(debtor_school__isnull=True, debtor_fund__isnull=False),
                name="recharge_of_one_debtor",
            ),
            models.CheckConstraint(
                condition=Q(creditor_school__isnull=False, creditor_fund__isnull=True)
                | Q(creditor_school__isnull=True, creditor_fund__isnull=False),
                name="recharge_to_one_creditor",
            ),
            models.CheckConstraint(condition=Q(route__in=["journal", "invoice"]), name="recharge_route_is_known"),
            models.CheckConstraint(
                condition=Q(to_confirm_pence__gte=0, to_confirm_pence__lte=F("left_pence"))
                | Q(to_confirm_pence__lte=0, to_confirm_pence__gte=F("left_pence")),
                name="recharge_paid_once",
                violation_error_message="That is more than is left to pay.",
            ),
            models.UniqueConstraint(
                fields=["invoice", *PARTIES], nulls_distinct=False, name="recharge_once_per_pair_and_invoice"
            ),
            models.UniqueConstraint(
                fields=["creditor_school", "creditor_fund", "number"], nulls_distinct=False, name="recharge_number_once"
            ),
        ]
        indexes = [
            models.Index(fields=["debtor_school"], name="recharge_to_pay", condition=~Q(left_pence=0)),
            models.Index(fields=["creditor_school"], name="recharge_to_get", condition=~Q(left_pence=0)),
            models.Index(fields=["due_on"], name="recharge_due", condition=~Q(left_pence=0)),
        ]

    def __str__(self):
        return f"Recharge {self.reference}"

    def get_absolute_url(self):
        return reverse("ledger:recharge", args=[self.pk])

    @property
    def reference(self):
        """ "990002-0014", by which both sides find it in their accounts."""
        return f"{code_of(self.creditor)}-{self.number:04}"

    @property
    def debtor(self):
        return self.debtor_school or self.debtor_fund

    @property
    def creditor(self):
        return self.creditor_school or self.creditor_fund

    @property
    def pair(self):
        """Who owes whom, and how it is paid: recharges with the same can be settled with one another."""
        return (*(getattr(self, f"{party}_id") for party in PARTIES), self.route)

    @property
    def payer(self):
        """Who pays: the debtor, or the creditor who gives something back."""
        return self.creditor if self.is_credit else self.debtor

    @property
    def payee(self):
        return self.debtor if self.is_credit else self.creditor

    @property
    def payee_has_closed(self):
        """A warning while something is left to pay to a school that has closed; otherwise empty."""
        if self.left_pence and isinstance(self.payee, School) and self.payee.is_closed:
            return f"{self.payee} has closed. Before you pay, ask its council or trust where the money should go."
        return ""

    @property
    def is_bank_transfer(self):
        """Whether it's a fund's part of what an academy or a partner paid, or the refund of that. It's worked out like
        a journal, but no council's journal reaches them."""
        return bool(self.debtor_fund_id and self.creditor_school_id) and not is_maintained(self.creditor_school)

    @property
    def how_it_is_paid(self):
        """Such as "Journal transfer (no VAT)" or "Invoice". Nobody sends an invoice for what a fund pays out."""
        if self.is_bank_transfer:
            return "Bank transfer (no VAT)"
        if self.route == self.Route.JOURNAL:
            return self.get_route_display()
        if (self.invoice.cancels or self.invoice).is_payout:
            return "Bank transfer"
        document = "Credit note" if self.payable_pence < 0 else "Invoice"
        return f"{document} with VAT" if self.vat_pence else document

    @property
    def is_cancelled(self):
        """Whether it was cancelled, before or after it was paid. Needs the invoice's `credit_note`."""
        return bool(self.cancelled_at) or self.invoice.is_cancelled

    @property
    def payable_pence(self):
        """What it is of: the net amount by journal, net and VAT by invoice."""
        return self.net_pence if self.route == self.Route.JOURNAL else self.net_pence + self.vat_pence

    def sides(self, school):
        """(what `school` pays, what it gets) in pence, None on the other side. One that is included in an earlier one
        is on that one's side, where a credit is negative. A later one may be of another year. Needs `included_in`."""
        is_ours, pence = self.debtor == school, self.payable_pence
        follows = self.included_in if self.included_in_id and self.included_in_id < self.pk else self
        if follows.net_pence < 0:  # money that is handed back
            is_ours, pence = not is_ours, -pence
        return (pence, None) if is_ours else (None, pence)

    @property
    def is_credit(self):
        """Whether the creditor gives money back to the debtor."""
        return (self.left_pence or self.payable_pence or 0) < 0

    @property
    def unrecorded_pence(self):
        """What is left that nobody has recorded a payment of, without its sign."""
        return abs(self.left_pence - self.to_confirm_pence)

    @property
    def left(self):
        """ "£214.29": what someone still has to pay, without its sign."""
        return pounds(self.unrecorded_pence)

    @property
    def is_paid(self):
        return not self.left_pence and not self.cancelled_at and not self.included_in_id

    @property
    def how_included(self):
        """What comes before the recharge that this one is `included_in`."""
        return "Deducted from" if self.payable_pence < 0 else "Paid with"

    @property
    def is_in_other_total(self):
        """Whether the sheet of the recharge that includes it has it in its total. An invoice stays as it was issued, so
        a later credit note isn't."""
        return bool(self.included_in_id) and (self.route == self.Route.JOURNAL or self.pk < self.included_in_id)

    def others_in_total(self):
        """The recharges that its sheet has in its total, also those that these include in turn."""
        included = sorted((each for each in self.includes.all() if each.is_in_other_total), key=lambda each: each.pk)
        return [row for each in included for row in (*each.others_in_total(), each)]

    def added_by_others(self, payments):
        """The pence by which other recharges have raised what is paid of this one, negative if they lowered it. 0 if
        it was cancelled, is paid with another, or is now paid the other way. `payments` are all of its own."""
        paid = sum(each.amount_pence for each in payments if each.confirmed_at and not each.undone_at)
        total = self.left_pence + paid
        is_paid_with_another = self.included_in_id and (self.included_in_id > self.pk or not total)
        if self.cancelled_at or is_paid_with_another or total * self.payable_pence < 0:
            return 0
        return self.payable_pence - total if self.payable_pence < 0 else total - self.payable_pence

    @property
    def paid_with(self):
        """The recharge with which it is paid: itself, unless it is included in another."""
        return self.included_in.paid_with if self.included_in_id else self

    @property
    def days_late(self):
        """How many days ago it should have been paid; 0 if it needn't have been yet."""
        if not self.due_on or not self.unrecorded_pence:
            return 0
        return max((timezone.localdate() - self.due_on).days, 0)

    @property
    def lateness(self):
        """ "8 days late"."""
        return f"{count(self.days_late, 'day')} late"

    @property
    def what_for(self):
        """ "Choir bus, 6 November 2026"."""
        return f"{self.invoice}, {dates.short_day(self.invoice.delivered_on or self.invoice.invoiced_on)}"

    @property
    def status(self):
        """Such as Paid, Cancelled, To be confirmed, Late or To pay; "£114.29 left" if that is less than it was of.
        Needs the invoice's `credit_note`."""
        if self.cancelled_at or (self.included_in_id and self.is_cancelled):
            return "Cancelled"
        if self.included_in_id:
            return "Deducted" if self.payable_pence < 0 else "Included in another"
        if not self.left_pence:
            return "Paid, then cancelled" if self.is_cancelled else "Paid"
        if not self.unrecorded_pence:
            return "To be confirmed"
        if not self.due_on:
            return "With the next recharge"
        if self.days_late:
            return "Late"
        return "To pay" if self.left_pence == self.payable_pence else f"{self.left} left"
