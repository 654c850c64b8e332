"""Money that the North cluster awards: one panel has met, the next one reads three requests."""

from datetime import date
from decimal import Decimal

from clusters import actions as groups
from common.school_days import first_of_year, year_in_words, year_of
from devtools.demo.lookup import due_in_term, heads, holder, on, school, school_day, school_day_from
from devtools.demo.people import PRIMARY
from funding import actions as budgets
from funding.models import Budget, CostLine, FundingRequest, Round
from funding.panel import actions as panel
from funding.payments import actions as payments
from funding.requests import actions as requests
from funding.rounds import actions as rounds
from ledger.payments.actions import confirm, record

CHAIR = 990003
BEFORE = [
    {
        "urn": 990002,
        "with": [990004],
        "kind": "project",
        "title": "A quiet room that two schools share",
        "need": "autism",
        "difficulty": "Eleven pupils can’t stay in class when it is loud.",
        "tried": "Ear defenders and a corner in the corridor.",
        "plan": "We turn a store room into a quiet room, and both schools use it.",
        "support": "place",
        "worked_if": "Pupils come back to class within 20 minutes.",
        "lines": [("Furniture and lights", 1, 6_200_00)],
        "why": "Two schools benefit from it, and it lasts.",
    },
    {
        "urn": 990005,
        "kind": "advice",
        "title": "A boy who won’t come in",
        "need": "social",
        "difficulty": "He stops at the gate each morning.",
        "tried": "A later start, and breakfast with an adult he likes.",
        "lines": [],
        "why": "Visit Brook Lane, which has had the same problem. Begin with half an hour a day.",
    },
]
NEXT = [
    {
        "urn": 990001,
        "title": "Nine children who can’t yet say what they need",
        "need": "speech",
        "years": "Reception and year 1",
        "pupils": 9,
        "difficulty": "They speak in one or two words. Three have waited for a therapist since March.",
        "tried": "Ten minutes of talk a day in small groups. Four children moved on; these nine need more.",
        "plan": "A therapist shows the teaching assistant how, and she works with each child three times a week.",
        "support": "staff",
        "worked_if": "At least seven of nine speak in sentences in July.",
        "terms": 2,
        "own_share_pence": 212_00,
        "lines": [("Teaching assistant, hours", 72, 15_50), ("Speech therapist, visits", 4, 185_00)],
    },
    {
        "urn": 990004,
        "kind": "pupil",
        "case_reference": "2291",
        "years": "Year 4",
        "need": "physical",
        "difficulty": "Needs an adult at lunch and on the stairs.",
        "tried": "Two members of staff share it, and nobody else gets a break.",
        "plan": "A lunchtime assistant, trained by the physiotherapist.",
        "support": "adult",
        "worked_if": "Eats with friends every day.",
        "terms": 3,
        "lines": [("Lunchtime assistant, hours", 100, 16_00)],
    },
    {
        "urn": 990007,
        "with": [990002],
        "kind": "project",
        "title": "Forest mornings for 12 pupils",
        "need": "social",
        "difficulty": "They find it hard to wait, to lose and to ask for help.",
        "tried": "A lunchtime club, which helped six of them.",
        "plan": "A morning a week in the wood with two adults.",
        "support": "small_groups",
        "worked_if": "Half as many are sent out of class by summer.",
        "lines": [("Two forest school leaders and transport, mornings", 12, 450_00)],
    },
]


def build(made, *, officer):
    """Give the cluster money, let one panel decide, and let the next one read."""
    north, chair, today = made["North primary cluster"], holder(CHAIR), school_day(0)
    north.refresh_from_db()
    days = [(school_day(closes), school_day(meets)) for closes, meets in ((-25, -20), (8, 13))]
    with on(school_day(-50)):
        groups.use(north, [*north.features, "funding"], by=holder(990001))
        north.refresh_from_db()
        budget = Budget(
            group=north,
            name=f"SEND money {year_in_words(year_of(today))}",
            first_day=first_of_year(today),
            last_day=date(year_of(today) + 1, 8, 31),
            amount_pence=48_000_00,
            reserve_pence=4_000_00,
            conditions="Only for what a school can’t pay from its own SEND budget.",
        )
        budget = budgets.set_up(budget, by=officer)
        posts = [each.posts.get(job="head") for each, _ in heads(PRIMARY[north.name])]
        panel.choose(
            budget, posts, reserve=[post for post in posts if post.user == chair], seen=budget.version, by=chair
        )
        for member in budget.panel.all():
            panel.accept(member)
        rounds.plan([Round(budget=budget, closes_on=closes, panel_on=meets) for closes, meets in days], by=chair)
    with on(school_day(-30)):
        asked = [(_ask(budget, each), each["why"]) for each in BEFORE]
    with on(school_day(-20)):
        for request, why in asked:
            for member in budget.panel.exclude(school__in=request.schools):
                panel.vote(request, person=member.person, is_for=True, by=chair)
            outcome = "advice" if request.kind == "advice" else "all"
            panel.decide(request, outcome=outcome, reason=why, by=chair)
    paid_on = max(school_day(-18), school_day_from(budget.first_day))  # in September, the panel met before the summer
    with on(paid_on), due_in_term(budget.group):
        for recharge in payments.pay(budget, by=officer).recharges.all():
            confirm(record(recharge, reference="Journal 2140", by=officer), by=holder(recharge.payee.urn))
    with on(school_day(-1)):
        for each in NEXT:
            _ask(budget, each)


def _ask(budget, said):
    asks, own = school(said["urn"]), {"urn", "with", "lines", "why"}
    request = FundingRequest(
        budget=budget, school=asks, **{name: value for name, value in said.items() if name not in own}
    )
    lines = [CostLine(what=what, number=Decimal(number), each_pence=pence) for what, number, pence in said["lines"]]
    partners = [school(urn) for urn in said.get("with", ())]
    return requests.save(request, lines=lines, partners=partners, sends=True, by=holder(said["urn"]))
