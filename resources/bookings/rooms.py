"""Rooms that are held for a meeting or a session of a course: they move with it, and are cancelled with it."""

import re

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from clusters.permissions.table import Permission
from common import dates
from meetings import actions as meetings
from meetings.models import Meeting
from outbox.outgoing import label_of, row_of
from resources.bookings import actions
from resources.models import Booking, Resource
from resources.schools import schools_that_book

MOST = 10


@transaction.atomic
def hold(room, thing, *, schools, by):
    """Book `room` for the time of `thing`, on each of its days, in place of any that it holds. Return the first
    booking. The caller has locked `thing`, so that nobody moves it meanwhile. Raises what booking it does."""
    own = payers(room, thing, schools=schools, by=by)
    release(thing, reason="Another room was chosen", by=by)
    school = room.owner if room.owner in own else own[0]
    bookings = [_book(room, school, thing, times, by=by) for times in thing.times]
    return bookings[0]


def payers(room, thing, *, schools, by):
    """The schools for which `by` can book `room`: the host first, and then the other `schools` that take part."""
    return sorted(schools_that_book(by, room), key=lambda school: (school != thing.host_school, school not in schools))


def _purpose_of(thing):
    """What both schools read about `thing`. They may not be allowed to see a meeting, so its title is left out."""
    return f"Meeting of {thing.group}" if isinstance(thing, Meeting) else str(thing)


def _book(room, school, thing, times, *, by):
    booking = Booking(resource=room, school=school, purpose=_purpose_of(thing)[:200], held_for=label_of(thing))
    booking.starts_at, booking.ends_at = times
    booking.group = thing.group if isinstance(thing, Meeting) else thing.course.group
    return actions.book(booking, by=by)


@transaction.atomic
def announce(booking):
    """Let the meeting for which `booking` was just approved name its room, as whoever booked it asked. Call it outside
    the transaction that approves: that locks the room, and a meeting must be locked before its room."""
    meeting, room, asker = row_of(booking.held_for), booking.resource, booking.booked_by
    if not isinstance(meeting, Meeting):
        return  # a session names its room from the start
    meeting = Meeting.objects.locked(meeting)
    throughout = {"starts_at__lte": meeting.starts_at, "ends_at__gte": meeting.ends_at}
    is_held = Booking.objects.held_for(meeting).filter(pk=booking.pk, **throughout).exists()
    if is_held and not is_named(room, meeting.place) and asker.has_perm(Permission.MEETING_MOVE, meeting):
        meetings.name_room(meeting, room.name, by=asker)


def is_named(room, place):
    """Whether `place` begins with the name of `room`: "The hall, by the side door" is "Hall", "Sports hall" isn't."""
    return bool(re.match(rf"(the )?{re.escape(room.name)}(?!\w)", place, re.IGNORECASE))


def is_surely_named(room, place):
    """Whether `place` is `room`, perhaps with directions. "Hall 2" may be another room than "Hall"."""
    return bool(re.match(rf"(the )?{re.escape(room.name)}([,:;]| [(–-]|$)", place, re.IGNORECASE))


@transaction.atomic
def follow(thing, *, before, by):
    """Move what is held for `thing` if it has another time or school than `before`. A room that can't be had then, or
    is at another school, is given back, and whoever booked it is told; return those, and any that is being set up
    already for another time. Further days need a room of their own."""
    if (thing.times, thing.host_school) == (before.times, before.host_school):
        return []
    lost = [each.resource for each in Booking.objects.under_way_for(thing) if not _is_in_time(each, thing)]
    held = list(Booking.objects.held_for(thing).order_by("starts_at"))
    times = [(start, end) for start, end in thing.times if start > timezone.now()]
    left = sorted(set(times) - {(booking.starts_at, booking.ends_at) for booking in held})
    new_times = _new_times([booking for booking in held if (booking.starts_at, booking.ends_at) not in times], left)
    for booking in held:
        was = booking.starts_at, booking.ends_at
        if was not in times:
            if booking not in new_times:
                _give_back(booking, reason=f"“{_purpose_of(thing)}” isn’t on that day any more.", by=by)
                continue
            start, booking.ends_at = new_times[booking]
            keeps_setting_up = start in dict(before.times) and booking.starts_at.date() == start.date()
            booking.starts_at = min(booking.starts_at, start) if keeps_setting_up else start
        try:
            if booking.resource.owner != thing.host_school:
                raise ValidationError("It is somewhere else now.")
            if _skips_approval(booking, *was, by=by):
                raise ValidationError("Its school approves each booking, so please ask for it again.")
            with transaction.atomic():
                actions.move(booking, seen=booking.version, by=by)
        except ValidationError as refusal:
            reason = f"“{_purpose_of(thing)}” was moved. {' '.join(refusal.messages)}"
            lost.append(_give_back(booking, reason=reason[:300], by=by).resource)
    return lost


def _is_in_time(booking, thing):
    """Whether `thing` begins while `booking` lasts."""
    return any(booking.starts_at <= start < booking.ends_at for start, _ in thing.times)


def _new_times(bookings, times):
    """{booking: one of `times`}, as far as they go. Each stays on its day if it can: another that moved there would
    find the room taken."""
    found, left = {}, list(times)
    for booking in bookings:
        day = timezone.localdate(booking.starts_at)
        if same_day := [each for each in left if timezone.localdate(each[0]) == day]:
            found[booking] = same_day[0]
            left.remove(same_day[0])
    return found | dict(zip([booking for booking in bookings if booking not in found], left, strict=False))


def _skips_approval(booking, starts_at, ends_at, *, by):
    """Whether `by`, who would need its approval to book it, takes what a school holds for itself beyond those times."""
    is_within = starts_at <= booking.starts_at and booking.ends_at <= ends_at
    needs_approval = booking.is_own and booking.resource.needs_approval and not is_within
    return needs_approval and not by.has_perm(Permission.BOOKING_MOVE, booking)


def is_lost(name, thing, lost):
    """Whether `name` is one of the rooms that `thing` has just `lost` at a school, and it has no room left."""
    was_named = thing.host_school and any(is_named(room, name) for room in lost)
    return bool(was_named) and not Booking.objects.held_for(thing).exists()


@transaction.atomic
def release(*things, reason, by):
    """Cancel what is held for any of `things`. Whoever lends it reads the `reason`, and may be of another group."""
    for booking in Booking.objects.held_for(*things):
        _give_back(booking, reason=reason, by=by)


def _give_back(booking, *, reason, by):
    """Cancel it as an ordinary booking, so that nobody is asked to find another room."""
    Resource.objects.locked(booking.resource)  # always before its bookings
    Booking.objects.filter(pk=booking.pk).update(held_for="")
    return actions.cancel(booking, reason=reason, by=by)


def rooms_for(thing, schools, user):
    """The rooms of `schools` that `user` may book at the time of `thing`; those nearest to where it is come first."""
    rooms = Resource.objects.where(user, may=Permission.RESOURCE_BOOK).shared(kind=Resource.Kind.ROOM)
    rooms = rooms.lent_by(*schools)
    for times in thing.times:
        starts, ends = map(dates.in_london, times)
        rooms = rooms.open_on(starts.date(), starts.time(), ends.time()).free_from(starts, ends)
    return rooms.nearest_to(thing.host_school)[:MOST]
