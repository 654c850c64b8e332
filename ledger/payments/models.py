"""Payments of recharges. None counts because one person says so."""

from django.conf import settings
from django.db import models
from django.db.models import F, Q
from django.utils import timezone

from clusters.permissions.scope import Scope, ScopedQuerySet
from clusters.permissions.table import Permission
from clusters.schools.models import school_names
from common.money import pounds
from ledger.recharges.models import PARTIES, Recharge

PERSON = settings.AUTH_USER_MODEL
IN_LISTS = ["amount_pence", "paid_on", "reference", "recorded_at", "recorded_by_payer", "recorded_by__name"]
IN_LISTS += [f"recharge__invoice__{column}" for column in ("title", "group", "delivered_on", "invoiced_on")]
IN_LISTS += ["recharge__left_pence", "recharge__debtor_fund__name", "recharge__creditor_fund__name"]
IN_LISTS += school_names("recharge__debtor_school", "recharge__creditor_school")
IN_LISTS += ["recharge__debtor_school__status", "recharge__creditor_school__status"]


class PaymentQuerySet(ScopedQuerySet):
    def not_undone(self):
        return self.filter(undone_at__isnull=True)

    def confirmed(self):
        """Those that count."""
        return self.not_undone().filter(confirmed_at__isnull=False)

    def to_confirm(self):
        """Those that someone else has to confirm."""
        return self.not_undone().filter(confirmed_at__isnull=True)

    def between(self, schools, *, groups):
        """Those that any of `schools` makes or gets, and those for what any of `groups` shares."""
        side = Q(recharge__debtor_school__in=schools) | Q(recharge__creditor_school__in=schools)
        return self.filter(side | Q(recharge__invoice__group__in=groups))

    def for_listing(self):
        """The oldest first, with what lists of payments say."""
        joined = ("recorded_by", "recharge__invoice", *(f"recharge__{party}" for party in PARTIES))
        return self.select_related(*joined).only(*IN_LISTS).order_by("pk")

    def for_guard(self):
        joined = ("recharge__invoice__group", "recharge__debtor_school", "recharge__creditor_school")
        return super().for_guard().select_related(*joined)


class Payment(models.Model):
    """Someone recorded that a recharge, or part of it, was paid. It counts once someone else confirms it. A trigger
    lets it be confirmed and undone once each, and otherwise never changed."""

    SCOPE = Scope(
        school="recharge__debtor_school_id",
        lender="recharge__creditor_school_id",
        group="recharge__invoice__group_id",
    )
    MAY_SEE = Permission.RECHARGE_RECORD

    recharge = models.ForeignKey(Recharge, on_delete=models.PROTECT, related_name="payments")
    amount_pence = models.BigIntegerField("amount paid", help_text="Negative if the creditor gave money back")
    paid_on = models.DateField("date of the payment", default=timezone.localdate)
    reference = models.CharField("journal or invoice reference", max_length=80, blank=True)
    recorded_by = models.ForeignKey(PERSON, on_delete=models.PROTECT, related_name="payments_recorded")
    recorded_at = models.DateTimeField(default=timezone.now)
    recorded_by_payer = models.BooleanField(help_text="Then only the other side can confirm it")
    confirmed_by = models.ForeignKey(
        PERSON, on_delete=models.PROTECT, null=True, blank=True, related_name="payments_confirmed"
    )
    confirmed_at = models.DateTimeField(null=True, blank=True)
    undone_by = models.ForeignKey(PERSON, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    undone_at = models.DateTimeField(null=True, blank=True)
    undo_reason = models.CharField("why it was undone", max_length=300, blank=True)

    objects = PaymentQuerySet.as_manager()

    class Meta:
        indexes = [
            models.Index(
                fields=["recharge"],
                name="payment_to_confirm",
                condition=Q(confirmed_at__isnull=True, undone_at__isnull=True),
            ),
        ]
        constraints = [
            models.CheckConstraint(
                condition=~Q(amount_pence=0),
                name="payment_of_something",
                violation_error_message="Enter how much was paid.",
            ),
            models.CheckConstraint(
                condition=~Q(reference=""),
                name="payment_has_a_reference",
                violation_error_message="Enter the journal or invoice reference.",
            ),
            models.CheckConstraint(
                condition=Q(confirmed_at__isnull=True, confirmed_by__isnull=True)
                | Q(confirmed_at__isnull=False, confirmed_by__isnull=False) & ~Q(confirmed_by=F("recorded_by")),
                name="payment_confirmed_by_somebody_else",
                violation_error_message="You recorded this payment, so someone else must confirm it.",
            ),
            models.CheckConstraint(
                condition=Q(undone_at__isnull=True, undone_by__isnull=True, undo_reason="")
                | Q(undone_at__isnull=False, undone_by__isnull=False) & ~Q(undo_reason=""),
                name="payment_undone_for_a_reason",
                violation_error_message="Enter why the payment is undone.",
            ),
        ]

    def __str__(self):
        return f"{self.reference}, for recharge {self.recharge_id}"

    def get_absolute_url(self):
        return self.recharge.get_absolute_url()

    @property
    def amount(self):
        """ "£214.29", without its sign."""
        return pounds(abs(self.amount_pence))

    @property
    def payer(self):
        return self.recharge.creditor if self.amount_pence < 0 else self.recharge.debtor

    @property
    def payee(self):
        return self.recharge.debtor if self.amount_pence < 0 else self.recharge.creditor

    @property
    def is_credited(self):
        """Whether its invoice was cancelled after it was recorded, so that it must be refunded rather than undone.
        A payment recorded later is for small amounts that the recharge still carries.
        Needs the invoice's `credit_note`."""
        invoice = self.recharge.invoice
        return invoice.is_cancelled and invoice.credit_note.issued_at >= self.recorded_at
