"""Which school has a resource, from when until when."""

import uuid
from datetime import timedelta
from decimal import Decimal

from django.conf import settings
from django.contrib.postgres.constraints import ExclusionConstraint
from django.contrib.postgres.fields import DateTimeRangeField, RangeBoundary, RangeOperators
from django.db import models
from django.db.models import Exists, F, Func, OuterRef, Q
from django.db.models.functions import Cast, Coalesce, TruncDate
from django.urls import reverse
from django.utils import timezone

from clusters.models import School
from clusters.permissions.scope import Scope
from clusters.permissions.table import Permission
from clusters.schools.models import school_names
from common import dates
from common.facts import facts
from outbox.outgoing import label_of, row_of
from resources.prices import Unit
from resources.uses.models import Used, UsedQuerySet

DAY = timedelta(days=1)
TAKEN = "taken"
"""The code of the error that someone else has the time."""


def same(foreign_key):
    """For an exclusion constraint. Without the cast, Django's check before saving sends a plain integer, which the
    constraint's index can't look up: PostgreSQL may then read the whole country's rows for that time."""
    return Cast(foreign_key, models.BigIntegerField()), RangeOperators.EQUAL


class MomentRange(Func):
    """PostgreSQL's tstzrange(from, until, '[)')."""

    function = "tstzrange"
    output_field = DateTimeRangeField()


