"""Back up the database and the uploaded files together: `manage.py backup /var/backups/portal`."""

import os
import shutil
from contextlib import suppress
from datetime import UTC, datetime, timedelta
from pathlib import Path

from django.core.files.storage import default_storage
from django.core.management.base import BaseCommand

from common.storage import FilesAwayError
from config import notices
from config.copies import DOCUMENTS, named_files, run_postgres

NAME = "portal-%Y-%m-%dT%H%M%SZ"
NAMES = "portal-????-??-??T??????Z"
LEFT_EMPTY = ["django_session", "usersessions_usersession", "outbox_hold"]
"""Whoever reads the key of a session can use it. A copy is always on hold when it is restored."""
TRIES = 5
"""For each file: one download that breaks off among thousands must not cost the whole backup."""


class Command(BaseCommand):
    """The database comes first, so that every file it names is there when the files are copied. Documents that an
    earlier backup has are linked to it, and take no more room."""

    help = "Write the database and all uploaded files into a new folder below FOLDER."

    def add_arguments(self, parser):
        parser.add_argument("folder", type=Path)
        parser.add_argument("--keep-days", type=int, default=30, help="older backups are deleted; 30 unless told")

    def handle(self, *, folder, keep_days, **options):
        now, earlier = datetime.now(UTC), sorted(folder.glob(NAMES))
        kept_since = now - timedelta(days=keep_days)
        # Make room first, or a full disk would stay full. The newest stays until there is a newer one.
        self.delete_older(earlier[:-1], than=kept_since)
        self.delete_older(folder.glob(f"{NAMES}.unfinished"), than=now - timedelta(days=1))
        backup = folder / now.strftime(NAME)
        unfinished = backup.with_suffix(".unfinished")
        unfinished.mkdir(parents=True, mode=0o700)
        try:
            dump = ["--format=directory", "--jobs=2", *(f"--exclude-table-data={table}" for table in LEFT_EMPTY)]
            run_postgres("pg_dump", *dump, f"--file={unfinished / 'database'}")
            missing = copy_files(unfinished / "files", earlier[-1] / "files" if earlier else None)
            os.sync()
            unfinished.rename(backup)
        except BaseException:
            shutil.rmtree(unfinished, ignore_errors=True)
            raise
        self.delete_older(earlier[-1:], than=kept_since)
        notices.backed_up(now)
        self.stdout.write(str(backup))
        for name in missing:
            self.stderr.write(f"{name} is missing, so it isn’t in the backup.")

    def delete_older(self, backups, *, than):
        """Delete those of the folders `backups` that were begun before the moment `than`."""
        for backup in sorted(backups):
            if datetime.strptime(backup.stem, NAME).replace(tzinfo=UTC) < than:
                try:
                    shutil.rmtree(backup)
                except OSError as error:
                    self.stderr.write(f"{backup} is too old to keep, but can’t be deleted: {error}")


def copy_files(target, earlier):
    """Copy all files that the database names to the folder `target`, or link them to those in the folder `earlier`.
    Returns the names of documents that are missing."""
    missing = []
    for name in sorted(named_files()):
        if name.startswith("/") or ".." in Path(name).parts:  # forged, to make root write outside the backup
            missing.append(name)
            continue
        file = target / name
        file.parent.mkdir(parents=True, exist_ok=True)
        is_document = name.startswith(DOCUMENTS)
        if earlier and is_document and (earlier / name).exists():
            os.link(earlier / name, file)
            continue
        try:
            with _fetch(name) as source, file.open("wb") as copy:
                shutil.copyfileobj(source, copy)
        except FileNotFoundError:
            # A file of the school register is deleted once it has been brought in, which may be now.
            missing += [name] if is_document else []
    return missing


def _fetch(name):
    for _ in range(TRIES - 1):
        with suppress(FilesAwayError):
            return default_storage.open(name)
    return default_storage.open(name)
