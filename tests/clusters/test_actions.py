"""Groups are made, changed, closed and opened again; schools come in, are invited and leave."""

from datetime import date, timedelta

import pytest
from django.core.exceptions import ValidationError
from django.utils import timezone

from clusters import actions, members
from clusters.models import Group, HistoryLine, Membership, School, SchoolInvitation
from clusters.permissions.table import Job
from common import editing
from outbox.models import Email
from tests import factories
from tests.together import at_once

SOON = date(2027, 1, 4)


def a_cluster(name="South cluster", **fields):
    authority = fields.pop("authority", None) or factories.authority()
    return Group(kind=Group.Kind.CLUSTER, authority=authority, name=name, phase="primary", seats=[Job.HEAD], **fields)


def governors_of(cluster, name="Governors"):
    authority = cluster.authority if cluster else factories.authority()
    fields = {"authority": authority, "name": name, "matched_cluster": cluster, "seats": [Job.GOVERNOR]}
    return Group(kind=Group.Kind.GOVERNORS, state="established", **fields)


def refused(outcomes):
    return [outcome.messages[0] for outcome in outcomes if isinstance(outcome, ValidationError)]


# --- making and changing ------------------------------------------------------------------------------


def test_a_group_gets_an_address_from_its_name_and_a_line_of_history(cast):
    cluster = actions.create(a_cluster("Horwich & Blackrod"), by=cast.officer)

    assert cluster.slug == "horwich-blackrod"
    line = HistoryLine.objects.get(group=cluster)
    assert str(line) == "Governance officer, Ashworth made the cluster “Horwich & Blackrod”"


def test_addresses_differ_between_authorities_and_need_no_letters(cast):
    here, there, dots = a_cluster(), a_cluster(authority=cast.elsewhere), a_cluster("…")

    slugs = [actions.create(group, by=cast.officer).slug for group in (here, there, dots)]

    assert slugs == ["south-cluster", "south-cluster-2", "group"]


def test_a_governor_group_takes_the_open_schools_of_its_cluster(cast):
    cluster = cast.foreign_cluster
    factories.membership(cluster, factories.school("Shut Primary School", status="closed"))

    actions.establish(governors_of(cluster), with_schools=True, by=cast.outsider)

    assert list(members.member_schools(cluster.governor_group)) == [cast.far_away]


def test_a_new_governor_group_follows_moves_that_are_already_entered(cast):
    cluster, joins = factories.cluster("South", cast.moss_bank), factories.school()
    actions.take_out(cluster.memberships.get(), ends_on=SOON, by=cast.officer)
    actions.put_in(cluster, [joins, factories.partner("West College")], starts_on=SOON, by=cast.officer)
    factories.membership(cluster, cast.far_away, starts_on=SOON)

    group = actions.establish(governors_of(cluster), with_schools=True, by=cast.officer)

    periods = set(group.memberships.values_list("school", "starts_on", "ends_on"))
    assert periods == {(cast.moss_bank.pk, timezone.localdate(), SOON), (joins.pk, SOON, None)}
    assert group.school_invitations.values_list("school", "starts_on").get() == (cast.far_away.pk, SOON)
    assert group.history.filter(text__endswith="when it leaves South").get().school == cast.moss_bank


def test_a_governor_group_without_a_cluster_has_no_schools(cast):
    group = actions.establish(governors_of(None), with_schools=True, by=cast.officer)

    assert not group.memberships.exists()


def test_what_was_changed_is_on_record_and_raises_the_version(cast):
    actions.change(cast.cluster, seen=1, by=cast.officer)
    assert not HistoryLine.objects.exists()

    cast.cluster.name, cast.cluster.area = "North and east cluster", "Horwich"
    actions.change(cast.cluster, seen=1, by=cast.officer)

    assert Group.objects.get(pk=cast.cluster.pk).version == 2
    assert HistoryLine.objects.get(group=cast.cluster).text == "changed the group’s name, area"


@pytest.mark.django_db(transaction=True)
def test_officers_who_make_a_group_of_one_name_at_once_make_one(cast):
    outcomes = at_once(*[lambda: actions.create(a_cluster(), by=cast.officer)] * 3)

    assert Group.objects.filter(name="South cluster").count() == 1
    assert refused(outcomes) == ["There’s already a group with this name. Choose another name."] * 2


