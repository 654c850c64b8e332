"""A group's deal with a supplier: what each school pays alone, what it pays together, and until when."""

from datetime import timedelta
from decimal import ROUND_HALF_UP, Decimal

from django.conf import settings
from django.contrib.postgres.constraints import ExclusionConstraint
from django.db import models
from django.db.models import Count, Exists, F, OuterRef, Prefetch, Q, Subquery, Sum
from django.db.models.functions import Coalesce
from django.urls import reverse
from django.utils import timezone

from clusters.models import Group, School
from clusters.periods import EQUAL, OVERLAPS, PERIOD, Dated, DatedQuerySet, starts_before_it_ends
from clusters.permissions.scope import Scope, ScopedQuerySet
from clusters.permissions.table import Permission
from common.money import pounds
from resources.prices import Vat

DAY = timedelta(days=1)
EARLY, LATE = 90 * DAY, 30 * DAY
"""How long before the last day to give notice people are reminded, twice."""
CATCH_UP = 7 * DAY
"""The email on the renewal day may come this much later if the portal was away."""


def a_year_after(day):
    """The same day a year later; 1 March for 29 February."""
    try:
        return day.replace(year=day.year + 1)
    except ValueError:
        return day.replace(year=day.year + 1, month=3, day=1)


class ContractQuerySet(DatedQuerySet, ScopedQuerySet):
    def for_guard(self):
        members = Prefetch("members", ContractMember.objects.for_listing())
        return self.select_related("group", "recorded_by", "payer").prefetch_related(members)

    def locked(self, contract):
        """`contract` as it is now, locked until the transaction ends."""
        return self.for_guard().select_for_update(no_key=True, of=["self"]).get(pk=contract.pk)

    def of_group(self, group):
        return self.filter(group=group)

    def with_totals(self):
        """With `member_count`, `alone_total` and `together_total` of the schools that are in each today or later.
        One that leaves and comes back counts once, at its later price."""
        same = ContractMember.objects.filter(contract=OuterRef("pk"), school=OuterRef("members__school"))
        inside = Q(members__ends_on__isnull=True) | Q(members__ends_on__gt=timezone.localdate())
        inside &= ~Exists(same.filter(starts_on__gt=OuterRef("members__starts_on"), starts_on__lt=OuterRef("ends_on")))
        inside &= Q(members__starts_on__lt=F("ends_on"))
        return self.annotate(
            member_count=Count("members", filter=inside),
            alone_total=Coalesce(Sum("members__alone_pence", filter=inside), 0),
            together_total=Coalesce(Sum("members__together_pence", filter=inside), 0),
        )

    def not_over(self):
        """The first that needs someone to act first."""
        return self.not_ended().order_by(Coalesce("notice_on", "renews_on", "ends_on"), "pk")

    def over(self):
        return self.filter(ends_on__lte=timezone.localdate()).order_by("-ends_on", "-pk")

    def to_remind_of(self):
        """Those of which people must be reminded today: twice before the last day to give notice, and on the renewal
        day."""
        today = timezone.localdate()
        early = Q(notice_on__gt=today + LATE, notice_on__lte=today + EARLY) & _not_reminded_since("notice_on", EARLY)
        late = Q(notice_on__gte=today, notice_on__lte=today + LATE) & _not_reminded_since("notice_on", LATE)
        renewal = Q(renews_on__gte=today - CATCH_UP, renews_on__lte=today) & _not_reminded_since("renews_on", 0 * DAY)
        return self.filter(early | late | renewal & (Q(ends_on=None) | Q(ends_on__gte=F("renews_on"))))

    def to_give_notice(self):
        """Those that go on unless notice is given within the next month."""
        today = timezone.localdate()
        return self.filter(notice_on__range=(today, today + LATE))

    def to_renew(self):
        """Those that ended in the last three months on their renewal day, unless their group has a later one with
        the same title."""
        today = timezone.localdate()
        later = Contract.objects.filter(group=OuterRef("group"), title__iexact=OuterRef("title"))
        later = later.filter(starts_on__gt=OuterRef("starts_on"), ends_on__gt=OuterRef("ends_on"))
        at_renewal = Q(renews_on=F("ends_on")) | Q(renews_on=F("ends_on") - DAY)
        ended = self.filter(at_renewal, ends_on__range=(today - EARLY, today), group__closed_at=None)
        return ended.filter(~Exists(later))

    def needing_attention(self):
        """Those `to_give_notice` or `to_renew`, by their last day to give notice."""
        return (self.to_give_notice() | self.to_renew()).order_by("notice_on", "pk")

    def to_invoice(self):
        """Those with a payer and a school that is in it today and hasn't been invoiced for today yet."""
        open_ = self.current().filter(payer__isnull=False, group__in=Group.objects.active())
        return open_.filter(pk__in=ContractMember.objects.not_invoiced().values("contract"))


