"""Two people at the same invoice at the same moment: real threads on the real database."""

import pytest
from django.core.exceptions import ValidationError
from django.db import IntegrityError, connection, transaction
from django.utils import timezone

from ledger import actions
from ledger.corrections.actions import correct
from ledger.models import Fund, Payment, Recharge, Share, SharedInvoice
from ledger.payments import actions as payments
from ledger.shares.actions import query
from tests.ledger.conftest import assemble
from tests.ledger.pages import let_the_day_pass
from tests.together import at_once

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.fixture
def seven(transactional_db):
    """The seven schools, committed, so that threads see them."""
    return assemble()


def constraints(outcomes):
    return [outcome.messages[0] for outcome in outcomes if isinstance(outcome, ValidationError)]


def test_drafts_of_one_group_get_numbers_without_gap_or_double(seven):
    at_once(*[seven.drafted] * 6)

    assert list(SharedInvoice.objects.order_by("number").values_list("number", flat=True)) == [1, 2, 3, 4, 5, 6]


def test_a_cost_saved_twice_at_one_moment_is_drafted_once(seven):
    def save():
        return actions.draft(seven.invoice(number=1), parts=seven.parts, payers=seven.payers, by=seven.organiser)

    outcomes = at_once(*[save] * 4)

    assert len(constraints(outcomes)) == 3
    assert all("just been added to this group, and it may be the same one" in text for text in constraints(outcomes))
    assert SharedInvoice.objects.count() == 1


def test_two_people_issue_the_recharges_and_one_of_them_counts(seven):
    invoice = seven.agreed()

    outcomes = at_once(*[lambda: actions.issue(invoice, by=seven.organiser)] * 4)

    assert len(constraints(outcomes)) == 3
    assert all(text.startswith("The recharges are issued") for text in constraints(outcomes))
    assert Recharge.objects.count() == 6


def test_costs_that_a_school_lets_pass_count_towards_one_limit_though_issued_at_once(seven):
    seven.cluster.memberships.update(accepted_at=timezone.now())
    part = {"parts": {seven.schools[1]: 1}, "net_pence": 30_000, "vat_pence": 0}
    invoices = [seven.asked(**part) for _ in range(4)]
    let_the_day_pass()

    outcomes = at_once(*[lambda invoice=invoice: actions.issue(invoice, by=seven.organiser) for invoice in invoices])

    assert len(constraints(outcomes)) == 3


def test_a_school_asks_a_question_while_someone_issues_the_recharges(seven):
    invoice = seven.agreed()
    share = invoice.shares.get(school=seven.schools[3])

    outcomes = at_once(
        lambda: actions.issue(invoice, by=seven.organiser),
        lambda: query(share, reason="We booked one place", by=seven.heads[3]),
    )

    assert len(constraints(outcomes)) == 1
    share = Share.objects.with_answers().get(pk=share.pk)
    assert SharedInvoice.objects.get().is_issued is share.answer.is_agreed


def test_a_draft_is_changed_while_someone_issues_the_recharges(seven):
    invoice = seven.agreed()
    other = SharedInvoice.objects.get()
    other.net_pence, two = 10_000, dict.fromkeys(seven.schools[:2], 1)
    payers = {seven.schools[0]: (10_000, 25_000)}

    outcomes = at_once(
        lambda: actions.issue(invoice, by=seven.organiser),
        lambda: actions.redraft(other, parts=two, payers=payers, by=seven.organiser),
    )

    invoice = SharedInvoice.objects.get()
    assert invoice.is_issued
    assert (len(constraints(outcomes)), invoice.shares.count()) in [(1, 7), (0, 2)]


def test_an_invoice_is_cancelled_once_however_many_press(seven):
    invoice = seven.issued()

    outcomes = at_once(*[lambda: actions.cancel(invoice, reason="Wrong supplier", by=seven.organiser)] * 4)

    assert len(constraints(outcomes)) == 3
    assert SharedInvoice.objects.count() == 2


def test_cancelling_and_correcting_meet_and_one_of_them_counts(seven):
    invoice = seven.issued()
    six = dict.fromkeys(seven.schools[:6], 2)

    outcomes = at_once(
        lambda: actions.cancel(invoice, reason="Wrong supplier", by=seven.organiser),
        lambda: correct(invoice, parts=six, reason="One withdrew", by=seven.organiser),
    )

    assert len(constraints(outcomes)) == 1
    assert SharedInvoice.objects.count() == 2


def test_a_payment_is_recorded_once_however_many_press(seven):
    recharge = seven.issued().recharges.first()

    same = at_once(*[lambda: payments.record(recharge, reference="J1", by=seven.heads[1])] * 3)
    others = at_once(*[lambda each=each: payments.record(recharge, reference="J1", by=each) for each in seven.heads])

    assert constraints(same) == []
    assert len(constraints(others)) == 6
    assert Payment.objects.count() == 1


def test_a_payment_is_confirmed_while_it_is_undone(seven):
    payment = payments.record(seven.issued().recharges.first(), reference="J1", by=seven.heads[1])

    at_once(
        lambda: payments.confirm(payment, by=seven.heads[0]),
        lambda: payments.undo(payment, reason="Not paid", by=seven.heads[1]),
    )

    assert Payment.objects.get().undone_at
    assert Recharge.objects.unpaid().count() == 6


def test_a_payment_is_recorded_while_its_invoice_is_cancelled_and_one_of_them_counts(seven):
    invoice = seven.issued()
    recharge = invoice.recharges.first()

    outcomes = at_once(
        lambda: payments.record(recharge, reference="J1", by=seven.heads[1]),
        lambda: actions.cancel(invoice, reason="Wrong supplier", by=seven.organiser),
    )

    assert len(constraints(outcomes)) == 1
    assert Payment.objects.exists() is not SharedInvoice.objects.issued().filter(cancels=invoice).exists()


def test_the_last_pounds_of_a_fund_are_taken_once(seven):
    fund = seven.fund()
    seven.issued(into_fund=fund, net_pence=10_000, vat_pence=0)
    fields = {"into_fund": fund, "net_pence": -10_000, "vat_pence": 0, "split": "exact"}
    takers = [seven.agreed(parts={school: -10_000}, **fields) for school in seven.schools[:3]]

    outcomes = at_once(*[lambda each=each: actions.issue(each, by=seven.organiser) for each in takers])

    assert len(constraints(outcomes)) == 2
    assert Fund.objects.with_balance().get().balance_pence == 0


def test_a_line_written_by_hand_waits_for_the_issuing_and_is_refused(seven):
    """Without the lock in the trigger it would slip in between: the writer still sees a draft."""
    invoice = seven.agreed()
    share = invoice.shares.all()[0]

    def write():
        sql = "UPDATE ledger_share SET weight = weight + 1 WHERE id = %s"
        try:
            with transaction.atomic(), connection.cursor() as cursor:
                cursor.execute(sql, [share.pk])
        except IntegrityError as refusal:
            return refusal.__cause__.diag.constraint_name
        return "written"

    _, said = at_once(lambda: actions.issue(invoice, by=seven.organiser), write)

    weight = Share.objects.get(pk=share.pk).weight
    assert (said, weight) in [("lines_stay_once_issued", 2), ("written", 3)]
    assert SharedInvoice.objects.get().is_issued
