"""Emails that come back: a mail server took one, couldn't deliver it, and says so in an email of its own.

It runs in a separate process (ADR 37), so it imports no models.
"""

import re
from dataclasses import dataclass
from email import message_from_bytes

FAILED = re.compile(rb"^Action:\s*failed", re.I | re.M)
REFUSED = re.compile(rb"\b55[0-4][ -]#?5\.\d\.\d|(^|:|--)[ \t]*55[0-4][ -][A-Za-z]", re.M)
COPY_BEGINS = re.compile(rb"^(?:Return-path|Received|DKIM-Signature|Message-ID):", re.I | re.M)
NOT_AUTHENTICATED = re.compile(rb"\b(5\.7\.(2[0-7]|509|511|515)|SPF|DKIM|DMARC)\b")
"""What mail servers say when SPF, DKIM or DMARC isn't set up for the portal's address."""
OUR_ID = re.compile(rb"^(?:X-Portal-)?Message-ID:\s*<([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})@", re.I | re.M)
OF_A_SERVER = re.compile(
    rb"delivery-status|^X-Failed-Recipients:|^From:.{0,200}(postmaster|mailer-daemon)@", re.I | re.M
)


@dataclass(frozen=True)
class Bounce:
    """What a mail server reports."""

    message_ids: list[str]
    """Of the emails that it gave up on. Empty if it only reports a delay."""
    is_distrusted: bool


def read(content):
    """The Bounce in the email `content`; None if it is no such report."""
    if not OF_A_SERVER.search(content):
        return None
    email = message_from_bytes(content)
    parts = {part.get_content_type(): part for part in reversed(list(_parts_of(email)))}  # the first of each kind
    why, has_failed = _what_went_wrong(email, parts)
    if not has_failed:
        return Bounce([], is_distrusted=False) if "message/delivery-status" in parts else None
    answers = f"Message-ID: {email['In-Reply-To']}".encode()
    returned = b"\n".join([answers, _bytes_of(parts.get("text/rfc822-headers")), content])
    ids = [found.decode() for found in OUR_ID.findall(returned)[:5]]  # the mail server's own may look like ours
    return Bounce(ids, is_distrusted=bool(NOT_AUTHENTICATED.search(why)))


def _what_went_wrong(email, parts):
    """(what the mail server says, whether it has given up). Not every one sends the standard report."""
    if status := parts.get("message/delivery-status"):
        # Python would refuse to write a line with some control characters. This one is only searched, not sent.
        said = status.as_bytes(policy=status.policy.clone(verify_generated_headers=False))
        return said, bool(FAILED.search(said))
    said = COPY_BEGINS.split(_bytes_of(parts.get("text/plain")))[0]
    is_from_server = re.search("(postmaster|mailer-daemon)@", str(email["From"]), re.I)
    return said, "X-Failed-Recipients" in email or bool(is_from_server and REFUSED.search(said))


def _parts_of(email):
    """Also where a gateway has wrapped them, but not those of an email that is attached."""
    if email.get_content_maintype() == "multipart" and email.is_multipart():  # a damaged one has no parts
        for part in email.get_payload():
            yield from _parts_of(part)
    else:
        yield email


def _bytes_of(part):
    return part.get_payload(decode=True) if part else b""
