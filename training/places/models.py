"""The places on a course: a school's, for a person who may be named later."""

from django.apps import apps
from django.conf import settings
from django.contrib.postgres.constraints import ExclusionConstraint
from django.contrib.postgres.fields import DateTimeRangeField, RangeOperators
from django.db import models
from django.db.models import Count, Exists, F, Max, OuterRef, Q, Value
from django.db.models.functions import Cast, Coalesce, TruncDate
from django.utils import timezone

from clusters.models import Post, School
from clusters.permissions.scope import Scope, ScopedQuerySet
from clusters.permissions.table import Permission
from clusters.schools.models import school_names
from common import dates
from common.wording import comparable
from meetings.terms.closures import school_day_for_all

DAYS_TO_CANCEL = 3
"""School days in which a school may cancel free, whatever the last day, once it moves up or the terms get worse."""

IS_HELD = Q(reserved_at__isnull=False, cancelled_at__isnull=True)
IS_NAMED = Q(person__isnull=False) | ~Q(typed_name="")


def last_day_to_cancel(course):
    """Until when schools can cancel free after news of today. Holidays don't count, but it ends with the last
    session: a place that is in none could otherwise be cancelled after the course."""
    days = [school_day_for_all(timezone.localdate(), DAYS_TO_CANCEL, group=group) for group in course.groups]
    last = course.sessions.open().order_by("starts_at").last()
    return min(max(days), timezone.localdate(last.starts_at)) if last else max(days)


