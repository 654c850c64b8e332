"""The pages that make and change groups and say which schools are in them."""

from datetime import date, timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from clusters import actions, history, members
from clusters.models import Group, Membership, SchoolInvitation, Succession
from clusters.permissions.table import Job
from common import dates
from tests import factories
from tests.closing import follows
from tests.pages import confirm, day_in, pages_in, press, queries, send, submit, text, today_in, words

CLUSTER = {"name": "South cluster", "phase": "primary", "area": "Horwich", "seats": ["head"], "profile": "informal"}


at = pages_in("clusters")


@pytest.fixture
def officer(cast, sign_in):
    return sign_in(cast.officer)


@pytest.fixture
def membership(cast):
    """Moss Bank's in the cluster."""
    return cast.cluster.memberships.get(school=cast.moss_bank)


def as_opened(response, **typed):
    """What a browser posts from the form of `response` after `typed`."""
    form = response.context["form"]
    return {field.html_name: field.value() for field in form if field.value() is not None} | typed


# --- making and changing ------------------------------------------------------------------------------


def test_a_cluster_is_made_for_the_authority_and_its_schools_come_next(cast, officer):
    page = send(officer, at("new_cluster", cast.ashworth), **CLUSTER, managed_by=cast.cluster.pk)

    made = Group.objects.clusters().get(name="South cluster")
    assert page.request["PATH_INFO"] == at("put_in", made)
    assert (made.authority, made.area, made.seats, made.managed_by) == (
        cast.ashworth,
        "Horwich",
        [Job.HEAD],
        cast.cluster,
    )


@pytest.mark.parametrize(
    ("typed", "sentence"),
    [
        ({"name": "north   CLUSTER"}, "There’s already a group with this name. Choose another name."),
        ({"seats": []}, "Choose"),
        ({"phase": ""}, "Choose"),
        ({"managed_by": "foreign"}, "Choose"),
    ],
)
def test_what_is_missing_or_taken_is_said_and_nothing_is_lost(cast, officer, typed, sentence):
    if "managed_by" in typed:
        typed = {"managed_by": cast.foreign_cluster.pk}

    page = send(officer, at("new_cluster", cast.ashworth), **{**CLUSTER, "purpose": "Long words.", **typed})

    assert sentence in text(page)
    assert "Long words." in text(page)
    assert not Group.objects.filter(area="Horwich").exists()


def test_a_governor_group_is_made_and_a_cluster_has_only_one(cast, officer):
    page, south = at("new_governor_group", cast.ashworth), factories.cluster("South cluster", factories.school())
    typed = {"state": "proposed", "seats": ["governor"], "profile": "forum", "with_schools": "on"}

    made = send(officer, page, name="South governors", matched_cluster=south.pk, **typed)
    refused = send(officer, page, name="More", matched_cluster=south.pk, **typed)

    assert "South governors is set up." in text(made)
    assert south.governor_group.memberships.count() == 1
    assert "This cluster has a governor group already" in text(refused)


def test_an_organiser_changes_the_description_and_not_what_the_authority_decides(cast, sign_in):
    browser, page = sign_in(cast.organiser), at("edit_group", cast.cluster)

    opened = browser.get(page)
    browser.post(page, as_opened(opened, purpose="We meet.", name="Mine", seats=["teacher"]))

    stored = Group.objects.get(pk=cast.cluster.pk)
    assert set(opened.context["form"].fields) == {"area", "purpose", "opened"}
    assert (stored.purpose, stored.name, stored.seats) == ("We meet.", "North cluster", [Job.HEAD])


def test_the_later_of_two_is_shown_what_changed_and_keeps_what_they_typed(cast, officer, sign_in):
    page, organiser = at("edit_group", cast.cluster), sign_in(cast.organiser)
    mine = as_opened(officer.get(page), purpose="Mine", managed_by="")
    organiser.post(page, as_opened(organiser.get(page), purpose="Theirs", area="Their area"))

    response = officer.post(page, mine)

    form = response.context["form"]
    assert "Someone else changed this while you had it open" in text(response)
    assert "Theirs" in text(response)
    assert (form["purpose"].value(), form["area"].value()) == ("Mine", "Their area")


