"""How texts leave, through GOV.UK Notify. No transaction is open meanwhile."""

import logging
from datetime import timedelta

from celery import shared_task
from django.conf import settings
from django.utils import timezone
from notifications_python_client import NotificationsAPIClient
from notifications_python_client.errors import APIError

from common.tasks import alone
from outbox.texts.models import Mobile, Text

logger = logging.getLogger(__name__)

PATIENCE = 10
"""Seconds for Notify to answer."""
TRY_AGAIN = timedelta(seconds=40)


@shared_task(expires=60, time_limit=1800)  # it must outlast the many calls of `deliver` that may be ahead of it
def deliver_texts():
    """Send what is due. One worker does so at a time, so that emails still leave while Notify is silent."""
    if settings.NOTIFY_KEY:
        alone(_send_and_follow, task=deliver_texts)


def _send_and_follow():
    Text.objects.drop_late()
    notify = NotificationsAPIClient(settings.NOTIFY_KEY, settings.NOTIFY_URL, PATIENCE)
    if not _send_due(notify):
        return  # beat asks again soon
    for text in Text.objects.on_their_way():
        if not (_follow(text, notify) and _send_due(notify)):  # no other worker sends new ones meanwhile
            return


def _send_due(notify):
    """Send the texts that are due. Returns False if Notify is silent."""
    while text := Text.objects.claim():
        if not _deliver(text, notify):
            return False
    return True


def _deliver(text, notify):
    """Send `text`, and say whether Notify answers at all."""
    this = Text.objects.filter(pk=text.pk, state=Text.State.QUEUED)
    mobile = Mobile.objects.filter(user=text.recipient_id, user__is_active=True).first()
    if mobile is None:
        this.withdraw()
        return True
    try:
        # Notify may have taken it before, and we haven't heard: it was slow, or this worker's predecessor died.
        if text.attempts == 1 or not _taken(text, notify):
            said = {"text": f"{text.body} {text.answer_url}".strip()}
            notify.send_sms_notification(mobile.number, settings.NOTIFY_TEMPLATE, said, str(text.reference))
    except APIError as error:
        has_failed = error.status_code == 400  # such as a number that doesn't exist
        if has_failed or text.attempts == 1:
            logger.warning("Text %s was not sent: %s", text.pk, error.status_code)
        this.update(
            state=Text.State.FAILED if has_failed else Text.State.QUEUED,
            next_try_at=timezone.now() + TRY_AGAIN,
            last_error=str(error)[:500],
        )
        return error.response is not None
    now = timezone.now()
    this.update(state=Text.State.SENT, sent_at=now, next_try_at=now + TRY_AGAIN, last_error="", answer_url="")
    return True


def _follow(text, notify):
    """Write down whether `text` has reached a phone. While nobody knows, ask again later. Returns False if Notify
    is silent or refuses."""
    this, now = Text.objects.filter(pk=text.pk), timezone.now()
    later = now + timedelta(minutes=5)
    try:
        status = next((each["status"] for each in _taken(text, notify)), "")
    except APIError:
        this.update(next_try_at=later)
        return False
    if status.endswith("failure"):
        this.update(state=Text.State.FAILED, last_error=status)
    else:
        this.update(**{"expires_at": now} if status == "delivered" else {"next_try_at": later})
    return True


def _taken(text, notify):
    """What Notify says of `text`; an empty list if it never took it."""
    return notify.get_all_notifications(reference=str(text.reference))["notifications"]
