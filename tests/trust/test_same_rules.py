"""A rule about money, consent or telling people holds on every way to the same result."""

from datetime import date, timedelta
from itertools import pairwise

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from accounts.models import User
from clusters.models import School, Succession
from clusters.people import actions as people
from clusters.successions import actions as successions
from funding.panel import actions as panel
from ledger import actions as ledger
from ledger.corrections import actions as corrections
from ledger.funds.actions import open_fund
from ledger.models import Fund, SharedInvoice
from ledger.parties import works_at
from ledger.shares import actions as shares
from meetings.attendance import actions as attendance
from meetings.decisions import actions as decisions
from meetings.minutes import actions as minutes
from meetings.models import Decision, Reply
from tests import factories
from tests.closing import converts, follows
from tests.clusters.conftest import old
from tests.funding.conftest import give_money
from tests.pages import submit, words
from tests.present import now
from tests.training.conftest import draft, on, opened
from tests.training.events.typed import publish
from training import actions as courses
from training import tasks
from training.costs.actions import BOOKED, share_cost
from training.places import actions as places
from training.tickets import actions as tickets

__all__ = ["draft", "now", "old", "on", "opened"]


def fresh(user):
    return User.objects.get(pk=user.pk)


def agree(invoice, cast):
    for share in invoice.shares.for_guard().filter(school=cast.moss_bank):
        shares.agree(share, by=cast.sbm)
    return invoice


def fee_of(cast, *schools):
    """£400 from each of `schools`, issued."""
    fund = open_fund(Fund(group=cast.cluster, name="Our fund"), by=cast.organiser)
    fee = SharedInvoice(group=cast.cluster, title="Fee", net_pence=40_000 * len(schools), split="exact", into_fund=fund)
    fee = ledger.add(fee, parts=dict.fromkeys(schools, 40_000), payers={}, by=cast.organiser)
    return ledger.issue(agree(fee, cast), by=cast.organiser)


def test_a_penny_more_for_another_school_lets_no_organiser_off_their_fee(cast):
    fee, parts = fee_of(cast, cast.moss_bank, cast.brook_lane), {cast.moss_bank: 40_001, cast.brook_lane: 0}
    correction = corrections.add(fee, parts=parts, totals=(40_001, 0), reason="Rounding", by=cast.organiser)

    with pytest.raises(ValidationError, match="Someone else who manages"):
        ledger.issue(agree(correction, cast), by=cast.organiser)


def test_nobody_cancels_the_fee_of_the_school_that_their_academy_was(cast, now):
    fee = fee_of(cast, cast.brook_lane)
    converts(cast.brook_lane, by=cast.officer)
    now.shift(timedelta(days=125))

    with pytest.raises(ValidationError, match="Your school took the place of Brook Lane"):
        ledger.cancel(fee, reason="No need", by=fresh(cast.organiser))


def test_the_list_of_what_one_owes_warns_of_a_closed_school(cast, now, sign_in):
    invoice = SharedInvoice(group=cast.cluster, title="Books", net_pence=40_000, vat_pence=0, split="equal")
    invoice = ledger.add(invoice, parts={cast.moss_bank: 1}, payers={cast.brook_lane: (40_000, 0)}, by=cast.organiser)
    ledger.issue(agree(invoice, cast), by=cast.organiser)
    converts(cast.brook_lane, by=cast.officer)
    now.shift(timedelta(days=2))

    assert "Before you pay" in words(sign_in(cast.sbm).get(reverse("ledger:owed")))


def test_an_invitation_to_a_panel_must_be_sent_again_once_its_sender_has_left(cast):
    budget, seat = give_money(cast).budget, [cast.third.posts.get()]
    office = factories.post(factories.person(), cast.cluster)
    panel.choose(budget, seat, reserve=seat, seen=budget.version, by=office.user)
    people.end(office, by=cast.officer)

    with pytest.raises(ValidationError, match="no longer chooses"):
        panel.accept(budget.panel.get())
    panel.choose(budget, seat, seen=budget.version, by=cast.organiser)
    panel.accept(budget.panel.get())

    assert budget.panel.get().accepted_at


