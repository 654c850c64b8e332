"""What an authority sees of all that its groups award: sums by group, need and size of school, no league table."""

from collections import Counter
from dataclasses import dataclass

from django.db.models import Count, Q, Sum
from django.utils import timezone
from django.utils.functional import cached_property

from clusters import members
from clusters.models import Succession
from common.money import short_pounds
from funding.models import Budget, FundingRequest, Instalment, Purse
from funding.requests.models import Need
from funding.results.worked import FEW

SIZES = {"Under 150 pupils": 150, "150 to 300": 301, "Over 300": 10**6}


@dataclass
class Totals:
    """All money of one school year. A few queries, however many groups there are."""

    budgets: list
    schools: list

    @classmethod
    def of_year(cls, authority, year):
        budgets = list(Budget.objects.of_authority(authority).in_year(year).with_sums().for_listing())
        budgets.sort(key=lambda budget: (budget.group.name, budget.name))
        if not budgets:
            return cls([], [])
        groups = {budget.group_id for budget in budgets}
        day = min(timezone.localdate(), max(budget.last_day for budget in budgets))
        return cls(budgets, list(members.schools_in(groups, day).schools()))

    @property
    def purse(self):
        """Of all budgets together."""
        purses = [budget.purse() for budget in self.budgets]
        names = ("amount", "reserve", "awarded", "from_reserve", "paid")
        return Purse(*(sum(getattr(purse, name) for purse in purses) for name in names))

    @property
    def largest(self):
        return max((budget.amount_pence for budget in self.budgets), default=0)

    def by_need(self):
        """(label, pence, text) for each need. Sums that are about fewer than five pupils are left out."""
        awarded = FundingRequest.objects.awarded().filter(budget__in=self.budgets).order_by().values("need")
        projects = Count("pk", filter=Q(kind=FundingRequest.Kind.PROJECT))
        rows = awarded.annotate(pence=Sum("awarded_pence"), number=Sum("pupils", default=0), projects=projects)
        rows = sorted(rows, key=lambda row: (-row["pence"], row["need"]))
        return [
            (Need(row["need"]).label, row["pence"], short_pounds(row["pence"]))
            for row in rows
            if row["projects"] or row["number"] >= FEW
        ]

    def by_school(self):
        """[(title, [(label, pence, text)])]: what schools get for each pupil on roll, by size and by phase.
        A school whose roll isn't known is left out, and so is its money."""
        rows = Instalment.objects.filter(request__budget__in=self.budgets).order_by().values_list("school")
        got = Counter(dict(rows.annotate(Sum("pence"))))
        for former, academy in self._academies.items():
            got[academy] += got.pop(former, 0)
        schools = [each for each in self.schools if each.pupils]
        sizes = [(next(size for size, end in SIZES.items() if each.pupils < end), each) for each in schools]
        phases = [(each.phase or "Other", each) for each in schools]
        return [
            ("For each pupil, by size of school", _per_pupil(sizes, got, SIZES)),
            ("For each pupil, by phase", _per_pupil(phases, got, sorted({phase for phase, _ in phases}))),
        ]

    def never_asked(self):
        """The schools that have sent no request, under this name or before they converted."""
        asked = FundingRequest.objects.filter(budget__in=self.budgets).exclude(sent_at=None, panel_asks="")
        asked = asked.values_list("school", "partners")
        known = {self._academies.get(school, school) for pair in asked for school in pair}
        return [school for school in self.schools if school.pk not in known]

    @cached_property
    def _academies(self):
        """{id of a former school: id of the one of `schools` that it became}."""
        return Succession.objects.former_schools({school.pk for school in self.schools})


def _per_pupil(kinds, got, order):
    pence, pupils = Counter(), Counter()
    for kind, school in kinds:
        pence[kind] += got.get(school.pk, 0)
        pupils[kind] += school.pupils
    found = [(kind, round(pence[kind] / pupils[kind], -2)) for kind in order if pupils[kind]]
    return [(kind, amount, short_pounds(int(amount))) for kind, amount in found]
