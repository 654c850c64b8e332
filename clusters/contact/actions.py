"""Write to those who organise a group, or to everyone in it, without learning their addresses."""

from django.core.exceptions import ValidationError
from django.db import transaction

from clusters import history, members
from clusters.models import Group
from common.wording import count
from outbox import actions as outbox


def readers_of(group):
    """(those who read messages to `group`, whether they are officers): its organisers who joined, or else the officers
    of its authority."""
    organisers = list(members.organisers(group))
    return (organisers, False) if organisers else (list(members.officers_of(group.authority)), True)


@transaction.atomic
def send_message(group, *, name, email, message):
    """Email `message` to those who read for `group`; their answer goes to `email`. Raises ValidationError if nobody
    would read it."""
    readers, are_officers = readers_of(group)
    if not readers:
        raise ValidationError(f"There’s nobody at {group} to read your message at the moment.")
    said = {"name": name, "email": email, "message": message}
    template = "clusters/contact/emails/contact"
    if outbox.send(template, to=readers, about=group, reply_to=email, group=group, is_officer=are_officers, **said):
        text = f"passed a message from the contact form on to {count(len(readers), 'person', 'people')}"
        history.record(text, by=None, group=group, about=group)


@transaction.atomic
def write_to_all(group, *, subject, message, by):
    """Email `message` to the people of `group`. A copy and their replies go to `by`. Raises ValidationError if the
    group is closed."""
    group = Group.objects.lock_open(group)
    said = {"group": group, "subject": subject, "message": message}
    readers = [*members.who_is_told(group), by]
    if outbox.send("clusters/contact/emails/write_to_all", to=readers, about=group, by=by, include_by=True, **said):
        history.record("wrote to everyone in the group", by=by, group=group, about=group)
