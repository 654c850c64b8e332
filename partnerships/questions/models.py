"""Questions that people ask about a partnership, with their answers."""

from django.db import models
from django.urls import reverse

from clusters.permissions.scope import Scope, ScopedQuerySet
from clusters.permissions.table import Permission
from common.ordering import LAST


class QuestionQuerySet(ScopedQuerySet):
    def in_order(self):
        return self.order_by("position", "pk")


class Question(models.Model):
    """A question and its answer, for everyone to read on the partnership's public page."""

    SCOPE = Scope(group="group_id", authority="group__authority_id")
    MAY_SEE = Permission.PARTNERSHIP_VIEW

    group = models.ForeignKey("clusters.Group", on_delete=models.CASCADE, related_name="questions")
    text = models.CharField("question", max_length=200, help_text="As people ask it: What does it cost to join?")
    answer = models.TextField()
    position = models.PositiveSmallIntegerField(default=LAST, editable=False)
    version = models.PositiveIntegerField(default=1, editable=False)

    objects = QuestionQuerySet.as_manager()

    class Meta:
        constraints = [
            models.UniqueConstraint(
                fields=["group", "text"],
                name="question_once_per_group",
                violation_error_message="This question already has an answer. Change that answer instead.",
            ),
        ]

    def __str__(self):
        return self.text

    def get_absolute_url(self):
        return reverse("partnerships:questions", args=[self.group.slug])
