"""A cluster that has money to award, and requests of its schools."""

from dataclasses import dataclass
from datetime import timedelta
from decimal import Decimal

import pytest
import time_machine
from django.utils import timezone

from clusters.models import Group
from funding import actions
from funding.models import Budget, CostLine, FundingRequest, Review, Round
from funding.panel import actions as panel
from funding.requests import actions as requests
from funding.results import actions as results
from tests.cast import Cast

WORDS = {
    "title": "Talking groups for reception",
    "need": "speech",
    "difficulty": "Nine children speak in one or two words.",
    "tried": "Ten minutes of talk a day.",
    "plan": "A therapist shows our teaching assistant how.",
    "support": "specialist",
    "worked_if": "Seven of nine speak in sentences in July.",
}


@dataclass
class Money:
    """The cluster's £10,000.00, with a reserve of £1,000.00, and a panel in three weeks."""

    cast: Cast
    budget: Budget
    round: Round

    def request(self, pence=100_000, school=None, **fields):
        """One of Moss Bank, or of `school`, that the panel has."""
        return self.draft(pence, school, sends=True, **fields)

    def draft(self, pence=100_000, school=None, *, sends=False, is_urgent=False, partners=(), by=None, **fields):
        school = school or self.cast.moss_bank
        request = FundingRequest(budget=self.budget, school=school, **{**WORDS, **fields})
        lines = [CostLine(what="Therapist, visits", number=Decimal(1), each_pence=pence)]
        by = by or self.cast.member
        return requests.save(request, lines=lines, partners=partners, sends=sends, is_urgent=is_urgent, by=by)

    def sits(self, person, school=None, **fields):
        """`person` is on the panel."""
        fields = {"invited_by": self.cast.organiser, "accepted_at": timezone.now(), **fields}
        return self.budget.panel.create(person=person, school=school or self.cast.moss_bank, **fields)

    def award(self, request, *, by, outcome="all", reason="A clear plan", **fields):
        """`request` as the panel has decided about it, which needs no vote."""
        Budget.objects.update(has_votes=False)
        return panel.decide(request, outcome=outcome, reason=reason, by=by, **fields)


def give_money(cast, pence=1_000_000, reserve_pence=100_000):
    """The cluster's budget and its next panel."""
    cast.cluster.features = [Group.Feature.FUNDING]
    cast.cluster.save()
    today = timezone.localdate()
    budget = Budget(
        group=cast.cluster,
        name="SEND money",
        first_day=today - timedelta(days=30),
        last_day=today + timedelta(days=300),
        amount_pence=pence,
        reserve_pence=reserve_pence,
    )
    budget = actions.set_up(budget, by=cast.organiser)
    round = Round.objects.create(
        budget=budget, closes_on=today + timedelta(days=14), panel_on=today + timedelta(days=21)
    )
    return Money(cast, budget, round)


@pytest.fixture(autouse=True)
def a_day_in_january():
    """Schools are open, and the spring term has begun."""
    with time_machine.travel("2027-01-11T09:00Z"):
        yield


@pytest.fixture
def money(cast):
    return give_money(cast)


def written(money, request, *, reached="yes", text="They speak more.", **fields):
    """What the school says came of `request`, which was awarded."""
    request = money.award(request, by=money.cast.organiser)
    review = Review(request=request, reached=reached, text=text, spent_pence=request.awarded_pence, **fields)
    return results.review(review, by=money.cast.member)
