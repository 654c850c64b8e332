"""What the database itself refuses, whoever writes to it: raw SQL by the application's own user."""

import pytest
from django.db import IntegrityError, connection, transaction
from django.utils import timezone

from ledger import actions
from ledger.corrections.actions import correct
from ledger.funds.actions import open_fund
from ledger.models import Fund, SharedInvoice
from ledger.payments import actions as payments
from ledger.shares.actions import agree
from tests import factories
from tests.ledger.pages import let_the_day_pass

ISSUING = "issued_at = now(), issued_by_id = {by}, posting_on = current_date"
OWING = "INSERT INTO ledger_recharge (invoice_id, debtor_school_id, {creditor}, net_pence, vat_pence, route, number,"
OWING += " left_pence, to_confirm_pence)"


def run(*statements):
    """Execute raw SQL, and what is looked at when a transaction commits."""
    with transaction.atomic(), connection.cursor() as cursor:
        for sql in statements:
            cursor.execute(sql)
        cursor.execute("SET CONSTRAINTS ALL IMMEDIATE")


def refused_by(constraint, *statements):
    """Whether the database refuses `statements` in the name of `constraint`."""
    with pytest.raises(IntegrityError) as refusal:
        run(*statements)
    return refusal.value.__cause__.diag.constraint_name == constraint


@pytest.fixture
def invoice(seven):
    return seven.issued()


@pytest.fixture
def draft(seven):
    return seven.drafted()


@pytest.fixture
def fund(seven):
    """A fund with £70.00 in it."""
    fund = seven.fund()
    seven.issued(into_fund=fund, net_pence=7_000, vat_pence=0)
    return fund


# --- what is issued stays -----------------------------------------------------------------------------


def test_an_issued_invoice_and_its_lines_are_never_changed_deleted_or_added_to(seven, invoice, draft):
    here, late = f"WHERE invoice_id = {invoice.pk}", factories.school()
    columns, values = "invoice_id, school_id, net_pence, vat_pence", f"{invoice.pk}, {late.pk}, 0, 0"
    changes = ["title = 'Another'", "net_pence = 1", "posting_on = '2020-01-01'", "number = 99", "withdrawn_at = now()"]
    changes.append("issued_at = NULL, issued_by_id = NULL, posting_on = NULL")

    for change in changes:
        assert refused_by(
            "invoice_stays_once_issued", f"UPDATE ledger_sharedinvoice SET {change} WHERE id = {invoice.pk}"
        )
    assert refused_by("invoice_stays_once_issued", f"DELETE FROM ledger_sharedinvoice WHERE id = {invoice.pk}")
    for sql in (
        f"UPDATE ledger_share SET net_pence = net_pence + 1 {here}",
        f"UPDATE ledger_paidline SET net_pence = net_pence + 1 {here}",
        f"DELETE FROM ledger_share {here}",
        f"DELETE FROM ledger_paidline {here}",
        f"UPDATE ledger_share SET invoice_id = {draft.pk} {here}",
        f"UPDATE ledger_share SET invoice_id = {invoice.pk} WHERE invoice_id = {draft.pk}",
        f"INSERT INTO ledger_share ({columns}, weight, needs_agreement) VALUES ({values}, 0, false)",
        f"INSERT INTO ledger_paidline ({columns}) VALUES ({values})",
        f"{OWING.format(creditor='creditor_school_id')}"
        f" VALUES ({invoice.pk}, {late.pk}, {late.pk}, 1, 0, 'journal', 99, 1, 0)",
    ):
        assert refused_by("lines_stay_once_issued", sql)


def test_what_a_school_answered_stays_once_its_recharge_is_issued(seven):
    seven.cluster.memberships.update(accepted_at=timezone.now())
    invoice = seven.asked()
    second, *others = invoice.shares.by_member()
    for share in others:
        agree(share, by=seven.organiser)
    let_the_day_pass()
    actions.issue(invoice, by=seven.organiser)

    for sql in (
        "UPDATE ledger_agreement SET agreed_at = now()",
        "DELETE FROM ledger_agreement",
        "INSERT INTO ledger_agreement (share_id, agreed_at, reason, given_by_id)"
        f" VALUES ({second.pk}, now(), '', {seven.organiser.pk})",
    ):
        assert refused_by("lines_stay_once_issued", sql)


