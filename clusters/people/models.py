"""Posts: what people do at schools, in groups and at authorities."""

from datetime import timedelta

from django.conf import settings
from django.contrib.postgres.constraints import ExclusionConstraint
from django.db import models
from django.db.models import Exists, F, OuterRef, Q, Value
from django.db.models.functions import Coalesce, Concat, Greatest
from django.urls import reverse
from django.utils import timezone

from accounts.models import Invitation
from clusters.periods import (
    EQUAL,
    OVERLAPS,
    PERIOD,
    TIME_TO_ACCEPT,
    Dated,
    DatedQuerySet,
    ends_after_it_starts,
    oldest_to_accept,
)
from clusters.permissions.roles import BUDGET_HOLDERS
from clusters.permissions.scope import PARTS, Scope, ScopedQuerySet
from clusters.permissions.table import (
    AT_PARTNERS,
    AUTHORITY_JOBS,
    BOARD,
    GOVERNORS,
    GROUP_JOBS,
    OVERSEERS,
    SOLE,
    Job,
    Permission,
    job_name,
)
from common import dates
from common.wording import lower_first

PERSON = settings.AUTH_USER_MODEL
# Time enough to elect or appoint someone at the next meeting of a governing body, which meets each half term.
TERM_NOTICE = timedelta(days=60)
A_WEEK = timedelta(days=7)


class Category(models.TextChoices):
    """How a governor came to the governing body."""

    PARENT = "parent", "Parent governor"
    STAFF = "staff", "Staff governor"
    CO_OPTED = "co_opted", "Co-opted governor"
    LOCAL_AUTHORITY = "authority", "Local authority governor"
    FOUNDATION = "foundation", "Foundation governor"
    PARTNERSHIP = "partnership", "Partnership governor"
    TRUST = "trust", "Appointed by the trust"
    ASSOCIATE = "associate", "Associate member"


