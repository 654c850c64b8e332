"""What a school's statement says of a financial year, and its files for finance."""

import csv
import io
from datetime import date, timedelta
from decimal import Decimal

import openpyxl
import pytest
import time_machine
from django.template.loader import render_to_string
from django.utils import timezone

from clusters.models import LocalAuthority, School
from ledger import actions
from ledger.corrections.actions import correct
from ledger.finance.files import file_of
from ledger.models import PaymentTerms, Recharge, Share, SharedInvoice
from ledger.payment_terms.actions import set_terms
from ledger.payments.actions import record
from ledger.statements.statement import Statement, Year, years
from ledger.vat import cost_of
from tests import factories
from tests.ledger.pages import page
from tests.pages import queries, words


def test_a_statement_says_what_each_side_pays_and_what_is_open(seven, sign_in):
    seven.pay(seven.issued().recharges.get(debtor_school=seven.schools[1]))
    first_aid = seven.issued(title="First aid", net_pence=7_000, vat_pence=0)
    record(first_aid.recharges.get(debtor_school=seven.schools[1]), reference="J2", by=seven.heads[1])

    debtor = words(sign_in(seven.heads[1]).get(page("statement", seven.schools[1])))
    creditor = words(sign_in(seven.heads[0]).get(page("statement", seven.schools[0])))

    assert "you pay others £188.58" in debtor
    assert "you still owe from this year £10.00" in debtor
    assert "£10.00 of what you owe is marked as paid. It counts once it’s confirmed." in debtor
    assert "£10.00 of what you’re owed is marked as paid" in creditor
    assert "First aid" in debtor
    assert "others pay you £1,131.43" in creditor
    assert "£1,320.00 plus £250.00 VAT" in creditor


def test_a_name_that_is_a_possessive_already_gets_no_second_apostrophe(seven, sign_in):
    seven.schools[1].name = "St Mary’s Primary School"
    seven.schools[1].save()

    assert "St Mary’s statement" in words(sign_in(seven.heads[1]).get(page("statement", seven.schools[1])))


def test_what_was_cancelled_is_not_paid_and_what_was_paid_comes_back(seven, sign_in):
    invoice = seven.issued()
    seven.pay(invoice.recharges.get(debtor_school=seven.schools[2]))
    actions.cancel(invoice, reason="Twice", by=seven.organiser)

    unpaid, paid = (words(sign_in(seven.heads[index]).get(page("statement", seven.schools[index]))) for index in (1, 2))

    assert "Cancelled" in unpaid
    assert "still owed to you from this year £178.57" in paid
    assert not Recharge.objects.of_school(seven.schools[1]).unpaid().exists()


def test_a_correction_lowers_what_others_pay_and_a_cancelled_one_counts_for_nothing(seven, sign_in):
    invoice = seven.issued(vat_pence=0)
    half = {"totals": (62_500, 0), "parts": seven.parts, "reason": "Half the course"}
    seven.issued(correct(invoice, **half, by=seven.organiser))
    actions.cancel(seven.issued(title="Cancelled"), reason="Twice", by=seven.organiser)

    shown = words(sign_in(seven.heads[0]).get(page("statement", seven.schools[0])))
    recharges = Statement(seven.schools[0], years(seven.schools[0], timezone.localdate())[0]).recharges

    gets = [each.sides(seven.schools[0])[1] or 0 for each in recharges]
    assert len(gets) == 24
    assert sum(gets) == 53_572
    assert "others pay you £535.72" in shown


def test_a_statement_holds_the_days_of_its_own_year_and_what_belongs_to_it(seven):
    seven.schools[1].type = "Community school"
    this, last = years(seven.schools[1], timezone.localdate())[:2]
    for day, title in ((this.starts_on, "First of April"), (this.starts_on - timedelta(days=1), "Last of March")):
        actions.issue(seven.agreed(title=title), by=seven.organiser, posting_on=day)
    seven.drafted(title="Delivered in March", delivered_on=last.ends_on - timedelta(days=9))

    statement = Statement(seven.schools[1], last)

    assert [row.invoice.title for row in statement.recharges] == ["Last of March"]
    assert [share.invoice.title for share in statement.accruals] == ["Delivered in March"]
    assert "Still a draft" in render_to_string("ledger/statements/_open.html", {"shares": statement.accruals})


