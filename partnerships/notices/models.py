"""News that a council posts to groups."""

from django.conf import settings
from django.db import models
from django.db.models import Q
from django.urls import reverse
from django.utils import timezone

from clusters.permissions.scope import Scope, ScopedQuerySet
from clusters.permissions.table import Permission


class NoticeQuerySet(ScopedQuerySet):
    def for_guard(self):
        return super().for_guard().select_related("authority", "posted_by")

    def for_listing(self):
        return self.select_related("authority").defer("text")

    def of_authority(self, authority):
        return self.filter(authority=authority)

    def not_withdrawn(self):
        return self.filter(withdrawn_at__isnull=True)

    def expired(self):
        return self.not_withdrawn().filter(ends_on__lte=timezone.localdate())

    def current(self):
        """Notices that hold today."""
        return self.not_withdrawn().filter(Q(ends_on__isnull=True) | Q(ends_on__gt=timezone.localdate()))


class Notice(models.Model):
    """Something that an authority tells the people of some groups."""

    SCOPE = Scope(authority="authority_id", shared_with="groups")
    MAY_SEE = Permission.NOTICE_VIEW

    authority = models.ForeignKey("clusters.LocalAuthority", on_delete=models.PROTECT, related_name="notices")
    groups = models.ManyToManyField("clusters.Group", related_name="notices", verbose_name="which groups is it for?")
    title = models.CharField(max_length=150)
    text = models.TextField()
    posted_by = models.ForeignKey(settings.AUTH_USER_MODEL, on_delete=models.PROTECT, related_name="notices")
    posted_at = models.DateTimeField(default=timezone.now, editable=False)
    ends_on = models.DateField("taken down on", null=True, blank=True)
    withdrawn_at = models.DateTimeField(null=True, blank=True, editable=False)

    objects = NoticeQuerySet.as_manager()

    class Meta:
        constraints = [
            models.UniqueConstraint(
                fields=["authority", "title"],
                condition=Q(withdrawn_at__isnull=True),
                name="notice_posted_once",
                violation_error_code="title",
                violation_error_message="There’s already a notice with this title. Choose another title, or withdraw "
                "that one first.",
            ),
        ]

    def __str__(self):
        return self.title

    def get_absolute_url(self):
        return reverse("partnerships:notice", kwargs={"pk": self.pk})

    @property
    def has_ended(self):
        return self.ends_on is not None and self.ends_on <= timezone.localdate()
