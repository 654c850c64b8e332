"""Requests for a governor group, and what is said about them."""

from django.conf import settings
from django.db import models
from django.db.models import F, Q
from django.urls import reverse
from django.utils import timezone

from clusters.permissions.scope import Scope, ScopedQuerySet
from clusters.permissions.table import Permission
from common import dates

PERSON = settings.AUTH_USER_MODEL


class GroupRequestQuerySet(ScopedQuerySet):
    def for_guard(self):
        return super().for_guard().select_related("cluster__authority", "asked_by", "decided_by", "governor_group")

    def waiting(self):
        """Those that nobody has decided, the longest waiting first."""
        return self.filter(decided_at=None).order_by("asked_at", "pk")

    def forgotten_since(self, moment):
        """Those that nobody has decided, and about which nothing was written since `moment`."""
        return self.waiting().filter(asked_at__lt=moment).exclude(messages__sent_at__gte=moment)

    def of_authority(self, authority):
        return self.filter(cluster__authority=authority)

    def for_listing(self):
        """With the cluster; those that wait come first, the longest waiting on top, then the latest decided."""
        order = (F("decided_at").desc(nulls_first=True), "asked_at", "pk")
        return self.select_related("cluster", "governor_group").order_by(*order)


class GroupRequest(models.Model):
    """Someone asks that a governor group be established for a cluster. `asked_by` is None for who was not signed in:
    they are emailed at `email`, and nobody has checked who they are."""

    SCOPE = Scope(person="asked_by_id", authority="cluster__authority_id")
    MAY_SEE = Permission.REQUEST_VIEW

    cluster = models.ForeignKey("clusters.Group", on_delete=models.PROTECT, related_name="requests")
    asked_by = models.ForeignKey(PERSON, on_delete=models.PROTECT, null=True, blank=True, related_name="group_requests")
    name = models.CharField(max_length=120)
    email = models.EmailField()
    role = models.CharField("role and school", max_length=150)
    why = models.TextField(max_length=4000)
    asked_at = models.DateTimeField(default=timezone.now, editable=False)
    reason = models.CharField("why it was declined", max_length=1000, blank=True)
    governor_group = models.ForeignKey(
        "clusters.Group", on_delete=models.PROTECT, null=True, blank=True, related_name="answered_requests"
    )
    decided_at = models.DateTimeField(null=True, blank=True)
    decided_by = models.ForeignKey(
        PERSON, on_delete=models.PROTECT, null=True, blank=True, related_name="group_requests_decided"
    )

    objects = GroupRequestQuerySet.as_manager()

    class Meta:
        constraints = [
            models.CheckConstraint(
                condition=Q(reason="", governor_group=None, decided_at=None)
                | Q(reason="", governor_group__isnull=False, decided_at__isnull=False)
                | ~Q(reason="") & Q(governor_group=None, decided_at__isnull=False),
                name="request_established_or_declined_with_a_reason",
                violation_error_message="Enter why the request is declined.",
            ),
            models.UniqueConstraint(
                fields=["cluster", "email"],
                condition=Q(decided_at=None),
                name="request_once_while_it_waits",
                violation_error_message="You’ve already asked for this, and it hasn’t been decided yet.",
            ),
        ]

    def __str__(self):
        return f"Request for a governor group for {self.cluster}"

    def get_absolute_url(self):
        return reverse("clusters:request", kwargs={"pk": self.pk})

    @property
    def is_waiting(self):
        return self.decided_at is None

    @property
    def outcome(self):
        """How it was decided, in a sentence; empty while it waits."""
        if self.is_waiting:
            return ""
        if self.governor_group:
            return f"{self.decided_by} made {self.governor_group} the governor group on {dates.day(self.decided_at)}."
        return f"{self.decided_by} declined this request on {dates.day(self.decided_at)}: {self.reason}"


class RequestMessage(models.Model):
    """What an officer and the asker of a request wrote to each other. Without an `author`, it came through the public
    form under the asker's address."""

    request = models.ForeignKey(GroupRequest, on_delete=models.CASCADE, related_name="messages")
    author = models.ForeignKey(PERSON, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    text = models.TextField(max_length=4000)
    sent_at = models.DateTimeField(default=timezone.now, editable=False)

    class Meta:
        ordering = ["pk"]

    def __str__(self):
        return f"Message about: {self.request}"

    @property
    def is_from_asker(self):
        """Whether the asker wrote it, and not an officer."""
        return self.author_id is None or self.author_id == self.request.asked_by_id

    @property
    def writer(self):
        if self.author:
            return str(self.author)
        return f"{'Someone' if self.request.asked_by_id else self.request.name}, through the public form"
