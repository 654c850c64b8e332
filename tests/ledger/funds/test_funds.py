"""A group's fund: fees go in, money comes out, and it is never overdrawn."""

import csv
import io
from datetime import date

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse
from django.utils import timezone

from clusters.models import HistoryLine, School
from clusters.permissions.table import Job
from ledger import actions, home
from ledger.corrections.actions import correct
from ledger.finance.files import file_of
from ledger.funds.actions import enter
from ledger.models import Fund, Recharge, SharedInvoice
from ledger.payments import actions as payments
from ledger.shares.actions import agree
from outbox.models import label_of
from tests import factories
from tests.ledger.pages import page
from tests.ledger.recharges.test_recharges import let_it_be_late, on_paper
from tests.pages import press, queries, send, submit, words

TAKEN_OUT = {"vat_pence": 0, "split": "exact"}


def test_a_group_has_one_fund_of_a_name(seven):
    fund = seven.fund("Fees")

    assert Fund.objects.for_listing().get().balance_pence == 0
    assert HistoryLine.objects.about(label_of(fund)).get().text == "opened the fund “Fees”"
    with pytest.raises(ValidationError, match="The group already has a fund with this name"):
        seven.fund("Fees")


def test_fees_go_in_and_money_comes_out_but_never_more_than_is_there(seven, sign_in):
    fund = seven.fund()
    fee = seven.issued(title="Fee", into_fund=fund, net_pence=70_000, vat_pence=0, split="equal")
    assert {
        (recharge.creditor, recharge.payable_pence, recharge.route) for recharge in fee.recharges.for_listing()
    } == {(fund, 10_000, "invoice")}

    subsidy = seven.issued(parts={seven.schools[4]: -20_000}, net_pence=-20_000, into_fund=fund, **TAKEN_OUT)

    recharge = subsidy.recharges.for_listing().get()
    assert (recharge.payer, recharge.payee, recharge.payable_pence) == (fund, seven.schools[4], -20_000)
    assert fund.balance() == 50_000
    text = words(sign_in(seven.heads[1]).get(fund.get_absolute_url()))
    assert "In the fund now £500.00" in text
    assert "£700.00" in text
    assert "£200.00" in text
    with pytest.raises(ValidationError) as refusal:
        seven.issued(parts={seven.schools[4]: -50_001}, net_pence=-50_001, into_fund=fund, **TAKEN_OUT)
    assert refusal.value.messages == [
        "Training fund has £500.00 left, which is less than the £500.01 that this takes out of it."
    ]


def test_a_cancelled_fee_comes_out_again_unless_the_money_is_spent(seven):
    fund = seven.fund()
    first, second = (seven.issued(into_fund=fund, net_pence=70_000, vat_pence=0) for _ in range(2))
    actions.cancel(first, reason="Wrong amount", by=seven.organiser)
    assert fund.balance() == 70_000

    seven.issued(parts={seven.schools[4]: -1}, net_pence=-1, into_fund=fund, **TAKEN_OUT)

    with pytest.raises(ValidationError, match=r"Training fund has £699\.99"):
        actions.cancel(second, reason="Wrong amount", by=seven.organiser)
    assert fund.balance() == 69_999


def test_a_fund_pays_part_of_an_invoice_and_promises_no_pound_twice(seven, sign_in):
    fund = seven.fund()
    enter(fund, pence=100_000, text="Opening balance", by=seven.organiser)
    helped = {"from_fund": fund, "subsidy_net_pence": 70_000, "vat_pence": 25_000}

    invoice = seven.asked(**helped)

    assert sum(share.net_pence for share in invoice.shares.all()) == 55_000
    assert (fund.balance(), *fund.held_back()) == (100_000, 70_000, 0)
    with pytest.raises(ValidationError, match=r"Training fund has £300\.00 left"):
        seven.asked(**helped)
    for pence, problem in (100_001, r"Training fund has £1,000\.00 left"), (125_001, "more than the invoice"):
        more = SharedInvoice.objects.get(pk=invoice.pk)
        more.subsidy_net_pence = pence
        with pytest.raises(ValidationError, match=problem):
            actions.redraft(more, parts=seven.parts, payers=seven.payers, by=seven.organiser)
    for share in invoice.shares.needing_agreement():
        agree(share, by=seven.organiser)
    actions.issue(invoice, by=seven.organiser)
    recharge = invoice.recharges.get(debtor_fund=fund)
    assert (recharge.creditor, recharge.payable_pence) == (seven.schools[0], 70_000)
    assert (fund.balance(), *fund.held_back()) == (30_000, 0, 0)
    actions.cancel(invoice, reason="Wrong supplier", by=seven.organiser)
    assert fund.balance() == 100_000