@pytest.mark.parametrize(
    ("kind", "today", "latest"),
    [
        ("Community school", date(2027, 3, 31), "2026-04"),
        ("Community school", date(2027, 4, 1), "2027-04"),
        ("Academy converter", date(2027, 8, 31), "2026-09"),
        ("Academy converter", date(2027, 9, 1), "2027-09"),
    ],
)
def test_a_school_has_the_year_of_its_kind(kind, today, latest):
    assert years(School(type=kind, authority=LocalAuthority()), today)[0].key == latest


def test_files_have_the_schools_own_columns_and_codes_and_no_formula(seven, sign_in):
    seven.issued(title="=HYPERLINK()", cfr_code="E20A")
    client, school = sign_in(seven.heads[1]), seven.schools[1]
    codes = "E09, 4300\nE20A, 4310, Staff\ne28A, 4320"
    own = {"pay_to": "", "vat_number": "", "columns": ["what", "to_pay", "own", "centre"], "codes": codes}
    assert "The settings are saved." in words(client.post(page("finance", school), own, follow=True))

    text = client.get(page("statement_csv", school)).content.decode("utf-8-sig")
    sheet = client.get(page("statement_xlsx", school)).content
    journal = client.get(page("statement_csv", school), {"layout": "journal"}).content.decode("utf-8-sig")

    (row,) = csv.DictReader(io.StringIO(text))
    assert list(row.values()) == ["'=HYPERLINK()", "178.58", "4310", "Staff"]
    assert [cell.value for cell in openpyxl.load_workbook(io.BytesIO(sheet)).active[2]][1] == 178.58
    assert next(csv.DictReader(io.StringIO(journal)))["Debit"] == "178.58"


def test_files_add_up_to_the_statement_and_name_what_a_credit_belongs_to(seven, sign_in):
    """Also where the cost falls and its VAT rises, or a credit is settled with something else."""
    invoice, school = seven.issued(), seven.schools[1]
    correction = correct(invoice, totals=(110_000, 32_000), parts=seven.parts, reason="VAT", by=seven.organiser)
    seven.issued(correction)
    client = sign_in(seven.heads[1])

    text = client.get(page("statement_csv", school)).content.decode("utf-8-sig")
    later, first = csv.DictReader(io.StringIO(text))

    assert (later["Net"], later["VAT"], later["Credits or corrects"]) == ("-21.43", "10.00", first["Reference"])
    owed = Statement(school, years(school, timezone.localdate())[0]).sums["we_pay"]
    assert Decimal(first["To pay"]) + Decimal(later["To pay"]) == Decimal(owed) / 100


@pytest.mark.parametrize(("back", "shown"), [(0, 3), (2, 4), (6, 7)])
def test_choosing_the_earliest_year_that_is_shown_shows_one_more(seven, sign_in, back, shown):
    school = seven.schools[0]
    year = years(school, timezone.localdate())[back]

    response = sign_in(seven.heads[0]).get(page("statement", school), {"year": year.key})

    assert len(response.context["years"]) == shown


def test_a_statement_without_costs_says_so(seven, sign_in):
    text = words(sign_in(seven.heads[1]).get(page("statement", seven.schools[1])))

    assert "No recharges were issued to you in this financial year." in text


@pytest.mark.parametrize("costs", [1, 5])
def test_queries_of_a_statement(seven, sign_in, costs):
    for _ in range(costs):
        seven.issued()
    client = sign_in(seven.heads[1])

    names = ("statement", "statement_csv", "statement_xlsx")
    assert [queries(client, page(name, seven.schools[1])) for name in names] == [9, 9, 9]


@pytest.fixture
def everyones(seven):
    """Someone who may cancel for every school."""
    person = factories.person()
    for school in seven.schools:
        factories.post(person, school, "sbm")
    return person


def test_nothing_is_left_once_a_correction_and_its_invoice_are_both_cancelled(seven, everyones):
    invoice, school = seven.issued(), seven.schools[1]
    lower = correct(invoice, totals=(70_000, 0), parts=seven.parts, reason="Discount", by=seven.organiser)

    for each in (seven.issued(lower), invoice):
        actions.cancel(each, reason="Wrong", by=everyones)

    assert not Recharge.objects.unpaid().exists()
    assert set(Statement(school, years(school, timezone.localdate())[0]).sums.values()) == {0}
    assert lower.recharges.get(debtor_school=school).status == "Cancelled"  # as its sheet says