@pytest.mark.parametrize(
    "table", ["sharedinvoice", "share", "paidline", "agreement", "recharge", "payment", "fundline"]
)
def test_a_ledger_with_issued_invoices_is_never_emptied(invoice, table):
    run()
    run(f"ALTER TABLE ledger_{table} ENABLE TRIGGER ledger_is_not_emptied")

    assert refused_by("ledger_is_not_emptied", f"TRUNCATE ledger_{table} CASCADE")


def test_drafts_may_be_changed_and_thrown_away(draft):
    run(
        f"UPDATE ledger_sharedinvoice SET title = 'Another' WHERE id = {draft.pk}",
        f"DELETE FROM ledger_share WHERE invoice_id = {draft.pk}",
        f"DELETE FROM ledger_paidline WHERE invoice_id = {draft.pk}",
        f"DELETE FROM ledger_sharedinvoice WHERE id = {draft.pk}",
    )

    assert not SharedInvoice.objects.exists()


# --- it adds up ---------------------------------------------------------------------------------------


@pytest.mark.parametrize("amount", ["net_pence", "vat_pence"])
def test_shares_and_payments_add_up_to_the_invoice(draft, amount):
    first, second = draft.shares.all()[:2]
    more, less = (f"UPDATE ledger_share SET {amount} = {amount} {sign} 1 WHERE id = " for sign in "+-")

    for sql in (
        f"{more}{first.pk}",
        f"DELETE FROM ledger_share WHERE id = {first.pk}",
        f"UPDATE ledger_sharedinvoice SET {amount} = {amount} + 1 WHERE id = {draft.pk}",
    ):
        assert refused_by("invoice_shares_add_up", sql)
    for sql in (f"UPDATE ledger_paidline SET {amount} = {amount} - 1", "DELETE FROM ledger_paidline"):
        assert refused_by("invoice_payments_add_up", f"{sql} WHERE invoice_id = {draft.pk}")
    run(f"{more}{first.pk}", f"{less}{second.pk}")


def test_an_invoice_is_issued_only_with_what_is_owed_for_it_and_with_what_its_fund_gets(seven, draft, fund):
    fee, issuing = seven.drafted(into_fund=fund, net_pence=700, vat_pence=0), ISSUING.format(by=seven.organiser.pk)
    owing = (
        f"{OWING.format(creditor='creditor_fund_id')}"
        f" SELECT invoice_id, school_id, {fund.pk}, net_pence, 0, 'invoice', id, net_pence, 0"
        f" FROM ledger_share WHERE invoice_id = {fee.pk}"
    )
    first, second = seven.schools[:2]

    assert refused_by("invoice_recharges_add_up", f"UPDATE ledger_sharedinvoice SET {issuing} WHERE id = {draft.pk}")
    assert refused_by(
        "invoice_brings_its_fund_what_it_is_of", owing, f"UPDATE ledger_sharedinvoice SET {issuing} WHERE id = {fee.pk}"
    )
    assert refused_by(
        "recharges_are_of_an_issued_invoice",
        f"{OWING.format(creditor='creditor_school_id')}"
        f" VALUES ({draft.pk}, {first.pk}, {second.pk}, 1, 0, 'journal', 99, 1, 0)",
    )
    assert refused_by(
        "recharges_are_of_an_issued_invoice",
        f"INSERT INTO ledger_fundline (fund_id, invoice_id, amount_pence, text, entered_on, entered_by_id)"
        f" VALUES ({fund.pk}, {draft.pk}, 1, '', now(), {seven.organiser.pk})",
    )
    assert refused_by(
        "invoice_into_a_fund_has_no_payers",
        "INSERT INTO ledger_paidline (invoice_id, school_id, net_pence, vat_pence)"
        f" VALUES ({fee.pk}, {first.pk}, {fee.net_pence}, {fee.vat_pence})",
    )


# --- a credit_note mirrors its original, once ------------------------------------------------------------


