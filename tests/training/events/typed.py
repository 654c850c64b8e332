"""What an organiser types to plan an event, and the event that comes of it."""

from training.events import actions
from training.events.forms import EventForm
from training.models import Course, Event, Session

PROGRAMME = """9am Tea and toast
9:30am to 10.30 What talking does for reading, Beth Lawson, main hall
11am Twenty words a week, Kasia Nowak, room 4 (1 place)
11am When a child says nothing, Hassan Ali, room 7 (12 places)
2:30pm What we’ll do on Monday"""
EVENT = {
    "title": "Every child talks",
    "kind": "Conference on early language",
    "description": "A day for everyone who works with young children.",
    "date_day": "11",
    "date_month": "3",
    "date_year": "2027",
    "start": "9am",
    "end": "3:15pm",
    "room": "Northmoor College, Station Road",
    "maximum": "2",
    "programme": PROGRAMME,
    "speakers": "Beth Lawson, reads with children\nHassan Ali",
}


def publish(group, *, by, **typed):
    """Publish an event of `group` for two people."""
    form = EventForm({**EVENT, **typed}, event=Event(course=Course(group=group), session=Session()))
    assert form.is_valid(), form.errors
    event = actions.publish(actions.plan(form.event, form.cleaned_data["programme"], by=by), by=by)
    return Event.objects.find(event.pk)
