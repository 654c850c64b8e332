"""Issue recharges: number them, set by when they are to be paid, take credits off what is open and include
small amounts that waited. Remind those who are late."""

from datetime import timedelta

from django.db import transaction
from django.db.models import Exists, OuterRef, Q
from django.utils import timezone

from clusters.models import School
from ledger.models import FinanceSettings, Fund, Payment, Recharge
from ledger.recharges import emails
from ledger.recharges.models import PARTIES

A_DAY = timedelta(days=1)
CHANGING = ["left_pence", "due_on", "cancelled_at", "included_in"]


def lock_parties(invoice, parties):
    """Let whoever issues a recharge to one of these schools and funds wait until the transaction ends, so that numbers
    have no gaps. The funds of `invoice` are locked with them, before any recharge is."""
    schools, funds = [{party.pk for party in parties if isinstance(party, model)} for model in (School, Fund)]
    funds |= {invoice.from_fund_id, invoice.into_fund_id} - {None}
    list(School.objects.filter(pk__in=schools).order_by("pk").select_for_update(no_key=True).values("pk"))
    list(Fund.objects.filter(pk__in=funds).order_by("pk").select_for_update(no_key=True).values("pk"))


def issue(invoice, recharges, terms):
    """Save the new `recharges` of `invoice`, whose creditors the caller has locked, by the PaymentTerms of its group.

    A credit first lowers what is left of the same shared invoice. Small amounts that waited for a next recharge between
    the two are paid with this one. For the emails, each gets a list of the earlier recharges that it `cleared`.
    """
    invoicing = {each.creditor_school_id for each in recharges if each.route == Recharge.Route.INVOICE}
    vat_numbers = dict(FinanceSettings.objects.filter(school__in=invoicing).values_list("school", "vat_number"))
    numbers = {}
    for recharge in recharges:
        creditor = recharge.creditor
        numbers[creditor] = recharge.number = 1 + (numbers.get(creditor) or Recharge.objects.last_number(creditor))
        recharge.vat_number = vat_numbers.get(recharge.creditor_school_id, "")
        recharge.left_pence = recharge.payable_pence
        recharge.due_on = terms.due_on(recharge.left_pence)
        recharge.cleared = []
    to_credit = _recharges_to_credit(invoice)
    open_ = _open_between(recharges, to_credit)
    Recharge.objects.bulk_create(recharges)
    changed = []
    for recharge in recharges:
        earlier = open_.get(recharge.pair, [])
        for row in sorted(earlier, key=lambda row: to_credit.index(row.pk) if row.pk in to_credit else len(to_credit)):
            if row.pk in to_credit:
                _take_off(recharge, row)
            elif recharge.left_pence:
                _include(row, recharge, terms)
        changed += [recharge, *earlier] if earlier else []
    Recharge.objects.bulk_update(changed, CHANGING)


def _recharges_to_credit(invoice):
    """The ids of the recharges that the credits of `invoice` come off, in order: those that it cancels, the others of
    the same shared invoice, and then those with which small amounts of these are paid."""
    original = invoice.cancels or invoice.corrects
    if not original:
        return []
    related = Recharge.objects.with_changes(original.corrects or original).select_related("included_in", "invoice")
    related = list(related.with_paid().order_by("pk"))
    # Once something is recorded as paid, a credit is refunded rather than taken off another invoice. Cancelling a
    # correction then leaves the original invoice alone too, but not what other cancellations left open.
    paid = {each.pair for each in related if each.paid_pence or each.to_confirm_pence}
    unpaid = [each for each in related if each.pair not in paid]
    cancelled = [each.paid_with for each in related if each.invoice_id == invoice.cancels_id]
    same = [each for each in related if not original.corrects_id or each in unpaid or each.invoice.cancels_id]
    carrying = [each.paid_with for each in unpaid if each.paid_with.left_pence > 0]  # never another invoice's refund
    return [each.pk for each in [*cancelled, *same, *carrying]]


def _open_between(recharges, ids):
    """{pair: unpaid recharges, locked} that the new `recharges` change: those with `ids`, and small ones that wait for
    the next."""
    debtors = Q(debtor_school__in={recharge.debtor_school_id for recharge in recharges})
    debtors |= Q(debtor_fund__in={recharge.debtor_fund_id for recharge in recharges})
    open_ones = Q(due_on=None, to_confirm_pence=0) | Q(pk__in=ids)
    paid = Payment.objects.confirmed().filter(recharge=OuterRef("pk"))
    rows = Recharge.objects.unpaid().filter(open_ones, debtors).select_related("creditor_school", "creditor_fund")
    rows = rows.annotate(is_part_paid=Exists(paid)).order_by("pk")
    found = {}
    for row in rows.select_for_update(no_key=True, of=["self"]):
        found.setdefault(row.pair, []).append(row)
    return found


def _take_off(credit, earlier):
    """Set `credit` against what is left of `earlier` and not recorded as paid, as far as one points the other way."""
    if credit.left_pence * earlier.left_pence >= 0:
        return
    moved = min(abs(credit.left_pence), earlier.unrecorded_pence) * (1 if earlier.left_pence > 0 else -1)
    is_part_used = earlier.is_part_paid or earlier.payable_pence < earlier.left_pence < 0  # or deducted elsewhere
    earlier.left_pence -= moved
    credit.left_pence += moved
    if moved and not earlier.unrecorded_pence:
        credit.cleared.append(earlier)
    if not earlier.left_pence and (not is_part_used or credit.invoice.cancels_id == earlier.invoice_id):
        earlier.cancelled_at = timezone.now()
    if not credit.left_pence:
        credit.included_in = earlier


def _include(small, recharge, terms):
    """Let what is left of `small` be paid with `recharge`."""
    recharge.left_pence += small.left_pence
    recharge.due_on = terms.due_on(recharge.left_pence)
    small.left_pence, small.included_in = 0, recharge


@transaction.atomic
def remind(recharges, *, by=None):
    """Remind those who are to pay the `recharges`, each of them with one email; return the recharges they were reminded
    of. One of which they were reminded in the last day is left out: a second press, or a second worker."""
    due = Recharge.objects.late().filter(pk__in=[recharge.pk for recharge in recharges])
    due = due.filter(Q(reminded_at=None) | Q(reminded_at__lt=timezone.now() - A_DAY))
    return _remind_of(_locked_to_remind(due), by=by)


@transaction.atomic
def remind_school(school):
    """Remind `school` of all that it should have paid, if a reminder is due for any of it. That includes what it was
    reminded of in the last day, or the email's total would be too low."""
    return _remind_if_due(Recharge.objects.payable_by([school]))


@transaction.atomic
def remind_fund_managers(group):
    """The same for what the funds of `group` should have paid or refunded."""
    return _remind_if_due(Recharge.objects.payable_by_funds_of([group]))


def _remind_if_due(own):
    ids = list(own.with_reminders().values_list("pk", flat=True))
    late = _locked_to_remind(Recharge.objects.late().these(ids))  # first, so that a second worker finds nothing due
    return _remind_of(late, by=None) if own.to_remind_of().exists() else []


def _locked_to_remind(recharges):
    rows = recharges.select_related("invoice__group", *PARTIES).order_by("pk")
    return list(rows.select_for_update(no_key=True, of=["self"]))


def _remind_of(recharges, *, by):
    Recharge.objects.these([recharge.pk for recharge in recharges]).update(reminded_at=timezone.now())
    if recharges:
        emails.late(recharges, by=by)
    return recharges
