"""What a council asks on the form besides what every request says."""

from django.contrib.postgres.fields import ArrayField
from django.db import models
from django.db.models import Q

from clusters.permissions.scope import Scope, ScopedQuerySet
from clusters.permissions.table import Permission
from common.ordering import LAST


class QuestionQuerySet(ScopedQuerySet):
    def for_guard(self):
        return super().for_guard().select_related("authority")

    def of_authority(self, authority):
        return self.filter(authority=authority).order_by("position", "pk")


class Question(models.Model):
    """One more question of an authority, for all requests to its groups."""

    SCOPE = Scope(authority="authority_id")
    MAY_SEE = Permission.AREA_RUN

    class Kind(models.TextChoices):
        TEXT = "text", "Words"
        NUMBER = "number", "A number"
        YES_NO = "yes_no", "Yes or no"
        CHOICE = "choice", "One of several answers"

    authority = models.ForeignKey("clusters.LocalAuthority", on_delete=models.CASCADE, related_name="+")
    text = models.CharField("question", max_length=150)
    kind = models.CharField("what is the answer?", max_length=10, choices=Kind, default=Kind.TEXT)
    choices = ArrayField(models.CharField(max_length=80), default=list, blank=True)
    is_needed = models.BooleanField("every school must answer it", default=False)
    position = models.PositiveSmallIntegerField(default=LAST, editable=False)

    objects = QuestionQuerySet.as_manager()

    class Meta:
        constraints = [
            models.UniqueConstraint(
                fields=["authority", "text"],
                name="funding_question_once",
                violation_error_code="text",
                violation_error_message="You already ask this question.",
            ),
            models.CheckConstraint(
                condition=~Q(kind="choice") | Q(choices__len__gte=2),
                name="funding_question_has_answers",
                violation_error_code="choices",
                violation_error_message="Enter at least two answers to choose from.",
            ),
            models.CheckConstraint(
                condition=Q(kind__in=["text", "number", "yes_no", "choice"]), name="funding_question_kind_is_known"
            ),
        ]

    def __str__(self):
        return self.text
