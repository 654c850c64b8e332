"""Rows that count from `starts_on` until the day before `ends_on`."""

from datetime import timedelta

from django.contrib.postgres.fields import DateRangeField, RangeBoundary, RangeOperators
from django.db import models
from django.db.models import F, Func, Q
from django.utils import timezone

from common import dates


class DateRange(Func):
    """PostgreSQL's daterange(starts_on, ends_on, '[)')."""

    function = "daterange"
    output_field = DateRangeField()


TIME_TO_ACCEPT = timedelta(days=28)
"""For invitations."""
TIME_TO_FINISH = timedelta(days=120)
"""For a school that has closed or left a group to get its last invoices, pay its recharges and close its accounts."""
PERIOD = DateRange("starts_on", "ends_on", RangeBoundary())
OVERLAPS = RangeOperators.OVERLAPS
EQUAL = RangeOperators.EQUAL


def oldest_to_accept():
    """Invitations sent since this moment can still be accepted. Each is open for the whole of its last day."""
    return dates.midnight(timezone.localdate() - TIME_TO_ACCEPT + timedelta(days=1))


def ends_after_it_starts(name):
    """The constraint that a period does not end before it starts."""
    return models.CheckConstraint(
        condition=Q(ends_on__isnull=True) | Q(ends_on__gte=F("starts_on")),
        name=name,
        violation_error_message="The end date must be the same as or after the start date.",
    )


def starts_before_it_ends(name):
    """The constraint that a period has at least one day."""
    later = Q(ends_on__isnull=True) | Q(ends_on__gt=F("starts_on"))
    sentence = "The last day must be on or after the first day."
    return models.CheckConstraint(condition=later, name=name, violation_error_message=sentence)


class Dated:
    """For models with `starts_on` and `ends_on`."""

    @property
    def is_over(self):
        """Whether it has ended, today at the latest."""
        return self.ends_on is not None and self.ends_on <= timezone.localdate()

    @property
    def is_to_come(self):
        """Whether it begins on a later day."""
        return self.starts_on > timezone.localdate()

    @property
    def last_day(self):
        """The last day that counts, as people say it; None for a row without an end."""
        return self.ends_on and self.ends_on - timedelta(days=1)


class DatedQuerySet(models.QuerySet):
    """Rows with `starts_on` and `ends_on` (Europe/London days)."""

    def on(self, day):
        """Rows that hold on `day`."""
        return self.filter(Q(ends_on__isnull=True) | Q(ends_on__gt=day), starts_on__lte=day)

    def current(self):
        return self.on(timezone.localdate())

    def to_come(self):
        return self.filter(starts_on__gt=timezone.localdate())

    def not_called_off(self):
        """Without rows that ended before they held for a day."""
        return self.exclude(ends_on=F("starts_on"))

    def not_ended(self):
        """Rows that hold today or will hold later."""
        return self.filter(Q(ends_on__isnull=True) | Q(ends_on__gt=timezone.localdate()))
