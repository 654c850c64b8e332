"""Posts at schools, in groups and at authorities: offered, answered, withdrawn and ended, and who hears of it."""

from datetime import date, timedelta

import pytest
from django.core.exceptions import ValidationError
from django.utils import timezone

from accounts.models import Invitation
from clusters import members
from clusters.joining import actions as joining
from clusters.models import HistoryLine, Post, School
from clusters.people import actions
from clusters.permissions.table import Job
from outbox.models import Email
from tests import factories
from tests.clusters.people.conftest import NEW
from tests.together import at_once

TODAY = timezone.localdate


def let_time_pass():
    """Within a minute nobody is invited again."""
    Post.objects.update(offered_at=timezone.now() - timedelta(minutes=2))


def last_line():
    return HistoryLine.objects.latest("pk")


# --- offering --------------------------------------------------------------------------------------


def test_someone_new_is_invited_and_has_the_post_once_they_accept(cast, post):
    assert (post.user.email, post.user.has_joined, post.accepted_at) == (NEW, False, None)
    assert (post.starts_on, post.ends_on) == (TODAY(), None)
    invitation = post.user.invitations.get()
    assert (invitation.purpose, invitation.invited_by) == (post.title, cast.officer)
    email = Email.objects.get()
    assert (email.address, email.recipient, email.reply_to) == (NEW, None, cast.officer.email)
    assert email.subject == f"Invitation: {post.title}"
    line = last_line()
    assert (line.actor, line.text) == (cast.officer, f"invited Jo Smith to be {post.title}")
    assert (line.school, line.group) == (post.school, post.group)


def test_someone_who_has_joined_is_asked_and_their_name_is_not_told(cast, invite):
    post = invite(email=cast.governor.email, name="Whatever was typed", job=Job.GOVERNORS_CLERK)

    assert (post.user, post.holder, post.accepted_at) == (cast.governor, "Whatever was typed", None)
    assert not cast.governor.invitations.exists()
    email = Email.objects.get()
    assert (email.address, email.recipient) == (cast.governor.email, None)
    assert post.answer_url in email.text


def test_the_email_says_who_invites_to_what_and_when_it_begins(cast, invite):
    invite(starts_on=date(2030, 9, 1), by=cast.member)

    text = " ".join(Email.objects.get().text.split())

    assert "Head teacher, Moss Bank invites you to School clusters, as deputy or assistant head at" in text
    assert "Head teacher, Moss Bank (head teacher, Moss Bank Primary School) invites you as" in text
    assert "deputy or assistant head at Moss Bank Primary School from Sunday 1 September 2030." in text


def test_the_first_officer_is_invited_by_nobody(cast, invite):
    post = invite(cast.ashworth, job=Job.OFFICER, by=None)

    assert (post.authority, last_line().authority, last_line().actor) == (cast.ashworth, cast.ashworth, None)
    email = Email.objects.get()
    assert "You are invited as governance officer at Ashworth" in email.text
    assert ("None" in email.text, email.reply_to) == (False, "")


@pytest.mark.parametrize("place", ["moss_bank", "cluster"])
def test_nobody_gets_a_post_at_a_closed_place(cast, invite, place):
    place = getattr(cast, place)
    place.status, place.closed_at = "closed", timezone.now()

    with pytest.raises(ValidationError, match=f"{place} is closed"):
        invite(place)


def test_a_closed_account_is_refused_and_nothing_is_left_behind(cast, invite):
    cast.governor.is_active = False
    cast.governor.save()

    with pytest.raises(ValidationError, match="account was closed"):
        invite(email=cast.governor.email)

    assert (Post.objects.offered().count(), Email.objects.count()) == (0, 0)


def test_the_same_post_twice_is_refused_and_leaves_one_invitation(post):
    asked = {"job": post.job, "email": NEW, "name": "Jo Smith"}

    with pytest.raises(ValidationError, match="This person already has this role on those dates"):
        actions.offer(post.place, **asked)

    assert [model.objects.count() for model in (Invitation, Email, HistoryLine)] == [1, 1, 1]


@pytest.mark.django_db(transaction=True)
def test_two_who_invite_at_once_make_one_post_and_one_email(cast, invite):
    outcomes = at_once(*[lambda by=by: invite(by=by) for by in (cast.officer, cast.member)])

    assert {type(outcome) for outcome in outcomes} == {Post, ValidationError}
    assert (Post.objects.offered().count(), Email.objects.count()) == (1, 1)


