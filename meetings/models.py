"""Meetings of groups."""

import hashlib
import re
import uuid
from datetime import timedelta

from django.conf import settings
from django.contrib.postgres.search import SearchQuery, SearchVector
from django.db import models
from django.db.models import Count, Exists, F, Max, Min, OuterRef, Q, Subquery
from django.db.models.functions import TruncDate
from django.urls import reverse
from django.utils import timezone

from clusters.models import Group, School, Succession
from clusters.permissions.scope import PARTS, Scope, ScopedQuerySet
from clusters.permissions.table import Permission
from clusters.schools.models import school_names
from common import dates
from common.facts import facts
from common.search import searched
from meetings.agenda.models import AgendaItem, Paper, View
from meetings.answers.models import Answer
from meetings.attendance.models import Attendance
from meetings.calendars.models import CalendarAddress, OwnCalendar
from meetings.decisions.models import Decision, Reply
from meetings.followups.models import Followup
from meetings.minutes.models import ConfidentialPart, Correction, Minutes, Note
from meetings.polls.models import Poll, PollAnswer, PollDate
from meetings.reminders.models import Reminder
from meetings.series.models import Series
from meetings.terms.models import ClosedDay, Term

__all__ = [
    "AgendaItem",
    "Answer",
    "Attendance",
    "CalendarAddress",
    "ClosedDay",
    "ConfidentialPart",
    "Correction",
    "Decision",
    "Followup",
    "Meeting",
    "Minutes",
    "Note",
    "OwnCalendar",
    "Paper",
    "Poll",
    "PollAnswer",
    "PollDate",
    "Reminder",
    "Reply",
    "Series",
    "Term",
    "View",
]

LATE = timedelta(weeks=2)
"""So long after a meeting its minutes should have gone out."""
UNWRITTEN = timedelta(weeks=4)
"""After so long, minutes that nobody has begun won't be written."""


