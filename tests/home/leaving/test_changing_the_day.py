"""What stays when a last day is changed, or only one of someone's roles ends."""

from datetime import date, timedelta
from functools import partial

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse
from django.utils import timezone

from accounts.actions import close_account
from clusters import actions as groups
from clusters.joining import actions as joining
from clusters.models import HistoryLine, Post
from clusters.people import actions as people
from clusters.permissions.table import Job
from home.leaving import actions
from outbox.models import Email
from tests import factories
from tests.pages import day_in, press, submit, words
from tests.present import in_days
from tests.together import overlapping


def leaving(cast, sign_in):
    client, head = sign_in(cast.organiser), Post.objects.get(user=cast.organiser, school=cast.brook_lane)
    office = Post.objects.get(user=cast.organiser, group=cast.cluster)
    submit(client, "end_post", head.pk, **day_in("last_on", in_days(60)), **{f"office-{office.pk}": cast.member.pk})
    return client, head, office, office.successors.get()


def test_an_earlier_last_day_keeps_the_offer_to_the_successor(cast, sign_in):
    client, head, office, _ = leaving(cast, sign_in)
    submit(client, "end_post", head.pk, **day_in("last_on", in_days(50)))
    assert Post.objects.get(pk=head.pk).last_day == in_days(50)
    assert office.successors.offered().filter(user=cast.member).exists()


def test_saving_the_same_last_day_again_adds_nothing_to_the_history(cast, sign_in):
    _, head, _, _ = leaving(cast, sign_in)
    lines = HistoryLine.objects.count()

    people.leave(head, ends_on=in_days(61), successors={}, by=cast.organiser)

    assert HistoryLine.objects.count() == lines


@pytest.mark.parametrize(("days", "stands"), [(28, False), (29, True)])
def test_an_invitation_stands_if_it_expires_before_its_sender_leaves(cast, days, stands):
    post = factories.post(cast.officer, cast.cluster, Job.CLERK)
    offer = people.offer(cast.cluster, job=Job.CHAIR, email="new@example.org", name="New Chair", by=cast.officer)

    people.end(post, ends_on=in_days(days), by=cast.officer)

    assert Post.objects.offered().filter(pk=offer.pk).exists() == stands


def test_the_page_says_who_was_asked_and_who_has_agreed(cast, sign_in):
    client, head, _, offered = leaving(cast, sign_in)
    page = reverse("end_post", args=[head.pk])

    asked = words(client.get(page))
    people.accept(offered, by=cast.member)
    agreed = words(client.get(page))

    assert f"Choosing someone else withdraws the invitation that was sent {cast.member} (already asked)" in asked
    assert f"{cast.member} (has agreed)" in agreed
    assert "Nobody yet" not in asked + agreed


@pytest.mark.parametrize("days", [0, 1, 60])
def test_leaving_keeps_a_handover_that_waits_for_its_answer(cast, sign_in, time_machine, days):
    head, office = (cast.organiser.posts.get(job=job) for job in (Job.HEAD, Job.ORGANISER))
    people.hand_over(office, to=cast.member, by=cast.organiser)
    time_machine.move_to(timezone.now() + timedelta(days=1))

    submit(sign_in(cast.organiser), "end_post", head.pk, **day_in("last_on", in_days(days)))
    time_machine.move_to(timezone.now() + timedelta(days=3))

    assert Post.objects.get(pk=head.pk).ends_on
    assert people.accept(office.successors.offered().get(), by=cast.member).is_held


def test_a_stand_in_who_answers_after_the_successor_began_is_refused(cast, sign_in, time_machine):
    client, head, office, offered = leaving(cast, sign_in)
    people.accept(offered, by=cast.member)
    submit(client, "end_post", head.pk, **day_in("last_on", in_days(5)))
    stand_in = people.hand_over(office, to=cast.sbm, by=cast.organiser)
    time_machine.move_to(timezone.now() + timedelta(days=7))

    with pytest.raises(ValidationError, match="has already agreed to take over"):
        people.accept(stand_in, by=cast.sbm)


