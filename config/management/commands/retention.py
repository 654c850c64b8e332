"""Show what is kept for how long and what is due, and with --apply delete or erase that."""

import logging
from datetime import timedelta

from django.core.management.base import BaseCommand, CommandError
from django.utils import timezone

from home.personal_data.retention import PERIODS

logger = logging.getLogger(__name__)


class Command(BaseCommand):
    help = "Show which personal data have been kept long enough; with --apply, delete or erase them."

    def add_arguments(self, parser):
        parser.add_argument("--apply", action="store_true", help="as the owner of the tables")

    def handle(self, *, apply, **options):
        next_month, failed = timezone.now() + timedelta(days=30), 0
        for period in PERIODS:
            due = period.due()
            if apply:
                forgotten = [_forget(period, row) for row in _one_by_one(due)]
                failed += forgotten.count(False)
                self.stdout.write(f"{period}. Deleted or erased: {sum(forgotten)}")
            else:
                now = due.count()
                later = period.due(next_month).count() - now
                self.stdout.write(f"{period}. Due now: {now}, in the next 30 days: {later}")
        if failed:
            raise CommandError(f"{failed} could not be deleted or erased. The log says why.")


def _one_by_one(due):
    """Each row that is still `due` when its turn comes. A run can take long, and all rows may not fit into memory."""
    for pk in due.order_by("pk").values_list("pk", flat=True):
        yield from due.filter(pk=pk)


def _forget(period, row):
    """Whether `row` could be forgotten. One that fails must not stop the others."""
    try:
        period.forget(row)
    except Exception:  # whatever is wrong with one row must not keep the others from being forgotten
        logger.exception("%s %s was not forgotten", row._meta.label, row.pk)
        return False
    return True
