"""Staff whom one school employs and others share for a term or a year: when they come and where, which schools agreed
to it, and when they're away."""

from datetime import timedelta
from decimal import Decimal

from django.conf import settings
from django.contrib.postgres.constraints import ExclusionConstraint
from django.contrib.postgres.fields import DateTimeRangeField
from django.db import models
from django.db.models import Exists, F, Func, OuterRef, Prefetch, Q
from django.db.models.functions import Least, Lower
from django.urls import reverse
from django.utils import timezone

from clusters.models import School
from clusters.periods import EQUAL, OVERLAPS, PERIOD, Dated, DatedQuerySet, starts_before_it_ends
from clusters.permissions.scope import Scope, ScopedQuerySet
from clusters.permissions.table import Permission
from common import dates
from resources.cover.models import Weekday, Work
from resources.prices import Priced

PERSON = settings.AUTH_USER_MODEL
DAY, WEEK = timedelta(days=1), timedelta(weeks=1)
TIME_TO_CORRECT = WEEK
"""How long after a month both schools can still say that someone wasn't there, before it's charged."""
TWICE = "This person is already shared on some of these days. Add the times there, or choose other days."
BUSY = "This person is somewhere else at that time. Choose another time."


class SharedPersonQuerySet(DatedQuerySet, ScopedQuerySet):
    def for_guard(self):
        """With the whole timetable."""
        schools = Prefetch("schools", SharingSchool.objects.for_listing())
        return self.select_related("group", "employer", "person", "shared_by").prefetch_related(schools)

    def locked(self, shared):
        """`shared` as it is now, locked until the transaction ends."""
        self.select_for_update(no_key=True).get(pk=shared.pk)
        return self.for_guard().get(pk=shared.pk)

    def of_group(self, group):
        """Those who are or will be shared in `group`, by what they do."""
        return self.not_ended().filter(group=group).select_related("employer").order_by("job_title", "pk")

    def ended_in(self, group):
        """Those who were shared in `group` until a day in the last year, the latest first."""
        today = timezone.localdate()
        rows = self.filter(group=group, ends_on__range=(today - 53 * WEEK, today))
        return rows.select_related("employer").order_by("-ends_on", "pk")

    def of_person(self, user):
        return self.filter(person=user)

    def coming_to(self, school):
        """Those who work in the building of `school`, or for it while another school employs them."""
        sharing = SharingSchool.objects.filter(school=school).exclude(shared__employer=school).values("shared")
        there = WeeklyTime.objects.filter(place=school).values("shared")
        return self.any_of(Q(pk__in=sharing), Q(pk__in=there)).not_ended()

    def employed_by(self, school):
        return self.filter(employer=school)

    def of_closed_schools(self):
        """Those that would go on after today though their employer is gone."""
        gone = School.objects.already_gone().filter(pk=OuterRef("employer"))
        return self.filter(Exists(gone), ends_on__gt=timezone.localdate() + DAY)

    def to_charge(self):
        """Those with a month that can no longer be corrected and that isn't charged yet."""
        until = (timezone.localdate() - TIME_TO_CORRECT).replace(day=1)
        return self.filter(rate_pence__isnull=False, charged_until__lt=Least(until, F("ends_on")))


