"""Correct an issued invoice."""

from clusters import members
from clusters.permissions.guard import requires
from clusters.permissions.table import Permission
from common.money import pounds
from common.pages import form_page
from common.wording import listed
from ledger.corrections import actions
from ledger.corrections.forms import CorrectionForm, ReasonForm
from ledger.models import SharedInvoice
from ledger.parties import speaks_for
from ledger.vat import cost_of


@requires(Permission.INVOICE_CHANGE, on=SharedInvoice)
def correct(request, invoice):
    """Say what it costs and who shares it now, then check each difference to the penny."""
    refusal = actions.why_not_corrected(invoice)
    credit_note = "" if invoice.is_fee else " a supplier’s credit note,"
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
        lead="" if refusal else f"For a wrong amount,{credit_note} or a school that joined late or left.",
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
    return {
        "title": "Check each difference",
        "lead": "",
        "warnings": _vat_warnings(form),
        "about": "ledger/corrections/_differences.html",
        "rows": [
            ("Whole invoice", f"{pounds(net)} plus {pounds(vat)} VAT"),
            ("Reason for the correction", form.cleaned_data["reason"]),
        ],
        "differences": [(line, before[line.school], before[line.school] + cost_of(line)) for line in lines],
        "happens": [
            "Each school pays or gets back only the difference",
            *_who_agrees(lines, actions.who_is_asked(form.instance, form.totals, lines), user),
            "Every school whose share changes is told when it’s issued. Until then you can withdraw it",
        ],
        "button": "Save the correction",
    }


def _vat_warnings(form):
    """The form opens with the old VAT, which is easily left as it is."""
    if form.cleaned_data["vat"] and "net" in form.changed_data and "vat" not in form.changed_data:
        return [f"The cost has changed, but the VAT is still {pounds(form.cleaned_data['vat'])}. Is that right?"]
    return []


def _who_agrees(lines, asked, user):
    """Sentences about the schools that are `asked`, and those that aren't though `lines` cost them more."""
    more = {line.school: pounds(cost_of(line)) for line in lines if cost_of(line) > 0}
    others = [school for school in asked if not speaks_for(school, user)]
    if others:
        yield f"We ask {listed(school.short_name for school in others)} to agree"
    leaders = members.budget_holders_by_school(list(dict.fromkeys([*asked, *more])))
    for school, people in leaders:
        if speaks_for(school, user) and school in asked and asked[school].pays_more_than_its_share:
            pays = f"{school} pays or credits {pounds(asked[school].asked_pence)} to others"
            rises = f". Its own share rises by {more[school]}" if school in more else ""
            yield f"By saving, you agree that {pays}{rises}"
        elif speaks_for(school, user):
            what = f"that {school} pays {more[school]} more" if school in more else f"this for {school}"
            yield f"By saving, you agree {what}"
        elif school not in asked:
            rises = f"{'We tell it that its' if people else 'Its'} share rises by {more[school]}"
            yield f"{school} settles with the supplier, so it isn’t asked. {rises}"
    yield from members.not_signed_up(leaders)
