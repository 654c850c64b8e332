"""Agree a school's share, ask a question about it, and say when no answer counts as agreement."""

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from clusters import history, members
from clusters.models import School
from common import constraints
from common.money import pounds
from common.wording import possessive
from ledger.emails import asked
from ledger.models import Agreement, Share, SharedInvoice
from ledger.parties import speaks_for
from ledger.recharges.calculation import new_recharges
from ledger.shares import emails
from ledger.shares.asking import who_pays_more_than_asked
from ledger.shares.models import A_YEAR, ASKING, QuestionedInvoice, with_silence
from outbox.models import Email

CHANGED = "This was changed since you opened the page. Check it, then answer."
NO_REPLY = {"reply": "", "replied_at": None, "replied_by": None}


@transaction.atomic
def agree(share, *, by):
    """Save that the school agrees its `share`, in place of a question; tell those who manage the shared invoice. Raises
    ValidationError if `why_closed` says so."""
    share = _locked(share)
    if share.answer and share.answer.is_agreed:
        return share  # a second press
    if share.answer and share.answer.queried_at:
        emails.agreed_over_question(share, share.answer, by=by)
    _answer(share, agreed_at=timezone.now(), queried_at=None, reason="", **NO_REPLY, by=by)
    QuestionedInvoice.objects.filter(invoice=share.invoice, school=share.school).update(ends_at=timezone.now())
    _record(f"agreed {possessive(share.school)} share of “{share.invoice}”", share, by=by)
    is_last = share.invoice in SharedInvoice.objects.filter(pk=share.invoice_id).ready_to_issue()
    shares = share.invoice.shares.by_member()
    vat_is_new = is_last and who_pays_more_than_asked(shares, new_recharges(share.invoice, shares))
    emails.agreed(share, is_last=is_last, vat_is_new=vat_is_new, by=by)
    return share


@transaction.atomic
def query(share, *, reason, by):
    """Save the school's question about its `share`, in place of its agreement; ask those who manage the shared invoice
    to answer it. Raises ValidationError without a question, and if `why_closed` says so."""
    share = _locked(share)
    if share.answer and share.answer.is_question and share.answer.reason == reason.strip():
        return share  # a second press
    if share.answer and share.answer.queried_at:
        emails.question_replaced(share, share.answer, by=by)
    _answer(share, agreed_at=None, queried_at=timezone.now(), reason=reason.strip(), **NO_REPLY, by=by)
    QuestionedInvoice.objects.update_or_create(
        invoice=share.invoice, school=share.school, defaults={"ends_at": timezone.now() + A_YEAR}
    )
    _record(f"asked about {possessive(share.school)} share of “{share.invoice}”: {share.answer.reason}", share, by=by)
    emails.queried(share, by=by)
    return share


@transaction.atomic
def reply(share, *, text, seen=None, by):
    """Answer the question of the school about its `share`, which can then agree. Raises ValidationError without a text,
    and if there is no question any more, or another than at version `seen`."""
    share = _locked(share)
    if not share.answer or not share.answer.is_question:
        raise ValidationError(f"{share.school} no longer has a question.")
    answer = share.answer
    if seen and seen != share.version:
        raise ValidationError(f"This has changed. {share.school} now asks: “{answer.reason}” Check your answer.")
    answer.reply, answer.replied_at, answer.replied_by = text.strip(), timezone.now(), by
    answer.clean_fields(exclude=["share", "given_by", "replied_by"])
    with constraints.checked(Agreement):
        answer.save()
    _record(f"answered the question of {share.school} about “{share.invoice}”: {answer.reply}", share, by=by)
    emails.answered(share, by=by)
    return share


