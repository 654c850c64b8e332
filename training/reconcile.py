"""How many places there may be, for `manage.py reconcile`."""

CHECKS = {
    "Course {} has {} places, and {} are taken.": """
        SELECT course.id, maximum, count(*) FROM training_course course JOIN training_place ON course_id = course.id
        WHERE reserved_at IS NOT NULL AND training_place.cancelled_at IS NULL
        GROUP BY course.id HAVING count(*) > maximum
    """,
    "School {} may have {} places on course {}, and has {}.": """
        SELECT school_id, places_per_school, course.id, count(*)
        FROM training_course course JOIN training_place ON course_id = course.id
        WHERE training_place.cancelled_at IS NULL AND confirmed_at IS NULL
        GROUP BY course.id, school_id HAVING count(*) > places_per_school
    """,
    "Session {} has {} places, and {} people are in it.": """
        SELECT session.id, capacity, count(*) FROM training_session session
        JOIN training_place ON session_id = session.id GROUP BY session.id HAVING count(*) > capacity
    """,
    "Someone is in two sessions at the same time: places {} and {}.": """
        SELECT one.id, other.id FROM training_place one JOIN training_place other
        ON one.person_id = other.person_id AND one.during && other.during AND one.id < other.id
    """,
}
