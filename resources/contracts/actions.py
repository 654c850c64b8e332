"""What can be done with contracts."""

from collections import Counter
from decimal import ROUND_HALF_UP, Decimal

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import Max
from django.db.models.functions import Coalesce, TruncDate
from django.utils import timezone

from clusters import history, members
from clusters.members import refuse_outsiders
from clusters.models import Group, School
from clusters.permissions.people import people_with
from clusters.permissions.table import MONEY_MANAGERS
from common import constraints, dates, editing
from common.facts import Change, changes, describe_changes
from common.money import pounds
from common.wording import cut, listed
from ledger import actions as ledger
from ledger.models import Share, SharedInvoice
from ledger.sources import Source
from outbox.models import label_of
from resources.contracts import emails
from resources.contracts.models import DAY, a_year_after
from resources.models import Contract, ContractMember

NOT_TWICE = "Check that nobody pays twice."


@transaction.atomic
def record(contract, *, schools, by):
    """Keep `contract` for its group, and ask the leaders of `schools` whether they join."""
    contract.group, contract.recorded_by = Group.objects.lock_open(contract.group), by
    refuse_outsiders(contract.group, [*schools, *filter(None, [contract.payer])])
    constraints.save(contract)
    _record(f"recorded the contract “{contract}”", contract, by=by)
    emails.recorded(contract, schools, by=by)
    return contract


@transaction.atomic
def change(contract, *, seen, lowers_prices=False, by):
    """Save what `contract` carries. Schools in it keep their prices, unless it `lowers_prices` that are above the usual
    one. They are told of that, and of an earlier last day.

    Raises common.editing.Overtaken if it was changed after version `seen`, and ValidationError for a later last day
    once schools have joined: they would owe its price for longer than they agreed."""
    before = editing.claim(contract, seen=seen)
    if contract.ends_on > before.ends_on and contract.members.exists():
        until = dates.day(before.last_day)
        raise ValidationError(
            f"The schools in it have agreed to pay until {until}. Record a new contract for the time after that."
        )
    if (contract.notice_on, contract.renews_on) != (before.notice_on, before.renews_on):
        contract.reminded_on = None
    leavers = before.leavers_owing_beyond(contract.ends_on)
    constraints.save(contract)
    terms = _changed_terms(before, contract)
    which = ", ".join(change.label.lower() for change in terms.values())  # more people read history than the contract
    _record(f"changed the contract “{before}”" + (f": {which}" if terms else ""), contract, by=by)
    if terms:
        emails.terms_changed(contract, before, describe_changes(terms), by=by)
    if contract.ends_on < before.ends_on:
        emails.ends_earlier(contract, before, by=by)
        for member in leavers:
            emails.owes_less(member, by=by)
    for member in contract.leavers_paying_another(before):
        emails.pays_another(member, before, by=by)
    if lowers_prices:
        _lower_prices(contract, by=by)
    return contract


def _changed_terms(before, contract):
    """The terms that differ between `before` and `contract`, as {name: Change}. A line in the summary is cut when it's
    long, so money comes first and the note isn't quoted."""
    changed = {}
    if contract.payer != before.payer:
        changed["payer"] = Change("Payer", "", str(contract.payer or "each school itself"))
    if (contract.vat_percent or 0) != (before.vat_percent or 0):
        changed["vat"] = Change("Tax", "", f"{contract.vat_percent}% VAT" if contract.vat_percent else "no VAT")
    if contract.note != before.note:
        changed["note"] = Change("Note", "", "different")
    return changed | {name: change for name, change in changes(before, contract).items() if name in Contract.TERMS}


def paying_more(contract):
    """The members of `contract` whose price can be lowered to the usual one, by school. One that has left counts if it
    owes for that."""
    if contract.is_over:
        return []
    joined = contract.members.for_listing().filter(starts_on__lt=contract.ends_on)
    dearer = list(joined.filter(together_pence__gt=contract.together_pence))
    for member in dearer:
        member.contract = contract  # its changes may not be saved yet
    return [member for member in dearer if not member.is_over or member.owed_for_leaving]


def _lower_prices(contract, *, by):
    for member in paying_more(contract):
        was, member.together_pence = member.together_pence, contract.together_pence
        member.save(update_fields=["together_pence"])
        text = f"lowered the price of {member.school}"
        _record(f"{text} in the contract “{contract}”", contract, school=member.school, by=by)
        emails.price_lowered(member, f"{text} from {pounds(was)} to {pounds(member.together_pence)} a year", by=by)


