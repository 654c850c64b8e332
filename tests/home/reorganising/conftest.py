"""A made-up county of 400 schools, which becomes two councils."""

from dataclasses import dataclass
from datetime import timedelta

import pytest
from django.utils import timezone

from accounts.models import User
from clusters.models import Group, LocalAuthority, Membership, Post, Reorganisation, School
from clusters.people.actions import accept
from clusters.permissions.table import Job
from clusters.reorganisations import actions
from config.tasks import reorganise
from tests import factories

SCHOOLS, IN_A_CLUSTER = 400, 10
EAST, WEST = ["Alder", "Birch", "Cedar"], ["Dogwood", "Elm"]
CLUSTER = {"kind": "cluster", "phase": "primary", "seats": [Job.HEAD]}


@dataclass
class County:
    authority: LocalAuthority
    schools: list[School]
    clusters: list[Group]
    officer: User
    head: User
    sbm: User
    governor: User

    @property
    def people(self):
        return [self.head, self.sbm, self.governor]


def build(number=SCHOOLS, code="990"):
    """A county of `number` schools in five districts, where a few clusters cross a border."""
    authority, first = factories.authority(code, "Woodshire"), int(code) * 1_000
    districts = [*EAST, *WEST]
    schools = School.objects.bulk_create(
        School(
            urn=first + place,
            authority=authority,
            name=f"Wood {place} Primary School",
            phase="Primary",
            town=f"{districts[place * 5 // number]} Town",
            district=districts[place * 5 // number],
            postcode=f"WD{place * 5 // number + 1} {place % 10}AA",
        )
        for place in range(number)
    )
    clusters = Group.objects.bulk_create(
        Group(authority=authority, name=f"Wood {place}", slug=f"wood-{code}-{place}", **CLUSTER)
        for place in range(number // IN_A_CLUSTER)
    )
    everywhere = factories.partnership("Woodshire schools together", area=authority)
    governors = factories.governor_group("Wood governors", area=authority, matched_cluster=clusters[0])
    members = [(clusters[(place + 3) // IN_A_CLUSTER % len(clusters)], school) for place, school in enumerate(schools)]
    members += [(everywhere, school) for school in schools] + [(governors, school) for school in schools[:5]]
    Membership.objects.bulk_create(
        Membership(group=group, school=school, starts_on="2024-09-01") for group, school in members
    )
    heads = User.objects.bulk_create(
        factories.new_person(f"head@{school.urn}.example", f"Head teacher {school.urn}") for school in schools
    )
    Post.objects.bulk_create(factories.new_post(*each) for each in zip(heads, schools, strict=True))
    people = []
    for name, at, job in [
        ("officer", authority, Job.OFFICER),
        ("sbm", schools[-1], Job.SBM),
        ("governor", schools[0], Job.GOVERNOR),
    ]:
        people.append(factories.person(f"{name}@{code}.example", f"Woodshire’s {name}"))
        factories.post(people[-1], at, job)
    factories.post(heads[0], clusters[0])
    return County(authority, schools, clusters, people[0], heads[0], *people[1:])


def split(county, day, *, agreed=True):
    """Plan that the county becomes East Wood and West Wood on `day`, to which both agree."""
    plan = actions.plan(county.authority, takes_effect_on=day, by=county.officer)
    east = [school for school in county.schools if school.district in EAST]
    first = int(county.authority.code) + 1
    for name, code, takes in [
        ("East Wood", first, {"schools": east}),
        ("West Wood", first + 1, {"takes_rest": True}),
    ]:
        officer = (f"Officer, {name}", f"officer@{code}.example")
        actions.give(plan, LocalAuthority(name=name, code=str(code)), officer=officer, by=county.officer, **takes)
    plan = actions.ask(plan, by=county.officer)
    for part in plan.parts.filter(is_own=False) if agreed else ():
        agree_for(part)
    return plan


def midnight(**which):
    """The day of every open plan comes, or only of those `which`."""
    Reorganisation.objects.open().filter(**which).update(takes_effect_on=timezone.localdate())
    reorganise()


def agreed(own, by, other, agrees, **takes):
    plan = actions.plan(own, takes_effect_on=timezone.localdate() + timedelta(days=30), by=by)
    plan = actions.ask(actions.give(plan, other, **takes, by=by), by=by)
    if agrees:
        actions.agree(plan.parts.get(is_own=False), seen=plan.asked_at.isoformat(), by=agrees)
    return plan


def agree_for(part):
    """The first officer of a new council joins and agrees; return them."""
    officer = join(part.authority)
    actions.agree(part, seen=part.reorganisation.asked_at.isoformat(), by=officer)
    return officer


def join(authority):
    """The first officer of a new council, who joins."""
    post = authority.posts.get()
    post.user.joined_at, post.user.is_active = timezone.now(), True
    post.user.save()
    accept(post, by=post.user)
    return post.user


@pytest.fixture
def county(db):
    return build()


@pytest.fixture
def tomorrow():
    return timezone.localdate() + timedelta(days=1)
