"""The list of shared invoices, and the accounts of a group."""

import csv
import io
import re

import openpyxl
import pytest
from django.urls import reverse

from common.todo import AT_MOST
from ledger import actions
from ledger.payments.actions import record
from tests import factories
from tests.ledger.pages import page
from tests.pages import queries, text, words


def test_the_list_shows_what_there_is_to_do_and_leads_there(seven, sign_in, cast):
    invoice = seven.asked()

    head = sign_in(seven.heads[1]).get(reverse("ledger:list"))
    outsider = words(sign_in(cast.outsider).get(reverse("ledger:list")))

    assert "School 102 Costs" in words(head)
    assert "School 102’s share of IOSH" in words(head)
    assert 'Reply<span class="hide">: School 102’s share of IOSH Managing Safely</span>' in head.text
    assert invoice.get_absolute_url() in text(head)
    assert "IOSH" not in outsider
    assert "You’re up to date." in outsider
    assert "No shared invoices yet." in outsider


def test_what_there_is_to_do_is_listed_by_kind(seven, sign_in):
    seven.asked()
    seven.issued()

    shown = words(sign_in(seven.heads[1]).get(reverse("ledger:list")))

    assert re.search("Pay what you owe Pay £.* Agree your share Agree to spend £", shown)
    assert "Confirm payments" not in shown
    assert "You’re up to date." not in shown


def test_the_number_of_an_invoice_does_not_run_into_its_date(seven, sign_in):
    invoice = seven.asked()

    shown = words(sign_in(seven.organiser).get(reverse("ledger:list")))

    assert f"{invoice.invoiced_on:%B %Y}, {invoice.group}, number {invoice.number} " in shown


def test_older_ones_are_a_link_away(seven, sign_in):
    for number in range(21):
        seven.drafted(title=f"Course number {number}", parts={seven.schools[0]: 1})
    client = sign_in(seven.organiser)

    newest = client.get(reverse("ledger:list"))
    older = client.get(reverse("ledger:list") + re.search(r"\?before=\d+", text(newest))[0])

    assert "Course number 20" in words(newest)
    assert "Course number 0 " not in words(newest)
    assert "Course number 0 " in words(older)


def test_the_accounts_of_a_group_are_files_too(seven, sign_in):
    actions.cancel(seven.issued(), reason="Twice", by=seven.organiser)
    client = sign_in(seven.organiser)

    names = ("accounts_csv", "accounts_xlsx")
    csv_file, sheet = (client.get(page(name, seven.cluster)).content for name in names)
    credit, row = csv.DictReader(io.StringIO(csv_file.decode("utf-8-sig")))
    cells = [cell.value for cell in openpyxl.load_workbook(io.BytesIO(sheet)).active[3]]

    assert (row["Number"], row["Status"], row["Total"]) == ("1", "Cancelled", "1500.00")
    assert (credit["Number"], credit["Credits or corrects"], credit["Total"]) == ("2", "1", "-1500.00")
    assert (credit["Issued by"], credit["Why it cancels or corrects"]) == (str(seven.organiser), "Twice")
    assert cells[9:12] == [1250, 250, 1500]


def test_a_head_teacher_reads_the_accounts_of_a_group_that_their_school_is_in_without_a_seat(cast, sign_in):
    client, accounts = sign_in(cast.member), page("accounts", cast.governors)

    assert accounts in text(client.get(reverse("ledger:list")))
    assert "No shared invoices yet." in words(client.get(accounts))


@pytest.mark.parametrize("costs", [1, 5])
def test_queries_of_the_lists(seven, sign_in, costs):
    for _ in range(costs):
        seven.asked()
        seven.issued()
    client = sign_in(seven.heads[1])

    assert queries(client, reverse("ledger:list")) == 12
    names = ("accounts", "accounts_csv", "accounts_xlsx")
    assert [queries(client, page(name, seven.cluster)) for name in names] == [7, 6, 6]


def test_lists_and_files_say_that_a_paid_recharge_was_cancelled(seven, sign_in):
    client, school = sign_in(seven.heads[1]), seven.schools[1]
    urls = [reverse(f"ledger:{name}", args=[school.pk]) for name in ("statement", "statement_csv")]
    urls.append(reverse("ledger:owed") + "?show=paid")
    counts = []
    for _ in range(2):
        invoice = seven.issued(parts={school: 1})
        seven.pay(invoice.recharges.get())
        actions.cancel(invoice, reason="Twice", by=seven.organiser)
        counts.append([queries(client, url) for url in urls])

    assert [client.get(url).text.count("Paid, then cancelled") for url in urls] == [2, 2, 2]
    assert counts[0] == counts[1]


def test_the_list_says_how_much_of_the_total_to_pay_it_leaves_out(seven, sign_in):
    first, _ = (seven.issued(net_pence=pence, parts={seven.schools[1]: 1}) for pence in (2000_00, 3000_00))
    client = sign_in(seven.heads[1])
    assert "isn’t listed" not in words(client.get(reverse("ledger:list")))

    record(first.recharges.get(), reference="J1", by=seven.heads[1])

    assert "£2,000.00 of the total to pay isn’t listed below: it’s waiting" in words(client.get(reverse("ledger:list")))

    for _ in range(AT_MOST):
        seven.issued(net_pence=1000_00, parts={seven.schools[1]: 1})

    assert "£3,000.00 of the total to pay isn’t listed below. See" in words(client.get(reverse("ledger:list")))


def test_home_and_costs_add_an_invoice_to_the_same_group(seven, sign_in):
    other = factories.partnership("A partnership", *seven.schools, area=seven.cluster.authority)
    factories.post(seven.organiser, other)
    seven.drafted(group=other)

    for url in "/", reverse("ledger:list"):
        assert page("draft", seven.cluster) in text(sign_in(seven.organiser).get(url))
