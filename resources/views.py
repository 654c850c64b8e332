"""Pages about resources: the list, one with its week, its calendar, sharing, changing, no longer sharing."""

import copy

from django.http import HttpResponse, HttpResponseNotFound
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_safe

from clusters import members
from clusters.models import Group, School
from clusters.permissions.guard import requires
from clusters.permissions.table import Permission
from clusters.schools.models import school_names
from common import calendars, dates
from common.guards import public, signed_in
from common.links import absolute
from common.pages import form_page
from common.pagination import page_of
from common.wording import possessive
from meetings.calendars.views import TEXT_CALENDAR, programs
from meetings.models import CalendarAddress
from meetings.terms import closures
from outbox.models import label_of
from resources import actions
from resources.bookings import emails, times
from resources.bookings.views import booking_page
from resources.forms import SEVERAL, ChangeForm, FindForm, KindForm, ReasonForm, ResourceForm
from resources.models import Booking, Resource
from resources.schools import neighbours_of

BOOKINGS = 10
"""So many bookings stand below what is free."""


@signed_in
def list_(request):
    """What is free near the person's school, and bookings to come."""
    user, schools = request.user, members.schools_of(request.user)
    groups = Group.objects.where(user, may=Permission.RESOURCE_BOOK).active()
    school = next(iter(schools), None)
    form = FindForm(request.GET, groups=groups, school=school)
    page = free = warnings = day = None
    if form.is_valid():
        wanted = form.cleaned_data.copy()
        day, part = wanted.pop("day"), wanted.pop("part")
        found = Resource.objects.where(user, may=Permission.RESOURCE_VIEW).shared(**wanted)
        found = found.open_on(day, *part.hours).nearest_to(school)
        page = page_of(found.prefetch_related("gates", "shared_with"), request)
        closed = {}
        if "day" in request.GET:  # without, it's the next day on which the person's own school is open
            owners = {each.owner for each in page}
            known = closures.terms_of(owners)
            closed = closures.by_school(owners, day, day, known=known)
            warnings = closures.warnings(owners, day, closed=closed, known=known)
        free = times.free_in(page, part, day, closed=closed)
    bookings = Booking.objects.where(user, may=Permission.BOOKING_VIEW).upcoming().for_listing()
    bookings = bookings.only("state", "starts_at", "ends_at", "resource__name", *school_names("school"))
    bookings = list(bookings[: BOOKINGS + 1])
    context = {
        "form": form,
        "page": page,
        "day": day and day.isoformat(),
        "decision": request.GET.get("decision"),
        "free": free,
        "warnings": warnings,
        "kinds": SEVERAL.items(),
        "bookings": bookings[:BOOKINGS],
        "has_more_bookings": len(bookings) > BOOKINGS,
        "schools": [school for school in schools if user.has_perm(Permission.RESOURCE_OFFER, school)],
        "neighbours": neighbours_of(user),
        "books_nothing": not free and not groups.exists(),
    }
    return render(request, "resources/list.html", context)


@requires(Permission.RESOURCE_VIEW, on=Resource)
def detail(request, resource):
    """One resource and its week, where those who may book it do."""
    return booking_page(request, resource)


@requires(Permission.RESOURCE_VIEW, on=Resource)
@never_cache
def calendar(request, resource):
    """Add the bookings of a resource to one's calendar program, at an address that is shown this once."""
    page = {"resource": resource}
    if request.method == "POST":
        url = absolute(reverse("resources:feed", args=[CalendarAddress.objects.add(request.user, label_of(resource))]))
        page |= {"url": url, "programs": programs(url, str(resource))}
    return render(request, "resources/calendar.html", page)


@public
@require_safe
def feed(request, token):
    """Which schools have a resource and when, for the calendar program of someone who may see it."""
    address = CalendarAddress.objects.with_token(token)
    resource = address and Resource.objects.for_guard().labelled(address.about).first()
    if not (resource and address.user.has_perm(Permission.RESOURCE_VIEW, resource)):
        return HttpResponseNotFound()
    file = calendars.feed(map(emails.event_for_all, Booking.objects.around_now(resource)), name=str(resource))
    return HttpResponse(file, content_type=TEXT_CALENDAR, headers={"Cache-Control": "private"})


@requires(Permission.RESOURCE_OFFER, on=School)
def offer(request, school):
    """Share something of the school's: first what kind of thing it is, then what others need to know."""
    kind = request.GET.get("kind")
    if kind not in Resource.Kind.values:
        return form_page(
            request,
            KindForm(request.POST or None),
            lambda form: redirect(f"{request.path}?kind={form.cleaned_data['kind']}"),
            title="What would you like to share?",
            button="Continue",
            done="",
            back=school,
        )
    form = ResourceForm(request.POST or None, instance=Resource(owner=school, kind=kind, offered_by=request.user))
    what = "equipment" if kind == Resource.Kind.EQUIPMENT else f"a {Resource.Kind(kind).label.lower()}"
    return form_page(
        request,
        form,
        lambda form: actions.offer(
            form.instance, groups=form.cleaned_data["shared_with"], gates=form.gates, by=request.user
        ),
        title=f"Share {what}",
        adds=what,
        lead="Head teachers and business managers of the groups you choose can find and book it.",
        check=_check_papers,
        button="Share it",
        refusal="" if form.fields["shared_with"].queryset else f"{school} isn’t in a group yet.",
        done=lambda resource: f"{resource} is shared.",
        back=school,
    )


@requires(Permission.RESOURCE_CHANGE, on=Resource)
def change(request, resource):
    """Change what is said of a resource."""
    return form_page(
        request,
        ChangeForm(request.POST or None, instance=copy.copy(resource)),
        lambda form: actions.change(
            form.instance,
            groups=form.cleaned_data["shared_with"],
            gates=form.gates,
            seen=form.seen,
            by=request.user,
        ),
        title=f"Change {resource}",
        happens=[
            "Earlier bookings keep their time and price",
            "Nobody gets an email, unless a required document now expires before their booking",
        ],
        check=_check_papers,
        button="Save",
        refusal=resource.why_closed,
        back=resource,
    )


def _check_papers(form):
    """A second page if a document was given a last day that has passed."""
    warnings = [
        f"The last day of the {kind.label.lower()} was {dates.day(day)}, so nobody can book. Is the year right?"
        for kind, day in form.gates.items()
        if kind in form.changed_data and day and day < timezone.localdate()
    ]
    return warnings and {"warnings": warnings}


@requires(Permission.RESOURCE_CHANGE, on=Resource)
def withdraw(request, resource):
    """Stop sharing a resource, with the reason that schools with bookings read."""
    bookings = Booking.objects.to_cancel_with(resource).for_listing()
    cancelled = [f"{possessive(each.school)} booking is cancelled: {each.when}" for each in bookings]
    return form_page(
        request,
        ReasonForm(request.POST or None, question="Why are you no longer sharing it?"),
        lambda form: actions.withdraw(resource, **form.cleaned_data, by=request.user),
        title=f"Stop sharing {resource}",
        happens=cancelled or ["Nobody has booked it"],
        lead="You can’t undo this. To lend it again, add it as a new one.",
        button="Stop sharing it",
        stops=True,
        refusal=resource.why_closed,
        done=f"{resource} is no longer shared.",
        back=resource,
    )
