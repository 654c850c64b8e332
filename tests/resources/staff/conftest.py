"""A therapist whom Brook Lane employs and shares with Moss Bank and Ferndale."""

from datetime import date, time

import pytest

from resources.models import SharedPerson, WeeklyTime
from resources.staff import actions
from tests import factories


@pytest.fixture
def therapist(cast):
    """Someone who works at Brook Lane, shared from January until Easter 2027 at £38 an hour."""
    person = factories.person("therapist@brooklane.example", "Bronwen Hughes")
    factories.post(person, cast.brook_lane, "other")
    shared = SharedPerson(
        group=cast.cluster,
        employer=cast.brook_lane,
        person=person,
        job_title="Speech therapist",
        work="specialist",
        starts_on=date(2027, 1, 4),
        ends_on=date(2027, 3, 25),
        rate_pence=3800,
        rate_unit="hour",
    )
    return actions.share(shared, by=cast.lender)


@pytest.fixture
def add(cast, therapist):
    """Put a time into the timetable, by default Thursdays from 9am to midday at the first of `schools`."""

    def added(*schools, weekday=3, starts=9, ends=12, minutes=0, **fields):
        usual = {
            "place": schools[0],
            "starts_on": therapist.starts_on,
            "starts": time(starts),
            "ends": time(ends, minutes),
        }
        weekly = WeeklyTime(shared=therapist, weekday=weekday, **usual | fields)
        return actions.add_time(weekly, schools=schools, by=cast.lender)

    return added


@pytest.fixture
def agree(cast, therapist, third):
    """Ask the schools, and let each agree."""

    def agreed():
        leaders = {cast.moss_bank: cast.sbm, cast.ferndale: third}
        for sharing in actions.ask(therapist, by=cast.lender).schools.filter(agreed_at=None):
            actions.agree(sharing, asked_at=sharing.asked_at.isoformat(), by=leaders[sharing.school])

    return agreed
