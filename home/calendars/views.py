"""What a person's own calendar program fetches: their meetings, courses and events and, if several schools share them,
where they work."""

import hashlib

from django.conf import settings
from django.http import HttpResponse, HttpResponseNotFound
from django.utils import timezone
from django.utils.cache import get_conditional_response
from django.views.decorators.http import require_safe

from common import calendars
from common.guards import public
from meetings.calendars.events import event_of
from meetings.calendars.forms import RemindForm
from meetings.calendars.views import TEXT_CALENDAR
from meetings.models import CalendarAddress, Meeting
from resources.staff.calendar import events_of, with_is_shared
from training import calendars as training


@public
@require_safe
def feed(request, token):
    """The calendar of whoever has the `token`, which the program brings instead of a session. As long as nothing has
    changed, the answer is empty."""
    address = training.with_has_places(with_is_shared(CalendarAddress.objects)).with_token(token)
    if address is None or address.about:
        return HttpResponseNotFound()
    meetings = Meeting.objects.concerning(address.user).for_calendars()
    others = list(events_of(address.user)) if address.is_shared else []
    others += training.events_of(address.user) if address.has_places else []
    # With the day, for a change that goes unnoticed otherwise, such as a name that was erased from an agenda.
    etag = f'"{timezone.localdate()}{meetings.fingerprint()}{_fingerprint(others)}"'
    response = get_conditional_response(request, etag=etag)
    if response is None:
        # Meetings that they may only read don't make them busy.
        own = set(Meeting.objects.concerning(address.user, to_read=False).for_calendars().values_list("pk", flat=True))
        events = [*(event_of(meeting, is_busy=meeting.pk in own) for meeting in meetings), *others]
        file = calendars.feed(events, name=settings.PORTAL_NAME, remind=RemindForm(request.GET).minutes)
        response = HttpResponse(file, content_type=TEXT_CALENDAR)
    response["ETag"], response["Cache-Control"] = etag, "private"
    return response


def _fingerprint(events):
    """A value that changes with what `events` say, but not with the time at which they were made."""
    by_the_clock = ("DTSTAMP", "SEQUENCE")
    said = [sorted((name, text) for name, text in event.items() if name not in by_the_clock) for event in events]
    return hashlib.sha256(repr(said).encode()).hexdigest() if said else ""
