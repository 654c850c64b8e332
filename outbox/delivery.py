"""How emails leave, through whatever email backend the settings name. No transaction is open meanwhile.

A worker that dies after the mail server took an email cannot say so. The email is then sent again with the same
Message-ID: a rare second copy is better than a lost email.
"""

import logging
import re
import time
from datetime import timedelta
from email.headerregistry import HeaderRegistry, UnstructuredHeader
from email.policy import default as default_policy
from smtplib import SMTPDataError, SMTPRecipientsRefused, SMTPServerDisconnected

from anymail.exceptions import AnymailRequestsAPIError
from celery import shared_task
from django.conf import settings
from django.core.cache import caches
from django.core.mail import EmailMultiAlternatives, mailers
from django.db import Error as DatabaseFault
from django.db import connections
from django.template.loader import render_to_string
from django.urls import reverse
from django.utils import timezone
from requests import ReadTimeout

from common.links import absolute, mailbox
from common.tasks import BATCH_SECONDS, CONNECTING_SECONDS, alone
from outbox import rendering
from outbox.models import BAD_ADDRESS, Email
from outbox.tokens import token_for

logger = logging.getLogger(__name__)

UNSUBSCRIBE = "outbox.unsubscribe"
AT_ONCE = 50
TRY_AGAIN = timedelta(seconds=40)
"""After an email was refused for now. Soon, because nobody can tell a full mailbox from a mail server in trouble."""
TRIES = timedelta(days=2) // TRY_AGAIN
UNCONFIRMED_TRIES = 13
"""Each try that the server neither confirms nor refuses may deliver a copy. So the wait doubles, for about two days."""
LONGEST_WAIT = timedelta(minutes=3)
"""Beat asks for emails to be sent every 15 seconds; one that is due for so long means that none goes out."""
AWAY = "mail-server-away"
"""Where the cache keeps why the mail server couldn't be reached just now."""
ABOUT_THE_PORTAL = re.compile(
    r"relay(?!\d| recipient)|authenticat|SendAsDenied|Exception:\w*Quota|Sender throttled|sending (quota|limit)", re.I
)
"""A refusal that is about the portal, not the reader, such as "550 5.7.1 Unable to relay" or its daily limit."""
ABOUT_THE_READER = re.compile(r"\b5\.1\.1\b|recipient address rejected: (user unknown|unknown user)|no such user", re.I)
ABOUT_THE_SENDER = re.compile(r"sender (address rejected|verify failed)", re.I)
ABOUT_SOMETHING_ELSE = re.compile(r"\b5\.7\.\d|\b5\.1\.[78]\b|\b5\.3\.4\b|sender|\bhelo\b|\bIP\b", re.I)


@shared_task(expires=15, time_limit=1800)
def deliver():
    """Send what is due. Several workers may do so at once. After a few seconds it queues itself for the rest, so that
    a slow mail server doesn't keep them from texts and reminders. While the server is away, only one worker tries."""
    Email.objects.drop_late()
    if not Email.objects.due().exists():
        return
    if caches["notices"].get(AWAY):
        alone(_deliver_batch, task=deliver)
    else:
        _deliver_batch()


def _deliver_batch():
    until = time.monotonic() + BATCH_SECONDS
    try:
        with mailers.default as connection:
            caches["notices"].delete(AWAY)
            for _ in range(AT_ONCE):
                connection.open()  # anew, if the last email broke it off
                email = _claim_next()
                if email is None:
                    return
                _deliver(email, connection)
                if time.monotonic() > until:
                    break
    except OSError as error:
        logger.warning("The mail server is away, so emails wait: %s", error)
        caches["notices"].set(AWAY, type(error).__name__, timeout=CONNECTING_SECONDS)  # it must outlast the next try
    else:
        deliver.delay()


def _claim_next():
    urgent = Email.objects.urgent()
    # Not `exists()`: with a LIMIT, PostgreSQL may read the whole queue to find that none is urgent.
    if urgent.due().count() and (email := urgent.claim()):
        return email
    return Email.objects.claim()


def _deliver(email, connection):
    this = Email.objects.filter(pk=email.pk)
    if email.recipient and not email.recipient.is_active:
        this.withdraw()
        return
    try:
        connection.send_messages([message_of(email)])
    except Exception as error:  # each backend has its own; one email that cannot be sent must not stop the others
        connection.close()
        _put_off(email, error)
    else:
        body = "" if email.is_secret else rendering.without_secrets(email.body)
        _write_down(this, state=Email.State.SENT, sent_at=timezone.now(), last_error="", body=body)
        logger.info("Email %s was sent.", email.message_id)


def _put_off(email, error):
    """Note why `email` wasn't sent, and when to try again, if at all."""
    wait, unconfirmed = TRY_AGAIN, email.unconfirmed_attempts
    if isinstance(error, SMTPServerDisconnected | ReadTimeout):  # smtplib reports a timeout as a disconnection
        time_left = email.expires_at - timezone.now()
        wait = max(TRY_AGAIN, min(TRY_AGAIN * 2**unconfirmed, time_left / 2))  # or it would expire while it waits
        unconfirmed += 1
    has_failed = _is_final(error) or email.attempts >= TRIES or unconfirmed >= UNCONFIRMED_TRIES
    if has_failed or email.attempts == 1:
        logger.warning("Email %s was not sent: %s", email.pk, type(error).__name__)
    Email.objects.filter(pk=email.pk, state=Email.State.QUEUED).update(
        state=Email.State.FAILED if has_failed else Email.State.QUEUED,
        next_try_at=timezone.now() + wait,
        unconfirmed_attempts=unconfirmed,
        last_error=(f"{BAD_ADDRESS} {error}" if _is_bad_address(error) else str(error))[:500],
    )


