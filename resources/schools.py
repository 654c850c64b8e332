"""Which schools people lend, book and buy for."""

from math import hypot

from clusters.models import Group, Membership, School
from clusters.permissions.roles import BUDGET_HOLDERS, roles_of
from clusters.permissions.table import Permission
from common.wording import listed

A_MILE = 1609.344
"""In metres."""


def own_schools(user, group):
    """The schools of `group` whose head teacher or business manager `user` is, by name."""
    return School.objects.filter(pk__in=roles_of(user).budgets.get(group.pk, set())).order_by("name", "urn")


def neighbours_of(user):
    """The group whose schools `user` asks for help first: a cluster, if they can. None if they may ask nobody."""
    return Group.objects.where(user, may=Permission.COVER_ASK).active().order_by("kind", "name").first()


def groups_of_other_schools(user, schools):
    """Where `user` can ask for cover for their schools that aren't among `schools`: (names of schools, group)."""
    roles, here = roles_of(user), {school.pk for school in schools}
    others = {group: led - here for group, led in roles.budgets.items() if led - here}
    groups = Group.objects.where(user, may=Permission.COVER_ASK).active().filter(pk__in=others)
    found = [(listed(sorted(roles.schools[pk] for pk in others[group.pk])), group) for group in groups]
    return sorted(found, key=lambda each: (each[0], each[1].kind, each[1].name))


def schools_that_could_join(contract, user):
    """The schools that `user` may put into `contract` and that aren't in it."""
    if contract.is_over:
        return School.objects.none()
    return own_schools(user, contract.group).exclude(pk__in=contract.members.not_ended().values("school"))


def schools_that_book(user, resource):
    """The schools for which `user` may book `resource`: those of which they are head teacher or business manager, and
    those for which they sit in a group that it is shared with."""
    roles = roles_of(user)
    schools = {resource.owner_id} if roles.jobs.get(resource.owner_id, set()) & BUDGET_HOLDERS else set()
    for group in resource.shared_with.all():
        seated = {school for school in roles.seats.get(group.pk, ()) if roles.jobs[school] & set(group.seats)}
        schools |= seated | roles.budgets.get(group.pk, set())
    return School.objects.filter(pk__in=schools).order_by("name", "urn")


def schools_that_share(shared, user):
    """The schools for which `user` says that the person `shared` is away: those that they lead and that agreed to
    share them, and the employer if they run the timetable."""
    led = roles_of(user).places_with("school", BUDGET_HOLDERS)
    schools = {each.school_id for each in shared.schools.all() if each.agreed_at} & set(led)
    if user.has_perm(Permission.STAFF_RUN, shared):
        schools.add(shared.employer_id)
    return School.objects.filter(pk__in=schools)


def groups_of(school):
    """The groups that `school` is in and that still meet, by name."""
    memberships = Membership.objects.current().filter(school=school)
    return Group.objects.active().filter(pk__in=memberships.values("group")).order_by("name", "pk")


def last_day_shared(resource, school):
    """The last day on which `school` is in a group that may book `resource`. None if it stays in one, or owns it.
    If it comes back later, it can book again then."""
    if school.pk == resource.owner_id:
        return None
    groups = Group.objects.active().filter(resources=resource)
    memberships = Membership.objects.not_ended().not_called_off().filter(school=school, group__in=groups)
    last = None
    for each in memberships.order_by("starts_on"):
        if last and each.starts_on > last.ends_on:
            break
        if not each.ends_on:
            return None
        if not last or each.ends_on > last.ends_on:
            last = each
    return last and last.last_day


def metres_between(one, other):
    """How far it is between two schools as the crow flies; None where it isn't known where both are."""
    if not (one.easting and other.easting):
        return None
    return hypot(one.easting - other.easting, one.northing - other.northing)


def in_miles(metres):
    """ "1.4 miles"; empty for the same school, and where it isn't known."""
    return f"{metres / A_MILE:.1f} miles" if metres else ""