def test_a_successor_who_has_left_the_group_cannot_accept(cast, sign_in):
    *_, offered = leaving(cast, sign_in)
    people.leave(cast.member.posts.accepted().get(), successors={}, by=cast.officer)

    with pytest.raises(ValidationError, match="You’re no longer at a school in North cluster"):
        people.accept(offered, by=cast.member)
    factories.post(cast.member, cast.ferndale, starts_on=offered.starts_on)
    assert people.accept(offered, by=cast.member).accepted_at


def test_a_successor_who_backs_out_makes_room_for_another(cast, sign_in):
    client, head, office, offered = leaving(cast, sign_in)
    people.end(people.accept(offered, by=cast.member), by=cast.member)

    submit(client, "end_post", head.pk, **{f"office-{office.pk}": cast.sbm.pk})

    assert people.accept(office.successors.offered().get(), by=cast.sbm).accepted_at


def test_a_successor_whose_account_was_closed_can_be_replaced(cast, sign_in):
    client, head, _, offered = leaving(cast, sign_in)
    people.accept(offered, by=cast.member)
    close_account(cast.member, by=cast.officer)

    assert "Nobody yet" in words(client.get(reverse("end_post", args=[head.pk])))


def test_ones_account_and_a_role_in_a_group_show_the_saved_day(cast, sign_in):
    client, _, office, _ = leaving(cast, sign_in)
    factories.post(cast.sbm, cast.cluster)

    assert f"{cast.brook_lane}, until 22 January 2027" in words(client.get(reverse("accounts:settings")))
    ending = words(client.get(reverse("end_post", args=[office.pk])))
    assert "The role ends today, instead of on Friday 22 January 2027" in ending


def test_a_withdrawn_invitation_names_no_first_day(cast, sign_in):
    *_, offered = leaving(cast, sign_in)
    people.withdraw(offered, by=cast.organiser)

    assert "invites you" not in words(sign_in(cast.member).get(reverse("answer_post", args=[offered.pk])))


def test_an_earlier_last_day_moves_the_successor_who_accepted(cast, sign_in, news_to):
    client, head, office, offered = leaving(cast, sign_in)
    people.accept(offered, by=cast.member)
    factories.post(cast.member, cast.governors, office.job, ends_on=in_days(90))
    factories.post(cast.sbm, cast.cluster, office.job, ends_on=in_days(90))
    submit(client, "end_post", head.pk, **day_in("last_on", in_days(20)))
    assert Post.objects.get(pk=office.pk).ends_on == in_days(21)
    assert Post.objects.get(pk=offered.pk).starts_on == in_days(21)
    assert "is leaving sooner" in news_to(cast.member)[-1]


def test_a_governors_saved_last_day_stays_when_they_name_a_successor(cast, sign_in):
    office = factories.post(cast.governor, cast.governors, Job.CHAIR)
    other = factories.person("other@brooklane.example")
    factories.post(other, cast.brook_lane, Job.GOVERNOR)
    client, post = sign_in(cast.officer), Post.objects.get(user=cast.governor, school=cast.moss_bank)
    submit(client, "end_post", post.pk, **day_in("last_on", in_days(60)))
    assert Post.objects.get(pk=post.pk).last_day == in_days(60)
    submit(client, "end_post", post.pk, **{f"office-{office.pk}": other.pk})
    assert Post.objects.get(pk=post.pk).last_day == in_days(60)
    assert other.posts.get(school=cast.brook_lane).notice_at is None


def test_next_head_without_an_address_is_not_dropped(cast, sign_in):
    head = Post.objects.get(user=cast.member, school=cast.moss_bank)
    submit(sign_in(cast.officer), "end_post", head.pk, **day_in("last_on", in_days(20)), next_name="Nina Next")
    assert Post.objects.get(pk=head.pk).ends_on is None  # asked for the address first


@pytest.mark.parametrize(
    ("who", "where", "ended", "offered"),
    [("member", "moss_bank", Job.GOVERNOR, Job.DEPUTY), ("organiser", "cluster", Job.CHAIR, Job.CLUSTER_SBM)],
)
def test_ending_one_role_leaves_what_was_offered_in_another(cast, sign_in, who, where, ended, offered):
    person, place = getattr(cast, who), getattr(cast, where)
    second_role = factories.post(person, place, ended)
    offer = people.offer(place, job=offered, email="new@example.org", name="New Colleague", by=person)

    submit(sign_in(person), "end_post", second_role.pk)

    assert Post.objects.get(pk=second_role.pk).is_over
    assert Post.objects.get(pk=offer.pk).is_offered


