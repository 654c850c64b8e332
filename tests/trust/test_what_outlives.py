"""Invitations, roles and promises don't outlive the people and schools that they rest on."""

from datetime import date, timedelta

import pytest
from django.core.exceptions import ValidationError
from django.utils import timezone

from accounts import actions as accounts
from clusters import tasks
from clusters.models import Group, Post, School, Succession
from clusters.people import actions as people
from clusters.permissions.table import Job
from clusters.reorganisations import actions as reorganisations
from clusters.successions import actions as successions
from outbox.models import Email
from resources import tasks as resource_tasks
from resources.cover import actions as cover
from tests import factories
from tests.pages import text
from tests.present import now
from tests.resources.conftest import need, site_manager, third
from tests.resources.helpers import certify
from tests.resources.staff.conftest import add, agree, therapist

__all__ = ["add", "agree", "need", "now", "site_manager", "therapist", "third"]


@pytest.fixture
def invite(cast):
    """Invite a stranger to Moss Bank."""

    def invited(job, *, by, **days):
        stranger = factories.person("stranger@private.example")
        return people.offer(cast.moss_bank, job=job, email=stranger.email, name="A Stranger", by=by, **days)

    return invited


def accept(post):
    return people.accept(post, by=post.user)


def test_the_invitation_of_a_removed_officer_must_be_sent_again(cast, invite, now):
    rogue = factories.person("rogue@ashworth.example")
    job = factories.post(rogue, cast.ashworth)
    factories.post(rogue, cast.elsewhere)
    factories.post(rogue, cast.moss_bank, Job.GOVERNOR)
    post = invite(Job.HEAD, by=rogue)
    people.end(job, by=cast.officer)

    with pytest.raises(ValidationError, match="can no longer give this role"):
        accept(post)
    now.shift(120)
    people.resend(post, by=cast.officer)
    assert accept(post).accepted_at


def test_an_invitation_from_a_closed_account_does_not_work(cast, invite):
    post = invite(Job.SBM, by=cast.member)
    accounts.close_account(cast.member, by=cast.officer)

    with pytest.raises(ValidationError, match="can no longer give this role"):
        accept(post)


def test_an_invitation_sent_after_giving_notice_ends_with_its_sender(cast, invite, now):
    people.end(cast.member.posts.get(school=cast.moss_bank), ends_on=date(2026, 11, 25), by=cast.officer)
    post = invite(Job.SBM, by=cast.member)
    now.move_to("2026-11-25T09:00Z")

    with pytest.raises(ValidationError, match="can no longer give this role"):
        accept(post)


def test_a_dead_invitation_is_not_sent_again_and_the_officer_hears_of_it(cast, invite, now, told):
    post = invite(Job.SBM, by=cast.member)
    cast.member.posts.update(ends_on=date(2026, 11, 24))
    now.move_to("2026-12-01T09:00Z")
    told()

    tasks.remind_invited()

    heard = told()
    assert post.user.email not in heard
    assert "Invite them again" in heard[cast.officer.email][0]


def test_roles_end_a_year_after_their_school_closed(cast, now):
    School.objects.filter(pk=cast.moss_bank.pk).update(status="closed", closes_on=date(2026, 11, 20))
    people_there = cast.sbm.posts.filter(school=cast.moss_bank)

    now.move_to("2027-11-20T09:00Z")
    tasks.empty_closed_schools()
    assert people_there.current()

    now.move_to("2027-11-21T09:00Z")
    tasks.empty_closed_schools()
    assert not people_there.current()
    assert Post.objects.current().filter(school=cast.brook_lane)


def test_leaders_have_time_to_finish_even_if_the_register_has_no_closing_day_yet(cast):
    academy = factories.school("Moss Bank Academy", opened_on=date(2027, 1, 1))
    link = Succession.objects.create(predecessor=cast.moss_bank, successor=academy, successor_urn=academy.urn)
    post = cast.sbm.posts.get(school=cast.moss_bank)

    successions.confirm(link, people=[post], by=cast.officer)

    assert cast.sbm.posts.get(school=cast.moss_bank).ends_on == date(2027, 5, 1)