class MeetingQuerySet(ScopedQuerySet):
    def for_guard(self):
        return super().for_guard().select_related("group", "host_school", "booked_by", "poll")

    def for_listing(self):
        """With what a line or a card says of each."""
        own = ("title", "starts_at", "ends_at", "place", "join_link", "cancelled_at", "schedule_version", "booked_by")
        of_group = ("group__name", "group__profile")
        return self.select_related("group", "host_school").only(*own, *of_group, *school_names("host_school"))

    def with_minutes(self):
        """With its `minutes`, and in `to_agree` the number of an earlier meeting whose minutes it can agree."""
        earlier = Minutes.objects.to_agree().filter(
            meeting__group=OuterRef("group"), meeting__starts_at__lt=OuterRef("starts_at")
        )
        minutes = self.select_related("minutes__agreed_in", "minutes__started_by")
        return minutes.annotate(to_agree=Subquery(earlier.values("meeting")[:1]))

    def hosted_on(self, days, school):
        return self.open().filter(host_school=school, starts_at__date__in=days).order_by("starts_at", "pk")

    def at_closed_schools(self):
        """Those to come whose host has closed, or is confirmed to have merged by then, unless a school follows it that
        has its postcode, as an academy does, or isn't imported yet."""
        may_stay = Q(successor__postcode=F("predecessor__postcode")) | Q(successor=None)
        same_site = Succession.objects.not_dismissed().filter(may_stay)
        merges = Exists(Succession.objects.confirmed().filter(predecessor=OuterRef("host_school")))
        merged = Q(merges, host_school__closes_on__lt=TruncDate("starts_at"))
        closed = self.open().filter(Q(host_school__status=School.Status.CLOSED) | merged)
        return closed.exclude(Exists(same_site.filter(predecessor=OuterRef("host_school"))))

    def with_minutes_to_check(self):
        return self.annotate(has_minutes_to_check=Exists(Minutes.objects.to_check().filter(meeting=OuterRef("pk"))))

    def mentioning(self, words):
        """Those with all these words in the title, or in an item, note, decision or correction that members read."""
        asked, sent = SearchQuery(words, config="english"), Q(meeting__minutes__sent_at__isnull=False)

        def says(text, index="words"):
            """The index knows "swim" for "swimming", but not the start of a word, nor "IT". Looking for those
            is slow, so only the first 8 words count."""
            starts = [(f"{text}__iregex", rf"(?<!\w){re.escape(word)}") for word in words.split()[:8]]
            return Q(**{index: asked}) | Q(*starts)

        ids = list(self.values_list("pk", flat=True))  # given a subquery, PostgreSQL may repeat it for each meeting
        items = AgendaItem.objects.accepted().filter(sent | Q(is_unplanned=False), meeting__in=ids)
        items = items.filter(says("text") | says("detail") | sent & says("note__text", "note__words"))
        decisions = Decision.objects.announced().filter(says("text"), meeting__in=ids)
        corrections = Correction.objects.filter(accepted_at__isnull=False, minutes__meeting__in=ids)
        corrections = corrections.alias(words=SearchVector("text", config="english")).filter(says("text"))
        in_minutes = Q(pk__in=decisions.values("meeting")) | Q(pk__in=corrections.values("minutes__meeting"))
        return self.filter(says("title") | Q(pk__in=items.values("meeting")) | in_minutes)

    def groups(self):
        """(id, name, when the first of these meetings started) of each of their groups, by name."""
        return self.order_by("group__name").values_list("group", "group__name").annotate(Min("starts_at"))

    def locked(self, meeting):
        """`meeting` as it is now, locked until the transaction ends.

        Its host school is asked for afterwards: after a wait for someone who changes it, a join would find none.
        """
        rows = self.select_related("group", "booked_by")
        return rows.select_for_update(no_key=True, of=["self"]).get(pk=meeting.pk)

    def of_group(self, group):
        return self.filter(group=group)

    def of_parts(self, group):
        """Those of the working parties and networks of `group`."""
        return self.filter(group__managed_by=group, group__kind__in=PARTS).select_related("group")

    def not_cancelled(self):
        return self.filter(cancelled_at__isnull=True)

    def not_over(self):
        """The next one first, the cancelled ones too, so that a list can say that they are."""
        return self.filter(ends_at__gt=timezone.now()).order_by("starts_at", "pk")

    def upcoming(self):
        """Meetings that will take place or are going on, the next one first."""
        return self.not_cancelled().not_over()

    def open(self):
        """Meetings that can still be answered, moved and cancelled, the next one first."""
        return self.not_cancelled().filter(starts_at__gt=timezone.now()).order_by("starts_at", "pk")

    def latest_first(self):
        return self.order_by("-starts_at", "-pk")

    def past(self):
        """The latest first."""
        return self.filter(ends_at__lte=timezone.now()).latest_first()

    def for_calendars(self):
        """What calendar programs show: meetings from three months ago on, the cancelled ones too."""
        recent = self.filter(ends_at__gt=timezone.now() - timedelta(days=92)).order_by("starts_at", "pk")
        # Few groups and schools for many meetings: each is fetched once.
        return recent.prefetch_related("group", "host_school", "agenda")

    def fingerprint(self):
        """A value that changes whenever a calendar of these meetings does. However many they are, the database answers
        with one line for each place where a group meets."""
        host = [f"host_school__{field}" for field in ("name", "local_name", "street", "town", "postcode")]
        places = self.order_by().values_list("group__name", *host).annotate(Count("pk"), Max("changed_at"))
        return hashlib.sha256(repr(sorted(map(repr, places))).encode()).hexdigest()

    def starting_between(self, start, end):
        """Meetings that start at `start` or later and before `end`, in order."""
        return self.filter(starts_at__gte=start, starts_at__lt=end).order_by("starts_at", "pk")

    def before(self, meeting):
        """Earlier meetings of the same group, the latest first."""
        earlier = self.of_group(meeting.group).not_cancelled().past()
        return earlier.filter(starts_at__lt=meeting.starts_at)

    def following(self, meeting):
        """Later meetings of the same group that are open, the next one first."""
        return self.of_group(meeting.group).open().filter(starts_at__gt=meeting.starts_at)

    def begun_after(self, meeting):
        """Later meetings of the same group that have begun, the latest first."""
        later = self.of_group(meeting.group).not_cancelled().filter(starts_at__gt=meeting.starts_at)
        return later.filter(starts_at__lte=timezone.now()).latest_first()

    def at_the_time_of(self, meeting):
        """Other meetings that overlap with `meeting`."""
        others = self.not_cancelled().exclude(pk=meeting.pk)
        return others.filter(starts_at__lt=meeting.ends_at, ends_at__gt=meeting.starts_at).order_by("starts_at", "pk")

    def unchanged(self):
        return self.filter(sequence=0)

    def last_hosted(self):
        """{school's id: the moment, as a number, at which it last hosts one of these meetings}."""
        latest = self.exclude(host_school=None).order_by().values_list("host_school").annotate(Max("starts_at"))
        return {school: starts_at.timestamp() for school, starts_at in latest}

    def to_write_up(self, user, *, groups, chaired=()):
        """Meetings whose minutes `user` has still to send out or to correct (`has_corrections`), the earliest first:
        those at which they take the notes; and those that have begun in `groups` or that they booked, where nobody was
        asked to or it's late. Whoever was asked may have left. In the groups `chaired`, only those that are late."""
        now = timezone.now()
        recent = Q(starts_at__gt=now - UNWRITTEN) | Q(minutes__isnull=False)
        falls_to_them = Q(note_taker=None, starts_at__lte=now) | Q(ends_at__lte=now - LATE)
        usual = falls_to_them & (Q(group__in=groups) | Q(booked_by=user))
        usual |= Q(group__in=chaired, ends_at__lte=now - LATE, minutes__sent_at=None)
        corrections = Correction.objects.open().filter(minutes=OuterRef("minutes"))
        rows = self.not_cancelled().annotate(has_corrections=Exists(corrections))
        unfinished = rows.filter(Q(minutes__sent_at=None) | Q(has_corrections=True))
        return unfinished.filter(Q(note_taker=user) | usual, recent).order_by("starts_at", "pk")

    def with_late_minutes(self):
        """Meetings of more than two weeks ago whose minutes someone has yet to send out, the latest first."""
        late = self.not_cancelled().filter(ends_at__lte=timezone.now() - LATE, minutes__sent_at=None)
        return late.filter(Q(starts_at__gt=timezone.now() - UNWRITTEN) | Q(minutes__isnull=False)).latest_first()

    def with_due_reminders(self):
        return self.filter(pk__in=Reminder.objects.due().values("meeting"))


