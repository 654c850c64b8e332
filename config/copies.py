"""What `backup`, `restore` and `reconcile` share: PostgreSQL's own programs, and the files that people uploaded."""

import os
import subprocess

from django.core.files.storage import default_storage
from django.core.management.base import CommandError
from django.db import connection

from common.storage import file_fields
from documents.models import StoredFile

DOCUMENTS = "documents/"
"""Files below it never change, and no other file ever has the name of one."""
TLS = ("sslmode", "sslrootcert", "sslcert", "sslkey", "sslcrl")


def run_postgres(program, *options):
    """Run pg_dump or pg_restore as the database's account of the settings. Raises CommandError with what it says."""
    database = connection.settings_dict
    account = {"PGHOST": "HOST", "PGPORT": "PORT", "PGUSER": "USER", "PGPASSWORD": "PASSWORD", "PGDATABASE": "NAME"}
    account = {name: str(database[key]) for name, key in account.items() if database[key]}
    account |= {f"PG{name.upper()}": str(value) for name, value in database["OPTIONS"].items() if name in TLS}
    try:
        done = subprocess.run(  # noqa: S603 - the program's name is ours
            [program, *map(str, options)], env=os.environ | account, capture_output=True, text=True, check=False
        )
    except FileNotFoundError as missing:
        raise CommandError(f"{program} is not installed: it comes with PostgreSQL’s client.") from missing
    if done.returncode:
        raise CommandError(f"{program} failed:\n{done.stderr}")


def named_files():
    """The names of all files that rows of the database name."""
    return {name for field in file_fields() for name in field.model.objects.values_list(field.name, flat=True) if name}


def damaged_files():
    """(name, bytes now, bytes when it was uploaded) of each file whose size has changed."""
    models = {field.model for field in file_fields() if issubclass(field.model, StoredFile)}
    # Rows first: a file that is still being written has none yet.
    uploaded = sorted(row for model in models for row in model.objects.values_list("file", "size"))
    sizes = default_storage.sizes()
    return [(name, sizes[name], size) for name, size in uploaded if sizes.get(name, size) != size]


def stored_files(folder=""):
    """The names of all files that are kept."""
    try:
        folders, files = default_storage.listdir(folder)
    except FileNotFoundError:
        return
    yield from (f"{folder}{name}" for name in files)
    for name in folders:
        yield from stored_files(f"{folder}{name}/")