def test_nobody_takes_money_out_of_a_fund_for_their_own_school_alone(seven, steward):
    """The business manager of the group and of the first school lowers its fee, or lets the fund pay its costs."""
    fund, own = seven.fund(), seven.schools[0]
    fee = seven.issued(
        into_fund=fund, net_pence=70_000, vat_pence=0, split="exact", parts=dict.fromkeys(seven.schools, 10_000)
    )
    parts = dict.fromkeys(seven.schools, 10_000) | {own: 1}
    lower = correct(fee, totals=(60_001, 0), parts=parts, reason="Too much", by=seven.organiser)
    helped = seven.drafted(from_fund=fund, subsidy_net_pence=10_000, net_pence=10_000, vat_pence=0, parts={own: 1})

    for invoice in (lower, helped):
        with pytest.raises(ValidationError, match="Someone else who manages the group’s money must issue this"):
            actions.issue(invoice, by=seven.organiser)
        assert actions.issue(invoice, by=steward).is_issued


def test_neither_a_school_that_pays_nothing_nor_ones_own_second_school_agrees_for_a_fund(seven):
    own, also_own, other = seven.schools[:3]
    factories.post(seven.organiser, also_own, Job.SBM)
    fund = seven.fund()
    enter(fund, pence=100_000, text="Opening balance", by=seven.organiser)

    with pytest.raises(ValidationError, match="School 101 gets money from a fund"):
        seven.issued(from_fund=fund, subsidy_net_pence=100_000, parts={own: 1, also_own: 1, other: 0})


@pytest.mark.parametrize("fees", [1, 5])
def test_queries_of_a_fund(seven, sign_in, fees):
    fund = seven.fund()
    for _ in range(fees):
        seven.issued(into_fund=fund)

    assert queries(sign_in(seven.heads[1]), fund.get_absolute_url()) == 7


def test_exact_amounts_add_up_to_what_the_fund_does_not_pay(seven, sign_in):
    fund, client = seven.fund(), sign_in(seven.organiser)
    enter(fund, pence=100_000, text="Opening balance", by=seven.organiser)

    def add(each):
        typed = {f"figure_school_{school.urn}": each for school in seven.schools}
        typed |= {"title": "Course", "net": "700", "split": "exact", "from_fund": fund.pk, "subsidy": "70"}
        return words(press(client, client.get(page("draft", seven.cluster)), "save", **typed))

    assert "less what the fund pays. £700.00 of £630.00: £70.00 too much" in add("100")
    add("90")
    assert SharedInvoice.objects.get().shared_net_pence == 63_000


def test_going_back_to_correct_an_entry_adds_no_second_one(seven, sign_in):
    fund, client = seven.fund(), sign_in(seven.organiser)
    form = client.get(page("enter_fund", fund))
    press(client, form, amount="5000", text="Opening balance")
    press(client, form, amount="500", text="Opening balance")
    assert fund.lines.count() == 1


def test_nobody_cancels_a_fee_that_only_their_own_school_pays(seven, steward):
    fee = seven.issued(into_fund=seven.fund(), net_pence=10_000, vat_pence=0, parts={seven.schools[0]: 1})

    with pytest.raises(ValidationError, match="Ask an organiser at another school"):
        actions.cancel(fee, reason="Let off", by=seven.organiser)
    assert actions.cancel(fee, reason="Let off", by=steward)


def test_what_a_fund_paid_of_a_cancelled_invoice_is_held_back(seven, news_to):
    fund, head = seven.fund(), seven.heads[1]
    enter(fund, pence=100_000, text="Opening balance", by=seven.organiser)
    paid = {"net_pence": 125_000, "vat_pence": 0, "payers": {seven.schools[1]: (125_000, 0)}}
    invoice = seven.issued(from_fund=fund, subsidy_net_pence=50_000, **paid)
    owed = invoice.recharges.get(debtor_fund=fund)
    payments.confirm(payments.record(owed, pence=20_000, reference="J1", by=seven.organiser), by=head)

    actions.cancel(invoice, reason="Wrong", by=head)

    assert fund.unpromised() == 80_000
    assert "£200.00 was already paid, and is to be refunded" in news_to(seven.organiser)[-1]


@pytest.fixture
def helped(seven):
    """Issue a shared invoice of which a fund pays £500 to the second school; return what the fund owes."""

    def issued():
        fund = seven.fund()
        enter(fund, pence=100_000, text="Opening balance", by=seven.organiser)
        paid = {"net_pence": 125_000, "vat_pence": 0, "payers": {seven.schools[1]: (125_000, 0)}}
        return seven.issued(from_fund=fund, subsidy_net_pence=50_000, **paid).recharges.get(debtor_fund=fund)

    return issued


