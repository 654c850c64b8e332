"""Add a session to a course, move it, cancel it, hold a room for it.

Each locks the course first, so that what is counted is what there is.
"""

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import Max
from django.utils import timezone

from clusters import history
from common import constraints, dates, editing
from common.facts import changes, describe_changes
from resources.bookings import rooms
from training import emails
from training.costs.actions import invoice_of
from training.models import Course, Session, Swap
from training.places import actions as places
from training.places.models import Place, last_day_to_cancel
from training.swaps import actions as swaps


@transaction.atomic
def add_session(session, *, by):
    """Add `session` to its course, and tell schools whose places are in no session yet. If it makes up for one that
    was cancelled, they can cancel free for some days, as if it had moved.

    Raises ValidationError for a time that has gone, a host school from outside the group or a cancelled course.
    """
    session.course = course = Course.objects.locked(session.course)
    _refuse_unless_possible(session)
    session.full_clean()
    session.save()
    _record(f"added a session of “{course}” on {dates.moment(session.starts_at)}", course, by=by)
    if course.opened_at:
        emails.session_added(session, free_until=_free_if_replaced(session), by=by)
        places.fill_from_waiting_list(course, by=by)
    return session


@transaction.atomic
def change_session(session, *, seen, by):
    """Save the values that `session` carries, and tell its schools and people if its time or place changed. Return what
    changed for them.

    Raises common.editing.Overtaken if it was changed after version `seen`, and ValidationError once its last day has
    begun, for fewer places than are taken, and for a time at which one of its people is in another session.
    """
    session.course = course = Course.objects.locked(session.course)
    before = editing.claim(session, seen=seen)
    if before.why_fixed:
        raise ValidationError(before.why_fixed)
    _refuse_unless_possible(session, before)
    if session.capacity < (taken := session.places.count()):
        raise ValidationError({"capacity": f"This session already has {taken} places booked. Enter {taken} or more."})
    changed = changes(before, session)
    session.sequence = before.sequence + bool(changed)
    session.full_clean()
    places.refuse_clashes(session, session.places.filter(person__isnull=False).values("person"))
    with constraints.checked(Place):
        session.save()
        session.places.update(session=session)  # The database compares when their first day is.
    if changed:
        lost = rooms.follow(session, before=before, by=by)
        if session.room == before.room and rooms.is_lost(session.room, session, lost):
            session.room = ""
            session.save(update_fields=["room"])
            changed = changes(before, session)
        text = f"changed the session of “{course}” on {dates.moment(before.starts_at)}: {describe_changes(changed)}"
        _record(text, course, by=by)
        if "when" in changed:
            _end_swaps(session)
        dropped = list(before.each_day())[len(session.times) :]
        emails.session_changed(session, changed, dropped=dropped, free_until=_free_if_moved(session, before), by=by)
    if session.capacity > before.capacity:
        places.fill_from_waiting_list(course, by=by)
    return changed


@transaction.atomic
def cancel_session(session, *, reason, by):
    """Cancel `session`. Its schools keep their places on the course, and choose another session or cancel free. So do
    those that have chosen no session, if there is no longer room for everyone.

    Raises ValidationError once it has begun or was cancelled before.
    """
    course = Course.objects.locked(session.course)
    session = Session.objects.for_guard().get(pk=session.pk)
    if session.why_closed:
        raise ValidationError(session.why_closed)
    taken, room = [*session.places.for_listing(), *depending_on(session)], _room_beside(session)
    _end_swaps(session)
    free_until = max(course.free_until, last_day_to_cancel(course))
    if room < len(taken):  # some have nowhere to go
        free_until = max(free_until, dates.in_london(session.starts_at).date())
    Place.objects.filter(pk__in=[place.pk for place in taken]).keep_free_until(free_until)
    session.places.update(session=None)
    session.cancelled_at, session.cancel_reason = timezone.now(), reason
    session.sequence, session.version = session.sequence + 1, session.version + 1
    session.save()
    _record(f"cancelled the session of “{course}” on {dates.moment(session.starts_at)}: {reason}", course, by=by)
    free_until = None if invoice_of(course) else free_until
    emails.session_cancelled(session, taken, free_until=free_until, has_others=bool(room), by=by)
    rooms.release(session, reason="The session is cancelled", by=by)
    return session


