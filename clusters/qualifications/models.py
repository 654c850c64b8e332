"""What people are certified for."""

from datetime import date, timedelta

from django.conf import settings
from django.db import models
from django.db.models import Exists, F, OuterRef, Q, Value
from django.db.models.functions import Coalesce, Replace
from django.db.models.lookups import IExact
from django.utils import timezone

from clusters.people.models import Post
from clusters.permissions.table import BOARD

PERSON = settings.AUTH_USER_MODEL
DAYS_OF_NOTICE = 60
"""From how many days before its renewal a qualification is due soon."""


class QualificationQuerySet(models.QuerySet):
    def of_staff_of(self, school):
        """What the people of `school` are certified for: those with a post there today, and those whom the school
        named without an account."""
        staff = Post.objects.current().filter(school=school)
        return self.of_people(staff.values("user"), [school])

    def of_people(self, users, schools):
        """Those of `users`, and of people without an account at `schools`."""
        ids = Qualification.objects.order_by().values("pk")  # an OR of subqueries would read everyone's
        return self.filter(pk__in=ids.filter(user__in=users).union(ids.filter(user=None, school__in=schools)))

    def kept_by_schools(self):
        """Those that schools entered, and all of people without an account."""
        return self.filter(Q(source="") | Q(user=None))

    def in_force(self, day=None):
        """Those that need no renewal before `day` (today)."""
        return self.filter(Q(renew_by__isnull=True) | Q(renew_by__gt=day or timezone.localdate()))

    def with_who_entered(self, school):
        """Each says whether it `is_anothers`: entered by another school than `school` where its holder works too."""
        others = Post.objects.current().filter(user=OuterRef("user"), school=OuterRef("school")).exclude(school=school)
        return self.annotate(is_anothers=Exists(others))

    def soonest_to_renew(self):
        return self.order_by("renew_by", "title", "pk")

    def not_replaced(self):
        """Without those that the same person has renewed: they have another of the same name that holds longer. One
        without a renewal date may just be old, so it replaces none that was awarded after it."""
        until = Coalesce("renew_by", Value(date.max))
        later = Q(awarded_on__gt=OuterRef("awarded_on")) | Q(awarded_on=OuterRef("awarded_on"), pk__gt=OuterRef("pk"))
        may_replace = Q(renew_by__isnull=False) | Q(awarded_on__gte=OuterRef("awarded_on"))
        longer = Q(may_replace, until__gt=OuterRef("until"))
        newer = longer | Q(later, until=OuterRef("until"))
        newer = Qualification.objects.annotate(until=until).filter(newer, title__iexact=OuterRef("title"))
        of_user = newer.filter(user=OuterRef("user"))
        of_name = newer.filter(
            IExact(_straight("name"), _straight(OuterRef("name"))), user=None, school=OuterRef("school")
        )
        return self.annotate(until=until).exclude(Exists(of_user) | Exists(of_name))

    def replaced(self):
        """Those that `not_replaced` leaves out."""
        return self.exclude(pk__in=self.not_replaced().values("pk"))


def _straight(name):
    """The expression `name` with ' for ’, which phones type."""
    return Replace(name, Value("’"), Value("'"), output_field=models.TextField())


class Qualification(models.Model):
    """What a person is certified for, and when it must be renewed. The person is a user; or someone without an
    account, known by a name and the school they work at. Of users, `school` says which one entered it."""

    user = models.ForeignKey(PERSON, on_delete=models.CASCADE, null=True, blank=True, related_name="qualifications")
    school = models.ForeignKey(
        "clusters.School", on_delete=models.PROTECT, null=True, blank=True, related_name="qualifications"
    )
    name = models.CharField("name of someone without an account", max_length=120, blank=True)
    job = models.CharField("their job", max_length=80, blank=True, help_text="For example, caretaker")
    title = models.CharField("qualification", max_length=150, help_text="For example, First aid at work")
    awarded_by = models.CharField(max_length=150, blank=True)
    awarded_on = models.DateField()
    renew_by = models.DateField(null=True, blank=True, help_text="Leave this empty if it needs no renewal")
    number = models.CharField("certificate number", max_length=60, blank=True, default="", db_default="")
    source = models.CharField(
        max_length=80, blank=True, help_text="The row it came from, such as training.place:17; empty if entered by hand"
    )

    objects = QualificationQuerySet.as_manager()

    class Meta:
        constraints = [
            models.CheckConstraint(
                condition=Q(renew_by__isnull=True) | Q(renew_by__gt=F("awarded_on")),
                name="qualification_renews_after_award",
                violation_error_message="The renewal date must be after the date of the award.",
            ),
            models.CheckConstraint(
                condition=Q(user__isnull=False, name="") | Q(user__isnull=True, school__isnull=False) & ~Q(name=""),
                name="qualification_of_one_person",
                violation_error_message="Choose a person, or enter a name and the school they work at.",
            ),
            models.UniqueConstraint(
                fields=["source"], condition=~Q(source=""), name="qualification_once_from_each_source"
            ),
        ]
        indexes = [models.Index(fields=["renew_by"], name="qualification_renewal")]

    def __str__(self):
        return self.title

    @property
    def holder(self):
        """The name of whoever is certified. Needs the user."""
        return str(self.user) if self.user else self.name

    def schools(self):
        """Where its holder works today."""
        if not self.user:
            return [self.school]
        posts = self.user.posts.current().filter(school__isnull=False).select_related("school")
        return list(dict.fromkeys(post.school for post in posts.order_by("starts_on", "pk")))

    def corrected_by(self):
        """The schools that may correct it: the one that entered it while its holder works there, or else any."""
        schools = self.schools()
        return [self.school] if self.school in schools else schools

    def is_replaced(self):
        return Qualification.objects.filter(pk=self.pk).replaced().exists()

    @property
    def is_out_of_date(self):
        return self.renew_by is not None and self.renew_by <= timezone.localdate()

    @property
    def is_due_soon(self):
        return self.renew_by is not None and self.renew_by <= timezone.localdate() + timedelta(days=DAYS_OF_NOTICE)

    def counts_at(self, posts):
        """The ids of the schools where it counts, given its holder's `posts` at schools. What someone needs for their
        job doesn't count where they are only a governor."""
        if not self.user_id:
            return {self.school_id}
        everywhere = {post.school_id for post in posts}
        works_at = {post.school_id for post in posts if post.job not in BOARD}
        return works_at | (everywhere & {self.school_id}) if works_at else everywhere
