"""Meetings in people's own calendars."""

from urllib.parse import urlencode

from django.conf import settings as portal
from django.core.exceptions import ValidationError
from django.http import HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_safe

from clusters.permissions.guard import requires
from clusters.permissions.table import Permission
from common import calendars
from common.guards import signed_in
from common.links import absolute
from common.pages import form_page, press
from meetings.answers.links import reply_address
from meetings.calendars import busy as own_calendars
from meetings.calendars.events import event_of
from meetings.calendars.forms import OwnCalendarForm, RemindForm
from meetings.calendars.models import CalendarAddress, OwnCalendar
from meetings.models import Meeting

TEXT_CALENDAR = "text/calendar; charset=utf-8"
# Where the two let someone subscribe to an address.
OUTLOOK = "https://outlook.office.com/calendar/0/addfromweb"
GOOGLE = "https://calendar.google.com/calendar/r"


@requires(Permission.MEETING_VIEW, on=Meeting)
def ics(request, meeting):
    """The meeting as a file for a calendar program."""
    return file_of(meeting, request.user)


def file_of(meeting, person):
    """The answer when `person` asks for `meeting` as a file."""
    file = calendars.single(event_of(meeting), replies_to=reply_address(meeting, person))
    response = HttpResponse(file, content_type=TEXT_CALENDAR)
    response["Content-Disposition"] = 'attachment; filename="meeting.ics"'
    return response


@signed_in
@never_cache
def settings(request):
    """Add one's meetings to a calendar program, at an address of its own that is shown this once, or close them all."""
    addresses, form = CalendarAddress.objects.of_person(request.user), RemindForm(request.POST or None)
    if request.POST.get("step") == "close":
        done = "Your calendar addresses have been turned off. To remove the meetings, unsubscribe in each calendar."
        press(request, addresses.delete, done)
        return redirect("meetings:calendar_settings")
    page = {"form": form, "own_calendar": OwnCalendar.objects.of_person(request.user).exists()}
    if request.method == "POST":
        url = absolute(reverse("calendar_feed", args=[addresses.add(request.user)]))
        url += f"?remind={form.minutes}" if form.minutes else ""
        page |= {"url": url, "programs": programs(url, portal.PORTAL_NAME)}
    else:
        page["has_address"] = addresses.exists()
    return render(request, "meetings/calendars/settings.html", page)


def programs(url, name):
    """{what it is: the link that subscribes to the calendar at `url` there, called `name`}."""
    webcal = f"webcal:{url.partition(':')[2]}"
    return {
        "iPhone, iPad or Mac": webcal,
        "Outlook": f"{OUTLOOK}?{urlencode({'url': url, 'name': name})}",
        "Google Calendar": f"{GOOGLE}?{urlencode({'cid': webcal})}",
    }


@signed_in
@never_cache
def own_calendar(request):
    """Say where one's own calendar can be read, or remove it."""
    known = OwnCalendar.objects.of_person(request.user)

    def add(form):
        own = OwnCalendar(user=request.user)
        own.address = form.cleaned_data["address"]
        try:
            own_calendars.refuse_unreadable(own)
        except own_calendars.UnreadableError as problem:
            said = "We can’t read a calendar at this address. Check that you copied all of it, and not the HTML link"
            said += ". If it’s right, the calendar may be too large: we read up to 5 MB"
            raise ValidationError({"address": said}) from problem
        OwnCalendar.objects.keep(own)

    return form_page(
        request,
        OwnCalendarForm(request.POST or None),
        add,
        title="See when you’re busy",
        lead="When you choose a date here, we show what your own calendar says. Only you see it.",
        about="meetings/calendars/_where.html",
        button="Replace the address" if known.exists() else "Add my calendar",
        instead=("Remove my calendar", lambda form: known.delete(), "We’ve removed your calendar.")
        if known.exists()
        else None,
        done="We’ve added your calendar. You’ll see when you’re busy beside the dates.",
        back="meetings:calendar_settings",
        back_name="Your calendar",
    )


@signed_in
@never_cache
@require_safe
def busy(request):
    """When one is busy at the times that another page asks about, for its htmx or as a page."""
    times, own = own_calendars.times_in(request.GET.getlist("at")), OwnCalendar.objects.of_person(request.user).first()
    try:
        found = own_calendars.busy_at(times, own=own) if own else None
    except own_calendars.UnreadableError:
        found = None
    template = "meetings/calendars/_busy_times.html" if request.htmx else "meetings/calendars/busy.html"
    return render(request, template, {"own": own, "times": found, "number": sum(bool(each[2]) for each in found or [])})
