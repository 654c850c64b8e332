"""Change a row as someone does who has its form open: `change(course, by=cast.organiser, maximum=4)`."""

from functools import partial

from training import actions
from training.models import Course
from training.places import actions as places
from training.sessions import actions as session_actions


def fresh(row):
    """The row as a page would get it."""
    return type(row).objects.for_guard().get(pk=row.pk)


def _save(action, row, *, by, seen=None, **fields):
    row = fresh(row)
    for name, value in fields.items():
        setattr(row, name, value)
    return action(row, seen=seen or row.version, by=by)


change = partial(_save, actions.change)
change_session = partial(_save, session_actions.change_session)


def name(place, *, by, seen=None, **fields):
    """The same for a place; `seen` is its version when the page was opened."""
    place = fresh(place)
    for field, value in {"version": seen or place.version, **fields}.items():
        setattr(place, field, value)
    return places.name(place, by=by)[0]


def numbers(course):
    """How many places schools have, and how many they wait for."""
    course = Course.objects.with_numbers().get(pk=course.pk)
    return course.held, course.waiting
