"""A recharge on paper: a journal sheet within one authority, for everyone else an invoice, a credit note or, where a
fund pays, a remittance advice."""

from django.utils import timezone

from common import dates, pdf
from common.money import pounds
from ledger.codes import AAR_CODES
from ledger.models import FinanceSettings, PaymentTerms, Recharge
from ledger.parties import is_member, plain_name_of
from ledger.recharges.calculation import councils_differ, earlier_of

BY_JOURNAL = "The council moves the amount without VAT between the two budgets. It reclaims the VAT."
GOES_BACK = "The minus sign means that the money goes back the other way."
SETTLED_ELSEWHERE = "Settled with other recharges"


def _settled_elsewhere(recharge):
    """The line, in pence, that makes a journal sheet add up to what was paid of it and what is left. It's needed where
    one credit came off several recharges, and where it was cancelled."""
    if recharge.route != Recharge.Route.JOURNAL or (recharge.included_in_id and not recharge.left_pence):
        return 0
    paid = Recharge.objects.with_paid().get(pk=recharge.pk).paid_pence
    return recharge.left_pence + paid - sum(each.payable_pence for each in [recharge, *recharge.others_in_total()])


def title_of(recharge):
    if recharge.is_bank_transfer:
        return "Bank transfer"
    if recharge.route == Recharge.Route.JOURNAL:
        return "Journal transfer"
    if recharge.invoice.is_payout:
        return "Remittance advice"
    if recharge.invoice.cancels and recharge.invoice.cancels.is_payout:
        return "Cancelled remittance advice"
    return "Credit note" if recharge.payable_pence < 0 else "Invoice"


def draw(recharge):
    """The PDF of `recharge`."""
    invoice, creditor = recharge.invoice, recharge.creditor
    is_journal = recharge.route == Recharge.Route.JOURNAL
    sign = -1 if (invoice.cancels or invoice).is_payout else 1  # what a fund pays out is kept as a negative fee
    amounts = [(item["text"], item["net_pence"]) for item in invoice.items]
    amounts.append(("Without VAT", recharge.net_pence))
    if not is_journal:
        amounts.append((f"VAT at {rate}%" if (rate := _vat_rate(recharge)) else "VAT", recharge.vat_pence))
    included = recharge.others_in_total()
    elsewhere = _settled_elsewhere(recharge)
    total = sum(each.payable_pence for each in [recharge, *included]) + elsewhere
    amounts += [(f"From {each.reference}", each.payable_pence) for each in included]
    amounts += [(SETTLED_ELSEWHERE, elsewhere)] if elsewhere else []
    earlier = earlier_of([recharge]).get(recharge)
    facts = [
        ("Number", recharge.reference),
        ("Date", dates.day(invoice.posting_on)),
        ("Corrects", f"{earlier.reference}, {dates.day(earlier.invoice.posting_on)}" if earlier else ""),
        _when_paid(recharge),
        ("Supplier", ", ".join(filter(None, [invoice.supplier, invoice.invoice_reference]))),
        ("Codes", _codes_for(recharge)),
        ("Decision", str(invoice.decision or "")),
    ]
    notes = [GOES_BACK if is_journal and total < 0 else "", _what_is_left(recharge, total)]
    if is_journal and recharge.to_confirm_pence:
        notes.append(f"{pounds(abs(recharge.to_confirm_pence))} is recorded as paid, and waits to be confirmed.")
    notes.append(recharge.payee_has_closed)
    notes += [_how_to_move(recharge)] if is_journal else [*_how_to_pay(recharge), _how_to_reclaim(recharge)]
    # An invoice comes from whoever is owed, but a journal moves money to them.
    parties = (recharge.debtor, creditor) if is_journal else (creditor, recharge.debtor)
    return pdf.draw(
        "ledger/recharges/document.typ",
        title=f"{title_of(recharge)} {recharge.reference}",
        group=str(invoice.group),
        parties=[_party("From", parties[0]), _party("To", parties[1])],
        facts=[(label, value) for label, value in facts if value],
        what=str(invoice),
        amounts=[(label, pounds(sign * pence)) for label, pence in amounts],
        total_label=_total_label(recharge),
        total=pounds(sign * total),
        notes=[note for note in notes if note],
    )


def _what_is_left(recharge, total):
    if recharge.cancelled_at:
        day = dates.day(recharge.cancelled_at)
        return f"This was cancelled on {day}. Nothing is to be paid, and anything that was paid is refunded."
    if recharge.invoice.is_cancelled:
        rest = f" {recharge.left} from earlier recharges is left to pay." if _carries_others(recharge) else ""
        return f"This has been cancelled and credited. Anything that was paid is refunded.{rest}"
    if recharge.included_in_id or recharge.left_pence == total:
        return ""
    today = dates.short_day(timezone.localdate())
    return f"After credits and payments, {pounds(abs(recharge.left_pence))} is left to pay on {today}."


