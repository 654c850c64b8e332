"""The sessions in which courses are given."""

import copy
import uuid
from datetime import timedelta

from django.contrib.postgres.fields import ArrayField
from django.db import models
from django.db.models import Count, Exists, F, OuterRef, Q
from django.utils import timezone

from clusters.permissions.scope import Scope, ScopedQuerySet
from clusters.permissions.table import Permission
from common import dates
from common.wording import count
from training.places.models import Place

SOON_AFTER = timedelta(days=7)
"""After a week it is too late to ask."""
THREE_MONTHS = timedelta(days=91)


class SessionQuerySet(ScopedQuerySet):
    def for_guard(self):
        """Only those of courses: an event has pages of its own."""
        sessions = super().for_guard().filter(course__event=None)
        return sessions.select_related("course__group", "host_school").with_taken()

    def for_listing(self):
        """In order."""
        return self.not_cancelled().select_related("host_school").with_taken().order_by("starts_at", "pk")

    def with_taken(self):
        """With `taken`, the number of places in it."""
        return self.annotate(taken=Count("places"))

    def other_than(self, session):
        return self.exclude(pk=session.pk)

    def not_cancelled(self):
        return self.filter(cancelled_at__isnull=True)

    def open(self):
        """Sessions that can still be changed and have people put in."""
        return self.not_cancelled().filter(starts_at__gt=timezone.now())

    def not_over(self):
        return self.not_cancelled().filter(ends_at__gt=timezone.now())

    def begun(self):
        return self.not_cancelled().filter(starts_at__lte=timezone.now())

    def in_diary(self, ids, *, hosts):
        """Those with these `ids` and those at the schools `hosts` that aren't over or cancelled, the next one first."""
        theirs = self.not_cancelled().filter(Q(pk__in=ids) | Q(host_school__in=hosts))
        theirs = theirs.filter(ends_at__gt=timezone.now(), course__cancelled_at__isnull=True)
        return theirs.select_related("course__group", "host_school", "event").order_by("starts_at", "pk")

    def to_ask_how_it_was(self):
        """Those that ended on a day before today, of which nobody was asked yet."""
        midnight = dates.midnight(timezone.localdate())
        return self._held_between(midnight - SOON_AFTER, midnight).filter(feedback_asked_at=None)

    def to_ask_what_changed(self):
        """The same three months later."""
        later = timezone.now() - THREE_MONTHS
        return self._held_between(later - SOON_AFTER, later).filter(change_asked_at=None)

    def _held_between(self, first, last):
        held = self.not_cancelled().filter(ends_at__gte=first, ends_at__lt=last)
        return held.filter(course__confirmed_at__isnull=False, course__cancelled_at=None)

    def to_mark(self):
        """Sessions that have begun, or are over if they are on several days, with a place whose attendance isn't
        recorded, or whose result where there is a pass mark. Each says whether it `lacks_marks`. At events people are
        checked in."""
        places = Place.objects.filter(session=OuterRef("pk"))
        no_result = places.attended().filter(result=None, course__pass_mark__isnull=False)
        sessions = self.begun().filter(Q(days=[]) | Q(ends_at__lte=timezone.now()), course__cancelled_at__isnull=True)
        sessions = sessions.annotate(lacks_marks=Exists(places.unmarked()), lacks_results=Exists(no_result))
        return sessions.filter(Q(lacks_marks=True) | Q(lacks_results=True), course__event=None)


