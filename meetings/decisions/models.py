"""What a meeting decided, and what the schools that weren't there say to it."""

from datetime import timedelta

from django.conf import settings
from django.db import models
from django.db.models import Count, Exists, F, OuterRef, Q
from django.db.models.functions import Greatest
from django.urls import reverse
from django.utils import timezone

from clusters.models import Succession
from clusters.permissions.scope import Scope, ScopedQuerySet
from clusters.permissions.table import Permission
from common import dates
from common.search import searched
from common.wording import listed


class DecisionQuerySet(ScopedQuerySet):
    def for_guard(self):
        return super().for_guard().select_related("meeting__group", "meeting__host_school")

    def announced(self):
        """Those that members can read: the minutes were sent out."""
        return self.filter(meeting__minutes__sent_at__isnull=False)

    def numbers_in(self, meetings):
        """{meeting's id: how many members can read}, for those of `meetings` that have any."""
        decided = self.announced().filter(meeting__in=meetings).order_by()
        return dict(decided.values_list("meeting").annotate(Count("pk")))

    def without_reply_of(self, school):
        return self.exclude(replies__school=school)

    def missed_by(self, schools):
        """Those to which any of `schools` (their ids) can still reply and hasn't, the most urgent first; one for each
        school, whose id is its `missed_by` and whose last day is its `reply_by`. The same for the schools that they
        follow, in whose place they may be asked."""
        former = Succession.objects.confirmed().filter(successor__in=schools).values("predecessor")
        replied = Reply.objects.filter(decision=OuterRef("pk"), school=OuterRef("missed_by"))
        missed = self.announced().filter(
            Q(meeting__attendances__school__in=schools) | Q(meeting__attendances__school__in=former),
            meeting__attendances__state__in=["apologies", "absent"],
        )
        missed = missed.annotate(
            missed_by=F("meeting__attendances__school"),
            reply_by=Greatest("object_by", "meeting__attendances__object_by"),
        )
        return missed.filter(~Exists(replied), reply_by__gte=timezone.localdate()).order_by("reply_by", "pk")

    def recent_for(self, user, *groups):
        """Those of the last 12 months of `groups` that `user` may read, the latest first."""
        return self.recent_in([group.pk for group in groups if user.has_perm(Permission.MEETING_VIEW, group)])

    def recent_in(self, groups):
        """Those of the last 12 months of `groups` (their ids), the latest first, each with its text and day."""
        since = timezone.now() - timedelta(days=366)
        recent = self.announced().filter(meeting__group__in=groups, meeting__starts_at__gt=since)
        return recent.select_related("meeting").only("text", "meeting__starts_at").order_by("-meeting__starts_at", "pk")

    def with_groups(self):
        """Each with its text, its day and the name of its group."""
        return self.select_related("meeting__group").only("text", "meeting__starts_at", "meeting__group__name")

    def of_group_since(self, group, day):
        """Those that members of `group` can read since `day`, the latest first."""
        decided = self.announced().filter(meeting__group=group, meeting__starts_at__gte=dates.midnight(day))
        decided = decided.select_related("meeting").order_by("-meeting__starts_at", "pk")
        return decided.only("text", "meeting__starts_at")


class Decision(models.Model):
    """It belongs to the group of its meeting. Schools that weren’t there may object until `object_by`. It never
    replaces asking a school that would pay."""

    SCOPE = Scope(group="meeting__group_id", authority="meeting__group__authority_id")
    MAY_SEE = Permission.MEETING_VIEW
    REPLY_PAGE = "meetings:reply_by_email"

    meeting = models.ForeignKey("meetings.Meeting", on_delete=models.PROTECT, related_name="decisions")
    item = models.ForeignKey(
        "meetings.AgendaItem", on_delete=models.SET_NULL, null=True, blank=True, related_name="decisions"
    )
    text = models.CharField("what was decided", max_length=300)
    object_by = models.DateField("last day to object", null=True, blank=True, editable=False)
    recorded_by = models.ForeignKey(settings.AUTH_USER_MODEL, on_delete=models.PROTECT, related_name="+")
    recorded_at = models.DateTimeField(default=timezone.now, editable=False)
    words = searched(title="text")

    objects = DecisionQuerySet.as_manager()

    class Meta:
        ordering = ["pk"]

    def __str__(self):
        return self.text

    def get_absolute_url(self):
        return reverse("decision", args=[self.pk])

    @property
    def objected(self):
        """ "Moss Bank objected afterwards."; empty if nobody did. Needs `objections`."""
        schools = [each.school.short_name for each in self.objections]
        return f"{listed(schools)} objected afterwards." if schools else ""

    def last_day(self, own_day=None):
        """Until when a school can reply; None before the minutes go out. `own_day` is its day in `own_last_days()`."""
        return self.object_by and max(self.object_by, own_day or self.object_by)

    def why_closed(self, own_day=None):
        """Why that school can't reply (any more); empty while it can."""
        last_day = self.last_day(own_day)
        if last_day is None:
            return "The minutes haven’t gone out yet. Schools can reply once they have."
        if last_day < timezone.localdate():
            return f"Schools could reply until {dates.day(last_day)}. Talk to the people who run the meetings."
        return ""


class Reply(models.Model):
    """What a school that wasn't there says to a decision."""

    class Choice(models.TextChoices):
        AGREE = "agree", "Agree"
        OBJECT = "object", "Object"

    decision = models.ForeignKey(Decision, on_delete=models.CASCADE, related_name="replies")
    school = models.ForeignKey("clusters.School", on_delete=models.PROTECT, related_name="replies_to_decisions")
    choice = models.CharField(max_length=6, choices=Choice)
    reason = models.TextField("why?", max_length=2000, blank=True)
    given_by = models.ForeignKey(settings.AUTH_USER_MODEL, on_delete=models.PROTECT, related_name="+")
    given_at = models.DateTimeField(default=timezone.now, editable=False)

    class Meta:
        verbose_name_plural = "replies"
        constraints = [
            models.UniqueConstraint(fields=["decision", "school"], name="reply_once_per_school"),
            models.CheckConstraint(condition=Q(choice__in=["agree", "object"]), name="reply_choice_is_known"),
            models.CheckConstraint(
                condition=Q(choice="agree") | ~Q(reason=""),
                name="reply_gives_a_reason",
                violation_error_message="Say why your school objects.",
            ),
        ]

    def __str__(self):
        """ "Moss Bank objects"."""
        return f"{self.school.short_name} {'objects' if self.is_objection else 'agrees'}"

    @property
    def is_objection(self):
        return self.choice == self.Choice.OBJECT
