"""Setting partnerships up, what they manage, and their members."""

from datetime import timedelta

import pytest
from django.core.exceptions import ValidationError
from django.utils import timezone

from clusters.models import Group, HistoryLine, Post, SchoolInvitation
from clusters.networks import actions as networks
from clusters.permissions.table import Job
from outbox.models import Email
from partnerships import actions
from partnerships.models import HelpRequest, Move
from partnerships.moving_up import actions as moving_up
from partnerships.support import actions as support
from partnerships.tallies import actions as tallies
from tests import factories


def history_of(group):
    return list(HistoryLine.objects.of_group(group).order_by("pk").values_list("text", flat=True))


def test_setting_up_makes_the_partnership_and_invites_its_first_organiser(cast):
    def set_up():
        partnership = Group(kind="partnership", authority=cast.ashworth, name="Town partnership", seats=[Job.HEAD])
        actions.set_up(partnership, email="lead@college.example", name="Lead, College", by=cast.officer)

    set_up()
    with pytest.raises(ValidationError, match="There’s already a group with this name"):
        set_up()

    office = Post.objects.get(group__slug="town-partnership")
    assert (office.user.email, office.job, office.user.has_joined) == ("lead@college.example", "organiser", False)
    assert Email.objects.get().template == "clusters/people/emails/invitation"


def test_a_partnership_manages_the_clusters_that_were_chosen_last(cast, partnership):
    before = factories.partnership("Older partnership")
    south = factories.cluster("South cluster", managed_by=partnership)
    party = factories.working_party(partnership)
    actions.manage(before, [cast.cluster], by=cast.officer)

    assert actions.manage(partnership, [cast.cluster], by=cast.officer) == ([cast.cluster], [south])
    assert actions.manage(partnership, [cast.cluster], by=cast.officer) == ([], [])

    assert set(partnership.manages.all()) == {cast.cluster, party}
    assert history_of(south) == ["took South cluster from under Learning partnership"]
    assert history_of(before) == [f"put North cluster under {name} partnership" for name in ("Older", "Learning")]


def test_a_working_party_starts_with_the_lead_as_organiser_and_invites_schools(cast, partnership, history):
    party = Group(kind="working_party", authority=cast.ashworth, name="Reading network", seats=[Job.TEACHER])
    party.managed_by = partnership

    networks.start(party, [cast.moss_bank], by=cast.lead)

    assert SchoolInvitation.objects.get(group=party).school == cast.moss_bank
    assert [(post.user, post.job) for post in party.posts.all()] == [(cast.lead, "organiser")]
    assert history() == ["started the working party “Reading network”"]


def test_the_head_teachers_of_new_members_are_told_once(cast, partnership, told):
    own, other = factories.school("Green Lane Primary School"), factories.school()
    head, sbm = factories.person("head@greenlane.example"), factories.person()
    factories.post(head, own)
    factories.post(sbm, own, Job.SBM)
    factories.post(cast.officer, other)  # who does it, and isn't told

    for _ in range(2):
        actions.add_schools(partnership, [own, other], starts_on=timezone.localdate(), by=cast.officer)

    ((address, (line,)),) = told().items()
    assert address == head.email
    assert line.startswith("Governance officer, Ashworth added Green Lane Primary School as a member from")


def test_a_membership_ends_once_and_the_head_teacher_is_told(cast, partnership, told):
    membership, today = partnership.memberships.get(school=cast.moss_bank), timezone.localdate()

    actions.end_membership(membership, ends_on=today, by=cast.lead)
    with pytest.raises(ValidationError, match="already"):
        actions.end_membership(membership, ends_on=today + timedelta(days=1), by=cast.lead)

    ((address, (line,)),) = told().items()
    assert address == cast.member.email
    assert "ended the membership of Moss Bank Primary School from" in line


def test_a_closed_partnership_starts_nothing(cast, partnership):
    partnership.closed_at = timezone.now()
    partnership.save()
    party = Group(kind="working_party", authority=cast.ashworth, name="Reading network", managed_by=partnership)
    move = Move(group=partnership, year=2026, school=cast.moss_bank, next_school=cast.brook_lane)
    request = HelpRequest(group=partnership, school=cast.moss_bank, theme="Behaviour", text="Lunchtimes are loud.")

    for attempt in (
        lambda: networks.start(party, [cast.moss_bank], by=cast.lead),
        lambda: moving_up.add(move, by=cast.member),
        lambda: moving_up.tick(move, {}, sides=["school"], by=cast.member),
        lambda: moving_up.remove(move, by=cast.member),
        lambda: support.ask(request, [cast.brook_lane], by=cast.member),
        lambda: tallies.choose(partnership, ["Suspensions"], by=cast.lead),
        lambda: tallies.enter(partnership, cast.moss_bank, {}, year=2026, by=cast.member),
    ):
        with pytest.raises(ValidationError, match="Learning partnership was closed"):
            attempt()
