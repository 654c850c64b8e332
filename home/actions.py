"""What changes several apps at once."""

from django.db import transaction

from clusters import actions as groups
from clusters import members
from clusters.emails import relink_news
from home.rooms import actions as rooms
from meetings import emails as meeting_emails
from meetings.models import Meeting
from meetings.polls import actions as polls
from meetings.terms import actions as terms
from outbox import actions as outbox
from resources.bookings import actions as bookings
from resources.cover import actions as cover
from resources.staff import absences
from resources.staff import emails as staff_emails
from resources.staff.timetable import expected_at
from training import actions as training
from training.events import actions as events
from training.models import Event


@transaction.atomic
def close_group(group, *, reason, by):
    """Close `group`. Cancel its meetings, courses and events that have not begun, its polls, and requests for cover
    that nobody has accepted. Raises ValidationError if it is closed already."""
    cover.cancel_with_group(group, by=by)
    for poll in group.polls.undecided().order_by("pk"):
        polls.cancel(poll, by=by)
        outbox.take_back_all(about=poll)  # members read that the group has closed, and can't open the poll
    group = groups.close(group, reason=reason, by=by)
    why = f"{group} has closed"  # `reason` is for its members, and outsiders read these
    for meeting in Meeting.objects.of_group(group).open():
        rooms.cancel(meeting, reason=why, by=by)
    for course in group.courses.not_begun():
        if event := Event.objects.find(course.pk):
            events.cancel(event, reason=why, by=by)
        else:
            training.cancel(course, reason=why, by=by)
    relink_news(group, members.member_schools(group))
    return group


@transaction.atomic
def leave_group(membership, *, ends_on, by):
    """End a school's time in a group. The organisers hear of that, and of meetings that it was to host."""
    groups.leave(membership, ends_on=ends_on, by=by)
    meeting_emails.host_leaves(membership, by=by)


@transaction.atomic
def set_closed_days(school, closed, *, before=(), by):
    """Let `closed`, {day: why}, take the place of what was `before`, and tell the schools that have booked something of
    the school's for one of those days, would send it someone or meet there. Return the new ones.

    Raises ValidationError if that would bring back another school's visit of shared staff that is over."""
    days = closed.keys() ^ dict(before).keys()
    expected = expected_at(school, days)
    new, opened = terms.set_closed_days(school, closed, before=before, by=by)
    expected_now = expected_at(school, days)
    absences.refuse_missed_visits(school, expected, expected_now)
    bookings.warn_of_closed_days(school, new, by=by)
    staff_emails.closed_days_changed(school, expected, expected_now, by=by)
    bookings.tell_of_open_days(school, opened, by=by)
    meeting_emails.host_closed(school, new, opened, by=by)
    return new
