"""Meetings with the rooms that they hold. `meetings` doesn't know of rooms."""

import copy

from django.core.exceptions import ValidationError
from django.db import transaction

from clusters import members
from meetings import actions as meetings
from meetings.models import Meeting
from resources.bookings import rooms
from resources.models import Booking


@transaction.atomic
def hold(meeting, room, *, by):
    """Book `room` for `meeting`, which names it unless its owner has yet to approve. If it's at another school, the
    meeting moves there. Everyone is told of either. Raises ValidationError once it has begun."""
    meeting = Meeting.objects.locked(meeting)
    if meeting.why_closed:
        raise ValidationError(meeting.why_closed)
    former = [each.resource for each in Booking.objects.held_for(meeting) if each.resource != room]
    names_former = any(rooms.is_named(each, meeting.place) for each in former)
    booking = rooms.hold(room, meeting, schools=members.member_schools(meeting.group), by=by)
    if room.owner != meeting.host_school:
        moved = copy.copy(meeting)
        moved.host_school, moved.place = room.owner, "" if booking.is_asked else room.name
        meetings.change(moved, seen=meeting.version, by=by)
    elif names_former:  # it has given that room back
        meetings.name_room(meeting, "" if booking.is_asked else room.name, by=by)
    elif not booking.is_asked and not rooms.is_surely_named(room, meeting.place):
        meetings.name_room(meeting, room.name, by=by)
    return booking


@transaction.atomic
def change(meeting, *, seen, by):
    """Save the values that `meeting` carries as `meetings.change` does, and move its room with it. Return what changed,
    and the rooms that it has lost, which it no longer names. Nor does it name one that must be approved again."""
    before = Meeting.objects.locked(meeting)
    # The room goes first, so that one email says all that has changed.
    lost = rooms.follow(meeting, before=before, by=by)
    held = Booking.objects.held_for(meeting) if meeting.times != before.times else ()
    is_asked_again = any(each.is_asked and rooms.is_named(each.resource, meeting.place) for each in held)
    if meeting.place == before.place and (is_asked_again or rooms.is_lost(meeting.place, meeting, lost)):
        meeting.place = ""
    return meetings.change(meeting, seen=seen, by=by), lost


@transaction.atomic
def cancel(meeting, *, reason, moves_agenda=False, by):
    """Cancel `meeting` as `meetings.cancel` does, and its room."""
    meeting = meetings.cancel(meeting, reason=reason, moves_agenda=moves_agenda, by=by)
    rooms.release(meeting, reason="The meeting is cancelled", by=by)
    return meeting
