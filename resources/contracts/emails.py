"""The emails about contracts."""

from clusters import members
from clusters.emails import tell_members
from clusters.permissions.people import people_with, who_can_open
from clusters.permissions.table import MONEY_MANAGERS, Role
from common import dates
from common.facts import facts
from common.money import pounds
from common.wording import listed
from outbox import actions as outbox
from resources.contracts.models import DAY

OWES_LESS = "{} now owes less for leaving early. If it was invoiced for that, an organiser corrects the invoice"


def recorded(contract, schools, *, by):
    """Ask the leaders of each of `schools` whether it joins. Whoever leads several gets one email."""
    own = {}
    for school, leaders in members.budget_holders_by_school(schools):
        for person in leaders:
            own.setdefault(person, []).append(str(school))
    _send("join", contract, to=own, by=by, each=lambda person: {"schools": listed(own[person])})


def who_is_told(member):
    """Who looks after the contract of `member`, and who leads its school."""
    return [*people_with(MONEY_MANAGERS, on=member.contract), *people_with({Role.HEAD, Role.SBM}, on=member)]


def joined(member, *, is_back, by):
    """A price of its own is pointed out, also to the school that pays the supplier and would bear the difference."""
    contract, line, to = member.contract, f"{member.school} joined", who_is_told(member)
    if member.together_pence != contract.together_pence:
        line += f" at {pounds(member.together_pence)} a year. The usual price is {pounds(contract.together_pence)}"
        to = {*to, *(members.budget_holders([contract.payer]) if contract.payer else [])}
    if is_back:
        line += f". If it was invoiced for leaving early, credit the days from {dates.day(member.starts_on)}"
    is_cheaper = member.together_pence < contract.together_pence
    tell_members(line, to=to, about=contract, must_act=is_back or is_cheaper, by=by)


def left(member, owed_pence, *, by):
    """Say when the school leaves, and what it still owes."""
    line = f"{member.school} isn’t joining after all"
    if member.ends_on:
        line = f"{member.school} is leaving on {dates.day(member.last_day)}"
    if owed_pence:
        line += f". It still owes {member.contract.plus_vat(owed_pence)} for the rest of the contract"
        line += ", which it pays the supplier itself" if member.pays_supplier else ": add a shared invoice for it"
    if member.is_payer:
        line += ". It goes on paying the supplier for the others, unless an organiser changes who pays"
    must_act = bool(owed_pence) or member.is_payer
    tell_members(line, to=_told_of_leaving(member), about=member.contract, must_act=must_act, by=by)


def stays(member, *, by):
    """The same people."""
    line = f"{member.school} is staying after all. If it was invoiced for leaving early, cancel that invoice"
    tell_members(line, to=_told_of_leaving(member), about=member.contract, must_act=True, by=by)


def ends_earlier(contract, before, *, by):
    """Those who look after the contract, and the leaders of its schools, also of those that were to join later."""
    line = f"It now ends on {dates.day(contract.last_day)}, instead of {dates.day(before.last_day)}"
    if contract.members.invoiced_beyond(contract.ends_on).exists():
        line += ". Schools were invoiced for longer: an organiser corrects that if the supplier refunds it"
    tell_members(line, to=_everyone_in(before), about=contract, must_act=True, by=by)


def owes_less(member, *, by):
    """Those who were told what the school of `member` owed for leaving."""
    line = f"The contract ends earlier, so {OWES_LESS.format(member.school)}"
    tell_members(line, to=_told_of_leaving(member), about=member.contract, must_act=True, by=by)


def terms_changed(contract, before, news, *, by):
    """The same people, and the schools that paid the supplier and will."""
    payers = members.budget_holders(filter(None, [before.payer, contract.payer]))
    to = [*_everyone_in(contract), *payers]
    tell_members(f"{by} changed it: {news}", to=to, about=contract, must_act=True, by=by)


def pays_another(member, before, *, by):
    """Those who were told what the school of `member` owed for leaving, and the new payer."""
    to = [*_told_of_leaving(member), *_payers(before)]
    tell_members(who_is_owed_now(member, before), to=to, about=member.contract, must_act=True, by=by)


def who_is_owed_now(member, before):
    """Who gets what `member` owes for leaving, now that the payer isn't that of the contract `before`."""
    to = "the supplier" if member.pays_supplier else member.contract.payer
    line = f"What {member.school} owes for leaving early ({member.cost_of_leaving}) now goes to {to}"
    if before.is_paid_for(member):
        line += f", except for days that {before.payer} has already paid the supplier for"
        return f"{line}. If it was invoiced for the other days, an organiser corrects the invoice"
    return f"{line}. Unless it has paid the supplier, an organiser adds a shared invoice for it"


def price_lowered(member, text, *, by):
    """Also the school that pays the supplier, which would bear a difference."""
    payers = members.budget_holders(filter(None, [member.contract.payer]))
    owes_less = bool(member.owed_for_leaving) and not member.pays_supplier
    line = f"{by} {text}. {OWES_LESS.format(member.school)}" if owes_less else f"{by} {text}"
    tell_members(line, to=[*who_is_told(member), *payers], about=member.contract, must_act=owes_less, by=by)


def closed(member, *, had_given_notice):
    """The school may have paid for days after it closed."""
    closes_on = member.school.closes_on
    left_earlier = member.last_day < closes_on
    line = f"{member.school} has closed{'. It' if left_earlier else ', so it'} left on {dates.day(member.last_day)}"
    if member.invoiced_until and member.invoiced_until > closes_on + DAY:
        line += ". It was invoiced for longer. If another school joins in its place, that one gets its own invoice"
        line += ": then lower the old school’s share and the total by as much"
    if left_earlier:
        line += f". It owes nothing for days after {dates.day(closes_on)}: correct any invoice for leaving early"
    elif had_given_notice:
        line += ". If it was invoiced for leaving early, cancel that invoice"
    if member.is_payer:
        line += ". It paid the supplier for the others: change who pays"
    outbox.tell(line, to=people_with(MONEY_MANAGERS, on=member.contract), about=member.contract, must_act=True)


def invoiced(shared, managers):
    """Those who look after the contract read that its schools are being asked."""
    outbox.tell("Added for this year. Please compare it with the supplier’s invoice", to=managers, about=shared)


def not_asked(shared, managers, *, why):
    """It stays a draft until one of them has dealt with the reason."""
    line = f"Added for this year, but the schools haven’t been asked. {why}"
    outbox.tell(line, to=managers, about=shared, must_act=True)


def reminder(contract, *, renews):
    """Those who look after the contract, and the leaders of its schools, have to give notice or see to the renewal."""
    to, can_open = _everyone_in(contract), who_can_open(contract)
    _send("reminder", contract, to=to, renews=renews, each=lambda person: {"can_open": person in can_open})


def _everyone_in(contract):
    joined = contract.members.not_ended().for_listing()
    schools = [member.school for member in joined if member.starts_on < contract.ends_on]
    return [*people_with(MONEY_MANAGERS, on=contract), *members.budget_holders(schools), *_payers(contract)]


def _told_of_leaving(member):
    return [*who_is_told(member), *_payers(member.contract)]


def _payers(contract):
    """The leaders of the school that pays the supplier, while it's in the group. It needn't be in the contract."""
    return members.budget_holders(members.member_schools(contract.group).filter(pk=contract.payer_id))


def _send(template, contract, *, to, by=None, **context):
    template = f"resources/contracts/emails/{template}"
    outbox.send(template, to=to, about=contract, by=by, contract=contract, facts=facts(contract), **context)
