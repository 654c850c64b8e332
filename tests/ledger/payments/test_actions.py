"""Payments: one person records them, someone of the other side confirms them, and they can be undone."""

import pytest
from django.core.exceptions import ValidationError

from clusters.models import HistoryLine
from clusters.permissions.table import Job
from ledger import actions
from ledger.funds.actions import enter
from ledger.models import Payment, Recharge
from ledger.payments.actions import asked_to_confirm, confirm, confirm_several, record, record_several, undo
from outbox.actions import choose_summary
from outbox.models import News, label_of
from tests import factories
from tests.ledger.pages import page
from tests.pages import words


@pytest.fixture
def recharge(seven):
    """What the second school owes the first for the course."""
    return seven.issued().recharges.for_listing()[0]


@pytest.fixture
def colleague(seven):
    """Makes another business manager of one of the seven schools."""

    def employed(school):
        person = factories.person()
        factories.post(person, school, Job.SBM)
        return person

    return employed


def test_a_payment_counts_once_someone_else_confirms_it(seven, recharge, news_to):
    payment = record(recharge, reference=" J1042 ", by=seven.heads[1])
    assert (payment.reference, payment.recorded_by) == ("J1042", seven.heads[1])
    assert Recharge.objects.unpaid().count() == 6
    assert news_to(seven.heads[0])[-1].endswith("Please confirm £178.58 from School 102 to School 101, reference J1042")
    assert "Please confirm" not in " ".join(news_to(seven.heads[1]))

    confirm(payment, by=seven.heads[0])

    assert "Please confirm" not in " ".join(news_to(seven.heads[0]))
    assert Recharge.objects.unpaid().count() == 5
    assert Recharge.objects.for_listing().get(pk=recharge.pk).is_paid
    history = HistoryLine.objects.about(label_of(recharge.invoice)).order_by("-pk")
    assert [line.text for line in history[:2]] == [
        "confirmed the payment of £178.58 from School 102 to School 101: J1042",
        "recorded the payment of £178.58 from School 102 to School 101: J1042",
    ]


def test_pressing_twice_does_it_once(seven, recharge):
    first, second = (record(recharge, reference="J1", by=seven.heads[1]) for _ in range(2))
    assert first == second

    for _ in range(2):
        confirm(first, by=seven.heads[0])
    for _ in range(2):
        undo(first, reason="Returned", by=seven.heads[1])

    assert Payment.objects.get().undo_reason == "Returned"
    assert HistoryLine.objects.filter(text__contains="the payment of").count() == 3


def test_whoever_recorded_a_payment_does_not_confirm_it(seven, recharge, steward):
    for person in (seven.heads[1], seven.heads[0], steward):
        payment = record(recharge, reference="J1", by=person)
        with pytest.raises(ValidationError, match="someone else must confirm it"):
            confirm(payment, by=person)
        undo(payment, reason="Again", by=person)


def test_only_the_school_that_is_paid_says_so(seven, recharge, colleague, steward):
    payment = record(recharge, reference="J1", by=seven.heads[1])

    for person in (colleague(seven.schools[1]), seven.heads[2], steward):
        with pytest.raises(ValidationError, match="School 101’s leader or business manager must confirm"):
            confirm(payment, by=person)

    assert confirm(payment, by=seven.heads[0]).confirmed_at


def test_whoever_manages_the_groups_money_speaks_for_a_school_that_nobody_joined(seven, recharge, steward):
    payment = record(recharge, reference="J1", by=seven.heads[1])
    seven.schools[0].posts.update(accepted_at=None)

    assert asked_to_confirm(steward) == [payment]
    assert confirm(payment, by=steward).confirmed_at


def test_a_steward_who_works_at_the_school_that_pays_speaks_for_that_school(seven, recharge, steward):
    factories.post(steward, seven.schools[1], Job.DEPUTY)
    payment = record(recharge, reference="J1", by=steward)

    with pytest.raises(ValidationError, match="School 101’s leader or business manager"):
        confirm(payment, by=seven.heads[1])

    assert confirm(payment, by=seven.heads[0]).confirmed_at


def test_the_payer_a_colleague_or_a_steward_confirms_what_the_other_side_recorded(seven, recharge, colleague, steward):
    for person in (colleague(seven.schools[0]), steward, seven.heads[1]):
        payment = record(recharge, reference="J1", by=seven.heads[0])
        assert confirm(payment, by=person).confirmed_at
        undo(payment, reason="Again", by=seven.heads[1])


