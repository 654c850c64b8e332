"""Changing one thing about a group leaves the rest as it is."""

import pytest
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


@pytest.mark.parametrize(
    ("changed", "link", "closed"),
    [("governors", "matched_cluster", "cluster"), ("cluster", "managed_by", "partnership")],
)
def test_a_group_keeps_its_link_to_one_that_has_closed(cast, sign_in, changed, link, closed):
    group, other = getattr(cast, changed), getattr(cast, closed)
    Group.objects.filter(pk=group.pk).update(**{link: other})
    groups.close(other, reason="For a term", by=cast.officer)

    submit(sign_in(cast.officer), "clusters:edit_group", group.slug, purpose="New words")

    group.refresh_from_db()
    assert (group.purpose, getattr(group, link)) == ("New words", other)


def test_two_who_choose_features_at_once_are_asked_what_to_keep(cast, sign_in):
    url = reverse("clusters:features", args=[cast.cluster.slug])
    first, second = sign_in(cast.organiser), sign_in(cast.officer)
    opened = first.get(url)
    press(second, second.get(url), features=["funding"])
    assert Group.objects.get(pk=cast.cluster.pk).features == ["funding"]
    assert "Someone else changed this" in words(press(first, opened, features=["stories"]))
    assert "funding" in Group.objects.get(pk=cast.cluster.pk).features
