"""A cluster's page shows what its organiser wants to use, and nothing else."""

from django.urls import reverse

from clusters.models import Group
from tests.pages import send, text


def test_what_a_group_does_not_use_does_not_appear(cast, sign_in):
    member, page = sign_in(cast.member), cast.cluster.get_absolute_url()
    assert "Schools helping schools" not in text(member.get(page))

    send(sign_in(cast.organiser), reverse("clusters:features", args=[cast.cluster.slug]), features="support")

    shown = text(member.get(page))
    assert "Schools helping schools" in shown
    assert "Pupils who move up" not in shown
    assert Group.objects.get(features=["support"]) == cast.cluster
