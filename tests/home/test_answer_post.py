"""Where someone accepts or declines a post, with what they need if they take it over."""

import pytest
from django.urls import reverse
from django.utils import timezone

from clusters import members
from clusters.models import Post
from clusters.people import actions
from clusters.permissions.table import Job
from tests import factories
from tests.pages import queries, send, text


@pytest.fixture
def offered(cast):
    """What the organiser of the cluster offers the governor of Moss Bank, who is not in it."""
    organising = cast.organiser.posts.in_groups().get()
    return actions.hand_over(organising, cast.governor, note="The hall is promised.", by=cast.organiser)


def test_an_accepted_post_counts_from_the_next_request(cast, sign_in):
    post = actions.offer(cast.moss_bank, job=Job.SBM, email=cast.outsider.email, name="Jo Smith", by=cast.member)
    client, accounts = sign_in(cast.outsider), reverse("ledger:statement", args=[cast.moss_bank.pk])
    assert client.get(accounts).status_code == 403

    page = send(client, post.answer_url)

    assert "You’re now school business manager at Moss Bank Primary School." in text(page)
    assert client.get(accounts).status_code == 200
    assert "accepted this on" in text(client.get(post.answer_url))


def test_whoever_takes_over_finds_note_dates_and_contacts(cast, sign_in, offered):
    factories.meeting(cast.cluster, cast.organiser, cast.brook_lane)
    client = sign_in(cast.governor)

    before = text(client.get(offered.answer_url))
    send(client, offered.answer_url)
    after = text(client.get(offered.answer_url))

    for page in (before, after):
        assert "The hall is promised." in page
        assert cast.member.email in page
    assert "You can see the group’s meetings once you’ve accepted." in before
    assert "Spring meeting" in after
    assert list(members.organisers(cast.cluster)) == [cast.governor]


def test_whoever_takes_over_learns_when_working_parties_meet(cast, sign_in, offered):
    party = factories.working_party(cast.cluster)
    factories.meeting(party, cast.organiser, cast.brook_lane)

    assert f"{party}</a>, Wednesday 14 January" in text(sign_in(cast.governor).get(offered.answer_url))


def test_whoever_declined_sees_no_contacts(cast, sign_in, offered):
    client = sign_in(cast.governor)

    page = send(client, offered.answer_url, instead="yes")

    assert "You’ve declined. We’ll tell the person who invited you." in text(page)
    assert cast.member.email not in text(client.get(offered.answer_url))


def test_an_answer_that_comes_too_late_says_why(cast, sign_in, offered):
    client = sign_in(cast.governor)
    Post.objects.filter(pk=offered.pk).update(offered_at="2026-01-01T09:00Z")
    assert "This invitation expired on" in text(send(client, offered.answer_url))

    Post.objects.filter(pk=offered.pk).update(ends_on=timezone.localdate())
    assert "is no longer open" in text(client.get(offered.answer_url))


@pytest.mark.parametrize("count", [1, 5])
def test_it_takes_few_queries(cast, sign_in, count):
    for _ in range(count):
        school = factories.school()
        factories.membership(cast.cluster, school)
        factories.post(factories.person(), school)
        factories.post(factories.person(), cast.cluster, Job.CLERK)
        factories.meeting(cast.cluster, cast.organiser, cast.brook_lane)
    offered = actions.hand_over(cast.organiser.posts.in_groups().get(), cast.member, by=cast.organiser)

    assert queries(sign_in(cast.member), offered.answer_url) == 12


@pytest.mark.parametrize(("left_on", "is_told"), [(None, True), ("2026-11-01", False)])
def test_whoever_declines_reads_that_the_sender_is_told_only_if_they_are(cast, sign_in, news_to, left_on, is_told):
    offered = actions.offer(cast.moss_bank, job=Job.SENCO, email=cast.sbm.email, name="", by=cast.officer)
    cast.officer.posts.update(ends_on=left_on)

    page = send(sign_in(cast.sbm), offered.answer_url, instead="yes")

    assert bool(news_to(cast.officer)) == is_told
    assert ("We’ll tell the person who invited you" in text(page)) == is_told
