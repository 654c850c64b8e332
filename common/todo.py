"""Things to do: each app's `home.py` finds those that wait for a person; the home page shows the soonest first."""

from dataclasses import dataclass
from datetime import date, datetime, time, timedelta

from django.db.models import Case, When
from django.utils import timezone

from common import dates

AT_MOST = 11
"""How many an app looks up and a page receives: it shows ten, and knows whether there are more."""


@dataclass(frozen=True)
class ToDo:
    """One thing to do in two lines and a button: "Can you cover at Moss Bank?", "Teacher", "Reply"."""

    text: str
    detail: str
    button: str
    url: str
    due: date | datetime | None = None
    about: object = None
    """The school or group whose picture stands beside it, or the days to choose from."""
    press: str = ""
    """What a button sends to the address, where it does the thing without a page of its own."""
    page: str = ""
    """Where its text leads then."""
    since: datetime | None = None
    """From when it can be done. It stands there among the others if it has no last day."""
    is_now: bool = False
    """Whether it belongs to what is going on, such as a meeting. It comes first."""
    is_done: bool = False
    """Whether it only stays so that it can be undone. It keeps its place, but is no longer due."""
    label: str = ""
    """What screen readers hear after the button's word, if `text` doesn't say what it is about."""
    to_pay_pence: int = 0
    """The amount, if it is a payment to make. The Costs page compares their sum with its total."""

    @property
    def due_in_words(self):
        """ "by tomorrow", "by Thursday 14 January, 1:30pm" or, where it's late, "was due on Monday 4 January"."""
        if self.due is None or self.is_done:
            return ""
        if self.due_at < timezone.now():
            return f"was due on {dates.near_day(self.due)}"
        has_time = isinstance(self.due, datetime)
        day = dates.in_london(self.due).date() if has_time else self.due
        near = {0: "today", 1: "tomorrow"}.get((day - timezone.localdate()).days, dates.near_day(day))
        return f"by {near}, {dates.clock(self.due)}" if has_time else f"by {near}"

    @property
    def summary(self):
        """The line below its text."""
        return ", ".join(filter(None, [self.detail, self.due_in_words]))

    @property
    def due_at(self):
        """The moment by which it is due, or else `since`. A day ends at midnight in London."""
        if self.due is None or isinstance(self.due, datetime):
            return self.due or self.since
        return datetime.combine(self.due, time.max, dates.LONDON)


def soonest(things):
    """The first of `things` by when they are due; those without a day come last. What is to do now, today or
    tomorrow comes before what is late already."""
    now, after_tomorrow = timezone.now(), dates.midnight(timezone.localdate() + timedelta(days=2))

    def order(thing):
        return not thing.is_now, not (thing.due and now <= thing.due_at < after_tomorrow), thing.due_at

    dated = sorted((thing for thing in things if thing.due_at), key=order)
    return [*dated, *(thing for thing in things if not thing.due_at)][:AT_MOST]


def soonest_by(field):
    """For `order_by`: the order of `soonest` by the day in `field`, so that the database returns the right few."""
    today = timezone.localdate()
    return Case(When(**{f"{field}__range": (today, today + timedelta(days=1))}, then=0), default=1), field, "pk"
