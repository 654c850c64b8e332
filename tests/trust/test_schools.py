"""Nobody attaches another authority's school to a group, a list or an authority of their own."""

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from clusters import tasks
from clusters.models import ImportRun, Membership, Post, School, Succession
from tests import factories, register_files
from tests.pages import day_in, today_in
from tests.present import NOW

SAVE = {**day_in("starts_on", NOW), "step": "save"}


@pytest.fixture
def upload(here, sign_in):
    """Bring a hand-typed file in through the officer's page."""

    def bring_in(content, name):
        officer = sign_in(here.officer)
        officer.post(reverse("clusters:register", args=["801"]), {"file": SimpleUploadedFile(name, content)})
        for _ in ("tried out", "brought in"):
            run = ImportRun.objects.latest("pk")
            tasks.read_file(run.pk)
            officer.post(run.get_absolute_url())

    return bring_in


def test_a_partnership_lead_cannot_make_a_foreign_school_a_member(here, there, sign_in):
    page = reverse("partnerships:add_schools", args=[here.partnership.slug])

    sign_in(here.organiser).post(page, {"text": str(there.school.urn), **SAVE})

    assert not Membership.objects.filter(group=here.partnership, school=there.school).exists()
    members = reverse("partnerships:membership", args=[here.partnership.slug])
    assert sign_in(there.organiser).get(members).status_code == 404


def test_an_officer_cannot_put_a_foreign_school_into_a_cluster_and_read_who_leads_it(here, there, sign_in):
    browser = sign_in(here.officer)
    page = reverse("clusters:put_in", args=[here.cluster.slug])

    checked = browser.post(page, {"text": str(there.school.urn), **today_in("starts_on")})
    browser.post(page, {"text": str(there.school.urn), **SAVE})
    group = browser.get(here.cluster.get_absolute_url())

    assert not Membership.objects.filter(group=here.cluster, school=there.school).exists()
    assert there.heads[0].name not in checked.content.decode() + group.content.decode()


def test_a_partnership_lead_reads_no_names_of_a_foreign_school(here, there, sign_in):
    page = reverse("partnerships:add_schools", args=[here.partnership.slug])

    checked = sign_in(here.organiser).post(page, {"text": str(there.school.urn), **today_in("starts_on")})

    assert there.school.name in checked.content.decode()
    assert there.heads[0].name not in checked.content.decode()


def test_a_working_party_takes_no_school_without_its_word(here, sign_in):
    page = reverse("partnerships:new_working_party", args=[here.partnership.slug])
    said = {"name": "Reading", "purpose": "Read", "seats": ["head"], "profile": "informal"}

    sign_in(here.organiser).post(page, {**said, "schools": [school.pk for school in here.schools]})

    joined = Membership.objects.filter(group__name="Reading").values_list("school", flat=True)
    assert list(joined) == [here.school.pk]  # the school that the organiser leads


def test_a_hand_typed_register_file_takes_no_school_over(here, there, upload, sign_in):
    school = there.school
    row = register_files.school(school.urn, "Taken over", **{"EstablishmentStatus (name)": "Closed"})

    upload(register_files.written([row]), "edubasealldata20261101.csv")

    school.refresh_from_db()
    assert (school.authority, school.is_closed) == (there.authority, False)
    assert "Taken over" not in school.name
    assert sign_in(there.officer).get(reverse("clusters:rename_school", args=[school.pk])).status_code == 200


def test_a_hand_typed_file_of_links_gives_nobody_a_post_at_a_foreign_school(here, there, upload, sign_in):
    mine, foreign = here.school, there.school
    School.objects.filter(pk=foreign.pk).update(opened_on="2026-09-01")
    upload(register_files.links((mine.urn, foreign.urn, "Successor")), "links_edubasealldata20261101.csv")
    succession = Succession.objects.get(predecessor=mine)

    people = Post.objects.filter(school=mine).values_list("pk", flat=True)
    sign_in(here.officer).post(succession.get_absolute_url(), {"people": list(people)})

    assert not Post.objects.filter(school=foreign, user__in=[*here.heads, *here.sbms, *here.chairs]).exists()
    assert sign_in(here.heads[0]).get(reverse("ledger:statement", args=[foreign.pk])).status_code == 403
    assert not Membership.objects.filter(school=foreign, group=here.cluster).exists()


def test_a_hand_typed_file_of_links_makes_no_head_teacher_within_the_authority(here, upload, sign_in):
    mine, neighbour = here.schools[:2]
    School.objects.filter(pk=neighbour.pk).update(opened_on="2026-09-01")
    upload(register_files.links((mine.urn, neighbour.urn, "Successor")), "links_edubasealldata20261101.csv")
    succession = Succession.objects.get(predecessor=mine)

    sign_in(here.officer).post(succession.get_absolute_url(), {"x": "x"})

    assert sign_in(here.heads[0]).get(reverse("ledger:statement", args=[neighbour.pk])).status_code == 403


def test_a_governor_group_takes_no_foreign_school_from_its_cluster(here, there, sign_in):
    """A school that agreed to be in the cluster has not agreed that its governors meet too."""
    factories.membership(here.cluster, there.school)
    said = {"name": "Governors", "matched_cluster": here.cluster.pk, "state": "proposed", "seats": ["governor"]}
    said |= {"with_schools": "on", "profile": "forum"}

    sign_in(here.officer).post(reverse("clusters:new_governor_group", args=["801"]), said)

    members = Membership.objects.filter(group__name="Governors")
    assert members.filter(school__in=here.schools).count() == 3
    assert not members.filter(school=there.school).exists()


def test_a_hand_typed_file_of_links_puts_no_school_into_a_foreign_group(here, there, upload, sign_in, news_to):
    """One school of this authority is in the other's partnership; the file says that all its others follow it."""
    member, others = here.schools[0], here.schools[1:]
    factories.membership(there.partnership, member)
    School.objects.filter(pk=member.pk).update(status=School.Status.PROPOSED_TO_CLOSE)
    School.objects.filter(pk__in=[school.pk for school in others]).update(opened_on="2026-09-01")
    links = register_files.links(*((member.urn, school.urn, "Successor - Split School") for school in others))
    upload(links, "links_edubasealldata20261101.csv")

    for succession in Succession.objects.all():
        sign_in(here.officer).post(succession.get_absolute_url(), {"x": "x"})

    assert not Membership.objects.filter(group=there.partnership, school__in=others).exists()
    assert any(f"{member} has left" in line for line in news_to(there.organiser))
