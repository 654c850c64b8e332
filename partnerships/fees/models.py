"""What the members of a partnership pay for a year: the rates, and the years for which the fee was collected."""

from django.conf import settings
from django.db import models
from django.db.models import Exists, F, OuterRef, Q, Subquery, Sum
from django.db.models.functions import Coalesce
from django.utils import timezone

from clusters.models import Succession
from clusters.permissions.scope import Scope, ScopedQuerySet
from clusters.permissions.table import Permission
from common.money import short_pounds
from common.school_days import year_of
from common.wording import listed
from ledger.models import SharedInvoice
from partnerships.years import OfSchoolYear

MOST_PENCE = 10_000_000
"""A rate above £100,000 is a slip of the finger."""


class Rates(models.Model):
    """What one member pays, in whole pence: a school a fixed sum and so much for each pupil, an organisation a sum."""

    school_pence = models.PositiveIntegerField("for each school", default=0)
    pupil_pence = models.PositiveIntegerField("for each pupil on roll", default=0)
    partner_pence = models.PositiveIntegerField("for each organisation", default=0)

    class Meta:
        abstract = True
        constraints = [
            models.CheckConstraint(
                condition=Q(school_pence__lte=MOST_PENCE)
                & Q(pupil_pence__lte=MOST_PENCE)
                & Q(partner_pence__lte=MOST_PENCE),
                name="%(class)s_rates_are_likely",
                violation_error_message="Enter rates of up to £100,000.00.",
            ),
            models.CheckConstraint(
                condition=Q(school_pence__gt=0) | Q(pupil_pence__gt=0) | Q(partner_pence__gt=0),
                name="%(class)s_asks_for_something",
                violation_error_message="Enter at least one amount.",
            ),
        ]

    @property
    def rates(self):
        """ "£150 for each school, 50p for each pupil on roll and £300 for each organisation"."""
        fields = [self._meta.get_field(name) for name in ("school_pence", "pupil_pence", "partner_pence")]
        amounts = [(getattr(self, field.name), field.verbose_name) for field in fields]
        return listed([f"{short_pounds(pence)} {each}" for pence, each in amounts if pence] or ["nothing"])

    def applies_to(self, member):
        """Whether there is a rate for that kind of member."""
        return bool(self.partner_pence if member.is_partner else self.school_pence or self.pupil_pence)


class FeeSchemeQuerySet(ScopedQuerySet):
    def of_partnership(self, partnership):
        """The scheme of `partnership`; None where there is no fee."""
        return self.filter(group=partnership).first()

    def not_collected(self, year):
        """Schemes of open groups whose fee for the school year `year` was never collected, or cancelled since."""
        collected = Fee.objects.collected().filter(group=OuterRef("group"), year=year)
        return self.filter(~Exists(collected), group__closed_at__isnull=True)


class FeeScheme(Rates):
    """The rates from now on. A fee that was collected keeps the rates it had."""

    SCOPE = Scope(group="group_id", authority="group__authority_id")
    MAY_SEE = Permission.PARTNERSHIP_VIEW

    group = models.OneToOneField("clusters.Group", on_delete=models.CASCADE, related_name="fee_scheme")
    version = models.PositiveIntegerField(default=1, editable=False)

    objects = FeeSchemeQuerySet.as_manager()

    def __str__(self):
        return self.rates


class FeeQuerySet(ScopedQuerySet):
    def collected(self):
        """Those whose invoice was neither withdrawn nor cancelled."""
        return self.filter(invoice__withdrawn_at__isnull=True, invoice__credit_note__isnull=True)

    def of_later_years_for(self, school):
        """Collected ones for after this school year, in which `school` or one that it follows has a share."""
        schools = [school.pk, *Succession.objects.former_schools([school.pk])]
        return self.collected().filter(year__gt=year_of(), invoice__shares__school__in=schools).distinct()

    def for_listing(self):
        """The newest year first, each with its invoice."""
        joined = ("invoice__credit_note", "invoice__into_fund", "invoice__decision", "collected_by")
        return self.select_related(*joined).order_by("-year")

    def with_totals(self):
        """With `total_pence`: that of the invoice and of its corrections that count."""
        counted = SharedInvoice.objects.issued().not_cancelled().filter(corrects=OuterRef("invoice")).order_by()
        more = counted.values("corrects").annotate(pence=Sum("net_pence")).values("pence")
        return self.annotate(total_pence=F("invoice__net_pence") + Coalesce(Subquery(more), 0))

    def of_year(self, year):
        """The fee of one partnership for `year`; None if it was never collected."""
        return self.for_listing().filter(year=year).first()


class Fee(Rates, OfSchoolYear):
    """The fee of one partnership for one school year, with the rates of the day on which it was collected. It can be
    collected anew only once its invoice is cancelled."""

    SCOPE = Scope(group="group_id", authority="group__authority_id")
    MAY_SEE = Permission.PARTNERSHIP_VIEW

    group = models.ForeignKey("clusters.Group", on_delete=models.CASCADE, related_name="fees")
    invoice = models.OneToOneField("ledger.SharedInvoice", on_delete=models.PROTECT, related_name="fee")
    collected_at = models.DateTimeField(default=timezone.now, editable=False)
    collected_by = models.ForeignKey(settings.AUTH_USER_MODEL, on_delete=models.PROTECT, related_name="+")

    objects = FeeQuerySet.as_manager()

    class Meta:
        constraints = [
            *Rates.Meta.constraints,
            *OfSchoolYear.Meta.constraints,
            models.UniqueConstraint(
                fields=["group", "year"],
                name="fee_once_per_year",
                violation_error_message="The fee for that year has already been collected.",
            ),
        ]

    def __str__(self):
        return f"Fee for {self.school_year}"

    @property
    def is_cancelled(self):
        """Whether its invoice no longer asks for the money. Needs for_listing()."""
        return self.invoice.is_withdrawn or self.invoice.is_cancelled
