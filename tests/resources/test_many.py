"""Finding what is free, and what clashes, among very many bookings."""

import re
import time
from contextlib import suppress
from datetime import date

import pytest
from django.core.exceptions import ValidationError
from django.db import connection
from django.db.models import F
from django.test.utils import CaptureQueriesContext

from clusters.models import School
from clusters.permissions.table import Permission
from resources.bookings import actions as bookings
from resources.bookings.times import Part, free_in
from resources.models import Booking, Resource
from tests import factories

THINGS, OWNERS, BOOKINGS_EACH = 2000, 40, 100
NEAREST = """
    SELECT thing.id FROM resources_resource thing JOIN clusters_school owner ON owner.id = thing.owner_id
    WHERE thing.withdrawn_at IS NULL AND NOT EXISTS (
        SELECT FROM resources_booking booking WHERE booking.resource_id = thing.id
        AND booking.state IN ('asked', 'booked') AND booking.period @> tstzrange(%s, %s))
    ORDER BY (owner.easting - 400000) ^ 2 + (owner.northing - 400000) ^ 2, thing.name LIMIT 21
"""


@pytest.fixture
def many(cast, draft, minibus):
    """Things of 40 schools; each is booked from 8am to 1pm on every second day."""
    owners = [factories.school() for _ in range(OWNERS)]
    School.objects.update(easting=400_000 + 100 * F("id"), northing=400_000)
    same = {"kind": "room", "offered_by": cast.lender}
    things = Resource.objects.bulk_create(
        Resource(name=f"Hall {number}", owner=owners[number % OWNERS], **same) for number in range(THINGS)
    )
    Resource.shared_with.through.objects.bulk_create(
        Resource.shared_with.through(resource=thing, group=cast.cluster) for thing in things
    )
    booking = bookings.book(draft(start=8, end=13), by=cast.sbm)
    days = "interval '1 day' * (2 * day + thing.id % 2)"
    new = {"uid": "gen_random_uuid()", "resource_id": "thing.id", "starts_at": f"starts_at + {days}"}
    new |= {"ends_at": f"ends_at + {days}", "free_again_at": f"ends_at + {days}"}
    columns = [field.column for field in Booking._meta.concrete_fields if field.column not in ("id", "period")]
    values = [new.get(column, f"booking.{column}") for column in columns]
    with connection.cursor() as cursor:
        cursor.execute(
            f"INSERT INTO resources_booking ({', '.join(columns)}) SELECT {', '.join(values)}"
            f" FROM resources_booking booking, resources_resource thing, generate_series(0, {BOOKINGS_EACH - 1}) day"
            f" WHERE booking.id = {booking.pk} AND thing.kind = 'room'"
        )
        cursor.execute("ANALYZE")


def fastest(job):
    """The seconds that `job` takes at best, which a busy machine changes least."""
    taken = []
    for _ in range(15):
        begun = time.perf_counter()
        job()
        taken.append(time.perf_counter() - begun)
    return min(taken)


@pytest.mark.trial
@pytest.mark.alone
def test_finding_what_is_free_takes_at_most_three_times_as_long_as_one_query(cast, many):
    day, part = date(2027, 2, 4), Part.MORNING
    whole = part.on(day)

    def ask():
        with connection.cursor() as cursor:
            cursor.execute(NEAREST, [whole.starts_at, whole.ends_at])
            return cursor.fetchall()

    def find():
        found = Resource.objects.where(cast.sbm, may=Permission.RESOURCE_VIEW).shared(kind="room")
        found = found.open_on(day, *part.hours).nearest_to(cast.moss_bank)
        return free_in(found.prefetch_related("gates")[:21], part, day, closed={})

    assert len(find()) == 21
    query, portal = fastest(ask), fastest(find)
    print(f"{1000 * query:.1f} ms for one query, {1000 * portal:.1f} ms in the portal")
    assert portal <= 3 * query


def test_a_clash_is_looked_up_with_a_number_of_the_type_that_its_index_has(cast, booking, need, site_manager):
    """Otherwise the plan depends on PostgreSQL's statistics, and may read every row at that time."""
    lent = {"lender": cast.brook_lane}
    rows = [booking, need(**lent, person=site_manager), need(**lent, person_name="Site manager")]

    with CaptureQueriesContext(connection) as queries:
        for row in rows:
            with suppress(ValidationError):  # the cover has no other facts of an acceptance
                row.validate_constraints()

    clashes = [query["sql"] for query in queries if "&&" in query["sql"]]
    assert [bool(re.search(r" = \(\d+\)::bigint", sql)) for sql in clashes] == [True, True, True]