def depending_on(session):
    """The places that are in no session, if the other sessions of the course haven't room for everyone."""
    undecided = list(session.course.places.held().without_session().for_listing())
    return undecided if undecided and _room_beside(session) < len(undecided) + session.places.count() else []


def _room_beside(session):
    others = session.course.sessions.open().other_than(session)
    return sum(each.room_left for each in others.with_taken())


def _free_if_replaced(session):
    """Let the places that have had nowhere to go since a session was cancelled be cancelled free for some days, now
    that there is the new `session`. Returns the last day on which all of them can, or None."""
    course = session.course
    cancelled_at = course.sessions.aggregate(last=Max("cancelled_at"))["last"]
    if not cancelled_at or invoice_of(course):
        return None
    undecided = course.places.held().without_session()
    # Also those that are over: a school that stayed away from one with room had its chance.
    others = course.sessions.not_cancelled().filter(starts_at__gt=cancelled_at).other_than(session)
    if sum(each.room_left for each in others.with_taken()) >= undecided.count():
        return None
    undecided.keep_free_until(last_day_to_cancel(course))
    return min(place.free_until for place in undecided.for_listing())


def _free_if_moved(session, before):
    """Let the schools of `session` cancel free for some days if it has a day that it didn't have `before`. Returns the
    last of those days; None without a new day, and once the cost has been shared."""
    days, days_before = ({dates.in_london(start).date() for start, _ in each.times} for each in (session, before))
    if days <= days_before or before.has_begun or invoice_of(session.course):
        return None
    free_until = max(session.course.free_until, last_day_to_cancel(session.course))
    session.places.keep_free_until(free_until)
    return free_until


def _end_swaps(session):
    """End the open swaps of `session`: schools offered them for days on which it no longer takes place."""
    for swap in Swap.objects.open().of_session(session).for_guard():
        swaps.end(swap, by=None)


@transaction.atomic
def hold_room(session, room, *, by):
    """Book `room` for `session`, which moves there. Raises ValidationError once it has begun."""
    Course.objects.locked(session.course)
    session = Session.objects.for_guard().get(pk=session.pk)
    if session.why_closed:
        raise ValidationError(session.why_closed)
    booking = rooms.hold(room, session, schools=session.course.schools(), by=by)
    if (room.owner, room.name) != (session.host_school, session.room):
        session.host_school, session.room = room.owner, room.name
        change_session(session, seen=session.version, by=by)
    return booking


def _refuse_unless_possible(session, before=None):
    had_begun = before is not None and before.has_begun
    if had_begun and session.starts_at != before.starts_at:
        raise ValidationError("The first day has begun, so it stays as it is.")
    if session.has_begun and not had_begun:
        raise ValidationError("The session must start in the future.")
    if had_begun and any(start <= timezone.now() and start not in dict(before.times) for start, _ in session.times):
        raise ValidationError("A day can’t be moved into the past.", code="further_days")
    course = session.course
    is_new_host = session.host_school and (before is None or session.host_school != before.host_school)
    if is_new_host and session.host_school not in course.schools():
        problem = f"{session.host_school} isn’t in {course.for_whom}. Choose a school that is."
        raise ValidationError({"host_school": problem})
    if dates.in_london(session.starts_at).date() < course.decide_on:
        day = dates.day(course.decide_on)
        raise ValidationError(f"The session must not be before the decision date, {day}. Change one of the two.")


def _record(text, course, *, by):
    history.record(text, by=by, group=course.group, about=course)
