"""Shared invoices: drafted, changed, withdrawn, asked about, issued and cancelled, to the penny."""

from datetime import date, timedelta

import pytest
from django.core.exceptions import ValidationError
from django.utils import timezone

from clusters.models import HistoryLine
from clusters.permissions.table import Job
from common import school_days
from common.editing import Overtaken
from ledger import actions
from ledger.corrections.actions import correct
from ledger.funds.actions import open_fund
from ledger.models import Fund, PaidLine, Recharge, Share, SharedInvoice
from ledger.payments import actions as payments
from ledger.shares import actions as shares
from meetings.terms import closures
from meetings.terms.models import Term
from outbox.models import label_of
from tests import factories
from tests.ledger.conftest import NET, VAT
from tests.ledger.pages import share_of


def history_of(invoice):
    return list(HistoryLine.objects.about(label_of(invoice)).order_by("pk").values_list("text", flat=True))


def owed_for(invoice):
    """{(debtor, creditor): (net, VAT)}, schools by URN, others by name."""
    name = lambda party: getattr(party, "urn", None) or str(party)  # noqa: E731
    return {
        (name(recharge.debtor), name(recharge.creditor)): (recharge.net_pence, recharge.vat_pence)
        for recharge in invoice.recharges.for_listing()
    }


# --- drafting -----------------------------------------------------------------------------------------


def test_a_draft_keeps_who_shares_and_who_paid_and_gets_the_groups_next_number(cast, seven):
    invoice = seven.drafted(about="training.course:17")
    elsewhere = SharedInvoice(group=cast.cluster, title="Hall", net_pence=100, split="equal")

    assert [seven.drafted().number for _ in range(2)] == [2, 3]
    paid = {cast.moss_bank: (100, 0)}
    assert actions.draft(elsewhere, parts={cast.moss_bank: 1}, payers=paid, by=cast.organiser).number == 1
    assert [share.weight for share in invoice.shares.all()] == [2] * 7
    assert list(invoice.paid_lines.values_list("school__urn", "net_pence", "vat_pence")) == [(101, 125_000, 25_000)]
    assert invoice.drafted_by == seven.organiser
    assert history_of(invoice) == ["added the shared invoice “IOSH Managing Safely” of £1,250.00 plus £250.00 VAT"]
    assert SharedInvoice.objects.about("training.course:17").get() == invoice


def test_partners_and_schools_that_have_left_can_share_and_pay(seven):
    college, left = factories.partner("Ashworth College"), factories.school()

    invoice = seven.drafted(parts={**seven.parts, college: 2, left: 2}, payers={college: (125_000, 25_000)})

    assert share_of(invoice, college).net_pence == share_of(invoice, left).net_pence == 13_889
    assert invoice.paid_lines.get().school == college


@pytest.mark.parametrize(
    ("fields", "problem"),
    [
        ({"net_pence": 0, "vat_pence": 0}, "Enter what it cost"),
        ({"net_pence": 100, "vat_pence": -20}, "must be"),
        ({"payers": {}}, "Say who paid the supplier"),
        ({"payers": {0: (124_000, 25_000)}}, "The payments must add up to £1,250.00. The current total is £1,240.00"),
        ({"payers": {0: (125_000, 25_500)}}, "The VAT of the payments must add up to £250.00"),
        ({"payers": {0: (130_000, 25_000), 1: (-5_000, 0)}}, "The payments must be £0.00 or more, like the cost"),
    ],
)
def test_a_draft_that_does_not_add_up_is_refused_and_uses_no_number(seven, fields, problem):
    if "payers" in fields:
        fields = {"payers": {seven.schools[index]: amounts for index, amounts in fields["payers"].items()}}

    with pytest.raises(ValidationError, match=problem):
        seven.drafted(**fields)

    assert not SharedInvoice.objects.exists()
    assert seven.drafted().number == 1


def test_a_fee_goes_into_a_fund_of_its_own_group_and_nobody_paid_a_supplier_for_it(cast, seven):
    theirs = open_fund(Fund(group=cast.cluster, name="Fees"), by=cast.organiser)

    with pytest.raises(ValidationError, match="Fees is not a fund of East cluster"):
        seven.drafted(into_fund=theirs)
    with pytest.raises(ValidationError, match="Fees is not a fund of East cluster"):
        seven.drafted(from_fund=theirs, subsidy_net_pence=100)
    with pytest.raises(ValidationError, match="Leave the payers empty"):
        seven.drafted(into_fund=seven.fund(), payers=seven.payers)