class BookingQuerySet(UsedQuerySet):
    def for_guard(self):
        rows = super().for_guard().select_related("resource__owner", "school", "group", "booked_by")
        return rows.prefetch_related("resource__gates")

    def for_charging(self):
        """Locked until the transaction ends, in one order."""
        joined = ("resource__owner", "school", "group", "stated_by", "stated_for", "agreed_by")
        return self.select_related(*joined).select_for_update(no_key=True, of=["self"]).order_by("pk")

    def for_listing(self):
        return self.select_related("resource", "school").order_by("starts_at", "pk")

    def for_week(self):
        """With what the table of a week says of each, and what decides who may open it."""
        own = ("starts_at", "ends_at", "free_again_at", "purpose", "group", "booked_by")
        return self.for_listing().only(*own, "resource__owner", *school_names("school"))

    def locked(self, booking):
        """`booking` as it is now, locked until the transaction ends. It's read after it's locked: a query that waits
        for a row finds the joined ones as they were before."""
        self.select_for_update(no_key=True).get(pk=booking.pk)
        return self.for_guard().get(pk=booking.pk)

    def live(self):
        """Bookings that keep others out."""
        return self.filter(state__in=[Booking.State.ASKED, Booking.State.BOOKED])

    def during(self, start, end):
        """Live bookings that take any of the time from `start` to `end`, the gap after them included."""
        # None lasts longer than a day, nor does a gap, so an index by their start finds them.
        return self.live().filter(starts_at__gt=start - 2 * DAY, starts_at__lt=end, free_again_at__gt=start)

    def taking(self, start, end, *resources):
        """The same of `resources`."""
        return self.during(start, end).filter(resource__in=resources)

    def around_now(self, resource):
        """The live bookings of `resource` since last month, in order."""
        recent = self.live().filter(resource=resource, starts_at__gte=timezone.now() - timedelta(days=31))
        return recent.select_related("resource__owner", "school").order_by("starts_at", "pk")

    def held_for(self, *things):
        """Those to come that move with one of `things`, such as a meeting."""
        ahead = self.live().filter(starts_at__gt=timezone.now())
        return ahead.filter(held_for__in=list(map(label_of, things))).for_guard()

    def under_way_for(self, thing):
        """Those held for `thing` that have begun, perhaps to set it up, and so can't move with it."""
        now = timezone.now()
        return self.live().filter(held_for=label_of(thing), starts_at__lte=now, ends_at__gt=now).for_guard()

    def upcoming(self):
        """Live bookings that aren't over."""
        return self.live().filter(ends_at__gt=timezone.now())

    def past(self):
        """Those that are over, cancelled or rejected, the latest first."""
        rows = self.exclude(state__in=[Booking.State.ASKED, Booking.State.BOOKED], ends_at__gt=timezone.now())
        return rows.order_by("-starts_at", "-pk")

    def to_cancel_with(self, resource):
        """Live bookings of `resource` that haven't begun."""
        return self.live().filter(resource=resource, starts_at__gt=timezone.now())

    def after_owner_closes(self):
        """Other schools' live bookings for after the owner's confirmed last day, which is still to come."""
        closing = School.objects.gone().filter(closes_on__gte=timezone.localdate())
        later = self.live().filter(resource__owner__in=closing, starts_at__date__gt=F("resource__owner__closes_on"))
        return later.exclude(school=F("resource__owner"))

    def after_school_closes(self):
        """Bookings to come for after the confirmed last day of the school that made them. Without those that are
        cancelled anyway, and rooms for a group's meetings and courses."""
        own = School.objects.filter(pk=OuterRef("school"))
        later = self.live().filter(
            held_for="", starts_at__gt=timezone.now(), starts_at__date__gt=F("school__closes_on")
        )
        owner_closes = School.objects.gone().filter(pk=OuterRef("resource__owner"), closes_on__lt=OuterRef("day"))
        later = later.alias(day=TruncDate("starts_at")).filter(~Exists(owner_closes))
        return later.filter(Exists(own.gone()), ~Exists(own.deserted()))

    def of_deserted_schools(self):
        """Live bookings that haven't begun, by closed schools where nobody is left. Rooms that are held for a group's
        meetings and courses stay, because those go ahead."""
        deserted = School.objects.deserted().filter(pk=OuterRef("school"))
        return self.live().filter(Exists(deserted), held_for="", starts_at__gt=timezone.now())

    def of_others_on(self, days, school):
        """Live bookings on `days` to come that other schools have made of what `school` lends."""
        return (
            self.upcoming().filter(resource__owner=school, starts_at__date__in=days).exclude(school=school).for_guard()
        )

    def of_school_on(self, days, school):
        """Live bookings on `days` to come that `school` has made."""
        return self.upcoming().filter(school=school, starts_at__date__in=days).for_listing()

    def to_decide(self):
        """Those to approve or reject, the first needed first. Weekly ones are decided together with their first."""
        waiting = Q(state=Booking.State.ASKED, starts_at__gt=timezone.now())
        with_first = Q(repeats__state=Booking.State.ASKED, repeats__starts_at__gt=timezone.now())
        with_first &= Q(repeats__starts_at__lt=F("starts_at"))  # it may have been moved
        first = Coalesce(OuterRef("repeats"), OuterRef("pk"))
        earlier = Booking.objects.filter(waiting, repeats=first, starts_at__lt=OuterRef("starts_at"))
        return self.filter(waiting, ~Exists(earlier)).exclude(with_first).order_by("starts_at", "pk")

    def all_weeks(self, booking):
        """`booking` and the other weeks that were booked with it."""
        first = booking.repeats_id or booking.pk
        return self.filter(Q(pk=first) | Q(repeats=first))

    def later_weeks(self, booking):
        """The live ones that were booked with `booking` and come after it."""
        return self.all_weeks(booking).live().filter(starts_at__gt=booking.starts_at).order_by("starts_at", "pk")

    def used(self):
        """Those that were booked, unless both schools agreed that they didn't happen."""
        return self.filter(state=Booking.State.BOOKED).exclude(used_quantity=0, agreed_at__isnull=False)

    def took_place(self):
        """Those that are over and cost something, the earliest first."""
        over = self.filter(state=Booking.State.BOOKED, ends_at__lte=timezone.now(), rate_pence__isnull=False)
        return over.exclude(school=F("resource__owner")).order_by("starts_at", "pk")


