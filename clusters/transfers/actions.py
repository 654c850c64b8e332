"""Move a school to another authority once the authority that holds it agrees. The page is in home/reorganising/."""

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from clusters import history, members
from clusters.models import School, Transfer
from outbox import actions as outbox


def ask(schools, *, to, by):
    """Ask the officers of each authority that holds some of `schools` to let them move to the authority `to`. Who was
    asked before is not asked again. The caller opens the transaction."""
    asked = set(Transfer.objects.open().filter(to_authority=to, school__in=schools).values_list("school", flat=True))
    Transfer.objects.undecided().filter(to_authority=to, school__in=schools).exclude(school__in=asked).delete()
    by_authority = {}
    for school in schools:
        if school.pk not in asked:
            new = Transfer(school=school, from_authority=school.authority, to_authority=to, asked_by=by)
            by_authority.setdefault(school.authority, []).append(new)
    for authority, transfers in by_authority.items():
        Transfer.objects.bulk_create(transfers)
        officers, about = members.officers_of(authority), transfers[0]
        outbox.send(
            "clusters/transfers/emails/transfers", to=officers, about=about, by=by, transfers=transfers, authority=to
        )


@transaction.atomic
def agree(transfer, *, by):
    """Move the school, which stays in its groups, and tell it and whoever asked. Return False if that was done
    before. Raises ValidationError once it was declined or has expired."""
    transfer = _locked(transfer)
    if transfer.agreed_at:
        return False
    _decide(transfer, "agreed_at", by=by)
    # Each council numbers its own schools, so in the new one the old number may be another school's.
    School.objects.filter(pk=transfer.school_id).move_to(transfer.to_authority, establishment_number="")
    text = f"agreed that {transfer.school} moves from {transfer.from_authority} to {transfer.to_authority}"
    history.record(text, by=by, school=transfer.school, authority=transfer.to_authority, about=transfer)
    line = f"Its council is now {transfer.to_authority}. It stays in its groups"
    outbox.tell(line, to=members.leaders_of(transfer.school), about=transfer.school, by=by)
    return True


@transaction.atomic
def decline(transfer, *, by):
    """Keep the school, and tell whoever asked. Raises ValidationError once it was decided or has expired."""
    transfer = _locked(transfer)
    _decide(transfer, "declined_at", by=by)
    text = f"declined that {transfer.school} moves to {transfer.to_authority}"
    history.record(text, by=by, authority=transfer.to_authority, about=transfer)


def _locked(transfer):
    """The request as it is now, while others wait who would decide about it."""
    Transfer.objects.select_for_update(no_key=True).get(pk=transfer.pk)
    School.objects.select_for_update(no_key=True).get(pk=transfer.school_id)  # another council may ask for it too
    return Transfer.objects.for_guard().get(pk=transfer.pk)


def _decide(transfer, moment, *, by):
    if transfer.problem:
        raise ValidationError(transfer.problem)
    setattr(transfer, moment, timezone.now())
    transfer.decided_by = by
    transfer.save(update_fields=[moment, "decided_by"])
    moves = "is moving to" if transfer.agreed_at else "isn’t moving to"
    line = f"It {moves} {transfer.to_authority}: {by} decided"
    if transfer.agreed_at and transfer.school.establishment_number:
        line += ". Import the register again to get its new DfE number"
    officers = members.officers_of(transfer.to_authority)
    outbox.tell(
        line, to=[transfer.asked_by] if transfer.asked_by in officers else officers, about=transfer.school, by=by
    )
