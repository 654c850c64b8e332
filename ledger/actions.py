"""What can be done with a shared invoice: draft and change it, ask the schools, issue the recharges, cancel them.

Its history is kept with the invoice alone, not with its group: not everyone who reads the group's history may see what
it shares and who pays whom.
"""

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from clusters import history
from clusters.models import Group
from clusters.permissions.people import people_with
from clusters.permissions.table import MONEY_MANAGERS
from common import constraints, dates, editing
from common.wording import possessive
from ledger import emails
from ledger.allocation import allocate
from ledger.funds.actions import move, promise
from ledger.models import Agreement, InvoiceFile, PaidLine, PaymentTerms, Share, SharedInvoice
from ledger.recharges.actions import issue as issue_recharges
from ledger.recharges.actions import lock_parties
from ledger.recharges.calculation import new_recharges
from ledger.recharges.models import PARTIES
from ledger.refusals import why_ask_again, why_not_alone, why_not_cancelled, why_not_issued
from ledger.shares import asking
from ledger.shares.lines import new_shares, paid_lines, save_lines
from ledger.shares.models import with_silence
from outbox import actions as outbox

AMOUNTS = ("net_pence", "vat_pence", "subsidy_net_pence", "subsidy_vat_pence")
# Rows that need not be looked up again to be validated.
CHECKED = ["group", "into_fund", "from_fund", "decision", "drafted_by", "cancels", "corrects"]
NUMBERED_MEANWHILE = (
    "Another shared invoice has just been added to this group, and it may be the same one. Look in the group’s list. "
    "If it isn’t there, check each share and press the button again: the odd pennies may fall differently."
)


@transaction.atomic
def draft(invoice, *, parts, payers, file=None, by, is_automatic=False):
    """Save the new `invoice` with its lines and the supplier's `file`, a checked upload. Nobody is told.

    `parts` is {school: weight}, as `allocation.split` takes it. `payers` is {school: (net pence, VAT pence)}, and empty
    for a fee into a fund. The invoice gets the next number of its group, by which odd pennies take turns. Raises
    ValidationError if it carries another number already, for a closed group and for amounts that don't add up.
    """
    invoice.group = Group.objects.lock_open(invoice.group)
    invoice = save_new(invoice, parts, payers, by=by, is_automatic=is_automatic)
    _keep(file, invoice, by=by)
    return invoice


def save_new(invoice, parts, payers, *, by, is_automatic=False):
    """What `draft` does once the group is locked. The caller's transaction has locked it, and it may be closed."""
    number = SharedInvoice.objects.next_number(invoice.group)
    if invoice.number not in (None, number):
        raise ValidationError(NUMBERED_MEANWHILE)
    invoice.number, invoice.drafted_by, invoice.drafted_at = number, by, timezone.now()
    check(invoice)
    invoice.clean_fields(exclude=CHECKED)
    shares, paid = new_shares(invoice, parts), paid_lines(invoice, payers)
    with constraints.checked(SharedInvoice):
        invoice.save()
        save_lines(invoice, shares, paid)
    _record(f"added the shared invoice “{invoice}” of {invoice.total}", invoice, by=None if is_automatic else by)
    return invoice


@transaction.atomic
def add(invoice, *, parts, payers, file=None, by):
    """Draft the new `invoice` with the supplier's `file`, and ask the schools to agree their shares."""
    invoice = ask(draft(invoice, parts=parts, payers=payers, by=by), by=by)
    _keep(file, invoice, by=by)
    return invoice


def _keep(file, invoice, *, by):
    if file:
        InvoiceFile.store(file, by=by, invoice=invoice)