class SharedPerson(Dated, Priced):
    """Someone whom `employer` shares with schools of a group. The price is by the hour, or nothing; it stays as it is
    once a school has agreed to it."""

    SCOPE = Scope(person="person_id", lender="employer_id", shared_by=("schools",))
    MAY_SEE = Permission.STAFF_VIEW

    group = models.ForeignKey("clusters.Group", on_delete=models.PROTECT, related_name="shared_staff")
    employer = models.ForeignKey(
        School, on_delete=models.PROTECT, related_name="shared_staff", verbose_name="school that employs them"
    )
    person = models.ForeignKey(PERSON, on_delete=models.PROTECT, null=True, blank=True, related_name="shared_as")
    person_name = models.CharField("name of someone without an account", max_length=120, blank=True)
    job_title = models.CharField(
        "what they do", max_length=100, help_text="For example, Speech therapist. Leave out the name"
    )
    work = models.CharField("kind of work", max_length=10, choices=Work)
    starts_on = models.DateField("first day")
    ends_on = models.DateField("day after the last")
    covered_by = models.CharField(
        "who covers when they’re away",
        max_length=200,
        blank=True,
        help_text="Leave this empty if schools ask for cover themselves",
    )
    shared_by = models.ForeignKey(PERSON, on_delete=models.PROTECT, related_name="+")
    shared_at = models.DateTimeField(default=timezone.now, editable=False)
    charged_until = models.DateField(editable=False, help_text="The first day that is on no recharge yet")

    objects = SharedPersonQuerySet.as_manager()

    class Meta:
        verbose_name = "shared member of staff"
        verbose_name_plural = "shared staff"
        constraints = [
            *Priced.Meta.constraints,
            starts_before_it_ends("shared_person_stays_a_day"),
            models.CheckConstraint(
                condition=Q(rate_unit__in=["", "hour"]),
                name="shared_person_paid_by_the_hour",
                violation_error_message="Shared staff are paid by the hour.",
            ),
            models.CheckConstraint(
                condition=Q(work__in=["caretaker", "teacher", "assistant", "specialist", "other"]),
                name="shared_person_work_is_known",
            ),
            models.CheckConstraint(
                condition=Q(person__isnull=False, person_name="") | Q(person__isnull=True) & ~Q(person_name=""),
                name="shared_person_is_one_person",
                violation_error_message="Choose the person, or enter the name.",
            ),
            ExclusionConstraint(
                name="shared_person_in_one_timetable",
                expressions=[("person", EQUAL), (PERIOD, OVERLAPS)],
                condition=Q(person__isnull=False),
                violation_error_message=TWICE,
            ),
            ExclusionConstraint(
                name="shared_name_in_one_timetable",
                expressions=[("employer", EQUAL), (Lower("person_name"), EQUAL), (PERIOD, OVERLAPS)],
                condition=Q(person__isnull=True),
                violation_error_message=TWICE,
            ),
        ]

    def __str__(self):
        return f"{self.name}, {self.job_title}"

    def get_absolute_url(self):
        return reverse("resources:shared_person", args=[self.pk])

    def has_agreed_price(self):
        """Whether a school other than the employer has agreed to the price."""
        return any(each.agreed_at and not each.is_employer for each in self.schools.all())

    @property
    def name(self):
        """Needs the person."""
        return str(self.person) if self.person else self.person_name

    @property
    def times(self):
        """{weekly time: the SharingSchools that get it}, in the order of a week. Needs the schools."""
        found = {}
        for sharing in self.schools.all():
            for time in sharing.times.all():
                time.shared = self  # saves a query
                found.setdefault(time, []).append(sharing)
        return dict(sorted(found.items(), key=lambda item: (item[0].weekday, item[0].starts, item[0].starts_on)))


class HoursOfADay(Func):
    """The range from one time of day to another. PostgreSQL has only ranges of moments, so they are put on any one
    day."""

    template = "tsrange(date '2000-01-01' + %(expressions)s)"
    arg_joiner = ", date '2000-01-01' + "
    output_field = DateTimeRangeField()


