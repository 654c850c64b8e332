"""How long each scheduled task takes on what the database holds."""

import time
from datetime import timedelta

import time_machine
from celery.signals import before_task_publish
from django.utils import timezone

from common import dates, school_days
from config.celery import app
from outbox.models import Email

MOST_SECONDS = 10
STOP_AFTER_SECONDS = 30
"""What the nation copied from the demo falls due in every cluster at once. A few batches show how long one takes."""
SENDING = {"outbox.delivery.deliver"}
"""They send for as long as there is something to send: see bench/outbox.py."""


def run():
    """Run each, and print how long it kept a worker at a time and in all, and how many emails it wrote."""
    app.autodiscover_tasks(force=True)
    print(f"{'task':45}{'longest batch':>14}{'batches':>9}{'in all':>10}{'emails':>9}")
    with time_machine.travel(_working_time()):
        for name in sorted({entry["task"] for entry in app.conf.beat_schedule.values()} - SENDING):
            newest = Email.objects.latest("pk")
            seconds, is_done = _batches(name)
            verdict = "" if max(seconds) <= MOST_SECONDS else "  NOT met"
            verdict += "" if is_done else "  not run further"
            times = f"{max(seconds):>12.1f} s{len(seconds):>9}{sum(seconds):>8.1f} s"
            print(f"{name:45}{times}{Email.objects.filter(pk__gt=newest.pk).count():>9,}{verdict}", flush=True)


def _working_time():
    """Now or, because many tasks do nothing at night or at a weekend, 7am on the weekday to come."""
    now = timezone.localtime()
    day = school_days.next_weekday(now.date() - timedelta(days=1))
    return max(now, dates.midnight(day) + timedelta(hours=7))


def _batches(name):
    """The seconds that the task takes, and each batch that it queues; and whether those were all."""
    queued, seconds = [{}], []

    @before_task_publish.connect(sender=name)
    def remember(body, **_):
        _, arguments, _ = body
        queued.append(arguments)

    while queued and sum(seconds) < STOP_AFTER_SECONDS:
        begun = time.perf_counter()
        app.tasks[name].apply(kwargs=queued.pop(), throw=True)
        seconds.append(time.perf_counter() - begun)
    return seconds, not queued
