"""Councils that are responsible for schools."""

from django.apps import apps
from django.contrib.postgres.fields import ArrayField
from django.db import models
from django.db.models import Exists, OuterRef, Q
from django.urls import reverse

from clusters.permissions.roles import roles_of
from clusters.permissions.scope import Scope, ScopedQuerySet
from clusters.permissions.table import SCHOOL_JOBS, Permission


class LocalAuthorityQuerySet(ScopedQuerySet):
    def not_ended(self):
        """Without those whose schools and groups all went to others."""
        return self.filter(ended_on=None)

    def only_planned(self):
        """Those that there are only by another's plan, if any: whoever runs the portal has appointed nobody there, and
        nothing has gone to them by a reorganisation."""
        by_support = Q(offered_by=None) | Q(offered_by__is_superuser=True)
        posts = apps.get_model("clusters", "Post").objects.filter(by_support, authority=OuterRef("pk"))
        parts = apps.get_model("clusters", "ReorganisationPart").objects.filter(authority=OuterRef("pk"))
        return self.filter(
            ~Exists(posts), ~Exists(parts.filter(reorganisation__done_at__isnull=False)), is_from_plan=True
        )

    def with_an_area(self):
        """Authorities that have clusters, or while there are none, those that have schools."""
        groups = apps.get_model("clusters", "Group").objects.clusters().active().filter(authority=OuterRef("pk"))
        schools = apps.get_model("clusters", "School").objects.filter(authority=OuterRef("pk"))
        return self.filter(Exists(groups)) or self.filter(Exists(schools))

    def home_of(self, user):
        """The authorities where `user` holds a post, or whose schools' posts the user holds."""
        if not user.is_authenticated:
            return self.none()
        roles = roles_of(user)
        return self.any_of(Q(pk__in=list(roles.authority)), Q(schools__in=list(roles.jobs)))


class LocalAuthority(models.Model):
    """A council that is responsible for schools. `code` is the DfE's three digits, such as 350."""

    SCOPE = Scope(authority="pk")
    MAY_SEE = Permission.AREA_RUN

    class Nation(models.TextChoices):
        ENGLAND = "ENG", "England"
        WALES = "WLS", "Wales"
        SCOTLAND = "SCT", "Scotland"
        NORTHERN_IRELAND = "NIR", "Northern Ireland"

    code = models.CharField(max_length=3, unique=True)
    name = models.CharField(max_length=120)
    nation = models.CharField(
        max_length=3, choices=Nation, default=Nation.ENGLAND, help_text="Whose bank holidays its schools have"
    )
    added_jobs = ArrayField(
        models.CharField(max_length=60),
        default=list,
        db_default=[],
        blank=True,
        help_text="What people do at its schools besides the jobs of the permission table",
    )

    ended_on = models.DateField(
        null=True, blank=True, editable=False, help_text="From this day its schools and groups are all at others"
    )
    is_from_plan = models.BooleanField(
        default=False, db_default=False, editable=False, help_text="Another’s plan added it, or its first officer"
    )

    objects = LocalAuthorityQuerySet.as_manager()

    class Meta:
        verbose_name_plural = "local authorities"
        ordering = ["name"]
        constraints = [
            models.CheckConstraint(
                condition=Q(nation__in=["ENG", "WLS", "SCT", "NIR"]), name="authority_nation_is_known"
            ),
        ]

    def __str__(self):
        return self.name

    def get_absolute_url(self):
        return reverse("clusters:area", args=[self.code])

    @property
    def school_jobs(self):
        """Every job that people can have at its schools."""
        return [*SCHOOL_JOBS, *self.added_jobs]

    @property
    def is_closed(self):
        """Whether nobody can be given a post here any more; schools and groups can be asked the same."""
        return self.ended_on is not None