class Session(models.Model):
    """One time at which a course is given. Its `uid` never changes; `sequence` rises whenever calendars must be
    told. A session on several days, often a week apart, has the times of each in `days`; it starts with the first and
    ends with the last."""

    FACTS = ["when", "where", "join_link"]

    SCOPE = Scope(
        author="course__commissioned_by_id",
        group="course__group_id",
        authority="course__group__authority_id",
        insiders_need=Permission.COURSE_VIEW,
    )
    MAY_SEE = Permission.COURSE_VIEW

    course = models.ForeignKey("training.Course", on_delete=models.PROTECT, related_name="sessions")
    starts_at = models.DateTimeField()
    ends_at = models.DateTimeField()
    days = ArrayField(
        ArrayField(models.DateTimeField(), size=2), blank=True, default=list, db_default=[], editable=False
    )
    host_school = models.ForeignKey(
        "clusters.School",
        on_delete=models.PROTECT,
        null=True,
        blank=True,
        related_name="sessions_hosted",
        help_text="Leave this empty if the session is somewhere else or online only",
    )
    room = models.CharField(
        "room or place",
        max_length=200,
        blank=True,
        help_text="For example, the hall, or the address of a place that isn’t a school",
    )
    join_link = models.URLField(
        "link to join online", max_length=500, blank=True, help_text="The web address that people open to join"
    )
    capacity = models.PositiveSmallIntegerField("room for how many people")
    uid = models.UUIDField(default=uuid.uuid4, unique=True, editable=False)
    sequence = models.PositiveIntegerField(default=0, editable=False)
    version = models.PositiveIntegerField(default=1, editable=False)
    cancelled_at = models.DateTimeField(null=True, blank=True, editable=False)
    cancel_reason = models.CharField(max_length=300, blank=True, editable=False)
    feedback_asked_at = models.DateTimeField(null=True, blank=True, editable=False)
    change_asked_at = models.DateTimeField(null=True, blank=True, editable=False)

    objects = SessionQuerySet.as_manager()

    class Meta:
        constraints = [
            models.CheckConstraint(
                condition=Q(ends_at__gt=F("starts_at")),
                name="session_ends_after_it_starts",
                violation_error_message="The session must end after it starts.",
            ),
            models.CheckConstraint(
                condition=Q(host_school__isnull=False) | ~Q(room="") | ~Q(join_link=""),
                name="session_is_somewhere",
                violation_error_message="Choose a host school, or enter a place or a link to join online.",
            ),
            models.CheckConstraint(
                condition=Q(capacity__gte=1),
                name="session_holds_somebody",
                violation_error_message="The session must have room for at least 1 person.",
            ),
        ]
        indexes = [models.Index(fields=["course", "starts_at"], name="session_of_course")]

    def __str__(self):
        return self.when

    def get_absolute_url(self):
        return self.course.get_absolute_url()

    @property
    def when(self):
        """ "Thursday 14 January 2027, 9am to 4pm", with all its days."""
        return dates.spans(self.times)

    @property
    def times(self):
        """[(start, end)] of each of its days."""
        return self.days or [(self.starts_at, self.ends_at)]

    def each_day(self):
        """The session as if it were on one day alone, for each of its days. Their `uid` differ, for calendars."""
        for number, (starts_at, ends_at) in enumerate(self.times):
            day = copy.copy(self)
            day.starts_at, day.ends_at, day.days = starts_at, ends_at, []
            day.uid = uuid.uuid5(self.uid, str(number)) if number else self.uid
            yield day

    def overlaps(self, other):
        """Whether someone can't be in both."""
        return any(start < until and since < end for start, end in self.times for since, until in other.times)

    @property
    def where(self):
        """ "Hall, Brook Lane Primary School"; "Online" for a session that is nowhere else."""
        return ", ".join(filter(None, [self.room, str(self.host_school or "")])) or "Online"

    @property
    def in_short(self):
        """ "9am to 4pm, Brook Lane", beside its day."""
        place = self.host_school.short_name if self.host_school else self.room or "online"
        return f"{dates.clock(self.starts_at)} to {dates.clock(self.times[0][1])}, {place}"

    @property
    def first_day(self):
        """ "Thursday 14 January", or "Thursday 14 January and 2 more days"."""
        more = f" and {count(len(self.days) - 1, 'more day')}" if self.days else ""
        return f"{dates.near_day(self.starts_at)}{more}"

    @property
    def has_begun(self):
        return self.starts_at <= timezone.now()

    @property
    def marked_from(self):
        """From when it can be recorded who came: the start of its last day."""
        return self.times[-1][0]

    @property
    def is_on_last_day(self):
        return self.marked_from <= timezone.now()

    @property
    def is_over(self):
        return self.ends_at <= timezone.now()

    @property
    def why_closed(self):
        """Why it can no longer be changed or cancelled; empty while it can."""
        if self.cancelled_at:
            return f"This session was cancelled on {dates.day(self.cancelled_at)}: {self.cancel_reason}"
        return "This session has begun." if self.has_begun else self.course.why_closed

    @property
    def why_fixed(self):
        """Why its time and place can no longer be changed: those of later days can until the last of them."""
        goes_on = self.has_begun and not self.is_on_last_day and not self.cancelled_at
        return self.course.why_closed if goes_on else self.why_closed

    @property
    def room_left(self):
        """Places that can still be put in it. Needs `with_taken()`."""
        return max(self.capacity - self.taken, 0)
