"""A fund pays back part of a fee, or all of it."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from ledger import actions as ledger
from ledger.models import FinanceSettings, Payment, Recharge
from ledger.payments import actions as payments
from ledger.payments.bank_file import BankLine
from ledger.payments.matching import match
from ledger.shares.table import key_of
from ledger.tasks import remind_of_late_funds
from tests import factories
from tests.pages import pages_in, press, send, words
from tests.present import now

__all__ = ["now"]

at = pages_in("ledger")


@pytest.fixture
def fee(cast, collect, issue):
    """Brook Lane has paid its £200, and Moss Bank none of its £255."""
    fee = issue(collect().invoice)
    payment = payments.record(fee.recharges.get(debtor_school=cast.brook_lane), reference="J1", by=cast.organiser)
    payments.confirm(payment, by=cast.lead)
    return fee


@pytest.fixture
def refund(fee, correct):
    """The fund owes Brook Lane £100."""
    return correct(fee).recharges.get()


@pytest.fixture
def by_bank(cast):
    """Brook Lane is an academy, which has given its bank details."""
    cast.brook_lane.type = "Academy converter"
    cast.brook_lane.save()
    FinanceSettings.objects.create(school=cast.brook_lane, pay_to="11-22-33 12345678")


def test_a_refund_waits_for_the_lead_until_it_is_recorded(cast, lead, refund):
    assert "Record £100.00 once it has gone to the schools" in words(lead.get(reverse("ledger:list")))

    payments.record(refund, reference="J2", by=cast.lead)

    assert "once it has gone" not in words(lead.get(reverse("ledger:list")))


def test_a_school_reminds_the_lead_of_a_late_refund(cast, refund, sign_in, now, emails_to):
    now.shift(timedelta(days=45))

    said = words(send(sign_in(cast.organiser), reverse("ledger:owed") + "?show=owed", remind=refund.pk))

    assert f"We’re reminding {cast.partnership} fund." in said
    assert emails_to(cast.lead)[-1].subject == "£100.00 is overdue"
    assert at("group_owed", cast.partnership) in emails_to(cast.lead)[-1].body


def test_the_portal_reminds_the_lead_of_a_late_refund_once_until_it_is_recorded(cast, refund, now, told):
    told()
    now.move_to("2026-12-01T12:00Z")
    remind_of_late_funds()
    assert not told()

    now.move_to("2027-01-11T12:00Z")
    remind_of_late_funds()
    remind_of_late_funds()
    assert told() == {cast.lead.email: ["£100.00 is overdue"]}

    payments.record(refund, reference="J2", by=cast.lead)
    told()
    now.move_to("2027-03-01T12:00Z")
    remind_of_late_funds()
    assert not told()


def test_a_school_hears_that_nobody_is_left_to_refund_it(cast, refund, now, news_to):
    cast.partnership.posts.update(ends_on="2026-12-01")
    now.move_to("2027-01-11T12:00Z")

    remind_of_late_funds()

    assert "is overdue, and nobody manages it" in news_to(cast.organiser)[-1]


def test_the_lead_sees_where_to_pay_and_hears_if_that_changes(cast, by_bank, refund, lead, sign_in, emails_to):
    assert f"Pay the refund to {cast.brook_lane}: 11-22-33 12345678" in words(lead.get(refund.get_absolute_url()))

    head = sign_in(cast.organiser)
    press(head, head.get(at("finance", cast.brook_lane)), pay_to="99-99-99 87654321")

    assert emails_to(cast.lead)[-1].subject == f"{cast.brook_lane} has changed how you pay it"


def test_a_line_of_the_funds_account_pays_a_refund_by_name_though_as_much_came_in(cast, fee):
    ledger.cancel(fee, reason="The year is off", by=cast.lead)
    line = BankLine(timezone.localdate(), -20_000, "Refund", f"{cast.brook_lane} refund")

    [found] = match([line], list(Recharge.objects.unpaid().for_paying()), payments=Payment.objects.all())

    assert (found.recharge.payee, found.doubt) == (cast.brook_lane, "")


def test_a_fee_that_can_no_longer_be_cancelled_is_corrected_to_nothing(cast, fee, refund, lead, issue):
    payments.confirm(payments.record(refund, reference="J2", by=cast.lead), by=cast.organiser)
    assert "you can correct it to £0 instead" in words(lead.get(at("cancel", fee)))

    press(lead, press(lead, lead.get(at("correct", fee)), reason="The year is off", net="0"))
    issue(fee.corrections.open().get())

    assert fee.into_fund.balance() == 0
    assert [(each.payee, each.left) for each in Recharge.objects.unpaid()] == [(cast.brook_lane, "£100.00")]
    assert "since corrected to £0.00" in words(lead.get(fee.get_absolute_url()))
    assert "Counted at once, even if refunds are still to be paid" in words(lead.get(at("fund", fee.into_fund)))


def test_the_lead_hears_that_a_school_gave_up_its_refund(cast, refund, news_to):
    ledger.cancel(refund.invoice, reason="Keep it", by=cast.organiser)

    assert "cancelled a correction of “Fee for 2026/27”, which changes" in news_to(cast.lead)[-1]


def test_cancelling_a_fee_suggests_correcting_it(fee, lead):
    assert "can correct it" in words(lead.get(at("cancel", fee)))


def test_a_line_that_may_be_of_a_schools_own_account_is_not_ticked_as_a_refund(cast, refund):
    line = BankLine(timezone.localdate(), -10_000, "Minibus", f"{cast.brook_lane} minibus")

    [found] = match([line], [Recharge.objects.for_paying().get(pk=refund.pk)], own=[cast.moss_bank])

    assert found.doubt == "The fund owes this, but the payment may be your school’s own"


def test_a_fee_of_nothing_is_missed_by_nobody_and_its_figures_must_add_up_again(cast, fee, lead, page, issue):
    press(lead, press(lead, lead.get(at("correct", fee)), reason="The year is off", net="0"))
    assert "to £0" not in words(lead.get(at("cancel", fee)))
    issue(fee.corrections.get())
    factories.membership(cast.partnership, cast.ferndale, starts_on=timezone.localdate())
    key = key_of(cast.brook_lane)

    again = press(
        lead, lead.get(at("correct", fee)), reason="On again", **{f"takes_{key}": "on", f"figure_{key}": "50"}
    )

    assert "The amounts must add up" in words(again)
    assert "to £0" not in words(lead.get(at("cancel", fee)))
    assert "been charged" not in words(lead.get(page("fee")))
