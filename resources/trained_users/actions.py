"""Ask someone to help others with a contract, agree to it, and stop."""

from django.db import transaction
from django.utils import timezone

from clusters.emails import tell_members
from clusters.members import refuse_outsiders
from common import constraints
from outbox import actions as outbox
from resources.models import TrainedUser


@transaction.atomic
def ask_trained_user(entry, *, by):
    """Ask the person of `entry` whether neighbours may ask them for help with its contract. Whoever adds themselves is
    listed at once."""
    refuse_outsiders(entry.contract.group, [entry.school])
    # An entry by a school where they no longer work shows nowhere, so nobody could remove it.
    theirs = TrainedUser.objects.filter(contract=entry.contract, person=entry.person)
    for former in theirs.exclude(school__in=entry.person.posts.current().exclude(school=None).values("school")):
        remove_trained_user(former)
    entry.asked_by, entry.agreed_at = by, timezone.now() if entry.person == by else None
    constraints.save(entry)
    if not entry.agreed_at:
        outbox.send("resources/trained_users/emails/asked", to=[entry.person], about=entry, by=by, entry=entry)
    return entry


@transaction.atomic
def agree_to_help(entry, *, by):
    """List `by`, whom `entry` is about, for the group's schools."""
    entry = TrainedUser.objects.select_for_update().get(pk=entry.pk)
    if not entry.agreed_at:
        entry.agreed_at = timezone.now()
        entry.save()
        if entry.asked_by.has_perm(entry.MAY_SEE, entry):  # they may have left
            tell_members(f"{by} can help others with it", to=[entry.asked_by], about=entry.contract, by=by)


@transaction.atomic
def remove_trained_user(entry):
    """Delete `entry`, with all that it says about the person."""
    outbox.withdraw(about=entry)
    entry.delete()
