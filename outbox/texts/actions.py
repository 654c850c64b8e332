"""Text people who want that, and only about what needs an answer within a day."""

from datetime import timedelta

from django.conf import settings
from django.contrib.auth import get_user_model
from django.core import signing
from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import Count
from django.urls import reverse
from django.utils import timezone

from common import tasks
from common.links import absolute
from outbox.outgoing import label_of
from outbox.texts.delivery import deliver_texts
from outbox.texts.models import Mobile, Text
from outbox.tokens import read_token, token_for

MORNING, EVENING = 7, 21
TIME_TO_CONFIRM = timedelta(days=3)
TRIES_A_DAY, MOST_A_DAY = 5, 20
IS_IT_YOURS = "outbox.mobile"


def send(body, *, to, about, needed_at, expires_at, link=None):
    """Text `body` about the row `about` to those of the users `to` who confirmed a number. It ends in an address of
    their own, `link(user)`. Call it in the action's transaction. Nobody gets more than MOST_A_DAY: each costs money.

    At night it waits until the morning, unless what it is about is needed before midday."""
    if settings.NOTIFY_KEY:
        people = [user.pk for user in to]
        lately = Text.objects.since_yesterday().filter(recipient__in=people)
        written = lately.order_by().values("recipient").annotate(number=Count("pk"))
        confirmed = Mobile.objects.filter(user__in=people, confirmed_at__isnull=False)
        confirmed = confirmed.exclude(user__in=written.filter(number__gte=MOST_A_DAY).values("recipient"))
        readers = [mobile.user for mobile in confirmed.select_related("user")]
        _queue(body, readers, link, about=about, next_try_at=_when(needed_at), expires_at=expires_at)


def _queue(body, readers, link, *, about, **times):
    Text.objects.bulk_create(
        Text(recipient=reader, body=body, answer_url=link(reader) if link else "", about=label_of(about), **times)
        for reader in readers
    )
    transaction.on_commit(lambda: tasks.soon(deliver_texts))


def _when(needed_at):
    now = timezone.localtime()
    if MORNING <= now.hour < EVENING:
        return now
    morning = now.replace(hour=MORNING, minute=0) + timedelta(days=now.hour >= EVENING)
    return now if needed_at < morning.replace(hour=12) else morning


@transaction.atomic
def choose(number, *, by):
    """Text a link to `number`. Once it is pressed, `by` gets texts there. Raises ValidationError if they do already,
    and after several tries in a day: the number may be a stranger's."""
    get_user_model().objects.select_for_update(no_key=True).get(pk=by.pk)
    if Mobile.objects.filter(user=by, number=number, confirmed_at__isnull=False).exists():
        raise ValidationError("You already get texts at this number.")
    if Text.objects.about(by).since_yesterday().count() >= TRIES_A_DAY:
        raise ValidationError("We’ve sent you several texts today. Please try again tomorrow.")
    stop(by=by)
    Mobile.objects.create(user=by, number=number)
    url = absolute(reverse("outbox:confirm_mobile", args=[token_for(by, number, purpose=IS_IT_YOURS)]))
    body = f"{settings.PORTAL_NAME}: to get texts at this number, press"
    _queue(body, [by], lambda _: url, about=by, expires_at=timezone.now() + timedelta(days=1))


def mobile_of(token):
    """The Mobile to which the link with this `token` was texted; None if it no longer works."""
    try:
        user, number = read_token(token, purpose=IS_IT_YOURS, max_age=TIME_TO_CONFIRM)
    except signing.BadSignature:
        return None
    return Mobile.objects.filter(user=user, number=number).first()


def confirm(mobile):
    """Someone has pressed the link that was texted to `mobile`."""
    Mobile.objects.filter(pk=mobile.pk, number=mobile.number).update(confirmed_at=timezone.now())


@transaction.atomic
def stop(*, by):
    """Forget the number of `by`. What waits to be texted isn't sent."""
    Mobile.objects.filter(user=by).delete()
    Text.objects.to(by).withdraw()