def missed_meeting(cast, now):
    meeting = factories.meeting(cast.cluster, cast.organiser, cast.brook_lane, day="2026-11-24")
    now.move_to("2026-11-24T17:00Z")
    attendance.record(meeting, cast.brook_lane, is_here=True, by=cast.organiser)
    decisions.record(meeting, text="We share a therapist", by=cast.organiser)
    return meeting


def test_an_academy_can_object_to_what_its_school_missed(cast, now, sign_in, emails_to):
    meeting = missed_meeting(cast, now)
    academy = converts(cast.moss_bank, by=cast.officer)
    now.shift(timedelta(days=3))
    minutes.send(meeting, by=fresh(cast.organiser))
    decision = Decision.objects.get()

    decisions.reply(decision, academy, choice=Reply.Choice.OBJECT, reason="We have our own", by=cast.member)

    assert emails_to(cast.member)[-1].template.endswith("missed")
    assert "We have our own" in words(sign_in(cast.organiser).get(decision.get_absolute_url()))


def split_moss_bank(cast):
    infants = converts(cast.moss_bank, by=cast.officer)
    juniors = factories.school("Moss Bank Juniors", opened_on=infants.opened_on)
    link = Succession.objects.create(predecessor_id=cast.moss_bank.pk, successor=juniors, successor_urn=juniors.urn)
    successions.confirm(link, by=cast.officer)
    return infants, juniors


def test_each_school_of_a_split_can_object_to_what_the_old_one_missed(cast, now):
    meeting = missed_meeting(cast, now)
    infants, juniors = split_moss_bank(cast)
    now.shift(timedelta(days=3))
    minutes.send(meeting, by=fresh(cast.organiser))

    for school in infants, juniors:
        decisions.reply(Decision.objects.get(), school, choice=Reply.Choice.OBJECT, reason="Too dear", by=cast.member)

    assert Reply.objects.count() == 2


def test_an_objection_stands_until_each_school_of_a_split_has_replied(cast, now, sign_in, news_to):
    minutes.send(missed_meeting(cast, now), by=cast.organiser)
    decision = Decision.objects.get()
    decisions.reply(decision, cast.moss_bank, choice=Reply.Choice.OBJECT, reason="Too dear", by=cast.member)
    infants, juniors = split_moss_bank(cast)
    now.shift(timedelta(days=3))

    for school, stands in (infants, True), (juniors, False):
        decisions.reply(decision, school, choice=Reply.Choice.AGREE, by=cast.member)

        assert ("Too dear" in words(sign_in(cast.organiser).get(decision.get_absolute_url()))) == stands
        assert any("no longer objects" in line for line in news_to(cast.organiser)) != stands


def test_a_school_that_takes_in_another_replies_only_for_itself(cast, now, sign_in, news_to):
    head = cast.third
    minutes.send(missed_meeting(cast, now), by=cast.organiser)
    decision = Decision.objects.get()
    decisions.reply(decision, cast.moss_bank, choice=Reply.Choice.OBJECT, reason="Too dear", by=cast.member)
    cast.moss_bank.closes_on = date(2026, 11, 24)
    cast.moss_bank.save()
    link = Succession.objects.create(
        predecessor=cast.moss_bank, successor=cast.ferndale, successor_urn=cast.ferndale.urn
    )
    successions.confirm(link, by=cast.officer)
    now.shift(timedelta(days=3))

    decisions.reply(decision, cast.ferndale, choice=Reply.Choice.AGREE, by=head)

    assert "Too dear" in words(sign_in(cast.organiser).get(decision.get_absolute_url()))
    assert not any("no longer objects" in line for line in news_to(cast.organiser))


