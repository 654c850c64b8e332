"""Who is in a group. Nobody is entered as a member: it follows from memberships and posts, day by day."""

from collections import defaultdict
from datetime import timedelta
from functools import reduce
from itertools import chain
from operator import or_

from django.core.exceptions import NON_FIELD_ERRORS, PermissionDenied, ValidationError
from django.db.models import Exists, OuterRef, Q
from django.db.models.functions import Coalesce
from django.utils import timezone

from accounts.models import User
from clusters.models import Group, Membership, Post, ReorganisationPart, School, Succession
from clusters.periods import oldest_to_accept
from clusters.permissions.people import people_with
from clusters.permissions.roles import BUDGET_HOLDERS, MAY_ANSWER, roles_of
from clusters.permissions.scope import PARTS
from clusters.permissions.table import ACCOUNTABLE, GOVERNORS, LEADERS, Job, Permission, Role, job_rank
from clusters.schools.models import school_names
from common.wording import listed, lower_first

NOBODY_TOLD = "Nobody was told, because nobody has signed up there yet. Please contact them."
NOBODY_THERE = "Nobody at {} can answer in the portal at the moment. Please contact them"
ENOUGH_ORGANISERS = 2
"""With fewer, nobody stands in for the one who is away, and nobody is left to hand over when they go."""


def member_schools(group, day=None):
    """The schools and partners that are in `group` on `day` (today), by name."""
    return schools_in([group], day)


def schools_in(groups, day=None):
    """The schools and partners that are in any of `groups` on `day` (today), by name."""
    memberships = Membership.objects.on(day or timezone.localdate()).filter(group__in=groups)
    return School.objects.filter(pk__in=memberships.values("school")).order_by("name", "urn")


def refuse_outsiders(group, schools, *, field=NON_FIELD_ERRORS):
    """Raise ValidationError, about `field` of the form, if one of `schools` isn't in `group`."""
    inside = set(Membership.objects.current().filter(group=group).values_list("school", flat=True))
    for school in schools:
        if school.pk not in inside:
            raise ValidationError({field: f"{school} isn’t in {group}. Choose a school that is."})


def member_schools_of(user, group):
    """The schools in `group` at which `user` holds a post, by name."""
    return member_schools(group).filter(pk__in=roles_of(user).jobs)


def schools_of(user):
    """The schools at which `user` holds a post today, by name. Fetched once a request: several parts of a page name
    them."""
    if not hasattr(user, "schools_today"):
        user.schools_today = list(School.objects.filter(pk__in=roles_of(user).jobs))
    return user.schools_today


def schools_spoken_for(user, group):
    """The schools in `group` for which `user` sits there or holds the budget, by name."""
    return [school for school in schools_of(user) if speaks_in(group, school, user)]


def speaks_in(group, school, user):
    """Whether `user` sits in `group` for `school`, or holds its budget there."""
    roles = roles_of(user)
    return school.pk in roles.seats.get(group.pk, ()) or school.pk in roles.budgets.get(group.pk, ())


def schools_answered_for(user, group):
    """Those of `schools_spoken_for` for which `user` answers as a whole: not as a SENCO or a governor among others."""
    jobs = roles_of(user).jobs
    return [school for school in schools_spoken_for(user, group) if jobs[school.pk] & MAY_ANSWER]


def schools_led_by(user, group):
    """The schools in `group` whose head teacher or business manager `user` is, by name."""
    led = roles_of(user).budgets.get(group.pk, ())
    return [school for school in schools_of(user) if school.pk in led]


def one_of(schools, chosen):
    """The one of a person's own `schools` that the address names as `chosen`, by default the first. Raises
    PermissionDenied if there is none: what was meant for one school is never done for another."""
    for school in schools:
        if not chosen or chosen == str(school.pk):
            return school
    raise PermissionDenied


def seated_posts(group, day=None, *, schools=None):
    """{school: the posts that sit in `group` for it on `day` (today), head teachers first}, for `schools` or every
    member school, even one that has nobody. Posts that were offered and not accepted yet are among them."""
    schools = list(member_schools(group, day) if schools is None else schools)
    posts = Post.objects.held_or_offered(day).filter(school__in=schools, job__in=group.seats)
    return _by_school(posts.by_name(), schools)