# --- answering -------------------------------------------------------------------------------------


def test_accepting_twice_accepts_once(cast, invite):
    post = invite(email=cast.governor.email, job=Job.GOVERNORS_CLERK)

    for _ in range(2):
        actions.accept(post, by=cast.governor)

    accepted = HistoryLine.objects.filter(text__startswith="accepted")
    assert [line.text for line in accepted] == [
        "accepted the role of clerk to the governors at Moss Bank Primary School"
    ]


def test_whoever_leads_the_school_hears_who_leads_it_with_them(cast, invite):
    post = invite(email=cast.outsider.email, job=Job.SBM)

    actions.accept(post, by=cast.outsider)

    told = Email.objects.filter(template="clusters/people/emails/leader_joined")
    assert {email.recipient for email in told} == {cast.member, cast.sbm}


def test_declining_tells_whoever_invited_and_keeps_the_name_private(cast, invite, news_to):
    post = invite(email=cast.outsider.email, job=Job.SBM)

    actions.decline(post, by=cast.outsider)

    post.refresh_from_db()
    assert (post.accepted_at, post.is_over) == (None, True)
    (line,) = news_to(cast.officer)
    assert "Jo Smith declined to be school business manager at Moss Bank Primary School" in line
    assert str(cast.outsider) not in last_line().text


def test_joining_accepts_what_the_link_was_for_and_nothing_else(invite):
    post, other = invite(), invite(job=Job.GOVERNORS_CLERK)
    link = post.user.invitations.get(about=f"clusters.post:{post.pk}")

    joining.join(link, name="Deputy head", password=factories.PASSWORD)

    assert [bool(Post.objects.get(pk=each.pk).accepted_at) for each in (post, other)] == [True, False]


# --- inviting again, and withdrawing -----------------------------------------------------------------


def test_inviting_again_replaces_the_link_even_an_expired_one(cast, post):
    let_time_pass()
    Invitation.objects.update(sent_at="2026-01-01T09:00Z", expires_at="2026-01-08T09:00Z")

    actions.resend(post, by=cast.officer)

    again, first = Invitation.objects.order_by("-pk")
    assert (first.problem, again.is_open, again.invited_by, again.purpose) == (
        "withdrawn",
        True,
        cast.officer,
        post.title,
    )
    assert [email.state for email in Email.objects.order_by("pk")] == ["withdrawn", "queued"]
    assert last_line().text == f"invited Jo Smith again to be {post.title}"


def test_a_second_press_sends_nothing(cast, post):
    let_time_pass()
    actions.resend(post, by=cast.officer)

    with pytest.raises(ValidationError, match="less than a minute ago"):
        actions.resend(post, by=cast.officer)

    assert Email.objects.filter(state="queued").count() == 1


def test_withdrawing_and_inviting_anew_is_no_quicker_way_to_send_emails(cast, post, invite):
    actions.withdraw(post, by=cast.officer)

    with pytest.raises(ValidationError, match="less than a minute ago"):
        invite(job=Job.GOVERNOR)

    let_time_pass()
    assert invite(job=Job.GOVERNOR).is_offered


def test_who_runs_or_pays_in_a_group_hears_who_joins_them(cast, invite, news_to):
    post = invite(cast.cluster, email=cast.governor.email, job=Job.CLUSTER_SBM)

    actions.accept(post, by=cast.governor)

    line = "North cluster: Governor, Moss Bank is now cluster business manager of North cluster, and sees what its "
    assert news_to(cast.organiser) == news_to(cast.member) == [f"{line}schools pay"]
    assert news_to(cast.sbm) == []


def test_withdrawing_ends_the_post_and_its_link_and_no_other(cast, post, invite):
    other = invite(factories.school(str(cast.moss_bank)))
    School.objects.update(local_name="Renamed")

    actions.withdraw(post, by=cast.officer)

    post.refresh_from_db()
    assert post.ends_on == TODAY()
    assert [each.about for each in post.user.invitations.open()] == [f"clusters.post:{other.pk}"]
    assert [email.state for email in Email.objects.order_by("pk")] == ["withdrawn", "queued"]
    let_time_pass()
    with pytest.raises(ValidationError, match="is no longer open"):
        actions.resend(post, by=cast.officer)


def test_what_was_to_begin_later_never_begins_once_it_is_withdrawn(cast, invite):
    post = invite(starts_on=TODAY() + timedelta(days=30))

    actions.withdraw(post, by=cast.officer)

    post.refresh_from_db()
    assert post.ends_on == post.starts_on


