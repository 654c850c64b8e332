"""Groups, who is in them, and what happened. Django finds the models of every feature here."""

from django.conf import settings
from django.contrib.postgres.expressions import ArraySubquery
from django.contrib.postgres.fields import ArrayField
from django.core.exceptions import ValidationError
from django.db import models
from django.db.models import Avg, Case, OuterRef, Prefetch, Q, When
from django.db.models.functions import Lower
from django.urls import reverse
from django.utils import timezone
from django.utils.functional import cached_property

from clusters.area.models import LocalAuthority
from clusters.grants.models import Grant
from clusters.interests.models import Declaration
from clusters.memberships.models import Membership, OwnMembership, SchoolInvitation
from clusters.people.models import Post
from clusters.permissions.roles import roles_for, roles_of
from clusters.permissions.scope import PARTS, Scope, ScopedQuerySet
from clusters.permissions.table import AUTHORITY_JOBS, GROUP_JOBS, Job, Permission, Profile, Role, job_name
from clusters.qualifications.models import Qualification
from clusters.register.models import ImportRun
from clusters.reorganisations.models import PlannedPart, Reorganisation, ReorganisationPart
from clusters.requests.models import GroupRequest, RequestMessage
from clusters.schools.models import School
from clusters.successions.models import Succession
from clusters.transfers.models import Transfer
from common import dates
from common.validators import refuse_links
from common.wording import count, listed, lower_first
from outbox.models import label_of

__all__ = [
    "Declaration",
    "Grant",
    "Group",
    "GroupRequest",
    "HistoryLine",
    "ImportRun",
    "LocalAuthority",
    "Membership",
    "OwnMembership",
    "PlannedPart",
    "Post",
    "Qualification",
    "Reorganisation",
    "ReorganisationPart",
    "RequestMessage",
    "School",
    "SchoolInvitation",
    "Succession",
    "Transfer",
]


class GroupQuerySet(ScopedQuerySet):
    def for_guard(self):
        return super().for_guard().select_related("authority")

    def clusters(self):
        return self.filter(kind=Group.Kind.CLUSTER)

    def governor_groups(self):
        return self.filter(kind=Group.Kind.GOVERNORS)

    def partnerships(self):
        return self.filter(kind=Group.Kind.PARTNERSHIP)

    def active(self):
        return self.filter(closed_at__isnull=True)

    def closed(self):
        return self.filter(closed_at__isnull=False)

    def of_authority(self, authority):
        return self.filter(authority=authority)

    def joined_by(self, schools):
        """Those in which any of `schools` is today."""
        return self.filter(pk__in=Membership.objects.current().filter(school__in=schools).values("group"))

    def read_by(self, user):
        """Those whose papers `user` reads without being in them, by name."""
        groups = roles_for(user, {Role.READER}).places_with("group", {Role.READER})
        return self.filter(pk__in=groups).order_by("name")

    def own_first(self, user):
        """Clusters first, and those of the schools of `user` before others: there they most often start something."""
        first = Q(kind=Group.Kind.CLUSTER), Q(pk__in=list(roles_of(user).budgets))
        return self.order_by(*(Case(When(each, then=0), default=1) for each in first), "name", "pk")

    def beside(self, groups):
        """Open groups of the same kind as `groups`, without these, by name."""
        kinds = {group.kind for group in groups}
        return self.active().filter(kind__in=kinds).exclude(pk__in=[group.pk for group in groups]).order_by("name")

    def matched_to(self, group):
        """The cluster of a governor group, and the governor group of a cluster."""
        return self.active().filter(Q(pk=group.matched_cluster_id) | Q(matched_cluster=group.pk))

    def for_listing(self):
        """By name, each with its authority and its size."""
        return self.with_size().select_related("authority")

    def with_size(self):
        """By name, each with how many schools and partners are in it today."""
        kinds = Membership.objects.current().filter(group=OuterRef("pk")).values("school__kind")
        return self.annotate(member_kinds=ArraySubquery(kinds)).order_by("name", "pk")

    def for_map(self):
        """As for_listing, each with where its schools lie on average."""
        return self.for_listing().annotate(
            easting=Avg("memberships__school__easting"), northing=Avg("memberships__school__northing")
        )

    def with_organisers(self):
        """With `organisers`: the posts of those who organise each group, invited people among them."""
        posts = (
            Post.objects.held_or_offered().filter(job=Job.ORGANISER).select_related("user").order_by("starts_on", "pk")
        )
        return self.prefetch_related(Prefetch("posts", posts, to_attr="organisers"))

    def locked(self):
        """Locked in the order of their ids, so that people who change several groups at once never wait in a circle."""
        return self.select_for_update(no_key=True, of=("self",)).order_by("pk")

    def lock_open(self, group):
        """Lock `group` until the transaction ends, so that nobody closes it meanwhile, and return it. Raises
        ValidationError if it is closed."""
        group = self.locked().get(pk=group.pk)
        if group.why_closed:
            raise ValidationError(group.why_closed)
        return group


