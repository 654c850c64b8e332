"""Corrections, credits and small amounts one after the other, and schools that close with money open."""

from datetime import timedelta

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse
from django.utils import timezone

from clusters.models import School
from common.money import pounds
from ledger import actions
from ledger.corrections.actions import correct
from ledger.funds.actions import enter
from ledger.models import FinanceSettings, Payment, Recharge, SharedInvoice, with_status
from ledger.payments.actions import confirm_several, record, undo
from ledger.shares.actions import agree
from tests import factories
from tests.closing import converts
from tests.ledger.pages import of, row_of
from tests.ledger.recharges.test_recharges import let_it_be_late, on_paper
from tests.ledger.recharges.test_sheets_and_reminders import small_amounts_wait
from tests.ledger.test_histories import Run
from tests.pages import confirm, queries, submit, text, words


def for_one_school(seven, pence, **more):
    return seven.issued(net_pence=pence, vat_pence=0, parts={seven.schools[1]: 1}, **more)


def corrected(seven, invoice, pence):
    return seven.issued(
        correct(invoice, totals=(pence, 0), parts={seven.schools[1]: 1}, reason="Misprint", by=seven.organiser)
    )


def close(school):
    today = timezone.localdate()
    School.objects.filter(pk=school.pk).update(status=School.Status.CLOSED, closes_on=today - timedelta(days=130))
    school.memberships.update(ends_on=today - timedelta(days=129))
    school.posts.update(ends_on=today - timedelta(days=9))


def test_cancelling_ends_what_a_fund_has_not_paid_yet(seven, sign_in):
    fund = seven.fund()
    enter(fund, pence=100_000, text="Opening", by=seven.organiser)
    invoice = seven.issued(from_fund=fund, subsidy_net_pence=50_000)
    done = submit(sign_in(seven.organiser), "ledger:cancel", invoice.pk, reason="Wrong")
    assert "been cancelled" in words(done)
    assert not Recharge.objects.unpaid().exists()


def test_whoever_corrects_reads_that_they_agree_their_own_higher_share(seven, sign_in):
    invoice, client = seven.issued(payers={seven.schools[1]: (125_000, 25_000)}), sign_in(seven.organiser)
    assert "you agree" not in words(submit(client, "ledger:correct", invoice.pk, net="1249", reason="Discount"))

    checked = submit(client, "ledger:correct", invoice.pk, net="1320", reason="Lunch")
    confirm(client, checked)

    assert f"By saving, you agree that {seven.schools[0]} pays £10.00 more" in words(checked)
    assert words(checked).count("you agree") == 1
    assert invoice.corrections.get().shares.get(school=seven.schools[0]).answer.is_agreed


def test_vat_can_be_corrected_where_only_one_of_two_payers_paid_any(seven, sign_in):
    a, b = seven.schools[:2]
    invoice = seven.issued(vat_pence=20_000, payers={a: (100_000, 20_000), b: (25_000, 0)})
    client = sign_in(seven.organiser)
    checked = submit(client, "ledger:correct", invoice.pk, vat="0", reason="Exempt")
    assert "Check each difference" in words(checked)
    assert "The correction is saved" in words(confirm(client, checked))


def test_a_school_that_paid_no_vat_gets_none_back_from_the_supplier(seven):
    a, b = seven.schools[:2]
    invoice = seven.issued(vat_pence=20_000, payers={a: (100_000, 20_000), b: (25_000, 0)})
    change = correct(invoice, totals=(125_000, 19_000), parts=seven.parts, reason="Less VAT", by=seven.organiser)
    assert {line.school.urn: line.vat_pence for line in change.paid_lines.by_member()} == {101: -1000}


def test_nobody_is_said_to_have_paid_a_negative_amount(seven, sign_in):
    a, b = seven.schools[:2]
    invoice = seven.issued(payers={a: (100_000, 20_000), b: (25_000, 5_000)})
    client = sign_in(seven.organiser)
    assert f"Paid by {a}: £1,000.00 plus £200.00 VAT" in words(client.get(invoice.get_absolute_url()))

    change = correct(invoice, totals=(100_000, 20_000), parts=seven.parts, reason="Discount", by=seven.organiser)
    assert f"Change in what each paid {a}:" in words(client.get(change.get_absolute_url()))

    actions.withdraw(change, by=seven.organiser)
    credit = actions.cancel(invoice, reason="Wrong", by=seven.organiser)
    assert f"Paid by {a} {b}" in words(client.get(credit.get_absolute_url()))


