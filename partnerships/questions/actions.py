"""Answer the questions that people ask about a partnership."""

from django.db import transaction

from clusters import history
from clusters.models import Group
from common import constraints, editing, ordering
from partnerships.questions.models import Question


@transaction.atomic
def answer(question, *, by):
    """Add `question` with its answer after the others."""
    constraints.save(question)
    _record("answered", question, by=by)
    return question


@transaction.atomic
def change(question, *, seen, by):
    """Save what was changed on `question`. Raises common.editing.Overtaken if it was changed after version `seen`."""
    editing.claim(question, seen=seen)
    constraints.save(question)
    _record("changed the answer to", question, by=by)


@transaction.atomic
def move_up(question):
    """Put `question` before the one above it."""
    Group.objects.locked().get(pk=question.group_id)
    ordering.move_up(question, question.group.questions.in_order())


@transaction.atomic
def remove(question, *, by):
    if Question.objects.filter(pk=question.pk).delete()[0]:
        _record("removed", question, by=by)


def _record(verb, question, *, by):
    history.record(f"{verb} the question “{question}”", by=by, group=question.group, about=question)
