"""What was set for a later day follows what happens before that day."""

from datetime import date

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from clusters import actions as groups
from clusters import members
from clusters.interests.models import register_of
from clusters.models import Post, School, Succession
from clusters.people import actions as people
from clusters.permissions.table import Job
from clusters.successions import actions as successions
from home.leaving import actions as leaving
from partnerships.audits import actions as audits
from partnerships.models import NeedsAudit
from resources.contracts import actions as contracts
from resources.models import Contract, ContractMember
from tests import factories
from tests.closing import converts
from tests.pages import words
from tests.present import now
from tests.resources.contracts.conftest import contract, draft, join, member
from tests.resources.staff.conftest import add, agree, therapist

__all__ = ["add", "agree", "contract", "draft", "join", "member", "now", "therapist"]

JANUARY, APRIL = date(2027, 1, 1), date(2027, 4, 1)


@pytest.fixture
def third(cast):
    return cast.third


@pytest.fixture
def will_convert(cast):
    """Confirm that an academy follows a school in April, and that some `posts` move across. Returns the academy."""

    def confirmed(school, *posts, academy=None):
        School.objects.filter(pk=school.pk).update(closes_on=date(2027, 3, 31), status=School.Status.PROPOSED_TO_CLOSE)
        academy = academy or factories.school("New Academy", opened_on=APRIL)
        link = Succession.objects.create(predecessor=school, successor=academy, successor_urn=academy.urn)
        successions.confirm(link, people=posts, by=cast.officer)
        for post in academy.posts.offered():
            people.accept(post, by=post.user)
        return academy

    return confirmed


def leave(post, day, *, by):
    leaving.leave(post, ends_on=day, successors={}, owners={}, by=by)


@pytest.mark.parametrize(("day", "moves"), [(JANUARY, False), (APRIL, True)])
def test_someone_who_leaves_before_a_conversion_does_not_move_across(cast, will_convert, sign_in, day, moves):
    post = cast.organiser.posts.get(school=cast.brook_lane)
    academy = will_convert(cast.brook_lane, post)
    page = words(sign_in(cast.officer).get(reverse("end_post", args=[post.pk])))

    leave(Post.objects.get(pk=post.pk), day, by=cast.officer)

    assert "If the last day is before Wednesday 31 March 2027, the same role at New Academy won’t begin" in page
    assert {each.place for each in cast.organiser.posts.on(APRIL)} == ({academy, cast.cluster} if moves else set())


@pytest.mark.parametrize("is_merger", [False, True])
def test_a_school_that_leaves_a_group_before_it_converts_takes_its_academy_along(cast, will_convert, is_merger):
    academy = will_convert(cast.moss_bank)
    other = will_convert(cast.ferndale, academy=factories.school(opened_on=APRIL))
    cast.ferndale.memberships.update(ends_on="2026-11-01")
    if is_merger:
        will_convert(cast.brook_lane, academy=academy)

    groups.leave(cast.moss_bank.memberships.get(group=cast.cluster), ends_on=JANUARY, by=cast.member)

    assert (academy in members.member_schools(cast.cluster, APRIL)) == is_merger
    assert other in members.member_schools(cast.cluster, APRIL)


@pytest.mark.parametrize(("job", "last_day"), [(Job.TEACHER, date(2027, 1, 31)), (Job.GOVERNOR, date(2027, 1, 15))])
def test_sharing_someone_stops_with_their_last_job(cast, therapist, add, agree, job, last_day):
    add(cast.moss_bank)
    agree()
    first = therapist.person.posts.get()
    factories.post(therapist.person, cast.brook_lane, job, ends_on=date(2027, 2, 1))

    leave(first, date(2027, 1, 16), by=cast.organiser)

    therapist.refresh_from_db()
    assert therapist.last_day == last_day


def test_an_invitation_that_nobody_accepted_keeps_nobody_shared(cast, therapist, add, agree):
    add(cast.moss_bank)
    agree()
    first = therapist.person.posts.get()
    factories.post(therapist.person, cast.brook_lane, Job.DEPUTY, accepted_at=None)

    leave(first, date(2027, 1, 16), by=cast.organiser)

    therapist.refresh_from_db()
    assert therapist.last_day == date(2027, 1, 15)


def test_leaving_on_the_last_day_of_the_old_school_keeps_the_role_at_the_academy(cast, will_convert, now):
    post = cast.sbm.posts.get()
    academy = will_convert(cast.moss_bank, post)
    now.move_to("2027-03-31T15:00Z")

    leave(Post.objects.get(pk=post.pk), date(2027, 3, 31), by=cast.officer)

    assert cast.sbm.posts.on(APRIL).get().school == academy


