"""Roles in a council's groups end with the job at the council."""

from datetime import date

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse
from django.utils import timezone

from clusters.models import Group, Post
from clusters.people import actions as people
from clusters.permissions.table import Job
from tests import factories
from tests.pages import press, submit, words


@pytest.fixture
def job(cast):
    """That of a second governance officer."""
    return factories.post(factories.person("second@ashworth.example", "Second officer"), cast.ashworth)


def test_an_officer_who_is_removed_loses_their_roles_in_the_councils_groups(cast, job, sign_in, news_to, emails_to):
    office, abroad = factories.post(job.user, cast.governors), factories.post(job.user, cast.foreign_cluster)
    third, client = factories.post(factories.person(), cast.ashworth).user, sign_in(cast.officer)
    opened = client.get(reverse("end_post", args=[job.pk]))

    press(client, opened)
    press(client, opened)

    assert "The role as organiser of North governors ends too" in words(opened)
    assert list(job.user.posts.not_ended()) == [abroad]
    assert Post.objects.get(pk=office.pk).is_over
    assert news_to(third) == [
        "North governors: Second officer is no longer organiser, because their role at the council has ended. "
        "The group has no organiser: please invite one"
    ]
    (email,) = emails_to(job.user)
    assert "Any roles that you have in groups because of it end too" in email.text


@pytest.mark.parametrize(
    ("place", "other", "ends_on", "said"),
    [
        ("ashworth", "adviser", None, "continues"),
        ("moss_bank", Job.DEPUTY, None, "continues"),
        ("moss_bank", Job.DEPUTY, date(2027, 1, 1), "ends later"),
    ],
)
def test_a_role_lasts_as_long_as_another_job_in_the_group(cast, job, sign_in, place, other, ends_on, said):
    factories.post(job.user, getattr(cast, place), other, ends_on=ends_on)
    office, client = factories.post(job.user, cast.cluster), sign_in(cast.officer)
    opened = client.get(reverse("end_post", args=[job.pk]))

    press(client, opened)

    assert f"The role as organiser of North cluster {said}" in words(opened)
    assert (Post.objects.get(pk=job.pk).is_over, Post.objects.get(pk=office.pk).ends_on) == (True, ends_on)


def test_the_last_officer_keeps_everything(cast, sign_in):
    factories.post(cast.officer, cast.governors)

    submit(sign_in(cast.officer), "end_post", cast.officer.posts.get(authority=cast.ashworth).pk)

    assert cast.officer.posts.current().count() == 2


def test_an_earlier_invitation_to_a_group_ends_too_but_a_later_one_counts(cast, job, sign_in):
    who = {"email": job.user.email, "name": job.user.name, "by": cast.officer}
    earlier = people.offer(cast.cluster, job=Job.ORGANISER, **who)
    submit(sign_in(cast.officer), "end_post", job.pk)
    later = people.offer(cast.governors, job=Job.ORGANISER, **who)

    with pytest.raises(ValidationError, match="This invitation ends with your job at the council"):
        people.accept(earlier, by=job.user)
    assert "ends with your job at the council" in words(sign_in(job.user).get(earlier.answer_url))
    assert people.accept(later, by=job.user).ends_on is None


def test_nobody_is_asked_to_find_an_organiser_for_a_closed_group(cast, job, sign_in, news_to):
    office, third = factories.post(job.user, cast.governors), factories.post(factories.person(), cast.ashworth).user
    Group.objects.filter(pk=cast.governors.pk).update(closed_at=timezone.now())

    submit(sign_in(cast.officer), "end_post", job.pk)

    assert Post.objects.get(pk=office.pk).is_over
    assert news_to(third) == []


def test_a_role_that_had_not_begun_is_not_said_to_have_ended(cast, job, sign_in, news_to):
    factories.post(job.user, cast.cluster, Job.CLERK, date(2027, 3, 1))

    submit(sign_in(cast.officer), "end_post", job.pk)

    assert news_to(cast.organiser) == [
        "North cluster: Second officer won’t be clerk, because their role at the council has ended"
    ]


def test_withdrawing_an_invitation_to_the_council_ends_no_role_in_its_groups(cast, sign_in):
    invited = factories.post(factories.person(), cast.ashworth, accepted_at=None, offered_at=timezone.now())
    office, client = factories.post(invited.user, cast.governors), sign_in(cast.officer)

    press(client, client.get(reverse("end_post", args=[invited.pk])))

    assert list(invited.user.posts.not_ended()) == [office]