def copy_of(invoice, *, sign, number, cancels):
    """SQL that copies the row of `invoice` as a draft with its lines."""
    kept = "group_id, title, split, weights_source, invoiced_on, supplier, invoice_reference, cfr_code, decision_id"
    kept += ", subsidy_net_pence, subsidy_vat_pence, into_fund_id, about, drafted_by_id, drafted_at, version, reason"
    kept += ", items"
    new, of_invoice = (
        f"(SELECT id FROM ledger_sharedinvoice WHERE number = {number})",
        f"WHERE invoice_id = {invoice.pk}",
    )
    amounts = f"{sign} * net_pence, {sign} * vat_pence"
    return [
        f"INSERT INTO ledger_sharedinvoice ({kept}, number, net_pence, vat_pence, cancels_id)"
        f" SELECT {kept}, {number}, {amounts}, {cancels} FROM ledger_sharedinvoice WHERE id = {invoice.pk}",
        "INSERT INTO ledger_share (invoice_id, school_id, weight, net_pence, vat_pence, needs_agreement)"
        f" SELECT {new}, school_id, weight, {amounts}, false FROM ledger_share {of_invoice}",
        "INSERT INTO ledger_paidline (invoice_id, school_id, net_pence, vat_pence)"
        f" SELECT {new}, school_id, {amounts} FROM ledger_paidline {of_invoice}",
        f"{OWING.format(creditor='creditor_school_id')}"
        f" SELECT {new}, debtor_school_id, creditor_school_id, {amounts}, route, number + 90, {sign} * net_pence, 0"
        f" FROM ledger_recharge {of_invoice}",
    ]


def issuing(seven, number):
    return f"UPDATE ledger_sharedinvoice SET {ISSUING.format(by=seven.organiser.pk)} WHERE number = {number}"


def test_a_mirror_written_by_hand_is_a_credit_note_but_nothing_else_is(seven, invoice):
    copy = copy_of(invoice, sign=-1, number=2, cancels=invoice.pk)
    other_weight = (
        "UPDATE ledger_share SET weight = 3 WHERE invoice_id = (SELECT id FROM ledger_sharedinvoice WHERE number = 2)"
    )

    same = copy_of(invoice, sign=1, number=2, cancels=invoice.pk)
    assert refused_by("credit_note_mirrors_its_original", *same, issuing(seven, 2))
    assert refused_by("credit_note_mirrors_its_original", *copy, other_weight, issuing(seven, 2))
    run(*copy, issuing(seven, 2))
    assert SharedInvoice.objects.get(number=2).cancels == invoice
    with pytest.raises(IntegrityError, match="ledger_sharedinvoice_cancels_id_key"):
        run(*copy_of(invoice, sign=-1, number=3, cancels=invoice.pk), issuing(seven, 3))


@pytest.mark.parametrize("table", ["share", "paidline"])
def test_a_credit_note_mirrors_who_shared_and_who_paid(seven, table):
    """Another school takes the place of one, and what is owed follows it: all adds up, but it is no mirror."""
    first, second, third = seven.schools[:3]
    invoice = seven.issued(parts={first: 1, second: 1} if table == "share" else {first: 1})
    mirror, who = "(SELECT id FROM ledger_sharedinvoice WHERE number = 2)", second if table == "share" else first
    swap = f"UPDATE ledger_{table} SET school_id = {third.pk} WHERE invoice_id = {mirror} AND school_id = {who.pk}"
    debtor, creditor, net, vat = (third, first, -62_500, -12_500)
    if table == "paidline":
        debtor, creditor, net, vat = (first, third, -125_000, -25_000)
    owing = (
        f"{OWING.format(creditor='creditor_school_id')}"
        f" VALUES ({mirror}, {debtor.pk}, {creditor.pk}, {net}, {vat}, 'journal', 99, {net}, 0)"
    )

    copy = copy_of(invoice, sign=-1, number=2, cancels=invoice.pk)[:3]
    assert refused_by("credit_note_mirrors_its_original", *copy, swap, owing, issuing(seven, 2))


def test_only_what_is_issued_and_counts_is_cancelled_or_shared_anew(seven, invoice, draft):
    change = correct(invoice, parts=dict.fromkeys(seven.schools[:6], 2), reason="One withdrew", by=seven.organiser)
    mirror = actions.cancel(seven.issued(), reason="Wrong supplier", by=seven.organiser)

    for original, statements in ((draft, 3), (invoice, 3), (mirror, 4)):
        copy = copy_of(original, sign=-1, number=9, cancels=original.pk)[:statements]
        issued = [issuing(seven, 9)] if original == mirror else []  # of the others only a draft is written
        assert refused_by("credit_note_is_of_an_issued_invoice", *copy, *issued)
    for other in (draft, mirror):
        sql = f"UPDATE ledger_sharedinvoice SET corrects_id = {other.pk} WHERE id = {change.pk}"
        assert refused_by("change_is_of_an_issued_invoice", sql)


