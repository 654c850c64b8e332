"""The courses and events that someone goes to, in their own calendar."""

from datetime import timedelta

from django.db.models import Exists, OuterRef, Prefetch, Q
from django.utils import timezone

from training.events.calendars import entry_of
from training.models import Choice, Place, Ticket
from training.places.emails import events_of as days_of

BEFORE = timedelta(days=92)
"""As for meetings."""


def with_has_places(addresses):
    """Calendar `addresses`, each with `has_places`: whether its person ever had one. For the others this saves the
    query of `events_of`."""
    places, tickets = Place.objects.of_person(OuterRef("user")), Ticket.objects.filter(user=OuterRef("user"))
    return addresses.annotate(has_places=Exists(places) | Exists(tickets))


def events_of(user):
    """An event for each day on which `user` is expected: as in the emails, for a course once it's confirmed. What is
    cancelled is gone from the calendar at its next look."""
    # A place at an event has no name on it if its person had other training at that time.
    places = Place.objects.any_of(Q(person=user), Q(ticket__user=user)).held()
    goes_ahead = Q(course__confirmed_at__isnull=False) | Q(course__event__isnull=False)
    places = places.filter(goes_ahead, course__cancelled_at=None, session__ends_at__gt=timezone.now() - BEFORE)
    places = places.select_related("course__group", "course__event", "session__host_school", "ticket")
    chosen = Prefetch("ticket__choices", Choice.objects.for_listing(), to_attr="listed_choices")
    for place in places.prefetch_related(chosen).order_by("session__starts_at", "pk"):
        if hasattr(place.course, "event"):
            place.course.event.session = place.session
            ticket = getattr(place, "ticket", None)  # it's deleted some weeks after the event
            yield entry_of(place.course.event, ticket=ticket, choices=ticket and ticket.listed_choices)
        else:
            yield from days_of(place.session, place.course)
