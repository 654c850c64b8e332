"""A fixed present, and a meeting that is booked in it."""

from datetime import UTC, datetime

import pytest

from meetings import actions
from meetings.models import Meeting
from tests import factories
from tests.present import now

__all__ = ["now"]


@pytest.fixture
def draft(cast):
    """Make a meeting that isn't saved yet: Thursday 14 January 2027, 1:30pm to 3pm, at Brook Lane."""

    def drafted(**fields):
        return Meeting(
            **{
                "group": cast.cluster,
                "title": "Spring meeting",
                "starts_at": datetime(2027, 1, 14, 13, 30, tzinfo=UTC),
                "ends_at": datetime(2027, 1, 14, 15, tzinfo=UTC),
                "host_school": cast.brook_lane,
                "place": "Hall",
                **fields,
            }
        )

    return drafted


@pytest.fixture
def meeting(cast, draft):
    """That meeting, booked by the organiser with two lines of agenda."""
    return actions.schedule(draft(), agenda=["Transition", "Moderation"], by=cast.organiser)


@pytest.fixture
def begun(meeting, now):
    """The meeting, half an hour after it began."""
    now.move_to(datetime(2027, 1, 14, 14, tzinfo=UTC))
    return meeting


@pytest.fixture
def more_schools(cast):
    """Put so many more schools with a head teacher into the cluster."""

    def join(count):
        for _ in range(count):
            school = factories.school()
            factories.membership(cast.cluster, school)
            factories.post(factories.person(), school)

    return join
