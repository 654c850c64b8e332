"""What must never overlap, for `manage.py reconcile`."""

CHECKS = {
    "Bookings {} and {} have the same thing at the same time.": """
        SELECT least(id, next_id), greatest(id, next_id) FROM (
            SELECT id, period, lead(id) OVER by_start next_id, lead(period) OVER by_start next_period
            FROM resources_booking WHERE state IN ('asked', 'booked')
            WINDOW by_start AS (PARTITION BY resource_id ORDER BY lower(period))
        ) booking WHERE period && next_period
    """,
    "Somebody covers at two schools at the same time: requests {} and {}.": """
        SELECT one.id, other.id FROM resources_coverrequest one JOIN resources_coverrequest other
        ON one.person_id = other.person_id AND one.id < other.id
        AND (one.starts_at, one.ends_at) OVERLAPS (other.starts_at, other.ends_at)
        WHERE one.cancelled_at IS NULL AND other.cancelled_at IS NULL
    """,
}
