"""One person alone moves no money to themselves without somebody else hearing of it."""

from copy import copy
from datetime import date
from functools import partial

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from clusters.models import HistoryLine, Membership
from funding import actions as funding
from funding.models import Disagreement
from funding.panel import actions as panel
from funding.payments import actions as awards
from funding.requests import actions as requests
from funding.results import actions as results
from ledger import actions as ledger
from ledger.corrections import actions as corrections
from ledger.finance.actions import save_settings
from ledger.funds.actions import enter, open_fund
from ledger.models import FinanceSettings, Fund, PaymentTerms, Share, SharedInvoice
from ledger.payment_terms.actions import set_terms
from ledger.shares import actions as shares
from tests import factories
from tests.funding.conftest import give_money
from tests.pages import day_in, needs_two_step, press, submit, words
from tests.together import overlapping
from tests.trust.costs import Costs


def agreed(cast, *, paid_by, net_pence, by):
    """A shared invoice of Moss Bank and Brook Lane, which both have agreed."""
    invoice = SharedInvoice(group=cast.cluster, title="Course", net_pence=net_pence, vat_pence=0, split="equal")
    leaders = {cast.moss_bank: cast.sbm, cast.brook_lane: cast.organiser}
    invoice = ledger.add(invoice, parts=dict.fromkeys(leaders, 1), payers={paid_by: (net_pence, 0)}, by=by)
    for share in invoice.shares.needing_agreement().unanswered():
        shares.agree(share, by=leaders[share.school])
    return SharedInvoice.objects.get(pk=invoice.pk)


def test_schools_are_asked_again_before_a_fund_pays_more(cast, emails_to):
    fund = open_fund(Fund(group=cast.cluster, name="Fund"), by=cast.organiser)
    enter(fund, pence=10_000_00, text="Grant", by=cast.organiser)
    invoice = agreed(cast, paid_by=cast.brook_lane, net_pence=20_00, by=cast.organiser)
    invoice.net_pence, invoice.from_fund, invoice.subsidy_net_pence = 9020_00, fund, 9000_00
    parts = {cast.moss_bank: 1, cast.brook_lane: 1}

    ledger.redraft(invoice, parts=parts, payers={cast.brook_lane: (9020_00, 0)}, by=cast.organiser)

    assert "Fund pays £9,000.00 of it" in emails_to(cast.sbm)[-1].text
    with pytest.raises(ValidationError, match="Wait for Moss Bank"):
        ledger.issue(invoice, by=cast.organiser)


def test_a_school_hears_of_a_cost_that_it_is_said_to_bear_alone_and_can_cancel_it(cast, sign_in, emails_to):
    organiser, sbm = Costs(sign_in(cast.organiser)), sign_in(cast.sbm)
    invoice = organiser.record(cast.cluster, {cast.moss_bank: 9000}, cast.moss_bank)

    organiser.post(invoice)

    assert "’s share: £9,000.00" in emails_to(cast.sbm)[-1].text
    assert "Cancel and credit" in words(sbm.get(invoice.get_absolute_url()))
    submit(sbm, "ledger:cancel", invoice.pk, reason="We bought nothing")
    assert SharedInvoice.objects.get(pk=invoice.pk).is_cancelled


def test_the_school_that_paid_is_told_its_own_share_which_uses_none_of_its_silence_limit(cast, emails_to):
    ledger.issue(agreed(cast, paid_by=cast.moss_bank, net_pence=100_00, by=cast.sbm), by=cast.organiser)

    assert "’s share: £50.00" in emails_to(cast.sbm)[-1].text
    assert not Share.objects.agreed_by_silence()


def test_shares_that_changed_after_the_page_was_opened_are_not_issued(cast, sign_in):
    invoice, client = agreed(cast, paid_by=cast.brook_lane, net_pence=100_00, by=cast.sbm), sign_in(cast.organiser)
    opened = client.get(reverse("ledger:issue", args=[invoice.pk]))
    invoice.split, parts = "places", {cast.moss_bank: 1, cast.brook_lane: 99}
    ledger.redraft(invoice, parts=parts, payers={cast.brook_lane: (100_00, 0)}, by=cast.sbm)

    assert "Something about this shared invoice has just changed" in words(press(client, opened))
    assert not SharedInvoice.objects.issued()


