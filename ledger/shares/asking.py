"""Who is asked to agree a share and by when, and which answers stay when a shared invoice is changed.

These are steps of the actions in ledger/actions.py, which have locked the invoice.
"""

from django.core.exceptions import ValidationError
from django.utils import timezone

from clusters import history, members
from clusters.models import Post, School
from common import wording
from common.money import pounds
from ledger import emails
from ledger.funds.models import Fund
from ledger.models import Agreement, Share
from ledger.parties import speaks_for, works_at
from ledger.recharges.calculation import new_recharges
from ledger.shares.emails import agreed_over_question, no_longer_agreed
from ledger.shares.models import ASKING, QuestionedInvoice, with_silence
from ledger.vat import cost_of
from meetings.terms import closures
from outbox.models import Email

DAYS_TO_ANSWER = 10  # school days. No answer may count as agreement, so no school is given less


def earliest_answer_day(invoice):
    """The first day that can be the last day to answer for schools that are asked to agree `invoice` today."""
    return closures.school_day_for_all(timezone.localdate(), DAYS_TO_ANSWER, group=invoice.group)


def to_ask(shares, *, by):
    """Those of `shares` about which a school is asked: `by`, who asks, agrees those of their own schools."""
    return [share for share in shares if not (by and speaks_for(share.school, by))]


def agree_own(shares, *, by):
    """Agree those of `shares` that are of the schools of `by`, who has just seen them, and return the others."""
    others = to_ask(shares, by=by)
    own = [share for share in shares if share not in others]
    Agreement.objects.bulk_create(Agreement(share=share, agreed_at=timezone.now(), given_by=by) for share in own)
    for share in own:
        text = f"agreed {wording.possessive(share.school)} share of “{share.invoice}”"
        history.record(text, by=by, about=share.invoice)
    return others


def who_cannot_agree(shares, recharges=(), *, but=()):
    """A sentence that names the partners who would pay one of `shares` or `recharges`, though nobody there has joined;
    empty if there are none `but` those that have agreed already."""
    payers = [share.school for share in shares if share.gross_pence] + [recharge.payer for recharge in recharges]
    partners = dict.fromkeys(payer for payer in payers if isinstance(payer, School) and payer.is_partner)
    names = [
        str(partner)
        for partner, people in members.budget_holders_by_school(partners)
        if not people and partner not in but
    ]
    if not names:
        return ""
    them = "them" if len(names) > 1 else "it"
    says = f"{wording.listed(names)} can’t agree costs here yet, because nobody there has joined."
    return f"{says} Leave {them} out, or invoice {them} outside the portal."


def send_question(invoice, only, recharges, **how):
    """Email the schools of the shares `only`. A school that is told that it must answer is held to that later."""
    asked = invoice.shares.filter(school__in=[share.school for share in only])
    shares = with_silence(invoice.shares.with_answers())
    asked.exclude(pk__in=[share.pk for share in shares if share.silence_counts]).update(must_answer=True)
    emails.asked(invoice, shares, recharges, only=only, **how)


def keep_what_is_asked(shares, recharges):
    """Save what the school of each of `shares` would pay by `recharges`."""
    for share in shares:
        share.asked_pence = to_pay(share, recharges)
    Share.objects.bulk_update(shares, ["asked_pence"])


def who_pays_more_than_asked(shares, recharges):
    """The schools that `recharges` charge more than they were asked to pay. That happens when a school changes council
    or type, so that a journal becomes an invoice with VAT."""
    asked = [share for share in shares if share.asked_pence is not None]
    return [share.school for share in asked if to_pay(share, recharges) > share.asked_pence]


def to_pay(share, recharges):
    """What the school of `share` pays or credits by `recharges`, in pence."""
    return sum(abs(each.payable_pence) for each in recharges if each.payer == share.school)