class PlaceQuerySet(ScopedQuerySet):
    def for_guard(self):
        """Only those of courses: people change their place at an event by their ticket."""
        places = super().for_guard().filter(course__event=None)
        return places.select_related("course__group", "session__host_school", "school", "person")

    def asked_for_themselves(self, user, schools):
        """The place that `user` takes, or that they asked for at one of `schools` and nobody is named for."""
        return self.filter(Q(person=user) | Q(asked_by=user, school__in=schools) & ~IS_NAMED).order_by("person", "pk")

    def for_listing(self):
        """By school."""
        return self.select_related("course__group", "session__host_school").by_school()

    def by_school(self):
        """With the school and the person, but neither the course nor the session."""
        return self.select_related("school", "person").order_by("school", "asked_at", "pk")

    def of_schools(self):
        """Without those of people who came to an event from elsewhere."""
        return self.filter(school__isnull=False)

    def of_school(self, school):
        return self.filter(school=school)

    def of_deserted_schools(self):
        """Those, also on the waiting list, of closed schools where nobody is left, unless their session has begun
        or their course is over."""
        # Ids first: with a subquery, PostgreSQL may read every place in the country.
        deserted = list(School.objects.deserted().values_list("pk", flat=True))
        places = self.not_cancelled().filter(school__in=deserted, course__cancelled_at=None)
        sessions = apps.get_model("training", "Session").objects.not_cancelled().filter(course=OuterRef("course"))
        places = places.filter(Exists(sessions.open()) | ~Exists(sessions))
        return places.exclude(session__starts_at__lte=timezone.now())

    def that_may_come_to(self, session):
        """Those in `session`, and those of its course that are in none or have missed theirs."""
        free = IS_HELD & (Q(session=None) | Q(attendance=Place.Attendance.ABSENT))
        return self.filter(Q(session=session) | free, course=session.course_id)

    def of_leavers(self):
        """Those on courses to come whose person has left the school, or will have by their session, unless that has
        begun. The people of a school that has closed or become an academy keep theirs: they have usually moved on
        together."""
        posts = Post.objects.still_there_on(OuterRef("day")).filter(user=OuterRef("person"), school=OuterRef("school"))
        day = Coalesce(TruncDate("session__starts_at", tzinfo=dates.LONDON), Value(timezone.localdate()))
        goes_on = School.objects.going_on().filter(pk=OuterRef("school"))
        named = self.held().filter(person__isnull=False, course__event=None, course__cancelled_at=None)
        now = timezone.now()
        ahead = named.filter(course__sessions__starts_at__gt=now).exclude(session__starts_at__lte=now)
        return ahead.alias(day=day).filter(~Exists(posts), Exists(goes_on)).distinct()

    def of_person(self, user):
        return self.filter(person=user)

    def during(self, session):
        """Places in any session whose first day is at the same time."""
        return self.filter(during__overlap=session.times[0])

    def of_person_during(self, user, session):
        """Those of `user` at the time of `session`. Without the cast, PostgreSQL reads the whole index of people and
        times."""
        return self.filter(person=Cast(user.pk, models.BigIntegerField())).during(session)

    def clashing_with(self, session, people):
        """Those that any of `people` have in sessions of other courses which overlap `session` on any day."""
        others = self.filter(person__in=people, session__starts_at__lt=session.ends_at).exclude(course=session.course)
        others = others.filter(session__ends_at__gt=session.starts_at).select_related("session", "person")
        return [place for place in others if place.session.overlaps(session)]

    def on_other_days(self, place):
        """Other schools' places in other sessions that haven't begun, for which `place` could be swapped."""
        if not place.session_id:
            return self.none()
        ahead = self.held().filter(session__starts_at__gt=timezone.now(), session__cancelled_at=None)
        others = ahead.exclude(session=place.session_id).exclude(school=place.school_id)
        return others.select_related("session").by_school()

    def not_cancelled(self):
        return self.filter(cancelled_at__isnull=True)

    def held(self):
        """Places that a school has."""
        return self.filter(IS_HELD)

    def waiting(self):
        """Places on the waiting list, in the order in which they move up."""
        return self.filter(reserved_at__isnull=True, cancelled_at__isnull=True).order_by("asked_at", "pk")

    def paid(self):
        """Places that schools pay for: those they have, and those they cancelled too late."""
        return self.filter(IS_HELD | Q(still_pays=True))

    def cancelled_late(self):
        """Those that their schools still pay for."""
        return self.filter(still_pays=True)

    def walked_in(self):
        """Those of people who came to an event without booking, by name."""
        return (
            self.filter(session__event__isnull=False)
            .exclude(typed_name="")
            .select_related("school")
            .order_by("typed_name", "pk")
        )

    def without_session(self):
        return self.filter(session__isnull=True)

    def most_of_a_school(self):
        """How many places the school with the most has or waits for."""
        numbers = self.not_cancelled().order_by().values("school").annotate(number=Count("pk"))
        return numbers.aggregate(most=Max("number"))["most"] or 0

    def number_of_people(self):
        """How many people have them. Those without an account can't be told apart, and count each time."""
        return self.aggregate(number=Count("person", distinct=True) + Count("pk", filter=Q(person=None)))["number"]

    def named(self):
        return self.filter(IS_NAMED)

    def unmarked(self):
        """Those of which it isn't recorded whether someone came."""
        return self.filter(attendance="")

    def attended(self):
        return self.filter(attendance=Place.Attendance.ATTENDED)

    def that_earned(self, qualification):
        """The place by which someone got `qualification`; None where a school entered it."""
        _, _, pk = qualification.source.partition("training.place:")
        return self.select_related("course__group").filter(pk=pk).first() if pk else None

    def to_come(self):
        """Places whose attendance isn't recorded, of courses that aren't cancelled; the next session first. Not those
        at past events, where nobody records an absence."""
        ahead = self.held().unmarked().filter(course__cancelled_at__isnull=True)
        ahead = ahead.filter(Q(course__event=None) | Q(session__ends_at__gt=timezone.now()))
        ahead = ahead.select_related("course", "session__host_school", "school").order_by("session__starts_at", "pk")
        of_session = [f"session__{name}" for name in ("starts_at", "ends_at", "days", "room", "join_link")]
        names = school_names("session__host_school", "school")
        return ahead.only("course__title", "course__confirmed_at", *of_session, *names)

    def keep_free_until(self, day):
        """Let these be cancelled free until `day` at least, whatever their course says. A school that cancelled late
        and was let off doesn't pay again because of these days."""
        self.exclude(also_free_until__gte=day).update(also_free_until=day, instead_of=None)

    def to_fill_in(self):
        """Places on courses without a person or a session: of confirmed courses until it is too late, and of others
        for as long as a school that waited may cancel free."""
        rows = self.held().filter(~IS_NAMED | Q(session=None), course__cancelled_at=None, course__event=None)
        confirmed = Q(course__confirmed_at__isnull=False)
        just_moved_up = Q(reserved_at__gt=F("asked_at")) & Q(also_free_until__gte=timezone.localdate())
        rows = rows.filter(confirmed | just_moved_up & ~IS_NAMED).exclude(session__starts_at__lte=timezone.now())
        begun = Q(course__sessions__starts_at__lte=timezone.now())
        return rows.exclude(begun & ~Q(course__sessions__starts_at__gt=timezone.now()))