class Booking(Used):
    """A school has a resource for a time. Price and gap are those of the day it was booked."""

    FACTS = ["when", "school", "purpose", "cost", "used"]

    SCOPE = Scope(author="booked_by_id", school="school_id", lender="resource__owner_id")
    MAY_SEE = Permission.BOOKING_VIEW
    LENDER = SAYS_FIRST = "resource__owner"

    class State(models.TextChoices):
        ASKED = "asked", "Waiting for approval"
        BOOKED = "booked", "Booked"
        REJECTED = "rejected", "Rejected"
        CANCELLED = "cancelled", "Cancelled"

    resource = models.ForeignKey("resources.Resource", on_delete=models.PROTECT, related_name="bookings")
    school = models.ForeignKey("clusters.School", on_delete=models.PROTECT, related_name="bookings")
    group = models.ForeignKey(
        "clusters.Group",
        on_delete=models.PROTECT,
        null=True,
        blank=True,
        related_name="bookings",
        help_text="The group through which the school may book",
    )
    decision = models.ForeignKey(
        "meetings.Decision", on_delete=models.PROTECT, null=True, blank=True, related_name="bookings"
    )
    repeats = models.ForeignKey(
        "self",
        on_delete=models.PROTECT,
        null=True,
        blank=True,
        editable=False,
        related_name="repeated_by",
        help_text="The first of the weekly bookings to which it belongs",
    )
    held_for = models.CharField(
        max_length=80,
        blank=True,
        default="",
        db_default="",
        editable=False,
        help_text="What it moves with, such as meetings.meeting:17",
    )
    purpose = models.CharField(max_length=200, help_text="The owner reads this. For example, Year 6 swimming")
    starts_at = models.DateTimeField()
    ends_at = models.DateTimeField()
    free_again_at = models.DateTimeField(editable=False, help_text="The end and the gap after it")
    period = models.GeneratedField(
        expression=MomentRange("starts_at", "free_again_at", RangeBoundary()),
        output_field=DateTimeRangeField(),
        db_persist=True,
    )
    state = models.CharField(max_length=10, choices=State, default=State.BOOKED)
    reason = models.CharField(max_length=300, blank=True, help_text="Why it was rejected or cancelled")
    booked_by = models.ForeignKey(settings.AUTH_USER_MODEL, on_delete=models.PROTECT, related_name="resource_bookings")
    booked_at = models.DateTimeField(default=timezone.now, editable=False)
    decided_by = models.ForeignKey(
        settings.AUTH_USER_MODEL,
        on_delete=models.PROTECT,
        null=True,
        blank=True,
        related_name="bookings_decided",
        help_text="Who approved, rejected or cancelled it",
    )
    decided_at = models.DateTimeField(null=True, blank=True, editable=False)
    uid = models.UUIDField(default=uuid.uuid4, unique=True, editable=False)
    sequence = models.PositiveIntegerField(default=0, editable=False)
    version = models.PositiveIntegerField(default=1, editable=False)

    objects = BookingQuerySet.as_manager()

    class Meta:
        constraints = [
            *Used.Meta.constraints,
            models.CheckConstraint(
                condition=Q(ends_at__gt=F("starts_at")),
                name="booking_ends_after_it_starts",
                violation_error_message="The booking must end after it starts.",
            ),
            models.CheckConstraint(condition=Q(free_again_at__gte=F("ends_at")), name="booking_gap_follows_its_end"),
            models.CheckConstraint(
                condition=Q(state__in=["asked", "booked", "rejected", "cancelled"]), name="booking_state_is_known"
            ),
            models.CheckConstraint(
                condition=~Q(state__in=["rejected", "cancelled"]) | ~Q(reason=""),
                name="booking_says_why_not",
                violation_error_code="reason",
                violation_error_message="Enter the reason.",
            ),
            models.CheckConstraint(
                condition=Q(used_quantity__isnull=True) | Q(state="booked"),
                name="booking_use_is_of_a_booking",
                violation_error_message="You can only confirm the use of an approved booking.",
            ),
            ExclusionConstraint(
                name="booking_once_at_a_time",
                expressions=[same("resource"), ("period", RangeOperators.OVERLAPS)],
                condition=Q(state__in=["asked", "booked"]),
                violation_error_code=TAKEN,
                violation_error_message="That slot has just been taken. Choose another time.",
            ),
        ]
        indexes = [
            *Used.Meta.indexes,
            models.Index(fields=["resource", "starts_at"], name="booking_of_resource"),
            models.Index(fields=["school", "starts_at"], name="booking_of_school"),
            models.Index(fields=["starts_at"], name="booking_by_start", condition=Q(state__in=["asked", "booked"])),
            models.Index(fields=["held_for"], name="booking_held_for", condition=~Q(held_for="")),
        ]

    def __str__(self):
        return f"{self.resource}, {self.when}"

    def get_absolute_url(self):
        return reverse("resources:booking", args=[self.pk])

    @property
    def when(self):
        """ "Thursday 14 January 2027, 10am to midday"."""
        return dates.span(self.starts_at, self.ends_at)

    @property
    def hours_and_school(self):
        """ "10am to midday, Moss Bank", beside its day. Needs the school."""
        return f"{dates.clock(self.starts_at)} to {dates.clock(self.ends_at)}, {self.school.short_name}"

    @property
    def cost(self):
        """ "£12.00 an hour: about £24.00". Needs the resource."""
        return self.estimate(self.planned_quantity) if self.is_charged else "No charge"

    @property
    def planned_pence(self):
        """What the booked time costs, without VAT; None for miles, and if it's free. Needs the resource."""
        quantity = self.planned_quantity
        return self.cost_of(quantity)[0] if self.is_charged and quantity is not None else None

    @property
    def lender(self):
        """The school that is paid. Needs the resource."""
        return self.resource.owner

    @property
    def charged_as(self):
        """ "Minibus, Thursday 14 January 2027, 10am to midday: 2 hours", as the recharge says it."""
        return f"{self}: {self.used}"

    @property
    def rows(self):
        """(label, value) of all that both schools need to know. Needs the resource."""
        of_resource = [fact for fact in facts(self.resource) if fact.name not in self.resource.BEFORE_BOOKING]
        return [(fact.label, fact.value) for fact in [*facts(self), *of_resource]]

    @property
    def planned_quantity(self):
        """How much of the price's unit the booked time is; None for miles."""
        if self.rate_unit == Unit.HOUR:
            return (Decimal((self.ends_at - self.starts_at).total_seconds()) / 3600).quantize(Decimal("0.01"))
        return None if self.rate_unit == Unit.MILE else Decimal(1)

    @property
    def is_asked(self):
        return self.state == self.State.ASKED

    @property
    def is_off(self):
        """Whether it was rejected or cancelled."""
        return self.state in (self.State.REJECTED, self.State.CANCELLED)

    @property
    def is_own(self):
        """Whether the school booked what is its own. Needs the resource."""
        return self.school_id == self.resource.owner_id

    @property
    def is_charged(self):
        return not self.is_free and not self.is_own

    @property
    def needs_approval(self):
        """Whether the owner has to approve it. Needs the resource."""
        return self.resource.needs_approval and not self.is_own

    @property
    def has_old_price(self):
        """Whether its school would pay more for its time if it booked today. Needs the resource."""
        resource = self.resource
        is_dearer = (resource.rate_pence or 0) > (self.rate_pence or 0) or resource.rate_unit != self.rate_unit
        return resource.rate_unit in (Unit.HOUR, Unit.DAY) and is_dearer and not self.is_own

    @property
    def why_closed(self):
        """Why it can't be approved, moved or cancelled any more; empty while it can."""
        if self.is_off:
            state, day = self.get_state_display().lower(), dates.day(self.decided_at)
            return f"This booking was {state} on {day}: {self.reason}"
        return "This booking has begun, so it can’t be changed any more." if self.starts_at <= timezone.now() else ""

    @property
    def why_not_used(self):
        """Why nobody can say how much was used; empty while both schools can. Needs the resource."""
        if self.state != self.State.BOOKED or not self.is_charged:
            return "This booking had no charge or didn’t go ahead, so there is nothing to confirm."
        if self.agreed_at:
            return f"Both schools agreed on {dates.day(self.agreed_at)} that it was {self.used}."
        if self.ends_at > timezone.now():
            return f"You can confirm the use from {dates.moment(self.ends_at)}."
        return ""

    def needed_for(self):
        """The meeting or session whose room this is, unless that is cancelled or over. One query, if there is one."""
        thing = row_of(self.held_for)
        return thing if thing and not thing.cancelled_at and thing.ends_at > timezone.now() else None

    def copy_terms(self):
        """Take over today's price, gap and approval from the resource. They hold whatever its owner changes later."""
        resource = self.resource
        self.rate_pence, self.rate_unit = resource.rate_pence, resource.rate_unit
        self.vat_percent = resource.vat_percent
        self.free_again_at = self.ends_at + resource.gap
        self.state = self.State.ASKED if self.needs_approval else self.State.BOOKED
