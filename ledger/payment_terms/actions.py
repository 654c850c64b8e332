"""Setting how a group's recharges are paid, and closing its books."""

from django.db import transaction

from clusters import history
from clusters.models import Group
from common import constraints, dates, editing
from ledger.models import PaymentTerms
from ledger.recharges import emails


@transaction.atomic
def set_terms(terms, *, seen, by):
    """Save the PaymentTerms of a group. Raises editing.Overtaken if they were changed after version `seen`."""
    Group.objects.locked().get(pk=terms.group_id)
    before = PaymentTerms.of_group(terms.group)
    editing.claim_or_add(terms, stored=before, seen=seen)
    constraints.save(terms)
    history.record(_what_changed(before.closed_until, terms.closed_until), by=by, group=terms.group, about=terms.group)
    if terms.pay_to.splitlines() != before.pay_to.splitlines():
        text = f"changed how members pay into the group’s funds to “{terms.pay_to}”"
        history.record(text, by=by, group=terms.group, about=terms.group)
        emails.group_pay_to_changed(terms, before.pay_to, by=by)


def _what_changed(closed_before, closed_until):
    """What the history says, from the day up to which the books were closed and the day up to which they are now."""
    if closed_until == closed_before:
        return "changed how recharges are paid"
    if closed_until is None:
        return "reopened the books"
    if closed_before and closed_until < closed_before:
        return f"reopened the books after {dates.day(closed_until)}"
    return f"closed the books up to {dates.day(closed_until)}"
