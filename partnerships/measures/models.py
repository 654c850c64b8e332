"""Measures that show a partnership's impact, each beside comparators. What isn't published is kept apart from zero."""

from django.core.validators import MaxValueValidator
from django.db import models
from django.db.models import Q
from django.template.defaultfilters import floatformat
from django.urls import reverse

from clusters.permissions.scope import Scope, ScopedQuerySet
from clusters.permissions.table import Permission
from partnerships.years import OfSchoolYear


class MeasureQuerySet(ScopedQuerySet):
    def for_guard(self):
        return super().for_guard().select_related("group").with_figures()

    def for_listing(self):
        return self.with_figures().order_by("pk")

    def public(self):
        return self.filter(is_public=True)

    def with_figures(self):
        return self.prefetch_related("comparators__figures")


class Measure(models.Model):
    """One thing that is measured each school year, such as Progress 8 of all pupils."""

    SCOPE = Scope(group="group_id", authority="group__authority_id")
    MAY_SEE = Permission.PARTNERSHIP_VIEW

    class Better(models.TextChoices):
        HIGHER = "higher", "Higher is better"
        LOWER = "lower", "Lower is better"
        NEITHER = "neither", "Neither: it only describes"

    group = models.ForeignKey("clusters.Group", on_delete=models.CASCADE, related_name="measures")
    title = models.CharField("what is measured", max_length=150, help_text="For example, Progress 8, all pupils")
    unit = models.CharField(max_length=20, blank=True, help_text="What follows each figure, such as %")
    decimals = models.PositiveSmallIntegerField("decimal places", default=2, validators=[MaxValueValidator(3)])
    better = models.CharField("which way is better?", max_length=10, choices=Better, default=Better.HIGHER)
    source = models.CharField(max_length=200, help_text="Who publishes the figures, and in which table")
    is_public = models.BooleanField("show its chart on the public page", default=False, db_default=False)
    version = models.PositiveIntegerField(default=1, editable=False)

    objects = MeasureQuerySet.as_manager()

    class Meta:
        constraints = [
            models.CheckConstraint(condition=Q(better__in=["higher", "lower", "neither"]), name="measure_better_known"),
            models.CheckConstraint(condition=Q(decimals__lte=3), name="measure_decimals_within_what_is_kept"),
            models.UniqueConstraint(
                fields=["group", "title"],
                name="measure_once_per_group",
                violation_error_message="This is already measured. Enter its figures there.",
            ),
        ]

    def __str__(self):
        return self.title

    def get_absolute_url(self):
        return reverse("partnerships:measure", kwargs={"pk": self.pk})

    def format(self, value):
        """ "−0.20", "63.1%": a number as the measure's figures are written."""
        text = floatformat(value, f"{self.decimals}g").replace("-", "−")
        if self.unit == "£":
            return f"£{text}".replace("£−", "−£")
        return f"{text}{self.unit}" if self.unit in {"", "%"} else f"{text} {self.unit}"


class Comparator(models.Model):
    """One line of a measure: the partnership's own, which comes first, or one with which it compares itself."""

    measure = models.ForeignKey(Measure, on_delete=models.CASCADE, related_name="comparators")
    name = models.CharField(max_length=80)
    is_ours = models.BooleanField(default=False)
    position = models.PositiveSmallIntegerField(default=0)

    class Meta:
        ordering = ["-is_ours", "position", "pk"]
        constraints = [
            models.UniqueConstraint(fields=["measure", "name"], name="comparator_once_per_measure"),
            models.UniqueConstraint(
                fields=["measure"], condition=Q(is_ours=True), name="comparator_one_of_our_own_per_measure"
            ),
        ]

    def __str__(self):
        return self.name


class Figure(OfSchoolYear):
    """What is known of one line for one school year: a value, or why there is none. Without a row nobody has said."""

    class Status(models.TextChoices):
        PUBLISHED = "published", "Published"
        PROVISIONAL = "provisional", "Provisional"
        NOT_PUBLISHED = "not_published", "Not published"
        SUPPRESSED = "suppressed", "Suppressed"

    comparator = models.ForeignKey(Comparator, on_delete=models.CASCADE, related_name="figures")
    status = models.CharField(max_length=15, choices=Status, default=Status.PUBLISHED)
    value = models.DecimalField(max_digits=12, decimal_places=3, null=True, blank=True)

    class Meta:
        ordering = ["year"]
        constraints = [
            *OfSchoolYear.Meta.constraints,
            models.UniqueConstraint(fields=["comparator", "year"], name="figure_once_a_year"),
            models.CheckConstraint(
                condition=Q(status__in=["published", "provisional"], value__isnull=False)
                | Q(status__in=["not_published", "suppressed"], value__isnull=True),
                name="figure_has_a_value_or_a_reason",
            ),
        ]

    def __str__(self):
        return f"{self.comparator}, {self.school_year}"

    @property
    def has_value(self):
        return self.value is not None

    @property
    def is_provisional(self):
        return self.status == self.Status.PROVISIONAL
