"""The days by which schools ask, and on which a panel meets."""

from datetime import timedelta

from django.db import models
from django.db.models import Count, F, Q, Value
from django.db.models.functions import Coalesce, Least, TruncDate
from django.db.models.lookups import GreaterThan
from django.utils import timezone

from clusters.permissions.scope import Scope, ScopedQuerySet
from clusters.permissions.table import Permission
from common import dates

MEETS_ON = Coalesce(TruncDate("meeting__starts_at", tzinfo=dates.LONDON), "panel_on")
"""`Round.meets_on`, to sort by."""
TIME_TO_READ = timedelta(days=3)


class RoundQuerySet(ScopedQuerySet):
    def for_guard(self):
        return super().for_guard().select_related("budget__group__authority", "meeting")

    def open(self):
        """Those for which schools can still send requests, the next first."""
        return self.to_meet().filter(closes_on__gte=timezone.localdate()).order_by(MEETS_ON, "pk")

    def lock_next(self):
        """The next open one, which nobody can remove until the transaction ends; None if there is none."""
        return self.open().select_for_update(no_key=True, of=["self"]).first()

    def to_meet(self):
        """Without those whose meeting is over: it may have moved to before the last day to ask."""
        called_off = Q(meeting__cancelled_at__lt=F("meeting__starts_at"))
        return self.filter(Q(meeting=None) | Q(meeting__starts_at__date__gte=timezone.localdate()) | called_off)

    def to_read(self):
        """Those that have closed, with requests that the panel hasn't been told to read. If the meeting has moved to
        the last day to ask or before, the panel is told TIME_TO_READ before it meets."""
        today = timezone.localdate()
        soon = Least("closes_on", Value(today + TIME_TO_READ))
        is_due = Q(closes_on__lt=today) | Q(meeting__starts_at__date__lte=soon, meeting__cancelled_at=None)
        is_ahead = Q(panel_on__gte=today) | Q(meeting__starts_at__date__gte=today, meeting__cancelled_at=None)
        due = self.not_told_today().filter(is_due, is_ahead, budget__group__closed_at=None)
        has_new = Q(told_at=None, requests__isnull=False) | Q(requests__sent_at__gt=F("told_at"))
        return due.to_meet().filter(has_new).distinct()

    def not_told_today(self):
        return self.filter(Q(told_at=None) | Q(told_at__date__lt=timezone.localdate()))

    def unfinished(self, groups):
        """Those of open `groups` whose meeting was cancelled or whose day has passed, with requests that still wait."""
        is_off = Q(meeting__cancelled_at__isnull=False) | Q(day__lt=timezone.localdate())
        rows = self.alias(day=MEETS_ON).filter(is_off, budget__group__in=groups, budget__group__closed_at=None)
        rows = rows.with_undecided().filter(has_undecided=True)
        return rows.select_related("budget__group", "meeting").order_by("pk")

    def for_listing(self):
        return self.select_related("meeting").order_by(MEETS_ON, "pk")

    def with_undecided(self):
        """Each says whether it `has_undecided` requests."""
        undecided = Q(requests__sent_at__isnull=False, requests__decided_at=None)
        return self.annotate(has_undecided=GreaterThan(Count("requests", filter=undecided), 0))


class Round(models.Model):
    """Schools send requests until the end of `closes_on`; then the panel decides about all of them."""

    SCOPE = Scope(group="budget__group_id", authority="budget__group__authority_id")
    MAY_SEE = Permission.FUNDING_VIEW

    budget = models.ForeignKey("funding.Budget", on_delete=models.CASCADE, related_name="rounds")
    closes_on = models.DateField("last day to ask")
    panel_on = models.DateField("the panel meets on")
    meeting = models.ForeignKey(
        "meetings.Meeting",
        on_delete=models.SET_NULL,
        null=True,
        blank=True,
        related_name="+",
        help_text="If it’s already in the diary. People are invited and minutes are written there",
    )
    told_at = models.DateTimeField(null=True, blank=True, editable=False, help_text="When the panel was told to read")

    objects = RoundQuerySet.as_manager()

    class Meta:
        constraints = [
            models.UniqueConstraint(
                fields=["budget", "panel_on"],
                name="round_once_a_day",
                violation_error_code="panel_on",
                violation_error_message="A panel already meets on that day. Choose another day.",
            ),
            models.CheckConstraint(
                condition=Q(closes_on__lte=F("panel_on")),
                name="round_closes_before_the_panel",
                violation_error_code="closes_on",
                violation_error_message="The last day to ask must be before the panel meets.",
            ),
        ]

    def __str__(self):
        return f"Panel on {dates.near_day(self.meets_on)}"

    def get_absolute_url(self):
        return self.budget.get_absolute_url()

    @property
    def meets_on(self):
        """The day of its meeting, which may have moved. Needs `meeting`."""
        return dates.in_london(self.meeting.starts_at).date() if self.meeting else self.panel_on

    @property
    def needs_a_day(self):
        """Whether its meeting was called off. Needs `meeting`."""
        return bool(self.meeting and self.meeting.was_called_off)

    @property
    def has_passed(self):
        """Whether its day is over. Needs `meeting`."""
        return self.meets_on < timezone.localdate()

    @property
    def day_in_words(self):
        """What follows "The panel meets on". Needs `meeting`."""
        return "a day to be confirmed" if self.needs_a_day else dates.near_day(self.meets_on)

    @property
    def last_day_to_ask(self):
        """`closes_on`, unless its meeting has moved to before that. Needs `meeting`."""
        if self.meeting and not self.meeting.was_called_off:
            return min(self.closes_on, self.meets_on)
        return self.closes_on

    @property
    def is_open(self):
        return self.last_day_to_ask >= timezone.localdate()

    @property
    def is_to_meet(self):
        """Whether the panel is still to meet. Needs `meeting`."""
        return not (self.has_passed or self.needs_a_day)
