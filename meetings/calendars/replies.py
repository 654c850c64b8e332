"""What people answer with the buttons of their own calendar: it comes back as an email that holds a calendar file."""

import logging
from dataclasses import dataclass
from datetime import UTC, datetime
from email import message_from_bytes

from django.core.exceptions import ValidationError
from django.utils import timezone
from icalendar import Calendar

from clusters.permissions.roles import roles_of
from meetings import actions
from meetings.answers import emails
from meetings.answers.actions import answer
from meetings.answers.links import read_reply_address
from meetings.answers.models import Answer
from outbox import bounces

logger = logging.getLogger(__name__)

CHOICES = {"ACCEPTED": Answer.Choice.COMING, "DECLINED": Answer.Choice.CANT_COME}
LARGEST = 2_000_000
"""Bytes of an email. A reply has a few thousand, and perhaps the picture in someone's signature."""
MOST_SEMICOLONS = 10_000
"""A header with many more would take Python half an hour to read."""


@dataclass(frozen=True)
class Reply:
    """A button that someone pressed."""

    uid: str
    sequence: int
    """Of the invitation that they answered."""
    status: str
    """ACCEPTED, DECLINED or TENTATIVE."""
    suggests: datetime | None
    """When they would rather meet."""
    made_at: datetime
    sent_to: str
    """The addresses among which ours is, with its token."""
    attendee: str
    """The address of whoever pressed: an alias of the person whom we invited, or someone they forwarded it to."""
    comment: str


def take(content):
    """Keep what the email `content` answers to an invitation, or that it brings back one of ours. Any other changes
    nothing, nor does one that comes twice. Who sent it doesn't matter: only the address that we gave to the person we
    invited does."""
    if content.count(b";") > MOST_SEMICOLONS:
        return
    reply = None if bounces.take(content[:LARGEST]) else read(content)
    for question in read_reply_address(reply.sent_to) if reply else []:
        if str(question.meeting.uid) == reply.uid and question.meeting.is_open:
            _keep(reply, question)


def read(content):
    """The Reply in an email; None if there is none that we understand."""
    if len(content) > LARGEST:
        return None
    try:
        email = message_from_bytes(content)  # email.policy.default takes hours to read a header of this size
        file = next((part for part in email.walk() if part.get_content_type() == "text/calendar"), None)
        calendar = file and Calendar.from_ical(file.get_payload(decode=True))
        if not calendar or calendar["METHOD"] not in ("REPLY", "COUNTER"):
            return None
        (event,) = calendar.events
        # Exchange leaves the organiser out, and a mail server may write another address into To.
        sent_to = [event.get("ORGANIZER"), email["To"], email["Delivered-To"], email["X-Original-To"]]
        attendee = event.attendees[0]
        comment = str(event.get("COMMENT") or attendee.params.get("X-RESPONSE-COMMENT", ""))  # the second is Google's
        return Reply(
            uid=str(event["UID"]),
            sequence=int(event.get("SEQUENCE", 0)),
            status=attendee.params["PARTSTAT"].upper(),
            suggests=event.start.astimezone(UTC) if calendar["METHOD"] == "COUNTER" else None,
            made_at=min(event["DTSTAMP"].dt, timezone.now()),
            sent_to=" ".join(map(str, sent_to)),
            attendee=attendee.lower().removeprefix("mailto:"),
            comment=" ".join(comment.replace("\0", "").split()),
        )
    except Exception as error:  # anyone can write to the address, and whatever they write must not stop the others
        logger.info("An email to the address for replies can't be read: %s", type(error).__name__)
        return None


def _keep(reply, question):
    """Answer for one school of whoever replied."""
    given, meeting = question.answer, question.meeting
    other_address = "" if reply.attendee == question.person.email else reply.attendee[:100]
    if reply.sequence < meeting.schedule_version:
        actions.ask_again(meeting, question.person)
        return
    if reply.comment:
        emails.commented(question, reply.comment, address=other_address)
    if reply.suggests:
        emails.suggested(question, reply.suggests)
        if reply.status != "DECLINED":
            return  # whether they come is still open
    if given and given.choice != Answer.Choice.CANT_COME and _is_from_colleague(given, question):
        pass  # they only said whether they come themselves, and a colleague of theirs does
    elif given and given.choice == Answer.Choice.SENDING and reply.status == "DECLINED":
        pass  # they clear their own diary, and have said who comes instead
    elif given and given.choice == Answer.Choice.SENDING and other_address:
        emails.answered_from(question, other_address, reply.status)  # probably the substitute, but perhaps an alias
    elif reply.status == "TENTATIVE" and not (given and given.given_at >= reply.made_at):
        emails.undecided(question)
    elif reply.status in CHOICES:
        _answer(reply, question)


def _answer(reply, question):
    meeting, was_coming = question.meeting, question.answer and question.answer.choice != Answer.Choice.CANT_COME
    try:
        given = answer(meeting, question.school, choice=CHOICES[reply.status], by=question.person, at=reply.made_at)
    except ValidationError as refusal:
        logger.info("A reply to meeting %s came too late: %s", meeting.pk, refusal.messages[0])
        return
    if was_coming and given.choice == Answer.Choice.CANT_COME:
        emails.dropped_out(question)


def _is_from_colleague(given, question):
    """Whether the answer `given` is that of someone else who still answers for the school."""
    if given.given_by == question.person:
        return False
    return question.school.pk in roles_of(given.given_by).seats.get(question.meeting.group_id, ())
