"""A wrong amount, a school that joins late or withdraws: only the differences are issued."""

from decimal import Decimal
from functools import partial

import pytest
from django.core.exceptions import ValidationError

from accounts.models import User
from ledger import actions
from ledger.corrections.actions import correct, last_correction, shares_now
from ledger.funds.actions import enter
from ledger.models import PaymentTerms, Recharge, SharedInvoice
from ledger.payment_terms.actions import set_terms
from ledger.payments.actions import confirm, record
from ledger.recharges.calculation import earlier_of
from tests import factories


@pytest.fixture
def invoice(seven):
    """£1,250.00 among seven."""
    return seven.issued(vat_pence=0)


@pytest.fixture
def changed(seven):
    """Change how an invoice is shared, and issue the differences, which every school agreed."""

    def issue(invoice, parts, reason="School 108 joined"):
        return seven.issued(correct(invoice, parts=parts, reason=reason, by=seven.organiser))

    return issue


def pence(shares):
    return {share.school.urn: share.net_pence for share in shares}


def now(invoice):
    return pence(shares_now(invoice).values())


def test_a_late_joiner_pays_its_share_and_the_others_get_theirs_back(seven, invoice, late, changed):
    change = changed(invoice, {**seven.parts, late: 2})

    back = {**dict.fromkeys(range(101, 108), -2_232), 102: -2_233}
    assert (change.number, change.corrects, change.reason) == (2, invoice, "School 108 joined")
    assert pence(change.shares.by_member()) == back | {108: 15_625}
    assert set(now(invoice).values()) == {15_625}
    owed = {
        (recharge.debtor.urn, recharge.creditor.urn): recharge.payable_pence
        for recharge in change.recharges.for_listing()
    }
    assert owed == {(urn, 101): pence for urn, pence in (back | {108: 15_625}).items() if urn != 101}


def test_a_school_that_leaves_gets_its_share_back(seven, invoice, changed):
    change = changed(invoice, dict.fromkeys(seven.schools[:6], 2), reason="School 107 withdrew")

    assert pence(change.shares.by_member())[107] == -17_857
    assert sum(pence(change.shares.by_member()).values()) == 0
    assert now(invoice)[107] == 0


def test_corrections_build_on_each_other_and_are_cancelled_the_latest_first(seven, invoice, late, changed, steward):
    first = changed(invoice, {**seven.parts, late: 2})
    second = changed(invoice, seven.parts, reason="School 108 left again")
    at_first = {**dict.fromkeys(range(101, 108), 17_857), 102: 17_858, 108: 0}
    assert now(invoice) == at_first
    assert last_correction(invoice) == second.pk

    for each in (invoice, first):
        with pytest.raises(ValidationError, match="starting with the latest"):
            actions.cancel(each, reason="School 108 never came", by=steward)

    actions.cancel(second, reason="School 108 stays", by=steward)
    assert set(now(invoice).values()) == {15_625}
    actions.cancel(first, reason="School 108 never came", by=steward)
    assert now(invoice) == {urn: share for urn, share in at_first.items() if share}
    actions.cancel(invoice, reason="Wrong supplier", by=steward)
    assert not SharedInvoice.objects.issued().not_cancelled().exists()


def test_a_late_member_of_a_fund_pays_into_it_no_more_than_the_fee_was(seven, late, steward):
    fund = seven.fund()
    fee = seven.issued(into_fund=fund, net_pence=56_000, vat_pence=0)

    correction = correct(fee, parts={**seven.parts, late: 2}, reason="School 108 joined", by=seven.organiser)
    change = seven.issued(correction, by=steward)  # the organiser's school gets something back

    assert fund.balance() == 56_000
    assert pence(change.shares.by_member()) == {**dict.fromkeys(range(101, 108), -1_000), 108: 7_000}
    assert {recharge.creditor for recharge in change.recharges.for_listing()} == {fund}


