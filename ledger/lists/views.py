"""Lists of shared invoices: a person's own, and the accounts of a group, also as files."""

from dataclasses import replace

from django.shortcuts import render

from clusters.models import Group, School
from clusters.permissions.guard import requires
from clusters.permissions.table import Permission
from clusters.schools.models import NAME_COLUMNS
from common import exports
from common.guards import signed_in
from common.pagination import newest_first
from common.todo import AT_MOST
from ledger import home
from ledger.models import Fund, Recharge, SharedInvoice, with_status

HEADER = ["Number", "Credits or corrects", "What was bought", "Status", "Invoice date", "Posting date"]
HEADER += ["CFR code", "Supplier", "Invoice number", "Net", "VAT", "Total", "Split", "Decision"]
HEADER += ["Added by", "Issued by", "Why it cancels or corrects", "Fund", "Into the fund"]


@signed_in
def list_(request):
    """What this person has to do about costs, and the shared invoices of their groups, the newest first."""
    page = _newest(SharedInvoice.objects.where(request.user, may=Permission.INVOICE_VIEW), request, is_scattered=True)
    groups = list(Group.objects.where(request.user, may=Permission.ACCOUNTS_VIEW).active().own_first(request.user))
    schools = School.objects.where(request.user, may=Permission.STATEMENT_VIEW)
    schools = list(schools.only(*NAME_COLUMNS, "status"))
    owed, owes = Recharge.objects.left_for(schools)
    to_do = home.to_do_by_kind(request.user)
    to_pay = [thing.to_pay_pence for things in to_do.values() for thing in things if thing.to_pay_pence]
    context = {
        "to_do_by_kind": to_do,
        "page": page,
        "groups": groups,
        "adds_to": next((group for group in groups if request.user.has_perm(Permission.INVOICE_DRAFT, group)), None),
        "schools": schools,
        "owed": owed,
        "owes": owes,
        "not_listed": owes - sum(to_pay),
        "lists_all_due": len(to_pay) < AT_MOST,
        "at_most": AT_MOST,
    }
    return render(request, "ledger/lists/list.html", context)


@requires(Permission.ACCOUNTS_VIEW, on=Group)
def accounts(request, group):
    """The shared invoices of a group, and its funds."""
    page, funds = _newest(SharedInvoice.objects.of_group(group), request), Fund.objects.of_group(group).for_listing()
    return render(request, "ledger/lists/accounts.html", {"group": group, "page": page, "funds": funds})


def _newest(invoices, request, *, is_scattered=False):
    page = newest_first(invoices.for_table(), request, is_scattered=is_scattered)
    return replace(page, rows=with_status(page.rows))


@requires(Permission.ACCOUNTS_VIEW, on=Group)
def accounts_csv(request, group):
    return exports.csv_response(f"costs-{group.slug}", HEADER, _rows(group))


@requires(Permission.ACCOUNTS_VIEW, on=Group)
def accounts_xlsx(request, group):
    return exports.xlsx_response(f"costs-{group.slug}", HEADER, _rows(group))


def _rows(group):
    joined = ("decision", "cancels", "corrects", "drafted_by", "issued_by", "into_fund", "from_fund")
    invoices = SharedInvoice.objects.of_group(group).for_listing().select_related(*joined).order_by("-pk")
    for invoice in with_status(invoices):
        earlier, fund = invoice.cancels or invoice.corrects, invoice.into_fund or invoice.from_fund
        amounts = [exports.amount(pence) for pence in (invoice.net_pence, invoice.vat_pence, invoice.gross_pence)]
        yield [
            invoice.number,
            earlier and earlier.number,
            invoice.title,
            invoice.status,
            invoice.invoiced_on,
            invoice.posting_on,
            invoice.cfr_code,
            invoice.supplier,
            invoice.invoice_reference,
            *([None] * 3 if invoice.withdrawn_at else amounts),  # so that the columns add up
            invoice.get_split_display(),
            str(invoice.decision or ""),
            str(invoice.drafted_by),
            str(invoice.issued_by or ""),
            invoice.reason,
            str(fund or ""),
            exports.amount(invoice.for_fund_pence) if fund and invoice.is_issued else None,
        ]
