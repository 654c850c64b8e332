"""The courses and events that someone goes to, in their own calendar."""

from datetime import timedelta

from django.db.models import Exists, OuterRef, Q
from django.utils import timezone

from training.events.calendars import entry_of
from training.models import Place
from training.places.emails import events_of as days_of

BEFORE = timedelta(days=92)
"""As for meetings."""


def with_has_places(addresses):
    """Calendar `addresses`, each with `has_places`: whether its person ever had one. For the others this saves the
    query of `events_of`."""
    return addresses.annotate(has_places=Exists(Place.objects.of_person(OuterRef("user"))))


def events_of(user):
    """An event for each day on which `user` is expected: as in the emails, for a course once it's confirmed. What is
    cancelled is gone from the calendar at its next look."""
    places = Place.objects.of_person(user).held().filter(session__ends_at__gt=timezone.now() - BEFORE)
    goes_ahead = Q(course__confirmed_at__isnull=False) | Q(course__event__isnull=False)
    places = places.filter(goes_ahead, course__cancelled_at=None).order_by("session__starts_at", "pk")
    for place in places.select_related("course__group", "course__event", "session__host_school"):
        if hasattr(place.course, "event"):
            place.course.event.session = place.session
            yield entry_of(place.course.event)
        else:
            yield from days_of(place.session, place.course)