def test_what_a_fund_owes_is_ticked_without_what_the_schools_owe(seven, helped, sign_in):
    owed = helped()

    [thing] = home.to_do_by_kind(seven.organiser)["Pay from a fund"]

    assert sign_in(seven.organiser).get(thing.url).context["ticked"] == [str(owed.pk)]


def test_a_fund_and_an_academy_pay_each_other_by_bank(seven, steward, helped, sign_in, emails_to):
    academy, head = seven.schools[1], sign_in(seven.heads[1])
    School.objects.filter(pk=academy.pk).update(type="Academy converter")
    academy.refresh_from_db()
    owed = helped()
    assert "Training fund pays you £500.00 by bank transfer." in emails_to(seven.heads[1])[-1].text

    press(head, head.get(reverse("ledger:finance", args=[academy.pk])), pay_to="11-22-33 12345678")

    assert emails_to(steward)[-1].subject == f"{academy} has changed how you pay it"
    assert "Bank transfer (no VAT) Where to pay 11-22-33 12345678" in words(head.get(owed.get_absolute_url()))
    paper = on_paper(owed)
    assert ("11-22-33 12345678" in paper, "Journal" in paper) == (True, False)

    seven.pay(owed, confirmed_by=seven.heads[1])
    refund = actions.cancel(owed.invoice, reason="Wrong", by=seven.heads[1]).recharges.get(debtor_fund=owed.debtor)

    assert "Ask the organisers of East cluster how to pay the refund." in words(head.get(refund.get_absolute_url()))
    assert f"{academy} pays this back to the fund" in on_paper(refund)
    assert "The fund pays" not in on_paper(refund) + on_paper(Recharge.objects.get(pk=owed.pk))

    academy.memberships.update(ends_on=timezone.localdate())
    submit(sign_in(seven.organiser), "ledger:terms", seven.cluster.slug, pay_to="66-66-66 66666666")

    assert emails_to(seven.heads[1])[-1].subject == "East cluster has changed how you pay it"


def test_the_only_manager_of_a_fund_does_not_use_up_the_days_reminder(seven, helped, sign_in):
    owed = helped()
    let_it_be_late()

    said = words(
        send(sign_in(seven.organiser), reverse("ledger:group_owed", args=[seven.cluster.slug]), remind=owed.pk)
    )

    assert "Only you manage Training fund." in said


def test_a_fund_and_the_groups_file_show_what_it_paid_on_the_posting_date(seven, sign_in):
    fund = seven.fund()
    seven.issued(title="Fee", into_fund=fund, net_pence=70_000, vat_pence=0, split="equal")
    coach = seven.agreed(title="Coach", from_fund=fund, subsidy_net_pence=40_000)
    seven.asked(title="Not issued", from_fund=fund, subsidy_net_pence=10_000)

    actions.issue(coach, posting_on=date(2026, 10, 31), by=seven.organiser)

    assert fund.lines.get(invoice=coach).entered_on == date(2026, 10, 31)
    file = sign_in(seven.organiser).get(page("accounts_csv", seven.cluster)).content.decode("utf-8-sig")
    rows = [(row["Fund"], row["Into the fund"]) for row in csv.DictReader(io.StringIO(file))]
    assert rows == [("Training fund", amount) for amount in ("", "-400.00", "700.00")]


@pytest.mark.parametrize("layout", ["journal", "arbor"])
def test_a_journal_of_nothing_is_in_no_file(seven, layout):
    first, second, *_ = seven.schools
    fund = seven.fund()
    enter(fund, pence=100_000, text="Opening balance", by=seven.organiser)
    paid = {"net_pence": 120_000, "vat_pence": 12_000, "payers": {first: (60_000, 12_000), second: (60_000, 0)}}
    invoice = seven.issued(parts=dict.fromkeys(seven.schools[:4], 1), from_fund=fund, subsidy_net_pence=40_000, **paid)
    recharges = invoice.recharges.of_school(first).for_statement()
    assert any(not each.payable_pence for each in recharges)

    _, rows = file_of(first, recharges, layout=layout)

    assert len(rows) == sum(bool(each.payable_pence) for each in recharges)


def test_only_the_groups_own_funds_are_offered(seven, sign_in):
    seven.fund()
    Fund.objects.create(group=factories.cluster(area=seven.cluster.authority), name="Hardship fund")

    shown = words(sign_in(seven.organiser).get(page("draft", seven.cluster)))

    assert "Training fund" in shown
    assert "Hardship fund" not in shown
