"""Whose record a qualification goes on, and who hears of it."""

from datetime import date, timedelta

import pytest
from django.utils import timezone

from clusters.models import Qualification
from tests import factories
from tests.training.changing import name
from training.attendance.actions import record_attendance, record_everyone
from training.models import RenewalReminder
from training.places.actions import reserve as reserve_places
from training.qualifications import actions
from training.tasks import remind_of_renewals


def test_a_name_typed_on_the_day_does_not_go_on_the_record_of_a_namesake(cast, session, reserve, now):
    factories.post(factories.person(name="Sam Jones"), cast.moss_bank, "governor")
    (place,) = reserve(cast.moss_bank)
    now.move_to(session.ends_at)

    record_attendance(session, {place: ("attended", "Sam Jones")}, by=cast.organiser)

    assert Qualification.objects.values_list("user", "name").get() == (None, "Sam Jones")


def test_what_someone_got_as_staff_does_not_count_where_they_now_only_govern(cast, session, reserve, now):
    name(reserve(cast.moss_bank)[0], person=(person := cast.site_manager), by=cast.sbm)
    now.move_to(session.ends_at)
    record_everyone(session, by=cast.organiser)

    person.posts.update(ends_on=timezone.localdate())
    factories.post(person, cast.moss_bank, "governor")
    factories.post(person, cast.far_away, "teacher")

    assert Qualification.objects.get().counts_at(person.posts.current()) == {cast.far_away.pk}


def test_it_counts_at_the_school_that_sent_its_governor_who_works_elsewhere(cast, session, reserve, now):
    factories.post(cast.site_manager, cast.brook_lane, "governor")
    name(reserve(cast.brook_lane)[0], person=cast.site_manager, by=cast.organiser)
    now.move_to(session.ends_at)

    record_everyone(session, by=cast.organiser)

    counts_at = Qualification.objects.get().counts_at(cast.site_manager.posts.all())
    assert counts_at == {cast.brook_lane.pk, cast.moss_bank.pk}


def test_the_right_person_is_reminded_once_the_holder_is_corrected(cast, told):
    days = {"awarded_on": date(2023, 12, 5), "renew_by": timezone.localdate() + timedelta(days=12)}
    wrong = Qualification(user=cast.site_manager, title="First aid", **days)
    actions.keep(wrong, school=cast.moss_bank, by=cast.sbm)
    remind_of_renewals()
    assert RenewalReminder.objects.exists()
    told()

    wrong.user = cast.deputy
    actions.keep(wrong, school=cast.moss_bank, by=cast.sbm)
    remind_of_renewals()

    assert cast.deputy.email in told()


@pytest.mark.parametrize("result", [80, 85])
def test_entering_a_pass_again_does_not_bring_back_what_the_school_deleted(cast, opened, on, now, result):
    course = opened(on(), pass_mark=60)
    (place,), session = reserve_places(course, cast.moss_bank, by=cast.sbm), course.sessions.get()
    now.move_to(session.ends_at)
    record_attendance(session, {place: ("attended", "Al Day")}, by=cast.organiser)
    actions.enter(session, {place: {"result": 80}}, by=cast.organiser)
    actions.remove(Qualification.objects.get(), school=cast.moss_bank, by=cast.sbm)

    actions.enter(session, {place: {"result": result}}, by=cast.organiser)

    assert not Qualification.objects.exists()