def posts_at_closure(group):
    """The posts that people had at schools when these closed or converted, and so left `group`, in the last year."""
    today = timezone.localdate()
    ended = group.memberships.filter(ended_with_school=True, ends_on__range=(today - timedelta(days=365), today))
    until_then = ended.filter(school=OuterRef("school"), ends_on__lte=Coalesce(OuterRef("ends_on"), today))
    return Post.objects.accepted().filter(Exists(until_then), school__in=ended.values("school"))


def seated_and_told(group, schools=None):
    """`seated_posts(group)` and, as a list, `who_is_told(group)`. One query if its `schools` are known already."""
    schools = list(member_schools(group) if schools is None else schools)
    posts = Post.objects.held_or_offered().filter(reduce(or_, ways_into([group], schools))).by_name()
    told = dict.fromkeys(post.user for post in posts if post.has_holder and post.user.has_joined)
    return _by_school([post for post in posts if post.school_id], schools), list(told)


def _by_school(posts, schools):
    found, by_id = {school: [] for school in schools}, {school.pk: school for school in schools}
    for post in sorted(posts, key=lambda post: job_rank(post.job)):
        post.school = by_id[post.school_id]
        found[post.school].append(post)
    return found


def with_people(schools, **job):
    """The ids of those of `schools` where someone has a post, or can still accept one: any, or that of `job`."""
    can_accept = Q(accepted_at=None, offered_at__gte=oldest_to_accept())
    has_it = Q(accepted_at__isnull=False, user__is_active=True)
    posts = Post.objects.held_or_offered().filter(can_accept | has_it, school__in=schools, **job)
    return set(posts.values_list("school", flat=True))


def is_without_head(posts):
    """Whether nobody is head teacher today by one of `posts`, and nobody is invited to be."""
    heads = (post for post in posts if post.job == Job.HEAD and not post.is_to_come and not post.is_over)
    return not any(head.has_holder or head.is_offered for head in heads)


def why_nobody(posts):
    """What stands beside a school while nobody has accepted any of its `posts`."""
    return "Hasn’t signed up yet" if posts else "Nobody represents it yet"


def holders_of(jobs, schools):
    """{school's id: the people who joined and hold any of `jobs` there today, by name, each once}; an empty list for a
    school where nobody does."""
    held = defaultdict(list)
    posts = Post.objects.current().accepted().filter(school__in=schools, job__in=jobs)
    for post in posts.by_name():
        if post.user not in held[post.school_id]:
            held[post.school_id].append(post.user)
    return held


def leaders_of(school):
    """The people who joined and lead `school` today: its head teachers, business managers, chairs of governors."""
    return holders_of(ACCOUNTABLE, [school])[school.pk]


def budget_holders(schools):
    """The head teachers and business managers of `schools` who joined, each once."""
    return list(dict.fromkeys(chain(*holders_of(BUDGET_HOLDERS, schools).values())))


def school_names_by_budget_holder(schools):
    """{head teacher or business manager who joined: the short names of their schools among `schools`}."""
    names = defaultdict(list)
    for school, people in budget_holders_by_school(schools):
        for person in people:
            names[person].append(school.short_name)
    return dict(names)


def with_budget_holders(schools):
    """The ids of those of `schools` that have a head teacher or business manager who joined."""
    posts = Post.objects.current().accepted().filter(school__in=schools, job__in=BUDGET_HOLDERS)
    return set(posts.values_list("school", flat=True))


def groups_without(jobs, groups):
    """Those of `groups` in which nobody who joined has any of `jobs`."""
    posts = Post.objects.current().accepted().filter(group__in=groups, job__in=jobs)
    have_one = set(posts.values_list("group", flat=True))
    return [group for group in groups if group.pk not in have_one]


def not_signed_up(leaders):
    """A sentence, in a list, about the schools where nobody can be told. `leaders` is [(school, its people)]."""
    missing = [str(school) for school, people in leaders if not people]
    verb = "haven’t" if len(missing) > 1 else "hasn’t"
    return [f"{listed(missing)} {verb} signed up yet. Please contact them"] if missing else []


def why_not_told(school):
    """A sentence, without its full stop, if `school` has neither a head teacher nor a business manager; else empty."""
    return "" if budget_holders([school]) else NOBODY_THERE.format(school)


def budget_holders_by_school(schools):
    """[(school, its head teachers and business managers who joined)], in the order of `schools`."""
    held = holders_of(BUDGET_HOLDERS, schools)
    return [(school, held[school.pk]) for school in schools]


