"""While schools and organisers are still missing, pages say so."""

import pytest
from django.urls import reverse

from clusters.models import Post
from clusters.permissions.table import Job
from funding.models import Round
from tests import factories
from tests.funding.conftest import give_money
from tests.pages import press, words


@pytest.mark.parametrize("is_run", [True, False])
def test_whoever_gives_money_is_warned_of_a_cluster_that_nobody_runs(cast, sign_in, is_run):
    if not is_run:
        Post.objects.filter(group=cast.cluster).delete()
    typed = {"groups": [cast.cluster.pk], "name": "SEND money", "per_school": "100"}
    officer = sign_in(cast.officer)

    page = press(officer, officer.get(reverse("funding:give", args=[cast.cluster.authority.code])), **typed)

    assert "Give it" in words(page)
    assert (f"{cast.cluster} has no chair or organiser" in words(page)) != is_run


def test_an_organiser_is_asked_to_plan_the_panel_until_they_have(cast, sign_in):
    give_money(cast)
    organiser = sign_in(cast.organiser)
    assert "Plan when the panel meets" not in words(organiser.get(reverse("to_do")))

    Round.objects.all().delete()

    assert "Plan when the panel meets" in words(organiser.get(reverse("to_do")))
    assert "Plan when the panel meets" not in words(sign_in(cast.member).get(reverse("to_do")))


def test_a_notice_isnt_written_before_there_is_a_group(sign_in, db):
    authority = factories.authority()
    officer = factories.person()
    factories.post(officer, authority, Job.OFFICER)

    page = sign_in(officer).get(reverse("partnerships:post_notice", args=[authority.code]))

    assert "Set one up first" in words(page)


def pasted(client, authority, text):
    return press(client, client.get(reverse("clusters:invite_all", args=[authority.code])), text=text)


def test_the_officer_says_which_of_two_email_addresses_is_the_heads(cast, sign_in):
    factories.school("Abbey Road Primary School", area=cast.ashworth)
    client = sign_in(cast.officer)
    rows = "School\tSchool email\tHead\tHead email\nAbbey Road\toffice@a.example\tJane Smith\tjane@a.example"

    asked = pasted(client, cast.ashworth, rows)
    assert "several columns of one kind" in words(asked)
    press(client, press(client, asked, **{"column-1": "", "column-3": "email"}), "save")

    assert Post.objects.offered().get().user.email == "jane@a.example"


def test_a_corrected_list_names_the_invitation_that_went_to_the_wrong_address(cast, sign_in):
    school, client = factories.school("Abbey Road Primary School", area=cast.ashworth), sign_in(cast.officer)
    press(client, pasted(client, cast.ashworth, f"{school.urn}\tJane Smith\toffice@a.example"), "save")

    page = words(pasted(client, cast.ashworth, f"{school.urn}\tJane Smith\tjane@a.example"))

    assert "has gone to office@a.example (Abbey Road Primary School)" in page
    assert "Someone else has this role" not in page


@pytest.mark.parametrize(("name", "called"), [("Mrs Ann Tate", "Ann"), ("Mr A Ng", "Mr A Ng"), ("Dr Ng", "Dr Ng")])
def test_nobody_is_greeted_by_their_title_alone(cast, sign_in, name, called):
    cast.member.name = name
    cast.member.save()

    assert f"Good morning, {called} Monday" in words(sign_in(cast.member).get(reverse("home")))
