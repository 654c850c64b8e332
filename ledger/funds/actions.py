"""Open a fund, bring money into it or out of it, and close it."""

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from clusters import history
from common import constraints
from common.money import pounds
from common.wording import cut
from ledger.models import Fund, FundLine

NOT_ENOUGH = "There isn’t enough left in the fund {}. Ask the group’s organiser or business manager."
"""The refusal for those who may not see what a fund has."""
IS_USED = "Its fund has been used for something else."


@transaction.atomic
def open_fund(fund, *, by):
    """Save the new `fund` of its group. Raises ValidationError if the group has one with that name."""
    fund.clean_fields(exclude=["group"])
    with constraints.checked(Fund):
        fund.save(force_insert=True)
    history.record(f"opened the fund “{fund}”", by=by, group=fund.group, about=fund)
    return fund


@transaction.atomic
def rename(fund, name, *, by):
    """Call `fund` by another `name`. Raises ValidationError if its group has a fund with that one."""
    before, fund.name = fund.name, name
    with constraints.checked(Fund):
        fund.save(update_fields=["name"])
    history.record(f"renamed the fund “{before}” to “{fund}”", by=by, group=fund.group, about=fund)


@transaction.atomic
def enter(fund, *, pence, text, by):
    """Enter money that came into `fund` or, if negative, went out of it, such as its opening balance. Raises
    ValidationError if less than that is left."""
    line = FundLine(fund=_locked(fund.pk, taking=-pence), amount_pence=pence, text=text.strip(), entered_by=by)
    line.full_clean(exclude=["fund", "entered_by"])
    line.save()
    history.record(f"made an entry in the fund “{fund}”", by=by, group=fund.group, about=fund)
    return line


@transaction.atomic
def close(fund, *, pence, text, by):
    """Take the last `pence` out of `fund` with the entry `text`, and close it. Its name can be used again. Raises
    ValidationError if `is_unused` says no."""
    fund = _locked(fund.pk, taking=0)
    if not is_unused(fund, pence):
        raise ValidationError(IS_USED)
    enter(fund, pence=-pence, text=text, by=by)
    history.record(f"closed the fund “{fund}”", by=by, group=fund.group, about=fund)
    fund.name, fund.closed_at = f"{cut(fund.name, 90)} (closed, no. {fund.pk})", timezone.now()
    constraints.save(fund)


def is_unused(fund, pence):
    """Whether `fund` holds exactly `pence`, and no shared invoice names it."""
    return fund.balance() == pence and not (fund.invoices.exists() or fund.subsidised.exists())


def promise(invoice):
    """Check, in the caller's transaction, that the fund that helps with `invoice` has that much left. Whoever promises
    money of the same fund at that moment waits."""
    if invoice.from_fund_id:
        _locked(invoice.from_fund_id, taking=invoice.subsidy_net_pence, besides=invoice)


def left_in(fund):
    """The pence that `fund` has and hasn't promised. Nobody else takes or promises any until the caller's transaction
    ends."""
    fund = Fund.objects.select_for_update(no_key=True).get(pk=fund.pk)
    return fund.unpromised()


def move(invoice, *, on, by):
    """Bring the total of a fee into its fund, or what a fund pays of `invoice` out of it, on the posting date `on` and
    in the caller's transaction. Raises ValidationError if the fund hasn't enough."""
    if pence := invoice.for_fund_pence:
        fund = _locked(invoice.into_fund_id or invoice.from_fund_id, taking=-pence, besides=invoice)
        fund.lines.create(invoice=invoice, text=invoice.title, amount_pence=pence, entered_on=on, entered_by=by)


def _locked(fund_id, *, taking, besides=None):
    """The fund, locked until the transaction ends. Raises ValidationError if it is closed, and if `taking` pence is
    more than it has and hasn't promised to others than the invoice `besides`."""
    fund = Fund.objects.select_for_update(no_key=True).get(pk=fund_id)
    if fund.why_closed:
        raise ValidationError(fund.why_closed)
    promised, refunds = fund.held_back(besides=besides)
    left = fund.balance() - promised - refunds
    if taking > max(left, 0):
        said = f"{fund} has {pounds(left)} left, which is less than the {pounds(taking)} that this takes out of it."
        if refunds:
            said += f" {pounds(refunds)} is still to be refunded."
        raise ValidationError(f"{said} {pounds(promised)} is promised to schools." if promised else said)
    return fund
