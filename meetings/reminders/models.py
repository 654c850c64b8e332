"""The reminders that are planned for a meeting."""

from django.db import models
from django.db.models import Q
from django.utils import timezone


class ReminderQuerySet(models.QuerySet):
    def due(self):
        """Reminders whose moment has come, of meetings that still lie ahead."""
        now = timezone.now()
        return self.waiting().filter(due_at__lte=now, meeting__starts_at__gt=now, meeting__cancelled_at__isnull=True)

    def waiting(self):
        return self.filter(sent_at__isnull=True)


class Reminder(models.Model):
    """One round of reminders for one version of a meeting's schedule, due at a moment, sent once."""

    class Kind(models.TextChoices):
        WEEK = "week", "One week before, to schools that haven’t answered"
        DAY = "day", "One day before, to everyone who may come"

    meeting = models.ForeignKey("meetings.Meeting", on_delete=models.CASCADE, related_name="reminders")
    kind = models.CharField(max_length=5, choices=Kind)
    schedule_version = models.PositiveIntegerField()
    due_at = models.DateTimeField()
    sent_at = models.DateTimeField(null=True, blank=True)

    objects = ReminderQuerySet.as_manager()

    class Meta:
        constraints = [
            models.UniqueConstraint(fields=["meeting", "kind", "schedule_version"], name="reminder_once"),
            models.CheckConstraint(condition=Q(kind__in=["week", "day"]), name="reminder_kind_is_known"),
        ]
        indexes = [models.Index(fields=["due_at"], name="reminder_due", condition=Q(sent_at__isnull=True))]

    def __str__(self):
        return f"{self.get_kind_display()}: {self.meeting}"
