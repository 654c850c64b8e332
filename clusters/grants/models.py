"""Leave to read what a group keeps to itself: its papers or its accounts."""

from django.conf import settings
from django.contrib.postgres.constraints import ExclusionConstraint
from django.db import models
from django.db.models import F, Q
from django.urls import reverse
from django.utils import timezone

from accounts.models import ERASED, FREED
from clusters.periods import EQUAL, OVERLAPS, PERIOD, Dated, DatedQuerySet, ends_after_it_starts
from clusters.permissions.scope import Scope, ScopedQuerySet
from clusters.permissions.table import Permission
from common import dates


class GrantQuerySet(DatedQuerySet, ScopedQuerySet):
    def for_guard(self):
        return super().for_guard().select_related("to_group", "to_person")

    def to_people(self):
        return self.filter(to_person__isnull=False)

    def last_to_end(self):
        """The one that ends or ended last, or none."""
        return self.select_related("group").order_by(F("ends_on").desc(nulls_first=True), "-pk")[:1]

    def for_listing(self):
        return self.select_related("group", "to_group", "to_person", "granted_by").order_by("what", "starts_on", "pk")


class Grant(Dated, models.Model):
    """`group` lets another group, or one person such as an auditor, read its papers or its accounts for a while."""

    SCOPE = Scope(group="group_id", authority="group__authority_id")
    MAY_SEE = Permission.GROUP_SEE_PEOPLE

    class What(models.TextChoices):
        PAPERS = "papers", "Its meetings and their papers"
        ACCOUNTS = "accounts", "Its shared costs, funds and contracts"

    group = models.ForeignKey("clusters.Group", on_delete=models.CASCADE, related_name="grants")
    what = models.CharField(max_length=10, choices=What)
    to_group = models.ForeignKey(
        "clusters.Group", on_delete=models.CASCADE, null=True, blank=True, related_name="grants_received"
    )
    to_person = models.ForeignKey(
        settings.AUTH_USER_MODEL, on_delete=models.PROTECT, null=True, blank=True, related_name="grants_received"
    )
    name = models.CharField(
        max_length=120,
        blank=True,
        default="",
        db_default="",
        help_text="The person’s, as it was typed",
    )
    granted_by = models.ForeignKey(settings.AUTH_USER_MODEL, on_delete=models.PROTECT, related_name="grants_given")
    starts_on = models.DateField(default=timezone.localdate)
    ends_on = models.DateField(null=True, blank=True)

    objects = GrantQuerySet.as_manager()

    class Meta:
        constraints = [
            ends_after_it_starts("grant_ends_after_it_starts"),
            models.CheckConstraint(condition=Q(what__in=["papers", "accounts"]), name="grant_is_of_a_known_kind"),
            models.CheckConstraint(
                condition=Q(to_group__isnull=False, to_person__isnull=True)
                | Q(to_group__isnull=True, to_person__isnull=False),
                name="grant_to_one_reader",
                violation_error_message="Choose a group or a person, not both.",
            ),
            ExclusionConstraint(
                name="grant_to_group_once_at_a_time",
                expressions=[("group", EQUAL), ("what", EQUAL), ("to_group", EQUAL), (PERIOD, OVERLAPS)],
                condition=Q(to_group__isnull=False),
                violation_error_message="That group can already read this.",
            ),
            ExclusionConstraint(
                name="grant_to_person_once_at_a_time",
                expressions=[("group", EQUAL), ("what", EQUAL), ("to_person", EQUAL), (PERIOD, OVERLAPS)],
                condition=Q(to_person__isnull=False),
                violation_error_message="That person can already read this.",
            ),
        ]

    def __str__(self):
        return f"{self.get_what_display()} of {self.group}, for {self.reader}"

    @property
    def reader(self):
        """The group by its name, a person by the name that was typed: their own would tell whether they have joined."""
        return str(self.to_group) if self.to_group_id else self.name or self.typed_address or "One person"

    @property
    def address(self):
        """The `typed_address` to show below `reader`. Empty for a group, and if `reader` shows it."""
        return self.typed_address if self.to_person_id and self.name else ""

    @property
    def typed_address(self):
        """The person's address, or empty once it has changed. Anyone can be given access without being asked, so nobody
        may learn their later addresses by it."""
        person = self.to_person
        is_new = person.email_changed_at and timezone.localdate(person.email_changed_at) >= self.starts_on
        return "" if is_new or person.email.endswith((ERASED, FREED)) else person.email

    @property
    def why_paused(self):
        """Why it allows nothing for now; empty while its groups are open."""
        closed = [group for group in (self.group, self.to_group) if group and group.is_closed]
        return f"They can’t read it while {closed[0]} is closed." if closed else ""

    @property
    def how_long(self):
        """ "until Tuesday 19 January 2027", or "with no end date"."""
        return f"until {dates.day(self.last_day)}" if self.ends_on else "with no end date"

    @property
    def page(self):
        """Where its reader finds what they can read."""
        if self.what == self.What.PAPERS:
            return reverse("meetings:list")
        return reverse("ledger:accounts", args=[self.group.slug])

    @property
    def subject(self):
        """ "the papers of North cluster"."""
        return f"the {self.what} of {self.group}"
