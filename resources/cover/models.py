"""A school asks the others of a group for someone to cover; the first that accepts sends a person."""

from collections import Counter
from datetime import timedelta
from decimal import Decimal

from django.conf import settings
from django.contrib.postgres.constraints import ExclusionConstraint
from django.contrib.postgres.fields import RangeBoundary, RangeOperators
from django.core.validators import StepValueValidator
from django.db import models
from django.db.models import Exists, F, OuterRef, Q, Sum
from django.db.models.functions import Lower, Now, TruncDate
from django.urls import reverse
from django.utils import timezone

from clusters.models import Membership, Post, Qualification, School
from clusters.permissions.scope import Scope
from clusters.permissions.table import Permission
from common import dates
from resources.bookings.models import MomentRange, same
from resources.prices import Unit
from resources.uses.models import Used, UsedQuerySet

PERSON = settings.AUTH_USER_MODEL
BUSY = "This person is covering at another school at that time. Choose someone else."
PERIOD = (MomentRange("starts_at", "ends_at", RangeBoundary()), RangeOperators.OVERLAPS)
DAYS = {
    "first_day": TruncDate("starts_at", tzinfo=dates.LONDON),
    "last_day": TruncDate("ends_at", tzinfo=dates.LONDON),
}
QUARTER = Decimal("0.25")
AN_HOUR = timedelta(hours=1)


class Work(models.TextChoices):
    """What kind of work is covered."""

    CARETAKER = "caretaker", "Caretaker or other site staff"
    TEACHER = "teacher", "Teacher"
    ASSISTANT = "assistant", "Teaching assistant"
    SPECIALIST = "specialist", "Specialist in SEND or EAL"
    OTHER = "other", "Other work"


class Weekday(models.IntegerChoices):
    """As Python numbers the days of a week."""

    MONDAY = 0, "Monday"
    TUESDAY = 1, "Tuesday"
    WEDNESDAY = 2, "Wednesday"
    THURSDAY = 3, "Thursday"
    FRIDAY = 4, "Friday"


def certified(title, first, last):
    """The qualifications called `title` that are in force from the day `first` to the day `last`."""
    named = Qualification.objects.filter(title__iexact=title, awarded_on__lte=first)
    return named.filter(Q(renew_by__isnull=True) | Q(renew_by__gt=last))


