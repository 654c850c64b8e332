"""The plan by which an authority splits or merges, and what each of the others takes over."""

from datetime import timedelta

from django.conf import settings
from django.db import models
from django.db.models import Exists, OuterRef, Q
from django.urls import reverse
from django.utils import timezone

from clusters.permissions.scope import Scope, ScopedQuerySet
from clusters.permissions.table import Permission
from common import dates

PERSON = settings.AUTH_USER_MODEL
NEAR = timedelta(weeks=2)


class ReorganisationQuerySet(ScopedQuerySet):
    def for_guard(self):
        return super().for_guard().select_related("authority")

    def of_authority(self, authority):
        return self.filter(authority=authority)

    def open(self):
        """Those that can still be changed."""
        return self.filter(done_at=None, withdrawn_at=None)

    def done(self):
        """Those that took effect, the latest first."""
        return self.filter(done_at__isnull=False).select_related("authority").order_by("-done_at")

    def due(self):
        """Those whose day has come, with everyone's agreement. One that leads to an authority that ended waits for a
        change."""
        day = Q(asked_at__isnull=False, takes_effect_on__lte=timezone.localdate())
        return self.open().filter(day, ~_waits_for_a_council())

    def just_missed(self):
        """Those whose day came within the last week, and that couldn't take effect though the others were asked."""
        today = timezone.localdate()
        days = Q(asked_at__isnull=False, takes_effect_on__range=(today - timedelta(weeks=1), today))
        return self.open().filter(days, _waits_for_a_council())

    def held_up(self):
        """Those whose day is near or over, and that can't take effect as things stand."""
        near = self.open().filter(takes_effect_on__lte=timezone.localdate() + NEAR)
        return near.filter(Q(asked_at=None) | _waits_for_a_council())


def _waits_for_a_council():
    missing = Q(agreed_at=None) | Q(authority__ended_on__isnull=False)
    return Exists(ReorganisationPart.objects.filter(missing, reorganisation=OuterRef("pk")))


class Reorganisation(models.Model):
    """An authority hands over its schools and groups, or some of them, to others on a day.

    Each of them is a `part`. While no other takes the schools that nobody named, the authority keeps them and is a part
    itself; otherwise it ends."""

    SCOPE = Scope(authority="authority_id")
    MAY_SEE = Permission.AREA_RUN

    authority = models.ForeignKey("clusters.LocalAuthority", on_delete=models.PROTECT, related_name="reorganisations")
    takes_effect_on = models.DateField()
    planned_by = models.ForeignKey(PERSON, on_delete=models.PROTECT, related_name="reorganisations_planned")
    planned_at = models.DateTimeField(default=timezone.now)
    asked_at = models.DateTimeField(null=True, blank=True, help_text="When the others were last asked to agree")
    withdrawn_at = models.DateTimeField(null=True, blank=True)
    done_at = models.DateTimeField(null=True, blank=True, help_text="When it took effect")

    objects = ReorganisationQuerySet.as_manager()

    class Meta:
        constraints = [
            models.UniqueConstraint(
                fields=["authority"],
                condition=Q(done_at=None, withdrawn_at=None),
                name="reorganisation_planned_once_at_a_time",
                violation_error_message="Someone else has just started a plan for this council. Change that one.",
            ),
        ]

    def __str__(self):
        return f"Reorganisation of {self.authority}"

    def get_absolute_url(self):
        return reverse("reorganisation", kwargs={"pk": self.pk})

    @property
    def has_come(self):
        """Whether its day is today or over."""
        return self.takes_effect_on <= timezone.localdate()

    def is_due(self):
        """Whether it takes effect any moment now. One query."""
        return Reorganisation.objects.due().filter(pk=self.pk).exists()

    @property
    def why_closed(self):
        """Why it can't be changed any more; empty while it can."""
        if self.done_at:
            return f"This took effect on {dates.day(self.done_at)}."
        return f"This plan was withdrawn on {dates.day(self.withdrawn_at)}." if self.withdrawn_at else ""

    @property
    def why_agreements_stand(self):
        """Why a council can't take its agreement back any more; empty while it can."""
        too_late = "The day of the plan has come, so it’s too late to take the agreement back."
        return self.why_closed or (too_late if self.has_come else "")


