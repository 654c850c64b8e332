"""The school that was to host a meeting has closed for good."""

from datetime import date

import pytest
from django.urls import reverse
from django.utils import timezone

from clusters.models import Succession
from meetings.tasks import warn_of_closed_hosts
from outbox.models import Email
from tests import factories
from tests.closing import follows


@pytest.fixture
def old(cast):
    """A school that closed in August."""
    return factories.school(status="closed", closes_on=date(2026, 8, 31))


def test_who_runs_a_meeting_hears_once_that_its_host_has_closed(cast, old, emails_to):
    meeting = factories.meeting(cast.cluster, cast.organiser, old)
    factories.meeting(cast.cluster, cast.organiser, old, day="2026-06-11")
    factories.meeting(cast.cluster, cast.organiser, cast.brook_lane, day="2099-02-11")

    for _ in range(2):
        warn_of_closed_hosts()

    (email,) = emails_to(cast.organiser)
    assert f"{old} has closed" in email.text
    assert reverse("move_meeting", args=[meeting.pk]) in email.text
    assert not emails_to(cast.member)


@pytest.mark.parametrize("is_same_site", [True, False])
def test_an_academy_on_the_same_site_can_still_host(cast, old, is_same_site):
    follows(factories.school(postcode=old.postcode if is_same_site else "ZZ99 9ZZ"), old)
    factories.meeting(cast.cluster, cast.organiser, old)

    warn_of_closed_hosts()

    assert Email.objects.exists() != is_same_site


def test_nobody_is_sent_elsewhere_while_the_academy_is_not_imported(cast, old):
    Succession.objects.create(predecessor=old, successor_urn=150000)
    factories.meeting(cast.cluster, cast.organiser, old)

    warn_of_closed_hosts()

    assert not Email.objects.exists()


@pytest.mark.parametrize("is_confirmed", [True, False])
def test_a_host_that_merges_away_is_warned_of_before_the_register_has_it_closed(cast, emails_to, is_confirmed):
    old = factories.school(status="closing", closes_on=date(2026, 12, 31))
    follows(factories.school(postcode="ZZ99 9ZZ"), old)
    old.successions.update(confirmed_at=timezone.now() if is_confirmed else None)
    for day in ("2026-12-31", "2027-01-14"):
        factories.meeting(cast.cluster, cast.organiser, old, day=day)

    warn_of_closed_hosts()

    said = [f"{old} will have closed" in each.text and "14 January" in each.text for each in emails_to(cast.organiser)]
    assert said == ([True] if is_confirmed else [])
