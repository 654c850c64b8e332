"""Many people work at one school and govern another, or their own. Neither role stands in for the other."""

from datetime import date

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from clusters import members
from clusters.models import Post, Qualification
from clusters.people import actions as people
from clusters.permissions.table import Job
from funding.panel.forms import PanelForm
from resources.cover import actions as cover
from resources.models import CoverRequest
from tests import factories
from tests.funding.conftest import give_money
from tests.pages import press, today_in, words
from tests.present import in_days
from tests.resources.conftest import need, site_manager
from training.qualifications import emails, overview

__all__ = ["need", "site_manager"]


def end(client, post):
    """End `post` today; what the page said before."""
    page = client.get(reverse("end_post", args=[post.pk]))
    press(client, page, **today_in("last_on"))
    assert Post.objects.get(pk=post.pk).is_over
    return words(page)


def test_removing_a_clerk_to_governors_does_not_end_their_job_in_the_cluster(cast, sign_in):
    pat = factories.person()
    office = factories.post(pat, cast.cluster, Job.CLUSTER_SBM)

    end(sign_in(cast.member), factories.post(pat, cast.moss_bank, Job.GOVERNORS_CLERK))

    assert Post.objects.get(pk=office.pk).is_held


def test_a_head_teacher_who_is_removed_does_not_keep_the_cluster_by_being_a_governor(cast, sign_in):
    head = cast.member.posts.get(school=cast.moss_bank)
    governor = factories.post(cast.member, cast.moss_bank, Job.GOVERNOR, ends_on=in_days(900))
    office = factories.post(cast.member, cast.cluster, Job.CLUSTER_SBM)

    said = end(sign_in(cast.officer), head)

    assert Post.objects.get(pk=office.pk).is_over
    assert f"The role as {office.title} ends too" in said
    assert f"The role as {governor.title} continues" in said


@pytest.mark.parametrize("job", [Job.DEPUTY, Job.CLERK])
def test_a_governor_who_is_no_longer_in_the_cluster_does_not_take_its_notes(cast, sign_in, job):
    post = factories.post(cast.governor, cast.cluster if job == Job.CLERK else cast.brook_lane, job)
    meeting = factories.meeting(cast.cluster, cast.organiser, cast.brook_lane, "2027-01-14", note_taker=cast.governor)

    end(sign_in(cast.organiser), post)

    meeting.refresh_from_db()
    assert meeting.note_taker is None


def test_a_school_cannot_send_its_governor_as_cover(cast, need, site_manager):
    factories.post(site_manager, cast.ferndale, Job.GOVERNOR)

    with pytest.raises(ValidationError):
        cover.accept(cover.ask(need(), by=cast.sbm), school=cast.ferndale, person=site_manager, by=cast.third)


def test_cover_is_asked_for_again_if_its_person_stays_only_as_a_governor(cast, need, site_manager, sign_in):
    job = site_manager.posts.get()
    factories.post(site_manager, cast.brook_lane, Job.GOVERNOR)
    cover.accept(cover.ask(need(), by=cast.sbm), school=cast.brook_lane, person=site_manager, by=cast.lender)

    end(sign_in(cast.organiser), job)

    assert CoverRequest.objects.whose_person_leaves().exists()


def test_a_first_aider_does_not_count_at_the_school_that_they_govern(cast, site_manager, told):
    factories.post(site_manager, cast.moss_bank, Job.GOVERNOR)
    held = Qualification.objects.create(
        user=site_manager,
        school=cast.brook_lane,
        title="Baby first aid",
        awarded_on=date(2024, 1, 1),
        renew_by=in_days(30),
    )
    told()

    emails.renewal(held)

    [award] = [each for each in overview.awards_in(cast.cluster)[0] if each.title == held.title]
    assert len(award.schools) == 1
    assert cast.member.email not in told()


def test_someone_is_introduced_by_their_job_before_being_a_governor(cast):
    factories.post(cast.member, cast.far_away, Job.GOVERNOR, starts_on="2020-09-01")

    assert members.job_title_of(cast.member) == f"head teacher, {cast.moss_bank}"


def test_someone_with_two_jobs_at_a_school_is_offered_once_for_a_panel(cast):
    budget = give_money(cast).budget
    budget.group.seats = ["head", "senco"]
    factories.post(cast.member, cast.moss_bank, Job.SENCO)

    labels = [label for _, label in PanelForm(budget=budget).fields["posts"].choices]

    assert len(labels) == len(set(labels))


def test_the_page_says_that_a_removed_governor_stays_organiser(cast, sign_in):
    post, office = cast.governor.posts.get(), factories.post(cast.governor, cast.cluster, Job.ORGANISER)

    assert f"The role as {office.title} continues" in end(sign_in(cast.officer), post)


def test_a_head_teacher_does_not_learn_of_a_role_in_a_group_that_they_cannot_see(cast, sign_in):
    pat = factories.person()
    factories.post(pat, cast.governors, Job.CLERK)

    assert str(cast.governors) not in end(sign_in(cast.member), factories.post(pat, cast.moss_bank, Job.SENCO))


def test_a_head_teacher_who_goes_back_to_teaching_no_longer_takes_the_clusters_notes(cast, sign_in):
    head = cast.member.posts.get(school=cast.moss_bank)
    factories.post(cast.member, cast.moss_bank, Job.TEACHER)
    meeting = factories.meeting(cast.cluster, cast.organiser, cast.brook_lane, "2027-01-14", note_taker=cast.member)

    end(sign_in(cast.officer), head)

    meeting.refresh_from_db()
    assert meeting.note_taker is None


def test_a_new_chairs_invitation_stands_when_their_old_role_as_governor_ends(cast, sign_in):
    old = cast.governor.posts.get()
    cast.member.posts.filter(job=Job.HEAD).update(ends_on=in_days(40))
    factories.post(cast.governor, cast.moss_bank, Job.CHAIR_OF_GOVERNORS)
    offer = people.offer(
        cast.moss_bank,
        job=Job.HEAD,
        email="next@mossbank.example",
        name="Next",
        starts_on=in_days(40),
        by=cast.governor,
    )

    end(sign_in(cast.officer), old)

    assert Post.objects.get(pk=offer.pk).is_offered


def test_a_promotion_is_not_taken_for_leaving(cast, sign_in):
    dee, client = factories.person(name="Dee"), sign_in(cast.officer)
    deputy, head = factories.post(dee, cast.moss_bank, Job.DEPUTY), cast.member.posts.get(school=cast.moss_bank)
    offer = people.offer(
        cast.moss_bank, job=Job.HEAD, email=dee.email, name="Dee", starts_on=in_days(40), by=cast.officer
    )
    assert "to be head teacher here hasn’t been accepted yet" in words(
        client.get(reverse("end_post", args=[deputy.pk]))
    )

    people.accept(offer, by=dee)

    said = words(client.get(reverse("end_post", args=[head.pk])))
    assert "Dee will be head teacher" in said
    assert "Who is the next" not in said
