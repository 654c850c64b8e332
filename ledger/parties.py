"""Who owes and is owed: schools, partners and funds, and who speaks for them."""

from clusters.models import School, Succession
from clusters.permissions.roles import roles_of
from clusters.permissions.table import MONEY_MANAGERS, Role
from ledger.funds.models import Fund


def is_member(party):
    """Whether `party` is a school or a partner, where people can agree and confirm, and not a fund."""
    return isinstance(party, School)


def plain_name_of(party):
    """The name of `party` without a school's `told_apart_by`, for bank lines and postal addresses."""
    return party.plain_name if is_member(party) else str(party)


def code_of(party):
    """The first half of a recharge's reference: "990002" for a school, "P12" for a partner, "F3" for a fund."""
    if isinstance(party, Fund):
        return f"F{party.pk}"
    return str(party.urn or f"P{party.pk}")


def side_of(party):
    """ "school" or "fund": by which column a recharge knows `party`."""
    return "fund" if isinstance(party, Fund) else "school"


def speaks_for(party, user):
    """Whether `user` leads the school or partner `party`, or looks after its money."""
    return is_member(party) and party.pk in roles_of(user).places_with("school", {Role.HEAD, Role.SBM})


def works_at(party, user):
    """Whether `user` has a job at `party` or, once it has closed, at the academy that it became."""
    if not is_member(party):
        return False
    return party.pk in roles_of(user).jobs or (party.is_closed and party.pk in former_schools_of(user))


def you_work_at(school, user):
    """How a sentence begins that tells `user` why they count as working at `school`."""
    return f"You work at {school}" if school.pk in roles_of(user).jobs else f"Your school took the place of {school}"


def former_schools_of(user):
    """The ids of the schools that those of `user` follow. Fetched once a request: a list asks for each row."""
    if not hasattr(user, "former_schools"):
        user.former_schools = Succession.objects.former_schools(roles_of(user).jobs)
    return user.former_schools


def is_deserted(party):
    """Whether `party` is a school that has closed, and whose leaders have left."""
    return is_member(party) and party.is_closed and School.objects.deserted().filter(pk=party.pk).exists()


def manages_money(group_id, user):
    """Whether `user` is an organiser or the business manager of the group."""
    return group_id in roles_of(user).places_with("group", MONEY_MANAGERS)


def manages_for_others(recharge, user):
    """Whether `user` manages the group's money and doesn't work at the school that pays."""
    return manages_money(recharge.invoice.group_id, user) and not works_at(recharge.payer, user)


def paid_supplier(invoice, user):
    """Whether `user` speaks for all the schools that paid the supplier of `invoice`."""
    paid = invoice.paid_lines.all()
    return bool(paid) and all(speaks_for(line.school, user) for line in paid)
