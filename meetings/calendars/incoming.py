"""Read an email to the address for replies. It runs in a separate process (ADR 37), so it imports no models."""

from dataclasses import dataclass
from datetime import UTC, datetime
from email import message_from_bytes

from icalendar import Calendar

from outbox import bounces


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


def read(content):
    """The Bounce or the Reply in an email; None if there is neither. A damaged one can raise any exception."""
    if bounce := bounces.read(content):
        return bounce
    email = message_from_bytes(content)  # email.policy.default takes hours to read a very long header
    file = next((part for part in email.walk() if part.get_content_type() == "text/calendar"), None)
    calendar = file and Calendar.from_ical(file.get_payload(decode=True))
    if not calendar or calendar.get("METHOD") not in ("REPLY", "COUNTER"):
        return None
    (event,) = calendar.events
    # Exchange leaves the organiser out, and a mail server may write another address into To.
    sent_to = [event.get("ORGANIZER"), email["To"], email["Delivered-To"], email["X-Original-To"]]
    attendee = event.attendees[0]
    comment = event.get("COMMENT") or attendee.params.get("X-RESPONSE-COMMENT", "")  # the second is Google's
    return Reply(
        uid=str(event["UID"]),
        sequence=int(event.get("SEQUENCE", 0)),
        status=attendee.params["PARTSTAT"].upper(),
        suggests=_in_utc(event.start) if calendar["METHOD"] == "COUNTER" else None,
        made_at=_in_utc(event["DTSTAMP"].dt),
        sent_to=" ".join(map(str, sent_to)),
        attendee=_one_line(attendee).lower().removeprefix("mailto:"),
        comment=_one_line(comment),
    )


def _in_utc(moment):
    """The caller has no time limit, and the rules of the sender's own time zone can take for ever to follow."""
    if not 1900 <= moment.year < 2100:  # the year 1 can't be shown in London's time
        raise ValueError("An unlikely year")
    return moment.astimezone(UTC)


def _one_line(text):
    return " ".join(str(text).replace("\0", "").split())