@transaction.atomic
def join(member, *, by):
    """Put the school of `member` into its contract at the prices that it carries, and tell the school and those who
    look after the contract."""
    member.contract = contract = Contract.objects.locked(member.contract)
    refuse_outsiders(contract.group, [member.school])
    check(member)
    before = contract.members.filter(school=member.school)  # one that comes back isn't invoiced twice for any day
    member.invoiced_until = before.aggregate(until=Max("invoiced_until"))["until"]
    is_back = before.exists()
    constraints.save(member)
    _record(f"joined the contract “{contract}”", contract, school=member.school, by=by)
    emails.joined(member, is_back=is_back, by=by)
    return member


def check(member):
    """Raise ValidationError if the school of `member` can't join on its first day."""
    contract = member.contract
    if not contract.starts_on <= member.starts_on < contract.ends_on:
        runs = f"{dates.day(contract.starts_on)} to {dates.day(contract.last_day)}"
        raise ValidationError({"starts_on": f"The contract runs from {runs}. Choose a first day within it"})
    this_year, _ = contract.year_of(timezone.localdate())
    if contract.payer and member.starts_on < this_year <= timezone.localdate():
        choose = f"Earlier years can’t be invoiced here. Choose a first day from {dates.day(this_year)}"
        raise ValidationError({"starts_on": choose})


@transaction.atomic
def leave(member, *, last_day=None, by):
    """Take a school out of its contract after `last_day`, and tell the school and those who look after the contract
    what it still owes. One that has not begun leaves at once. Raises what `owed` does."""
    contract = Contract.objects.locked(member.contract)
    member = ContractMember.objects.locked(member)
    owed_pence = owed(member, last_day)
    if member.is_to_come:
        member.delete()
    else:
        member.ends_on = last_day + DAY
        member.save()
    _record(f"left the contract “{contract}”", contract, school=member.school, by=by)
    emails.left(member, owed_pence, by=by)


@transaction.atomic
def stay(member, *, by):
    """Take back the notice that the school of `member` gave, and tell the same people. Raises ValidationError if
    `why_cannot_stay` says so, and if it has joined again for later."""
    contract = Contract.objects.locked(member.contract)
    member = ContractMember.objects.locked(member)
    if not member.ends_on:
        return  # a second press
    if reason := why_cannot_stay(member):
        raise ValidationError(reason)
    member.ends_on = None
    constraints.save(member)
    _record(f"took back the notice to leave the contract “{contract}”", contract, school=member.school, by=by)
    emails.stays(member, by=by)


def why_cannot_stay(member):
    """Why the school of `member` can't take back its notice; empty if it can."""
    if not member.ends_on:
        return f"{member.school} isn’t leaving."
    if member.contract.is_over:
        return "The contract has ended."
    if member.school not in members.member_schools(member.contract.group):
        return f"{member.school} is no longer in {member.contract.group}."
    return f"{member.school} has already left. It can join again." if member.is_over else ""


def owed(member, last_day):
    """Pence that the school of `member` still owes if it leaves after `last_day`. Raises ValidationError for a day that
    has gone or isn't before the contract's last, and for a school that is leaving already."""
    if member.ends_on:
        raise ValidationError(f"{member.school} is already leaving on {dates.day(member.last_day)}.")
    if member.is_to_come:  # one that was to come back owes those days again
        before = member.contract.members.filter(school=member.school, ends_on__lte=member.starts_on).order_by("ends_on")
        return left.owed_after(member.starts_on - DAY) if (left := before.last()) else 0
    if last_day == member.contract.last_day:
        why = "The contract ends that day anyway, so you don’t need to leave"
        if member.contract.renews_on:
            why += f". If you don’t want it renewed, tell {member.contract.signed_by}"
        raise ValidationError({"last_day": why})
    if not timezone.localdate() <= last_day < member.contract.last_day:
        until = dates.day(member.contract.last_day)
        raise ValidationError(
            {"last_day": f"The last day must be in the future, and before the contract ends on {until}"}
        )
    return member.owed_after(last_day)


@transaction.atomic
def remind(contract):
    """Remind those who look after `contract` and its schools of the day that is due, once."""
    contract, today = Contract.objects.locked(contract), timezone.localdate()
    if Contract.objects.to_remind_of().filter(pk=contract.pk).exists():
        contract.reminded_on = today
        contract.save()
        emails.reminder(contract, renews=bool(contract.renews_on) and contract.renews_on <= today)


