"""The Catholic partnership's year: a course for 21 schools of two authorities, from the invoice to the statements."""

import io

import openpyxl
import pytest
from playwright.sync_api import expect

from clusters.models import School
from clusters.permissions.table import Job
from ledger.models import Recharge, Share, SharedInvoice
from ledger.payments import actions as payments
from ledger.shares.actions import agree
from tests import factories
from tests.browser.axe import PHONE, assert_fits, look
from tests.browser.clicks import follow, press

pytestmark = [pytest.mark.trial, pytest.mark.full_dose, pytest.mark.django_db(transaction=True)]

COURSE = "IOSH Managing Safely"


@pytest.fixture
def partnership(db):
    """Twenty schools with their head teachers. The 19th is an academy, the 20th in another authority."""
    schools = [factories.school(f"St {name} School", urn=201 + number) for number, name in enumerate(NAMES)]
    academy, elsewhere = schools[18], schools[19]
    academy.type, elsewhere.authority = "Academy converter", factories.authority("991", "Westfold")
    academy.save()
    elsewhere.save()
    for school in schools:
        factories.post(factories.person(f"head@{school.urn}.example", f"Head teacher, {school}"), school)
    return factories.cluster("Catholic Schools Partnership", *schools)


NAMES = ["Agnes", "Aidan", "Alban", "Ambrose", "Anne", "Bede", "Benedict", "Brigid", "Clare", "Cuthbert", "David"]
NAMES += ["Edmund", "Francis", "Helen", "Hilda", "Joseph", "Luke", "Margaret", "Monica", "Oswald"]


@pytest.fixture
def sbm(partnership):
    """Business manager of the partnership and of St Agnes, which pays the trainer."""
    person = factories.person("sbm@201.example", "Business manager, St Agnes")
    factories.post(person, partnership, Job.CLUSTER_SBM)
    factories.post(person, school(201), Job.SBM)
    return person


def school(urn):
    return School.objects.get(urn=urn)


def head_of(urn):
    return school(urn).posts.get(job=Job.HEAD).user


def test_a_year_of_a_partnership(open_page, sign_in_page, partnership, sbm, time_machine):
    time_machine.move_to("2026-10-05T09:00Z")
    office = sign_in_page(open_page(), sbm)

    add_the_invoice(office)
    agree_on_the_phone(sign_in_page(open_page(PHONE), head_of(202)))
    the_others_agree()
    issue_the_recharges(office)
    pay_a_part(sign_in_page(open_page(PHONE), head_of(203)))
    one_joins_and_one_leaves(office, partnership)
    time_machine.move_to("2026-12-01T09:00Z")
    remind_and_settle(sign_in_page(open_page(), sbm))
    confirm_all(sign_in_page(open_page(PHONE), head_of(201)))
    read_the_statements(open_page, sign_in_page)


def add_the_invoice(page):
    page.goto("/costs/")
    assert_fits(page)
    press(page, "Add a shared invoice")
    page.get_by_label("What was bought").fill(COURSE)
    page.get_by_label("Supplier", exact=False).first.fill("Safety Training Ltd")
    page.get_by_label("Cost without VAT").fill("8,400")
    page.get_by_label("VAT (optional)", exact=True).fill("1680")
    page.get_by_label("Who paid the supplier?").select_option("St Agnes School")
    expect(page.locator("#look")).to_contain_text("£420.00")
    expect(page.locator("#look")).to_contain_text("With VAT, by invoice: St Monica School (£504.00)")
    look(page)
    press(page, "Ask 19 schools to agree")
    expect(page.get_by_role("main")).to_contain_text("Waiting for replies")
    look(page)


def agree_on_the_phone(page):
    """Two presses from home."""
    page.goto("/")
    follow(page, f"share of {COURSE}")
    look(page)
    press(page, "Agree £420.00")
    expect(page.get_by_role("main")).to_contain_text("Agreed")


def the_others_agree():
    for share in Share.objects.asked().unanswered().for_listing():
        agree(share, by=share.school.posts.get(job=Job.HEAD).user)


