"""A country's daily summaries arrive in the outbox at once. That must slow down neither sending nor other tasks."""

from datetime import timedelta

import pytest
from django.db import connection
from django.utils import timezone

from devtools.services import TEST_SETTINGS
from outbox import delivery
from outbox.models import Email
from tests import notify_server
from tests.trials.field import sql

pytestmark = pytest.mark.trial
TEXT_SOMEONE = """
from outbox.texts.delivery import deliver_texts
user = User.objects.create(email="caretaker@schools.example")
Mobile.objects.create(user=user, number="+447700900123")
Text.objects.create(recipient=user, body="Can you come?")
deliver_texts.delay()
"""


def copies(number, **changed):
    """SQL that copies the first email so often, with other values in the columns that are `changed`."""
    values = {field.column: field.column for field in Email._meta.concrete_fields if not field.primary_key}
    values |= {"message_id": "gen_random_uuid()", **changed}
    return f"""INSERT INTO outbox_email ({", ".join(values)}) SELECT {", ".join(values.values())}
        FROM (SELECT * FROM outbox_email ORDER BY id LIMIT 1) first, generate_series(1, {number})"""


def test_postgresql_learns_of_a_queue_that_is_a_small_part_of_all_emails(own_field, monkeypatch):
    url = own_field.database_url
    own_field.seed(1).wait()
    sql(url, copies(50_000, state="'sent'", sent_at="now()"))
    monkeypatch.setitem(TEST_SETTINGS, "autovacuum_naptime", "1s")  # usually a minute
    own_field.postgres.stop()
    own_field.postgres.start()
    analysed = "SELECT 1 FROM pg_stat_user_tables WHERE relname = 'outbox_email' AND autoanalyze_count > 0"
    own_field.wait(lambda: sql(url, analysed), 30, "statistics about the sent emails")

    def expected_by_postgresql():
        [[plans]] = sql(url, "EXPLAIN (FORMAT JSON) SELECT FROM outbox_email WHERE state = 'queued'")
        return plans[0]["Plan"]["Plan Rows"]

    sql(url, copies(2_000))

    own_field.wait(lambda: expected_by_postgresql() > 1_000, 30, "statistics about the queue")


def test_looking_for_urgent_emails_does_not_read_the_queue(db, monkeypatch, mailoutbox):
    """The summaries that were sent a month ago expire in this hour, so PostgreSQL expects many urgent emails."""
    monkeypatch.setattr(delivery.deliver, "delay", lambda: None)  # one batch is enough
    soon = timezone.now() + timedelta(minutes=30)
    with connection.cursor() as cursor:
        cursor.execute("TRUNCATE outbox_email")  # so that the rollback leaves no dead rows or row count behind
        Email.objects.create(address="head@schools.example", subject="Your summary", body="Hello")
        cursor.execute(copies(1_000, state="'sent'", sent_at="created_at", expires_at=f"'{soon}'"))
        cursor.execute(copies(20_000))
        cursor.execute("ANALYZE outbox_email")
    before = emails_read()

    delivery.deliver()

    assert mailoutbox
    assert emails_read() - before < 20_000


def emails_read():
    with connection.cursor() as cursor:
        cursor.execute(
            "SELECT seq_tup_read + idx_tup_fetch FROM pg_stat_xact_user_tables WHERE relname = 'outbox_email'"
        )
        return cursor.fetchone()[0]


@pytest.mark.full_dose
def test_a_text_does_not_wait_for_a_slow_mail_server(own_field):
    own_field.sink.kill()
    own_field.sink.wait()
    own_field.start_sink(milliseconds=2000)  # Exchange Online takes 30 emails a minute
    with notify_server.running() as (url, texts):
        own_field.environment |= {
            "NOTIFY_URL": url,
            "NOTIFY_KEY": notify_server.KEY,
            "NOTIFY_TEMPLATE": notify_server.TEMPLATE,
        }
        own_field.start_worker()
        own_field.seed(2_000, seconds=100)
        own_field.wait(own_field.taken, 60, "the first email")

        assert own_field.run("manage.py", "shell", "-c", TEXT_SOMEONE).wait() == 0

        own_field.wait(lambda: texts, 40, "the text")


@pytest.mark.full_dose
def test_emails_leave_while_other_tasks_keep_the_workers_busy(field):
    field.run("-c", "from tests.trials.app import busy; [busy.delay() for _ in range(10)]").wait()
    field.seed(1).wait()
    field.start_beat()
    field.start_worker()

    field.wait_until_settled(1, seconds=60)
