"""A fixed present, and a course that schools reserve places on."""

from datetime import UTC, date, datetime

import pytest

from tests.present import now
from training import actions
from training.models import Course, Session
from training.places import actions as places

__all__ = ["now"]


@pytest.fixture
def draft(cast):
    """Make a course that isn't saved yet: three places for two schools, at most two for each."""

    def drafted(**fields):
        return Course(
            **{
                "group": cast.cluster,
                "title": "Managing safely",
                "provider": "Safety Trainers",
                "award": "IOSH Managing Safely",
                "renew_after_months": 36,
                "places_per_school": 2,
                "minimum": 2,
                "maximum": 3,
                "decide_on": date(2026, 12, 14),
                "free_until": date(2026, 12, 11),
                "net_pence": 125_000,
                "vat_pence": 25_000,
                **fields,
            }
        )

    return drafted


@pytest.fixture
def on(cast):
    """Make a session that isn't saved yet: 9am to 4pm on a `day` of January 2027, at Brook Lane."""

    def drafted(day=14, hour=9, **fields):
        return Session(
            **{
                "starts_at": datetime(2027, 1, day, hour, tzinfo=UTC),
                "ends_at": datetime(2027, 1, day, hour + 7, tzinfo=UTC),
                "host_school": cast.brook_lane,
                "room": "Hall",
                "capacity": 20,
                **fields,
            }
        )

    return drafted


@pytest.fixture
def opened(cast, draft):
    """Make a course that is open for places: `opened(on(14), on(21), maximum=9)`."""

    def made(*sessions, by=cast.organiser, **fields):
        return actions.open_for_places(actions.commission(draft(**fields), sessions=sessions, by=by), by=by)

    return made


@pytest.fixture
def course(opened, on):
    """That course with one session on 14 January 2027, opened for places by the organiser."""
    return opened(on())


@pytest.fixture
def session(course):
    return course.sessions.get()


@pytest.fixture
def reserve(cast, course):
    """Reserve places for a school by its own people: `reserve(cast.moss_bank, 2)`."""

    def reserved(school, number=1, **chosen):
        by = cast.organiser if school == cast.brook_lane else cast.sbm
        return places.reserve(course, school, number=number, by=by, **chosen)

    return reserved
