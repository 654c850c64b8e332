"""What is awarded and not paid yet stays in the fund."""

import threading
import time

import pytest
from django.core.exceptions import ValidationError
from django.db import transaction
from django.urls import reverse

from funding import actions as budgets
from funding.payments import actions
from ledger import actions as ledger
from ledger.funds.actions import enter
from ledger.models import FundLine, Recharge, SharedInvoice
from ledger.payments import actions as payments
from tests.cast import assemble
from tests.funding.conftest import give_money
from tests.pages import submit, text, words
from tests.together import at_once


@pytest.fixture
def fund(money, cast):
    """Of its £10,000.00, £6,000.00 is awarded: half for this term and half for the next."""
    money.award(money.request(300_000, terms=2), by=cast.organiser)
    return money.budget.fund


def test_only_what_is_not_awarded_can_be_taken_out(fund, cast, sign_in):
    with pytest.raises(ValidationError, match=r"SEND money has £4,000\.00 left.* £6,000\.00 is promised"):
        enter(fund, pence=-400_001, text="Moved", by=cast.organiser)
    assert "£6,000.00" in text(sign_in(cast.organiser).get(reverse("ledger:fund", args=[fund.pk])))

    enter(fund, pence=-400_000, text="Moved", by=cast.organiser)

    assert fund.balance() == 600_000


def test_it_does_not_help_with_a_shared_invoice(fund, cast):
    invoice = SharedInvoice(group=cast.cluster, title="Books", net_pence=500_000, vat_pence=0, split="equal")
    invoice.from_fund, invoice.subsidy_net_pence = fund, 400_001
    lines = {"parts": {cast.moss_bank: 1, cast.brook_lane: 1}, "payers": {cast.brook_lane: (500_000, 0)}}

    with pytest.raises(ValidationError, match=r"SEND money has £4,000\.00 left"):
        ledger.add(invoice, **lines, by=cast.organiser)


def test_a_smaller_budget_does_not_take_it_out(money, fund, cast):
    enter(fund, pence=-400_000, text="Moved", by=cast.organiser)
    money.budget.amount_pence -= 1

    with pytest.raises(ValidationError, match=r"SEND money has £0\.00 left"):
        budgets.change(money.budget, seen=1, by=cast.organiser)


def test_what_is_due_is_paid_even_if_the_fund_is_short_of_a_later_part(money, fund, cast):
    FundLine.objects.create(fund=fund, text="Moved", amount_pence=-500_000, entered_by=cast.organiser)

    actions.pay(money.budget, by=cast.organiser)

    assert (fund.balance(), *fund.held_back()) == (200_000, 300_000, 0)


@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize("order", [1, -1], ids=["awarded first", "taken out first"])
def test_the_last_pounds_are_awarded_or_taken_out_but_not_both(order):
    money = give_money(assemble(), pence=10_000, reserve_pence=0)
    fund, by, request = money.budget.fund, money.cast.organiser, money.request(10_000)
    jobs = [lambda: money.award(request, by=by), lambda: enter(fund, pence=-10_000, text="Moved", by=by)]
    (first, second), is_done = jobs[::order], threading.Event()

    @transaction.atomic
    def slow_to_commit():
        first()
        is_done.set()
        time.sleep(0.5)

    outcomes = at_once(slow_to_commit, lambda: is_done.wait(10) and second())

    assert [isinstance(outcome, ValidationError) for outcome in outcomes] == [False, True]
    assert fund.balance() == money.budget.purse().promised


def test_a_cancelled_payment_cannot_be_spent_until_it_is_refunded(money, fund, cast, sign_in):
    invoice = actions.pay(money.budget, by=cast.organiser)
    payments.confirm(payments.record(Recharge.objects.get(), reference="J1", by=cast.organiser), by=cast.member)
    # A fund doesn't hold back the refund of a correction, so there must be none.
    assert "A budget pays this" in text(sign_in(cast.organiser).get(reverse("ledger:correct", args=[invoice.pk])))

    submit(sign_in(cast.member), "ledger:cancel", invoice.pk, reason="Not needed")

    refund = payments.record(Recharge.objects.unpaid().get(), reference="J2", by=cast.member)
    with pytest.raises(ValidationError, match=r"has £1,000\.00 left.* £3,000\.00 is still to be refunded"):
        enter(fund, pence=-100_001, text="Moved", by=cast.organiser)
    with pytest.raises(ValidationError, match=r"Only £1,000\.00 can be awarded.* still to be refunded"):
        money.award(money.request(100_001), by=cast.organiser)
    shown = words(sign_in(cast.organiser).get(fund.get_absolute_url()))
    assert "Promised £6,000.00 Still to be refunded £3,000.00 Left £1,000.00" in shown
    pay_again = reverse("funding:pay", args=[money.budget.pk])
    assert "its refund of £3,000.00 hasn’t been confirmed yet" in text(sign_in(cast.organiser).get(pay_again))
    officer = sign_in(cast.officer)  # may pay, but not read the group's accounts
    assert officer.get(refund.recharge.get_absolute_url()).status_code in (403, 404)
    shown = text(officer.get(pay_again))
    assert "its refund of" not in shown
    assert "An earlier payment to Moss Bank Primary School was cancelled" in shown
    payments.confirm(refund, by=cast.organiser)
    assert fund.unpromised() == 400_000
    assert "refund" not in text(sign_in(cast.organiser).get(pay_again))
