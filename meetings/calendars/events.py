"""Meetings in calendar files."""

from common import calendars
from common.facts import facts
from common.links import absolute


def event_of(meeting, agenda=None, *, is_busy=True):
    """The event of `meeting`. Needs its group and host school, and its `agenda` unless that is given."""
    title, group, host = meeting.title, str(meeting.group), meeting.host_school
    said = [f"Cancelled: {meeting.cancel_reason or 'no reason given'}"] if meeting.cancelled_at else []
    said += [f"{fact.label}: {fact.value}" for fact in facts(meeting, but=("when", "where"))]
    agenda = meeting.agenda.all() if agenda is None else agenda  # a feed fetches those of all meetings at once
    planned = [item for item in agenda if item.is_accepted and not item.is_unplanned]
    said += [f"{number}. {item}" for number, item in enumerate(planned, start=1)]
    return calendars.event(
        meeting,
        group=group,
        status="CANCELLED" if meeting.cancelled_at else "CONFIRMED",
        summary=title if group.lower() in title.lower() else f"{title} ({group})",
        location=", ".join(filter(None, [meeting.place, host and host.name_and_address])) or meeting.join_link,
        description="\n".join(said),
        url=absolute(meeting.get_absolute_url()),
        is_busy=is_busy,
    )
