"""An organiser steps down while the only other one is leaving."""

from datetime import date

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from clusters.models import Post
from clusters.people import actions as people
from tests import factories
from tests.pages import send, submit, words

GONE = date(2027, 1, 1)


@pytest.fixture
def office(cast):
    """The second organiser's. The first has given notice."""
    job = cast.organiser.posts.get(school=cast.brook_lane)
    people.leave(job, successors={}, ends_on=GONE, by=cast.organiser)
    return factories.post(cast.member, cast.cluster)


def test_they_find_someone_first_unless_an_officer_means_it(cast, office, sign_in):
    page = reverse("end_post", args=[office.pk])

    shown = words(sign_in(cast.member).get(page))

    assert "Without you, North cluster would have no organiser from Friday 1 January 2027" in shown
    assert "last organiser" not in shown
    with pytest.raises(ValidationError, match=r"Without you, .* would have no organiser from Friday 1 January 2027"):
        people.end(office, by=cast.member)
    assert f"Without {cast.member}, North cluster would have no" in words(sign_in(cast.officer).get(page))
    send(sign_in(cast.officer), page, leaves_nobody="on")
    assert Post.objects.get(pk=office.pk).is_over


@pytest.mark.parametrize(("answer", "steps_down"), [({}, True), ({"accepted_at": None}, False)])
def test_they_can_once_someone_has_agreed_to_follow(cast, office, sign_in, answer, steps_down):
    factories.post(cast.sbm, cast.cluster, starts_on=GONE, **answer)

    submit(sign_in(cast.member), "end_post", office.pk)

    assert Post.objects.get(pk=office.pk).is_over == steps_down


def test_they_can_if_they_were_leaving_by_then_anyway(cast, office, sign_in):
    Post.objects.filter(pk=office.pk).update(ends_on=GONE)

    submit(sign_in(cast.member), "end_post", office.pk)

    assert Post.objects.get(pk=office.pk).is_over
