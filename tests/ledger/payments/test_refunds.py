"""A payment is undone after a correction has refunded part of it."""

from contextlib import suppress

import pytest
from django.core.exceptions import ValidationError
from django.db import connection

from ledger import actions
from ledger.corrections.actions import correct
from ledger.models import Recharge
from ledger.payments.actions import confirm, record, undo
from tests.ledger.pages import page
from tests.pages import press, words
from tests.together import at_once


@pytest.fixture
def payment(seven):
    """School 102 says that it has paid all of its £100.00."""
    invoice = seven.issued(net_pence=200_00, vat_pence=0, parts=dict.fromkeys(seven.schools[:2], 1))
    return record(invoice.recharges.get(), reference="J1", by=seven.heads[1])


@pytest.fixture
def refund(seven, payment):
    """Its share is then corrected to £90.00."""
    return corrected(seven, payment, parts=dict.fromkeys(seven.schools[:2], 1), totals=(180_00, 0))


def corrected(seven, payment, **how):
    correction = correct(payment.recharge.invoice, **how, reason="Discount", by=seven.organiser)
    return seven.issued(correction).recharges.get()


def left():
    """What is left of each recharge, once the triggers have checked it."""
    connection.check_constraints()
    return list(Recharge.objects.order_by("pk").values_list("left_pence", flat=True))


@pytest.mark.parametrize("is_confirmed", [False, True])
def test_a_payment_that_never_arrived_is_not_refunded(seven, payment, refund, sign_in, emails_to, is_confirmed):
    if is_confirmed:
        confirm(payment, by=seven.heads[0])
    client = sign_in(seven.heads[1])
    opened = client.get(page("undo_payment", payment))

    for _ in range(2):
        press(client, opened, reason="It was returned", refund="deduct")

    assert left() == [90_00, 0]
    assert "Deducted" in words(client.get(refund.get_absolute_url()))
    email = emails_to(seven.heads[0])[-1]
    assert "School 102 owes School 101 £90.00 again" in email.text
    assert "£10.00 that School 101 was to refund" in email.text


def test_a_payment_that_is_undone_to_be_recorded_again_is_still_refunded(seven, payment, refund, sign_in):
    client = sign_in(seven.heads[1])

    asked = press(client, client.get(page("undo_payment", payment)), reason="Wrong date")
    assert "Choose what happens to the refund" in words(asked)
    press(client, asked, refund="keep")

    assert left() == [100_00, -10_00]
    assert record(payment.recharge, reference="J2", by=seven.heads[1]).amount_pence == 100_00


def test_a_school_that_was_left_out_and_never_paid_owes_nothing(seven, payment, emails_to):
    corrected(seven, payment, parts={seven.schools[0]: 1})

    undo(payment, reason="It never came", deducts_refunds=True, by=seven.heads[0])

    assert left() == [0, 0]
    assert Recharge.objects.for_listing().get(pk=payment.recharge_id).status == "Cancelled"
    assert "School 102 owes School 101 nothing more" in emails_to(seven.heads[1])[-1].text


@pytest.mark.parametrize("is_confirmed", [False, True])
def test_a_refund_of_which_something_was_paid_stays(seven, payment, refund, sign_in, is_confirmed):
    back = record(refund, pence=4_00, reference="J2", by=seven.heads[0])
    if is_confirmed:
        confirm(back, by=seven.heads[1])
    assert "That isn’t deducted" in words(sign_in(seven.heads[1]).get(page("undo_payment", payment)))

    undo(payment, reason="It never came", deducts_refunds=True, by=seven.heads[0])

    assert left() == [100_00, -6_00 if is_confirmed else -10_00]


def test_the_correction_can_be_cancelled_once_its_refund_was_deducted(seven, payment, refund):
    undo(payment, reason="It never came", deducts_refunds=True, by=seven.heads[0])

    actions.cancel(refund.invoice, reason="No discount after all", by=seven.heads[1])

    assert left() == [90_00, 0, 10_00]


@pytest.mark.django_db(transaction=True)
def test_a_refund_is_recorded_while_it_is_deducted(seven, payment, refund):
    def pay_back():
        with suppress(ValidationError):
            record(refund, reference="J2", by=seven.heads[0])

    at_once(pay_back, lambda: undo(payment, reason="It never came", deducts_refunds=True, by=seven.heads[1]))

    assert left() == ([100_00, -10_00] if refund.payments.exists() else [90_00, 0])