def test_a_closed_group_shares_no_more_costs(seven):
    seven.cluster.closed_at = timezone.now()
    seven.cluster.save()

    with pytest.raises(ValidationError, match="East cluster was closed"):
        seven.drafted()


# --- changing and withdrawing -------------------------------------------------------------------------


def test_only_schools_that_would_pay_more_are_asked_again(seven, emails_to):
    invoice = seven.asked()
    for index in (1, 2):
        shares.agree(share_of(invoice, seven.schools[index]), by=seven.heads[index])
    shares.query(share_of(invoice, seven.schools[3]), reason="We booked one place", by=seven.heads[3])
    parts = seven.parts | {seven.schools[2]: 5, seven.schools[3]: 1}

    actions.redraft(invoice, parts=parts, payers=seven.payers, by=seven.organiser, seen=1)

    invoice = SharedInvoice.objects.for_guard().get()
    assert (invoice.number, invoice.version, invoice.status) == (1, 2, "Waiting for replies")
    answers = {share.school: share.answer for share in invoice.shares.all()}
    assert answers[seven.schools[1]].is_agreed
    assert answers[seven.schools[2]] is None
    assert answers[seven.schools[3]].reply == "Your share is now £78.12."
    assert [email.state for email in emails_to(seven.heads[1])] == ["queued"]
    assert [email.state for email in emails_to(seven.heads[2])] == ["withdrawn", "queued"]
    assert emails_to(seven.heads[2])[-1].subject.startswith("Changed: agree your share")
    assert "It was £178.57 plus £35.72 VAT before" in emails_to(seven.heads[2])[-1].text


def test_a_school_that_agreed_is_asked_again_when_it_would_pay_more_or_someone_else(seven):
    """Its share stays as it is, but what it paid the supplier itself no longer counts, or another school is paid."""
    first, second, third = seven.schools[:3]
    invoice = seven.agreed(payers={first: (NET - 10_000, VAT), second: (10_000, 0)})

    actions.redraft(invoice, parts=seven.parts, payers=seven.payers, by=seven.organiser)
    assert [share.school for share in invoice.shares.unanswered().needing_agreement()] == [second]

    shares.agree(share_of(invoice, second), by=seven.heads[1])
    actions.redraft(invoice, parts=seven.parts, payers={third: (NET, VAT)}, by=seven.organiser)
    assert invoice.shares.unanswered().needing_agreement().count() == 5
    assert share_of(invoice, first).answer.given_by == seven.organiser


def test_a_detail_that_changes_no_share_keeps_every_answer(seven, emails_to):
    invoice = seven.agreed()
    invoice.invoice_reference = "INV-7"

    actions.redraft(invoice, parts=seven.parts, payers=seven.payers, by=seven.organiser, seen=1)

    assert SharedInvoice.objects.ready_to_issue() == [invoice]
    assert len(emails_to(seven.heads[1])) == 1


def test_a_school_that_pays_without_sharing_keeps_its_answer_too(seven):
    """It got the supplier's credit, which belongs to another school."""
    parts, payers = {seven.schools[1]: 1}, {seven.schools[2]: (-7_000, 0)}
    invoice = seven.asked(parts=parts, payers=payers, net_pence=-7_000, vat_pence=0)
    shares.query(share_of(invoice, seven.schools[2]), reason="Is this ours?", by=seven.heads[2])

    actions.redraft(invoice, parts=parts, payers=payers, by=seven.organiser)

    assert share_of(invoice, seven.schools[2]).answer.is_question


def test_whoever_changes_it_learns_that_someone_else_did_meanwhile(seven):
    invoice = seven.drafted()
    actions.redraft(invoice, parts=seven.parts, payers=seven.payers, by=seven.organiser, seen=1)

    with pytest.raises(Overtaken):
        actions.redraft(invoice, parts=seven.parts, payers=seven.payers, by=seven.heads[0], seen=1)


