"""Record qualifications that people got elsewhere."""

from django.db import transaction

from clusters import history
from clusters.models import Qualification
from common import constraints, dates


@transaction.atomic
def record(qualification, *, school, by):
    """Save what someone at `school` was certified for elsewhere, new or corrected; return it.

    Raises ValidationError for a renewal day before the award, and without a person.
    """
    with constraints.checked(Qualification):
        qualification.save()
    until = f", to renew by {dates.day(qualification.renew_by)}" if qualification.renew_by else ""
    text = f"recorded that {qualification.holder} is certified for “{qualification}”{until}"
    history.record(text, by=by, school=school, about=qualification)
    return qualification
