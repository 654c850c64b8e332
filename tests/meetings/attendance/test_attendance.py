"""Who came to a meeting: as the schools answered, put right while the minutes are written."""

import pytest
from django.core.exceptions import ValidationError
from django.db import IntegrityError, transaction
from django.urls import reverse

from meetings import actions
from meetings.answers.actions import answer
from meetings.attendance import actions as attendance
from meetings.attendance.actions import record
from meetings.minutes import actions as minutes
from tests import factories
from tests.pages import words


@pytest.fixture
def answered(cast, meeting, now):
    """The meeting has begun. Moss Bank said it would come, and Ferndale that it wouldn't."""
    factories.post(factories.person(), cast.ferndale)
    answer(meeting, cast.moss_bank, choice="coming", by=cast.member)
    answer(meeting, cast.ferndale, choice="cant_come", by=cast.organiser)
    now.move_to(meeting.starts_at)
    return meeting


def came(meeting):
    return [
        (str(each.school), each.state, str(each.who or "")) for each in meeting.attendances.order_by("school__name")
    ]


def test_one_press_keeps_what_the_others_answered(cast, answered):
    record(answered, cast.moss_bank, is_here=False, by=cast.organiser)

    assert came(answered) == [
        (str(cast.brook_lane), "present", str(cast.organiser)),  # booked it, and so is coming
        (str(cast.ferndale), "apologies", ""),
        (str(cast.moss_bank), "absent", ""),
    ]


def test_a_school_that_answered_and_then_left_the_group_did_not_come(cast, answered):
    cast.moss_bank.memberships.update(ends_on="2027-01-10")

    record(answered, cast.ferndale, is_here=True, by=cast.organiser)

    assert [school for school, _, _ in came(answered)] == [str(cast.brook_lane), str(cast.ferndale)]


def test_pressed_again_it_is_put_right_and_someone_else_may_have_come(cast, answered):
    record(answered, cast.moss_bank, is_here=False, by=cast.organiser)
    record(answered, cast.moss_bank, is_here=True, by=cast.organiser)
    record(answered, cast.ferndale, is_here=True, name="Kasia Nowak", by=cast.organiser)

    assert came(answered)[1:] == [
        (str(cast.ferndale), "present", "Kasia Nowak"),
        (str(cast.moss_bank), "present", str(cast.member)),
    ]


def test_the_database_names_nobody_for_a_school_that_did_not_come(cast, begun):
    with pytest.raises(IntegrityError), transaction.atomic():
        begun.attendances.create(school=cast.moss_bank, recorded_by=cast.organiser, state="absent", person=cast.member)


def test_before_it_begins_and_when_it_was_cancelled_nothing_is_recorded(cast, meeting, now):
    with pytest.raises(ValidationError, match="The meeting starts on"):
        record(meeting, cast.moss_bank, is_here=True, by=cast.organiser)

    actions.cancel(meeting, reason="Snow", by=cast.organiser)
    now.move_to(meeting.ends_at)
    with pytest.raises(ValidationError, match="This meeting was cancelled"):
        record(meeting, cast.moss_bank, is_here=True, by=cast.organiser)


def test_schools_of_the_meetings_day_are_asked_about_not_those_of_today(cast, begun):
    cast.cluster.memberships.filter(school=cast.moss_bank).update(ends_on="2027-01-10")

    with pytest.raises(ValidationError, match="wasn’t in this group"):
        record(begun, cast.moss_bank, is_here=True, by=cast.organiser)


def test_the_register_promises_no_email_where_nothing_was_decided(cast, begun, sign_in, told):
    attendance.record(begun, cast.moss_bank, is_here=True, by=cast.organiser)
    minutes.send(begun, by=cast.organiser)
    client, page = sign_in(cast.organiser), reverse("meetings:write_minutes", args=[begun.pk])
    promised = "it gets an email" in words(client.get(page))
    told()
    client.post(page, {"do": f"away-{cast.moss_bank.pk}"})
    assert promised == (cast.member.email in told())
