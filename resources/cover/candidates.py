"""Who could cover: staff of the group's other schools, with the qualification that is needed."""

from dataclasses import dataclass
from math import inf

from django.db.models import Exists, OuterRef

from accounts.models import User
from clusters import members
from clusters.models import Post, Qualification, School
from clusters.permissions.roles import BUDGET_HOLDERS
from resources.cover.models import CoverRequest, certified
from resources.schools import A_MILE, metres_between

AT_FIRST = 12
"""How many schools are asked at once. A partnership may have a hundred."""


@dataclass(frozen=True)
class Candidate:
    """Someone of `school` who holds the qualification: a user, or a name without an account."""

    school: School
    user: User | None
    name: str

    @property
    def key(self):
        """What a form sends for them."""
        return f"{self.school.pk}:{self.user.pk if self.user else self.name}"


def candidates(cover, schools):
    """The Candidates at `schools` who are certified on all days of `cover` and work there then."""
    schools = {school.pk: school for school in schools}
    held = certified(cover.qualification, cover.first_day, cover.last_day)
    staff = Post.objects.of_staff()
    at_first = staff.on(cover.first_day).filter(school=OuterRef("school"), user=OuterRef("user"))  # in any job
    posts = staff.on(cover.last_day).filter(Exists(at_first), school__in=schools, user__in=held.values("user"))
    users = [(post.school_id, post.user) for post in posts.by_name()]
    names = held.filter(school__in=schools, user=None).order_by("name", "pk").values_list("school", "name")
    found = [Candidate(schools[school], user, str(user)) for school, user in users]
    return list(dict.fromkeys([*found, *(Candidate(schools[school], None, name) for school, name in names)]))


def able(cover, schools):
    """Those of `schools` that could send someone to `cover`: all others, or those with a Candidate. Partners have no
    staff for a classroom."""
    others = [school for school in schools if school.pk != cover.school_id and not school.is_partner]
    if not cover.qualification:
        return others
    have = {candidate.school for candidate in candidates(cover, others)}
    return [school for school in others if school in have]


def could_help(cover):
    """The schools of the group that could send someone to `cover`, by name."""
    return able(cover, members.member_schools(cover.group))


def asked(cover, schools=None):
    """Those of `schools`, by default all that `could_help`, that are asked: the nearest, and after an hour all. Among
    those that are as many miles away, whoever gave the least for what they got until then comes first. Those where
    nobody had signed up come last."""
    schools = could_help(cover) if schools is None else schools
    if cover.widened_at or len(schools) <= AT_FIRST:
        return schools
    before = CoverRequest.objects.of_group(cover.group).filter(agreed_at__lt=cover.asked_at)
    given, received = before.hours()
    leaders = Post.objects.current().filter(school__in=schools, job__in=BUDGET_HOLDERS, accepted_at__lte=cover.asked_at)
    led = set(leaders.accepted().values_list("school", flat=True))

    def turn(school):
        return school.pk not in led, _miles(cover.school, school), given[school.pk] - received[school.pk]

    return sorted(schools, key=turn)[:AT_FIRST]


def _miles(school, other):
    """How many whole miles lie between two schools; unknown is furthest."""
    metres = metres_between(school, other)
    return inf if metres is None else metres // A_MILE


def titles_held(group):
    """The names of the qualifications in force today at the schools of `group`."""
    schools = members.member_schools(group).order_by()
    staff = Post.objects.current().of_staff().filter(school__in=schools)
    held = Qualification.objects.in_force().of_people(staff.values("user"), schools)
    return held.order_by("title").values_list("title", flat=True).distinct()