def _not_reminded_since(field, ahead):
    return Q(reminded_on=None) | Q(reminded_on__lt=F(field) - ahead)


class Contract(Dated, models.Model):
    """`ends_on` is the first day on which it no longer holds. Notice must be given by `notice_on`, or it's renewed on
    `renews_on`. Prices are pence a year for each school, the usual ones."""

    FACTS = ["title", "supplier", "starts_on", "last_day", "notice_on", "renews_on", "usual_price", "reference"]
    FACTS += ["signed_by", "who_pays", "note"]
    TERMS = {"title", "supplier", "starts_on", "notice_on", "renews_on"}
    """Its schools are told when one of these facts changes."""

    SCOPE = Scope(group="group_id", shared_by=("members",))
    MAY_SEE = Permission.CONTRACT_VIEW

    group = models.ForeignKey("clusters.Group", on_delete=models.PROTECT, related_name="contracts")
    supplier = models.CharField(max_length=150)
    title = models.CharField("what it is for", max_length=150, help_text="For example, Phonics software")
    starts_on = models.DateField("first day")
    ends_on = models.DateField("day after the last")
    notice_on = models.DateField(
        "last day to give notice",
        null=True,
        blank=True,
        help_text="Emails go out 90 and 30 days before. Leave this empty if no notice is needed",
    )
    renews_on = models.DateField(
        "renewal day",
        null=True,
        blank=True,
        help_text="An email goes out on the day. Leave this empty if it doesn’t renew automatically",
    )
    alone_pence = models.PositiveIntegerField("price for one school alone, a year")
    together_pence = models.PositiveIntegerField("price for each school together, a year")
    vat_percent = models.PositiveSmallIntegerField("VAT on the prices", choices=Vat, null=True, blank=True)
    payer = models.ForeignKey(
        "clusters.School",
        on_delete=models.PROTECT,
        null=True,
        blank=True,
        related_name="+",
        verbose_name="school that pays the supplier",
        help_text="Each year the others are asked to agree their part of its invoice. Leave this empty if each school "
        "pays the supplier itself",
    )
    reference = models.CharField(max_length=80, blank=True, help_text="The supplier’s number for the contract")
    signed_by = models.CharField("who signs for the group", max_length=150)
    note = models.TextField(max_length=1000, blank=True, help_text="What schools should know, such as how to get help")
    reminded_on = models.DateField(null=True, editable=False)
    recorded_by = models.ForeignKey(
        settings.AUTH_USER_MODEL, on_delete=models.PROTECT, related_name="contracts_recorded", editable=False
    )
    recorded_at = models.DateTimeField(default=timezone.now, editable=False)
    version = models.PositiveIntegerField(default=1, editable=False)

    objects = ContractQuerySet.as_manager()

    class Meta:
        constraints = [
            starts_before_it_ends("contract_ends_after_it_starts"),
            models.CheckConstraint(
                condition=Q(notice_on__isnull=True) | Q(notice_on__gte=F("starts_on"), notice_on__lte=F("ends_on")),
                name="contract_notice_within_it",
                violation_error_message="The last day to give notice must be between the first and the last day.",
            ),
            models.CheckConstraint(
                condition=Q(vat_percent__isnull=True) | Q(vat_percent__in=[0, 5, 20]), name="contract_vat_is_known"
            ),
            models.CheckConstraint(
                condition=Q(renews_on__isnull=True) | Q(renews_on__gt=F("starts_on")),
                name="contract_renews_after_it_starts",
                violation_error_message="The renewal day must be after the first day.",
            ),
            models.CheckConstraint(
                condition=Q(renews_on__isnull=True) | Q(notice_on__isnull=True) | Q(renews_on__gte=F("notice_on")),
                name="contract_renews_after_notice",
                violation_error_message="The renewal day must be the same as or after the last day to give notice.",
            ),
        ]
        indexes = [
            models.Index(fields=["notice_on"], name="contract_notice"),
            models.Index(fields=["renews_on"], name="contract_renewal"),
        ]

    def __str__(self):
        return f"{self.title} from {self.supplier}"

    def get_absolute_url(self):
        return reverse("resources:contract", args=[self.pk])

    @property
    def ends_at_renewal(self):
        """Whether it renews on its last day, or on the day after."""
        return self.renews_on in (self.last_day, self.ends_on)

    @property
    def renewal_url(self):
        return reverse("resources:record_contract", args=[self.group.slug], query={"renews": self.pk})

    def renewal(self):
        """The contract for the year after this one, not saved, on the same terms. One query."""
        same = ["group", "title", "supplier", "alone_pence", "together_pence", "vat_percent", "reference", "signed_by"]
        terms = {name: getattr(self, name) for name in [*same, "note"]}
        if self.group.memberships.current().filter(school=self.payer_id).exists():
            terms["payer"] = self.payer
        ends_on, notice_on = a_year_after(self.ends_on), self.notice_on and a_year_after(self.notice_on)
        if notice_on and notice_on.day != self.notice_on.day:
            notice_on -= DAY  # notice that was due by 29 February is late on 1 March
        return Contract(starts_on=self.ends_on, ends_on=ends_on, renews_on=ends_on, notice_on=notice_on, **terms)

    @property
    def has_notice_ahead(self):
        """Whether its last day to give notice is still to come."""
        return bool(self.notice_on) and self.notice_on >= timezone.localdate() and not self.is_over

    @property
    def usual_price(self):
        no_vat = ", with no VAT" if self.payer_id else ""
        vat = f", plus {self.vat_percent}% VAT" if self.vat_percent else no_vat
        return (
            f"{pounds(self.together_pence)} a year for each school{vat}; alone it would be {pounds(self.alone_pence)}"
        )

    def plus_vat(self, pence):
        """ "£600.00 plus 20% VAT", as far as it has any."""
        return pounds(pence) + (f" plus {self.vat_percent}% VAT" if pence and self.vat_percent else "")

    @property
    def who_pays(self):
        """ "Brook Lane Primary School, which the others pay their part each year"."""
        return f"{self.payer}. The others pay it their part each year" if self.payer else ""

    def leavers_owing_beyond(self, ends_on):
        """Its members that owe the payer for leaving early, for days from `ends_on` on."""
        leavers = [each for each in self.members.for_listing() if each.owed_for_leaving and not each.pays_supplier]
        return [each for each in leavers if (each.comes_back_on or self.ends_on) > ends_on]

    def leavers_paying_another(self, before):
        """Its members that owe for leaving early, and owed that to someone else in the contract as it was `before`."""
        if self.payer_id == before.payer_id:
            return []
        leavers = list(self.members.for_listing())
        for each in leavers:
            each.contract = self  # prefetched members know the contract as it was
        leavers = [each for each in leavers if each.owed_for_leaving]
        return [each for each in leavers if self.is_paid_for(each) or before.is_paid_for(each)]

    def usual_first_day(self, schools):
        """From when one of `schools` that joins today probably pays; None if that depends on which. In the month after
        the contract was recorded, schools answer the invitation for all of its year, unless they opened or came into
        the group later. Needs the members."""
        today, recorded_on = timezone.localdate(), timezone.localdate(self.recorded_at)
        if recorded_on < today - LATE or any(member.school in schools for member in self.members.all()):
            return max(today, self.starts_on)
        since = dict(self.group.memberships.current().values_list("school", "starts_on"))
        # Memberships of its first month may only say when the group began to use the portal.
        first_members_until = min(min(since.values(), default=today) + LATE, recorded_on)
        came_later = {school: day for school, day in since.items() if day > first_members_until}
        year_began = self.year_of(today)[0]
        days = {max(filter(None, [year_began, each.opened_on, came_later.get(each.pk)])) for each in schools}
        return days.pop() if len(days) == 1 else None

    def is_paid_for(self, member):
        """Whether another school pays the supplier for `member`."""
        return self.payer_id not in (None, member.school_id)

    def year_of(self, day):
        """(first day, day after the last) of the year of the contract that `day` is in. Years count from the first day,
        and anew from the renewal day, unless that is the last day."""
        renews_on = self.renews_on if self.renews_on != self.last_day else None
        first = renews_on if renews_on and renews_on <= day else self.starts_on
        while a_year_after(first) <= day:
            first = a_year_after(first)
        ends = [a_year_after(first), self.ends_on]
        if renews_on and renews_on > first:
            ends.append(renews_on)
        return first, min(ends)