def test_withdrawing_tells_the_schools_that_were_asked(seven, emails_to, news_to):
    actions.withdraw(seven.drafted(), by=seven.organiser)
    assert news_to(seven.heads[3]) == []

    invoice = actions.withdraw(seven.asked(), by=seven.organiser)

    assert invoice.is_withdrawn
    assert [email.state for email in emails_to(seven.heads[3])] == ["withdrawn"]
    assert news_to(seven.heads[3]) == ["IOSH Managing Safely: Withdrawn: there is nothing to agree or pay for this one"]


def test_what_is_issued_or_withdrawn_is_neither_changed_nor_withdrawn_nor_issued_again(seven):
    withdrawn = actions.withdraw(seven.drafted(), by=seven.organiser)

    for invoice, problem in ((seven.issued(), "The recharges are issued"), (withdrawn, "This was withdrawn")):
        for action in (actions.withdraw, actions.ask, actions.issue):
            with pytest.raises(ValidationError, match=problem):
                action(invoice, by=seven.organiser)
        with pytest.raises(ValidationError, match=problem):
            actions.redraft(invoice, parts=seven.parts, payers=seven.payers, by=seven.organiser)


# --- asking -------------------------------------------------------------------------------------------


def test_schools_have_ten_school_days_to_answer_or_more(seven):
    today, authority = timezone.localdate(), seven.cluster.authority
    for first, last in (-40, 3), (14, 60):  # holidays lie between
        days = {"first_day": today + timedelta(days=first), "last_day": today + timedelta(days=last)}
        Term.objects.create(authority=authority, **days)
    earliest = closures.school_day_after(today, 10, authority=authority)
    assert earliest > school_days.after(today, 10)
    later, earlier = earliest + timedelta(days=1), earliest - timedelta(days=1)

    invoice = seven.asked()

    assert invoice.answer_by == earliest
    assert actions.ask(seven.drafted(), answer_by=later, by=seven.organiser).answer_by == later
    with pytest.raises(ValidationError, match="at least 10 school days"):
        actions.ask(seven.drafted(), answer_by=earlier, by=seven.organiser)
    with pytest.raises(ValidationError, match="The schools were asked on"):
        actions.ask(invoice, by=seven.organiser)


def test_a_partner_is_neither_asked_nor_made_to_pay(seven):
    college = factories.partner("Ashworth College")
    shared = seven.drafted(parts={seven.schools[0]: 1, college: 1})
    credited = seven.drafted(net_pence=-7_000, vat_pence=0, payers={college: (-7_000, 0)})

    for invoice in (shared, credited):
        with pytest.raises(ValidationError, match="Ashworth College can’t agree costs here yet"):
            actions.ask(invoice, by=seven.organiser)

    assert not SharedInvoice.objects.asked().exists()


# --- issuing the recharges ----------------------------------------------------------------------------


def test_the_recharges_of_the_first_course_are_right_to_the_penny(seven):
    invoice = seven.issued()

    shared = {share.school.urn: (share.net_pence, share.vat_pence) for share in invoice.shares.by_member()}
    odd = {102: (17_858, 3_572), 103: (17_857, 3_572), 104: (17_857, 3_572)}
    assert shared == dict.fromkeys(range(101, 108), (17_857, 3_571)) | odd
    assert owed_for(invoice) == {(urn, 101): amounts for urn, amounts in shared.items() if urn != 101}
    assert (invoice.issued_by, invoice.posting_on) == (seven.organiser, timezone.localdate())
    assert history_of(invoice)[-1] == "issued the recharges for “IOSH Managing Safely”"


def test_they_are_issued_on_a_day_of_choice_and_take_as_many_queries_for_seven_schools_as_for_two(
    seven, django_assert_max_num_queries
):
    two, all_seven = seven.agreed(parts=dict.fromkeys(seven.schools[:2], 1)), seven.agreed()

    for invoice in (two, all_seven):
        with django_assert_max_num_queries(18):
            invoice = actions.issue(invoice, posting_on=date(2026, 3, 31), by=seven.organiser)
        assert invoice.posting_on == date(2026, 3, 31)


