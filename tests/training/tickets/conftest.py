"""An event that is published, and open to everyone."""

from datetime import time

import pytest
from django.core.cache import cache

from tests.training.events.typed import publish


@pytest.fixture
def plan(cast):
    """Publish an event of the cluster for two people, who choose between two parts at 11am. One has 1 place."""

    def planned(**typed):
        cache.clear()
        return publish(cast.cluster, by=cast.organiser, **{"is_public": "on", **typed})

    return planned


@pytest.fixture
def event(plan):
    return plan()


@pytest.fixture
def choices(event):
    """(the part with 1 place, the part with 12)."""
    return list(event.items.filter(at=time(11)).order_by("pk"))