@pytest.mark.parametrize(("leaves_on", "is_asked_again"), [(date(2027, 1, 14), True), (date(2027, 1, 15), False)])
def test_cover_is_asked_for_again_if_its_person_will_have_left(
    cast, need, site_manager, told, leaves_on, is_asked_again
):
    asked = cover.accept(cover.ask(need(), by=cast.sbm), school=cast.brook_lane, person=site_manager, by=cast.lender)
    people.end(site_manager.posts.get(), ends_on=leaves_on, by=cast.organiser)
    told()

    resource_tasks.withdraw_cover_of_leavers()

    asked.refresh_from_db()
    assert (asked.lender is None) == (cast.sbm.email in told()) == is_asked_again


@pytest.mark.parametrize(("has_begun", "button"), [(True, "It has ended early"), (False, "Nobody can come after all")])
def test_both_schools_are_warned_once_of_a_leaver_if_nobody_else_can_be_asked(
    cast, need, site_manager, now, emails_to, sign_in, has_begun, button
):
    for_a_week = need()
    for_a_week.ends_at += timedelta(days=7)
    cover.ask(for_a_week, by=cast.sbm)
    asked = cover.accept(for_a_week, school=cast.brook_lane, person=site_manager, by=cast.lender)
    if has_begun:
        now.move_to(asked.starts_at + timedelta(hours=3))
    else:
        Group.objects.filter(pk=asked.group_id).update(closed_at=timezone.now())
    people.end(site_manager.posts.get(), ends_on=date(2027, 1, 18), by=cast.organiser)

    for _ in range(2):
        resource_tasks.withdraw_cover_of_leavers()

    for person in (cast.sbm, cast.lender):
        (warning,) = [email for email in emails_to(person) if email.subject.startswith("Check who is covering")]
        assert button in warning.text
    assert button in text(sign_in(cast.lender).get(asked.get_absolute_url()))


def test_cover_of_one_day_has_no_button_to_end_it_early(cast, need, site_manager, now, emails_to, sign_in):
    asked = cover.accept(cover.ask(need(), by=cast.sbm), school=cast.brook_lane, person=site_manager, by=cast.lender)
    now.move_to(asked.starts_at + timedelta(hours=1))
    people.end(site_manager.posts.get(), by=cast.organiser)

    resource_tasks.withdraw_cover_of_leavers()

    assert "It has ended early" not in text(sign_in(cast.sbm).get(asked.get_absolute_url()))
    assert "It has ended early" not in emails_to(cast.sbm)[-1].text
    assert "say how many hours it was" in emails_to(cast.sbm)[-1].text


def test_an_employer_hears_that_it_has_promised_someone_twice(cast, need, therapist, add, agree, third, news_to):
    certify(therapist.person, renew_by="2027-07-01")
    asked = cover.ask(need(school=cast.ferndale), by=third)
    cover.accept(asked, school=cast.brook_lane, person=therapist.person, by=cast.lender)
    add(cast.moss_bank)

    agree()

    assert "is now also due at another school" in news_to(cast.lender)[-1]


def test_a_double_promise_for_tomorrow_is_emailed_once(cast, need, therapist, add, agree, third, emails_to, now):
    certify(therapist.person, renew_by="2027-07-01")
    asked = cover.ask(need(school=cast.ferndale), by=third)
    cover.accept(asked, school=cast.brook_lane, person=therapist.person, by=cast.lender)

    for hour, school, weekday in (17, cast.moss_bank, 3), (20, cast.ferndale, 0):
        now.move_to(f"2027-01-13T{hour}:00Z")
        add(school, weekday=weekday)
        agree()

    assert sum("is now also due at another school" in each.body for each in emails_to(cast.lender)) == 1


def test_a_handover_outlasts_whoever_leaves_but_they_get_no_replies(cast, now):
    office = cast.organiser.posts.get(group=cast.cluster)
    people.leave(cast.organiser.posts.get(school=cast.brook_lane), successors={office: cast.member}, by=cast.organiser)
    cast.organiser.posts.current().update(ends_on=date(2026, 11, 24))
    now.move_to("2026-12-01T09:00Z")

    tasks.remind_invited()

    reminder = Email.objects.filter(address=cast.member.email).latest("pk")
    assert (reminder.subject.split(":")[0], reminder.reply_to) == ("Reminder", "")
    assert accept(office.successors.get()).accepted_at