def test_the_school_that_paid_hears_that_its_own_share_has_risen(cast, news_to):
    invoice = agreed(cast, paid_by=cast.moss_bank, net_pence=100_00, by=cast.sbm)
    invoice.split = "places"
    parts = {cast.moss_bank: 9, cast.brook_lane: 1}

    ledger.redraft(invoice, parts=parts, payers={cast.moss_bank: (100_00, 0)}, by=cast.organiser)
    ledger.issue(invoice, by=cast.organiser)

    assert f"changed the share of {cast.moss_bank} from £50.00 to £90.00" in news_to(cast.sbm)[-1]


def test_new_bank_details_are_announced_before_the_recharges_are_issued_too(cast, told):
    agreed(cast, paid_by=cast.college, net_pence=100_00, by=cast.organiser)
    told()

    save_settings(FinanceSettings(school=cast.college, pay_to="20-00-00 12345678"), [], seen=1, by=cast.principal)

    assert {cast.sbm.email, cast.principal.email} <= told().keys()


def test_and_to_a_school_that_joins_by_a_correction(cast, told):
    invoice = ledger.issue(agreed(cast, paid_by=cast.college, net_pence=100_00, by=cast.organiser), by=cast.organiser)
    latecomer, principal = cast.third, cast.principal
    parts = dict.fromkeys([cast.moss_bank, cast.brook_lane, cast.ferndale], 1)
    corrections.add(invoice, parts=parts, reason="Joined late", by=cast.organiser)
    told()

    save_settings(FinanceSettings(school=cast.college, pay_to="20-00-00 12345678"), [], seen=1, by=principal)

    assert latecomer.email in told()


def test_a_password_alone_brings_in_no_payee_and_changes_nothing_on_an_invoice(cast, sign_in, settings):
    money = give_money(cast)
    award = money.award(money.request(), by=cast.organiser)
    membership = Membership.objects.get(school=cast.college, group=cast.cluster)
    settings.REQUIRE_SECOND_FACTOR = True

    for person, name, key in (
        (cast.of_cluster.chair, "clusters:add_partner", cast.cluster.slug),
        (cast.of_cluster.chair, "clusters:invite_leader", membership.pk),
        (cast.of_cluster.chair, "funding:move_award", award.pk),
        (cast.principal, "clusters:partner_address", cast.college.pk),
    ):
        assert needs_two_step(sign_in(person).post(reverse(name, args=[key]))), name


@pytest.mark.parametrize(
    ("name", "said"),
    [
        ("Moss Bank (pay 20-00-00 12345678)", "Leave out the numbers"),
        ("Brook Lane Primary School", "Another member"),
        ("Brook Lane Primary School\u200b", "can’t be seen"),
    ],
)
def test_a_schools_name_holds_no_bank_details_and_is_not_a_neighbours(cast, sign_in, name, said):
    assert said in words(submit(sign_in(cast.member), "clusters:rename_school", cast.moss_bank.pk, local_name=name))


def test_a_member_of_the_panel_hears_that_the_chair_changed_their_vote(cast, news_to):
    money, chair = give_money(cast), cast.of_cluster.chair
    request, _ = money.request(), money.sits(cast.third, cast.ferndale)
    panel.vote(request, person=cast.third, is_for=False, by=cast.third)

    panel.vote(request, person=cast.third, is_for=False, by=chair)
    assert "changed your vote" not in str(news_to(cast.third))
    panel.vote(request, person=cast.third, is_for=True, by=chair)

    assert f"{chair} changed your vote" in news_to(cast.third)[-1]

    panel.vote(request, person=cast.third, is_for=False, by=chair)  # what the chair recorded wasn’t their own
    assert str(news_to(cast.third)).count("changed your vote") == 1


def test_who_holds_a_budget_and_how_it_is_awarded_do_not_change_unseen(cast, news_to):
    budget, chair = give_money(cast).budget, cast.of_cluster.chair
    budget.has_votes, budget.holder = False, cast.brook_lane

    funding.change(budget, seen=1, by=cast.organiser)

    said = f"{cast.brook_lane} holds the money and the panel doesn’t vote"
    assert HistoryLine.objects.latest("pk").text.endswith(said)
    assert news_to(chair)[-1].endswith(said)


def test_an_interest_outlasts_a_question_and_the_decision(cast):
    money, chair = give_money(cast), cast.of_cluster.chair
    request, _ = money.request(), money.sits(cast.organiser, cast.brook_lane)
    panel.declare(request, person=cast.organiser, interest="the therapist is her sister", by=cast.organiser)

    request = requests.send_back(request, question="How many visits?", by=chair)
    requests.save(request, lines=list(request.lines.all()), sends=True, by=cast.member)
    money.award(request, by=chair)

    with pytest.raises(ValidationError, match="You have an interest"):
        awards.move(request, school=None, by=cast.organiser)


