"""Each school's share of an invoice, who paid the supplier, and what the schools answer."""

from collections import defaultdict
from datetime import timedelta

from django.conf import settings
from django.db import models
from django.db.models import Case, F, OuterRef, Q, Subquery, Sum, When
from django.db.models.functions import Coalesce
from django.urls import reverse
from django.utils import timezone

from clusters.models import Membership, Post, School
from clusters.permissions.roles import BUDGET_HOLDERS
from clusters.permissions.scope import Scope, ScopedQuerySet
from clusters.permissions.table import Permission
from common import dates
from ledger.allocation import place_of
from ledger.vat import cost_of
from outbox.models import Email, label_of

A_YEAR = timedelta(days=365)
ASKING = "ledger/emails/asked"
DELIVERED_ON = Coalesce("invoice__delivered_on", "invoice__invoiced_on")
STANDS = Q(invoice__withdrawn_at=None, invoice__credit_note=None, invoice__cancels=None)
"""A line's invoice is neither withdrawn nor cancelled, and no credit note."""


class LineQuerySet(ScopedQuerySet):
    def of_school(self, school):
        return self.filter(school=school)

    def of_group(self, group):
        return self.filter(invoice__group=group)

    def standing(self):
        """Lines whose invoice is neither withdrawn nor cancelled, and no credit note."""
        return self.filter(STANDS)

    def to_suppliers(self):
        """Without what one school charges another for its staff and things, and what cancels or corrects that."""
        earlier = ("invoice__cancels", "invoice__corrects", "invoice__cancels__corrects")
        return self.filter(*(Q(**{path: None}) | Q(**{f"{path}__items": []}) for path in earlier), invoice__items=[])

    def issued_in(self, year):
        """Lines of invoices issued in `year`."""
        return self.filter(invoice__posting_on__gte=year.starts_on, invoice__posting_on__lt=year.ends_on)

    def delivered_in(self, year):
        """Lines of what was delivered, or else invoiced, in `year`, and neither withdrawn nor cancelled. What was
        issued before the year ended stays in the books, so the lines of its credit note are among them."""
        counts = STANDS | Q(invoice__cancels__posting_on__lt=year.ends_on)
        return self.alias(day=DELIVERED_ON).filter(counts, day__gte=year.starts_on, day__lt=year.ends_on)

    def not_issued_in(self, year):
        """Lines that were issued after `year`, or aren't yet."""
        return self.filter(Q(invoice__posting_on=None) | Q(invoice__posting_on__gte=year.ends_on))

    def with_corrections(self, invoice):
        """The lines of the issued `invoice` and of all its corrections that count: together, how it stands now."""
        corrections = invoice.corrections.issued().not_cancelled()
        return self.any_of(Q(invoice=invoice), Q(invoice__in=corrections))

    def up_to(self, correction):
        """The lines of `correction`, of what it corrects, and of the corrections that counted when it was added."""
        counted = Q(credit_note=None) | Q(credit_note__gt=correction.pk)
        earlier = correction.corrects.corrections.issued().filter(counted, pk__lt=correction.pk)
        return self.filter(invoice__in=[correction.corrects_id, correction.pk, *earlier.values_list("pk", flat=True)])

    def total(self):
        """(net, VAT) of all of them, in pence."""
        sums = {name: Coalesce(Sum(f"{name}_pence"), 0) for name in ("net", "vat")}
        return tuple(self.aggregate(**sums).values())

    def new_and_changed(self, year):
        """In pence, without VAT: (the sum of the others, the sum of those that correct or credit what was issued before
        `year` ended)."""
        changes = Q(invoice__corrects__posting_on__lt=year.ends_on) | Q(invoice__cancels__posting_on__lt=year.ends_on)
        sums = self.aggregate(all=Sum("net_pence", default=0), changed=Sum("net_pence", filter=changes, default=0))
        return sums["all"] - sums["changed"], sums["changed"]

    def by_member(self):
        """With the school, by name; partners last."""
        is_partner = Case(When(school__kind=School.Kind.SCHOOL, then=0), default=1)
        return self.select_related("school").order_by(is_partner, "school")