def test_history_goes_back_page_by_page(cast, sign_in):
    for number in range(25):
        history.record(f"did thing {number}.", by=cast.organiser, group=cast.cluster)
    client, page = sign_in(cast.member), at("group_history", cast.cluster)

    first = client.get(page)
    second = client.get(page + first.context["lines"].next_url)

    assert ["did thing 24." in text(first), "did thing 4." in text(first)] == [True, False]
    assert "did thing 4." in text(second)
    assert second.context["lines"].next_url == ""


# --- schools ---------------------------------------------------------------------------------------------


def test_a_cluster_is_offered_schools_in_no_cluster_and_a_governor_group_all_it_lacks(cast, officer):
    free, busy = factories.school("Free Primary School"), factories.school("Busy Primary School")
    factories.cluster("East cluster", busy)
    factories.school("Shut Primary School", status="closed")

    offered = [officer.get(at("put_in", group)).context["form"] for group in (cast.cluster, cast.governors)]

    assert [list(form.fields["schools"].queryset) for form in offered] == [[free], [busy, free]]


def test_ticked_and_pasted_schools_are_checked_before_anything_is_saved(cast, officer):
    page, ticked, pasted = at("put_in", cast.cluster), factories.school("Hill School"), factories.school("Dale School")
    factories.post(factories.person(name="Head, Dale"), pasted)
    factories.cluster("East cluster", pasted)
    lines = f"{pasted.urn}\nMoss Bank Primary School\n{cast.far_away.urn}\nNo such place"

    asked = send(officer, page, schools=[ticked.pk], text=lines, **today_in("starts_on"))
    assert "Which school is “No such place”?" in text(asked)
    answer = {asked.context["form"].lines[-1].question: "leave-out"}
    checked = send(officer, page, schools=[ticked.pk], text=lines, **today_in("starts_on"), **answer)
    shown = text(checked)
    assert "Head, Dale, head teacher" in shown
    assert "Dale School (East cluster)" in shown
    assert "Invited" in shown
    assert str(cast.outsider) not in shown
    assert "Add 2 schools and invite 1 school" in shown
    assert not ticked.memberships.exists()
    confirm(officer, checked)

    assert {each.school for each in Membership.objects.filter(group=cast.cluster)} >= {ticked, pasted}
    assert SchoolInvitation.objects.get().school == cast.far_away


def test_an_answer_that_was_not_offered_is_refused(cast, officer):
    page, hill = at("put_in", cast.cluster), factories.school("Hill School")
    typed = {"text": "No such place", **today_in("starts_on")}
    question = send(officer, page, **typed).context["form"].lines[0].question

    officer.post(page, {**typed, question: str(hill.pk), "step": "save"})

    assert not hill.memberships.exists()


@pytest.mark.parametrize(
    ("typed", "sentence"),
    [
        ({}, "Tick at least one school, or enter a URN or a name"),
        ({"text": "x", "starts_on_year": "2206"}, "Check the year"),
        ({"text": "\n".join(map(str, range(1000, 1301)))}, "Paste 300 lines or fewer at a time"),
        ({"text": "Moss Bank Primary School"}, "These schools are already members, or have been invited."),
        ({"text": "Hill\0Top", "schools": "9" * 5000}, "to put right"),
    ],
)
def test_what_is_missing_or_too_much_is_said(cast, officer, typed, sentence):
    factories.school()

    assert sentence in text(officer.post(at("put_in", cast.cluster), {**today_in("starts_on"), **typed}))


