"""Who owes whom what: for one's own schools, for a group, and one recharge with its payments."""

from dataclasses import dataclass

from django.contrib import messages
from django.core.exceptions import ValidationError
from django.db.models import QuerySet
from django.http import HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.functional import cached_property
from django.utils.text import capfirst, slugify

from clusters import members
from clusters.models import Group, School
from clusters.permissions.guard import requires
from clusters.permissions.people import people_with
from clusters.permissions.table import MONEY_MANAGERS, Permission
from clusters.permissions.two_step import as_strict_as
from common.exports import csv_response
from common.guards import signed_in
from common.money import pounds
from common.pages import form_page, press
from common.pagination import id_in, page_of
from common.wording import count, listed
from ledger.finance.files import file_of
from ledger.models import Recharge
from ledger.parties import is_member
from ledger.payments import actions as payments
from ledger.payments.forms import BankFileForm
from ledger.payments.views import marked_as_paid
from ledger.recharges import actions, document
from ledger.recharges.calculation import councils_differ
from ledger.recharges.forms import PaidForm

ROWS = 100
"""A page has room for the fee of a large partnership, so that it can be ticked off at once."""


@dataclass
class Tab:
    """One of the lists of recharges to choose from. Its figures are of all its pages."""

    name: str
    title: str
    recharges: QuerySet
    is_current: bool = False

    @property
    def is_paid(self):
        return self.name == "paid"

    @cached_property
    def sums(self):
        return self.recharges.sums_by("payee" if self.name == "owe" else "payer")

    @property
    def number(self):
        return sum(each["recharges"] for each in self.sums)

    @property
    def left(self):
        return pounds(sum(each["pence"] for each in self.sums))

    @property
    def late_pence(self):
        return sum(each["late_pence"] for each in self.sums)

    @property
    def says(self):
        """ "owed by 5 schools", or "owed to 2 members and 1 fund"."""
        kinds = [each["kind"] for each in self.sums if each["kind"]]
        noun = "school" if set(kinds) == {School.Kind.SCHOOL} else "member"
        numbers = {noun: len(kinds), "fund": len(self.sums) - len(kinds)}
        parties = listed([count(number, noun) for noun, number in numbers.items() if number])
        return f"owed {'to' if self.name == 'owe' else 'by'} {parties}"


@as_strict_as(Permission.RECHARGE_RECORD)
@signed_in
def owed(request):
    """What one's own schools are owed, what they owe, and what was paid lately."""
    schools = list(School.objects.where(request.user, may=Permission.STATEMENT_VIEW))
    names = [school.short_name for school in schools]
    own, unpaid = names[0] if len(names) == 1 else "your schools", Recharge.objects.unpaid()
    tabs = [
        Tab("owed", f"Owed to {own}", unpaid.payable_to(schools)),
        Tab("owe", f"{capfirst(own)} {'owe' if len(names) > 1 else 'owes'}", unpaid.payable_by(schools)),
    ]
    return _tabs(request, tabs, Recharge.objects.of_schools(schools), reverse("ledger:owed"), own=schools)


@as_strict_as(Permission.RECHARGE_RECORD)
@requires(Permission.ACCOUNTS_VIEW, on=Group)
def group_owed(request, group):
    """The same for all that a group shares."""
    recharges, url = Recharge.objects.of_group(group), reverse("ledger:group_owed", args=[group.slug])
    tabs = [Tab("owed", "To be paid", recharges.unpaid())]
    return _tabs(request, tabs, recharges, url, group=group)


def _tabs(request, tabs, recharges, url, own=(), group=None):
    """The chosen list. Its ticked recharges can be marked as paid, and late payers reminded. The address may tick all
    on a page (?all=1), those of one shared invoice (?invoice=17), or those of them that a fund pays (&payer=fund)."""
    if not tabs[0].number and len(tabs) > 1 and tabs[1].number and "show" not in request.GET:
        tabs.reverse()
    if request.GET.get("show") == "paid":
        tabs.append(Tab("paid", "Paid", recharges.paid_lately()))
    tab = next((tab for tab in tabs if tab.name == request.GET.get("show")), tabs[0])
    tab.is_current = True
    invoice = id_in(request.GET.get("invoice", ""))
    page = page_of(tab.recharges if tab.is_paid else tab.recharges.for_ticking(invoice), request, ROWS)
    # Not those of the page: when others are paid meanwhile, a recharge moves to the page before.
    ids = map(id_in, request.POST.getlist("remind") or request.POST.getlist("recharge"))
    chosen = _may_record(request.user, recharges.these(list(ids)).for_listing()) if request.POST else set()
    form = PaidForm(request.POST or None, recharges=chosen)
    here = f"{url}?show={tab.name}" + (f"&page={page.number}" if page.has_previous() else "")
    if "remind" in request.POST:
        press(request, lambda: _remind(chosen, by=request.user), _who_is_reminded)
        if "recharge" in request.POST or request.POST.get("reference"):
            messages.warning(request, "Nothing was marked as paid. Fill that in again, then press “Mark as paid”.")
        return redirect(here)
    may_act, ticks_all = _may_record(request.user, page), request.GET.get("all") == str(page.number)
    asked_for = [row for row in may_act if row.invoice_id == invoice]
    if request.GET.get("payer") == "fund":
        asked_for = [row for row in asked_for if not is_member(row.payer)]
    invoice_goes_on = page.has_next() and page[-1] in asked_for
    at_first = [str(row.pk) for row in (may_act if ticks_all else asked_for)]

    def mark_as_paid(form):
        said = form.cleaned_data
        for each in said["recharge"]:
            if each.unrecorded_pence and request.POST.get(f"left_{each.pk}") not in (None, str(each.unrecorded_pence)):
                raise ValidationError(f"{each.left} is left to pay of {each.reference} now. Please check it.")
        amounts = [(recharge, None) for recharge in said["recharge"]]
        return payments.record_several(amounts, reference=said["reference"], paid_on=said["paid_on"], by=request.user)

    return form_page(
        request,
        form,
        mark_as_paid,
        title="Who owes what",
        done=marked_as_paid,
        back=request.get_full_path() if invoice_goes_on else here,
        template="ledger/recharges/owed.html",
        tabs=tabs,
        tab=tab,
        page=page,
        may_act=may_act,
        ticked=form["recharge"].value() or at_first,
        invoice_goes_on=invoice_goes_on,
        bank_file=BankFileForm(),
        url=url,
        own=own,
        group=group,
    )


