"""Money that a group awards for some time. Django finds the models of every feature here."""

from dataclasses import dataclass

from django.contrib.postgres.aggregates import ArrayAgg
from django.db import models
from django.db.models import Exists, F, OuterRef, Q, Sum
from django.urls import reverse
from django.utils import timezone

from clusters.models import School
from clusters.permissions.scope import Scope, ScopedQuerySet
from clusters.permissions.table import Permission
from common import dates
from common.money import pounds
from funding.panel.models import PanelMember, Remark, Vote
from funding.payments.models import Instalment, unpaid
from funding.questions.models import Question
from funding.requests.models import CostLine, FundingRequest
from funding.results.models import Disagreement, Review
from funding.rounds.models import Round

__all__ = [
    "Budget",
    "CostLine",
    "Disagreement",
    "FundingRequest",
    "Instalment",
    "PanelMember",
    "Question",
    "Remark",
    "Review",
    "Round",
    "Vote",
]


@dataclass(frozen=True)
class Purse:
    """What became of the money of one budget, or of several together, in pence."""

    amount: int
    reserve: int
    awarded: int
    """With what was awarded from the reserve."""
    from_reserve: int
    paid: int

    @property
    def reserve_left(self):
        return self.reserve - self.from_reserve

    @property
    def left(self):
        """What a panel can still award. The reserve is apart."""
        return self.amount - self.awarded - self.reserve_left

    @property
    def of_reserve(self):
        """The reserve as a purse of its own, for awarding from it."""
        return Purse(amount=self.reserve, reserve=0, awarded=self.from_reserve, from_reserve=0, paid=0)

    @property
    def promised(self):
        """What is awarded and not paid yet."""
        return self.awarded - self.paid


class BudgetQuerySet(ScopedQuerySet):
    def overlapping(self, groups, first_day, last_day):
        """Those of `groups` that run on any day from `first_day` to `last_day`."""
        rows = self.filter(group__in=groups, first_day__lte=last_day, last_day__gte=first_day)
        return rows.select_related("group").order_by("pk")

    def of_group(self, group):
        return self.filter(group=group)

    def of_authority(self, authority):
        """Those of its groups."""
        return self.filter(group__authority=authority)

    def current(self):
        return self.filter(first_day__lte=timezone.localdate(), last_day__gte=timezone.localdate())

    def not_ended(self):
        return self.filter(last_day__gte=timezone.localdate())

    def paid_by_council(self):
        """Those whose money no school holds."""
        return self.filter(holder=None)

    def without_panel(self, groups):
        """Those of open `groups` for which no panel is planned, though they haven't ended and hold more than a reserve.
        Also those whose panels have all closed while a request is back with its school: they have `has_sent_back`."""
        sent_back = FundingRequest.objects.sent_back().filter(budget=OuterRef("pk"), cant_wait=False)
        rounds = Round.objects.filter(budget=OuterRef("pk"))
        rows = self.filter(group__in=groups, group__closed_at=None).annotate(has_sent_back=Exists(sent_back))
        never_planned = Q(~Exists(rounds), amount_pence__gt=F("reserve_pence"), last_day__gte=timezone.localdate())
        rows = rows.filter(never_planned | Q(~Exists(rounds.open()), has_sent_back=True))
        return rows.select_related("group").order_by("pk")

    def in_year(self, year):
        """Those that begin in the school year from September of `year`."""
        return self.filter(first_day__range=(f"{year}-09-01", f"{year + 1}-08-31"))

    def locked(self, budget):
        """`budget` as it is now, locked until the transaction ends: whoever awards its money waits for each other."""
        rows = self.select_related("group__authority", "fund")
        return rows.select_for_update(no_key=True, of=["self"]).get(pk=budget.pk)

    def for_guard(self):
        return super().for_guard().select_related("group__authority", "holder", "fund")

    def for_listing(self):
        """The latest first."""
        return self.select_related("group").order_by("-first_day", "name", "pk")

    def with_due(self, groups, *, own=()):
        """Those of open `groups` from which something is to be paid now, with `due_pence`, of that `own_pence` to the
        schools `own`, and the ids of the `closed_schools` that get some of it."""
        due = Q(requests__instalments__due_on__lte=timezone.localdate()) & unpaid("requests__instalments__")
        is_closed = Q(requests__instalments__school__status=School.Status.CLOSED)
        rows = self.filter(group__in=groups, group__closed_at=None).annotate(
            due_pence=Sum("requests__instalments__pence", filter=due),
            own_pence=Sum("requests__instalments__pence", filter=due & Q(requests__instalments__school__in=own)),
            closed_schools=ArrayAgg("requests__instalments__school", filter=due & is_closed, default=[]),
        )
        return rows.filter(due_pence__gt=0).select_related("group").order_by("pk")

    def with_sums(self):
        """With what `purse` needs."""
        money, by_reserve = "requests__instalments__pence", Q(requests__from_reserve=True)
        return self.annotate(
            awarded_pence=Sum(money, default=0),
            from_reserve_pence=Sum(money, filter=by_reserve, default=0),
            paid_pence=Sum(money, filter=~unpaid("requests__instalments__"), default=0),
        )


