"""Share what a course cost."""

from django.contrib import messages
from django.core.exceptions import PermissionDenied
from django.shortcuts import redirect

from clusters.permissions.guard import requires
from clusters.permissions.table import Permission
from common import dates
from common.money import pounds
from common.pages import answered_before, form_page
from common.wording import count
from training.costs import actions
from training.costs.forms import CostForm
from training.models import Course


@requires(Permission.INVOICE_DRAFT, on=Course.objects.and_events())
def share_cost(request, course):
    """Fill in the provider's invoice, then check each school's part. Groups that are invited have no say in it."""
    if not request.user.has_perm(Permission.INVOICE_DRAFT, course.group):
        raise PermissionDenied
    if invoice := actions.invoice_of(course):
        if answered := answered_before(request):
            return answered
        if request.method == "POST":
            messages.warning(request, "What you sent wasn’t saved: this invoice was added meanwhile. Please check it.")
        return redirect(invoice)
    return form_page(
        request,
        CostForm(request.POST or None, course=course),
        lambda form: actions.share_cost(course, **form.cleaned_data, by=request.user),
        title="Add a shared invoice",
        lead=f"The schools of {course.for_whom} share the cost of {course} by their places.",
        about="ledger/_same_invoice.html",
        check=lambda form: _parts(course, form.cleaned_data, request.user),
        refusal=course.why_closed,
        done="The shared invoice is saved. Check the shares, then ask the schools to agree.",
        back=course,
    )


def _parts(course, typed, user):
    places, supplier = actions.places_by_school(course, typed["split"]), typed.get("supplier", course.provider)
    is_booked = typed["split"] == actions.BOOKED
    warnings = _may_still_change(course) if is_booked else [*_not_yet_marked(course), *_let_off(course)]
    warnings += _of_no_school(course, is_booked)
    if 0 < course.net_pence < typed["net_pence"]:
        warnings.append(f"That’s more than the {course.expected_price} that schools were told to expect.")
    return {
        "title": "Check the parts",
        "lead": f"{typed['payer']} pays {supplier}.",
        "rows": [
            ("Cost without VAT", pounds(typed["net_pence"])),
            ("Date", dates.day(typed["invoiced_on"])),
            *((school, count(number, "place")) for school, number in places.items()),
        ],
        "warnings": warnings,
        "happens": ["No school is asked to agree before you have seen every share"],
        "button": "Save the invoice",
        "same_invoice": actions.same_invoices(supplier, typed["invoice_reference"], user),
    }


def _of_no_school(course, is_booked):
    """At a public event, staff without an account book as anyone else does."""
    places = course.places.held() if is_booked else course.places.held().attended()
    if not (number := places.count() - places.of_schools().count()):
        return []
    who = f"{count(number, 'person isn’t', 'people aren’t')} counted for any school"
    return [f"{who}. If they work at one of yours but have no account, change the shares after you save."]


def _may_still_change(course):
    places = course.places.held().of_schools().for_listing()
    days = [place.free_until for place in places if place.is_free_to_cancel and not place.why_closed]
    if not days:
        return []
    until = dates.near_day(max(days))
    return [f"Places can be cancelled for free until {until}. If one is, you’ll have to change this invoice."]


def _not_yet_marked(course):
    number = course.places.held().of_schools().unmarked().count()
    if not number:
        return []
    return [
        f"Attendance isn’t recorded for {count(number, 'place')}, so the other places share the whole cost. "
        "If more people attend, you’ll have to change this invoice."
    ]


def _let_off(course):
    """A split by attendance leaves out places that schools expected to pay for."""
    places = course.places.of_schools()
    number = places.paid().count() - places.held().attended().count() - places.held().unmarked().count()
    if not number:
        return []
    return [
        f"{count(number, 'place was', 'places were')} missed or cancelled too late. Those who attended pay instead."
    ]


def warnings_of_cancelling(course):
    """What whoever cancels `course` must know about its cost, as a list."""
    invoice = actions.invoice_of(course)
    stays = "The schools still owe their shares until someone withdraws or credits it"
    return [f"Its cost has already been shared, in shared invoice number {invoice.number}. {stays}."] if invoice else []


def days_to_cancel(when, course):
    """What a page says, in a list, of a change that lets schools cancel free. Nothing once the cost is shared."""
    if actions.invoice_of(course):
        return []
    return [f"{when}, schools get 3 school days to cancel for free, until their session starts"]
