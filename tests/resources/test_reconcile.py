"""Bookings that overlap are found, should the database ever have let them in."""

from django.core.cache import caches
from django.db import connection

from config.reconcile import reconcile
from resources.bookings import actions
from resources.models import Booking


def test_every_pair_of_bookings_that_overlap_is_named(cast, draft):
    long, first, second, _ = (actions.book(draft(start=hour, end=hour + 1), by=cast.sbm) for hour in (9, 11, 13, 15))
    with connection.cursor() as cursor:
        cursor.execute("SET CONSTRAINTS ALL IMMEDIATE")
        cursor.execute("ALTER TABLE resources_booking DROP CONSTRAINT booking_once_at_a_time")
    Booking.objects.filter(pk=long.pk).update(ends_at=second.ends_at, free_again_at=second.free_again_at)

    differences = reconcile()
    caches["notices"].delete("differences")  # it would outlive this test

    assert {said for said in differences if said.startswith("Bookings")} == {
        f"Bookings {long.pk} and {other.pk} have the same thing at the same time." for other in (first, second)
    }
