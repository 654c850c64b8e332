"""Who is told about payments."""

from clusters import members
from clusters.permissions.people import people_with
from clusters.permissions.table import MONEY_MANAGERS
from ledger.parties import is_member, manages_for_others
from outbox import actions as outbox


def recorded(payments, sides, *, by):
    """Ask for the `payments` to be confirmed: in the daily summary, because 20 schools may pay on one day. `sides` says
    for each payment whose people are asked; if nobody is left, those who manage the group's money are."""
    leaders = dict(members.budget_holders_by_school({side for side in sides if is_member(side)}))
    for payment, side in zip(payments, sides, strict=True):
        people = [person for person in leaders.get(side, ()) if person != by]
        people = people or _managers_to_ask(payment)
        outbox.tell(_question(payment), to=people, about=payment.recharge.invoice, must_act=True, by=by)


def _managers_to_ask(payment):
    """Those who manage the group's money and may confirm `payment`. If none may, they read that somebody is needed."""
    managers = list(people_with(MONEY_MANAGERS, on=payment.recharge.invoice))
    others = [person for person in managers if person != payment.recorded_by]
    people = [person for person in others if manages_for_others(payment.recharge, person)]
    if not people:
        outbox.tell(_nobody_can(payment), to=managers, about=payment.recharge.invoice, must_act=True)
    return people


def _nobody_can(payment):
    needed = "the group needs someone else who manages its money"
    needed += f" and doesn’t work at {payment.payer}" if is_member(payment.payer) else ""
    return f"{payment.amount} from {payment.payer}, reference {payment.reference}, can’t be confirmed: {needed}"


def answered(payment):
    """Nobody is asked any more about a payment that was confirmed or undone."""
    if not outbox.take_back(_question(payment), about=payment.recharge.invoice):
        outbox.take_back(_nobody_can(payment), about=payment.recharge.invoice)


def _question(payment):
    return f"Please confirm {payment.amount} from {payment.payer} to {payment.payee}, reference {payment.reference}"


def undone(payment, *, by):
    """Both sides learn that the payment no longer counts, and why."""
    recharge, to = payment.recharge, set()
    schools = [side for side in (payment.payer, payment.payee) if is_member(side)]
    to.update(members.budget_holders(schools))
    if len(schools) < 2:
        to.update(people_with(MONEY_MANAGERS, on=recharge.invoice))
    context = {"payment": payment, "recharge": recharge, "invoice": recharge.invoice}
    template, once = "ledger/payments/emails/undone", f"payment {payment.pk}"  # the next one may read the same
    outbox.send(template, to=to, about=recharge.invoice, by=by, include_by=True, once=once, **context)
