"""The demo's governor groups, those who sit in them until when, a request for one more, and who reads whose papers."""

from datetime import date

from clusters import actions as groups
from clusters.grants import actions as grants
from clusters.interests import actions as interests
from clusters.models import Grant, Group, GroupRequest
from clusters.people.models import Category
from clusters.permissions.table import Job, Profile
from clusters.requests import actions as requests
from devtools.demo.lookup import (
    appointed,
    day,
    holder,
    join,
    on,
    organiser,
    put_in_post,
    school,
    school_day,
    schools,
)
from devtools.demo.partnerships import paper, put_on_file
from devtools.demo.people import PRIMARY, SINCE
from documents.models import Document

# (URN, post, who holds it, days from today to the day after the term, whether the person has joined). The other schools
# lack a governor.
HELD = [
    (990001, Job.CHAIR_OF_GOVERNORS, "Colin Hartley", 640, True),
    (990001, Job.GOVERNORS_CLERK, "Wendy Marsh", 275, True),
    (990002, Job.CHAIR_OF_GOVERNORS, "Folake Balogun", 45, True),
    (990003, Job.GOVERNOR, "Matthew Senior", 400, True),
    (990004, Job.CHAIR_OF_GOVERNORS, "Rosemary Kellett", 820, True),
    (990005, Job.GOVERNOR, "Waqar Malik", 500, False),
    (990008, Job.CHAIR_OF_GOVERNORS, "Diane Sugden", 700, True),
    (990010, Job.GOVERNOR, "Piotr Wojcik", 330, True),
    (990014, Job.GOVERNORS_CLERK, "Harjit Gill", 590, True),
]
JOINED = [each for each in HELD[1:] if each[-1]]
"""Who has declared interests this year. The chair of Moss Bank has yet to."""
INTERESTS = [[], ["Director of Kellett Catering Ltd since 2019"], []]
MOVING_UP = [
    ("March", "Year 6 teachers tell the secondary school which children will need more help."),
    ("May", "Those children visit in small groups, with an adult they know."),
    ("June", "Each school sends one teacher to the secondary school for two days, and takes one of theirs."),
    ("July", "All of Year 6 spend a day at their new school. Parents come in the evening."),
    ("November", "The secondary school tells us how the children have settled in, and we report to governors."),
]
OFFICES = [
    ("North governors’ group", 990001, Job.CHAIR_OF_GOVERNORS, Job.CHAIR),
    ("North governors’ group", 990001, Job.GOVERNORS_CLERK, Job.ORGANISER),
    ("North governors’ group", 990004, Job.CHAIR_OF_GOVERNORS, Job.ORGANISER),
    ("Central governors’ group", 990014, Job.GOVERNORS_CLERK, Job.ORGANISER),
]
NORTH_PURPOSE = "Governors of the North cluster learn together and compare notes."
CENTRAL_PURPOSE = "Governors of the Central cluster follow how reading and attendance go across their schools."
WHY = (
    "Our five schools are small, and each governing body has vacancies. Governors would like to train together and to "
    "ask each other how they check safeguarding and the budget."
)
REPLY = (
    "Thank you for asking. Do the chairs of all five governing bodies want this? If so I will come to your next "
    "meeting and bring the way the North governors’ group works."
)


def build(made, *, officer, password):
    """Establish two groups, fill their seats, ask for a third; `made` gets the groups by name."""
    for cluster, purpose in [("North primary cluster", NORTH_PURPOSE), ("Central primary cluster", CENTRAL_PURPOSE)]:
        with on(SINCE):
            group = _group(made[cluster], purpose, PRIMARY[cluster], by=officer)
        made[group.name] = group
    for urn, job, name, ahead, joins in HELD:
        _seat(school(urn), job, name, day(ahead), joins, password, by=officer)
    with on(school_day(-60)):
        for name, urn, seat, office in OFFICES:
            appointed(made[name], holder(urn, seat), office, by=officer)
        _leave_to_read(made["North primary cluster"], made["North governors’ group"], officer)
    _request(made["South primary cluster"], officer)
    with on(school_day(-30)):
        for number, (urn, job, *_) in enumerate(JOINED):
            interests.declare(INTERESTS[number % 3], by=holder(urn, job))
        put_on_file(
            made["North primary cluster"],
            "moving-up.pdf",
            paper("Moving up to secondary school", MOVING_UP),
            title="How we help children move up to secondary school",
            kind=Document.Kind.OTHER,
            reach=Document.Reach.GOVERNORS,
        )


def _group(cluster, purpose, urns, *, by):
    """A governor group whose schools are in it since `cluster` is there."""
    group = Group(
        kind=Group.Kind.GOVERNORS,
        authority=cluster.authority,
        name=f"{cluster.area} governors’ group",
        purpose=purpose,
        seats=[Job.CHAIR_OF_GOVERNORS, Job.GOVERNOR, Job.GOVERNORS_CLERK],
        profile=Profile.FORUM,
        matched_cluster=cluster,
        state=Group.State.ESTABLISHED,
    )
    groups.establish(group, with_schools=False, by=by)
    join(group, schools(urns), since=SINCE, by=by)
    return group


def _seat(at, job, name, ends_on, joins, password, *, by):
    own = at.urn == 990001 and job == Job.CHAIR_OF_GOVERNORS
    email = "governor@demo.example" if own else f"{job.replace('_', '-')}.{at.urn}@demo.example"
    term = {"starts_on": date(ends_on.year - 4, ends_on.month, 1), "ends_on": ends_on}
    password = password if own else None
    category = {Job.CHAIR_OF_GOVERNORS: Category.CO_OPTED, Job.GOVERNOR: Category.PARENT}.get(job, "")
    with on(school_day(-61 if joins else -6)):
        put_in_post(at, email, name, job, joins=joins, password=password, category=category, by=by, **term)


def _request(cluster, officer):
    """A head teacher asks, the officer answers, and it waits for a decision."""
    asker = holder(990016)
    role = "Head teacher, Orchard View Primary School"
    with on(school_day(-5)):
        asked = GroupRequest(cluster=cluster, name=asker.name, email=asker.email, role=role, why=WHY)
        requests.ask(asked, by=asker)
    with on(school_day(-3)):
        requests.say(asked, REPLY, by=officer)


def _leave_to_read(cluster, governors, officer):
    """The governors read what the heads discuss, and the officer looks after the accounts."""
    head = organiser(cluster)
    grants.give(Grant(group=cluster, what=Grant.What.PAPERS, to_group=governors), by=head)
    accounts = Grant(group=cluster, what=Grant.What.ACCOUNTS)
    grants.give(accounts, email=officer.email, name=officer.name, by=head)