def test_what_goes_into_a_fund_is_confirmed_by_those_who_manage_the_groups_money(seven, steward):
    fee = seven.issued(into_fund=seven.fund(), net_pence=70_000, vat_pence=0)
    payment = record(fee.recharges.get(debtor_school=seven.schools[0]), reference="J1", by=seven.heads[0])

    with pytest.raises(ValidationError, match="Someone who manages the group’s money"):
        confirm(payment, by=seven.organiser)  # the first school's own business manager

    assert confirm(payment, by=steward).confirmed_at


def test_a_payment_needs_a_reference_and_undoing_it_a_reason(seven, recharge):
    with pytest.raises(ValidationError, match="Enter the journal or invoice reference"):
        record(recharge, reference="  ", by=seven.heads[1])
    payment = record(recharge, reference="J1042", by=seven.heads[1])
    with pytest.raises(ValidationError, match="Someone has recorded that School 102 paid"):
        record(recharge, reference="J1043", by=seven.organiser)
    with pytest.raises(ValidationError, match="Enter why the payment is undone"):
        undo(payment, reason=" ", by=seven.heads[1])


def test_only_the_school_that_paid_undoes_a_confirmed_payment_and_both_sides_are_told(
    seven, recharge, steward, emails_to, sign_in
):
    payment = seven.pay(recharge)
    for person in (seven.heads[0], seven.organiser, steward):
        with pytest.raises(ValidationError, match="Ask the business manager of School 102 to undo it"):
            undo(payment, reason="It never came", by=person)

    undo(payment, reason="The journal was returned", by=seven.heads[1])

    assert Recharge.objects.unpaid().count() == 6
    for person in seven.heads[:2]:
        email = emails_to(person)[-1]
        assert email.subject == "Payment undone: £178.58 for IOSH Managing Safely"
        assert "The journal was returned" in email.text
    with pytest.raises(ValidationError, match="This payment was undone on"):
        confirm(payment, by=seven.heads[0])
    assert "This payment was undone: The journal" in words(sign_in(seven.heads[1]).get(page("undo_payment", payment)))
    assert seven.pay(recharge, reference="J2").confirmed_at


def test_a_school_that_a_fund_paid_does_not_ask_for_the_money_again(seven, steward):
    fund = seven.fund()
    enter(fund, pence=100_000, text="Opening balance", by=steward)
    helped = seven.issued(from_fund=fund, subsidy_net_pence=70_000)
    payment = record(helped.recharges.get(debtor_fund=fund), reference="J1", by=steward)
    undo(payment, reason="It hasn’t come", by=seven.heads[0])  # until it's confirmed, they can
    payment = confirm(record(payment.recharge, reference="J2", by=steward), by=seven.heads[0])

    for person in (seven.heads[0], seven.organiser, seven.heads[1]):  # the first two work at the school that was paid
        with pytest.raises(ValidationError, match="Someone who manages the group’s money"):
            undo(payment, reason="It never came", by=person)

    assert undo(payment, reason="The bank returned it", by=steward).undone_at


def test_a_payment_of_what_was_cancelled_is_paid_back_not_undone(seven, recharge):
    payment = seven.pay(recharge)
    actions.cancel(recharge.invoice, reason="Wrong supplier", by=seven.organiser)

    with pytest.raises(ValidationError, match="must be refunded"):
        undo(payment, reason="Returned", by=seven.heads[1])
    with pytest.raises(ValidationError, match="was cancelled, so there is nothing to pay"):
        record(recharge.invoice.recharges.exclude(pk=recharge.pk)[0], reference="J1", by=seven.heads[2])


def test_the_school_that_is_paid_is_asked_to_confirm_and_for_a_fund_those_who_manage_it(
    seven, recharge, steward, news_to
):
    record(recharge, reference="J1", by=steward)
    assert "Please confirm" in news_to(seven.heads[0])[-1]

    News.objects.all().delete()
    fee = seven.issued(into_fund=seven.fund(), net_pence=70_000, vat_pence=0)
    record(fee.recharges.get(debtor_school=seven.schools[1]), reference="J1", by=seven.heads[1])

    asked = News.objects.filter(line__startswith="Please confirm")
    assert {news.reader for news in asked} == {steward, seven.organiser}


