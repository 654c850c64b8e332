"""The lines of a new invoice: what each school shares of it, and who paid the supplier."""

from django.core.exceptions import ValidationError

from ledger.allocation import check_sum, place_of, split
from ledger.models import PaidLine, Recharge, Share
from ledger.parties import is_member
from ledger.recharges.calculation import new_recharges, routes_so_far
from ledger.vat import reclaims


def new_shares(invoice, parts):
    """The Shares of `invoice` for `parts`, not saved. Raises ValidationError like `allocation.split`."""
    return [
        Share(invoice=invoice, school=school, weight=weight, net_pence=net, vat_pence=vat)
        for school, (weight, net, vat) in split(invoice, parts).items()
    ]


def paid_lines(invoice, payers):
    """The PaidLines of `invoice` for `payers`, not saved. Raises ValidationError if they don't add up to it, and if
    someone paid a supplier for a fee."""
    if invoice.is_fee and payers:
        raise ValidationError("Nobody has paid a supplier for a fee that goes into a fund. Leave the payers empty.")
    if invoice.is_fee:
        return []
    if not payers:
        raise ValidationError("Say who paid the supplier. If several did, enter what each paid.")
    check_sum((invoice.net_pence, invoice.vat_pence), payers.values(), "payments")
    return [
        PaidLine(invoice=invoice, school=school, net_pence=payers[school][0], vat_pence=payers[school][1])
        for school in sorted(payers, key=place_of)
        if any(payers[school])
    ]


def save_lines(invoice, shares, paid):
    """Save the new `shares` and `paid` lines of `invoice`. A school that had a share before keeps its row, and so what
    it answered."""
    shares = with_payers(invoice, shares, paid)
    for share in shares:
        share.invoice = invoice
    invoice.shares.exclude(school__in=[share.school for share in shares]).delete()
    columns = ["weight", "net_pence", "vat_pence", "needs_agreement", "pupils"]
    Share.objects.bulk_create(shares, update_conflicts=True, unique_fields=["invoice", "school"], update_fields=columns)
    PaidLine.objects.bulk_create(paid)


def with_payers(invoice, shares, paid):
    """The new `shares` of `invoice` as a list, each with `needs_agreement`: whether the school would pay.

    One that would pay without sharing anything, such as the one that got a supplier's credit, is asked about £0.00."""
    recharges = _without_vat_by_journal(invoice, new_recharges(invoice, shares, paid))
    payers = {each.payer for each in recharges if is_member(each.payer)}
    # A correction may give back more VAT than it adds without VAT. That still costs a school that reclaims the VAT.
    charged = [each.debtor for each in recharges if each.net_pence > 0 and is_member(each.debtor)]
    payers.update(filter(reclaims, charged))
    missing = sorted(payers - {share.school for share in shares}, key=place_of)
    shares = [*shares, *(Share(school=school, weight=0, net_pence=0, vat_pence=0) for school in missing)]
    for share in shares:
        share.needs_agreement = share.school in payers
    return shares


def _without_vat_by_journal(invoice, recharges):
    """`recharges` without those that only correct the VAT of an earlier journal, for which nobody pays anything.

    The first recharge between two schools is kept: until it is issued, a change of council can add VAT to it. A
    recharge to a school that no longer reclaims VAT is kept too, because its share now costs it more."""
    if not invoice.corrects_id or all(each.net_pence for each in recharges):
        return recharges
    journals = {pair for pair, route in routes_so_far(invoice.corrects).items() if route == Recharge.Route.JOURNAL}
    exempt = {(debtor, creditor) for debtor, creditor in journals if is_member(debtor) and reclaims(debtor)}
    return [each for each in recharges if each.net_pence or (each.debtor, each.creditor) not in exempt]