class ContractMemberQuerySet(DatedQuerySet, ScopedQuerySet):
    def for_guard(self):
        return super().for_guard().select_related("school", "contract__group")

    def locked(self, member):
        return self.for_guard().select_for_update(no_key=True, of=["self"]).get(pk=member.pk)

    def for_listing(self):
        """With `comes_back_on`, the day on which a school that left joins again."""
        later = ContractMember.objects.filter(contract=OuterRef("contract"), school=OuterRef("school"))
        later = later.filter(starts_on__gt=OuterRef("starts_on"), starts_on__lt=F("contract__ends_on"))
        later = later.order_by("starts_on").values("starts_on")
        members = self.select_related("school").annotate(comes_back_on=Subquery(later[:1]))
        return members.order_by("school", "starts_on")

    def of_closed_schools(self):
        """Those of contracts that haven't ended whose school is gone, and that would go on after its last day. Of a
        school that had left by then, the latest, until the managers have been told."""
        today = timezone.localdate()
        gone = School.objects.already_gone().filter(pk=OuterRef("school"))
        goes_on = Q(ends_on=None) | Q(ends_on__gt=F("school__closes_on") + DAY)
        same = ContractMember.objects.filter(contract=OuterRef("contract"), school=OuterRef("school"))
        is_news = Q(closure_told_at=None) & ~Exists(same.filter(starts_on__gt=OuterRef("starts_on")))
        return self.filter(Exists(gone), goes_on | is_news, contract__ends_on__gt=today)

    def running(self):
        """Those where the school hasn't left and the contract hasn't ended, each with its contract. A school that
        was to join after an early end is left out."""
        joined = self.not_ended().filter(starts_on__lt=F("contract__ends_on"))
        return joined.filter(contract__ends_on__gt=timezone.localdate()).select_related("contract").order_by("pk")

    def not_invoiced(self):
        """Those that are in their contract today, and have no shared invoice for today."""
        return self.current().filter(Q(invoiced_until=None) | Q(invoiced_until__lte=timezone.localdate()))

    def invoiced_beyond(self, ends_on):
        """Those whose shared invoices include the day `ends_on`."""
        return self.filter(invoiced_until__gt=ends_on)

    def begun(self):
        return self.filter(starts_on__lte=timezone.localdate())


