"""Who owes whom for an invoice, by which route, and what each school does about it."""

from collections import Counter

from django.db.models import Q
from django.template.defaultfilters import pluralize

from common.money import pounds
from common.wording import listed
from ledger.funds.models import Fund
from ledger.parties import is_member, side_of
from ledger.recharges.models import PARTIES, Recharge
from ledger.shares.models import PaidLine, Share
from ledger.vat import is_maintained

FUND = (2, 0)
"""The fund's place, after schools and partners."""


def new_recharges(invoice, shares=None, paid=None, *, used_on=None):
    """The Recharges, not saved yet, that issuing `invoice` makes, by default with the shares and payers that are saved.
    For a correction, they are the difference between what is owed with it and without it. For what was `used_on` an
    earlier day, the schools' councils on that day decide the route."""
    shares = list(invoice.shares.by_member() if shares is None else shares)
    paid = list(invoice.paid_lines.by_member() if paid is None else paid)
    shares_before, paid_before = [], []
    if invoice.corrects_id:
        shares_before = list(Share.objects.with_corrections(invoice.corrects).by_member())
        paid_before = list(PaidLine.objects.with_corrections(invoice.corrects).by_member())
    parties = {line.place: line.school for line in [*shares_before, *shares, *paid_before, *paid]}
    parties[FUND] = invoice.into_fund or (invoice.corrects or invoice).from_fund
    owed = {}
    for amount in ("net_pence", "vat_pence"):
        after = _owed(invoice, [*shares_before, *shares], [*paid_before, *paid], amount)
        after.subtract(_owed(invoice, shares_before, paid_before, amount))
        for pair, pence in after.items():
            if pence:
                owed.setdefault(pair, {"net_pence": 0, "vat_pence": 0})[amount] = pence
    routes = routes_so_far(invoice.corrects) if invoice.corrects_id else {}
    return [_recharge(invoice, *map(parties.get, pair), owed[pair], routes, used_on) for pair in sorted(owed)]


def routes_so_far(invoice):
    """{(debtor, creditor): route} of `invoice` and its corrections. A later one keeps it, even if a school has changed
    council or become an academy since: nobody is refunded VAT that they weren't charged."""
    recharges = Recharge.objects.filter(invoice__in=[invoice, *invoice.corrections.issued()]).select_related(*PARTIES)
    return {(each.debtor, each.creditor): each.route for each in recharges}


def _owed(invoice, shares, paid, amount):
    """Counter of {(debtor, creditor): pence} by their places, if `shares` and `paid` are all the lines there are."""
    owed, credits = Counter(), Counter()
    for line in shares:
        owed[line.place] += getattr(line, amount)
    for line in paid:
        credits[line.place] += getattr(line, amount)
    if not shares:
        return Counter()
    if invoice.is_fee:
        credits[FUND] = owed.total()
    elif rest := credits.total() - owed.total():
        owed[FUND] = rest
    return Counter(pair_up(owed, credits))


def pair_up(owed, paid):
    """{(debtor, creditor): pence} that turns what each paid into what each owes.

    `owed` and `paid` are {party: pence}, of one sign and one sum. What a party paid covers its own share first. The
    rest is dealt out in order: the first debtor owes the first creditor until one of them is done.
    """
    sign = -1 if sum(owed.values()) < 0 else 1
    own = {party: min(abs(owed[party]), abs(paid.get(party, 0))) for party in owed}
    left = [[party, abs(owed[party]) - own[party]] for party in sorted(owed)]
    pairs = {}
    for creditor in sorted(paid):
        credit = abs(paid[creditor]) - own.get(creditor, 0)
        while credit:
            debtor, rest = left[0]
            pence = min(credit, rest)
            if pence:
                pairs[debtor, creditor] = sign * pence
            credit -= pence
            left[0][1] -= pence
            if not left[0][1]:
                left.pop(0)
    return pairs


def _recharge(invoice, debtor, creditor, amounts, routes, used_on):
    parties = {f"debtor_{side_of(debtor)}": debtor, f"creditor_{side_of(creditor)}": creditor}
    route = routes.get((debtor, creditor)) or route_between(debtor, creditor, on=used_on)
    recharge = Recharge(invoice=invoice, route=route, **parties, **amounts)
    recharge.left_pence = recharge.payable_pence
    return recharge


def route_between(debtor, creditor, *, on=None):
    """Within one authority a journal of the net amount, because the authority reclaims the VAT; otherwise an invoice
    with VAT. A fund pays no VAT: whoever paid the supplier reclaims it. `on` is the day whose authorities count."""
    if isinstance(debtor, Fund):
        return Recharge.Route.JOURNAL
    if not (is_maintained(debtor) and is_maintained(creditor)):
        return Recharge.Route.INVOICE
    councils = {school.authority_id_on(on) if on else school.authority_id for school in (debtor, creditor)}
    return Recharge.Route.JOURNAL if len(councils) == 1 else Recharge.Route.INVOICE


def councils_differ(journal):
    """What to do about an unpaid `journal` between schools that have different councils by now; otherwise empty."""
    councils = {party.authority_id for party in (journal.debtor, journal.creditor) if is_member(party)}
    if len(councils) > 1 and journal.left_pence:
        return "This cost is from when the schools had the same council. Ask both councils how to move the amount now."
    return ""


