"""Who is told what a school answers about its share."""

from django.utils import timezone

from clusters import members
from clusters.permissions.people import people_with
from clusters.permissions.table import MONEY_MANAGERS, WHO_MAY, Permission
from common.money import pounds
from common.wording import possessive
from ledger.emails import nobody_issues
from ledger.vat import cost_of
from outbox import actions as outbox

ALL_AGREED = "Every school has agreed: the recharges can be issued"
VAT_IS_NEW = "The recharges can’t be issued yet. Schools that would now pay VAT must agree again"


def managers_of(invoice):
    """Who answers schools' questions about `invoice`: its author, and the group's organisers and business managers."""
    return people_with(WHO_MAY[Permission.INVOICE_CHANGE], on=invoice)


def agreed(share, *, is_last, vat_is_new, by):
    """Those who manage the shared invoice read of it in their daily summary. `is_last`: every school has agreed.
    `vat_is_new`: some of them would now pay more than they were asked."""
    to = managers_of(share.invoice)
    outbox.tell(f"{share.school} agreed its share", to=to, about=share.invoice, by=by)
    if is_last:
        outbox.tell(VAT_IS_NEW if vat_is_new else ALL_AGREED, to=to, about=share.invoice, by=by)
        if not (share.invoice.group.is_closed or people_with(MONEY_MANAGERS, on=share.invoice).exists()):
            nobody_issues(share.invoice)


def agreed_over_question(share, question, *, by):
    """Whoever asked `question` hears that a colleague has agreed `share`."""
    line = f"{by} has agreed {possessive(share.school)} share of {pounds(cost_of(share))}, which you had asked about"
    _tell_who_asked(line, share, question, by=by)


def question_replaced(share, question, *, by):
    """Whoever asked `question` hears that a colleague's has taken its place: a school has one at a time."""
    line = f"{by} has replaced your question about {possessive(share.school)} share with another"
    _tell_who_asked(line, share, question, by=by)


def _tell_who_asked(line, share, question, *, by):
    """At once, because the recharges can follow any minute."""
    if question.given_by.has_perm(Permission.SHARE_AGREE, share):
        outbox.tell(line, to=[question.given_by], about=share.invoice, must_act=True, day=timezone.localdate(), by=by)


def no_longer_agreed(invoice):
    """Take back that every school has agreed `invoice`."""
    for line in ALL_AGREED, VAT_IS_NEW:
        outbox.take_back(line, about=invoice)


def queried(share, *, by):
    """Those who manage the shared invoice answer the school's question. They read it in their daily summary or, from
    the last day to answer, in an email."""
    invoice, to = share.invoice, managers_of(share.invoice)
    no_longer_agreed(invoice)
    if not to and not invoice.group.is_closed:
        nobody_issues(invoice)
    elif invoice.has_time_to_answer:
        outbox.tell(_question(share), to=to, about=invoice, must_act=True, by=by)
    else:
        context = {"share": share, "invoice": invoice, "facts": invoice.facts()}
        outbox.send("ledger/shares/emails/queried", to=to, about=invoice, by=by, **context)


def _question(share):
    return f"{share.school} asked about its share: {share.answer.reason}"


def answered(share, *, by):
    """The school reads the answer to its question, and is asked again to agree."""
    outbox.take_back(_question(share), about=share.invoice)
    context = {"share": share, "invoice": share.invoice, "answer": share.answer}
    to = members.budget_holders([share.school])
    outbox.send("ledger/shares/emails/answered", to=to, about=share.invoice, by=by, **context)
