"""Pupils who move from one school to the next: what both schools do each year. Never anything about a child."""

from django.db import models
from django.db.models import Count, F, Q
from django.urls import reverse

from clusters.permissions.scope import Scope, ScopedQuerySet
from clusters.permissions.table import Permission
from partnerships.years import OfSchoolYear

STEPS = [
    "Number of pupils known",
    "Day at the new school booked",
    "Teachers of both schools have met",
    "Support for SEND talked through",
    "Parents know the dates",
]


class MoveQuerySet(ScopedQuerySet):
    def for_guard(self):
        return super().for_guard().select_related("group", "school", "next_school")

    def of_year(self, year):
        return self.filter(year=year)

    def for_listing(self):
        """By the next school, each with how many of its `steps` both schools have ticked (`done`)."""
        done = Count("ticks", filter=Q(ticks__school_ticked=True, ticks__next_ticked=True))
        rows = self.select_related("school", "next_school").annotate(steps=Count("ticks"), done=done)
        return rows.order_by("next_school__name", "school__name", "pk")


class Move(OfSchoolYear):
    """Pupils of `school` move up to `next_school` at the end of a school year."""

    SCOPE = Scope(school=("school_id", "next_school_id"))
    MAY_SEE = Permission.MOVE_TICK

    group = models.ForeignKey("clusters.Group", on_delete=models.CASCADE, related_name="moves")
    school = models.ForeignKey("clusters.School", on_delete=models.PROTECT, related_name="+")
    next_school = models.ForeignKey("clusters.School", on_delete=models.PROTECT, related_name="+")

    objects = MoveQuerySet.as_manager()

    class Meta:
        constraints = [
            *OfSchoolYear.Meta.constraints,
            models.UniqueConstraint(
                fields=["group", "school", "next_school", "year"],
                name="move_once_a_year",
                violation_error_message="These schools are already on the list.",
            ),
            models.CheckConstraint(
                condition=~Q(school=F("next_school")),
                name="move_to_another_school",
                violation_error_message="Choose two different schools.",
            ),
        ]

    def __str__(self):
        return f"From {self.school.short_name} to {self.next_school.short_name}"

    def get_absolute_url(self):
        return reverse("partnerships:move", args=[self.pk])

    @property
    def progress(self):
        """ "1 of 5 done", for those that come from `for_listing`."""
        return f"{self.done} of {self.steps} done"


class Tick(models.Model):
    """One step of a move, which counts as done once both schools say so."""

    move = models.ForeignKey(Move, on_delete=models.CASCADE, related_name="ticks")
    text = models.CharField(max_length=150)
    position = models.PositiveSmallIntegerField(default=0)
    school_ticked = models.BooleanField(default=False)
    next_ticked = models.BooleanField(default=False)

    class Meta:
        ordering = ["position", "pk"]

    def __str__(self):
        return self.text

    def is_ticked(self, *sides):
        """Whether it is done on all of the `sides` "school" and "next"."""
        return all(getattr(self, f"{side}_ticked") for side in sides)