def test_a_figure_that_changes_no_penny_is_kept_for_the_next_correction(seven):
    """30 of 100 as 3 of 10: the share stays, but the next change must start from 3."""
    first, second, third = seven.schools[:3]
    invoice = seven.issued(parts={first: 30, second: 70}, net_pence=10_000, vat_pence=0)

    change = correct(invoice, parts={first: 3, second: 6, third: 1}, reason="Late", by=seven.organiser)

    lines = {share.school: (share.net_pence, share.weight) for share in change.shares.by_member()}
    assert lines == {first: (0, Decimal(3)), second: (-1_000, Decimal(6)), third: (1_000, Decimal(1))}


def test_a_school_that_only_refunds_another_keeps_its_figure(seven):
    invoice, payer = seven.issued(net_pence=140_000, vat_pence=0), seven.schools[0]
    six = dict.fromkeys(seven.schools[:6], 2)

    correction = correct(invoice, parts=six, totals=(120_000, 0), reason="Left", by=seven.organiser)

    line = correction.shares.filter(school=payer)
    assert line.values_list("weight", "net_pence", "needs_agreement").get() == (2, 0, True)
    line.update(weight=0)  # as earlier releases saved it
    seven.issued(correction)
    assert {school: share.weight for school, share in shares_now(invoice).items() if share.takes_part} == six


def test_a_new_figure_is_kept_even_where_the_share_stays_the_same(seven, invoice, changed):
    parts = dict.fromkeys(seven.schools, 4) | {seven.schools[1]: 3, seven.schools[2]: 5}

    changed(invoice, parts, reason="Counted in half days")

    assert {school: share.weight for school, share in shares_now(invoice).items()} == parts
    with pytest.raises(ValidationError, match="corrected since you opened the page"):
        correct(invoice, parts=seven.parts, reason="Two places each", seen=0, by=seven.organiser)


def test_schools_agree_one_correction_at_a_time(seven, invoice, late):
    more = {"parts": {**seven.parts, late: 2}, "reason": "Joined", "by": seven.organiser}
    change = correct(invoice, **more)

    with pytest.raises(ValidationError, match="Another correction isn’t finished yet"):
        correct(invoice, **more)
    with pytest.raises(ValidationError, match="Ask the schools to agree first"):
        actions.issue(change, by=seven.organiser)
    with pytest.raises(ValidationError, match="Withdraw this correction"):
        actions.redraft(change, parts=seven.parts, payers={}, by=seven.organiser)

    actions.withdraw(change, by=seven.organiser)
    assert correct(invoice, **more).number == 3


def test_what_is_not_issued_or_counts_no_more_or_would_not_change_is_refused(seven, invoice, late, changed):
    more, cancelled = {**seven.parts, late: 2}, seven.issued()
    mirror = actions.cancel(cancelled, reason="Wrong supplier", by=seven.organiser)

    with pytest.raises(ValidationError, match="don’t change any shares"):
        correct(invoice, parts=dict.fromkeys(seven.schools, 4), reason="Joined", by=seven.organiser)
    with pytest.raises(ValidationError, match="Enter a reason for the correction"):
        correct(invoice, parts=more, reason=" ", by=seven.organiser)
    for row, problem in [
        (seven.drafted(), "haven’t been issued yet"),
        (changed(invoice, more), "correction of another shared invoice"),
        (cancelled, "was cancelled"),
        (mirror, "was cancelled"),
    ]:
        with pytest.raises(ValidationError, match=problem):
            correct(row, parts=more, reason="Joined", by=seven.organiser)


def test_a_lower_amount_comes_off_what_is_left_and_only_who_must_pay_back_is_asked(seven, changed):
    """A supplier corrects £8,400.00 to £8,250.00, after two of seven schools paid."""
    invoice = seven.issued(net_pence=840_000, vat_pence=0)
    for school in seven.schools[1:3]:
        seven.pay(invoice.recharges.get(debtor_school=school))

    correction = correct(invoice, totals=(825_000, 0), parts=seven.parts, reason="Misprint", by=seven.organiser)

    assert (correction.net_pence, correction.paid_lines.get().school) == (-15_000, seven.schools[0])
    assert [share.school for share in correction.shares.needing_agreement()] == [seven.schools[0]]
    seven.issued(correction)
    left = {recharge.debtor.urn: recharge.left_pence for recharge in Recharge.objects.unpaid().for_listing()}
    assert left == {102: -2_142, 103: -2_143} | dict.fromkeys(range(104, 108), 117_857)
    assert sum(now(invoice).values()) == 825_000


