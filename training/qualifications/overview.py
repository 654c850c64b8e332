"""What people at the schools of a group are certified for, and who must renew it soon."""

from collections import defaultdict
from dataclasses import dataclass, field

from django.utils import timezone

from clusters import members
from clusters.models import Post, Qualification, School
from training.qualifications.actions import months_later

AHEAD = 7
"""Months from the first of this one: in December, what runs out before July."""


@dataclass
class AtSchool:
    """The people of one school who hold a qualification, those who must renew it first at the top."""

    school: School
    held: list[Qualification] = field(default_factory=list)

    @property
    def renew_by(self):
        """When the first of them must renew it; None if nobody must."""
        return self.held[0].renew_by


@dataclass
class Award:
    """One qualification: the schools where someone holds it, and how many people must renew it soon."""

    title: str
    schools: list[AtSchool]
    people: int
    to_renew: int
    renewing_schools: int
    most_at_a_school: int


def awards_in(group):
    """(the Awards held at the schools of `group`, by name; the day before which those to renew soon run out)."""
    before = months_later(timezone.localdate().replace(day=1), AHEAD)
    schools = {school.pk: school for school in members.member_schools(group)}
    posts = defaultdict(list)
    people = Post.objects.current().filter(school__in=schools).values("user")
    for post in Post.objects.current().filter(user__in=people, school__isnull=False).only("user", "school", "job"):
        posts[post.user_id].append(post)
    held = Qualification.objects.of_people(posts, schools).not_replaced().select_related("user")
    by_title = defaultdict(list)
    for each in held.order_by("until", "pk"):
        if each.counts_at(posts[each.user_id]) & set(schools):
            by_title[each.title.casefold()].append(each)
    return [_award(those, posts, schools, before) for _, those in sorted(by_title.items())], before


def _award(those, posts, schools, before):
    in_force, to_renew = defaultdict(list), defaultdict(int)
    soon = [each for each in those if each.renew_by and each.renew_by < before]
    for each in those:
        for school in each.counts_at(posts[each.user_id]) & set(schools):
            if not each.is_out_of_date:
                in_force[school].append(each)
            to_renew[school] += each in soon
    return Award(
        title=those[-1].title,
        schools=[AtSchool(school, in_force[pk]) for pk, school in schools.items() if pk in in_force],
        people=sum(not each.is_out_of_date for each in those),
        to_renew=len(soon),
        renewing_schools=sum(map(bool, to_renew.values())),
        most_at_a_school=max(to_renew.values()),
    )
