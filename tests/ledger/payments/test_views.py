"""The pages on which a payment is recorded, confirmed and undone."""

import re

import pytest
from django.urls import reverse

from clusters.permissions.table import Job
from ledger import actions
from ledger.corrections.actions import correct
from ledger.payments.actions import record, undo, why_not_confirmed_by
from tests import factories
from tests.closing import LATER, converts
from tests.ledger.pages import page
from tests.pages import day_in, press, queries, text, words
from tests.present import NOW

TYPED = {"pence": "178.58", **day_in("paid_on", NOW)}


def test_a_payment_is_recorded_confirmed_by_the_other_side_and_undone(seven, sign_in):
    recharge = seven.issued().recharges.get(debtor_school=seven.schools[1])
    pay, to_confirm = page("pay", recharge), reverse("ledger:to_confirm")
    payer, payee = sign_in(seven.heads[1]), sign_in(seven.heads[0])

    assert "School 102 pays School 101 for IOSH Managing Safely." in words(payer.get(pay))
    assert "Enter the journal or invoice reference" in words(payer.post(pay, TYPED | {"reference": ""}))
    assert "To be confirmed" in words(payer.post(pay, TYPED | {"reference": "JNL 12"}, follow=True))
    payment = recharge.payments.get()

    invoice = recharge.invoice.get_absolute_url()
    assert ["Confirm 1 payment" in words(client.get(invoice)) for client in (payee, payer)] == [True, False]
    assert "You have no payments to confirm" in words(payer.get(to_confirm))
    assert "School 101 £178.58 JNL 12" in words(payee.get(to_confirm))
    assert "Confirmed: £178.58." in words(payee.post(to_confirm, {"payment": payment.pk}, follow=True))
    assert "JNL 12" in words(payer.get(recharge.get_absolute_url()))

    undoing = page("undo_payment", payment)
    assert "Ask the business manager of School 102 to undo it." in words(payee.get(undoing))
    assert "School 102 owes School 101 £178.58 again" in words(payer.get(undoing))
    assert "Enter why the payment is undone" in words(payer.post(undoing, {"reason": ""}))
    assert "Record a payment" in words(payer.post(undoing, {"reason": "Returned"}, follow=True))


def test_what_was_cancelled_has_nothing_to_pay(seven, sign_in):
    invoice = seven.issued()
    actions.cancel(invoice, reason="Twice", by=seven.organiser)

    text = words(sign_in(seven.heads[1]).get(page("pay", invoice.recharges.get(debtor_school=seven.schools[1]))))

    assert "was cancelled, so there is nothing to pay." in text
    assert "Record the payment" not in text
    assert "To be paid by" not in words(sign_in(seven.organiser).get(invoice.recharges.first().get_absolute_url()))


def test_a_payment_from_before_a_cancellation_is_not_offered_to_be_undone_but_its_refund_is(seven, sign_in):
    invoice, client = seven.issued(parts={seven.schools[1]: 1}), sign_in(seven.heads[0])
    payment = seven.pay(invoice.recharges.get())
    credit = actions.cancel(invoice, reason="Twice", by=seven.organiser)
    refund = record(credit.recharges.get(), reference="J2", by=seven.organiser)

    assert page("undo_payment", payment) not in text(client.get(payment.get_absolute_url()))
    assert "must be refunded" in words(client.get(page("undo_payment", payment)))
    assert page("undo_payment", refund) in text(client.get(refund.get_absolute_url()))


def test_a_school_that_has_left_the_group_still_sees_and_pays_what_it_shares(seven, sign_in):
    invoice, client = seven.issued(), sign_in(seven.heads[3])
    seven.schools[3].memberships.update(ends_on="2026-01-01")
    recharge = invoice.recharges.get(debtor_school=seven.schools[3])

    paid = client.post(page("pay", recharge), TYPED | {"pence": "100", "reference": "J1"}, follow=True)

    assert paid.redirect_chain == [(recharge.get_absolute_url(), 302)]
    shown = words(client.get(invoice.get_absolute_url()))
    assert "School 104" in shown
    assert "School 105" not in shown
    assert client.get(page("accounts", seven.cluster)).status_code == 404
    assert client.get(page("issue", invoice)).status_code == 403


@pytest.mark.parametrize("recharges", [1, 5])
def test_queries_of_a_payment(seven, sign_in, recharges):
    invoice = seven.issued(parts=dict.fromkeys(seven.schools[1 : recharges + 1], 1))
    payments = {each: record(each, reference="JNL 1", by=seven.organiser) for each in invoice.recharges.all()}
    recharge, client = invoice.recharges.get(debtor_school=seven.schools[1]), sign_in(seven.heads[1])

    pages = [recharge.get_absolute_url(), page("pay", recharge), page("undo_payment", payments[recharge])]
    assert [queries(client, url) for url in pages] == [7, 3, 6]
    assert queries(sign_in(seven.heads[0]), reverse("ledger:to_confirm")) == 4


