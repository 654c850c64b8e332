"""What the sheet and the file of a recharge say, and who is really reminded or asked."""

import csv
import io
import re

import pytest
from django.urls import reverse

from clusters.models import School
from ledger import actions
from ledger.models import FinanceSettings, Payment, PaymentTerms, Recharge
from ledger.payment_terms.actions import set_terms
from ledger.payments.actions import confirm, record
from outbox.models import Email
from tests import factories
from tests.ledger.pages import of, page
from tests.ledger.recharges.test_recharges import let_it_be_late, on_paper
from tests.pages import press, text, words


def small_amounts_wait(seven):
    decision = factories.decision(seven.cluster, seven.organiser)
    set_terms(PaymentTerms(group=seven.cluster, small_up_to_pence=500, decision=decision), seen=1, by=seven.organiser)


def journal(client, recharge):
    return list(csv.DictReader(io.StringIO(client.get(page("recharge_csv", recharge)).content.decode("utf-8-sig"))))


@pytest.mark.parametrize("type_", ["Community school", "Academy converter"])
def test_two_small_amounts_in_a_row_are_both_on_the_next_sheet(seven, type_):
    School.objects.filter(pk=seven.schools[1].pk).update(type=type_)
    small_amounts_wait(seven)
    for _ in range(2):
        seven.issued(net_pence=1_400, vat_pence=0)
    last = of(seven.issued(net_pence=70_000, vat_pence=0), seven.schools[1])
    assert last.left_pence == 10_400

    assert "£104.00" in on_paper(last)
    assert "left to pay" not in on_paper(last)


def test_the_sheet_of_a_cancelled_recharge_says_that_the_small_amount_in_it_is_still_to_pay(seven):
    small_amounts_wait(seven)
    seven.issued(net_pence=1_400, vat_pence=0)
    invoice = seven.issued(net_pence=70_000, vat_pence=0)
    actions.cancel(invoice, reason="Twice", by=seven.organiser)
    left = Recharge.objects.unpaid().get(debtor_school=seven.schools[1])
    assert left.left_pence == 200

    assert "£2.00 from earlier recharges is left to pay" in on_paper(left)
    assert "Status Cancelled" not in on_paper(left)


def test_a_part_payment_of_a_small_amount_that_is_undone_can_be_paid_again(seven, sign_in):
    small_amounts_wait(seven)
    small = of(seven.issued(net_pence=2_800, vat_pence=0), seven.schools[1])
    payment = confirm(record(small, pence=100, reference="J1", by=seven.heads[1]), by=seven.heads[0])
    seven.issued(net_pence=70_000, vat_pence=0)
    client = sign_in(seven.heads[1])
    press(client, client.get(page("undo_payment", payment)), reason="Returned")
    small.refresh_from_db()

    assert small.left_pence == 100
    confirm(record(small, reference="J2", by=seven.heads[1]), by=seven.heads[0])
    assert small not in Recharge.objects.unpaid()


def test_enter_in_the_reference_marks_as_paid_and_reminds_nobody(seven, sign_in):
    seven.issued()
    let_it_be_late()
    html = text(sign_in(seven.heads[0]).get(reverse("ledger:owed")))
    form = next(each for each in html.split("<form") if 'name="reference"' in each)

    assert 'name="remind"' not in re.search(r"<button[^>]*>", form)[0]


@pytest.mark.parametrize("payer", ["school without leaders", "fund without managers"])
def test_the_page_says_so_where_nobody_can_be_reminded(seven, sign_in, payer):
    if payer == "fund without managers":
        invoice = seven.issued(into_fund=seven.fund(), net_pence=70_000, vat_pence=0)
        seven.pay(of(invoice, seven.schools[1]), confirmed_by=seven.heads[1])
        actions.cancel(invoice, reason="Twice", by=seven.organiser)
        seven.cluster.posts.update(ends_on="2026-11-01")
        recharge, client = Recharge.objects.unpaid().get(), sign_in(seven.heads[1])
    else:
        recharge, client = of(seven.issued(), seven.schools[1]), sign_in(seven.heads[0])
        seven.heads[1].posts.update(ends_on="2026-11-01")
    let_it_be_late()
    before, opened = Email.objects.count(), client.get(reverse("ledger:owed"))
    assert f'name="remind" value="{recharge.pk}"' in text(opened)

    answer = words(press(client, opened, remind=recharge.pk))

    assert "There’s nobody to email for" in answer
    assert Email.objects.count() == before
    assert not Recharge.objects.get(pk=recharge.pk).reminded_at


