"""Schools that help each other: one asks a few others, they offer, and both write what changed."""

from collections import Counter, defaultdict
from datetime import timedelta

from django.conf import settings
from django.contrib.postgres.fields import ArrayField
from django.db import models
from django.db.models import Exists, OuterRef, Prefetch, Q, Sum
from django.urls import reverse
from django.utils import timezone

from clusters.models import Membership
from clusters.permissions.roles import BUDGET_HOLDERS, roles_of
from clusters.permissions.scope import Scope, ScopedQuerySet
from clusters.permissions.table import WHO_MAY, Permission
from clusters.schools.models import school_names
from common import dates
from common.wording import count

PERSON = settings.AUTH_USER_MODEL
ORDINARY_WORDS = {"Attendance", "Behaviour", "Maths", "Reading"}
"""Themes that lose their capital within a sentence. What people typed may be a name."""
OPEN_FOR = timedelta(weeks=4)
"""How long schools can offer help."""


def open_since():
    """Requests made since this moment are still open. Each stays open for the whole of its last day."""
    return dates.midnight(timezone.localdate() - OPEN_FOR)


class HelpRequestQuerySet(ScopedQuerySet):
    def for_guard(self):
        return super().for_guard().select_related("group__authority", "school__authority", "asked_by")

    def of_group(self, group):
        return self.filter(group=group)

    def open(self):
        """Those for which help can still be offered, or was offered and waits for a yes."""
        offered = Exists(HelpOffer.objects.to_accept().filter(request=OuterRef("pk")))
        return self.filter(Q(asked_at__gte=open_since()) | offered, closed_at=None)

    def for_listing(self):
        """The newest first, each with the schools that were asked."""
        offers = Prefetch("offers", HelpOffer.objects.select_related("school", "offered_by").order_by("offered_at"))
        return self.select_related("school").prefetch_related(offers).order_by("-asked_at")


class HelpRequest(models.Model):
    """One school asks others of a group for help. Only they can read it."""

    SCOPE = Scope(school="school_id")
    MAY_SEE = Permission.HELP_ASK

    group = models.ForeignKey("clusters.Group", on_delete=models.CASCADE, related_name="help_requests")
    school = models.ForeignKey("clusters.School", on_delete=models.PROTECT, related_name="help_requests")
    theme = models.CharField(max_length=80)
    text = models.TextField("what would help?", max_length=2000)
    asked_by = models.ForeignKey(PERSON, on_delete=models.PROTECT, related_name="+")
    asked_at = models.DateTimeField(default=timezone.now)
    closed_at = models.DateTimeField(null=True, blank=True)

    objects = HelpRequestQuerySet.as_manager()

    def __str__(self):
        return f"{self.school.short_name}: {self.theme}"

    def get_absolute_url(self):
        return reverse("partnerships:support", args=[self.group.slug])

    @property
    def topic(self):
        """Its theme within a sentence: "help with maths"."""
        return self.theme.lower() if self.theme in ORDINARY_WORDS else self.theme

    @property
    def has_offer(self):
        """Whether a school offers help, and waits for a yes. Needs for_listing()."""
        return any(each.offered_at and not (each.accepted_at or each.declined_at) for each in self.offers.all())

    @property
    def last_day(self):
        """The last day on which help can be offered."""
        return timezone.localdate(self.asked_at) + OPEN_FOR

    @property
    def is_open(self):
        return self.closed_at is None and self.asked_at >= open_since()


class HelpOfferQuerySet(ScopedQuerySet):
    def for_guard(self):
        related = ("request__group", "request__school", "request__asked_by", "school", "offered_by", "written_for")
        return super().for_guard().select_related(*related)

    def for_listing(self):
        """With the topic and the names of the schools."""
        schools = ("request__school", "school", "written_for")
        own = ("title", "offered_at", "request__theme", "request__asked_at", "request__group__slug")
        return self.select_related("request__group", *schools).only(*own, *school_names(*schools))

    def locked(self, offer):
        """`offer` as it is now, locked with its request until the transaction ends."""
        self.select_related("request").select_for_update(no_key=True, of=("self", "request")).get(pk=offer.pk)
        return self.for_guard().get(pk=offer.pk)

    def of_group(self, group):
        return self.filter(request__group=group)

    def to_answer(self):
        """Those that wait for the school that was asked."""
        asked_lately = {"request__closed_at": None, "request__asked_at__gte": open_since()}
        return self.filter(offered_at=None, declined_at=None, **asked_lately)

    def open(self):
        """Those that the school that was asked can still answer, or answer differently."""
        asked_lately = self.filter(request__closed_at=None, request__asked_at__gte=open_since(), accepted_at=None)
        return (asked_lately | self.to_accept()).order_by("pk")

    def to_accept(self):
        """Those that wait for the school that asked."""
        return self.filter(offered_at__isnull=False, declined_at=None, accepted_at=None, request__closed_at=None)

    def waiting(self):
        """Those to which one of both schools has something to say: an offer, a yes, or whether a text is right.
        Both are still in the group."""
        members = Membership.objects.current().filter(group=OuterRef("request__group"), group__closed_at=None)
        both = [Exists(members.filter(school=OuterRef(school))) for school in ("school", "request__school")]
        return (self.to_answer() | self.to_accept() | self.filter(written_for__isnull=False, story=None)).filter(*both)

    def under_way(self):
        """Those by which two schools work together, the latest first, until both have written what changed."""
        return self.filter(accepted_at__isnull=False, story=None).order_by("-accepted_at")

    def with_story(self):
        """Those of which both schools have written what changed, the latest first."""
        told = self.filter(story__withdrawn_at=None, story__isnull=False)
        return told.select_related("request__school", "school", "story").order_by("-story__shared_at")


