"""What someone may open and still needs has a link on a page that they use."""

import pytest
from django.urls import reverse
from django.utils import timezone

from resources.bookings import actions as bookings
from resources.models import Booking, Contract, SharedPerson
from tests import factories
from tests.funding.conftest import give_money
from tests.leaving import school_leaves
from tests.matrix import resources
from tests.pages import queries, text


def links_to(client, page, row):
    return f'href="{row.get_absolute_url()}"' in text(client.get(page))


def test_a_school_that_has_left_finds_its_shared_staff_contracts_and_requests_for_money(cast, sign_in):
    resources.stage(cast)
    shared, contract, request = SharedPerson.objects.get(), Contract.objects.get(), give_money(cast).request()
    shared.schools.update(agreed_at=timezone.now(), agreed_by=cast.member)

    school_leaves(cast.moss_bank, cast.cluster, by=cast.member)

    for user, finds in ((cast.member, True), (cast.officer, False)):
        found = [links_to(sign_in(user), cast.moss_bank.get_absolute_url(), row) for row in (shared, contract, request)]
        assert found == [finds, finds, finds]


@pytest.mark.parametrize("number", [1, 5])
def test_an_officer_finds_the_past_meetings_and_the_polls_of_a_cluster(cast, sign_in, number):
    rows = [factories.meeting(cast.cluster, cast.organiser, cast.brook_lane, f"2026-10-1{n}") for n in range(number)]
    rows += [factories.poll(cast.cluster, cast.organiser, "2099-01-14", "2099-01-21") for _ in range(number)]
    client, page = sign_in(cast.officer), reverse("meetings:of_group", args=[cast.cluster.slug])

    assert f'href="{page}"' in text(client.get(cast.cluster.get_absolute_url()))
    assert all(links_to(client, page, row) for row in rows)
    assert queries(client, page) == 6


def test_an_officer_finds_the_councils_notices(cast, sign_in):
    assert f'href="{reverse("partnerships:notices")}"' in text(sign_in(cast.officer).get(reverse("home")))


def test_a_rejected_booking_is_among_the_past_ones(cast, sign_in):
    resources.stage(cast)
    booking, client, page = Booking.objects.get(), sign_in(cast.sbm), reverse("resources:bookings")
    assert not links_to(client, f"{page}?when=past", booking)

    bookings.reject(booking, reason="Exams", by=cast.lender)

    assert [links_to(client, url, booking) for url in (page, f"{page}?when=past")] == [False, True]


def test_a_governor_finds_a_document_that_everyone_can_read(cast, sign_in):
    document = factories.document(cast.cluster, cast.organiser, reach="public")

    assert links_to(sign_in(cast.governor), reverse("documents:for_governors"), document)