class Line(models.Model):
    """An amount of one invoice for one school or partner."""

    school = models.ForeignKey(School, on_delete=models.PROTECT, related_name="+")
    net_pence = models.BigIntegerField()
    vat_pence = models.BigIntegerField()

    class Meta:
        abstract = True

    def __str__(self):
        return f"{self.school}: {self.gross_pence} pence"

    @property
    def place(self):
        return place_of(self.school)

    @property
    def gross_pence(self):
        return self.net_pence + self.vat_pence


class PaidLine(Line):
    """What one school or partner paid the supplier."""

    SCOPE = Scope(group="invoice__group_id")
    MAY_SEE = Permission.INVOICE_VIEW

    invoice = models.ForeignKey("ledger.SharedInvoice", on_delete=models.CASCADE, related_name="paid_lines")

    objects = LineQuerySet.as_manager()

    class Meta:
        constraints = [models.UniqueConstraint(fields=["invoice", "school"], name="paid_line_once_per_school")]


class ShareQuerySet(LineQuerySet):
    def for_guard(self):
        return super().for_guard().with_answers()

    def for_listing(self):
        """What must be answered first before the rest."""
        return self.select_related("invoice__group", "school").order_by("invoice__answer_by", "pk")

    def with_answers(self):
        """By member, with what each answered."""
        return self.by_member().select_related("agreement__given_by")

    def for_status(self):
        """With no more than what says whether each is agreed, for lists of many invoices."""
        answer = ("agreement__agreed_at", "agreement__queried_at", "agreement__replied_at")
        own = ("invoice", "net_pence", "vat_pence", "needs_agreement", "must_answer", "school__silence_limit_pence")
        return self.select_related("school", "agreement").only(*own, *answer)

    def promised_in(self, year):
        """Shares that were asked for, agreed or issued before the end of `year`, of what is delivered after it."""
        promised = Q(invoice__asked_at__date__lt=year.ends_on) | Q(agreement__agreed_at__date__lt=year.ends_on)
        promised |= Q(invoice__posting_on__lt=year.ends_on)
        return self.standing().alias(day=DELIVERED_ON).filter(promised, day__gte=year.ends_on)

    def agreed_by_silence(self):
        """Shares issued in the last 12 months, and not cancelled, that the school was asked about and didn't answer."""
        lately = self.filter(invoice__issued_at__gt=timezone.now() - A_YEAR, invoice__asked_at__isnull=False)
        return lately.needing_agreement().unanswered().filter(invoice__credit_note=None)

    def needing_agreement(self):
        """Those of schools that would pay."""
        return self.filter(needs_agreement=True)

    def with_question(self):
        """Those about which a school asked something that nobody has answered."""
        return self.filter(agreement__queried_at__isnull=False, agreement__replied_at__isnull=True)

    def to_answer(self):
        """Those that nobody has answered, or whose question was answered."""
        return self.filter(Q(agreement__isnull=True) | Q(agreement__replied_at__isnull=False))

    def unanswered(self):
        return self.filter(agreement__isnull=True)

    def asked(self):
        """Those that schools are asked to agree, whatever they answered."""
        is_open = {"invoice__issued_at__isnull": True, "invoice__withdrawn_at__isnull": True}
        return self.needing_agreement().filter(invoice__asked_at__isnull=False, **is_open)


