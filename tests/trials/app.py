"""The portal's Celery application with a beat that ticks every second, so that a test need not wait for minutes."""

import time

from config.celery import app

app.conf.beat_schedule = {"outbox-deliver": app.conf.beat_schedule["outbox-deliver"] | {"schedule": 1}}


@app.task
def busy():
    """Keep a worker for as long as a batch does, again and again."""
    time.sleep(5)
    busy.delay()