@pytest.mark.parametrize("lowers", [True, False])
def test_schools_can_cancel_free_when_a_course_runs_with_fewer_people(cast, opened, on, now, sign_in, lowers):
    course = opened(on(), minimum=10, maximum=12)
    (place,) = places.reserve(course, cast.moss_bank, by=cast.sbm)
    now.move_to("2026-12-14T09:00Z")

    if lowers:
        submit(sign_in(cast.organiser), "training:change", course.pk, minimum="2")
    else:
        courses.confirm(course, by=cast.organiser)

    assert not places.cancel(place, by=cast.sbm).still_pays


def test_a_conversion_gives_a_school_no_more_places(cast, opened, on, now):
    course = opened(on(), maximum=4)
    places.reserve(course, cast.moss_bank, number=2, by=cast.sbm)
    academy = converts(cast.moss_bank, by=cast.officer)
    now.shift(timedelta(days=2))

    with pytest.raises(ValidationError, match="can reserve no more"):
        places.reserve(course, academy, by=fresh(cast.sbm))


@pytest.mark.parametrize(("ends_on", "goes"), [(date(2027, 1, 1), False), (date(2027, 2, 1), True)])
def test_a_school_hears_at_once_that_someone_will_have_left_by_their_session(cast, opened, on, news_to, ends_on, goes):
    (place,) = places.reserve(opened(on()), cast.moss_bank, by=cast.sbm)
    place.person = cast.deputy
    places.name(place, by=cast.sbm)
    people.end(cast.deputy.posts.get(), ends_on=ends_on, by=cast.member)

    tasks.clear_places()

    place.refresh_from_db()
    assert (place.is_named, any("is leaving" in line for line in news_to(cast.sbm))) == (goes, not goes)


def test_no_stranger_moves_up_once_an_event_is_no_longer_public(cast, sign_in, told):
    event = publish(cast.cluster, by=cast.organiser, is_public="on", programme="", maximum="1")
    first = tickets.book(event, [], by=cast.member)
    tickets.confirm(tickets.ask(event, [], name="A Stranger", email="stranger@private.example"))
    submit(sign_in(cast.organiser), "training:change_event", event.pk, is_public="")

    tickets.cancel(first)

    assert not event.tickets.exists()
    assert told()["stranger@private.example"][-1].startswith("You’re no longer on the waiting list")


def test_a_governor_hears_what_becomes_of_their_own_place(cast, opened, on, told):
    course = opened(on(), group=cast.governors, by=cast.officer, minimum=1, maximum=1, places_per_school=1)
    (taken,) = places.reserve(course, cast.brook_lane, by=cast.organiser)
    places.take(course, by=cast.governor)
    told()

    places.cancel(taken, by=cast.organiser)
    assert told()[cast.governor.email][0].startswith("You have a place now")
    places.take(course, by=cast.governor)
    courses.cancel(course, reason="No trainer", by=cast.officer)

    assert told()[cast.governor.email][0].startswith("Cancelled")


def test_a_head_teacher_who_begins_next_year_is_not_said_to_be_there(cast, told):
    next_head = factories.person(name="Nora Next")
    invited = {"email": next_head.email, "name": next_head.name, "starts_on": date(2027, 9, 1)}

    people.accept(people.offer(cast.moss_bank, job="head", **invited, by=cast.officer), by=next_head)

    assert told()[cast.member.email][0].startswith("Nora Next will be head teacher")


def test_a_governor_whose_term_may_be_renewed_keeps_their_place(cast, opened, on):
    place = places.take(opened(on(), group=cast.governors, by=cast.officer), by=cast.governor)
    cast.governor.posts.update(ends_on=date(2027, 1, 1), term_told_on=date(2027, 1, 1))

    tasks.clear_places()

    place.refresh_from_db()
    assert place.person == cast.governor


