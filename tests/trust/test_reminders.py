"""A reminder goes out when it helps, and an email that waits isn't thrown away while it's needed."""

from datetime import date, timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

import clusters.tasks
import funding.tasks
from clusters.models import Post, School
from clusters.people import actions as people
from funding.models import Round
from funding.rounds import actions as rounds
from meetings import actions as meeting_actions
from meetings.minutes import actions as minutes
from outbox.models import Email
from resources.cover import actions as cover
from tests import factories
from tests.funding.conftest import give_money
from tests.pages import day_in, submit, words
from tests.present import now
from tests.resources.conftest import need, site_manager

__all__ = ["need", "now", "site_manager"]


@pytest.mark.parametrize(("status", "emails"), [("open", 2), ("closed", 1)])
def test_nobody_is_reminded_to_lead_a_school_that_has_closed(cast, now, emails_to, status, emails):
    school = factories.school("Hill Top", area=cast.ashworth)
    post = people.offer(school, email="new@hilltop.example", name="Ann Lee", job="head", by=cast.officer)
    School.objects.filter(pk=school.pk).update(status=status)
    now.move_to("2026-12-01T09:00Z")

    clusters.tasks.remind_invited()

    assert Email.objects.filter(address=post.user.email).count() == emails


def test_a_panel_is_asked_again_when_it_meets_earlier(cast, now, emails_to):
    money = give_money(cast)
    money.request()
    money.sits(cast.third, cast.ferndale)
    now.move_to("2026-12-08T09:00Z")
    funding.tasks.tell_panels()
    panel = Round.objects.for_guard().get()
    panel.panel_on = date(2026, 12, 10)

    rounds.change(panel, by=cast.organiser)
    funding.tasks.tell_panels()

    assert "Thursday 10 December" in emails_to(cast.third)[-1].text


def test_a_panel_doesnt_meet_on_the_last_day_to_ask(cast, sign_in):
    panel = give_money(cast).round

    response = submit(sign_in(cast.organiser), "funding:change_round", panel.pk, **day_in("closes_on", panel.panel_on))

    assert "so that the panel has time to read" in words(response)


def test_whoever_was_to_cover_learns_that_it_is_off_though_the_request_is_cancelled_next(cast, need, site_manager):
    request = cover.ask(need(qualification=""), by=cast.sbm)
    cover.accept(request, school=cast.brook_lane, person=site_manager, by=cast.lender)
    cover.withdraw(request, reason="Needed here", by=cast.lender)

    cover.cancel(request, reason="We’ll manage", by=cast.sbm)

    assert Email.objects.to(site_manager).get(state=Email.State.QUEUED).template.endswith("withdrawn")


def test_a_newcomer_who_was_asked_to_take_the_notes_is_invited_too(cast, now, emails_to):
    meeting = factories.meeting(cast.cluster, cast.organiser, cast.brook_lane, day="2027-01-14")
    clerk = factories.person()
    factories.post(clerk, cast.cluster, "clerk", starts_on="2026-11-23")
    minutes.name_note_taker(meeting, clerk, by=cast.organiser)

    meeting_actions.invite_newcomers(meeting)

    assert emails_to(clerk)[-1].attachments


def test_the_officer_hears_on_its_first_day_that_an_invitation_expired_in_the_summer(cast, now, news_to):
    now.move_to("2027-07-22T10:00Z")
    school = factories.school("Hill Top", area=cast.ashworth)
    people.offer(
        school, job="head", email="ann@hilltop.example", name="Ann Lee", starts_on=date(2027, 9, 1), by=cast.officer
    )
    heard = []

    for day in ("07-29T11", "08-12T12", "08-31T12", "09-01T09", "09-02T09"):
        now.move_to(f"2027-{day}:00Z")
        clusters.tasks.remind_invited()
        heard.append(len(news_to(cast.officer)))

    assert heard == [0, 0, 0, 1, 1]
    assert "Ann Lee was to be head teacher at Hill Top from Wednesday 1 September 2027" in news_to(cast.officer)[0]


@pytest.fixture
def for_september(cast, now):
    """Invites someone in July, for a post from September."""
    now.move_to("2027-07-01T10:00Z")

    def offer(email, *, job="head", by=cast.officer):
        return people.offer(cast.moss_bank, job=job, email=email, name="Ann Lee", starts_on=date(2027, 9, 1), by=by)

    return offer


def september_comes(now):
    now.move_to("2027-09-01T09:00Z")
    clusters.tasks.remind_invited()