def test_a_higher_amount_asks_those_who_pay_more(seven):
    invoice = seven.issued()

    correction = correct(invoice, totals=(130_000, 26_000), parts=seven.parts, reason="More", by=seven.organiser)

    assert {share.school for share in correction.shares.needing_agreement()} == set(seven.schools[1:])


def test_a_credit_lowers_what_is_unpaid_while_a_payment_waits_to_be_confirmed(seven, invoice, late, changed):
    recharge = invoice.recharges.get(debtor_school=seven.schools[1])
    record(recharge, pence=10_000, reference="J1", by=seven.heads[1])

    change = changed(invoice, {**seven.parts, late: 2})

    recharge.refresh_from_db()
    credit = change.recharges.get(debtor_school=seven.schools[1])
    assert (recharge.unrecorded_pence, credit.left_pence, credit.included_in) == (5_625, 0, recharge)


def test_the_statement_adds_up_when_a_credit_that_was_partly_deducted_is_cancelled(seven, invoice, changed):
    school = seven.schools[1]
    record(invoice.recharges.get(debtor_school=school), pence=10_000, reference="J1", by=seven.heads[1])
    change = changed(invoice, {each: 2 for each in seven.schools if each != school}, reason="School 102 left")
    for each in seven.schools[1:]:
        factories.post(seven.organiser, each, "sbm")

    actions.cancel(change, reason="It stays", by=User.objects.get(pk=seven.organiser.pk))

    sides = [each.sides(school) for each in Recharge.objects.filter(debtor_school=school)]
    assert sum((pays or 0) - (gets or 0) for pays, gets in sides) == 17_858


@pytest.fixture
def fund(seven):
    fund = seven.fund()
    enter(fund, pence=100_000, text="Opening balance", by=seven.organiser)
    return fund


def test_a_correction_does_not_go_below_what_a_fund_pays(seven, fund, steward):
    invoice = seven.issued(from_fund=fund, subsidy_net_pence=60_000)
    lower = partial(correct, invoice, parts=seven.parts, reason="Too much", by=seven.organiser)

    with pytest.raises(ValidationError, match=r"Training fund pays £600\.00 of this.* Cancel and credit it"):
        lower(totals=(30_000, 6_000))
    actions.issue(actions.ask(lower(totals=(90_000, 18_003)), by=seven.organiser), by=steward)
    with pytest.raises(ValidationError, match="pay that back to the fund outside the portal"):
        lower(totals=(30_000, 6_000))
    with pytest.raises(ValidationError, match=r"Enter at least £120\.00 VAT"):
        lower(totals=(60_000, 11_999))
    assert lower(totals=(60_000, 12_000)).net_pence == -30_000


@pytest.mark.parametrize(("before", "after"), [(0, 25_000), (25_000, 12_500), (25_000, 0)])
def test_schools_are_not_charged_or_credited_the_vat_on_a_funds_part(seven, fund, before, after):
    invoice = seven.issued(from_fund=fund, subsidy_net_pence=60_000, vat_pence=before)

    with pytest.raises(ValidationError, match="Training fund pays part of this, so you can’t correct its rate of VAT"):
        correct(invoice, totals=(125_000, after), parts=seven.parts, reason="VAT", by=seven.organiser)