def test_nobody_is_named_who_will_have_left(cast, opened, on):
    (place,) = places.reserve(opened(on()), cast.moss_bank, by=cast.sbm)
    people.end(cast.deputy.posts.get(), ends_on=date(2027, 1, 1), by=cast.member)
    place.person = cast.deputy

    with pytest.raises(ValidationError, match="will have left by then"):
        places.name(place, by=cast.sbm)

    cast.moss_bank.successions.create(successor_urn=140_000, confirmed_at="2026-11-23T09:00Z")
    assert not places.why_not_there(place)  # they may move to the academy


def test_nobody_waits_for_an_event_that_is_no_longer_for_their_role(cast, sign_in, told):
    event = publish(cast.cluster, by=cast.organiser, programme="", maximum="1")
    first = tickets.book(event, [], by=cast.member)
    tickets.book(event, [], by=cast.sbm)

    submit(sign_in(cast.organiser), "training:change_event", event.pk, jobs=["head"])

    assert event.tickets.get() == first
    assert told()[cast.sbm.email][-1].startswith("You’re no longer on the waiting list")


def test_free_days_arent_promised_for_a_place_that_is_on_an_invoice(cast, opened, on, emails_to):
    course = opened(on(), minimum=5, maximum=12)
    places.reserve(course, cast.moss_bank, by=cast.sbm)
    cost = {"net_pence": 125_000, "vat_pence": 25_000, "invoiced_on": date(2026, 12, 14)}
    share_cost(course, **cost, split=BOOKED, payer=cast.brook_lane, by=cast.organiser)

    courses.confirm(course, by=cast.organiser)

    body = " ".join(emails_to(cast.sbm)[-1].body.split())
    assert "costs more than planned" in body
    assert "cancel for free" not in body


def test_nobody_cancels_the_fee_of_their_school_after_it_was_followed_twice(cast, now):
    fee = fee_of(cast, cast.brook_lane)
    academy = converts(cast.brook_lane, by=cast.officer)
    now.shift(timedelta(days=125))
    converts(academy, by=cast.officer)
    now.shift(timedelta(days=125))

    with pytest.raises(ValidationError, match="Your school took the place of Brook Lane"):
        ledger.cancel(fee, reason="No need", by=fresh(cast.organiser))


@pytest.mark.parametrize("passed_over", [1, 2])
def test_nobody_cancels_the_fee_of_their_school_after_closed_ones_were_passed_over(cast, now, passed_over):
    fee, closed = fee_of(cast, cast.brook_lane), {"status": "closed", "closes_on": date(2026, 11, 23)}
    School.objects.filter(pk=cast.brook_lane.pk).update(**closed)
    chain = [cast.brook_lane, *(factories.school(**closed) for _ in range(passed_over)), factories.school("Last")]
    first, *_ = [follows(new, old) for old, new in pairwise(chain)]
    successions.confirm(first, people=cast.brook_lane.posts.all(), by=cast.officer)
    people.accept(chain[-1].posts.get(), by=cast.organiser)
    now.shift(timedelta(days=125))

    with pytest.raises(ValidationError, match="Your school took the place of Brook Lane"):
        ledger.cancel(fee, reason="No need", by=fresh(cast.organiser))


@pytest.mark.parametrize("is_dismissed", [False, True])
def test_a_school_that_was_passed_over_is_ones_own_unless_its_link_was_dismissed(cast, old, is_dismissed):
    between = factories.school(status="closed", closes_on=date(2026, 10, 31))
    first, second = follows(between, old), follows(cast.brook_lane, between)
    successions.confirm(first, by=cast.officer)
    if is_dismissed:
        successions.dismiss(second, by=cast.officer)

    assert works_at(between, fresh(cast.organiser)) != is_dismissed


def test_a_school_that_is_only_proposed_to_be_followed_is_not_ones_own(cast, old):
    follows(cast.brook_lane, old)

    assert not works_at(old, fresh(cast.organiser))
