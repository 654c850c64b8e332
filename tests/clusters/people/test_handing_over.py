"""What someone does in a group passes to someone else once they accept."""

from datetime import date, timedelta

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse
from django.utils import timezone

from clusters import members
from clusters.models import HistoryLine, Post
from clusters.people import actions
from clusters.permissions.table import Job, Permission
from outbox.models import Email
from tests import factories
from tests.pages import text
from tests.together import at_once


@pytest.fixture
def offered(cast, organising):
    """What the organiser offers the head teacher of Moss Bank."""
    return actions.hand_over(organising, cast.member, note="The hall is promised.", by=cast.organiser)


def test_until_someone_accepts_nothing_changes(cast, offered):
    assert list(members.organisers(cast.cluster)) == [cast.organiser]
    email = Email.objects.get()
    assert (email.address, email.subject) == (cast.member.email, "Invitation: organiser of North cluster")
    assert "2026, in their place." in email.text
    assert "The hall is promised." in email.text
    assert offered.answer_url in email.text


def test_where_an_officer_offers_it_the_organiser_is_told_too(cast, organising):
    actions.hand_over(organising, cast.member, by=cast.officer)

    assert "in place of Head teacher, Brook Lane" in Email.objects.get(address=cast.member.email).text
    assert Email.objects.to(cast.organiser).get().subject == (
        "Governance officer, Ashworth offered your role to Head teacher, Moss Bank: organiser of North cluster"
    )


def test_accepting_moves_the_post_and_its_rights_today(cast, organising, offered, news_to):
    last = timezone.localdate() + timedelta(days=200)
    Post.objects.filter(pk=organising.pk).update(ends_on=last)

    taken = actions.accept(offered, by=cast.member)

    organising.refresh_from_db()
    assert (organising.ends_on, taken.starts_on, taken.ends_on) == (timezone.localdate(), timezone.localdate(), None)
    member, former = (type(user).objects.get(pk=user.pk) for user in (cast.member, cast.organiser))
    assert member.has_perm(Permission.GROUP_EDIT, cast.cluster)
    assert not former.has_perm(Permission.GROUP_EDIT, cast.cluster)
    assert news_to(cast.organiser) == [
        "North cluster: Head teacher, Moss Bank is now organiser of North cluster, in place of Head teacher, Brook Lane"
    ]
    assert Email.objects.get().state == "withdrawn"
    assert HistoryLine.objects.last().text == "took over as organiser of North cluster from Head teacher, Brook Lane"


def test_it_can_come_back_the_same_day(cast, offered):
    taken = actions.accept(offered, by=cast.member)

    actions.accept(actions.hand_over(taken, cast.organiser, by=cast.member), by=cast.organiser)

    assert list(members.organisers(cast.cluster)) == [cast.organiser]


@pytest.mark.parametrize(
    ("answer", "who", "line"),
    [
        (actions.decline, "member", "Head teacher, Moss Bank declined to be organiser of North cluster"),
        (actions.withdraw, "organiser", "withdrew the offer to Head teacher, Moss Bank to become organiser"),
    ],
)
def test_declined_or_withdrawn_it_stays_and_the_other_hears_of_it(cast, offered, news_to, answer, who, line):
    answer(offered, by=getattr(cast, who))

    assert list(members.organisers(cast.cluster)) == [cast.organiser]
    assert line in news_to(cast.organiser if who == "member" else cast.member)[0]
    with pytest.raises(ValidationError, match="no longer open"):
        actions.accept(offered, by=cast.member)


@pytest.mark.parametrize("who", ["outsider", "officer"])
def test_nobody_from_outside_the_group_takes_over(cast, organising, who):
    with pytest.raises(ValidationError, match="choose someone who has joined and is in North cluster"):
        actions.hand_over(organising, getattr(cast, who), by=cast.organiser)


def test_someone_in_the_group_who_works_at_none_of_its_schools_can_take_over(cast, organising):
    clerk = factories.post(factories.person(), cast.cluster, Job.CLUSTER_SBM).user
    head = cast.organiser.posts.get(job=Job.HEAD)

    actions.leave(
        head, ends_on=timezone.localdate() + timedelta(days=20), successors={organising: clerk}, by=cast.organiser
    )

    assert actions.accept(organising.successors.get(), by=clerk).accepted_at


