"""The page of a group: what the public reads, and what its own people see besides."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from clusters import actions, history
from clusters.permissions.table import Job
from meetings.models import Decision, Minutes
from tests import factories
from tests.pages import queries, text


def page_of(client, group):
    return text(client.get(group.get_absolute_url()))


@pytest.fixture
def busy(cast):
    """The cluster with a purpose, a meeting, a line of history, and an organiser whose name says nothing of the job."""
    factories.meeting(cast.cluster, cast.organiser, cast.moss_bank)
    history.record("put Moss Bank in", by=cast.officer, group=cast.cluster)
    cast.organiser.name = "Someone in person"
    cast.organiser.save()
    cast.cluster.purpose = "Sharing what works."
    cast.cluster.save()
    return cast.cluster


@pytest.mark.parametrize("who", ["", "outsider", "governor"])
def test_everyone_reads_facts_and_roles_but_no_names(cast, client, sign_in, busy, who):
    shown = page_of(sign_in(getattr(cast, who)) if who else client, busy)

    assert "Sharing what works." in shown
    assert cast.governors.get_absolute_url() in shown
    assert "Head teacher, Brook Lane Primary School" in shown
    assert cast.moss_bank.get_absolute_url() in shown
    assert reverse("clusters:contact", args=[busy.slug]) in shown
    for private in ("Someone in person", "Head teacher, Moss Bank", "Spring meeting", "put Moss Bank in"):
        assert private not in shown


def test_a_member_sees_people_by_post_the_next_meeting_and_history(cast, sign_in, busy):
    factories.post(factories.person(name="Site manager"), cast.moss_bank, Job.SITE_MANAGER)

    shown = page_of(sign_in(cast.member), busy)

    for seen in ("Head teacher, Moss Bank, ", "Spring meeting", "Book a meeting", ">History<"):
        assert seen in shown
    assert "Someone in person<small>Organiser, Brook Lane</small>" in shown
    assert "Site manager" not in shown


def test_members_see_what_the_group_decided_this_year(cast, sign_in, busy):
    today = timezone.localdate()
    for day, sent_at in (today, timezone.now()), (today - timedelta(days=400), timezone.now()), (today, None):
        meeting = factories.meeting(busy, cast.organiser, cast.moss_bank, day=day)
        Minutes.objects.create(meeting=meeting, started_by=cast.organiser, sent_at=sent_at)
        Decision.objects.create(
            meeting=meeting, text=f"Decided on {day}, sent: {bool(sent_at)}", recorded_by=cast.organiser
        )
        for done_at in (None, sent_at):
            meeting.followups.create(
                text="Ask", owner=cast.member, due_on=today, done_at=done_at, recorded_by=cast.organiser
            )

    shown = page_of(sign_in(cast.member), busy)

    assert f"Decided on {today}, sent: True" in shown
    assert shown.count("Decided on") == 1
    assert "1 of 2 actions completed" in shown
    assert "Decided on" not in page_of(sign_in(cast.outsider), busy)


def test_who_is_invited_and_who_is_missing_is_said(cast, sign_in):
    cast.organiser.posts.filter(school=cast.brook_lane).update(ends_on="2026-01-05")
    factories.post(factories.person(name="New head", joined_at=None, is_active=False), cast.moss_bank)

    heads, governors = page_of(sign_in(cast.member), cast.cluster), page_of(sign_in(cast.governor), cast.governors)

    assert "New head (hasn’t accepted yet)" in heads
    assert heads.count("No head teacher on record") == 1
    assert "Governor, Moss Bank, governor" in governors
    assert "No head teacher on record" not in governors


def test_a_head_teacher_says_who_represents_the_school_in_a_governor_group(cast, sign_in):
    group = factories.governor_group("South governors", cast.moss_bank, cast.brook_lane, area=cast.ashworth)
    head, officer, outsider = (page_of(sign_in(who), group) for who in (cast.organiser, cast.officer, cast.outsider))

    assert "?job=governor" in head
    assert head.count("Say who it is") == head.count("Nobody represents it yet") == 1
    assert "Say who it is" not in officer + outsider
    assert "Invite representatives" in officer
    assert str(cast.governor) in officer
    assert str(cast.governor) not in head + outsider


def test_a_group_with_one_organiser_says_what_to_do(cast, sign_in):
    factories.post(factories.person(joined_at=None, is_active=False), cast.cluster)
    member, officer = (page_of(sign_in(who), cast.cluster) for who in (cast.member, cast.officer))

    assert "This group has only one organiser." in member
    assert "Ask them to invite a second." in member
    assert "Invite a second organiser" in officer

    factories.post(cast.member, cast.cluster)
    assert "only one organiser" not in page_of(sign_in(cast.member), cast.cluster)


def test_people_hand_over_what_they_do_themselves(cast, sign_in):
    own, other = factories.post(cast.member, cast.cluster, Job.CLERK), cast.organiser.posts.in_groups().get()

    shown = page_of(sign_in(cast.member), cast.cluster)

    links = [reverse("clusters:hand_over", args=[post.pk]) in shown for post in (own, other)]
    assert links == [True, False]


def test_what_the_council_can_do_is_read_from_the_table(cast, sign_in):
    shown = page_of(sign_in(cast.member), cast.cluster)

    officers, advisers = shown.split("Governance officers of Ashworth can:")[1].split("Advisers of Ashworth can:")
    assert "cancel a meeting" in officers
    assert "answer for a school" not in officers
    assert "cancel a meeting" not in advisers


def test_schools_that_join_later_leave_soon_or_are_of_another_authority_say_so(cast, client):
    factories.membership(cast.cluster, cast.far_away, starts_on="2099-09-01")
    cast.cluster.memberships.filter(school=cast.moss_bank).update(ends_on="2099-04-01")
    cast.cluster.memberships.filter(school=cast.brook_lane).update(ends_on="2026-01-05")

    shown = page_of(client, cast.cluster)

    assert "Far Away Primary School</a> (Elsewhere)" in shown
    assert "From 1 September 2099" in shown
    assert "Until 31 March 2099" in shown
    assert cast.brook_lane.get_absolute_url() not in shown


def test_a_closed_group_takes_no_messages_and_its_members_no_longer_see_inside(cast, client, sign_in):
    actions.close(cast.cluster, reason="No longer needed", by=cast.officer)

    shown = page_of(client, cast.cluster)

    assert "This group closed on" in shown
    assert "Send a message" not in shown
    assert "who can see this" not in page_of(sign_in(cast.member), cast.cluster)


def test_nobody_is_invited_to_run_a_closed_group(cast, sign_in):
    offer = factories.post(cast.member, cast.cluster, accepted_at=None)
    client, links = sign_in(cast.officer), ("Hand over", "Invite again", "/people/new/")
    assert all(link in page_of(client, cast.cluster) for link in links)

    actions.close(cast.cluster, reason="No longer needed", by=cast.officer)

    assert not any(link in page_of(client, cast.cluster) for link in links)
    assert "North cluster is closed." in text(client.get(f"/posts/{offer.pk}/invite-again/"))


def test_an_empty_group_says_so(cast, client):
    assert "No schools in this group yet." in page_of(client, factories.cluster())
    assert client.get("/groups/nowhere/").status_code == 404


@pytest.mark.parametrize("count", [1, 5])
def test_it_takes_few_queries(cast, client, sign_in, busy, count):
    for number in range(count):
        school = factories.school()
        factories.membership(busy, school)
        factories.post(factories.person(), school)
        factories.post(factories.person(), busy, Job.ORGANISER if number else Job.CHAIR)
        history.record("did something", by=cast.officer, group=busy)
        factories.meeting(busy, cast.organiser, cast.moss_bank)
    readers = [client, *(sign_in(who) for who in (cast.outsider, cast.member, cast.officer))]

    assert [queries(reader, busy.get_absolute_url()) for reader in readers] == [5, 8, 11, 12]
