"""Who is reminded of what is late, and who is told of new bank details."""

from django.db.models import Q

from clusters import members
from clusters.models import Group, School
from clusters.permissions.people import people_with
from clusters.permissions.table import MONEY_MANAGERS
from common.money import pounds
from ledger.models import PaidLine, Recharge, SharedInvoice
from ledger.parties import is_member
from ledger.recharges.calculation import new_recharges
from ledger.vat import is_maintained
from outbox import actions as outbox
from outbox.models import label_of


def late(recharges, *, by):
    """The head teacher and business manager of each school that is to pay get one email about all of it. So do those
    who manage a fund that is to pay."""
    people = members.budget_holders_by_school({each.payer for each in recharges if is_member(each.payer)})
    own = {}
    funds = {each.payer for each in recharges if not is_member(each.payer)}
    managers = [(fund, people_with(MONEY_MANAGERS, on=fund.group)) for fund in funds]
    for payer, leaders in [*people, *managers]:
        for person in leaders:
            own.setdefault(person, []).extend(recharge for recharge in recharges if recharge.payer == payer)
    outbox.send(
        "ledger/recharges/emails/late",
        to=own,
        about=recharges[0].invoice,
        by=by,
        each=lambda person: {
            "recharges": own[person],
            "total": pounds(sum(recharge.unrecorded_pence for recharge in own[person])),
            "fund": next((each.payer for each in own[person] if each.payer in funds), None),
        },
    )
    for school, leaders in people:
        if leaders:
            continue
        theirs = [each for each in recharges if each.payer == school]
        if school.is_closed:
            _nobody_to_remind(school, theirs)
        else:
            _school_has_no_leaders(school, theirs)
    for fund, its_managers in managers:
        if not its_managers:
            _nobody_manages(fund, owed={each.payee for each in recharges if each.payer == fund})


def _nobody_manages(fund, *, owed):
    """The schools that are `owed` money by `fund` would think that its managers are being reminded."""
    line = f"A payment from {fund} is overdue, and nobody manages it. Ask the governance officer to invite someone"
    outbox.tell(line, to=members.budget_holders(owed), about=fund.group, must_act=True)


def _school_has_no_leaders(school, recharges):
    """Whoever waits for the money of `school`, which is still open, in their summary."""
    line = f"A payment from {school} is overdue, and nobody there gets our reminders. Please contact the school"
    for payee, recharge in {each.payee: each for each in recharges}.items():
        outbox.tell(line, to=_who_waits(payee), about=school, url=recharge.get_absolute_url(), must_act=True)


def _who_waits(payee):
    return members.budget_holders([payee]) if is_member(payee) else people_with(MONEY_MANAGERS, on=payee.group)


def _nobody_to_remind(school, recharges):
    """Whoever waits for the money of a closed `school` would think that it's being reminded. They are told once,
    and again when the latest due date among what is late changes."""
    for payee in dict.fromkeys(each.payee for each in recharges):
        theirs = [each for each in recharges if each.payee == payee]
        to = _who_waits(payee)
        said = {"school": school, "recharges": theirs, "total": pounds(sum(each.unrecorded_pence for each in theirs))}
        once = f"owes {label_of(payee)} {max(each.due_on for each in theirs)}"
        outbox.send("ledger/recharges/emails/nobody_to_remind", to=to, about=school, once=once, **said)


def group_pay_to_changed(terms, before, *, by):
    """Its members and those who manage its money hear of it, and former members that still owe a fund. Also
    once the group has closed: a fee can still be issued then."""
    owed = Recharge.objects.of_group(terms.group).payable_to_funds()
    to = [*members.budget_holders(members.member_schools(terms.group)), *people_with(MONEY_MANAGERS, on=terms.group)]
    _pay_to_changed(terms.group, before, terms.pay_to, owed=owed, to=to, by=by)


def school_pay_to_changed(settings, before, *, by):
    """Its leaders hear of it, and the schools that have to pay it an invoice or a refund, or are asked to agree one.
    So do those who manage a fund that has to pay it."""
    to_school = Recharge.objects.payable_to([settings.school])
    owed = to_school.filter(route=Recharge.Route.INVOICE)
    by_bank = owed if is_maintained(settings.school) else to_school
    paid = PaidLine.objects.filter(school=settings.school).values("invoice")
    asked = SharedInvoice.objects.asked().any_of(Q(pk__in=paid), Q(corrects__in=paid))
    coming = [each for invoice in asked for each in new_recharges(invoice) if each.route == Recharge.Route.INVOICE]
    will_pay = [each.payer for each in coming if each.payee == settings.school and is_member(each.payer)]
    to = [*members.leaders_of(settings.school), *members.budget_holders(will_pay)]
    for group in Group.objects.filter(pk__in=by_bank.payable_by_funds().values("invoice__group")):
        to += people_with(MONEY_MANAGERS, on=group)
    _pay_to_changed(settings.school, before, settings.pay_to, owed=owed, to=to, by=by)


def _pay_to_changed(payee, before, now, *, owed, to, by):
    """Changing bank details is a common fraud, so this doesn't wait for the daily summary. `by` gets it too: someone
    else may have used their account."""
    debtors = School.objects.filter(pk__in=owed.paying_schools())
    to = [*to, *members.budget_holders(debtors)]
    said = {"payee": payee, "before": before, "now": now}
    outbox.send("ledger/recharges/emails/pay_to", to=to, about=payee, by=by, include_by=True, **said)