def test_a_closed_group_takes_no_schools(cast, officer):
    actions.close(cast.cluster, reason="No longer needed", by=cast.officer)

    assert "nothing can be added or changed" in text(officer.get(at("put_in", cast.cluster)))


def test_a_school_is_taken_out_from_a_day(cast, officer, membership):
    page = reverse("take_out", args=[membership.pk])
    assert "Head teacher, Moss Bank (head teacher)" in text(officer.get(page))

    missing = send(officer, page)
    early = send(officer, page, ends_on_day="1", ends_on_month="9", ends_on_year="2020")
    left = send(officer, page, **today_in("ends_on"))

    assert "Enter the day" in text(missing)
    assert f"The day must be {dates.day(membership.starts_on)} or later" in text(early)
    assert "Moss Bank Primary School is no longer in North cluster from" in text(left)
    assert "left the group on" in text(officer.get(page))


@pytest.fixture
def invitation(cast):
    """Far Away, of another authority, invited to the cluster."""
    actions.put_in(cast.cluster, [cast.far_away], starts_on="2027-01-04", by=cast.officer)
    return SchoolInvitation.objects.get()


def test_whoever_may_answer_for_the_school_finds_the_invitation_and_accepts(cast, invitation, sign_in):
    head = factories.person()
    factories.post(head, cast.far_away)
    client = sign_in(head)
    assert "Join North cluster?" in text(client.get("/"))
    assert not SchoolInvitation.objects.waiting_for(cast.officer)

    page = send(client, invitation.get_absolute_url())

    assert "Far Away Primary School is joining North cluster." in text(page)
    joined = Membership.objects.get(school=cast.far_away, group=cast.cluster)
    assert (f"{joined.starts_on}", joined.accepted_at is not None) == ("2027-01-04", True)


def test_declining_tells_whoever_invited(cast, invitation, sign_in, news_to):
    page = send(sign_in(cast.outsider), invitation.get_absolute_url(), instead="yes")

    assert "Far Away Primary School won’t join North cluster." in text(page)
    assert not Membership.objects.filter(school=cast.far_away, group=cast.cluster).exists()
    assert news_to(cast.officer) == ["North cluster: Far Away Primary School won’t join"]


def test_an_organiser_withdraws_an_invitation(cast, invitation, sign_in):
    client, page = sign_in(cast.organiser), at("invited_schools", cast.cluster)
    assert "No answer yet." in text(client.get(page))

    send(client, page, invitation=invitation.pk)

    assert "No invitations are waiting for a reply." in text(client.get(page))
    assert "This invitation was withdrawn" in text(sign_in(cast.outsider).get(invitation.get_absolute_url()))


@pytest.mark.parametrize("count", [1, 5])
def test_the_pages_take_few_queries(cast, officer, membership, count):
    for _ in range(count):
        factories.cluster(None, factories.school())
        factories.membership(cast.cluster, factories.school())
        factories.school()
        factories.post(factories.person(), cast.moss_bank, Job.HEAD)
        factories.post(factories.person(), cast.cluster, Job.CLERK)
        history.record("did something", by=cast.officer, group=cast.cluster)
    pages = [at(name, cast.ashworth) for name in ("new_cluster", "new_governor_group")]
    pages += [at(name, cast.cluster) for name in ("edit_group", "put_in", "invited_schools", "group_history")]
    pages += [reverse("take_out", args=[membership.pk])]

    assert [queries(officer, page) for page in pages] == [4, 4, 4, 5, 4, 4, 8]


@pytest.mark.parametrize("count", [1, 5])
def test_reading_a_list_takes_few_queries(cast, officer, count, django_assert_num_queries):
    schools = [factories.school(status=status) for status in ("open", "closed") for _ in range(count)]
    lines = "\n".join([*(str(school.urn) for school in schools), *(f"Unknown {number}" for number in range(count))])

    with django_assert_num_queries(8):
        officer.post(at("put_in", cast.cluster), {"text": lines, **today_in("starts_on")})