@transaction.atomic
def redraft(invoice, *, parts, payers, file=None, by, seen=None):
    """Save the values that `invoice` carries, with its lines by `parts` and `payers`, as `draft` does. A further `file`
    is kept beside those before.

    Schools that were asked keep their answers, but those that would pay more, or someone else, are asked again. All are
    if a fund would pay more, or get less from the school of `by`.

    Raises ValidationError once it is issued or withdrawn, and common.editing.Overtaken if someone changed it after
    version `seen` (None: it is changed in any case).
    """
    before = SharedInvoice.objects.locked(invoice)
    _refuse(before.why_closed)
    if before.corrects_id:
        raise ValidationError("Withdraw this correction, then make it again.")
    editing.claim(invoice, seen=before.version if seen is None else seen)
    for name in ("number", "group", "drafted_by", "drafted_at", "asked_at", "answer_by"):
        setattr(invoice, name, getattr(before, name))
    check(invoice)
    invoice.clean_fields(exclude=CHECKED)
    stored = {share.school: share for share in before.shares.with_answers()}
    recharges = new_recharges(before, stored.values())
    shares, paid = new_shares(invoice, parts), paid_lines(invoice, payers)
    for share in shares:
        if (old := stored.get(share.school)) and old.net_pence == share.net_pence:
            share.pupils = old.pupils  # the number of pupils only explains the amount that it gave
    before.paid_lines.all().delete()
    with constraints.checked(SharedInvoice):
        invoice.save()
        save_lines(invoice, shares, paid)
    _keep(file, invoice, by=by)
    _record(f"changed the shared invoice “{invoice}” of {invoice.total}", invoice, by=by)
    if before.is_asked:
        promise(invoice)
        emails.left_out(invoice, [share for school, share in stored.items() if school not in parts], by=by)
        emails.put_back(before, [school for school in parts if school not in stored])
        asking.keep_answers(invoice, stored, recharges, by=by)
    return invoice


def check(invoice):
    """Work out the VAT on what a fund pays. Raises ValidationError for a fund of another group, and for too much."""
    if invoice.is_fee and invoice.into_fund.group_id != invoice.group_id:
        raise ValidationError(f"{invoice.into_fund} is not a fund of {invoice.group}. Choose one that is.")
    if invoice.from_fund and invoice.from_fund.group_id != invoice.group_id:
        raise ValidationError(f"{invoice.from_fund} is not a fund of {invoice.group}. Choose one that is.")
    if not 0 <= invoice.subsidy_net_pence <= max(invoice.net_pence, 0):
        raise ValidationError("The fund can’t pay more than the invoice without VAT.")
    share_of_vat = {"fund": invoice.subsidy_net_pence, "schools": invoice.net_pence - invoice.subsidy_net_pence}
    if invoice.from_fund:
        invoice.subsidy_vat_pence = allocate(invoice.vat_pence, share_of_vat)["fund"]


def follow_up(invoice, *, reason, by, **fields):
    """Save and return a new invoice without lines that cancels or corrects `invoice`, whose group the caller has
    locked."""
    same = ("group", "title", "split", "weights_source", "weights_on", "invoiced_on", "supplier", "invoice_reference")
    same += ("delivered_on", "cfr_code", "into_fund", "about")
    fields |= {name: getattr(invoice, name) for name in same}
    number = SharedInvoice.objects.next_number(invoice.group)
    new = SharedInvoice(number=number, drafted_by=by, reason=reason.strip(), **fields)
    new.clean_fields(exclude=CHECKED)
    with constraints.checked(SharedInvoice):
        new.save()
    return new


@transaction.atomic
def withdraw(invoice, *, by):
    """Withdraw `invoice`, whose recharges aren't issued yet; tell the schools if they were asked."""
    invoice = SharedInvoice.objects.locked(invoice)
    _refuse(invoice.why_closed)
    invoice.withdrawn_at, invoice.withdrawn_by = timezone.now(), by
    invoice.save(update_fields=["withdrawn_at", "withdrawn_by"])
    outbox.withdraw(about=invoice)
    what = "a correction of" if invoice.corrects_id else "the shared invoice"
    _record(f"withdrew {what} “{invoice}”", invoice, by=by)
    if invoice.is_asked:
        emails.withdrawn(invoice, by=by)
    return invoice


