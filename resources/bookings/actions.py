"""What can be done with bookings. Whoever takes a time locks the resource first, so that one at a time looks for it."""

from collections import defaultdict

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from clusters import history
from clusters.permissions.roles import roles_of
from clusters.permissions.table import Permission
from common import constraints, dates, editing
from outbox import actions as outbox
from resources.bookings import emails, times, weekly
from resources.models import Booking, Resource
from resources.schools import groups_of, last_day_shared

State = Booking.State


@transaction.atomic
def book(booking, *, until=None, by):
    """Take the time of `booking` for its school, or ask the owner for it, and tell both schools. With the day `until`
    also every week up to then, where that can be had. Raises ValidationError with the code TAKEN if someone else has
    the time of the first, and if the resource can't be used then."""
    booking.resource, booking.booked_by = Resource.objects.locked(booking.resource), by
    check(booking)
    booking.save()
    weeks = [each for each, why_not in weekly.weeks(booking, until) if not why_not]
    for each in weeks:
        each.repeats = booking
        each.save()
    _record(f"{'asked for' if booking.is_asked else 'booked'} {booking}", booking, by=by)
    emails.send(booking, emails.APPROVE if booking.is_asked else "Booked", weeks=weeks, by=by)
    return booking


def check(booking):
    """Give `booking` today's price and terms. Raises what `book` does."""
    booking.group = _group_of(booking)
    if not (booking.group or booking.is_own):
        raise ValidationError(f"{booking.resource} is not shared with {booking.school}. Choose another school.")
    _refuse_if_nobody_approves(booking)
    booking.copy_terms()
    times.refuse_unless_open(booking)
    times.refuse_after_leaving(booking, last_day_shared(booking.resource, booking.school))
    booking.full_clean()


def _refuse_if_nobody_approves(booking):
    if booking.needs_approval and not emails.lenders(booking):
        raise ValidationError(f"Nobody at {booking.resource.owner} can approve this now. Please phone the school.")


def _group_of(booking):
    """A group of both schools with which the resource is shared today, if there is one: the one that `booking` is
    for already, or else a cluster if it can be."""
    resource = booking.resource
    groups = groups_of(booking.school).filter(resources=resource, pk__in=groups_of(resource.owner))
    return min(groups, key=lambda group: (group.pk != booking.group_id, group.kind), default=None)


@transaction.atomic
def move(booking, *, seen, by):
    """Move `booking` to the times that it carries, at the same price, and tell both schools; where the owner approves
    bookings, it must approve this one again, unless it only gets shorter. Raises common.editing.Overtaken if it was
    changed after version `seen`, and what `book` raises."""
    booking.resource = Resource.objects.locked(booking.resource)
    before = Booking.objects.locked(booking)
    _refuse_closed(before)
    editing.claim(booking, seen=seen)
    if before.when == booking.when:
        return before
    if not before.starts_at <= booking.starts_at < booking.ends_at <= before.ends_at:
        if not (booking.is_own or _group_of(booking)):
            gone = f"{booking.resource} is no longer shared with {booking.school}"
            raise ValidationError(f"{gone}, so it can’t be booked for longer or for another time.")
        times.refuse_unless_open(booking, had_notice=booking.starts_at == before.starts_at)
        times.refuse_after_leaving(booking, last_day_shared(booking.resource, booking.school))
        is_longer = booking.ends_at - booking.starts_at > before.ends_at - before.starts_at
        if is_longer and booking.has_old_price and not booking.held_for:  # a meeting doesn't lose its room over it
            raise ValidationError("The price has risen since you booked. To have it for longer, cancel and book again.")
        _refuse_if_nobody_approves(booking)
        if booking.needs_approval:
            booking.state, booking.decided_by, booking.decided_at = State.ASKED, None, None
    booking.free_again_at = booking.ends_at + (before.free_again_at - before.ends_at)
    booking.sequence += 1
    constraints.save(booking)
    _record(f"moved the booking of {before} to {booking.when}", booking, by=by)
    _withdraw_emails(booking)
    emails.send(booking, emails.APPROVE_AGAIN if booking.is_asked else "Moved", before=before.when, by=by)
    return booking


def times_of(booking):
    """When `booking` is, and the following weeks that are decided with it."""
    later = [each for each in Booking.objects.later_weeks(booking) if each.is_asked or not booking.is_asked]
    return [each.when for each in [booking, *later]]


@transaction.atomic
def approve(booking, *, seen="", by):
    """Let the school have what it asked for, the following weeks included, and tell both schools. Raises
    ValidationError if it has changed the times since they were `seen`: what `times_of` gave, as a string."""
    return _decide(booking, State.BOOKED, "Approved", seen=seen, by=by)


@transaction.atomic
def reject(booking, *, reason, by):
    """Refuse what the school asked for, tell both schools why, and free the time. The following weeks go with it,
    unless it was moved: then it's only the new time that is refused."""
    return _decide(booking, State.REJECTED, "Rejected", reason=reason, by=by)


