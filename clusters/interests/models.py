"""What governors declare each school year: their interests, such as a business that sells to the school, or none."""

from datetime import timedelta

from django.conf import settings
from django.contrib.postgres.fields import ArrayField
from django.db import models
from django.db.models import Exists, F, OuterRef, Q, Subquery
from django.utils import timezone

from clusters.people.models import Post
from clusters.permissions.scope import Scope, ScopedQuerySet
from clusters.permissions.table import BOARD, GOVERNORS, Job, Permission
from clusters.schools.models import School
from common import dates, school_days

DECLARE = {Job.HEAD, *GOVERNORS}
"""Governors are asked each year. Head teachers and clerks may declare too: many are governors, or sign like them."""
A_YEAR = timedelta(days=365)
"""For so long schools publish the interests of governors who have left."""


class DeclarationQuerySet(ScopedQuerySet):
    def of_person(self, user):
        """The latest first."""
        return self.filter(user=user).order_by("-pk")

    def of_this_year(self):
        """Those since September."""
        return self.filter(declared_at__gte=dates.midnight(school_days.first_of_year()))

    def posts_due(self):
        """The posts of governors who haven't declared anything to their school this year, unless it has closed."""
        theirs = self.of_this_year().filter(user=OuterRef("user"), school=OuterRef("school"))
        gone = School.objects.already_gone().filter(pk=OuterRef("school"))
        posts = Post.objects.current().accepted().exclude(school__status="closed")
        return posts.filter(~Exists(theirs), ~Exists(gone), job__in=BOARD)

    def post_due_of(self, user):
        """One of the `posts_due` of `user`, with the `last_interests` that they declared anywhere; or None."""
        last = Subquery(self.of_person(user).values("interests")[:1])
        return self.posts_due().filter(user=user).annotate(last_interests=last).only("pk").first()

    def posts_to_ask(self):
        """The `posts_due` whose governors weren't asked this year."""
        not_asked = Q(interests_asked_on=None) | Q(interests_asked_on__lt=school_days.first_of_year())
        return self.posts_due().filter(not_asked)


class Declaration(models.Model):
    """What someone declared to one school. It never changes: a later one takes its place, and earlier ones stay."""

    SCOPE = Scope(person="user_id", school="school_id", authority="school__authority_id")
    MAY_SEE = Permission.INTERESTS_VIEW

    user = models.ForeignKey(settings.AUTH_USER_MODEL, on_delete=models.CASCADE, related_name="declarations")
    school = models.ForeignKey("clusters.School", on_delete=models.PROTECT, related_name="declarations")
    interests = ArrayField(models.CharField(max_length=300), default=list, help_text="None: nothing to declare")
    declared_at = models.DateTimeField(default=timezone.now)

    objects = DeclarationQuerySet.as_manager()

    def __str__(self):
        return "; ".join(self.interests) or "Nothing to declare"

    @property
    def is_of_this_year(self):
        return dates.in_london(self.declared_at).date() >= school_days.first_of_year()


def register_of(school):
    """[(post, what its person declared, the latest first)] of those who govern `school`, or did within a year. Two
    queries. Head teachers and clerks are there once they have declared something."""
    posts = school.posts.filter(accepted_at__isnull=False, starts_on__lte=timezone.localdate(), job__in=DECLARE)
    posts = posts.filter(Q(ends_on=None) | Q(ends_on__gt=timezone.localdate() - A_YEAR)).select_related("user")
    posts = posts.not_called_off().order_by(F("ends_on").asc(nulls_last=True), "pk")
    # Of someone's posts the last one counts, but a governor stays one beside any other job.
    latest = {post.user_id: post for post in sorted(posts, key=lambda post: post.job in BOARD and not post.is_over)}
    declared = {person: [] for person in latest}
    for each in school.declarations.filter(user__in=latest).order_by("-pk"):
        declared[each.user_id].append(each)
    rows = [(post, declared[person]) for person, post in latest.items() if post.job in BOARD or declared[person]]
    return sorted(rows, key=lambda row: (row[0].is_over, row[0].job not in BOARD, row[0].job, str(row[0].user)))
