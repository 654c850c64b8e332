"""During an upgrade the running release meets the tables of the next one, and so it does after going back: a migration
may add, and remove only what no release in use still asks for."""

from django.apps import apps
from django.core.management import call_command

from devtools.install import CHECKOUT

IN_1_3_0 = {
    "accounts": 1,
    "clusters": 16,
    "documents": 2,
    "funding": 3,
    "ledger": 3,
    "meetings": 3,
    "outbox": 3,
    "partnerships": 10,
    "resources": 9,
    "training": 9,
}
"""How many migrations each app had in this release. They were checked when they were new."""
DROP_UNUSED_COLUMNS = []
"""Migrations that drop a column whose field an earlier release removed, such as "meetings.0012_drop_parking". The
linter's own IgnoreMigration won't do, because servers don't have the linter."""


def refused(app, migration, capsys):
    """What the linter has against a migration."""
    allowed = ["DROP_COLUMN"] if f"{app}.{migration}" in DROP_UNUSED_COLUMNS else []
    options = {"no_cache": True, "project_root_path": str(CHECKOUT), "exclude_migration_tests": allowed}
    try:
        call_command("lintmigrations", app, migration, **options)
    except SystemExit:
        return capsys.readouterr().out
    capsys.readouterr()  # or what it says of this one would hide a later refusal
    return ""


def test_new_migrations_do_not_break_the_running_release(db, capsys):
    for file in sorted(CHECKOUT.glob("*/migrations/0*.py")):
        app = file.parent.parent.name
        if int(file.name[:4]) > IN_1_3_0.get(app, 0):
            assert refused(app, file.stem, capsys) == "", "Do it in two releases: see CONTRIBUTING.md."


def test_a_column_that_must_be_filled_is_refused(db, capsys):
    assert "NOT NULL constraint on columns" in refused("mfa", "0002_authenticator_timestamps", capsys)


def test_a_field_with_a_default_in_the_database_has_one_in_python_too():
    """Otherwise an unsaved row has a DatabaseDefault there, which counts as true."""
    fields = [field for model in apps.get_models() for field in model._meta.concrete_fields]

    assert [field for field in fields if field.has_db_default() and not field.has_default()] == []
