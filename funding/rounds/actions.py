"""Plan when panels meet."""

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from clusters import history
from common import constraints, dates
from common.wording import listed
from funding.models import Budget, Round
from funding.rounds import emails


@transaction.atomic
def plan(rounds, *, by):
    """Save new `rounds` of one budget, and tell the group's people. Raises ValidationError if the group is closed."""
    if not rounds:
        raise ValidationError("We can’t suggest any more dates. Go back and choose “Plan one more panel”.")
    budget = Budget.objects.locked(rounds[0].budget)
    if budget.group.why_closed:
        raise ValidationError(budget.group.why_closed)
    for each in rounds:
        each.panel_on = each.meets_on
        constraints.save(each)
    days = listed([dates.near_day(each.meets_on) for each in rounds])
    history.record(f"planned when a panel meets: {days}", by=by, group=budget.group, about=budget)
    emails.planned(budget, days, by=by)
    return budget


@transaction.atomic
def change(round, *, by):
    """Save what was changed on `round`, and tell the group's people of new days. If schools can send requests again,
    or it meets on another day, the panel is asked again to read them. Raises ValidationError if the group is closed."""
    if refusal := Budget.objects.locked(round.budget).group.why_closed:
        raise ValidationError(refusal)
    before = Round.objects.select_for_update(no_key=True).get(pk=round.pk)
    round.panel_on = round.meets_on
    round.told_at = None if round.is_open or round.panel_on != before.panel_on else before.told_at
    constraints.save(round)
    days = f"{dates.near_day(round.meets_on)}, with requests by {dates.near_day(round.closes_on)}"
    history.record(f"changed when a panel meets: {days}", by=by, group=round.budget.group, about=round.budget)
    if (round.panel_on, round.closes_on) != (before.panel_on, before.closes_on):
        emails.changed(round, before, days, by=by)


@transaction.atomic
def remove(round, *, by):
    """Remove `round`. Raises ValidationError if a school has sent a request for it."""
    Budget.objects.locked(round.budget)
    if not Round.objects.select_for_update().filter(pk=round.pk).exists():
        return  # someone else has just removed it
    if round.requests.exists():
        raise ValidationError("Schools have already sent requests. Change the dates instead.")
    day = dates.near_day(round.meets_on)
    history.record(f"removed the panel on {day}", by=by, group=round.budget.group, about=round.budget)
    if round.meets_on >= timezone.localdate():
        emails.removed(round.budget, round.meets_on, by=by)
    round.delete()


@transaction.atomic
def tell_panel(round):
    """Ask the panel to read what schools have sent. Once a day at most."""
    if Round.objects.not_told_today().filter(pk=round.pk).update(told_at=timezone.now()):
        emails.to_read(round)
