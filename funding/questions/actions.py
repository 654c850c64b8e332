"""Adapt the form on which schools ask."""

from django.db import transaction

from clusters import history
from common import constraints
from funding.models import Question


@transaction.atomic
def add(question, *, by):
    """Ask one more `question` from now on."""
    constraints.save(question)
    text = f"added a question for schools that ask for money: {question}"
    history.record(text, by=by, authority=question.authority)


@transaction.atomic
def remove(question, *, by):
    """Ask it no longer. Answers that schools gave stay with their requests."""
    if Question.objects.filter(pk=question.pk).delete()[0]:
        text = f"removed a question for schools that ask for money: {question}"
        history.record(text, by=by, authority=question.authority)


def copy_questions(authority, *, to):
    """Let each authority of `to` ask what `authority` asks. The caller opens the transaction."""
    rows = list(Question.objects.of_authority(authority).values("text", "kind", "choices", "is_needed", "position"))
    Question.objects.bulk_create(
        [Question(authority=each, **row) for row in rows for each in to], ignore_conflicts=True
    )