def to_ask_again(shares, recharges, before, recharges_before, *, by):
    """Those of the new `shares` and `recharges` that cost their school more than those before, or make it pay more to
    someone. All of them if a fund would pay anyone more, or get less from a school of `by`: that is their money too."""
    gross = {share.school: share.gross_pence for share in before}
    cost = {share.school: cost_of(share) for share in before}
    was, now = _by_parties(recharges_before), _by_parties(recharges)
    more = {payer for (payer, payee), pence in now.items() if pence > was.get((payer, payee), -1)}
    less = [(payer, payee) for (payer, payee), pence in was.items() if now.get((payer, payee), 0) < pence]
    is_let_off = any(isinstance(payee, Fund) and works_at(payer, by) for payer, payee in less)
    is_for_all = is_let_off or any(isinstance(payer, Fund) for payer in more)
    more |= {share.school for share in shares if share.gross_pence > gross.get(share.school, 0)}
    more |= {share.school for share in shares if cost_of(share) > cost.get(share.school, 0)}  # less VAT to reclaim
    more.update(who_pays_more_than_asked(before, recharges))
    return [share for share in shares if share.needs_agreement and (is_for_all or share.school in more)]


def _by_parties(recharges):
    return {(each.payer, each.payee): abs(each.left_pence) for each in recharges}


def keep_answers(invoice, before, recharges_before, *, by):
    """Keep what each school answered to its share in `before`, unless it is `to_ask_again`. A question stays even
    then, or the school's silence would count. A school that didn't pay before must answer: it may have objected
    earlier, and been left out for a while."""
    shares = list(invoice.shares.by_member())
    recharges = new_recharges(invoice, shares)
    again = to_ask_again(shares, recharges, before.values(), recharges_before, by=by)
    keep_what_is_asked(shares, recharges)
    questions = {school for school, old in before.items() if old.answer and old.answer.queried_at}
    kept = [share for share in to_ask(again, by=by) if share.school in questions]
    gone = [share for share in shares if (share in again and share not in kept) or not share.needs_agreement]
    Agreement.objects.filter(share__in=gone).delete()
    paying = [school for school, old in before.items() if old.needs_agreement]
    invoice.shares.needing_agreement().exclude(school__in=paying).update(must_answer=True)
    for share in shares:
        old = before.get(share.school)
        if share not in gone and share.school in questions and share.gross_pence != old.gross_pence:
            _reply_with_amount(old.answer, share, by=by)
    own = [share.school for share in again if speaks_for(share.school, by)]
    QuestionedInvoice.objects.filter(invoice=invoice, school__in=own).update(ends_at=timezone.now())
    if again := agree_own(again, by=by):
        if reason := who_cannot_agree(shares, recharges):
            raise ValidationError(reason)
        invoice.asked_at, invoice.reminded_at = timezone.now(), None
        invoice.answer_by = max(invoice.answer_by, earliest_answer_day(invoice))
        invoice.save(update_fields=["asked_at", "answer_by", "reminded_at"])
        no_longer_agreed(invoice)
        _withdraw_question(invoice, [share.school for share in again])
        send_question(invoice, again, recharges, before=before, why="Changed", by=by)
    for share in shares:
        if share.school in own and share.school in questions:
            agreed_over_question(share, before[share.school].answer, by=by)
    emails.lowered(invoice, shares, before, by=by)
    emails.changed_for_payers(invoice, shares, before, by=by)


def _withdraw_question(invoice, again):
    """Stop what hasn't gone out to the schools that are asked `again`. Whoever leads two schools gets one email about
    both, and the next may name only one: if the last didn't arrive, the other school must answer."""
    theirs = Email.objects.about(invoice).filter(recipient__in=members.budget_holders(again))
    last = dict(theirs.filter(template=ASKING, once="").order_by("pk").values_list("recipient", "state"))
    not_reached = [person for person, state in last.items() if state != Email.State.SENT]
    schools = Post.objects.leading_a_school().filter(user__in=not_reached).values("school")
    invoice.shares.filter(school__in=schools).exclude(school__in=again).update(must_answer=True)
    theirs.withdraw()


def _reply_with_amount(answer, share, *, by):
    """Answer a school's question with its new `share`, unless someone has written a reply."""
    begins = "Your share is now"
    if answer.is_question or answer.reply.startswith(begins):
        answer.reply = f"{begins} {pounds(cost_of(share))}."
        answer.replied_at, answer.replied_by = timezone.now(), by
        answer.save()