@pytest.mark.parametrize("act", [actions.resend, actions.withdraw])
def test_who_accepted_is_neither_invited_again_nor_withdrawn(cast, act):
    with pytest.raises(ValidationError, match="has already accepted"):
        act(cast.sbm.posts.get(), by=cast.member)


# --- ending ------------------------------------------------------------------------------------------


def test_ending_a_post_tells_its_holder_how_to_undo_it(cast):
    post = cast.sbm.posts.get()

    actions.end(post, by=cast.member)

    post.refresh_from_db()
    assert post.ends_on == TODAY()
    email = Email.objects.get()
    assert (email.recipient, email.subject) == (cast.sbm, f"You’re no longer {post.title}")
    text = " ".join(email.text.split())
    assert "Head teacher, Moss Bank (head teacher, Moss Bank Primary School) recorded that you have left." in text
    assert "your reply goes to Head teacher, Moss Bank, who can invite you again" in text
    assert last_line().text.startswith(f"removed Business manager, Moss Bank as {post.title} from ")


def test_who_ends_their_own_post_gets_no_email(cast):
    actions.end(cast.member.posts.get(), by=cast.member)

    assert not Email.objects.exists()


def test_ending_a_post_that_was_not_accepted_withdraws_the_invitation(cast, post):
    actions.end(post, by=cast.officer)

    assert not post.user.invitations.open().exists()
    assert not Email.objects.filter(state="queued").exists()


def test_a_post_may_end_on_a_later_day_and_then_earlier_but_not_later_again(cast):
    post = cast.sbm.posts.get()
    for days in (30, 10):
        actions.end(post, ends_on=TODAY() + timedelta(days=days), by=cast.member)

    with pytest.raises(ValidationError, match="they need a new invitation"):
        actions.end(post, ends_on=TODAY() + timedelta(days=20), by=cast.member)

    post.refresh_from_db()
    assert post.ends_on == TODAY() + timedelta(days=10)


def test_what_someone_offered_there_ends_with_their_own_post(cast, invite):
    post = invite(by=cast.member)
    by_another = invite(email=cast.governor.email, job=Job.GOVERNORS_CLERK, by=cast.officer)
    factories.post(factories.person(), cast.moss_bank, Job.HEAD)

    actions.end(cast.member.posts.get(), by=cast.officer)

    post.refresh_from_db()
    assert post.is_over
    assert Post.objects.offered().get() == by_another


def test_the_last_organiser_leaves_nobody_behind_only_where_an_officer_means_it(cast, invite, organising):
    invite(cast.cluster, job=Job.ORGANISER)  # who has not joined organises nothing yet

    with pytest.raises(ValidationError, match="You’re the last organiser of North cluster"):
        actions.end(organising, by=cast.organiser)

    actions.end(organising, leaves_nobody=True, by=cast.officer)
    assert not members.organisers(cast.cluster).exists()


@pytest.mark.django_db(transaction=True)
def test_two_officers_who_remove_each_other_at_once_leave_one_behind(cast):
    other = factories.person()
    posts = [cast.officer.posts.get(), factories.post(other, cast.ashworth, Job.OFFICER)]

    first, second = at_once(
        lambda: actions.end(posts[0], by=other),
        lambda: actions.end(posts[1], by=cast.officer),
    )

    assert (first is None) != (second is None)
    assert len(members.officers_of(cast.ashworth)) == 1


@pytest.mark.django_db(transaction=True)
def test_two_organisers_who_leave_at_once_leave_one_behind(cast):
    factories.post(cast.member, cast.cluster)
    both = Post.objects.filter(group=cast.cluster).select_related("user", "group")

    outcomes = at_once(*[lambda post=post: actions.end(post, by=post.user) for post in both])

    assert [type(outcome) for outcome in outcomes].count(ValidationError) == 1
    assert members.organisers(cast.cluster).count() == 1


@pytest.mark.django_db(transaction=True)
def test_joining_and_withdrawing_at_once_leave_one_truth(cast, invite):
    """Either the person has joined and has the post, or the post has ended and the link is dead."""
    post = invite()
    invitation = post.user.invitations.get()

    at_once(
        lambda: joining.join(invitation, name="Deputy", password=factories.PASSWORD),
        lambda: actions.withdraw(post, by=cast.officer),
    )

    post = Post.objects.select_related("user").get(pk=post.pk)
    invitation.refresh_from_db()
    assert post.user.has_joined == bool(post.accepted_at) == (not post.is_over) == bool(invitation.accepted_at)


