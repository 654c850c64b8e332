"""Scheduled tasks: send the emails that are due, and write the daily summaries."""

from datetime import timedelta

from celery import shared_task
from django.contrib.auth import get_user_model
from django.utils import timezone

from common import tasks
from common.dates import in_london
from outbox import actions
from outbox.delivery import deliver
from outbox.models import News
from outbox.texts.delivery import deliver_texts

__all__ = ["deliver", "deliver_texts", "summaries"]

END_OF_SCHOOL_DAY = 16


@shared_task(expires=240)
def summaries(after=0):
    """Write the daily summaries that are due."""
    until = last_end_of_school_day(timezone.now())
    readers = get_user_model().objects.filter(pk__in=News.objects.filter(created_at__lt=until).values("reader"))
    tasks.in_batches(readers, actions.summarise, task=summaries, after=after, until=until)


def last_end_of_school_day(now):
    """The latest 4pm from Monday to Friday that has passed."""
    latest = in_london(now).replace(hour=END_OF_SCHOOL_DAY, minute=0, second=0, microsecond=0)
    while latest > now or latest.weekday() > 4:
        latest -= timedelta(days=1)
    return latest
