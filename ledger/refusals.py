"""Why a shared invoice can't be issued or cancelled. Its page says so beforehand, and the action checks again."""

from clusters import members
from clusters.models import Succession
from common import wording
from ledger.models import Fund, Recharge, Share, SharedInvoice
from ledger.parties import (
    is_deserted,
    is_member,
    manages_for_others,
    manages_money,
    paid_supplier,
    speaks_for,
    works_at,
    you_work_at,
)
from ledger.shares import asking


def why_not_issued(invoice, shares):
    """Why the recharges for `invoice` with its `shares` can't be issued; empty if they can."""
    missing = [share for share in shares if share.needs_agreement and not share.is_agreed]
    if invoice.why_closed or not missing:
        return invoice.why_closed
    if questions := [str(share.school) for share in missing if share.answer]:
        return f"{wording.listed(questions)} asked a question and hasn’t agreed yet."
    if not invoice.is_asked:
        return "Ask the schools to agree first."
    change = "withdraw this correction, make it again" if invoice.corrects_id else "change the shared invoice"
    if closed := [share.school for share in missing if is_deserted(share.school)]:
        return f"{closed[0]} has closed, so nobody there can agree. {change.capitalize()}, and leave it out."
    inside = set(members.member_schools(invoice.group))
    if outside := [share.school for share in missing if share.school not in inside]:
        why = f"{outside[0]} isn’t in {invoice.group}, so only an answer counts"
        return f"{why}. Wait for it to agree, or {change} and leave it out."
    return f"Wait for {wording.listed(str(share.school) for share in missing)} to agree."


def unconfirmed_before(invoice, recharges):
    """A warning about each school that the `recharges` of a correction refund, though its payment may never arrive."""
    refunded = {each.debtor for each in recharges if each.net_pence + each.vat_pence < 0}
    if not (invoice.corrects_id and refunded):
        return []
    earlier = Recharge.objects.with_changes(invoice.corrects).select_related("debtor_school", "debtor_fund")
    # With this condition in the query, PostgreSQL may read every recharge in the country.
    waiting = [each for each in earlier.order_by("pk") if each.to_confirm_pence > 0]
    said = "A payment by {} hasn’t been confirmed yet. If it hasn’t arrived, undo it first, or it’s refunded anyway."
    return [said.format(debtor) for debtor in dict.fromkeys(each.debtor for each in waiting) if debtor in refunded]


def left_before_the_year(invoice, shares):
    """A warning, in a list, if a fee for next year has the share of a school that will have left by then."""
    if not (invoice.is_fee and invoice.delivered_on) or invoice.corrects_id:
        return []
    staying = invoice.group.memberships.not_ended().exclude(ends_on__lte=invoice.delivered_on)
    staying = set(staying.values_list("school", flat=True))
    staying |= Succession.objects.former_schools(staying).keys()  # an academy stays under another name
    if not (left := [str(share.school) for share in shares if share.school_id not in staying]):
        return []
    said = f"{wording.listed(left)} will have left before the year of this fee begins."
    return [f"{said} To leave them out, withdraw the invoice and collect the fee again."]


def why_ask_again(invoice, shares, recharges):
    """Why schools must be asked again before `recharges` are issued; empty if they needn't be."""
    schools = [str(school) for school in asking.who_pays_more_than_asked(shares, recharges)]
    if not schools:
        return ""
    why = f"{wording.listed(schools)} would now pay VAT, because a school’s council or type has changed."
    if invoice.corrects_id:
        return f"{why} Withdraw this correction, then make it again."
    return f"{why} Go back and choose “Change the invoice”. There you can ask again without changing anything."


def why_not_alone(invoice, shares, recharges, *, by):
    """Why someone else than `by` must issue this: a fund would pay a school where they work, or forgive it a fee, and
    no other school is asked about that. Empty if they can."""
    gets = [each.payee for each in recharges if isinstance(each.payer, Fund) and works_at(each.payee, by)]
    others = (share for share in shares if share.needs_agreement and not works_at(share.school, by))
    if not gets or (any(others) and not invoice.corrects_id):  # of a correction, they agree only their own change
        return ""
    other = "Someone else who manages the group’s money must issue this. If there’s nobody, invite another organiser."
    return f"{gets[0]} gets money from a fund. {other}"


