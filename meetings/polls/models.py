"""Polls: on which of several dates schools could meet."""

from datetime import timedelta

from django.conf import settings
from django.contrib.postgres.aggregates import ArrayAgg
from django.contrib.postgres.fields import ArrayField
from django.core.serializers.json import DjangoJSONEncoder
from django.db import models
from django.db.models import F, Q
from django.urls import reverse
from django.utils import timezone

from clusters.models import Group
from clusters.permissions.scope import Scope, ScopedQuerySet
from clusters.permissions.table import Permission
from common import dates
from meetings.answers.models import FRESH


class PollQuerySet(ScopedQuerySet):
    def for_guard(self):
        return super().for_guard().select_related("group", "host_school", "asked_by", "meeting", "chosen_by")

    def for_listing(self):
        return self.select_related("group", "meeting")

    def locked(self, poll):
        """`poll` as it is now, locked until the transaction ends. Its meeting is fetched later: joined to a row that
        someone else held, it would be that of before."""
        return self.select_related("group").select_for_update(no_key=True, of=["self"]).get(pk=poll.pk)

    def undecided(self):
        """Polls whose date isn't chosen and still can be, the one that closes first first."""
        ahead = PollDate.objects.to_answer()
        undecided = self.filter(
            meeting=None, cancelled_at=None, group__closed_at=None, pk__in=ahead.order_by().values("poll")
        )
        return undecided.order_by("closes_at", "pk")

    def open(self):
        """Polls that schools can answer."""
        return self.undecided().filter(closes_at__gt=timezone.now())

    def with_due_reminders(self):
        return self.open().filter(remind_at__lte=timezone.now())

    def closed_untold(self):
        """Polls that have closed without whoever asked having been told that they can choose."""
        return self.undecided().filter(closes_at__lte=timezone.now(), told_at=None)

    def waiting_near(self, user, groups):
        """Undecided polls in `groups`, and those that `user` asked, with what the home page says of them."""
        shown = (
            "title",
            "closes_at",
            "told_at",
            "cancelled_at",
            "meeting",
            "asked_by",
            "group__authority",
            "group__name",
            "group__closed_at",
        )
        return self.undecided().filter(Q(group__in=groups) | Q(asked_by=user)).select_related("group").only(*shown)

    def before(self, poll):
        return self.filter(group=poll.group, asked_at__lt=poll.asked_at)


class Poll(models.Model):
    """A meeting whose date the schools of `group` are asked about. It stays as a record once a date is chosen."""

    SCOPE = Scope(
        author="asked_by_id",
        group="group_id",
        authority="group__authority_id",
        insiders_need=Permission.MEETING_VIEW,
    )
    MAY_SEE = Permission.MEETING_VIEW
    REPLY_PAGE = "meetings:answer_poll_by_email"

    group = models.ForeignKey(Group, on_delete=models.PROTECT, related_name="polls")
    title = models.CharField(max_length=150)
    host_school = models.ForeignKey("clusters.School", on_delete=models.PROTECT, null=True, related_name="+")
    place = models.CharField(max_length=200, blank=True)
    facts = models.JSONField(default=dict, encoder=DjangoJSONEncoder)
    """What the meeting will say in the fields that Meeting.FACTS names: {"join_link": "https://…"}."""
    agenda = ArrayField(models.TextField(), default=list)
    asked_by = models.ForeignKey(settings.AUTH_USER_MODEL, on_delete=models.PROTECT, related_name="polls_asked")
    asked_at = models.DateTimeField(default=timezone.now)
    closes_at = models.DateTimeField()
    remind_at = models.DateTimeField(null=True)
    """When schools that haven't answered are reminded; None once they were, or if there is no time for it."""
    told_at = models.DateTimeField(null=True)
    """When whoever asked was told that it's time to choose."""
    meeting = models.OneToOneField("meetings.Meeting", on_delete=models.PROTECT, null=True, related_name="poll")
    chosen_by = models.ForeignKey(settings.AUTH_USER_MODEL, on_delete=models.PROTECT, null=True, related_name="+")
    cancelled_at = models.DateTimeField(null=True)
    reason = models.CharField("why this date?", max_length=300, blank=True)

    objects = PollQuerySet.as_manager()

    class Meta:
        indexes = [models.Index(fields=["group", "closes_at"], name="poll_undecided", condition=Q(meeting=None))]

    def __str__(self):
        return self.title

    def get_absolute_url(self):
        return reverse("meetings:poll", args=[self.pk])

    @property
    def answer_by(self):
        """The last day on which schools can answer."""
        return dates.in_london(self.closes_at - timedelta(seconds=1)).date()

    @property
    def where(self):
        """ "Hall, Brook Lane Primary School, and online" or "online"."""
        there = [self.place, str(self.host_school or ""), "and online" if self.facts.get("join_link") else ""]
        return ", ".join(filter(None, there)).removeprefix("and ") or "online"

    @property
    def is_open(self):
        return not self.why_closed

    @property
    def why_closed(self):
        """Why schools can no longer answer; empty while they can."""
        if self.meeting and self.meeting.cancelled_at:
            return f"{self.chosen_by} chose a date, but that meeting has been cancelled."
        if self.meeting and self.meeting.schedule_version:
            day = dates.near_day(self.meeting.starts_at)
            return f"{self.chosen_by} chose a date. The meeting has changed since, and is on {day}."
        if self.meeting:
            return f"{self.chosen_by} has chosen {dates.near_day(self.meeting.starts_at)}."
        if self.cancelled_at:
            return "These dates have been withdrawn."
        if self.closes_at <= timezone.now():
            return f"Schools could answer until {dates.near_day(self.answer_by)}."
        return self.group.why_closed


