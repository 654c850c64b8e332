"""Emails with which calendar programs answer an invitation, as each of them writes it."""

import re

OUTLOOK_ZONE = """\
BEGIN:VTIMEZONE
TZID:GMT Standard Time
BEGIN:STANDARD
DTSTART:16010101T020000
TZOFFSETFROM:+0100
TZOFFSETTO:+0000
RRULE:FREQ=YEARLY;INTERVAL=1;BYDAY=-1SU;BYMONTH=10
END:STANDARD
BEGIN:DAYLIGHT
DTSTART:16010101T010000
TZOFFSETFROM:+0000
TZOFFSETTO:+0100
RRULE:FREQ=YEARLY;INTERVAL=1;BYDAY=-1SU;BYMONTH=3
END:DAYLIGHT
END:VTIMEZONE
"""

GOOGLE = """\
From: {sender}
To: {organiser}
Subject: Accepted: Spring meeting
MIME-Version: 1.0
Content-Type: multipart/mixed; boundary="mixed"

--mixed
Content-Type: multipart/alternative; boundary="alternative"

--alternative
Content-Type: text/plain; charset="UTF-8"

Head teacher has accepted this invitation.

--alternative
Content-Type: text/calendar; charset="UTF-8"; method=REPLY

BEGIN:VCALENDAR
PRODID:-//Google Inc//Google Calendar 70.9054//EN
VERSION:2.0
CALSCALE:GREGORIAN
METHOD:{method}
BEGIN:VEVENT
DTSTART:20270114T133000Z
DTEND:20270114T150000Z
DTSTAMP:{at:%Y%m%dT%H%M%SZ}
ORGANIZER;CN=North cluster:mailto:{organiser}
UID:{uid}
ATTENDEE;CUTYPE=INDIVIDUAL;ROLE=REQ-PARTICIPANT;PARTSTAT={status};CN=Head;X-NUM-GUESTS=0:mailto:{sender}
SEQUENCE:{sequence}
STATUS:CONFIRMED
SUMMARY:Spring meeting
END:VEVENT
END:VCALENDAR

--alternative--
--mixed--
"""

# Exchange names no organiser, and folds its lines.
EXCHANGE = """\
From: {sender}
To: North cluster <{organiser}>
Subject: Accepted: Spring meeting
MIME-Version: 1.0
Content-Type: multipart/alternative; boundary="alternative"

--alternative
Content-Type: text/plain; charset="iso-8859-1"


--alternative
Content-Type: text/calendar; charset="utf-8"; method=REPLY

BEGIN:VCALENDAR
METHOD:{method}
PRODID:Microsoft Exchange Server 2010
VERSION:2.0
{zone}BEGIN:VEVENT
ATTENDEE;PARTSTAT={status};CN=Head:mailto:{sender}
COMMENT;LANGUAGE=en-GB:\\n
UID:{uid}
SUMMARY;LANGUAGE=en-GB:Accepted: Spring meeting
DTSTART;TZID=GMT Standard Time:20270114T133000
DTEND;TZID=GMT Standard Time:20270114T150000
CLASS:PUBLIC
PRIORITY:5
DTSTAMP:{at:%Y%m%dT%H%M%SZ}
TRANSP:OPAQUE
STATUS:CONFIRMED
SEQUENCE:{sequence}
LOCATION;LANGUAGE=en-GB:Hall
X-MICROSOFT-CDO-APPT-SEQUENCE:{sequence}
END:VEVENT
END:VCALENDAR

--alternative--
"""

# As Thunderbird 153 wrote it, without the second copy of the calendar file.
THUNDERBIRD = """\
MIME-version: 1.0
From: Head <{sender}>
To: North cluster
 <{organiser}>
Subject: Accepted: Spring meeting
Content-type: multipart/mixed; boundary="Boundary_(ID_mixed)"


--Boundary_(ID_mixed)
Content-type: multipart/alternative;
 boundary="Boundary_(ID_alternative)"


--Boundary_(ID_alternative)
Content-type: text/plain; charset=UTF-8
Content-transfer-encoding: 8BIT

Head <{sender}> has accepted your event invitation.


--Boundary_(ID_alternative)
Content-type: text/calendar; method=REPLY; charset=UTF-8
Content-transfer-encoding: 8BIT

BEGIN:VCALENDAR
PRODID:-//Mozilla.org/NONSGML Mozilla Calendar V1.1//EN
VERSION:2.0
METHOD:{method}
BEGIN:VEVENT
LAST-MODIFIED:{at:%Y%m%dT%H%M%SZ}
DTSTAMP:{at:%Y%m%dT%H%M%SZ}
UID:{uid}
SUMMARY:Spring meeting
STATUS:CONFIRMED
ORGANIZER;CN=North cluster:mailto:{organiser}
ATTENDEE;CN=Head;PARTSTAT={status};ROLE=REQ-PARTICIPANT:mailto:{sender}
DTSTART:20270114T133000Z
DTEND:20270114T150000Z
SEQUENCE:{sequence}
TRANSP:OPAQUE
END:VEVENT
END:VCALENDAR


--Boundary_(ID_alternative)--

--Boundary_(ID_mixed)--
"""

ENDLESS_ZONE = re.sub("RRULE:.*", "RRULE:FREQ=SECONDLY", OUTLOOK_ZONE)
"""Its clocks change every second."""
