"""Record what was paid, confirm it, undo it."""

from django.core.exceptions import PermissionDenied, ValidationError
from django.shortcuts import redirect, render
from django.urls import reverse

from clusters import members
from clusters.members import NOBODY_THERE
from clusters.models import School
from clusters.permissions.guard import requires
from clusters.permissions.roles import may_anywhere
from clusters.permissions.table import Permission
from clusters.permissions.two_step import as_strict_as
from common.guards import signed_in
from common.money import pounds
from common.pages import form_page, press
from common.wording import count
from ledger.models import Payment, Recharge
from ledger.parties import is_member
from ledger.payments import actions, matching
from ledger.payments.forms import BankFileForm, PaymentForm, UndoForm


@requires(Permission.RECHARGE_RECORD, on=Recharge)
def pay(request, recharge):
    """Record that a recharge, or part of it, was paid."""
    return form_page(
        request,
        PaymentForm(request.POST or None, initial={"pence": recharge.unrecorded_pence}),
        lambda form: [actions.record(recharge, **form.cleaned_data, by=request.user)],
        title="Record a payment",
        adds="a payment",
        lead=f"{recharge.payer} pays {recharge.payee} for {recharge.invoice}.",
        shows=(recharge.left, f"What is left to pay has changed to {recharge.left}. Don’t record a payment twice."),
        happens=["Someone else must confirm it. Until then it doesn’t count as paid"],
        refusal=actions.why_not_payable(recharge),
        button="Record the payment",
        done=marked_as_paid,
        back=recharge,
    )


@as_strict_as(Permission.RECHARGE_RECORD)
@signed_in
def match(request):
    """Record the payments that an export of a bank or finance system shows: choose the file, look at what each line
    pays, and untick what is wrong. The file isn't kept; the boxes say all that is recorded."""
    if not may_anywhere(request.user, Permission.RECHARGE_RECORD):
        raise PermissionDenied
    recharges = Recharge.objects.where(request.user, may=Permission.RECHARGE_RECORD)

    def record():
        return actions.record_lines(matching.ticked(request.POST.getlist("payment"), recharges), by=request.user)

    if "matched" in request.POST:
        return redirect("ledger:list" if press(request, record, marked_as_paid) else "ledger:match")
    form, matches, others = BankFileForm(request.POST or None, request.FILES or None), [], []
    if form.is_valid():
        lines, own = form.cleaned_data["file"], School.objects.where(request.user, may=Permission.STATEMENT_VIEW)
        payments = matching.payments_near(lines, recharges)
        ids = list(recharges.unrecorded().values_list("pk", flat=True))  # first: see any_of()
        unpaid = Recharge.objects.these(ids).for_paying()
        neighbours = School.objects.in_groups({each.invoice.group_id for each in unpaid})
        matches = matching.match(lines, unpaid, own=own, payments=payments, neighbours=neighbours)
        matched = {id(each.line) for each in matches}  # a transfer that was made twice has two equal lines
        others = [line for line in lines if id(line) not in matched]
    return render(request, "ledger/payments/match.html", {"form": form, "matches": matches, "others": others})


def marked_as_paid(payments):
    """What the page says once `payments` are recorded."""
    said = []
    if new := sum(abs(each.amount_pence) for each in payments if each.is_new):
        said.append(f"{pounds(new)} is marked as paid. It counts once someone else has confirmed it.")
    if known := sum(abs(each.amount_pence) for each in payments if not each.is_new):
        already = f"You’d already recorded {pounds(known)} with the same date and reference"
        said.append(f"{already}, so we haven’t added it again.")
    return " ".join(said)


@as_strict_as(Permission.RECHARGE_RECORD)
@signed_in
def to_confirm(request):
    """Confirm payments that others recorded, all at once or those that are ticked.

    ?only=3,5 lists just these. If none of them still waits, the others are listed unticked."""
    payments = actions.asked_to_confirm(request.user)
    if request.method == "POST":
        ticked = set(request.POST.getlist("payment"))
        chosen = [payment for payment in payments if str(payment.pk) in ticked]
        press(request, lambda: _confirm(chosen, gone=len(ticked) - len(chosen), by=request.user), lambda said: said)
        # What was left unticked stays so, or one more press would confirm it.
        return redirect(reverse("ledger:to_confirm", query={"left": "yes"} if len(chosen) < len(payments) else None))
    named = [payment for payment in payments if str(payment.pk) in request.GET.get("only", "").split(",")]
    is_the_rest = "left" in request.GET or ("only" in request.GET and not named)
    context = {"payments": named or payments, "are_ticked": not is_the_rest}
    return render(request, "ledger/payments/to_confirm.html", context)


def _confirm(chosen, *, gone, by):
    """Confirm the payments `chosen`, and return what to say of them and of the number that are `gone` from the list."""
    meanwhile = f"Someone has confirmed or undone {count(gone, 'payment')} that you ticked." if gone else ""
    if not chosen:
        raise ValidationError(meanwhile or "Tick the payments that are in your accounts.")
    actions.confirm_several(chosen, by=by)
    return f"Confirmed: {pounds(sum(abs(payment.amount_pence) for payment in chosen))}. {meanwhile}".strip()


@requires(Permission.RECHARGE_RECORD, on=Payment)
def undo_payment(request, payment):
    """Undo a payment, with the reason that both sides read."""
    amount = payment.amount
    schools = members.budget_holders_by_school([side for side in (payment.payer, payment.payee) if is_member(side)])
    not_told = [
        f"{school} has closed, so nobody there gets an email" if school.is_closed else NOBODY_THERE.format(school)
        for school, leaders in schools
        if not leaders
    ]
    return form_page(
        request,
        UndoForm(request.POST or None),
        lambda form: actions.undo(payment, **form.cleaned_data, by=request.user).recharge,
        title="Undo the payment?",
        lead=f"{payment.payer} paid {payment.payee} {amount} for {payment.recharge.invoice}.",
        happens=[
            f"{payment.payer} owes {payment.payee} {amount} again",
            *_refunds_that_stay(payment),
            *(not_told or ["Both get an email with your reason"]),
        ],
        refusal=actions.why_not_undone_by(request.user, payment),
        button="Undo the payment",
        stops=True,
        done="The payment has been undone." + ("" if not_told else " We’re telling both sides."),
        back=payment.recharge,
    )


def _refunds_that_stay(payment):
    """A refund isn't set against what is owed again: the payment may only be undone to record it correctly."""
    if payment.amount_pence < 0:
        return []
    return [
        f"{each.payer} still has to refund {each.left} for a correction (recharge {each.reference}). "
        "That isn’t deducted, so record both payments"
        for each in Recharge.objects.refunding(payment.recharge).unrecorded().for_listing()
    ]
