"""Remind people of a meeting, and ask again those who haven't answered."""

from datetime import timedelta

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from common import dates
from meetings import emails
from meetings.answers.models import Answer
from meetings.invited import invited_to, takes_part
from meetings.minutes import emails as minutes_emails
from meetings.models import Meeting, Reminder

REMIND_BEFORE = {Reminder.Kind.WEEK: timedelta(days=7), Reminder.Kind.DAY: timedelta(days=1)}


def plan(meeting):
    """Plan the reminders whose moments still lie ahead; someone who has just been told needs none."""
    starts_at = dates.in_london(meeting.starts_at)  # by the clock, also when it changes between
    planned = [
        Reminder(meeting=meeting, kind=kind, schedule_version=meeting.schedule_version, due_at=starts_at - lead)
        for kind, lead in REMIND_BEFORE.items()
    ]
    Reminder.objects.bulk_create([each for each in planned if each.due_at > timezone.now()])


@transaction.atomic
def remind(meeting):
    """Send the reminders of `meeting` that are due now, once. After an outage only the latest round goes out: it says
    all that an earlier one would have said."""
    meeting = Meeting.objects.locked(meeting)
    due = list(meeting.reminders.due().order_by("due_at"))
    if not due:
        return
    meeting.reminders.filter(pk__in=[reminder.pk for reminder in due]).update(sent_at=timezone.now())
    if due[-1].kind == Reminder.Kind.WEEK:
        emails.please_answer(meeting, to=_by_answer(meeting)[0], once="a week before")
    else:
        emails.reminder(meeting, to=_by_answer(meeting)[1])
    if meeting.note_taker and not takes_part(meeting.note_taker, meeting):  # a term has run out, or a school has closed
        minutes_emails.note_taker_has_gone(meeting)


@transaction.atomic
def remind_schools(meeting, *, by):
    """Ask the schools that haven't answered once more, and return how many people are asked. Each gets one such email a
    day. Raises ValidationError once the meeting has begun or was cancelled."""
    meeting = Meeting.objects.locked(meeting)
    if meeting.why_closed:
        raise ValidationError(meeting.why_closed)
    has_to_answer, _ = _by_answer(meeting)
    emails.please_answer(meeting, to=has_to_answer, once=f"asked on {timezone.localdate()}", by=by)
    return len(has_to_answer)


@transaction.atomic
def ask_again(meeting, person):
    """Ask `person` once more, whose reply was to an earlier time or place, unless their schools have answered."""
    meeting = Meeting.objects.locked(meeting)
    if meeting.is_open and person in _by_answer(meeting)[0]:
        emails.please_answer(meeting, to=[person], once="replied to an earlier invitation")


def _by_answer(meeting):
    """(the people of schools that haven't answered, those who may come)."""
    invited = invited_to(meeting)
    answers = {answer.school_id: answer for answer in meeting.answers.up_to_date()}
    has_to_answer, may_come = [], []
    for person in invited.people:
        choices = [getattr(answers.get(school.pk), "choice", None) for school in invited.schools_of.get(person.pk, [])]
        if None in choices:
            has_to_answer.append(person)
        if not choices or any(choice != Answer.Choice.CANT_COME for choice in choices):
            may_come.append(person)
    return has_to_answer, may_come