class Group(models.Model):
    """Anything that meets, decides and shares: the unit of membership, permission and money.

    One table holds every kind, so that a meeting, an invoice or a document has one foreign key, `group`."""

    SCOPE = Scope(group="pk", authority="authority_id", part_of="managed_by_id")
    MAY_SEE = Permission.GROUP_VIEW

    class Kind(models.TextChoices):
        CLUSTER = "cluster", "Cluster"
        GOVERNORS = "governors", "Governor group"
        PARTNERSHIP = "partnership", "Partnership"
        WORKING_PARTY = "working_party", "Working party"
        NETWORK = "network", "Network"

    class Phase(models.TextChoices):
        PRIMARY = "primary", "Primary"
        SECONDARY = "secondary", "Secondary"
        ALL = "all", "All phases"

    class State(models.TextChoices):
        PROPOSED = "proposed", "Proposed"
        ESTABLISHED = "established", "Established"
        DORMANT = "dormant", "Dormant"

    class Feature(models.TextChoices):
        """What a group can use besides meetings, training, costs and sharing. Partnerships use all of it, but most have
        no money to award."""

        PLAN = "plan", "A plan for the year: what schools need, and what you do about it"
        AUDIT = "audit", "An audit of need: once a year each school chooses what it needs most"
        SUPPORT = "support", "Schools helping schools: one asks, others offer"
        STORIES = "stories", "Stories of what went well"
        NUMBERS = "numbers", "Numbers that schools count, such as exclusions or club places"
        MOVING_UP = "moving_up", "Lists for pupils who move up"
        FUNDING = "funding", "Money to award: schools ask for it, and a panel decides"

    kind = models.CharField(max_length=15, choices=Kind)
    authority = models.ForeignKey(LocalAuthority, on_delete=models.PROTECT, related_name="groups")
    name = models.CharField(max_length=120, validators=[refuse_links])
    slug = models.SlugField(max_length=140, unique=True)
    purpose = models.TextField(max_length=5000, blank=True)
    seats = ArrayField(
        models.CharField(max_length=60),
        default=list,
        help_text="The posts whose holders sit in this group",
    )
    seats_added_on = models.DateField(null=True, blank=True, editable=False)
    profile = models.CharField("rules it follows", max_length=20, choices=Profile, default=Profile.INFORMAL)
    managed_by = models.ForeignKey("self", on_delete=models.SET_NULL, null=True, blank=True, related_name="manages")
    phase = models.CharField(max_length=10, choices=Phase, blank=True, help_text="Of a cluster")
    area = models.CharField(max_length=120, blank=True, help_text="Of a cluster")
    matched_cluster = models.OneToOneField(
        "self",
        on_delete=models.PROTECT,
        null=True,
        blank=True,
        related_name="governor_group",
        help_text="Of a governor group",
        error_messages={"unique": "This cluster has a governor group already. Choose another cluster, or none"},
    )
    state = models.CharField(max_length=12, choices=State, blank=True, help_text="Of a governor group")
    summary = models.CharField(
        max_length=250, blank=True, help_text="What it is, in one or two sentences, for the list of partnerships"
    )
    values = ArrayField(models.CharField(max_length=200), default=list, blank=True)
    constitution = models.TextField(blank=True, help_text="Markdown")
    features = ArrayField(
        models.CharField(max_length=20, choices=Feature), default=list, db_default=[], blank=True, editable=False
    )
    created_at = models.DateTimeField(default=timezone.now, editable=False)
    closed_at = models.DateTimeField(null=True, blank=True)
    version = models.PositiveIntegerField(default=1, editable=False)

    objects = GroupQuerySet.as_manager()

    class Meta:
        ordering = ["name"]
        constraints = [
            models.UniqueConstraint(
                "authority",
                Lower("name"),
                name="group_name_once_per_authority",
                violation_error_code="name",
                violation_error_message="There’s already a group with this name. Choose another name.",
            ),
            models.CheckConstraint(
                condition=Q(kind__in=["cluster", "governors", "partnership", "working_party", "network"]),
                name="group_kind_is_known",
            ),
            models.CheckConstraint(condition=Q(profile__in=Profile.values), name="group_profile_is_known"),
            models.CheckConstraint(
                condition=~Q(seats__overlap=GROUP_JOBS + AUTHORITY_JOBS), name="group_seats_are_known"
            ),
            models.CheckConstraint(
                condition=Q(kind="cluster", phase__in=["primary", "secondary", "all"])
                | ~Q(kind="cluster") & Q(phase=""),
                name="group_has_a_phase_if_a_cluster",
            ),
            models.CheckConstraint(
                condition=Q(kind="governors", state__in=["proposed", "established", "dormant"])
                | ~Q(kind="governors") & Q(state="", matched_cluster__isnull=True),
                name="group_has_a_state_if_of_governors",
            ),
        ]

    def __str__(self):
        return self.name

    def get_absolute_url(self):
        return reverse("group", kwargs={"slug": self.slug})

    @property
    def members_url(self):
        """The page that lists its members."""
        return reverse("partnerships:membership", args=[self.slug]) if self.is_partnership else self.get_absolute_url()

    @property
    def short_name(self):
        """As its schools say it: "North" for North primary cluster."""
        return self.name.removesuffix(" cluster").removesuffix(" primary")

    @cached_property
    def school_count(self):
        """Needs `with_size()`, unless whoever counted them sets it."""
        return self.member_kinds.count(School.Kind.SCHOOL)

    @property
    def partner_count(self):
        """Needs `with_size()`."""
        return len(self.member_kinds) - self.school_count

    @property
    def size(self):
        """ "16 schools and 2 organisations". Needs `with_size()`."""
        counts = [(self.school_count, "school"), (self.partner_count, "organisation")]
        return listed([count(number, noun) for number, noun in counts if number] or ["No members yet"])

    @property
    def full_kind(self):
        """ "Primary cluster", "Governor group", "Proposed governor group" or "Partnership"."""
        state = "" if self.state == self.State.ESTABLISHED else self.get_state_display()
        detail = "All-phase" if self.phase == self.Phase.ALL else self.get_phase_display() or state
        return f"{detail} {self.get_kind_display().lower()}" if detail else self.get_kind_display()

    @property
    def is_cluster(self):
        return self.kind == self.Kind.CLUSTER

    @property
    def is_part(self):
        return self.kind in PARTS

    @property
    def is_partnership(self):
        return self.kind == self.Kind.PARTNERSHIP

    @property
    def features_in_use(self):
        always = set(Group.Feature.values) - {Group.Feature.FUNDING} if self.is_partnership else set()
        return always | set(self.features)

    @property
    def is_closed(self):
        return self.closed_at is not None

    @property
    def why_closed(self):
        """Why nothing can be added or changed any more; empty if it can."""
        if not self.closed_at:
            return ""
        return f"{self} was closed on {dates.day(self.closed_at)}, so nothing can be added or changed."

    @property
    def seats_in_text(self):
        """ "head teacher and SENCO"."""
        return listed([lower_first(job_name(seat)) for seat in self.seats]) if self.seats else ""