def issue_the_recharges(page):
    page.goto("/costs/")
    follow(page, "issue the recharges")
    press(page, "Issue the recharges")
    expect(page.get_by_role("main")).to_contain_text("The recharges have been issued.")
    look(page)


def pay_a_part(page):
    page.goto("/")
    follow(page, "Pay £420.00")
    assert_fits(page)
    press(page, "Record a payment")
    page.get_by_label("Amount paid").fill("200")
    page.get_by_label("reference").fill("JNL 12")
    press(page, "Record the payment")
    expect(page.get_by_role("main")).to_contain_text("JNL 12")
    payments.confirm(Recharge.objects.get(debtor_school__urn=203).payments.get(), by=head_of(201))


def one_joins_and_one_leaves(page, partnership):
    """The supplier's bill was £150.00 too high, too."""
    late = factories.school("St Winefride School", urn=221)
    factories.post(factories.person("head@221.example"), late)
    factories.membership(partnership, late)
    page.goto(SharedInvoice.objects.get().get_absolute_url())
    follow(page, "Correct it")
    page.get_by_label("Cost without VAT").fill("8,250")
    page.get_by_label("VAT (optional)", exact=True).fill("1,650")
    page.get_by_label("Why are you correcting it?").fill("Misprint; St Winefride joined, and St Aidan left")
    page.get_by_label("St Winefride School").check()
    page.get_by_label("St Aidan School").uncheck()
    press(page, "Continue")
    expect(page.get_by_role("row", name="St Winefride")).to_contain_text("£412.50")
    expect(page.get_by_role("row", name="St Aidan")).to_contain_text("−£420.00")
    look(page)
    press(page, "Save the correction")
    the_others_agree()
    page.reload()
    press(page, "Issue the recharges")
    press(page, "Issue the recharges")
    assert Recharge.objects.get(debtor_school__urn=202, net_pence__gt=0).status == "Cancelled"


def remind_and_settle(page):
    page.goto("/costs/owed/")
    expect(page.get_by_role("main")).to_contain_text("of it is overdue")
    look(page)
    press(page, "Remind St Alban")
    expect(page.get_by_role("main")).to_contain_text("We’re reminding St Alban School.")
    owed = Recharge.objects.unpaid().for_listing()
    lines = [f"01/12/2026,{each.reference},{each.unrecorded_pence / 100:.2f}" for each in owed]
    page.goto("/costs/payments/match/")
    file = {
        "name": "ledger.csv",
        "mimeType": "text/csv",
        "buffer": "\n".join(["Date,Reference,Amount", *lines]).encode(),
    }
    page.locator("input[type=file]").set_input_files(file)
    press(page, "Show the payments")
    look(page)
    press(page, "Mark as paid")
    expect(page.get_by_role("main")).to_contain_text("marked as paid")


def confirm_all(page):
    page.goto("/costs/payments/")
    look(page)
    press(page, "Confirm")
    expect(page.get_by_role("main")).to_contain_text("Confirmed: £")
    assert not Recharge.objects.unpaid().exists()


def read_the_statements(open_page, sign_in_page):
    """Of a maintained school and the academy. All files add up to the supplier’s invoice to the penny."""
    for urn, year in (
        (203, "April 2026 to March 2027"),
        (219, "September 2026 to August 2027"),
    ):
        page = sign_in_page(open_page(), head_of(urn))
        page.goto(f"/schools/{school(urn).pk}/statement/")
        expect(page.get_by_role("main")).to_contain_text(year)
        expect(page.get_by_role("main")).to_contain_text(COURSE)
        look(page)
    net = vat = 0
    for payer in School.objects.filter(urn__gte=202):
        page = sign_in_page(open_page(), head_of(payer.urn))
        file = page.request.get(f"/schools/{payer.pk}/statement.xlsx").body()
        sheet = openpyxl.load_workbook(io.BytesIO(file)).active
        header = [cell.value for cell in sheet[1]]
        for row in sheet.iter_rows(min_row=2, values_only=True):
            line = dict(zip(header, row, strict=True))
            net, vat = net + round(line["Net"] * 100), vat + round(line["VAT"] * 100)
    own = Share.objects.of_school(school(201)).total()
    assert (net + own[0], vat + own[1]) == (825_000, 165_000)
