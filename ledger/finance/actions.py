"""Keep what a school's finance system needs."""

from django.db import transaction

from clusters import history
from common import constraints
from ledger.finance.models import OwnCode


@transaction.atomic
def save_settings(settings, codes, *, by):
    """Save the FinanceSettings of a school, and its own `codes` in place of the former ones."""
    constraints.save(settings)
    OwnCode.objects.filter(school=settings.school).delete()
    OwnCode.objects.bulk_create(codes)
    history.record("changed the finance settings", by=by, school=settings.school)