def _may_record(user, recharges):
    return {each for each in recharges if each.unrecorded_pence and user.has_perm(Permission.RECHARGE_RECORD, each)}


def _remind(recharges, *, by):
    payers = {recharge.payer for recharge in recharges}
    led = members.with_budget_holders([payer for payer in payers if is_member(payer)])
    funds = [payer for payer in payers if not is_member(payer)]
    managers = {fund: list(people_with(MONEY_MANAGERS, on=fund.group)) for fund in funds}
    if own := [str(fund) for fund in funds if managers[fund] == [by]]:
        raise ValidationError(f"Only you manage {listed(own)}. Record the payment once it has gone.")
    missed = [payer for payer in payers if is_member(payer) and payer.pk not in led]
    missed += [fund for fund in funds if not managers[fund]]
    if missed:
        raise ValidationError(f"There’s nobody to email for {listed(sorted(map(str, missed)))}. Please contact them.")
    return actions.remind(recharges, by=by)


def _who_is_reminded(recharges):
    if not recharges:
        return "They were reminded in the last day, or have nothing to pay."
    return f"We’re reminding {listed(dict.fromkeys(str(recharge.payer) for recharge in recharges))}."


@requires(
    Permission.RECHARGE_VIEW,
    on=Recharge.objects.for_guard().select_related("included_in__invoice", "invoice__cancels", "invoice__credit_note"),
)
def recharge(request, recharge):
    """What is owed, how it is paid, and the payments so far."""
    rows = list(recharge.payments.select_related("recorded_by", "confirmed_by").order_by("pk"))
    to_pay_by = recharge.route if recharge.unrecorded_pence else None
    is_by_bank = to_pay_by == Recharge.Route.INVOICE or (to_pay_by and recharge.is_bank_transfer)
    context = {
        "recharge": recharge,
        "where_to_pay": document.where_to_pay(recharge) if is_by_bank else "",
        "councils_differ": councils_differ(recharge) if to_pay_by == Recharge.Route.JOURNAL else "",
        "payments": rows,
        "to_confirm": payments.asked_to_confirm_for([recharge], request.user),
        "added_pence": recharge.added_by_others(rows),
        "included": recharge.includes.for_listing(),
        "pdf_title": document.title_of(recharge),
        "schools": _whose_books(recharge, request.user),
    }
    return render(request, "ledger/recharges/detail.html", context)


@requires(Permission.RECHARGE_VIEW, on=Recharge)
def recharge_pdf(request, recharge):
    """The recharge as a journal sheet, an invoice or a credit note."""
    drawn = document.draw(Recharge.objects.for_statement().prefetch_related("includes").get(pk=recharge.pk))
    headers = {
        "Content-Disposition": f'inline; filename="{recharge.reference}.pdf"',
        "Cache-Control": "private, no-store",
    }
    return HttpResponse(drawn, content_type="application/pdf", headers=headers)


@requires(Permission.RECHARGE_VIEW, on=Recharge)
def recharge_csv(request, recharge):
    """The recharge as a line in the journal of ?school=. Finance systems add up what is loaded, so it never changes:
    what is credited or paid with it has a file of its own."""
    school = members.one_of(_whose_books(recharge, request.user), request.GET.get("school"))
    is_own = request.user.has_perm(Permission.STATEMENT_VIEW, school)
    rows = Recharge.objects.for_statement().these([recharge.pk])
    header, rows = file_of(school, rows, layout="journal", has_own_codes=is_own)
    return csv_response(f"{recharge.reference}-{slugify(school.short_name)}", header, rows)


def _whose_books(recharge, user):
    """Those of its two schools whose statement `user` reads; for everyone else, the first."""
    schools = [school for school in (recharge.debtor_school, recharge.creditor_school) if school]
    return [school for school in schools if user.has_perm(Permission.STATEMENT_VIEW, school)] or schools[:1]
