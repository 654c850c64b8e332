"""Roles at schools that a council adds to those that every school has."""

import pytest
from django.urls import reverse

from clusters import members
from clusters.models import Post
from clusters.people import actions
from tests import factories
from tests.clusters.people.conftest import NEW
from tests.pages import confirm, press_after, send, text, today_in, words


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


def test_of_two_lists_written_at_once_the_second_officer_chooses(cast, sign_in):
    url, theirs = reverse("clusters:jobs", args=[cast.ashworth.code]), {"jobs": "Attendance lead"}

    asked = press_after(sign_in(cast.officer), sign_in(cast.officer), url, theirs, jobs="Music lead")

    cast.ashworth.refresh_from_db()
    assert cast.ashworth.added_jobs == ["Attendance lead"]
    assert "Which do you want to keep?" in words(asked)


def test_an_abbreviation_keeps_its_capitals_behind_a_name(cast):
    senco = factories.person()
    factories.post(senco, cast.moss_bank, "senco")

    assert members.job_title_of(senco) == "SENCO, Moss Bank Primary School"
