"""How long a web server waits for a database that is there and doesn't answer.

PostgreSQL's own timeouts (deploy/gunicorn.conf.py) end a slow statement, but only while PostgreSQL itself is alive.
This needs a driver that lets us do the waiting, as psycopg2 does. With psycopg 3, requests wait until it's back.
"""

import select
import threading
import time
from contextlib import contextmanager
from contextvars import ContextVar
from functools import partial

from django import db

patience = ContextVar("patience", default=12)
"""Seconds for one answer: more than PostgreSQL's own timeout."""
is_silent = threading.Event()
"""Set until the database answers again. Meanwhile nobody waits for longer than a second."""


def wait(driver, connection):
    """What the driver calls to wait for an answer. It closes the connection when this fails."""
    extensions = driver.extensions
    until = time.monotonic() + (1 if is_silent.is_set() else patience.get())
    while (state := connection.poll()) != extensions.POLL_OK:
        answer = select.poll()
        answer.register(connection.fileno(), select.POLLIN if state == extensions.POLL_READ else select.POLLOUT)
        if not answer.poll(max(0, until - time.monotonic()) * 1000):
            is_silent.set()
            raise driver.OperationalError("The database doesn't answer.")
    is_silent.clear()


def limit_waiting():
    """Give up on a database that doesn't answer, everywhere in this process."""
    driver = db.connection.Database
    if hasattr(driver, "extensions"):
        driver.extensions.set_wait_callback(partial(wait, driver))


@contextmanager
def at_most(seconds):
    """Wait less than usual within this block."""
    before = patience.set(seconds)
    try:
        yield
    finally:
        patience.reset(before)
