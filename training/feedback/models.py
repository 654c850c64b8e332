"""What people say of a course or an event: the day after, and three months later."""

from django.conf import settings
from django.db import models
from django.db.models import Count, Exists, F, OuterRef, Q
from django.utils import timezone

from training.places.models import Place

ENOUGH_TO_QUOTE = 3
"""Where fewer people with an account came to a course, their head teachers would know who wrote what."""


class FeedbackQuerySet(models.QuerySet):
    def of_course(self, course):
        """Those that say anything, the newest first."""
        return self.filter(place__course=course).exclude(worth="", useful="", better="", changed="").order_by("-pk")

    def written_by(self, user):
        """Feedback for the places of `user`, unless someone else had the place when it was written."""
        return self.filter(place__person=user, place_passed_on_at=None)

    def begun_by(self, user):
        """Feedback that `user` gave before a stand-in took their place, unless the stand-in was asked the same."""
        return self.filter(first_author=user, place_passed_on_at__gte=F("place__session__feedback_asked_at"))

    def continued_by(self, user):
        """Feedback that someone else began, and to which `user`, their stand-in, added what has `changed`."""
        theirs = self.filter(place__person=user, place_passed_on_at__lt=F("place__session__change_asked_at"))
        return theirs.exclude(changed="")

    def what_changed(self):
        """What people say three months later, the newest first, of courses with enough people that it can be quoted."""
        asked = Place.objects.attended().filter(course=OuterRef("place__course"), person__isnull=False)
        enough = asked.order_by().values("course").annotate(number=Count("pk")).filter(number__gte=ENOUGH_TO_QUOTE)
        return self.exclude(changed="").filter(Exists(enough)).order_by("-pk")


class Feedback(models.Model):
    """Of whoever had the place. Those who run the course read it without the name, and the group's report quotes
    what has `changed`."""

    class Worth(models.TextChoices):
        YES = "yes", "Yes"
        PARTLY = "partly", "Partly"
        NO = "no", "No"

    place = models.OneToOneField("training.Place", on_delete=models.CASCADE, related_name="feedback")
    worth = models.CharField("was it worth your time?", max_length=10, choices=Worth, blank=True)
    useful = models.TextField("what will you use?", max_length=2000, blank=True)
    better = models.TextField("what should be better next time?", max_length=2000, blank=True)
    changed = models.TextField("what has changed?", max_length=2000, blank=True)
    said_at = models.DateTimeField(default=timezone.now, editable=False)
    place_passed_on_at = models.DateTimeField(null=True, blank=True, editable=False)
    """When a stand-in took the place. The feedback stays, because deleting it would show organisers who wrote it."""
    first_author = models.ForeignKey(
        settings.AUTH_USER_MODEL, on_delete=models.PROTECT, null=True, blank=True, editable=False, related_name="+"
    )
    """Who had the place until then. It's only for the download of their own data."""

    objects = FeedbackQuerySet.as_manager()

    class Meta:
        verbose_name_plural = "feedback"
        constraints = [
            models.CheckConstraint(condition=Q(worth__in=["", "yes", "partly", "no"]), name="feedback_worth_is_known")
        ]

    def __str__(self):
        return f"Feedback on {self.place.course}"
