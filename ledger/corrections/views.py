"""Correct an issued invoice."""

from clusters import members
from clusters.permissions.guard import requires
from clusters.permissions.table import Permission
from common.money import pounds
from common.pages import form_page
from ledger.corrections import actions
from ledger.corrections.forms import CorrectionForm, ReasonForm
from ledger.models import SharedInvoice
from ledger.parties import speaks_for
from ledger.vat import cost_of


@requires(Permission.INVOICE_CHANGE, on=SharedInvoice)
def correct(request, invoice):
    """Say what it costs and who shares it now, then check each difference to the penny."""
    refusal = actions.why_not_corrected(invoice)
    return form_page(
        request,
        ReasonForm(request.POST or None) if refusal else CorrectionForm(request.POST or None, invoice=invoice),
        lambda form: actions.add(
            invoice,
            totals=form.totals,
            parts=form.parts,
            reason=form.cleaned_data["reason"],
            seen=form.cleaned_data["seen"],
            by=request.user,
        ),
        title=f"Correct {invoice}",
        lead="" if refusal else "For a wrong amount, a supplier’s credit note, or a school that joined late or left.",
        refusal=refusal,
        check=lambda form: _differences_to_check(form, request.user),
        done="The correction is saved.",
        back=invoice,
        template="ledger/corrections/form.html",
        invoice=invoice,
    )


def _differences_to_check(form, user):
    """The second page. Raises ValidationError if no share would change."""
    lines = actions.differences(form.instance, form.totals, form.parts, form.before)
    lines.sort(key=lambda line: (line.school.is_partner, line.school.name))
    before = {line.school: form.before.get(line.school, actions.ShareNow(line.school)).cost for line in lines}
    net, vat = form.totals
    pay_more = [line.school for line in lines if cost_of(line) > 0]
    own = [line for line in lines if line.school in pay_more and speaks_for(line.school, user)]
    return {
        "title": "Check each difference",
        "lead": "",
        "about": "ledger/corrections/_differences.html",
        "rows": [
            ("Whole invoice", f"{pounds(net)} plus {pounds(vat)} VAT"),
            ("Reason for the correction", form.cleaned_data["reason"]),
        ],
        "differences": [(line, before[line.school], before[line.school] + cost_of(line)) for line in lines],
        "happens": [
            "Each school pays or gets back only the difference",
            "Schools that would pay more, or refund others, are asked to agree. The rest are told when you issue it",
            *(f"By saving, you agree that {line.school} pays {pounds(cost_of(line))} more" for line in own),
            "Until then you can withdraw it",
            *members.not_signed_up(members.budget_holders_by_school(pay_more)),
        ],
        "button": "Save the correction",
    }
