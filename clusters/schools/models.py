"""The schools and partners that are members of groups."""

from datetime import timedelta

from django.apps import apps
from django.contrib.postgres.fields import ArrayField
from django.contrib.postgres.indexes import GinIndex, OpClass
from django.contrib.postgres.search import TrigramSimilarity
from django.db import models
from django.db.models import Case, Exists, F, Func, OuterRef, Prefetch, Q, Subquery, Value, When
from django.db.models.functions import Lower, Upper
from django.urls import reverse
from django.utils import timezone
from django.utils.functional import cached_property

from clusters.permissions.roles import BUDGET_HOLDERS
from clusters.permissions.scope import Scope, ScopedQuerySet
from clusters.permissions.table import GOVERNORS, Job
from clusters.schools.search import BARE_NAMES, NUMBER_IN_A_LIST, name_match, postcode, searchable, words_to_find
from common.wording import count, short_school_name, told_apart


def _posts_of_heads():
    return apps.get_model("clusters", "Post").objects.filter(job=Job.HEAD)


def _heads():
    """The posts of those who are head teacher of a school today."""
    return _posts_of_heads().current().accepted().filter(school=OuterRef("pk"))


def _cluster_memberships():
    """A school's memberships of the clusters that it is in today, or will be."""
    memberships = apps.get_model("clusters", "Membership").objects.not_ended().filter(school=OuterRef("pk"))
    return memberships.filter(group__kind="cluster", group__closed_at=None)


def _is_followed():
    """Whether someone has confirmed that another school follows a school."""
    links = apps.get_model("clusters", "Succession").objects.filter(predecessor=OuterRef("pk"))
    return Exists(links.confirmed())


