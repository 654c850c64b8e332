"""Events: a day with a programme, for which people book themselves.

An event is a course with one session, the day itself. So its group, priority, cost and attendance are a course's.
"""

import re

from django.contrib.postgres.fields import ArrayField
from django.db import models
from django.db.models import Count, Q
from django.urls import reverse
from django.utils import timezone
from django.utils.text import capfirst

from accounts.models import User
from clusters import members
from clusters.models import Membership, Post
from clusters.permissions.roles import roles_of
from clusters.permissions.scope import Scope, ScopedQuerySet
from clusters.permissions.table import GOVERNORS, Permission, job_name
from clusters.schools.models import school_names
from common import dates
from common.wording import count, listed, lower_first


class EventQuerySet(ScopedQuerySet):
    def for_guard(self):
        """With its session, and `taken`, the number of places that people have."""
        related = ("course__group__authority", "course__commissioned_by", "session__host_school")
        return super().for_guard().select_related(*related).annotate(taken=Count("session__places"))

    def find(self, pk):
        """The event with this number; None where there is none."""
        return self.for_guard().filter(pk=pk).first()

    def published(self):
        return self.filter(course__opened_at__isnull=False, course__cancelled_at__isnull=True)

    def to_come(self):
        """Published events that aren't over, the next one first."""
        return self.published().filter(session__ends_at__gt=timezone.now()).order_by("session__starts_at", "pk")

    def public(self):
        return self.filter(is_public=True)

    def of_group(self, group):
        """Also those of other groups to which it is invited."""
        return self.filter(course__in=group.courses.values("pk").union(group.courses_invited_to.values("pk")))

    def of_authority(self, authority):
        return self.filter(course__group__authority=authority)

    def for_listing(self):
        """With what a line of a list says."""
        of_session = [f"session__{name}" for name in ("starts_at", "ends_at", "days", "room", "join_link")]
        rows = self.select_related("course", "session__host_school")
        return rows.only("course__title", *of_session, *school_names("session__host_school"))

    def for_calendars(self):
        return self.select_related("course__group", "session__host_school")

    def inviting(self, user):
        """Those to which one of the person's jobs at a school invites them."""
        schools_by_jobs = {}
        for school, jobs in roles_of(user).jobs.items():
            schools_by_jobs.setdefault(tuple(sorted(jobs)), []).append(school)
        ways = []
        for jobs, schools in schools_by_jobs.items():
            groups = Membership.objects.current().filter(school__in=schools).values("group")
            is_for_them = Q(jobs=[]) | Q(jobs__overlap=jobs)
            ways += [Q(is_for_them, course__group__in=groups), Q(is_for_them, course__other_groups__in=groups)]
        return self.any_of(*ways)


class Event(models.Model):
    """What a course needs besides to be an event. Its `session` is the day."""

    SCOPE = Scope(
        author="course__commissioned_by_id",
        group="course__group_id",
        authority="course__group__authority_id",
        guests="course__other_groups",
        insiders_need=Permission.COURSE_VIEW,
    )
    MAY_SEE = Permission.COURSE_VIEW

    course = models.OneToOneField("training.Course", on_delete=models.CASCADE, primary_key=True, related_name="event")
    session = models.OneToOneField("training.Session", on_delete=models.PROTECT, related_name="event")
    kind = models.CharField(
        "what kind of event is it?", max_length=80, help_text="For example, Conference on early language"
    )
    jobs = ArrayField(
        models.CharField(max_length=60),
        default=list,
        blank=True,
        help_text="Who it’s for. Leave this empty if it’s for everyone",
    )
    is_public = models.BooleanField("anyone can come, even without an account", default=False)
    price = models.CharField(
        "what does it cost?",
        max_length=150,
        blank=True,
        help_text="For example, Free for our schools, £45 for others. Leave this empty if it’s free",
    )
    speakers = ArrayField(models.CharField(max_length=300), default=list, blank=True)

    objects = EventQuerySet.as_manager()

    def __str__(self):
        return self.course.title

    def get_absolute_url(self):
        return reverse("training:event", args=[self.pk])

    @property
    def day(self):
        return dates.in_london(self.session.starts_at).date()

    @property
    def in_short(self):
        """ "9am to 3:15pm, Northmoor College", beside its day."""
        return self.session.in_short

    @property
    def for_whom(self):
        """ "Head teacher and site manager in North cluster"."""
        people = capfirst(listed([lower_first(job_name(job)) for job in self.jobs])) if self.jobs else "Everyone"
        return f"{people} in {self.course.for_whom}"

    @property
    def speakers_in_parts(self):
        """(name, who they are) of each speaker."""
        return [tuple(part.strip() for part in speaker.partition(",")[::2]) for speaker in self.speakers]

    @property
    def left(self):
        """Places that nobody has. Needs `taken`."""
        return max(self.course.maximum - self.taken, 0)

    @property
    def why_closed(self):
        """Why nobody can book or change anything any more; empty while they can."""
        if self.course.cancelled_at:
            return f"This event was cancelled on {dates.day(self.course.cancelled_at)}: {self.course.cancel_reason}"
        if not self.is_published:
            return ""  # its date can still be changed
        if self.session.is_over:
            return "This event is over."
        return "This event has begun." if self.session.has_begun else ""

    @property
    def is_published(self):
        return self.course.opened_at is not None

    @property
    def is_today_or_over(self):
        return self.day <= timezone.localdate()

    @property
    def is_under_way(self):
        return self.session.has_begun and not self.session.is_over and not self.course.cancelled_at

    def invited(self, groups=None):
        """The people who joined and whose jobs at the schools of `groups`, by default of all, invite them, by name."""
        schools = members.schools_in(groups or self.course.groups).order_by()
        posts = Post.objects.current().accepted().filter(school__in=schools)
        posts = posts.filter(job__in=self.jobs) if self.jobs else posts
        return User.objects.who_joined().filter(pk__in=posts.order_by().values("user")).by_name()

    def why_not(self, user):
        """Why `user` can't book; empty if they can."""
        if why_closed := self.why_closed or self.course.group.why_closed:
            return why_closed
        if not self.is_published:
            return "Nobody can book before it is published."
        return "" if self.is_public or self.school_of(user) else f"This event is for: {self.for_whom}."

    def school_of(self, user):
        """The school at which a job invites `user`; None if none does. Where they work comes before where they only
        govern, because it pays for the place."""
        jobs = roles_of(user).jobs if user.is_authenticated else {}
        ids = [school for school, held in jobs.items() if not self.jobs or held & set(self.jobs)]
        schools = members.schools_in(self.course.groups).filter(pk__in=ids) if ids else []
        return min(schools, key=lambda school: jobs[school.pk] <= set(GOVERNORS), default=None)

    def programme(self):
        """[(time, its parts)]: several parts at one time are a choice."""
        by_time = {}
        for item in self.items.with_taken():
            by_time.setdefault(item.at, []).append(item)
        return list(by_time.items())