def test_the_organiser_of_a_working_party_invites_schools_and_appoints_others(cast, sign_in):
    """Each school's own side decides whether it joins."""
    party = factories.working_party(cast.partnership)
    factories.post(cast.organiser, party)
    organiser, put_in = sign_in(cast.organiser), reverse("clusters:put_in", args=[party.slug])

    assert f'href="{put_in}"' in text(organiser.get(party.get_absolute_url()))
    typed = {"text": f"{cast.moss_bank.urn}\n{cast.brook_lane.urn}", **today_in("starts_on")}
    checked = send(organiser, put_in, **typed)
    assert "Add 1 school and invite 1 school" in text(checked)
    confirm(organiser, checked)
    invite = reverse("clusters:invite_to_group", args=[party.slug])
    confirm(organiser, send(organiser, invite, job="organiser", user=cast.member.pk, **today_in("starts_on")))

    own = party.memberships.get()
    assert own.school == cast.brook_lane
    assert party.school_invitations.get().school == cast.moss_bank
    assert [post.user for post in party.posts.offered()] == [cast.member]
    send(organiser, reverse("take_out", args=[own.pk]), **today_in("ends_on"))
    assert not members.member_schools(party)


def test_the_check_page_of_a_school_that_moves_from_another_cluster(cast, sign_in):
    school, day = factories.school("Newfield Primary School"), date(2027, 1, 1)
    factories.cluster("South cluster", school).memberships.update(ends_on=day)
    typed = {"text": str(school.urn), **day_in("starts_on", day)}

    shown = words(submit(sign_in(cast.officer), "clusters:put_in", cast.cluster.slug, **typed))

    assert "This doesn’t add them to North governors" in shown
    assert "South cluster" not in shown


def test_calling_off_a_move_says_from_which_day_to_add_the_school_and_who_is_told(cast, officer, membership):
    day = timezone.localdate() + timedelta(days=30)
    actions.take_out(membership, ends_on=day, by=cast.officer)
    form = officer.get(at("put_in", cast.cluster))

    assert f"leaves on {dates.day(day)}. For a school to stay" in words(press(officer, form, text="Moss Bank"))
    checked = press(officer, form, text="Moss Bank", **day_in("starts_on", day))
    assert f"{cast.moss_bank} stays instead of leaving. Its leaders and the organisers are told" in words(checked)


def test_adding_a_school_that_is_about_to_convert_says_that_its_academy_does_not_join(cast, officer):
    academy = factories.school("Moss Bank Academy")
    Succession.objects.filter(pk=follows(academy, cast.moss_bank).pk).update(
        confirmed_at=timezone.now(), decided_by=cast.officer
    )
    form = officer.get(at("put_in", factories.cluster("South")))
    warning = f"{academy} follows {cast.moss_bank}. It won’t join unless you add it too"

    assert warning in words(press(officer, form, text=str(cast.moss_bank.urn)))
    assert warning not in words(press(officer, form, text=f"{cast.moss_bank.urn}\n{academy.urn}"))


def test_the_invitations_of_another_group_are_neither_shown_nor_withdrawn(cast, invitation, sign_in):
    (school,) = actions.put_in(
        cast.foreign_cluster, [factories.school("Hill Top")], starts_on=timezone.localdate(), by=cast.outsider
    ).invited
    theirs = SchoolInvitation.objects.open().filter(school=school)

    shown = send(sign_in(cast.organiser), at("invited_schools", cast.cluster), invitation=theirs.get().pk)

    assert theirs.exists()
    assert "Hill Top" not in text(shown)


def test_a_governor_group_is_not_matched_to_the_cluster_of_another_council(cast, officer):
    submit(officer, "clusters:edit_group", cast.governors.slug, matched_cluster=cast.foreign_cluster.pk)

    assert Group.objects.get(pk=cast.governors.pk).matched_cluster == cast.cluster
