"""Which schools and partners are in a group, from when until when, and which are invited to join."""

from datetime import date, timedelta

from django.conf import settings
from django.contrib.postgres.constraints import ExclusionConstraint
from django.db import models
from django.db.models import Exists, F, OuterRef, Q
from django.urls import reverse
from django.utils import timezone
from django.utils.functional import cached_property

from clusters.periods import EQUAL, OVERLAPS, PERIOD, TIME_TO_ACCEPT, Dated, DatedQuerySet, ends_after_it_starts
from clusters.permissions.roles import roles_of
from clusters.permissions.scope import Scope, ScopedQuerySet
from clusters.permissions.table import Permission, Role
from clusters.schools.models import School
from common import dates

PERSON = settings.AUTH_USER_MODEL


class MembershipQuerySet(DatedQuerySet, ScopedQuerySet):
    def of_school(self, school):
        return self.filter(school=school)

    def of_any(self, schools):
        return self.filter(school__in=schools)

    def of_schools(self):
        """Without those of partners."""
        return self.filter(school__kind=School.Kind.SCHOOL)

    def of_partners(self):
        return self.exclude(school__kind=School.Kind.SCHOOL)

    def of_clusters(self):
        """Those of clusters that are open."""
        return self.filter(group__kind="cluster", group__closed_at=None)

    def of_partnerships(self):
        return self.filter(group__kind="partnership")

    def across_borders(self):
        """Those in a group of another authority than the school's."""
        return self.exclude(group__authority=F("school__authority"))

    def movable(self):
        """Those that another school can take over: they run on, or ended only because the school closed."""
        return self.filter(Q(ends_on=None) | Q(ends_on__gt=timezone.localdate()) | Q(ended_with_school=True))

    def overlapping(self, starts_on, ends_on):
        """Those that end after `starts_on` and start before `ends_on`, which may be None."""
        return self.filter(Q(ends_on=None) | Q(ends_on__gt=starts_on), starts_on__lt=ends_on or date.max)

    def leaving_on(self, day):
        """Those that someone has arranged to end on `day`, which is still to come."""
        return self.not_ended().filter(ends_on=day, ended_with_school=False)

    def ending_today(self):
        """Those whose last day was yesterday."""
        return self.filter(ends_on=timezone.localdate())

    def asking_for_training_help(self):
        """Those whose school waits for the group's business manager to agree."""
        since = timezone.now() - TIME_TO_ACCEPT
        return self.current().filter(training_help_accepted_at=None, training_help_asked_at__gt=since)

    def with_training_help(self):
        """Those whose school lets the group's business manager book its training."""
        return self.current().filter(training_help_accepted_at__isnull=False, group__closed_at=None)

    def for_listing(self):
        return self.select_related("school__authority", "group").order_by("school__name", "school__urn")

    def with_members(self):
        """With the schools and partners of one group."""
        return self.select_related("school__authority").order_by("school__name", "school__urn", "pk")

    def with_groups(self):
        """With the name and kind of each group of one school; the latest first among those of one name."""
        of_group = [
            f"group__{column}" for column in ("name", "slug", "kind", "phase", "state", "closed_at", "features")
        ]
        rows = self.select_related("group").only("school", "starts_on", "ends_on", *of_group)
        return rows.order_by("group__name", "group_id", "-starts_on")


class Membership(Dated, models.Model):
    """A school or a partner is in a group from a day, until a day."""

    SCOPE = Scope(group="group_id", authority="group__authority_id")
    MAY_SEE = Permission.GROUP_VIEW

    group = models.ForeignKey("clusters.Group", on_delete=models.CASCADE, related_name="memberships")
    school = models.ForeignKey(School, on_delete=models.PROTECT, related_name="memberships")
    starts_on = models.DateField(default=timezone.localdate)
    ends_on = models.DateField(null=True, blank=True)
    would_end_on = models.DateField(
        null=True, blank=True, editable=False, help_text="The end that was planned before it ended with its school"
    )
    ended_with_school = models.BooleanField(
        default=False, editable=False, help_text="It ended because the school closed or another took its place"
    )
    closing_told_on = models.DateField(
        null=True, blank=True, editable=False, help_text="The school’s day of closing of which the organisers were told"
    )
    added_at = models.DateTimeField(
        null=True, blank=True, editable=False, help_text="When someone entered it, which may be long after it began"
    )
    accepted_at = models.DateTimeField(
        null=True, blank=True, editable=False, help_text="When the school’s own head teacher accepted it"
    )
    training_help_asked_at = models.DateTimeField(
        null=True,
        blank=True,
        editable=False,
        help_text="When its head teacher asked the group’s business manager to book the school’s training",
    )
    training_help_accepted_at = models.DateTimeField(
        null=True, blank=True, editable=False, help_text="Since when the business manager does"
    )

    objects = MembershipQuerySet.as_manager()

    class Meta:
        constraints = [
            ends_after_it_starts("membership_ends_after_it_starts"),
            ExclusionConstraint(
                name="membership_school_once_at_a_time",
                expressions=[("group", EQUAL), ("school", EQUAL), (PERIOD, OVERLAPS)],
                violation_error_message="This member is already in the group on those dates.",
            ),
        ]

    def __str__(self):
        return f"{self.school} in {self.group}"

    @property
    def planned_end(self):
        """What `ends_on` would be if its school had neither closed nor been followed by another."""
        return self.would_end_on if self.ended_with_school else self.ends_on

    @property
    def why_not_kept(self):
        """Why its end can't be taken back; empty if it can. Needs `school`."""
        if self.is_over:
            return f"{self.school} has already left. You can add it again."
        if self.ended_with_school:
            return f"{self.school} is leaving because it closes, or another school takes its place."
        return "" if self.ends_on else f"{self.school} isn’t leaving."