# --- what is owed, what was paid, and funds -----------------------------------------------------------


def test_what_is_owed_is_never_rewritten_and_nothing_of_it_gets_lost(invoice):
    changes = ["net_pence = net_pence + 1", "route = 'invoice'", "debtor_school_id = creditor_school_id", "number = 7"]

    for change in changes:
        assert refused_by("recharge_stays", f"UPDATE ledger_recharge SET {change}")
    assert refused_by("recharge_stays", "DELETE FROM ledger_recharge")
    for left in ("0", "left_pence + 1"):
        assert refused_by("recharges_less_payments_are_left", f"UPDATE ledger_recharge SET left_pence = {left}")


def test_a_payment_is_confirmed_by_someone_else_and_undone_once_each(seven, invoice):
    payment = payments.record(invoice.recharges.first(), reference="J1", by=seven.heads[1])
    confirming = "UPDATE ledger_payment SET confirmed_at = now(), confirmed_by_id = {}"

    for sql in (
        "UPDATE ledger_payment SET reference = 'J2'",
        f"UPDATE ledger_payment SET recorded_by_id = {seven.heads[2].pk}",
        "DELETE FROM ledger_payment",
    ):
        assert refused_by("payment_stays", sql)
    assert refused_by("payment_confirmed_by_somebody_else", confirming.format(seven.heads[1].pk))
    assert refused_by("recharges_less_payments_are_left", confirming.format(seven.heads[0].pk))
    payments.confirm(payment, by=seven.heads[0])
    assert refused_by("payment_stays", confirming.format(seven.heads[2].pk))
    payments.undo(payment, reason="Returned", by=seven.heads[1])
    assert refused_by(
        "payment_stays", "UPDATE ledger_payment SET undone_at = NULL, undone_by_id = NULL, undo_reason = ''"
    )


def test_a_fund_is_never_overdrawn_or_rewritten_and_stays_with_its_group(seven, fund, draft):
    taking, other = seven.drafted(into_fund=fund, net_pence=-7_001, vat_pence=0), factories.cluster("West cluster")
    theirs = open_fund(Fund(group=other, name="Their fund"), by=seven.organiser)

    for constraint, sql in (
        (
            "fund_is_not_overdrawn",
            f"INSERT INTO ledger_fundline (fund_id, invoice_id, amount_pence, text, entered_on, entered_by_id)"
            f" VALUES ({fund.pk}, {taking.pk}, -7001, '', now(), {seven.organiser.pk})",
        ),
        ("fund_line_stays", "UPDATE ledger_fundline SET amount_pence = 1"),
        ("fund_line_stays", "DELETE FROM ledger_fundline"),
        ("fund_keeps_its_group", f"UPDATE ledger_fund SET group_id = {other.pk} WHERE id = {fund.pk}"),
        (
            "invoice_is_of_its_funds_group",
            f"UPDATE ledger_sharedinvoice SET into_fund_id = {theirs.pk} WHERE id = {draft.pk}",
        ),
    ):
        assert refused_by(constraint, sql)
    run(f"UPDATE ledger_fund SET name = 'Fees' WHERE id = {fund.pk}")


# --- plain constraints --------------------------------------------------------------------------------


def test_an_invoice_keeps_its_own_rules(draft):
    for constraint, change in (
        ("invoice_split_is_known", "split = 'fairly'"),
        ("invoice_cfr_code_is_known", "cfr_code = 'E99'"),
        ("invoice_number_counts_from_one", "number = 0"),
        ("invoice_net_and_vat_point_the_same_way", "vat_pence = -1"),
        ("invoice_asked_until_a_day", "asked_at = now()"),
        ("invoice_issued_by_somebody_on_a_day", "issued_at = now()"),
    ):
        assert refused_by(constraint, f"UPDATE ledger_sharedinvoice SET {change} WHERE id = {draft.pk}")
