"""The minutes of a meeting: notes on each item, corrections, and what only some people may read."""

from django.conf import settings
from django.db import models
from django.db.models import Count, F, Q
from django.urls import reverse
from django.utils import timezone

from clusters.permissions.scope import Scope, ScopedQuerySet
from clusters.permissions.table import Permission
from common.search import searched


class MinutesQuerySet(models.QuerySet):
    def to_agree(self):
        """Those that have gone out and wait for the next meeting, the latest first."""
        return self.filter(sent_at__isnull=False, agreed_at__isnull=True).order_by("-meeting__starts_at")

    def to_check(self):
        """Those that have gone out, until they are agreed or the last day for corrections has passed."""
        return self.to_agree().filter(correct_by__gte=timezone.localdate())


class Minutes(models.Model):
    """They begin as a draft that only those who write them see. Then they go out for corrections, until the next
    meeting agrees them. From then on they are locked: a later correction is added with its date."""

    meeting = models.OneToOneField("meetings.Meeting", on_delete=models.CASCADE, related_name="minutes")
    started_by = models.ForeignKey(settings.AUTH_USER_MODEL, on_delete=models.PROTECT, related_name="+")
    started_at = models.DateTimeField(default=timezone.now, editable=False)
    guests = models.TextField("who else was there", max_length=2000, blank=True, help_text="One on each line")
    sent_at = models.DateTimeField(null=True, blank=True, editable=False)
    correct_by = models.DateField("last day for corrections", null=True, blank=True)
    agreed_at = models.DateTimeField(null=True, blank=True, editable=False)
    agreed_by = models.ForeignKey(
        settings.AUTH_USER_MODEL, on_delete=models.PROTECT, null=True, blank=True, editable=False, related_name="+"
    )
    agreed_in = models.ForeignKey(
        "meetings.Meeting", on_delete=models.PROTECT, null=True, blank=True, editable=False, related_name="+"
    )

    objects = MinutesQuerySet.as_manager()

    class Meta:
        verbose_name_plural = "minutes"
        constraints = [
            models.CheckConstraint(
                condition=Q(agreed_at__isnull=True) | Q(sent_at__isnull=False), name="minutes_are_sent_before_agreed"
            ),
        ]

    def __str__(self):
        return f"Minutes of {self.meeting}"

    def get_absolute_url(self):
        return reverse("meetings:minutes", args=[self.meeting_id])

    @property
    def has_time_to_correct(self):
        """Whether the last day for corrections hasn't passed. Late corrections are still accepted."""
        return bool(self.correct_by) and not self.agreed_at and timezone.localdate() <= self.correct_by

    @property
    def taken_by(self):
        """Whose notes they are."""
        return self.meeting.note_taker or self.started_by


class Note(models.Model):
    """What was said about one item."""

    item = models.OneToOneField("meetings.AgendaItem", on_delete=models.CASCADE, related_name="note")
    text = models.TextField(max_length=20_000, blank=True)
    words = searched("text")
    changed_by = models.ForeignKey(settings.AUTH_USER_MODEL, on_delete=models.PROTECT, related_name="+")
    changed_at = models.DateTimeField(default=timezone.now, editable=False)

    def __str__(self):
        return self.text


class CorrectionQuerySet(ScopedQuerySet):
    def open(self):
        """Those that nobody has answered."""
        return self.filter(accepted_at__isnull=True, declined_at__isnull=True)

    def after_agreeing(self, meeting):
        """Those that were accepted once the minutes of `meeting` could no longer be changed."""
        return self.filter(minutes__meeting=meeting, accepted_at__gte=F("minutes__agreed_at"))


class Correction(models.Model):
    """What someone finds wrong in the minutes. Once it is accepted it stands below them with its date."""

    SCOPE = Scope(
        author="minutes__meeting__booked_by_id",
        note_taker="minutes__meeting__note_taker_id",
        group="minutes__meeting__group_id",
        authority="minutes__meeting__group__authority_id",
        insiders_need=Permission.MEETING_VIEW,
    )
    MAY_SEE = Permission.MEETING_VIEW

    minutes = models.ForeignKey(Minutes, on_delete=models.CASCADE, related_name="corrections")
    text = models.TextField("what should it say?", max_length=2000)
    made_by = models.ForeignKey(settings.AUTH_USER_MODEL, on_delete=models.PROTECT, related_name="+")
    made_at = models.DateTimeField(default=timezone.now, editable=False)
    accepted_at = models.DateTimeField(null=True, blank=True, editable=False)
    declined_at = models.DateTimeField(null=True, blank=True, editable=False)
    reply = models.CharField(max_length=300, blank=True)

    objects = CorrectionQuerySet.as_manager()

    class Meta:
        ordering = ["made_at"]
        constraints = [
            models.CheckConstraint(
                condition=Q(accepted_at__isnull=True) | Q(declined_at__isnull=True), name="correction_is_answered_once"
            ),
        ]

    def __str__(self):
        return self.text


class ConfidentialPartQuerySet(ScopedQuerySet):
    def read_by(self, user):
        """Those that name `user` as a reader. Nobody else gets any, whatever they may do otherwise."""
        return self.filter(readers=user)

    def with_sole_reader(self, user, *, groups):
        """Those of `groups` that nobody else can read."""
        own = self.filter(pk__in=self.read_by(user).values("pk"), meeting__group__in=groups)
        return own.alias(number=Count("readers")).filter(number=1).select_related("meeting__group").order_by("pk")


class ConfidentialPart(models.Model):
    """What only its `readers` may know, title included. It has a table of its own so that no search, export, email or
    PDF can include it by mistake, and its name says nothing about it."""

    SCOPE = Scope(
        author="meeting__booked_by_id",
        note_taker="meeting__note_taker_id",
        group="meeting__group_id",
        authority="meeting__group__authority_id",
        insiders_need=Permission.MEETING_VIEW,
    )
    MAY_SEE = Permission.MEETING_RECORD

    meeting = models.ForeignKey("meetings.Meeting", on_delete=models.CASCADE, related_name="confidential_parts")
    title = models.CharField(max_length=150)
    text = models.TextField(max_length=20_000, blank=True)
    readers = models.ManyToManyField(settings.AUTH_USER_MODEL, related_name="+")
    changed_by = models.ForeignKey(settings.AUTH_USER_MODEL, on_delete=models.PROTECT, related_name="+")
    changed_at = models.DateTimeField(default=timezone.now, editable=False)

    objects = ConfidentialPartQuerySet.as_manager()

    class Meta:
        ordering = ["pk"]

    def __str__(self):
        return "Confidential part"
