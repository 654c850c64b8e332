"""People who know what a contract is for, and whom neighbours may ask for help."""

from django.conf import settings
from django.db import models
from django.db.models import Exists, OuterRef
from django.urls import reverse
from django.utils import timezone

from clusters.models import Membership, Post
from clusters.permissions.scope import Scope, ScopedQuerySet
from clusters.permissions.table import Permission
from clusters.schools.models import school_names


class TrainedUserQuerySet(ScopedQuerySet):
    def for_guard(self):
        return super().for_guard().select_related("contract__group", "school", "person", "asked_by")

    def agreed(self):
        """Those who agreed and still work at their school, while it's in the group; by school."""
        posts = Post.objects.current().accepted().of_staff().filter(user=OuterRef("person"), school=OuterRef("school"))
        inside = Membership.objects.current().filter(group=OuterRef("contract__group"), school=OuterRef("school"))
        found = self.filter(Exists(posts), Exists(inside), agreed_at__isnull=False).select_related("person", "school")
        found = found.only("contract", "person__name", "person__email", *school_names("school"))
        return found.order_by("school", "person__name", "pk")

    def of_person(self, user):
        return self.filter(person=user).select_related("contract").order_by("contract__title", "pk")


class TrainedUser(models.Model):
    """Someone who knows what a contract is for, such as its software, and whom neighbours may ask for help. Others see
    them once they agree."""

    SCOPE = Scope(person="person_id", school="school_id")
    MAY_SEE = Permission.CONTRACT_HELP

    contract = models.ForeignKey("resources.Contract", on_delete=models.CASCADE, related_name="trained_users")
    school = models.ForeignKey("clusters.School", on_delete=models.PROTECT, related_name="+")
    person = models.ForeignKey(settings.AUTH_USER_MODEL, on_delete=models.CASCADE, related_name="trained_in")
    asked_by = models.ForeignKey(settings.AUTH_USER_MODEL, on_delete=models.PROTECT, related_name="+")
    asked_at = models.DateTimeField(default=timezone.now, editable=False)
    agreed_at = models.DateTimeField(null=True, editable=False)

    objects = TrainedUserQuerySet.as_manager()

    class Meta:
        constraints = [
            models.UniqueConstraint(
                fields=["contract", "person"],
                name="trained_user_once_per_contract",
                violation_error_code="post",
                violation_error_message="This person is already listed, or has been asked.",
            ),
        ]

    def __str__(self):
        return f"{self.person}, {self.contract}"

    def get_absolute_url(self):
        """Where the person answers, and leaves the list."""
        return reverse("resources:trained_user", args=[self.pk])
