"""The calendar of a resource, to which people subscribe."""

import re

import pytest

from clusters.models import Post
from resources.bookings.actions import book
from tests.pages import send, text
from tests.resources.helpers import page


@pytest.fixture
def feed(cast, booking, third, sign_in):
    """What the calendar program of Ferndale's head teacher gets, at the address that the page showed once."""
    shown = text(send(sign_in(third), page("calendar", booking.resource)))
    address = re.search(r'<code id="address">https?://[^/]+(?P<path>[^<]+)</code>', shown)["path"]
    return lambda client: client.get(address)


def test_it_names_the_school_but_not_the_person_or_what_for(cast, booking, feed, client):
    file = feed(client).content.decode()

    assert "SUMMARY:Minibus: Moss Bank Primary School" in file
    assert "DTSTART:20270114T100000Z" in file
    for private in ("Swimming", cast.sbm.name, cast.sbm.email):
        assert private not in file


def test_its_entry_is_not_mistaken_for_the_one_in_the_email(booking, feed, client):
    assert f"UID:{booking.uid}" not in feed(client).content.decode().splitlines()


def test_it_ends_with_the_role_or_when_its_owner_closes_their_addresses(third, feed, client, sign_in):
    Post.objects.filter(user=third).update(ends_on="2026-11-23")
    assert feed(client).status_code == 404
    Post.objects.filter(user=third).update(ends_on=None)
    assert feed(client).status_code == 200

    send(sign_in(third), "/meetings/calendar/", step="close")

    assert feed(client).status_code == 404


def test_its_address_opens_no_other_calendar(feed, client):
    address = feed(client).request["PATH_INFO"]

    assert client.get(address.replace("/resources", "")).status_code == 404


def test_it_holds_no_bookings_of_other_resources(cast, share, draft, feed, client):
    book(draft(resource=share(name="Board room", kind="room", groups=[cast.governors])), by=cast.sbm)

    assert "Board room" not in feed(client).text
