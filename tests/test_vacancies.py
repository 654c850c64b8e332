"""While a school or a group has nobody who can act, no page says that someone is told, and others hear of it."""

from datetime import date, timedelta

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse
from django.utils import timezone

from clusters import actions as groups
from clusters.models import GroupRequest, SchoolInvitation
from clusters.requests import actions as requests
from funding.panel import actions as panel
from funding.rounds import actions as rounds
from ledger import actions as ledger
from ledger import tasks
from ledger.payments import actions as payments
from ledger.shares import actions as shares
from outbox.models import News
from partnerships.models import HelpRequest
from partnerships.support import actions as support
from resources.bookings import actions as bookings
from resources.contracts import actions as contracts
from resources.cover import actions as cover
from resources.models import Contract, ContractMember
from tests import factories
from tests.pages import day_in, press, submit, words
from tests.present import now
from tests.resources.conftest import draft, minibus, need, share
from tests.resources.helpers import at
from tests.test_who_can_act import leave, money, shared, to_do

__all__ = ["draft", "minibus", "money", "need", "now", "share"]


@pytest.mark.parametrize("leaves", [True, False])
def test_urgent_requests_whose_decider_has_left_or_has_an_interest(cast, money, leaves):
    money.sits(cast.third, cast.ferndale, awards_reserve=True)
    request, _ = (money.request(20_000, is_urgent=True) for _ in range(2))
    assert "Nobody can decide an urgent request" not in to_do(cast.organiser)

    if leaves:
        leave(user=cast.third)
    else:
        panel.declare(request, person=cast.third, interest="My sister works there", by=cast.third)

    assert to_do(cast.organiser).count("Nobody can decide an urgent request") == 1


@pytest.mark.parametrize("is_alone", [True, False])
def test_a_panel_on_which_everyone_has_an_interest(cast, money, told, is_alone):
    money.sits(cast.member, cast.moss_bank)
    if not is_alone:
        money.sits(cast.third, cast.ferndale)
    request = money.request(50_000)
    told()

    rounds.tell_panel(money.round)

    assert ("Nobody can decide one of the requests" in str(told().get(cast.organiser.email))) == is_alone
    with pytest.raises(ValidationError, match="Nobody who can vote" if is_alone else "0 for, 0 against"):
        panel.decide(request, outcome="all", reason="Good", by=cast.organiser)


def test_the_only_organiser_leaves_before_the_last_school_agrees(cast, news_to):
    post = factories.post(factories.person(), cast.partnership)
    invoice = shared(cast, cast.partnership, cast.moss_bank, cast.brook_lane, by=cast.member)
    assert not news_to(cast.officer)
    leave(pk=post.pk)

    shares.agree(invoice.shares.get(school=cast.brook_lane), by=cast.organiser)

    assert "nobody can issue the recharges" in news_to(cast.officer)[0]


@pytest.fixture
def asked(cast):
    """The share of Ferndale in what Moss Bank paid."""
    assert cast.third
    invoice = shared(cast, cast.cluster, cast.moss_bank, cast.ferndale, by=cast.organiser)
    return invoice.shares.get(school=cast.ferndale)


@pytest.fixture
def recharge(cast, asked):
    shares.agree(asked, by=cast.third)
    return ledger.issue(asked.invoice, by=cast.organiser).recharges.get()


@pytest.mark.parametrize("is_vacant", [True, False])
def test_whoever_is_owed_hears_once_that_nobody_is_reminded(cast, recharge, now, news_to, is_vacant):
    second = shared(cast, cast.cluster, cast.ferndale, by=cast.organiser)
    shares.agree(second.shares.get(), by=cast.third)
    ledger.issue(second, by=cast.organiser)
    if is_vacant:
        leave(school=cast.ferndale)
    now.shift(timedelta(weeks=12))

    tasks.remind_of_late_payments()

    assert str(news_to(cast.sbm)).count("nobody there gets our reminders") == is_vacant


def test_only_the_school_that_paid_undoes_a_confirmed_payment(cast, recharge, sign_in):
    payment = payments.confirm(payments.record(recharge, reference="J1", by=cast.third), by=cast.sbm)
    leave(school=cast.ferndale)

    page = sign_in(cast.organiser).get(reverse("ledger:undo_payment", args=[payment.pk]))

    assert f"Only {cast.ferndale} can undo it" in words(page)


def test_undoing_a_payment_tells_one_side(cast, recharge, sign_in):
    payment, client = payments.record(recharge, reference="J1", by=cast.third), sign_in(cast.sbm)
    leave(school=cast.ferndale)

    page = client.get(reverse("ledger:undo_payment", args=[payment.pk]))

    assert f"Nobody at {cast.ferndale}" in words(page)
    assert "both sides" not in words(press(client, page, reason="It never came"))


def test_answering_the_question_of_someone_who_has_left(cast, asked, sign_in):
    shares.query(asked, reason="Why?", by=cast.third)
    leave(school=cast.ferndale)
    client, url = sign_in(cast.organiser), reverse("ledger:reply", args=[asked.invoice_id], query={"share": asked.pk})

    answered = press(client, client.get(url), reply="The bus")

    assert f"Your answer is saved. Nobody at {cast.ferndale}" in words(answered)
    assert answered.redirect_chain == [(asked.invoice.get_absolute_url(), 302)]


