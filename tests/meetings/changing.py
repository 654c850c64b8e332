"""Change a meeting as someone does who has its form open."""

from datetime import timedelta

from meetings import actions
from meetings.models import Meeting


def lines(meeting):
    """What is on its agenda."""
    return [item.text for item in meeting.agenda.accepted()]


def change(meeting, *, by, seen=None, **fields):
    """Give the meeting other `fields`."""
    now = Meeting.objects.get(pk=meeting.pk)
    for name, value in fields.items():
        setattr(now, name, value)
    return actions.change(now, seen=seen or now.version, by=by)


def move(meeting, *, by, hours=1, seen=None):
    """Let the meeting start and end `hours` later."""
    later = timedelta(hours=hours)
    return change(meeting, by=by, seen=seen, starts_at=meeting.starts_at + later, ends_at=meeting.ends_at + later)
