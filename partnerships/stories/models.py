"""Stories that schools share: good practice, problems and solutions."""

import re

from django.conf import settings
from django.db import models
from django.db.models import Q
from django.urls import reverse
from django.utils import timezone

from clusters.permissions.scope import Scope, ScopedQuerySet
from clusters.permissions.table import Permission
from common.search import searched
from documents.models import StoredFile, stored_name


class StoryQuerySet(ScopedQuerySet):
    def for_guard(self):
        return super().for_guard().select_related("group", "school", "shared_by")

    def find(self, pk):
        """The story with this number; None where there is none."""
        return self.for_guard().select_related("picture").filter(pk=pk).first()

    def for_listing(self):
        return self.select_related("school", "picture")

    def not_withdrawn(self):
        return self.filter(withdrawn_at__isnull=True)

    def that_went_well(self):
        return self.not_withdrawn().exclude(kind=Story.Kind.PROBLEM)

    def public(self):
        """What everyone may read, the newest first."""
        return self.not_withdrawn().filter(reach=Story.Reach.PUBLIC, group__closed_at=None).order_by("-pk")


class Story(models.Model):
    """What one member shares with the others of a group."""

    # The school that it is about counts as its lender, so that its leaders can withdraw it.
    SCOPE = Scope(
        author="shared_by_id",
        lender="school_id",
        group="group_id",
        authority="group__authority_id",
        insiders_need=Permission.PARTNERSHIP_VIEW,
    )
    MAY_SEE = Permission.PARTNERSHIP_VIEW

    class Kind(models.TextChoices):
        GOOD_PRACTICE = "good_practice", "Good practice"
        PROBLEM = "problem", "A problem to share"
        SOLUTION = "solution", "A solution"

    class Reach(models.TextChoices):
        MEMBERS = "members", "Members only"
        PUBLIC = "public", "Anyone, including the public"

    group = models.ForeignKey("clusters.Group", on_delete=models.CASCADE, related_name="stories")
    kind = models.CharField("what is it?", max_length=15, choices=Kind, default=Kind.GOOD_PRACTICE)
    title = models.CharField(max_length=150)
    text = models.TextField()
    school = models.ForeignKey(
        "clusters.School",
        on_delete=models.PROTECT,
        null=True,
        blank=True,
        related_name="stories",
        verbose_name="which school is it about?",
    )
    reach = models.CharField(
        "who can read it?", max_length=10, choices=Reach, default=Reach.MEMBERS, db_default=Reach.MEMBERS
    )
    tried_by = models.ManyToManyField(
        "clusters.School", blank=True, editable=False, related_name="+", help_text="Schools that did the same"
    )
    shared_by = models.ForeignKey(settings.AUTH_USER_MODEL, on_delete=models.PROTECT, related_name="stories")
    shared_at = models.DateTimeField(default=timezone.now, editable=False)
    withdrawn_at = models.DateTimeField(null=True, blank=True, editable=False)
    version = models.PositiveIntegerField(default=1, editable=False)
    words = searched("text", title="title")

    objects = StoryQuerySet.as_manager()

    class Meta:
        verbose_name_plural = "stories"
        constraints = [
            models.CheckConstraint(
                condition=Q(kind__in=["good_practice", "problem", "solution"]), name="story_kind_is_known"
            ),
            models.CheckConstraint(condition=Q(reach__in=["members", "public"]), name="story_reach_is_known"),
            models.UniqueConstraint(
                fields=["group", "shared_by", "title"],
                condition=Q(withdrawn_at__isnull=True),
                name="story_shared_once",
                violation_error_code="title",
                violation_error_message="You have already shared a story with this title. Change that one, or choose "
                "another title.",
            ),
        ]
        indexes = [models.Index(fields=["group", "-id"], name="story_of_group")]

    def __str__(self):
        return self.title

    def get_absolute_url(self):
        return reverse("partnerships:story", kwargs={"pk": self.pk})

    @property
    def opening(self):
        """The first paragraph that is no heading, to tell in a list what it's about."""
        text = re.sub(r"^#+(?!\S).*", "", self.text, flags=re.MULTILINE)
        return re.split(r"\n\s*\n", text.strip())[0].rstrip()[:1_000]

    @property
    def is_public(self):
        """False while its group is closed, because its author then can't take it down."""
        return self.reach == self.Reach.PUBLIC and not self.withdrawn_at and not self.group.is_closed

    def why_no_picture(self, user):
        """Why `user` can't add a picture; empty if they can."""
        if self.withdrawn_at:
            return "This story is withdrawn."
        if self.school and self.shared_by != user:
            return f"Only {self.shared_by} can add a picture: {self.school} knows who may be shown."
        return ""


class StoryPicture(StoredFile):
    """The picture of a story. Whoever uploaded it confirmed that every child who can be recognised may be shown."""

    story = models.OneToOneField(Story, on_delete=models.CASCADE, related_name="picture")
    small = models.FileField(upload_to=stored_name)
    shows = models.CharField(
        "what it shows", max_length=250, help_text="In one sentence, for people who can’t see the picture"
    )

    def __str__(self):
        return self.shows
