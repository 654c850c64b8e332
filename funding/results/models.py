"""What came of the money, and what a school does that disagrees."""

from django.conf import settings
from django.db import models
from django.db.models import Q
from django.utils import timezone

from funding.requests.names import refuse_identifiers

PERSON = settings.AUTH_USER_MODEL


class Review(models.Model):
    """What a school says came of an award."""

    class Reached(models.TextChoices):
        YES = "yes", "It worked"
        PARTLY = "partly", "Partly"
        NO = "no", "Not yet"

    request = models.OneToOneField("funding.FundingRequest", on_delete=models.CASCADE, related_name="review")
    reached = models.CharField("did it work?", max_length=10, choices=Reached)
    before = models.CharField("before", max_length=80, blank=True, validators=[refuse_identifiers])
    after = models.CharField("now", max_length=80, blank=True, validators=[refuse_identifiers])
    text = models.TextField("what changed?", max_length=2000, validators=[refuse_identifiers])
    spent_pence = models.BigIntegerField()
    written_by = models.ForeignKey(PERSON, on_delete=models.PROTECT, related_name="+")
    written_at = models.DateTimeField(default=timezone.now)

    class Meta:
        constraints = [
            models.CheckConstraint(condition=Q(reached__in=["yes", "partly", "no"]), name="review_answer_is_known"),
            models.CheckConstraint(condition=Q(spent_pence__gte=0), name="review_spent_nothing_or_more"),
        ]

    def __str__(self):
        return self.text


class Disagreement(models.Model):
    """A school disagrees with a decision. Someone who didn't take it answers by a day."""

    request = models.OneToOneField("funding.FundingRequest", on_delete=models.CASCADE, related_name="disagreement")
    text = models.TextField("why do you disagree?", max_length=2000, validators=[refuse_identifiers])
    person = models.ForeignKey(PERSON, on_delete=models.PROTECT, related_name="+")
    at = models.DateTimeField(default=timezone.now)
    answer_by = models.DateField()
    answer = models.TextField(max_length=2000, blank=True, validators=[refuse_identifiers])
    answered_by = models.ForeignKey(PERSON, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    answered_at = models.DateTimeField(null=True, blank=True)
    is_decided_again = models.BooleanField(default=False)

    class Meta:
        constraints = [
            models.CheckConstraint(
                condition=Q(answered_at=None, answered_by=None)
                | Q(answered_at__isnull=False, answered_by__isnull=False),
                name="disagreement_answered_by_somebody",
            ),
        ]

    def __str__(self):
        return self.text