def test_someone_who_left_meanwhile_cannot_accept(cast, offered):
    cast.member.posts.filter(school=cast.moss_bank).update(ends_on=timezone.localdate())

    with pytest.raises(ValidationError, match="can’t take over"):
        actions.accept(offered, by=cast.member)


@pytest.mark.parametrize("changes", [{"ends_on": "2026-01-05"}, {"starts_on": "2099-01-01"}])
def test_only_what_is_held_today_is_handed_over(cast, organising, changes):
    Post.objects.filter(pk=organising.pk).update(**changes)

    with pytest.raises(ValidationError, match="isn’t organiser of North cluster today"):
        actions.hand_over(organising, cast.member, by=cast.organiser)


def test_nothing_is_handed_over_in_a_closed_group(cast, organising):
    cast.cluster.closed_at = timezone.now()
    cast.cluster.save()

    with pytest.raises(ValidationError, match="North cluster was closed"):
        actions.hand_over(organising, cast.member, by=cast.organiser)


def test_it_is_offered_to_one_person_at_a_time_until_the_offer_expires(cast, organising, offered):
    with pytest.raises(ValidationError, match="This is already being handed over"):
        actions.hand_over(organising, cast.sbm, by=cast.organiser)

    Post.objects.filter(pk=offered.pk).update(offered_at="2026-01-01T09:00Z")
    assert actions.hand_over(organising, cast.sbm, by=cast.organiser)


def test_the_offer_ends_with_the_post(cast, organising, offered):
    actions.end(organising, leaves_nobody=True, by=cast.officer)

    offered.refresh_from_db()
    assert offered.is_over


@pytest.mark.django_db(transaction=True)
def test_of_an_accept_and_a_withdrawal_at_once_one_wins(cast, offered):
    outcomes = at_once(
        *[lambda: actions.accept(offered, by=cast.member)] * 2, lambda: actions.withdraw(offered, by=cast.organiser)
    )

    refused = [outcome for outcome in outcomes if isinstance(outcome, ValidationError)]
    offered.refresh_from_db()
    assert len(refused) == (1 if offered.accepted_at else 2)
    assert list(members.organisers(cast.cluster)) == [cast.member if offered.accepted_at else cast.organiser]


@pytest.mark.django_db(transaction=True)
def test_of_two_offers_at_once_one_is_made(cast, organising):
    outcomes = at_once(*[lambda: actions.hand_over(organising, cast.member, by=cast.organiser)] * 2)

    assert [type(outcome) for outcome in outcomes].count(ValidationError) == 1
    assert Post.objects.offered().filter(job=Job.ORGANISER).count() == 1


def test_people_near_the_group_are_those_who_may_take_over(cast):
    invited = factories.person(joined_at=None, is_active=False)
    factories.post(invited, cast.moss_bank, Job.DEPUTY)
    clerk = factories.person("clerk@ashworth.example", "A clerk")
    factories.post(clerk, cast.cluster, Job.CLERK)

    assert list(members.people_near(cast.cluster)) == [clerk, cast.sbm, cast.governor, cast.organiser, cast.member]


@pytest.mark.parametrize(("answer", "who"), [(actions.decline, "member"), (actions.withdraw, "organiser")])
@pytest.mark.parametrize(("left_on", "lines"), [(None, 1), ("2026-11-01", 0)])
def test_whoever_offered_it_is_told_unless_they_have_left(cast, organising, news_to, answer, who, left_on, lines):
    offered = actions.hand_over(organising, cast.member, by=cast.officer)
    cast.officer.posts.update(ends_on=left_on)

    answer(offered, by=getattr(cast, who))

    assert len(news_to(cast.officer)) == lines


def test_the_head_teacher_hears_of_a_declined_invitation_whose_sender_has_left(cast, news_to):
    offered = actions.offer(cast.moss_bank, job=Job.SENCO, email=cast.sbm.email, name="", by=cast.officer)
    cast.officer.posts.update(ends_on="2026-11-01")

    actions.decline(offered, by=cast.sbm)

    assert f"declined to be {offered.title}" in news_to(cast.member)[-1]


