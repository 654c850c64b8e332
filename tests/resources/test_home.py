"""What waits for a person."""

from django.urls import reverse

from common.todo import ToDo
from resources import home
from resources.bookings import actions as bookings
from resources.cover import actions as cover
from resources.uses import actions as uses
from tests.resources.helpers import at, certify


def waiting(user):
    return home.waiting_for(type(user).objects.get(pk=user.pk))


def test_a_booking_waits_for_the_owners_leaders(cast, booking, now):
    decide, used = (reverse(f"resources:{name}", args=[booking.pk]) for name in ("decide", "used"))
    asked = ToDo(
        "Minibus: can Moss Bank have it?", "Swimming", "Reply", decide, booking.starts_at, about=cast.moss_bank
    )

    assert waiting(cast.lender) == waiting(cast.organiser) == [asked]
    for person in (cast.sbm, cast.member, cast.governor, cast.officer, cast.outsider):
        assert waiting(person) == []

    bookings.approve(booking, by=cast.lender)
    assert waiting(cast.lender) == []
    now.move_to(booking.ends_at)
    day = "Thursday 14 January"
    assert waiting(cast.lender) == [
        ToDo("Minibus for Moss Bank: how much was it?", day, "Enter", used, about=cast.moss_bank)
    ]
    assert waiting(cast.sbm) == []
    uses.state(booking, quantity=2, by=cast.lender)
    assert waiting(cast.lender) == []
    assert waiting(cast.sbm) == [
        ToDo("Minibus for Moss Bank: was it 2 hours?", day, "Confirm", used, about=cast.brook_lane)
    ]
    uses.state(booking, quantity=2, by=cast.sbm)
    assert waiting(cast.sbm) == waiting(cast.lender) == []


def test_what_was_free_or_the_owners_own_needs_no_confirmation(cast, share, draft, now):
    hall = share(name="Hall", rate_pence=None, rate_unit="", needs_approval=False)
    bookings.book(draft(resource=hall), by=cast.sbm)
    bookings.book(draft(school=cast.brook_lane), by=cast.lender)
    now.move_to(at(14, 12))

    assert waiting(cast.lender) == []


def test_a_request_for_cover_waits_for_schools_that_could_send_someone(cast, need, third, site_manager, now):
    request = cover.ask(need(), by=cast.sbm)
    url = reverse("resources:offer_cover", args=[request.pk])

    assert [thing.url for thing in waiting(cast.lender)] == [url]
    for person in (cast.sbm, third, cast.governor, cast.officer, cast.outsider, site_manager):
        assert waiting(person) == []
    certify(name="Caretaker of Ferndale", school=cast.ferndale)
    assert [thing.url for thing in waiting(third)] == [url]

    cover.accept(request, school=cast.brook_lane, person=site_manager, by=cast.lender)
    now.move_to(request.ends_at)
    assert waiting(third) == waiting(cast.lender) == []
    assert [thing.url for thing in waiting(cast.sbm)] == [reverse("resources:confirm_cover", args=[request.pk])]
