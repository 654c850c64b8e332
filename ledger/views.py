"""Pages of shared invoices: one of them, adding and changing it, and what is done with it."""

import copy
from functools import partial

from django.core.exceptions import ValidationError
from django.shortcuts import render

from clusters import members
from clusters.models import Group
from clusters.permissions.guard import requires
from clusters.permissions.roles import roles_of
from clusters.permissions.table import Permission
from common import dates, exports
from common.editing import show_instead
from common.money import pounds
from common.pages import checksum, form_page, lost_files
from common.wording import listed
from documents.views import download
from ledger import actions, refusals
from ledger import trail as trails
from ledger.emails import schools_told
from ledger.forms import AskForm, CancelForm, ChangeForm, InvoiceForm, IssueForm
from ledger.models import InvoiceFile, SharedInvoice, with_status
from ledger.overview import Overview
from ledger.parties import is_deserted
from ledger.preview import Preview
from ledger.recharges.calculation import already_paid, new_recharges
from ledger.shares import asking
from ledger.shares.models import with_silence
from ledger.sources import source_of
from ledger.vat import cost_of
from meetings.models import Decision
from meetings.terms import closures

CORRECT_INSTEAD = "If the cost or a share is wrong, whoever added it or manages the group’s money can correct it."
HAS_CLOSED = "{} has closed, so nobody there is told. Settle any payment or refund with its council or trust."
ADDED_ONCE = "The portal won’t add it again by itself. If only an amount or a date is wrong, change that instead"
NOT_AGAIN = "The group is closed, so it can’t be added again"
HAS_CHANGED = "Something about this shared invoice has just changed. Go back and check it first."
ASKED_OR_CHANGED = "The schools have been asked, or the invoice changed, since you opened this. Check it, then save."


@requires(Permission.INVOICE_VIEW, on=SharedInvoice)
def detail(request, invoice):
    """One shared invoice: its status, and what each school pays."""
    changes = with_status(invoice.corrections.for_guard()) if invoice.is_issued else []
    overview = Overview(invoice, request.user, changes)
    context = {
        "invoice": invoice,
        "overview": overview,
        "files": invoice.files.all(),
        "changes": [change for change in changes if request.user.has_perm(Permission.INVOICE_VIEW, change)],
    }
    return render(request, "ledger/detail.html", context)


@requires(Permission.INVOICE_SEE_LINES, on=SharedInvoice)
def trail(request, invoice):
    """From the decision to the last payment, for auditors."""
    return render(request, "ledger/trail.html", {"invoice": invoice, "steps": trails.trail(invoice)})


@requires(Permission.INVOICE_SEE_LINES, on=SharedInvoice)
def trail_xlsx(request, invoice):
    name = f"{invoice.group.slug}-{invoice.number}"
    return exports.xlsx_response(name, trails.HEADER, trails.rows(invoice))


# --- adding and changing ------------------------------------------------------------------------------


@requires(Permission.INVOICE_DRAFT, on=Group)
def draft(request, group):
    """Add a shared invoice. The page shows what each school pays while one types. One button asks the schools to agree,
    the other only saves a draft (?draft). It can start from what was entered for a cancelled one (?again=17)."""
    invoice = SharedInvoice(group=group, drafted_by=request.user, number=SharedInvoice.objects.next_number(group))
    sent, files = _sent(request), request.FILES or None
    initial = {"decision": request.GET["decision"]} if "decision" in request.GET else {}
    if request.POST.get("step") == "group":  # chosen on the form of another group
        sent, files, initial = None, None, InvoiceForm.initial_from(request.POST)
    form = InvoiceForm(
        sent,
        files,
        instance=invoice,
        initial=initial,
        decisions=Decision.objects.recent_for(request.user, group),
        schools_of_user=roles_of(request.user).budgets.get(group.pk, ()),
        like=_cancelled(request, group) if "again" in request.GET else None,
    )
    groups = Group.objects.where(request.user, may=Permission.INVOICE_DRAFT).active()
    is_draft = "draft" in request.GET
    done = "The draft is saved. Nobody has been told yet." if is_draft else partial(_after_asking, by=request.user)

    def add(form):
        if form.cleaned_data["number"] not in (None, invoice.number):
            show_instead(form, number=invoice.number)
            raise ValidationError(actions.NUMBERED_MEANWHILE)
        return _save(actions.draft if is_draft else actions.add, form, by=request.user)

    return _invoice_page(
        request,
        form,
        add,
        title="Add a shared invoice",
        for_group=group,  # not in `lead`, or the page would seem to have changed for whoever chooses another
        groups=[each for each in groups if each != group],
        refusal=group.why_closed,
        done=done,
        back=group,
    )


def _sent(request):
    """What the form sent; None before anything was sent. The button "none" takes away every school's tick."""
    if request.POST.get("step") != "none":
        return request.POST or None
    sent = request.POST.copy()
    for name in request.POST:
        if name.startswith("takes_"):
            del sent[name]
    return sent


