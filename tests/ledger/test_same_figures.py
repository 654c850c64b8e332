"""An amount is the same on every page and in every file that shows it."""

import re
from datetime import date

import pytest
import time_machine
from django.urls import reverse

from clusters.models import School
from ledger import actions
from ledger.corrections.actions import correct
from ledger.models import SharedInvoice
from ledger.payments import actions as payments
from tests.pages import words

COST = {"net_pence": 140_000, "vat_pence": 28_000}
"""£200.00 for each of the seven schools."""


@pytest.fixture
def read(seven, sign_in):
    """What a page says to the head teacher of the second school."""
    return lambda url: words(sign_in(seven.heads[1]).get(url))


def owed_for(invoice, seven):
    return invoice.recharges.get(debtor_school=seven.schools[1])


def pay_part(invoice, seven, pence):
    payment = payments.record(owed_for(invoice, seven), reference="J1", pence=pence, by=seven.organiser)
    payments.confirm(payment, by=seven.heads[0])


def corrected(invoice, seven, net):
    return seven.issued(correct(invoice, parts=seven.parts, totals=(net, net // 5), reason="New", by=seven.organiser))


def test_whoever_leaves_a_group_reads_what_is_left_to_pay(seven, read):
    pay_part(seven.issued(**COST), seven, 15_000)

    assert "still owed £50.00" in read(reverse("leave_group", args=[seven.schools[1].memberships.get().pk]))


def test_the_list_of_what_is_paid_has_the_amount_that_was_paid(seven, read):
    invoice = seven.issued(**COST)
    corrected(invoice, seven, 70_000)
    seven.pay(owed_for(invoice, seven))

    assert "£100.00 Paid" in read(reverse("ledger:owed", query={"show": "paid"}))


def test_a_corrected_share_says_all_that_is_left_and_that_it_was_corrected(seven, read):
    invoice = seven.issued(**COST)
    pay_part(corrected(invoice, seven, 175_000), seven, 4_000)

    assert "£210.00 left" in read(invoice.get_absolute_url())
    assert "has been corrected since" in read(invoice.shares.get(school=seven.schools[1]).get_absolute_url())


def test_a_cancelled_invoice_shows_the_refund_that_is_due(seven, read):
    invoice = seven.issued(**COST)
    pay_part(invoice, seven, 4_000)
    actions.cancel(invoice, reason="Wrong", by=seven.organiser)

    for each in (invoice, SharedInvoice.objects.get(cancels=invoice)):
        assert "Still to receive: £40.00" in read(each.get_absolute_url())


def test_a_share_says_when_it_includes_vat(seven, read):
    School.objects.filter(pk=seven.schools[1].pk).update(type="Other independent school")

    assert "£240.00 with VAT" in read(seven.issued(**COST).get_absolute_url())


def test_the_school_that_paid_sees_at_the_end_of_the_year_what_it_will_get_back(seven, sign_in):
    with time_machine.travel("2027-04-12T09:00Z"):
        seven.issued(**COST, invoiced_on=date(2027, 3, 20), delivered_on=date(2027, 3, 15))
        statement = reverse("ledger:statement", args=[seven.schools[0].pk], query={"year": "2026-04"})

        assert "paid or provided £1,400.00" in words(sign_in(seven.heads[0]).get(statement))


def test_a_later_cancellation_is_not_called_income(seven, sign_in):
    with time_machine.travel("2027-03-12T09:00Z"):
        invoice = seven.issued(**COST)
    with time_machine.travel("2027-04-12T09:00Z"):
        actions.cancel(invoice, reason="Wrong", by=seven.organiser)
        statement = reverse("ledger:statement", args=[seven.schools[0].pk], query={"year": "2026-04"})

        assert "recharged for it by £1,400.00" in words(sign_in(seven.heads[0]).get(statement))
        assert "School 102’s share was £200.00" in words(sign_in(seven.heads[1]).get(invoice.get_absolute_url()))
        new_year = words(sign_in(seven.heads[0]).get(reverse("ledger:statement", args=[seven.schools[0].pk])))
        assert "paid suppliers went down by £1,400.00 and the VAT went down by £280.00" in new_year


def test_what_a_school_lends_is_not_paid_to_suppliers_even_once_it_is_cancelled(seven, sign_in):
    invoice = seven.issued(**COST, items=[{"text": "Minibus", **COST}])
    client, statement = sign_in(seven.heads[0]), reverse("ledger:statement", args=[seven.schools[0].pk])
    assert "paid suppliers" not in words(client.get(statement))

    actions.cancel(invoice, reason="Waived", by=seven.organiser)
    assert "paid suppliers" not in words(client.get(statement))


def test_a_later_cancellation_and_income_to_come_have_a_figure_each(seven, sign_in):
    with time_machine.travel("2027-03-12T09:00Z"):
        invoice = seven.issued(**COST)
    with time_machine.travel("2027-04-12T09:00Z"):
        actions.cancel(invoice, reason="Wrong", by=seven.organiser)
        seven.issued(net_pence=70_000, vat_pence=14_000, title="Another", invoiced_on=date(2027, 3, 20))
        statement = reverse("ledger:statement", args=[seven.schools[0].pk], query={"year": "2026-04"})

        said = words(sign_in(seven.heads[0]).get(statement))

    assert "recharged for it by £1,400.00" in said
    assert "paid or provided £700.00" in said


def test_a_corrected_share_still_says_that_it_includes_vat(seven, read):
    School.objects.filter(pk=seven.schools[1].pk).update(type="Other independent school")
    invoice = seven.issued(**COST)

    seven.issued(correct(invoice, parts=seven.parts, totals=(175_000, 35_000), reason="More", by=seven.organiser))

    assert "£300.00 with VAT" in read(invoice.get_absolute_url())


def test_what_is_issued_and_corrected_after_the_year_is_income_as_corrected(seven, sign_in):
    with time_machine.travel("2027-04-12T09:00Z"):
        invoice = seven.issued(**COST, invoiced_on=date(2027, 3, 20))
        seven.issued(correct(invoice, parts=seven.parts, totals=(70_000, 14_000), reason="Less", by=seven.organiser))
        statement = reverse("ledger:statement", args=[seven.schools[0].pk], query={"year": "2026-04"})

        said = words(sign_in(seven.heads[0]).get(statement))

    assert "paid or provided £700.00" in said
    assert "lower what" not in said


def test_a_share_of_nothing_is_no_accrual(seven, sign_in):
    """The school that paid the supplier has one, so that it can be asked to pass on a credit."""
    with time_machine.travel("2027-04-12T09:00Z"):
        parts = {seven.schools[1]: 1}
        invoice = seven.issued(**COST, parts=parts, invoiced_on=date(2027, 3, 20))
        seven.issued(correct(invoice, parts=parts, totals=(70_000, 14_000), reason="Less", by=seven.organiser))
        statement = reverse("ledger:statement", args=[seven.schools[0].pk], query={"year": "2026-04"})

        assert "Accruals" not in words(sign_in(seven.heads[0]).get(statement))


def test_a_refund_to_an_academy_is_called_a_credit_note(seven, read):
    School.objects.filter(pk=seven.schools[1].pk).update(type="Academy converter")
    invoice = seven.issued(**COST, parts={seven.schools[1]: 1})
    seven.pay(invoice.recharges.get())
    refund = actions.cancel(invoice, reason="Twice", by=seven.organiser).recharges.get()

    assert "How it is paid Credit note with VAT" in read(refund.get_absolute_url())
    assert "How it is paid Invoice with VAT" in read(invoice.recharges.get().get_absolute_url())


def test_a_statement_says_to_pay_only_to_the_school_that_pays(seven, sign_in):
    seven.issued(**COST, parts={seven.schools[1]: 1})

    gets, pays = (
        words(sign_in(seven.heads[n]).get(reverse("ledger:statement", args=[seven.schools[n].pk]))) for n in (0, 1)
    )

    assert ("Owed to you" in gets, "To pay" in gets) == (True, False)
    assert ("Owed to you" in pays, "To pay" in pays) == (False, True)
    for number, status in enumerate(["Owed to you", "To pay"]):
        file = sign_in(seven.heads[number]).get(reverse("ledger:statement_csv", args=[seven.schools[number].pk]))
        assert file.text.rstrip().endswith(status)


@pytest.mark.parametrize(("today", "is_open"), [("2027-02-28", False), ("2027-03-01", True), ("2027-04-12", True)])
def test_accruals_are_folded_away_until_the_last_month_of_the_year(seven, sign_in, today, is_open):
    seven.asked(**COST, invoiced_on=date(2026, 11, 20))
    statement = reverse("ledger:statement", args=[seven.schools[1].pk], query={"year": "2026-04"})

    with time_machine.travel(f"{today}T09:00Z"):
        page = sign_in(seven.heads[1]).get(statement)

    assert "Accruals" in words(page)
    assert ('<details class="govuk-details" open>' in page.text) == is_open


def test_a_correction_does_not_call_its_difference_the_total(seven, read, emails_to):
    correction = corrected(seven.issued(), seven, 175_000)

    said = "Change to the total"
    assert f"{said} £500.00 plus £100.00 VAT" in read(correction.get_absolute_url())
    assert f"{said}: £500.00" in emails_to(seven.heads[1])[-1].text


def test_an_earlier_posting_date_is_not_called_the_day_of_issue(seven, read):
    invoice = actions.issue(
        seven.agreed(invoiced_on=date(2026, 10, 1)), posting_on=date(2026, 10, 30), by=seven.organiser
    )

    assert re.search(r"issued 23 Nov[^,]*, with the posting date 30 Oct", read(invoice.get_absolute_url()))
