"""Correct an issued invoice: another amount, a supplier's credit note, a school that joined late or left.

What was issued stays. A second invoice holds the differences: what each school pays more or gets back. Only schools
that would pay more are asked.
"""

import copy
from collections import Counter
from dataclasses import dataclass
from decimal import Decimal

from django.core.exceptions import ValidationError
from django.db import transaction

from clusters import history
from clusters.models import Group, School
from common.money import pounds
from ledger import emails
from ledger.actions import ask, follow_up
from ledger.allocation import allocate
from ledger.models import PaidLine, Share, SharedInvoice
from ledger.parties import is_deserted
from ledger.recharges.calculation import new_recharges
from ledger.shares.asking import to_pay
from ledger.shares.lines import new_shares, save_lines, with_payers
from ledger.vat import cost_of

ADD_AGAIN = "Cancel and credit it instead, then add it again."
ROUNDING_PENCE = 10
"""How far the VAT on a fund's part can differ before that counts as another rate."""


@dataclass
class ShareNow:
    """What a school shares of an invoice now, with all corrections that count."""

    school: School
    weight: Decimal = Decimal()
    net_pence: int = 0
    vat_pence: int = 0

    @property
    def gross_pence(self):
        return self.net_pence + self.vat_pence

    @property
    def cost(self):
        """What it costs the school's budget, in pence."""
        return cost_of(self)

    @property
    def takes_part(self):
        return bool(self.weight or self.net_pence or self.vat_pence)


def shares_now(invoice):
    """{school: ShareNow} of the issued `invoice`."""
    return _added_up(Share.objects.with_corrections(invoice))


def shares_after(correction):
    """{school: ShareNow} as `correction` leaves them, whatever became of it or came later."""
    return _added_up(Share.objects.up_to(correction))


def _added_up(lines):
    shares = {}
    for line in sorted(lines.by_member(), key=lambda line: line.invoice_id):
        share = shares.setdefault(line.school, ShareNow(line.school))
        # Up to release 1.31.7, a school that only refunded others got a line of zeros, though it kept its share.
        if line.weight or line.net_pence or line.vat_pence or not share.gross_pence:
            share.weight = line.weight
        share.net_pence += line.net_pence
        share.vat_pence += line.vat_pence
    return shares


def totals_now(invoice):
    """(net, VAT) of the issued `invoice` with all corrections that count, in pence."""
    corrections = invoice.corrections.issued().not_cancelled().values_list("net_pence", "vat_pence")
    return tuple(map(sum, zip((invoice.net_pence, invoice.vat_pence), *corrections, strict=True)))


def differences(invoice, totals, parts, before):
    """The Shares, not saved, that turn those `before` into `totals`, (net, VAT), shared by `parts`: one for each school
    that shares or shared something. Raises ValidationError if nothing would change, or a fund's part would."""
    if invoice.from_fund_id and totals != totals_now(invoice):
        _refuse_change_to_fund(invoice, *totals)
    corrected = copy.copy(invoice)
    corrected.net_pence, corrected.vat_pence = totals
    nothing = (0, 0) if any(isinstance(part, tuple) for part in parts.values()) else 0
    lines = new_shares(corrected, dict.fromkeys(before, nothing) | parts)
    for line in lines:
        share = before.get(line.school, ShareNow(line.school))
        line.net_pence -= share.net_pence
        line.vat_pence -= share.vat_pence
    if not any(line.net_pence or line.vat_pence for line in lines):
        raise ValidationError("These figures don’t change any shares. Change something, or go back.")
    return lines


def _refuse_change_to_fund(invoice, net, vat):
    """A correction leaves the fund's part as it is. At another rate of VAT, the schools would pay the difference on
    that part too."""
    fund, part = invoice.from_fund, invoice.subsidy_net_pence
    if net < part:
        by_hand = "If more is refunded, pay that back to the fund outside the portal, and enter it on the fund’s page."
        advice = by_hand if last_correction(invoice) else ADD_AGAIN
        raise ValidationError(f"{fund} pays {pounds(part)} of this, so it can’t be less. {advice}")
    vat_on_part = allocate(vat, {"fund": part, "schools": net - part})["fund"]
    if abs(vat_on_part - invoice.subsidy_vat_pence) > ROUNDING_PENCE:
        raise ValidationError(f"{fund} pays part of this, so you can’t correct its rate of VAT. {ADD_AGAIN}")
    if vat < invoice.subsidy_vat_pence:
        raise ValidationError(f"Enter at least {pounds(invoice.subsidy_vat_pence)} VAT, the VAT on the fund’s part.")