@transaction.atomic
def remind(invoice, *, by):
    """Ask the other schools that still have to agree their share of `invoice` once more, and return how many people are
    asked. Raises ValidationError if no school has to, if nobody there has joined, and if they were reminded today."""
    invoice = SharedInvoice.objects.locked(invoice)
    if invoice.why_closed:
        raise ValidationError(invoice.why_closed)
    if Email.objects.about(invoice).filter(once=_today()).exists():
        raise ValidationError("They were reminded today. You can remind them again tomorrow.")
    people = members.budget_holders(_ask_again(invoice, by=by))
    if not people:
        raise ValidationError("There are no schools left to remind.")
    history.record(f"reminded the schools to agree “{invoice}”", by=by, about=invoice)
    return len(people)


@transaction.atomic
def remind_in_time(invoice):
    """Remind the schools once before the last day to answer `invoice`."""
    invoice = SharedInvoice.objects.locked(invoice)
    if not invoice.reminded_at:
        invoice.reminded_at = timezone.now()
        invoice.save(update_fields=["reminded_at"])
        _ask_again(invoice, by=None)


@transaction.atomic
def ask_newcomers(invoice):
    """Ask those who have come to lead a school since it was asked to agree its share of `invoice`. As with a reminder,
    this email alone doesn't make silence count."""
    invoice = SharedInvoice.objects.locked(invoice)
    were_asked = set(Email.objects.about(invoice).filter(template=ASKING).values_list("recipient", flat=True))
    shares = with_silence(invoice.shares.with_answers(), check_delivery=True)
    waiting = [share for share in shares if share.awaits_school]
    if invoice.is_asked and waiting and not invoice.why_closed:
        asked(invoice, shares, new_recharges(invoice, shares), only=waiting, once="joined", but=were_asked, by=None)


def _today():
    """What names the reminders of today: nobody gets two."""
    return f"asked again on {timezone.localdate()}"


def _ask_again(invoice, *, by):
    """Email the schools that still have to agree, but for those of `by`, and return them."""
    shares = with_silence(invoice.shares.with_answers(), check_delivery=True)
    waiting = [share for share in shares if share.awaits_school and not (by and speaks_for(share.school, by))]
    if invoice.why_closed or not (invoice.is_asked and waiting):
        return []
    asked(invoice, shares, new_recharges(invoice, shares), only=waiting, why="Reminder", once=_today(), by=by)
    return [share.school for share in waiting]


@transaction.atomic
def set_silence_limit(school, pence, *, by):
    """Save up to what total, in pence, no answer of `school` counts as its agreement to pay; 0: it never does."""
    if School.objects.filter(pk=school.pk).exclude(silence_limit_pence=pence).update(silence_limit_pence=pence):
        text = f"set the limit up to which no answer counts as agreement to pay to {pounds(pence)}"
        history.record(text, by=by, school=school)


def why_closed(share):
    """Why the school can't answer about `share` now; empty if it can."""
    if share.invoice.is_issued:
        return "The recharges are issued, so the answer can’t be changed any more."
    if share.invoice.is_withdrawn:
        return "This shared invoice was withdrawn, so there is nothing to agree."
    if not share.needs_agreement and not share.gross_pence:
        return "This share is £0.00, so there’s nothing to agree."
    if not share.needs_agreement:
        return "This school doesn’t need to agree its share."
    return "" if share.invoice.is_asked else "The schools haven’t been asked yet. You get an email when they are."


def _locked(share):
    invoice = SharedInvoice.objects.locked(share.invoice)
    if invoice.version != share.invoice.version:
        raise ValidationError(CHANGED)
    share = Share.objects.for_guard().get(pk=share.pk)
    share.invoice = invoice
    if reason := why_closed(share):
        raise ValidationError(reason)
    return share


def _answer(share, *, by, **answer):
    share.agreement = share.answer or Agreement(share=share)
    for name, value in {**answer, "given_by": by}.items():
        setattr(share.agreement, name, value)
    share.agreement.clean_fields(exclude=["share", "given_by"])
    with constraints.checked(Agreement):
        share.agreement.save()


def _record(text, share, *, by):
    history.record(text, by=by, about=share.invoice)