def test_an_invitation_for_a_later_day_is_over_once_it_is_withdrawn(cast):
    later, invited = timezone.localdate() + timedelta(days=40), factories.person()
    offered = actions.offer(cast.ferndale, job=Job.HEAD, email=invited.email, name="", starts_on=later, by=cast.officer)

    actions.withdraw(offered, by=cast.officer)

    assert not Post.objects.offered().filter(user=invited).exists()
    with pytest.raises(ValidationError, match="no longer open"):
        actions.accept(offered, by=invited)


def test_invitations_stand_if_they_expire_before_whoever_sent_them_leaves(cast):
    offered = actions.offer(cast.moss_bank, job=Job.DEPUTY, email="deputy@mossbank.example", name="", by=cast.member)

    actions.end(cast.member.posts.get(), ends_on=timezone.localdate() + timedelta(days=60), by=cast.member)

    assert Post.objects.offered().contains(offered)
    actions.end(cast.member.posts.get(), ends_on=timezone.localdate() + timedelta(days=1), by=cast.officer)
    assert not Post.objects.offered().contains(offered)


def test_whoever_leaves_both_their_schools_stops_organising_the_cluster(cast):
    second, ends_on = factories.post(cast.organiser, cast.ferndale), timezone.localdate() + timedelta(days=40)

    for held in (cast.organiser.posts.get(school=cast.brook_lane), second):
        actions.leave(held, successors={}, ends_on=ends_on, by=cast.organiser)

    assert cast.organiser.posts.get(group=cast.cluster).ends_on == ends_on


def test_a_chair_of_governors_invitation_puts_no_head_beside_one_who_came_meanwhile(cast):
    chair, friend = factories.person(), factories.person()
    factories.post(chair, cast.ferndale, Job.CHAIR_OF_GOVERNORS)
    offered = actions.offer(cast.ferndale, job=Job.HEAD, email=friend.email, name="A friend", by=chair)
    factories.post(factories.person(), cast.ferndale, Job.HEAD, accepted_at=timezone.now())

    with pytest.raises(ValidationError, match="Someone else is now head teacher"):
        actions.accept(offered, by=friend)


def test_a_chair_of_governors_does_not_renew_an_invitation_to_a_second_head(cast):
    chair = factories.person()
    factories.post(chair, cast.moss_bank, Job.CHAIR_OF_GOVERNORS)
    offered = actions.offer(cast.moss_bank, job=Job.HEAD, email=cast.deputy.email, name="Deputy", by=cast.officer)
    Post.objects.filter(pk=offered.pk).update(offered_at=timezone.now() - timedelta(days=1))

    with pytest.raises(ValidationError, match="Only the governance officer can invite another one"):
        actions.resend(offered, by=chair)


@pytest.mark.parametrize(("moment", "is_open"), [("2026-12-20T23:59Z", True), ("2026-12-21T00:00Z", False)])
def test_an_offer_is_listed_for_just_as_long_as_it_can_be_accepted(cast, time_machine, moment, is_open):
    post = actions.offer(cast.cluster, job=Job.CHAIR, email=cast.member.email, name="Head", by=cast.organiser)

    time_machine.move_to(moment)

    assert post.has_expired != is_open
    assert Post.objects.not_expired().filter(pk=post.pk).exists() == is_open


@pytest.mark.parametrize(("job", "can"), [("sbm", "see everything your"), ("chair_of_governors", "act for your")])
def test_a_head_teacher_reads_what_a_new_leader_can_do(cast, emails_to, job, can):
    new = factories.person()

    actions.accept(actions.offer(cast.moss_bank, job=job, email=new.email, name=new.name, by=cast.officer), by=new)

    assert f"They can {can} school" in emails_to(cast.member)[-1].text


def test_a_councils_officers_hear_of_a_new_one_and_who_invited_them(cast, news_to):
    colleague, new = factories.person(name="Rob Gale"), factories.person(name="Governance Team")
    factories.post(colleague, cast.ashworth)

    actions.accept(actions.offer(cast.ashworth, job=Job.OFFICER, email=new.email, name=new.name, by=colleague), by=new)

    (line,) = news_to(cast.officer)
    assert ("Governance Team" in line, line.endswith("Rob Gale invited them"), news_to(new)) == (True, True, [])
