"""What becomes of places when a school leaves the group, or a person their school."""

from django.urls import reverse

from accounts.models import User
from tests.closing import converts
from tests.leaving import person_leaves, school_leaves
from tests.pages import pages_in, text
from tests.training.changing import fresh, name
from training import actions
from training.home import waiting_for
from training.tasks import free_places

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


def test_a_school_that_left_is_not_promised_a_place_from_the_waiting_list(cast, course, reserve, told):
    for school, number in ((cast.brook_lane, 2), (cast.ferndale, 1), (cast.moss_bank, 1)):
        reserve(school, number)
    school_leaves(cast.moss_bank, cast.cluster, by=cast.member)
    told()

    actions.confirm(course, by=cast.organiser)

    assert cast.sbm.email not in told()


def test_the_school_says_who_goes_instead_of_someone_who_has_left(cast, course, reserve, told):
    (place,) = reserve(cast.moss_bank)
    name(place, person=cast.member, by=cast.sbm)
    actions.confirm(course, by=cast.organiser)
    person_leaves(cast.member, cast.moss_bank)
    told()

    free_places()
    free_places()

    news = told()
    assert [len(news[person.email]) for person in (cast.member, cast.sbm)] == [1, 1]
    assert fresh(place).is_held
    assert [each.text for each in waiting_for(User.objects.get(pk=cast.sbm.pk))] == [f"{course}: who’s going?"]


def test_people_keep_their_places_when_their_school_becomes_an_academy(cast, course, reserve, now):
    (place,) = reserve(cast.moss_bank)
    name(place, person=cast.deputy, by=cast.sbm)
    converts(cast.moss_bank, by=cast.officer)
    now.move_to("2026-11-25T10:00Z")

    free_places()

    assert not cast.deputy.posts.not_ended().filter(school=cast.moss_bank)
    assert fresh(place).person == cast.deputy