def test_a_corrected_invoice_is_not_paid_while_the_difference_is_owed(seven, sign_in):
    invoice = for_one_school(seven, 10_000)
    seven.pay(of(invoice, seven.schools[1]))
    corrected(seven, invoice, 25_000)
    shown = sign_in(seven.heads[1]).get(invoice.get_absolute_url())
    assert "Paid £250.00" not in row_of(shown, "School 102").replace("Why ", "")
    assert "All paid" not in words(shown)
    assert [each.status for each in with_status(SharedInvoice.objects.filter(pk=invoice.pk))] == ["Issued"]


def test_a_share_is_not_cancelled_once_its_correction_is(seven, sign_in):
    invoice = seven.issued(vat_pence=0)
    change = seven.issued(
        correct(invoice, parts=dict.fromkeys(seven.schools[:6], 2), reason="Left", by=seven.organiser)
    )
    actions.cancel(change, reason="It did come", by=Run(seven, None).everyones)
    assert Recharge.objects.left_for([seven.schools[6]]) == (0, 17_857)
    assert "Cancelled" not in row_of(sign_in(seven.heads[6]).get(invoice.get_absolute_url()), "School 107")


def test_a_wrong_payment_of_a_small_amount_on_a_cancelled_recharge_can_be_undone(seven, sign_in):
    small_amounts_wait(seven)
    for_one_school(seven, 300)
    large = for_one_school(seven, 10_000)
    actions.cancel(large, reason="Wrong", by=seven.organiser)
    recharge = of(large, seven.schools[1])
    assert recharge.left_pence == 300
    submit(sign_in(seven.heads[1]), "ledger:pay", recharge.pk, reference="J1")
    assert undo(Payment.objects.get(), reason="Nothing came", by=seven.heads[0]).undone_at


@pytest.mark.parametrize("paid_pence", [0, 1_000])
def test_a_journal_moves_what_is_left_where_one_credit_came_off_two_recharges(seven, paid_pence):
    invoice = for_one_school(seven, 10_000)
    if paid_pence:
        payment = record(of(invoice, seven.schools[1]), pence=paid_pence, reference="J1", by=seven.organiser)
        confirm_several([payment], by=seven.heads[0])
    corrected(seven, invoice, 15_000)
    corrected(seven, invoice, 4_000)
    (left,) = Recharge.objects.unpaid()

    assert left.left_pence == 4_000 - paid_pence
    assert f"To be moved {left.left}" in on_paper(left)


def test_no_correction_asks_a_closed_school_to_pay(seven, steward):
    invoice = seven.issued()
    close(seven.schools[6])
    parts = dict.fromkeys(fresh(seven.schools), 1)

    with pytest.raises(ValidationError, match="School 107 has closed"):
        correct(invoice, totals=(140_000, 28_000), parts=parts, reason="More", by=steward)


def test_a_manager_elsewhere_undoes_the_payment_of_a_closed_school(seven, steward):
    payment = seven.pay(of(seven.issued(), seven.schools[6]))
    close(seven.schools[6])

    with pytest.raises(ValidationError, match="doesn’t work at School 101"):
        undo(payment, reason="Returned", by=seven.organiser)
    assert undo(payment, reason="Returned", by=steward).undone_at


def test_a_manager_cancels_an_invoice_that_was_paid_to_a_closed_school(seven, steward):
    invoice = seven.issued()
    seven.pay(of(invoice, seven.schools[6]))
    close(seven.schools[0])

    assert actions.cancel(invoice, reason="Twice", by=steward).is_credit_note


def test_whoever_is_told_to_pay_a_closed_school_is_warned(seven, sign_in, emails_to, time_machine):
    invoice = for_one_school(seven, 100_00)
    seven.pay(invoice.recharges.get())
    converts(seven.schools[1], by=seven.organiser)
    time_machine.move_to(timezone.now() + timedelta(days=7))

    submit(sign_in(seven.organiser), "ledger:cancel", invoice.pk, reason="Twice")

    payer, payee = (emails_to(head)[-1].text for head in seven.heads[:2])
    assert "Pay £100.00 back to School 102" in payer
    assert "School 102 has closed. Before you pay" in payer
    assert "Before you pay" not in payee


def fresh(schools):
    return list(School.objects.filter(pk__in=[s.pk for s in schools]).order_by("urn"))


def test_no_correction_waits_for_a_closed_school_to_agree_to_a_refund(seven, steward):
    invoice = seven.issued()
    close(seven.schools[0])

    with pytest.raises(ValidationError, match="School 101 has closed"):
        correct(
            invoice, totals=(70_000, 14_000), parts=dict.fromkeys(fresh(seven.schools), 2), reason="Less", by=steward
        )