def why_not_in_force(offer):
    """Why the `offer` of a post must be sent again: whoever made it couldn't make it today. Empty if they could."""
    sender = offer.offered_by
    if not sender or may_give(sender, offer):
        return ""
    return f"{sender}, who invited you, can no longer give this role. Ask the governance officer to invite you again."


def may_give(person, offer):
    """Whether `person` could make the `offer` of a post today. People can hand over their own after they have left."""
    if not person.is_active or person.pk == offer.user_id:
        return False
    if offer.replaces:
        return person.pk == offer.replaces.user_id or person.has_perm(Permission.JOB_HAND_OVER, offer.replaces)
    if offer.authority:
        return any(person.has_perm(Permission.AREA_RUN, each) for each in _who_appoints_officers(offer.authority))
    return may_invite(person, offer.place, offer.job) or _brings_in_first_leader(person, offer)


def may_invite(person, place, job):
    """Whether `person` may invite someone to `job` at `place`, a school or a group. A chair of governors invites
    governors and the next head teacher."""
    if job in LEADERS:
        return person.has_perm(Permission.LEADER_INVITE, place)
    if isinstance(place, Group):
        return person.has_perm(Permission.GROUP_INVITE_PEOPLE, place)
    return person.has_perm(Permission.SCHOOL_INVITE_PEOPLE if job in GOVERNORS else Permission.SCHOOL_EDIT, place)


def seat_to_fill(person, group, school):
    """A job that sits in `group` and to which `person` may invite someone at `school`; empty if there is none."""
    seats = [seat for seat in group.seats if may_invite(person, school, seat)]
    return Job.GOVERNOR if Job.GOVERNOR in seats else next(iter(seats), "")


def _brings_in_first_leader(person, offer):
    """Whether `offer` is to lead a partner where nobody has joined, which `person` may bring into its only group."""
    partner = offer.school
    if offer.job != Job.HEAD or not partner.is_partner or partner.posts.accepted().exists():
        return False
    invites_it = Q(school_invitations__school=partner, school_invitations__withdrawn_at=None)
    has_it = Q(memberships__school=partner) | invites_it
    groups = Group.objects.where(person, may=Permission.GROUP_INVITE_SCHOOLS).filter(has_it).distinct()
    return any(not is_known_outside(partner, group) for group in groups)


def is_known_outside(partner, group):
    """Whether `partner` is or was in any group but `group` and its parts."""
    return partner.memberships.exclude(group=group).exclude(group__in=parts_of(group)).exists()


def _who_appoints_officers(authority):
    """`authority` and, as long as it has neither schools nor groups, the councils that plan to give it some."""
    if authority.schools.exists() or authority.groups.exists():
        return [authority]
    parts = authority.parts.to_come().select_related("reorganisation__authority")
    return [authority, *(part.reorganisation.authority for part in parts)]


def organisers(group):
    """The people who joined and organise `group` today."""
    return people_with({Role.ORGANISER}, on=group)


def governors_near(group):
    """The governors and clerks of the schools in `group` who joined, each once."""
    return list(dict.fromkeys(chain(*holders_of(GOVERNORS, member_schools(group)).values())))


def officers_of(authority):
    """The governance officers of `authority` who joined."""
    return people_with({Role.OFFICER}, on=authority)


def with_officers(authorities):
    """The ids of those of `authorities` that have a governance officer who joined."""
    posts = Post.objects.current().accepted().filter(authority__in=authorities, job=Job.OFFICER)
    return set(posts.values_list("authority", flat=True))


def who_is_told(*groups):
    """Everyone who gets emails about any of `groups`: those who sit in it for a school, those with a post in it and,
    for a governor group, the authority's officers. Only people who joined, by name, each once."""
    return _people_with(*ways_into(groups))


def parts_of(group):
    """Its working parties and networks that are open, by name."""
    return Group.objects.active().filter(managed_by=group, kind__in=PARTS).order_by("name")


def people_near(group):
    """The people who may be given a post in `group`: those in it, and everyone who works at one of its schools. A
    working party or network also draws on the schools of the group that it is part of."""
    return _people_with(*ways_into([group]), Q(school__in=schools_in(drawn_on_by(group)).order_by()))


def posts_around(group):
    """The posts in `group` and at the schools that it draws on, those that have ended too."""
    return Post.objects.filter(Q(group=group) | Q(school__in=schools_in(drawn_on_by(group)).order_by()))