class SchoolQuerySet(ScopedQuerySet):
    def for_guard(self):
        return super().for_guard().select_related("authority")

    def schools(self):
        """Without colleges, council teams and other partners."""
        return self.filter(kind=School.Kind.SCHOOL)

    def partners(self):
        """The members that aren't schools, by name."""
        return self.exclude(kind=School.Kind.SCHOOL).order_by("name", "pk")

    def of_authority(self, authority):
        return self.filter(authority=authority)

    def outside(self, authority):
        return self.exclude(authority=authority)

    def called(self, name):
        return self.filter(Q(name__iexact=name) | Q(local_name__iexact=name))

    def led(self):
        """Those where someone is head teacher today."""
        return self.filter(Exists(_heads()))

    def other_than(self, school):
        return self.exclude(pk=school.pk)

    def open(self):
        """Schools that take part: open, or open but proposed to close."""
        return self.schools().filter(status__in=[School.Status.OPEN, School.Status.PROPOSED_TO_CLOSE])

    def not_closed(self):
        """Open schools and those proposed to open, as a new academy still is while the register is late."""
        return self.schools().exclude(status=School.Status.CLOSED)

    def still_named(self):
        """Without closed schools that were never in a group, in no order. The others stay in minutes and statements."""
        memberships = apps.get_model("clusters", "Membership").objects.filter(school=OuterRef("pk"))
        return self.exclude(~Exists(memberships), status=School.Status.CLOSED).order_by()

    def still_open(self):
        """Open schools, without those whose successor has taken over while the register is late."""
        return self.open().exclude(_is_followed(), closes_on__lt=timezone.localdate())

    def going_on(self):
        """Those that haven't closed, and that no other school is confirmed to replace."""
        links = apps.get_model("clusters", "Succession").objects.filter(predecessor=OuterRef("pk"))
        return self.exclude(Exists(links.replacing())).exclude(status=School.Status.CLOSED)

    def move_to(self, authority, **values):
        """Give them to `authority` from today. Earlier use is still charged under their old council. A school
        whose number is taken there gets its old council's code before it: 801/2001."""
        taken = authority.schools.exclude(register_number="").exclude(pk__in=self).values("register_number")
        for school in self.schools().filter(register_number__in=taken).select_related("authority"):
            longest = school._meta.get_field("register_number").max_length
            school.register_number = f"{school.authority.code}/{school.register_number}"[:longest]
            school.save(update_fields=["register_number"])
        days = Func("moved_on", Value(timezone.localdate()), function="array_append")
        left = Func("moved_from", "authority", function="array_append")
        return self.update(authority=authority, moved_on=days, moved_from=left, **values)

    def gone(self):
        """Those that were last open on their `closes_on`. The register can be months late, so a confirmed successor
        counts too; a proposal alone doesn't."""
        return self.filter(Q(status=School.Status.CLOSED) | _is_followed(), closes_on__isnull=False)

    def already_gone(self):
        """Those that are `gone` and whose last day has passed."""
        return self.gone().filter(closes_on__lt=timezone.localdate())

    def deserted(self):
        """Closed ones whose head teacher and business manager have left. Nobody can be given a role there."""
        posts = apps.get_model("clusters", "Post").objects.current().accepted()
        leaders = posts.filter(school=OuterRef("pk"), job__in=BUDGET_HOLDERS)
        return self.filter(~Exists(leaders), status=School.Status.CLOSED)

    def long_closed_with_people(self):
        """Those that closed over a year ago and where someone still has a role, unless they may yet move to another or
        were given time to finish in that year."""
        a_year_ago = timezone.now() - timedelta(days=365)
        posts = apps.get_model("clusters", "Post").objects.not_ended().filter(school=OuterRef("pk"))
        links = apps.get_model("clusters", "Succession").objects.not_dismissed().filter(predecessor=OuterRef("pk"))
        links = links.exclude(confirmed_at__lt=a_year_ago)
        closed = self.filter(status=School.Status.CLOSED, closes_on__lt=timezone.localdate(a_year_ago))
        return closed.filter(Exists(posts), ~Exists(links))

    def with_clusters(self):
        """With `cluster_memberships`: the clusters that each school is in today, that of its own phase before one of
        all phases."""
        joined = current_clusters().select_related("group").order_by("-group__phase", "group__name")
        return self.prefetch_related(Prefetch("memberships", joined, to_attr="cluster_memberships"))

    def with_successors(self):
        """With `followed_by`: what the register says of the schools that follow each, unless someone dismissed it."""
        links = apps.get_model("clusters", "Succession").objects.not_dismissed().prefetch_related("successor")
        return self.prefetch_related(Prefetch("successions", links.order_by("successor_urn"), to_attr="followed_by"))

    def without_cluster(self):
        """Open schools that are in no cluster today and will join none later, by name."""
        return self.still_open().filter(~Exists(_cluster_memberships()))

    def with_whether_led(self):
        """With `is_led`: whether someone is head teacher today."""
        return self.annotate(is_led=Exists(_heads()))

    def without_head(self):
        """Open schools where nobody is head teacher today, with `heads`: posts of those who are invited or begin
        later."""
        posts_ahead = _posts_of_heads().not_ended().select_related("user").order_by("starts_on")
        heads = Prefetch("posts", posts_ahead, to_attr="heads")
        return self.still_open().filter(~Exists(_heads())).prefetch_related(heads)

    def progress(self):
        """For each open school, the ids of its head teacher's post, of an invitation to that post, and of its
        membership of a cluster. None for what it lacks."""
        invitations = _posts_of_heads().offered().filter(school=OuterRef("pk"))
        # Asked with Exists, PostgreSQL may read the whole country's posts and memberships.
        ids = [Subquery(rows.order_by().values("pk")[:1]) for rows in (_heads(), invitations, _cluster_memberships())]
        return self.still_open().values_list(*ids)

    def that_could_join(self, group):
        """Open schools of the group's authority that are not in it; for a cluster only those that are in no cluster."""
        members = apps.get_model("clusters", "Membership").objects.not_ended().filter(group=group)
        schools = self.without_cluster() if group.is_cluster else self.still_open()
        return schools.filter(authority=group.authority_id).exclude(pk__in=members.values("school"))

    def in_groups(self, groups):
        """Open schools that are in any of `groups` today."""
        memberships = apps.get_model("clusters", "Membership").objects.current().filter(group__in=groups)
        return self.open().filter(pk__in=memberships.values("school"))

    def search(self, typed):
        """Schools whose URN, postcode or any name is like what was `typed`, the likeliest first; open before closed."""
        number = typed.upper().strip().removeprefix("URN").strip(" :")
        if number.replace("-", "").isdecimal():
            by_urn = Q(urn=int(number)) if number.isdecimal() and len(number) < 10 else Q()
            return self.schools().filter(by_urn | Q(register_number=number))
        if start := postcode(typed):
            near = self.schools().filter(postcode__startswith=start)
            return near.order_by(CLOSED_LAST, "postcode", "name", "urn", "pk")
        if NUMBER_IN_A_LIST.fullmatch(number):
            return self.schools().filter(register_number__in=[number, number.lower()])
        return self.named_like(typed)

    def mentioned_in(self, typed):
        """Schools with the URN or the postcode; schools and partners with a name that holds every word that is `typed`,
        but for words that thousands of schools share. Words after the first may match `told_apart_by` instead."""
        if typed.strip().replace("-", "").isdecimal() or postcode(typed):
            return self.search(typed)
        words = [word for word in words_to_find(typed).split() if len(word) > 2]
        rest = [Q(bare_names__contains=word) | Q(told_apart_by__icontains=word) for word in words[1:]]
        return self.alias(bare_names=BARE_NAMES).filter(*rest, bare_names__contains=words[0]) if words else self.none()

    def named_like(self, name):
        """Schools that have or had a name like `name`, which may end with their town, the likeliest first; open before
        closed."""
        if not searchable(name):
            return self.none()
        fits, likeness = name_match(name)
        found = self.schools().alias(bare_names=BARE_NAMES).filter(fits)
        whole_likeness = TrigramSimilarity("names", searchable(name))
        return found.order_by(likeness.desc(), CLOSED_LAST, whole_likeness.desc(), "name", "urn", "pk")