def who_is_asked(invoice, totals, lines):
    """{school: its Share with `asked_pence`, not saved} of those that would have to agree if `invoice` were corrected
    to `totals` by `lines`, its `differences`."""
    net, vat = (new - old for new, old in zip(totals, totals_now(invoice), strict=True))
    correction = SharedInvoice(corrects=invoice, into_fund=invoice.into_fund, net_pence=net, vat_pence=vat)
    paid = _paid_differences(correction)
    shares = with_payers(correction, [copy.copy(line) for line in lines], paid)
    recharges = new_recharges(correction, shares, paid)
    for share in shares:
        share.invoice, share.asked_pence = correction, to_pay(share, recharges)
    return {share.school: share for share in shares if share.needs_agreement}


def last_correction(invoice):
    """The id of the last correction of `invoice` that counts; 0 if there is none."""
    last = invoice.corrections.issued().not_cancelled().order_by("pk").last()
    return last.pk if last else 0


@transaction.atomic
def correct(invoice, *, parts, reason, totals=None, seen=None, by):
    """Draft a correction of the issued `invoice`: `totals`, (net, VAT) in pence, by default as they are, shared among
    `parts`, {school: weight}. Whoever paid the supplier pays the difference or gets it back. Nobody is told.

    Returns the correction. Raises ValidationError without a reason, if nothing would change, if `why_not_corrected`
    says so, and if `seen` is not the `last_correction` any more.
    """
    Group.objects.locked().get(pk=invoice.group_id)
    invoice = SharedInvoice.objects.locked(invoice)
    if refusal := why_not_corrected(invoice):
        raise ValidationError(refusal)
    if seen not in (None, last_correction(invoice)):
        raise ValidationError(
            "This has been corrected since you opened the page. Check the differences against the current shares."
        )
    before, now = shares_now(invoice), totals_now(invoice)
    totals = totals or now
    lines = differences(invoice, totals, parts, before)
    asked = who_is_asked(invoice, totals, lines)
    lines = [line for line in lines if line.school in asked or _is_change(line, before)]
    if not reason.strip():
        raise ValidationError("Enter a reason for the correction. The schools will see it.")
    net, vat = (new - old for new, old in zip(totals, now, strict=True))
    correction = follow_up(invoice, reason=reason, by=by, corrects=invoice, net_pence=net, vat_pence=vat)
    for line in lines:
        line.invoice = correction
    paid = _paid_differences(correction)
    if any(recharge.debtor_fund for recharge in new_recharges(correction, lines, paid)):
        raise ValidationError(f"This would change whom {invoice.from_fund} pays. {ADD_AGAIN}")
    save_lines(correction, lines, paid)
    if closed := [school for school in asked if is_deserted(school)]:
        raise ValidationError(f"{closed[0]} has closed, so nobody there can agree. Settle this outside the portal.")
    text = f"drafted a correction of “{invoice}”: {correction.reason}"
    history.record(text, by=by, about=correction)
    return correction


@transaction.atomic
def add(invoice, *, by, **correction):
    """`correct` the issued `invoice`, and ask the schools that would pay more to agree."""
    correction = ask(correct(invoice, **correction, by=by), by=by)
    emails.corrected_for_payers(correction, by=by)
    return correction


def why_not_corrected(invoice):
    """Why `invoice` can't be corrected like this; empty if it can."""
    if not invoice.is_issued:
        return "The recharges haven’t been issued yet, so change the shared invoice itself."
    if invoice.is_credit_note or invoice.is_cancelled:
        return "This was cancelled. Add a new shared invoice instead."
    if invoice.is_payout and invoice.about:
        return "A budget pays this. Cancel and credit it, then change the award."
    if invoice.corrects_id:
        return "This is a correction of another shared invoice. Correct that one instead."
    if invoice.corrections.open().exists():
        return "Another correction isn’t finished yet. Issue or withdraw it first."
    return ""


def _paid_differences(correction):
    """The PaidLines, not saved, by which those who paid the supplier pay the difference or get it back, in proportion
    to what each paid: of the net amount, and of the VAT."""
    if correction.is_fee or not (correction.net_pence or correction.vat_pence):
        return []
    places, net, vat = {}, Counter(), Counter()
    for line in PaidLine.objects.with_corrections(correction.corrects).by_member():
        places[line.place] = line.school
        net[line.place] += line.net_pence
        vat[line.place] += line.vat_pence
    nets, vats = (
        allocate(pence, {place: abs(paid[place] if paid.total() else net[place] + vat[place]) for place in places})
        for pence, paid in ((correction.net_pence, net), (correction.vat_pence, vat))
    )
    return [
        PaidLine(invoice=correction, school=school, net_pence=nets[place], vat_pence=vats[place])
        for place, school in places.items()
        if nets[place] or vats[place]
    ]


def _is_change(line, before):
    """Whether `line` is worth saving. A new weight is, even if it makes no penny of difference: the next correction
    starts from it."""
    weight = before[line.school].weight if line.school in before else 0
    return bool(line.net_pence or line.vat_pence) or line.weight != weight
