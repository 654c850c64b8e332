"""Record which schools came to a meeting."""

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from common.wording import cut
from meetings.attendance.models import Attendance
from meetings.attendance.register import asked_afterwards, was_there
from meetings.decisions import actions as decisions
from meetings.decisions import emails as decision_emails
from meetings.minutes.drafts import lock_minutes
from meetings.schools import rows_of


@transaction.atomic
def record(meeting, school, *, is_here, name="", by):
    """Keep whether `school` came, and the `name` of who came for it, by default whoever it said would come. Once the
    minutes have gone out, it is told of a change, and what it missed. Then it alone has the usual time to reply.

    Raises ValidationError before the meeting begins, if it was cancelled, and once its minutes are agreed.
    """
    meeting = lock_minutes(meeting, by=by)
    row = next((row for row in rows_of(meeting) if row.school == school), None)
    if not row:
        raise ValidationError(f"{school} wasn’t in this group on that day.")
    state, person, name = row.came_if(is_here, cut(name, Attendance._meta.get_field("name").max_length))
    given = {"state": state, "person": person, "name": name, "recorded_by": by, "recorded_at": timezone.now()}
    is_corrected = meeting.minutes.sent_at and is_here == (was_there(meeting).get(school) is False)
    if is_corrected:
        given["object_by"] = None if is_here else decisions.last_day_to_reply(meeting)
    attendance, _ = meeting.attendances.update_or_create(school=school, defaults=given)
    if is_corrected and is_here:
        decision_emails.was_there(meeting, school, by=by)
    elif is_corrected:
        decision_emails.take_back_was_there(meeting, school)
        asked, decided = asked_afterwards({school: False}), list(meeting.decisions.all())
        decision_emails.what_you_missed(meeting, decided, asked, own_day=attendance.object_by, by=by)
