"""Priorities that the schools of a group share for a school year."""

from django.db import models
from django.urls import reverse

from clusters.permissions.scope import Scope, ScopedQuerySet
from clusters.permissions.table import Permission
from common.ordering import LAST
from partnerships.years import OfSchoolYear


class PriorityQuerySet(ScopedQuerySet):
    def of_year(self, year):
        return self.filter(year=year)

    def in_order(self):
        """The newest year first."""
        return self.order_by("-year", "position", "pk")

    def for_listing(self):
        return self.in_order()

    def with_figures(self):
        """With what should improve, and its figures."""
        return self.select_related("measure").prefetch_related("measure__comparators__figures")


class Priority(OfSchoolYear):
    """Something that the schools work on together for a school year."""

    SCOPE = Scope(group="group_id", authority="group__authority_id")
    MAY_SEE = Permission.PARTNERSHIP_VIEW

    group = models.ForeignKey("clusters.Group", on_delete=models.CASCADE, related_name="priorities")
    title = models.CharField("priority", max_length=150, help_text="For example, Reading in years 3 and 4")
    reason = models.TextField(
        "why the schools share it",
        max_length=2000,
        help_text="What the schools’ own figures and reviews show, in a few sentences",
    )
    need = models.CharField("the need that it meets", max_length=150, blank=True, default="", db_default="")
    # Schools say it themselves now (PlanItem). The release after 1.1.0 can drop this.
    schools = models.ManyToManyField("clusters.School", blank=True, editable=False, related_name="+")
    measure = models.ForeignKey(
        "partnerships.Measure",
        on_delete=models.SET_NULL,
        null=True,
        blank=True,
        related_name="priorities",
        verbose_name="what should improve",
        help_text="One of the things that the group measures",
    )
    position = models.PositiveSmallIntegerField(default=LAST, editable=False)
    version = models.PositiveIntegerField(default=1, editable=False)

    objects = PriorityQuerySet.as_manager()

    class Meta:
        verbose_name_plural = "priorities"
        constraints = [
            *OfSchoolYear.Meta.constraints,
            models.UniqueConstraint(
                fields=["group", "year", "title"],
                name="priority_once_per_year",
                violation_error_message="This is already a priority for that year. Change that one instead.",
            ),
        ]

    def __str__(self):
        return self.title

    def get_absolute_url(self):
        return f"{reverse('partnerships:priorities', args=[self.group.slug])}#priority-{self.pk}"