class WeeklyTime(Dated, models.Model):
    """When a shared person is at one place, from the day `starts_on` on. It never changes: another time is another row,
    to which its schools agree anew."""

    SCOPE = Scope(lender="shared__employer_id")
    MAY_SEE = Permission.STAFF_RUN

    class Weeks(models.TextChoices):
        """Counted from the week in which the person is first shared."""

        EVERY = "every", "Every week"
        FIRST = "first", "Every other week, from the first"
        SECOND = "second", "Every other week, from the second"

    shared = models.ForeignKey(SharedPerson, on_delete=models.CASCADE, related_name="+")
    weekday = models.PositiveSmallIntegerField("day", choices=Weekday)
    starts = models.TimeField("from")
    ends = models.TimeField("until")
    weeks = models.CharField("which weeks", max_length=6, choices=Weeks, default=Weeks.EVERY)
    place = models.ForeignKey(School, on_delete=models.PROTECT, related_name="+", verbose_name="where")
    starts_on = models.DateField("first day")
    ends_on = models.DateField("day after the last")

    objects = ScopedQuerySet.as_manager()

    class Meta:
        verbose_name = "time in a timetable"
        constraints = [
            starts_before_it_ends("weekly_time_lasts_a_day"),
            models.CheckConstraint(condition=Q(weekday__lte=4), name="weekly_time_on_a_weekday"),
            models.CheckConstraint(
                condition=Q(ends__gt=F("starts")),
                name="weekly_time_ends_after_it_starts",
                violation_error_code="ends",
                violation_error_message="The end must be after the start",
            ),
            models.CheckConstraint(condition=Q(weeks__in=["every", "first", "second"]), name="weekly_time_weeks_known"),
            *(
                ExclusionConstraint(
                    name=f"weekly_time_free_{weeks}_weeks",
                    expressions=[
                        ("shared", EQUAL),
                        ("weekday", EQUAL),
                        (HoursOfADay("starts", "ends"), OVERLAPS),
                        (PERIOD, OVERLAPS),
                    ],
                    condition=~Q(weeks=other),
                    violation_error_message=BUSY,
                )
                for weeks, other in (("first", "second"), ("second", "first"))
            ),
        ]

    def __str__(self):
        """ "Mondays, 9am to midday"."""
        return f"{self.get_weekday_display()}s, {self.hours_of_day}" + (
            "" if self.weeks == self.Weeks.EVERY else ", every other week"
        )

    @property
    def first_day(self):
        """The first day on which it falls, if any. Needs `shared`."""
        fortnight = (self.starts_on + number * DAY for number in range(14))
        return next((day for day in fortnight if self.is_on(day, since=self.shared.starts_on)), None)

    @property
    def from_when(self):
        """ "from 21 January 2027" if it's every other week or begins later than the rest. Needs `shared`."""
        begins_later = self.is_to_come and self.starts_on != self.shared.starts_on
        needs_saying = begins_later or self.weeks != self.Weeks.EVERY
        return f"from {dates.short_day(self.first_day)}" if needs_saying and self.first_day else ""

    @property
    def when(self):
        """ "Mondays, 9am to midday, every other week from 11 January 2027". Needs `shared`."""
        return f"{self} {self.from_when}".strip()

    @property
    def hours_of_day(self):
        return f"{dates.clock(self.starts)} to {dates.clock(self.ends)}"

    @property
    def hours(self):
        """How many hours it lasts."""
        minutes = (self.ends.hour - self.starts.hour) * 60 + self.ends.minute - self.starts.minute
        return Decimal(minutes) / 60

    def is_on(self, day, *, since):
        """Whether it falls on `day`, if the person is shared `since` a day."""
        weeks = (day - day.weekday() * DAY - (since - since.weekday() * DAY)) // WEEK
        off = (self.Weeks.SECOND, self.Weeks.FIRST)[weeks % 2]
        return day.weekday() == self.weekday and self.starts_on <= day < self.ends_on and self.weeks != off


class SharingSchoolQuerySet(ScopedQuerySet):
    def for_guard(self):
        shared = Prefetch("shared", SharedPerson.objects.for_guard())
        return super().for_guard().select_related("school").prefetch_related(shared, "times")

    def for_listing(self):
        """By name, with their times."""
        times = Prefetch("times", WeeklyTime.objects.select_related("place").order_by("weekday", "starts", "starts_on"))
        return self.select_related("school", "agreed_by").prefetch_related(times).order_by("school__name", "pk")

    def agreed(self):
        return self.filter(agreed_at__isnull=False)

    def to_answer(self, schools):
        """Questions that wait for one of `schools`, the first to begin first."""
        asked = self.filter(school__in=schools, asked_at__isnull=False, agreed_at=None, declined_at=None)
        today = timezone.localdate()
        to_come = WeeklyTime.objects.filter(schools=OuterRef("pk"), ends_on__gt=today)
        return asked.filter(Exists(to_come), shared__ends_on__gt=today).order_by("shared__starts_on", "pk")

    def of_closed_schools(self):
        """Agreed ones that would go on though their school, which isn't the employer, is gone."""
        gone = School.objects.already_gone().filter(pk=OuterRef("school")).exclude(pk=OuterRef("shared__employer"))
        agreed = self.filter(Exists(gone), agreed_at__isnull=False, shared__ends_on__gt=timezone.localdate())
        return agreed.filter(Q(ends_on=None) | Q(ends_on__gt=F("school__closes_on") + DAY))


