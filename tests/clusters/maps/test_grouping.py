"""Clusters and schools as a list: public, printable and downloadable, with roles in place of people."""

import csv
import io

import pytest
from django.utils import timezone

from clusters import actions
from clusters.maps import grouping
from clusters.models import Group
from clusters.permissions.table import Job
from tests import factories
from tests.pages import queries, text, words

PAGE, DOWNLOAD = "/grouping-model/", "/grouping-model-801.csv"


def groups(cast):
    """{name: group} of Ashworth, in the order of the list."""
    return {group.name: group for group in grouping.groups_of(cast.ashworth)}


def rows_of(client, group):
    """The rows of one group in the download, by the names of their columns."""
    table = csv.DictReader(io.StringIO(client.get(DOWNLOAD).content.decode("utf-8-sig")))
    return [row for row in table if row["Group"].endswith(group)]


def test_clusters_come_first_by_phase_and_closed_groups_not_at_all(cast):
    factories.cluster("Academic board", phase="secondary")
    factories.cluster("Former cluster", closed_at=timezone.now())
    Group.objects.create(kind="network", authority=cast.ashworth, name="A round table", slug="a-round-table")
    factories.partnership("A learning partnership")

    found = [(name, group.full_kind) for name, group in groups(cast).items()]

    assert found == [
        ("North cluster", "Primary cluster"),
        ("Academic board", "Secondary cluster"),
        ("North governors", "Governor group"),
        ("A learning partnership", "Partnership"),
        ("A round table", "Network"),
    ]


def test_each_organiser_is_named_by_the_job_that_counts_there(cast):
    factories.post(cast.organiser, cast.far_away, Job.GOVERNOR, starts_on="2020-09-01")
    factories.post(factories.person("lead@partnership.example", "Partnership lead"), cast.governors)
    factories.post(factories.person(joined_at=None, is_active=False), cast.governors)
    factories.post(cast.officer, cast.governors)

    found = groups(cast)

    assert found["North cluster"].organised_by == ["Head teacher, Brook Lane Primary School"]
    assert set(found["North governors"].organised_by) == {"Organiser", "Governance officer, Ashworth"}


def test_the_page_tells_the_public_roles_and_no_names_or_addresses(cast, client):
    cast.organiser.name = "Someone in person"
    cast.organiser.save()
    managed = factories.cluster("South cluster", cast.far_away, managed_by=cast.cluster)

    page = text(client.get(PAGE))

    assert "Head teacher, Brook Lane Primary School" in page
    assert "Far Away (Elsewhere)" in page
    assert managed.get_absolute_url() in page
    assert "Someone in person" not in page
    assert "@" not in page


def test_the_download_has_a_row_for_each_member_and_for_an_empty_group(cast, client):
    cast.cluster.memberships.filter(school=cast.moss_bank).update(ends_on="2025-09-01")
    factories.cluster("=HYPERLINK()", managed_by=cast.cluster)
    Group.objects.filter(name="=HYPERLINK()").update(area="@here")

    (member,), (empty,) = rows_of(client, "North cluster"), rows_of(client, "HYPERLINK()")

    assert (member["Member"], member["URN"]) == ("Brook Lane Primary School", str(cast.brook_lane.urn))
    assert (member["Organisers"], member["Governor group"]) == (
        "Head teacher, Brook Lane Primary School",
        "North governors",
    )
    assert (empty["Managed by"], empty["Member"]) == ("North cluster", "")
    assert (empty["Group"], empty["Area"]) == ("'=HYPERLINK()", "'@here")  # no formula for a spreadsheet


def test_visitors_share_a_copy_and_people_who_are_signed_in_see_what_changed(cast, client, sign_in, settings):
    memory = {"BACKEND": "django.core.cache.backends.locmem.LocMemCache"}
    settings.CACHES = {**settings.CACHES, "template_fragments": memory}
    client.get(PAGE)
    Group.objects.filter(pk=cast.cluster.pk).update(name="South cluster")

    assert "South cluster" not in text(client.get(PAGE))
    assert "South cluster" in text(sign_in(cast.officer).get(PAGE))


def test_an_empty_portal_says_so(db, client):
    assert "There are no groups yet." in text(client.get(PAGE))


@pytest.mark.parametrize("count", [1, 5])
def test_it_takes_few_queries(cast, client, count):
    for _ in range(count):
        school = factories.school()
        cluster = factories.cluster(None, school)
        factories.governor_group(None, school, matched_cluster=cluster, managed_by=cluster)
        head = factories.person()
        factories.post(head, school)
        factories.post(head, cluster)

    assert [queries(client, page) for page in (PAGE, DOWNLOAD)] == [7, 7]


def test_the_public_list_names_no_governor_group_that_is_closed(cast, sign_in, client):
    actions.close(cast.governors, reason="Nobody comes", by=cast.officer)

    assert str(cast.governors) not in text(client.get("/grouping-model-801.csv"))


def test_the_public_page_names_no_governor_group_that_is_closed(cast, sign_in):
    actions.close(cast.governors, reason="Nobody comes", by=cast.officer)

    assert str(cast.governors) not in words(sign_in(cast.member).get("/grouping-model/"))


def test_the_public_list_names_no_closed_partnership_as_manager(cast, sign_in):
    cast.cluster.managed_by = cast.partnership
    cast.cluster.save()
    actions.close(cast.partnership, reason="Over", by=cast.officer)

    assert "Managed by" not in words(sign_in(cast.member).get("/grouping-model/"))