def _cancelled(request, group):
    """The one from whose entries the new one starts, or None."""
    seen = SharedInvoice.objects.where(request.user, may=Permission.INVOICE_SEE_LINES)
    return seen.of_group(group).to_add_again(request.GET["again"])


def _save(action, form, *, by, **kwargs):
    """Let `action` save what the form says: a new shared invoice or a changed one."""
    file = form.cleaned_data["file"]
    return action(form.instance, parts=form.parts, payers=form.payers, file=file, by=by, **kwargs)


@requires(Permission.INVOICE_CHANGE, on=SharedInvoice)
def change(request, invoice):
    """Change one whose recharges aren't issued yet. Schools that would pay more, or someone else, are asked again."""
    decisions = Decision.objects.recent_for(request.user, invoice.group)
    form = ChangeForm(_sent(request), request.FILES or None, instance=copy.copy(invoice), decisions=decisions)
    return _invoice_page(
        request,
        form,
        lambda form: _save(actions.redraft, form, by=request.user, seen=form.seen),
        title=f"Change {invoice}",
        lead="Schools that would pay more are asked again. All are if a fund pays more, or your school pays it less."
        if invoice.is_asked
        else "",
        shows=(str(invoice.is_asked and invoice.version), ASKED_OR_CHANGED),  # saving agrees one's own school's share
        refusal=invoice.why_closed,
        done="The change is saved.",
        back=invoice,
    )


def _invoice_page(request, form, act, **page):
    """Only the green button, which sends "save", acts. Whatever else is sent shows the page again, and whoever only
    looks has made no mistake yet."""
    form.is_valid()
    preview = Preview(form, by=request.user)
    if request.POST.get("step") != "save":
        form.errors.clear()
    page |= {"preview": preview, "lost_files": lost_files(request, form["file"]), "template": "ledger/form.html"}
    return form_page(request, form, act, check=lambda form: {"preview": preview}, **page)


@requires(Permission.INVOICE_VIEW, on=InvoiceFile)
def file(request, file):
    """The supplier's invoice as it was uploaded."""
    return download(file)


# --- steps --------------------------------------------------------------------------------------------


@requires(Permission.INVOICE_CHANGE, on=SharedInvoice)
def ask(request, invoice):
    """Ask the schools to agree their shares."""
    shares = invoice.shares.all()
    others = asking.to_ask(shares, by=request.user)
    told, not_signed_up = _who_is_told([share for share in others if share.needs_agreement])
    own = [share for share in shares if share not in others and share.needs_agreement]
    earliest, warnings = asking.earliest_answer_day(invoice), source_of(invoice).warnings

    def check_day(form):
        day = form.cleaned_data["answer_by"]
        return day > earliest and closures.page_to_check([share.school for share in others], day)

    return form_page(
        request,
        AskForm(request.POST or None, initial={"answer_by": earliest}),
        lambda form: actions.ask(invoice, **form.cleaned_data, by=request.user),
        title=f"Ask the schools to agree {invoice}",
        warnings=warnings,
        happens=[
            "Each school agrees its own share, or asks a question about it",
            *(f"By asking, you agree the share of {share.school}: {pounds(cost_of(share))}" for share in own),
            "If a school doesn’t answer, that can count as agreement, up to the total that it has set for 12 months",
            *not_signed_up,
            "Until the recharges are issued you can change or withdraw it",
        ],
        told=told,
        shows=(checksum(invoice.version, *warnings), HAS_CHANGED),
        refusal=invoice.why_closed or asking.who_cannot_agree(shares),
        check=check_day,
        button="Ask the schools",
        done=partial(_after_asking, by=request.user),
        back=invoice,
    )


@requires(Permission.INVOICE_CHANGE, on=SharedInvoice)
def withdraw(request, invoice):
    """Withdraw one whose recharges aren't issued yet."""
    owed = "the shared invoice stays as it was issued" if invoice.corrects_id else "nobody owes anything for it"
    again = ADDED_ONCE if invoice.about and not invoice.corrects_id else "You can add it again"
    if invoice.is_collected_fee:
        again = "You can collect it again under “Yearly fee”, until its school year is over"
    if invoice.group.is_closed and not invoice.corrects_id:
        again = NOT_AGAIN
    return form_page(
        request,
        None,
        lambda form: actions.withdraw(invoice, by=request.user),
        title=f"Withdraw {invoice}?",
        happens=[
            f"It stays in the list as withdrawn, and {owed}",
            f"You can’t undo this. {again}",
            *(["The schools will see this in their daily summary"] if invoice.is_asked else []),
        ],
        refusal=invoice.why_closed,
        button="Withdraw it",
        stops=True,
        done=f"The {'correction' if invoice.corrects_id else 'shared invoice'} has been withdrawn.",
        back=invoice,
    )