@transaction.atomic
def cancel(booking, *, reason, later_too=False, by):
    """Cancel a booking that hasn't begun, and `later_too` those of the following weeks, tell both schools why, and free
    the time. Either school may."""
    return _decide(booking, State.CANCELLED, "Cancelled", reason=reason, later_too=later_too, by=by)


def cancel_with_school(booking):
    """Cancel what a school that has closed had booked, with the following weeks. A second run does nothing."""
    if Booking.objects.live().filter(pk=booking.pk).exists():
        cancel(booking, reason=f"{booking.school.plain_name} has closed", later_too=True, by=None)


@transaction.atomic
def warn_of_closure(resource):
    """Tell those who have booked `resource` for after its school's last day, in time to find something else, and those
    who have booked it for after their own."""
    Resource.objects.locked(resource)
    bookings = Booking.objects.filter(resource=resource).for_guard().order_by("starts_at")
    for theirs in _by_booker(bookings.after_owner_closes()):
        emails.owner_closes(theirs)
    for theirs in _by_booker(bookings.after_school_closes()):
        emails.school_closes(theirs)


def _by_booker(bookings):
    """`bookings` in lists: those that one person made of one resource for one school."""
    found = defaultdict(list)
    for booking in bookings:
        found[booking.resource_id, booking.school_id, booking.booked_by_id].append(booking)
    return found.values()


def warn_of_closed_days(school, closed, *, by):
    """Tell the schools that have booked something of `school` for a day on which it's closed now: {day: why}."""
    for bookings in _by_booker(Booking.objects.of_others_on(closed, school).order_by("starts_at")):
        emails.closed_those_days(bookings, closed[dates.in_london(bookings[0].starts_at).date()], by=by)


def tell_of_open_days(school, days, *, by):
    """Tell the schools that have booked something of `school` for one of `days` that it isn't closed after all."""
    for booking in Booking.objects.of_others_on(days, school):
        emails.open_after_all(booking, by=by)


def warn_of_papers(before, after, *, by):
    """Tell the schools that have booked the resource `after` for a day on which it now lacks a paper, while it had them
    all `before` it was changed; and the other way round."""
    lacking, in_order = defaultdict(list), defaultdict(list)
    for booking in Booking.objects.to_cancel_with(after).for_guard().order_by("starts_at"):
        day = dates.in_london(booking.starts_at).date()
        expired, had_expired = after.expired_on(day), before.expired_on(day)
        if not booking.is_own and bool(expired) != bool(had_expired):
            (lacking if expired else in_order)[booking.school_id, booking.booked_by_id].append(booking)
    for bookings in lacking.values():
        paper, *_ = after.expired_on(dates.in_london(bookings[0].starts_at).date())
        emails.paper_expires(bookings, paper, by=by)
    for bookings in in_order.values():
        emails.papers_in_order(bookings, by=by)


def _decide(booking, state, news, *, reason="", later_too=True, seen="", by):
    Resource.objects.locked(booking.resource)  # so that nobody changes a following week meanwhile
    booking = Booking.objects.locked(booking)
    _refuse_closed(booking)
    if state != State.CANCELLED and not booking.is_asked:
        raise ValidationError("This booking has already been approved.")
    if seen and seen != str(times_of(booking)):
        raise ValidationError(f"{booking.school} has changed the times since. Open this page again.")
    is_alone = not later_too or (state == State.REJECTED and booking.sequence)
    weeks = [] if is_alone else list(Booking.objects.later_weeks(booking).for_guard())
    weeks = [each for each in weeks if state == State.CANCELLED or each.is_asked]
    for each in [*weeks, booking]:
        each.state, each.reason, each.decided_by, each.decided_at = state, reason, by, timezone.now()
        each.sequence, each.version = each.sequence + 1, each.version + 1
        constraints.save(each)
    _record(f"{news.lower()} the booking of {booking}", booking, by=by)
    _withdraw_emails(booking, changed_weeks=weeks)
    emails.withdraw_requests(booking)
    emails.send(booking, news, weeks=weeks, by=by)
    return booking


def _withdraw_emails(booking, *, changed_weeks=()):
    """Those that haven't gone out, unless they may also be about other weeks that stay as they were."""
    if all(each in (booking, *changed_weeks) for each in Booking.objects.all_weeks(booking).live()):
        outbox.withdraw(about=booking)


def why_not_changed(booking, *, by):
    """Why `by`, who may see `booking`, can't move or cancel it; empty if they can. Whoever booked as a member of staff
    and now only governs the school needs a seat for it in a group that may book the resource."""
    roles = roles_of(by)
    if booking.school_id in roles.only_governed and not by.has_perm(Permission.BOOKING_DECIDE, booking):
        seats = [group for group, schools in roles.seats.items() if booking.school_id in schools]
        if not booking.resource.shared_with.filter(pk__in=seats).exists():
            return f"Only the head teacher or business manager of {booking.school} can change this now."
    return booking.why_closed


def _refuse_closed(booking):
    if booking.why_closed:
        raise ValidationError(booking.why_closed)


def _record(text, booking, *, by):
    """Write it into the histories of both schools."""
    for school in {booking.school, booking.resource.owner}:
        history.record(text, by=by, school=school, about=booking)
