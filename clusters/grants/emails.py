"""Who is told what about leave to read."""

from django.conf import settings
from django.urls import reverse
from django.utils import timezone

from clusters.permissions.people import people_with
from clusters.permissions.table import WHO_MAY, Permission
from common import dates
from outbox import actions as outbox


def given_by_colleague(grant, *, by):
    """The others who could stop it hear of it. It goes on after `by` has left."""
    _tell_colleagues(grant, "", by=by)


def last_day_changed(grant, people, *, by):
    """The same people, and the `people` who have it."""
    _tell_colleagues(grant, f" {grant.how_long}", by=by)
    _tell_readers(grant, people, f"can now read {grant.subject} {grant.how_long}: {by} changed it", by=by)


def _tell_colleagues(grant, until, *, by):
    to = people_with(WHO_MAY[Permission.GRANT_GIVE], on=grant.group)
    url = reverse("clusters:grants", args=[grant.group.slug])
    line = f"{by} let {grant.to_group or 'someone from outside the group'} read its {grant.what}{until}"
    outbox.tell(line, to=to, about=grant.group, url=url, must_act=True, by=by)


def given_to_group(grant, people, *, by):
    """The people of the group hear what they can now read."""
    until = f" until {dates.day(grant.last_day)}" if grant.ends_on else ""
    line = f"Your group {grant.to_group} can now read {grant.subject}{until}: {by} shared it"
    outbox.tell(line, to=people, about=grant.group, by=by)


def invitation(grant, *, token, by):
    """One person gets the same invitation, joined or not. `token` is None for someone who has joined."""
    outbox.send(
        "clusters/grants/emails/invitation",
        to=grant.to_person.email,
        about=grant,
        by=by if grant.typed_address else None,  # or "Emails sent on your behalf" would show their new address
        reply_to=by.email,
        inviter=by,
        may_repeat=True,  # someone asked for it to be sent again
        expires_at=timezone.now() + settings.INVITATION_LIFETIME,
        grant=grant,
        link=reverse("clusters:open_invitation", kwargs={"token": token}) if token else grant.page,
    )


def ended(grant, people, *, by):
    """They hear that they can't any more. Some of a group's people still can in their own right."""
    _tell_readers(grant, people, f"can no longer read {grant.subject}: {by} ended it", by=by)


def _tell_readers(grant, people, news, *, by):
    people = [person for person in people if person.has_joined]
    who = f"Your group {grant.to_group}" if grant.to_group else "You"
    outbox.tell(f"{who} {news}", to=people, about=grant.group, must_act=not grant.to_group, by=by)
