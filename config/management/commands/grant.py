"""Let the application's account work with the tables, and no more: `manage.py grant portal`, after each `migrate`."""

from django.core.management.base import BaseCommand, CommandError
from django.db import connection, transaction

KEPT = {
    "clusters_declaration": "SELECT, INSERT",
    "clusters_historyline": "SELECT, INSERT",
    "ledger_fundline": "SELECT, INSERT",
    "ledger_payment": "SELECT, INSERT, UPDATE",
    "ledger_recharge": "SELECT, INSERT, UPDATE",
    "django_migrations": "SELECT",
}
"""What may be done with tables whose rows aren't the application's to change or delete."""
OWNED = """
    SELECT string_agg(oid::regclass::text, ', ') FILTER (WHERE relkind IN ('r', 'p', 'v', 'm')),
           string_agg(oid::regclass::text, ', ') FILTER (WHERE relkind = 'S')
    FROM pg_class WHERE relnamespace = 'public'::regnamespace AND pg_has_role(relowner, 'USAGE')
"""
"""The owner's tables and sequences. `ALL TABLES` would fail if someone else had left a table in the database."""


class Command(BaseCommand):
    """Run by the owner of the tables. The account then can't TRUNCATE tables or switch off the triggers that keep
    issued money, agreed minutes and history."""

    help = "Grant an account of PostgreSQL what the portal needs to run, and no more."

    def add_arguments(self, parser):
        parser.add_argument("account")

    @transaction.atomic
    def handle(self, *, account, **options):
        with connection.cursor() as cursor:
            cursor.execute("SELECT current_user = %s, current_database()", [account])
            is_owner, database = cursor.fetchone()
            if is_owner:
                raise CommandError("The application’s account must be another than the one that owns the tables.")
            cursor.execute(OWNED)
            tables, sequences = cursor.fetchone()
            account, database = map(connection.ops.quote_name, (account, database))
            statements = [
                f"GRANT CONNECT ON DATABASE {database} TO {account}",
                # A temporary table would hide the real one from the triggers.
                f"REVOKE TEMPORARY ON DATABASE {database} FROM PUBLIC",
                f"GRANT USAGE ON SCHEMA public TO {account}",
                f"REVOKE ALL ON {tables} FROM {account}",
                f"GRANT SELECT, INSERT, UPDATE, DELETE ON {tables} TO {account}",
                f"GRANT USAGE ON SEQUENCE {sequences} TO {account}",
            ]
            for table, kept in KEPT.items():
                statements.append(f"REVOKE ALL ON {table} FROM {account}")
                statements.append(f"GRANT {kept} ON {table} TO {account}")
            for statement in statements:
                cursor.execute(statement)