def test_nobody_is_prompted_to_invite_someone_who_was_replaced(cast, now, for_september, news_to, sign_in):
    first, second = for_september("ann@moss.example"), factories.person(name="Bo Chan")
    now.move_to("2027-07-05T10:00Z")
    people.accept(for_september(second.email), by=second)

    september_comes(now)

    assert not [line for line in news_to(cast.officer) if "didn’t accept" in line]
    assert not Post.objects.unanswered_heads_of(cast.ashworth)
    page = words(sign_in(cast.officer).get(reverse("clusters:invite_again", args=[first.pk])))
    assert "Bo Chan will have this role too" in page


@pytest.fixture
def passed_over(now, for_september):
    """One of two invitations to be head teacher, whose reminder is due. The other was accepted."""
    first, second = for_september("ann@moss.example"), factories.person(name="Bo Chan")
    people.accept(for_september(second.email), by=second)
    now.move_to("2027-07-09T10:00Z")
    return first


def test_the_officer_is_asked_instead_of_reminding_someone_whose_job_was_taken(cast, passed_over, told):
    told()

    clusters.tasks.remind_invited()
    clusters.tasks.remind_invited()

    assert told() == {
        cast.officer.email: [
            "Ann Lee hasn’t accepted the role of head teacher at Moss Bank Primary School, but someone else has. "
            "Withdraw the invitation, or send it again if it’s still right"
        ]
    }


def test_a_co_head_who_is_invited_again_is_reminded_as_usual(cast, now, passed_over, told):
    people.resend(passed_over, by=cast.officer)
    now.move_to("2027-07-17T10:00Z")
    told()

    clusters.tasks.remind_invited()

    assert list(told()) == [passed_over.user.email]


def test_only_the_school_hears_that_a_teachers_invitation_expired(cast, now, for_september, news_to):
    for_september("ann@moss.example", job="teacher", by=cast.member)

    september_comes(now)

    assert [len(news_to(each)) for each in (cast.member, cast.officer)] == [1, 0]


def test_the_chair_of_governors_hears_that_the_next_heads_invitation_expired(cast, now, for_september, news_to):
    chair = factories.person()
    factories.post(chair, cast.moss_bank, "chair_of_governors")
    cast.member.posts.update(ends_on=date(2027, 9, 1))
    for_september("ann@moss.example", by=chair)

    september_comes(now)

    assert [len(news_to(each)) for each in (chair, cast.officer)] == [1, 1]


def test_the_officer_hears_of_a_governors_invitation_that_only_they_can_send_again(cast, now, news_to):
    chair = factories.person()
    factories.post(chair, cast.moss_bank, "chair_of_governors")
    people.offer(cast.moss_bank, job="governor", email="ann@moss.example", name="Ann Lee", by=chair)
    chair.posts.update(ends_on=date(2026, 11, 25))
    now.move_to("2026-12-01T10:00Z")

    clusters.tasks.remind_invited()

    assert [len(news_to(each)) for each in (cast.member, cast.officer)] == [0, 1]


def test_an_acting_head_teacher_doesnt_replace_the_next_one(cast, now, for_september):
    for_september("ann@moss.example")
    factories.post(factories.person(), cast.moss_bank, ends_on=date(2027, 9, 1), accepted_at=timezone.now())
    now.move_to("2027-07-05T10:00Z")

    assert Post.objects.unanswered_heads_of(cast.ashworth)


def test_a_head_teacher_who_signs_up_late_doesnt_replace_their_successor(cast, now, for_september):
    sitting = factories.person()
    offer = people.offer(cast.moss_bank, job="head", email=sitting.email, name=sitting.name, by=cast.officer)
    successor = for_september("ann@moss.example")
    now.move_to("2027-07-05T10:00Z")

    people.accept(offer, by=sitting)

    assert list(Post.objects.unanswered_heads_of(cast.ashworth)) == [successor]


def test_a_second_address_is_not_invited_again_once_the_head_teacher_has_joined(cast, now):
    school, ann = factories.school("Quiet Primary School"), factories.person()
    first = people.offer(school, job="head", email=ann.email, name="Ann Lee", by=cast.officer)
    now.shift(timedelta(days=2))
    second = people.offer(school, job="head", email="office@quiet.example", name="Ann Lee", by=cast.officer)
    people.accept(first, by=ann)
    now.shift(timedelta(days=40))

    assert second not in Post.objects.unanswered_heads_of(cast.ashworth)


def test_an_invitation_that_is_sent_again_reaches_someone_who_has_an_account(cast, now):
    post = people.offer(cast.ferndale, job="teacher", email=cast.governor.email, name="Gil", by=cast.officer)
    now.shift(timedelta(minutes=20))

    people.resend(post, by=cast.officer)

    assert Email.objects.about(post).count() == 2
