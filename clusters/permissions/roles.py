"""What a person is to each school, group and authority today: one query, once for each request."""

from collections import defaultdict
from dataclasses import dataclass, field
from datetime import date
from functools import cache

from django.apps import apps
from django.db.models import F, Q
from django.utils import timezone

from clusters.permissions.table import GOVERNORS, WHO_MAY, Job, Profile, Role
from common import dates
from common.wording import short_school_name, told_apart

MAY_ANSWER = {Job.HEAD, Job.DEPUTY, Job.SBM}
"""Who may answer for their school in a group of head teachers."""
BUDGET_HOLDERS = {Job.HEAD, Job.SBM}
LEADING = BUDGET_HOLDERS | {Job.CHAIR_OF_GOVERNORS, Job.GOVERNORS_CLERK}
"""Jobs at a school that are roles there too."""
GRANTED = {"papers": Role.READER, "accounts": Role.AUDITOR}
READERS = set(GRANTED.values())
AWARDS_MONEY = "funding"
"""The Group.Feature of groups that award money."""


def roles_by_place():
    return defaultdict(set)


@dataclass
class Roles:
    """The roles of one person, as sets by the id of the `school`, the `group` or the `authority`."""

    user_id: int
    school: dict[int, set[Role]] = field(default_factory=roles_by_place)
    group: dict[int, set[Role]] = field(default_factory=roles_by_place)
    authority: dict[int, set[Role]] = field(default_factory=roles_by_place)
    jobs: dict[int, set[Job]] = field(default_factory=roles_by_place)
    """What the person does at each school."""
    schools: dict[int, str] = field(default_factory=dict)
    """The short names of these schools."""
    since: dict[int, date] = field(default_factory=dict)
    """From when the person is head teacher or business manager, by school."""
    seats: dict[int, set[int]] = field(default_factory=roles_by_place)
    """The schools for which the person may answer, by group."""
    budgets: dict[int, set[int]] = field(default_factory=roles_by_place)
    """The schools whose head teacher or business manager the person is, by group."""
    awarding: set[int] = field(default_factory=set)
    """The person's groups that award money. Nobody else's home page looks for anything about that."""
    has_offers: bool = False
    """Whether a post is offered to them that they haven't accepted yet."""
    has_grants: bool = False
    has_neighbours: bool = False
    has_helped: bool = False
    """Whether `roles_for` has added the groups that they may read, the schools whose neighbours they are, and those for
    which they book training."""
    helped: dict[int, set[int]] = field(default_factory=roles_by_place)
    """The schools for which the person books training, by group."""

    @property
    def only_governed(self):
        """The ids of the schools where the person is a governor or their clerk, and no member of staff."""
        return {school for school, jobs in self.jobs.items() if jobs and jobs.issubset(GOVERNORS)}

    def places_with(self, kind, roles):
        """The ids of the schools, groups or authorities (`kind`) on which the person has any of `roles`. Who leads a
        school is its "lender" where the school lends something."""
        if kind == "lender":
            return self.places_with("school", {Role.HEAD, Role.SBM}) if Role.LENDER in roles else []
        return [place for place, held in getattr(self, kind).items() if held & roles]

    def anywhere(self, roles):
        """Whether the person has any of `roles` on any school, group or authority."""
        return any(self.places_with(kind, roles) for kind in ("school", "group", "authority"))

    def may_in_several_groups(self, permission):
        """Whether the person has `permission` on more than one group, those of their authority among them."""
        roles = WHO_MAY[permission]
        return bool(self.places_with("authority", roles)) or len(self.places_with("group", roles)) > 1


def roles_of(user):
    """The Roles of `user`, worked out once for each user object, and so once for each request."""
    if not hasattr(user, "roles_today"):
        user.roles_today = _work_out(user)
    return user.roles_today


def roles_for(user, allowed):
    """`roles_of(user)`, with what the person only looks on at if that is among the `allowed` roles. Few pages are open
    to onlookers, and finding them takes a query for each kind."""
    roles = roles_of(user)
    if allowed & READERS and not roles.has_grants:
        roles.has_grants = True
        for group, what in list(_granted_to(user, roles)):
            roles.group[group].add(GRANTED[what])
    if Role.NEIGHBOUR in allowed and not roles.has_neighbours:
        roles.has_neighbours = True
        for school in _members().filter(group__in=_groups_of(roles)).values_list("school", flat=True):
            roles.school[school].add(Role.NEIGHBOUR)
    if Role.HELPER in allowed and not roles.has_helped:
        roles.has_helped = True
        for group, school in _helped_by(roles):
            roles.group[group].add(Role.HELPER)
            roles.school[school].add(Role.HELPER)
            roles.helped[group].add(school)
    return roles