def test_a_school_can_join_late_where_an_earlier_release_corrected_the_rate(seven, fund, late, monkeypatch):
    invoice = seven.issued(from_fund=fund, subsidy_net_pence=60_000)
    with monkeypatch.context() as earlier:
        earlier.setattr("ledger.corrections.actions.ROUNDING_PENCE", 100_000)
        lower = correct(invoice, totals=(125_000, 12_500), parts=seven.parts, reason="VAT", by=seven.organiser)
    actions.issue(actions.ask(lower, by=seven.organiser), by=seven.organiser)

    joined = correct(invoice, parts={**seven.parts, late: 2}, reason="Joined", by=seven.organiser)

    assert joined.shares.get(school=late).net_pence > 0


def test_a_correction_does_not_move_a_funds_money_between_two_schools_that_paid_the_supplier(seven, fund):
    payers = {seven.schools[0]: (100_000, 20_000), seven.schools[1]: (25_000, 5_000)}
    invoice = seven.issued(from_fund=fund, subsidy_net_pence=60_000, payers=payers)

    with pytest.raises(ValidationError, match="This would change whom Training fund pays"):
        correct(invoice, totals=(75_000, 15_000), parts=seven.parts, reason="Less", by=seven.organiser)


def test_schools_read_that_only_the_correction_is_cancelled(seven, invoice, late, changed, steward, emails_to):
    actions.cancel(changed(invoice, {**seven.parts, late: 2}), reason="It never came", by=steward)

    email = emails_to(seven.heads[1])[-1]
    assert email.subject == "Correction cancelled: IOSH Managing Safely"
    assert "The shared invoice itself still stands" in email.text


def test_a_school_that_has_changed_council_is_not_refunded_vat_that_it_never_paid(seven):
    invoice, school = seven.issued(net_pence=70_000, vat_pence=14_000), seven.schools[1]
    school.authority = factories.authority("803", "Another council")
    school.save()

    seven.issued(correct(invoice, totals=(63_000, 12_600), parts=seven.parts, reason="Less", by=seven.organiser))

    assert Recharge.objects.unpaid().get(debtor_school=school).left_pence == 9_000


def test_a_correction_of_only_the_vat_asks_only_the_schools_that_pay_vat(seven):
    academy, moves, independent = seven.schools[1:4]
    academy.type = "Academy converter"
    academy.save()
    invoice = seven.issued(vat_pence=0)
    independent.type = "Other independent school"
    independent.save()
    correction = correct(invoice, totals=(125_000, 25_200), parts=seven.parts, reason="VAT", by=seven.organiser)
    assert {share.school for share in correction.shares.needing_agreement()} == {academy, independent}

    moves.authority = factories.authority("803", "Another council")
    moves.save()

    assert {each.payer: each.left_pence for each in seven.issued(correction).recharges.unpaid()} == {academy: 36_00}


def test_a_correction_that_moves_pence_from_the_cost_to_its_vat_can_be_cancelled(seven, invoice, steward):
    correction = correct(invoice, parts=seven.parts, reason="VAT", totals=(105_000, 20_000), by=seven.organiser)

    for each in (seven.issued(correction), invoice):
        actions.cancel(each, reason="Wrong supplier", by=steward)

    assert not Recharge.objects.unpaid().exists()


class OneSchool:
    """Invoices that one school owes in full, in a group where amounts up to £5 wait for the next recharge."""

    def __init__(self, seven):
        self.seven, self.parts, self.by = seven, {seven.schools[1]: 1}, seven.organiser
        decision = factories.decision(seven.cluster, self.by)
        set_terms(PaymentTerms(group=seven.cluster, small_up_to_pence=500, decision=decision), seen=1, by=self.by)

    def issued(self, pence):
        return self.seven.issued(net_pence=pence, vat_pence=0, parts=self.parts)

    def corrected(self, invoice, pence):
        return self.seven.issued(correct(invoice, parts=self.parts, reason="Mistyped", totals=(pence, 0), by=self.by))

    def cancel(self, *invoices, by=None):
        for invoice in invoices:
            actions.cancel(invoice, reason="Not ours", by=by or self.by)

    @property
    def left(self):
        return [each.left_pence for each in Recharge.objects.unpaid().order_by("pk")]


@pytest.fixture
def one(seven):
    return OneSchool(seven)


