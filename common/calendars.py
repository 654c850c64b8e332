"""Calendar files: events that go with emails, and calendars that programs fetch.

Moments are in UTC: every program shows them in its reader's own time, also in the nights when the clocks change. The
few lines are written here because programs fetch them all day, and a library takes ten times as long.
"""

import re
from datetime import UTC

from django.utils import timezone

from common.links import mailbox

PRODUCT = "-//School clusters portal//EN"
# How often a calendar program is asked to look again. Google and Microsoft take their own time.
REFRESH = "PT1H"
# No calendar file may hold these. Text that was copied from a PDF sometimes does.
CONTROL_CHARACTERS = re.compile(r"[\x00-\x08\x0a-\x1f\x7f]")


def event(row, *, group, summary, location="", description="", url="", sequence=None, status="CONFIRMED", is_busy=True):
    """The event of `row`, which has `uid`, `sequence`, `starts_at` and `ends_at`, in the name of `group`: {property:
    what follows its name}."""
    return {
        "UID": f":{row.uid}",
        "SEQUENCE": f":{row.sequence if sequence is None else sequence}",
        "DTSTAMP": _moment(timezone.now()),
        "DTSTART": _moment(row.starts_at),
        "DTEND": _moment(row.ends_at),
        "STATUS": f":{status}",
        "TRANSP": ":OPAQUE" if is_busy and status != "CANCELLED" else ":TRANSPARENT",
        "ORGANIZER": _person(mailbox(), group),
        "SUMMARY": _text(summary),
        "LOCATION": _text(location),
        "DESCRIPTION": _text(description),
        "URL": f":{url}",
    }


def published(events, *, name, remind=""):
    """A calendar of `events` to look at, not to answer: the text of a file. `remind`: how many minutes before each its
    reader is reminded; some programs have their own rules."""
    alarm = ["BEGIN:VALARM", "ACTION:DISPLAY", "DESCRIPTION:Meeting", f"TRIGGER:-PT{remind}M", "END:VALARM"]
    called = {"NAME": _text(name), "X-WR-CALNAME": _text(name)}
    called["REFRESH-INTERVAL"] = f";VALUE=DURATION:{REFRESH}"
    return _file("PUBLISH", events, called, alarm=alarm if remind else [])


def feed(events, *, name, remind=""):
    """A `published` calendar to subscribe to. Its entries have ids of their own, or Thunderbird would mistake an
    emailed invitation for the subscribed entry: Accept then fails, and the answer never reaches us."""
    return published([{**event, "UID": f"{event['UID']}-feed"} for event in events], name=name, remind=remind)


def single(event, *, replies_to=""):
    """The text of a file that adds `event` to one's own calendar. With a name, Outlook would open it as a calendar
    of its own. `replies_to` is that of its `invitation`, which can then still move it."""
    return _file("PUBLISH", [_answered_at(event, replies_to)])


def note(events):
    """The attachment by which someone who isn't invited can keep `events` in mind."""
    return "invite.ics", "text/calendar; method=PUBLISH", _file("PUBLISH", events)


def invitation(event, *, to, replies_to=""):
    """The attachment that puts `event` into the calendar of the person `to`, moves it there or removes it. What they
    answer there goes to the address `replies_to`; without one, nobody is asked."""
    method = "CANCEL" if event["STATUS"] == ":CANCELLED" else "REQUEST"
    file = _file(method, [_addressed(event, to, replies_to)])
    return "invite.ics", f"text/calendar; method={method}", file


def invitations(events, *, to):
    """An `invitation` for each of `events`. Several are numbered, so that they can be told apart and saved together."""
    files = [invitation(event, to=to) for event in events]
    if len(files) == 1:
        return files
    return [(f"invite-{number}.ics", kind, file) for number, (_, kind, file) in enumerate(files, start=1)]


def several(events, *, to):
    """The attachment that puts `events`, (event, `replies_to`) each, into the calendar of the person `to`. Later an
    `invitation` can change each of them. It has no method, because one that invites may hold only one event."""
    file = _file("", [_addressed(event, to, replies_to) for event, replies_to in events])
    return "meetings.ics", "text/calendar", file


def _addressed(event, to, replies_to):
    asks = f";ROLE=REQ-PARTICIPANT;PARTSTAT=NEEDS-ACTION;RSVP={'TRUE' if replies_to else 'FALSE'}"
    return {**_answered_at(event, replies_to), "ATTENDEE": asks + _person(to.email, to)}


def _answered_at(event, address):
    return {**event, "ORGANIZER": event["ORGANIZER"].replace(mailbox(), address)} if address else event


def _file(method, events, properties=None, *, alarm=()):
    about = {"VERSION": ":2.0", "PRODID": f":{PRODUCT}", "METHOD": f":{method}", **(properties or {})}
    lines = ["BEGIN:VCALENDAR", *_lines(about)]
    for event in events:
        lines += ["BEGIN:VEVENT", *_lines(event), *(alarm if event["STATUS"] != ":CANCELLED" else []), "END:VEVENT"]
    return "\r\n".join([*lines, "END:VCALENDAR", ""])


def _lines(properties):
    return [_folded(CONTROL_CHARACTERS.sub("", name + value)) for name, value in properties.items() if value != ":"]


def _folded(line):
    """`line` in pieces of at most 75 bytes, with no character cut in two."""
    line = line.encode()
    pieces = re.findall(rb".{1,74}(?![\x80-\xbf])", line) if len(line) > 75 else [line]
    return b"\r\n ".join(pieces).decode()


def _moment(moment):
    return f":{moment.astimezone(UTC):%Y%m%dT%H%M%SZ}"


def _text(text):
    for sign in "\\;,":
        text = text.replace(sign, f"\\{sign}")
    return ":" + "\\n".join(text.splitlines())


def _person(address, name):
    name = " ".join(str(name).replace('"', "'").splitlines())
    return f';CN="{name}":mailto:{address}'
