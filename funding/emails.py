"""The emails about shared budgets: who is told what."""

from clusters import members
from clusters.emails import tell_members
from clusters.permissions.people import people_with
from clusters.permissions.table import MONEY_MANAGERS, Permission, Role
from common.money import pounds
from funding.models import Budget
from outbox import actions as outbox

PLAN_NEXT = "Next, plan when a panel meets"


def who_runs(budget):
    """The chair and the organisers of its group."""
    return people_with({Role.CHAIR, Role.ORGANISER}, on=budget.group)


def who_asks(request, schools=None):
    """The budget holders of `schools`, by default the one that asks, and whoever wrote `request` unless they left."""
    people, author = set(members.budget_holders(schools or [request.school])), request.drafted_by
    return people | {author} if author.has_perm(Permission.FUNDING_WRITE, request) else people


def people_of(panel):
    return [member.person for member in panel.select_related("person")]


def nobody_decides(budget, *, about, is_urgent=False, has_panel=False):
    """Whoever chooses the panel or, where there is no such person, the officers."""
    runs = list(who_runs(budget))
    to = runs or members.officers_of(budget.group.authority)
    said = {"is_urgent": is_urgent, "has_panel": has_panel, "has_organiser": bool(runs)}
    outbox.send("funding/emails/nobody_decides", to=to, about=about, budget=budget, **said)


def set_up(budget, *, by):
    """Whoever runs it, and whoever holds the money."""
    for line in (f"The group can award {budget.amount}", PLAN_NEXT):
        outbox.tell(line, to=who_runs(budget), about=budget, by=by)
    _tell_holder(budget, by=by)


def amount_changed(budget, before, *, by):
    """The same people."""
    line = f"{budget.group} can now award {budget.amount}. It was {before.amount}"
    tell_members(line, to=[*who_runs(budget), *_who_holds(budget)], about=budget, by=by)


def rules_changed(budget, before, rules, *, by):
    """The same people, and whoever held the money before."""
    to = [*who_runs(budget), *_who_holds(budget), *_who_holds(before)]
    tell_members(f"{by} changed it: {rules}", to=to, about=budget, by=by)
    if budget.holder_id != before.holder_id:
        _tell_holder(budget, by=by)


def who_hears_of_removal(budget):
    """The council's officers, and whoever runs it, holds the money or is on its panel. Once a panel is planned, all the
    group's people."""
    people = {*members.officers_of(budget.group.authority), *who_runs(budget), *_who_holds(budget)}
    people.update(people_of(budget.panel.still_there()))
    return people.union(members.who_is_told(budget.group)) if budget.rounds.exists() else people


def removed(budget, *, by):
    """Those people, in their summary."""
    line = f"{by} removed {budget}, so its {budget.amount} won’t be awarded"
    outbox.tell(line, to=who_hears_of_removal(budget), about=budget.group, must_act=True, by=by)


def to_be_sent(budget, pence, *, by):
    """Whoever holds the money, and whoever records that it has gone."""
    line = f"{pounds(pence)} of awards is to be sent to the schools, and then recorded as paid, unless that’s been done"
    if budget.holder and budget.holder.is_closed:
        line += f". {budget.holder}, which held the money, has closed: change the budget to say who holds it now"
    to = [*_who_holds(budget), *people_with(MONEY_MANAGERS, on=budget.group)]
    tell_members(line, to=to, about=budget, must_act=True, by=by)


def holders_of(fund):
    """[(whoever holds the money, the budget)] if `fund` is that of a budget."""
    return [(_who_holds(budget), budget) for budget in Budget.objects.filter(fund=fund)]


def _tell_holder(budget, *, by):
    holder, authority = budget.holder, budget.group.authority
    line = f"{holder or authority} holds {budget.amount} that {budget.group} can award. If that’s wrong, tell {by}"
    tell_members(line, to=_who_holds(budget), about=budget, must_act=True, by=by)


def _who_holds(budget):
    return members.budget_holders([budget.holder]) if budget.holder else members.officers_of(budget.group.authority)
