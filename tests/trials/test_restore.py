"""A backup is restored beside the original: nothing is missing, it adds up, and it writes to nobody until it may."""

import os
import subprocess
import sys
import time
from pathlib import Path

import pytest
from allauth.usersessions.models import UserSession
from django.db import connection

from accounts.models import User
from accounts.sessions import SessionStore
from config.copies import named_files
from devtools.services import postgres_program
from tests import factories
from tests.ledger.conftest import assemble
from tests.ports import free_port
from tests.trials.field import Field, sql

pytestmark = pytest.mark.trial


class Portal:
    """A database and a folder of uploaded files, with the portal's commands for them."""

    def __init__(self, database, media):
        self.database_url = f"{os.environ['DATABASE_URL'].rpartition('/')[0]}/{database}"
        self.media = Path(media)

    def manage(self, *command):
        """What the command says. Fails, with its errors, if it does."""
        own = {"DATABASE_URL": self.database_url, "MEDIA_ROOT": str(self.media)}
        own["PATH"] = f"{postgres_program('pg_dump').parent}{os.pathsep}{os.environ['PATH']}"
        command = [sys.executable, "manage.py", *map(str, command), "--settings=config.settings"]
        done = subprocess.run(command, env=os.environ | own, capture_output=True, text=True, check=False)
        assert done.returncode == 0, done.stdout + done.stderr
        return done.stdout

    def rows(self):
        """{table: how many rows it has}"""
        tables = sql(self.database_url, "SELECT tablename FROM pg_tables WHERE schemaname = 'public'")
        counts = [f"SELECT '{table}', count(*) FROM {table}" for (table,) in tables]
        return dict(sql(self.database_url, " UNION ALL ".join(counts)))


@pytest.fixture
def original(transactional_db, media_root, dose):
    """Issued money, documents, and emails that are due."""
    seven = assemble()
    for number in range(dose(2, 100)):
        seven.issued(title=f"Course {number}")
        factories.document(seven.cluster, seven.organiser, title=f"Minutes {number}")
    return Portal(connection.settings_dict["NAME"], media_root)


@pytest.fixture
def copy(original, tmp_path):
    """An empty database and an empty folder."""
    sql(original.database_url, "CREATE DATABASE restored TEMPLATE template0")
    yield Portal("restored", tmp_path / "restored")
    sql(original.database_url, "DROP DATABASE restored WITH (FORCE)")


@pytest.fixture
def workers(copy, new_valkey, tmp_path):
    """A worker, a beat and a mail server for the copy."""
    field = Field(copy.database_url, new_valkey(), tmp_path, free_port())
    yield field
    field.stop()


def test_a_restored_portal_has_everything_and_writes_to_nobody_until_it_may(original, copy, workers, tmp_path):
    session = SessionStore()
    session.create()
    UserSession.objects.create(user=User.objects.first(), session_key=session.session_key, ip="127.0.0.1")
    began = time.monotonic()
    backup = original.manage("backup", tmp_path / "backups").strip()
    backed_up = time.monotonic()
    assert "lacks" not in copy.manage("restore", backup)
    print(f"backed up in {backed_up - began:.1f} s, restored in {time.monotonic() - backed_up:.1f} s")

    assert copy.rows() == original.rows() | {"outbox_hold": 1, "django_session": 0, "usersessions_usersession": 0}
    assert sql(copy.database_url, "SELECT 1 FROM pg_stats WHERE tablename = 'clusters_school'")
    next_id = "SELECT nextval(pg_get_serial_sequence('ledger_sharedinvoice', 'id'))"
    assert sql(copy.database_url, next_id)[0][0] > sql(original.database_url, next_id)[0][0] + 10_000
    files = named_files()
    assert files
    assert all((copy.media / name).read_bytes() == (original.media / name).read_bytes() for name in files)
    assert "Everything adds up" in copy.manage("reconcile")

    workers.start_sink()
    workers.start_worker()
    workers.start_beat()
    assert workers.run("manage.py", "shell", "-c", "from outbox.delivery import deliver; deliver()").wait() == 0
    assert not workers.taken()

    waiting = workers.states()["queued"]
    assert waiting
    copy.manage("release_emails", "--all")
    workers.wait(lambda: workers.taken().total() == waiting, 60, "the emails to go out")


def test_documents_take_no_room_twice_and_old_backups_are_deleted(original, tmp_path):
    old = tmp_path / "portal-2020-01-01T000000Z"
    old.mkdir()

    first, second = (Path(original.manage("backup", tmp_path).strip()) for _ in range(2))

    assert {folder.name for folder in tmp_path.iterdir()} == {first.name, second.name}
    for name in named_files():
        assert (second / "files" / name).samefile(first / "files" / name)


def test_restoring_says_so_if_the_backup_has_lost_a_file(original, copy, tmp_path):
    backup = Path(original.manage("backup", tmp_path / "backups").strip())
    (backup / "files" / min(named_files())).unlink()

    assert "the backup lacks 1 uploaded file." in copy.manage("restore", backup)
