"""Numbers that schools count each term, such as exclusions or places in a breakfast club: never anything about a
child."""

from django.core.validators import MaxValueValidator
from django.db import models
from django.db.models import Exists, OuterRef, Prefetch, Q

from partnerships.years import OfSchoolYear, year_of

SMALL = 5
"""Fewer than that could show who is meant, so only the group's own people see it. Others get totals rounded to it, so
that the difference of two doesn't show what one school entered."""
ENOUGH_SCHOOLS = 3
"""Others get no total of fewer schools."""


class TallyQuerySet(models.QuerySet):
    def current(self):
        """Those that the schools count now."""
        return self.filter(ended_at=None)

    def counted_in(self, year):
        """The same, and for a school year that is over those that have numbers in it."""
        had_numbers = Exists(TermNumber.objects.filter(tally=OuterRef("pk"), year=year))
        return self.filter(Q(ended_at=None) | had_numbers) if year < year_of() else self.current()

    def with_numbers(self, year):
        """With their numbers of the school year `year`, by school."""
        numbers = TermNumber.objects.filter(year=year).select_related("school").order_by("school__name", "school_id")
        return self.prefetch_related(Prefetch("numbers", numbers))


class Tally(models.Model):
    """What the schools of a group count. One that they no longer count keeps its numbers."""

    group = models.ForeignKey("clusters.Group", on_delete=models.CASCADE, related_name="tallies")
    title = models.CharField(max_length=120)
    position = models.PositiveSmallIntegerField(default=0)
    ended_at = models.DateTimeField(null=True, blank=True)

    objects = TallyQuerySet.as_manager()

    class Meta:
        verbose_name_plural = "tallies"
        ordering = ["position", "pk"]
        constraints = [models.UniqueConstraint(fields=["group", "title"], name="tally_once_per_group")]

    def __str__(self):
        return self.title


class TermNumberQuerySet(models.QuerySet):
    def of_school(self, school, year):
        return self.filter(school=school, year=year)

    def of_predecessors(self, school, year, tallies):
        """Those in `tallies` of the schools that `school` replaces."""
        former = school.predecessions.replacing().values("predecessor")
        return self.filter(school__in=former, year=year, tally__in=tallies)


class TermNumber(OfSchoolYear):
    """How many there were at one school in one term. Without a row the school hasn't said."""

    class Term(models.TextChoices):
        AUTUMN = "autumn", "Autumn"
        SPRING = "spring", "Spring"
        SUMMER = "summer", "Summer"

    tally = models.ForeignKey(Tally, on_delete=models.CASCADE, related_name="numbers")
    school = models.ForeignKey("clusters.School", on_delete=models.PROTECT, related_name="+")
    term = models.CharField(max_length=6, choices=Term)
    number = models.PositiveSmallIntegerField(validators=[MaxValueValidator(9999)])

    objects = TermNumberQuerySet.as_manager()

    class Meta:
        constraints = [
            *OfSchoolYear.Meta.constraints,
            models.UniqueConstraint(fields=["tally", "school", "year", "term"], name="number_once_a_term"),
            models.CheckConstraint(condition=Q(term__in=["autumn", "spring", "summer"]), name="number_term_is_known"),
        ]

    def __str__(self):
        return f"{self.tally}, {self.school}, {self.get_term_display()} {self.school_year}: {self.number}"