def test_nobody_is_sent_to_the_business_manager_of_a_deserted_school(seven, sign_in):
    invoice = seven.issued()
    seven.pay(of(invoice, seven.schools[6]))
    close(seven.schools[0])
    factories.post(seven.heads[1], seven.cluster)
    assert "The school that was paid has closed" in words(
        sign_in(seven.heads[1]).get(reverse("ledger:cancel", args=[invoice.pk]))
    )


def test_a_late_school_is_still_late_after_a_correction(seven, sign_in):
    invoice = for_one_school(seven, 10_000)
    let_it_be_late()
    corrected(seven, invoice, 11_000)
    assert "Late" in row_of(sign_in(seven.organiser).get(invoice.get_absolute_url()), "School 102")


def test_schools_that_paid_and_get_some_back_are_not_still_to_pay(seven, sign_in):
    invoice = seven.issued(vat_pence=0)
    record(of(invoice, seven.schools[2]), reference="J2", by=seven.heads[2])
    for school in seven.schools[3:]:
        seven.pay(of(invoice, school))
    seven.issued(correct(invoice, totals=(70_000, 0), parts=seven.parts, reason="Less", by=seven.organiser))
    shown = words(sign_in(seven.organiser).get(invoice.get_absolute_url()))
    assert "Paid 1 still to pay, 5 to be refunded, 1 to be confirmed" in shown


def test_an_invoice_that_waits_for_a_closed_school_says_how_to_go_on(seven, steward):
    invoice = seven.invoice()
    actions.ask(
        actions.draft(
            invoice, parts=seven.parts, payers={seven.schools[0]: (invoice.net_pence, invoice.vat_pence)}, by=steward
        ),
        by=steward,
    )
    close(seven.schools[6])

    with pytest.raises(ValidationError, match="School 107 has closed, so nobody there can agree"):
        actions.issue(invoice, by=steward)


def test_a_small_amount_is_paid_only_once_the_recharge_that_carries_it_is(seven, sign_in):
    small_amounts_wait(seven)
    small, _, large = [for_one_school(seven, pence) for pence in (100, 100, 10_000)]
    client = sign_in(seven.organiser)

    def said():
        (listed,) = with_status(SharedInvoice.objects.filter(pk=small.pk))
        return listed.status, "All paid" in words(client.get(small.get_absolute_url()))

    assert said() == ("Issued", False)
    confirm_several([record(large.recharges.get(), reference="J1", by=seven.heads[1])], by=seven.heads[0])
    assert said() == ("Paid", True)


@pytest.fixture
def of_academy(seven):
    """An agreed invoice of £1,000 plus VAT, all of which an academy owes."""
    academy = seven.schools[1]
    academy.type = "Academy converter"
    academy.save()
    return seven.agreed(net_pence=1000_00, vat_pence=200_00, parts={academy: 1})


def test_a_school_is_asked_again_if_vat_that_it_reclaims_becomes_cost(seven, of_academy, emails_to, news_to):
    of_academy.net_pence, of_academy.vat_pence = 1150_00, 0

    actions.redraft(
        of_academy, parts={seven.schools[1]: 1}, payers={seven.schools[0]: (1150_00, 0)}, by=seven.organiser
    )

    assert "It was £1,000.00 plus £200.00 VAT before" in emails_to(seven.heads[1])[-1].text
    assert "lowered" not in str(news_to(seven.heads[1]))
    with pytest.raises(ValidationError, match="Wait for"):
        actions.issue(of_academy, by=seven.organiser)


def test_a_school_is_asked_about_a_correction_that_refunds_a_penny_but_costs_it_more(seven, of_academy):
    invoice = actions.issue(of_academy, by=seven.organiser)

    correction = correct(invoice, totals=(1199_99, 0), parts={seven.schools[1]: 1}, reason="VAT", by=seven.organiser)

    assert correction.shares.get(school=seven.schools[1]).needs_agreement


def test_an_invoice_keeps_the_vat_number_with_which_it_was_issued(seven, of_academy):
    FinanceSettings.objects.create(school=seven.schools[0], vat_number="GB111")
    invoice = actions.issue(of_academy, by=seven.organiser)

    FinanceSettings.objects.update(vat_number="GB222")

    assert "VAT registration number: GB111" in on_paper(invoice.recharges.get())


def test_the_school_that_paid_hears_of_a_correction_of_only_its_own_share(seven, emails_to):
    own = {seven.schools[0]: 1}
    invoice = seven.issued(net_pence=500_00, vat_pence=0, parts=own)

    seven.issued(correct(invoice, totals=(400_00, 0), parts=own, reason="Discount", by=seven.organiser))

    assert f"share changes by {pounds(-100_00)}" in emails_to(seven.heads[0])[-1].text


