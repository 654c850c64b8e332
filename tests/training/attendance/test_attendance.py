"""Recording who came, who gets a qualification for it, and that nobody records their own."""

from datetime import date

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from clusters.models import Qualification
from tests.pages import hidden, send, text
from tests.training.changing import fresh, name
from training.attendance.actions import record_attendance, record_everyone
from training.places import actions as places

ATTENDED, ABSENT = "attended", "absent"


@pytest.fixture
def held(cast, session, reserve, now):
    """Two places of Moss Bank, one for the site manager and one for nobody, when the session is over."""
    first, second = reserve(cast.moss_bank, 2)
    name(first, person=cast.site_manager, by=cast.sbm)
    now.move_to(session.ends_at)
    return first, second


@pytest.fixture
def record(cast, session):
    """Record the attendance of one place, with the name of who came; the new qualifications."""
    return lambda place, mark, who="": record_attendance(session, {place: (mark, who)}, by=cast.organiser)


def test_whoever_attended_gets_the_qualification_and_they_and_their_school_are_told(cast, held, record, told):
    told()

    (qualification,) = record(held[0], ATTENDED)

    assert (qualification.user, qualification.title) == (cast.site_manager, "IOSH Managing Safely")
    assert (qualification.awarded_by, qualification.awarded_on) == ("Safety Trainers", date(2027, 1, 14))
    line = [f"{cast.site_manager} has a new qualification: {qualification}, to renew by Monday 14 January 2030"]
    assert told() == {each.email: line for each in (cast.site_manager, cast.member, cast.sbm)}
    assert record(held[0], ATTENDED) == []


def test_a_correction_takes_the_qualification_back(cast, held, record):
    record(held[0], ATTENDED)

    record(held[0], ABSENT)
    record_attendance(held[0].session, {held[0]: (ABSENT, "")}, by=cast.officer)  # changes nothing

    assert not Qualification.objects.exists()
    assert (fresh(held[0]).attendance, fresh(held[0]).marked_by) == (ABSENT, cast.organiser)


def test_someone_without_an_account_is_qualified_under_the_name_that_is_entered(cast, session, held, record, sign_in):
    page = sign_in(cast.organiser).get(reverse("training:attendance", args=[session.pk]))
    assert "Their schools are told, and so are they if they have an account" in text(page)
    with pytest.raises(ValidationError, match="Enter who came for Moss Bank Primary School"):
        record(held[1], ATTENDED)

    (qualification,) = record(held[1], ATTENDED, "The caretaker")

    assert (qualification.holder, qualification.school) == ("The caretaker", cast.moss_bank)


def test_a_course_that_awards_nothing_qualifies_nobody(course, held, record):
    course.award, course.renew_after_months = "", None
    course.save()

    assert record(held[0], ATTENDED) == []
    assert not Qualification.objects.exists()


def test_attendance_is_recorded_from_the_beginning_of_the_session(cast, session, reserve, record, sign_in):
    (place,) = reserve(cast.moss_bank)

    with pytest.raises(ValidationError, match="from Thursday 14 January 2027, 9am"):
        record(place, ATTENDED)
    page = reverse("training:attendance", args=[session.pk])
    assert "You can record who came from Thursday 14 January 2027, 9am" in text(sign_in(cast.organiser).get(page))


def test_the_page_asks_for_each_place_and_leaves_what_a_colleague_recorded_since(cast, session, held, record, sign_in):
    """The page was opened when the first was absent and the second not marked; only the second was chosen on it."""
    first, second = held
    client, page = sign_in(cast.organiser), reverse("training:attendance", args=[session.pk])
    record(first, ABSENT)
    typed = hidden(client.get(page)) | {f"mark_{first.pk}": ABSENT, f"mark_{second.pk}": ATTENDED}
    record(first, ATTENDED)

    refused = client.post(page, typed)
    saved = client.post(page, typed | {f"name_{second.pk}": "Caretaker"}, follow=True)

    assert "Enter who came for Moss Bank Primary School" in text(refused)
    assert "Attendance is recorded. New qualifications: 1." in text(saved)
    assert [place.attendance for place in session.places.order_by("pk")] == [ATTENDED, ATTENDED]


def test_nobody_records_that_they_attended(cast, session, reserve, sign_in, now):
    own, unnamed = reserve(cast.brook_lane, 2)
    name(own, person=cast.organiser, by=cast.organiser)
    now.move_to(session.ends_at)
    client, page = sign_in(cast.organiser), reverse("training:attendance", args=[session.pk])

    attended = {f"mark_{place.pk}": ATTENDED for place in (own, unnamed)}
    refused = send(client, page, **attended, **{f"name_{unnamed.pk}": str(cast.organiser).upper()})

    assert "You can’t record that you attended yourself" in text(refused)
    assert not session.places.attended().exists()


def test_everyone_attended_at_one_press_but_oneself_and_whoever_is_not_named(
    cast, session, held, reserve, sign_in, now
):
    now.move_to(session.starts_at.replace(day=1))
    (own,) = reserve(cast.brook_lane)
    name(own, person=cast.organiser, by=cast.organiser)
    now.move_to(session.ends_at)
    client, page = sign_in(cast.organiser), reverse("training:attendance", args=[session.pk])
    assert "Everyone attended" in text(client.get(page))

    after = send(client, reverse("training:everyone", args=[session.pk]))

    assert "1 person attended. If someone didn’t, correct it here. You can’t record yourself." in text(after)
    assert "Everyone attended" not in text(after)
    assert [fresh(place).attendance for place in (*held, own)] == [ATTENDED, "", ""]
    assert Qualification.objects.get().user == cast.site_manager


def test_everyone_leaves_whoever_was_marked_absent(cast, session, held, record):
    record(held[0], ABSENT)

    assert record_everyone(session, by=cast.organiser) == 0
    assert fresh(held[0]).attendance == ABSENT


def test_only_the_full_session_that_someone_came_to_gets_bigger(cast, opened, on, now):
    course = opened(on(14), on(21))
    first, second = course.sessions.order_by("starts_at")
    places.reserve(course, cast.brook_lane, session=first, by=cast.organiser)
    (came,) = places.reserve(course, cast.moss_bank, by=cast.sbm)
    course.sessions.update(capacity=1)
    now.move_to(first.ends_at)

    record_attendance(first, {came: (ATTENDED, "The caretaker")}, by=cast.organiser)

    assert dict(course.sessions.values_list("pk", "capacity")) == {first.pk: 2, second.pk: 1}