# --- asking the schools -------------------------------------------------------------------------------


@transaction.atomic
def ask(invoice, *, by, answer_by=None):
    """Ask each school that would pay to agree its share until the day `answer_by`, by default the earliest possible.
    Whoever asks agrees the shares of their own schools by that; if the portal itself asks (`by` is None), nobody does.

    Raises ValidationError if they were asked already, if `answer_by` is too early, if a partner where nobody has joined
    would have to pay, if the fund that helps has promised too much, and once the recharges are issued or the invoice is
    withdrawn.
    """
    invoice = SharedInvoice.objects.locked(invoice)
    _refuse(invoice.why_closed)
    if invoice.is_asked:
        raise ValidationError(f"The schools were asked on {dates.day(invoice.asked_at)}. They won’t get another email.")
    earliest = asking.earliest_answer_day(invoice)
    if answer_by and answer_by < earliest:
        raise ValidationError(f"Schools have at least 10 school days to answer. Choose {dates.day(earliest)} or later.")
    shares = list(invoice.shares.by_member())
    recharges = new_recharges(invoice, shares)
    _refuse(asking.who_cannot_agree(shares, recharges))
    promise(invoice)
    asking.keep_what_is_asked(shares, recharges)
    invoice.asked_at, invoice.answer_by = timezone.now(), answer_by or earliest
    invoice.save(update_fields=["asked_at", "answer_by"])
    _record(f"asked the schools to agree “{invoice}”", invoice, by=by)
    others = asking.agree_own(invoice.shares.needing_agreement().by_member(), by=by)
    asking.send_question(invoice, others, recharges, by=by)
    if not people_with(MONEY_MANAGERS, on=invoice).exists():
        emails.nobody_issues(invoice)
    return invoice


# --- issuing the recharges and cancelling them --------------------------------------------------------


@transaction.atomic
def issue(invoice, *, by, posting_on=None, used_on=None, is_automatic=False):
    """Issue the recharges: make `invoice` final on the day `posting_on` (today), with who owes whom; tell the schools.

    Raises ValidationError if `why_not_issued` says so, if someone would have to pay who wasn't asked, and if `by`
    alone would let a fund pay their own school.
    """
    invoice = SharedInvoice.objects.locked(invoice)
    shares = list(invoice.shares.with_answers())
    recharges = new_recharges(invoice, shares, used_on=used_on)
    silent = [share.school for share in shares if share.needs_agreement and not share.answer]
    # Two invoices at once count towards one limit.
    lock_parties(invoice, [*silent, *(recharge.creditor for recharge in recharges)])
    with_silence(shares)
    _refuse(why_not_issued(invoice, shares))
    _refuse(asking.who_cannot_agree(shares, recharges, but=[share.school for share in shares if share.answer]))
    _refuse(why_ask_again(invoice, shares, recharges))
    _refuse(why_not_alone(invoice, shares, recharges, by=by))
    outbox.withdraw(about=invoice, news_url=invoice.get_absolute_url(), but=[outbox.URGENT_LINE])
    _make_final(invoice, recharges, by=by, posting_on=posting_on)
    for school in silent:
        why = f"it didn’t answer by {dates.day(invoice.answer_by)}"
        _record(f"counted {possessive(school)} share of “{invoice}” as agreed: {why}", invoice, by=None)
    by = None if is_automatic else by
    _record(f"issued the recharges for “{invoice}”{_if_backdated(invoice)}", invoice, by=by)
    emails.issued(invoice, shares, recharges, by=by)
    return invoice


@transaction.atomic
def issue_agreed(invoice, *, parts, payers, agreed_by, used_on=None, by):
    """Save the new `invoice` like `draft`, and issue its recharges at once: the schools have agreed each of its `items`
    before. `agreed_by` is {school that pays: who agreed for it}. What was used is owed, even if the group has closed
    since, and by the route that applied on the day `used_on`."""
    invoice.group = Group.objects.locked().get(pk=invoice.group_id)
    invoice, now = save_new(invoice, parts, payers, by=by, is_automatic=True), timezone.now()
    shares = invoice.shares.needing_agreement().by_member()
    Agreement.objects.bulk_create(
        Agreement(share=share, agreed_at=now, given_by=agreed_by[share.school]) for share in shares
    )
    for share in shares:
        _record(f"agreed {possessive(share.school)} share of “{invoice}”", invoice, by=agreed_by[share.school])
    return issue(invoice, by=by, used_on=used_on, is_automatic=True)


