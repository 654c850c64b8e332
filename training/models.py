"""Courses that groups commission."""

from django.conf import settings
from django.core.exceptions import ValidationError
from django.db import models
from django.db.models import Count, Exists, F, OuterRef, Prefetch, Q, Subquery, Value
from django.db.models.functions import Coalesce, Concat
from django.urls import reverse
from django.utils import timezone

from clusters import members
from clusters.models import Group
from clusters.permissions.people import people_with
from clusters.permissions.roles import roles_of
from clusters.permissions.scope import BELONGING, Scope, ScopedQuerySet
from clusters.permissions.table import MONEY_MANAGERS, WHO_MAY, Permission, Role
from common import dates
from common.money import LARGEST, pounds
from common.pages import checksum
from common.search import searched
from common.wording import count, listed
from ledger.models import SharedInvoice
from training.events.models import Event, ProgrammeItem
from training.feedback.models import Feedback
from training.places.models import Place
from training.qualifications.models import Certificate, RenewalReminder
from training.sessions.models import Session
from training.swaps.models import Swap
from training.tickets.models import Choice, Ticket

__all__ = [
    "Certificate",
    "Choice",
    "Course",
    "Event",
    "Feedback",
    "Place",
    "ProgrammeItem",
    "RenewalReminder",
    "Session",
    "Swap",
    "Ticket",
]


class CourseQuerySet(ScopedQuerySet):
    def for_guard(self):
        """Without events, which have pages of their own."""
        return self.and_events().filter(event=None)

    def and_events(self):
        """The same with events, for pages that both share."""
        related = ("group", "commissioned_by", "decision__meeting__group")
        return super().for_guard().select_related(*related).with_numbers().with_paid()

    def rules_for(self, award):
        """{field: value} of how the latest of them that gives `award` is passed and renewed; empty if none does."""
        return self.filter(award__iexact=award).order_by("pk").values("renew_after_months", "pass_mark").last() or {}

    def for_page(self):
        """With all its places, by school."""
        rows = self.select_related("group", "commissioned_by", "event").with_paid()
        return rows.prefetch_related("other_groups", Prefetch("places", Place.objects.by_school()))

    def for_listing(self):
        """With what a line of a list says."""
        own = ("title", "minimum", "maximum", "opened_at", "confirmed_at", "cancelled_at")
        return self.select_related("group").only(*own, "group__name").with_numbers()

    def with_numbers(self):
        """With `held` and `waiting`, the numbers of places, and `begins_at` and `ends_at` of its sessions."""
        sessions = Session.objects.not_cancelled().filter(course=OuterRef("pk")).order_by("starts_at")
        return self.annotate(
            held=_number_of(Place.objects.held()),
            waiting=_number_of(Place.objects.waiting()),
            begins_at=Subquery(sessions.values("starts_at")[:1]),
        ).with_end()

    def with_end(self):
        """With `ends_at` of its last session."""
        sessions = Session.objects.not_cancelled().filter(course=OuterRef("pk")).order_by("-ends_at")
        return self.annotate(ends_at=Subquery(sessions.values("ends_at")[:1]))

    def with_paid(self):
        """With `paid`, the number of places that share the cost, and `has_invoice`: whether that has been shared."""
        label = Concat(Value(f"{self.model._meta.label_lower}:"), OuterRef("pk"), output_field=models.CharField())
        # Without the group, PostgreSQL reads the invoices of the whole country.
        invoices = SharedInvoice.objects.not_cancelled().filter(group=OuterRef("group"), about=label)
        return self.annotate(paid=_number_of(Place.objects.paid()), has_invoice=Exists(invoices))

    def locked(self, course):
        """`course` as it is now, locked until the transaction ends, so that its places can be counted. Raises
        ValidationError if it was cancelled: then nothing can be done with it any more."""
        course = self.select_related("group").select_for_update(no_key=True, of=["self"]).get(pk=course.pk)
        if course.why_closed:
            raise ValidationError(course.why_closed)
        return course

    def of_group(self, group):
        """Also those of other groups to which it is invited."""
        return self.any_of(Q(group=group), Q(other_groups=group))

    def awards_known_at(self, school):
        """What the courses of the groups of `school` award, by name."""
        groups = school.memberships.current().values("group")
        return (
            self.filter(group__in=groups).exclude(award="").order_by("award").values_list("award", flat=True).distinct()
        )

    def run_by(self, user):
        """Courses that concern `user` and that they may confirm or cancel."""
        own, roles = roles_of(user), WHO_MAY[Permission.COURSE_RUN]
        groups, authorities = own.places_with("group", roles), own.places_with("authority", roles)
        may_run = Q(group__in=groups) | Q(commissioned_by=user, group__in=own.places_with("group", BELONGING))
        if authorities:
            may_run |= Q(group__authority__in=authorities)
        return self.concerning(user).filter(may_run)

    def not_over(self):
        """The first to begin first; those without a session last. Needs `with_numbers()`."""
        ahead = self.filter(Q(ends_at__gt=timezone.now()) | Q(ends_at__isnull=True, cancelled_at__isnull=True))
        return ahead.order_by(F("begins_at").asc(nulls_last=True), "pk")

    def not_begun(self):
        """Those that can still be cancelled, events too."""
        begun = Session.objects.not_cancelled().begun().filter(course=OuterRef("pk"))
        return self.filter(~Exists(begun), cancelled_at=None).order_by("pk")

    def open_in(self, groups):
        """Courses for any of `groups` that are open for places, haven't begun and aren't overdue for a decision."""
        invited = Course.other_groups.through.objects.filter(group__in=groups).values("course")
        rows = self.any_of(Q(group__in=groups), Q(pk__in=invited)).filter(opened_at__isnull=False, event=None)
        is_going_on = Q(confirmed_at__isnull=False) | Q(decide_on__gte=timezone.localdate())
        return rows.filter(is_going_on, group__closed_at=None).not_begun()

    def past(self):
        """The latest first; among them those that were cancelled without a session. Needs `with_numbers()`."""
        past = self.filter(Q(ends_at__lte=timezone.now()) | Q(ends_at__isnull=True, cancelled_at__isnull=False))
        return past.order_by(F("ends_at").desc(nulls_last=True), "-pk")

    def undecided(self, *, by):
        """Courses that are open for places and were neither confirmed nor cancelled, with a decision date until the day
        `by`."""
        undecided = self.filter(opened_at__isnull=False, confirmed_at__isnull=True, cancelled_at__isnull=True)
        return undecided.filter(decide_on__lte=by)

    def to_remind(self):
        """Courses whose decision date has come, and of which nobody was reminded since."""
        not_reminded = Q(reminded_on__isnull=True) | Q(reminded_on__lt=F("decide_on"))
        return self.undecided(by=timezone.localdate()).filter(not_reminded)


