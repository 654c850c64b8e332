"""Restore a backup into an empty database: `manage.py restore /var/backups/portal/portal-2027-01-14T020000Z`."""

from pathlib import Path

from django.conf import settings
from django.core.files import File
from django.core.files.storage import default_storage
from django.core.management import call_command
from django.core.management.base import BaseCommand, CommandError
from django.db import connection

from common.wording import count
from config.copies import named_files, run_postgres, stored_files

SKIP_IDS = """
    SELECT setval(quote_ident(sequencename), coalesce(last_value, 0) + 100000) FROM pg_sequences
    WHERE schemaname = current_schema()
"""
"""People have emails with links to what was made after the backup. These mustn't lead to what is made next."""


class Command(BaseCommand):
    """Emails are on hold afterwards, until `release_emails`: the portal that was backed up may still be running, or has
    sent what was due before it stopped."""

    help = "Restore the database and the uploaded files of a backup. Both must be empty."

    def add_arguments(self, parser):
        parser.add_argument("backup", type=Path)

    def handle(self, *, backup, **options):
        if not (backup / "database").is_dir():
            raise CommandError(f"{backup} is no backup. Name a folder that `backup` has made.")
        if connection.introspection.table_names():
            raise CommandError("The database isn’t empty. Make a new one, and name it in DATABASE_URL.")
        if next(stored_files(), None):
            empty = (
                "Name a new, empty bucket in MEDIA_BUCKET"
                if settings.MEDIA_BUCKET
                else "Empty the folder that MEDIA_ROOT names"
            )
            raise CommandError(f"There are uploaded files already. {empty}.")

        def load(part):
            into = ["--no-owner", "--no-privileges", "--no-comments", "--exit-on-error", "--jobs=2", "--dbname="]
            run_postgres("pg_restore", f"--section={part}", *into, backup / "database")

        load("pre-data")
        # Before there is any email: a worker may be running already.
        with connection.cursor() as cursor:
            cursor.execute("INSERT INTO outbox_hold (since) VALUES (now())")
        load("data")
        with connection.cursor() as cursor:
            cursor.execute(SKIP_IDS)
        load("post-data")
        call_command("migrate", verbosity=0)
        with connection.cursor() as cursor:
            cursor.execute("ANALYZE")  # a backup has no statistics, and without them PostgreSQL chooses slow plans
        files = [file for file in (backup / "files").rglob("*") if file.is_file()]
        for file in files:
            with file.open("rb") as content:
                default_storage.save(str(file.relative_to(backup / "files")), File(content))
        loaded = count(len(files), "file")
        self.stdout.write(f"Restored, with {loaded}. Emails are on hold until `manage.py release_emails`.")
        if missing := named_files() - set(stored_files()):
            lacks = count(len(missing), "uploaded file")
            self.stdout.write(f"Warning: the backup lacks {lacks}. `reconcile` says which.")