def test_the_officer_hears_if_the_successor_of_someone_who_has_left_declines(cast, organising, news_to):
    job = cast.organiser.posts.get(school=cast.brook_lane)
    with pytest.raises(ValidationError, match="can’t take over"):
        actions.leave(job, successors={organising: cast.outsider}, by=cast.organiser)
    actions.leave(job, successors={organising: cast.member}, by=cast.organiser)

    actions.decline(Post.objects.get(replaces=organising), by=cast.member)

    assert f"{cast.member} declined to be" in news_to(cast.officer)[-1]


def test_whoever_is_replaced_is_reminded_of_their_last_day(cast, emails_to):
    post = factories.post(cast.member, cast.cluster, "clerk", ends_on=date(2026, 11, 28))

    actions.hand_over(post, cast.organiser, by=cast.officer)

    assert "but not after Friday 27 November" in emails_to(cast.member)[-1].text


def leaves(person, *, in_days, by):
    """`person` leaves their school, as the page saves it."""
    day = timezone.localdate() + timedelta(days=in_days)
    actions.leave(person.posts.get(school__isnull=False), successors={}, ends_on=day, by=by)
    return day


def invite_to_manage_money(cast):
    return actions.offer(cast.cluster, job=Job.CLUSTER_SBM, email=cast.sbm.email, name="Sam Rao", by=cast.organiser)


def test_an_invitation_to_a_group_does_not_outlast_the_job_at_its_school(cast, time_machine):
    offer = invite_to_manage_money(cast)
    leaves(cast.sbm, in_days=1, by=cast.member)
    time_machine.move_to(timezone.now() + timedelta(days=3))

    with pytest.raises(ValidationError, match="This invitation ends with your job"):
        actions.accept(offer, by=cast.sbm)

    actions.resend(offer, by=cast.organiser)  # the group knows that they have left, and still wants them
    assert actions.accept(offer, by=cast.sbm).ends_on is None


def test_a_role_accepted_after_giving_notice_ends_on_the_last_day(cast, organising, sign_in):
    day = leaves(cast.member, in_days=30, by=cast.member)
    offer = actions.hand_over(organising, cast.member, note="", by=cast.organiser)

    shown = text(sign_in(cast.member).get(offer.answer_url))

    assert "This role ends with your job at your school, on Tuesday 22 December 2026" in shown
    assert actions.accept(offer, by=cast.member).ends_on == day


def test_a_role_with_a_later_last_day_still_ends_with_the_job(cast):
    day = leaves(cast.sbm, in_days=30, by=cast.member)
    offer = invite_to_manage_money(cast)
    Post.objects.filter(pk=offer.pk).update(ends_on=day + timedelta(days=10))

    assert actions.accept(offer, by=cast.sbm).ends_on == day


def test_a_role_is_not_cut_short_for_someone_who_moves_to_another_school_of_the_group(cast):
    offer = invite_to_manage_money(cast)
    day = leaves(cast.sbm, in_days=30, by=cast.member)
    factories.post(cast.sbm, cast.brook_lane, Job.SBM, starts_on=day)

    assert actions.accept(offer, by=cast.sbm).ends_on is None


def test_a_group_can_appoint_someone_for_the_time_after_their_last_day(cast):
    day = leaves(cast.sbm, in_days=20, by=cast.member)
    person = {"email": cast.sbm.email, "name": "Sam Rao"}

    offer = actions.offer(cast.cluster, job=Job.CLUSTER_SBM, **person, starts_on=day, by=cast.organiser)

    assert actions.accept(offer, by=cast.sbm).ends_on is None


def test_a_job_at_a_school_that_left_the_group_long_ago_cuts_no_role_short(cast):
    cast.moss_bank.memberships.update(ends_on=timezone.localdate() - timedelta(days=30))
    leaves(cast.sbm, in_days=20, by=cast.member)

    assert actions.accept(invite_to_manage_money(cast), by=cast.sbm).ends_on is None


def test_whoever_has_left_since_an_offer_no_longer_reads_the_handover(cast, sign_in):
    offer = actions.hand_over(
        cast.organiser.posts.get(group=cast.cluster), cast.member, note="Mind the gap", by=cast.organiser
    )
    url = reverse("answer_post", args=[offer.pk])
    assert "Mind the gap" in text(sign_in(cast.member).get(url))

    cast.member.posts.filter(school=cast.moss_bank).update(ends_on=timezone.localdate())

    said = text(sign_in(cast.member).get(url))
    assert "You’re no longer at a school in" in said
    assert "Mind the gap" not in said
