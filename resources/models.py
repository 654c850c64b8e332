"""What schools lend: rooms, vehicles, equipment, people and services."""

from datetime import datetime, time, timedelta

from django.conf import settings
from django.core.validators import MaxValueValidator
from django.db import models
from django.db.models import Exists, F, FloatField, OuterRef, Q, Value
from django.db.models.functions import Cast, Power, Sqrt
from django.urls import reverse
from django.utils import timezone
from django.utils.functional import cached_property

from clusters.models import Group, Membership, School
from clusters.permissions.scope import Scope, ScopedQuerySet
from clusters.permissions.table import Permission
from common import dates
from common.wording import count
from resources.bookings.models import Booking
from resources.contracts.models import Contract, ContractMember
from resources.cover.models import CoverRequest, Work
from resources.prices import Priced
from resources.staff.models import Absence, SharedPerson, SharingSchool, WeeklyTime
from resources.supply.models import SupplyPerson
from resources.trained_users.models import TrainedUser

__all__ = ["Absence", "Booking", "Contract", "ContractMember", "CoverRequest", "Gate", "Resource", "SharedPerson"]
__all__ += ["SharingSchool", "SupplyPerson", "TrainedUser", "WeeklyTime", "Work"]

SATURDAY = 5
MINUTES_A_DAY, HOURS_A_MONTH = 24 * 60, 30 * 24


class ResourceQuerySet(ScopedQuerySet):
    def for_guard(self):
        return super().for_guard().select_related("owner").prefetch_related("gates")

    def for_listing(self):
        return self.select_related("owner").order_by("name", "pk")

    def locked(self, resource):
        """`resource` as it is now, locked until the transaction ends: whoever else wants to book it waits."""
        return self.for_guard().select_for_update(no_key=True, of=["self"]).get(pk=resource.pk)

    def lent_by(self, *schools):
        return self.filter(owner__in=schools)

    def of_closed_schools(self):
        """Those that are still shared though their school is gone."""
        gone = School.objects.already_gone().filter(pk=OuterRef("owner"))
        return self.shared().filter(Exists(gone))

    def in_former_groups(self):
        """Those that are still shared with a group which their school has left."""
        still_in = Membership.objects.not_ended().filter(school=OuterRef("resource__owner"), group=OuterRef("group"))
        left = Resource.shared_with.through.objects.filter(~Exists(still_in))
        return self.shared().filter(pk__in=left.values("resource"))

    def free_from(self, start, end):
        """Those that nobody has between these moments."""
        return self.exclude(bookings__in=Booking.objects.during(start, end))

    def shared(self, *, group=None, kind="", what=""):
        """Those that can be booked; with `group` those that are shared with it, with `kind` only rooms, say, and with
        `what` those whose name or description has these words."""
        rows = self.filter(withdrawn_at__isnull=True)
        rows = rows.filter(shared_with=group) if group else rows
        rows = rows.filter(kind=kind) if kind else rows
        for word in what.split():
            rows = rows.filter(Q(name__icontains=word) | Q(description__icontains=word))
        return rows

    def open_on(self, day, start, end):
        """Those that can be used on `day` at some time from `start` to `end`, unless one booking takes all of it."""
        first, last = (datetime.combine(day, at, dates.LONDON) for at in (start, end))
        whole = Booking.objects.during(first, last).filter(starts_at__lte=first, free_again_at__gte=last)
        rows = self.annotate(is_owner_closing=Exists(School.objects.gone().filter(pk=OuterRef("owner"))))
        rows = rows.exclude(bookings__in=whole).exclude(owner__closes_on__lt=day, is_owner_closing=True)
        rows = rows.exclude(gates__valid_until__lt=day).filter(opens_at__lt=end, closes_at__gt=start)
        return rows if day.weekday() < SATURDAY else rows.filter(at_weekends=True)

    def nearest_to(self, school):
        """With `distance` in metres from `school`, if it's known where both are; the nearest first."""
        if not (school and school.easting):
            return self.for_listing().annotate(distance=Value(None, FloatField()))
        east = Power(Cast("owner__easting", FloatField()) - school.easting, 2)
        north = Power(Cast("owner__northing", FloatField()) - school.northing, 2)
        near_first = F("distance").asc(nulls_last=True)
        return self.for_listing().annotate(distance=Sqrt(east + north)).order_by(near_first, "name", "pk")