def _write_down(emails, **what):
    """Update `emails`, even if the database is being restarted: one that isn't known to be sent is sent again."""
    until = time.monotonic() + settings.OUTBOX_LEASE.total_seconds()
    while True:
        try:
            return emails.update(**what)
        except DatabaseFault:
            if time.monotonic() > until:
                raise
            connections.close_all()
            time.sleep(0.5)


def trouble():
    """Why emails don't go out, for whoever looks after the portal; empty while they do."""
    since = Email.objects.due_since()
    waited = timezone.now() - since if since else timedelta(0)
    if waited > LONGEST_WAIT and not Email.objects.have_moved_since(timezone.now() - LONGEST_WAIT):
        why = caches["notices"].get(AWAY)
        away = f" The mail server does not answer: {why}." if why else ""
        return f"An email has been due for {int(waited.total_seconds() // 60)} minutes.{away}"
    if Email.objects.are_refused():
        return "The mail server refuses every email."
    return ""


def _is_final(error):
    """Whether the mail server refuses this email for good, such as one to a mailbox that does not exist."""
    if isinstance(error, AnymailRequestsAPIError):
        return error.status_code in (400, 422)
    if isinstance(error, SMTPRecipientsRefused):
        return all(code >= 500 and not _is_about_the_portal(why) for code, why in error.recipients.values())
    return isinstance(error, SMTPDataError) and error.smtp_code >= 500 and not _is_about_the_portal(error.smtp_error)


def _is_bad_address(error):
    """Whether the mail server refuses the reader's address for good. At that step it may also refuse the sender."""
    if not (isinstance(error, SMTPRecipientsRefused) and _is_final(error)):
        return False
    why = " ".join(_without_addresses(why) for _, why in error.recipients.values())
    if ABOUT_THE_SENDER.search(why):  # it may be the sender who is an unknown user
        return False
    return bool(ABOUT_THE_READER.search(why) or not ABOUT_SOMETHING_ELSE.search(why))


def _is_about_the_portal(refusal):
    return bool(ABOUT_THE_PORTAL.search(_without_addresses(refusal)))


def _without_addresses(refusal):
    """An address may have a word such as "relay" or "sender" in it."""
    return re.sub(r"\S+@\S+", "", str(refusal))


class OnOneLine(UnstructuredHeader):
    """A header that programs read. Python would encode a long one, and they would no longer understand it."""

    def fold(self, *, policy):
        return f"{self.name}: {self}{policy.linesep}"


class Message(EmailMultiAlternatives):
    """An email in which mail programs find the link to unsubscribe, and `bounces` finds its id."""

    def message(self, *, policy=default_policy):
        headers = HeaderRegistry()
        for name in ("List-Unsubscribe", "X-Portal-Message-ID"):
            headers.map_to_type(name, OnOneLine)
        return super().message(policy=policy.clone(header_factory=headers))


def message_of(email):
    """`email` as text and HTML, to the address that its reader has now.

    A calendar file goes twice: as an alternative, which Outlook and Google show with buttons, and as a file. They show
    one alternative, so of several files only the first is one.
    """
    message_id = f"<{email.message_id}@{mailbox().rpartition('@')[2]}>"
    headers = {
        "Message-ID": message_id,
        "X-Portal-Message-ID": message_id,  # by which a bounce is known where a mail server writes its own
        "Auto-Submitted": "auto-generated",
        "X-Auto-Response-Suppress": "DR, RN, NRN, OOF, AutoReply",  # "All" would also stop Exchange's bounces
    }
    unsubscribe = unsubscribe_url(email.recipient) if email.can_be_refused else ""
    if unsubscribe:
        headers |= {"List-Unsubscribe": f"<{unsubscribe}>", "List-Unsubscribe-Post": "List-Unsubscribe=One-Click"}
    frame = {"email": email, "unsubscribe": unsubscribe, "portal_name": settings.PORTAL_NAME}
    frame["has_calendar_files"] = sum(kind.startswith("text/calendar") for _, kind, _ in email.attachments) > 1
    body = email.body
    if email.has_dead_links:
        note = rendering.fill("outbox/emails/dead_links", frame)
        body = f"{note}\n\n{rendering.with_secrets_leading_to(reverse('home'), body)}"
    body += "\n\n" + rendering.fill("outbox/emails/foot", frame)
    message = Message(
        subject=email.subject,
        body=rendering.text_of(body) + "\n",
        to=[email.recipient.email if email.recipient else email.address],
        reply_to=[email.reply_to] if email.reply_to else None,
        headers=headers,
    )
    frame |= {"html": rendering.html_of(body), "council": settings.COUNCIL}
    html = render_to_string("outbox/email.html", frame)
    message.attach_alternative(html, "text/html")
    for name, content_type, content in email.attachments:
        if content_type.startswith("text/calendar") and len(message.alternatives) == 1:
            message.attach_alternative(content, content_type)
        message.attach(name, content, content_type)
    return message


def unsubscribe_url(user):
    """The link that ends the daily summaries of `user`, without signing in."""
    return absolute(reverse("outbox:unsubscribe", args=[token_for(user, [], purpose=UNSUBSCRIBE)]))
