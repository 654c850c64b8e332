"""Someone else came than was named for a place."""

from django.urls import reverse

from clusters.models import Qualification
from tests import factories
from tests.pages import send, words
from tests.training.changing import name
from training import actions as courses
from training.attendance.actions import record_attendance, record_stand_in
from training.models import Place
from training.places import actions as places


def test_whoever_came_instead_gets_the_qualification(cast, course, session, now, sign_in, news_to, opened, on):
    factories.post(factories.person(name="Dee Deputy"), cast.brook_lane, "deputy")
    name(places.reserve(opened(on(21), title="Other"), cast.moss_bank, by=cast.sbm)[0], person=cast.member, by=cast.sbm)
    places.reserve(course, cast.brook_lane, by=cast.organiser)
    (place,) = places.reserve(course, cast.moss_bank, by=cast.sbm)
    place.person = cast.member
    places.name(place, by=cast.sbm)
    courses.confirm(course, by=cast.organiser)
    now.move_to("2027-01-15T09:00Z")
    record_attendance(session, {place: (Place.Attendance.ATTENDED, "")}, by=cast.organiser)

    send(sign_in(cast.organiser), reverse("training:stand_in", args=[session.pk]), place=place.pk, name="Dee Deputy")

    assert [(each.user, each.name) for each in Qualification.objects.all()] == [(None, "Dee Deputy")]
    assert course.places.attended().get().typed_name == "Dee Deputy"
    assert f"instead of {cast.member}" in news_to(cast.sbm)[-1]

    record_stand_in(place, name=cast.member.name, by=cast.organiser)  # it was the wrong row

    assert Qualification.objects.get().user == cast.member

    record_attendance(session, {place: (Place.Attendance.ABSENT, "")}, by=cast.organiser)
    page = reverse("training:stand_in", args=[session.pk])
    send(sign_in(cast.organiser), page, place=place.pk, name=cast.member.name)  # they came after all

    assert course.places.attended().get().person == cast.member


def test_two_colleagues_can_have_traded_days(cast, opened, on, now):
    course = opened(on(14), on(21))
    sessions, people = course.sessions.order_by("starts_at"), [cast.member, cast.site_manager]
    held = [places.reserve(course, cast.moss_bank, session=each, by=cast.sbm)[0] for each in sessions]
    for place, person in zip(held, people, strict=True):
        name(place, person=person, by=cast.sbm)
    now.move_to("2027-01-22T09:00Z")

    for place, person in zip(held, reversed(people), strict=True):
        record_stand_in(place, name=person.name, by=cast.organiser)

    assert [place.name_alone for place in course.places.attended().order_by("pk")] == [
        cast.site_manager.name,
        cast.member.name,
    ]
    assert Qualification.objects.count() == 2


def test_someone_who_was_booked_elsewhere_can_have_come(cast, opened, on, now):
    course, other = opened(on(14)), opened(on(14, room="B"), title="Other")
    (place,), (elsewhere,) = (places.reserve(each, cast.moss_bank, by=cast.sbm) for each in (course, other))
    name(place, person=cast.member, by=cast.sbm)
    name(elsewhere, person=cast.site_manager, by=cast.sbm)
    now.move_to("2027-01-22T09:00Z")

    record_stand_in(place, name=cast.site_manager.name, by=cast.organiser)

    assert course.places.attended().get().typed_name == cast.site_manager.name


def test_it_is_offered_only_where_someone_was_named(cast, session, reserve, now, sign_in):
    reserve(cast.moss_bank, 1)
    now.move_to(session.ends_at)

    page = words(sign_in(cast.organiser).get(reverse("training:attendance", args=[session.pk])))

    assert "Who came?" in page
    assert "Someone else came" not in page


def test_places_on_another_course_are_neither_listed_nor_changed(cast, session, reserve, opened, on, now, sign_in):
    name(reserve(cast.moss_bank)[0], person=cast.member, by=cast.sbm)
    foreign = opened(on(host_school=cast.far_away), group=cast.foreign_cluster, by=cast.outsider)
    place = name(places.reserve(foreign, cast.far_away, by=cast.outsider)[0], typed_name="Jo Hill", by=cast.outsider)
    now.move_to("2027-01-15T09:00Z")
    record_attendance(place.session, {place: (Place.Attendance.ABSENT, "")}, by=cast.outsider)
    client = sign_in(cast.organiser)

    send(client, reverse("training:stand_in", args=[session.pk]), place=place.pk, name="Dee Deputy")

    assert foreign.places.get().typed_name == "Jo Hill"
    assert "Jo Hill" not in words(client.get(reverse("training:attendance", args=[session.pk])))