@pytest.mark.django_db(transaction=True)
def test_one_cluster_gets_one_governor_group_however_many_are_made_at_once(cast):
    new = [governors_of(cast.foreign_cluster, name) for name in ("One", "Two")]
    outcomes = at_once(*[lambda group=group: actions.create(group, by=cast.outsider) for group in new])

    assert len(refused(outcomes)) == 1


@pytest.mark.django_db(transaction=True)
def test_two_who_change_a_group_at_once_do_not_overwrite_each_other(cast):
    renamed, moved = (Group.objects.get(pk=cast.cluster.pk) for _ in range(2))
    renamed.name, moved.area = "Upper cluster", "Horwich"
    outcomes = at_once(
        *[lambda group=group: actions.change(group, seen=1, by=cast.officer) for group in (renamed, moved)]
    )

    assert sorted(type(outcome).__name__ for outcome in outcomes) == ["Group", "Overtaken"]
    stored = Group.objects.get(pk=cast.cluster.pk)
    assert (stored.name, stored.area) in {("Upper cluster", ""), ("North cluster", "Horwich")}


# --- closing and opening again ---------------------------------------------------------------------------


@pytest.fixture
def closed(cast):
    """The cluster, closed by the officer."""
    return actions.close(cast.cluster, reason="The schools have joined West cluster", by=cast.officer)


def test_closing_tells_everyone_in_the_group_why_and_once(cast, closed, told):
    line = ["Governance officer, Ashworth closed this group: The schools have joined West cluster"]
    assert told() == {"head@brooklane.example": line, "head@mossbank.example": line}
    last = HistoryLine.objects.latest("pk")
    assert (last.actor, last.group, last.text) == (
        cast.officer,
        cast.cluster,
        "closed the group: The schools have joined West cluster",
    )

    with pytest.raises(ValidationError, match="North cluster was closed"):
        actions.close(cast.cluster, reason="Again", by=cast.officer)
    with pytest.raises(ValidationError, match="North cluster was closed"):
        actions.use(cast.cluster, [Group.Feature.FUNDING], by=cast.officer)
    assert told() == {}


def test_opening_again_brings_its_people_back_and_tells_them(cast, closed, told):
    told()
    actions.reopen(closed, by=cast.officer)

    assert HistoryLine.objects.latest("pk").text == "opened the group again"
    assert told().keys() == {"head@brooklane.example", "head@mossbank.example"}
    with pytest.raises(ValidationError, match="North cluster is already open"):
        actions.reopen(cast.cluster, by=cast.officer)


def test_an_edit_begun_before_does_not_undo_what_the_group_uses(cast):
    actions.use(Group.objects.get(pk=cast.cluster.pk), [Group.Feature.FUNDING], by=cast.organiser)

    with pytest.raises(editing.Overtaken):
        actions.change(cast.cluster, seen=1, by=cast.organiser)


def test_an_edit_begun_before_does_not_open_it_by_accident(cast, closed):
    cast.cluster.purpose = "To meet"

    with pytest.raises(editing.Overtaken):
        actions.change(cast.cluster, seen=1, by=cast.organiser)

    assert Group.objects.get(pk=closed.pk).closed_at


# --- schools ---------------------------------------------------------------------------------------------


@pytest.fixture
def membership(cast):
    """Moss Bank's in the cluster."""
    return cast.cluster.memberships.select_related("school", "group").get(school=cast.moss_bank)


def test_schools_join_from_a_day_and_those_that_are_in_are_named(cast):
    third = factories.school("Third Primary School")

    done = actions.put_in(cast.cluster, [third, cast.moss_bank, third], starts_on=SOON, by=cast.officer)
    again = actions.put_in(cast.cluster, [third], starts_on=SOON - timedelta(days=9), by=cast.officer)

    assert (done.new, done.invited, [each.school for each in done.already]) == ([third], [], [cast.moss_bank])
    assert (again.new, [each.school for each in again.already]) == ([], [third])
    assert third in members.member_schools(cast.cluster, SOON)
    assert third not in members.member_schools(cast.cluster, SOON - timedelta(days=1))