@pytest.mark.parametrize(("is_paid", "left"), [(False, [4200, 14_800]), (True, [4200, -5000])])
def test_a_credit_leaves_alone_another_invoice_that_carries_a_small_amount(seven, one, is_paid, left):
    small, _ = one.issued(200), one.issued(4000)
    more = one.corrected(small, 20_000)
    if is_paid:
        seven.pay(more.recharges.get())

    one.corrected(small, 15_000)

    assert one.left == left


def test_small_corrections_come_off_the_recharge_that_carries_them(one):
    small = one.issued(100)
    one.corrected(small, 600)
    one.corrected(small, 1000)
    one.issued(4000)

    one.corrected(small, 100)

    assert one.left == [4100]


def test_nothing_is_left_once_small_amounts_and_the_recharges_that_carry_them_are_cancelled(one):
    first, second, third = one.issued(100), one.issued(450), one.issued(450)

    one.cancel(one.corrected(first, 700), first, second, third)

    assert one.left == []


def test_nothing_is_left_once_corrections_up_and_down_are_cancelled(seven, one):
    invoice = one.issued(700)
    up, down = one.corrected(invoice, 4000), one.corrected(invoice, 900)

    one.cancel(down, by=seven.heads[1])
    one.cancel(up, invoice)

    assert one.left == []


def test_what_was_paid_of_a_cancelled_correction_is_paid_back(seven, one):
    more = one.corrected(one.issued(10_000), 20_000)
    seven.pay(more.recharges.get())

    one.cancel(more, by=seven.heads[0])

    assert one.left == [10_000, -10_000]


def test_a_credit_leaves_alone_another_invoice_while_a_payment_waits_to_be_confirmed(seven, one):
    small, other = one.issued(200), one.issued(4000)
    record(one.corrected(small, 20_000).recharges.get(), reference="J1", by=seven.organiser)

    one.corrected(small, 15_000)

    assert other.recharges.get().left_pence == 4200


def test_a_correction_is_not_taken_off_the_refund_of_another_invoice(seven, one):
    other = one.issued(10_000)
    seven.pay(other.recharges.get())
    small = one.issued(200)
    one.cancel(other, by=seven.heads[0])

    one.corrected(small, 20_000)

    assert one.left == [-9800, 19_800]


def test_only_what_was_paid_is_left_once_everything_is_cancelled(seven, one):
    invoice = one.issued(10_000)
    confirm(record(invoice.recharges.get(), pence=1000, reference="J1", by=seven.organiser), by=seven.heads[0])
    up, down = one.corrected(invoice, 50_000), one.corrected(invoice, 5000)

    one.cancel(down, by=seven.heads[1])
    one.cancel(up, invoice, by=seven.heads[0])

    assert one.left == [-1000]


def test_nothing_is_left_of_a_paid_invoice_once_its_corrections_are_cancelled(seven, one):
    invoice = one.issued(100_000)
    seven.pay(invoice.recharges.get())
    down, up = one.corrected(invoice, 60_000), one.corrected(invoice, 100_000)

    one.cancel(up, by=seven.heads[0])
    one.cancel(down, by=seven.heads[1])

    assert one.left == []


def test_a_credit_for_a_school_that_was_added_later_corrects_its_first_recharge(seven, invoice, late, changed):
    added = changed(invoice, {**seven.parts, late: 2}).recharges.get(debtor_school=late)
    credit = changed(invoice, {**seven.parts, late: 1}).recharges.get(debtor_school=late)

    assert earlier_of([added, credit]) == {credit: added}


def test_nothing_but_its_credit_corrects_the_recharge_of_a_cancelled_correction(seven, invoice, late, changed, steward):
    first = changed(invoice, {**seven.parts, late: 2})
    mirror = actions.cancel(first, reason="Too early", by=steward)
    again = changed(invoice, {**seven.parts, late: 2})
    cancelled, credit, added = (each.recharges.get(debtor_school=late) for each in (first, mirror, again))

    assert earlier_of([credit, added]) == {credit: cancelled}
