"""To which person, school, group and authority a model's rows belong, and what follows for permissions.

A guarded model says `SCOPE = Scope(group="group_id", authority="group__authority_id")`: the paths from a row to the
person, school, group and authority that it belongs to. The check follows the paths from one row, the filter puts them
into SQL, so the two cannot disagree.
"""

from dataclasses import dataclass

from django.db import models
from django.db.models import Q
from django.utils.functional import cached_property

from clusters.permissions.roles import roles_for
from clusters.permissions.table import WHO_MAY, Permission, Role

ONLOOKERS = {Role.NEIGHBOUR, Role.GOVERNOR, Role.READER, Role.AUDITOR, Role.HELPER}
"""Roles of people who only look on, or help with one thing: they don't belong to the place."""
BELONGING = set(Role) - ONLOOKERS
BY_SEAT = {Role.MEMBER, Role.PEER, Role.DELEGATE, Role.BUDGET_HOLDER, Role.HELPER}
"""The roles in a group that people have by what they do for its schools."""
BY_SHARE = BELONGING | {Role.HELPER}
"""The roles at a school that count on a row which it shares."""

MANAGERS = {Role.CHAIR, Role.ORGANISER}
"""Who manages the working parties and networks of a group."""
PARTS = ("working_party", "network")
"""The kinds of group that are part of another, whose members started them."""


@dataclass(frozen=True)
class Scope:
    """Lookup paths, each ending at an id; a tuple where there are several.

    - `person`: whom the row is about
    - `school`, `group`, `authority`: to which it belongs
    - `lender`: the school that gives another one something: a room, a member of staff, advice
    - `author`: who made it. It is theirs while they belong to its school or, if it has none, to one of its places
    - `note_taker`: who writes the minutes to which it belongs, under the same condition
    - `shared_with`: a many-to-many field, the groups with which it is shared
    - `guests`: a many-to-many field, the groups whose schools take part in what another group runs
    - `shared_by`: its rows that each have a school; those who only look on at that school get nothing by them
    - `part_of`: for working parties and networks, and what belongs to them, the group that they are part of

    If a row `is_for_staff`, an author who only governs its school also needs a seat in its group. Such a row has
    exactly one school and one group.

    Where not everyone who belongs may see a row, `insiders_need` is the permission that its author and note-taker must
    still have there.
    """

    person: str | None = None
    school: str | tuple[str, ...] | None = None
    group: str | None = None
    authority: str | tuple[str, ...] | None = None
    lender: str | None = None
    author: str | None = None
    note_taker: str | None = None
    shared_with: str | None = None
    guests: str | None = None
    shared_by: tuple[str, ...] = ()
    part_of: str | None = None
    is_for_staff: bool = False
    insiders_need: Permission | None = None

    @cached_property
    def places(self):
        """[(kind of place, path)] for each school, group and authority to which a row may belong."""
        places = []
        for kind in ("school", "group", "authority", "lender"):
            paths = getattr(self, kind) or ()
            places += [(kind, path) for path in (paths if isinstance(paths, tuple) else (paths,))]
        return places

    @cached_property
    def homes(self):
        """Those places to which the `insiders` must belong: who goes to another school leaves this one's things."""
        return [(kind, path) for kind, path in self.places if kind == "school"] or self.places

    @cached_property
    def insiders(self):
        """[(role, path)] of those who have the role only while they belong to one of the `homes`."""
        paths = [(Role.SELF, self.author), (Role.NOTE_TAKER, self.note_taker)]
        return [(role, path) for role, path in paths if path]

    @cached_property
    def belonging(self):
        """The roles by which the `insiders` belong to one of the `homes`."""
        return BELONGING & WHO_MAY[self.insiders_need] if self.insiders_need else BELONGING

    def roles_on(self, row, roles):
        """Every role that the person with these `roles` has on `row`."""
        found = set()
        for kind, path in self.places:
            found |= _roles_at(roles, kind, follow(path, row))
        if self._is_inside(row, roles):
            found |= {role for role, path in self.insiders if follow(path, row) == roles.user_id}
        if self.person and follow(self.person, row) == roles.user_id:
            found.add(Role.SELF)
        if self.part_of and row.is_part and roles.group.get(follow(self.part_of, row), set()) & MANAGERS:
            found.add(Role.MANAGER)
        for group in follow(self.shared_with, row).all() if self.shared_with else ():
            found |= _roles_at(roles, "group", group.pk)
        for group in follow(self.guests, row).all() if self.guests else ():
            found |= _roles_at(roles, "group", group.pk) & BY_SEAT
        for school in self.schools_sharing(row):
            found |= _roles_at(roles, "school", school) & BY_SHARE
        return found

    def _is_inside(self, row, roles):
        if self.is_for_staff and (school := follow(self.school, row)) in roles.only_governed:
            return school in roles.seats.get(follow(self.group, row), ())
        return any(_roles_at(roles, kind, follow(path, row)) & self.belonging for kind, path in self.homes)

    def _ways_inside(self, roles, allowed):
        """`_is_inside` as lookups, without the places where the person has one of the `allowed` roles anyway."""
        governed = roles.only_governed if self.is_for_staff else set()
        for kind, path in self.homes:
            if ids := set(roles.places_with(kind, self.belonging)) - set(roles.places_with(kind, allowed)) - governed:
                yield {f"{path}__in": ids}
        for group, schools in roles.seats.items():
            if ids := schools & governed:
                yield {f"{self.school}__in": ids, self.group: group}

    def schools_sharing(self, row):
        """The ids of the schools that `row` is `shared_by`."""
        return {line.school_id for path in self.shared_by for line in follow(path, row).all()} - {None}

    def conditions(self, roles, allowed):
        """Conditions under which the person with these `roles` has one of the `allowed` roles on a row, by where it
        belongs: one for all of the row's own columns, and one for each way through another table."""
        ways = [{f"{path}__in": ids} for kind, path in self.places if (ids := roles.places_with(kind, allowed))]
        if self.person and Role.SELF in allowed:
            ways.append({self.person: roles.user_id})
        if self.part_of and Role.MANAGER in allowed and (ids := roles.places_with("group", MANAGERS)):
            kind = self.part_of.replace("managed_by_id", "kind")  # the same way to the group, but to its kind
            ways.append({f"{self.part_of}__in": ids, f"{kind}__in": PARTS})
        for person in [path for role, path in self.insiders if role in allowed]:
            ways += [{person: roles.user_id, **way} for way in self._ways_inside(roles, allowed)]
        own, joined = Q(), []
        for way in ways:
            if any("__" in lookup.removesuffix("__in") for lookup in way):
                joined.append(Q(**way))
            else:
                own |= Q(**way)
        return [own, *joined] if own else joined

    def sharing_conditions(self, roles, allowed):
        """The same by whom a row is shared with. Each may find a row several times."""
        ways = (
            ("group", self.shared_with, allowed),
            ("group", self.guests, allowed & BY_SEAT),
            *(("school", f"{path}__school", allowed & BY_SHARE) for path in self.shared_by),
        )
        return [Q(**{f"{path}__in": ids}) for kind, path, of in ways if path and (ids := roles.places_with(kind, of))]