class Share(Line):
    """One school's share of an invoice, stored when the invoice is saved. Of a correction it is the difference."""

    SCOPE = Scope(school="school_id", group="invoice__group_id")
    MAY_SEE = Permission.SHARE_VIEW

    invoice = models.ForeignKey("ledger.SharedInvoice", on_delete=models.CASCADE, related_name="shares")
    weight = models.DecimalField(max_digits=20, decimal_places=6)
    needs_agreement = models.BooleanField(default=False, help_text="Whether the school would pay, so that it is asked")
    must_answer = models.BooleanField(
        default=False, db_default=False, help_text="Whether it was told, when it was asked, that silence won’t count"
    )
    asked_pence = models.BigIntegerField(null=True, blank=True, help_text="What the school was asked to pay")
    pupils = models.PositiveIntegerField(null=True, blank=True, help_text="On roll, if a fee was worked out from that")

    email_is_lost = False
    """Whether its silence would count, if the email had arrived. `with_silence` finds that out."""

    objects = ShareQuerySet.as_manager()

    class Meta:
        constraints = [
            models.CheckConstraint(condition=Q(weight__gte=0), name="share_weight_is_not_negative"),
            models.UniqueConstraint(fields=["invoice", "school"], name="share_once_per_school"),
        ]

    def get_absolute_url(self):
        return reverse("ledger:why", args=[self.pk])

    @property
    def answer(self):
        """What the school answered, or None."""
        return getattr(self, "agreement", None)

    @property
    def version(self):
        """Changes with the shared invoice, and when someone at the school asks a question about it."""
        is_asked = self.answer and self.answer.is_question
        return f"{self.invoice.version} {self.answer.queried_at.timestamp()}" if is_asked else str(self.invoice.version)

    @property
    def pays_more_than_its_share(self):
        """Whether the school is asked for more than this share costs it, as when it passes on a supplier's credit.
        VAT that it reclaims counts as more only in a correction, where the same sum could be a refund."""
        own = cost_of(self) if self.invoice.corrects_id else self.gross_pence
        return (self.asked_pence or 0) > max(own, 0)

    @property
    def pence_to_pay(self):
        """What the school would pay or credit to others; its share if it was asked before that sum was kept."""
        return cost_of(self) if self.asked_pence is None else self.asked_pence

    silence_counts = False
    """Until `with_silence` finds that it does."""

    @property
    def is_agreed(self):
        """Whether the school agreed it, or didn't answer in time where that counts. Needs `with_silence`."""
        return self.answer.is_agreed if self.answer else self.invoice.is_past_answers and self.silence_counts

    @property
    def awaits_school(self):
        """Whether the school that was asked still has to agree it or to ask about it. Needs `with_silence`."""
        return self.needs_agreement and not self.is_agreed and not (self.answer and self.answer.is_question)


def with_silence(shares, *, check_delivery=False):
    """`shares` as a list, each with `silence_counts`: whether no answer counts as agreement once the last day to answer
    is over.

    It does if, when the schools were asked, the school had itself accepted its place in the group, and had someone who
    can answer, and an email reached them; and if the share and all that the school left unanswered in the last 12
    months are within its limit. A correction or credit always needs an answer, because the share doesn't say what the
    school would pay. So does a share that `must_answer` or that a QuestionedInvoice applies to.

    Until the last day is over the email is assumed to arrive, unless `check_delivery` is set.
    """
    shares = list(shares)
    for share in shares:
        share.silence_counts = False
    open_ = [share for share in shares if share.invoice.is_asked and not share.invoice.why_closed]
    silent = [share for share in open_ if share.needs_agreement and share.gross_pence > 0 and not share.answer]
    silent = [share for share in silent if not (share.must_answer or share.invoice.corrects_id)]
    if not silent:
        return shares
    schools, groups = {share.school_id for share in silent}, {share.invoice.group_id for share in silent}
    earlier = Share.objects.agreed_by_silence().filter(school=OuterRef("school")).order_by().values("school")
    total = Subquery(earlier.annotate(pence=Sum(F("net_pence") + F("vat_pence"))).values("pence"))
    members = Membership.objects.current().filter(school__in=schools, group__in=groups, accepted_at__isnull=False)
    questions = QuestionedInvoice.objects.filter(school=OuterRef("school"), invoice__group=OuterRef("group"))
    latest = Subquery(questions.order_by("-ends_at").values("ends_at")[:1])
    accepted, questioned, unanswered = {}, {}, {}
    rows = members.values_list("school", "group", "accepted_at", latest, total)
    for school, group, accepted_at, until, pence in rows:
        accepted[school, group], questioned[school, group] = accepted_at, until
        unanswered[school] = pence or 0
    leaders = Post.objects.current().accepted().filter(school__in=schools, job__in=BUDGET_HOLDERS).order_by()
    led, people = {}, defaultdict(set)
    for school, user, accepted_at, starts_on in leaders.values_list("school", "user", "accepted_at", "starts_on"):
        since = max(accepted_at, dates.midnight(starts_on))
        led[school] = min(since, led.get(school, since))
        people[school].add(user)
    for share in silent:
        member = share.school_id, share.invoice.group_id
        if (until := questioned.get(member)) and share.invoice.drafted_at < until:
            continue
        since = accepted.get(member), led.get(share.school_id)
        could_answer = all(at and at <= share.invoice.asked_at for at in since)
        pence = share.gross_pence + unanswered.get(share.school_id, 0)
        share.silence_counts = could_answer and pence <= share.school.silence_limit_pence
    to_check = [share for share in silent if share.silence_counts and (check_delivery or share.invoice.is_past_answers)]
    reached = _who_was_reached({share.invoice for share in to_check}) if to_check else {}
    for share in to_check:
        share.silence_counts = bool(people[share.school_id] & reached[share.invoice])
        share.email_is_lost = not share.silence_counts
    return shares


