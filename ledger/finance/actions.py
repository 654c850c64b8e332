"""Keep what a school's finance system needs."""

from django.db import transaction

from clusters import history
from clusters.models import School
from common import constraints, editing
from ledger.finance.models import FinanceSettings, OwnCode
from ledger.recharges import emails


@transaction.atomic
def save_settings(settings, codes, *, seen, by):
    """Save the FinanceSettings of a school, and its own `codes` in place of the former ones. Those who
    pay it are told of new bank details. Raises editing.Overtaken if the settings were changed after version `seen`."""
    School.objects.select_for_update(no_key=True).get(pk=settings.school_id)
    before = FinanceSettings.of_school(settings.school)
    editing.claim_or_add(settings, stored=before, seen=seen)
    constraints.save(settings)
    OwnCode.objects.filter(school=settings.school).delete()
    OwnCode.objects.bulk_create(codes)
    history.record("changed the finance settings", by=by, school=settings.school)
    if settings.pay_to.splitlines() != before.pay_to.splitlines():
        history.record(f"changed how others pay the school to “{settings.pay_to}”", by=by, school=settings.school)
        emails.school_pay_to_changed(settings, before.pay_to, by=by)
