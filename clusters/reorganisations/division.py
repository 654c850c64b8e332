"""Which schools, partners and groups each part of a reorganisation takes, as things stand, or took."""

from collections import Counter, defaultdict

from django.utils import timezone

from clusters.models import Group, Membership, ReorganisationPart, School, Succession
from clusters.schools.models import NAME_COLUMNS


class Division:
    """A few queries, however many schools there are. Each of its `parts` gets `its_schools`, `its_partners` and
    `its_groups`; a group or a partner whose name is taken there gets a `new_name`. Closed schools move too, but only
    its `open_schools` are counted.

    A group goes with most of its schools, unless someone decided otherwise, a governor group with its cluster, a
    working party or network with the group that it's part of, and a partner with most of its groups. `divided` are the
    groups whose schools part, each with `shares`: [(part, number of its schools)]."""

    def __init__(self, plan):
        self.plan, self.parts = plan, list(plan.parts.for_listing())
        self.divided, self._by_id = [], {part.pk: part for part in self.parts}
        self._rest = next(part for part in self.parts if part.takes_rest)
        self._named = self._chosen(ReorganisationPart.schools.through, "school")
        self._decided = self._chosen(ReorganisationPart.groups.through, "group")
        for part in self.parts:
            part.its_schools, part.its_partners, part.its_groups = [], [], []
        self._place_schools()
        self._place_groups()
        if not self.plan.done_at:
            self._move_partners()
            self._find_names()

    @property
    def moving(self):
        """The parts that go to others."""
        return [part for part in self.parts if not part.is_own]

    @property
    def ends(self):
        """Whether the authority keeps nothing."""
        return not self._rest.is_own

    @property
    def where_groups_go(self):
        """{id of a group: its part}."""
        return {group.pk: part for part in self.parts for group in part.its_groups}

    def _chosen(self, table, column):
        """{id of a school or group: the part that the plan names for it}."""
        rows = table.objects.filter(reorganisationpart__in=self.parts).values_list(column, "reorganisationpart")
        return {pk: self._by_id[part] for pk, part in rows}

    def _place_schools(self):
        self._part_of = {}
        schools = School.objects.of_authority(self.plan.authority_id)
        if self.plan.done_at:
            schools = School.objects.filter(pk__in=self._named)
        else:
            self._add_successors()
            self._add_predecessors()
        for school in schools.order_by("name", "urn").only(*NAME_COLUMNS, "status"):
            part = self._part_of[school.pk] = self._named.get(school.pk, self._rest)
            (part.its_partners if school.is_partner else part.its_schools).append(school)
        for part in self.parts:
            part.open_schools = [school for school in part.its_schools if not school.is_closed]

    def _add_successors(self):
        """An academy that opens while the plan waits goes where the school that it follows was to go."""
        links = Succession.objects.not_dismissed().filter(predecessor__in=self._named)
        links = links.filter(successor__opened_on__gte=timezone.localdate(self.plan.planned_at))
        for old, new in links.order_by("pk").values_list("predecessor", "successor"):
            self._named.setdefault(new, self._named[old])

    def _add_predecessors(self):
        """A school that has closed goes with its academy: only the officers of both can confirm the conversion."""
        links = Succession.objects.not_dismissed().filter(successor__in=self._named, predecessor__status="closed")
        for old, new in links.order_by("pk").values_list("predecessor", "successor"):
            self._named.setdefault(old, self._named[new])

    def _place_groups(self):
        numbers, placed = defaultdict(Counter), {}
        members = Membership.objects.not_ended().filter(group__authority=self.plan.authority_id)
        for group, school in members.of_schools().values_list("group", "school"):
            if school in self._part_of:
                numbers[group][self._part_of[school].pk] += 1
        groups = Group.objects.of_authority(self.plan.authority_id)
        if self.plan.done_at:
            groups = Group.objects.filter(pk__in=self._decided)
        for group in sorted(groups.order_by("name"), key=lambda group: (group.is_part, bool(group.matched_cluster_id))):
            shares = [(part, numbers[group.pk][part.pk]) for part in self.parts if numbers[group.pk][part.pk]]
            most, _ = max(shares, key=lambda share: share[1], default=(self._rest, 0))
            decided = self._decided.get(group.pk) if self.plan.done_at or len(shares) > 1 else None
            follows = placed.get(group.managed_by_id if group.is_part else group.matched_cluster_id)
            part = decided or follows or most
            placed[group.pk] = group.part = part
            part.its_groups.append(group)
            if len(shares) > 1 and not follows:
                group.shares = shares
                self.divided.append(group)

    def _move_partners(self):
        """Each partner goes to the part that takes most of its open groups. In a tie it stays with the rest."""
        part_of = self.where_groups_go
        members, numbers = Membership.objects.not_ended().filter(group__closed_at=None), defaultdict(Counter)
        members = members.exclude(school__kind=School.Kind.COUNCIL)  # a council's own teams stay with the rest of it
        members = members.filter(school__in=self._rest.its_partners, group__authority=self.plan.authority_id)
        for partner, group in members.order_by("pk").values_list("school", "group"):
            numbers[partner][part_of[group]] += 1
        partners, self._rest.its_partners = self._rest.its_partners, []
        for partner in partners:
            part = max([self._rest, *self.parts], key=lambda part: numbers[partner.pk][part])
            part.its_partners.append(partner)

    def _find_names(self):
        """Find a free name for each group and partner whose own is taken where it goes."""
        there = [part.authority_id for part in self.moving]
        for model, things in (Group, "its_groups"), (School, "its_partners"):
            rows = model.objects.filter(authority__in=[*there, self.plan.authority_id])
            rows = rows if model is Group else rows.partners()
            taken = defaultdict(set)
            for authority, name in rows.order_by().values_list("authority", "name"):
                taken[authority].add(name.lower())
            for part in self.moving:
                for thing in getattr(part, things):
                    thing.new_name = ""
                    if thing.name.lower() in taken[part.authority_id]:
                        used = taken[part.authority_id] | taken[self.plan.authority_id]
                        thing.new_name = self._free_name(thing, used)
                        taken[part.authority_id].add(thing.new_name.lower())

    def _free_name(self, thing, used):
        """ "North cluster (Surrey)", cut where the column ends."""
        longest = thing._meta.get_field("name").max_length
        for number in range(1, len(used) + 2):
            behind = f" ({self.plan.authority}{f' {number}' if number > 1 else ''})"
            name = f"{thing.name[: longest - len(behind)]}{behind}"
            if name.lower() not in used:
                return name
        raise AssertionError("More names than there are groups.")