def test_another_groups_recharge_is_a_link_only_for_those_who_may_open_it(seven, steward, sign_in):
    small_amounts_wait(seven)
    other, its_organiser = factories.cluster("West cluster"), factories.person("organiser@west.example")
    factories.post(its_organiser, other)
    small = for_one_school(seven, 100).recharges.get()
    large = for_one_school(seven, 10_000, group=other).recharges.get()

    for organiser, own, theirs in (steward, small, large), (its_organiser, large, small):
        link = f'href="{theirs.get_absolute_url()}"'
        shown = text(sign_in(organiser).get(own.get_absolute_url()))
        assert theirs.reference in shown
        assert link not in shown
        assert link in text(sign_in(seven.heads[1]).get(own.get_absolute_url()))


@pytest.mark.parametrize("moves", [0, 1], ids=["the school that is paid", "the school that pays"])
def test_a_school_is_asked_again_if_a_change_of_council_adds_vat(seven, sign_in, emails_to, moves):
    invoice = seven.agreed(net_pence=100_00, vat_pence=20_00, parts={seven.schools[1]: 1})
    School.objects.filter(pk=seven.schools[moves].pk).update(authority=factories.authority("803", "Another council"))
    client = sign_in(seven.organiser)

    with pytest.raises(ValidationError, match="School 102 would now pay VAT"):
        actions.issue(invoice, by=seven.organiser)
    refused = text(client.get(reverse("ledger:issue", args=[invoice.pk])))
    assert "would now pay VAT" in refused
    assert "has agreed" not in refused
    submit(client, "ledger:change", invoice.pk, step="save")

    assert "£120.00" in emails_to(seven.heads[1])[-1].text
    with pytest.raises(ValidationError, match="Wait for"):
        actions.issue(invoice, by=seven.organiser)
    agree(SharedInvoice.objects.get().shares.get(), by=seven.heads[1])
    assert actions.issue(invoice, by=seven.organiser).recharges.get().left_pence == 120_00


def test_the_last_answer_doesnt_say_to_issue_if_a_change_of_council_adds_vat(seven, news_to):
    invoice = seven.asked(net_pence=100_00, vat_pence=20_00, parts={seven.schools[2]: 1})
    School.objects.filter(pk=seven.schools[2].pk).update(authority=factories.authority("803", "Another council"))

    agree(invoice.shares.get(), by=seven.heads[2])

    assert "Schools that would now pay VAT must agree again" in news_to(seven.organiser)[-1]


def test_an_unpaid_journal_says_when_its_schools_have_different_councils(seven, sign_in):
    journal = seven.issued(net_pence=100_00, parts={seven.schools[2]: 1}).recharges.get()
    client, said = sign_in(seven.heads[2]), "Ask both councils how to move the amount now"
    assert said not in words(client.get(journal.get_absolute_url()))

    School.objects.filter(pk=seven.schools[2].pk).update(authority=factories.authority("803", "Another council"))

    assert said in words(client.get(journal.get_absolute_url()))


def test_an_invoice_does_not_look_ready_if_schools_must_be_asked_again(seven, sign_in):
    invoice = seven.agreed(net_pence=100_00, vat_pence=20_00, parts={seven.schools[2]: 1, seven.schools[3]: 1})
    School.objects.filter(pk=seven.schools[2].pk).update(authority=factories.authority("803", "Another council"))

    shown, to_head = (words(sign_in(who).get(invoice.get_absolute_url())) for who in (seven.organiser, seven.heads[3]))

    assert "School 103 would now pay VAT" in shown
    assert "To ask again" in shown
    assert "Issue the recharges" not in shown
    assert "Every school has agreed" not in to_head
    assert "To ask again" not in to_head

    seven.schools[3].memberships.update(ends_on=timezone.localdate())
    to_leaver = words(sign_in(seven.heads[3]).get(invoice.get_absolute_url()))

    assert "Schools that would now pay VAT must agree again" in to_leaver
    assert "School 103" not in to_leaver