def test_a_job_that_the_other_school_of_a_merger_gave_stays(cast, will_convert):
    post = cast.deputy.posts.get()
    will_convert(cast.moss_bank, academy=cast.brook_lane)
    factories.post(cast.deputy, cast.brook_lane, Job.DEPUTY, starts_on=JANUARY)

    leave(Post.objects.get(pk=post.pk), date(2026, 12, 19), by=cast.member)

    assert cast.deputy.posts.on(JANUARY).get().school == cast.brook_lane


def test_schools_that_will_merge_each_keep_their_answer_to_an_audit(cast, will_convert):
    audit = NeedsAudit.objects.create(group=cast.cluster, year=2026, closes_on=JANUARY, opened_by=cast.organiser)
    theme = audit.themes.create(text="Reading", position=1)
    will_convert(cast.moss_bank, academy=cast.brook_lane)

    for school in cast.moss_bank, cast.brook_lane:
        audits.answer(audit, school, themes=[theme], by=cast.organiser)

    assert audit.answers.count() == 2


def test_a_school_that_was_followed_twice_has_one_answer_to_an_audit(cast, now):
    audit = NeedsAudit.objects.create(group=cast.cluster, year=2026, closes_on=JANUARY, opened_by=cast.organiser)
    theme, school = audit.themes.create(text="Reading", position=1), cast.moss_bank
    audits.answer(audit, school, themes=[theme], by=cast.member)
    for day in "2026-11-30", "2026-12-07":
        school = converts(school, by=cast.officer)
        now.move_to(f"{day}T09:00Z")

    audits.answer(audit, school, themes=[theme], by=cast.member)

    assert [answer.school for answer in audit.answers.all()] == [school]


def test_the_next_organiser_does_not_leave_with_the_last_one(cast):
    leave(cast.organiser.posts.get(school=cast.brook_lane), JANUARY, by=cast.officer)
    offered = people.hand_over(cast.organiser.posts.get(group=cast.cluster), cast.member, by=cast.organiser)

    assert people.accept(offered, by=cast.member).ends_on is None


def test_a_chair_of_governors_reads_when_the_next_head_teacher_begins(cast):
    chair = factories.post(factories.person(), cast.moss_bank, Job.CHAIR_OF_GOVERNORS).user
    leave(cast.member.posts.get(), JANUARY, by=cast.officer)
    factories.post(factories.person(), cast.moss_bank, starts_on=APRIL)

    with pytest.raises(ValidationError, match="becomes head teacher on Thursday 1 April 2027"):
        people.offer(cast.moss_bank, job=Job.HEAD, email="acting@x.example", name="Ann", starts_on=JANUARY, by=chair)


def test_a_governor_who_never_began_is_not_in_the_register_of_interests(cast):
    post = factories.post(factories.person(), cast.moss_bank, Job.GOVERNOR, starts_on=JANUARY)

    leave(post, JANUARY, by=cast.officer)

    assert post not in [each for each, _ in register_of(cast.moss_bank)]


def test_someone_who_leaves_in_spring_is_not_told_that_they_have_left(cast, emails_to):
    leave(Post.objects.get(user=cast.member), APRIL, by=cast.officer)

    assert emails_to(cast.member)[-1].subject.startswith("Your last day as head teacher")


def test_a_school_owes_nothing_for_leaving_a_contract_when_it_closes(cast, member, will_convert):
    will_convert(cast.moss_bank)

    assert contracts.owed(ContractMember.objects.get(), date(2027, 3, 31)) == 0


def test_no_school_owes_for_days_before_a_postponed_contract(cast, member, contract):
    Contract.objects.update(starts_on=APRIL)
    member = ContractMember.objects.get()

    # As it would be invoiced: the year from that April has a 29 February.
    assert contracts.owed(member, JANUARY) == member.price_of((contract.ends_on - APRIL).days, 366)


def test_a_school_that_comes_back_to_a_contract_counts_once_and_owes_again_if_it_does_not(
    cast, contract, member, join, draft
):
    contracts.leave(member, last_day=date(2026, 11, 30), by=cast.sbm)
    back = join(contract, cast.moss_bank, cast.sbm, starts_on=JANUARY, together_pence=60_000)

    totals = Contract.objects.with_totals().get()

    assert (totals.member_count, totals.together_total) == (1, 60_000)
    assert contracts.owed(back, None) == member.price_of((contract.ends_on - JANUARY).days, 365)

    # Neither another school nor another contract counts as coming back.
    other = join(contract, cast.brook_lane, cast.lender, starts_on=APRIL)
    join(
        contracts.record(draft(title="Other"), schools=[], by=cast.organiser), cast.moss_bank, cast.sbm, starts_on=APRIL
    )
    assert Contract.objects.with_totals().get(pk=contract.pk).member_count == 2
    assert contract.members.for_listing().get(pk=back.pk).comes_back_on is None
    assert contracts.owed(other, None) == 0
