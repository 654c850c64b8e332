"""What a school gave and got, for its own leaders."""

from datetime import UTC, datetime
from decimal import Decimal

import pytest
import time_machine
from django.urls import reverse

from resources.models import Booking, CoverRequest, Resource
from tests.pages import queries, text


@pytest.fixture(autouse=True)
def now():
    with time_machine.travel("2027-02-01T09:00Z", tick=False):
        yield


def at(hour, day=14):
    return datetime(2027, 1, day, hour, tzinfo=UTC)


@pytest.fixture
def shared(cast):
    """Moss Bank drove Brook Lane's minibus for 42 miles at 50p, and covered there for 3 hours at £10."""
    agreed = {"stated_by": cast.sbm, "stated_for": cast.moss_bank, "agreed_by": cast.lender, "agreed_at": at(18)}
    minibus = Resource.objects.create(owner=cast.brook_lane, kind="vehicle", name="Minibus", offered_by=cast.lender)

    def drive(day=14):
        return Booking.objects.create(
            resource=minibus,
            school=cast.moss_bank,
            group=cast.cluster,
            purpose="Museum",
            booked_by=cast.sbm,
            starts_at=at(9, day),
            ends_at=at(12, day),
            free_again_at=at(12, day),
            rate_pence=50,
            rate_unit="mile",
            used_quantity=Decimal(42),
            **agreed,
        )

    CoverRequest.objects.create(
        group=cast.cluster,
        school=cast.brook_lane,
        lender=cast.moss_bank,
        work="teacher",
        location="Main entrance",
        starts_at=at(9),
        ends_at=at(12),
        asked_by=cast.lender,
        person_name="Ann",
        accepted_by=cast.sbm,
        accepted_at=at(8),
        rate_pence=1000,
        rate_unit="hour",
        used_quantity=Decimal(3),
        **agreed,
    )
    drive()
    return drive


def test_leaders_read_what_their_school_gave_and_got(cast, shared, sign_in):
    page = sign_in(cast.sbm).get(reverse("give_and_take", args=[cast.moss_bank.pk]))

    assert page.context["rows"] == [
        ("Cover, in hours", 3, 0),
        ("Trips in vehicles", 0, 1),
        ("Miles in vehicles", 0, 42),
    ]
    assert page.context["charged"] == (3000, 2100)
    assert "Nothing yet" in text(
        sign_in(cast.sbm).get(reverse("give_and_take", args=[cast.moss_bank.pk]) + "?year=2025")
    )


def test_the_page_of_a_group_fetches_it_in_short_for_the_leaders_of_that_school(cast, shared, sign_in):
    url, cluster = reverse("give_and_take", args=[cast.moss_bank.pk]), cast.cluster.get_absolute_url()

    short = text(sign_in(cast.sbm).get(url, headers={"HX-Request": "true"}))

    assert f'hx-get="{url}"' in text(sign_in(cast.sbm).get(cluster))
    assert 'id="gave-and-got"' in short
    assert '<th scope="row">Cover, in hours</th><td class="num">3</td><td class="num">0</td>' in short
    assert not any(url in text(sign_in(other).get(cluster)) for other in (cast.lender, cast.officer))


@pytest.mark.parametrize("count", [1, 5])
def test_it_takes_few_queries(cast, shared, sign_in, count):
    for day in range(15, 14 + count):
        shared(day)

    assert queries(sign_in(cast.sbm), reverse("give_and_take", args=[cast.moss_bank.pk])) == 7


def test_each_use_is_rounded_as_it_is_charged(cast, shared, sign_in):
    cover = CoverRequest.objects.get()
    cover.pk, cover.person_name = None, "Bob"
    cover.save()
    CoverRequest.objects.update(rate_pence=15_01, used_quantity=Decimal("3.5"))

    page = sign_in(cast.sbm).get(reverse("give_and_take", args=[cast.moss_bank.pk]))

    assert page.context["charged"][0] == 2 * 52_54
