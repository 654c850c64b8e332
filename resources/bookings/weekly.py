"""Bookings that repeat every week, except where the time can't be had."""

from datetime import UTC, datetime, timedelta

from django.core.exceptions import ValidationError

from common import dates
from meetings.terms import closures
from resources.bookings import times
from resources.bookings.models import Booking
from resources.schools import last_day_shared

WEEK, MOST = timedelta(weeks=1), 52


def weeks(booking, until):
    """[(a copy of `booking`, why it can't be had)] for each week after it to the day `until`. The reason is empty where
    it can. Seven queries at most."""
    starts, ends = dates.in_london(booking.starts_at), dates.in_london(booking.ends_at)
    days = [starts.date() + number * WEEK for number in range(1, MOST + 1)]
    days = [day for day in days if until and day <= until]
    if not days:
        return []
    schools = {booking.school} if booking.resource.at_weekends else {booking.school, booking.resource.owner}
    closed, found = closures.by_school(schools, days[0], days[-1]), []
    taken = list(Booking.objects.taking(booking.ends_at, dates.midnight(days[-1] + 2 * times.DAY), booking.resource))
    last_day = last_day_shared(booking.resource, booking.school)
    for day in days:
        each = _on(day, booking, starts.time(), ends.time())
        why = next((why[day] for why in closed.values() if day in why), "")
        if not all(dates.instants(day, at.time()) for at in (starts, ends)):
            why = "the clocks go forward that night"
        found.append((each, why or _why_not(each, taken, last_day)))
    return found


def _on(day, booking, start, end):
    """`booking` on another `day`, at the same time on the clock."""
    fields = ("resource", "school", "group", "decision", "purpose", "booked_by")
    same = {name: getattr(booking, name) for name in fields}
    starts_at, ends_at = (datetime.combine(day, at, dates.LONDON).astimezone(UTC) for at in (start, end))
    each = Booking(**same, starts_at=starts_at, ends_at=ends_at)
    each.copy_terms()
    return each


def _why_not(booking, taken, last_day):
    if any(each.starts_at < booking.free_again_at and booking.starts_at < each.free_again_at for each in taken):
        return "it’s already booked"
    try:
        times.refuse_unless_open(booking)
        times.refuse_after_leaving(booking, last_day)
    except ValidationError as error:
        return error.messages[0]
    return ""
