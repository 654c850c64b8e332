"""Roles in groups end after someone's school has closed, unless they carry on."""

from datetime import date, timedelta

import pytest
from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from clusters.models import Post, School
from clusters.people import actions as people
from clusters.permissions.table import Job
from clusters.register.files import Report
from clusters.successions import actions as successions
from clusters.successions import register
from config.tasks import end_roles_after_closures
from home.leaving import actions
from tests import factories
from tests.closing import follows
from tests.pages import words
from tests.present import now

__all__ = ["now"]

LAST_DAY, NEXT_DAY = date(2026, 11, 20), date(2026, 11, 21)


@transaction.atomic
def register_says(school, status="closed", closes_on=LAST_DAY):
    """What an import does once it has read that."""
    before = School.objects.get(pk=school.pk)
    School.objects.filter(pk=school.pk).update(status=status, closes_on=closes_on)
    school.refresh_from_db()
    register.follow_changes({school.pk: before}, report=Report(), by=None)
    register.end_memberships([school] if school.is_closed else [], report=Report(), by=None)


@pytest.fixture
def office(cast):
    """The head teacher of Brook Lane organises the cluster."""
    return cast.organiser.posts.get(group=cast.cluster)


@pytest.fixture
def link(cast):
    return follows(factories.school("Brook Lane Academy", opened_on=NEXT_DAY), cast.brook_lane)


@pytest.fixture
def survives(now):
    """Whether a role is still held after the task has run for three more months."""

    def is_held(office):
        for days in (0, 30, 30, 30):
            now.shift(timedelta(days=days))
            end_roles_after_closures()
        return Post.objects.get(pk=office.pk).is_held

    return is_held


def test_a_role_ends_four_weeks_after_a_warning(cast, office, now, told, emails_to):
    register_says(cast.brook_lane, closes_on=date(2025, 8, 31))  # however late the portal hears of it
    told()

    end_roles_after_closures()
    end_roles_after_closures()

    line = f"{cast.brook_lane} has closed, so {cast.organiser}’s last day as organiser is Sunday 20 December 2026"
    assert told() == {
        cast.organiser.email: ["Your role as organiser of North cluster is ending"],
        cast.officer.email: [f"{line}, unless they take up a role at one of the group’s schools"],
    }
    assert "Sunday 20 December 2026" in emails_to(cast.organiser)[-1].text
    now.move_to("2026-12-20T23:00Z")
    end_roles_after_closures()
    assert Post.objects.get(pk=office.pk).is_held

    now.move_to("2026-12-21T01:00Z")
    end_roles_after_closures()
    actions.end_after_closure(office)  # another worker found it too

    assert Post.objects.get(pk=office.pk).is_over
    line = f"{cast.organiser} is no longer organiser, because {cast.brook_lane} has closed"
    assert told() == {
        cast.organiser.email: ["You’re no longer organiser of North cluster"],
        cast.officer.email: [f"{line}. The group has no organiser: please invite one"],
    }


def test_an_offer_to_take_over_is_withdrawn_by_the_portal(cast, office, survives, news_to):
    register_says(cast.brook_lane)
    people.hand_over(office, cast.member, by=cast.organiser)

    assert not survives(office)
    assert "The portal withdrew the offer" in news_to(cast.member)[-1]


def test_a_role_in_a_working_party_ends_too(cast, survives):
    office = factories.post(cast.organiser, factories.working_party(cast.partnership))
    register_says(cast.brook_lane)

    assert not survives(office)


def test_a_closure_that_is_taken_back_ends_nothing_and_the_next_has_its_own_warning(cast, office, survives):
    register_says(cast.brook_lane)
    end_roles_after_closures()
    register_says(cast.brook_lane, "open", None)
    assert survives(office)

    register_says(cast.brook_lane)
    end_roles_after_closures()

    assert Post.objects.get(pk=office.pk).is_held


@pytest.mark.parametrize(("status", "closes_on"), [("closing", LAST_DAY), ("closed", date(2027, 8, 31))])
def test_nothing_ends_before_the_school_has_closed(cast, office, survives, status, closes_on):
    register_says(cast.brook_lane, status, closes_on)

    assert survives(office)


def test_roles_wait_while_a_conversion_is_only_proposed(cast, office, link, survives, emails_to):
    register_says(cast.brook_lane)
    assert survives(office)
    assert not emails_to(cast.organiser)

    successions.dismiss(link, by=cast.officer)

    assert not survives(office)


@pytest.mark.parametrize("is_confirmed_first", [True, False])
@pytest.mark.parametrize("accepts", [True, False])
def test_whoever_moves_to_the_academy_keeps_their_roles(cast, office, link, survives, is_confirmed_first, accepts):
    register_says(cast.brook_lane, "closing" if is_confirmed_first else "closed")
    successions.confirm(link, people=list(cast.brook_lane.posts.all()), by=cast.officer)
    register_says(cast.brook_lane)
    end_roles_after_closures()
    assert Post.objects.get(pk=office.pk).lapses_on is None  # they are invited

    if accepts:
        people.accept(link.successor.posts.get(), by=cast.organiser)

    assert survives(office) == accepts


