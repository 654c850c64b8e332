"""How much of a booking or of cover was used, as both schools agree. Once a month it becomes a recharge."""

from datetime import timedelta

from django.conf import settings
from django.db import models
from django.db.models import F, Q
from django.db.models.functions import Round
from django.utils import timezone

from clusters.permissions.roles import BUDGET_HOLDERS, roles_of
from clusters.permissions.scope import ScopedQuerySet
from common import dates
from common.money import pounds
from ledger.models import Recharge
from ledger.recharges.calculation import route_between
from resources.prices import Priced, amount

PERSON = settings.AUTH_USER_MODEL


def first_of_month():
    """The day on which this month began."""
    return timezone.localdate().replace(day=1)


class UsedQuerySet(ScopedQuerySet):
    def with_recharge(self):
        """Load what `recharge.is_cancelled` needs."""
        return self.select_related("recharge__invoice__credit_note")

    def to_agree(self, user):
        """Those that wait for a school of `user`: to say how much was used, or to confirm what someone else said for
        the other school."""
        schools = roles_of(user).places_with("school", BUDGET_HOLDERS)
        rows, sides = self.took_place().filter(agreed_at=None).order_by(), []
        for side in ("school", self.model.LENDER):  # one query for each, so that each has its index
            answers = Q(stated_for__isnull=False) & ~Q(stated_for=F(side)) & ~Q(stated_by=user)
            first = Q(stated_for=None) if side == self.model.SAYS_FIRST else Q()
            sides.append(rows.filter(answers | first, **{f"{side}__in": schools}).values("pk"))
        return self.filter(pk__in=sides[0].union(sides[1])).order_by("starts_at", "pk")

    def to_charge(self):
        """Those that cost something, that both schools agreed before this month, and that are on no recharge yet."""
        return self.alias(net_pence=Round(F("rate_pence") * F("used_quantity"))).filter(
            agreed_at__lt=dates.midnight(first_of_month()),
            recharge=None,
            rate_pence__isnull=False,
            net_pence__gt=0,
        )


class Used(Priced):
    """A row for whose use `school` pays `lender`. One of them says how much it was. It counts once the other one has
    said the same."""

    LENDER = "lender"
    SAYS_FIRST = "school"
    """The school that is asked first. The other may be quicker."""

    used_quantity = models.DecimalField(max_digits=7, decimal_places=2, null=True, blank=True)
    stated_by = models.ForeignKey(PERSON, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    stated_for = models.ForeignKey("clusters.School", on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    agreed_by = models.ForeignKey(PERSON, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    agreed_at = models.DateTimeField(null=True, blank=True, editable=False)
    recharge = models.ForeignKey("ledger.Recharge", on_delete=models.PROTECT, null=True, blank=True, related_name="+")

    class Meta:
        abstract = True
        indexes = [
            models.Index(
                fields=["agreed_at"],
                name="%(class)s_to_charge",
                condition=Q(recharge__isnull=True, rate_pence__isnull=False, agreed_at__isnull=False),
            )
        ]
        constraints = [
            *Priced.Meta.constraints,
            models.CheckConstraint(
                condition=Q(used_quantity__isnull=True, stated_by__isnull=True, stated_for__isnull=True)
                | Q(used_quantity__gte=0, stated_by__isnull=False, stated_for__isnull=False),
                name="%(class)s_use_is_stated_for_a_school",
            ),
            models.CheckConstraint(
                condition=Q(agreed_at__isnull=True, agreed_by__isnull=True, recharge__isnull=True)
                | Q(agreed_at__isnull=False, agreed_by__isnull=False, used_quantity__isnull=False)
                & (Q(rate_pence__isnull=True) | ~Q(agreed_by=F("stated_by"))),
                name="%(class)s_use_is_agreed_by_two",
                violation_error_message="Someone at the other school has to confirm this.",
            ),
        ]

    @property
    def used(self):
        """ "2.5 hours", with who says so while the other school hasn't confirmed it."""
        if self.used_quantity is None:
            return ""
        return self.used_amount if self.agreed_at else f"{self.used_amount}, as {self.stated_for} says"

    @property
    def used_cost(self):
        return self.to_pay_for(self.used_quantity)

    @property
    def used_on(self):
        """The day on which it begins; None while none is chosen."""
        return self.starts_at and dates.in_london(self.starts_at).date()

    @property
    def is_by_journal(self):
        """Whether the school pays without VAT. False while there is no lender. Needs both schools."""
        return route_between(self.school, self.lender, on=self.used_on) == Recharge.Route.JOURNAL

    def to_pay_for(self, quantity):
        """ "£24.00 plus £4.80 VAT", or without VAT where the school pays by journal. Needs both schools."""
        net, vat = self.cost_of(quantity)
        if vat and self.is_by_journal:
            return f"{pounds(net)} by journal (no VAT)"
        return self.cost_in_text(quantity)

    def estimate(self, quantity):
        """The price with what `quantity` comes to, unless that is None: "£12 an hour: about £24.00"."""
        price = self.net_price if self.vat_percent and self.is_by_journal else self.price
        return price if self.is_free or quantity is None else f"{price}: about {self.to_pay_for(quantity)}"

    @property
    def used_amount(self):
        return amount(self.used_quantity, self.rate_unit or "hour")

    @property
    def recharge_month(self):
        """ "November": the month that its recharge is for. Empty until it has one."""
        if not self.recharge:
            return ""
        return f"{self.recharge.invoice.delivered_on or self.recharge.invoice.invoiced_on:%B}"

    @property
    def to_be_charged_on(self):
        """The first day of the month after it was agreed. None if it costs nothing or is already charged."""
        if self.recharge_id or not self.agreed_at or not any(self.cost_of(self.used_quantity)):
            return None
        return dates.first_of_next_month(timezone.localdate(self.agreed_at))

    @property
    def is_figure_open(self):
        """Whether the agreed figure has a price and isn't recharged yet. A figure of 0 is never recharged, so it stays
        open only until the end of the next month."""
        last_month = (first_of_month() - timedelta(days=1)).replace(day=1)
        is_recent = bool(self.agreed_at) and timezone.localdate(self.agreed_at) >= last_month
        return is_recent and not (self.recharge_id or self.is_free)

    def sides_of(self, user):
        """Those of the two schools of which `user` is head teacher or business manager."""
        led = roles_of(user).places_with("school", BUDGET_HOLDERS)
        return [school for school in (self.lender, self.school) if school.pk in led]

    def may_replace_figure(self, user):
        """Whether `user` can replace the figure that both agreed. Until it's recharged the lender can, who would
        otherwise correct the recharge. The school that pays can't take back what it agreed."""
        return self.is_figure_open and self.lender in self.sides_of(user)

    def other_side(self, school):
        return self.school if school == self.lender else self.lender

    def answers_for(self, user):
        """The school for which `user` can confirm or correct what the other one said; None if it isn't their turn."""
        if self.agreed_at or not self.stated_for or user == self.stated_by:
            return None
        return next((school for school in self.sides_of(user) if school != self.stated_for), None)