def why_not_cancelled(invoice, recharges, *, by):
    """Why `by` can't cancel `invoice` and so end its `recharges`; empty if they can.

    The head teacher or business manager of the school that is paid can. Until it is paid, so can whoever manages the
    group's money, unless they work at the school that would pay. They alone decide about a fund. Where nobody owes
    anything, either can. Nobody lets only their own school off what it pays a fund.
    """
    if not invoice.is_issued:
        return "The recharges haven’t been issued yet. Withdraw the shared invoice instead."
    if invoice.is_credit_note:
        return "This is a credit, which can’t be cancelled. Add the shared invoice again instead."
    if invoice.is_cancelled:
        return f"This has already been cancelled, by number {invoice.credit_note.number}."
    if SharedInvoice.objects.correcting(invoice).not_cancelled().exists():
        return _why_not_after_corrections(invoice)
    if any(recharge.to_confirm_pence for recharge in recharges):
        return "A payment hasn’t been confirmed yet. Confirm or undo it first."
    others = [recharge for recharge in recharges if not _may_end(recharge, by)]
    if any(is_deserted(recharge.payee) for recharge in others):
        return "The school that was paid has closed. Ask someone who manages the group’s money and pays none of this."
    paid = dict.fromkeys(each.payee for each in recharges if each.paid_pence and is_member(each.payee))
    if others and paid and len({each.payee for each in recharges}) > 1:  # none of them can cancel alone
        return f"{_who_returns_it(paid, by)}, so that the payments can be undone."
    if schools := dict.fromkeys(str(recharge.payee) for recharge in others if not isinstance(recharge.payee, Fund)):
        is_paid = any(recharge.paid_pence for recharge in others)
        if len({each.payee for each in recharges if is_member(each.payee)}) > 1 and not is_paid:
            ask = "Ask someone at another school who manages the group’s money. If there’s nobody, invite an organiser."
            return f"Other schools would lose money by this. {ask}"
        instead = ", or to return the money so that the payments can be undone" if is_paid else ""
        return f"Ask the business manager of {wording.listed(schools)} to cancel it{instead}."
    if others or not (recharges or manages_money(invoice.group_id, by) or paid_supplier(invoice, by)):
        return "Ask an organiser or the business manager of the group to cancel it."
    let_off = [recharge.payer for recharge in recharges if isinstance(recharge.payee, Fund)]
    if let_off and all(works_at(school, by) for school in let_off):
        return f"{you_work_at(let_off[0], by)}, which pays this. Ask an organiser at another school, or invite one."
    return ""


def _why_not_after_corrections(invoice):
    why = "Its shares were changed later. Cancel or withdraw those changes first, starting with the latest."
    nets = Share.objects.with_corrections(invoice).values_list("net_pence", flat=True)
    if invoice.is_collected_fee and not invoice.corrections.open() and sum(nets):
        return f"{why} To refund all of it, you can correct it to £0 instead."
    return why


def _who_returns_it(paid, by):
    """Nobody is told to ask their own school, if it is among those that were `paid`."""
    others = [str(school) for school in paid if not speaks_for(school, by)]
    if len(others) == len(paid):
        return f"Ask {wording.listed(others)} to return the money first"
    return "Return the money first" + (f", and ask {wording.listed(others)} to do the same" if others else "")


def _may_end(recharge, by):
    """Whether `by` may let `recharge` be cancelled or, once something is paid, paid back."""
    payee = recharge.debtor if recharge.payable_pence < 0 else recharge.creditor
    if isinstance(payee, Fund):
        return manages_money(recharge.invoice.group_id, by)
    is_paid = recharge.paid_pence or (recharge.included_in_id and recharge.paid_with.is_paid)
    return speaks_for(payee, by) or ((not is_paid or is_deserted(payee)) and manages_for_others(recharge, by))
