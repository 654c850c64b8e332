"""Facts: what is shown of a row everywhere. A model names them once, in the order people read them.

    class Meeting(models.Model):
        parking = models.CharField(max_length=200, blank=True, default="", db_default="", help_text="Where to park")
        FACTS = ["when", "where", "join_link", "parking"]

The form, the page, the email, the calendar entry and the list of changes read them from there. A fact is a field, with
its label and hint, or a property that combines several fields.
"""

from dataclasses import dataclass
from datetime import date, datetime

from django.core.exceptions import FieldDoesNotExist
from django.utils.text import capfirst

from common import dates


@dataclass(frozen=True)
class Fact:
    name: str
    label: str
    value: str


@dataclass(frozen=True)
class Change:
    label: str
    before: str
    after: str


def facts(row, *, but=()):
    """The facts of `row` that say something, `but` those of these names."""
    return [fact for name in row.FACTS if name not in but and (fact := _fact(row, name)).value]


def changes(before, after):
    """The facts that differ between `before` and `after`, as {name: Change}."""
    pairs = [(_fact(before, name), _fact(after, name)) for name in before.FACTS]
    return {old.name: Change(old.label, old.value, new.value) for old, new in pairs if old.value != new.value}


def describe_changes(changes):
    """What `changes` returns, in one line: “Where it is” is now Garage; “Parking” is now empty."""
    return "; ".join(f"“{change.label}” is now {change.after or 'empty'}" for change in changes.values())


def simple_fields(model):
    """The facts of `model` that are fields, for the `fields` of its form."""
    return [name for name in model.FACTS if _field(model, name)]


def _fact(row, name):
    return Fact(name, _label(row, name), _text_of(row, name))


def _field(model, name):
    try:
        return model._meta.get_field(name)
    except FieldDoesNotExist:
        return None


def _label(row, name):
    field = _field(row, name)
    return capfirst(field.verbose_name if field else name.replace("_", " "))


def _text_of(row, name):
    value = getattr(row, name)
    if display := getattr(row, f"get_{name}_display", None):
        value = display()
    elif isinstance(value, datetime):
        value = dates.moment(value)
    elif isinstance(value, date):
        value = dates.day(value)
    elif isinstance(value, bool):
        value = "Yes" if value else "No"
    return "" if value is None else str(value)