@transaction.atomic
def invoice(contract):
    """Add the shared invoice for this year of `contract`, ask its schools to agree, and tell those who look after it.

    Each school pays its price, or its part if it is in it for a part of the year. A school that joins later gets an
    invoice of its own. Return the shared invoice, or None if every school has been invoiced: a second run.
    """
    Group.objects.locked().get(pk=contract.group_id)  # the ledger does too, and a group comes before its contracts
    contract = Contract.objects.locked(contract)
    first, after = contract.year_of(timezone.localdate())
    nets, due, since = Counter(), [], after
    added_by_hand = _added_by_hand(contract, first, after)
    closing = School.objects.gone().filter(contracts__contract=contract)
    for member in contract.members.begun().for_listing():
        begins = max(first, member.starts_on, member.invoiced_until or first)
        ends = min(after, member.ends_on or after, member.school.closes_on + DAY if member.school in closing else after)
        if begins < ends:
            nets[member.school] += member.price_of((ends - begins).days, (a_year_after(first) - first).days)
            member.invoiced_until, since = ends, min(since, begins)
            due.append(member)
    ContractMember.objects.bulk_update(due, ["invoiced_until"])
    if not nets.total():
        return None
    parts = {school: (net, _vat_on(net, contract)) for school, net in nets.items()}
    last_day = max(member.invoiced_until for member in due) - DAY
    total = nets.total(), sum(vat for _, vat in parts.values())
    managers = list(people_with(MONEY_MANAGERS, on=contract))
    if not managers:
        is_there = contract.recorded_by.has_perm(contract.MAY_SEE, contract)
        managers = [contract.recorded_by] if is_there else members.budget_holders([contract.payer])
    shared = SharedInvoice(
        group=contract.group,
        title=f"{cut(contract.title, 110)}, {dates.short_day(since)} to {dates.short_day(last_day)}",
        supplier=contract.supplier,
        net_pence=total[0],
        vat_pence=total[1],
        split=SharedInvoice.Split.EXACT,
        weights_source="each school’s price in the contract",
        delivered_on=since,
        about=label_of(contract),
    )
    by = contract.recorded_by if contract.recorded_by in managers or not managers else managers[0]
    shared = ledger.draft(shared, parts=parts, payers={contract.payer: total}, by=by, is_automatic=True)
    why = ""
    if twice := [str(school) for school in nets if school.pk in added_by_hand]:
        why = f"Another invoice for this year already has a share for {listed(twice)}. {NOT_TWICE}"
    if School.objects.already_gone().filter(pk=contract.payer_id).exists():
        why = f"{contract.payer} has closed. Change who pays the supplier, here and in the contract. {why}".strip()
    if why:
        emails.not_asked(shared, managers, why=why)
        return shared
    try:
        shared = ledger.ask(shared, by=None)
    except ValidationError as refusal:
        emails.not_asked(shared, managers, why=refusal.messages[0])
    else:
        emails.invoiced(shared, managers)
    return shared


def _shares_of_year(contract, first, after):
    """The shares of the invoices that the portal added for `contract` between `first` and `after`, and of their
    corrections. Leaves out what was withdrawn or cancelled."""
    shares = Share.objects.standing().filter(invoice__about=label_of(contract), net_pence__gt=0)
    added_on = TruncDate(Coalesce("invoice__corrects__drafted_at", "invoice__drafted_at"))
    return shares.alias(added_on=added_on).filter(added_on__gte=first, added_on__lt=after)


def _added_by_hand(contract, first, after):
    """The ids of the schools that have a share of that year, though the portal hasn't invoiced them for it."""
    invoiced = contract.members.invoiced_beyond(first).values("school")
    return set(_shares_of_year(contract, first, after).exclude(school__in=invoiced).values_list("school", flat=True))


def contract_as_source(invoice):
    """The Source of a shared invoice about a contract: it warns of schools that share another for the same year."""
    contract = Contract.objects.labelled(invoice.about).first()
    if not contract or invoice.corrects_id:
        return None
    year = contract.year_of(timezone.localdate(invoice.drafted_at))
    others = _shares_of_year(contract, *year).exclude(invoice=invoice).select_related("invoice")
    others = others.filter(school__in=invoice.shares.filter(net_pence__gt=0).values("school")).by_member()
    return Source(warnings=[f"{each.school} also has a share of “{each.invoice}”. {NOT_TWICE}" for each in others])


@transaction.atomic
def end_with_school(member):
    """Take a school that has closed out of its contract, and tell its managers, also if it had left already. A second
    run does nothing."""
    contract = Contract.objects.locked(member.contract)
    if member := ContractMember.objects.of_closed_schools().for_guard().filter(pk=member.pk).first():
        had_given_notice, closed_from = bool(member.ends_on), member.school.closes_on + DAY
        had_left = had_given_notice and member.ends_on <= closed_from
        if not had_left:
            member.ends_on = closed_from
            _record(f"took {member.school}, which has closed, out of the contract “{contract}”", contract, by=None)
        if member.starts_on < member.ends_on:
            member.save()
        else:
            member.delete()
        contract.members.filter(school=member.school).update(closure_told_at=timezone.now())
        emails.closed(member, had_given_notice=had_given_notice)


def _vat_on(pence, contract):
    return int((Decimal(pence) * (contract.vat_percent or 0) / 100).quantize(Decimal(1), ROUND_HALF_UP))


def _record(text, contract, *, school=None, by):
    history.record(text, by=by, group=contract.group, school=school, about=contract)
