"""An organiser corrects the name or kind of an organisation that nobody else knows yet."""

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from clusters.models import School
from clusters.partners import actions
from clusters.people.actions import withdraw
from tests import factories
from tests.pages import follow, press, submit, words


@pytest.fixture
def mistyped(cast):
    """The membership of "Eest College" in the cluster."""
    return factories.membership(cast.cluster, factories.partner("Eest College", area=cast.ashworth))


def test_the_name_and_kind_are_corrected(cast, mistyped, sign_in):
    client = sign_in(cast.organiser)
    form = follow(client, client.get(cast.cluster.get_absolute_url()), "Correct")

    saved = press(client, form, name=" East  Trust", kind=School.Kind.TRUST)

    assert "East Trust" in words(saved)
    assert School.objects.get(pk=mistyped.school_id).kind == School.Kind.TRUST
    assert cast.cluster.history.filter(text__startswith="corrected Eest College (College) to East Trust").exists()


@pytest.mark.parametrize(("name", "said"), [("Moss Bank", "There is a school"), ("west college", "already an org")])
def test_it_cannot_take_the_name_of_another(cast, mistyped, sign_in, name, said):
    factories.partner("West College", area=cast.ashworth)

    assert said in words(submit(sign_in(cast.organiser), "clusters:correct_partner", mistyped.pk, name=name))


@pytest.mark.parametrize("since", ["someone was invited to it", "its leader has gone", "it joined another group"])
def test_it_stays_as_it_is_once_others_know_it(cast, mistyped, sign_in, since):
    partner = mistyped.school
    if since == "someone was invited to it":
        actions.invite_leader(partner, cast.cluster, "A friend", "friend@eest.example", by=cast.organiser)
    elif since == "its leader has gone":
        factories.post(factories.person(is_active=False), partner)
    else:
        factories.membership(cast.partnership, partner)

    page = sign_in(cast.organiser).get(reverse("clusters:correct_partner", args=[mistyped.pk]))

    assert "Others already know Eest College" in words(page)
    partner.kind = School.Kind.TRUST
    with pytest.raises(ValidationError, match="Others already know"):
        actions.correct(partner, cast.cluster, seen=partner.version, by=cast.organiser)


def test_it_can_be_corrected_once_the_invitation_is_withdrawn(cast, mistyped):
    post = actions.invite_leader(mistyped.school, cast.cluster, "A principal", "pat@eest.example", by=cast.organiser)

    withdraw(post, by=cast.organiser)

    assert not actions.why_not_corrected(mistyped.school, cast.cluster)
