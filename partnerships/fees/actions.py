"""Set what members pay, and collect a year's fee as one invoice into the partnership's fund."""

from dataclasses import dataclass
from datetime import date, timedelta

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from clusters import history, members
from clusters.models import Group, School, SchoolInvitation, Succession
from clusters.successions.pupils import fill_in_pupils
from common import constraints, editing
from common.money import pounds
from common.wording import cut
from ledger import actions as ledger
from ledger.corrections.actions import shares_now
from ledger.funds.actions import open_fund
from ledger.models import Fund, Share, SharedInvoice
from partnerships import years
from partnerships.fees.models import Fee, FeeScheme

A_YEAR = timedelta(days=365)


@transaction.atomic
def set_scheme(scheme, *, seen, by):
    """Save what members pay from now on. Raises common.editing.Overtaken if it was changed after version `seen`."""
    Group.objects.locked().get(pk=scheme.group_id)
    stored = FeeScheme.objects.of_partnership(scheme.group)
    if scheme.pk and scheme != stored:
        raise ValidationError("Someone has just stopped this fee. To charge it after all, save again.")
    editing.claim_or_add(scheme, stored=stored, seen=seen)
    constraints.save(scheme)
    history.record(f"set the yearly fee: {scheme}", by=by, group=scheme.group, about=scheme)
    return scheme


@transaction.atomic
def stop_charging(partnership, *, by):
    """Let members pay no fee from now on. Those that were collected stay."""
    Group.objects.locked().get(pk=partnership.pk)
    if FeeScheme.objects.filter(group=partnership).delete()[0]:
        history.record("stopped charging a yearly fee", by=by, group=partnership, about=partnership)


@dataclass(frozen=True)
class Bill:
    """What a fee comes to before it is collected. Partners where nobody has joined can't agree it, so they are
    `left_out`."""

    scheme: FeeScheme
    amounts: dict[School, int]
    left_out: list[School]
    counted_on: date | None
    """The date of the oldest numbers of pupils."""
    joining: list[School]
    """Those that are invited or join later, before the year is over. They can't be asked yet."""
    with_old_pupils: list[School]
    """Those that pay for the pupils of their old schools."""
    added_early: list[School]
    """Those whose old school is still a member, and pays."""

    @property
    def total_pence(self):
        return sum(self.amounts.values())

    @property
    def rows(self):
        """(member, pence, the reason for the amount)."""
        return [(member, pence, self._reason(member)) for member, pence in self.amounts.items()]

    def _reason(self, school):
        if school.is_partner:
            return "An organisation’s fee"
        rates, pupils = self.scheme, f"{school.pupils or 0:,} pupils at {pounds(self.scheme.pupil_pence)}"
        pupils += ", as at its old school" if school in self.with_old_pupils else ""
        if not rates.pupil_pence:
            return "A school’s fee"
        return f"{pounds(rates.school_pence)} and {pupils}" if rates.school_pence else pupils


def bill_of(partnership, year):
    """The Bill of today's members, without those that leave before the school year `year` begins. Raises
    ValidationError where it can't be worked out or nobody pays anything."""
    scheme = FeeScheme.objects.of_partnership(partnership)
    if scheme is None:
        raise ValidationError("Set what members pay first.")
    lately = partnership.memberships.exclude(ends_on__lt=timezone.localdate() - A_YEAR).with_members()
    memberships = [each for each in lately if not each.is_over]
    closed = [each.school for each in lately if each.is_over and each.ended_with_school]
    today = {each.school for each in memberships if not each.is_to_come}
    staying = [each for each in memberships if _stays_for(year, each)]
    in_year = dict.fromkeys(
        each.school for each in staying if not each.is_to_come or each.starts_on < date(year + 1, 9, 1)
    )
    joined = [school for school in in_year if school in today]  # also one that gave notice and was added again
    joining = [school for school in in_year if school not in today]
    former = Succession.objects.former_schools([each.pk for each in joining])
    paid_for = {former.get(each.pk) for each in joined}  # an academy, under its old name
    joining = [each for each in joining if each.pk not in paid_for]
    joining += [each for each in _awaited_academies(closed) if each not in in_year]
    invited = SchoolInvitation.objects.open().filter(group=partnership, starts_on__lt=date(year + 1, 9, 1))
    joining += [each.school for each in invited.for_listing() if each.school not in [*joined, *joining]]
    added_early = Succession.objects.added_early(joined)
    schools = [member for member in joined if not member.is_partner and member not in added_early]
    with_old_pupils = fill_in_pupils(schools) if scheme.pupil_pence else {}
    partners = members.budget_holders_by_school([member for member in joined if member.is_partner])
    uncounted = [str(school) for school in schools if scheme.pupil_pence and school.pupils is None]
    if uncounted:
        names = ", ".join(uncounted)
        raise ValidationError(
            f"The register has no pupil numbers for {names}. Ask for a fixed sum for each school instead."
        )
    amounts = {school: scheme.school_pence + scheme.pupil_pence * (school.pupils or 0) for school in schools}
    amounts |= {partner: scheme.partner_pence for partner, people in partners if people}
    if not any(amounts.values()):
        raise ValidationError("At these rates nobody pays anything. Change the rates, or add members first.")
    left_out = [partner for partner, people in partners if scheme.partner_pence and not people]
    dates = [school.census_on for school in schools if scheme.pupil_pence and school.census_on]
    return Bill(scheme, amounts, left_out, min(dates, default=None), joining, list(with_old_pupils), added_early)


