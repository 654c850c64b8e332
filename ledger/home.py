"""What a person has to do about shared invoices: agree a share, issue recharges, record or confirm a payment."""

from itertools import chain, groupby

from django.urls import reverse

from clusters.permissions.roles import BUDGET_HOLDERS, roles_of
from clusters.permissions.table import MONEY_MANAGERS, Permission
from clusters.schools.models import school_names
from common.money import pounds
from common.templatetags.kit import name_of
from common.todo import AT_MOST, ToDo, soonest, soonest_by
from common.wording import count, possessive
from ledger.models import Recharge, Share, SharedInvoice
from ledger.payments.actions import asked_to_confirm
from ledger.recharges.models import PARTIES
from ledger.vat import cost_of

OF_INVOICE = ["invoice__title", "invoice__answer_by", "invoice__group__name"]
OF_RECHARGE = ["left_pence", "to_confirm_pence", "due_on", "invoice__title", "debtor_fund__name", "creditor_fund__name"]
OF_RECHARGE += school_names("debtor_school", "creditor_school")


def waiting_for(user):
    """The first ToDos of `user` in the ledger. Nobody else has anything to do with money."""
    return soonest(list(chain(*to_do_by_kind(user).values(), _late(user))))


def to_do_by_kind(user):
    """{heading: ToDos} for the page of costs: only the kinds that have any."""
    if not (user.is_superuser or roles_of(user).anywhere(BUDGET_HOLDERS | MONEY_MANAGERS)):
        return {}
    kinds = {
        "Pay what you owe": list(_to_pay(user)),
        "Pay from a fund": list(_to_record(user)),
        "Agree your share": list(_to_agree(user)),
        "Confirm payments": list(_to_confirm(user)),
        "Recharge other schools": list(_to_issue(user)),
    }
    return {heading: soonest(things) for heading, things in kinds.items() if things}


def from_decision(decision, user):
    """(invoice, what it is, its state) of each shared invoice that comes from `decision` and that `user` may see."""
    invoices = SharedInvoice.objects.where(user, may=Permission.INVOICE_VIEW).filter(decision=decision)
    for invoice in invoices.select_related("credit_note").order_by("pk"):
        yield invoice, f"Shared invoice, {invoice.total}", invoice.state


def _to_agree(user):
    shares = Share.objects.where(user, may=Permission.SHARE_AGREE).asked().to_answer().for_listing()
    fields = ["net_pence", "vat_pence", "asked_pence", "school__type", "invoice__corrects", *OF_INVOICE]
    for share in shares.only(*fields, *school_names("school")).order_by(*soonest_by("invoice__answer_by"))[:AT_MOST]:
        invoice, cost = share.invoice, cost_of(share)
        text = f"Agree to spend {pounds(cost)}?"
        detail = f"{possessive(share.school.short_name)} share of {invoice}"
        if share.pays_more_than_its_share:
            text = f"Agree to pay or credit {pounds(share.asked_pence)}?"
            detail = f"From {share.school.short_name}, for {invoice}"
        elif invoice.corrects_id:
            text = f"Agree to spend {pounds(cost)} more?" if cost > 0 else "Agree a correction?"
        yield ToDo(text, detail, "Reply", invoice.get_absolute_url(), invoice.answer_by, invoice.group, label=detail)


def _to_issue(user):
    """Questions that others have asked, and the shared invoices that every school agreed, or should have answered
    by now."""
    invoices = (
        SharedInvoice.objects.where(user, may=Permission.INVOICE_ISSUE).asked().with_replies().select_related("group")
    )
    invoices = list(invoices.only("title", "answer_by", "group__name").order_by("answer_by", "pk"))
    if asking := [invoice for invoice in invoices if invoice.has_question]:
        shares = Share.objects.with_question().filter(invoice__in=asking).exclude(agreement__given_by=user)
        for share in shares.for_listing().only(*OF_INVOICE, *school_names("school"))[:AT_MOST]:
            text, invoice = f"{share.school.short_name} has a question", share.invoice
            yield ToDo(text, str(invoice), "Read it", invoice.get_absolute_url(), invoice.answer_by, share.school)
    agreed = [invoice for invoice in invoices if not invoice.has_question and not invoice.awaits_replies]
    # Whether silence counts takes long to find out, so it's asked only where the last day to answer is over.
    if late := [invoice for invoice in invoices if invoice.awaits_replies and invoice.is_past_answers]:
        again = SharedInvoice.objects.filter(pk__in=[each.pk for each in late])
        agreed += again.select_related("group").ready_to_issue()
    for invoice in [each for each in late if each not in agreed and not each.has_question][:AT_MOST]:
        text, url = f"{invoice}: not every school has replied", invoice.shares_url
        yield ToDo(text, str(invoice.group), "See who", url, invoice.answer_by, invoice.group)
    for invoice in agreed:
        text, url = f"{invoice}: issue the recharges", reverse("ledger:issue", args=[invoice.pk])
        yield ToDo(text, str(invoice.group), "Issue", url, invoice.answer_by, invoice.group)


def _to_pay(user):
    """What the person's own schools are to pay by a day."""
    schools = roles_of(user).places_with("school", BUDGET_HOLDERS)
    recharges = Recharge.objects.unrecorded().due().payable_by(schools).order_by(*soonest_by("due_on"))
    for recharge in recharges.select_related("invoice", *PARTIES).only(*OF_RECHARGE)[:AT_MOST]:
        text = f"Pay {recharge.left} to {name_of(recharge.payee)}"
        detail = f"{name_of(recharge.payer)} owes it for {recharge.invoice}"
        url, pence = recharge.get_absolute_url(), recharge.unrecorded_pence
        yield ToDo(text, detail, "How to pay", url, recharge.due_on, recharge.payee, to_pay_pence=pence)


def _to_record(user):
    """What the funds that the person manages are to pay or refund, and nobody has recorded as paid."""
    groups = roles_of(user).places_with("group", MONEY_MANAGERS)
    recharges = Recharge.objects.payable_by_funds_of(groups).unrecorded().due().order_by("due_on", "pk")
    columns = ("left_pence", "to_confirm_pence", "due_on", "invoice__title", "invoice__group__name")
    recharges = recharges.select_related("invoice__group").only(*columns, "invoice__group__slug")
    for invoice, owed in groupby(recharges, key=lambda recharge: recharge.invoice):
        owed = list(owed)
        text = f"Record {pounds(sum(each.unrecorded_pence for each in owed))} once it has gone to the schools"
        url = reverse("ledger:group_owed", args=[invoice.group.slug], query={"invoice": invoice.pk, "payer": "fund"})
        yield ToDo(text, str(invoice), "Record", url, owed[0].due_on, invoice.group)


def _late(user):
    """What others should have paid the person's own schools."""
    schools = roles_of(user).places_with("school", BUDGET_HOLDERS)
    if not schools:
        return
    number, pence, first_day = Recharge.objects.payable_to(schools).late().in_sum()
    if number:
        url = reverse("ledger:owed") + "?show=owed"
        yield ToDo(f"{pounds(pence)} owed to you is overdue", count(number, "recharge"), "See who", url, first_day)


def _to_confirm(user):
    """Payments that someone else recorded, and that this person is asked about."""
    for payment in asked_to_confirm(user)[:AT_MOST]:
        text = f"Has {name_of(payment.payer)} paid {name_of(payment.payee)} {payment.amount}?"
        detail, url = str(payment.recharge.invoice), reverse("ledger:to_confirm")
        yield ToDo(text, detail, "Check", url, about=payment.payer, since=payment.recorded_at)
