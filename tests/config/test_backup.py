"""Which backups are deleted, and what isn't copied. tests/trials/test_restore.py makes and restores real ones."""

import pytest
from django.core.management import CommandError, call_command
from django.db import connection

from config.copies import run_postgres
from config.management.commands.backup import copy_files
from devtools.services import postgres_program


def test_old_and_unfinished_backups_make_room_though_the_new_one_fails(tmp_path, monkeypatch):
    def fill_the_disk(*command):
        raise OSError("No space left on device")

    monkeypatch.setattr("config.management.commands.backup.run_postgres", fill_the_disk)
    for name in ("2020-01-01T020000Z", "2020-01-02T020000Z", "2020-01-03T020000Z.unfinished"):
        (tmp_path / f"portal-{name}").mkdir()

    with pytest.raises(OSError, match="No space"):
        call_command("backup", tmp_path)

    assert [folder.name for folder in tmp_path.iterdir()] == ["portal-2020-01-02T020000Z"]


def test_a_backup_that_cannot_be_deleted_is_named_and_stops_nothing(db, tmp_path, monkeypatch, capsys):
    monkeypatch.setattr("config.management.commands.backup.run_postgres", lambda *command: None)
    stuck, old = (tmp_path / f"portal-2020-01-0{day}T020000Z" for day in (1, 2))
    old.mkdir()
    stuck.symlink_to(old)

    call_command("backup", tmp_path)

    assert f"{stuck} is too old to keep" in capsys.readouterr().err
    assert not old.exists()


def test_a_backup_uses_the_tls_settings_of_the_portal(db, monkeypatch):
    # The database of the tests is behind a socket, where only an unknown mode makes a difference.
    monkeypatch.setitem(connection.settings_dict["OPTIONS"], "sslmode", "unknown")

    with pytest.raises(CommandError, match='invalid sslmode value: "unknown"'):
        run_postgres(postgres_program("pg_dump"), "--schema-only")


@pytest.mark.parametrize("name", ["../../older/toc.dat", "{media}/documents/paper"])
def test_a_forged_name_makes_the_backup_write_nothing_elsewhere(tmp_path, monkeypatch, settings, name):
    settings.MEDIA_ROOT = tmp_path / "media"
    name = name.format(media=settings.MEDIA_ROOT)
    monkeypatch.setattr("config.management.commands.backup.named_files", lambda: {name})

    assert copy_files(tmp_path / "backup" / "files", None) == [name]
    assert not any(tmp_path.iterdir())
