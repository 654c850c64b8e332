"""What must never overlap, for `manage.py reconcile`."""

CHECKS = {
    "Bookings {} and {} have the same thing at the same time.": """
        WITH live AS NOT MATERIALIZED (SELECT * FROM resources_booking WHERE state IN ('asked', 'booked')),
        -- Whatever overlaps any later booking overlaps the next one, and that is quicker to find.
        overlapping AS MATERIALIZED (
            SELECT * FROM (
                SELECT id, resource_id, period,
                    lead(period) OVER (PARTITION BY resource_id ORDER BY lower(period), id) next_period
                FROM live
            ) booking WHERE period && next_period
        )
        SELECT DISTINCT least(one.id, other.id), greatest(one.id, other.id) FROM overlapping one JOIN live other
        ON one.resource_id = other.resource_id AND one.period && other.period AND one.id <> other.id
    """,
    "Someone covers at two schools at the same time: requests {} and {}.": """
        SELECT one.id, other.id FROM resources_coverrequest one JOIN resources_coverrequest other
        ON one.person_id = other.person_id AND one.id < other.id
        AND (one.starts_at, one.ends_at) OVERLAPS (other.starts_at, other.ends_at)
        WHERE one.cancelled_at IS NULL AND other.cancelled_at IS NULL
    """,
}
