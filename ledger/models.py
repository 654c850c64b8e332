"""Shared invoices: what a group bought together.

Triggers in the second migration keep what no form can: shares add up to the invoice, what is issued stays as it is, and
a credit note mirrors its original.
"""

from dataclasses import replace

from django.conf import settings
from django.db import models
from django.db.models import Exists, F, Func, Max, OuterRef, Prefetch, Q, Value, prefetch_related_objects
from django.db.models.functions import Lower
from django.urls import reverse
from django.utils import timezone

from clusters.models import Group
from clusters.permissions.scope import Scope, ScopedQuerySet
from clusters.permissions.table import Permission
from common import dates
from common.facts import facts
from common.money import pounds
from common.search import searched
from ledger.codes import CfrCode
from ledger.files.models import InvoiceFile
from ledger.finance.models import FinanceSettings, OwnCode
from ledger.funds.models import Fund, FundLine
from ledger.payment_terms.models import PaymentTerms
from ledger.payments.models import Payment
from ledger.recharges.models import Recharge
from ledger.shares.models import Agreement, PaidLine, QuestionedInvoice, Share, with_silence

__all__ = ["Agreement", "CfrCode", "FinanceSettings", "Fund", "FundLine", "InvoiceFile", "OwnCode", "PaidLine"]
__all__ += ["Payment", "PaymentTerms", "QuestionedInvoice", "Recharge", "Share", "SharedInvoice"]

PERSON = settings.AUTH_USER_MODEL

IN_TABLE = ["title", "number", "net_pence", "invoiced_on", "asked_at", "answer_by", "issued_at", "withdrawn_at"]
IN_TABLE += ["drafted_at", "cancels", "corrects", "group__name", "group__slug", "credit_note__cancels"]


class SharedInvoiceQuerySet(ScopedQuerySet):
    def about(self, *rows):
        """The invoices about rows of another app, such as "training.course:17"."""
        return self.filter(about__in=rows)

    def of_group(self, group):
        return self.filter(group=group)

    def open(self):
        """Those that can still be changed: neither issued nor withdrawn."""
        return self.filter(issued_at__isnull=True, withdrawn_at__isnull=True)

    def asked(self):
        """Those that the schools are asked to agree."""
        return self.open().filter(asked_at__isnull=False)

    def issued(self):
        return self.filter(issued_at__isnull=False)

    def not_cancelled(self):
        """Those that are neither withdrawn nor cancelled, and no credit notes."""
        return self.filter(withdrawn_at__isnull=True, cancels__isnull=True, credit_note__isnull=True)

    def to_add_again(self, pk):
        """The cancelled one with this id if it `can_be_added_again`, or None."""
        cancelled = self.filter(credit_note__isnull=False, pk=pk).first() if pk.isdecimal() else None
        return cancelled if cancelled and cancelled.can_be_added_again else None

    def correcting(self, invoice):
        """Corrections of `invoice`. If `invoice` is a correction itself, those that came after it."""
        if invoice.corrects_id:
            return self.filter(corrects=invoice.corrects_id, number__gt=invoice.number)
        return self.filter(corrects=invoice)

    def next_number(self, group):
        """The number that the next invoice of `group` gets, if nobody adds one meanwhile."""
        return (self.of_group(group).aggregate(last=Max("number"))["last"] or 0) + 1

    def about_the_same(self, invoice):
        """`invoice`, its corrections, and the credit notes of all of them."""
        return self.any_of(Q(pk=invoice.pk) | Q(corrects=invoice) | Q(cancels=invoice), Q(cancels__corrects=invoice))

    def with_replies(self):
        """With `has_question`, and `awaits_replies`: whether a school hasn't answered."""
        shares = Share.objects.filter(invoice=OuterRef("pk"))
        awaits = Exists(shares.needing_agreement().unanswered())
        return self.annotate(has_question=Exists(shares.with_question()), awaits_replies=awaits)

    def ready_to_issue(self):
        """As a list, those whose recharges can be issued: every school agreed, or didn't answer where that counts."""
        return [invoice for invoice in with_status(self.asked()) if invoice.status == "Agreed"]

    def with_invoice_of(self, invoice):
        """Others with the supplier and invoice number of `invoice`, whatever their capitals, spaces and punctuation."""
        others = self.not_cancelled().filter(corrects__isnull=True).exclude(pk=invoice.pk)
        others = others.alias(plain_supplier=_plain(F("supplier")), plain_reference=_plain(F("invoice_reference")))
        others = others.exclude(plain_reference="").filter(plain_supplier=_plain(Value(invoice.supplier)))
        return others.filter(plain_reference=_plain(Value(invoice.invoice_reference))).for_listing()

    def locked(self, invoice):
        """`invoice` as it is now, locked until the transaction ends."""
        rows = self.select_related("group", "drafted_by", "credit_note", "into_fund")
        return rows.select_for_update(no_key=True, of=["self"]).get(pk=invoice.pk)

    def for_guard(self):
        """With its shares, the schools' answers, and who paid the supplier."""
        lines = Prefetch("shares", Share.objects.with_answers()), Prefetch("paid_lines", PaidLine.objects.by_member())
        rows = self.select_related("group", "credit_note", "corrects", "decision__meeting__group")
        return rows.prefetch_related(*lines)

    def latest_first(self):
        return self.order_by("-invoiced_on", "-pk")

    def for_listing(self):
        return self.select_related("group", "credit_note").latest_first()

    def for_table(self):
        """With no more than what a table of many says."""
        return self.select_related("group", "credit_note").only(*IN_TABLE)


