"""The forms of bookings."""

from itertools import pairwise
from urllib.parse import urlencode

from django import forms
from django.core.exceptions import NON_FIELD_ERRORS

from common import dates
from common.editing import SharedForm
from common.forms import DateField, ReasonField, TimeField
from common.hours import HoursMixin, in_the_evening
from common.validators import refuse_unlikely
from common.wording import lower_first
from meetings.decisions.forms import DecisionField, ask_which_decision
from resources.bookings import times, weekly
from resources.bookings.models import TAKEN
from resources.forms import ReasonForm, TimeForm, ask_which_school
from resources.models import Booking


class SlotForm(TimeForm):
    """When a resource is booked for."""

    class Meta:
        model = Booking
        fields = []

    @property
    def nearest(self):
        """If someone else has the time, the nearest that are free; else None."""
        return times.nearest(self.instance) if self.has_error(NON_FIELD_ERRORS, code=TAKEN) else None


class TimesField(forms.TypedMultipleChoiceField):
    """The times that are ticked in the table of a week, as Slots in order. Whether they are still free is only known
    once they are booked."""

    widget = forms.CheckboxSelectMultiple

    def __init__(self, **kwargs):
        super().__init__(coerce=times.slot_of, empty_value=[], **kwargs)

    def valid_value(self, value):
        return True

    def clean(self, value):
        return sorted(super().clean(value), key=lambda slot: slot.starts_at)


class BookingForm(SlotForm):
    """A booking for one of `schools`: at the `times` that are ticked, or a part of them from `start` to `end`. A link
    may give the `date` instead."""

    times = TimesField(required=False)
    date = forms.DateField(required=False, widget=forms.HiddenInput, validators=[refuse_unlikely])
    start = TimeField(label="From", required=False, called="the start time")
    end = TimeField(label="Until", required=False, called="the end time")
    until = DateField(
        label="Every week until",
        required=False,
        help_text="You’ll see the weeks before they’re booked. Leave this empty to book it once",
        called="the last day",
    )
    decision = DecisionField(help_text="If it’s for something that a meeting decided")

    class Meta(SlotForm.Meta):
        fields = ["school", "purpose", "decision"]
        labels = {"purpose": "What is it for?"}
        error_messages = {"purpose": {"required": "Say what it’s for"}}

    def __init__(self, *args, schools, decisions=(), **kwargs):
        super().__init__(*args, **kwargs)
        self.ticked, self.has_gap, self.is_outside = [], False, False
        ask_which_school(self, schools)
        ask_which_decision(self, decisions)

    @property
    def chosen(self):
        """The Slots that are chosen, as far as they can be read."""
        booking = self.instance
        return self.ticked or ([times.Slot(booking.starts_at, booking.ends_at)] if booking.starts_at else [])

    @property
    def query_without_time(self):
        """What was entered besides the time, for the address of another time."""
        names = ("school", "purpose", "decision", "until_day", "until_month", "until_year")
        return urlencode({name: self.data[name] for name in names if self.data.get(name)})

    def clean(self):
        cleaned = self.cleaned_data
        ticked = self.ticked = cleaned.get("times", [])  # an error would take them out of `cleaned`
        if ticked:
            whole = times.Slot(ticked[0].starts_at, ticked[-1].ends_at)
            starts, ends = map(dates.in_london, (whole.starts_at, whole.ends_at))
            if starts.hour >= 12:
                self._add_missing_pm(until=ends.time())
            cleaned |= {"date": starts.date(), "start": cleaned.get("start") or starts.time()}
            cleaned["end"] = cleaned.get("end") or ends.time()
            self.has_gap = any(one.ends_at != other.starts_at for one, other in pairwise(ticked))
            if self.has_gap:
                self.add_error("times", "Choose back-to-back times on one day. Book any others separately")
        elif not cleaned.get("date"):
            self.add_error("times", "Choose a time that is free")
        cleaned = super().clean()
        self.is_outside = bool(ticked) and not (self.instance.starts_at and whole.contains(self.instance))
        if self.is_outside and not self.errors:
            self.add_error("start", f"You chose {whole.hours} above. Enter times within that, or choose others")
        first, last = cleaned.get("date"), cleaned.get("until")
        if first and last and last <= first:
            self.add_error("until", "The last day must be after the first")
        elif first and last and last >= first + (weekly.MOST + 1) * weekly.WEEK:
            self.add_error("until", "The last day must be within a year of the first")
        return cleaned

    def _add_missing_pm(self, *, until):
        """Read "7" as 7pm. The start must stay before `until`, when the ticked times end."""
        cleaned = self.cleaned_data
        if cleaned.get("start") and (later := in_the_evening(cleaned["start"], self["start"].data)) < until:
            cleaned["start"] = later
        if cleaned.get("end"):
            cleaned["end"] = in_the_evening(cleaned["end"], self["end"].data)


class MoveForm(SharedForm, HoursMixin, SlotForm):
    """Another time for a booking, with what someone else changed meanwhile."""

    def __init__(self, *args, instance, initial, **kwargs):
        starts, ends = dates.in_london(instance.starts_at), dates.in_london(instance.ends_at)
        stored = {"date": starts.date(), "start": dates.clock(starts), "end": dates.clock(ends)}
        super().__init__(*args, instance=instance, initial=stored | initial, **kwargs)


class DecideForm(forms.Form):
    decision = forms.ChoiceField(
        label="Can the school have it?",
        choices=[("approve", "Approve"), ("reject", "Reject")],
        widget=forms.RadioSelect,
        error_messages={"required": "Choose whether you approve or reject the booking"},
    )
    reason = ReasonField(
        label="Reason, if you reject it", required=False, help_text="The school that asked will see this"
    )

    def clean(self):
        cleaned = super().clean()
        if cleaned.get("decision") == "approve" and cleaned.get("reason"):
            self.add_error("reason", "This is only sent if you reject it. Clear it, and tell the school yourself")
        return cleaned


class CancelForm(ReasonForm):
    """Why a booking is cancelled, and whether the `later` ones of the same series are too."""

    later_too = forms.BooleanField(required=False)

    def __init__(self, *args, later, **kwargs):
        super().__init__(*args, question="Why are you cancelling the booking?", **kwargs)
        if later:
            weeks = "following week" if len(later) == 1 else f"{len(later)} following weeks"
            self.fields["later_too"].label = f"Cancel the {weeks} too"
        else:
            del self.fields["later_too"]


class RoomForm(forms.Form):
    """One of `rooms`, for what people meet in."""

    room = forms.ChoiceField(
        label="Which room?", widget=forms.RadioSelect, error_messages={"required": "Choose a room"}
    )

    def __init__(self, *args, rooms, **kwargs):
        super().__init__(*args, **kwargs)
        self.rooms = {str(room.pk): room for room in rooms}
        self.fields["room"].choices = [(key, _describe_room(room)) for key, room in self.rooms.items()]

    def clean_room(self):
        return self.rooms[self.cleaned_data["room"]]


def _describe_room(room):
    """ "Hall, Brook Lane, for 90 people, £12.00 an hour"."""
    size = f", for {room.capacity} people" if room.capacity else ""
    return f"{room}, {room.owner.short_name}{size}, {lower_first(room.price)}"