def test_who_has_left_does_not_hear_that_a_school_joins(cast, sign_in, news_to):
    groups.put_in(cast.cluster, [cast.far_away], starts_on=in_days(0), by=cast.organiser)
    factories.post(cast.member, cast.cluster)
    submit(sign_in(cast.organiser), "end_post", Post.objects.get(user=cast.organiser, school=cast.brook_lane).pk)
    assert not Post.objects.current().filter(user=cast.organiser).exists()
    invitation = cast.cluster.school_invitations.get()
    submit(sign_in(cast.outsider), "clusters:school_invitation", invitation.pk)
    heard = [any("is joining" in line for line in news_to(each)) for each in (cast.organiser, cast.member)]
    assert heard == [False, True]


def test_whoever_is_removed_at_once_does_not_choose_who_follows(cast, sign_in):
    _, head, office, _ = leaving(cast, sign_in)

    submit(sign_in(cast.officer), "end_post", head.pk, **day_in("last_on", in_days(0)))

    assert Post.objects.get(pk=head.pk).is_over
    assert not office.successors.offered().exists()


def test_an_earlier_last_day_keeps_the_successors_of_two_offices(cast, sign_in):
    chair = factories.post(cast.organiser, cast.cluster, Job.CHAIR)
    organiser = cast.cluster.posts.get(job=Job.ORGANISER)
    client, head = sign_in(cast.organiser), cast.organiser.posts.get(school=cast.brook_lane)
    chosen = {f"office-{chair.pk}": cast.member.pk, f"office-{organiser.pk}": cast.third.pk}
    submit(client, "end_post", head.pk, **day_in("last_on", in_days(60)), **chosen)

    submit(client, "end_post", head.pk, **day_in("last_on", in_days(20)))

    assert [post.starts_on for post in cast.cluster.posts.offered()] == [in_days(21)] * 2


def test_a_successor_who_has_the_job_until_later_keeps_their_first_day(cast, sign_in):
    client, head, _, offered = leaving(cast, sign_in)
    factories.post(cast.member, cast.cluster, ends_on=in_days(40))

    submit(client, "end_post", head.pk, **day_in("last_on", in_days(20)))

    assert (Post.objects.get(pk=head.pk).last_day, Post.objects.get(pk=offered.pk).starts_on) == (
        in_days(20),
        in_days(61),
    )


def test_an_invitation_that_nobody_sent_gets_its_reminder(cast, time_machine):
    offered = people.offer(cast.ferndale, job=Job.HEAD, email="new@example.org", name="New Head", by=cast.officer)
    Post.objects.filter(pk=offered.pk).update(offered_by=None)
    time_machine.move_to(timezone.now() + timedelta(days=8))

    joining.remind(Post.objects.for_guard().get(pk=offered.pk))

    assert Email.objects.filter(address="new@example.org").count() == 2


@pytest.mark.django_db(transaction=True)
def test_two_who_save_the_same_last_day_send_one_email(cast, emails_to):
    leave = partial(actions.leave, cast.sbm.posts.get(), ends_on=in_days(20), successors={}, owners={})

    overlapping(partial(leave, by=cast.member), partial(leave, by=cast.officer))

    assert len(emails_to(cast.sbm)) == 1


def test_an_old_page_does_not_replace_a_last_day_that_it_never_showed(cast, sign_in):
    post, officer = cast.member.posts.get(), sign_in(cast.officer)
    opened = officer.get(reverse("end_post", args=[post.pk]))
    submit(sign_in(cast.member), "end_post", post.pk, **day_in("last_on", date(2027, 4, 30)))

    stopped = press(officer, opened, **day_in("last_on", date(2026, 12, 31)))

    assert "This replaces the last day that is saved now, Friday 30 April 2027" in words(stopped)
    assert Post.objects.get(pk=post.pk).last_day == date(2027, 4, 30)
