"""Whether the data add up: what the database keeps by constraints and triggers is counted again, independently of them.

An app's own checks are in its `reconcile.py`: {a sentence: the SQL that finds what fills its gaps}. A row that is found
is a difference.
"""

import logging
from datetime import timedelta
from functools import partial

from django.core.files.storage import default_storage
from django.db import connection, transaction
from django.utils import timezone

import ledger.reconcile
import resources.reconcile
import training.reconcile
from config import notices
from config.copies import damaged_files, named_files, stored_files

logger = logging.getLogger(__name__)

GUARDS = {
    "The trigger {} of {} is switched off.": """
        SELECT tgname, tgrelid::regclass FROM pg_trigger WHERE tgenabled <> 'O'
    """,
    "The constraint {} of {} doesn’t hold for all rows.": """
        SELECT conname, conrelid::regclass FROM pg_constraint WHERE NOT convalidated
    """,
}
CHECKS = {**GUARDS, **ledger.reconcile.CHECKS, **resources.reconcile.CHECKS, **training.reconcile.CHECKS}
UPLOADED_BY_NOW = timedelta(hours=1)
"""A file is there a moment before the row that names it."""


def reconcile():
    """Every difference, as a list of sentences."""
    differences = [*run_step(step) for step in STEPS]
    notices.reconciled(len(differences))
    return differences


def run_step(step):
    """Run one of STEPS, log each difference as an error, and return them."""
    differences = list(step())
    for difference in differences:
        logger.error("Reconcile: %s", difference)
    return differences


def in_the_database(sentence, sql):
    """`sentence` for each row that `sql` finds, however long that takes."""
    # Behind pgbouncer, workers have the same time limit as pages. The transaction lifts it for this query alone.
    with transaction.atomic(), connection.cursor() as cursor:
        cursor.execute("SET LOCAL statement_timeout = 0")
        cursor.execute(sql)
        return [sentence.format(*row) for row in cursor.fetchall()]


def _between_files_and_rows():
    stored = set(stored_files())
    named = named_files()
    # Each difference is looked at again: the file may have been uploaded or deleted between the two lists.
    yield from (f"The file {name} is missing." for name in sorted(named - stored) if not default_storage.exists(name))
    yield from (f"The file {name} is damaged: it has {now} bytes, not {was}." for name, now, was in damaged_files())
    for name in sorted(stored - named):
        if default_storage.exists(name) and default_storage.get_modified_time(name) < timezone.now() - UPLOADED_BY_NOW:
            yield f"Nothing names the file {name}: it can be deleted."


STEPS = [*(partial(in_the_database, sentence, sql) for sentence, sql in CHECKS.items()), _between_files_and_rows]
"""Functions that each return the differences of one kind."""