class SharingSchool(models.Model):
    """A school that gets some times of a shared person, and pays for them once it has agreed. If more times are added
    later, it is asked in another row."""

    SCOPE = Scope(school="school_id")
    MAY_SEE = Permission.STAFF_VIEW

    shared = models.ForeignKey(SharedPerson, on_delete=models.CASCADE, related_name="schools")
    school = models.ForeignKey(School, on_delete=models.PROTECT, related_name="+")
    times = models.ManyToManyField(WeeklyTime, related_name="schools")
    asked_at = models.DateTimeField(null=True, editable=False)
    asked_by = models.ForeignKey(PERSON, on_delete=models.PROTECT, null=True, editable=False, related_name="+")
    agreed_at = models.DateTimeField(null=True, editable=False)
    agreed_by = models.ForeignKey(PERSON, on_delete=models.PROTECT, null=True, editable=False, related_name="+")
    declined_at = models.DateTimeField(null=True, editable=False)
    ends_on = models.DateField("first day without it", null=True, editable=False)

    objects = SharingSchoolQuerySet.as_manager()

    class Meta:
        verbose_name = "school that shares someone"
        constraints = [
            models.UniqueConstraint(
                fields=["shared", "school"], condition=Q(agreed_at=None), name="sharing_school_asked_once_at_a_time"
            ),
            models.CheckConstraint(
                condition=Q(agreed_at__isnull=True, agreed_by__isnull=True, ends_on__isnull=True)
                | Q(agreed_at__isnull=False, agreed_by__isnull=False, declined_at__isnull=True),
                name="sharing_school_agreed_by_somebody",
            ),
        ]
        indexes = [
            models.Index(
                fields=["school"],
                name="sharing_school_to_answer",
                condition=Q(asked_at__isnull=False, agreed_at=None, declined_at=None),
            )
        ]

    def __str__(self):
        return str(self.school)

    def get_absolute_url(self):
        return self.shared.get_absolute_url()

    @property
    def is_employer(self):
        """Whether it's the school's own pupils or site: nobody recharges itself. Needs the shared person."""
        return self.school_id == self.shared.employer_id

    @property
    def waits(self):
        """Whether the school has yet to answer."""
        return bool(self.asked_at) and not (self.agreed_at or self.declined_at)

    @property
    def last_day(self):
        return self.ends_on and self.ends_on - DAY

    @property
    def status(self):
        """(words, kind), as the tag `state` takes them."""
        if self.ends_on:
            return f"Until {dates.short_day(min(self.last_day, self.shared.last_day))}", "away"
        if self.agreed_at:
            return "Agreed", "yes"
        if self.declined_at:
            return "Declined", "away"
        return ("Not answered yet", "wait") if self.asked_at else ("Not asked yet", "none")

    def counts_on(self, day):
        """Whether the school has agreed by `day` and hasn't left."""
        has_agreed = self.agreed_at and dates.in_london(self.agreed_at).date() <= day
        return bool(has_agreed) and not self.has_left_by(day)

    def has_left_by(self, day):
        return self.ends_on is not None and self.ends_on <= day


class Absence(Dated, models.Model):
    """Days on which a shared person doesn't come: to any school, if the employer says so, or else to the `school` that
    says it."""

    SCOPE = Scope(school="school_id", lender="shared__employer_id")
    MAY_SEE = Permission.STAFF_VIEW

    shared = models.ForeignKey(SharedPerson, on_delete=models.CASCADE, related_name="absences")
    school = models.ForeignKey(School, on_delete=models.PROTECT, related_name="+")
    starts_on = models.DateField("first day")
    ends_on = models.DateField("day after the last")
    covered_by = models.CharField("who covers", max_length=200, blank=True)
    said_by = models.ForeignKey(PERSON, on_delete=models.PROTECT, related_name="+")
    said_at = models.DateTimeField(default=timezone.now, editable=False)

    objects = ScopedQuerySet.as_manager()

    class Meta:
        ordering = ["starts_on", "pk"]
        constraints = [starts_before_it_ends("absence_lasts_a_day")]

    def __str__(self):
        return f"away {dates.near_days(self.starts_on, self.last_day)}"

    def get_absolute_url(self):
        return self.shared.get_absolute_url()

    def is_on(self, day):
        return self.starts_on <= day < self.ends_on
