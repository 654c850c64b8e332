"""Who has a role on something: the other direction of `roles_of`."""

from functools import reduce
from operator import or_

from django.db.models import Q

from accounts.models import User
from clusters.models import Membership, Post
from clusters.permissions.roles import BUDGET_HOLDERS, LEADING, MAY_ANSWER
from clusters.permissions.scope import BY_SEAT, MANAGERS, ONLOOKERS, follow
from clusters.permissions.table import AUTHORITY_JOBS, GOVERNORS, GROUP_JOBS, WHO_MAY, Job, Profile, Role


def people_with(roles, *, on):
    """The people who joined and have any of `roles` on the row `on` today, each once, by name. One query. Not for
    neighbours, readers and auditors, who only look on."""
    if ONLOOKERS & set(roles):
        raise ValueError("People who only look on can't be listed.")
    posts = Post.objects.current().order_by()
    ids = [posts.filter(condition).values("user") for condition in _conditions(set(roles), on)]
    if Role.SELF in roles and on.SCOPE.person:
        ids.append(User.objects.filter(pk=follow(on.SCOPE.person, on)).values("pk"))
    return User.objects.who_joined().filter(pk__in=ids[0].union(*ids[1:], all=True)).by_name()


def who_can_open(row):
    """The people who may see `row`, without those who only look on."""
    return set(people_with(WHO_MAY[row.MAY_SEE] - ONLOOKERS, on=row))


def _conditions(roles, row):
    """A condition on posts for each way to one of `roles` on `row`."""
    scope = row.SCOPE
    insiders = {follow(path, row) for role, path in scope.insiders if role in roles} - {None}
    for kind, path in scope.places:
        place = follow(path, row)
        is_home = insiders and (kind, path) in scope.homes
        if kind == "group" and (roles & BY_SEAT or is_home):
            place = row if path == "pk" else follow(path.removesuffix("_id"), row)
        if place is not None:
            yield from _conditions_at(kind, place, roles)
        if place is not None and is_home:
            is_inside = reduce(or_, _conditions_at(kind, place, scope.belonging))
            yield Q(user__in=insiders) & is_inside & (_is_staff_or_seated(row) if scope.is_for_staff else Q())
    if scope.part_of and row.is_part and Role.MANAGER in roles:
        yield Q(group=follow(scope.part_of, row), job__in=[job for job in GROUP_JOBS if job in MANAGERS])
    for group in follow(scope.shared_with, row).all() if scope.shared_with else ():
        yield from _conditions_at("group", group, roles)
    for group in follow(scope.guests, row).all() if scope.guests and roles & BY_SEAT else ():
        yield from _conditions_at("group", group, roles & BY_SEAT)
    at_school = roles & {Role.COLLEAGUE, *LEADING}
    for school in scope.schools_sharing(row) if at_school else ():
        yield from _conditions_at("school", school, roles)


def _conditions_at(kind, place, roles):
    if kind == "group":
        yield Q(group=place, job__in=[job for job in GROUP_JOBS if job in roles])
        if roles & BY_SEAT:
            yield Q(school__in=_schools_of(place), job__in=jobs_by_seat(roles, place))
    elif kind == "authority":
        yield Q(authority=place, job__in=[job for job in AUTHORITY_JOBS if job in roles])
    elif kind == "lender":
        yield Q(school=place, job__in=BUDGET_HOLDERS if Role.LENDER in roles else [])
    else:
        yield Q(school=place) if Role.COLLEAGUE in roles else Q(school=place, job__in=LEADING & roles)


def _is_staff_or_seated(row):
    group = follow(row.SCOPE.group.removesuffix("_id"), row)
    return ~Q(job__in=GOVERNORS) | Q(school__in=_schools_of(group), job__in=group.seats)


def _schools_of(group):
    """The schools that have a seat in `group`: none once it has closed."""
    return Membership.objects.current().filter(group=group, group__closed_at=None).values("school")


def jobs_by_seat(roles, group):
    """The jobs at the schools of `group` that give any of `roles` in it."""
    seats, jobs = set(group.seats), set()
    if Role.MEMBER in roles or (Role.PEER in roles and group.profile == Profile.INFORMAL):
        jobs |= seats
    if Role.DELEGATE in roles and group.profile != Profile.STATUTORY and Job.HEAD in seats:
        jobs |= MAY_ANSWER - seats
    if Role.BUDGET_HOLDER in roles:
        jobs |= BUDGET_HOLDERS
    return jobs