def _awaited_academies(closed):
    """The open schools that follow the `closed` schools, while no officer has confirmed that."""
    links = Succession.objects.undecided().filter(predecessor__in=closed).exclude(successor=None)
    return list(dict.fromkeys(link.successor for link in links.for_listing() if not link.successor.is_closed))


def not_charged(fee, memberships):
    """The members, of the partnership's `memberships`, that have joined since `fee` was collected and have no share in
    it, even under an old name. Leaves out those that go before its year begins."""
    collected_on = timezone.localdate(fee.collected_at)
    later = [each for each in memberships if collected_on <= each.starts_on and not (each.is_to_come or each.is_over)]
    joined = [each.school for each in later if _stays_for(fee.year, each) and fee.applies_to(each.school)]
    if not joined:
        return []
    charged = set(Share.objects.with_corrections(fee.invoice).values_list("school", flat=True))
    former = Succession.objects.former_schools([each.pk for each in joined])
    charged |= {new for old, new in former.items() if old in charged}
    return [each for each in joined if each.pk not in charged]


def gone_by_its_year(fee, memberships):
    """The members, of the partnership's `memberships`, that pay something of `fee` and will have left when its year
    begins. Not those that close: an academy may stay under another name."""
    staying = {each.school for each in memberships if _stays_for(fee.year, each) or each.ended_with_school}
    if not (gone := {each.school for each in memberships} - staying):
        return []
    return [school for school, share in shares_now(fee.invoice).items() if share.net_pence and school in gone]


def _stays_for(year, membership):
    """Whether `membership` won't have ended when the school year `year` begins."""
    return not membership.ends_on or membership.ends_on > date(year, 9, 1)


def years_to_collect(partnership):
    """(year, label) of this school year and the next, but for those whose fee was collected."""
    collected = set(partnership.fees.collected().values_list("year", flat=True))
    return [(year, label) for year, label in years.choices() if year not in collected]


@transaction.atomic
def collect(partnership, *, year, seen_pence, by, decision=None):
    """Draft the fee for the school year `year` as one invoice, and ask each member to agree its part; return the Fee.

    `decision` is the one that agreed it, if there is one; `seen_pence` is the total that `by` checked. Raises
    ValidationError if the year's fee was collected already, and if the amounts can't be worked out or have changed.
    """
    Group.objects.locked().get(pk=partnership.pk)
    fee = partnership.fees.of_year(year) or Fee(group=partnership, year=year)
    if fee.pk and not fee.is_cancelled:
        raise ValidationError(f"The {fee.school_year} fee has already been collected. If it’s wrong, cancel it first.")
    bill = bill_of(partnership, year)
    if bill.total_pence != seen_pence:
        raise ValidationError("The members, their pupils or the rates have changed. Check the amounts again.")
    for name in ("school_pence", "pupil_pence", "partner_pence"):
        setattr(fee, name, getattr(bill.scheme, name))
    fee.collected_by, fee.collected_at = by, timezone.now()
    parts = {school: pence for school, pence in bill.amounts.items() if pence}
    fee.invoice = ledger.draft(_invoice(fee, bill, decision, by=by), parts=parts, payers={}, by=by)
    if fee.pupil_pence:
        _keep_pupils(fee.invoice, parts)
    constraints.save(fee)
    ledger.ask(fee.invoice, by=by)
    return fee


def _keep_pupils(invoice, schools):
    """Save with each school's share how many pupils it was charged for: the register changes every year."""
    pupils = {school.pk: school.pupils for school in schools if not school.is_partner}
    shares = list(invoice.shares.all())
    for share in shares:
        share.pupils = pupils.get(share.school_id)
    Share.objects.bulk_update(shares, ["pupils"])


def _invoice(fee, bill, decision, *, by):
    """The invoice of `fee` into the partnership's first fund, which is opened if there is none. One that holds money
    to award isn't the partnership's own."""
    fund = fee.group.funds.open().filter(budget=None).order_by("pk").first()
    starts_on = date(fee.year, 9, 1)
    return SharedInvoice(
        delivered_on=starts_on if starts_on > timezone.localdate() else None,  # so it counts in the year it is for
        group=fee.group,
        title=str(fee),
        net_pence=bill.total_pence,
        split=SharedInvoice.Split.EXACT,
        weights_source=fee.rates[:200],
        weights_on=bill.counted_on,
        decision=decision,
        into_fund=fund or open_fund(Fund(group=fee.group, name=f"{cut(str(fee.group), 115)} fund"), by=by),
    )