class OwnMembership(Membership):
    """A school's membership as the school's own side sees it, which can end it."""

    SCOPE = Scope(school="school_id", authority="school__authority_id")
    MAY_SEE = Permission.SCHOOL_LEAVE_GROUP

    class Meta:
        proxy = True


class SchoolInvitationQuerySet(ScopedQuerySet):
    def for_guard(self):
        return super().for_guard().select_related("group__authority", "invited_by")

    def open(self):
        """Those that can still be accepted."""
        return (
            self.unanswered().filter(expires_on__gt=timezone.localdate()).exclude(school__status=School.Status.CLOSED)
        )

    def unanswered(self):
        """Those that nobody answered or withdrew, even if they expired."""
        return self.filter(accepted_at=None, declined_at=None, withdrawn_at=None)

    def waiting_for(self, user):
        """Open ones that `user` may answer. Officers answer for schools, not for partners."""
        own = roles_of(user).places_with("school", {Role.HEAD})
        answerable = Q(school__kind=School.Kind.SCHOOL) | Q(school__in=own)
        return self.where(user, may=Permission.SCHOOL_JOIN_GROUP).open().filter(answerable, group__closed_at=None)

    def of_authority(self, authority):
        """Those of its schools."""
        return self.filter(school__authority=authority)

    def with_staying(self):
        """Each says whether it `is_to_stay`."""
        memberships = Membership.objects.filter(group=OuterRef("group"), school=OuterRef("school"))
        return self.annotate(is_to_stay=Exists(memberships.leaving_on(OuterRef("starts_on"))))

    def not_accepted(self, group):
        """Those of `group` that were not accepted, the latest first."""
        return self.filter(group=group, accepted_at=None).for_listing()

    def for_listing(self):
        return self.select_related("school__authority", "group", "invited_by").order_by("-invited_at", "-pk")


class SchoolInvitation(models.Model):
    """A school is invited to join a group. Until its head teacher or its own authority's officer accepts, it belongs to
    nothing, owes nothing and sees nothing."""

    SCOPE = Scope(school="school_id", authority="school__authority_id")
    MAY_SEE = Permission.SCHOOL_JOIN_GROUP

    group = models.ForeignKey("clusters.Group", on_delete=models.CASCADE, related_name="school_invitations")
    school = models.ForeignKey(School, on_delete=models.CASCADE, related_name="group_invitations")
    starts_on = models.DateField("member from")
    expires_on = models.DateField("first day on which it can no longer be accepted")
    invited_by = models.ForeignKey(PERSON, on_delete=models.PROTECT, related_name="schools_invited")
    invited_at = models.DateTimeField(default=timezone.now)
    accepted_at = models.DateTimeField(null=True, blank=True)
    declined_at = models.DateTimeField(null=True, blank=True)
    withdrawn_at = models.DateTimeField(null=True, blank=True)
    answered_by = models.ForeignKey(PERSON, on_delete=models.PROTECT, null=True, blank=True, related_name="+")

    objects = SchoolInvitationQuerySet.as_manager()

    class Meta:
        constraints = [
            models.UniqueConstraint(
                fields=["group", "school"],
                condition=Q(accepted_at=None, declined_at=None, withdrawn_at=None),
                name="school_invited_once_at_a_time",
                violation_error_message="This school has already been invited.",
            ),
        ]

    def __str__(self):
        return f"{self.school} invited to {self.group}"

    def get_absolute_url(self):
        return reverse("clusters:school_invitation", kwargs={"pk": self.pk})

    @cached_property
    def is_to_stay(self):
        """Whether the school is a member that would leave on its first day. One query, unless `with_staying` has
        asked."""
        memberships = Membership.objects.filter(group=self.group_id, school=self.school_id)
        return memberships.leaving_on(self.starts_on).exists()

    @property
    def answer_by(self):
        """The day to give people. One that `is_to_stay` must be accepted before the school has left."""
        return min(self.last_day, self.starts_on - timedelta(days=1)) if self.is_to_stay else self.last_day

    @property
    def last_day(self):
        """The last day on which it can be accepted."""
        return self.expires_on - timedelta(days=1)

    @property
    def problem(self):
        """Why it can no longer be answered, in a sentence; empty while it can."""
        if self.accepted_at:
            return f"{self.school} accepted this invitation on {dates.day(self.accepted_at)}."
        if self.declined_at:
            return f"{self.school} declined this invitation on {dates.day(self.declined_at)}."
        if self.withdrawn_at:
            return f"This invitation was withdrawn on {dates.day(self.withdrawn_at)}."
        if self.school.is_closed:
            return f"{self.school} is closed."
        if self.expires_on <= timezone.localdate():
            return f"This invitation expired on {dates.day(self.last_day)}. Ask {self.invited_by} to send a new one."
        return ""