def _carries_others(recharge):
    """Whether small amounts that were to be paid with a cancelled `recharge` are still owed."""
    return recharge.unrecorded_pence and recharge.others_in_total()


def _how_to_move(journal):
    if journal.is_bank_transfer:
        if journal.is_cancelled and not journal.left_pence:
            return ""
        pays = f"{journal.payer} pays this back to the fund" if journal.is_credit else "The fund pays this amount"
        return f"{pays}, without VAT.\n{where_to_pay(journal)}".strip()
    return councils_differ(journal) or BY_JOURNAL


def where_to_pay(recharge):
    """The bank details for an invoice or its refund, or who to ask for them while something is left to pay."""
    is_to_pay = recharge.payable_pence > 0 and recharge.left_pence > 0
    if recharge.left_pence < 0 and recharge.is_bank_transfer:
        group = recharge.invoice.group
        return PaymentTerms.of_group(group).pay_to or f"Ask the organisers of {group} how to pay the refund."
    if recharge.left_pence < 0 and is_member(debtor := recharge.debtor) and not recharge.invoice.is_payout:
        details = FinanceSettings.of_school(debtor).pay_to
        return f"Pay the refund to {debtor}:\n{details}" if details else f"Ask {debtor} how to pay the refund."
    if is_member(creditor := recharge.creditor):
        if recharge.payable_pence < 0 and not recharge.left_pence:
            return ""
        return FinanceSettings.of_school(creditor).pay_to or (f"Ask {creditor} how to pay." if is_to_pay else "")
    if recharge.payable_pence < 0 or (recharge.invoice.cancels_id and not recharge.left_pence):
        return ""
    group = recharge.invoice.group
    return PaymentTerms.of_group(group).pay_to or (f"Ask the organisers of {group} how to pay." if is_to_pay else "")


def _how_to_pay(recharge):
    number = is_member(recharge.creditor) and _vat_number(recharge)
    return [where_to_pay(recharge), f"VAT registration number: {number}" if number else ""]


def _vat_number(recharge):
    """The creditor's VAT number at issue or, if it had none then, today's."""
    return recharge.vat_number or FinanceSettings.of_school(recharge.creditor).vat_number


def _vat_rate(recharge):
    """20 or 5, if its VAT is that many per cent but for the pennies of rounding; otherwise None. In an item of a
    monthly charge, each of up to five visits was rounded."""
    items = (recharge.invoice.cancels or recharge.invoice).items
    amounts = [(item["net_pence"], item["vat_pence"]) for item in items] or [(recharge.net_pence, recharge.vat_pence)]
    pennies = 5 if items else 2
    fitting = (rate for rate in (20, 5) if all(abs(net * rate - vat * 100) <= pennies * 100 for net, vat in amounts))
    return next(fitting, None) if recharge.vat_pence else None


def _how_to_reclaim(recharge):
    """Say where to get a VAT invoice, if this one has no rate or no VAT registration number."""
    creditor = recharge.creditor
    if recharge.vat_pence <= 0 or title_of(recharge) != "Invoice" or recharge.invoice.is_cancelled:
        return ""
    if is_member(creditor) and _vat_rate(recharge) and _vat_number(recharge):
        return ""
    who = creditor if is_member(creditor) else f"the organisers of {recharge.invoice.group}"
    return f"This isn’t a VAT invoice. To reclaim the VAT, ask {who} for one with its rate and a VAT number."


def _total_label(recharge):
    if recharge.is_in_other_total:
        return f"Included in the total of {recharge.included_in.reference}"
    return "To be moved" if recharge.route == Recharge.Route.JOURNAL else "Total"


def _when_paid(recharge):
    if recharge.cancelled_at or (recharge.invoice.is_cancelled and not _carries_others(recharge)):
        return "Status", "Cancelled"
    if recharge.included_in:
        return recharge.how_included, recharge.included_in.reference
    return "To be paid by", dates.day(recharge.due_on) if recharge.due_on else "With the next recharge"


def _party(role, party):
    """Who it is from or to. A town and a number tell schools of one name apart."""
    lines = []
    if is_member(party):
        lines = [party.street, f"{party.town} {party.postcode}".strip(), _number_of(party)]
    return {"role": role, "name": plain_name_of(party), "lines": [line for line in lines if line]}


def _codes_for(recharge):
    """The headings under which schools report the cost. Partners have no use for them."""
    code = recharge.invoice.cfr_code
    is_for_partner = is_member(recharge.debtor) and recharge.debtor.is_partner
    return "" if is_for_partner else " or ".join(filter(None, [code, AAR_CODES.get(code)]))


def _number_of(school):
    return f"DfE number {school.dfe_number}" if school.dfe_number else ""
