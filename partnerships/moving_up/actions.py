"""Say between which schools pupils move up, and tick what is done."""

from django.db import transaction

from clusters import history, members
from clusters.models import Group
from clusters.permissions.table import Job
from common import constraints
from common.wording import count
from outbox import actions as outbox
from partnerships.moving_up.models import STEPS, Move, Tick


@transaction.atomic
def add(move, *, by):
    """Put `move` on the list of its group with the usual steps, and tell the other school."""
    Group.objects.lock_open(move.group)
    members.refuse_outsiders(move.group, [move.school, move.next_school])
    constraints.save(move)
    Tick.objects.bulk_create(Tick(move=move, text=text, position=number) for number, text in enumerate(STEPS))
    heads = members.holders_of([Job.HEAD], [move.school, move.next_school])
    told = [head for of_school in heads.values() for head in of_school]
    outbox.tell(f"{by} started the list for pupils who move up", to=told, about=move, must_act=True, by=by)
    history.record(f"started the list: {move}", by=by, group=move.group, about=move)
    return move


@transaction.atomic
def tick(move, steps, *, sides, by):
    """Keep `steps`, {a step's id: whether it's done}, on one of the `sides` "school" and "next", or on both. Other
    steps stay as they are."""
    Group.objects.lock_open(move.group)
    for step, is_done in steps.items():
        move.ticks.filter(pk=step).update(**{f"{side}_ticked": is_done for side in sides})
    if steps:
        history.record(f"changed {count(len(steps), 'step')}: {move}", by=by, group=move.group, about=move)


@transaction.atomic
def remove(move, *, by):
    Group.objects.lock_open(move.group)
    if Move.objects.filter(pk=move.pk).delete()[0]:
        history.record(f"removed the list: {move}", by=by, group=move.group, about=move)
        outbox.withdraw(about=move)
