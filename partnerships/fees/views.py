"""Pages of the yearly fee: what members pay, and collecting it for a year."""

from django.shortcuts import render
from django.urls import reverse
from django.utils import timezone

from clusters import members
from clusters.permissions.guard import requires
from clusters.permissions.table import Permission
from common.money import pounds
from common.pages import form_page, typed
from common.school_days import year_in_words, year_of
from common.wording import listed
from ledger.models import with_status
from meetings.models import Decision
from partnerships.fees import actions
from partnerships.fees.forms import CollectForm, FeeSchemeForm
from partnerships.fees.models import FeeScheme
from partnerships.models import Partnership


@requires(Permission.PARTNERSHIP_SET_FEE, on=Partnership)
def fee(request, partnership):
    """What members pay, and the years for which it was collected."""
    scheme, fees = FeeScheme.objects.of_partnership(partnership), list(partnership.fees.for_listing().with_totals())
    with_status(fee.invoice for fee in fees)
    running = [fee for fee in fees if fee.year >= year_of() and fee.total_pence and not fee.is_cancelled]
    memberships = list(partnership.memberships.with_members()) if running else []
    uncharged = [(fee, actions.not_charged(fee, memberships)) for fee in running]
    leaving = [(fee, actions.gone_by_its_year(fee, memberships)) for fee in running if fee.year > year_of()]
    context = {
        "partnership": partnership,
        "scheme": scheme,
        "fees": fees,
        "uncharged": [(fee, listed(map(str, those))) for fee, those in uncharged if those],
        "leaving": [(fee, listed(map(str, those))) for fee, those in leaving if those],
        "at_old_rates": [fee for fee in running if scheme and not fee.invoice.is_issued and fee.rates != scheme.rates],
    }
    return render(request, "partnerships/fees/detail.html", context)


@requires(Permission.PARTNERSHIP_SET_FEE, on=Partnership)
def fee_scheme(request, partnership):
    """Set what members pay from now on."""

    def stop(_):
        actions.stop_charging(partnership, by=request.user)

    scheme = FeeScheme.objects.of_partnership(partnership) or FeeScheme(group=partnership)
    return form_page(
        request,
        FeeSchemeForm(request.POST or None, instance=scheme),
        lambda form: actions.set_scheme(form.instance, seen=form.seen, by=request.user),
        title="What members pay each year",
        lead="This applies to fees you collect from now on. Nobody gets an email until then. No VAT is added.",
        instead=scheme.pk and ("Stop charging a fee", stop, "Members pay no fee from now on."),
        done=lambda scheme: f"Members pay {scheme}. Nobody is told until you collect the fee.",
        back=reverse("partnerships:fee", args=[partnership.slug]),
        back_name="Yearly fee",
    )


@requires(Permission.PARTNERSHIP_SET_FEE, on=Partnership)
def collect_fee(request, partnership):
    """Collect a year's fee, after a page that says what each member pays and who is told. ?year= says which."""

    def collect(form):
        actions.collect(partnership, **form.cleaned_data, by=request.user)

    to_collect = actions.years_to_collect(partnership)
    is_summer = timezone.localdate().month in (6, 7, 8)  # when a fee is more likely for the year to come
    usual = (max if is_summer else min)((year for year, _ in to_collect), default=None)
    return form_page(
        request,
        CollectForm(
            request.POST or None,
            initial={"year": request.GET.get("year", usual)},
            years=to_collect,
            decisions=Decision.objects.recent_for(request.user, partnership),
        ),
        collect,
        title="Collect a year’s fee",
        lead="Nobody is told until you have checked the amounts on the next page." if to_collect else "",
        refusal="" if to_collect else "Members have already been asked for this school year’s fee and next year’s.",
        check=lambda form: _check(partnership, form),
        done="We’re asking members to agree the fee.",
        back=reverse("partnerships:fee", args=[partnership.slug]),
        back_name="Yearly fee",
    )


def _check(partnership, form):
    """What each member pays and who is told. Raises ValidationError where that can't be worked out."""
    year = form.cleaned_data["year"]
    bill = actions.bill_of(partnership, year)
    told = dict(members.budget_holders_by_school([school for school, pence in bill.amounts.items() if pence]))
    happens = [
        "The people above are asked to agree their own share, and can see what the others pay",
        "If you lead one of these schools, collecting the fee agrees its share",
        "The money counts in the partnership’s fund once the recharges are issued",
        "To undo it, withdraw the invoice before the recharges are issued",
    ]
    happens += [f"{each}: nobody’s fee is issued until they agree" for each in members.not_signed_up(told.items())]
    if bill.left_out:
        names, amount = listed([str(member) for member in bill.left_out]), pounds(bill.scheme.partner_pence)
        each = "each of them" if len(bill.left_out) > 1 else "it"
        happens.append(
            f"{names} can’t agree here, because nobody there has joined. Invoice {each} for {amount} yourself"
        )
    if joining := [str(member) for member in bill.joining]:
        happens.append(f"Left out, because they haven’t joined yet: {listed(joining)}. Wait, or correct the fee later")
    happens += [f"{each} isn’t charged, because its old school is still a member" for each in bill.added_early]
    return {
        "title": f"Check the {year_in_words(year)} fee",
        "lead": f"Members pay {bill.scheme}.",
        "about": "partnerships/fees/_bill.html",
        "bill": bill,
        "amounts": [(*row, told.get(row[0], [])) for row in bill.rows],
        "happens": happens,
        "button": f"Collect the {year_in_words(year)} fee",
        "typed": [*typed(form), ("seen_pence", bill.total_pence)],
    }