class HistoryLineQuerySet(models.QuerySet):
    def of_group(self, group):
        return self.filter(group=group)

    def of_school(self, school):
        return self.filter(school=school)

    def about(self, row):
        """Lines about `row`, a row of the database or its label such as "ledger.invoice:17"."""
        return self.filter(about=label_of(row))


class HistoryLine(models.Model):
    """Who did what, when, to which group or school. A trigger refuses to change or delete a line."""

    at = models.DateTimeField(default=timezone.now)
    actor = models.ForeignKey(
        settings.AUTH_USER_MODEL, on_delete=models.PROTECT, null=True, blank=True, related_name="history"
    )
    actor_name = models.CharField(max_length=120, default="The portal", help_text="What they were called on that day")
    text = models.CharField(max_length=400, help_text="A sentence without its subject: “booked a meeting on …”")
    about = models.CharField(max_length=80, blank=True, help_text="Such as meetings.meeting:17")
    group = models.ForeignKey(Group, on_delete=models.PROTECT, null=True, blank=True, related_name="history")
    school = models.ForeignKey(School, on_delete=models.PROTECT, null=True, blank=True, related_name="history")
    authority = models.ForeignKey(
        LocalAuthority, on_delete=models.PROTECT, null=True, blank=True, related_name="history"
    )

    objects = HistoryLineQuerySet.as_manager()

    class Meta:
        indexes = [
            models.Index(fields=["group", "-id"], name="history_of_group"),
            models.Index(fields=["school", "-id"], name="history_of_school"),
            models.Index(fields=["about", "-id"], name="history_about"),
        ]

    def __str__(self):
        return f"{self.actor_name} {self.text}"
