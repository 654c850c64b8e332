"""Put partners in groups, and say who leads them and where they are."""

from django.core.exceptions import ValidationError
from django.db import transaction

from clusters import actions as groups
from clusters import history, members
from clusters.models import Group, School
from clusters.people import actions as posts
from clusters.permissions.table import Job, Permission
from common import constraints, editing
from common.wording import listed
from outbox import actions as outbox

ADDRESS = ["street", "town", "postcode", "telephone"]


@transaction.atomic
def add(group, partner, *, starts_on, leader=None, by):
    """Put `partner`, which may be new to the portal, in `group` from the day `starts_on`; return the Plan of it.

    `leader` is the (name, email) of whoever is invited to lead it, and then decides whether it joins. Without anyone
    to ask it joins at once. Raises ValidationError if that was done already, and if `why_not_led` says so.
    """
    Group.objects.lock_open(group)
    if partner.pk is None:
        constraints.save(partner)
    if leader:
        if why_not_led(partner, group, by=by) and School.objects.led().contains(partner):
            raise ValidationError(f"{partner} already uses the portal. Leave “Who leads it?” empty.")
        invite_leader(partner, group, *leader, by=by)
    plan = groups.put_in(group, [partner], starts_on=starts_on, by=by)
    if not (plan.button or leader):
        raise ValidationError(f"{partner} is already in {group}, or has been invited.")
    return plan


@transaction.atomic
def invite_leader(partner, group, name, email, *, by):
    """Invite someone to lead `partner`, a member of `group`, in place of whom `by` invited before; tell the council's
    officers. Raises ValidationError if `why_not_led` says so."""
    if reason := why_not_led(partner, group, by=by):
        raise ValidationError(reason)
    for earlier in partner.posts.offered().filter(job=Job.HEAD, offered_by=by):
        posts.withdraw(earlier, by=by)
    post = posts.offer(partner, job=Job.HEAD, name=name, email=email, for_group=group, by=by)
    line = f"{by} invited {post.holder} to be {post.title}"
    outbox.tell(line, to=members.officers_of(partner.authority), about=partner, by=by)
    return post


def why_not_led(partner, group, *, by):
    """Why `by`, who looks after `group`, can't say who leads `partner`; empty if they can.

    Its council's officers always can. Others bring in its first leader if it never was in another group and nobody else
    has invited anyone there, so that nobody lets a friend speak for an organisation that others know, or owe money.
    """
    if by.has_perm(Permission.LEADER_INVITE, partner):
        return ""
    has_people = partner.posts.exclude(accepted_at=None, offered_by=by).exists()
    if has_people or members.is_known_outside(partner, group):
        return f"{partner} is already known here. Ask a governance officer at {partner.authority} to invite its leader."
    return ""


@transaction.atomic
def correct(partner, group, *, seen, by):
    """Keep the name and kind set on `partner`, a member of `group`, since its version `seen`. Raises ValidationError if
    `why_not_corrected` says so, and editing.Overtaken."""
    Group.objects.lock_open(group)
    stored = editing.claim(partner, seen=seen)
    if refusal := why_not_corrected(stored, group):
        raise ValidationError(refusal)
    if (partner.name, partner.kind) != (stored.name, stored.kind):
        if partner.name != stored.name:
            partner.told_apart_by = ""  # that was for its old name
        with constraints.checked(School):
            partner.save(update_fields=["name", "kind", "told_apart_by", "version"])
        before, now = (f"{each.name} ({each.get_kind_display()})" for each in (stored, partner))
        history.record(f"corrected {before} to {now}", by=by, group=group, school=partner)


def why_not_corrected(partner, group):
    """Why those who look after `group` can't change the name or kind of `partner`; empty if they can. Other groups and
    people who were invited there know it by that name, and VAT depends on its kind."""
    is_known = partner.register_number or partner.local_name or members.is_known_outside(partner, group)
    if is_known or partner.posts.exclude(accepted_at=None).exists() or partner.posts.offered().exists():
        return f"Others already know {partner}. Its leader or a governance officer can give it a name used locally."
    return ""


@transaction.atomic
def change_address(partner, *, seen, by):
    """Keep the address and phone number set on `partner` since its version `seen`. Raises editing.Overtaken."""
    stored = editing.claim(partner, seen=seen)
    changed = [name for name in ADDRESS if getattr(partner, name) != getattr(stored, name)]
    if changed:
        partner.save(update_fields=[*changed, "version"])
        now = ", ".join(getattr(partner, name) or "none" for name in changed)  # invoices show it, so it leaves a trace
        history.record(f"changed the {listed(changed)} of {partner} to {now}", by=by, school=partner)