def test_a_booking_of_a_school_whose_people_have_left(cast, draft, sign_in, now):
    booking = bookings.book(draft(), by=cast.sbm)
    leave(school=cast.moss_bank)
    nobody = f"Nobody at {cast.moss_bank}"

    assert nobody in words(submit(sign_in(cast.lender), "resources:decide", booking.pk, decision="approve"))

    now.move_to(at(15, 10))
    client = sign_in(cast.lender)
    page = client.get(reverse("resources:used", args=[booking.pk]))
    assert nobody in words(page)
    assert f"Saved. {nobody}" in words(press(client, page, quantity="2"))


def test_leaving_a_contract_of_a_group_without_an_organiser(cast, sign_in):
    prices = {"alone_pence": 900_00, "together_pence": 600_00, "starts_on": date(2026, 9, 1)}
    facts = {"title": "Phonics", "supplier": "Readers", "signed_by": "Ferndale", "ends_on": date(2029, 9, 1)}
    contract = Contract(group=cast.cluster, payer=cast.ferndale, **facts, **prices)
    contracts.record(contract, schools=[], by=cast.organiser)
    member = contracts.join(ContractMember(contract=contract, school=cast.moss_bank, **prices), by=cast.sbm)
    leave(user=cast.organiser)

    page = submit(sign_in(cast.sbm), "resources:leave_contract", member.pk, **day_in("last_day", date(2027, 2, 1)))

    assert "The group has no organiser" in words(page)


@pytest.fixture
def offer(cast):
    """Moss Bank asks Brook Lane for help."""
    request = HelpRequest(group=cast.cluster, school=cast.moss_bank, theme="Behaviour", text="Calmer breaks")
    return support.ask(request, [cast.brook_lane], by=cast.member).offers.get()


def test_offering_help_after_the_head_who_asked_has_left(cast, offer, sign_in):
    leave(user=cast.member)

    offered = submit(sign_in(cast.organiser), "partnerships:help_offer", offer.pk, text="Come and see")

    assert "Your offer is saved. Nobody at Moss Bank" in words(offered)


def test_accepting_help_from_a_school_whose_people_have_left(cast, offer, sign_in):
    support.offer(offer, text="Come and see", by=cast.organiser)
    leave(school=cast.brook_lane)
    client = sign_in(cast.member)

    accepted = submit(client, "partnerships:accept_help", offer.pk)
    written = submit(client, "partnerships:write_what_changed", offer.pk, title="Calm", changed="Zones")

    assert ["Nobody at Brook Lane" in words(page) for page in (accepted, written)] == [True, True]


def test_the_business_manager_who_offered_help_is_asked_what_changed(cast, offer, sign_in, told):
    support.accept(support.offer(offer, text="Come and see", by=cast.lender), by=cast.member)
    leave(user=cast.organiser)
    told()

    submit(sign_in(cast.member), "partnerships:write_what_changed", offer.pk, title="Calm", changed="Zones")

    assert cast.lender.email in told()


def test_cover_for_a_school_whose_leaders_have_left(cast, need, sign_in):
    asked, client = cover.ask(need(qualification=""), by=cast.sbm), sign_in(cast.lender)
    leave(school=cast.moss_bank)
    nobody = f"Nobody at {cast.moss_bank}"

    assert nobody in words(client.get(reverse("resources:offer_cover", args=[asked.pk])))
    cover.accept(asked, school=cast.brook_lane, name="Sam Lee", by=cast.lender)
    assert nobody in words(submit(client, "resources:withdraw_cover", asked.pk, reason="Ill"))


def test_a_correction_reaches_the_chair_once_whoever_wrote_the_minutes_has_left(cast, sign_in):
    meeting, chair = factories.decision(cast.cluster, cast.organiser).meeting, cast.of_cluster.chair
    leave(user=cast.organiser)

    submit(sign_in(cast.member), "meetings:correct_minutes", meeting.pk, text="The sum is wrong")

    assert News.objects.get(reader=chair).must_act


@pytest.mark.parametrize("has_chair", [True, False])
def test_a_leaver_passes_on_an_action_in_a_group_without_an_organiser(cast, sign_in, has_chair):
    meeting = factories.decision(cast.cluster, cast.organiser).meeting
    followup = meeting.followups.create(text="Ring", owner=cast.member, due_on="2026-12-20", recorded_by=cast.organiser)
    successor = cast.of_cluster.chair if has_chair else cast.officer
    leave(user__in=[cast.organiser, cast.member])

    submit(sign_in(cast.member), "meetings:followup", followup.pk, owner=successor.pk)

    assert meeting.followups.get().owner == successor


def test_the_officers_hear_a_schools_answer_where_no_organiser_is_left(cast, news_to):
    school = factories.school("Willow Primary School")
    head = factories.post(factories.person(), school).user
    groups.put_in(cast.cluster, [school], starts_on=timezone.localdate(), by=cast.organiser)
    leave(user=cast.organiser)

    groups.decline(SchoolInvitation.objects.get(), by=head)

    assert "Willow Primary School won’t join" in news_to(cast.officer)[-1]


def test_writing_about_a_request_after_the_last_officer_has_left(cast, sign_in):
    said = {"name": "Ruth Tate", "email": cast.member.email, "role": "Head teacher", "why": "To meet"}
    asked = requests.ask(GroupRequest(cluster=factories.cluster("South", cast.moss_bank), **said), by=cast.member)
    leave(user=cast.officer)
    client = sign_in(cast.member)

    assert "There’s nobody at" in words(press(client, client.get(asked.get_absolute_url()), text="Any news?"))
