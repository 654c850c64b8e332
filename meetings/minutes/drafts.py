"""Minutes that can still be written into."""

from django.core.exceptions import ValidationError
from django.db.models import Q

from clusters import members
from common import dates
from meetings.attendance.models import Attendance
from meetings.invited import takes_part
from meetings.minutes.models import Minutes
from meetings.models import Meeting
from meetings.schools import rows_of


def lock_minutes(meeting, *, by):
    """`meeting`, locked in the caller's transaction, with its `minutes`. If nobody has begun them they begin now, with
    the schools that said they would come.

    Raises ValidationError before the meeting, if it was cancelled, and once the minutes are agreed.
    """
    meeting = Meeting.objects.locked(meeting)
    if why := why_not_written(meeting):
        raise ValidationError(why)
    minutes, is_new = Minutes.objects.get_or_create(meeting=meeting, defaults={"started_by": by})
    if is_new:
        keep_answers(meeting, by=by)
        _forget_note_taker_who_had_left(meeting)
    if minutes.agreed_at:
        raise ValidationError("These minutes have been agreed, so they can’t be changed. Add a correction.")
    meeting.minutes = minutes
    return meeting


def _forget_note_taker_who_had_left(meeting):
    """If they had left the group before `meeting`, the minutes mustn't say that they took the notes."""
    if not meeting.note_taker or takes_part(meeting.note_taker, meeting):
        return
    day = dates.in_london(meeting.starts_at).date()
    in_group = Q(group=meeting.group) | Q(school__in=members.member_schools(meeting.group, day))
    if not meeting.note_taker.posts.accepted().on(day).filter(in_group).exists():
        meeting.note_taker = None
        meeting.save(update_fields=["note_taker"])


def keep_answers(meeting, *, by):
    """Record that the schools came as they answered, but for those of which it's recorded already."""
    Attendance.objects.bulk_create(
        Attendance(meeting=meeting, school=row.school, state=state, person=person, name=name, recorded_by=by)
        for row in rows_of(meeting)
        if not row.attendance
        for state, person, name in [row.came]
    )


def lock_draft(meeting, *, by):
    """The same for adding or removing decisions and actions, which ends when the minutes go out."""
    meeting = lock_minutes(meeting, by=by)
    if meeting.minutes.sent_at:
        raise ValidationError("The minutes have gone out, so this can’t be done any more. Correct them instead.")
    return meeting


def lock_sent(meeting, *, by):
    """The same for adding what was forgotten, which tells people at once, so it isn't for a draft."""
    meeting = lock_minutes(meeting, by=by)
    if not meeting.minutes.sent_at:
        raise ValidationError("These minutes are still being written.")
    return meeting


def why_not_written(meeting):
    """Why there can be no minutes of `meeting`, or not yet; empty if there can."""
    if meeting.cancelled_at:
        return "This meeting was cancelled, so there are no minutes to write."
    if not meeting.has_begun:
        return f"The meeting starts on {dates.moment(meeting.starts_at)}. You can write the minutes from then on."
    return ""
