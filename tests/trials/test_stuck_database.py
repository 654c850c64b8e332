"""A database that is there and doesn't answer leads to a clear page within seconds, not to a site that hangs."""

import os
import signal
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from pathlib import Path

import pytest
from django.db import connection

from tests.trials.field import ask

pytestmark = [
    pytest.mark.trial,
    pytest.mark.full_dose,
    pytest.mark.skipif(
        not hasattr(connection.Database, "extensions"), reason="psycopg 3 waits for the database: see docs/adr/0035."
    ),
]
PAGE = "/find-a-school/?q=moss"


@contextmanager
def stuck(postgres):
    """PostgreSQL takes connections and answers nothing, as behind a disk or a machine that hangs."""
    main = postgres.process.pid
    os.kill(main, signal.SIGSTOP)
    processes = [main, *map(int, Path(f"/proc/{main}/task/{main}/children").read_text().split())]
    for pid in processes:
        os.kill(pid, signal.SIGSTOP)
    try:
        yield
    finally:
        for pid in processes:
            os.kill(pid, signal.SIGCONT)


def timed(port, path):
    began = time.monotonic()
    status, text = ask(port, path)
    return status, text, time.monotonic() - began


def test_a_stuck_database_leads_to_a_clear_page(own_field):
    # Each process finds out for itself that the database is silent, and the crowd might all reach the same one.
    own_field.environment |= {"WEB_WORKERS": "1", "WEB_THREADS": "8"}
    _, web = own_field.start_web()
    assert ask(web, PAGE)[0] == 200

    with stuck(own_field.postgres), ThreadPoolExecutor(20) as people:
        crowd = list(people.map(lambda _: timed(web, PAGE), range(20)))
        page = timed(web, PAGE)
        ready = timed(web, "/readyz")

    longest = max(seconds for _, _, seconds in crowd)
    print(f"stuck: the crowd waited {longest:.1f} s, a later page {page[2]:.1f} s, /readyz {ready[2]:.1f} s")
    assert {status for status, _, _ in crowd} == {503}
    assert "database is busy or can’t be reached" in page[1]
    assert "The database does not answer" in ready[1]
    assert max(page[2], ready[2]) < 5
    assert [ask(web, path)[0] for path in (PAGE, "/readyz")] == [200, 200]
