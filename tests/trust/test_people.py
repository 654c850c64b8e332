"""Nobody gives a post to someone who has not accepted it, to themselves, or over who oversees them."""

from datetime import UTC, datetime, timedelta

import pytest
import time_machine
from django.urls import reverse
from django.utils import timezone

from clusters.models import Post, Qualification
from outbox.models import Email
from tests import factories
from tests.pages import pages_in, send, text, today_in

at = pages_in("clusters")


def invite(browser, place, person, job, **typed):
    """Press every button on the way to an invitation."""
    name = "invite_to_school" if hasattr(place, "urn") else "invite_to_group"
    said = {"name": "Anyone", "email": person.email, "job": job, **today_in("starts_on"), **typed}
    return browser.post(at(name, place), {**said, "step": "save"})


def accept(browser, person):
    send(browser, Post.objects.get(user=person).answer_url)


@pytest.fixture
def friend(db):
    return factories.person()


def test_a_head_cannot_read_a_strangers_certificates_by_giving_them_a_post(here, there, sign_in):
    stranger, head, school = there.sbms[0], sign_in(here.heads[1]), here.schools[1]
    Qualification.objects.create(user=stranger, title="Managing Safely", awarded_on="2026-01-01")

    invite(head, school, stranger, "other")

    page = text(head.get(reverse("training:qualifications", args=[school.pk])))
    assert "Managing Safely" not in page
    assert stranger.name not in page + text(head.get(school.get_absolute_url()))


def test_a_post_in_a_group_shows_a_stranger_nothing_until_they_accept(here, there, sign_in):
    """Nor does it show the stranger to the group."""
    organiser, stranger = sign_in(here.organiser), there.heads[0]

    invite(organiser, here.cluster, stranger, "clerk", user="")

    assert stranger.name not in text(organiser.get(here.cluster.get_absolute_url()))
    assert sign_in(stranger).get(at("group_history", here.cluster)).status_code == 404


@pytest.mark.parametrize(
    ("who", "place", "job"),
    [
        ("head", "school", "chair_of_governors"),
        ("head", "school", "governor"),
        ("officer", "school", "head"),
        ("officer", "school", "sbm"),
        ("chair", "cluster", "organiser"),
        ("chair", "cluster", "cluster_sbm"),
    ],
)
def test_nobody_gives_themselves_a_post(here, sign_in, who, place, job):
    person = {"head": here.heads[0], "officer": here.officer, "chair": here.heads[1]}[who]
    if who == "chair":
        factories.post(person, here.cluster, "chair")

    invite(sign_in(person), getattr(here, place), person, job, user=person.pk)

    assert not Post.objects.filter(user=person, job=job).exists()


def test_an_officer_does_not_hand_someone_elses_role_to_themselves(here, sign_in):
    organising = Post.objects.get(group=here.cluster, user=here.organiser)
    factories.post(here.officer, here.cluster, "clerk")

    send(sign_in(here.officer), at("hand_over", organising), to=here.officer.pk)

    assert not organising.successors.exists()


def test_an_officer_does_not_found_a_partnership_to_lead_it(here, sign_in):
    page = reverse("partnerships:set_up", args=["801"])
    said = {"name": "Mine", "seats": ["head"], "profile": "informal", "organiser_name": "Me"}

    sign_in(here.officer).post(page, {**said, "organiser_email": here.officer.email})

    assert not Post.objects.in_groups().filter(user=here.officer).exists()


@pytest.mark.parametrize("page", ["end_post", "term"])
def test_a_head_does_not_end_the_post_of_the_chair_who_oversees_them(here, sign_in, page):
    post = here.chairs[0].posts.get()

    answer = sign_in(here.heads[0]).post(at(page, post), today_in("ends_on") | today_in("last_on"))

    post.refresh_from_db()
    assert (answer.status_code, post.ends_on) == (403, None)


@pytest.mark.parametrize("job", ["chair", "organiser"])
def test_an_organiser_removes_neither_the_chair_nor_another_organiser(here, sign_in, job):
    other = factories.post(here.heads[1], here.cluster, job)

    answer = sign_in(here.organiser).post(at("end_post", other), {"x": "x"})

    other.refresh_from_db()
    assert (answer.status_code, other.ends_on) == (403, None)


def test_a_head_does_not_withdraw_the_invitation_of_a_governor(here, sign_in, friend):
    invite(sign_in(here.officer), here.schools[1], friend, "governor")

    sign_in(here.heads[1]).post(at("end_post", Post.objects.get(user=friend)), {"x": "x"})

    assert Post.objects.get(user=friend).is_offered


def test_an_invitation_ends_with_the_post_of_whoever_sent_it(here, sign_in, friend):
    """A head invites a friend to keep the books, is dismissed, and the friend then accepts."""
    school = here.schools[1]
    invite(sign_in(here.heads[1]), school, friend, "sbm")
    send(sign_in(here.officer), at("end_post", here.heads[1].posts.get()), **today_in("last_on"))

    accept(sign_in(friend), friend)

    assert sign_in(friend).get(reverse("ledger:statement", args=[school.pk])).status_code == 403


def test_an_invitation_that_nobody_answers_expires(here, sign_in, friend):
    with time_machine.travel(datetime(2026, 9, 10, 9, tzinfo=UTC)):
        invite(sign_in(here.heads[1]), here.schools[1], friend, "sbm")
    with time_machine.travel(datetime(2026, 10, 12, 9, tzinfo=UTC)):
        accept(sign_in(friend), friend)

    assert Post.objects.get(user=friend).accepted_at is None


def test_those_who_lead_a_school_learn_who_joins_them(here, sign_in, friend):
    """An officer who gives a second mailbox of theirs the school's post is seen."""
    invite(sign_in(here.officer), here.schools[1], friend, "head")

    accept(sign_in(friend), friend)

    told = Email.objects.filter(subject=f"{friend} is now head teacher at {here.schools[1]}")
    assert {email.recipient for email in told} == {here.heads[1], here.sbms[1], here.chairs[1]}


def test_an_officer_does_not_renew_their_own_term_as_governor(here, sign_in):
    ends_on = timezone.localdate() + timedelta(days=3)
    post = factories.post(here.officer, here.schools[1], "governor", ends_on=ends_on)

    send(sign_in(here.officer), at("term", post), last_on_day=1, last_on_month=9, last_on_year=2028)

    post.refresh_from_db()
    assert post.ends_on == ends_on
