"""A small school lets the business manager of its cluster book its training: reserve, name, swap and cancel places, and
see and enter its staff's qualifications. The head teacher asks, the business manager agrees, and either of them ends
it.

It belongs to the school's membership and to the job: whoever takes over as business manager goes on, and it ends when
the school leaves the group.
"""

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from clusters import history
from clusters.models import Membership
from outbox import actions as outbox
from training.helpers import emails


@transaction.atomic
def ask(membership, *, by):
    """Ask the business managers of the membership's group to book its school's training. Asked twice, they get one
    email. Raises ValidationError if the group has none besides `by`."""
    managers = [person for person in emails.managers(membership.group) if person != by]
    if not managers:
        raise ValidationError(f"{membership.group} has no business manager. Ask its organisers.")
    Membership.objects.select_for_update(no_key=True).get(pk=membership.pk)
    if Membership.objects.asking_for_training_help().filter(pk=membership.pk).exists():
        return
    waiting = Membership.objects.current().filter(pk=membership.pk, training_help_accepted_at=None)
    if waiting.update(training_help_asked_at=timezone.now()):
        _record(f"asked the business manager of {membership.group} to book its training", membership, by=by)
        emails.asked(membership, managers, by=by)


@transaction.atomic
def accept(membership, *, by):
    """Agree to book the school's training. Accepted twice, it is accepted once. Raises ValidationError if the school
    doesn't ask for it any more."""
    if (
        Membership.objects.asking_for_training_help()
        .filter(pk=membership.pk)
        .update(training_help_accepted_at=timezone.now())
    ):
        _record(f"agreed to book training for {membership.school}", membership, by=by)
        emails.accepted(membership, by=by)
    elif not Membership.objects.with_training_help().filter(pk=membership.pk).exists():
        raise ValidationError(f"{membership.school} no longer needs this.")


@transaction.atomic
def end(membership, *, by):
    """Decline, take back or end it; the other side reads it in its summary."""
    theirs = Membership.objects.filter(pk=membership.pk, training_help_asked_at__isnull=False)
    if theirs.update(training_help_asked_at=None, training_help_accepted_at=None):
        outbox.withdraw(about=membership)
        _record(f"stopped the business manager of {membership.group} booking its training", membership, by=by)
        emails.ended(membership, by=by)


def _record(text, membership, *, by):
    history.record(text, by=by, school=membership.school, about=membership)
