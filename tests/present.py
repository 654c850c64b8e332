"""When a test begins, whatever today is. Constants use this: they are made before conftest.py sets the clock."""

from datetime import UTC, datetime

NOW = datetime(2026, 11, 23, 9, tzinfo=UTC)
"""A Monday in winter, 9am."""