def test_the_school_that_is_paid_gets_a_credit_for_its_finance_system(seven, sign_in):
    recharge, client = of(seven.issued(), seven.schools[1]), sign_in(seven.heads[0])
    assert "For the finance system of School 101" in words(client.get(recharge.get_absolute_url()))

    (row,) = journal(client, recharge)

    assert (row["Debit"], row["Credit"]) == ("", "178.58")


def test_a_page_that_was_open_raises_no_second_alarm_about_bank_details(seven, sign_in, emails_to):
    mine, theirs, url = sign_in(seven.organiser), sign_in(seven.heads[0]), page("finance", seven.schools[0])
    opened = mine.get(url)
    press(theirs, theirs.get(url), pay_to="School 101\r\n12-34-56")

    press(mine, opened, vat_number="GB123")

    assert FinanceSettings.objects.get().vat_number == "GB123"
    alarms = [each for each in emails_to(seven.heads[0]) if "has changed how you pay" in each.subject]
    assert [each.sender for each in alarms] == [seven.heads[0]]


def test_the_only_manager_reads_that_nobody_can_confirm_a_fee_of_a_school_without_leaders(seven, sign_in, told):
    recharge = of(seven.issued(into_fund=seven.fund(), net_pence=70_000, vat_pence=0), seven.schools[1])
    seven.heads[1].posts.update(ends_on="2026-11-01")
    client = sign_in(seven.organiser)
    told()

    press(client, client.get(page("pay", recharge)), reference="B1")

    assert Payment.objects.exists()
    assert "can’t be confirmed" in told()[seven.organiser.email][0]


def test_a_councils_school_in_scotland_has_its_year_from_april(seven, sign_in):
    area = seven.schools[1].authority
    type(area).objects.filter(pk=area.pk).update(nation="SCT")
    School.objects.filter(pk=seven.schools[1].pk).update(type="Primary")  # as ListImport.prepare stores it

    assert str(sign_in(seven.heads[1]).get(page("statement", seven.schools[1])).context["year"]).startswith("April")


@pytest.mark.parametrize(
    ("vat_pence", "number", "line", "is_vat_invoice"),
    [
        (14_002, "GB123456789", "VAT at 20%", True),
        (3_500, "GB123456789", "VAT at 5%", True),
        (14_000, "", "VAT at 20%", False),
        (7_000, "GB123456789", "VAT £10.00", False),
    ],
)
def test_an_invoice_with_vat_has_its_rate_and_a_vat_number_or_says_not(seven, vat_pence, number, line, is_vat_invoice):
    School.objects.filter(pk=seven.schools[1].pk).update(type="Academy converter")
    FinanceSettings.objects.create(school=seven.schools[0], vat_number=number)
    owed = seven.issued(net_pence=70_010, vat_pence=vat_pence).recharges.get(debtor_school=seven.schools[1])

    paper = on_paper(owed)

    assert line in paper
    assert ("This isn’t a VAT invoice" not in paper) == is_vat_invoice


def test_the_vat_that_an_email_names_is_not_said_to_be_that_of_an_amount_that_waited_too(seven, emails_to):
    School.objects.filter(pk=seven.schools[1].pk).update(type="Academy converter")
    small_amounts_wait(seven)
    seven.issued(net_pence=2_800, vat_pence=560)

    seven.issued(net_pence=70_000, vat_pence=14_000)

    said = "an invoice for £124.80: £4.80 from earlier recharges and £120.00 for this one, including £20.00 VAT"
    assert said in emails_to(seven.heads[1])[-1].text
