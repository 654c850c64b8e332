"""A school offers one of its places to another school: for a place on another day, or for good."""

from django.conf import settings
from django.db import models
from django.db.models import Exists, F, OuterRef, Q
from django.urls import reverse
from django.utils import timezone

from clusters.permissions.scope import Scope, ScopedQuerySet
from clusters.permissions.table import Permission
from clusters.schools.models import school_names
from common import dates
from training.sessions.models import Session


class SwapQuerySet(ScopedQuerySet):
    def for_guard(self):
        return super().for_guard().select_related("place__course__group", "place__school", "from_school", "to_school")

    def open(self):
        """Those that can still be accepted."""
        now = timezone.now()
        unanswered = self.filter(accepted_at=None, ended_at=None, place__version=F("place_version"))
        sessions = Session.objects.not_cancelled().filter(course=OuterRef("place__course"))
        undecided = Q(place__session=None) & (Exists(sessions.open()) | ~Exists(sessions))
        for_good = Q(session=None) & (undecided | Q(place__session__starts_at__gt=now))
        days = Q(session__starts_at__gt=now, session__cancelled_at=None, place__session__starts_at__gt=now)
        return unanswered.filter(for_good | days, place__course__cancelled_at=None)

    def of_session(self, session):
        """Those to it and from it."""
        # Without the course, the OR would read every swap in the country.
        return self.filter(Q(session=session) | Q(place__session=session), place__course=session.course_id)

    def of_course(self, course):
        return self.filter(place__course=course)

    def for_listing(self):
        """With the names of their courses and schools."""
        named = ("session", "place__course__title", *school_names("from_school", "to_school"))
        return self.select_related("place__course", "from_school", "to_school").only(*named).order_by("pk")


class Swap(models.Model):
    """A school offers its `place` to `to_school`, which accepts or declines: for one of that school's places in
    `session`, or without a session for good. It counts for the place as it was then: who names someone else or cancels
    it ends the offer."""

    SCOPE = Scope(school=("from_school_id", "to_school_id"))
    MAY_SEE = Permission.PLACE_RESERVE

    place = models.ForeignKey("training.Place", on_delete=models.CASCADE, related_name="swaps")
    place_version = models.PositiveIntegerField()
    from_school = models.ForeignKey("clusters.School", on_delete=models.PROTECT, related_name="swaps_asked_for")
    to_school = models.ForeignKey("clusters.School", on_delete=models.PROTECT, related_name="swaps_offered")
    session = models.ForeignKey(
        "training.Session", on_delete=models.PROTECT, null=True, blank=True, related_name="swaps"
    )
    offered_by = models.ForeignKey(settings.AUTH_USER_MODEL, on_delete=models.PROTECT, related_name="swaps_offered")
    offered_at = models.DateTimeField(default=timezone.now)
    accepted_at = models.DateTimeField(null=True, blank=True)
    ended_at = models.DateTimeField(null=True, blank=True, help_text="When it was declined or taken back")

    objects = SwapQuerySet.as_manager()

    class Meta:
        constraints = [
            models.CheckConstraint(
                condition=Q(accepted_at__isnull=True) | Q(ended_at__isnull=True), name="swap_is_answered_once"
            )
        ]

    def __str__(self):
        if self.session_id:
            return f"{self.from_school.short_name} asks {self.to_school.short_name} to swap days"
        return f"{self.from_school.short_name} offers {self.to_school.short_name} a place"

    def get_absolute_url(self):
        return reverse("training:swap", args=[self.pk])

    @property
    def why_closed(self):
        """Why it can't be accepted any more; empty while it can."""
        if self.accepted_at:
            return f"{self.to_school} accepted this on {dates.day(self.accepted_at)}."
        if self.ended_at:
            return (
                f"This offer ended on {dates.day(self.ended_at)}: it was declined or withdrawn, or a session changed."
            )
        is_changed = self.place.version != self.place_version or (self.session and not self.place.session)
        if is_changed:
            return f"{self.from_school} has changed or cancelled this place since, so it’s no longer offered."
        return self.place.why_closed or (self.session.why_closed if self.session else "")

    def places_in_return(self):
        """The places of `to_school` that could go to the other day."""
        return self.place.course.places.held().of_school(self.to_school).filter(session=self.session).by_school()
