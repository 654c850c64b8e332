"""What is pointed out before a meeting is booked: free days, odd hours, people in two places."""

from datetime import UTC, datetime

import pytest

from meetings import actions
from meetings.clashes import warnings
from meetings.invited import invited_to
from tests import factories


@pytest.fixture
def said(cast):
    """What a person is told about a meeting that they are about to book."""

    def about(meeting, by=None):
        meeting.booked_by = by or cast.organiser
        return warnings(meeting, invited_to(meeting), by=meeting.booked_by)

    return about


def at(day, hour=10):
    return {
        "starts_at": datetime.fromisoformat(f"{day}T{hour:02}:00").replace(tzinfo=UTC),
        "ends_at": datetime.fromisoformat(f"{day}T{hour + 1:02}:00").replace(tzinfo=UTC),
    }


@pytest.mark.parametrize(
    ("fields", "sentences"),
    [
        ({}, []),
        (at("2027-05-03"), ["Both schools are closed on Monday 3 May: bank holiday."]),
        (at("2027-01-16"), ["Saturday 16 January 2027 is at a weekend."]),
        (at("2027-01-14", 1), ["The meeting starts at 1am. Check that this is the time you mean."]),
    ],
)
def test_free_days_and_odd_hours_are_pointed_out(draft, said, fields, sentences):
    assert said(draft(**fields)) == sentences


def test_people_who_are_elsewhere_at_that_time_are_named(cast, draft, meeting, said):
    assert said(draft()) == [
        "Head teacher, Brook Lane and Head teacher, Moss Bank have another meeting at that time "
        "on Thursday 14 January: Spring meeting (North cluster)."
    ]
    for name in ("A", "B", "C"):
        school = factories.school()
        factories.membership(cast.cluster, school)
        factories.post(factories.person(name=name), school)
    assert said(draft())[0].startswith("A, B, C and 2 more have another meeting at that time")


def test_a_meeting_that_one_may_not_see_is_not_named(cast, draft, said):
    cast.sbm.posts.update(job="governor")
    actions.schedule(draft(group=cast.governors, title="Exclusions"), by=cast.officer)
    factories.post(cast.governor, cast.brook_lane)

    assert said(draft(), by=cast.member) == [
        "Governor, Moss Bank has another meeting at that time on Thursday 14 January."
    ]


def test_other_times_cancelled_meetings_and_strangers_are_no_clash(cast, draft, meeting, said):
    assert said(meeting) == []
    assert said(draft(**at("2027-01-14", 12))) == []
    assert said(draft(**at("2027-01-14", 15))) == []
    actions.schedule(draft(group=cast.foreign_cluster, host_school=None), by=cast.outsider)
    actions.cancel(meeting, reason="Snow", by=cast.organiser)
    assert said(draft()) == []
