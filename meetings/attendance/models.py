"""Which schools came to a meeting."""

from django.conf import settings
from django.db import models
from django.db.models import Q
from django.utils import timezone


class AttendanceQuerySet(models.QuerySet):
    def for_listing(self):
        return self.select_related("school", "person")


class Attendance(models.Model):
    """Whether a school came, as someone who ran the meeting recorded; its answer stays as it was. `person` is who came
    for it, where that is known, or `name` if it was someone without an account."""

    class State(models.TextChoices):
        PRESENT = "present", "Present"
        APOLOGIES = "apologies", "Apologies"
        ABSENT = "absent", "Absent"

    meeting = models.ForeignKey("meetings.Meeting", on_delete=models.CASCADE, related_name="attendances")
    school = models.ForeignKey("clusters.School", on_delete=models.PROTECT, related_name="attendances")
    state = models.CharField(max_length=10, choices=State)
    person = models.ForeignKey(
        settings.AUTH_USER_MODEL, on_delete=models.PROTECT, null=True, blank=True, related_name="attendances"
    )
    name = models.CharField(max_length=120, blank=True)
    object_by = models.DateField("its own last day to object", null=True, blank=True, editable=False)
    """Only for a school that was marked as away after the minutes had gone out."""
    recorded_by = models.ForeignKey(settings.AUTH_USER_MODEL, on_delete=models.PROTECT, related_name="+")
    recorded_at = models.DateTimeField(default=timezone.now)

    objects = AttendanceQuerySet.as_manager()

    class Meta:
        constraints = [
            models.UniqueConstraint(fields=["meeting", "school"], name="attendance_once_per_school"),
            models.CheckConstraint(
                condition=Q(state__in=["present", "apologies", "absent"]), name="attendance_state_is_known"
            ),
            models.CheckConstraint(
                condition=Q(person__isnull=True) | Q(state="present"),
                name="attendance_of_somebody_who_came",
                violation_error_message="Say who came only for a school that was present.",
            ),
        ]
        indexes = [models.Index(fields=["school", "meeting"], name="attendance_of_school")]

    def __str__(self):
        return f"{self.school}: {self.get_state_display()}"

    @property
    def who(self):
        """Who came for the school; empty if that isn't known."""
        return self.person or self.name
