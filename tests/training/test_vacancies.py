"""Whoever runs a course learns which schools can't be told about it."""

import pytest
from django.urls import reverse

from tests.pages import words
from tests.test_who_can_act import leave
from training.places import actions as places


@pytest.mark.parametrize("is_vacant", [True, False])
def test_a_school_moves_up_from_the_waiting_list(cast, opened, on, emails_to, is_vacant):
    course = opened(on(), minimum=1, maximum=1, places_per_school=1)
    (place,) = places.reserve(course, cast.ferndale, by=cast.third)
    places.reserve(course, cast.moss_bank, by=cast.sbm)
    if is_vacant:
        leave(school=cast.moss_bank)

    places.cancel(place, by=cast.third)

    assert any("we can’t tell anyone there" in email.text for email in emails_to(cast.organiser)) == is_vacant


@pytest.mark.parametrize("page", ["training:confirm", "training:cancel"])
def test_deciding_names_the_school_where_nobody_is_told(cast, opened, on, sign_in, page):
    course, client = opened(on()), sign_in(cast.organiser)
    places.reserve(course, cast.moss_bank, by=cast.sbm)
    places.reserve(course, cast.brook_lane, by=cast.organiser)
    url = reverse(page, args=[course.pk])
    assert "Nobody at" not in words(client.get(url))

    leave(school=cast.moss_bank)

    assert f"Nobody at {cast.moss_bank} can" in words(client.get(url))
