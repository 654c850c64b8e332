"""What schools ask for: money for one pupil, for several or for a project, or only advice."""

from decimal import ROUND_HALF_UP, Decimal

from django.conf import settings
from django.contrib.postgres.fields import ArrayField
from django.db import models
from django.db.models import Exists, F, OuterRef, Q, Sum
from django.urls import reverse
from django.utils import timezone

from clusters.permissions.roles import roles_of
from clusters.permissions.scope import Scope, ScopedQuerySet
from clusters.permissions.table import Permission
from common import dates
from common.money import pounds, short_pounds
from common.ordering import LAST
from common.pages import checksum
from common.wording import count, listed
from funding.panel.models import Remark, Vote
from funding.requests.names import refuse_identifiers

PERSON = settings.AUTH_USER_MODEL
PRIVATE = "No names, dates of birth or pupil numbers, please"


class Need(models.TextChoices):
    SPEECH = "speech", "Speech and language"
    AUTISM = "autism", "Autism"
    SOCIAL = "social", "Social and emotional"
    LEARNING = "learning", "Learning"
    PHYSICAL = "physical", "Physical or sensory"
    OTHER = "other", "Something else"


class Support(models.TextChoices):
    STAFF = "staff", "Training for our staff"
    SPECIALIST = "specialist", "Visits by a specialist"
    ADULT = "adult", "More time with an adult"
    SMALL_GROUPS = "small_groups", "Small groups"
    PLACE = "place", "A room or a place elsewhere"
    EQUIPMENT = "equipment", "Equipment"
    OTHER = "other", "Something else"


class FundingRequestQuerySet(ScopedQuerySet):
    def written_by(self, user):
        return self.filter(drafted_by=user)

    def of_schools(self, schools):
        return self.filter(school__in=schools)

    def sent(self):
        """Those that the panel can read."""
        return self.filter(sent_at__isnull=False)

    def drafts(self):
        """Those that only their school can read: it hasn't sent them yet, or the panel sent them back."""
        return self.filter(sent_at=None)

    def sent_back(self):
        return self.drafts().exclude(panel_asks="")

    def undecided(self):
        return self.sent().filter(decided_at=None)

    def undecided_or_sent_back(self):
        return self.filter(decided_at=None).exclude(sent_at=None, panel_asks="")

    def decided(self):
        return self.filter(decided_at__isnull=False)

    def disagreed(self):
        """Those with whose decision their school disagrees."""
        return self.filter(disagreement__isnull=False)

    def to_answer(self):
        """Those of them whose school still waits for an answer."""
        return self.disagreed().filter(disagreement__answered_at=None, budget__group__closed_at=None)

    def of_authority(self, authority):
        return self.filter(budget__group__authority=authority)

    def awarded(self):
        return self.filter(awarded_pence__gt=0)

    def to_read(self, user, budgets):
        """Undecided ones of `budgets` about which `user`, of the panel, has neither voted nor declared an interest. A
        vote doesn't settle an urgent one."""
        votes = Vote.objects.filter(request=OuterRef("pk"), person=user)
        rows = self.undecided().filter(Q(round=None) | ~Exists(votes), budget__in=budgets)
        rows = rows.exclude(Exists(votes.exclude(interest="")))
        own = list(roles_of(user).jobs)
        rows = rows.exclude(school__in=own).exclude(partners__in=own)
        return rows.select_related("round__meeting").order_by("round__panel_on", "position", "sent_at", "pk")

    def waiting(self):
        """Those that wait for their school: the panel asks something, or a review is due."""
        return self.filter(Q(sent_at=None) & ~Q(panel_asks="") | Q(pk__in=self.to_review().values("pk")))

    def about_pupils_before(self, moment):
        """Those of budgets that ended before `moment` which still say what pupils need, or what others wrote of it."""
        old = self.filter(budget__last_day__lt=moment)
        empty = Q(difficulty="", tried="", plan="", worked_if="", case_reference="", years="", answers=[], not_names=[])
        empty &= Q(panel_asks="", reason="", disagreement=None)
        lines = CostLine.objects.filter(request=OuterRef("pk")).exclude(what=CostLine.FORGOTTEN)
        remarks = Remark.objects.filter(request=OuterRef("pk"))
        interests = Vote.objects.filter(request=OuterRef("pk")).exclude(interest__in=["", Vote.FORGOTTEN])
        return old.filter(~empty | Exists(lines) | Exists(remarks) | Exists(interests))

    def to_review(self):
        """Those of which the school should say by now what came of them, and hasn't. It can't say if the pupil moved
        before it got any of the money."""
        got_some = self.model.objects.filter(pk=OuterRef("pk"), instalments__school=OuterRef("school"))
        return self.awarded().filter(Exists(got_some), review_on__lte=timezone.localdate(), review=None)

    def with_own_award(self):
        """With `own_award_pence`: the award without what followed a pupil to another school."""
        own = Q(instalments__school=F("school"))
        return self.annotate(own_award_pence=Sum("instalments__pence", filter=own, default=0))

    def lock_all(self):
        """Lock them by id until the transaction ends. An UPDATE would lock them in any order, and could deadlock."""
        list(self.select_for_update(no_key=True, of=["self"]).order_by("pk"))

    def locked(self, request):
        """`request` as it is now, locked until the transaction ends."""
        self.select_for_update(of=["self"]).get(pk=request.pk)
        return self.for_guard().get(pk=request.pk)

    def for_guard(self):
        related = ("budget__group__authority", "budget__fund", "school__authority", "round__meeting")
        rows = super().for_guard().select_related(*related, "drafted_by", "decided_by", "review", "disagreement")
        return rows.prefetch_related("partners", "votes")

    def for_listing(self):
        """In the order in which the panel decides."""
        rows = self.select_related("school", "round__meeting").prefetch_related("partners")
        return rows.order_by("round__panel_on", "position", "sent_at", "pk")


