"""What becomes of places when a school leaves the group, or a person their school."""

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from accounts.models import User
from clusters.models import School
from tests import factories
from tests.closing import converts
from tests.leaving import person_leaves, school_leaves
from tests.pages import pages_in, send, text
from tests.training.changing import fresh, name
from training import actions
from training.home import waiting_for
from training.places import actions as places
from training.tasks import clear_places

page = pages_in("training")


def test_a_school_that_left_keeps_its_places_and_gets_no_more(cast, course, reserve, sign_in):
    reserve(cast.moss_bank)
    school_leaves(cast.moss_bank, cast.cluster, by=cast.member)
    school_leaves(cast.ferndale, cast.cluster, by=cast.third)
    client = sign_in(cast.sbm)

    assert "Who is going from Moss Bank?" in text(client.get(course.get_absolute_url()))
    assert course.title in text(client.get(reverse("training:list")))
    assert "has left North cluster" in text(client.get(page("reserve", course)))
    assert sign_in(cast.third).get(course.get_absolute_url()).status_code == 404


def test_a_school_that_left_is_not_promised_a_place_from_the_waiting_list(cast, course, reserve, told, sign_in):
    for school, number in ((cast.brook_lane, 2), (cast.ferndale, 1), (cast.moss_bank, 1)):
        reserve(school, number)
    school_leaves(cast.moss_bank, cast.cluster, by=cast.member)
    told()

    actions.confirm(course, by=cast.organiser)

    assert cast.sbm.email not in told()
    assert "On the waiting list" not in text(sign_in(cast.sbm).get(course.get_absolute_url()))


def test_the_school_says_who_goes_instead_of_someone_who_has_left(cast, course, reserve, told, in_batches):
    (place,) = reserve(cast.moss_bank)
    name(place, person=cast.member, by=cast.sbm)
    actions.confirm(course, by=cast.organiser)
    person_leaves(cast.member, cast.moss_bank)
    told()

    in_batches(clear_places)
    clear_places()

    news = told()
    assert [len(news[person.email]) for person in (cast.member, cast.sbm)] == [1, 1]
    assert fresh(place).is_held
    assert "who won’t be at the school" in cast.moss_bank.history.latest("pk").text
    assert [each.text for each in waiting_for(User.objects.get(pk=cast.sbm.pk))] == [f"{course}: who’s going?"]


def test_people_keep_their_places_when_their_school_becomes_an_academy(cast, course, reserve, now):
    (place,) = reserve(cast.moss_bank)
    name(place, person=cast.deputy, by=cast.sbm)
    converts(cast.moss_bank, by=cast.officer)
    School.objects.filter(pk=cast.moss_bank.pk).update(
        status=School.Status.OPEN, closes_on=None
    )  # the register is late
    now.move_to("2026-11-25T10:00Z")

    clear_places()

    assert not cast.deputy.posts.not_ended().filter(school=cast.moss_bank)
    assert fresh(place).person == cast.deputy


def test_nobody_is_asked_to_fill_a_place_on_a_course_that_is_over(cast, opened, on, now, told):
    course = opened(on(14), on(21))
    (place,) = places.reserve(course, cast.moss_bank, by=cast.sbm)
    name(place, person=cast.deputy, by=cast.sbm)
    actions.confirm(course, by=cast.organiser)
    now.move_to("2027-07-20T10:00Z")
    person_leaves(cast.deputy, cast.moss_bank)
    told()
    clear_places()
    assert told() == {}


def test_who_commissioned_a_course_and_left_is_not_asked_to_decide_it(cast, opened, on, now):
    places.reserve(opened(on(), by=cast.member), cast.moss_bank, by=cast.sbm)
    school_leaves(cast.moss_bank, cast.cluster, by=cast.member)

    now.move_to("2026-12-14T10:00Z")

    assert waiting_for(User.objects.get(pk=cast.member.pk)) == []


def test_someone_who_left_a_partner_is_taken_off_its_place(cast, opened, on):
    college, principal = cast.college, cast.principal
    course = opened(on())
    tutor = factories.person()
    factories.post(tutor, college, "deputy")
    (place,) = places.reserve(course, college, by=principal)
    name(place, person=tutor, by=principal)
    person_leaves(tutor, college)

    clear_places()

    assert fresh(place).person is None


@pytest.mark.parametrize(("had", "is_offered"), [(1, True), (2, False)])
def test_an_academy_is_offered_only_the_places_that_its_old_school_left_over(
    cast, course, reserve, now, sign_in, had, is_offered
):
    reserve(cast.moss_bank, had)
    academy = converts(cast.moss_bank, by=cast.officer)
    now.move_to("2026-11-25T10:00Z")
    client, more = sign_in(cast.sbm), f"{reverse('training:reserve', args=[course.pk])}?school={academy.pk}"

    shown = client.get(f"{course.get_absolute_url()}?school={academy.pk}")

    assert len(shown.context["form"].places) == 2 - had
    assert (more in text(shown)) == is_offered
    assert ("has all the places it can have" in text(client.get(more))) != is_offered


def test_someone_who_has_just_left_cannot_cancel_the_place_that_the_school_pays_for(cast, reserve, sign_in):
    (place,) = reserve(cast.moss_bank)
    name(place, person=cast.member, by=cast.sbm)
    person_leaves(cast.member, cast.moss_bank)
    leaver = User.objects.get(pk=cast.member.pk)

    assert "so it decides who takes this place" in text(sign_in(leaver).get(page("cancel_place", place)))
    with pytest.raises(ValidationError, match="You’ve left"):
        places.cancel(place, by=leaver)


def test_someone_who_cannot_see_the_course_goes_home_after_cancelling_their_place(cast, reserve, sign_in):
    (place,) = reserve(cast.moss_bank)
    name(place, person=cast.site_manager, by=cast.sbm)

    after = send(sign_in(cast.site_manager), page("cancel_place", place))

    assert after.status_code == 200
    assert "The place is cancelled." in text(after)
