"""School years, September to August, each kept by the calendar year of its September: 2026 for 2026/27."""

from django.core.validators import MaxValueValidator, MinValueValidator
from django.db import models
from django.db.models import Q
from django.utils import timezone

from common.school_days import year_in_words as label
from common.school_days import year_of

EARLIEST, LATEST = 2000, 2100
SHOWN = 4
"""How many school years a page lets people choose from, with this one."""


def choices(before=0):
    """(year, label) of the school year to come, this one and `before` others, the newest first: for forms."""
    this = year_of()
    return [(year, label(year)) for year in range(this + 1, this - before - 1, -1)]


def to_plan():
    """The school year that people are planning: this one in September and October, and then the next."""
    return year_of() if timezone.localdate().month in (9, 10) else year_of() + 1


def shown(text="", *, with_next=False):
    """The school year that an address names as `text`, such as "2025"; by default this one."""
    return next((year for year, _ in _recent(with_next) if str(year) == text), year_of())


def this_or_next(text=""):
    """Next school year if `text` names it, or else this one."""
    return max(year_of(), shown(text, with_next=True))


def picks(chosen, *, with_next=False):
    """(label, address, whether it is `chosen`) of each school year that a page can show."""
    return [(text, f"?year={year}", year == chosen) for year, text in _recent(with_next)]


def _recent(with_next):
    return [(year, text) for year, text in choices(before=SHOWN - 1) if with_next or year <= year_of()]


class OfSchoolYear(models.Model):
    """Something of one school year."""

    year = models.PositiveSmallIntegerField(
        "school year", validators=[MinValueValidator(EARLIEST), MaxValueValidator(LATEST)]
    )

    class Meta:
        abstract = True
        constraints = [
            models.CheckConstraint(
                condition=Q(year__gte=EARLIEST, year__lte=LATEST), name="%(class)s_year_is_a_school_year"
            ),
        ]

    @property
    def school_year(self):
        """ "2026/27"."""
        return label(self.year)