def _number_of(places):
    """The number of `places` of a course, as a column of the course."""
    numbers = places.filter(course=OuterRef("pk")).order_by().values("course").annotate(number=Count("pk"))
    return Coalesce(Subquery(numbers.values("number")), 0)


class Course(models.Model):
    """A course that a group commissions. Schools reserve places once it is open; on the decision date whoever runs it
    confirms or cancels it."""

    FACTS = [
        "provider",
        "description",
        "award",
        "renewal",
        "pass_mark",
        "places_per_school",
        "minimum",
        "maximum",
        "decide_on",
        "free_until",
        "expected_price",
    ]
    TERMS = {"places_per_school", "minimum", "maximum", "decide_on", "free_until", "expected_price"}
    """The facts that concern whoever reserves places, and not the people who come."""

    SCOPE = Scope(
        author="commissioned_by_id",
        group="group_id",
        authority="group__authority_id",
        guests="other_groups",
        shared_by=("places",),
        insiders_need=Permission.COURSE_VIEW,
    )
    MAY_SEE = Permission.COURSE_VIEW

    group = models.ForeignKey(Group, on_delete=models.PROTECT, related_name="courses")
    other_groups = models.ManyToManyField(
        Group, related_name="courses_invited_to", blank=True, help_text="Groups invited as well as the one that runs it"
    )
    decision = models.ForeignKey(
        "meetings.Decision", on_delete=models.PROTECT, null=True, blank=True, related_name="courses"
    )
    priority = models.ForeignKey(
        "partnerships.Priority",
        on_delete=models.SET_NULL,
        null=True,
        blank=True,
        related_name="courses",
        verbose_name="which shared priority is it for?",
    )
    title = models.CharField("name of the course", max_length=150)
    provider = models.CharField(max_length=150, help_text="Who gives the course, for example a training company")
    description = models.TextField("what it is about", max_length=5000, blank=True)
    award = models.CharField(
        "qualification",
        max_length=150,
        blank=True,
        help_text="What people get for attending, for example First aid at work",
    )
    renew_after_months = models.PositiveSmallIntegerField(
        "months until it must be renewed",
        null=True,
        blank=True,
        help_text="For example 36. Leave this empty if it needs no renewal",
    )
    pass_mark = models.PositiveSmallIntegerField(
        "pass mark in per cent",
        null=True,
        blank=True,
        help_text="For example 60. Leave this empty if everyone who attends gets the qualification",
    )
    places_per_school = models.PositiveSmallIntegerField(
        "places for each school", help_text="Once the course is confirmed, schools can also reserve what is left"
    )
    minimum = models.PositiveSmallIntegerField(
        "minimum number of people", help_text="The fewest that make it worth running"
    )
    maximum = models.PositiveSmallIntegerField(
        "maximum number of people", help_text="In all sessions together. After that schools join a waiting list"
    )
    decide_on = models.DateField("decision date", help_text="When you confirm or cancel the course. We’ll remind you")
    free_until = models.DateField(
        "last day to cancel for free",
        help_text="A school that cancels later pays for the place, unless another school takes it",
    )
    net_pence = models.PositiveBigIntegerField("expected price without VAT")
    vat_pence = models.PositiveBigIntegerField("VAT", default=0)
    commissioned_by = models.ForeignKey(
        settings.AUTH_USER_MODEL, on_delete=models.PROTECT, related_name="courses_commissioned"
    )
    opened_at = models.DateTimeField(null=True, blank=True, editable=False)
    reminded_on = models.DateField(null=True, blank=True, editable=False)
    confirmed_at = models.DateTimeField(null=True, blank=True, editable=False)
    fell_short_at = models.DateTimeField("last fell below its minimum", null=True, blank=True, editable=False)
    cancelled_at = models.DateTimeField(null=True, blank=True, editable=False)
    cancel_reason = models.CharField(max_length=300, blank=True, editable=False)
    version = models.PositiveIntegerField(default=1, editable=False)
    words = searched("description", "provider", "award", title="title")

    has_invoice = False  # until `with_paid()`
    session_times = ()  # until `take_numbers_from`
    room_ahead = None
    """Once one session has begun, how many more places fit into those to come: below 0 if too many have yet to choose
    one. None before that, after the last, and until `take_numbers_from`."""

    objects = CourseQuerySet.as_manager()

    class Meta:
        constraints = [
            models.CheckConstraint(
                condition=Q(minimum__gte=1, minimum__lte=F("maximum")),
                name="course_minimum_within_maximum",
                violation_error_message="The minimum must be 1 or more, and no more than the maximum.",
            ),
            models.CheckConstraint(
                condition=Q(places_per_school__gte=1, places_per_school__lte=F("maximum")),
                name="course_places_per_school_within_maximum",
                violation_error_message="Places for each school must be 1 or more, and no more than the maximum.",
            ),
            models.CheckConstraint(
                condition=Q(renew_after_months__isnull=True) | Q(renew_after_months__gte=1) & ~Q(award=""),
                name="course_renews_what_it_awards",
                violation_error_message="Enter the qualification that must be renewed, or leave out the months.",
            ),
            models.CheckConstraint(
                condition=Q(pass_mark__isnull=True) | Q(pass_mark__gte=1, pass_mark__lte=100) & ~Q(award=""),
                name="course_passes_for_what_it_awards",
                violation_error_message="The pass mark is from 1 to 100 per cent, for a course with a qualification.",
            ),
            models.CheckConstraint(
                condition=Q(net_pence__lt=LARGEST, vat_pence__lte=F("net_pence")),
                name="course_price_is_sound",
                violation_error_message="The VAT can’t be more than the price without VAT.",
            ),
            models.CheckConstraint(
                condition=Q(confirmed_at__isnull=True) | Q(opened_at__isnull=False),
                name="course_opened_before_confirmed",
                violation_error_message="Open the course for places before you confirm it.",
            ),
            models.CheckConstraint(
                condition=Q(cancelled_at__isnull=True) | ~Q(cancel_reason=""),
                name="course_cancelled_with_a_reason",
                violation_error_message="Enter why the course is cancelled.",
            ),
        ]
        indexes = [
            models.Index(fields=["group", "-id"], name="course_of_group"),
            models.Index(
                fields=["decide_on"],
                name="course_to_decide",
                condition=Q(confirmed_at__isnull=True, cancelled_at__isnull=True),
            ),
        ]

    def __str__(self):
        return self.title

    def get_absolute_url(self):
        return reverse("training:detail", args=[self.pk])

    def url_for(self, school):
        """Its page with the places of `school`, for someone who books for several."""
        return f"{self.get_absolute_url()}?school={school.pk}"

    @property
    def groups(self):
        """Its own, which runs it, and those that are invited too."""
        return [self.group, *(self.other_groups.all() if self.pk else [])]

    @property
    def for_whom(self):
        """ "North governors and South governors"."""
        return listed([str(group) for group in self.groups])

    def schools(self):
        """The schools that can reserve places, by name."""
        return members.schools_in(self.groups)

    def queue(self):
        """The places on its waiting list that can move up: not those of a school that has left."""
        return self.places.waiting().filter(school__in=self.schools())

    def organisers(self):
        """Whoever commissioned it, and the organisers and business managers of its group. One query."""
        return people_with(MONEY_MANAGERS | {Role.SELF}, on=self)

    def take_numbers_from(self, sessions, places):
        """The same as `with_numbers()` where all its `sessions` and `places` are at hand; the places get theirs too."""
        self.held, self.waiting = (sum(getattr(place, name) for place in places) for name in ("is_held", "is_waiting"))
        without_session = sum(place.is_held and not place.session_id for place in places)
        self.has_places_without_session = bool(without_session)
        ahead = [session.room_left for session in sessions if not session.has_begun]
        self.room_ahead = sum(ahead) - without_session if 0 < len(ahead) < len(sessions) else None
        self.session_times = sorted(session.starts_at for session in sessions)
        self.begins_at = min(self.session_times, default=None)
        self.ends_at = max((session.ends_at for session in sessions), default=None)
        self.have_all_begun = bool(sessions) and all(session.has_begun for session in sessions)
        by_id = {session.pk: session for session in sessions}
        for place in places:
            place.session = by_id.get(place.session_id)

    @property
    def renewal(self):
        """ "Every 36 months"; empty for what needs no renewal."""
        return f"Every {count(self.renew_after_months, 'month')}" if self.renew_after_months else ""

    @property
    def expected_price(self):
        """ "£1,250.00 plus £250.00 VAT"."""
        if not self.net_pence:
            return "Free"
        return pounds(self.net_pence) + (f" plus {pounds(self.vat_pence)} VAT" if self.vat_pence else "")

    @property
    def price_and_terms(self):
        """What mustn't change while someone has a page open on which they take places."""
        numbers = self.expected_price, self.minimum, self.maximum
        return checksum(*numbers, self.terms_of_cancelling, self.begins_at, *self.session_times)

    @property
    def terms_of_cancelling(self):
        """What happens if a place that is reserved today is cancelled. Needs `with_paid()`."""
        if self.has_invoice:
            return "The cost has already been shared. Ask the organiser what your school would pay for a new place"
        is_late = timezone.localdate() > self.free_until
        if not self.net_pence:
            when = "even if you cancel" if is_late else f"for a place cancelled after {dates.day(self.free_until)}"
            return f"No cost is expected. If there is one, your school pays {when}, unless another takes the place"
        pays = "your school pays, unless another school takes the place"
        if is_late:
            return f"It’s too late to cancel for free: {pays}"
        return f"You can cancel for free until {dates.day(self.free_until)}. After that {pays}"

    @property
    def only_if_it_costs(self):
        """Ends a sentence about who pays. A free course can still get a price or a shared invoice."""
        return "" if self.net_pence else ", but only if the course turns out to have a cost"

    @property
    def why_closed(self):
        """Why nothing can be done with it any more; empty while it can."""
        if not self.cancelled_at:
            return ""
        return f"This course was cancelled on {dates.day(self.cancelled_at)}: {self.cancel_reason}"

    @property
    def is_undecided(self):
        return bool(self.opened_at) and not self.confirmed_at and not self.cancelled_at

    @property
    def is_to_decide(self):
        """Whether the decision date has come and nobody has decided."""
        return self.is_undecided and self.decide_on <= timezone.localdate()

    @property
    def is_over(self):
        """Whether its last session is over. Needs `with_end()`."""
        return self.ends_at is not None and self.ends_at <= timezone.now()

    @property
    def status(self):
        """(words, kind), as the tag `state` takes them. Needs `with_numbers()`."""
        if self.cancelled_at:
            return "Cancelled", "away"
        if self.is_over:
            return "Over", "none"
        if self.confirmed_at:
            return "Confirmed", "yes"
        if not self.opened_at:
            return "Being prepared", "none"
        if self.begins_at and self.begins_at <= timezone.now():
            return "Not confirmed yet", "none"
        return f"{count(self.left, 'place')} left" if self.left else "Full", "none"

    @property
    def left(self):
        """Places that nobody has, within `room_ahead`. Needs `with_numbers()`."""
        left = self.maximum - self.held
        return max(left if self.room_ahead is None else min(left, self.room_ahead), 0)

    @property
    def missing(self):
        """How many more places must be taken to reach the minimum. Needs `with_numbers()`."""
        return max(self.minimum - self.held, 0)

    @property
    def is_short_of_people(self):
        """Whether it isn't decided yet and would need more people."""
        return self.is_undecided and self.missing > 0

    @property
    def pence_per_place(self):
        """What a place would cost today, with VAT, rounded up to a penny; None while nobody pays for one. Needs
        `with_paid()`."""
        return self._pence_for_each_of(self.paid) if self.paid else None

    @property
    def pence_per_place_at_most(self):
        """With the fewest people for whom the course is confirmed."""
        return self._pence_for_each_of(self.minimum)

    @property
    def pence_per_place_if_full(self):
        return self._pence_for_each_of(self.maximum)

    def _pence_for_each_of(self, number):
        return -(-(self.net_pence + self.vat_pence) // number)
