"""Ask for a governor group, talk about it, decline it, and answer it once the group is there.

Whoever changes the requests of a cluster locks the cluster first.
"""

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from clusters import history, members
from clusters.models import Group, GroupRequest, RequestMessage
from clusters.requests import emails
from common import constraints


@transaction.atomic
def ask(asked, *, by=None):
    """Keep `asked`, a GroupRequest, and confirm it by email to its address; return the request that waits.

    `by` is the member who asks, None for someone who is not signed in. While a request from the same address for the
    same cluster waits, what is said is added to it. Raises ValidationError for a closed cluster, one that has its
    governor group, and if no officer would read it.
    """
    cluster = Group.objects.lock_open(asked.cluster)
    officers = list(members.officers_of(cluster.authority))
    if group := Group.objects.governor_groups().filter(matched_cluster=cluster).first():
        raise ValidationError(f"{cluster} already has a governor group: {group}. Write to its organisers instead.")
    if not officers:
        raise ValidationError(f"There’s nobody at {cluster.authority} to read your request at the moment.")
    if waiting := cluster.requests.waiting().filter(email=asked.email).first():
        return _add_to(waiting, asked, officers, by=by)
    asked.asked_by = by
    constraints.save(asked)
    # No name: everyone in the cluster reads its history, and they may not read the request.
    history.record(f"passed on a request for a governor group for {cluster}", by=None, group=cluster, about=asked)
    emails.confirmed(asked)
    emails.asked(asked, officers)
    return asked


@transaction.atomic
def say(asked, text, *, by):
    """Add what `by`, an officer or the asker, writes about the request, and email it to the other side. Raises
    ValidationError once the request is decided."""
    _write(_locked(asked), text, by=by)


@transaction.atomic
def decline(asked, *, reason, by):
    """Decline the request; the asker gets an email with the reason. Raises ValidationError once it is decided."""
    asked = _locked(asked)
    asked.reason = reason
    _decide(asked, by=by)
    text = f"declined a governor group for {asked.cluster}"  # not why: that is for the asker and the officers
    history.record(text, by=by, group=asked.cluster, about=asked)


def answer_with(group, *, by):
    """Answer every request that waits for the cluster of the governor group `group`. The caller opens the
    transaction."""
    cluster = Group.objects.locked().get(pk=group.matched_cluster_id)
    for asked in GroupRequest.objects.for_guard().waiting().filter(cluster=cluster):
        asked.governor_group = group
        _decide(asked, by=by)


def refuse_if_decided(asked):
    """Raise ValidationError if someone has decided the request `asked`."""
    if outcome := GroupRequest.objects.for_guard().get(pk=asked.pk).outcome:
        raise ValidationError(outcome)


def _locked(asked):
    """The request as it is now, with its cluster locked. Raises ValidationError if it is decided."""
    Group.objects.locked().get(pk=asked.cluster_id)
    refuse_if_decided(asked)
    return GroupRequest.objects.for_guard().get(pk=asked.pk)


def _add_to(waiting, asked, officers, *, by):
    """Add what `asked` says to the request that waits. Whoever is signed in owns the address, so the request becomes
    theirs; what it said before came through the public form, and nobody knows from whom."""
    if by and waiting.asked_by is None:
        RequestMessage.objects.create(request=waiting, text=waiting.why)
        waiting.asked_by, waiting.name, waiting.role, waiting.why = by, asked.name, asked.role, asked.why
        waiting.save()
        emails.asked(waiting, officers)
    else:
        _write(waiting, asked.why, by=by)
    emails.confirmed(waiting)
    return waiting


def _write(asked, text, *, by):
    message = RequestMessage.objects.create(request=asked, author=by, text=text)
    emails.said(message)


def _decide(asked, *, by):
    asked.decided_by, asked.decided_at = by, timezone.now()
    constraints.save(asked)
    emails.decided(asked, by=by)
