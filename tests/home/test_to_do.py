"""What waits for a person in all apps comes in one list."""

from datetime import timedelta

import pytest
from django.utils import timezone

from clusters.models import GroupRequest
from home.person import to_do_of
from ledger import actions as costs
from ledger.models import SharedInvoice
from partnerships import years
from partnerships.models import FeeScheme
from resources.models import CoverRequest
from tests import factories
from training import actions as courses
from training.models import Course

pytestmark = pytest.mark.django_db


def ask_to_agree(cast):
    """A cost of the cluster that its two schools are asked to agree."""
    usual = {
        "title": "Paper",
        "split": SharedInvoice.Split.EQUAL,
        "weights_source": "one share each",
        "net_pence": 2000,
    }
    parts, payers = dict.fromkeys([cast.moss_bank, cast.brook_lane], 1), {cast.brook_lane: (2000, 0)}
    invoice = costs.draft(
        SharedInvoice(group=cast.cluster, vat_pence=0, **usual), parts=parts, payers=payers, by=cast.organiser
    )
    costs.ask(invoice, by=cast.organiser)


def commission(cast):
    """A course of the cluster whose decision date is near."""
    today = timezone.localdate()
    course = Course(
        group=cast.cluster,
        title="IOSH Managing Safely",
        provider="Safety Trainers",
        places_per_school=2,
        minimum=2,
        maximum=3,
        decide_on=today + timedelta(days=2),
        free_until=today + timedelta(days=1),
        net_pence=1000,
        vat_pence=0,
        commissioned_by=cast.organiser,
    )
    courses.open_for_places(courses.commission(course, by=cast.organiser), by=cast.organiser)


def ask_for_cover(cast, school):
    """A request of the school for a teacher tomorrow."""
    starts_at = timezone.now() + timedelta(days=1)
    CoverRequest.objects.create(
        group=cast.cluster,
        school=school,
        work="teacher",
        starts_at=starts_at,
        ends_at=starts_at + timedelta(hours=3),
        location="The office",
        asked_by=cast.organiser,
    )


@pytest.fixture
def something_of_each_app(cast):
    ask_to_agree(cast)
    commission(cast)
    ask_for_cover(cast, cast.moss_bank)
    FeeScheme.objects.create(group=cast.partnership, school_pence=100)
    GroupRequest.objects.create(cluster=cast.cluster, name="A parent", email="p@home.example", role="Parent", why="We")


def words(user):
    return [(thing.text, thing.detail) for thing in to_do_of(user)]


def test_nothing_waits_for_someone_new(cast):
    assert to_do_of(cast.site_manager) == []


@pytest.mark.usefixtures("something_of_each_app")
def test_what_waits_in_all_apps_stands_together_what_is_due_first_on_top(cast):
    agree = "Agree to spend £10.00?"

    assert words(cast.organiser) == [
        ("Can you cover at Moss Bank?", "Teacher"),
        ("IOSH Managing Safely: is it going ahead?", "North cluster"),
    ]
    assert words(cast.member) == words(cast.sbm) == [(agree, "Moss Bank’s share of Paper")]
    assert [detail for _, detail in words(cast.lead)] == ["Learning partnership"]
    assert words(cast.officer)[0] == ("A governor group for North cluster?", "Asked for by A parent")
    assert [detail for _, detail in words(cast.governor)] == [
        "Businesses, charities or family that the school deals with"
    ]
    assert words(cast.outsider) == []


@pytest.mark.usefixtures("something_of_each_app")
def test_a_superuser_is_shown_what_waits_for_anyone():
    root = factories.person("root@portal.example", is_superuser=True)

    assert [text for text, _ in words(root)] == [
        "Agree to spend £10.00?",
        "A governor group for North cluster?",
        f"Collect the {years.label(years.year_of())} fee",
    ]
