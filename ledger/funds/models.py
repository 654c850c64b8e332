"""A group's funds: fees go in, money comes out, and they are never overdrawn."""

from django.conf import settings
from django.db import models
from django.db.models import F, Q, Sum, Value
from django.db.models.functions import Coalesce
from django.urls import reverse
from django.utils import timezone

from clusters.permissions.scope import Scope, ScopedQuerySet
from clusters.permissions.table import Permission

OTHER_PROMISES = []
"""What apps above the ledger have promised from funds, such as awards. Each adds a function of a fund and the invoice
`besides`, which returns rows with `pence`. The ledger can't import those apps, yet invoices of every kind take money
out of funds here."""


class FundQuerySet(ScopedQuerySet):
    def for_guard(self):
        return super().for_guard().select_related("group__authority")

    def of_group(self, group):
        return self.filter(group=group)

    def open(self):
        return self.filter(closed_at=None)

    def with_balance(self):
        return self.annotate(balance_pence=Coalesce(Sum("lines__amount_pence"), 0))

    def for_listing(self):
        return self.with_balance().order_by("name", "pk")


class Fund(models.Model):
    """Money that a group holds together, such as a partnership's fees."""

    SCOPE = Scope(group="group_id")
    MAY_SEE = Permission.FUND_VIEW

    group = models.ForeignKey("clusters.Group", on_delete=models.PROTECT, related_name="funds")
    name = models.CharField(max_length=120)
    closed_at = models.DateTimeField(null=True, blank=True, editable=False, help_text="Only its lines are kept")

    objects = FundQuerySet.as_manager()

    class Meta:
        constraints = [
            models.UniqueConstraint(
                fields=["group", "name"],
                name="fund_name_once_per_group",
                violation_error_message="The group already has a fund with this name. Choose another name.",
            ),
        ]

    def __str__(self):
        return self.name

    def get_absolute_url(self):
        return reverse("ledger:fund", args=[self.pk])

    @property
    def why_closed(self):
        """Why no money can go in or out; empty while it can."""
        return f"The fund “{self}” is closed." if self.closed_at else ""

    def balance(self):
        """What is in it, in pence. One query."""
        return self.lines.aggregate(pence=Coalesce(Sum("amount_pence"), 0))["pence"]

    def flows(self):
        """{"came_in": pence, "went_out": pence}. One query."""
        came, went = Q(amount_pence__gt=0), Q(amount_pence__lt=0)
        return self.lines.aggregate(
            came_in=Sum("amount_pence", filter=came, default=0), went_out=-Sum("amount_pence", filter=went, default=0)
        )

    def unpromised(self):
        """What is in it and isn't `held_back`, in pence. Two queries."""
        return self.balance() - sum(self.held_back())

    def held_back(self, besides=None):
        """(promised, still to be refunded): the pence of its balance that can't be spent. One query.

        It has promised its part of shared invoices about which schools were asked and that aren't issued yet, and
        OTHER_PROMISES, leaving out what the invoice `besides` pays. What it paid of a cancelled invoice is in its
        balance at once, but the school has the money until the refund is confirmed."""
        subsidies = self.subsidised.asked().exclude(pk=besides and besides.pk)
        payouts = self.invoices.filter(cancels__net_pence__lt=0, cancels__corrects=None, recharges__left_pence__gt=0)
        subsidies_to_refund = self.subsidised.filter(recharges__debtor_fund=self, recharges__left_pence__lt=0)
        rows = subsidies.values_list("subsidy_net_pence", Value(0)).union(
            *(find(self, besides).values_list("pence", Value(0)) for find in OTHER_PROMISES),
            payouts.values_list(Value(0), "recharges__left_pence"),
            subsidies_to_refund.values_list(Value(0), -F("recharges__left_pence")),
            all=True,
        )
        return sum(promised for promised, _ in rows), sum(refund for _, refund in rows)


class FundLineQuerySet(models.QuerySet):
    def for_listing(self):
        """The latest first."""
        return self.select_related("invoice__credit_note", "entered_by").order_by("-entered_on", "-pk")


class FundLine(models.Model):
    """Money that came into a fund or, if negative, went out of it: by an issued invoice, or as someone entered it,
    such as the opening balance."""

    fund = models.ForeignKey(Fund, on_delete=models.PROTECT, related_name="lines")
    invoice = models.OneToOneField(
        "ledger.SharedInvoice", on_delete=models.PROTECT, null=True, blank=True, related_name="fund_line"
    )
    text = models.CharField("what it is", max_length=150)
    amount_pence = models.BigIntegerField()
    entered_on = models.DateField(default=timezone.localdate)
    entered_by = models.ForeignKey(settings.AUTH_USER_MODEL, on_delete=models.PROTECT, related_name="+")

    objects = FundLineQuerySet.as_manager()

    class Meta:
        constraints = [
            models.CheckConstraint(
                condition=~Q(amount_pence=0), name="fund_line_of_something", violation_error_message="Enter an amount."
            ),
        ]

    def __str__(self):
        return f"{self.fund}: {self.text}"
