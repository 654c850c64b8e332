"""The page of a decision: everything that followed from it, as far as one may see it."""

from operator import attrgetter

import pytest
from django.urls import reverse
from django.utils import timezone

from ledger import actions as ledger
from ledger.models import SharedInvoice
from resources.bookings.actions import book
from resources.models import Booking, Resource
from tests import factories
from tests.pages import submit, text
from tests.resources.helpers import at
from training.models import Course


@pytest.fixture
def decision(cast):
    return factories.decision(cast.cluster, cast.organiser)


@pytest.fixture
def followed(cast, decision):
    """A course, a shared invoice and a booking of Moss Bank that come from it."""
    today = timezone.localdate()
    days, numbers = dict.fromkeys(["decide_on", "free_until"], today), dict.fromkeys(["minimum", "maximum"], 2)
    course = Course(group=cast.cluster, title="Speech in class", provider="Speakers", decision=decision, **days)
    course.places_per_school, course.net_pence, course.commissioned_by = 1, 10_000, cast.organiser
    vars(course).update(numbers)
    course.save()
    invoice = SharedInvoice(group=cast.cluster, title="Therapist", net_pence=2000, split="equal", decision=decision)
    parts = dict.fromkeys([cast.moss_bank, cast.brook_lane], 1)
    hall = Resource.objects.create(owner=cast.brook_lane, kind="room", name="Hall", offered_by=cast.organiser)
    hall.shared_with.add(cast.cluster)
    times = {"starts_at": at(14, 10), "ends_at": at(14, 12)}
    booking = book(
        Booking(resource=hall, school=cast.moss_bank, purpose="Talk", decision=decision, **times), by=cast.sbm
    )
    return course, ledger.draft(invoice, parts=parts, payers={cast.moss_bank: (2000, 0)}, by=cast.organiser), booking


@pytest.mark.parametrize(
    ("who", "seen"),
    [("member", [True, True, True]), ("deputy", [True, False, False]), ("of_cluster.reader", [False, False, False])],
)
def test_everyone_finds_what_they_may_see(cast, sign_in, decision, followed, who, seen):
    page = text(sign_in(attrgetter(who)(cast)).get(decision.get_absolute_url()))

    assert decision.text in page
    assert [f'href="{each.get_absolute_url()}"' in page for each in followed] == seen


@pytest.mark.parametrize("name", ["training:commission", "ledger:draft", "resources:detail"])
def test_what_is_started_there_names_the_decision(cast, sign_in, decision, name):
    hall = Resource.objects.create(owner=cast.brook_lane, kind="room", name="Hall", offered_by=cast.organiser)
    hall.shared_with.add(cast.cluster)
    place = hall.pk if name == "resources:detail" else cast.cluster.slug

    form = text(sign_in(cast.member).get(f"{reverse(name, args=[place])}?decision={decision.pk}"))

    assert f'<option value="{decision.pk}" selected>We share a therapist.' in form


def test_decisions_that_one_may_not_read_are_not_offered(cast, sign_in, decision):
    other = factories.decision(cast.foreign_cluster, cast.outsider, "We share a bus.")
    draft = factories.decision(cast.cluster, cast.organiser, "We share a caretaker.")
    draft.meeting.minutes.delete()

    form = text(sign_in(cast.organiser).get(reverse("ledger:draft", args=[cast.cluster.slug])))

    assert [each.text in form for each in (decision, other, draft)] == [True, False, False]


def test_the_decision_of_another_group_cannot_be_sent_by_its_number(cast, sign_in, decision):
    other = factories.decision(cast.foreign_cluster, cast.outsider, "We share a bus.")

    refused = submit(sign_in(cast.organiser), "ledger:draft", cast.cluster.slug, step="save", decision=other.pk)

    assert "decision" in refused.context["form"].errors
