"""The portal's own web and email addresses, and keeping secret ones out of the log."""

import json
import logging
import re
from datetime import UTC, datetime

from django.conf import settings

SECRET = re.compile(
    r"/(answer|calendar|emails/unsubscribe|emails/mobile|account/invitation|account/password/reset/key)/\S*[^\s/]",
    re.IGNORECASE,
)
"""Addresses that end in a secret, also as a mail program may have changed them. deploy/nginx.conf names them too."""
LONGEST_LINK = 4_000
"""Python can take minutes to parse a much longer link that is full of accents."""


def absolute(path):
    """`path`, such as "/meetings/17/", as a link that works from a mail program."""
    return f"{settings.PORTAL_URL}{path}"


def mailbox():
    """The address that the portal's emails come from, without the name before it."""
    return settings.DEFAULT_FROM_EMAIL.rpartition("<")[2].rstrip("> ")


EMAIL_ADDRESS = re.compile(r"\w[\w.+'-]{0,63}@[\w-]+\.[\w.-]*\w")
ROW = re.compile(
    r"(Failing row contains |DETAIL: +Key \([^=]{0,200}=)\(.*?(?=\n+(?:The|During handling of the) above exception|\Z)",
    re.DOTALL,
)
"""Where PostgreSQL quotes what it refused, which may have several lines."""


class WithoutSecrets(logging.Formatter):
    """Formats log records, tracebacks included, without email addresses, refused rows and secrets in links."""

    def format(self, record):
        text = ROW.sub(r"\1…", super().format(record))
        return EMAIL_ADDRESS.sub("…@…", SECRET.sub(r"/\1/…", text))


class JSONWithoutSecrets(WithoutSecrets):
    """The same as one JSON object a line, for programs that collect logs."""

    def format(self, record):
        line = {
            "time": datetime.fromtimestamp(record.created, UTC).isoformat(timespec="milliseconds"),
            "level": record.levelname,
            "logger": record.name,
            "request_id": record.request_id,
            "message": super().format(record),
        }
        return json.dumps(line, ensure_ascii=False)