def test_an_officer_of_another_council_appoints_nobody_after_leaving(cast):
    leaver = factories.person("leaver@ashworth.example")
    job = factories.post(leaver, cast.ashworth)
    factories.post(leaver, cast.elsewhere)
    post = people.offer(cast.ashworth, job=Job.OFFICER, email=cast.sbm.email, name="A Friend", by=leaver)
    Post.objects.filter(pk=job.pk).update(ends_on=date(2026, 11, 23))

    with pytest.raises(ValidationError, match="can no longer give this role"):
        accept(post)


@pytest.mark.parametrize(
    ("who", "place", "job"),
    [
        ("member", "moss_bank", Job.HEAD),
        ("member", "moss_bank", Job.CHAIR_OF_GOVERNORS),
        ("organiser", "cluster", Job.CHAIR),
    ],
)
def test_a_former_officer_who_may_still_invite_others_appoints_no_leader(cast, who, place, job):
    officer, friend = getattr(cast, who), factories.person()
    office = factories.post(officer, cast.ashworth)
    offered = people.offer(getattr(cast, place), job=job, email=friend.email, name="A Friend", by=officer)

    people.end(office, by=cast.officer)

    with pytest.raises(ValidationError, match="can no longer give this role"):
        accept(offered)


def test_a_former_organiser_appoints_no_clerk(cast):
    offered = people.offer(cast.cluster, job=Job.CLERK, email=cast.sbm.email, name="A Friend", by=cast.organiser)
    cast.cluster.posts.filter(user=cast.organiser).update(ends_on=date(2026, 11, 23))

    with pytest.raises(ValidationError, match="can no longer give this role"):
        accept(offered)


@pytest.fixture
def leaver(cast):
    """The post of a second officer."""
    return factories.post(factories.person("leaver@ashworth.example"), cast.ashworth)


def test_a_former_officer_hands_over_nobodys_role(cast, leaver):
    offered = people.hand_over(cast.organiser.posts.get(group=cast.cluster), cast.sbm, by=leaver.user)

    people.end(leaver, by=cast.officer)

    with pytest.raises(ValidationError, match="can no longer give this role"):
        accept(offered)


def test_nobody_sends_their_own_invitation_again(cast, leaver, now, news_to):
    offered = people.offer(cast.cluster, job=Job.CHAIR, email=cast.organiser.email, name="A Friend", by=leaver.user)
    people.end(leaver, by=cast.officer)
    now.move_to("2026-12-01T09:00Z")

    tasks.remind_invited()

    assert (len(news_to(cast.organiser)), len(news_to(cast.officer))) == (0, 1)
    with pytest.raises(ValidationError, match="can’t appoint yourself"):
        people.resend(offered, by=cast.organiser)


def test_a_former_officer_appoints_no_officer_by_a_plan_of_another_council(cast, leaver):
    factories.post(leaver.user, cast.elsewhere)
    offered = people.offer(cast.ashworth, job=Job.OFFICER, email=cast.sbm.email, name="A Friend", by=leaver.user)
    Post.objects.filter(pk=leaver.pk).update(ends_on=date(2026, 11, 23))

    plan = reorganisations.plan(cast.elsewhere, takes_effect_on=date(2027, 4, 1), by=leaver.user)
    reorganisations.give(plan, cast.ashworth, schools=[cast.far_away], by=leaver.user)

    with pytest.raises(ValidationError, match="can no longer give this role"):
        accept(offered)


def test_a_former_officer_who_chairs_the_governors_appoints_no_business_manager(cast, leaver, invite):
    factories.post(leaver.user, cast.moss_bank, Job.CHAIR_OF_GOVERNORS)
    offered = invite(Job.SBM, by=leaver.user)

    people.end(leaver, by=cast.officer)

    with pytest.raises(ValidationError, match="can no longer give this role"):
        accept(offered)


@pytest.mark.parametrize("job", [Job.HEAD, Job.SBM])
def test_a_former_officer_who_organises_a_group_appoints_nobody_at_a_college_with_a_leader(cast, leaver, job):
    factories.post(leaver.user, cast.cluster)
    college = cast.principal.posts.get().school
    offered = people.offer(college, job=job, email=factories.person().email, name="A Friend", by=leaver.user)

    people.end(leaver, by=cast.officer)

    with pytest.raises(ValidationError, match="can no longer give this role"):
        accept(offered)