def current_clusters():
    """Today's memberships in clusters."""
    memberships = apps.get_model("clusters", "Membership").objects.current()
    return memberships.filter(group__kind="cluster", group__closed_at__isnull=True)


CLOSED_LAST = Case(When(status="closed", then=1), default=0)
NAME_COLUMNS = ("urn", "kind", "name", "local_name", "told_apart_by")
"""The columns that name and draw a school. It has nearly forty."""


def in_number(members):
    """ "16 schools", or "17 members" where some are partners. `members` are schools, or rows that each have one."""
    schools = [getattr(each, "school", each) for each in members]
    return count(len(schools), "member" if any(school.is_partner for school in schools) else "school")


def school_names(*paths):
    """For `only()`: the NAME_COLUMNS of the schools at `paths` of a query."""
    return [f"{path}__{column}" for path in paths for column in NAME_COLUMNS]


class School(models.Model):
    """A member of groups: a school, or a partner such as a college, a council team or an employer. Partners are rows of
    this table too, so that whatever belongs to a group, answers, pays or employs people has one column, `school`.

    A school is known by its URN in the DfE register (GIAS), outside England by the number that it has there. Register
    values stand in their own fields; what the
    portal's people correct stands beside them and is never overwritten by an import."""

    SCOPE = Scope(school="pk", authority="authority_id")
    MAY_SEE = None

    class Kind(models.TextChoices):
        SCHOOL = "school", "School"
        COLLEGE = "college", "College"
        COUNCIL = "council", "Council"
        TRUST = "trust", "Academy trust"
        DIOCESE = "diocese", "Diocese"
        HEALTH = "health", "Health agency"
        EMPLOYER = "employer", "Employer"
        TRAINER = "trainer", "Training provider"
        OTHER = "other", "Other"

    class Status(models.TextChoices):
        OPEN = "open", "Open"
        PROPOSED_TO_CLOSE = "closing", "Open, but proposed to close"
        PROPOSED_TO_OPEN = "opening", "Proposed to open"
        CLOSED = "closed", "Closed"
        OTHER = "other", "Not known"

    kind = models.CharField(max_length=10, choices=Kind, default=Kind.SCHOOL)
    urn = models.PositiveIntegerField(
        "URN", unique=True, null=True, blank=True, help_text="Partners and schools outside England have none"
    )
    register_number = models.CharField(
        max_length=20,
        blank=True,
        default="",
        db_default="",
        help_text="Without a URN: its SEED code, DE reference and so on",
    )
    authority = models.ForeignKey("clusters.LocalAuthority", on_delete=models.PROTECT, related_name="schools")
    moved_on = ArrayField(
        models.DateField(),
        default=list,
        db_default=[],
        editable=False,
        help_text="The days on which it changed council",
    )
    moved_from = ArrayField(
        models.BigIntegerField(), default=list, db_default=[], editable=False, help_text="The id of each that it left"
    )
    establishment_number = models.CharField(max_length=4, blank=True)
    name = models.CharField("name in the register", max_length=200)
    local_name = models.CharField("name used locally", max_length=200, blank=True)
    told_apart_by = models.CharField(
        max_length=150,
        blank=True,
        default="",
        db_default="",
        help_text="Its town or street, if it has a namesake nearby",
    )
    former_names = ArrayField(models.CharField(max_length=200), default=list, blank=True)
    names = models.GeneratedField(
        expression=Func(F("name"), F("local_name"), F("former_names"), function="school_names"),
        output_field=models.TextField(),
        db_persist=True,
        help_text="Every name it has or had, in capitals: what a search looks through",
    )
    phase = models.CharField(max_length=60, blank=True)
    type = models.CharField(max_length=80, blank=True)
    status = models.CharField(max_length=10, choices=Status, default=Status.OPEN)
    status_text = models.CharField(max_length=60, blank=True, help_text="The register's own words")
    opened_on = models.DateField(null=True, blank=True)
    closes_on = models.DateField(null=True, blank=True)
    closing_is_assumed = models.BooleanField(default=False, help_text="The register gave no closing date")
    religious_character = models.CharField(max_length=80, blank=True)
    trust_code = models.CharField(max_length=10, blank=True)
    trust = models.CharField(max_length=200, blank=True)
    street = models.CharField(max_length=150, blank=True)
    town = models.CharField(max_length=100, blank=True)
    district = models.CharField(
        max_length=100, blank=True, default="", db_default="", help_text="Of a county, by which it may be split"
    )
    postcode = models.CharField(max_length=8, blank=True, db_index=True)
    website = models.URLField(blank=True, max_length=300)
    telephone = models.CharField(max_length=30, blank=True)
    easting = models.PositiveIntegerField(null=True, blank=True, help_text="Metres, British National Grid")
    northing = models.PositiveIntegerField(null=True, blank=True, help_text="Metres, British National Grid")
    latitude = models.DecimalField(max_digits=8, decimal_places=5, null=True, blank=True)
    longitude = models.DecimalField(max_digits=8, decimal_places=5, null=True, blank=True)
    low_age = models.PositiveSmallIntegerField(null=True, blank=True)
    high_age = models.PositiveSmallIntegerField(null=True, blank=True)
    pupils = models.PositiveIntegerField(null=True, blank=True)
    fsm_percent = models.DecimalField(
        "percentage eligible for free school meals", max_digits=4, decimal_places=1, null=True, blank=True
    )
    census_on = models.DateField("date of the pupil figures", null=True, blank=True)
    register_on = models.DateField("date of the register file", null=True, blank=True)
    silence_limit_pence = models.PositiveIntegerField(
        default=50_000, help_text="Up to this amount no answer counts as agreement to pay. 0: it never does"
    )
    version = models.PositiveIntegerField(
        default=1, editable=False, help_text="Of what the portal’s people correct, which an import leaves alone"
    )

    objects = SchoolQuerySet.as_manager()

    class Meta:
        ordering = ["name", "urn", "pk"]  # only England has URNs
        indexes = [
            GinIndex(OpClass("names", "gin_trgm_ops"), name="school_names_trgm"),
            GinIndex(OpClass(BARE_NAMES, "gin_trgm_ops"), name="school_bare_names_trgm"),
            models.Index(Upper("town"), name="school_town"),
        ]
        constraints = [
            models.CheckConstraint(
                condition=Q(status__in=["open", "closing", "opening", "closed", "other"]),
                name="school_status_is_known",
            ),
            models.CheckConstraint(
                condition=Q(
                    kind__in=[
                        "school",
                        "college",
                        "council",
                        "trust",
                        "diocese",
                        "health",
                        "employer",
                        "trainer",
                        "other",
                    ]
                ),
                name="school_kind_is_known",
            ),
            models.CheckConstraint(
                condition=Q(kind="school", urn__isnull=False, register_number="")
                | Q(kind="school", urn__isnull=True) & ~Q(register_number="")
                | ~Q(kind="school") & Q(urn__isnull=True),
                name="school_has_one_number_and_partner_no_urn",
            ),
            models.UniqueConstraint(
                fields=["register_number", "authority"],
                condition=~Q(register_number=""),
                name="register_number_once_per_authority",
            ),
            models.UniqueConstraint(
                "authority",
                Lower("name"),
                condition=~Q(kind="school"),
                name="partner_name_once_per_authority",
                violation_error_message="There’s already an organisation with this name. Choose it from the list.",
            ),
        ]

    def __str__(self):
        return self.display_name

    def get_absolute_url(self):
        return reverse("clusters:school", kwargs={"pk": self.pk})

    @property
    def plain_name(self):
        """Its name without `told_apart_by`, for where its address follows."""
        return self.local_name or self.name

    @property
    def display_name(self):
        return told_apart(self.plain_name, self.told_apart_by)

    @property
    def short_name(self):
        """As its neighbours say it: "Moss Bank" for Moss Bank Primary School."""
        return told_apart(short_school_name(self.plain_name), self.told_apart_by)

    def name_beside(self, other):
        """Its name in a sentence that also names `other`. An academy often keeps the name of the school before it."""
        return f"{self} ({self.number_in_words})" if str(self) == str(other) and self.number else str(self)

    @property
    def name_and_address(self):
        """On one line, for the location of a calendar entry."""
        return ", ".join(filter(None, [self.plain_name, self.street, self.town, self.postcode]))

    @property
    def number(self):
        """Its URN or, without one, its number in a register of its own; empty for most partners."""
        return str(self.urn or self.register_number)

    @property
    def number_in_words(self):
        """ "URN 105148" or "number 5239133"."""
        return f"{'URN' if self.urn else 'number'} {self.number}"

    @property
    def dfe_number(self):
        """ "990/2002", by which finance systems know a school; empty for partners. Needs `authority`."""
        return f"{self.authority.code}/{self.establishment_number}" if self.establishment_number else ""

    def authority_id_on(self, day):
        """Its authority on `day`."""
        moves = zip(self.moved_on, self.moved_from, strict=True)
        return next((left for moved_on, left in moves if day < moved_on), self.authority_id)

    @property
    def is_partner(self):
        """Whether it is no school but a college, a council team or another partner."""
        return self.kind != self.Kind.SCHOOL

    @property
    def jobs(self):
        """What people can do there. Needs `authority`."""
        return [job for job in self.authority.school_jobs if not (self.is_partner and job in GOVERNORS)]

    @property
    def noun(self):
        """What its own people call it: "our school", "our college", "our organisation"."""
        return self.kind if self.kind in (self.Kind.SCHOOL, self.Kind.COLLEGE) else "organisation"

    @cached_property
    def is_certain_to_close(self):
        """Whether `closes_on` is its last day, and not only proposed. One query if the register gives a day."""
        return bool(self.closes_on) and School.objects.gone().filter(pk=self.pk).exists()

    @property
    def is_closed(self):
        return self.status == self.Status.CLOSED