def test_whoever_was_not_ticked_can_still_join_the_academy_after_the_warning(cast, office, link, survives):
    register_says(cast.brook_lane)
    successions.confirm(link, by=cast.officer)
    end_roles_after_closures()

    factories.post(cast.organiser, link.successor, starts_on=timezone.localdate())

    assert survives(office)
    assert Post.objects.get(pk=office.pk).lapses_on is None


def test_whoever_works_at_an_academy_outside_the_group_keeps_their_roles(cast, office, survives):
    link = follows(cast.far_away, cast.brook_lane)
    register_says(cast.brook_lane)
    successions.confirm(link, by=cast.officer)
    factories.post(cast.organiser, cast.far_away, Job.DEPUTY)

    assert survives(office)


@pytest.mark.parametrize(
    ("place", "job", "term", "stays"),
    [
        ("moss_bank", Job.DEPUTY, {}, True),
        ("moss_bank", Job.DEPUTY, {"ends_on": date(2027, 8, 1)}, True),
        ("ashworth", Job.OFFICER, {}, True),
        ("moss_bank", Job.GOVERNOR, {}, False),
        ("far_away", Job.DEPUTY, {}, False),
    ],
)
def test_another_job_keeps_a_role_if_it_brings_them_into_the_group(cast, office, survives, place, job, term, stays):
    factories.post(cast.organiser, getattr(cast, place), job, **term)
    register_says(cast.brook_lane)

    assert survives(office) == stays


def test_roles_that_never_rested_on_the_school_stay(cast, survives):
    outsider, governor, retired = factories.person(), factories.person(), factories.person()
    factories.post(governor, cast.brook_lane, Job.GOVERNOR)
    factories.post(retired, cast.brook_lane, Job.DEPUTY, ends_on=date(2026, 9, 1))
    offices = [factories.post(each, cast.cluster, Job.CLERK) for each in (outsider, governor, retired)]
    offices.append(factories.post(cast.organiser, cast.foreign_cluster, Job.CLERK))
    offices.append(factories.post(cast.organiser, cast.cluster, Job.CLERK, starts_on=NEXT_DAY))  # asked back
    register_says(cast.brook_lane)

    assert [survives(each) for each in offices] == [True] * 5


def test_the_warning_promises_nothing_for_a_role_that_would_not_count(cast, emails_to):
    governor = factories.post(factories.person(), cast.brook_lane, Job.GOVERNOR).user
    factories.post(governor, cast.governors, Job.CHAIR)
    register_says(cast.brook_lane)

    end_roles_after_closures()

    to_head, to_governor = (emails_to(each)[-1].text for each in (cast.organiser, governor))
    assert "If you now work at another of the group’s schools" in to_head
    assert "If you now work or govern at another of the group’s schools" in to_governor
    assert "the same goes for the new school once it’s in the group" in to_head


def test_an_organiser_cannot_step_down_while_the_role_of_the_only_other_one_is_lapsing(cast):
    second = factories.post(cast.member, cast.cluster)
    register_says(cast.brook_lane)
    end_roles_after_closures()

    with pytest.raises(ValidationError, match="would have no organiser from Monday 21 December 2026"):
        people.end(second, by=cast.member)


def test_an_old_closure_ends_nothing_when_a_term_at_another_school_runs_out(cast, survives, emails_to):
    cast.governor.posts.update(ends_on=date(2027, 1, 1))
    factories.post(cast.governor, cast.brook_lane, Job.GOVERNOR)
    office = factories.post(cast.governor, cast.governors, Job.CHAIR)
    register_says(cast.brook_lane, closes_on=date(2025, 8, 31))

    assert survives(office)
    assert not emails_to(cast.governor)


def test_an_old_closure_ends_nothing_when_their_other_school_leaves_the_group(cast, office, survives):
    factories.post(cast.organiser, cast.moss_bank, Job.DEPUTY)
    register_says(cast.brook_lane, closes_on=date(2025, 8, 31))
    cast.moss_bank.memberships.update(ends_on=date(2027, 1, 1))

    assert survives(office)


@pytest.mark.parametrize("closes_on", [date(2025, 8, 31), LAST_DAY])
def test_a_role_ends_once_their_other_school_has_closed_too(cast, office, survives, closes_on):
    factories.post(cast.organiser, cast.moss_bank, Job.DEPUTY)
    register_says(cast.brook_lane, closes_on=date(2025, 8, 31))
    register_says(cast.moss_bank, closes_on=closes_on)

    assert not survives(office)


def test_a_role_ends_after_a_job_at_another_school_that_they_were_leaving(cast, office, survives):
    job = factories.post(cast.organiser, cast.moss_bank, Job.DEPUTY)
    people.leave(Post.objects.get(pk=job.pk), successors={}, ends_on=date(2026, 12, 19), by=cast.organiser)
    register_says(cast.brook_lane)

    assert not survives(office)


def test_the_head_teacher_reads_why_their_groups_have_gone(cast, sign_in):
    register_says(cast.moss_bank)

    assert "Your school has closed, so it’s in no group." in words(sign_in(cast.member).get("/"))


def test_the_chair_hears_that_the_organisers_role_will_end(cast, office, now, news_to):
    chair = cast.of_cluster.chair
    register_says(cast.brook_lane)

    end_roles_after_closures()

    assert "last day as organiser" in news_to(chair)[-1]
