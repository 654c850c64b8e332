"""The same for costs that begin elsewhere: a fee, a course, something lent, a contract."""

import re
from datetime import timedelta

import pytest
import time_machine
from django.urls import reverse
from django.utils import timezone

from ledger.models import SharedInvoice
from partnerships import years
from partnerships.models import FeeScheme
from resources import tasks
from resources.models import Booking, Contract, ContractMember, Resource
from tests import factories
from tests.pages import day_in, words
from tests.trust.costs import Costs
from training.models import Course, Place, Session


def opened(browser, address):
    """What the form at `address` remembers of the row that it changes."""
    return re.search(r'name="opened" value="([^"]+)"', browser.get(address).content.decode())[1]


@pytest.fixture
def organiser(here, sign_in):
    return sign_in(here.organiser)


@pytest.fixture
def victim(here, sign_in):
    """A head teacher of the same groups."""
    return Costs(sign_in(here.heads[1]))


def test_a_fee_that_the_board_agreed_is_not_owed_by_a_school_that_did_not(here, organiser, victim):
    FeeScheme.objects.create(group=here.partnership, school_pence=900_000)
    typed = {"year": years.year_of(), "seen_pence": 2_700_000, "step": "save"}

    organiser.post(reverse("partnerships:collect_fee", args=[here.partnership.slug]), typed)
    Costs(organiser).post(SharedInvoice.objects.get())

    assert victim.owes() is None


def test_a_fee_leaves_out_organisations_because_nobody_there_can_agree(here, organiser):
    FeeScheme.objects.create(group=here.partnership, school_pence=100, partner_pence=900_000)
    college = factories.partner("East College")
    here.partnership.memberships.create(school=college, starts_on="2024-09-01")
    typed = {"year": years.year_of()}
    raise_fee = reverse("partnerships:collect_fee", args=[here.partnership.slug])

    checked = words(organiser.post(raise_fee, typed))
    organiser.post(raise_fee, typed | {"seen_pence": 300, "step": "save"})

    assert "Invoice it for £9,000.00 yourself" in checked
    assert "East College" in checked
    assert not SharedInvoice.objects.get().shares.filter(school=college).exists()


def test_a_course_is_not_charged_to_a_school_that_did_not_agree_its_cost(here, organiser, victim):
    course = a_course(here)
    typed = {"net_pence": "90000", "vat_pence": "0", "split": "places", "payer": here.school.pk}
    typed |= {"invoiced_on_day": "14", "invoiced_on_month": "1", "invoiced_on_year": "2027", "step": "save"}

    organiser.post(reverse("training:share_cost", args=[course.pk]), typed)
    Costs(organiser).post(SharedInvoice.objects.get())

    assert victim.owes() is None


def test_the_owner_of_a_hall_does_not_make_others_pay_for_hours_that_they_did_not_agree(here, organiser, victim):
    booking = a_booking(here)

    for _ in range(2):
        organiser.post(reverse("resources:used", args=[booking.pk]), {"quantity": "900", "step": "save"})
    with time_machine.travel(timezone.now() + timedelta(days=62)):
        tasks.charge_for_the_month()

    assert Booking.objects.get().used_quantity == 900
    assert victim.owes() is None


def test_nobody_puts_another_school_into_a_contract(here, organiser):
    """Whoever leaves a contract early still owes its price until the end."""
    typed = {"title": "Software", "supplier": "Larchwood", "alone_pence": "9000", "together_pence": "9000"}
    typed |= {f"starts_on_{box}": number for box, number in (("day", 1), ("month", 9), ("year", 2026))}
    typed |= {f"last_day_{box}": number for box, number in (("day", 31), ("month", 8), ("year", 2036))}
    typed |= {"signed_by": "The organiser", "schools": [school.pk for school in here.schools], "step": "save"}

    organiser.post(reverse("resources:record_contract", args=[here.cluster.slug]), typed)

    assert Contract.objects.exists()
    assert not ContractMember.objects.filter(school__in=here.schools[1:]).exists()


def test_nobody_prolongs_a_contract_that_others_are_in(here, organiser, sign_in):
    contract = Contract.objects.create(group=here.cluster, recorded_by=here.organiser, **A_YEAR, **TERMS)
    member = ContractMember.objects.create(contract=contract, school=here.schools[1], **PRICES, **FROM)
    change, leave = (
        reverse(f"resources:{name}_contract", args=[row.pk]) for name, row in (("change", contract), ("leave", member))
    )
    typed = TERMS | {"alone_pence": "365", "together_pence": "365", "opened": opened(organiser, change)}
    typed |= {f"starts_on_{box}": number for box, number in (("day", 1), ("month", 9), ("year", 2026))}
    typed |= {f"last_day_{box}": number for box, number in (("day", 31), ("month", 8), ("year", 2041))}
    today = timezone.localdate()
    leaving = day_in("last_day", today) | {"step": "check"}
    browser = sign_in(here.heads[1])
    before = words(browser.post(leave, leaving))

    organiser.post(change, typed)

    owed = re.compile(r"Still owed for days not yet invoiced (£[\d,.]+)")
    assert owed.search(words(browser.post(leave, leaving)))[1] == owed.search(before)[1]


PRICES = {"alone_pence": 36_500, "together_pence": 36_500}
FROM = {"starts_on": "2026-09-01"}
A_YEAR = {**PRICES, **FROM, "ends_on": "2040-09-01"}
TERMS = {"title": "Software", "supplier": "Larchwood", "signed_by": "The organiser"}


def a_course(here):
    """One on which the second school has a place."""
    day, now = timezone.localdate() + timedelta(days=30), timezone.now()
    course = Course.objects.create(
        group=here.cluster,
        title="Ladders",
        provider="Safety Trainers",
        places_per_school=2,
        minimum=1,
        maximum=20,
        decide_on=day,
        free_until=day,
        net_pence=100,
        commissioned_by=here.organiser,
        opened_at=now,
    )
    starts_at = now + timedelta(days=60)
    session = Session.objects.create(
        course=course, starts_at=starts_at, ends_at=starts_at + timedelta(hours=6), room="Hall", capacity=20
    )
    held = {"asked_by": here.heads[1], "asked_at": now, "reserved_at": now}
    Place.objects.create(course=course, school=here.schools[1], session=session, **held)
    return course


def a_booking(here):
    """The hall of the organiser's school, which the second school had yesterday for an hour."""
    hall = Resource.objects.create(owner=here.school, kind="room", name="Hall", offered_by=here.organiser)
    hall.shared_with.add(here.cluster)
    starts_at = timezone.now() - timedelta(days=1)
    ends_at = starts_at + timedelta(hours=1)
    times = {"starts_at": starts_at, "ends_at": ends_at, "free_again_at": ends_at}
    terms = {"state": "booked", "rate_pence": 1_000, "rate_unit": "hour"}
    booked = {"school": here.schools[1], "group": here.cluster, "booked_by": here.heads[1], "purpose": "Choir"}
    return Booking.objects.create(resource=hall, **booked, **times, **terms)
