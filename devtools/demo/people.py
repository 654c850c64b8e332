"""The demo's clusters, and the people who hold posts and offices in them."""

from datetime import date

from clusters import actions as groups
from clusters.models import Group, School
from clusters.people import actions as posts
from clusters.permissions.table import Job
from devtools.demo.lookup import accepted, appointed, day, join, on, school
from devtools.demo.names import head_of

SINCE = date(2024, 9, 1)
PRIMARY = {
    "North primary cluster": range(990001, 990008),
    "Central primary cluster": range(990008, 990015),
    "South primary cluster": range(990015, 990020),  # 990020 is in no cluster yet
    "East primary cluster": range(990028, 990033),
    "West primary cluster": range(990033, 990038),
    "Riverside primary cluster": range(990038, 990043),
    "Hillside primary cluster": range(990043, 990048),
    "Valley primary cluster": range(990048, 990053),
    "Moorside primary cluster": range(990053, 990058),
    "Lakeside primary cluster": range(990058, 990063),
}
SECONDARY = [*range(990021, 990025), 990063, 990064]
ELSEWHERE = range(990025, 990028)
CATHOLIC_ELSEWHERE = [990065, 990066]
# What an officer's home page has to show: a head teacher who has not joined yet, and a school with none on record.
NOT_JOINED, NO_HEAD = 990006, 990013
# North has a chair too; Central has one organiser, who could leave it without any, and South none.
WITH_OTHER_ORGANISERS = ["North primary cluster", "Central primary cluster", "South primary cluster"]
PURPOSES = {
    "North primary cluster": "We share moderation and training, and each head visits another school once a term.",
    "Central primary cluster": "We work on reading together and buy training for support staff as one.",
    "South primary cluster": "Small schools that cover for each other, so that every head can take part.",
}
USUAL_PURPOSE = "Head teachers meet each half term, moderate writing together and share training."


def appoint(northmoor, westfold, *, password):
    """Make the groups and fill the posts; return (the officer, groups by name). Six people get the `password`."""
    officer = accepted(
        posts.offer(northmoor, job=Job.OFFICER, email="officer@demo.example", name="Amanda Reeves"),
        password,
    )
    made = {}
    for name, urns in reversed(PRIMARY.items()):  # or North cluster would get the same mark as Moss Bank
        purpose = PURPOSES.get(name, USUAL_PURPOSE)
        made[name] = _cluster(northmoor, name, "primary", urns, purpose, by=officer)
    purpose = "Curriculum, transition from primary school, and shared specialist staff."
    made["Secondary cluster"] = _cluster(northmoor, "Secondary cluster", "secondary", SECONDARY, purpose, by=officer)
    heads = _heads(officer, password)
    _business_manager(officer, heads, password)
    north, secondary = made["North primary cluster"], made["Secondary cluster"]
    appointed(north, heads[990001], Job.ORGANISER, by=officer)
    appointed(north, heads[990002], Job.ORGANISER, by=officer)
    appointed(north, heads[990003], Job.CHAIR, by=officer)
    for name, urns in PRIMARY.items():
        if name not in WITH_OTHER_ORGANISERS:
            appointed(made[name], heads[urns[0]], Job.ORGANISER, by=officer)
            appointed(made[name], heads[urns[1]], Job.ORGANISER, by=officer)
    appointed(made["Central primary cluster"], heads[990008], Job.ORGANISER, by=officer)
    appointed(secondary, heads[990021], Job.ORGANISER, by=officer)
    appointed(secondary, heads[990022], Job.ORGANISER, by=officer)
    made["Westfold cluster"] = _elsewhere(westfold, password)
    return officer, made


def _cluster(authority, name, phase, urns, purpose, *, by):
    cluster = Group(
        kind=Group.Kind.CLUSTER,
        authority=authority,
        name=name,
        phase=phase,
        area=name.split()[0],
        purpose=purpose,
        seats=[Job.HEAD],
    )
    return _with_schools(groups.create(cluster, by=by), urns, by=by)


def _with_schools(group, urns, *, by):
    join(group, School.objects.filter(urn__in=urns), since=SINCE, by=by)
    return group


def _heads(officer, password):
    """{URN: head teacher}; the two whom the demo signs in as have the password, the others sign in by code."""
    own = {990001: "head@demo.example", 990021: "lead@demo.example"}
    heads = {}
    for each in School.objects.schools().filter(authority__code="990").exclude(urn__in=[NO_HEAD, NOT_JOINED]):
        email = own.get(each.urn, f"head.{each.urn}@demo.example")
        post = _post(each, email, head_of(each), Job.HEAD, by=officer)
        heads[each.urn] = accepted(post, password if each.urn in own else None)
    return heads


def invite_a_newcomer(*, by):
    """Whinfield has a new head teacher, who hasn't signed up yet."""
    at = school(NOT_JOINED)
    with on(day(-9)):
        posts.offer(at, email=f"head.{at.urn}@demo.example", name=head_of(at), job=Job.HEAD, by=by)


def _business_manager(officer, heads, password):
    """Two small schools, in two partnerships, share one business manager."""
    for urn in 990001, 990009:
        accepted(_post(school(urn), "sbm@demo.example", "Sunita Rao", Job.SBM, by=heads[urn]), password)


def _elsewhere(westfold, password):
    officer = accepted(
        posts.offer(westfold, job=Job.OFFICER, email="officer.991@demo.example", name="Graham Tuck"),
        None,
    )
    cluster = _cluster(westfold, "Westfold cluster", "primary", ELSEWHERE, "", by=officer)
    for each in School.objects.filter(urn__in=[*ELSEWHERE, *CATHOLIC_ELSEWHERE]).order_by("urn"):
        own = each.urn == ELSEWHERE[0]
        email = "outsider@demo.example" if own else f"head.{each.urn}@demo.example"
        head = accepted(_post(each, email, head_of(each), Job.HEAD, by=officer), password if own else None)
        if each.urn in ELSEWHERE[:2]:
            appointed(cluster, head, Job.ORGANISER, by=officer)
    return cluster


def _post(at, email, name, job, *, by):
    return posts.offer(at, email=email, name=name, job=job, starts_on=SINCE, by=by)