def test_five_payments_to_a_fund_take_as_few_queries_as_one(seven, steward, sign_in):
    fee, taken = seven.issued(into_fund=seven.fund(), net_pence=70_000, vat_pence=0), []

    for some in (seven.schools[1:2], seven.schools[2:6]):
        for school in some:
            record(fee.recharges.get(debtor_school=school), reference="J1", by=seven.heads[seven.schools.index(school)])
        taken.append(queries(sign_in(steward), reverse("ledger:to_confirm")))

    assert taken[0] == taken[1]


@pytest.mark.parametrize(("years", "sentence"), [(-1, "long before the invoice date"), (1, "can’t be in the future")])
def test_a_mistyped_year_is_refused_beside_the_date(seven, sign_in, years, sentence):
    recharge = seven.issued().recharges.get(debtor_school=seven.schools[1])
    typed = TYPED | {"reference": "J1", "paid_on_day": 1, "paid_on_year": TYPED["paid_on_year"] + years}

    refused = sign_in(seven.heads[1]).post(page("pay", recharge), typed)

    assert sentence in refused.context["form"].errors["paid_on"][0]
    assert not recharge.payments.exists()


def test_the_same_payment_typed_again_is_said_to_be_left_out(seven, sign_in):
    recharge, payer = seven.issued().recharges.get(debtor_school=seven.schools[1]), sign_in(seven.heads[1])
    typed = TYPED | {"pence": "50", "reference": "J1"}
    payer.post(page("pay", recharge), typed)

    assert "You’d already recorded £50.00" in words(payer.post(page("pay", recharge), typed, follow=True))
    assert recharge.payments.count() == 1


def test_whoever_goes_back_to_correct_a_payment_is_stopped_once(seven, sign_in):
    recharge = seven.issued().recharges.get(debtor_school=seven.schools[1])
    client, url = sign_in(seven.heads[1]), reverse("ledger:pay", args=[recharge.pk])
    opened = client.get(url)
    press(client, opened, pence="50", reference="J5")

    stopped = [press(client, opened, pence="50", reference="J55") for _ in range(2)][-1]

    assert "You’ve already saved a payment with this form" in text(stopped)
    assert recharge.payments.count() == 1
    press(client, stopped)
    assert [each.reference for each in recharge.payments.order_by("pk")] == ["J5", "J55"]


@pytest.mark.parametrize("case", ["left", "both"])
def test_a_manager_who_is_asked_to_confirm_finds_the_payment(seven, steward, sign_in, news_to, case):
    recharge = seven.issued().recharges.get(debtor_school=seven.schools[1])
    seven.heads[0].posts.update(ends_on="2026-01-01")
    seven.heads[1].posts.update(ends_on="2026-01-01")
    if case == "both":
        factories.post(seven.organiser, seven.schools[1], Job.SBM)
    by = type(steward).objects.get(pk=seven.organiser.pk)
    payment = record(recharge, reference="J1", by=by)
    assert "Please confirm" in news_to(steward)[-1]
    assert why_not_confirmed_by(steward, payment) == ""
    assert list(sign_in(steward).get("/costs/payments/").context["payments"]) == [payment]


def test_a_payment_that_was_unticked_stays_unticked(seven, sign_in):
    recharges = seven.issued().recharges
    found, missing = (
        record(recharges.get(debtor_school=seven.schools[each]), reference="J1", by=seven.heads[each])
        for each in (1, 2)
    )
    payee = sign_in(seven.heads[0])

    shown = payee.post(reverse("ledger:to_confirm"), {"payment": found.pk}, follow=True)

    assert f'id="p{missing.pk}">' in text(shown)
    assert page("undo_payment", missing) in text(shown)
    assert "Why" in words(payee.get(page("undo_payment", missing)))


@pytest.mark.parametrize("name", ["detail", "recharge"])
def test_the_button_on_an_invoice_or_a_recharge_offers_only_its_own_payments(seven, sign_in, name):
    client, invoices = sign_in(seven.heads[0]), [seven.issued(), seven.issued()]
    for invoice, reference in zip(invoices, ["JNL 1", "JNL 2"], strict=True):
        record(invoice.recharges.get(debtor_school=seven.schools[1]), reference=reference, by=seven.heads[1])
    start = page(name, invoices[0] if name == "detail" else invoices[0].recharges.get(debtor_school=seven.schools[1]))
    (address,) = re.findall(r'href="([^"]+)">Confirm 1 payment', text(client.get(start)))

    shown = client.get(address)

    assert re.findall(r"JNL \d", words(shown)) == ["JNL 1"]
    assert "Confirm 1 payment" not in words(sign_in(seven.heads[1]).get(start))
    assert queries(client, start) <= 12
    assert "These aren’t confirmed." in words(press(client, shown))
    assert "These aren’t confirmed." in words(client.get(address))  # after Back, the other one isn't ticked


