"""Let another group or a person read what a group keeps to itself, and stop it."""

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from accounts import actions as accounts
from accounts.models import User
from clusters import history
from clusters.grants import emails
from clusters.models import Grant, Group
from clusters.people.actions import RESEND_AFTER
from clusters.permissions.people import people_with
from clusters.permissions.table import GROUP_ROLES, Role
from common import constraints, dates
from outbox import actions as outbox

NOT_YOUR_OWN = "You can’t change your own access. Ask the chair or another organiser."


@transaction.atomic
def give(grant, *, email="", name="", by):
    """Let its group, or the person at `email`, read what `grant` says, and tell them; return it.

    Someone who has not joined the portal gets an invitation. Nothing that the caller learns tells the two apart.
    Raises ValidationError for a closed group, a grant to oneself, and a reader who can read it already.
    """
    group = Group.objects.lock_open(grant.group)
    if email:
        grant.to_person, grant.name = _person_at(email, name), name.strip()
    if grant.to_person == by:
        raise ValidationError({"email": "Enter someone else’s address. You can’t give yourself access"})
    grant.granted_by = by
    constraints.save(grant)
    until = f", until {dates.day(grant.last_day)}" if grant.ends_on else ""
    history.record(f"let {_in_history(grant)} read {grant.subject}{until}", by=by, group=group, about=grant)
    emails.given_by_colleague(grant, by=by)
    if grant.to_group:
        emails.given_to_group(grant, _readers(grant), by=by)
    else:
        _invite(grant, by=by)
    return grant


@transaction.atomic
def resend(grant, *, by):
    """Invite the person of `grant` again. Links sent for it before stop working.

    Within a minute of the last invitation it does nothing. Raises ValidationError for a closed group, and once `grant`
    is over.
    """
    group = Group.objects.lock_open(grant.group)
    grant = _locked_unless_over(grant)
    if group.history.about(grant).filter(at__gt=timezone.now() - RESEND_AFTER).exists():
        return
    _withdraw_links(grant)
    history.record(f"invited {_in_history(grant)} again to read {grant.subject}", by=by, group=group, about=grant)
    _invite(grant, by=by)


@transaction.atomic
def change_last_day(grant, *, ends_on, by):
    """Let `grant` run until the day before `ends_on`, or for good if that is None, and tell those who have it. Raises
    ValidationError for a closed group, for one's own access, and once it is over."""
    group = Group.objects.lock_open(grant.group)
    grant = _locked_unless_over(grant)
    if grant.to_person == by:
        raise ValidationError(NOT_YOUR_OWN)
    if grant.ends_on == ends_on:
        return  # a second press
    grant.ends_on = ends_on
    constraints.save(grant)
    text = f"let {_in_history(grant)} read {grant.subject}, {grant.how_long}"
    history.record(text, by=by, group=group, about=group)  # `resend` takes a line about `grant` for an invitation
    emails.last_day_changed(grant, _readers(grant), by=by)


@transaction.atomic
def end(grant, *, by):
    """Stop at once what `grant` allowed, and tell those who had it. Raises ValidationError if it is over already."""
    grant = _locked_unless_over(grant)
    grant.ends_on = max(timezone.localdate(), grant.starts_on)
    grant.save(update_fields=["ends_on"])
    _withdraw_links(grant)
    history.record(f"stopped {_in_history(grant)} reading {grant.subject}", by=by, group=grant.group, about=grant)
    emails.ended(grant, _readers(grant), by=by)


def end_between(group, other, *, by):
    """Stop what two groups that are no longer matched let each other read."""
    both = [group, other]
    for grant in Grant.objects.not_ended().filter(group__in=both, to_group__in=both).order_by("pk"):
        end(grant, by=by)


def _readers(grant):
    """The people to whom `grant` gives access. The officers who look after a governor group aren't among them."""
    return people_with({Role.MEMBER} | GROUP_ROLES, on=grant.to_group) if grant.to_group else [grant.to_person]


def _locked_unless_over(grant):
    Grant.objects.select_for_update(no_key=True).get(pk=grant.pk)
    grant = Grant.objects.for_guard().get(pk=grant.pk)
    if grant.is_over:
        raise ValidationError(f"This already ended on {dates.day(grant.ends_on)}.")
    return grant


def _invite(grant, *, by):
    person = grant.to_person
    if not person.has_joined:
        _, token = accounts.invite(person.email, person.name, purpose=f"reader of {grant.subject}", about=grant, by=by)
        emails.invitation(grant, token=token, by=by)
    elif person.is_active:
        emails.invitation(grant, token=None, by=by)


def _withdraw_links(grant):
    for invitation in grant.to_person.invitations.unanswered(grant) if grant.to_person else ():
        accounts.withdraw(invitation)
    outbox.withdraw(about=grant)


def _person_at(email, name):
    """The person at `email`, made if there is none. One whose account was closed is taken too, and reads nothing: to
    refuse would tell that there is such an account."""
    try:
        return accounts.person_at(email, name)
    except ValidationError as refusal:
        if refusal.code != "closed":
            raise
        return User.objects.get(email=User.objects.normalize_email(email))


def _in_history(grant):
    """Many more people read the history than may see who has been let in, so a person is not named there."""
    return grant.to_group or "one person from outside the group"
