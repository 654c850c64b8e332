"""A fixed present, a third school, a minibus that is shared, and a booking of it."""

import pytest

from resources import actions
from resources.bookings import actions as bookings
from resources.models import Booking, CoverRequest, Resource
from tests import factories
from tests.present import now
from tests.resources.helpers import at, certify

__all__ = ["now"]


@pytest.fixture
def third(cast):
    """The head teacher of Ferndale, which is in the cluster from the start."""
    return cast.third


@pytest.fixture
def share(cast):
    """Let Brook Lane share something with the cluster: a minibus at £12 an hour, half an hour between bookings."""

    def shared(*, groups=None, gates=None, **fields):
        minibus = {"owner": cast.brook_lane, "kind": "vehicle", "name": "Minibus", "place": "School yard"}
        minibus |= {"gap_minutes": 30}
        resource = Resource(**minibus | {"rate_pence": 1200, "rate_unit": "hour"} | fields)
        return actions.offer(resource, groups=groups or [cast.cluster], gates=gates, by=cast.lender)

    return shared


@pytest.fixture
def minibus(share):
    return share()


@pytest.fixture
def draft(cast, minibus):
    """Make a booking that isn't saved yet: Moss Bank has the minibus on Thursday 14 January 2027, 10am to midday."""

    def drafted(day=14, start=10, end=12, **fields):
        usual = {"resource": minibus, "school": cast.moss_bank, "purpose": "Swimming"}
        return Booking(**usual | {"starts_at": at(day, start), "ends_at": at(day, end)} | fields)

    return drafted


@pytest.fixture
def booking(cast, draft):
    """That booking, asked for by Moss Bank's business manager."""
    return bookings.book(draft(), by=cast.sbm)


@pytest.fixture
def site_manager(cast):
    """Brook Lane's site manager, who is certified until July 2027."""
    person = factories.person("site@brooklane.example", "Site manager, Brook Lane")
    factories.post(person, cast.brook_lane, "site_manager")
    certify(person, renew_by="2027-07-01")
    return person


@pytest.fixture
def need(cast):
    """Make a request for cover that isn't saved yet: Moss Bank needs a certified caretaker on Thursday 14 January 2027,
    8am to 11:30am, at £15.01 an hour plus 20% VAT."""

    def needed(day=14, start=8, end=11.5, rate=1501, vat=20, **fields):
        usual = {"group": cast.cluster, "school": cast.moss_bank, "work": "caretaker", "location": "Main entrance"}
        usual |= {"qualification": "IOSH Managing Safely", "note": "Open up"}
        cover = CoverRequest(**usual | {"starts_at": at(day, start), "ends_at": at(day, end)} | fields)
        cover.set_rate(rate, vat)
        return cover

    return needed