def follow(path, row):
    """What `path` leads to from `row`; None where it breaks off."""
    for step in path.split("__"):
        row = getattr(row, step, None)
    return row


def _roles_at(roles, kind, place):
    """The roles at one place. Who leads a school is its lender, and nothing else by that path."""
    if kind == "lender":
        return {Role.LENDER} if roles.school.get(place, set()) & {Role.HEAD, Role.SBM} else set()
    return getattr(roles, kind).get(place, set())


class ScopedQuerySet(models.QuerySet):
    """Rows of a model that has a SCOPE and a MAY_SEE (None where anyone may see the row)."""

    def for_guard(self):
        """What the guard in front of a view fetches: the row with all that its SCOPE follows."""
        scope = self.model.SCOPE
        joined = {path.rpartition("__")[0] for _, path in scope.places if "__" in path}
        shared = filter(None, (scope.shared_with, scope.guests, *scope.shared_by))
        return (self.select_related(*sorted(joined)) if joined else self).prefetch_related(*shared)

    def labelled(self, label):
        """The one that emails and invitations name so: "resources.resource:17"."""
        kind, _, number = label.partition(":")
        return self.filter(pk=number) if kind == self.model._meta.label_lower else self.none()

    def where(self, user, *, may):
        """The rows on which `user` has permission `may`; all of them for a superuser."""
        if not user.is_authenticated or not user.is_active:
            return self.none()
        if user.is_superuser:
            return self
        scope, allowed = self.model.SCOPE, WHO_MAY[may]
        roles = roles_for(user, allowed)
        conditions, sharing = scope.conditions(roles, allowed), scope.sharing_conditions(roles, allowed)
        if len(conditions) == 1 and not sharing:
            return self.filter(*conditions)
        return self.any_of(*conditions, *sharing)

    def concerning(self, user, *, to_read=True):
        """Rows of the groups that `user` belongs to and, with `to_read`, of those that let them read; for an officer
        also those of the authority's governor groups and those they made. Everything an officer may see is more than
        anyone's diary. What is shared with their groups or schools counts as theirs."""
        roles = WHO_MAY[self.model.MAY_SEE] - (set() if to_read else ONLOOKERS)
        own = roles_for(user, roles)
        groups, authorities = own.places_with("group", roles), own.places_with("authority", roles)
        others = self.model.SCOPE.sharing_conditions(own, roles)
        if authorities:
            in_area = Q(group__authority__in=authorities)
            others += [in_area & Q(group__kind="governors"), in_area & Q(**{self.model.SCOPE.author: user.pk})]
        return self.any_of(Q(group__in=groups), *others) if others else self.filter(group__in=groups)

    def any_of(self, *conditions):
        """The rows for which any of `conditions` holds, each once. Each finds its ids by an index of its own; an OR
        over joined tables or subqueries would read the rows of the whole country.

        Join at most six tables to these rows, unless a plain filter narrows them too. With more, PostgreSQL joins the
        tables first, for the whole country. Then read the ids first, and the details after."""
        if not conditions:
            return self.none()
        first, *others = [self.model.objects.filter(each).order_by().values("pk") for each in conditions]
        return self.filter(pk__in=first.union(*others, all=True))
