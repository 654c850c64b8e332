"""Whom an event is for is told once, when it is published."""

from outbox import actions as outbox


def published(event, groups=None, *, by):
    """The people of `groups`, by default all that are invited, whose jobs invite them. Not those whom an earlier group
    invited, nor those who have booked."""
    to = event.invited(groups).exclude(tickets__event=event)
    if groups:
        earlier = [group for group in event.course.groups if group not in groups]
        to = to.exclude(pk__in=event.invited(earlier).order_by().values("pk"))
    outbox.send(
        "training/events/emails/published",
        to=to,
        about=event.course,
        by=by,
        day=event.day,
        expires_at=event.session.starts_at,
        event=event,
        programme=event.programme(),
    )
