"""Changing one thing about a group leaves the rest as it is."""

from django.urls import reverse

from clusters import actions as groups
from clusters.models import Group
from clusters.people import actions as people
from clusters.permissions.table import Job
from tests import factories
from tests.pages import press, submit, words


def test_a_group_keeps_a_seat_that_the_council_took_off_its_list(cast, sign_in):
    people.set_jobs(cast.ashworth, ["Attendance lead"], by=cast.officer)
    group = factories.cluster("Attendance", cast.moss_bank, area=cast.ashworth, seats=[Job.HEAD, "Attendance lead"])
    client = sign_in(cast.officer)
    submit(client, "clusters:jobs", cast.ashworth.code, jobs="")
    submit(client, "clusters:edit_group", group.slug, purpose="New words")
    group.refresh_from_db()
    assert group.purpose == "New words"
    assert group.seats == [Job.HEAD, "Attendance lead"]


def test_a_governor_group_keeps_its_closed_cluster(cast, sign_in):
    groups.close(cast.cluster, reason="For a term", by=cast.officer)
    submit(sign_in(cast.officer), "clusters:edit_group", cast.governors.slug, purpose="New words")
    group = Group.objects.get(pk=cast.governors.pk)
    assert group.purpose == "New words"
    assert group.matched_cluster == cast.cluster


def test_a_cluster_keeps_its_closed_partnership(cast, sign_in):
    Group.objects.filter(pk=cast.cluster.pk).update(managed_by=cast.partnership)
    groups.close(cast.partnership, reason="For a term", by=cast.officer)
    submit(sign_in(cast.officer), "clusters:edit_group", cast.cluster.slug, purpose="New words")
    group = Group.objects.get(pk=cast.cluster.pk)
    assert group.purpose == "New words"
    assert group.managed_by == cast.partnership


def test_two_who_choose_features_at_once_are_asked_what_to_keep(cast, sign_in):
    url, first, second = (
        reverse("clusters:features", args=[cast.cluster.slug]),
        sign_in(cast.organiser),
        sign_in(cast.officer),
    )
    opened = first.get(url)
    press(second, second.get(url), features=["funding"])
    assert Group.objects.get(pk=cast.cluster.pk).features == ["funding"]
    assert "Someone else changed this" in words(press(first, opened, features=["stories"]))
    assert "funding" in Group.objects.get(pk=cast.cluster.pk).features
