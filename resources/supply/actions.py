"""Ask someone to be on a group's list of supply staff; agree to it, and leave it."""

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from clusters import history
from clusters.members import refuse_outsiders
from clusters.models import Group
from common import constraints
from outbox import actions as outbox
from resources.supply.models import SupplyPerson


@transaction.atomic
def ask(entry, *, by):
    """Ask the person of `entry` whether other schools may see that they can help. Raises ValidationError for a DBS
    check that is still to come, and in a closed group."""
    Group.objects.lock_open(entry.group)
    refuse_outsiders(entry.group, [entry.school])
    if entry.checked_on > timezone.localdate():
        raise ValidationError({"checked_on": "The day must be today or earlier"})
    # An entry by a school where they no longer work, or that has left, shows nowhere, so nobody could remove it.
    listed = SupplyPerson.objects.of_group(entry.group)
    for former in entry.group.supply_staff.filter(person=entry.person).exclude(pk__in=listed):
        remove(former, by=by)
    entry.asked_by = by
    constraints.save(entry)
    _record("asked someone to be on the list of supply staff", entry, by=by)
    outbox.send("resources/supply/emails/asked", to=[entry.person], about=entry, by=by, entry=entry, include_by=True)
    return entry


@transaction.atomic
def agree(entry, *, skills, days, by):
    """Put `by`, whom `entry` is about, on the list, with these `skills` and `days`; or change these."""
    entry = SupplyPerson.objects.select_for_update().get(pk=entry.pk)
    is_new = not entry.agreed_at
    entry.skills, entry.days, entry.agreed_at = skills, days, entry.agreed_at or timezone.now()
    constraints.save(entry)
    if is_new:
        _record("put someone on the list of supply staff, who agreed to it", entry, by=by)
        if entry.asked_by.has_perm(entry.MAY_SEE, entry):  # they may have left
            outbox.tell(f"{by} is on the list now", to=[entry.asked_by], about=entry.group, by=by)


@transaction.atomic
def remove(entry, *, by):
    """Delete `entry`, with all that it says about the person."""
    if SupplyPerson.objects.filter(pk=entry.pk).delete()[0]:
        outbox.withdraw(about=entry)
        _record("took someone off the list of supply staff", entry, by=by)


def _record(text, entry, *, by):
    """History keeps no name: people can leave the list, and that goes for what is said about it too."""
    history.record(text, by=None if by == entry.person else by, group=entry.group, school=entry.school)
