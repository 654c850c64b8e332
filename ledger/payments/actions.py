"""Record what was paid, confirm it, undo it. No payment counts because one person says so."""

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from clusters import history, members
from clusters.permissions.roles import BUDGET_HOLDERS, roles_of
from clusters.permissions.table import MONEY_MANAGERS
from common import constraints, dates
from common.money import pounds
from common.wording import possessive
from ledger.models import Payment, Recharge
from ledger.parties import is_deserted, is_member, manages_for_others, manages_money, speaks_for, works_at
from ledger.payments import emails


@transaction.atomic
def record(recharge, *, reference, by, pence=None, paid_on=None):
    """Record that `recharge`, or `pence` of it, was paid on the day `paid_on` (today), with the `reference` of the
    journal or invoice, and ask the other side to confirm it; return the Payment.

    Raises ValidationError without a reference, for a day in the future, and if that much isn't left to pay.
    """
    return record_several([(recharge, pence)], reference=reference, by=by, paid_on=paid_on)[0]


@transaction.atomic
def record_several(amounts, *, reference, by, paid_on=None):
    """The same for several recharges at once: `amounts` is [(recharge, pence or None for all that is left)]. Either all
    are recorded, or none."""
    paid_on = paid_on or timezone.localdate()
    reference, payments = reference.strip(), []
    for recharge, pence in sorted(amounts, key=lambda each: each[0].pk):
        locked = Recharge.objects.locked(recharge)
        pence = locked.unrecorded_pence if pence is None else pence
        earlier = _recorded_before(locked, pence, reference, paid_on, by=by)  # a second press
        payments.append(earlier or _record_one(locked, pence, reference, paid_on, by=by))
    return _ask_to_confirm(payments, by=by)


@transaction.atomic
def record_lines(lines, *, by):
    """The same for the lines of a bank statement: [(recharge, pence, paid_on, reference, seen)]. Two lines may be the
    same. Raises ValidationError if what is left of a recharge is no longer what was `seen` when they were matched."""
    locked, payments = {}, []
    for recharge, pence, paid_on, reference, seen in sorted(lines, key=lambda line: line[0].pk):
        if recharge not in locked:
            locked[recharge] = Recharge.objects.locked(recharge)
            if locked[recharge].unrecorded_pence != seen:
                raise ValidationError("Some of this has been recorded since you chose the file. Choose the file again.")
        payments.append(_record_one(locked[recharge], pence, reference.strip(), paid_on, by=by))
    return _ask_to_confirm(payments, by=by)


def _ask_to_confirm(payments, *, by):
    if new := [payment for payment in payments if payment.is_new]:
        holders = dict(members.budget_holders_by_school({each.payee for each in new if is_member(each.payee)}))
        emails.recorded(new, [side_to_confirm(payment, holders) for payment in new], by=by)
    return payments


def _recorded_before(recharge, pence, reference, paid_on, *, by):
    signed = -pence if recharge.is_credit else pence
    same = recharge.payments.not_undone().filter(reference=reference, recorded_by=by, paid_on=paid_on)
    if earlier := same.filter(**({"amount_pence": signed} if pence else {})).first():
        earlier.is_new = False
    return earlier


def _record_one(recharge, pence, reference, paid_on, *, by):
    if paid_on > timezone.localdate():
        raise ValidationError("The date of the payment can’t be in the future.", code="paid_on")
    if reason := recharge.invoice.why_too_early(paid_on):
        raise ValidationError(reason, code="paid_on")
    signed = -pence if recharge.is_credit else pence
    if reason := why_not_payable(recharge):
        raise ValidationError(reason)
    if not 0 < pence <= recharge.unrecorded_pence:
        left = pounds(recharge.unrecorded_pence)
        raise ValidationError(f"{recharge.payer} has {left} left to pay for {recharge.invoice}. Enter that or less.")
    payment = Payment(recharge=recharge, amount_pence=signed, paid_on=paid_on, reference=reference, recorded_by=by)
    payment.recorded_by_payer, payment.is_new = not speaks_for_payee(recharge, by), True
    _save(payment)
    recharge.to_confirm_pence += signed
    recharge.save(update_fields=["to_confirm_pence"])
    _history("recorded", payment, by=by)
    return payment


@transaction.atomic
def confirm(payment, *, by):
    """Let `payment` count. Raises ValidationError if `by` may not confirm it, and if it was undone."""
    payment = _locked(payment)
    if payment.confirmed_at and not payment.undone_at:
        return payment  # a second press
    if reason := why_not_confirmed_by(by, payment):
        raise ValidationError(reason)
    payment.confirmed_by, payment.confirmed_at = by, timezone.now()
    payment.save(update_fields=["confirmed_by", "confirmed_at"])
    recharge = payment.recharge
    recharge.to_confirm_pence -= payment.amount_pence
    recharge.left_pence -= payment.amount_pence
    recharge.save(update_fields=["to_confirm_pence", "left_pence"])
    _history("confirmed", payment, by=by)
    emails.answered(payment)
    return payment


@transaction.atomic
def confirm_several(payments, *, by):
    """Let all `payments` count, or none of them."""
    return [confirm(payment, by=by) for payment in sorted(payments, key=lambda payment: payment.recharge_id)]