class PollDateQuerySet(ScopedQuerySet):
    def for_guard(self):
        return self.select_related("poll__group", "poll__host_school", "poll__asked_by", "poll__meeting")

    def offered(self):
        """The dates that all schools are asked about, the first one first."""
        return self.filter(offered_at__isnull=False).order_by("starts_at", "pk")

    def to_answer(self):
        """Those of them that haven't passed, as a suggested one may while the poll is open."""
        return self.offered().filter(starts_at__gt=timezone.now())

    def with_schools(self, user):
        """With the ids of the schools that have answered, `answered_by`, and of those for which `user` has
        `just_said_yes`."""
        fresh = Q(answers__given_by=user, answers__given_at__gt=timezone.now() - FRESH, answers__choice="yes")
        return self.annotate(
            answered_by=ArrayAgg("answers__school"), just_said_yes=ArrayAgg("answers__school", filter=fresh, default=[])
        )

    def only_suggested(self):
        """Dates that a school suggested and nobody has offered to the others."""
        return self.filter(offered_at=None).select_related("suggested_by").order_by("starts_at", "pk")


class PollDate(models.Model):
    """A time at which the schools could meet. One that a school suggests is offered once an organiser adds it."""

    SCOPE = Scope(
        author="poll__asked_by_id",
        group="poll__group_id",
        authority="poll__group__authority_id",
        insiders_need=Permission.MEETING_VIEW,
    )
    MAY_SEE = Permission.MEETING_VIEW

    poll = models.ForeignKey(Poll, on_delete=models.CASCADE, related_name="dates")
    starts_at = models.DateTimeField()
    ends_at = models.DateTimeField()
    offered_at = models.DateTimeField(null=True)
    suggested_by = models.ForeignKey("clusters.School", on_delete=models.PROTECT, null=True, related_name="+")

    objects = PollDateQuerySet.as_manager()

    class Meta:
        constraints = [
            models.UniqueConstraint(
                fields=["poll", "starts_at"],
                name="poll_date_once",
                violation_error_message="You’re already asking the schools about that time.",
            ),
            models.CheckConstraint(
                condition=Q(ends_at__gt=F("starts_at")),
                name="poll_date_ends_after_it_starts",
                violation_error_message="The meeting must end after it starts.",
            ),
        ]

    def __str__(self):
        return f"{dates.near_day(self.starts_at)}, {dates.clock(self.starts_at)}"

    @property
    def day(self):
        """ "Thursday 14 January"."""
        return dates.near_day(self.starts_at)

    @property
    def clock(self):
        """ "1:30pm"."""
        return dates.clock(self.starts_at)

    @property
    def hours(self):
        """ "1:30pm to 3pm"."""
        return f"{dates.clock(self.starts_at)} to {dates.clock(self.ends_at)}"

    @property
    def has_gone(self):
        return self.starts_at <= timezone.now()


class PollAnswer(models.Model):
    """Whether one date suits one school, as any of its people answered last."""

    class Choice(models.TextChoices):
        YES = "yes", "Yes"
        IF_NEED_BE = "maybe", "If need be"
        NO = "no", "No"

    date = models.ForeignKey(PollDate, on_delete=models.CASCADE, related_name="answers")
    school = models.ForeignKey("clusters.School", on_delete=models.PROTECT, related_name="poll_answers")
    choice = models.CharField(max_length=5, choices=Choice)
    given_by = models.ForeignKey(settings.AUTH_USER_MODEL, on_delete=models.PROTECT, related_name="poll_answers")
    given_at = models.DateTimeField(default=timezone.now)

    class Meta:
        constraints = [
            models.UniqueConstraint(fields=["date", "school"], name="poll_answer_once_per_school"),
            models.CheckConstraint(condition=Q(choice__in=["yes", "maybe", "no"]), name="poll_answer_choice_is_known"),
        ]

    def __str__(self):
        return f"{self.school}: {self.get_choice_display()}"
