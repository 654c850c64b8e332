"""The pages that put partners in groups, and a partner's own page."""

import pytest
from django.urls import reverse

from clusters.models import School
from clusters.partners.actions import why_not_led
from clusters.permissions.table import Job
from tests import factories
from tests.pages import press, queries, send, submit, text, today_in, words


@pytest.fixture
def organiser(cast, sign_in):
    return sign_in(cast.organiser)


def test_an_organisation_is_added_by_name_or_from_the_list(cast, organiser):
    page = reverse("clusters:add_partner", args=[cast.cluster.slug])

    def add(**typed):
        return text(send(organiser, page, **{**today_in("starts_on"), **typed}))

    assert "If there’s nobody to ask, it’s added straight away" in text(organiser.get(page))
    assert "Choose an organisation, or enter the name of another one" in add()
    assert "Choose what sort of organisation it is" in add(name="College")
    assert "Enter both the name and the email address" in add(name="College", kind="college", leader_name="Maya Patel")
    assert "South College is in North cluster." in add(name="South College", kind="college")
    assert "South College is already a member" in add(name="south college", kind="college")
    assert "South College" not in text(organiser.get(page))
    west = factories.partner("West College", area=cast.ashworth)
    assert "There’s already an organisation with this name" in add(name="west college", kind="college")
    assert "West College is in North cluster." in add(organisation=west.pk)
    later = add(name="New College", kind="college", starts_on_month=2, starts_on_year=2027)
    assert "New College joins North cluster on Tuesday 23 February 2027." in later
    assert "already in North cluster, or has been invited" in add(organisation=west.pk)


def test_whoever_names_a_leader_for_an_organisation_that_has_one_is_told_what_to_do(cast, organiser):
    college = factories.partner("West College", area=cast.ashworth)
    factories.post(factories.person(), college, Job.HEAD)
    page, typed = reverse("clusters:add_partner", args=[cast.cluster.slug]), today_in("starts_on")
    typed["organisation"] = college.pk

    refused = send(organiser, page, **typed, leader_name="Maya Patel", leader_email="maya@college.example")

    assert "Leave “Who leads it?” empty" in text(refused)
    assert "West College has been invited" in text(send(organiser, page, **typed))


def test_an_organiser_invites_the_leader_of_a_member_by_name(cast, organiser):
    college = factories.partner("South College")
    membership = factories.membership(cast.cluster, college)
    page = reverse("clusters:invite_leader", args=[membership.pk])

    assert page in text(organiser.get(cast.cluster.get_absolute_url()))
    said = text(send(organiser, page, name="Maya Patel", email="maya@college.example"))

    assert "The invitation is on its way." in said
    assert college.posts.get().user.email == "maya@college.example"


def test_the_principal_invites_colleagues_to_jobs_that_a_college_has(cast, sign_in):
    page = reverse("clusters:invite_to_school", args=[cast.college.pk])
    principal = sign_in(cast.principal)

    shown = text(principal.get(page))
    assert "Finance manager" in shown
    assert "School business manager" not in shown
    checked = text(send(principal, page, job=Job.SBM, name="Jo", email="jo@college.example", **today_in("starts_on")))

    assert "Finance manager" in checked


def test_its_page_says_what_it_is_and_to_its_people_who_works_there(cast, client, sign_in):
    shown, own = (text(each.get(cast.college.get_absolute_url())) for each in (client, sign_in(cast.principal)))

    assert "College, Ashworth" in shown
    assert "North cluster" in shown
    for said in ("URN", "Pupils", "principal, East College"):
        assert said not in shown
    assert "principal, East College" in own
    assert reverse("ledger:statement", args=[cast.college.pk]) in own


@pytest.mark.parametrize("rows", [1, 5])
def test_the_pages_take_few_queries(cast, sign_in, organiser, rows):
    principal = sign_in(cast.principal)
    for number in range(rows):
        college = factories.partner(f"College {number}")
        factories.post(factories.person(), college)
        factories.membership(cast.cluster, college)
        factories.membership(factories.cluster(), cast.college)
    address = reverse("clusters:add_partner", args=[cast.cluster.slug])

    assert (queries(organiser, address), queries(principal, cast.college.get_absolute_url())) == (4, 8)


def test_a_college_makes_members_of_the_schools_it_meets_with(cast, sign_in):
    meeting = factories.meeting(cast.cluster, cast.organiser, cast.brook_lane)
    principal = sign_in(cast.principal)

    principal.post(f"{reverse('meetings:answer', args=[meeting.pk])}?school={cast.college.pk}", {"answer": "coming"})
    shown = text(principal.get(meeting.get_absolute_url()))

    assert "1 of 3 members is coming" in shown


def test_no_organisation_passes_for_a_school(cast, organiser):
    page = reverse("clusters:add_partner", args=[cast.cluster.slug])

    said = text(send(organiser, page, name="Moss Bank primary school", kind="other", **today_in("starts_on")))

    assert "There is a school with this name" in said
    assert not School.objects.partners().exists()


def test_nor_does_it_get_the_name_of_a_school_later(cast, sign_in):
    page = reverse("clusters:rename_school", args=[cast.college.pk])

    said = text(send(sign_in(cast.principal), page, local_name="Moss Bank Primary School"))

    assert "There is a school with this name" in said


def test_a_working_party_does_not_stop_the_lead_from_inviting_the_first_leader(cast):
    college = factories.partner("South College", area=cast.ashworth)
    for group in (cast.partnership, factories.working_party(cast.partnership)):
        factories.membership(group, college)

    assert not why_not_led(college, cast.partnership, by=cast.lead)