def test_they_wait_until_every_school_agreed_whatever_decision_is_named(seven):
    invoice = seven.drafted(decision=factories.decision(seven.cluster, seven.organiser))
    with pytest.raises(ValidationError, match="Ask the schools to agree first"):
        actions.issue(invoice, by=seven.organiser)

    actions.ask(invoice, by=seven.organiser)
    for share in invoice.shares.needing_agreement().by_member()[:4]:
        shares.agree(share, by=seven.organiser)
    with pytest.raises(ValidationError, match="Wait for School 106 and School 107 to agree"):
        actions.issue(invoice, by=seven.organiser)

    shares.query(share_of(invoice, seven.schools[2]), reason="We booked one place", by=seven.heads[2])
    with pytest.raises(ValidationError, match="School 103 asked a question"):
        actions.issue(invoice, by=seven.organiser)
    assert not SharedInvoice.objects.ready_to_issue()

    for share in invoice.shares.needing_agreement():
        shares.agree(share, by=seven.organiser)
    assert SharedInvoice.objects.ready_to_issue() == [invoice]
    assert actions.issue(invoice, by=seven.organiser).is_issued


def test_several_payers_are_each_owed_what_they_paid_beyond_their_share(seven):
    invoice = seven.issued(payers={seven.schools[0]: (75_000, 15_000), seven.schools[6]: (50_000, 10_000)})

    assert owed_for(invoice) == {
        (102, 101): (17_858, 3_572),
        (103, 101): (17_857, 3_572),
        (104, 101): (17_857, 3_572),
        (105, 101): (3_571, 713),
        (105, 107): (14_286, 2_858),
        (106, 107): (17_857, 3_571),
    }


def test_a_suppliers_credit_goes_back_the_way_the_cost_came_but_nobody_pays_it_unasked(seven):
    assert owed_for(seven.issued(net_pence=-7_000, vat_pence=-1_400)) == {
        (urn, 101): (-1_000, -200) for urn in range(102, 108)
    }

    credit = seven.drafted(parts={seven.schools[1]: 1}, net_pence=-7_000, vat_pence=0)
    assert [share.school for share in credit.shares.needing_agreement()] == [seven.schools[0]]


def test_over_seven_equal_invoices_nobody_pays_a_penny_more(seven):
    paid = dict.fromkeys(range(101, 108), 0)
    for _ in range(7):
        for share in seven.drafted(net_pence=10_000, vat_pence=0).shares.by_member():
            paid[share.school.urn] += share.net_pence

    assert set(paid.values()) == {10_000}


# --- cancelling and crediting -------------------------------------------------------------------------


def test_a_credit_note_mirrors_every_line(seven):
    invoice = seven.issued(about="training.course:17", cfr_code="E09")

    mirror = actions.cancel(invoice, reason="Wrong supplier", by=seven.heads[0])

    assert (mirror.number, mirror.cancels, mirror.about, mirror.cfr_code) == (2, invoice, "training.course:17", "E09")
    assert (mirror.reason, mirror.issued_by, mirror.drafted_by) == ("Wrong supplier", seven.heads[0], seven.heads[0])
    for lines in ("shares", "paid_lines"):
        forth, back = (getattr(each, lines).by_member() for each in (invoice, mirror))
        assert [(line.school, -line.net_pence, -line.vat_pence) for line in forth] == [
            (line.school, line.net_pence, line.vat_pence) for line in back
        ]
    assert owed_for(mirror) == {pair: (-net, -vat) for pair, (net, vat) in owed_for(invoice).items()}
    assert [SharedInvoice.objects.for_guard().get(pk=each.pk).status for each in (invoice, mirror)] == [
        "Cancelled",
        "Credit",
    ]
    for model in (Share, PaidLine):
        assert model.objects.of_school(seven.schools[0]).total() == (0, 0)


def test_no_cost_is_issued_for_a_partner_where_nobody_has_joined(seven):
    college = factories.partner("East College")
    factories.membership(seven.cluster, college)
    invoice = seven.drafted(parts={college: 1}, payers={college: (NET, VAT)})  # it owes nobody, so it isn't asked

    with pytest.raises(ValidationError, match="East College can’t agree costs here yet"):
        actions.issue(invoice, by=seven.organiser)


