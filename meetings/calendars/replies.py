"""What people answer with the buttons of their own calendar: it comes back as an email that holds a calendar file."""

import logging
from contextlib import suppress
from dataclasses import replace

from django.core.exceptions import ValidationError
from django.utils import timezone

from common import separate
from meetings.answers import emails
from meetings.answers.actions import answer
from meetings.answers.links import owner_of_reply_address, read_reply_address
from meetings.answers.models import Answer
from meetings.calendars import incoming
from meetings.invited import invited_to
from meetings.models import Meeting
from meetings.reminders import actions as reminders
from outbox import actions as outbox
from outbox import bounces

logger = logging.getLogger(__name__)

CHOICES = {"ACCEPTED": Answer.Choice.COMING, "DECLINED": Answer.Choice.CANT_COME}
LARGEST = 2_000_000
"""Bytes of an email. A reply has a few thousand, and perhaps the picture in someone's signature."""
MOST_SEMICOLONS = 10_000
"""A header with many more would take Python half an hour to read."""
MOST_SECONDS = 5


def take(content):
    """Keep what the email `content` answers to an invitation, or that it brings back one of ours. Any other changes
    nothing, nor does one that comes twice. Who sent it doesn't matter: only the address that we gave to the person we
    invited does."""
    found = _read(content)
    if isinstance(found, bounces.Bounce):
        outbox.record_bounce(found)
    elif found:
        reply = replace(found, made_at=min(found.made_at, timezone.now()))
        questions = read_reply_address(reply.sent_to)
        for question in questions:
            if str(question.meeting.uid) == reply.uid and question.meeting.is_open:
                _keep(reply, question, questions)
        if not questions:
            _pass_on(reply)


def _read(content):
    """The Bounce or Reply in an email, or None. An unreadable email gives None too, so that it isn't retried for ever.
    If even an empty email fails, the server is at fault: this raises StoppedError, and the email stays unread."""
    if content.count(b";") > MOST_SEMICOLONS:
        return None
    read = bounces.read if len(content) > LARGEST else incoming.read  # a bounce may bring back a long email
    for _ in range(2):  # the server may have been busy for a moment
        with suppress(separate.StoppedError):
            return separate.call(read, content[:LARGEST], seconds=MOST_SECONDS)
    return separate.call(read, b"", seconds=MOST_SECONDS)


def _pass_on(reply):
    """Someone who answers for no school, such as the clerk, can say whether they come, and add a note."""
    person, pk = owner_of_reply_address(reply.sent_to)
    meeting = Meeting.objects.for_guard().filter(pk=pk).first() if person else None
    if meeting and str(meeting.uid) == reply.uid and meeting.is_open and person in invited_to(meeting).others:
        status = reply.status if reply.sequence >= meeting.schedule_version else ""
        emails.other_replied(meeting, person, status=status, note=reply.comment, address=_other_address(reply, person))


def _other_address(reply, person):
    """The address that replied, unless it's the one at which `person` was invited."""
    return "" if reply.attendee == person.email else reply.attendee[:100]


def _keep(reply, question, questions):
    """Answer `question`, for one of the schools of whoever replied. `questions` are those for all of them."""
    given, meeting = question.answer, question.meeting
    other_address = _other_address(reply, question.person)
    if reply.comment:
        emails.commented(question, reply.comment, address=other_address)
    if reply.sequence < meeting.schedule_version:
        reminders.ask_again(meeting, question.person)
        return
    if reply.suggests:
        emails.suggested(question, reply.suggests)
        if reply.status != "DECLINED":
            return  # whether they come is still open
    if question.has_colleague_coming():
        pass  # they only said whether they come themselves, and a colleague of theirs does
    elif given and given.choice == Answer.Choice.SENDING and reply.status == "DECLINED":
        pass  # they clear their own diary, and have said who comes instead
    elif given and given.choice == Answer.Choice.SENDING and other_address:
        emails.answered_from(question, other_address, reply.status)  # probably the substitute, but perhaps an alias
    elif reply.status == "ACCEPTED" and _accepts_for_another_school(question, questions):
        pass
    elif reply.status == "TENTATIVE" and not (given and given.given_at >= reply.made_at):
        emails.undecided(question)
    elif reply.status in CHOICES:
        _answer(reply, question, other_address)


def _accepts_for_another_school(question, questions):
    """Whether Accept is meant for another of the person's schools. It is if they named a substitute for this one. If
    they said that this one can't come, they must still be expected for another: otherwise Accept undoes a Decline."""
    if _own_choice(question) == Answer.Choice.SENDING:
        return len(questions) > 1
    is_expected = any(not each.answer or _own_choice(each) == Answer.Choice.COMING for each in questions)
    return is_expected and _own_choice(question) == Answer.Choice.CANT_COME


def _own_choice(question):
    given = question.answer
    return given.choice if given and given.given_by_id == question.person.pk else None


def _answer(reply, question, other_address):
    meeting, before = question.meeting, question.answer
    was_coming = before and before.choice != Answer.Choice.CANT_COME
    try:
        given = answer(meeting, question.school, choice=CHOICES[reply.status], by=question.person, at=reply.made_at)
    except ValidationError as refusal:
        logger.info("A reply to meeting %s came too late: %s", meeting.pk, refusal.messages[0])
        return
    if other_address and was_coming and given.choice == Answer.Choice.CANT_COME:
        emails.declined_from_elsewhere(given)