class CoverRequestQuerySet(UsedQuerySet):
    def for_guard(self):
        return super().for_guard().select_related("group", "school", "lender", "asked_by", "person")

    def for_charging(self):
        """Locked until the transaction ends, in one order."""
        joined = ("group", "school", "lender", "stated_by", "stated_for", "agreed_by")
        return self.select_related(*joined).select_for_update(no_key=True, of=["self"]).order_by("pk")

    def for_listing(self):
        return self.select_related("school", "lender")

    def locked(self, cover):
        """`cover` as it is now, locked until the transaction ends. It's read after it's locked: a query that waits for
        a row finds the joined ones as they were before."""
        self.select_for_update(no_key=True).get(pk=cover.pk)
        return self.for_guard().get(pk=cover.pk)

    def of_group(self, group):
        return self.filter(group=group)

    def not_cancelled(self):
        return self.filter(cancelled_at__isnull=True)

    def upcoming(self):
        """Those that aren't over, the first needed first."""
        return self.not_cancelled().filter(ends_at__gt=timezone.now()).order_by("starts_at", "pk")

    def open(self):
        """Those that a school may still accept, the first needed first."""
        return self.upcoming().filter(lender__isnull=True).exclude(school__status=School.Status.CLOSED)

    def promised(self):
        """Those that a school has accepted, and that are neither over nor said to be."""
        return self.upcoming().filter(lender__isnull=False, stated_for=None)

    def lent_by_closed_schools(self):
        """Those that haven't begun, and to which a school that is gone was to send someone."""
        gone = School.objects.already_gone().filter(pk=OuterRef("lender"))
        return self.still_needed().filter(Exists(gone))

    def whose_lender_closes(self):
        """Those that go on after the confirmed last day of the school that sends someone. Without those of which
        the schools hear anyway, because they are withdrawn or the person leaves."""
        closing = School.objects.gone().filter(pk=OuterRef("lender"), closes_on__lt=OuterRef("last_day"))
        rows = self.promised().exclude(school__status=School.Status.CLOSED).alias(**DAYS).filter(Exists(closing))
        return rows.exclude(pk__in=self.lent_by_closed_schools()).exclude(pk__in=self.whose_person_leaves())

    def whose_school_closes(self):
        """Those that are promised for after the confirmed last day of the school that asked."""
        closing = School.objects.gone().filter(pk=OuterRef("school"), closes_on__lt=OuterRef("last_day"))
        return self.promised().alias(**DAYS).filter(Exists(closing))

    def whose_person_leaves(self):
        """Those whose person will have left the school that sends them before they are over."""
        there = Post.objects.of_staff().on(OuterRef("last_day"))
        there = there.filter(user=OuterRef("person"), school=OuterRef("lender"))
        promised = self.promised().exclude(school__status=School.Status.CLOSED)
        return promised.alias(**DAYS).filter(~Exists(there), person__isnull=False)

    def whose_person_is_unqualified(self):
        """Those that aren't over, and whose person is no longer recorded as holding the qualification asked for."""
        held = certified(OuterRef("qualification"), OuterRef("first_day"), OuterRef("last_day"))
        by_name = held.filter(user=None, school=OuterRef("lender"), name__iexact=OuterRef("person_name"))
        promised = self.promised().exclude(qualification="")
        return promised.alias(**DAYS).filter(~Exists(held.filter(user=OuterRef("person"))), ~Exists(by_name))

    def still_needed(self):
        """Those that haven't begun, and about which the group could be asked if nobody came."""
        needed = self.not_cancelled().filter(group__closed_at=None).exclude(school__status=School.Status.CLOSED)
        return needed.filter(starts_at__gt=timezone.now())

    def to_widen(self):
        """Those that nobody accepted within an hour, and for which only the nearest schools have been asked."""
        return self.open().filter(widened_at=None, group__closed_at=None, asked_at__lt=timezone.now() - AN_HOUR)

    def past(self):
        """Those that are over or were cancelled, the latest first."""
        return self.filter(Q(ends_at__lte=timezone.now()) | Q(cancelled_at__isnull=False)).order_by("-starts_at", "-pk")

    def took_place(self):
        """Those to which a school sent someone and that are over, or are said to be; the earliest first."""
        is_over = Q(ends_at__lte=timezone.now()) | Q(stated_for__isnull=False)
        over = self.not_cancelled().filter(is_over, lender__isnull=False)
        return over.order_by("starts_at", "pk")

    def of_others(self, schools, *, groups):
        """Open requests in `groups` that ask one of `schools`: it's in the group, no partner, and not who asks."""
        asked = Membership.objects.current().of_schools().filter(group=OuterRef("group"), school__in=schools)
        return self.open().filter(Exists(asked.exclude(school=OuterRef("school"))), group__in=groups)

    def coverable_by(self, schools, *, groups):
        """Those that ask for no qualification, or for one that staff of `schools` hold."""
        staff = Post.objects.of_staff().filter(school__in=schools).exclude(school=OuterRef(OuterRef("school")))
        at_first, at_last = (staff.on(OuterRef(OuterRef(day))).values("user") for day in ("first_day", "last_day"))
        held = certified(OuterRef("qualification"), OuterRef("first_day"), OuterRef("last_day"))
        is_held = Exists(held.filter(user__in=at_first).filter(user__in=at_last)) | Exists(
            held.filter(user=None, school__in=schools).exclude(school=OuterRef("school"))
        )
        return self.of_others(schools, groups=groups).alias(**DAYS).filter(Q(qualification="") | is_held)

    def hours(self):
        """({school's id: hours given}, {school's id: hours received}) that were agreed."""
        agreed, given, received = self.filter(agreed_at__isnull=False).order_by(), Counter(), Counter()
        for lender, school, hours in agreed.values_list("lender", "school").annotate(Sum("used_quantity")):
            given[lender] += hours
            received[school] += hours
        return given, received


