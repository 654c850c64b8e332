"""The audit of need: once a year each school chooses what it needs most, and the result ranks the themes."""

from datetime import datetime, time, timedelta

from django.conf import settings
from django.db import models
from django.db.models import Count, F, Q, Sum
from django.urls import reverse
from django.utils import timezone

from clusters.permissions.scope import Scope, ScopedQuerySet
from clusters.permissions.table import Permission
from common import dates
from partnerships.years import OfSchoolYear

CHOICES = 5
"""How many themes a school may choose. A first choice counts five points, a fifth one."""
ENOUGH_ANSWERS = 3
"""With fewer, the result would show what a school answered. Only those who see the answers anyway get it."""
PERSON = settings.AUTH_USER_MODEL


class NeedsAuditQuerySet(ScopedQuerySet):
    def for_guard(self):
        return super().for_guard().select_related("group")

    def for_listing(self):
        """Each with how many schools have answered, the newest first."""
        return self.annotate(answer_count=Count("answers")).order_by("-year")

    def open(self):
        """Audits of open groups that still take answers today, the most urgent first."""
        return self._not_closed().filter(closes_on__gte=timezone.localdate()).order_by("closes_on", "pk")

    def of_group(self, group):
        return self.filter(group=group)

    def not_answered_by(self, schools):
        """Those that at least one of `schools` hasn't answered."""
        given = Count("answers", filter=Q(answers__school__in=schools))
        return self.alias(given=given).filter(given__lt=len(schools))

    def closed(self):
        """Audits that take no more answers, whether or not anyone has closed them."""
        return self.exclude(closed_at=None, closes_on__gte=timezone.localdate())

    def with_result(self):
        """Closed ones whose result everyone in the group may see, with their `answer_count`, the newest first."""
        return self.closed().for_listing().filter(answer_count__gte=ENOUGH_ANSWERS)

    def run_out(self):
        """Audits of open groups past their last day that nobody has closed yet."""
        return self._not_closed().filter(closes_on__lt=timezone.localdate())

    def due_for_reminder(self, until):
        """Open audits whose last day is `until` or earlier and whose schools haven't been reminded."""
        return self.open().filter(closes_on__lte=until, reminded_at__isnull=True)

    def _not_closed(self):
        return self.filter(closed_at__isnull=True, group__closed_at__isnull=True)


class NeedsAudit(OfSchoolYear):
    """A question to the schools of a group: what do they need most in one school year? It takes answers until the end
    of `closes_on`."""

    SCOPE = Scope(group="group_id", authority="group__authority_id")
    MAY_SEE = Permission.PARTNERSHIP_VIEW

    group = models.ForeignKey("clusters.Group", on_delete=models.CASCADE, related_name="audits")
    opened_at = models.DateTimeField(default=timezone.now, editable=False)
    opened_by = models.ForeignKey(PERSON, on_delete=models.PROTECT, related_name="audits_opened")
    closes_on = models.DateField("last day to answer")
    reminded_at = models.DateTimeField(null=True, blank=True, editable=False)
    closed_at = models.DateTimeField(null=True, blank=True, editable=False)

    objects = NeedsAuditQuerySet.as_manager()

    class Meta:
        constraints = [
            *OfSchoolYear.Meta.constraints,
            models.UniqueConstraint(
                fields=["group", "year"],
                name="audit_once_a_year",
                violation_error_message="There’s already an audit of need for that year.",
            ),
        ]

    def __str__(self):
        return f"Audit of need for {self.school_year}"

    def get_absolute_url(self):
        return reverse("partnerships:audit", kwargs={"pk": self.pk})

    @property
    def closes_at(self):
        """The moment after which it takes no more answers: midnight in London after its last day."""
        return datetime.combine(self.closes_on + timedelta(days=1), time(), dates.LONDON)

    @property
    def counted_on(self):
        """The day whose member schools it asks: today, or the last day on which it took answers."""
        closed_on = dates.in_london(self.closed_at).date() if self.closed_at else timezone.localdate()
        return min(closed_on, self.closes_on, timezone.localdate())

    @property
    def is_open(self):
        """Whether schools can still answer, and change their answer."""
        return self.closed_at is None and self.closes_on >= timezone.localdate()


class ThemeQuerySet(models.QuerySet):
    def ranked(self):
        """Those that a school chose, most needed first."""
        return self.by_points().filter(schools__gt=0)

    def by_points(self):
        """Most needed first: by `points`, then by first choices (`firsts`). `schools` is how many chose it."""
        points = Sum(CHOICES + 1 - F("rankings__place"), default=0)
        firsts = Count("rankings", filter=Q(rankings__place=1))
        ranked = self.annotate(points=points, firsts=firsts, schools=Count("rankings"))
        return ranked.order_by("-points", "-firsts", "position", "pk")


class Theme(models.Model):
    """Something that schools may need: training, support, shared staff."""

    audit = models.ForeignKey(NeedsAudit, on_delete=models.CASCADE, related_name="themes")
    text = models.CharField(max_length=120)
    position = models.PositiveSmallIntegerField()

    objects = ThemeQuerySet.as_manager()

    class Meta:
        ordering = ["position", "pk"]
        constraints = [models.UniqueConstraint(fields=["audit", "text"], name="theme_once_per_audit")]

    def __str__(self):
        return self.text


class AuditAnswerQuerySet(models.QuerySet):
    def of_school(self, school):
        return self.filter(school=school)

    def for_listing(self):
        """By the school's name, each with its choices in order."""
        answers = self.select_related("school", "given_by").prefetch_related("rankings__theme")
        return answers.order_by("school__name", "pk")


class AuditAnswer(models.Model):
    """What one school needs. Its head teacher, business manager or seat holders answer, and can change it while the
    audit is open."""

    audit = models.ForeignKey(NeedsAudit, on_delete=models.CASCADE, related_name="answers")
    school = models.ForeignKey("clusters.School", on_delete=models.PROTECT, related_name="audit_answers")
    comment = models.TextField("anything else your school needs", max_length=2000, blank=True)
    given_by = models.ForeignKey(PERSON, on_delete=models.PROTECT, related_name="audit_answers")
    given_at = models.DateTimeField(default=timezone.now)
    version = models.PositiveIntegerField(default=0, editable=False)

    objects = AuditAnswerQuerySet.as_manager()

    class Meta:
        constraints = [models.UniqueConstraint(fields=["audit", "school"], name="audit_answered_once_per_school")]

    def __str__(self):
        return f"{self.school}: {self.audit}"


class Ranking(models.Model):
    """One choice of a school: place 1 is what it needs most."""

    answer = models.ForeignKey(AuditAnswer, on_delete=models.CASCADE, related_name="rankings")
    theme = models.ForeignKey(Theme, on_delete=models.CASCADE, related_name="rankings")
    place = models.PositiveSmallIntegerField()

    class Meta:
        ordering = ["place"]
        constraints = [
            models.UniqueConstraint(fields=["answer", "place"], name="ranking_one_theme_per_place"),
            models.UniqueConstraint(fields=["answer", "theme"], name="ranking_theme_once_per_answer"),
            models.CheckConstraint(condition=Q(place__gte=1, place__lte=CHOICES), name="ranking_place_is_a_choice"),
        ]

    def __str__(self):
        return f"{self.place}: {self.theme}"