class ContractMember(Dated, models.Model):
    """A school is in a contract from a day, until a day, at its own prices: pence a year."""

    SCOPE = Scope(school="school_id", group="contract__group_id")
    MAY_SEE = Permission.CONTRACT_VIEW

    contract = models.ForeignKey(Contract, on_delete=models.CASCADE, related_name="members")
    school = models.ForeignKey("clusters.School", on_delete=models.PROTECT, related_name="contracts")
    starts_on = models.DateField("first day", default=timezone.localdate)
    ends_on = models.DateField("day after the last", null=True, blank=True)
    alone_pence = models.PositiveIntegerField("price alone")
    together_pence = models.PositiveIntegerField("price together")
    invoiced_until = models.DateField(
        null=True, blank=True, editable=False, help_text="The first day that is on no shared invoice of the contract"
    )
    closure_told_at = models.DateTimeField(
        null=True, blank=True, editable=False, help_text="When the managers were told that the school has closed"
    )

    objects = ContractMemberQuerySet.as_manager()

    class Meta:
        constraints = [
            starts_before_it_ends("contract_member_stays_a_day"),
            ExclusionConstraint(
                name="contract_member_once_at_a_time",
                expressions=[("contract", EQUAL), ("school", EQUAL), (PERIOD, OVERLAPS)],
                violation_error_message="This school is already in the contract on those days.",
            ),
        ]

    def __str__(self):
        return f"{self.school} in {self.contract}"

    @property
    def last_day(self):
        """No later than that of the contract, which may have been cut short since. Needs the contract."""
        return self.ends_on and min(self.ends_on, self.contract.ends_on) - DAY

    @property
    def saving_pence(self):
        """What the school saves in a year; below nothing, what it pays more."""
        return self.alone_pence - self.together_pence

    @property
    def is_payer(self):
        """Whether the school pays the supplier for all the others. Needs the contract."""
        return self.school_id == self.contract.payer_id

    @property
    def pays_supplier(self):
        """Whether the school pays its price to the supplier, and not to another school. Needs the contract."""
        return not self.contract.is_paid_for(self)

    def owed_after(self, last_day, *, comes_back_on=None):
        """Pence that the school still owes if it leaves after `last_day`, because the group has signed until the end:
        its price for the days that are left and not invoiced yet, year by year as they would be invoiced. Nothing if it
        closes then, nor for days after it's certain to close. Needs the contract and the school."""
        if last_day == self.school.closes_on:
            return 0
        first = max(last_day + DAY, self.invoiced_until or last_day, self.contract.starts_on)
        after, pence = min(comes_back_on or self.contract.ends_on, self.contract.ends_on), 0
        if self.school.closes_on and self.school.closes_on < after and self.school.is_certain_to_close:
            after = self.school.closes_on + DAY
        while first < after:
            year_starts, year_ends = self.contract.year_of(first)
            pence += self.price_of((min(after, year_ends) - first).days, (a_year_after(year_starts) - year_starts).days)
            first = year_ends
        return pence

    @property
    def owed_for_leaving(self):
        """Pence of `owed_after` for a school that has left or is leaving. Needs the contract and `for_listing()`."""
        return self.owed_after(self.last_day, comes_back_on=self.comes_back_on) if self.ends_on else 0

    @property
    def cost_of_leaving(self):
        """`owed_for_leaving` in words: "£600.00 plus 20% VAT"."""
        return self.contract.plus_vat(self.owed_for_leaving)

    def price_of(self, days, of):
        """Its price for `days` of a year that has `of` days, in pence."""
        return int((Decimal(self.together_pence) * days / of).quantize(Decimal(1), ROUND_HALF_UP))
