"""What each school answers to an invitation."""

from datetime import timedelta

from django.conf import settings
from django.db import models
from django.db.models import F, Q
from django.utils import timezone

FRESH = timedelta(minutes=10)


class AnswerQuerySet(models.QuerySet):
    def of_school(self, school):
        return self.filter(school=school)

    def to(self, meetings):
        return self.filter(meeting__in=meetings)

    def up_to_date(self):
        """Answers for the date and place that the meeting has now."""
        return self.filter(schedule_version=F("meeting__schedule_version"))


class Answer(models.Model):
    """A school's answer, given by any of its people. It belongs to one version of the schedule: when the meeting
    moves, the school is asked again."""

    class Choice(models.TextChoices):
        COMING = "coming", "Coming"
        SENDING = "sending", "Sending someone"
        CANT_COME = "cant_come", "Can’t come"

    meeting = models.ForeignKey("meetings.Meeting", on_delete=models.CASCADE, related_name="answers")
    school = models.ForeignKey("clusters.School", on_delete=models.PROTECT, related_name="meeting_answers")
    schedule_version = models.PositiveIntegerField(editable=False)
    version = models.PositiveIntegerField(default=0, editable=False)
    choice = models.CharField(max_length=10, choices=Choice)
    is_online = models.BooleanField("joining online", default=False)
    substitute = models.CharField("who are you sending?", max_length=120, blank=True)
    is_first = models.BooleanField(default=False, db_default=False, editable=False)
    """Whether someone pressed it as the school's first answer to this time and place. Only that can be undone."""
    given_by = models.ForeignKey(settings.AUTH_USER_MODEL, on_delete=models.PROTECT, related_name="meeting_answers")
    given_at = models.DateTimeField(default=timezone.now, editable=False)

    objects = AnswerQuerySet.as_manager()

    class Meta:
        constraints = [
            models.UniqueConstraint(fields=["meeting", "school"], name="answer_once_per_school"),
            models.CheckConstraint(
                condition=Q(choice__in=["coming", "sending", "cant_come"]), name="answer_choice_is_known"
            ),
            models.CheckConstraint(condition=Q(is_online=False) | Q(choice="coming"), name="answer_online_is_coming"),
        ]

    def __str__(self):
        """ "Moss Bank is sending Kasia Nowak"."""
        return self._sentence(self.school.short_name, f"{self.school.short_name} is")

    @property
    def to_its_school(self):
        """ "You’re sending Kasia Nowak"."""
        return self._sentence("You", "You’re")

    def _sentence(self, who, who_is):
        if self.choice == self.Choice.CANT_COME:
            return f"{who} can’t come"
        if self.choice == self.Choice.SENDING:
            return f"{who_is} sending {self.substitute or 'someone'}"
        return f"{who_is} {'joining online' if self.is_online else 'coming'}"

    @property
    def is_fresh(self):
        """Whether it was given in the last few minutes, so that pages still show it where it was asked for."""
        return timezone.now() - self.given_at < FRESH

    def was_just_given_by(self, user):
        return self.is_fresh and self.given_by_id == user.pk

    def may_be_undone_by(self, user):
        """Undoing never loses an earlier answer. Any other can be changed back."""
        return self.is_first and self.was_just_given_by(user)