def may_anywhere(user, permission):
    """Whether `user` has `permission` on any school, group or authority at all."""
    return user.is_superuser or roles_of(user).anywhere(WHO_MAY[permission])


def _work_out(user):
    roles, today, memberships = Roles(user.pk), timezone.localdate(), []
    for row in _posts_with_memberships().not_ended().filter(user=user.pk):
        if not row.accepted_at:
            roles.has_offers = True
        elif row.starts_on <= today:
            _add_post(roles, row)
            if row.member_of and not row.closed_at and row.joined_on <= today < (row.left_on or date.max):
                memberships.append(row)
    for row in memberships:  # only now are all jobs at each school known
        _add_seat(roles, row.member_of, row.school, set(row.seats), row.profile)
        if AWARDS_MONEY in row.features:
            roles.awarding.add(row.member_of)
    for group in roles.budgets:
        roles.group[group].add(Role.BUDGET_HOLDER)
    return roles


@cache
def _posts_with_memberships():
    """A row for each post, repeated for each group that its school is or was in. Every request filters this QuerySet,
    so it's built once; no rows are kept."""
    membership = {
        "member_of": F("school__memberships__group"),
        "joined_on": F("school__memberships__starts_on"),
        "left_on": F("school__memberships__ends_on"),
        **{name: F(f"school__memberships__group__{name}") for name in ("seats", "profile", "features", "closed_at")},
    }
    post = ("job", "starts_on", "accepted_at", "school", "group", "authority")
    place = ("school__name", "school__local_name", "school__told_apart_by", "group__features")
    posts = apps.get_model("clusters", "Post").objects.annotate(**membership)
    return posts.values_list(*post, *place, *membership, named=True)


def _add_post(roles, post):
    """Add what a post makes of the person at its own school, authority or group."""
    if post.school:
        roles.jobs[post.school].add(post.job)
        name = short_school_name(post.school__local_name or post.school__name)
        roles.schools[post.school] = told_apart(name, post.school__told_apart_by)
        roles.school[post.school] |= {Role.COLLEAGUE} | ({Role(post.job)} if post.job in LEADING else set())
        if post.job in BUDGET_HOLDERS:
            roles.since[post.school] = max(post.starts_on, dates.in_london(post.accepted_at).date())
    elif post.authority:
        roles.authority[post.authority].add(Role(post.job))
    else:
        roles.group[post.group].add(Role(post.job))
        if AWARDS_MONEY in post.group__features:
            roles.awarding.add(post.group)


def _members():
    """The schools that are in open groups today."""
    return apps.get_model("clusters", "Membership").objects.current().filter(group__closed_at=None)


def _groups_of(roles, *, but=()):
    """The groups in which the person has a role, other than those that only let them read, pay or book training, and
    `but`."""
    none = READERS | {Role.BUDGET_HOLDER, Role.GOVERNOR, Role.HELPER, *but}
    return [group for group, held in roles.group.items() if held - none]


def _helped_by(roles):
    """(group, school) for each group of each school that lets the person book its training, as business manager of one
    of its groups."""
    managed = roles.places_with("group", {Role.CLUSTER_SBM})
    if not managed:
        return []
    schools = _members().filter(group__in=managed, training_help_accepted_at__isnull=False).values("school")
    return list(_members().filter(school__in=schools).values_list("group", "school"))


def _granted_to(user, roles):
    """(group, "papers" or "accounts") for each group of which the person, or any of their groups, may read these."""
    groups = _groups_of(roles, but={Role.DELEGATE})
    reader = Q(to_person=user) | Q(to_group__in=groups, to_group__closed_at=None)
    grants = apps.get_model("clusters", "Grant").objects.current().filter(reader, group__closed_at=None)
    return grants.values_list("group", "what")


def _add_seat(roles, group, school, seats, profile):
    """Add what the person's jobs at one member school make of them in `group`."""
    jobs = roles.jobs[school]
    if jobs & BUDGET_HOLDERS:
        roles.budgets[group].add(school)
    if jobs & {*GOVERNORS}:
        roles.group[group].add(Role.GOVERNOR)
    if jobs & seats:
        roles.group[group] |= {Role.MEMBER, Role.PEER} if profile == Profile.INFORMAL else {Role.MEMBER}
    elif profile != Profile.STATUTORY and Job.HEAD in seats and jobs & MAY_ANSWER:
        roles.group[group].add(Role.DELEGATE)
    else:
        return
    roles.seats[group].add(school)