def _plain(text):
    """The expression `text` in small letters, without anything but letters and figures."""
    marks = (Value("[^[:alnum:]]"), Value(""), Value("g"))
    return Func(Lower(text), *marks, function="REGEXP_REPLACE", output_field=models.TextField())


class SharedInvoice(models.Model):
    """One shared invoice of one group, numbered within it. A negative total hands money back: a supplier's credit note
    or, with `into_fund`, a payment out of the fund. One that `corrects` another holds the differences."""

    FACTS = ["total", "supplier", "invoice_reference", "invoiced_on", "cfr_code", "into_fund", "how_it_is_split"]
    FACTS += ["decision", "reason_for_the_correction"]

    SCOPE = Scope(
        author="drafted_by_id",
        group="group_id",
        shared_by=("shares", "paid_lines"),
        insiders_need=Permission.ACCOUNTS_VIEW,
    )
    MAY_SEE = Permission.INVOICE_VIEW

    class Split(models.TextChoices):
        EQUAL = "equal", "Equally"
        PLACES = "places", "By places booked"
        ATTENDED = "attended", "By places attended"
        PUPILS = "pupils", "By pupils on roll"
        PERCENT = "percent", "By percentages"
        EXACT = "exact", "By exact amounts"
        USE = "use", "By use: hours, days or miles"

    group = models.ForeignKey(Group, on_delete=models.PROTECT, related_name="invoices")
    number = models.PositiveIntegerField(editable=False)
    title = models.CharField("what was bought", max_length=150)
    net_pence = models.BigIntegerField("cost without VAT")
    vat_pence = models.BigIntegerField("VAT", default=0)
    split = models.CharField("how is it split?", max_length=10, choices=Split)
    weights_source = models.CharField(
        "where do the figures come from?",
        max_length=200,
        blank=True,
        help_text="For example, places booked on IOSH Managing Safely",
    )
    weights_on = models.DateField("date of the figures", null=True, blank=True)
    invoiced_on = models.DateField("invoice date", default=timezone.localdate)
    delivered_on = models.DateField("delivery date", null=True, blank=True)
    supplier = models.CharField(max_length=150, blank=True)
    invoice_reference = models.CharField("invoice number", max_length=80, blank=True)
    cfr_code = models.CharField("CFR code", max_length=4, choices=CfrCode, blank=True)
    decision = models.ForeignKey(
        "meetings.Decision", on_delete=models.PROTECT, null=True, blank=True, related_name="invoices"
    )
    into_fund = models.ForeignKey(
        Fund, on_delete=models.PROTECT, null=True, blank=True, related_name="invoices", verbose_name="paid into"
    )
    from_fund = models.ForeignKey(
        Fund, on_delete=models.PROTECT, null=True, blank=True, related_name="subsidised", verbose_name="fund that helps"
    )
    subsidy_net_pence = models.BigIntegerField("paid from the fund, without VAT", default=0)
    subsidy_vat_pence = models.BigIntegerField(default=0, editable=False, help_text="The VAT on that part")
    about = models.CharField(max_length=80, blank=True, db_index=True)
    items = models.JSONField(
        "what it consists of",
        default=list,
        blank=True,
        editable=False,
        help_text="If it's of several things: text, net_pence and vat_pence of each",
    )
    drafted_by = models.ForeignKey(PERSON, on_delete=models.PROTECT, related_name="invoices_drafted", editable=False)
    drafted_at = models.DateTimeField(default=timezone.now, editable=False)
    version = models.PositiveIntegerField(default=1, editable=False)
    asked_at = models.DateTimeField(null=True, blank=True, editable=False)
    answer_by = models.DateField("last day to answer", null=True, blank=True, editable=False)
    reminded_at = models.DateTimeField(null=True, blank=True, editable=False)
    issued_at = models.DateTimeField(null=True, blank=True, editable=False)
    issued_by = models.ForeignKey(
        PERSON, on_delete=models.PROTECT, null=True, blank=True, related_name="invoices_issued", editable=False
    )
    posting_on = models.DateField("posting date", null=True, blank=True, editable=False)
    withdrawn_at = models.DateTimeField(null=True, blank=True, editable=False)
    withdrawn_by = models.ForeignKey(
        PERSON, on_delete=models.PROTECT, null=True, blank=True, related_name="invoices_withdrawn", editable=False
    )
    cancels = models.OneToOneField(
        "self", on_delete=models.PROTECT, null=True, blank=True, related_name="credit_note", editable=False
    )
    corrects = models.ForeignKey(
        "self", on_delete=models.PROTECT, null=True, blank=True, related_name="corrections", editable=False
    )
    reason = models.CharField(
        max_length=300, blank=True, editable=False, help_text="Why it cancels or corrects another invoice"
    )
    words = searched("supplier", "invoice_reference", title="title")

    objects = SharedInvoiceQuerySet.as_manager()

    class Meta:
        constraints = [
            models.UniqueConstraint(
                fields=["group", "number"],
                name="invoice_number_once_per_group",
                violation_error_message="Another invoice was added at the same moment. Save this one again.",
            ),
            models.CheckConstraint(condition=Q(number__gte=1), name="invoice_number_counts_from_one"),
            models.CheckConstraint(
                condition=Q(split__in=["equal", "places", "attended", "pupils", "percent", "exact", "use"]),
                name="invoice_split_is_known",
            ),
            models.CheckConstraint(condition=Q(cfr_code__in=["", *CfrCode.values]), name="invoice_cfr_code_is_known"),
            models.CheckConstraint(
                condition=Q(corrects__isnull=False)
                | Q(cancels__isnull=False)
                | Q(net_pence__gte=0, vat_pence__gte=0)
                | Q(net_pence__lte=0, vat_pence__lte=0),
                name="invoice_net_and_vat_point_the_same_way",
                violation_error_message="The cost and its VAT must both be costs, or both be credits.",
            ),
            models.CheckConstraint(
                condition=Q(corrects__isnull=False) | ~Q(net_pence=0) | ~Q(vat_pence=0) | Q(cancels__isnull=False),
                name="invoice_is_of_something",
                violation_error_message="Enter what it cost.",
            ),
            models.CheckConstraint(
                condition=Q(from_fund__isnull=True, subsidy_net_pence=0, subsidy_vat_pence=0)
                | Q(from_fund__isnull=False, into_fund__isnull=True) & ~Q(subsidy_net_pence=0),
                name="invoice_helped_by_a_fund",
                violation_error_message="Enter how much the fund pays.",
            ),
            models.CheckConstraint(
                condition=Q(cancels__isnull=True) | Q(corrects__isnull=True), name="invoice_cancels_or_corrects"
            ),
            models.CheckConstraint(
                condition=Q(issued_at__isnull=True, issued_by__isnull=True, posting_on__isnull=True)
                | Q(issued_at__isnull=False, issued_by__isnull=False, posting_on__isnull=False),
                name="invoice_issued_by_somebody_on_a_day",
            ),
            models.CheckConstraint(
                condition=Q(issued_at__isnull=True) | Q(withdrawn_at__isnull=True), name="invoice_issued_or_withdrawn"
            ),
            models.CheckConstraint(
                condition=Q(asked_at__isnull=True, answer_by__isnull=True)
                | Q(asked_at__isnull=False, answer_by__isnull=False),
                name="invoice_asked_until_a_day",
            ),
            models.UniqueConstraint(
                fields=["corrects"],
                condition=Q(issued_at__isnull=True, withdrawn_at__isnull=True),
                name="invoice_corrected_once_at_a_time",
                violation_error_message="Another correction isn’t finished yet. Issue or withdraw it first.",
            ),
        ]
        indexes = [
            models.Index(fields=["group", "-invoiced_on", "-id"], name="invoice_of_group"),
            models.Index(fields=["group", "-id"], name="invoice_newest_of_group"),
            models.Index(fields=["posting_on"], name="invoice_posting_day", condition=Q(posting_on__isnull=False)),
        ]

    def __str__(self):
        return self.title

    def get_absolute_url(self):
        return reverse("ledger:detail", args=[self.pk])

    @property
    def shares_url(self):
        """For a line in the daily summary that still matters once the recharges are issued; others are withdrawn."""
        return f"{self.get_absolute_url()}#who"

    @property
    def gross_pence(self):
        return self.net_pence + self.vat_pence

    @property
    def shared_net_pence(self):
        """What the schools share: the cost without what a fund pays of it."""
        return self.net_pence - self.subsidy_net_pence

    @property
    def shared_vat_pence(self):
        return self.vat_pence - self.subsidy_vat_pence

    @property
    def for_fund_pence(self):
        """What goes into a fund by it or, if negative, out of one."""
        return self.gross_pence if self.into_fund_id else -self.subsidy_net_pence

    @property
    def total(self):
        """ "£1,250.00 plus £250.00 VAT"; empty for a correction that only shares it differently."""
        if self.corrects_id and not (self.net_pence or self.vat_pence):
            return ""
        if self.is_payout:
            return pounds(-self.net_pence)
        joined = "plus" if self.vat_pence > 0 else "and"
        return pounds(self.net_pence) + (f" {joined} {pounds(self.vat_pence)} VAT" if self.vat_pence else "")

    @property
    def how_it_is_split(self):
        """ "By places booked on IOSH, 2 November 2026", or "By exact amounts. What both schools agreed"."""
        if self.split == self.Split.EQUAL:
            return self.get_split_display()
        day = dates.short_day(self.weights_on) if self.weights_on else ""
        if day and self.is_fee:  # after a list of rates, a date alone means nothing
            day = f"using figures from {day}"
        split, source = self.get_split_display(), ", ".join(filter(None, [self.weights_source, day]))
        if source.startswith(split.removeprefix("By ").removeprefix("use: ")):  # the source already names the split
            return f"By {source}"
        return ". ".join(filter(None, [split, source[:1].upper() + source[1:]]))

    @property
    def reason_for_the_correction(self):
        return self.reason if self.corrects_id else ""

    @property
    def is_fee(self):
        return self.into_fund_id is not None

    @property
    def can_be_added_again(self):
        """Whether the form of a new one can start from its entries: it was typed there, and its group is open."""
        return not (self.is_fee or self.corrects_id or self.about or self.group.is_closed)

    @property
    def is_collected_fee(self):
        """Whether schools pay it into a fund, and it doesn't correct or cancel another."""
        return self.is_fee and self.net_pence > 0 and not (self.cancels_id or self.corrects_id)

    @property
    def is_payout(self):
        """Whether a fund pays schools, rather than schools the fund."""
        return self.is_fee and self.net_pence < 0 and not (self.cancels_id or self.corrects_id)

    def facts(self):
        """What is shown of it everywhere."""
        found = facts(self, but=("into_fund", "how_it_is_split", "delivered_on") if self.is_payout else ())
        return [replace(fact, label=self.total_label) if fact.name == "total" else fact for fact in found]

    @property
    def total_label(self):
        """A correction's `total` is only the difference, and so is that of its credit note."""
        return "Change to the total" if (self.cancels or self).corrects_id else "Total"

    def why_too_early(self, day):
        """Why its recharges can't be posted or paid on `day`; empty if they can. A day may be some months before the
        invoice, to close a year. An earlier one probably has a mistyped year."""
        first = min(filter(None, [self.invoiced_on, self.delivered_on, timezone.localdate()]))
        if day >= first - dates.HALF_A_YEAR:
            return ""
        return f"That’s long before the invoice date, {dates.short_day(self.invoiced_on)}. Check the year."

    @property
    def is_credit_note(self):
        return self.cancels_id is not None

    @property
    def is_cancelled(self):
        """Needs `credit_note`, which for_listing() and for_guard() fetch."""
        return hasattr(self, "credit_note")

    @property
    def is_issued(self):
        return self.issued_at is not None

    @property
    def is_withdrawn(self):
        return self.withdrawn_at is not None

    @property
    def is_asked(self):
        return self.asked_at is not None

    @property
    def has_time_to_answer(self):
        """Whether the last day to answer is still to come."""
        return self.answer_by is not None and self.answer_by > timezone.localdate()

    @property
    def is_past_answers(self):
        """Whether the last day to answer is over."""
        return self.answer_by is not None and self.answer_by < timezone.localdate()

    @property
    def why_closed(self):
        """Why it can no longer be changed; empty while it can."""
        if self.is_issued:
            return "The recharges are issued, so this can’t be changed. Correct it, or cancel and credit it."
        return "This was withdrawn. Add a new shared invoice instead." if self.is_withdrawn else ""

    @property
    def state(self):
        """Draft, Waiting for replies, Issued, Cancelled, Credit or Withdrawn. Needs `credit_note`."""
        if self.is_withdrawn:
            return "Withdrawn"
        if not self.is_issued:
            return "Waiting for replies" if self.is_asked else "Draft"
        if self.is_credit_note:
            return "Credit"
        return "Cancelled" if self.is_cancelled else "Issued"

    @property
    def status(self):
        """The state, or more exactly Question, Agreed or Paid. Needs `with_status`."""
        if self.state == "Issued" and not self.is_unpaid:
            return "Paid"
        if self.state != "Waiting for replies":
            return self.state
        missing = [share for share in self.shares.all() if share.needs_agreement and not share.is_agreed]
        if any(share.answer and share.answer.is_question for share in missing):
            return "Question"
        return self.state if missing else "Agreed"


def with_status(invoices):
    """`invoices` as a list, each with what its `status` needs."""
    invoices = list(invoices)
    asked = [invoice for invoice in invoices if invoice.state == "Waiting for replies"]
    prefetch_related_objects(asked, Prefetch("shares", Share.objects.for_status()))
    with_silence(share for invoice in asked if invoice.is_past_answers for share in invoice.shares.all())
    if issued := [invoice for invoice in invoices if invoice.state == "Issued"]:
        unpaid = Recharge.objects.with_changes(*issued).unpaid_invoices()
        for invoice in issued:
            invoice.is_unpaid = invoice.pk in unpaid
    return invoices