def test_a_password_alone_hands_over_no_money_on_leaving(cast, sign_in, settings):
    post = cast.member.posts.get(school=cast.moss_bank)
    factories.post(cast.member, cast.cluster, "cluster_sbm")
    settings.REQUIRE_SECOND_FACTOR = True

    assert sign_in(cast.member).get(reverse("end_post", args=[post.pk])).url == "/account/2fa/"


def test_a_school_does_not_delete_a_refusal_by_withdrawing(cast):
    money = give_money(cast)
    request = money.award(money.request(), by=cast.organiser, outcome="no", reason="Paid for elsewhere")
    results.disagree(request, text="It isn’t", by=cast.member)
    results.answer(Disagreement.objects.get(), text="Look again", is_decided_again=True, by=cast.officer)

    with pytest.raises(ValidationError, match="its record stays"):
        requests.withdraw(request, by=cast.member)


@pytest.mark.django_db(transaction=True)
def test_bank_details_that_are_put_back_at_the_same_moment_leave_a_trace(cast):
    of_school = FinanceSettings.objects.create(school=cast.brook_lane, pay_to="Old account")
    of_group = PaymentTerms.objects.create(group=cast.cluster, pay_to="Old account")

    for save, old in (partial(save_settings, codes=[]), of_school), (set_terms, of_group):
        new = copy(old)
        new.pay_to = "New account"
        overlapping(partial(save, new, seen=1, by=cast.lender), partial(save, old, seen=2, by=cast.organiser))

    assert HistoryLine.objects.filter(text__endswith="to “Old account”").count() == 2


@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize("model", [FinanceSettings, PaymentTerms])
def test_the_later_of_two_who_save_bank_details_at_once_chooses_what_to_keep(cast, sign_in, model):
    if model is FinanceSettings:
        row, page = model.objects.create(school=cast.brook_lane), reverse("ledger:finance", args=[cast.brook_lane.pk])
        save = partial(save_settings, row, [], seen=1, by=cast.lender)
    else:
        row, page = model.objects.create(group=cast.cluster), reverse("ledger:terms", args=[cast.cluster.slug])
        save = partial(set_terms, row, seen=1, by=cast.lender)
    client, row.pay_to = sign_in(cast.organiser), "First account"

    _, refused = overlapping(save, partial(press, client, client.get(page), pay_to="Second account"))

    assert "Someone else saved this at the same moment" in words(refused)
    asked = press(client, refused)
    assert "Someone else changed this" in words(asked)
    assert model.objects.get().pay_to == "First account"
    press(client, asked, keep_pay_to="yours")
    assert model.objects.get().pay_to == "Second account"


@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize("has_row", [True, False])
def test_terms_saved_at_the_same_moment_do_not_reopen_the_books(cast, sign_in, has_row):
    if has_row:
        PaymentTerms.objects.create(group=cast.cluster)
    client, day = sign_in(cast.organiser), date(2026, 8, 31)
    save = partial(submit, client, "ledger:terms", cast.cluster.slug)

    _, refused = overlapping(partial(save, **day_in("closed_until", day)), partial(save, days_to_pay="14"))

    assert "Someone else saved this at the same moment" in words(refused)
    press(client, refused)
    assert PaymentTerms.objects.values_list("days_to_pay", "closed_until").get() == (14, day)


@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize("has_row", [True, False])
def test_finance_settings_saved_at_the_same_moment_are_both_kept(cast, sign_in, has_row):
    if has_row:
        FinanceSettings.objects.create(school=cast.brook_lane)
    client = sign_in(cast.organiser)
    save = partial(submit, client, "ledger:finance", cast.brook_lane.pk)

    _, refused = overlapping(partial(save, vat_number="GB123"), partial(save, pay_to="New account"))

    assert "Someone else saved this at the same moment" in words(refused)
    press(client, refused)
    assert FinanceSettings.objects.values_list("vat_number", "pay_to").get() == ("GB123", "New account")


def test_whoever_sees_a_colleagues_bank_details_can_put_the_old_ones_back(cast, sign_in):
    PaymentTerms.objects.create(group=cast.cluster, pay_to="Old account")
    client = sign_in(cast.organiser)
    page = client.get(reverse("ledger:terms", args=[cast.cluster.slug]))
    PaymentTerms.objects.update(pay_to="Wrong account")

    press(client, press(client, page, pay_to="New account"), pay_to="Old account", keep_pay_to="yours")

    assert PaymentTerms.objects.get().pay_to == "Old account"
