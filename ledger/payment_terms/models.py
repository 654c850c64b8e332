"""How a group's recharges are paid, and up to when its books are closed."""

from datetime import timedelta

from django.db import models
from django.db.models import Q
from django.utils import timezone


class PaymentTerms(models.Model):
    """How a group's recharges are paid. A group without a row keeps to the defaults."""

    group = models.OneToOneField("clusters.Group", on_delete=models.CASCADE, related_name="payment_terms")
    days_to_pay = models.PositiveSmallIntegerField("days to pay", default=30)
    remind_every = models.PositiveSmallIntegerField("days between reminders", default=14, help_text="0: no reminders")
    small_up_to_pence = models.PositiveIntegerField(
        "settle small amounts with the next recharge, up to", default=0, help_text="0: every recharge is paid by itself"
    )
    decision = models.ForeignKey(
        "meetings.Decision",
        on_delete=models.PROTECT,
        null=True,
        blank=True,
        related_name="+",
        verbose_name="decision that agreed this",
    )
    pay_to = models.CharField(
        "how members pay into the group’s funds",
        max_length=200,
        blank=True,
        default="",
        db_default="",
        help_text="Printed on invoices for fees. For example, account name, sort code and account number",
    )
    closed_until = models.DateField(
        "books closed up to", null=True, blank=True, help_text="Nothing is issued with an earlier posting date"
    )
    version = models.PositiveIntegerField(default=1, db_default=1, editable=False)

    class Meta:
        constraints = [
            models.CheckConstraint(
                condition=Q(days_to_pay__gte=1, days_to_pay__lte=120),
                name="terms_days_to_pay",
                violation_error_message="Give schools between 1 and 120 days to pay.",
            ),
            models.CheckConstraint(
                condition=Q(small_up_to_pence=0) | Q(decision__isnull=False),
                name="terms_small_amounts_were_agreed",
                violation_error_message="Choose the decision by which the schools agreed to this.",
            ),
        ]

    def __str__(self):
        return f"Payment terms of {self.group}"

    @classmethod
    def of_group(cls, group):
        """Those of `group`, or the defaults, not saved."""
        return cls.objects.filter(group=group).first() or cls(group=group)

    def due_on(self, pence):
        """By when what is issued today is to be paid; None for a small amount that waits for the next recharge."""
        if abs(pence) <= self.small_up_to_pence:
            return None
        return timezone.localdate() + timedelta(days=self.days_to_pay)