class FundingRequest(models.Model):
    """What one school asks of a group's money, for itself or with `partners`. Without a `round` it can't wait, and is
    decided from the reserve."""

    SCOPE = Scope(
        author="drafted_by_id",
        is_for_staff=True,
        school="school_id",
        group="budget__group_id",
        authority="budget__group__authority_id",
    )
    MAY_SEE = Permission.FUNDING_VIEW

    class Kind(models.TextChoices):
        PUPIL = "pupil", "One pupil"
        SEVERAL = "several", "A group of pupils"
        PROJECT = "project", "A project"
        ADVICE = "advice", "I only want advice"

    class Outcome(models.TextChoices):
        ALL = "all", "Yes, all of it"
        PART = "part", "Yes, part of it"
        NO = "no", "No"
        ADVICE = "advice", "Advice given"

    WRITTEN = ["kind", "case_reference", "need", "years", "pupils", "title", "difficulty", "tried", "plan", "support"]
    WRITTEN += ["terms", "own_share_pence", "worked_if", "answers"]

    budget = models.ForeignKey("funding.Budget", on_delete=models.PROTECT, related_name="requests")
    round = models.ForeignKey(
        "funding.Round", on_delete=models.PROTECT, null=True, blank=True, related_name="requests", editable=False
    )
    school = models.ForeignKey("clusters.School", on_delete=models.PROTECT, related_name="+")
    partners = models.ManyToManyField(
        "clusters.School", blank=True, related_name="+", verbose_name="Which other schools take part?"
    )
    kind = models.CharField("who is it for?", max_length=10, choices=Kind, default=Kind.SEVERAL)
    case_reference = models.CharField(
        "the council’s case reference", max_length=30, blank=True, validators=[refuse_identifiers]
    )
    need = models.CharField("what kind of need?", max_length=10, choices=Need, blank=True)
    years = models.CharField("which years?", max_length=60, blank=True, validators=[refuse_identifiers])
    pupils = models.PositiveSmallIntegerField("how many?", null=True, blank=True)
    title = models.CharField(
        "in a few words",
        max_length=100,
        blank=True,
        help_text="For example, Talking groups for reception",
        validators=[refuse_identifiers],
    )
    difficulty = models.TextField(
        "what do they find hard?", max_length=3000, blank=True, help_text=PRIVATE, validators=[refuse_identifiers]
    )
    tried = models.TextField(
        "what have you tried, and what support is there now?",
        max_length=3000,
        blank=True,
        validators=[refuse_identifiers],
    )
    plan = models.TextField("what will you do?", max_length=3000, blank=True, validators=[refuse_identifiers])
    support = models.CharField("what kind of support is that?", max_length=15, choices=Support, blank=True)
    terms = models.PositiveSmallIntegerField("for how long?", default=1)
    own_share_pence = models.BigIntegerField(default=0)
    worked_if = models.TextField(
        "how will you know that it worked?", max_length=1000, blank=True, validators=[refuse_identifiers]
    )
    answers = models.JSONField(default=list, blank=True, help_text="[question, answer] of what the council asks")
    not_names = ArrayField(
        models.CharField(max_length=60), default=list, blank=True, help_text="Words of which the school said: no child"
    )
    asked_pence = models.BigIntegerField(default=0, editable=False)
    drafted_by = models.ForeignKey(PERSON, on_delete=models.PROTECT, related_name="+", editable=False)
    sent_at = models.DateTimeField(null=True, blank=True, editable=False)
    cant_wait = models.BooleanField(
        default=False, db_default=False, editable=False, help_text="What the school ticked, kept until it is sent"
    )
    position = models.PositiveSmallIntegerField(default=LAST, editable=False)
    panel_asks = models.TextField(max_length=1000, blank=True, validators=[refuse_identifiers])
    outcome = models.CharField(max_length=10, choices=Outcome, blank=True, editable=False)
    reason = models.TextField(max_length=1000, blank=True, validators=[refuse_identifiers])
    awarded_pence = models.BigIntegerField(default=0, editable=False)
    from_reserve = models.BooleanField(default=False, editable=False)
    decided_at = models.DateTimeField(null=True, blank=True, editable=False)
    decided_by = models.ForeignKey(
        PERSON, on_delete=models.PROTECT, null=True, blank=True, related_name="+", editable=False
    )
    review_on = models.DateField(
        null=True, blank=True, editable=False, help_text="When the school says what came of it"
    )
    review_asked_at = models.DateTimeField(null=True, blank=True, editable=False)

    objects = FundingRequestQuerySet.as_manager()

    class Meta:
        constraints = [
            models.CheckConstraint(condition=Q(terms__gte=1, terms__lte=3), name="request_for_up_to_three_terms"),
            models.CheckConstraint(
                condition=Q(own_share_pence__gte=0, asked_pence__gte=0, awarded_pence__gte=0),
                name="request_for_nothing_or_more",
                violation_error_code="own_share_pence",
                violation_error_message="The school’s own share can’t be more than it costs.",
            ),
            models.CheckConstraint(
                condition=Q(decided_at=None, decided_by=None, outcome="")
                | Q(decided_at__isnull=False, decided_by__isnull=False, outcome__in=["all", "part", "no", "advice"]),
                name="request_decided_by_somebody",
            ),
        ]
        indexes = [models.Index(fields=["review_on"], name="request_review_due", condition=Q(review_on__isnull=False))]

    def __str__(self):
        if self.kind == self.Kind.PUPIL:
            return f"One pupil, case {self.case_reference}" if self.case_reference else "One pupil"
        return self.title or "Request without a name"

    def get_absolute_url(self):
        """Its page for everyone or, while only the school can read it, the form."""
        return reverse("funding:request" if self.sent_at else "funding:write", args=[self.pk])

    @property
    def schools(self):
        """The school that asks, and those that take part."""
        return [self.school, *(self.partners.all() if self.pk else [])]

    @property
    def by_schools(self):
        """ "Harrow Edge and Whinfield"."""
        return listed([school.short_name for school in self.schools])

    @property
    def who_asks(self):
        """ "Moss Bank asks"."""
        return f"{self.by_schools} {'ask' if len(self.schools) > 1 else 'asks'}"

    @property
    def asks(self):
        """ "Moss Bank asks for £3,500.00"."""
        return f"{self.who_asks} for {'advice' if self.kind == self.Kind.ADVICE else pounds(self.asked_pence)}"

    @property
    def who_for(self):
        """ "Speech and language, reception and year 1, 9 pupils"."""
        pupils = count(self.pupils, "pupil") if self.pupils else ""
        return ", ".join(filter(None, [self.get_need_display(), self.years, pupils]))

    @property
    def title_for_news(self):
        """Daily summaries never repeat what a school wrote: a child's name couldn't be removed from them."""
        return f"A request of {self.school.short_name}"

    @property
    def is_urgent(self):
        """Whether it is decided from the reserve."""
        return bool(self.sent_at) and self.round_id is None

    @property
    def why_closed(self):
        """Why the school can't change it any more; empty while it can. Needs `round`."""
        if self.decided_at:
            return "This is decided. You can ask for something else."
        if self.sent_at and self.round and not self.round.is_open:
            day = dates.near_day(self.round.last_day_to_ask)
            return f"This went to the panel on {day}, so it can’t be changed any more."
        return ""

    def fingerprint(self):
        """A value that changes with all that the school says in it: a vote or a decision is for what was read."""
        said = [getattr(self, name) for name in self.WRITTEN]
        lines = sorted((line.what, line.number, line.each_pence) for line in self.lines.all())
        return checksum(*said, self.asked_pence, *lines, *sorted(school.pk for school in self.partners.all()))

    @property
    def status(self):
        """(words, kind) for a `state`."""
        if self.decided_at and self.awarded_pence:
            return f"{short_pounds(self.awarded_pence)} awarded", "yes"
        if self.decided_at and self.outcome in (self.Outcome.ALL, self.Outcome.PART):
            return "No longer needed", "away"
        if self.decided_at:
            return {"no": ("Not awarded", "away")}.get(self.outcome, (self.get_outcome_display(), "yes"))
        if self.sent_at:
            return "Sent", "info"
        return ("The panel asks something", "wait") if self.panel_asks else ("Not sent yet", "wait")


class CostLine(models.Model):
    """What one thing costs in one term."""

    FORGOTTEN = "Support"
    """Replaces `what` once it has been kept long enough."""

    request = models.ForeignKey(FundingRequest, on_delete=models.CASCADE, related_name="lines")
    what = models.CharField(max_length=100, validators=[refuse_identifiers])
    number = models.DecimalField(max_digits=8, decimal_places=2)
    each_pence = models.BigIntegerField()

    class Meta:
        ordering = ["pk"]
        constraints = [
            models.CheckConstraint(condition=Q(number__gt=0, each_pence__gte=0), name="cost_line_of_something"),
        ]

    def __str__(self):
        return f"{self.what}, {self.number.normalize():f} at {pounds(self.each_pence)}"

    @property
    def pence(self):
        return int((self.number * self.each_pence).quantize(Decimal(1), ROUND_HALF_UP))