def test_an_invoice_leads_a_school_to_what_it_has_still_to_pay(seven, sign_in):
    invoice, payer = seven.issued(), sign_in(seven.heads[1])
    recharge = invoice.recharges.get(debtor_school=seven.schools[1])
    record(recharge, pence=100_00, reference="JNL 1", by=seven.heads[1])

    shown = text(payer.get(page("detail", invoice)))

    assert re.findall(r'href="([^"]+)">See how to pay (£[\d.]+)', shown) == [(page("recharge", recharge), "£78.58")]
    assert "See how to pay" not in words(sign_in(seven.heads[0]).get(page("detail", invoice)))
    record(recharge, pence=78_58, reference="JNL 2", by=seven.heads[1])
    assert "See how to pay" not in words(payer.get(page("detail", invoice)))


def test_a_closed_school_is_not_said_to_confirm_a_payment(seven, sign_in, steward, time_machine):
    recharge = seven.issued().recharges.get(debtor_school=seven.schools[1])
    converts(seven.schools[0], by=seven.organiser)
    time_machine.move_to(LATER)
    client = sign_in(seven.heads[1])

    opened = client.get(page("pay", recharge))
    press(client, opened, reference="JNL 12")

    assert "JNL 12" in words(sign_in(steward).get(reverse("ledger:to_confirm")))
    assert "Someone else must confirm it" in words(opened)


def test_a_recharge_says_when_to_pay_only_until_it_is_paid(seven, sign_in):
    recharge, client = seven.issued().recharges.first(), sign_in(seven.organiser)
    assert "To be paid by" in words(client.get(recharge.get_absolute_url()))

    seven.pay(recharge)

    assert "To be paid by" not in words(client.get(recharge.get_absolute_url()))


def test_a_closed_school_is_not_said_to_hear_that_its_payment_is_undone(seven, sign_in, steward, time_machine):
    payment = seven.pay(seven.issued().recharges.get(debtor_school=seven.schools[1]))
    converts(seven.schools[1], by=seven.organiser)
    time_machine.move_to(LATER)
    client = sign_in(steward)

    opened = client.get(page("undo_payment", payment))

    assert "School 102 has closed, so nobody there gets an email" in words(opened)
    assert "both" not in words(opened).lower() + words(press(client, opened, reason="Returned"))


def test_a_payment_that_waits_to_be_confirmed_is_not_left_to_pay(seven, sign_in):
    recharge = seven.issued().recharges.get(debtor_school=seven.schools[1])
    record(recharge, pence=10_000, reference="J1", by=seven.heads[1])

    shown = words(sign_in(seven.heads[1]).get(recharge.get_absolute_url()))

    assert "Paid, to be confirmed £100.00 Left to pay £78.58" in shown


@pytest.mark.parametrize(("ticked", "said"), [(1, ""), (2, "Confirmed: £20.00. ")])
def test_whoever_confirms_a_payment_that_was_undone_meanwhile_is_told(seven, sign_in, ticked, said):
    recharge = seven.issued().recharges.get(debtor_school=seven.schools[1])
    payments = [record(recharge, pence=pence, reference=f"J{pence}", by=seven.heads[1]) for pence in (1000, 2000)]
    undo(payments[0], reason="Returned", by=seven.heads[1])
    sent = {"payment": [each.pk for each in payments[:ticked]]}

    answer = sign_in(seven.heads[0]).post(reverse("ledger:to_confirm"), sent, follow=True)

    assert f"{said}Someone has confirmed or undone 1 payment that you ticked." in words(answer)


def test_whoever_undoes_a_payment_reads_that_the_refund_of_a_correction_stays(seven, sign_in):
    invoice = seven.issued(vat_pence=0)
    payment = seven.pay(invoice.recharges.get(debtor_school=seven.schools[1]))
    client = sign_in(seven.heads[1])
    assert "refund" not in words(client.get(page("undo_payment", payment)))
    less = correct(invoice, parts=seven.parts, totals=(118_000, 0), reason="Discount", by=seven.organiser)
    refund = seven.issued(less).recharges.get(debtor_school=seven.schools[1])

    shown = words(client.get(page("undo_payment", payment)))

    assert f"School 101 still has to refund £10.00 for a correction (recharge {refund.reference})" in shown
    assert shown.count("still has to refund") == 1
    record(refund, reference="J2", by=seven.heads[0])
    assert "refund" not in words(client.get(page("undo_payment", payment)))


def test_part_that_a_colleague_has_recorded_meanwhile_is_not_recorded_again_unread(seven, sign_in):
    recharge, client = seven.issued().recharges.get(debtor_school=seven.schools[1]), sign_in(seven.heads[1])
    opened = client.get(page("pay", recharge))
    record(recharge, reference="JNL 12", pence=5000, by=seven.organiser)

    stopped = press(client, opened, pence="50", reference="JNL 12")

    assert "left to pay has changed to £128.58" in words(stopped)
    assert recharge.payments.count() == 1