def _who_was_reached(invoices):
    """{invoice: ids of the people whose latest email asking them to agree arrived by the last day, or still can}. A
    reminder doesn't count, nor does an email that was held up for over a week: they leave too little time."""
    asking = Email.objects.about(*invoices).filter(template=ASKING, once="").order_by("pk")
    rows = asking.values_list("about", "recipient", "state", "created_at", "sent_at", named=True)
    latest = {(row.about, row.recipient): row for row in rows}
    by_label, reached = {label_of(invoice): invoice for invoice in invoices}, defaultdict(set)
    for row in latest.values():
        invoice = by_label[row.about]
        may_still_go = not row.sent_at and row.state in (Email.State.QUEUED, Email.State.FAILED)
        sent_at = row.sent_at or timezone.now()
        is_prompt = (row.state == Email.State.SENT or may_still_go) and sent_at - row.created_at <= timedelta(weeks=1)
        if is_prompt and timezone.localdate(sent_at) <= invoice.answer_by:
            reached[invoice].add(row.recipient)
    return reached


class Agreement(models.Model):
    """A school agrees its share, or asks a question about it, which someone who manages the invoice answers. Once the
    recharges are issued all that stays."""

    share = models.OneToOneField(Share, on_delete=models.CASCADE, related_name="agreement")
    agreed_at = models.DateTimeField(null=True, blank=True)
    queried_at = models.DateTimeField(null=True, blank=True)
    reason = models.CharField("your question", max_length=500, blank=True)
    given_by = models.ForeignKey(settings.AUTH_USER_MODEL, on_delete=models.PROTECT, related_name="shares_answered")
    reply = models.CharField("your answer", max_length=500, blank=True)
    replied_at = models.DateTimeField(null=True, blank=True)
    replied_by = models.ForeignKey(
        settings.AUTH_USER_MODEL, on_delete=models.PROTECT, null=True, blank=True, related_name="+"
    )

    class Meta:
        constraints = [
            models.CheckConstraint(
                condition=Q(agreed_at__isnull=False, queried_at__isnull=True, reason="")
                | Q(agreed_at__isnull=True, queried_at__isnull=False) & ~Q(reason=""),
                name="agreement_agrees_or_asks",
                violation_error_message="Enter your question, so that it can be answered.",
            ),
            models.CheckConstraint(
                condition=Q(replied_at__isnull=True, replied_by__isnull=True, reply="")
                | Q(replied_at__isnull=False, replied_by__isnull=False, queried_at__isnull=False) & ~Q(reply=""),
                name="agreement_question_is_answered",
                violation_error_message="Enter an answer.",
            ),
        ]

    def __str__(self):
        return "Agreed" if self.is_agreed else f"Question: {self.reason}"

    @property
    def is_agreed(self):
        return self.agreed_at is not None

    @property
    def is_question(self):
        """Whether someone still has to answer it."""
        return self.queried_at is not None and self.replied_at is None


class QuestionedInvoice(models.Model):
    """A school questioned its share of an invoice. Any other invoice of the group may be the same one again, so the
    school must answer all that are added before `ends_at`. Unlike an Agreement, this stays if the share is removed."""

    invoice = models.ForeignKey("ledger.SharedInvoice", on_delete=models.CASCADE, related_name="+", db_index=False)
    school = models.ForeignKey(School, on_delete=models.PROTECT, related_name="+")
    ends_at = models.DateTimeField(help_text="When the school agreed the share, or else a year after its question")

    class Meta:
        constraints = [models.UniqueConstraint(fields=["invoice", "school"], name="invoice_questioned_once_per_school")]

    def __str__(self):
        return f"{self.school} questioned {self.invoice}"
