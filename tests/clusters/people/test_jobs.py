"""Roles at schools that a council adds to those that every school has."""

import pytest
from django.urls import reverse

from clusters.models import Post
from clusters.people import actions
from tests.clusters.people.conftest import NEW
from tests.pages import confirm, send, text, today_in


def test_people_can_have_a_role_that_the_council_added(cast, sign_in):
    officer = sign_in(cast.officer)
    send(officer, reverse("clusters:jobs", args=[cast.ashworth.code]), jobs="Attendance lead\n\nEAL lead")

    invite = reverse("clusters:invite_to_school", args=[cast.moss_bank.pk])
    typed = {"job": "Attendance lead", "name": "Jo Smith", "email": NEW, **today_in("starts_on")}
    confirm(officer, send(officer, invite, **typed))

    post = Post.objects.get(user__email=NEW)
    assert post.title == f"attendance lead at {cast.moss_bank}"
    actions.set_jobs(cast.ashworth, [], by=cast.officer)
    assert "Attendance lead" in text(officer.get(cast.moss_bank.get_absolute_url()))


@pytest.mark.parametrize("name", ["Head Teacher", "Headteacher", "officer", "senco"])
def test_no_added_role_can_pass_for_one_of_the_portal(cast, sign_in, name):
    page = send(sign_in(cast.officer), reverse("clusters:jobs", args=[cast.ashworth.code]), jobs=name)

    assert "is already listed" in text(page)
    cast.ashworth.refresh_from_db()
    assert cast.ashworth.added_jobs == []