def test_a_cancellation_leaves_the_year_before_as_it_was(seven, everyones, time_machine):
    school = seven.schools[1]
    invoice = seven.issued()
    time_machine.move_to(timezone.now() + timedelta(days=365))

    actions.cancel(invoice, reason="Wrong", by=everyones)

    now, before = (Statement(school, year).sums["we_pay"] for year in years(school, timezone.localdate())[:2])
    assert (before, now) == (17_858, -17_858)


@pytest.mark.parametrize(
    ("vat", "rate"), [(0, "No VAT"), (3_500, "5% (VAT on Income)"), (14_000, "20% (VAT on Income)")]
)
def test_xero_gets_the_vat_that_was_charged(seven, vat, rate):
    School.objects.filter(pk=seven.schools[1].pk).update(type="Academy converter")
    seven.issued(net_pence=70_000, vat_pence=vat)

    header, (row,) = file_of(seven.schools[0], Recharge.objects.of_school(seven.schools[1]), layout="xero")

    said = dict(zip(header, row, strict=True))
    assert (said["*UnitAmount"], said["*TaxType"], said["TaxAmount"] * 700) == (100, rate, vat)


@pytest.mark.parametrize(("type_", "line"), [("Academy converter", (120, 20)), ("Community school", (100, 0))])
def test_a_journal_says_how_much_of_each_amount_is_vat(seven, everyones, type_, line):
    school = seven.schools[1]
    School.objects.filter(pk=school.pk).update(type=type_)
    actions.cancel(seven.issued(net_pence=70_000, vat_pence=14_000), reason="Wrong", by=everyones)

    header, rows = file_of(school, Recharge.objects.of_school(school).order_by("pk"), layout="journal")

    paid, credited = (dict(zip(header, row, strict=True)) for row in rows)
    assert (paid["Debit"], paid["Of which VAT"]) == (credited["Credit"], credited["Of which VAT"]) == line


@pytest.mark.parametrize(
    ("totals", "lines"), [((56_000, 14_000), []), ((70_000, 14_000), [(0, 20)]), ((63_000, 14_000), [(-10, 20)])]
)
def test_xero_gets_a_correction_of_vat_as_it_is(seven, totals, lines):
    School.objects.filter(pk=seven.schools[1].pk).update(type="Academy converter")
    invoice = seven.issued(net_pence=70_000, vat_pence=0)
    change = seven.issued(correct(invoice, totals=totals, parts=seven.parts, reason="VAT", by=seven.organiser))

    header, rows = file_of(seven.schools[0], change.recharges.of_school(seven.schools[1]), layout="xero")

    said = [dict(zip(header, row, strict=True)) for row in rows]
    assert [(row["*UnitAmount"], row["TaxAmount"]) for row in said] == lines
    assert all(row["*TaxType"] == "20% (VAT on Income)" for row in said)


@pytest.fixture
def for_june(seven):
    """Agreed in March for a course in June, and issued in April. The test goes on in April."""
    with time_machine.travel("2027-03-20T10:00Z") as now:
        invoice = seven.agreed(delivered_on=date(2027, 6, 1))
        now.move_to("2027-04-05T10:00Z")
        yield actions.issue(invoice, by=seven.organiser)


def old_year(seven):
    return Statement(seven.schools[1], Year(date(2026, 4, 1)))


def test_what_is_issued_before_the_year_of_its_delivery_is_a_prepayment(seven, sign_in):
    invoice = seven.agreed(delivered_on=date(2027, 6, 1))
    assert (len(old_year(seven).commitments), old_year(seven).prepayments) == (1, [])

    actions.issue(invoice, by=seven.organiser)

    assert (old_year(seven).commitments, len(old_year(seven).prepayments)) == ([], 1)
    shown = sign_in(seven.heads[1]).get(page("statement", seven.schools[1]))
    assert "Prepayments: already issued, delivered after this year" in words(shown)