class HelpOffer(models.Model):
    """What one of the schools that were asked offers, and what became of it."""

    # The school that helps lends its time, as another lends a room.
    SCOPE = Scope(school="request__school_id", lender="school_id")
    MAY_SEE = Permission.HELP_VIEW

    request = models.ForeignKey(HelpRequest, on_delete=models.CASCADE, related_name="offers")
    school = models.ForeignKey("clusters.School", on_delete=models.PROTECT, related_name="help_offers")
    text = models.TextField("what can you offer?", max_length=1000, blank=True)
    offered_by = models.ForeignKey(PERSON, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    offered_at = models.DateTimeField(null=True, blank=True)
    declined_at = models.DateTimeField(null=True, blank=True)
    accepted_at = models.DateTimeField(null=True, blank=True)
    title = models.CharField(max_length=150, blank=True)
    changed = models.TextField("what changed?", max_length=4000, blank=True)
    figure = models.CharField("a figure that shows it", max_length=150, blank=True)
    written_for = models.ForeignKey(
        "clusters.School",
        on_delete=models.PROTECT,
        null=True,
        blank=True,
        related_name="+",
        help_text="The school that wrote last what changed; the other one is asked whether it is right",
    )
    story = models.OneToOneField(
        "partnerships.Story", on_delete=models.SET_NULL, null=True, blank=True, related_name="help"
    )

    objects = HelpOfferQuerySet.as_manager()

    class Meta:
        constraints = [
            models.UniqueConstraint(fields=["request", "school"], name="help_asked_once_of_a_school"),
            models.CheckConstraint(
                condition=Q(accepted_at=None) | Q(offered_at__isnull=False), name="help_offered_before_it_is_accepted"
            ),
        ]

    def __str__(self):
        return f"{self.school.short_name} helps {self.request.school.short_name} with {self.request.topic}"

    def get_absolute_url(self):
        return reverse("partnerships:help_offer", args=[self.pk])

    @property
    def can_be_answered(self):
        """Whether its school can still offer help, or take back what could still be accepted."""
        return self.request.is_open or self.is_to_accept

    @property
    def why_not_answered(self):
        """Why it can't be answered any more; empty while it can."""
        if self.can_be_answered:
            return ""
        if self.request.closed_at:
            return f"{self.request.school} no longer needs help with this."
        return f"The time to answer ended on {dates.day(self.request.last_day)}."

    @property
    def is_to_accept(self):
        """Whether it waits for the school that asked."""
        return bool(self.offered_at) and not (self.declined_at or self.accepted_at or self.request.closed_at)

    @property
    def who_asks_whom(self):
        return f"{self.request.school.short_name} asks {self.school.short_name}"

    @property
    def who_helped_whom(self):
        """Without the topic, which the group must not see."""
        return f"{self.school.short_name} helped {self.request.school.short_name}"

    def schools_of(self, user):
        """Those of both schools for which `user` speaks. For the one that asked, only its head teacher does."""
        sides = ((self.request.school, WHO_MAY[Permission.HELP_ASK]), (self.school, BUDGET_HOLDERS))
        return [school for school, roles in sides if school.pk in roles_of(user).places_with("school", roles)]

    def other(self, school):
        """The other of both schools."""
        return self.school if school == self.request.school else self.request.school


class HelpDayQuerySet(models.QuerySet):
    def of_schools(self, schools, *, since):
        """Those that any of `schools` gave or received since the day `since`."""
        return self.filter(Q(offer__school__in=schools) | Q(offer__request__school__in=schools), on__gte=since)

    def by_school(self):
        """{school's id: how many days it has "given" and "received"}."""
        found = defaultdict(Counter)
        days = self.order_by().values_list("offer__school", "offer__request__school").annotate(Sum("days"))
        for helper, helped, number in days:
            found[helper]["given"] += number
            found[helped]["received"] += number
        return found


class HelpDay(models.Model):
    """A visit, and how much of someone's time the helping school gave."""

    offer = models.ForeignKey(HelpOffer, on_delete=models.CASCADE, related_name="visits")
    on = models.DateField("date")
    days = models.DecimalField(max_digits=3, decimal_places=1)
    what = models.CharField("what did you do?", max_length=200, blank=True)
    recorded_by = models.ForeignKey(PERSON, on_delete=models.PROTECT, related_name="+")

    objects = HelpDayQuerySet.as_manager()

    class Meta:
        ordering = ["on", "pk"]
        constraints = [
            models.CheckConstraint(condition=Q(days__gt=0, days__lte=10), name="help_takes_up_to_ten_days"),
            models.UniqueConstraint(
                fields=["offer", "on"],
                name="help_once_a_day",
                violation_error_code="on",
                violation_error_message="This day is already recorded. Choose another day.",
            ),
        ]

    def __str__(self):
        return f"{dates.day(self.on)}: {self.how_long}"

    @property
    def how_long(self):
        """ "Half a day", "2 days"."""
        return "Half a day" if self.days < 1 else count(int(self.days), "day")


class StrengthsQuerySet(models.QuerySet):
    def by_school(self, schools):
        """{school's id: what it can help with}, for those of `schools` that have said so."""
        return dict(self.filter(school__in=schools).values_list("school", "themes"))


class Strengths(models.Model):
    """What a school can help others with."""

    school = models.OneToOneField("clusters.School", on_delete=models.CASCADE, primary_key=True, related_name="+")
    themes = ArrayField(models.CharField(max_length=80), default=list)

    objects = StrengthsQuerySet.as_manager()

    class Meta:
        verbose_name_plural = "strengths"

    def __str__(self):
        return ", ".join(self.themes)
