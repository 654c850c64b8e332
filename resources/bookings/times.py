"""When a resource is free: its hours, less its bookings, the gaps after them and the notice that its owner wants."""

from collections import defaultdict
from dataclasses import dataclass
from datetime import UTC, date, datetime, time, timedelta
from itertools import count

from django.core.exceptions import ValidationError
from django.db import models
from django.utils import timezone
from django.utils.functional import cached_property

from common import dates
from meetings.calendars.busy import as_text, times_in
from resources.bookings.models import Booking
from resources.schools import in_miles

DAY, MINUTE = timedelta(days=1), timedelta(minutes=1)
QUARTER = timedelta(minutes=15)
"""Free times begin on a quarter of an hour, and are no shorter."""
BACK, AHEAD = 7, 28
"""How many days before and after a time that is taken the nearest free ones are looked for."""
ROW = timedelta(hours=2)
"""How much of a day is one row in the table of a week."""
FURTHEST = timedelta(days=2 * 365)
"""Whoever seems to book further ahead has mistyped the year."""


@dataclass(frozen=True)
class Slot:
    """A time from one moment to another."""

    starts_at: datetime
    ends_at: datetime

    @classmethod
    def on(cls, day, start, end):
        """From one time of `day` to another."""
        return cls(*(datetime.combine(day, at, dates.LONDON).astimezone(UTC) for at in (start, end)))

    @property
    def length(self):
        return self.ends_at - self.starts_at

    @property
    def hours(self):
        """ "8am to 10:30am"."""
        return f"{dates.clock(self.starts_at)} to {dates.clock(self.ends_at)}"

    def __str__(self):
        return dates.span(self.starts_at, self.ends_at)

    def overlaps(self, other):
        """Whether `other`, a Slot or a booking, takes any of it."""
        return self.starts_at < other.ends_at and other.starts_at < self.ends_at

    def contains(self, other):
        return self.starts_at <= other.starts_at and other.ends_at <= self.ends_at

    def describe_within(self, whole):
        """ "until 10am", "from 11:30am" or "9am to 10am", as a part of the Slot `whole`."""
        if self.starts_at == whole.starts_at:
            return f"until {dates.clock(self.ends_at)}"
        return f"from {dates.clock(self.starts_at)}" if self.ends_at == whole.ends_at else self.hours


def slot_of(text):
    """The Slot that a Cell's `value` means. Raises ValueError for anything else."""
    (found,) = times_in([text])
    return Slot(*found)


class Part(models.TextChoices):
    """A part of a day, in which people look for something that is free."""

    MORNING = "morning", "Morning"
    AFTERNOON = "afternoon", "Afternoon"
    AFTER_SCHOOL = "evening", "After school"
    ALL_DAY = "day", "All day"

    @property
    def hours(self):
        """The times from which and until which it lasts."""
        return tuple(map(time, {"morning": (8, 13), "afternoon": (12, 16), "evening": (15, 18), "day": (8, 18)}[self]))

    def on(self, day):
        """It as a Slot of `day`."""
        return Slot.on(day, *self.hours)


