"""Share a resource, change what is said of it, stop sharing it."""

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from clusters import history, members
from clusters.models import Membership
from common import constraints, editing
from common.facts import Change, changes, describe_changes
from outbox import actions as outbox
from resources.bookings import actions as bookings
from resources.bookings import emails
from resources.models import Booking, Gate, Resource
from resources.schools import groups_of


@transaction.atomic
def offer(resource, *, groups, gates=None, by):
    """Share `resource` with `groups` that its owner is in; return it. `gates` are {kind: last day that counts} of the
    papers it needs."""
    resource.offered_by = by
    _save(resource, groups, gates)
    _record(f"shared “{resource}” with {', '.join(map(str, groups))}", resource, by=by)
    return resource


@transaction.atomic
def change(resource, *, groups, gates=None, seen, by):
    """Save what `resource` carries. Bookings keep their time and price, and their schools hear of another name, place
    or size. Raises common.editing.Overtaken if it was changed after version `seen`."""
    before = Resource.objects.locked(resource)
    _refuse_closed(before)
    editing.claim(resource, seen=seen)
    _save(resource, groups, gates)
    after = Resource.objects.for_guard().get(pk=resource.pk)
    bookings.warn_of_papers(before, after, by=by)
    changed = {"name": Change("Name", before.name, after.name)} if before.name != after.name else {}
    changed |= changes(before, after)
    if booked := describe_changes({name: changed[name] for name in ("name", "place", "capacity") if name in changed}):
        emails.resource_changed(after, booked, by=by)
    news = describe_changes(changed)
    _record(f"changed “{before}”" + (f": {news}" if news else ""), resource, by=by)
    return resource


@transaction.atomic
def withdraw(resource, *, reason, by):
    """Stop sharing `resource`, and cancel its bookings that haven't begun, which tells both schools why. Return how
    many those were."""
    resource = Resource.objects.locked(resource)
    _refuse_closed(resource)
    resource.withdrawn_at, resource.version = timezone.now(), resource.version + 1
    resource.save()
    to_cancel = Booking.objects.to_cancel_with(resource).order_by("starts_at", "pk")
    number = to_cancel.count()
    while booking := to_cancel.first():  # with the weeks that follow it, in one email
        bookings.cancel(booking, reason=reason, later_too=True, by=by)
    _record(f"stopped sharing “{resource}”: {reason}", resource, by=by)
    return number


@transaction.atomic
def withdraw_with_school(resource):
    """Stop sharing what belongs to a school that has closed. A second run does nothing."""
    if not Resource.objects.locked(resource).withdrawn_at:
        withdraw(resource, reason=f"{resource.owner.plain_name} has closed", by=None)


@transaction.atomic
def take_out_of_former_groups(resource):
    """Stop sharing `resource` with groups that its school has left. What is booked stays. The school is told,
    because it has to share it again if it comes back."""
    resource = Resource.objects.locked(resource)
    still_in = Membership.objects.not_ended().filter(school=resource.owner).values("group")
    for group in resource.shared_with.exclude(pk__in=still_in):
        resource.shared_with.remove(group)
        why = f"{resource.owner} is no longer in it"
        _record(f"stopped sharing “{resource}” with {group}: {why}", resource, by=None)
        leaders = members.budget_holders([resource.owner])
        outbox.tell(f"No longer shared with {group}: {why}", to=leaders, about=resource)


def _save(resource, groups, gates):
    if not set(groups) <= set(groups_of(resource.owner)):
        raise ValidationError(f"Choose groups that {resource.owner} is in.")
    constraints.save(resource)
    resource.shared_with.set([*groups, *resource.shared_with.closed()])  # they may open again
    resource.gates.all().delete()
    Gate.objects.bulk_create(
        Gate(resource=resource, kind=kind, valid_until=day) for kind, day in (gates or {}).items() if day
    )


def _refuse_closed(resource):
    if resource.why_closed:
        raise ValidationError(resource.why_closed)


def _record(text, resource, *, by):
    history.record(text, by=by, school=resource.owner, about=resource)


@transaction.atomic
def remind_to_renew(gate):
    """Tell the school that lends that nobody can book beyond the last day of `gate`: once for all papers of a day."""
    resource, day = gate.resource, gate.valid_until
    said = {"resource": resource, "last_day": day, "gates": resource.gates.filter(valid_until=day)}
    to = members.budget_holders([resource.owner])
    outbox.send("resources/emails/runs_out", to=to, about=resource, once=f"until {day}", **said)