class Resource(Priced):
    """Something that a school shares with groups it is in. Times of day are Europe/London."""

    FACTS = [
        "description",
        "place",
        "capacity",
        "price",
        "hours",
        "notice_hours",
        "gap_minutes",
        "needs_approval",
        "papers",
    ]
    BEFORE_BOOKING = {"price", "hours", "notice_hours", "gap_minutes", "needs_approval", "papers"}
    """Facts that nobody needs any more once they have booked."""

    SCOPE = Scope(school="owner_id", shared_with="shared_with")
    MAY_SEE = Permission.RESOURCE_VIEW

    class Kind(models.TextChoices):
        ROOM = "room", "Room"
        VEHICLE = "vehicle", "Vehicle"
        EQUIPMENT = "equipment", "Equipment"
        PERSON = "person", "Person"
        SERVICE = "service", "Service"

    owner = models.ForeignKey(School, on_delete=models.PROTECT, related_name="resources")
    shared_with = models.ManyToManyField(Group, verbose_name="groups that may book it", related_name="resources")
    kind = models.CharField(max_length=10, choices=Kind)
    name = models.CharField(max_length=100, help_text="For example, Minibus with 16 seats. Leave out people’s names")
    description = models.TextField(
        max_length=2000,
        blank=True,
        help_text="What others need to know, such as where the keys are and what must be brought back",
    )
    place = models.CharField("where it is", max_length=200, blank=True)
    capacity = models.PositiveSmallIntegerField("for how many people", null=True, blank=True)
    needs_approval = models.BooleanField("each booking needs approval", default=True)
    gap_minutes = models.PositiveSmallIntegerField(
        "minutes between bookings",
        default=0,
        validators=[MaxValueValidator(MINUTES_A_DAY)],
        help_text="Kept free after each booking, for example to clean up or drive back",
    )
    notice_hours = models.PositiveSmallIntegerField(
        "hours of notice",
        default=0,
        validators=[MaxValueValidator(HOURS_A_MONTH)],
        help_text="How long before it starts a booking must be made",
    )
    opens_at = models.TimeField("can be booked from", default=time(8))
    closes_at = models.TimeField("can be booked until", default=time(18))
    at_weekends = models.BooleanField("at weekends too", default=False)
    offered_by = models.ForeignKey(settings.AUTH_USER_MODEL, on_delete=models.PROTECT, related_name="resources_offered")
    offered_at = models.DateTimeField(default=timezone.now, editable=False)
    withdrawn_at = models.DateTimeField(null=True, blank=True, editable=False)
    version = models.PositiveIntegerField(default=1, editable=False)

    objects = ResourceQuerySet.as_manager()

    class Meta:
        constraints = [
            *Priced.Meta.constraints,
            models.CheckConstraint(
                condition=Q(kind__in=["room", "vehicle", "equipment", "person", "service"]),
                name="resource_kind_is_known",
            ),
            models.CheckConstraint(
                condition=Q(closes_at__gt=F("opens_at")),
                name="resource_closes_after_it_opens",
                violation_error_message="The latest booking time must be after the earliest.",
            ),
            models.UniqueConstraint(
                fields=["owner", "name"],
                condition=Q(withdrawn_at__isnull=True),
                name="resource_name_once_per_school",
                violation_error_message="Your school already shares something with this name. Choose another name.",
            ),
        ]
        indexes = [models.Index(fields=["name", "id"], name="resource_by_name")]

    def __str__(self):
        return self.name

    def get_absolute_url(self):
        return reverse("resources:detail", args=[self.pk])

    @property
    def hours(self):
        """ "8am to 6pm, Monday to Friday"."""
        days = "every day" if self.at_weekends else "Monday to Friday"
        return f"{dates.clock(self.opens_at)} to {dates.clock(self.closes_at)}, {days}"

    @property
    def size(self):
        """ "16 seats" or "90 people"; empty where it isn't known."""
        seats = ("seat", "") if self.kind == self.Kind.VEHICLE else ("person", "people")
        return count(self.capacity, *seats) if self.capacity else ""

    @property
    def gap(self):
        return timedelta(minutes=self.gap_minutes)

    @property
    def why_closed(self):
        """Why it can no longer be booked or changed; empty while it can. Needs the owner."""
        if not self.withdrawn_at:
            return ""
        return f"{self.owner} stopped sharing {self} on {dates.day(self.withdrawn_at)}."

    @property
    def papers(self):
        """What it may not be used without, a line each. Needs the gates."""
        return "\n".join(map(str, self.gates.all()))

    def is_gone_on(self, day):
        """Whether its owner will have closed by `day`."""
        return self.is_owner_closing and self.owner.closes_on < day

    @cached_property
    def is_owner_closing(self):
        """Whether its owner is certain to close. `open_on` sets this for its rows, to save a query each."""
        return self.owner.is_certain_to_close

    def expired_on(self, day):
        """The gates that no longer hold on `day`."""
        return [gate for gate in self.gates.all() if gate.valid_until < day]

    def can_be_used_on(self, day):
        """Whether it's open on `day` and has all its papers. Needs the gates."""
        is_open = self.at_weekends or day.weekday() < SATURDAY
        return is_open and not self.withdrawn_at and not self.expired_on(day) and not self.is_gone_on(day)


class GateQuerySet(models.QuerySet):
    def running_out(self):
        """Those of what is shared whose last day is within 30 days."""
        today = timezone.localdate()
        soon = self.filter(valid_until__range=(today, today + timedelta(days=30)), resource__withdrawn_at=None)
        return soon.select_related("resource__owner")


class Gate(models.Model):
    """A paper without which a resource may not be used, such as an insurance: nobody books beyond its last day."""

    class Kind(models.TextChoices):
        PERMIT = "permit", "Section 19 permit"
        INSURANCE = "insurance", "Insurance"
        DRIVER = "driver", "Driver’s entitlement"
        CHECKS = "checks", "Written confirmation of safeguarding checks"

    ASKED_OF = {Resource.Kind.VEHICLE: [Kind.PERMIT, Kind.INSURANCE, Kind.DRIVER], Resource.Kind.PERSON: [Kind.CHECKS]}

    resource = models.ForeignKey(Resource, on_delete=models.CASCADE, related_name="gates")
    kind = models.CharField(max_length=10, choices=Kind)
    valid_until = models.DateField(help_text="The last day it’s valid")

    objects = GateQuerySet.as_manager()

    class Meta:
        ordering = ["kind"]
        constraints = [
            models.UniqueConstraint(fields=["resource", "kind"], name="gate_once_per_resource"),
            models.CheckConstraint(
                condition=Q(kind__in=["permit", "insurance", "driver", "checks"]), name="gate_kind_is_known"
            ),
        ]

    def __str__(self):
        return f"{self.get_kind_display()}, valid until {dates.day(self.valid_until)}"