def earlier_of(recharges):
    """{recharge: the one between the same two that it credits or corrects} of those `recharges` that do so. For a
    school that a correction added, that is its first."""
    of = {each: each.invoice.cancels_id or each.invoice.corrects_id for each in recharges}
    ids, found = set(of.values()) - {None}, {}
    rows = Recharge.objects.any_of(Q(invoice__in=ids), Q(invoice__corrects__in=ids))
    for each in rows.select_related("invoice__credit_note", *PARTIES).order_by("pk"):
        found[each.invoice_id, each.debtor, each.creditor] = each
        if not each.invoice.is_cancelled:
            found.setdefault((each.invoice.corrects_id, each.debtor, each.creditor), each)
    earlier = {each: found.get((invoice, each.debtor, each.creditor)) for each, invoice in of.items() if invoice}
    return {each: first for each, first in earlier.items() if first and first.pk < each.pk}


def next_steps(recharges, school):
    """What `school` does about those of its `recharges` that are still to be paid, a sentence for each."""
    own = [recharge for recharge in recharges if school.pk in (recharge.debtor_school_id, recharge.creditor_school_id)]
    own.sort(key=lambda recharge: (str(recharge.debtor), str(recharge.creditor)))
    steps = []
    for recharge in own:
        steps.append(_what_is_cleared(recharge, school))
        steps.append(_next_step(recharge, school) if recharge.left_pence else _what_is_left(recharge, school))
    return list(filter(None, steps))


def instead_of_refunds(invoice, recharges, school):
    """A further step for a `school` that is asked to refund others by a correction. Who has paid is known only when it
    is issued."""
    refunds = invoice.corrects_id and any(each.payer == school and each.payable_pence < 0 for each in recharges)
    return ["If a school that you refund hasn’t paid you yet, the refund comes off what it owes."] if refunds else []


def already_paid(recharges):
    """A sentence for each school or fund that has been paid any of `recharges`, which need `paid_pence`. Small amounts
    of other invoices that were paid with them are left out."""
    paid = Counter()
    for recharge in recharges:
        paid[recharge.payee] += min(abs(recharge.paid_pence), abs(recharge.payable_pence))
    return [f"{payee} has already been paid {pounds(pence)} for this." for payee, pence in paid.items() if pence]


def _what_is_cleared(correction, school):
    """The earlier recharges of which nothing is left to pay, if `correction` has just been issued; otherwise empty."""
    cleared = getattr(correction, "cleared", [])
    if not cleared or not correction.invoice.corrects_id:
        return ""
    is_debtor = correction.debtor == school
    other = correction.creditor if is_debtor else correction.debtor
    is_payer = is_debtor == (correction.payable_pence < 0)  # of those, which point the other way
    nothing = f"You have nothing left to pay {other}" if is_payer else f"{other} has nothing left to pay you"
    return f"{nothing} for recharge{pluralize(cleared)} {listed(each.reference for each in cleared)}."


def _what_is_left(correction, school):
    """What is still to be paid of the earlier recharge off which `correction` was taken, and who sends a credit note
    or an invoice for the difference; empty if there is nothing to do."""
    earlier, is_debtor = correction.included_in, correction.debtor == school
    if not earlier:
        return ""
    other, less = correction.creditor if is_debtor else correction.debtor, pounds(abs(correction.payable_pence))
    send = ""
    if correction.route == Recharge.Route.INVOICE:
        document = f"{'a credit note' if correction.payable_pence < 0 else 'an invoice'} for {less}"
        send = f"{other} sends you {document}." if is_debtor else f"Send {other} {document}."
        send += " It’s already been deducted, so nobody pays it separately."
    is_payer = is_debtor == (correction.payable_pence < 0)  # of `earlier`, which points the other way
    if earlier.unrecorded_pence:
        pay = f"Pay {earlier.left} to {other}" if is_payer else f"{other} pays you {earlier.left}"
        return f"{pay} for recharge {earlier.reference}. The total owed is {less} less than before. {send}".strip()
    # The email that cancels a whole shared invoice says this once, for all schools.
    is_correction = (correction.invoice.cancels or correction.invoice).corrects_id
    return send if is_correction else ""


def _next_step(recharge, school):
    is_payer, back = recharge.payer == school, " back" if recharge.is_credit else ""
    other, amount = recharge.payee if is_payer else recharge.payer, pounds(abs(recharge.left_pence))
    if recharge.pk and not recharge.due_on:
        return f"Nothing to do now: {amount} is settled with the next recharge between you and {other}."
    earlier = abs(recharge.left_pence) - abs(recharge.payable_pence)
    if recharge.route == Recharge.Route.JOURNAL:
        more = f" That includes {pounds(earlier)} from earlier recharges." if earlier > 0 else ""
        more += f" {advice}" if (advice := councils_differ(recharge)) else ""
        how = "bank transfer" if recharge.is_bank_transfer else "journal"
        if is_payer:
            return f"Pay {amount}{back} to {other} by {how}.{more}"
        return f"{other} pays you {amount}{back} by {how}.{more}"
    # Part of it may have been set against what was unpaid. The document is still for all of it.
    whole = pounds(max(abs(recharge.payable_pence), abs(recharge.left_pence)))
    rest = f" {amount} of it is left to pay{back}." if whole != amount else ""
    invoice = f"a credit note for {whole}" if recharge.is_credit else f"an invoice for {whole}"
    if earlier > 0:
        invoice += f": {pounds(earlier)} from earlier recharges and {pounds(abs(recharge.payable_pence))} for this one"
    if recharge.vat_pence:
        invoice += f", including {pounds(abs(recharge.vat_pence))} VAT"
    if isinstance(recharge.payer, Fund):
        return f"{other} pays you {amount}."
    if isinstance(recharge.payee, Fund) and recharge.invoice.cancels and recharge.invoice.cancels.is_payout:
        return f"Pay {amount} back to {other}."
    # Who is owed money sends the invoice, and whoever gives it back the credit note.
    if recharge.creditor == school:
        return f"Send {other} {invoice}.{rest}"
    return f"{other} sends you {invoice}.{rest}{'' if recharge.is_credit else ' Please pay it.'}"
