"""Several people at the same moment, with real threads on the real database. For tests with `transaction=True`."""

import threading

from django.core.exceptions import ValidationError
from django.db import connection, transaction


def at_once(*jobs):
    """Do all `jobs` at the same moment, each in a thread with a connection of its own; what each returned or
    refused, in their order. Raises what else one of them raised."""
    start, outcomes = threading.Barrier(len(jobs)), [None] * len(jobs)

    def do(number, job):
        start.wait()
        try:
            outcomes[number] = job()
        except Exception as refusal:  # a thread's own would only be printed
            outcomes[number] = refusal
        finally:
            connection.close()

    threads = [threading.Thread(target=do, args=pair) for pair in enumerate(jobs)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
    for outcome in outcomes:
        if isinstance(outcome, Exception) and not isinstance(outcome, ValidationError):
            raise outcome
    return outcomes


def overlapping(first, second, *, meanwhile=None):
    """Begin `second` when `first` has done its work and hasn't committed it. Unlike `at_once`, this leaves nothing
    to chance. The transaction of `first` calls `meanwhile` once `second` waits for it. Returns what `at_once` does."""
    has_worked, has_ended = threading.Event(), threading.Event()

    def commit_late():
        with transaction.atomic():
            try:
                result = first()
            finally:
                has_worked.set()
            while not (has_ended.wait(0.01) or _someone_waits_for_us()):
                pass
            if meanwhile:
                meanwhile()
        return result

    def begin_late():
        has_worked.wait()
        try:
            return second()
        finally:
            has_ended.set()

    return at_once(commit_late, begin_late)


def _someone_waits_for_us():
    with connection.cursor() as cursor:
        cursor.execute("SELECT 1 FROM pg_locks WHERE NOT granted AND pg_backend_pid() = ANY(pg_blocking_pids(pid))")
        return cursor.fetchone() is not None