def in_other_clusters(cluster):
    """The memberships that the schools of `cluster` have or will have in other clusters that are open. None for
    another kind of group."""
    schools = cluster.memberships.not_ended().filter(group__kind="cluster").values("school")
    others = Membership.objects.not_ended().filter(school__in=schools, group__kind="cluster", group__closed_at=None)
    return others.exclude(group=cluster).for_listing()


def drawn_on_by(group):
    """The ids of `group` and, for a working party or network, of the group that it is part of."""
    return [group.pk, group.managed_by_id] if group.is_part and group.managed_by_id else [group.pk]


def ways_into(groups, schools=None):
    """Conditions under which a post puts someone in `groups`. `schools`: their members, if they are known already."""
    yield Q(group__in=groups)
    by_seats = defaultdict(list)
    for group in groups:
        by_seats[tuple(group.seats)].append(group)
    for seats, those in by_seats.items():
        if schools is None:
            yield Q(school__in=Membership.objects.current().filter(group__in=those).values("school"), job__in=seats)
        else:
            yield Q(school__in=schools, job__in=seats)
    if authorities := {group.authority_id for group in groups if group.kind == Group.Kind.GOVERNORS}:
        yield Q(job=Job.OFFICER, authority__in=authorities)


def _people_with(*conditions):
    """The people who joined and have a post today that meets any of `conditions`, by name, each once. An OR of
    subqueries would use no index."""
    posts = Post.objects.current().values("user")
    ids = [posts.filter(condition) for condition in conditions]
    return User.objects.who_joined().filter(pk__in=ids[0].union(*ids[1:], all=True)).by_name()


def groups_that_tell(users):
    """The ids of the groups that email any of `users`, who joined, today: `who_is_told` from the other side."""
    jobs, groups, authorities = defaultdict(set), set(), set()
    posts = Post.objects.current().filter(user__in=users)
    for school, group, authority, job in posts.values_list("school", "group", "authority", "job"):
        if school:
            jobs[school].add(job)
        elif group:
            groups.add(group)
        elif job == Job.OFFICER:
            authorities.add(authority)
    members = Membership.objects.current().filter(school__in=list(jobs))
    for group, school, seats in members.values_list("group", "school", "group__seats"):
        if not jobs[school].isdisjoint(seats):
            groups.add(group)
    if authorities:
        governed = Group.objects.governor_groups().filter(authority__in=authorities)
        groups.update(governed.values_list("pk", flat=True))
    return groups


def groups_joined_since(day):
    """The groups that a person or a school came into on `day` or later, also as officer of a new council, as a
    school's business manager, or because their job got a seat."""
    since = Q(starts_on__gte=day) | Q(accepted_at__date__gte=day)
    newly_led = Post.objects.current().filter(since, job__in=BUDGET_HOLDERS).values("school")
    confirmed = Succession.objects.filter(confirmed_at__date__gte=day).values("successor")  # it may be backdated
    added = since | Q(added_at__date__gte=day)
    schools = Membership.objects.current().any_of(added, Q(school__in=newly_led), Q(school__in=confirmed))
    of_people = groups_that_tell(Post.objects.current().filter(since).values("user"))
    councils = ReorganisationPart.objects.filter(reorganisation__done_at__date__gte=day).values("authority")
    of_places = Q(pk__in=schools.values("group")) | Q(authority__in=councils)
    return Group.objects.filter(Q(pk__in=of_people) | Q(seats_added_on__gte=day) | of_places)


def job_titles(people, schools=()):
    """{person's id: "Head teacher, Moss Bank Primary School"}: what anyone may read in place of the name."""
    return {person: str(post) for person, post in main_posts(people, schools).items()}


def main_posts(people, schools=()):
    """{person's id: the post by which they are known}. A post at one of `schools` comes first, then one at another
    school, then one at an authority. Being a governor or clerk elsewhere comes last."""
    posts = Post.objects.current().filter(user__in=people, group=None).select_related("school", "authority")
    posts = posts.only("user", "job", "group", "authority__name", *school_names("school")).order_by("starts_on", "pk")
    posts = sorted(posts, key=lambda post: (post.school not in schools, post.has_term, not post.school))
    return {post.user_id: post for post in reversed(posts)}


def job_title_of(person):
    """ "head teacher, Moss Bank Primary School", to put in brackets behind the name; empty without a job."""
    title = job_titles([person]).get(person.pk, "") if person else ""
    return lower_first(title)