@pytest.fixture
def add_east_college(cast, sign_in):
    """Someone of another council types the name of the college."""
    assert cast.principal
    page, client = reverse("clusters:add_partner", args=[cast.foreign_cluster.slug]), sign_in(cast.outsider)
    return lambda **typed: text(send(client, page, name="east college", **today_in("starts_on"), **typed))


def test_a_partner_of_another_council_is_invited_and_keeps_its_leader(cast, add_east_college):
    asked = add_east_college(kind="college")
    assert "Choose which organisation you mean" in asked
    assert "East College, Ashworth" in asked

    said = add_east_college(namesake=cast.college.pk, leader_name="A Friend", leader_email="friend@example.org")

    assert "East College has been invited" in said
    assert School.objects.partners().get() == cast.college
    assert not cast.foreign_cluster.memberships.filter(school=cast.college).exists()
    assert cast.college.posts.get().user == cast.principal


def test_two_councils_can_each_have_a_partner_of_one_name(cast, add_east_college):
    assert "Choose what sort of organisation it is" in add_east_college(namesake="new")
    assert "east college is in" in add_east_college(namesake="new", kind="college")
    assert School.objects.partners().called("East College").count() == 2


def test_a_partner_of_another_council_without_a_leader_is_not_put_in(cast, add_east_college):
    west = factories.partner("West College", area=cast.ashworth)
    assert "Choose which organisation you mean" in add_east_college(namesake=west.pk)

    cast.college.posts.all().delete()
    add_east_college(namesake=cast.college.pk, kind="college")

    assert not cast.foreign_cluster.memberships.filter(school__in=[west, cast.college]).exists()


def test_a_partner_says_where_it_is(cast, client, sign_in):
    page, principal = reverse("clusters:partner_address", args=[cast.college.pk]), sign_in(cast.principal)
    assert "Add the address" in text(principal.get(cast.college.get_absolute_url()))

    assert "Enter a full UK postcode" in text(send(principal, page, street="1 Deane Road", postcode=""))
    assert "town" in send(principal, page, town="Pay 20-00-00 12345678", postcode="BL3 5BG").context["form"].errors
    assert "Change the address" in text(send(principal, page, street="1 Deane Road", town="Bolton", postcode="bl35bg"))

    assert "1 Deane Road, Bolton, BL3 5BG" in text(client.get(cast.college.get_absolute_url()))


def test_the_address_of_a_school_is_the_registers(cast, sign_in):
    assert sign_in(cast.member).get(reverse("clusters:partner_address", args=[cast.moss_bank.pk])).status_code == 404


def add_by_name(cast, client, **typed):
    page = reverse("clusters:add_partner", args=[cast.foreign_cluster.slug])
    return words(send(client, page, name="East College", **today_in("starts_on"), **typed))


def test_a_group_cannot_get_a_second_member_with_the_name_of_its_partner_of_another_council(cast, sign_in):
    assert cast.principal
    factories.membership(cast.foreign_cluster, cast.college)
    (
        add_by_name(
            cast,
            sign_in(cast.outsider),
            namesake="new",
            kind="college",
            leader_name="A Friend",
            leader_email="f@example.org",
        )
    )
    assert School.objects.filter(name="East College").count() == 1
    assert cast.foreign_cluster.memberships.filter(school__name="East College").count() == 1


def test_a_partner_of_another_council_cannot_take_the_name_of_a_school_in_its_group(cast, sign_in):
    school = cast.foreign_cluster.memberships.first().school
    factories.membership(cast.foreign_cluster, cast.college)
    submit(sign_in(cast.principal), "clusters:rename_school", cast.college.pk, local_name=str(school))
    assert str(School.objects.get(pk=cast.college.pk)) != str(school)


def test_the_partner_of_another_council_that_was_chosen_is_invited_though_the_own_council_has_its_name(cast, sign_in):
    assert cast.principal
    factories.partner("East College", area=cast.foreign_cluster.authority)
    client = sign_in(cast.outsider)
    assert "East College, Ashworth" in add_by_name(cast, client)
    said = add_by_name(cast, client, namesake=cast.college.pk)
    assert "has been invited" in said


def test_a_governor_group_offers_to_invite_representatives_only_of_schools(cast, sign_in):
    membership = factories.membership(cast.governors, cast.college)
    shown = text(sign_in(cast.officer).get(cast.governors.get_absolute_url()))
    assert "Invite representatives" in shown
    assert reverse("clusters:invite_representatives", args=[membership.pk]) not in shown


def test_no_organisation_passes_for_a_member_from_another_council(cast, organiser):
    factories.membership(cast.cluster, cast.far_away)
    page = reverse("clusters:add_partner", args=[cast.cluster.slug])

    said = text(send(organiser, page, name="Far Away", kind="other", **today_in("starts_on")))

    assert "There is a school with this name" in said


def test_an_organisation_that_gave_notice_can_be_added_again(cast, organiser):
    college = factories.partner("West College", area=cast.ashworth)
    factories.membership(cast.cluster, college, ends_on="2027-11-23")
    page = organiser.get(reverse("clusters:add_partner", args=[cast.cluster.slug]))
    assert "West College" in text(page)

    added = press(organiser, press(organiser, page, organisation=college.pk, starts_on_year=2027))

    assert "West College joins North cluster on Tuesday 23 November 2027." in words(added)


def test_a_partner_of_another_council_is_not_chosen_by_its_number(cast, organiser):
    theirs = factories.partner("Far College", area=cast.elsewhere)

    refused = submit(organiser, "clusters:add_partner", cast.cluster.slug, organisation=theirs.pk)

    assert "Far College" not in text(refused)
    assert list(refused.context["form"].errors) == ["organisation"]