@requires(Permission.INVOICE_ISSUE, on=SharedInvoice)
def issue(request, invoice):
    """Issue the recharges."""
    shares = with_silence(invoice.shares.all())
    refusal, lead, recharges = refusals.why_not_issued(invoice, shares), "", []
    if not refusal:
        recharges = new_recharges(invoice, shares)
        refusal = refusals.why_ask_again(invoice, shares, recharges)
    if not refusal:
        refusal = refusals.why_not_alone(invoice, shares, recharges, by=request.user)
        asked = [share for share in shares if share.needs_agreement]
        lead = "Every school has agreed." if asked else "No school needs to agree."
        if silent := [str(share.school) for share in asked if not share.answer]:
            day = dates.day(invoice.answer_by)
            lead = f"{listed(silent)} didn’t answer by {day}, which counts as agreement."
    payee = "the fund" if invoice.is_fee else "whoever paid the supplier"
    owes = f"Each school owes its share to {payee}"
    if invoice.corrects_id:
        owes = f"Schools that pay more owe the difference to {payee}, who refunds the others"
    told, _ = _who_is_told(shares, recharges)
    only_credits = recharges and all(each.is_credit for each in recharges)
    news = "about its credit" if only_credits else "what it owes and who to pay"
    warnings = [
        *source_of(invoice).warnings,
        *refusals.unconfirmed_before(invoice, recharges),
        *refusals.left_before_the_year(invoice, shares),
    ]
    return form_page(
        request,
        IssueForm(request.POST or None, invoice=invoice),
        lambda form: actions.issue(invoice, **form.cleaned_data, by=request.user),
        title=f"Issue the recharges for {invoice}?",
        lead=lead,
        rows=[(invoice.total_label, invoice.total)] if invoice.total else [],
        warnings=warnings,
        happens=[owes, "After that you can’t change it, only correct it, or cancel and credit it"],
        told=told,
        shows=(checksum(invoice.version, lead, *warnings), HAS_CHANGED),
        refusal=refusal,
        button="Issue the recharges",
        done=f"The recharges have been issued. We’re telling each school {news}.",
        back=invoice,
    )


@requires(Permission.INVOICE_CANCEL, on=SharedInvoice)
def cancel(request, invoice):
    """Cancel issued recharges, and credit what was paid."""
    recharges = invoice.recharges.for_listing().with_paid()
    told, _ = _who_is_told(invoice.shares.all(), recharges)
    closed = [school for school in schools_told(invoice.shares.all(), recharges) if is_deserted(school)]
    refusal = refusals.why_not_cancelled(invoice, recharges, by=request.user)
    paid = [] if refusal else already_paid(recharges)  # whoever is refused may not see what other schools have paid
    return form_page(
        request,
        CancelForm(
            request.POST or None, invoice=invoice, may_backdate=request.user.has_perm(Permission.INVOICE_ISSUE, invoice)
        ),
        lambda form: actions.cancel(invoice, **form.cleaned_data, by=request.user),
        lead=CORRECT_INSTEAD if (invoice.can_be_added_again or invoice.is_collected_fee) and not refusal else "",
        warnings=[*paid, *(HAS_CLOSED.format(school) for school in closed)],
        told=told,
        refusal=refusal,
        stops=True,
        done=f"It’s been cancelled. We’re telling each {'open ' if closed else ''}school.",
        back=invoice,
        **_cancelling(invoice),
    )


def _cancelling(invoice):
    if invoice.corrects_id:
        title, button = f"Cancel this correction of {invoice}?", "Cancel the correction"
        happens = [
            "Each share goes back to what it was before this correction",
            "Schools whose share it lowered owe the difference again",
            "Schools whose share it raised no longer owe the difference",
            "Anything already paid for the correction must be refunded",
        ]
    else:
        title, button = f"Cancel and credit {invoice}?", "Cancel and credit it"
        happens = [
            "Anything unpaid is no longer owed",
            "Anything already paid must be refunded",
            "You can’t undo this",
        ]
        if invoice.can_be_added_again:
            happens[-1] += ", but you can add it again, starting from what was entered"
        elif invoice.group.is_closed:
            happens.append(NOT_AGAIN)
        elif invoice.is_payout and invoice.about:
            happens.insert(-1, "The awards stand, so this money is due to be paid again")
        if invoice.is_payout or invoice.from_fund_id:
            happens.append("Those who manage the fund see this in their daily summary")
    return {"title": title, "happens": happens, "button": button}


def _after_asking(invoice, *, by):
    """What `by` reads once they have asked the schools to agree `invoice`."""
    others = asking.to_ask(invoice.shares.needing_agreement().by_member(), by=by)
    if not others:
        return "It’s saved. No other school has to agree."
    told, _ = _who_is_told(others)
    return "We’re asking the schools to agree." if told else members.NOBODY_TOLD


def _who_is_told(shares, recharges=()):
    """(people who get an email about `shares` and `recharges`, a sentence in a list on the schools where nobody can)"""
    people = members.budget_holders_by_school(schools_told(shares, recharges))
    return list(dict.fromkeys(person for _, leaders in people for person in leaders)), members.not_signed_up(people)
