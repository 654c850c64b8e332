"""Answer an invitation for a school, and undo it."""

import copy

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from clusters import history
from common import editing
from meetings.answers import emails
from meetings.answers.models import Answer
from meetings.answers.questions import choices
from meetings.models import Meeting

MOVED_MEANWHILE = (
    "The meeting has changed since you opened this page. Check when and where it is now, then answer again."
)


@transaction.atomic
def answer(meeting, school, *, choice, by, is_online=None, substitute=None, seen=None, at=None):
    """Keep what `school` answers, in place of what it answered before, and tell whoever booked the meeting. Details
    that aren't given stay as they were, except who was to be sent before the meeting moved. What was answered earlier,
    `at` a moment, changes nothing given since.

    Raises ValidationError once the meeting has begun, was cancelled or has moved since `meeting` was read, and for an
    answer that the group doesn't allow; common.editing.Overtaken if a colleague answered after version `seen`.
    """
    asked, meeting = meeting.schedule_version, Meeting.objects.locked(meeting)
    if meeting.why_closed:
        raise ValidationError(meeting.why_closed)
    if meeting.schedule_version != asked:
        raise ValidationError(MOVED_MEANWHILE)
    if choice not in choices(meeting):
        raise ValidationError({"choice": "Choose one of the answers that this meeting allows."})
    given = meeting.answers.of_school(school).first() or Answer(meeting=meeting, school=school)
    if seen not in (None, given.version):
        raise editing.Overtaken(given)
    if at and given.pk and given.given_at > at:
        return given
    before = copy.copy(given)
    is_same_again = given.may_be_undone_by(by) and given.choice == choice  # a second press, or a name added
    has_moved = given.schedule_version != meeting.schedule_version
    given.is_first = is_same_again or has_moved
    given.schedule_version, given.choice = meeting.schedule_version, choice
    is_online = given.is_online if is_online is None else is_online
    given.is_online = is_online and choice == Answer.Choice.COMING
    if substitute is not None or has_moved:
        given.substitute = substitute or ""
    given.given_by, given.given_at, given.version = by, at or timezone.now(), given.version + 1
    given.full_clean()
    given.save()
    if has_moved or str(before) != str(given):
        # In the group's history alone: a school's is also read by its people who aren't in the group.
        text = f"answered “{meeting}”: {given}"
        history.record(text, by=by, group=meeting.group, about=meeting)
        emails.answered(given, by=by)
    emails.replaced(before, given)
    return given


@transaction.atomic
def undo(meeting, school, *, by):
    """Remove what `by` has just answered for `school`, which is then asked again.

    Raises ValidationError once the meeting has begun or was cancelled, after some minutes, and for an answer that is
    a colleague's or replaced another.
    """
    meeting = Meeting.objects.locked(meeting)
    if meeting.why_closed:
        raise ValidationError(meeting.why_closed)
    given = meeting.answers.up_to_date().of_school(school).first()
    if not given:
        return  # a second press
    if given.given_by != by:
        raise ValidationError(f"{given.given_by} has answered since: {given}. You can still change the answer.")
    if not given.may_be_undone_by(by):
        raise ValidationError(f"It’s too late to undo this: {given}. You can still change the answer.")
    given.delete()
    history.record(f"took back the answer to “{meeting}”: {given}", by=by, group=meeting.group, about=meeting)
    emails.undone(given, by=by)
