"""What is paid to which school, and when."""

from django.db import models
from django.db.models import F, Q, Sum
from django.utils import timezone

from clusters.models import School
from common.money import pounds


def unpaid(path=""):
    """The condition that no invoice pays the instalment at `path`, or that it was cancelled."""
    return Q(**{f"{path}invoice": None}) | Q(**{f"{path}invoice__credit_note__isnull": False})


class InstalmentQuerySet(models.QuerySet):
    def unpaid(self):
        return self.filter(unpaid())

    def due(self):
        """Those that should be paid by now."""
        return self.unpaid().filter(due_on__lte=timezone.localdate())

    def paid_pence(self):
        """The sum of those that are paid or being paid."""
        return self.aggregate(paid=Sum("pence", filter=~unpaid(), default=0))["paid"]

    def of_undecided(self):
        """Those of requests that are being decided again."""
        return self.filter(request__decided_at=None)

    def of_budget(self, budget):
        return self.filter(request__budget=budget)

    def for_listing(self):
        return self.select_related("school", "invoice__credit_note").order_by("due_on", "school__name", "pk")

    def for_paying(self):
        return self.for_listing().select_related("school__authority")

    def of_closed_schools(self, groups):
        """The unpaid ones of open `groups` that are due after their school has closed."""
        rows = self.unpaid().filter(request__budget__group__in=groups, request__budget__group__closed_at=None)
        return rows.filter(school__status=School.Status.CLOSED).exclude(due_on__lte=F("school__closes_on"))


class Instalment(models.Model):
    """A part of an award. All of them together are what a budget has awarded."""

    request = models.ForeignKey("funding.FundingRequest", on_delete=models.PROTECT, related_name="instalments")
    school = models.ForeignKey("clusters.School", on_delete=models.PROTECT, related_name="+")
    due_on = models.DateField()
    pence = models.BigIntegerField()
    invoice = models.ForeignKey(
        "ledger.SharedInvoice",
        on_delete=models.PROTECT,
        null=True,
        blank=True,
        related_name="+",
        help_text="By which the fund pays it. Until then it is only promised",
    )

    objects = InstalmentQuerySet.as_manager()

    class Meta:
        constraints = [models.CheckConstraint(condition=Q(pence__gt=0), name="instalment_of_something")]

    def __str__(self):
        return f"{pounds(self.pence)} for {self.school}"

    @property
    def is_paid(self):
        """Needs `invoice__credit_note`."""
        return self.invoice is not None and not self.invoice.is_cancelled


def promised_from(fund, besides):
    """The instalments that `fund` has still to pay. None of them holds up the invoice `besides` if that pays awards."""
    if besides and besides.is_payout and besides.about:
        return Instalment.objects.none()
    return Instalment.objects.unpaid().filter(request__budget__fund=fund)