def test_who_wants_no_summary_is_still_asked_to_confirm(seven, recharge, news_to):
    choose_summary(seven.heads[0].pk, is_wanted=False)

    record(recharge, reference="J1", by=seven.heads[1])

    (line,) = news_to(seven.heads[0])
    assert "Please confirm £178.58 from School 102" in line


def test_a_journal_of_nothing_is_no_payment(seven):
    """Of one penny net and five of VAT, one school owes the penny and four others only VAT, which stays where it is."""
    invoice = seven.issued(net_pence=1, vat_pence=5)
    (due,) = invoice.recharges.unpaid()
    nothing = invoice.recharges.for_listing().filter(net_pence=0)[0]

    with pytest.raises(ValidationError, match="has paid"):
        record(nothing, reference="J1042", by=seven.organiser)
    assert (invoice.recharges.count(), due.payable_pence, nothing.left_pence) == (5, 1, 0)

    seven.pay(due)
    mirror = actions.cancel(invoice, reason="Wrong supplier", by=seven.organiser)
    assert [recharge.payable_pence for recharge in mirror.recharges.unpaid()] == [-1]


def test_a_recharge_is_paid_in_parts_and_never_more_than_once(seven, recharge):
    record(recharge, pence=100_00, reference="J1", by=seven.heads[1])
    with pytest.raises(ValidationError, match="School 102 has £78"):
        record(recharge, pence=100_00, reference="J2", by=seven.heads[1])

    for payment in [
        record(recharge, pence=78_58, reference="J2", by=seven.heads[1]),
        Payment.objects.get(reference="J1"),
    ]:
        assert Recharge.objects.get(pk=recharge.pk).left_pence > 0
        confirm(payment, by=seven.heads[0])

    assert Recharge.objects.get(pk=recharge.pk).status == "Paid"


def test_several_payments_are_recorded_and_confirmed_at_once(seven, news_to):
    recharges = list(seven.issued().recharges.for_listing())
    already = [len(news_to(head)) for head in seven.heads[:2]]

    payments = record_several([(recharge, None) for recharge in recharges], reference="Bank 17", by=seven.organiser)

    assert [payment.amount_pence for payment in payments] == [recharge.left_pence for recharge in recharges]
    assert [len(news_to(head)) for head in seven.heads[:2]] == [already[0] + 6, already[1]]
    with pytest.raises(ValidationError, match="someone else must confirm"):
        confirm_several(payments, by=seven.organiser)
    assert len(confirm_several(payments, by=seven.heads[0])) == 6
    assert not Recharge.objects.unpaid().exists()


def test_a_manager_who_may_not_confirm_a_fee_is_not_asked_to(seven, told):
    fee = seven.issued(into_fund=seven.fund(), vat_pence=0).recharges.get(debtor_school=seven.schools[0])
    told()

    record(fee, reference="J1", by=seven.heads[0])

    (line,) = told()[seven.organiser.email]
    assert line.endswith("the group needs someone else who manages its money and doesn’t work at School 101")


def test_the_only_manager_reads_that_their_own_fee_cannot_be_confirmed_until_it_is_undone(seven):
    fee = seven.issued(into_fund=seven.fund(), vat_pence=0).recharges.get(debtor_school=seven.schools[0])
    lines = News.objects.filter(line__contains="can’t be confirmed")

    payment = record(fee, reference="J1", by=seven.organiser)
    assert lines.get().reader == seven.organiser

    undo(payment, reason="Wrong school", by=seven.organiser)
    assert not lines.all()


def test_confirming_a_payment_leaves_another_school_asked_about_one_just_like_it(seven, news_to):
    payers = dict.fromkeys(seven.schools[:2], (70_000, 0))
    recharges = seven.issued(net_pence=140_000, vat_pence=0, payers=payers).recharges.for_listing()
    both = next(
        two for school in seven.schools if len(two := [each for each in recharges if each.payer == school]) == 2
    )
    heads = dict(zip(seven.schools, seven.heads, strict=True))
    first, second = record_several([(each, None) for each in both], reference="J1", by=heads[both[0].payer])
    assert first.amount == second.amount

    confirm(first, by=heads[first.payee])

    assert "Please confirm" in str(news_to(heads[second.payee]))