def test_a_closed_school_is_refused_by_name_and_a_closed_group_altogether(cast, membership):
    shut = factories.school("Shut Primary School", status="closed")
    with pytest.raises(ValidationError, match="Leave out: Shut Primary School"):
        actions.put_in(cast.cluster, [shut], starts_on=SOON, by=cast.officer)

    actions.close(cast.cluster, reason="No longer needed", by=cast.officer)
    with pytest.raises(ValidationError, match="was closed"):
        actions.put_in(cast.cluster, [factories.school()], starts_on=SOON, by=cast.officer)


def test_a_school_that_has_left_is_not_taken_out_from_an_earlier_day(cast, membership):
    actions.take_out(membership, ends_on=timezone.localdate(), by=cast.officer)

    with pytest.raises(ValidationError, match="is already leaving the group"):
        actions.take_out(membership, ends_on=date(2026, 9, 1), by=cast.officer)


def test_a_school_leaves_on_a_day_once_and_can_come_back(cast, membership):
    with pytest.raises(ValidationError, match="The end date must be the same as or after the start date"):
        actions.take_out(membership, ends_on=date(2020, 1, 1), by=cast.officer)

    actions.take_out(membership, ends_on=SOON, by=cast.officer)

    assert cast.moss_bank in members.member_schools(cast.cluster, SOON - timedelta(days=1))
    assert cast.moss_bank not in members.member_schools(cast.cluster, SOON)
    line = HistoryLine.objects.get(school=cast.moss_bank)
    assert line.text == "took Moss Bank Primary School out of North cluster from Monday 4 January 2027"
    with pytest.raises(ValidationError, match="is already leaving the group on Monday 4 January 2027"):
        actions.take_out(membership, ends_on=SOON, by=cast.officer)
    assert actions.put_in(cast.cluster, [cast.moss_bank], starts_on=SOON, by=cast.officer).new == [cast.moss_bank]


@pytest.mark.django_db(transaction=True)
def test_officers_who_add_the_same_schools_at_once_add_each_once(cast):
    schools = [factories.school() for _ in range(5)]
    outcomes = at_once(
        lambda: actions.put_in(cast.cluster, schools, starts_on=SOON, by=cast.officer),
        lambda: actions.put_in(cast.cluster, schools[::-1], starts_on=SOON, by=cast.officer),
    )

    assert sorted(len(done.new) for done in outcomes) == [0, 5]
    assert Membership.objects.filter(school__in=schools).count() == 5


@pytest.mark.django_db(transaction=True)
def test_a_school_taken_out_twice_at_once_leaves_once(cast, membership):
    days = [SOON, SOON]
    rows = [Membership.objects.get(pk=membership.pk) for _ in days]
    outcomes = at_once(
        *[
            lambda row=row, day=day: actions.take_out(row, ends_on=day, by=cast.officer)
            for row, day in zip(rows, days, strict=True)
        ]
    )

    assert len(refused(outcomes)) == 1
    assert HistoryLine.objects.count() == 1


# --- schools of other authorities --------------------------------------------------------------------------


@pytest.fixture
def invitation(cast):
    """Far Away, of another authority, invited to the cluster."""
    actions.put_in(cast.cluster, [cast.far_away], starts_on=SOON, by=cast.officer)
    return SchoolInvitation.objects.get()


def test_a_school_of_another_authority_is_invited_and_its_head_is_told(cast, invitation):
    assert cast.far_away not in members.member_schools(cast.cluster, SOON)
    email = Email.objects.get()
    assert (email.recipient, email.subject) == (cast.outsider, "Will Far Away Primary School join North cluster?")


def test_a_school_with_no_head_teacher_is_asked_through_its_officers(cast, told):
    orphan = factories.school("Orphan Primary School", area=cast.elsewhere)

    actions.put_in(cast.cluster, [orphan], starts_on=SOON, by=cast.officer)

    assert list(told()) == [cast.outsider.email]