class PostQuerySet(DatedQuerySet, ScopedQuerySet):
    def of_parts(self, group, *, user):
        """What `user` does in the working parties and networks of `group`."""
        parts = {"group__managed_by": group, "group__kind__in": PARTS, "group__closed_at": None}
        return self.filter(user=user, **parts).select_related("group").order_by("group__name", "pk")

    def in_groups(self):
        return self.filter(group__isnull=False)

    def on(self, day):
        """Those that count on `day`. One that its person has not accepted gives nobody anything."""
        return self.held_or_offered(day).filter(accepted_at__isnull=False)

    def held_or_offered(self, day=None):
        """Those of `day` (today), with those that wait for their person's answer."""
        return super().on(day or timezone.localdate())

    def accepted(self):
        """Those whose person accepted them and still has an account."""
        return self.filter(accepted_at__isnull=False, user__is_active=True)

    def offered(self):
        """Those that wait for their person's answer."""
        return self.not_ended().filter(accepted_at__isnull=True)

    def just_withdrawn(self, *, since):
        """Those offered `since` then that nobody can accept any more."""
        over = Q(ends_on__lte=Greatest(F("starts_on"), timezone.localdate()))
        return self.filter(over, accepted_at=None, offered_at__gt=since)

    def not_expired(self):
        """Those offered so lately that their person can still accept them."""
        return self.offered().filter(offered_at__gte=oldest_to_accept())

    def of_staff(self):
        """Without those of governors, who don't work at their school."""
        return self.exclude(job__in=BOARD)

    def at_same_school(self, post):
        """The other jobs that the person of `post` has at its school, and isn't leaving."""
        theirs = self.filter(user=post.user_id, school=post.school_id).exclude(pk=post.pk)
        return theirs.not_ended().accepted().staying()

    def leading_a_school(self):
        """Those whose people lead a school today, and can leave a note for the next person."""
        return self.current().accepted().filter(job__in=BUDGET_HOLDERS, school__isnull=False)

    def offered_to(self, user):
        """Those that `user` can still accept."""
        offers = self.not_expired().filter(user=user)
        return offers.select_related("school", "group", "authority", "offered_by").order_by("pk")

    def unanswered(self):
        """Those that their person can still answer, because support has neither closed their account nor withdrawn the
        link."""
        label = Concat(Value("clusters.post:"), OuterRef("pk"), output_field=models.CharField())
        withdrawn = Invitation.objects.filter(
            user=OuterRef("user"), about=label, withdrawn_at__gt=OuterRef("offered_at")
        )
        return self.offered().exclude(user__joined_at__isnull=False, user__is_active=False).exclude(Exists(withdrawn))

    def to_remind(self):
        """Offers that nobody answered for a week, and two weeks after a first reminder."""
        now = timezone.now()
        again = Q(reminded_at__gt=F("offered_at"), reminded_at__lte=now - 2 * A_WEEK)
        first = Q(offered_at__lte=now - A_WEEK) & (Q(reminded_at=None) | Q(reminded_at__lt=F("offered_at")))
        return self.unanswered().filter(first | again, offered_at__gte=oldest_to_accept(), group__closed_at=None)

    def not_replaced(self):
        """Without offers of a job that usually one person has, where someone else has accepted it since. A head teacher
        who signs up late doesn't replace their successor."""
        later = Post.objects.not_ended().accepted().filter(accepted_at__gte=OuterRef("offered_at"))
        begins = OuterRef("starts_on")
        later = later.filter(Q(pk__gt=OuterRef("pk")) | Q(starts_on__gte=begins) | Q(accepted_at__date__gte=begins))
        later = later.filter(Q(ends_on=None) | Q(ends_on__gt=begins), school=OuterRef("school"))
        return self.filter(~Q(job__in=SOLE) | ~Exists(later.filter(job=OuterRef("job"))))

    def expired_by_first_week(self):
        """Offers at schools whose posts began in the last week and that have expired, as those for September do in
        August, of which nobody has been told."""
        today = timezone.localdate()
        offers = self.unanswered().not_replaced().filter(school__isnull=False, starts_on__range=(today - A_WEEK, today))
        offers = offers.filter(offered_at__lt=oldest_to_accept())
        return offers.exclude(reminded_at__date__gte=F("starts_on"))

    def unanswered_heads_of(self, authority, *, but=None):
        """Those who were invited to lead a school of `authority` and got no email about it in the last day, `but` one
        person."""
        lately = timezone.now() - timedelta(days=1)
        schools = {"school__authority": authority, "school__kind": "school"}
        posts = self.unanswered().not_replaced().exclude(user=but).exclude(school__status="closed")
        posts = posts.filter(job=Job.HEAD, offered_at__lt=lately, **schools)
        return posts.exclude(reminded_at__gte=lately).select_related("school", "user").order_by("school__name", "pk")

    def unanswered_in_groups_of(self, authority, since):
        """Those in groups of `authority` that were offered before `since` and wait for an answer, the oldest first."""
        rows = self.offered().filter(group__authority=authority, offered_at__lte=since)
        return rows.select_related("group", "user").order_by("offered_at")

    def for_guard(self):
        """With the person and the place, which every page about one of them names."""
        return super().for_guard().select_related("user", "school", "group", "authority", "offered_by")

    def locked(self, post):
        """`post` as it is now, locked until the transaction ends."""
        # Alone first: rows joined to it would be read as they were before the wait.
        self.select_for_update(no_key=True).get(pk=post.pk)
        return self.for_guard().get(pk=post.pk)

    def governors_of(self, authority):
        """The governors and clerks of the schools of `authority`, invited ones among them, by name."""
        posts = self.not_ended().not_called_off().filter(school__authority=authority, job__in=GOVERNORS)
        return posts.select_related("user", "school").order_by("user__name", "pk")

    def as_governor(self, user):
        """What `user` does today as a governor or clerk, with the schools."""
        held = self.current().accepted().filter(user=user, job__in=GOVERNORS)
        return held.select_related("school").order_by("school__name", "pk")

    def business_managers_for(self, school, *, but):
        """The business managers of the groups that `school` is in, other than the person `but`."""
        groups = {"group__closed_at": None, "group__memberships__in": school.memberships.current()}
        posts = self.current().accepted().filter(job=Job.CLUSTER_SBM, **groups).exclude(user=but)
        return posts.select_related("user", "group").order_by("group__name", "user__name", "pk")

    def by_name(self):
        """With their people, in the order of `User.objects.by_name()`."""
        return self.select_related("user").order_by("user__name", "user__email", "pk")

    def for_listing(self):
        """With their people, by job and name."""
        return self.select_related("user").order_by("job", "user__name", "pk")

    def usually_held_alone_at(self, schools):
        """The jobs at `schools` that one person usually has, such as head teacher, each with its person and school."""
        return self.filter(school__in=schools, job__in=SOLE).select_related("user", "school").order_by("pk")

    def at_address(self, email):
        """Those of the person who signs in with `email`. Addresses are kept in lower case, and `iexact` can't use their
        index."""
        return self.filter(user__email=email.lower()).select_related("user")

    def that_follow(self, post):
        """The same job of the same person, still to begin, at the schools that are confirmed to follow that of `post`.
        What a school that is open already has given them from before the old one closes is no part of the move."""
        if not post.school_id:
            return self.none()
        today, links = timezone.localdate(), post.school.successions.confirmed().values("successor")
        moves = Q(school__opened_on__gt=today) | Q(starts_on__gt=post.school.closes_on or today)
        return self.not_ended().filter(moves, school__in=links, user=post.user_id, job=post.job, starts_on__gt=today)

    def still_there_on(self, day):
        """Those that haven't ended and won't have by `day`. A term of office may be renewed until it's over."""
        return self.not_ended().filter(Q(ends_on=None) | Q(job__in=GOVERNORS) | Q(ends_on__gt=day))

    def beside(self, post):
        """Other people's with the same job at the same place as `post`, the longest held first."""
        same = self.filter(job=post.job, school=post.school_id, group=post.group_id, authority=post.authority_id)
        return same.exclude(user=post.user_id).select_related("user").order_by("starts_on", "pk")

    def of_council(self, authority):
        """Those that are held or offered at `authority` itself."""
        return self.not_ended().filter(authority=authority).for_listing()

    def without_post_at(self, authorities):
        """Those whose person has no post at any of `authorities`, nor is invited to one."""
        there = Post.objects.not_ended().filter(authority__in=authorities)
        return self.exclude(user__in=there.values("user"))

    def staying(self):
        """Those that nobody is leaving. A term of office counts until its end is announced, as it may be renewed."""
        return self.filter(Q(ends_on=None) | Q(job__in=GOVERNORS) & ~Q(term_told_on=F("ends_on")))

    def with_term_ending(self):
        """Terms of office that end within TERM_NOTICE, of people who joined, about which nobody was told yet."""
        today = timezone.localdate()
        soon = self.filter(job__in=GOVERNORS, ends_on__gt=today, ends_on__lte=today + TERM_NOTICE)
        soon = soon.exclude(school__closes_on__lt=F("ends_on"))  # nobody is elected again there
        same = Post.objects.accepted().filter(user=OuterRef("user"), school=OuterRef("school"), job=OuterRef("job"))
        soon = soon.exclude(Exists(same.filter(starts_on=OuterRef("ends_on"))))  # they have been elected again
        return soon.filter(Q(term_told_on=None) | ~Q(term_told_on=F("ends_on"))).accepted()


