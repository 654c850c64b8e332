"""After something was done and taken back, everything is as people would expect."""

from datetime import date, timedelta

import pytest
from django.utils import timezone

from clusters import actions as groups
from clusters.models import Post, SchoolInvitation
from clusters.people import actions as people
from clusters.permissions.table import Job
from funding.rounds import actions as rounds
from home.leaving import actions as leaving
from ledger.payments import actions as payments
from meetings import tasks
from meetings.agenda import actions as agenda
from meetings.models import AgendaItem
from tests import factories
from tests.funding.conftest import give_money
from tests.ledger.conftest import seven
from tests.present import now
from tests.training.changing import change
from tests.training.conftest import draft, on, opened
from training.places import actions as places
from training.places.models import last_day_to_cancel

__all__ = ["draft", "now", "on", "opened", "seven"]


def appoint(person, place, job, *, by, **days):
    return people.accept(people.offer(place, job=job, email=person.email, name=person.name, by=by, **days), by=person)


def test_a_role_that_is_called_off_before_it_begins_keeps_nobody_in_a_group(cast):
    factories.post(cast.member, cast.cluster)
    next_job = appoint(cast.organiser, cast.ferndale, Job.HEAD, starts_on=date(2027, 9, 1), by=cast.officer)

    for post in next_job, cast.organiser.posts.get(school=cast.brook_lane):
        leaving.leave(post, ends_on=timezone.localdate(), successors={}, owners={}, by=cast.officer)

    assert not Post.objects.not_ended().filter(user=cast.organiser)


def test_a_clerk_who_comes_back_is_invited_again(cast, now, told):
    clerk = factories.person()
    post = appoint(clerk, cast.cluster, Job.CLERK, by=cast.organiser)
    factories.meeting(cast.cluster, cast.organiser, cast.brook_lane)
    tasks.invite_newcomers()
    assert told()[clerk.email][-1].endswith("invitation")
    now.shift(timedelta(days=1))
    people.end(post, by=cast.organiser)
    now.shift(timedelta(days=1))
    appoint(clerk, cast.cluster, Job.CLERK, by=cast.organiser)
    told()

    tasks.invite_newcomers()
    tasks.invite_newcomers()

    assert len(told()[clerk.email]) == 1


@pytest.fixture
def late(cast, opened, on, now):
    """Moss Bank's place on a full course, once it's too late to cancel free."""
    course = opened(on(), maximum=1, places_per_school=1, minimum=1)
    (place,) = places.reserve(course, cast.moss_bank, by=cast.sbm)
    now.move_to("2026-12-20T09:00Z")
    return place


def payers(course):
    return [place.school for place in course.places.paid()]


def test_a_late_cancellation_is_paid_for_if_everyone_who_waits_turns_the_place_down(cast, late, now, news_to):
    (first,) = places.reserve(late.course, cast.brook_lane, by=cast.organiser)
    (second,) = places.reserve(late.course, cast.ferndale, by=cast.third)
    now.shift(timedelta(hours=1))
    places.cancel(late, by=cast.sbm)

    places.cancel(first, by=cast.organiser)
    assert (payers(late.course), news_to(cast.sbm)) == ([cast.ferndale], [])
    places.cancel(second, by=cast.third)

    assert payers(late.course) == [cast.moss_bank]
    assert "was turned down, so it pays for it" in news_to(cast.sbm)[0]


def test_a_school_that_keeps_the_place_for_three_school_days_pays_instead(cast, late, now):
    (waiting,) = places.reserve(late.course, cast.brook_lane, by=cast.organiser)
    now.shift(timedelta(hours=1))
    places.cancel(late, by=cast.sbm)
    now.move_to(f"{last_day_to_cancel(late.course) + timedelta(days=1)}T09:00Z")

    places.cancel(waiting, by=cast.organiser)

    assert payers(late.course) == [cast.brook_lane]


def test_the_payer_hears_of_each_payment_that_is_undone(seven, emails_to):
    recharge, payer = seven.issued().recharges.get(debtor_school=seven.schools[1]), seven.heads[1]

    for _ in range(2):
        payments.undo(payments.record(recharge, reference="J1", by=payer), reason="Not here", by=seven.heads[0])

    assert sum(email.subject.startswith("Payment undone") for email in emails_to(payer)) == 2


def test_the_group_hears_that_a_panel_no_longer_meets(cast, news_to):
    rounds.remove(give_money(cast).round, by=cast.organiser)

    assert "The panel no longer meets on" in news_to(cast.member)[-1]


def test_a_suggestion_that_is_taken_back_is_in_nobodys_summary(cast, news_to):
    meeting = factories.meeting(cast.cluster, cast.organiser, cast.brook_lane)
    item = agenda.add(AgendaItem(meeting=meeting, text="Sick leave"), by=cast.member)
    assert news_to(cast.organiser)

    agenda.remove(item, by=cast.member)

    assert not news_to(cast.organiser)


def test_a_school_that_stays_after_all_can_accept_twice(cast):
    day = date(2026, 12, 1)
    groups.leave(cast.moss_bank.memberships.get(group=cast.cluster), ends_on=day, by=cast.member)
    groups.put_in(cast.cluster, [cast.moss_bank], starts_on=day, by=cast.organiser)
    invitation = SchoolInvitation.objects.get()
    factories.membership(cast.cluster, cast.far_away, starts_on="2027-01-01")
    factories.membership(cast.foreign_cluster, cast.moss_bank, starts_on="2027-01-01")

    assert groups.accept(invitation, by=cast.member) == groups.accept(invitation, by=cast.member)


def test_free_days_end_with_the_last_session(cast, late, now):
    (waiting,) = places.reserve(late.course, cast.brook_lane, by=cast.organiser)
    now.move_to("2027-01-13T09:00Z")

    places.cancel(late, by=cast.sbm)

    assert late.course.places.get(pk=waiting.pk).free_until == date(2027, 1, 14)


def test_a_late_school_that_was_let_off_doesnt_pay_again_because_the_price_rises(cast, late, now):
    (waiting,) = places.reserve(late.course, cast.brook_lane, by=cast.organiser)
    places.cancel(late, by=cast.sbm)
    now.move_to("2027-01-11T09:00Z")
    change(late.course, by=cast.organiser, net_pence=500_000)

    places.cancel(waiting, by=cast.organiser)

    assert payers(late.course) == []