def test_an_officer_who_adds_the_school_ends_its_invitation(cast, invitation):
    actions.put_in(cast.governors, [cast.far_away], starts_on=SOON, by=cast.officer)
    assert SchoolInvitation.objects.open().count() == 2

    actions.put_in(cast.cluster, [cast.far_away], starts_on=SOON, by=cast.outsider)

    for answer in actions.decline, actions.withdraw:
        with pytest.raises(ValidationError, match="This invitation was withdrawn"):
            answer(invitation, by=cast.outsider)
    assert SchoolInvitation.objects.open().get().group == cast.governors


def test_no_school_joins_a_group_that_has_closed_since_it_was_invited(cast, invitation):
    actions.close(cast.cluster, reason="Merged", by=cast.organiser)

    with pytest.raises(ValidationError, match="closed"):
        actions.accept(invitation, by=cast.outsider)


def test_a_school_is_invited_once_at_a_time_and_anew_once_that_expired(cast, invitation):
    again = actions.put_in(cast.cluster, [cast.far_away], starts_on=SOON, by=cast.officer)
    assert (again.invited, again.waiting) == ([], [cast.far_away])
    SchoolInvitation.objects.update(expires_on=timezone.localdate())

    for answer in (actions.accept, actions.decline):
        with pytest.raises(ValidationError, match=r"expired on .* Ask Governance officer, Ashworth to send a new one"):
            answer(invitation, by=cast.outsider)

    assert actions.put_in(cast.cluster, [cast.far_away], starts_on=SOON, by=cast.officer).invited == [cast.far_away]


@pytest.mark.django_db(transaction=True)
def test_head_and_officer_who_accept_at_once_let_the_school_join_once(cast):
    actions.put_in(cast.cluster, [cast.far_away], starts_on=SOON, by=cast.officer)
    invitation = SchoolInvitation.objects.get()

    at_once(*[lambda: actions.accept(invitation, by=cast.outsider)] * 3)

    assert Membership.objects.filter(school=cast.far_away, group=cast.cluster).count() == 1


def test_a_leaving_day_can_be_brought_forward_but_not_put_off(cast, membership):
    Membership.objects.update(ends_on=SOON + timedelta(days=60), ended_with_school=True)
    for days in (30, 10):
        actions.take_out(membership, ends_on=SOON + timedelta(days=days), by=cast.officer)

    with pytest.raises(ValidationError, match="already leaving"):
        actions.take_out(membership, ends_on=SOON + timedelta(days=20), by=cast.officer)

    assert Membership.objects.get(pk=membership.pk, ended_with_school=False).ends_on == SOON + timedelta(days=10)


def test_nothing_is_kept_of_a_membership_that_never_began(cast):
    to_come = factories.membership(cast.cluster, cast.far_away, starts_on=SOON)

    actions.take_out(to_come, ends_on=SOON, by=cast.officer)

    assert not cast.cluster.memberships.filter(school=cast.far_away).exists()


def test_a_school_that_has_closed_since_it_was_invited_does_not_join(cast):
    actions.put_in(cast.foreign_cluster, [cast.moss_bank], starts_on=timezone.localdate(), by=cast.outsider)

    School.objects.filter(pk=cast.moss_bank.pk).update(status=School.Status.CLOSED)

    assert SchoolInvitation.objects.get().problem == f"{cast.moss_bank} is closed."
    assert not SchoolInvitation.objects.open().exists()


def test_a_school_that_is_added_from_the_day_it_was_to_leave_stays(cast, news_to):
    own = cast.cluster.memberships.filter(school=cast.moss_bank)
    actions.leave(own.get(), ends_on=SOON, by=cast.officer)

    actions.put_in(cast.cluster, [cast.moss_bank], starts_on=SOON, by=cast.officer)

    assert own.get().ends_on is None
    line = f"North cluster: {cast.moss_bank} is staying in the group after all"
    assert news_to(cast.organiser)[-1] == news_to(cast.member)[-1] == line


def test_whoever_loses_their_seat_is_told(cast, news_to):
    group = Group.objects.get(pk=cast.governors.pk)
    group.seats = [Job.GOVERNORS_CLERK]

    actions.change(group, seen=group.version, by=cast.officer)

    assert ["you’re no longer one" in line for line in news_to(cast.governor)][-1:] == [True]
