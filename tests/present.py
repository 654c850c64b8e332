"""When a test begins, whatever today is."""

from datetime import UTC, datetime, timedelta

import pytest
import time_machine
from django.utils import timezone

NOW = datetime(2026, 11, 23, 9, tzinfo=UTC)
"""A Monday in winter, 9am. Use it outside test functions: the clock isn't set yet when a file is imported."""


@pytest.fixture(autouse=True)
def now():
    """The tests' present, which stands still while they don't move it, in each folder whose conftest.py imports it."""
    with time_machine.travel(NOW, tick=False) as present:
        yield present


def in_days(number):
    """The day that is `number` days after today."""
    return timezone.localdate() + timedelta(days=number)