class ReorganisationPartQuerySet(ScopedQuerySet):
    def for_guard(self):
        related = ("authority", "agreed_by", "reorganisation__authority", "reorganisation__planned_by")
        return super().for_guard().select_related(*related)

    def for_listing(self):
        """The authority itself, where it keeps something, after the others."""
        return self.for_guard().order_by("is_own", "pk")

    def of_others(self):
        """Without what the authority that is reorganised keeps."""
        return self.filter(is_own=False)

    def had_by(self, authority):
        """What `authority` took over from others, the latest first."""
        parts = self.for_guard().filter(authority=authority, is_own=False, reorganisation__done_at__isnull=False)
        return parts.order_by("-reorganisation__done_at")

    def to_come(self):
        """Those of plans that haven't taken effect."""
        return self.filter(reorganisation__in=Reorganisation.objects.open())

    def announced(self):
        """Those to come that their authority knows of: it was asked, or the plan added it. Soonest first."""
        known = self.to_come().of_others().filter(Q(reorganisation__asked_at__isnull=False) | Q(is_new=True))
        return known.for_guard().order_by("reorganisation__takes_effect_on", "pk")

    def to_agree(self):
        """Those whose authority was asked and hasn't agreed."""
        waiting = Reorganisation.objects.open().filter(asked_at__isnull=False)
        waiting = waiting.filter(takes_effect_on__gt=timezone.localdate())
        return self.filter(agreed_at=None, reorganisation__in=waiting)


class ReorganisationPart(models.Model):
    """What one authority takes over. `schools` are those that the plan names; `groups` those about which someone
    decided. Once it took effect, they are all that went there."""

    SCOPE = Scope(authority="authority_id")
    MAY_SEE = Permission.AREA_RUN

    reorganisation = models.ForeignKey(Reorganisation, on_delete=models.CASCADE, related_name="parts")
    authority = models.ForeignKey("clusters.LocalAuthority", on_delete=models.PROTECT, related_name="parts")
    is_own = models.BooleanField(default=False, help_text="What the authority that is reorganised keeps")
    is_new = models.BooleanField(
        default=False, db_default=False, help_text="The plan added its authority to the portal"
    )
    takes_rest = models.BooleanField(default=False, help_text="It takes the schools that the plan doesn't name")
    schools = models.ManyToManyField("clusters.School", related_name="+")
    groups = models.ManyToManyField("clusters.Group", related_name="+")
    agreed_at = models.DateTimeField(null=True, blank=True)
    agreed_by = models.ForeignKey(PERSON, on_delete=models.PROTECT, null=True, blank=True, related_name="+")

    objects = ReorganisationPartQuerySet.as_manager()

    class Meta:
        constraints = [
            models.UniqueConstraint(
                fields=["reorganisation", "authority"],
                name="reorganisation_names_an_authority_once",
                violation_error_message="This council is already in the plan.",
            ),
            models.UniqueConstraint(
                fields=["reorganisation"],
                condition=Q(takes_rest=True),
                name="reorganisation_has_one_rest",
                violation_error_code="which",
                violation_error_message="Another council is already taking all the other schools. Name the schools "
                "here, or change that one first.",
            ),
        ]

    def __str__(self):
        return f"{self.reorganisation}: {self.authority}"

    def get_absolute_url(self):
        return reverse("reorganisation_part", kwargs={"pk": self.pk})

    def can_be_corrected(self):
        """Whether its authority exists only in this plan, so that the planner may rename it and invite
        another officer. Up to three queries."""
        council = self.authority
        others = council.parts.to_come().exclude(pk=self.pk)
        return self.is_new and not (council.schools.exists() or council.groups.exists() or others.exists())


class PlannedPart(ReorganisationPart):
    """A part as the authority sees it that hands over, and that can change it."""

    SCOPE = Scope(authority="reorganisation__authority_id")

    class Meta:
        proxy = True
