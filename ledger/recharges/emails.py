"""Who is reminded of what is late."""

from clusters import members
from clusters.permissions.people import people_with
from clusters.permissions.table import MONEY_MANAGERS, Role
from common.money import pounds
from ledger.parties import is_member
from outbox import actions as outbox


def late(recharges, *, by):
    """The head teacher and business manager of each school that is to pay get one email about all of it."""
    people = members.budget_holders_by_school({each.payer for each in recharges if is_member(each.payer)})
    own = {}
    for school, leaders in people:
        for person in leaders:
            own.setdefault(person, []).extend(recharge for recharge in recharges if recharge.payer == school)
    outbox.send(
        "ledger/recharges/emails/late",
        to=own,
        about=recharges[0].invoice,
        by=by,
        each=lambda person: {
            "recharges": own[person],
            "total": pounds(sum(recharge.unrecorded_pence for recharge in own[person])),
        },
    )


def pay_to_changed(terms, before, *, by):
    """New bank details are the usual fraud, so all who pay or manage the group's money hear of them at once."""
    to = people_with({Role.BUDGET_HOLDER, *MONEY_MANAGERS}, on=terms.group)
    outbox.send("ledger/recharges/emails/pay_to", to=to, about=terms.group, by=by, terms=terms, before=before)
