"""The mailbox for replies, read over IMAP."""

import logging
import ssl
import time
from imaplib import IMAP4, IMAP4_SSL
from urllib.parse import unquote, urlsplit

from django.conf import settings

from outbox.oauth import proof_of

logger = logging.getLogger(__name__)

PATIENCE = 30
"""Seconds that a server has for each answer."""
MOST_SECONDS = 40
"""Then the rest is left to the next minute's run, so that a full mailbox never keeps more than one worker busy."""
SECONDS_TO_SORT = 10
"""How much of that time goes on finding the emails to read first."""


def for_each_new(action, *, largest, is_expected):
    """Call `action(content)` for each email that isn't marked as read, and mark it afterwards. If one fails it is
    logged and stays as it was, so the next run tries again. One larger than `largest` bytes is only marked.

    Those whose To line `is_expected` go first, so that strangers' emails don't hold them up. Otherwise the oldest do.
    """
    until = time.monotonic() + MOST_SECONDS
    with _connected() as server:
        for number in _search(server, f"UNSEEN LARGER {largest}"):
            _mark(server, number)
        unread = _search(server, "UNSEEN")
        for number in dict.fromkeys(_expected(server, unread, is_expected) + unread):
            content = _fetch(server, number)
            if content is None:
                continue
            try:
                action(content)
            except Exception:  # one that can't be kept now must not hold up the others
                logger.exception("An email in the mailbox for replies stays unread; the next run tries again.")
            else:
                _mark(server, number)
            if time.monotonic() > until:
                return


def _connected():
    """A connection to the mailbox that REPLY_MAILBOX_URL names, such as imaps://user:password@host/INBOX."""
    url = urlsplit(settings.REPLY_MAILBOX_URL)
    if url.scheme == "imaps":
        server = IMAP4_SSL(url.hostname, url.port or 993, ssl_context=ssl.create_default_context(), timeout=PATIENCE)
    else:
        server = IMAP4(url.hostname, url.port or 143, timeout=PATIENCE)
    user = unquote(url.username)
    if url.password:
        server.login(user, unquote(url.password))
    else:
        proof = proof_of(user).encode()
        server.authenticate("XOAUTH2", lambda _: proof)
    folder = unquote(url.path.strip("/")) or "INBOX"
    status, answer = server.select(f'"{folder}"')
    if status != "OK":
        raise IMAP4.error(f"{folder} can't be opened: {answer}")
    return server


def _search(server, what):
    _, (numbers,) = server.uid("SEARCH", what)
    return (numbers or b"").decode().split()


def _fetch(server, number, section=""):
    """None if someone deleted it meanwhile."""
    _, found = server.uid("FETCH", number, f"(BODY.PEEK[{section}])")
    return next((part[1] for part in found if isinstance(part, tuple)), None)


def _expected(server, numbers, is_expected):
    """Those of `numbers` whose To line `is_expected`, in order. If time runs out, older ones aren't checked."""
    until, found = time.monotonic() + SECONDS_TO_SORT, []
    for number in reversed(numbers):
        to_line = _fetch(server, number, "HEADER.FIELDS (TO)") or b""
        if is_expected(to_line.decode(errors="replace")):
            found.insert(0, number)
        if time.monotonic() > until:
            break
    return found


def _mark(server, number):
    server.uid("STORE", number, "+FLAGS.SILENT", r"(\Seen)")
