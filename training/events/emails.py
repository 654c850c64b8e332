"""Whom an event is for is told when it is published, and again only if it moves to another day or is cancelled."""

from outbox import actions as outbox
from outbox.models import Email

INVITATION = "training/events/emails/published"


def published(event, groups=None, *, by):
    """The people of `groups`, by default all that are invited, whose jobs invite them. Not those whom an earlier group
    invited, nor those who have booked."""
    to = _without_ticket(event, groups)
    if groups:
        earlier = [group for group in event.course.groups if group not in groups]
        to = to.exclude(pk__in=event.invited(earlier).order_by().values("pk"))
    _invite(event, to, by=by)


def changed(event, before, *, has_new_day, by):
    """Invite those whom `event` wasn't for `before`. If it `has_new_day`, also the others who haven't booked. Returns
    whether anyone is."""
    if not has_new_day and before.jobs == event.jobs:
        return False
    to, earlier = _without_ticket(event), before.invited().order_by().values("pk")
    if has_new_day:
        Email.objects.about(event.course).filter(template=INVITATION).withdraw()
    again = has_new_day and _invite(event, to.filter(pk__in=earlier), has_new_day=True, is_after_change=True, by=by)
    return _invite(event, to.exclude(pk__in=earlier), is_after_change=True, by=by) or again


def cancelled(event, *, reason, by):
    """Those who were invited and haven't booked, in their summary."""
    outbox.tell(f"This event is cancelled: {reason}", to=_without_ticket(event), about=event, by=by)


def _without_ticket(event, groups=None):
    return event.invited(groups).exclude(tickets__event=event)


def _invite(event, to, *, by, **context):
    said = {"event": event, "programme": event.programme(), **context}
    when = {"day": event.day, "expires_at": event.session.starts_at}
    return outbox.send(INVITATION, to=to, about=event.course, by=by, **when, **said)
