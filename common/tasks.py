"""What scheduled tasks have in common, and a sign that they are done at all."""

import logging
import time
from datetime import timedelta

from celery import shared_task
from celery.signals import worker_ready
from django.conf import settings
from django.core.cache import caches
from django.core.files.storage import default_storage
from django.db import DatabaseError
from django.utils import timezone

from common.storage import FilesAwayError, is_in_use

logger = logging.getLogger(__name__)

WORKER_SEEN = "worker-seen"
BATCH_ROWS, BATCH_SECONDS = 500, 5
BATCH_IS_LOST_AFTER = 120
"""Seconds. Then the task may begin again."""
CONNECTING_SECONDS = 300
"""How long connecting may take: a server behind a closed firewall times out once for each of its addresses."""

A_LONG_WEEKEND = timedelta(days=4)
"""For how long the worker may be away before someone who has joined is missed."""


def is_daytime():
    """Whether it is 7am or later in London. Nobody is reminded at night."""
    return timezone.localtime().hour >= 7


def soon(task, **arguments):
    """Ask a worker to do `task` now. Without a broker it waits until beat asks for it."""
    try:
        task.delay(**arguments)
    except Exception as error:  # whatever the broker's client raises, what there is to do waits in the database
        logger.warning("The broker is away, so %s waits: %s", task.name, error)


def alone(action, *, task):
    """Call `action()`, unless another worker is doing so for `task`: a silent server must not keep them all waiting."""
    cache, under_way = caches["notices"], f"alone:{task.name}"
    if cache.add(under_way, True, timeout=CONNECTING_SECONDS):
        try:
            action()
        finally:
            cache.delete(under_way)


def for_each(rows, action, **options):
    """Call `action(row, **options)` for each of `rows`. If one fails, it is logged and the others go on; it stays due,
    so the next run tries again."""
    for row in rows:
        try:
            action(row, **options)
        except Exception:  # whatever is wrong with one row must not keep people from being told of the others
            logger.exception("%s of %s %s failed; the next run tries again.", action.__name__, row._meta.label, row.pk)


def in_batches(rows, action, *, task, after, **options):
    """`for_each`, for a `task` that may find thousands of `rows`. After a few seconds it queues `task(after=<the last
    id>)` for the rest, so that emails and other tasks needn't wait until all are done. Meanwhile beat's next calls do
    nothing: they would only queue the same rows again."""
    cache, under_way = caches["notices"], f"batches:{task.name}"
    if not after and cache.get(under_way):
        return
    until = time.monotonic() + BATCH_SECONDS
    for number, row in enumerate(rows.filter(pk__gt=after).order_by("pk")[:BATCH_ROWS], start=1):
        for_each([row], action, **options)
        if number == BATCH_ROWS or time.monotonic() > until:
            cache.set(under_way, True, timeout=BATCH_IS_LOST_AFTER)
            soon(task, after=row.pk)
            return
    cache.delete(under_way)


@shared_task(autoretry_for=[FilesAwayError, DatabaseError], default_retry_delay=1800, max_retries=4 * 48)
def delete_from_bucket(bucket, name):
    """Try every half hour for four days. A delay beyond the broker's `visibility_timeout` would duplicate the task."""
    # Meanwhile a backup may have been restored, or a new file of the register may have been given the same name.
    if bucket == settings.MEDIA_BUCKET and not is_in_use(name):
        default_storage.delete_or_fail(name)


@shared_task(expires=60)
def worker_is_here():
    """Beat asks for this every minute, and /readyz looks whether it was done."""
    caches["sessions"].set(WORKER_SEEN, timezone.now(), timeout=None)


@worker_ready.connect
def _has_started(**_):
    """Whoever starts the portal after a night needn't wait for beat."""
    worker_is_here()
