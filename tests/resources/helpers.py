"""What several tests of lending need."""

from datetime import UTC, datetime

import pytest
from django.core.exceptions import ValidationError

from clusters.models import Qualification
from tests.pages import pages_in


def at(day, hour):
    """A moment of January 2027, when London's clocks show UTC; `hour` may have a fraction."""
    return datetime(2027, 1, day, int(hour), round(hour % 1 * 60), tzinfo=UTC)


page = pages_in("resources")


def boxes(name, text):
    """What a browser sends of a date field for "14 1 2027"."""
    return dict(zip([f"{name}_day", f"{name}_month", f"{name}_year"], text.split(), strict=True))


def certify(person=None, **fields):
    """A qualification of the user `person`, or with `name` and `school` of someone without an account."""
    certificate = {"title": "IOSH Managing Safely", "awarded_on": "2024-07-01"}
    return Qualification.objects.create(user=person, **certificate | fields)


def refusal_of(action, *args, **kwargs):
    """What `action` says when it refuses."""
    with pytest.raises(ValidationError) as refused:
        action(*args, **kwargs)
    return refused.value.messages[0]
