"""A group's supply and specialist staff: people whom a school knows and who agreed to help the others."""

from django.conf import settings
from django.contrib.postgres.fields import ArrayField
from django.db import models
from django.db.models import Exists, OuterRef, Q
from django.urls import reverse
from django.utils import timezone

from clusters.models import Membership, Post, School
from clusters.permissions.scope import Scope, ScopedQuerySet
from clusters.permissions.table import Permission
from clusters.schools.models import school_names
from common.wording import listed
from resources.cover.models import Weekday, Work

PERSON = settings.AUTH_USER_MODEL


def _is_listed():
    """Whether the person still works at the school that added them, and that school is still in the group."""
    posts = Post.objects.current().accepted().of_staff().filter(user=OuterRef("person"), school=OuterRef("school"))
    memberships = Membership.objects.current().filter(group=OuterRef("group"), school=OuterRef("school"))
    return Exists(posts) & Exists(memberships)


class SupplyPersonQuerySet(ScopedQuerySet):
    def for_guard(self):
        return super().for_guard().select_related("group", "school", "person", "asked_by")

    def of_group(self, group):
        """Those who still work at the school that added them, while it is in `group`; by name."""
        return self.filter(_is_listed(), group=group).select_related("person", "school").order_by("person__name", "pk")

    def agreed(self):
        return self.filter(agreed_at__isnull=False)

    def who_do(self, work):
        """Those for one kind of `work`; all of them if it is none."""
        return self.filter(work=work) if work in Work.values else self

    def on(self, day):
        """Those who can come on the weekday of `day`."""
        return self.filter(days__contains=[day.weekday()])

    def for_cover(self, cover):
        """Those of other schools whom the school that needs `cover` can ask itself."""
        people = self.of_group(cover.group).agreed().who_do(cover.work).on(cover.first_day)
        named = ("skills", "days", "person__name", "person__email", *school_names("school"))
        return people.exclude(school=cover.school_id).only(*named)

    def asked_by_schools(self, schools):
        """Those whom `schools` asked and who haven't answered."""
        return self.filter(agreed_at=None, school__in=schools)

    def of_person(self, user):
        return self.filter(person=user).annotate(is_listed=_is_listed()).select_related("group").order_by("group__name")


class SupplyPerson(models.Model):
    """Someone of one school whom the other schools of a group may ask for. They are on the list once they agree."""

    SCOPE = Scope(person="person_id", school="school_id")
    MAY_SEE = Permission.SUPPLY_REMOVE

    group = models.ForeignKey("clusters.Group", on_delete=models.CASCADE, related_name="supply_staff")
    school = models.ForeignKey(School, on_delete=models.PROTECT, related_name="supply_staff")
    person = models.ForeignKey(PERSON, on_delete=models.CASCADE, related_name="supply_lists")
    work = models.CharField("kind of work", max_length=10, choices=Work)
    skills = models.CharField(
        "what they can do", max_length=200, help_text="Such as speech therapy, Polish, or looking after boilers"
    )
    days = ArrayField(models.PositiveSmallIntegerField(choices=Weekday))
    checked_on = models.DateField("when your school checked their DBS certificate")
    asked_by = models.ForeignKey(PERSON, on_delete=models.PROTECT, related_name="+")
    asked_at = models.DateTimeField(default=timezone.now, editable=False)
    agreed_at = models.DateTimeField(null=True, blank=True, editable=False)

    objects = SupplyPersonQuerySet.as_manager()

    class Meta:
        verbose_name = "entry in a list of supply staff"
        verbose_name_plural = "supply staff"
        constraints = [
            models.UniqueConstraint(
                fields=["group", "person"],
                name="supply_person_once_per_group",
                violation_error_code="post",
                violation_error_message="This person is already on the list, or has been asked.",
            ),
            models.CheckConstraint(
                condition=Q(work__in=["caretaker", "teacher", "assistant", "specialist", "other"]),
                name="supply_person_work_is_known",
            ),
            models.CheckConstraint(
                condition=Q(days__contained_by=[0, 1, 2, 3, 4]) & Q(days__len__gt=0),
                name="supply_person_days_are_known",
            ),
        ]

    def __str__(self):
        return f"{self.person}, {self.get_work_display()}"

    def get_absolute_url(self):
        """Where the person answers, changes their days and leaves the list."""
        return reverse("resources:supply_person", args=[self.pk])

    @property
    def offer(self):
        """ "Speech therapy, Larkhill, Monday and Thursday". Needs the school."""
        return f"{self.skills}, {self.school.short_name}, {self.days_in_text}"

    @property
    def days_in_text(self):
        """ "Monday and Thursday"; "any day" for all five."""
        return "any day" if len(self.days) == len(Weekday) else listed([Weekday(day).label for day in self.days])
