"""Minutes that have gone out for corrections."""

import pytest

from meetings.minutes.actions import add_item, send, write
from tests import factories


@pytest.fixture
def minutes(cast, begun):
    """What the organiser wrote about the first item, sent out half an hour after the meeting began."""
    write(begun, {begun.agenda.first().pk: ("", "Tom spoke.")}, by=cast.organiser)
    return send(begun, by=cast.organiser)


@pytest.fixture
def foreign_item(cast, begun):
    """An item that another council's cluster added to the draft of its minutes."""
    meeting = factories.meeting(cast.foreign_cluster, cast.outsider, cast.far_away, "2027-01-13")
    meeting.refresh_from_db()
    return add_item(meeting, "A grievance", by=cast.outsider)