class Post(Dated, models.Model):
    """A person's job at one school, in one group or at one authority. Until they accept it, it gives nobody anything.

    For governors and clerks, `ends_on` is the day after their term of office, and `term_told_on` the `ends_on` about
    which people were told. A post in a group is handed over by offering the same one to someone else: it `replaces`
    the other as soon as they accept."""

    SCOPE = Scope(
        person="user_id",
        school="school_id",
        group="group_id",
        authority=("authority_id", "school__authority_id", "group__authority_id"),
        part_of="group__managed_by_id",
    )
    MAY_SEE = Permission.POST_VIEW

    user = models.ForeignKey(PERSON, on_delete=models.PROTECT, related_name="posts")
    school = models.ForeignKey("clusters.School", on_delete=models.PROTECT, null=True, blank=True, related_name="posts")
    group = models.ForeignKey("clusters.Group", on_delete=models.CASCADE, null=True, blank=True, related_name="posts")
    authority = models.ForeignKey(
        "clusters.LocalAuthority", on_delete=models.PROTECT, null=True, blank=True, related_name="posts"
    )
    job = models.CharField(max_length=60, help_text="One of Job, or one that the school’s council added")
    starts_on = models.DateField(default=timezone.localdate)
    ends_on = models.DateField(null=True, blank=True)
    term_told_on = models.DateField(null=True, blank=True, editable=False)
    notice_at = models.DateTimeField("resigned or removed at", null=True, blank=True, editable=False)
    lapses_on = models.DateField(
        null=True, blank=True, editable=False, help_text="When it ends because its person’s school has closed"
    )
    interests_asked_on = models.DateField(null=True, blank=True, editable=False)
    category = models.CharField(
        "type of governor", max_length=15, choices=Category, blank=True, default="", db_default=""
    )
    name = models.CharField(
        max_length=120,
        blank=True,
        editable=False,
        help_text="As whoever invited them typed it; shown until they accept",
    )
    offered_by = models.ForeignKey(PERSON, on_delete=models.PROTECT, null=True, editable=False, related_name="+")
    offered_at = models.DateTimeField(default=timezone.now, editable=False)
    reminded_at = models.DateTimeField(null=True, editable=False)
    accepted_at = models.DateTimeField(null=True, blank=True, editable=False)
    replaces = models.ForeignKey("self", on_delete=models.CASCADE, null=True, editable=False, related_name="successors")
    note = models.TextField(blank=True, editable=False, help_text="What its last holder wants the next person to know")

    objects = PostQuerySet.as_manager()

    class Meta:
        constraints = [
            ends_after_it_starts("post_ends_after_it_starts"),
            models.CheckConstraint(
                condition=~Q(job__in=GROUP_JOBS + AUTHORITY_JOBS) & Q(school__isnull=False, group=None, authority=None)
                | Q(job__in=GROUP_JOBS, school=None, group__isnull=False, authority=None)
                | Q(job__in=AUTHORITY_JOBS, school=None, group=None, authority__isnull=False),
                name="post_at_one_place_that_has_the_job",
            ),
            models.CheckConstraint(
                condition=Q(category__in=["", *Category.values]),
                name="post_category_is_known",
            ),
            # The job says whether the id is that of a school, a group or an authority.
            ExclusionConstraint(
                name="post_once_at_a_time",
                expressions=[
                    ("user", EQUAL),
                    ("job", EQUAL),
                    (Coalesce("school", "group", "authority", output_field=models.BigIntegerField()), EQUAL),
                    (PERIOD, OVERLAPS),
                ],
                violation_error_code="email",
                violation_error_message="This person already has this role on those dates.",
            ),
            models.UniqueConstraint(
                fields=["replaces"],
                condition=Q(accepted_at=None, ends_on=None),
                name="post_handed_over_once_at_a_time",
                violation_error_message="This is already being handed over.",
            ),
        ]
        indexes = [
            models.Index(fields=["user", "ends_on"], name="post_of_person"),
            # Without it, PostgreSQL looks for a rare job by reading all of the index of post_once_at_a_time.
            models.Index(fields=["job"], name="post_of_job"),
        ]

    def __str__(self):
        return f"{self.job_name}, {self.place}"

    @classmethod
    def at(cls, place, **fields):
        """A new one at `place`: a School, a Group or a LocalAuthority."""
        name = place._meta.model_name
        return cls(**{"authority" if name == "localauthority" else name: place}, **fields)

    @property
    def place(self):
        """The school, group or authority."""
        return self.school or self.group or self.authority

    @property
    def is_part(self):
        """Whether it is in a working party or a network. Needs the group."""
        return bool(self.group_id) and self.group.is_part

    @property
    def job_name(self):
        """ "Head teacher"."""
        return job_name(self.job, self.school.kind if self.school_id and self.job in AT_PARTNERS else "school")

    @property
    def job_in_text(self):
        """ "head teacher", but "SENCO"."""
        return lower_first(self.job_name)

    @property
    def answer_url(self):
        """Where its person accepts or declines it."""
        return reverse("answer_post", kwargs={"pk": self.pk})

    @property
    def title(self):
        """ "head teacher at Moss Bank Primary School", "organiser of North cluster"."""
        return f"{self.job_in_text} {'of' if self.group_id else 'at'} {self.place}"

    @property
    def question(self):
        """What its person is asked. At a school they often have the job already."""
        has_it = self.school_id and not self.is_to_come
        return f"{'Are you' if has_it else 'Will you be'} {self.title}?"

    @property
    def holder(self):
        """The person's name. Until they accept, whoever knows an address learns no name from it."""
        if self.accepted_at:
            return str(self.user)
        return self.name or (self.user.email if self.user.has_joined and not self.replaces_id else str(self.user))

    @property
    def status(self):
        """What keeps its person from acting; empty if nothing does. Whoever invites an address mustn't learn from it
        whether there is an account."""
        if self.has_holder:
            return ""
        return "account closed" if self.accepted_at else "hasn’t accepted yet"

    @property
    def last_day_to_accept(self):
        return timezone.localdate(self.offered_at) + TIME_TO_ACCEPT - timedelta(days=1)

    @property
    def latest_start(self):
        """The latest day to which its start can be corrected: what its person has done here stays within it."""
        return max(self.starts_on, timezone.localdate(self.offered_at))

    @property
    def has_expired(self):
        """Whether it was offered so long ago that nobody can accept it any more."""
        return self.accepted_at is None and self.last_day_to_accept < timezone.localdate()

    @property
    def has_holder(self):
        """Whether someone who can sign in has accepted it."""
        return self.accepted_at is not None and self.user.is_active

    @property
    def is_offered(self):
        """Whether it waits for its person's answer."""
        return self.accepted_at is None and not self.is_over

    @property
    def is_held(self):
        """Whether it is held today."""
        return self.accepted_at is not None and not self.is_to_come and not self.is_over

    @property
    def has_term(self):
        """Whether it is held for a term of office."""
        return self.job in GOVERNORS

    @property
    def problem(self):
        """Why it can't be accepted or declined (any more), in a sentence; empty while it can."""
        if self.accepted_at:
            return f"{self.user} accepted this on {dates.day(self.accepted_at)}."
        if self.is_over:
            return f"This invitation to be {self.title} is no longer open."
        if self.place.is_closed:
            return f"{self.place} is closed."
        if self.has_expired:
            return f"This invitation expired on {dates.day(self.last_day_to_accept)}. Ask for a new one."
        return ""

    @property
    def news(self):
        """ "is now head teacher at Moss Bank", or "will be … from Wednesday 1 September 2027"."""
        return f"will be {self.title} from {dates.day(self.starts_on)}" if self.is_to_come else f"is now {self.title}"

    @property
    def has_handover(self):
        """Whether its holder can write a note for the next person."""
        return bool(self.school_id) and self.job in BUDGET_HOLDERS

    def is_given_up_by(self, day):
        """Whether its holder has left already, or will have on `day`."""
        return bool(self.ends_on) and (self.ends_on <= day or bool(self.is_over and self.notice_at))

    def can_be_ended_by(self, user):
        """Whether `user` may end it, or set its term."""
        return user.has_perm(Permission.POST_CHANGE, self) and self.may_be_changed_by(user)

    def may_be_changed_by(self, user):
        """Whether `user`, who has POST_CHANGE, may change or end this very post. Leaders, those who oversee them, and
        organisers are changed by those who invite leaders, by themselves, and before they accept by who invited them.
        """
        is_protected = self.job in OVERSEERS or (self.job == Job.ORGANISER and self.accepted_at is not None)
        is_own = user.pk == self.user_id or (self.is_offered and user.pk == self.offered_by_id)
        return not is_protected or is_own or user.has_perm(Permission.LEADER_INVITE, self)
