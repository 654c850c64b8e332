"""The files of certificates, and which renewals people were reminded of, so that nobody is reminded twice."""

from datetime import timedelta

from django.db import models
from django.db.models import Exists, OuterRef, Q
from django.urls import reverse
from django.utils import timezone

from clusters.models import Post, Qualification
from clusters.permissions.table import Permission
from clusters.qualifications.models import DAYS_OF_NOTICE
from common.links import absolute
from documents.models import StoredFile
from training.places.models import Place

EARLY, LAST = DAYS_OF_NOTICE, 14
"""How many days ahead people are reminded."""


def posts_taken_up(user, *, since):
    """The posts that `user` has at schools today, and that began or were accepted after the moment `since`."""
    posts = Post.objects.current().filter(user=user, school__isnull=False)
    return posts.filter(Q(starts_on__gt=since) | Q(accepted_at__gt=since))


class RenewalReminderQuerySet(models.QuerySet):
    def due(self):
        """Qualifications that run out soon, of which nobody was reminded in this round and which weren't renewed.
        The last round is due again once their holder has joined a school."""
        today, reminded = timezone.localdate(), self.filter(qualification=OuterRef("pk"))
        early = Q(renew_by__lte=today + timedelta(days=EARLY)) & ~Exists(reminded)
        joined = Exists(posts_taken_up(OuterRef("qualification__user"), since=OuterRef("sent_at")))
        last = Q(renew_by__lte=today + timedelta(days=LAST)) & ~Exists(reminded.filter(~joined, days_ahead=LAST))
        soon = Qualification.objects.filter(early | last, renew_by__gt=today)
        return soon.not_replaced().select_related("user", "school")


class RenewalReminder(models.Model):
    """One round of emails about one qualification, `days_ahead` before it runs out or as soon after as possible."""

    qualification = models.ForeignKey(Qualification, on_delete=models.CASCADE, related_name="renewal_reminders")
    days_ahead = models.PositiveSmallIntegerField()
    sent_at = models.DateTimeField(default=timezone.now)

    objects = RenewalReminderQuerySet.as_manager()

    class Meta:
        constraints = [
            models.UniqueConstraint(fields=["qualification", "days_ahead"], name="renewal_reminder_once"),
            models.CheckConstraint(condition=Q(days_ahead__in=[EARLY, LAST]), name="renewal_reminder_is_known"),
        ]

    def __str__(self):
        return f"{self.days_ahead} days ahead: {self.qualification}"


class Certificate(StoredFile):
    """The file of a qualification."""

    qualification = models.OneToOneField(Qualification, on_delete=models.CASCADE, related_name="certificate")

    def __str__(self):
        return self.file_name

    @property
    def link(self):
        """Where those who can read it can save it."""
        return absolute(reverse("training:certificate", args=[self.qualification_id]))

    def may_be_read_by(self, user):
        """Whether `user` holds it, leads a school where its holder works, or runs the course that awarded it."""
        qualification = self.qualification
        if user == qualification.user:
            return True
        if any(user.has_perm(Permission.QUALIFICATION_VIEW, school) for school in qualification.schools()):
            return True
        place = Place.objects.that_earned(qualification)
        return place is not None and user.has_perm(Permission.COURSE_RUN, place.course)
