"""Requests to move a school from one authority to another."""

from datetime import timedelta

from django.conf import settings
from django.db import models
from django.db.models import Q
from django.urls import reverse
from django.utils import timezone

from clusters.periods import TIME_TO_ACCEPT
from clusters.permissions.scope import Scope, ScopedQuerySet
from clusters.permissions.table import Permission
from common import dates

PERSON = settings.AUTH_USER_MODEL


class TransferQuerySet(ScopedQuerySet):
    def for_guard(self):
        return super().for_guard().select_related("school", "to_authority", "asked_by")

    def open(self):
        """Those that can still be agreed."""
        recent = self.undecided().filter(asked_at__date__gt=timezone.localdate() - TIME_TO_ACCEPT)
        return recent.filter(school__authority=models.F("from_authority"))

    def undecided(self):
        """Those that nobody decided, even if they expired."""
        return self.filter(agreed_at=None, declined_at=None)

    def for_listing(self):
        return self.select_related("school", "from_authority", "to_authority").order_by("school__name", "pk")


class Transfer(models.Model):
    """A register file says that a school belongs to another authority than the one that holds it here. It moves once an
    officer of the authority that holds it agrees."""

    SCOPE = Scope(authority="from_authority_id")
    MAY_SEE = Permission.SCHOOL_TRANSFER

    school = models.ForeignKey("clusters.School", on_delete=models.CASCADE, related_name="transfers")
    from_authority = models.ForeignKey(
        "clusters.LocalAuthority", on_delete=models.CASCADE, related_name="transfers_out"
    )
    to_authority = models.ForeignKey("clusters.LocalAuthority", on_delete=models.CASCADE, related_name="transfers")
    asked_by = models.ForeignKey(PERSON, on_delete=models.PROTECT, related_name="transfers_asked")
    asked_at = models.DateTimeField(default=timezone.now)
    agreed_at = models.DateTimeField(null=True, blank=True)
    declined_at = models.DateTimeField(null=True, blank=True)
    decided_by = models.ForeignKey(PERSON, on_delete=models.PROTECT, null=True, blank=True, related_name="+")

    objects = TransferQuerySet.as_manager()

    class Meta:
        constraints = [
            models.UniqueConstraint(
                fields=["school", "to_authority"],
                condition=Q(agreed_at=None, declined_at=None),
                name="transfer_asked_once_at_a_time",
            ),
            models.CheckConstraint(
                condition=Q(agreed_at=None) | Q(declined_at=None), name="transfer_agreed_or_declined"
            ),
        ]

    def __str__(self):
        return f"{self.school} to {self.to_authority}"

    def get_absolute_url(self):
        return reverse("transfer", kwargs={"pk": self.pk})

    @property
    def last_day(self):
        """The last day on which it can be agreed."""
        return timezone.localdate(self.asked_at) + TIME_TO_ACCEPT - timedelta(days=1)

    @property
    def problem(self):
        """Why it can no longer be decided, in a sentence; empty while it can."""
        if self.agreed_at or self.declined_at:
            verb, at = ("agreed", self.agreed_at) if self.agreed_at else ("declined", self.declined_at)
            return f"{self.decided_by} {verb} on {dates.day(at)}."
        if self.school.authority_id != self.from_authority_id:
            return f"{self.school} has moved to another council."
        if self.last_day < timezone.localdate():
            return f"This request expired on {dates.day(self.last_day)}. A newer register file asks again."
        return ""