@transaction.atomic
def cancel(invoice, *, reason, posting_on=None, by):
    """Cancel and credit `invoice`: issue its exact mirror on the day `posting_on` (today), and tell the schools the
    `reason`. Returns the mirror.

    What nobody has paid yet is cancelled; what was paid is paid back. Raises ValidationError without a reason, and if
    `why_not_cancelled` says so.
    """
    Group.objects.locked().get(pk=invoice.group_id)
    invoice = SharedInvoice.objects.locked(invoice)
    lock_parties(invoice, [recharge.creditor for recharge in invoice.recharges.for_listing()])
    list(invoice.recharges.order_by("pk").select_for_update(no_key=True))  # nobody records a payment meanwhile
    shares, paid = invoice.shares.by_member(), invoice.paid_lines.by_member()
    recharges = invoice.recharges.for_listing().with_paid()
    _refuse(why_not_cancelled(invoice, recharges, by=by))
    if not reason.strip():
        raise ValidationError("Enter a reason for cancelling. The schools will see it.")
    totals = {name: -getattr(invoice, name) for name in AMOUNTS}
    mirror = follow_up(invoice, reason=reason, by=by, cancels=invoice, from_fund=invoice.from_fund, **totals)
    Share.objects.bulk_create(_mirrored(share, mirror, "school", "weight") for share in shares)
    PaidLine.objects.bulk_create(_mirrored(line, mirror, "school") for line in paid)
    credits = [_mirrored(recharge, mirror, "route", *PARTIES) for recharge in recharges]
    _make_final(mirror, credits, by=by, posting_on=posting_on)
    what = f"a correction of “{invoice}”" if invoice.corrects_id else f"“{invoice}”"
    _record(f"cancelled {what}{_if_backdated(mirror)}: {mirror.reason}", invoice, by=by)
    outbox.take_back_all(about=invoice)
    emails.cancelled(invoice, mirror, shares, credits, by=by)
    return mirror


def _mirrored(row, invoice, *kept):
    """A row like `row` for `invoice`, not saved, with its amounts negated and the fields `kept`."""
    same = {name: getattr(row, name) for name in kept}
    return type(row)(invoice=invoice, net_pence=-row.net_pence, vat_pence=-row.vat_pence, **same)


def _make_final(invoice, recharges, *, by, posting_on=None):
    """Save who owes whom and what a fund gets or gives, then mark `invoice` as issued. After that nothing is added."""
    today = timezone.localdate()
    posting_on, terms = posting_on or today, PaymentTerms.of_group(invoice.group)
    if posting_on > today:
        raise ValidationError("The posting date can’t be in the future.", code="posting_on")
    if terms.closed_until and posting_on <= terms.closed_until:
        closed = dates.day(terms.closed_until)
        raise ValidationError(f"The books are closed up to {closed}. Choose a later posting date.", code="posting_on")
    issue_recharges(invoice, recharges, terms)
    move(invoice, on=posting_on, by=by)
    invoice.issued_at, invoice.issued_by, invoice.posting_on = timezone.now(), by, posting_on
    invoice.save(update_fields=["issued_at", "issued_by", "posting_on"])


def _if_backdated(invoice):
    """What the history adds if the posting date isn't today."""
    return f", posted on {dates.day(invoice.posting_on)}" if invoice.posting_on != timezone.localdate() else ""


def _refuse(reason):
    if reason:
        raise ValidationError(reason)


def _record(text, invoice, *, by):
    history.record(text, by=by, about=invoice)
