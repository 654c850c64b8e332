"""Agree shared priorities, change them and their order, and remove them."""

from django.db import transaction

from clusters import history
from clusters.models import Group
from common import constraints, editing, ordering
from partnerships.priorities.models import Priority


@transaction.atomic
def agree(priority, *, by):
    """Add `priority` after the others of its year."""
    constraints.save(priority)
    _record("set", priority, by=by)
    return priority


@transaction.atomic
def change(priority, *, seen, by):
    """Save what was changed on `priority`. Raises common.editing.Overtaken if it was changed after version `seen`."""
    editing.claim(priority, seen=seen)
    constraints.save(priority)
    _record("changed", priority, by=by)


@transaction.atomic
def move_up(priority):
    """Put `priority` before the one above it in its year."""
    Group.objects.locked().get(pk=priority.group_id)
    ordering.move_up(priority, priority.group.priorities.of_year(priority.year).in_order())


@transaction.atomic
def remove(priority, *, by):
    if Priority.objects.filter(pk=priority.pk).delete()[0]:
        _record("removed", priority, by=by)


def _record(verb, priority, *, by):
    text = f"{verb} the priority “{priority}” for {priority.school_year}"
    history.record(text, by=by, group=priority.group, about=priority)