class ProgrammeItemQuerySet(models.QuerySet):
    def with_taken(self):
        """With `taken`, how many people have a place in it, in the order of the day."""
        taken = Count("choices", filter=Q(choices__is_waiting=False))
        return self.annotate(taken=taken).order_by("at", "pk")


class ProgrammeItem(models.Model):
    """A part of the day. People choose one of those that begin at the same time."""

    TIME = r"(?:12\ ?)?(?:midday|noon)|\d{1,2}(?:[:.]?\d{2})?\s?(?:[ap]m\b|[ap]\.m\b\.?)?"
    TITLE_WITH_NUMBER = (
        r"\s*[-–—]\s+\d\d?(?::\d\b|-\w)"
        r"|(?<!\d)\s+[-–—]\s+\d+\s(?![-–—]|[ap]\.?m\b|noon|midday)"
    )
    """In "6:30pm - 10 ways to read" and "9:30 - 1:1 tutoring", the number isn't when it ends."""
    LIST_OF_NUMBERS = r"\d(?:,\ ?\d+)+\ (?:and|&|or)\ \d"
    """The comma in "Years 7, 8 and 9" doesn't end a title."""
    LINE = re.compile(
        rf"""(?P<at>{TIME})(?:(?!{TITLE_WITH_NUMBER})\s*(?:to|[-–—])\s*(?P<until>{TIME}))?
        [\s:,–—-]+(?P<title>(?:{LIST_OF_NUMBERS}|[^,])+?)(?:,\s*(?P<detail>.+?))??
        (?:,?\s*\((?!20\d\d\))(?:max(?:imum)?[.:]?\ )?(?P<capacity>\d{{1,4}})(?:\ (?:places?|people))?\))?$""",
        re.VERBOSE | re.IGNORECASE,
    )
    """ "11am Twenty words a week, Kasia Nowak, room 4 (24 places)"."""

    event = models.ForeignKey(Event, on_delete=models.CASCADE, related_name="items")
    at = models.TimeField()
    title = models.CharField(max_length=150)
    detail = models.CharField(max_length=200, blank=True, help_text="Who speaks, and in which room")
    capacity = models.PositiveSmallIntegerField(
        null=True, blank=True, help_text="Leave this empty if there’s room for everyone"
    )

    objects = ProgrammeItemQuerySet.as_manager()

    class Meta:
        constraints = [
            models.UniqueConstraint(fields=["event", "at", "title"], name="programme_item_once"),
        ]

    def __str__(self):
        return self.title

    @property
    def line(self):
        """As it is typed."""
        places = f" ({count(self.capacity, 'place')})" if self.capacity else ""
        return f"{dates.clock(self.at)} {', '.join(filter(None, [self.title, self.detail]))}{places}"

    @property
    def is_full(self):
        """Needs `taken`."""
        return self.capacity is not None and self.taken >= self.capacity
