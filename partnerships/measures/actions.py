"""Choose what is measured, enter its figures, stop measuring it."""

from django.core.exceptions import ValidationError
from django.db import transaction

from clusters import history
from common import constraints, editing
from partnerships.measures.models import Comparator, Figure, Measure

MOST_LINES = 8
"""In a chart nobody can tell more lines apart."""


@transaction.atomic
def choose(measure, *, ours, others, by):
    """Add `measure` with a line called `ours` and one for each name in `others`. Raises ValidationError for too many
    lines, and for two of one name."""
    constraints.save(measure)
    _save_lines(measure, ours, others)
    _record("chose to measure", measure, by=by)
    return measure


@transaction.atomic
def change(measure, *, ours, others, seen, by):
    """Save what was changed on `measure`, and its lines as `choose` does. A line whose name stays keeps its figures,
    and so does one that is `renamed`.

    Raises common.editing.Overtaken if it was changed after version `seen`.
    """
    editing.claim(measure, seen=seen)
    constraints.save(measure)
    measure.comparators.filter(is_ours=True).update(name="")  # another line may be about to take its name
    if names := renamed(measure, others):
        measure.comparators.filter(is_ours=False, name=names[0]).update(name=names[1])
    measure.comparators.filter(is_ours=False).exclude(name__in=others).delete()
    _save_lines(measure, ours, others)
    _record("changed how it measures", measure, by=by)


def renamed(measure, others):
    """(old name, new name) if `others` differ from the comparators of `measure` by one name; or else None."""
    before = [line.name for line in measure.comparators.all() if not line.is_ours]
    gone, new = set(before) - set(others), set(others) - set(before)
    return (*gone, *new) if len(gone) == len(new) == 1 else None


@transaction.atomic
def enter(measure, figures, *, seen, by):
    """Save `figures`, {(line's id, year): a Figure, or None where there is none}. Raises common.editing.Overtaken if
    the measure was changed after version `seen`."""
    editing.claim(measure, seen=seen)
    measure.save(update_fields=["version"])
    lines = set(measure.comparators.values_list("pk", flat=True))
    Figure.objects.filter(comparator__in=lines, year__in={year for _, year in figures}).delete()
    Figure.objects.bulk_create(
        Figure(comparator_id=line, year=year, status=figure.status, value=figure.value)
        for (line, year), figure in figures.items()
        if figure and line in lines
    )
    _record("entered figures of", measure, by=by)


@transaction.atomic
def remove(measure, *, by):
    """Delete `measure` and its figures."""
    same = Measure.objects.filter(pk=measure.pk)
    if same.select_for_update().exists():  # lock it before its figures, as `enter` does
        same.delete()
        _record("stopped measuring", measure, by=by)


def _save_lines(measure, ours, others):
    if len(others) >= MOST_LINES:
        raise ValidationError({"others": f"Enter at most {MOST_LINES - 1} comparators, so that the chart can be read."})
    if len({name.casefold() for name in [ours, *others]}) <= len(others):
        raise ValidationError({"others": "Give every line a different name."})
    Comparator.objects.update_or_create(measure=measure, is_ours=True, defaults={"name": ours})
    for position, name in enumerate(others, start=1):
        Comparator.objects.update_or_create(measure=measure, name=name, defaults={"position": position})


def _record(verb, measure, *, by):
    history.record(f"{verb} “{measure}”", by=by, group=measure.group, about=measure)
