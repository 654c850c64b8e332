"""A school that becomes an academy, and a day on which nobody is left at it."""

from datetime import UTC, datetime, timedelta

from django.utils import timezone

from clusters.models import School, Succession
from clusters.successions import actions as successions
from tests import factories

LATER = datetime(2027, 4, 13, 9, tzinfo=UTC)
"""More than 120 days after the present of the tests."""
IN_MAY = {"starts_at": datetime(2027, 5, 13, 9, tzinfo=UTC), "ends_at": datetime(2027, 5, 13, 11, tzinfo=UTC)}


def converts(school, *, by):
    """`school` closes today, and the officer `by` confirms its academy, to which everyone moves. Returns that."""
    today = timezone.localdate()
    School.objects.filter(pk=school.pk).update(status=School.Status.CLOSED, closes_on=today)
    academy = factories.school(school.name.replace("Primary School", "Academy"), opened_on=today + timedelta(days=1))
    Succession.objects.create(predecessor=school, successor=academy, successor_urn=academy.urn)
    link = Succession.objects.get(successor=academy)
    successions.confirm(link, people=list(successions.plan(link, by=by).people), by=by)
    academy.posts.update(accepted_at=timezone.now())
    return academy


def follows(successor, old):
    """The register says that `successor` follows `old`. Nobody has decided about it."""
    return Succession.objects.create(predecessor=old, successor=successor, successor_urn=successor.urn)
