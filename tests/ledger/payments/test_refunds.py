"""A payment is undone after a correction has refunded it."""

from django.utils import timezone

from ledger.corrections.actions import correct
from ledger.models import Recharge
from ledger.payments.actions import record
from ledger.statements.statement import Statement, years
from tests.ledger.pages import page
from tests.pages import hidden


def test_a_school_does_not_escape_a_refund_by_undoing_the_payment(seven, sign_in):
    paid, payer = seven.schools[:2]
    invoice = seven.issued(net_pence=200_00, vat_pence=0, parts={paid: 1, payer: 1})
    payment = record(invoice.recharges.get(), reference="J1", by=seven.heads[1])
    seven.issued(correct(invoice, parts={paid: 1}, reason="It didn’t take part", by=seven.organiser))
    client, url = sign_in(seven.heads[0]), page("undo_payment", payment)

    client.post(url, hidden(client.get(url)) | {"reason": "It never came"})

    assert list(Recharge.objects.order_by("pk").values_list("left_pence", flat=True)) == [100_00, -100_00]
    sums = Statement(payer, years(payer, timezone.localdate())[0]).sums
    assert (sums["we_pay"], sums["they_pay"], sums["we_paid_unconfirmed"]) == (100_00, 100_00, 0)
    assert record(payment.recharge, reference="J2", by=seven.heads[1]).amount_pence == 100_00
