"""Who does what after a meeting. Pages call it an action; in the code that word means something else."""

from datetime import timedelta

from django.conf import settings
from django.db import models
from django.db.models import Count, Q
from django.urls import reverse
from django.utils import timezone

from clusters.permissions.scope import Scope, ScopedQuerySet
from clusters.permissions.table import Permission
from common import dates
from common.search import searched
from common.todo import soonest_by

FRESH = timedelta(minutes=10)


class FollowupQuerySet(ScopedQuerySet):
    def for_guard(self):
        return super().for_guard().select_related("meeting__group", "owner")

    def announced(self):
        """Those that others than the clerk can read: the minutes were sent out."""
        return self.filter(meeting__minutes__sent_at__isnull=False)

    def unfinished(self):
        """Those of a draft that nobody does yet, or by no day."""
        return self.filter(Q(owner=None) | Q(due_on=None))

    def open(self):
        """Neither done nor dropped, the next one due first."""
        return self.filter(done_at__isnull=True, dropped_at__isnull=True).order_by("due_on", "pk")

    def open_in(self, group, people):
        """{person's id: what they still have to do from earlier meetings of `group`}. One query."""
        found = {}
        for followup in self.announced().open().filter(meeting__group=group, owner__in=people):
            found.setdefault(followup.owner_id, []).append(followup)
        return found

    def numbers_since(self, day, *, group, until=None):
        """How many `actions` members of `group` can read since `day` (and before the day `until`), without those that
        were dropped, and how many of them are `done`."""
        actions = self.announced().filter(dropped_at=None, meeting__group=group)
        actions = actions.filter(meeting__starts_at__gte=dates.midnight(day))
        if until:
            actions = actions.filter(meeting__starts_at__lt=dates.midnight(until))
        return actions.aggregate(actions=Count("pk"), done=Count("done_at"))

    def on_home_page(self, user):
        """What `user` has to do, and what they ticked off a few minutes ago, so that they can undo it."""
        is_open = Q(done_at__isnull=True, dropped_at__isnull=True)
        mine = self.announced().filter(owner=user).filter(is_open | Q(done_at__gt=timezone.now() - FRESH))
        return mine.select_related("meeting__group", "passed_on_by").order_by(*soonest_by("due_on"))


class Followup(models.Model):
    """Something that one person does by a day. Its `owner` accepts it or passes it on. In a draft of the minutes either
    may still be missing."""

    SCOPE = Scope(person="owner_id", group="meeting__group_id", authority="meeting__group__authority_id")
    MAY_SEE = Permission.MEETING_VIEW

    meeting = models.ForeignKey("meetings.Meeting", on_delete=models.PROTECT, related_name="followups")
    item = models.ForeignKey(
        "meetings.AgendaItem", on_delete=models.SET_NULL, null=True, blank=True, related_name="followups"
    )
    text = models.CharField("action", max_length=300)
    owner = models.ForeignKey(
        settings.AUTH_USER_MODEL,
        on_delete=models.PROTECT,
        null=True,
        blank=True,
        related_name="followups",
        verbose_name="who",
    )
    due_on = models.DateField("by", null=True, blank=True)
    accepted_at = models.DateTimeField(null=True, blank=True, editable=False)
    passed_on_by = models.ForeignKey(
        settings.AUTH_USER_MODEL, on_delete=models.PROTECT, null=True, blank=True, editable=False, related_name="+"
    )
    first_owner = models.ForeignKey(
        settings.AUTH_USER_MODEL,
        on_delete=models.PROTECT,
        null=True,
        blank=True,
        editable=False,
        related_name="+",
        help_text="Who the minutes name, once it has been passed on",
    )
    done_at = models.DateTimeField(null=True, blank=True, editable=False)
    dropped_at = models.DateTimeField(null=True, blank=True, editable=False)
    why_dropped = models.CharField(max_length=300, blank=True, editable=False)
    recorded_by = models.ForeignKey(settings.AUTH_USER_MODEL, on_delete=models.PROTECT, related_name="+")
    recorded_at = models.DateTimeField(default=timezone.now, editable=False)
    words = searched(title="text")

    objects = FollowupQuerySet.as_manager()

    class Meta:
        ordering = ["due_on", "pk"]
        constraints = [
            models.CheckConstraint(
                condition=Q(done_at__isnull=True) | Q(dropped_at__isnull=True), name="followup_ends_once"
            ),
            models.CheckConstraint(
                condition=Q(dropped_at__isnull=True) | ~Q(why_dropped=""),
                name="followup_is_dropped_for_a_reason",
                violation_error_message="Say why this is no longer needed.",
            ),
        ]
        indexes = [
            models.Index(
                fields=["owner", "due_on"],
                name="followup_open",
                condition=Q(done_at__isnull=True, dropped_at__isnull=True),
            ),
        ]

    def __str__(self):
        return self.text

    def get_absolute_url(self):
        """Where it stands on the page of its meeting."""
        return f"{reverse('meetings:detail', args=[self.meeting_id])}#actions"

    @property
    def missing(self):
        """ "a person and a day", while it has neither; empty once it has both."""
        return " and ".join(filter(None, [not self.owner_id and "a person", not self.due_on and "a day"]))

    @property
    def named_owner(self):
        """Who the minutes say does it."""
        return self.first_owner or self.owner

    @property
    def in_minutes(self):
        """ "Ask for quotes: Priya Nair, by Thursday 28 January", or "Ask for quotes: Priya Nair, still needs a day"."""
        by = self.due_on and f"by {dates.near_day(self.due_on)}"
        missing = self.missing and f"still needs {self.missing}"
        return f"{self}: {', '.join(str(each) for each in (self.named_owner, by, missing) if each)}"

    @property
    def is_open(self):
        return not self.done_at and not self.dropped_at

    @property
    def state(self):
        """ "Done", "Dropped: the council pays" or "Due 5 January"."""
        if self.dropped_at:
            return f"Dropped: {self.why_dropped}"
        if self.done_at:
            return "Done"
        return f"Due {self.due_on:%-d %B}" if dates.is_near(self.due_on) else f"Due {dates.short_day(self.due_on)}"
