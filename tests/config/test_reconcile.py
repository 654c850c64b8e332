"""What `reconcile` finds where someone got round the database's own rules, and how /readyz names it."""

import os
from datetime import timedelta

import pytest
import time_machine
from django.core.cache import caches
from django.core.files.base import ContentFile
from django.core.files.storage import default_storage
from django.core.management import CommandError, call_command
from django.db import connection
from django.utils import timezone

from config import notices, tasks
from config.celery import app
from config.reconcile import in_the_database, reconcile
from tests import factories
from tests.ledger.conftest import assemble

A_RECHARGE = "(SELECT min(id) FROM ledger_recharge)"


@pytest.fixture(autouse=True)
def forget():
    """What was found outlives a test otherwise."""
    yield
    caches["notices"].delete_many(["differences", "backed-up"])


@pytest.fixture
def without_rules(db):
    """Write to the database as if it had no triggers."""

    def run(sql):
        with connection.cursor() as cursor:
            cursor.execute("SET CONSTRAINTS ALL IMMEDIATE")
            cursor.execute(f"SET LOCAL session_replication_role = replica; {sql}")

    return run


@pytest.mark.parametrize(
    ("sql", "what"),
    [
        ("UPDATE ledger_share SET net_pence = net_pence + 1", "its shares add up to"),
        ("UPDATE ledger_paidline SET vat_pence = vat_pence + 1", "what was paid for it adds up to"),
        ("DELETE FROM ledger_share", "its shares add up to 0 + 0"),
        ("DELETE FROM ledger_paidline", "what was paid for it adds up to 0 + 0"),
        (f"DELETE FROM ledger_recharge WHERE id = {A_RECHARGE}", "The recharges of shared invoice"),
        (f"UPDATE ledger_recharge SET left_pence = 7 WHERE id = {A_RECHARGE}", "7 are left to pay"),
        ("ALTER TABLE ledger_share DISABLE TRIGGER share_adds_up", "The trigger share_adds_up of ledger_share"),
    ],
)
def test_money_that_does_not_add_up_is_named(without_rules, sql, what):
    assemble().issued()
    assert reconcile() == []

    without_rules(sql)

    assert any(what in difference for difference in reconcile())


def test_files_without_rows_and_rows_without_files_are_named(cast):
    version = factories.document(cast.cluster, cast.organiser).versions.get()
    left_over = default_storage.save("documents/left-over.pdf", ContentFile(b"%PDF"))
    a_minute_ago = timezone.now().timestamp() - 60
    os.utime(default_storage.path(left_over), (a_minute_ago, a_minute_ago))
    assert not any(left_over in difference for difference in reconcile())  # it may be on its way

    default_storage.delete(version.file.name)
    os.utime(default_storage.path(left_over), (0, 0))

    assert {f"The file {version.file.name} is missing.", f"Nothing names the file {left_over}: it can be deleted."} <= {
        *reconcile()
    }
    default_storage.delete(left_over)


@pytest.mark.parametrize("left", [0, 10])
def test_a_file_that_was_emptied_or_cut_short_is_named(cast, left):
    version = factories.document(cast.cluster, cast.organiser).versions.get()

    os.truncate(version.file.path, left)

    assert f"The file {version.file.name} is damaged: it has {left} bytes, not {version.size}." in reconcile()


def test_a_difference_ends_the_command_with_an_error_and_is_named_by_readyz(client, without_rules):
    assemble().drafted()
    without_rules("UPDATE ledger_share SET net_pence = net_pence + 1")

    with pytest.raises(CommandError, match="1 thing didn’t add up"):
        call_command("reconcile")
    response = client.get("/readyz")

    assert response.status_code == 200
    assert "1 thing didn’t add up" in response.json()["notices"]["differences"]


def test_the_nightly_task_counts_the_differences_of_all_its_steps(cast, without_rules, monkeypatch, caplog):
    monkeypatch.setitem(app.conf, "task_always_eager", True)
    file = factories.document(cast.cluster, cast.organiser).versions.get().file
    default_storage.delete(file.name)
    without_rules("ALTER TABLE ledger_share DISABLE TRIGGER share_adds_up")

    tasks.reconcile()

    assert "2 things didn’t add up" in notices.notices()["differences"]
    assert "The trigger share_adds_up" in caplog.text
    assert f"The file {file.name} is missing" in caplog.text


def test_a_check_may_take_longer_than_a_page(db):
    with connection.cursor() as cursor:
        cursor.execute("SET LOCAL statement_timeout = 200")

    assert in_the_database("Found {}.", "SELECT 7 FROM pg_sleep(0.3)") == ["Found 7."]


def test_backups_that_never_worked_are_named_after_a_night(db):
    caches["notices"].delete("no-backup-since")
    assert "backup" not in notices.notices()

    with time_machine.travel(timezone.now() + timedelta(days=2)):
        assert notices.notices()["backup"].startswith("None has finished since")
        notices.backed_up(timezone.now())
        assert "backup" not in notices.notices()


def test_files_that_are_uploaded_or_deleted_while_it_runs_are_no_difference(cast):
    old = [default_storage.save("documents/old.pdf", ContentFile(b"%PDF"))]

    def before_their_names_are_read(execute, sql, *more):
        if old and sql.startswith("SELECT") and '"file" AS "file"' in sql:
            default_storage.delete(old.pop())
            factories.document(cast.cluster, cast.organiser)
        return execute(sql, *more)

    with connection.execute_wrapper(before_their_names_are_read):
        differences = list(reconcile())

    assert not old
    assert not [difference for difference in differences if "file" in difference]