class Budget(models.Model):
    """What a group can award to its schools from one day to another. A fund of the ledger holds the money."""

    SCOPE = Scope(group="group_id", authority="group__authority_id")
    MAY_SEE = Permission.FUNDING_VIEW

    group = models.ForeignKey("clusters.Group", on_delete=models.PROTECT, related_name="budgets")
    name = models.CharField(max_length=80, help_text="For example, SEND money 2026/27")
    first_day = models.DateField()
    last_day = models.DateField()
    amount_pence = models.BigIntegerField()
    how_worked_out = models.CharField(max_length=400, blank=True, editable=False)
    reserve_pence = models.BigIntegerField(default=0)
    holder = models.ForeignKey(
        "clusters.School",
        on_delete=models.PROTECT,
        null=True,
        blank=True,
        related_name="+",
        verbose_name="who holds the money?",
        help_text="Who pays it to the schools",
    )
    conditions = models.TextField(
        max_length=2000, blank=True, help_text="For example, only for pupils without an education, health and care plan"
    )
    has_votes = models.BooleanField("the panel votes", default=True)
    has_scores = models.BooleanField("the panel gives each request a score from 1 to 5", default=False)
    fund = models.OneToOneField("ledger.Fund", on_delete=models.PROTECT, related_name="budget", editable=False)
    version = models.PositiveIntegerField(default=1, db_default=1, editable=False)

    objects = BudgetQuerySet.as_manager()

    class Meta:
        constraints = [
            models.UniqueConstraint(
                fields=["group", "name"],
                name="budget_name_once_per_group",
                violation_error_code="name",
                violation_error_message="The group already has a budget with this name. Choose another name.",
            ),
            models.CheckConstraint(
                condition=Q(last_day__gt=F("first_day")),
                name="budget_ends_after_it_starts",
                violation_error_code="last_day",
                violation_error_message="The last day must be after the first.",
            ),
            models.CheckConstraint(
                condition=Q(reserve_pence__gte=0, amount_pence__gt=0, reserve_pence__lte=F("amount_pence")),
                name="budget_holds_its_reserve",
                violation_error_code="reserve_pence",
                violation_error_message="The reserve can’t be more than the whole amount.",
            ),
        ]

    def __str__(self):
        return self.name

    def get_absolute_url(self):
        return reverse("funding:budget", args=[self.pk])

    def open_to_requests(self):
        """The budgets in which schools can ask now: this one or, once it has ended, those of its group that haven't."""
        if not self.why_closed:
            return [self]
        return [] if self.group.is_closed else Budget.objects.of_group(self.group).not_ended().order_by("name", "pk")

    @property
    def is_current(self):
        return self.first_day <= timezone.localdate() <= self.last_day

    @property
    def is_over(self):
        return self.last_day < timezone.localdate()

    @property
    def why_closed(self):
        """Why schools can't ask for its money any more; empty while they can."""
        if self.is_over:
            return f"{self} ended on {dates.day(self.last_day)}, so schools can’t ask for it any more."
        return self.group.why_closed

    @property
    def held_by(self):
        """Needs `holder`."""
        return str(self.holder or "The council")

    @property
    def amount(self):
        return pounds(self.amount_pence)

    def purse(self):
        """How the money stands now. One query, unless `with_sums` has asked."""
        row = self if hasattr(self, "awarded_pence") else Budget.objects.with_sums().get(pk=self.pk)
        sums = (row.awarded_pence, row.from_reserve_pence, row.paid_pence)
        return Purse(self.amount_pence, self.reserve_pence, *sums)

    def limit_of_fund(self):
        """The pence that its fund can still give, if that is less than its `purse` has left; otherwise None."""
        purse, in_fund = self.purse(), max(self.fund.unpromised(), 0)
        return in_fund if in_fund < purse.left + purse.reserve_left else None
