"""Events in calendar files."""

from datetime import UTC, datetime

from django.utils import timezone

from common import calendars
from common.links import absolute

COUNTED_FROM = datetime(2020, 1, 1, tzinfo=UTC)
"""A sequence has 31 bits, which last for 68 years of seconds."""


def entry_of(event, *, ticket=None, choices=None, why=""):
    """`event` for anyone's calendar, or for the person with `ticket`; with `why`, to remove it. Passing the ticket's
    `choices` saves a query.

    Programs follow the file with the highest sequence, and whoever cancels may book again. So the sequence is the
    second in which the file was written."""
    course, session = event.course, event.session
    if choices is None:
        choices = ticket.choices.for_listing() if ticket else []
    chosen = [choice.item.line for choice in choices if not choice.is_waiting]
    return calendars.event(
        session,
        group=course.group,
        status="CANCELLED" if why or course.cancelled_at else "CONFIRMED",
        summary=str(event),
        location=session.where,
        description="\n".join(filter(None, [why, *chosen, ticket and session.join_link])),
        url=absolute(event.get_absolute_url()),  # not the ticket's, with which whoever reads the calendar could cancel
        sequence=int((timezone.now() - COUNTED_FROM).total_seconds()),
    )
