"""One school's share: agree it or ask a question, see why it is that many pence, say when no answer counts."""

from django.shortcuts import redirect, render
from django.urls import reverse

from clusters import members
from clusters.models import School
from clusters.permissions.guard import requires
from clusters.permissions.table import Permission
from common.pages import form_page, press
from common.wording import count, listed, possessive
from ledger.allocation import pennies_left, workings
from ledger.corrections.actions import shares_after
from ledger.models import Share, SharedInvoice
from ledger.recharges.calculation import instead_of_refunds, new_recharges, next_steps
from ledger.shares import actions
from ledger.shares.emails import managers_of
from ledger.shares.forms import AnswerForm, ReplyForm, SilenceLimitForm
from ledger.shares.models import with_silence
from ledger.vat import reclaims


@requires(Permission.SHARE_AGREE, on=Share)
def agree(request, share):
    """Agree the school's share, or ask a question about it, which can be chosen at first (?ask)."""
    invoice, refusal = share.invoice, actions.why_closed(share)
    with_silence([share], check_delivery=True)
    recharges = [] if refusal else new_recharges(invoice, list(invoice.shares.by_member()))
    steps = next_steps(recharges, share.school) + instead_of_refunds(invoice, recharges, share.school)

    def act(form):
        if form.cleaned_data["answer"] == "agree":
            return actions.agree(share, by=request.user).invoice
        return actions.query(share, reason=form.cleaned_data["reason"], by=request.user).invoice

    def done(_):
        if form.cleaned_data["answer"] == "agree":
            return f"{share.school} has agreed its share. You can change your answer until the recharges are issued."
        managers = managers_of(invoice)
        if not managers:
            return f"Your question is saved, but nobody in {invoice.group} can answer it. Please contact the council."
        asked = [str(person) for person in managers if person != request.user]
        if asked and invoice.has_time_to_answer:
            return f"{listed(asked)} will hear of your question by the next school day."
        return f"Your question has been sent to {listed(asked)}." if asked else "Your question is saved."

    initial = {"answer": "query"} if "ask" in request.GET else {}
    form = AnswerForm(request.POST or None, initial=initial, share=share)
    return form_page(
        request,
        form,
        act,
        title=f"{possessive(share.school)} share of {invoice}",
        about="ledger/shares/_share.html",
        happens=[f"If it goes ahead: {step}" for step in steps],
        refusal=refusal,
        button="Save the answer",
        done=done,
        back=invoice,
        share=share,
        invoice=invoice,
        is_vat_reclaimed=reclaims(share.school),
    )


@requires(Permission.INVOICE_CHANGE, on=SharedInvoice)
def reply(request, invoice):
    """Answer a school's question. Where that was replaced meanwhile, the page says the new one."""

    def act(form):
        said = form.cleaned_data
        return actions.reply(said["share"], text=said["reply"], seen=request.POST.get("seen"), by=request.user).invoice

    def done(_):
        if nobody := members.why_not_told(form.cleaned_data["share"].school):
            return f"Your answer is saved. {nobody}."
        return "We’ve sent your answer and asked the school to agree again."

    form = ReplyForm(request.POST or None, invoice=invoice, initial={"share": request.GET.get("share")})
    return form_page(
        request,
        form,
        act,
        title="Answer a question",
        lead=form.question,
        button="Send the answer",
        refusal=invoice.why_closed,
        done=done,
        back=invoice,
    )


@requires(Permission.INVOICE_CHANGE, on=SharedInvoice)
def remind(request, invoice):
    """Ask the schools that haven't answered once more."""
    if request.method == "POST":
        press(
            request,
            lambda: actions.remind(invoice, by=request.user),
            lambda people: f"We’re reminding {count(people, 'person', 'people')} now.",
        )
    return redirect(invoice)


@requires(Permission.SHARE_VIEW, on=Share)
def why(request, share):
    """Why the share is that many pence."""
    if share.invoice.corrects_id:
        return render(request, "ledger/corrections/why.html", _why_corrected(share))
    if share.invoice.cancels and share.invoice.cancels.corrects_id:
        return render(request, "ledger/corrections/why_cancelled.html", {"share": share, "invoice": share.invoice})
    invoice, shares = share.invoice, list(share.invoice.shares.all())
    net, vat = workings(invoice, share, shares)
    weights = [each.weight for each in shares]
    context = {
        "share": share,
        "invoice": invoice,
        "is_corrected": invoice.is_issued and invoice.corrections.issued().not_cancelled().exists(),
        "net": net,
        "vat": vat,
        "sharing": len([weight for weight in weights if weight]),
        "net_left": pennies_left(net.total, weights),
        "vat_left": pennies_left(vat.total, weights),
    }
    return render(request, "ledger/shares/why.html", context)


def _why_corrected(share):
    """How the corrected invoice is split. A school that has joined or left may not be able to open that itself."""
    shares = shares_after(share.invoice)
    after = shares[share.school]
    return {
        "share": share,
        "invoice": share.invoice,
        "before": (after.net_pence - share.net_pence, after.vat_pence - share.vat_pence),
        "after": after,
        "total": (sum(each.net_pence for each in shares.values()), sum(each.vat_pence for each in shares.values())),
        "weights": sum(each.weight for each in shares.values()),
        "sharing": len([each for each in shares.values() if each.weight]),
    }


@requires(Permission.SILENCE_LIMIT_SET, on=School)
def silence(request, school):
    """Say up to what total no answer counts as the school's agreement to pay."""
    return form_page(
        request,
        SilenceLimitForm(request.POST or None, initial={"limit": school.silence_limit_pence}),
        lambda form: actions.set_silence_limit(school, form.cleaned_data["limit"], by=request.user),
        title="If you don’t reply",
        lead=f"{school} is asked about everything it would pay.",
        happens=[
            "If you don’t reply within 10 school days, that counts as agreement, up to this total in 12 months",
            f"It applies only in groups that {school} itself agreed to join",
            "If you question a share, all that group’s open invoices need your reply. So do new ones for 12 months, "
            "or until you agree that share",
        ],
        done="The limit is saved.",
        back=reverse("ledger:statement", args=[school.pk]),
        back_name="Statement",
    )
