"""The terms of authorities, and the days on which single schools are closed."""

from django.contrib.postgres.constraints import ExclusionConstraint
from django.contrib.postgres.fields import RangeBoundary
from django.db import models
from django.db.models import F
from django.utils import timezone

from clusters.periods import EQUAL, OVERLAPS, DateRange
from common import dates

SEASONS = ["Spring"] * 3 + ["Summer"] * 4 + ["Autumn"] * 5
"""What a term is called, by the month in which it begins."""


class TermQuerySet(models.QuerySet):
    def not_over(self):
        return self.filter(last_day__gte=timezone.localdate())


class Term(models.Model):
    """Days on which an authority's schools are open, without a break. One with a half term is two rows."""

    authority = models.ForeignKey("clusters.LocalAuthority", on_delete=models.CASCADE, related_name="terms")
    first_day = models.DateField()
    last_day = models.DateField()

    objects = TermQuerySet.as_manager()

    class Meta:
        ordering = ["first_day"]
        constraints = [
            models.CheckConstraint(
                condition=models.Q(last_day__gte=F("first_day")),
                name="term_ends_after_it_starts",
                violation_error_message="A term must end after it starts.",
            ),
            ExclusionConstraint(
                name="term_once_at_a_time",
                expressions=[
                    ("authority", EQUAL),
                    (DateRange("first_day", "last_day", RangeBoundary(inclusive_upper=True)), OVERLAPS),
                ],
                violation_error_message="Two terms overlap. Check their dates.",
            ),
        ]

    def __str__(self):
        return f"{self.name}: {self.when}"

    @property
    def school_year(self):
        """The calendar year in which its school year begins: Scotland's in August."""
        return self.first_day.year - (self.first_day.month < 8)

    @property
    def days(self):
        return self.first_day, self.last_day

    @property
    def name(self):
        """ "Autumn term"."""
        return f"{SEASONS[self.first_day.month - 1]} term"

    @property
    def when(self):
        """ "Tuesday 1 September to Friday 23 October 2026"."""
        first = dates.day(self.first_day).removesuffix(f" {self.last_day.year}")
        return f"{first} to {dates.day(self.last_day)}"


class ClosedDayQuerySet(models.QuerySet):
    def between(self, first, last):
        return self.filter(day__range=(first, last))

    def to_come(self):
        """Today's and later ones."""
        return self.filter(day__gte=timezone.localdate())


class ClosedDay(models.Model):
    """A day on which one school is closed while others are open."""

    school = models.ForeignKey("clusters.School", on_delete=models.CASCADE, related_name="closed_days")
    day = models.DateField()
    reason = models.CharField(max_length=60)

    objects = ClosedDayQuerySet.as_manager()

    class Meta:
        ordering = ["day"]
        constraints = [models.UniqueConstraint(fields=["school", "day"], name="closed_day_once")]

    def __str__(self):
        return f"{self.school}, {dates.day(self.day)}: {self.reason}"