@pytest.mark.parametrize("joining", [1, 5])
def test_a_correction_does_not_look_ready_if_schools_must_be_asked_again(seven, sign_in, joining):
    invoice = seven.issued(net_pence=100_00, vat_pence=20_00, parts={seven.schools[1]: 1})
    parts = dict.fromkeys(seven.schools[1 : 2 + joining], 1)
    correction = seven.agreed(correct(invoice, parts=parts, reason="Joined late", by=seven.organiser))
    client, page = sign_in(seven.organiser), correction.get_absolute_url()
    assert "Issue the recharges" in words(client.get(page))
    School.objects.filter(pk=seven.schools[2].pk).update(authority=factories.authority("803", "Another council"))

    shown = words(client.get(page))

    assert "School 103 would now pay VAT" in shown
    assert f"{invoice} Needs agreeing again" in shown
    assert "withdraw this correction, then make it again" in shown
    assert "Issue the recharges" not in shown
    assert queries(client, page) == 12
    with pytest.raises(ValidationError, match="Withdraw this correction"):
        actions.issue(correction, by=seven.organiser)


def test_a_corrected_invoice_calls_its_total_the_original_one_and_leads_to_all_payments(seven, sign_in):
    invoice, payer = for_one_school(seven, 100_00), sign_in(seven.heads[1])
    assert "Total £100.00" in words(payer.get(invoice.get_absolute_url()))
    more = corrected(seven, invoice, 130_00).recharges.get()

    shown = words(payer.get(invoice.get_absolute_url()))

    assert "Original total £100.00" in shown
    assert "paid £100.00 for 1 school, since corrected to £130.00." in shown
    assert "See what you owe" in shown
    record(more, reference="JNL 1", by=seven.heads[1])
    assert "See how to pay £100.00" in words(payer.get(invoice.get_absolute_url()))
    assert "Confirm 1 payment" in words(sign_in(seven.heads[0]).get(invoice.get_absolute_url()))


def test_a_small_amount_that_waits_is_not_to_be_paid_yet(seven, sign_in):
    small_amounts_wait(seven)

    assert "See how to pay" not in words(sign_in(seven.heads[1]).get(for_one_school(seven, 3_00).get_absolute_url()))


def test_a_lower_share_is_not_said_with_plus_and_minus(seven, emails_to):
    parts = {seven.schools[1]: 1}
    invoice = seven.issued(net_pence=100_00, vat_pence=20_00, parts=parts)

    seven.issued(correct(invoice, totals=(50_00, 10_00), parts=parts, reason="Misprint", by=seven.organiser))

    assert f"changes by {pounds(-50_00)} and {pounds(-10_00)} VAT" in emails_to(seven.heads[1])[-1].text


def test_an_old_schools_statement_is_told_from_that_of_its_academy_of_the_same_name(seven, sign_in, time_machine):
    converts(seven.schools[1], by=seven.organiser)
    time_machine.move_to(timezone.now() + timedelta(days=7))

    shown = text(sign_in(seven.heads[1]).get(reverse("ledger:list")))

    assert f'{reverse("ledger:statement", args=[seven.schools[1].pk])}">School 102 (closed)</a>' in shown
    assert ">School 102</a>" in shown


def test_the_trail_says_who_agreed_their_own_share_by_asking_or_changing(seven, sign_in):
    invoice = actions.ask(seven.drafted(), by=seven.heads[1])
    actions.redraft(invoice, parts=seven.parts | {seven.schools[2]: 3}, payers=seven.payers, by=seven.heads[2])

    shown = words(sign_in(seven.organiser).get(reverse("ledger:trail", args=[invoice.pk])))

    assert f"{seven.heads[1]} agreed School 102’s share" in shown
    assert f"{seven.heads[2]} agreed School 103’s share" in shown
    assert shown.index("asked the schools to agree") < shown.index("agreed School 102’s share")


def test_the_trail_says_what_was_backdated_and_that_only_a_correction_was_cancelled(seven, sign_in):
    invoice = seven.agreed(parts={seven.schools[1]: 1})
    invoice = actions.issue(invoice, posting_on=timezone.localdate() - timedelta(days=3), by=seven.organiser)
    actions.cancel(corrected(seven, invoice, 2000_00), reason="Wrong", by=seven.organiser)

    shown = words(sign_in(seven.organiser).get(reverse("ledger:trail", args=[invoice.pk])))

    assert f"issued the recharges for “{invoice}”, posted on Friday 20 November 2026" in shown
    assert f"cancelled a correction of “{invoice}”: Wrong" in shown


def test_the_trail_says_with_which_recharge_a_small_amount_is_paid(seven, sign_in):
    small_amounts_wait(seven)
    small, large = (for_one_school(seven, pence).recharges.get() for pence in (100, 10_000))

    shown = words(sign_in(seven.organiser).get(reverse("ledger:trail", args=[small.invoice_id])))

    assert f"included what was left of recharge {small.reference} in recharge {large.reference}" in shown
