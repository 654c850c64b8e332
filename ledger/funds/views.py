"""A group's fund."""

from django.shortcuts import render

from clusters.permissions.guard import requires
from clusters.permissions.table import Permission
from common.pages import form_page
from common.pagination import page_of
from ledger.emails import FUND_HOLDERS
from ledger.funds import actions
from ledger.funds.forms import EntryForm
from ledger.models import Fund

HOLDS_AWARDS = (
    "Money that you enter here doesn’t raise the budget, but taking money out can stop awards. "
    "To award more, change the amount under Funding instead."
)


@requires(Permission.FUND_VIEW, on=Fund)
def fund(request, fund):
    """What went into a fund and out of it, and what is left."""
    page = page_of(fund.lines.for_listing(), request)
    promised, refunds = fund.held_back()
    balance = fund.balance()
    sums = {"balance": balance, "promised": promised, "refunds": refunds, "left": balance - promised - refunds}
    sums |= fund.flows()
    return render(request, "ledger/funds/fund.html", {"fund": fund, "page": page, **sums})


@requires(Permission.FUND_ENTER, on=Fund)
def enter(request, fund):
    """Enter the opening balance, or money that came or went without a shared invoice."""
    return form_page(
        request,
        EntryForm(request.POST or None),
        lambda form: actions.enter(fund, pence=form.pence, text=form.cleaned_data["text"], by=request.user).fund,
        title=f"Enter money in {fund}",
        adds="an entry",
        lead="For example, the opening balance or a grant. Fees and subsidies are added automatically.",
        warnings=[HOLDS_AWARDS] if any(find(fund) for find in FUND_HOLDERS) else [],
        happens=["You can’t change it afterwards. To correct a mistake, add a reversing entry"],
        refusal=fund.why_closed,
        done="The entry has been added.",
        back=fund,
    )