class CoverRequest(Used):
    """A school needs someone for a time. The price is by the hour, or nothing."""

    FACTS = ["work", "school", "when", "location", "qualification", "note", "payment", "worked"]

    SCOPE = Scope(
        person="person_id",
        group="group_id",
        school="school_id",
        lender="lender_id",
        authority="group__authority_id",
    )
    MAY_SEE = Permission.COVER_VIEW

    group = models.ForeignKey("clusters.Group", on_delete=models.PROTECT, related_name="cover_requests")
    school = models.ForeignKey(School, on_delete=models.PROTECT, related_name="cover_requests")
    work = models.CharField("kind of work", max_length=10, choices=Work)
    qualification = models.CharField("qualification needed", max_length=150, blank=True)
    starts_at = models.DateTimeField()
    ends_at = models.DateTimeField()
    was_to_end_at = models.DateTimeField(null=True, blank=True, editable=False, help_text="If it has ended early")
    location = models.CharField("where to report", max_length=200, help_text="For example, Main entrance, School Lane")
    note = models.TextField(
        "anything they should know",
        max_length=1000,
        blank=True,
        help_text="For example, which year group it is. Don’t name pupils",
    )
    asked_by = models.ForeignKey(PERSON, on_delete=models.PROTECT, related_name="cover_asked_for")
    asked_at = models.DateTimeField(default=timezone.now, editable=False)
    widened_at = models.DateTimeField(
        null=True,
        default=None,
        db_default=Now(),
        editable=False,
        help_text="When all schools were asked, after the nearest. Earlier requests went to all at once",
    )
    lender = models.ForeignKey(School, on_delete=models.PROTECT, null=True, blank=True, related_name="cover_given")
    person = models.ForeignKey(PERSON, on_delete=models.PROTECT, null=True, blank=True, related_name="cover_given")
    person_name = models.CharField("name of someone without an account", max_length=120, blank=True)
    accepted_by = models.ForeignKey(
        PERSON, on_delete=models.PROTECT, null=True, blank=True, related_name="cover_accepted"
    )
    accepted_at = models.DateTimeField(null=True, blank=True, editable=False)
    used_quantity = models.DecimalField(
        "hours worked",
        max_digits=7,
        decimal_places=2,
        null=True,
        blank=True,
        validators=[StepValueValidator(QUARTER, "Enter the hours in quarters, such as 3.25")],
    )
    cancelled_by = models.ForeignKey(
        PERSON, on_delete=models.PROTECT, null=True, blank=True, related_name="cover_cancelled"
    )
    cancelled_at = models.DateTimeField(null=True, blank=True, editable=False)
    reason = models.CharField("why it was cancelled", max_length=300, blank=True)

    objects = CoverRequestQuerySet.as_manager()

    class Meta:
        constraints = [
            *Used.Meta.constraints,
            models.CheckConstraint(
                condition=Q(rate_unit__in=["", "hour"]),
                name="cover_is_paid_by_the_hour",
                violation_error_message="Cover is paid by the hour.",
            ),
            models.CheckConstraint(
                condition=Q(ends_at__gt=F("starts_at")),
                name="cover_ends_after_it_starts",
                violation_error_message="The cover must end after it starts.",
            ),
            models.CheckConstraint(
                condition=Q(work__in=["caretaker", "teacher", "assistant", "specialist", "other"]),
                name="cover_work_is_known",
            ),
            models.CheckConstraint(
                condition=Q(
                    lender__isnull=True,
                    person__isnull=True,
                    person_name="",
                    accepted_by__isnull=True,
                    accepted_at__isnull=True,
                )
                | Q(lender__isnull=False, accepted_by__isnull=False, accepted_at__isnull=False)
                & (Q(person__isnull=False, person_name="") | Q(person__isnull=True) & ~Q(person_name="")),
                name="cover_accepted_with_one_person",
                violation_error_message="Say who will come.",
            ),
            models.CheckConstraint(
                condition=Q(lender__isnull=True) | ~Q(lender=F("school")),
                name="cover_from_another_school",
                violation_error_message="A school cannot accept its own request. Choose another school.",
            ),
            models.CheckConstraint(
                condition=Q(cancelled_at__isnull=True, cancelled_by__isnull=True, reason="")
                | Q(cancelled_at__isnull=False, cancelled_by__isnull=False) & ~Q(reason=""),
                name="cover_says_why_cancelled",
                violation_error_message="Enter the reason.",
            ),
            models.CheckConstraint(
                condition=Q(used_quantity__isnull=True) | Q(lender__isnull=False, cancelled_at__isnull=True),
                name="cover_used_once_accepted",
                violation_error_message="Only the hours of cover that a school gave can be confirmed.",
            ),
            ExclusionConstraint(
                name="cover_one_person_at_one_place",
                expressions=[same("person"), PERIOD],
                condition=Q(cancelled_at__isnull=True, person__isnull=False),
                violation_error_message=BUSY,
            ),
            ExclusionConstraint(
                name="cover_one_name_at_one_place",
                expressions=[same("lender"), (Lower("person_name"), RangeOperators.EQUAL), PERIOD],
                condition=Q(cancelled_at__isnull=True, lender__isnull=False, person__isnull=True),
                violation_error_message=BUSY,
            ),
        ]
        indexes = [*Used.Meta.indexes, models.Index(fields=["group", "starts_at"], name="cover_of_group")]

    def __str__(self):
        return f"{self.get_work_display()}, {self.when}"

    def get_absolute_url(self):
        return reverse("resources:cover_request", args=[self.pk])

    @property
    def when(self):
        return dates.span(self.starts_at, self.ends_at)

    @property
    def payment(self):
        """ "£15.00 an hour: about £52.50", or "None"."""
        return "None" if self.is_free else self.estimate(self.planned_quantity)

    @property
    def worked(self):
        """ "3.5 hours", with who says so while the other school hasn't confirmed it."""
        return self.used

    @property
    def charged_as(self):
        """ "Cover: Teacher, Thursday 14 January 2027, 9am to 3pm: 6 hours", as the recharge says it."""
        return f"Cover: {self}: {self.used}"

    @property
    def who(self):
        """The name of the person who comes; empty until a school has accepted. Needs the person."""
        return str(self.person) if self.person else self.person_name

    @property
    def first_day(self):
        return dates.in_london(self.starts_at).date()

    @property
    def last_day(self):
        return dates.in_london(self.ends_at).date()

    @property
    def planned_quantity(self):
        """How many hours it lasts, to the next quarter; None over several days, of which nobody works the nights."""
        if self.first_day != self.last_day:
            return None
        return -(-(self.ends_at - self.starts_at) // timedelta(minutes=15)) * QUARTER

    def lacks_qualification(self):
        """Whether whoever comes is no longer recorded as holding the qualification. One query at most."""
        if not (self.qualification and self.lender_id):
            return False
        return CoverRequest.objects.whose_person_is_unqualified().filter(pk=self.pk).exists()

    @property
    def has_begun(self):
        return self.starts_at <= timezone.now()

    @property
    def is_over(self):
        return self.ends_at <= timezone.now()

    @property
    def why_closed(self):
        """Why no school can accept it any more; empty while one can."""
        if self.cancelled_at:
            return f"This request was cancelled on {dates.day(self.cancelled_at)}: {self.reason}"
        if self.lender_id:
            return "Another school has already accepted. Nobody else is needed."
        return "This request is over, so it can no longer be accepted." if self.is_over else self.group.why_closed

    @property
    def why_not_asked_again(self):
        """Why no other school is asked if the one that accepted withdraws; empty if they are."""
        return next((f"{each} has closed" for each in (self.group, self.school) if each.is_closed), "")

    @property
    def can_be_withdrawn(self):
        """Whether the school that accepted may still say that nobody can come after all."""
        return bool(self.lender_id) and not self.cancelled_at and not self.has_begun

    @property
    def can_be_cancelled(self):
        """Whether the school that asked may still cancel it: until someone works, or it's over."""
        return self.can_be_withdrawn or not self.why_closed

    @property
    def why_not_used(self):
        """Why nobody can say how many hours it was; empty while both schools can."""
        if self.cancelled_at or not self.lender_id:
            return "Nobody came, so there are no hours to confirm."
        if self.agreed_at:
            return f"Both schools agreed on {dates.day(self.agreed_at)} that it was {self.used}."
        may_end_early = self.has_begun and self.first_day != self.last_day
        return "" if self.is_over or may_end_early else f"You can confirm the hours from {dates.moment(self.ends_at)}."

    @property
    def is_said_to_be_over(self):
        """Whether one school says that it has ended early, and the other hasn't confirmed that."""
        return bool(self.stated_for_id) and not (self.agreed_at or self.is_over)

    @property
    def can_carry_on(self):
        """Whether it isn't too late to take back that it has ended early. Free cover ends on one school's word."""
        is_cut_short = bool(self.was_to_end_at) and self.was_to_end_at > timezone.now()
        return self.is_said_to_be_over or (self.is_free and is_cut_short)

    def why_not_carried_on_by(self, user):
        """Why `user` can't take back that it has ended early; empty if they can. Neither school can make the other
        go on lending, or having, someone."""
        if not self.can_carry_on:
            return "This cover has already ended."
        if self.agreed_at and self.stated_for not in self.sides_of(user):
            return f"{self.stated_for} ended this cover, so only that school can say that it’s carrying on."
        return ""

    @property
    def status(self):
        """(words, kind), as the tag `state` takes them."""
        if self.cancelled_at:
            return "Cancelled", "away"
        if self.agreed_at:
            return "Hours agreed", "yes"
        if self.lender_id:
            return ("Hours to confirm", "wait") if self.is_over else ("Accepted", "yes")
        return ("Nobody came", "none") if self.is_over else ("Open", "wait")

    def set_rate(self, pence, vat_percent):
        """Offer `pence` an hour and `vat_percent` on it (None: no VAT); nothing for None."""
        self.rate_pence, self.rate_unit = pence, "" if pence is None else Unit.HOUR
        self.vat_percent = None if pence is None else vat_percent
