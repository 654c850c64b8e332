"""Files that were loaded into a finance system still add up, whatever happens afterwards."""

import csv
import io
import re
from datetime import date
from decimal import Decimal

import pytest

from clusters.tasks import tell_namesakes_apart
from ledger import actions
from ledger.models import Recharge
from ledger.payments import actions as payments
from tests import factories
from tests.ledger.conftest import seven
from tests.ledger.pages import page
from tests.ledger.recharges.test_recharges import on_paper
from tests.ledger.recharges.test_sheets_and_reminders import small_amounts_wait
from tests.ledger.test_afterwards import corrected, for_one_school
from tests.pages import day_in, press, text
from tests.present import now

__all__ = ["now", "seven"]


def rows_of(response):
    return list(csv.DictReader(io.StringIO(response.content.decode("utf-8-sig"))))


def files_of(client, recharge):
    """The rows of each file that its page offers."""
    links = re.findall(r'href="([^"]+\.csv\?school=\d+)"', text(client.get(recharge.get_absolute_url())))
    return [rows_of(client.get(link)) for link in links]


def cost(rows):
    return sum(Decimal(row["Debit"] or 0) - Decimal(row["Credit"] or 0) for row in rows)


@pytest.mark.parametrize("paid_pence", [0, 3_000])
@pytest.mark.parametrize("amounts", [[0], [6_000], [15_000, 4_000]])
def test_files_add_up_whether_they_are_loaded_at_once_or_at_the_end(seven, sign_in, amounts, paid_pence):
    client, invoice = sign_in(seven.heads[1]), for_one_school(seven, 10_000)
    first = invoice.recharges.get()
    loaded = files_of(client, first)
    if paid_pence:
        payment = payments.record(first, pence=paid_pence, reference="J1", by=seven.heads[1])
        payments.confirm(payment, by=seven.heads[0])

    for pence in amounts:
        change = corrected(seven, invoice, pence) if pence else actions.cancel(invoice, reason="No", by=seven.organiser)
        loaded += files_of(client, change.recharges.get())

    assert sum(map(cost, loaded)) * 100 == amounts[-1]
    assert [rows for each in Recharge.objects.order_by("pk") for rows in files_of(client, each)] == loaded


def test_a_small_amount_that_waits_is_in_one_file(seven, sign_in):
    small_amounts_wait(seven)
    client = sign_in(seven.heads[1])

    loaded = [files_of(client, for_one_school(seven, pence).recharges.get())[0] for pence in (400, 10_000)]

    assert list(map(cost, loaded)) == [4, 100]


def test_who_works_for_both_schools_gets_a_file_for_each(seven, sign_in):
    factories.post(seven.organiser, seven.schools[1], "sbm")
    recharge = for_one_school(seven, 10_000).recharges.get()

    assert list(map(cost, files_of(sign_in(seven.organiser), recharge))) == [100, -100]


@pytest.mark.parametrize(("paid_pence", "moved"), [(0, "£0.00"), (3_000, "£30.00")])
def test_the_sheet_of_a_cancelled_journal_moves_only_what_was_paid(seven, paid_pence, moved):
    invoice = for_one_school(seven, 10_000)
    recharge = invoice.recharges.get()
    if paid_pence:
        payment = payments.record(recharge, pence=paid_pence, reference="J1", by=seven.heads[1])
        assert "£30.00 is recorded as paid" in on_paper(recharge)
        payments.confirm(payment, by=seven.heads[0])

    actions.cancel(invoice, reason="Twice", by=seven.organiser)

    assert f"To be moved {moved}" in on_paper(recharge)


def test_the_email_says_when_a_recharge_goes_into_an_earlier_year(seven, sign_in, emails_to, now):
    now.move_to("2027-05-10T10:00Z")
    invoice, client = seven.agreed(invoiced_on=date(2027, 5, 4)), sign_in(seven.organiser)

    press(client, client.get(page("issue", invoice)), **day_in("posting_on", date(2027, 3, 31)))

    assert "posted on Wednesday 31 March 2027" in emails_to(seven.heads[1])[-1].text


def test_two_schools_of_one_name_are_two_contacts_for_xero(seven, sign_in):
    for school, town in zip(seven.schools[1:3], ["Bury", "Leigh"], strict=True):
        school.name, school.town = "Sacred Heart", town
        school.save()
    tell_namesakes_apart()
    seven.issued(parts=dict.fromkeys(seven.schools[1:3], 1))

    rows = rows_of(sign_in(seven.heads[0]).get(page("statement_csv", seven.schools[0]), {"layout": "xero"}))

    assert {row["*ContactName"] for row in rows} == {"Sacred Heart, Bury", "Sacred Heart, Leigh"}


def test_the_groups_file_counts_nothing_that_was_withdrawn(seven, sign_in):
    actions.withdraw(seven.drafted(), by=seven.organiser)
    seven.issued()

    rows = rows_of(sign_in(seven.organiser).get(page("accounts_csv", seven.cluster)))

    assert [row["Net"] for row in rows] == ["1250.00", ""]