def test_what_was_cancelled_is_no_commitment(seven, for_june):
    assert len(old_year(seven).commitments) == 1

    actions.cancel(for_june, reason="It’s off", by=seven.organiser)

    assert not old_year(seven).commitments


def test_a_correction_counts_in_the_year_of_the_delivery(seven, for_june):
    for_march = seven.issued(title="March", delivered_on=date(2027, 3, 20), net_pence=140_000, vat_pence=0)

    for invoice, totals in [(for_june, (195_000, 39_000)), (for_march, (70_000, 0))]:
        seven.issued(correct(invoice, totals=totals, parts=seven.parts, reason="Wrong", by=seven.organiser))

    assert sorted(share.cost for share in old_year(seven).accruals) == [-100_00, 200_00]


OLD = Year(date(2026, 4, 1))


def test_what_is_cancelled_and_added_again_after_the_year_end_counts_once_in_the_old_year(seven, time_machine):
    time_machine.move_to("2027-03-20T10:00Z")
    fields = {"invoiced_on": date(2027, 3, 15), "net_pence": 70_000, "vat_pence": 0}
    invoice = seven.issued(**fields)
    time_machine.move_to("2027-04-06T10:00Z")

    actions.cancel(invoice, reason="Wrong payer", by=seven.organiser)
    seven.issued(**fields)

    old = Statement(seven.schools[1], OLD)
    assert (old.sums["we_pay"], sorted(share.cost for share in old.accruals)) == (10_000, [-10_000, 10_000])


def test_a_small_refund_that_is_deducted_in_april_leaves_the_old_year_as_it_was(seven, time_machine):
    decision = factories.decision(seven.cluster, seven.organiser)
    set_terms(PaymentTerms(group=seven.cluster, small_up_to_pence=500, decision=decision), seen=1, by=seven.organiser)
    school, invoice = seven.schools[1], seven.issued(net_pence=70_000, vat_pence=0)
    seven.pay(invoice.recharges.get(debtor_school=school))
    seven.issued(correct(invoice, totals=(67_200, 0), parts=seven.parts, reason="Discount", by=seven.organiser))
    time_machine.move_to("2027-04-06T10:00Z")

    seven.issued(title="April", net_pence=70_000, vat_pence=0)

    old = Statement(school, OLD)
    assert (old.sums["we_pay"], old.sums["they_pay"]) == (10_000, 400)
    assert [each.sides(school) for each in Recharge.objects.these(old.ids).order_by("pk")] == [
        (10_000, None),
        (None, 400),
    ]


def test_a_commitment_of_march_stays_when_another_school_is_asked_again_in_april(seven, time_machine):
    time_machine.move_to("2027-03-20T10:00Z")
    invoice = seven.agreed(delivered_on=date(2027, 6, 1), net_pence=140_000, vat_pence=0)
    time_machine.move_to("2027-04-06T10:00Z")
    invoice = SharedInvoice.objects.get(pk=invoice.pk)
    invoice.net_pence, parts = 150_000, seven.parts | {seven.schools[2]: 3}

    actions.redraft(invoice, parts=parts, payers={seven.schools[0]: (150_000, 0)}, by=seven.organiser)

    assert len(Statement(seven.schools[1], OLD).commitments) == 1


@pytest.mark.parametrize(
    ("kind", "month", "pence"), [("trust", 9, 10_000), ("council", 4, 10_000), ("employer", 4, 12_000)]
)
def test_the_year_of_a_partner_and_whether_vat_costs_it_anything(db, kind, month, pence):
    partner = factories.partner("Oak", kind=kind)

    assert years(partner, date(2026, 11, 23))[0].starts_on == date(2026, month, 1)
    assert cost_of(Share(school=partner, net_pence=10_000, vat_pence=2_000)) == pence


@pytest.mark.parametrize(("day", "is_said"), [("2027-02-15", False), ("2027-04-06", True), ("2027-07-01", False)])
def test_at_the_year_end_the_statement_says_what_is_not_on_it_yet(seven, sign_in, day, is_said):
    with time_machine.travel(f"{day}T12:00Z"):
        shown = words(sign_in(seven.heads[1]).get(page("statement", seven.schools[1]), {"year": "2026-04"}))

    assert ("8 April at the earliest for shared staff" in shown) == is_said
