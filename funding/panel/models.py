"""Who decides, who may not, how they vote, and what people ask in writing."""

from django.conf import settings
from django.db import models
from django.db.models import Exists, ExpressionWrapper, F, OuterRef, Q
from django.urls import reverse
from django.utils import timezone

from clusters.models import Group, Membership, Post
from clusters.permissions.roles import BUDGET_HOLDERS
from clusters.permissions.scope import Scope, ScopedQuerySet
from clusters.permissions.table import Job, Permission, Profile
from funding.requests.names import refuse_identifiers

PERSON = settings.AUTH_USER_MODEL


class PanelMemberQuerySet(ScopedQuerySet):
    def for_guard(self):
        return super().for_guard().select_related("budget__group", "person", "school", "invited_by")

    def still_there(self):
        """Those who work at the school for which they decide, in a job that the group is open to, while the school is
        in the group."""
        posts = Post.objects.current().accepted().filter(user=OuterRef("person"), school=OuterRef("school"))
        # Django can't tell that an outer column is a list, so it's told.
        posts = posts.alias(seats=ExpressionWrapper(OuterRef("budget__group__seats"), Group._meta.get_field("seats")))
        posts = posts.alias(profile=ExpressionWrapper(OuterRef("budget__group__profile"), models.CharField()))
        stands_in = Q(job=Job.DEPUTY, seats__contains=[Job.HEAD]) & ~Q(profile=Profile.STATUTORY)
        posts = posts.filter(Q(seats__contains=[F("job")]) | Q(job__in=BUDGET_HOLDERS) | stands_in)
        members = Membership.objects.current().filter(group=OuterRef("budget__group"), school=OuterRef("school"))
        return self.filter(Exists(posts), Exists(members))

    def accepted(self):
        """Those who said yes, and are `still_there`."""
        return self.still_there().filter(accepted_at__isnull=False)

    def of_person(self, user):
        """The seats of `user` in groups that are open, accepted or not."""
        return self.still_there().filter(person=user, budget__group__closed_at=None).select_related("budget__group")

    def for_listing(self):
        return self.select_related("person", "school").order_by("school__name", "person__name", "pk")


class PanelMember(models.Model):
    """Someone who decides for a school about a group's money. It counts once they accept."""

    SCOPE = Scope(person="person_id", group="budget__group_id")
    MAY_SEE = Permission.FUNDING_JOIN_PANEL

    budget = models.ForeignKey("funding.Budget", on_delete=models.CASCADE, related_name="panel")
    person = models.ForeignKey(PERSON, on_delete=models.PROTECT, related_name="panels")
    school = models.ForeignKey("clusters.School", on_delete=models.PROTECT, related_name="+")
    awards_reserve = models.BooleanField("can award from the reserve between panels", default=False)
    invited_by = models.ForeignKey(PERSON, on_delete=models.PROTECT, related_name="+")
    accepted_at = models.DateTimeField(null=True, blank=True)

    objects = PanelMemberQuerySet.as_manager()

    class Meta:
        constraints = [
            models.UniqueConstraint(
                fields=["budget", "person"],
                name="panel_member_once",
                violation_error_code="person",
                violation_error_message="This person is already on the panel, or has been invited.",
            ),
        ]

    def __str__(self):
        return str(self.person)

    def get_absolute_url(self):
        return reverse("funding:answer_panel", args=[self.pk])


class Vote(models.Model):
    """What one member of the panel says to one request, from wherever they are: for or against it, or why they take no
    part in deciding about it. Those who work at a school that asks never do."""

    FORGOTTEN = "Declared an interest"
    """Replaces `interest` once it has been kept long enough."""

    request = models.ForeignKey("funding.FundingRequest", on_delete=models.CASCADE, related_name="votes")
    person = models.ForeignKey(PERSON, on_delete=models.PROTECT, related_name="+")
    is_for = models.BooleanField(null=True, blank=True)
    score = models.PositiveSmallIntegerField(null=True, blank=True)
    interest = models.CharField(max_length=200, blank=True, validators=[refuse_identifiers])
    recorded_by = models.ForeignKey(PERSON, on_delete=models.PROTECT, related_name="+")

    class Meta:
        constraints = [
            models.UniqueConstraint(fields=["request", "person"], name="vote_once"),
            models.CheckConstraint(
                condition=Q(score=None) | Q(score__gte=1, score__lte=5), name="score_from_one_to_five"
            ),
            models.CheckConstraint(
                condition=Q(interest="") | Q(is_for=None, score=None), name="no_vote_with_an_interest"
            ),
        ]

    def __str__(self):
        return f"{self.person}: {self.interest or self.is_for}"


class Remark(models.Model):
    """A question about a request in writing, advice, or an answer."""

    request = models.ForeignKey("funding.FundingRequest", on_delete=models.CASCADE, related_name="remarks")
    text = models.TextField(max_length=1000, validators=[refuse_identifiers])
    person = models.ForeignKey(PERSON, on_delete=models.PROTECT, related_name="+")
    at = models.DateTimeField(default=timezone.now)

    class Meta:
        ordering = ["pk"]

    def __str__(self):
        return self.text