@transaction.atomic
def undo(payment, *, reason, by):
    """Let `payment` count no longer, and tell both sides the `reason`.

    Raises ValidationError without a reason, if the invoice was cancelled, because what was paid is then paid back, and
    if the payment is confirmed, unless `by` speaks for the school or the fund that paid.
    """
    payment = _locked(payment)
    if payment.undone_at:
        return payment  # a second press
    if reason_not_to := why_not_undone_by(by, payment):
        raise ValidationError(reason_not_to)
    recharge = payment.recharge
    payment.undone_by, payment.undone_at, payment.undo_reason = by, timezone.now(), reason.strip()
    _save(payment)
    if payment.confirmed_at:
        recharge.left_pence += payment.amount_pence
    else:
        recharge.to_confirm_pence -= payment.amount_pence
    recharge.save(update_fields=["to_confirm_pence", "left_pence"])
    _history("undid", payment, by=by)
    emails.answered(payment)
    emails.undone(payment, by=by)
    return payment


def why_not_undone_by(user, payment):
    """Why `user` can't undo `payment`; empty if they can."""
    if payment.undone_at:
        return f"This payment was undone: {payment.undo_reason}"
    if payment.is_credited:
        return "This was cancelled, so anything already paid must be refunded. Record that payment."
    payer, payee = payment.payer, payment.payee
    payer_decides = is_member(payer) and not is_deserted(payer)
    if payment.confirmed_at and payer_decides and not speaks_for(payer, user):
        if not members.budget_holders([payer]):
            return f"This payment is confirmed. Only {payer} can undo it, once it has someone in the portal again."
        return f"This payment is confirmed. Ask the business manager of {payer} to undo it."
    manages = manages_money(payment.recharge.invoice.group_id, user)
    if payment.confirmed_at and not payer_decides and (not manages or works_at(payee, user)):
        other = f", and doesn’t work at {payee}," if is_member(payee) else ""
        return f"This payment is confirmed. Someone who manages the group’s money{other} must undo it."
    return ""


def why_not_payable(recharge):
    """Why no payment can be recorded of `recharge`; empty if one can."""
    if recharge.cancelled_at:
        return f"{recharge.invoice} was cancelled, so there is nothing to pay."
    if recharge.included_in_id and not recharge.left_pence:
        return f"This is paid with {recharge.included_in.reference}."
    if not recharge.left_pence:
        return f"{recharge.payer} has paid for {recharge.invoice}."
    if not recharge.unrecorded_pence:
        return f"Someone has recorded that {recharge.payer} paid for {recharge.invoice}. It’s waiting to be confirmed."
    return ""


def why_not_confirmed_by(user, payment):
    """Why `user` can't confirm `payment`; empty if they can. If the side that paid recorded it, someone who speaks for
    the other side has to."""
    if payment.undone_at:
        return f"This payment was undone on {dates.day(payment.undone_at)}: {payment.undo_reason}"
    if payment.recorded_by_id == user.pk:
        return "You recorded this payment, so someone else must confirm it."
    if not payment.recorded_by_payer or speaks_for_payee(payment.recharge, user):
        return ""
    payer, payee = payment.payer, payment.payee
    if is_member(payee):
        return f"{possessive(payee)} leader or business manager must confirm this payment."
    other = f", and doesn’t work at {payer}," if is_member(payer) else ""
    return f"Someone who manages the group’s money{other} must confirm this payment."


def asked_to_confirm(user):
    """The payments that others recorded and that `user` is asked to confirm, the oldest first."""
    roles = roles_of(user)
    schools, groups = roles.places_with("school", BUDGET_HOLDERS), roles.places_with("group", MONEY_MANAGERS)
    payments = Payment.objects.to_confirm().exclude(recorded_by=user).between(schools, groups=groups)
    payments = list(payments.for_listing())
    sides = {side for each in payments for side in (each.payer, each.payee) if is_member(side)}
    holders = dict(members.budget_holders_by_school(sides))
    return [payment for payment in payments if _is_asked(user, payment, holders)]


def asked_to_confirm_for(recharges, user):
    """Those of `asked_to_confirm` that pay one of `recharges`."""
    waiting = {recharge.pk for recharge in recharges if recharge.to_confirm_pence}
    return [payment for payment in asked_to_confirm(user) if payment.recharge_id in waiting] if waiting else []


def side_to_confirm(payment, holders):
    """The party whose people are asked to confirm `payment`: whoever is paid, or if only they could say so, and one of
    them recorded it already, whoever pays. `holders` are the head teachers and business managers of each payee."""
    others = [person for person in holders.get(payment.payee, ()) if person != payment.recorded_by]
    return payment.payee if payment.recorded_by_payer or others else payment.payer


def _is_asked(user, payment, holders):
    side = side_to_confirm(payment, holders)
    people = set(holders.get(side, ()))
    if side == payment.payer:
        people.discard(payment.recorded_by)
    return speaks_for(side, user) if people else manages_for_others(payment.recharge, user)


def speaks_for_payee(recharge, user):
    """Whether `user` is head teacher or business manager of the school that is paid. For a fund, or where neither has
    joined, whoever manages the group's money for others speaks for it."""
    payee = recharge.payee
    if speaks_for(payee, user) or not manages_for_others(recharge, user):
        return speaks_for(payee, user)
    return not (is_member(payee) and members.budget_holders([payee]))


def _locked(payment):
    recharge = Recharge.objects.locked(payment.recharge)
    payment = Payment.objects.for_guard().get(pk=payment.pk)
    payment.recharge = recharge
    return payment


def _save(payment):
    payment.clean_fields(exclude=["recharge", "recorded_by", "confirmed_by", "undone_by"])
    with constraints.checked(Payment):
        payment.save()


def _history(verb, payment, *, by):
    paid = f"the payment of {payment.amount} from {payment.payer} to {payment.payee}"
    text = f"{verb} {paid}: {payment.undo_reason or payment.reference}"
    history.record(text, by=by, about=payment.recharge.invoice)
