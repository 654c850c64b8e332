"""What people have to do about shared invoices."""

from datetime import date

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext

from accounts.models import User
from common.money import pounds
from ledger import actions, home
from ledger.corrections.actions import correct
from ledger.payments import actions as payments
from ledger.shares.actions import agree, query
from tests import factories
from tests.ledger.pages import share_of


def waiting(user):
    """What `user` has to do, read afresh, each with its place."""
    return sorted((thing.text, thing.detail) for thing in home.waiting_for(User.objects.get(pk=user.pk)))


@pytest.mark.parametrize(("name", "whose"), [("The Heights", "The Heights’"), ("St Mary’s", "St Mary’s")])
def test_a_school_has_to_agree_its_share_by_a_day(seven, name, whose):
    invoice = actions.ask(seven.drafted(), by=seven.organiser, answer_by=date(2099, 7, 1))
    seven.schools[1].local_name = name
    seven.schools[1].save()

    (thing,) = home.waiting_for(seven.heads[1])

    share = share_of(invoice, seven.schools[1])
    assert thing.text == f"Agree to spend {pounds(share.net_pence)}?"
    assert thing.detail == f"{whose} share of IOSH Managing Safely"
    assert (thing.due, thing.url) == (date(2099, 7, 1), invoice.get_absolute_url())
    agree(share, by=seven.heads[1])
    assert waiting(seven.heads[1]) == []


@pytest.mark.parametrize(
    ("total", "own_part", "asked", "question"),
    [
        (12_000, 1, 1, "Agree to spend £10.00 more?"),
        (8_000, 1, 2, "Agree to pay or credit £10.00?"),  # the school that paid the supplier passes a credit on
        (8_000, 0, 2, "Agree to pay or credit £20.00?"),
    ],
)
def test_a_correction_is_not_taken_for_a_whole_share(seven, total, own_part, asked, question):
    parts = {seven.schools[2]: own_part, seven.schools[1]: 1}
    invoice = seven.issued(net_pence=10_000, vat_pence=0, parts=parts, payers={seven.schools[2]: (10_000, 0)})
    correction = correct(invoice, totals=(total, 0), parts=parts, reason="Misprint", by=seven.organiser)
    actions.ask(correction, by=seven.organiser, answer_by=date(2099, 7, 1))

    detail = dict(waiting(seven.heads[asked]))[question]
    assert detail == (f"School 102’s share of {correction}" if asked == 1 else f"From School 103, for {correction}")


def test_a_correction_that_costs_a_school_nothing_names_no_sum(seven):
    seven.asked_about_vat()

    assert "Agree a correction?" in dict(waiting(seven.heads[1]))


def test_those_who_issue_the_recharges_answer_questions_first(seven):
    share = seven.asked(parts={seven.schools[1]: 1}).shares.get()
    query(share, reason="Why?", by=seven.heads[1])
    assert waiting(seven.organiser) == [("School 102 has a question", "IOSH Managing Safely")]

    agree(share, by=seven.heads[1])

    assert waiting(seven.organiser) == [("IOSH Managing Safely: issue the recharges", "East cluster")]
    assert home.waiting_for(seven.organiser)[0].button == "Issue"


def test_nobody_is_asked_to_answer_their_own_question(seven):
    share = seven.asked(parts={seven.schools[1]: 1}).shares.get()
    factories.post(seven.organiser, seven.schools[1])

    query(share, reason="Why?", by=seven.organiser)

    assert waiting(seven.organiser) == []


def test_a_school_pays_and_the_other_side_confirms(seven):
    recharge = seven.issued(parts=dict.fromkeys(seven.schools[:2], 1)).recharges.get()
    paid = pounds(recharge.payable_pence)
    assert waiting(seven.heads[1]) == [(f"Pay {paid} to School 101", "School 102 owes it for IOSH Managing Safely")]
    assert waiting(seven.organiser) == []

    payment = payments.record(recharge, reference="JNL 1", by=seven.heads[1])

    assert waiting(seven.heads[1]) == []
    assert waiting(seven.heads[0]) == [(f"Has School 102 paid School 101 {paid}?", "IOSH Managing Safely")]
    payments.confirm(payment, by=seven.heads[0])
    assert waiting(seven.heads[0]) == []
    actions.cancel(recharge.invoice, reason="Wrong supplier", by=seven.organiser)
    assert waiting(seven.heads[0]) == [(f"Pay {paid} to School 102", "School 101 owes it for IOSH Managing Safely")]
    assert waiting(seven.heads[1]) == []


def test_a_payment_into_a_fund_is_confirmed_by_those_who_manage_it_but_not_by_the_payers_own(seven):
    fee = seven.issued(parts=dict.fromkeys(seven.schools[:2], 1), into_fund=seven.fund(), vat_pence=0)
    first, second = fee.recharges.order_by("debtor_school__urn")
    payments.record(first, reference="JNL 1", by=seven.heads[0])
    assert waiting(seven.organiser) == []

    payments.record(second, reference="JNL 2", by=seven.heads[1])

    text = f"Has School 102 paid {fee.into_fund} {pounds(second.payable_pence)}?"
    assert waiting(seven.organiser) == [(text, "IOSH Managing Safely")]


def test_outsiders_have_nothing_to_do(seven, cast):
    query(share_of(seven.asked(), seven.schools[1]), reason="Why?", by=seven.heads[1])
    seven.issued()

    assert waiting(cast.outsider) == waiting(factories.person()) == []


@pytest.mark.parametrize("costs", [1, 5])
def test_queries_of_what_there_is_to_do(seven, costs):
    for _ in range(costs):
        seven.asked()
        seven.issued()

    with CaptureQueriesContext(connection) as captured:
        waiting(seven.organiser)

    assert len(captured) == 8
