"""Give a group money to award, change how much it is, and remove it."""

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from clusters import actions as groups
from clusters import history
from clusters.models import Group
from clusters.permissions.table import Permission
from common import constraints, editing
from common.money import pounds
from common.wording import listed
from funding import emails
from funding.models import Budget
from funding.payments.actions import follow_first_day
from ledger.funds.actions import IS_USED, NOT_ENOUGH, close, enter, is_unused, left_in, open_fund, rename
from ledger.models import Fund
from outbox import actions as outbox

LOWER_IT = "You can lower the amount instead."


@transaction.atomic
def set_up(budget, *, by):
    """Save the new `budget` of its group, and a fund of the group that holds the money."""
    budget.group = Group.objects.lock_open(budget.group)
    if reason := why_not_set_up(budget.group):
        raise ValidationError(reason)
    budget.fund = open_fund(Fund(group=budget.group, name=budget.name), by=by)
    constraints.save(budget)
    enter(budget.fund, pence=budget.amount_pence, text="Money to award", by=by)
    history.record(f"set up {budget}, with {budget.amount} to award", by=by, group=budget.group, about=budget)
    emails.set_up(budget, by=by)
    return budget


def why_not_set_up(group):
    """Why `group` can't get a budget; empty if it can."""
    if group.why_closed or Group.Feature.FUNDING in group.features:
        return group.why_closed
    return f"{group} doesn’t award money yet. Turn that on first, under “Choose what this group uses”."


@transaction.atomic
def give(budgets, *, by):
    """Set up the new `budgets` of several groups at once. Those that awarded no money before do so from now on."""
    for budget in sorted(budgets, key=lambda budget: budget.group.pk):
        if Group.Feature.FUNDING not in budget.group.features:
            groups.use(budget.group, [*budget.group.features, Group.Feature.FUNDING], by=by)
        set_up(budget, by=by)


@transaction.atomic
def change(budget, *, seen, by):
    """Save what was changed on `budget`. Raises ValidationError if less would be left than was awarded, and
    editing.Overtaken if it was changed after version `seen`."""
    before = editing.claim(budget, seen=seen)
    purse, rest = before.purse(), budget.amount_pence - budget.reserve_pence
    if purse.from_reserve > budget.reserve_pence:
        problem = f"{pounds(purse.from_reserve)} of the reserve has already been awarded. Enter that or more."
        raise ValidationError({"reserve_pence": problem})
    if purse.awarded - purse.from_reserve > rest:
        least = pounds(purse.awarded - purse.from_reserve + budget.reserve_pence)
        problem = f"To cover what’s already been awarded, it must be {least} or more."
        if unused := budget.reserve_pence - purse.from_reserve:
            problem = (
                f"{pounds(purse.awarded)} has been awarded and {pounds(unused)} is left in the reserve. "
                f"Enter {least} or more, or lower the reserve."
            )
        raise ValidationError({"amount_pence": problem})
    budget.fund = before.fund
    constraints.save(budget)
    if awards_follow(budget.first_day, before.first_day):
        follow_first_day(budget, by=by)
    if budget.name != before.name:
        rename(before.fund, budget.name, by=by)
    if more := budget.amount_pence - before.amount_pence:
        if not by.has_perm(Permission.FUND_VIEW, before.fund) and -more > max(left_in(before.fund), 0):
            raise ValidationError(NOT_ENOUGH.format(before.fund))
        enter(before.fund, pence=more, text="More money to award" if more > 0 else "Less money to award", by=by)
        history.record(f"changed {budget} to {budget.amount}", by=by, group=before.group, about=budget)
        emails.amount_changed(budget, before, by=by)
    if rules := _changed_rules(budget, before):
        history.record(f"changed {budget}: {listed(rules)}", by=by, group=before.group, about=budget)
        emails.rules_changed(budget, before, listed(rules), by=by)
    return budget


@transaction.atomic
def remove(budget, *, by):
    """Delete a `budget` that was set up by mistake, with its panels, and take its money out of the fund. Raises
    ValidationError if `why_not_removed` says so."""
    budget = Budget.objects.locked(budget)
    if refusal := why_not_removed(budget):
        raise ValidationError(refusal)
    close(budget.fund, pence=budget.amount_pence, text="No money to award after all", by=by)
    history.record(f"removed {budget}, with {budget.amount} to award", by=by, group=budget.group, about=budget.group)
    for about in [budget, *budget.panel.all(), *budget.rounds.all()]:
        outbox.withdraw(about=about)
    emails.removed(budget, by=by)
    budget.delete()


def why_not_removed(budget):
    """Why `budget` can't be removed; empty if it can."""
    if budget.group.why_closed:
        return budget.group.why_closed
    if budget.requests.exists():
        return f"A school has already written a request for this money. {LOWER_IT}"
    return "" if is_unused(budget.fund, budget.amount_pence) else f"{IS_USED} {LOWER_IT}"


def awards_follow(first_day, before):
    """Whether awards move if the first day of their budget changes from `before`: not once both days have come."""
    return first_day != before and max(first_day, before) > timezone.localdate()


def _changed_rules(budget, before):
    """What has changed about who holds the money and who decides."""
    now = {
        "holder_id": f"{budget.holder or 'the council'} holds the money",
        "reserve_pence": f"the reserve is {pounds(budget.reserve_pence)}",
        "has_votes": "the panel votes" if budget.has_votes else "the panel doesn’t vote",
    }
    return [said for name, said in now.items() if getattr(budget, name) != getattr(before, name)]