def test_what_was_not_paid_is_no_longer_owed_and_what_was_paid_goes_back(seven):
    invoice = seven.issued()
    seven.pay(invoice.recharges.get(debtor_school=seven.schools[1]))

    mirror = actions.cancel(invoice, reason="Wrong supplier", by=seven.organiser)

    back = Recharge.objects.unpaid().get()
    assert (back.invoice, back.debtor, back.payable_pence) == (mirror, seven.schools[1], -17_858)
    assert all(recharge.cancelled_at for recharge in invoice.recharges.exclude(debtor_school=seven.schools[1]))


def test_the_school_that_was_paid_decides_whether_it_is_cancelled(seven, steward):
    invoice = seven.issued()
    payment = seven.pay(invoice.recharges.get(debtor_school=seven.schools[1]))

    for person in (steward, seven.heads[1]):
        with pytest.raises(ValidationError) as refusal:
            actions.cancel(invoice, reason="Wrong supplier", by=person)
        assert refusal.value.messages == [
            "Ask the business manager of School 101 to cancel it, or to return the money so that the payments can be "
            "undone."
        ]

    payments.undo(payment, reason="Returned", by=seven.heads[1])
    actions.cancel(invoice, reason="Wrong supplier", by=steward)
    assert not Recharge.objects.unpaid().exists()


def test_who_works_at_a_school_that_would_pay_does_not_cancel_it(seven, steward):
    invoice = seven.issued()
    factories.post(steward, seven.schools[1], Job.DEPUTY)

    with pytest.raises(ValidationError, match="Ask the business manager of School 101 to cancel it"):
        actions.cancel(invoice, reason="Wrong supplier", by=steward)


@pytest.mark.parametrize("job", ["organiser", "business manager"])
def test_those_who_manage_the_groups_money_decide_about_a_fund_and_where_nobody_owes_anything(seven, steward, job):
    manager = seven.organiser if job == "organiser" else steward
    fee = seven.issued(into_fund=seven.fund(), net_pence=70_000, vat_pence=0)
    own = seven.issued(parts={seven.schools[0]: 1})

    for invoice, head in (fee, seven.heads[0]), (own, seven.heads[1]):
        with pytest.raises(ValidationError, match="Ask an organiser or the business manager of the group"):
            actions.cancel(invoice, reason="Wrong amount", by=head)
        assert actions.cancel(invoice, reason="Wrong amount", by=manager).is_credit_note


def test_only_what_is_issued_and_confirmed_can_be_cancelled_once_and_for_a_reason(seven):
    draft, invoice, waiting = seven.drafted(), seven.issued(), seven.issued()
    payments.record(waiting.recharges.first(), reference="J1", by=seven.heads[1])
    with pytest.raises(ValidationError, match="Enter a reason for cancelling"):
        actions.cancel(invoice, reason=" ", by=seven.organiser)
    mirror = actions.cancel(invoice, reason="Wrong supplier", by=seven.organiser)

    for row, problem in [
        (draft, "haven’t been issued yet"),
        (invoice, f"already been cancelled, by number {mirror.number}"),
        (mirror, "This is a credit"),
        (waiting, "Confirm or undo it first"),
    ]:
        with pytest.raises(ValidationError, match=problem):
            actions.cancel(row, reason="Once more", by=seven.organiser)


# --- who reads of it ----------------------------------------------------------------------------------


def test_the_history_of_the_group_says_nothing_of_its_costs(seven):
    """Members without a budget and officers without a grant read that history; a shared invoice has one of its own."""
    invoice = seven.asked(parts=dict.fromkeys(seven.schools[1:2], 1))
    share = invoice.shares.get()
    shares.query(share, reason="We booked one place", by=seven.heads[1])
    shares.agree(share, by=seven.heads[1])
    actions.issue(invoice, by=seven.organiser)
    seven.pay(invoice.recharges.get())
    correct(invoice, parts={seven.schools[0]: 1}, reason="All withdrew", by=seven.organiser)

    assert not HistoryLine.objects.of_group(seven.cluster).filter(about__startswith="ledger.invoice").exists()
    assert len(history_of(invoice)) == 7


def test_a_fund_pays_no_more_than_the_invoice(seven):
    with pytest.raises(ValidationError, match="can’t pay more than the invoice"):
        seven.drafted(from_fund=seven.fund(), net_pence=100_000, subsidy_net_pence=100_001)