class Place(models.Model):
    """A school's place. It waits, is held or was cancelled; its person and its session may come later. At an event it
    is a person's own, and those who come from elsewhere have neither a `school` nor an account.

    `during` repeats when the first day of its session is, so that the database keeps one person out of two sessions at
    once; later days are compared when someone is named. A trigger
    fills it in, and keeps within the numbers of the course, the session and the school.
    """

    class Attendance(models.TextChoices):
        ATTENDED = "attended", "Attended"
        ABSENT = "absent", "Didn’t attend"

    SCOPE = Scope(person="person_id", school="school_id")
    MAY_SEE = Permission.PLACE_RESERVE

    course = models.ForeignKey("training.Course", on_delete=models.PROTECT, related_name="places")
    session = models.ForeignKey(
        "training.Session", on_delete=models.PROTECT, null=True, blank=True, related_name="places"
    )
    school = models.ForeignKey(
        "clusters.School", on_delete=models.PROTECT, null=True, blank=True, related_name="places"
    )
    asked_at = models.DateTimeField(default=timezone.now, editable=False)
    asked_by = models.ForeignKey(
        settings.AUTH_USER_MODEL, on_delete=models.PROTECT, null=True, blank=True, related_name="places_asked_for"
    )
    reserved_at = models.DateTimeField(null=True, blank=True, editable=False)
    cancelled_at = models.DateTimeField(null=True, blank=True, editable=False)
    still_pays = models.BooleanField(
        default=False, editable=False, help_text="Cancelled too late, and no other school has taken a place since"
    )
    also_free_until = models.DateField(
        null=True, blank=True, editable=False, help_text="It can be cancelled free until then, whatever its course says"
    )
    instead_of = models.ForeignKey(
        "self",
        on_delete=models.SET_NULL,
        null=True,
        blank=True,
        editable=False,
        db_index=False,
        related_name="+",
        help_text="The place that was cancelled too late, and is no longer paid for because of this one",
    )
    person = models.ForeignKey(
        settings.AUTH_USER_MODEL,
        on_delete=models.PROTECT,
        null=True,
        blank=True,
        related_name="training_places",
        verbose_name="someone with a post at the school",
    )
    typed_name = models.CharField(
        "someone else’s name", max_length=120, blank=True, help_text="For someone who isn’t in the list"
    )
    job = models.CharField("their job", max_length=80, blank=True, help_text="For example, caretaker")
    attendance = models.CharField(max_length=10, choices=Attendance, blank=True)
    marked_at = models.DateTimeField(null=True, blank=True, editable=False)
    marked_by = models.ForeignKey(
        settings.AUTH_USER_MODEL, on_delete=models.PROTECT, null=True, blank=True, editable=False, related_name="+"
    )
    result = models.PositiveSmallIntegerField(null=True, blank=True, editable=False, help_text="Per cent")
    during = DateTimeRangeField(null=True, editable=False)
    version = models.PositiveIntegerField(default=1, editable=False)

    objects = PlaceQuerySet.as_manager()

    class Meta:
        constraints = [
            models.CheckConstraint(
                condition=Q(session__isnull=True) & ~IS_NAMED | IS_HELD,
                name="place_is_filled_while_held",
                violation_error_message="Only a place that the school has can be filled in.",
            ),
            models.CheckConstraint(
                condition=Q(person__isnull=True) | Q(typed_name=""),
                name="place_for_one_person",
                violation_error_message="Choose someone from the list or enter a name, not both.",
            ),
            models.CheckConstraint(
                condition=Q(attendance="", marked_at__isnull=True)
                | Q(attendance__in=["attended", "absent"], marked_at__isnull=False, session__isnull=False),
                name="place_marked_in_a_session",
                violation_error_message="Attendance can only be recorded for a place in a session.",
            ),
            models.CheckConstraint(
                condition=Q(result__isnull=True) | Q(result__lte=100),
                name="place_result_in_per_cent",
                violation_error_message="A result is from 0 to 100 per cent.",
            ),
            models.CheckConstraint(
                condition=Q(still_pays=False) | Q(cancelled_at__isnull=False), name="place_still_paid_once_cancelled"
            ),
            models.UniqueConstraint(
                fields=["course", "person"],
                condition=Q(person__isnull=False),
                name="place_once_on_a_course",
                violation_error_code="person",
                violation_error_message="This person already has a place on the course. Choose someone else.",
            ),
            ExclusionConstraint(
                name="place_in_one_session_at_a_time",
                expressions=[("person", RangeOperators.EQUAL), ("during", RangeOperators.OVERLAPS)],
                condition=Q(person__isnull=False),
                violation_error_message=(
                    "This person is in another session at that time. Choose someone else or another session."
                ),
            ),
        ]
        indexes = [
            models.Index(fields=["course", "school"], name="place_of_course"),
            models.Index(fields=["school"], name="place_of_school"),
            # Without it, deleting one place reads all the others.
            models.Index(fields=["instead_of"], condition=Q(instead_of__isnull=False), name="place_instead_of"),
        ]

    def __str__(self):
        return f"Place of {self.school or 'a guest'} on {self.course}"

    def get_absolute_url(self):
        return self.course.get_absolute_url()

    @property
    def guest_email(self):
        """The address of someone at an event whose place has no `person`; empty once it is deleted."""
        return self.ticket.address if hasattr(self, "ticket") else ""

    @property
    def is_held(self):
        return self.reserved_at is not None and self.cancelled_at is None

    @property
    def is_waiting(self):
        return self.reserved_at is None and self.cancelled_at is None

    @property
    def is_named(self):
        return bool(self.person_id or self.typed_name)

    @property
    def why_closed(self):
        """Why it can no longer be filled in or cancelled; empty while it can."""
        if self.cancelled_at:
            return f"This place was cancelled on {dates.day(self.cancelled_at)}."
        if self.session and self.session.has_begun:
            return f"The session on {dates.moment(self.session.starts_at)} has begun, so the place stays as it is."
        return self.course.why_closed

    @property
    def has_passed(self):
        """Whether whoever took it gets the qualification: they attended, and reached the pass mark if there is one."""
        mark = self.course.pass_mark
        has_mark = mark is None or (self.result is not None and self.result >= mark)
        return self.attendance == self.Attendance.ATTENDED and has_mark

    def is_of(self, user):
        """Whether `user` takes it, also where only their name was typed."""
        return self.person == user or (bool(self.typed_name) and comparable(self.typed_name) == comparable(str(user)))

    @property
    def has_moved_up(self):
        """Whether it came from the waiting list."""
        return self.reserved_at is not None and self.reserved_at > self.asked_at

    @property
    def free_until(self):
        """The last day on which it can be cancelled free."""
        return max(self.course.free_until, self.also_free_until or self.course.free_until)

    @property
    def is_free_to_cancel(self):
        return self.is_waiting or timezone.localdate() <= self.free_until

    @property
    def can_be_turned_down(self):
        """Whether it has just taken the place of one that was cancelled too late, and is still free to cancel."""
        return bool(self.instead_of_id) and self.course.free_until < timezone.localdate() <= self.free_until

    @property
    def name_alone(self):
        return str(self.person or self.typed_name)

    @property
    def who(self):
        """ "Ann Lee", or "Caretaker, site staff"; empty while nobody is named."""
        return str(self.person) if self.person else ", ".join(filter(None, [self.typed_name, self.job]))