@dataclass(frozen=True)
class Free:
    """When a `resource` is free in a `part` of a day, which is `whole` as a Slot."""

    resource: object
    whole: Slot
    part: Part
    all_slots: list[Slot]

    @cached_property
    def slots(self):
        """The free Slots within the part."""
        start, end = self.whole.starts_at, self.whole.ends_at
        within = [Slot(max(each.starts_at, start), min(each.ends_at, end)) for each in self.all_slots]
        return [each for each in within if each.length >= QUARTER]

    @property
    def how_far(self):
        """ "1.4 miles" from the school that looks for it, where that is known."""
        return in_miles(self.resource.distance)

    @property
    def minutes(self):
        """How long the part lasts."""
        return self.whole.length // MINUTE

    @property
    def bars(self):
        """[(minutes after the part begins, minutes)] of the free times, to draw them."""
        return [((each.starts_at - self.whole.starts_at) // MINUTE, each.length // MINUTE) for each in self.slots]

    def __str__(self):
        """ "Free all morning" or "Free until 10am, from 11:30am"."""
        if self.slots == [self.whole]:
            return f"Free all {self.part}"
        return f"Free {', '.join(slot.describe_within(self.whole) for slot in self.slots)}"


@dataclass(frozen=True)
class Cell:
    """Two hours of a day in the table of a week: the longest time that is `free` in them, if any, and the bookings that
    have the rest. The free ones of a table have a `number`."""

    whole: Slot
    free: Slot | None
    bookings: list[Booking]
    is_chosen: bool
    is_closed: bool
    """Whether the owner is closed that day. It can be asked for all the same."""
    number: int | None

    @property
    def value(self):
        """What the form sends if it is ticked."""
        return as_text(self.free.starts_at, self.free.ends_at)

    def __str__(self):
        """ "free", "from 12:30pm" or "closed"."""
        if self.is_closed:
            return "closed"
        return "free" if self.free == self.whole else self.free.describe_within(self.whole)


class Week:
    """The table of the week in which `day` lies: a column for each of its `days`, and `rows` of (time, Cells). `chosen`
    are the Slots that are ticked, and `closed` the days on which the school is closed. Needs the gates. One query."""

    def __init__(self, resource, day, chosen=(), closed=()):
        monday = day - day.weekday() * DAY
        self.days = [monday + number * DAY for number in range(7 if resource.at_weekends else 5)]
        self.before, self.after = monday - 7 * DAY, monday + 7 * DAY
        bookings = _bookings([resource], monday, self.days[-1], rows=Booking.objects.for_week())[resource.pk]
        free, numbers = {each: free_slots(resource, each, bookings) for each in self.days}, count()

        def cell(whole, day):
            parts = [Slot(max(whole.starts_at, at.starts_at), min(whole.ends_at, at.ends_at)) for at in free[day]]
            longest = max((at for at in parts if at.length >= QUARTER), key=lambda at: at.length, default=None)
            taken, is_chosen = filter(whole.overlaps, bookings), any(map(whole.overlaps, chosen))
            is_closed = day in closed and not resource.at_weekends
            return Cell(whole, longest, list(taken), is_chosen, is_closed, next(numbers) if longest else None)

        self.rows = [
            (start, [cell(Slot.on(each, start, end), each) for each in self.days]) for start, end in _rows(resource)
        ]

    @property
    def when(self):
        """ "11 to 15 January"."""
        return dates.near_days(self.days[0], self.days[-1])


def _rows(resource):
    """The times of the day from which and until which each row lasts."""
    opens, closes = (datetime.combine(date.min, at) for at in (resource.opens_at, resource.closes_at))
    starts = [opens + number * ROW for number in range(-(-(closes - opens) // ROW))]
    return [(start.time(), min(start + ROW, closes).time()) for start in starts]


def free_slots(resource, day, bookings):
    """The free Slots of `day`. `bookings` are live ones of `resource`, in order. Needs the gates."""
    if not resource.can_be_used_on(day):
        return []
    hours = Slot.on(day, resource.opens_at, resource.closes_at)
    free, start = [], max(hours.starts_at, earliest(resource))
    for booking in bookings:
        free.append(Slot(start, min(booking.starts_at - resource.gap, hours.ends_at)))
        start = max(start, booking.free_again_at)
    free.append(Slot(start, hours.ends_at))
    return [slot for slot in free if slot.length >= QUARTER]


def free_in(resources, part, day, *, closed):
    """A Free for each of `resources` that can be booked in this `part` of `day`. Schools that are `closed` then, as
    closures.by_school gives them, lend only what can be had at weekends too. Needs the gates. One query."""
    resources = [each for each in resources if each.at_weekends or not closed.get(each.owner_id)]
    whole, bookings = part.on(day), _bookings(resources, day, day)
    found = [Free(each, whole, part, free_slots(each, day, bookings[each.pk])) for each in resources]
    return [each for each in found if each.slots]


def nearest(booking):
    """The nearest free Slots of the same length: one before `booking`, one after it, if there are any."""
    resource, wanted, length = booking.resource, booking.starts_at, booking.ends_at - booking.starts_at
    day = dates.in_london(wanted).date()
    days = [day + number * DAY for number in range(-BACK, AHEAD + 1)]
    bookings = [each for each in _bookings([resource], days[0], days[-1])[resource.pk] if each.pk != booking.pk]
    free = [slot for each in days for slot in free_slots(resource, each, bookings) if slot.length >= length]
    starts = [min(max(wanted, slot.starts_at), slot.ends_at - length) for slot in free]
    before, after = [at for at in starts if at <= wanted], [at for at in starts if at >= wanted]
    return [Slot(at, at + length) for at in dict.fromkeys(before[-1:] + after[:1])]


def earliest(resource):
    """The first quarter of an hour for which there is still enough notice."""
    moment = timezone.now() + timedelta(hours=resource.notice_hours)
    return moment + timedelta(seconds=-moment.timestamp() % QUARTER.total_seconds())


def refuse_unlikely(starts_at):
    """Raise ValidationError for a start that has gone, or is so far ahead that the year must be mistyped."""
    if starts_at <= timezone.now():
        raise ValidationError(
            {"date": "The start must be in the future. To charge for what has happened, add a shared invoice"}
        )
    if starts_at > timezone.now() + FURTHEST:
        raise ValidationError({"date": "The date must be within the next 2 years. Check the year"})


def refuse_unless_open(booking, *, had_notice=False):
    """Raise ValidationError if the resource can't be used at the time of `booking`, whoever else wants it. The owner
    has `had_notice` of a booking that keeps its start."""
    resource, starts, ends = booking.resource, dates.in_london(booking.starts_at), dates.in_london(booking.ends_at)
    if resource.why_closed:
        raise ValidationError(resource.why_closed)
    refuse_unlikely(booking.starts_at)
    if resource.is_gone_on(ends.date()):
        raise ValidationError({"date": f"{resource} can only be booked until {dates.day(resource.owner.closes_on)}"})
    is_too_late = booking.school.is_certain_to_close and booking.school.closes_on < ends.date()
    if is_too_late and not booking.held_for:  # a group's meeting or course goes ahead without the school
        closes = f"{booking.school} closes on {dates.day(booking.school.closes_on)}"
        raise ValidationError({"date": f"{closes}, so it can’t book a later day"})
    if expired := resource.expired_on(ends.date()):
        raise ValidationError({"date": f"{expired[0]}. Choose a day up to then, or ask {resource.owner} to renew it"})
    is_within_hours = resource.opens_at <= starts.time() and ends.time() <= resource.closes_at
    if not (resource.can_be_used_on(starts.date()) and starts.date() == ends.date() and is_within_hours):
        raise ValidationError({"date": f"{resource} can be booked {resource.hours}"})
    if not (booking.is_own or had_notice) and booking.starts_at < earliest(resource):
        notice = f"{resource} needs {resource.notice_hours} hours’ notice"
        raise ValidationError({"date": f"{notice}. Choose a time from {dates.moment(earliest(resource))}"})


def refuse_after_leaving(booking, last_day):
    """Raise ValidationError if `booking` is after `last_day`, which `last_day_shared` gave. A group's meeting or course
    goes ahead without the school, so it keeps its room."""
    if last_day and last_day < dates.in_london(booking.ends_at).date() and not booking.held_for:
        shared = f"{booking.resource} is only shared with {booking.school} until {dates.day(last_day)}"
        raise ValidationError({"date": f"{shared}, its last day in the group"})


def _bookings(resources, first, last, *, rows=Booking.objects):
    """{resource's id: its live bookings among `rows` from the day `first` to `last`, in order}, with those of the day
    after, whose gap may begin before. One query."""
    start, end = (datetime.combine(day, time(), dates.LONDON) for day in (first, last + 2 * DAY))
    found = defaultdict(list)
    for booking in rows.taking(start, end, *resources).order_by("starts_at", "pk"):
        found[booking.resource_id].append(booking)
    return found