class Meeting(models.Model):
    """One meeting of one group. Its `uid` never changes; `sequence` rises whenever calendars must be told. When the
    schools must be asked again, `schedule_version` becomes that `sequence`."""

    FACTS = ["when", "where", "join_link"]
    ASKED_AGAIN_ABOUT = {"when", "where", "join_link"}

    SCOPE = Scope(
        author="booked_by_id",
        note_taker="note_taker_id",
        group="group_id",
        authority="group__authority_id",
        insiders_need=Permission.MEETING_VIEW,
    )
    MAY_SEE = Permission.MEETING_VIEW

    group = models.ForeignKey(Group, on_delete=models.PROTECT, related_name="meetings")
    title = models.CharField(max_length=150)
    starts_at = models.DateTimeField()
    ends_at = models.DateTimeField()
    host_school = models.ForeignKey(
        "clusters.School",
        on_delete=models.PROTECT,
        null=True,
        blank=True,
        related_name="meetings_hosted",
    )
    place = models.CharField("room or place", max_length=200, blank=True)
    join_link = models.URLField("Teams or Zoom link", max_length=500, blank=True)
    booked_by = models.ForeignKey(settings.AUTH_USER_MODEL, on_delete=models.PROTECT, related_name="meetings_booked")
    booked_at = models.DateTimeField(default=timezone.now, editable=False)
    note_taker = models.ForeignKey(
        settings.AUTH_USER_MODEL, on_delete=models.PROTECT, null=True, blank=True, editable=False, related_name="+"
    )
    shared_minutes = models.ForeignKey(
        "documents.Document", on_delete=models.SET_NULL, null=True, blank=True, editable=False, related_name="+"
    )
    """The copy that governors read. It's kept here because agreed minutes never change."""
    series = models.ForeignKey(Series, on_delete=models.PROTECT, null=True, editable=False, related_name="meetings")
    uid = models.UUIDField(default=uuid.uuid4, unique=True, editable=False)
    sequence = models.PositiveIntegerField(default=0, editable=False)
    schedule_version = models.PositiveIntegerField(default=0, editable=False)
    version = models.PositiveIntegerField(default=1, editable=False)
    changed_at = models.DateTimeField(default=timezone.now, editable=False)
    cancelled_at = models.DateTimeField(null=True, blank=True, editable=False)
    cancelled_by = models.ForeignKey(
        settings.AUTH_USER_MODEL,
        on_delete=models.PROTECT,
        null=True,
        blank=True,
        related_name="meetings_cancelled",
        editable=False,
    )
    cancel_reason = models.CharField(max_length=300, blank=True, editable=False)
    words = searched(title="title")

    objects = MeetingQuerySet.as_manager()

    class Meta:
        constraints = [
            models.CheckConstraint(
                condition=Q(ends_at__gt=F("starts_at")),
                name="meeting_ends_after_it_starts",
                violation_error_message="The meeting must end after it starts.",
            ),
            models.CheckConstraint(
                condition=Q(host_school__isnull=False) | ~Q(place="") | ~Q(join_link=""),
                name="meeting_is_somewhere",
                violation_error_message="Choose a host school, or enter a place or a link to join online.",
            ),
        ]
        indexes = [
            models.Index(fields=["group", "starts_at"], name="meeting_of_group"),
            models.Index(fields=["starts_at"], name="meeting_upcoming", condition=Q(cancelled_at__isnull=True)),
        ]

    def __str__(self):
        return self.title

    def get_absolute_url(self):
        return reverse("meetings:detail", args=[self.pk])

    @property
    def when(self):
        """ "Thursday 14 January 2027, 1:30pm to 3pm"."""
        return dates.span(self.starts_at, self.ends_at)

    @property
    def times(self):
        """Its start and end in a list, as a session of a course has one for each of its days."""
        return [(self.starts_at, self.ends_at)]

    @property
    def where(self):
        """ "Hall, Brook Lane Primary School"; empty for a meeting that is only online."""
        return ", ".join(filter(None, [self.place, str(self.host_school or "")]))

    @property
    def where_before_postcode(self):
        """`where` without the postcode that may tell its host from a namesake."""
        return self.where.removesuffix(f" ({self.host_school.postcode})") if self.host_school else self.where

    @property
    def where_with_postcode(self):
        """ "Hall, Brook Lane Primary School, BL6 5DJ"."""
        return ", ".join(filter(None, [self.where_before_postcode, self.host_school and self.host_school.postcode]))

    @property
    def answers_url(self):
        return f"{self.get_absolute_url()}#coming"

    @property
    def where_or_online(self):
        """ "Hall, Brook Lane Primary School, and online" or "online"."""
        return ", ".join(filter(None, [self.where, "and online" if self.join_link else ""])).removeprefix("and ")

    @property
    def hours(self):
        """ "1:30pm to 3pm", beside its day."""
        return f"{dates.clock(self.starts_at)} to {dates.clock(self.ends_at)}"

    @property
    def in_short(self):
        """ "1:30pm to 3pm, Brook Lane", beside its day."""
        return f"{self.hours}, {self.host_school.short_name if self.host_school else self.place or 'online'}"

    @property
    def summary(self):
        """ "1:30pm to 3pm, Brook Lane; North cluster", below its name in a list."""
        return f"{self.in_short}; {self.group}"

    @property
    def invited_by(self):
        """What its invitations are about: the meeting itself, and its series until it's changed."""
        return [self, self.series] if self.is_unchanged_in_series else [self]

    @property
    def is_unchanged_in_series(self):
        """Whether it was booked in a series, and hasn't been changed since."""
        return bool(self.series_id) and not self.sequence

    @property
    def month(self):
        """ "January 2027", under which a list shows it."""
        return f"{dates.in_london(self.starts_at):%B %Y}"

    @property
    def has_begun(self):
        return self.starts_at <= timezone.now()

    @property
    def is_over(self):
        return self.ends_at <= timezone.now()

    @property
    def may_be_joined(self):
        """Whether someone who follows its link can still meet others there."""
        return not self.cancelled_at and not self.is_over

    @property
    def facts_shown(self):
        """For its page and its pack: without a link at which nobody meets any more."""
        return facts(self, but=[] if self.may_be_joined else ["join_link"])

    @property
    def is_open(self):
        """Whether it can still be answered, moved and cancelled."""
        return not self.cancelled_at and not self.has_begun

    @property
    def was_called_off(self):
        """Whether it was cancelled beforehand, and not recorded afterwards as not held."""
        return bool(self.cancelled_at) and self.cancelled_at < self.starts_at

    @property
    def why_closed(self):
        """Why it can no longer be answered, moved and cancelled; empty while it can."""
        if self.cancelled_at:
            return "This meeting was cancelled" + (f": {self.cancel_reason}" if self.cancel_reason else ".")
        return "This meeting has begun, so it can’t be answered, changed or cancelled." if self.has_begun else ""
