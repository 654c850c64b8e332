"""The demo's courses: two that are over, with who came; those ahead; and training days for the whole town.

Days are school days from today.
"""

from django.utils import timezone

from clusters.models import Qualification, School
from devtools.demo import catholic, together
from devtools.demo.lookup import heads, holder, moment, on, organiser, put_in_post, school, school_day
from devtools.demo.names import someone_at
from devtools.demo.people import NOT_JOINED, PRIMARY
from training import actions
from training.attendance.actions import record_attendance
from training.models import Course, Place, Session
from training.places.actions import name, reserve
from training.qualifications import actions as qualifications

NORTH = PRIMARY["North primary cluster"]
TOWN = [990003, 990008, 990016, 990021, 990022]
# (event, day, host, places for each school, places, price, schools that have reserved some)
EVENTS = [
    ("Training day: speech and language", 34, 990021, 4, 180, 3_600_00, TOWN),
    ("Training day: attendance", 75, 990022, 4, 180, 3_600_00, []),
    ("Training day: adapting teaching", 130, 990024, 4, 180, 3_600_00, []),
    ("Conference for head teachers", 52, 990021, 1, 66, 4_200_00, TOWN),
    ("Conference for deputies and assistant heads", 62, 990022, 2, 100, 2_900_00, TOWN),
]


def build(made, *, officer):
    """Commission the courses and reserve places; `made` gets those whose cost is shared by their titles."""
    north, catholics = made["North primary cluster"], made[catholic.NAME]
    made["Paediatric first aid"] = _paediatric_first_aid(north)
    _manual_handling(catholics)
    made["First aid"] = _first_aid(north)
    _reading(north)
    _mental_health(north)
    _governors(made["North governors’ group"], made["Central governors’ group"], officer)
    made["Managing safely"] = _managing_safely(catholics)
    _brought_from_elsewhere(school(990001))
    for course in Course.objects.to_remind().filter(decide_on__lt=timezone.localdate()):  # schools are closed today
        with on(course.decide_on):
            actions.remind_to_decide(course)
    for title, number, host, places, maximum, net_pence, takers in EVENTS:
        event = _course(
            made[together.NAME],
            title,
            "Northmoor Council",
            [_session(number, host, maximum, hour=9, hours=6)],
            opened=-8,
            decide=number - 10,
            places=places,
            minimum=20,
            maximum=maximum,
            net_pence=net_pence,
            description="The schools chose this theme in the audit of need. Lunch is included.",
        )
        with on(school_day(-5)):
            for at, head in heads(takers):
                reserve(event, at, number=places, by=head)


def _paediatric_first_aid(group):
    """Over: two people of each school came, but one."""
    course = _course(
        group,
        "Paediatric first aid",
        "Red Kite Training",
        [_session(-38, 990003, 14, hour=9, hours=6)],
        opened=-58,
        decide=-48,
        award="Paediatric first aid",
        renew_after_months=36,
        places=2,
        minimum=8,
        maximum=14,
        net_pence=980_00,
        description="For everyone who works with children under five.",
    )
    with on(school_day(-50)):
        for at, _ in heads(NORTH):
            _fill(course, at, "Nursery nurse", "Teaching assistant")
    return _held(course, confirmed=-48, over=-37)


def _manual_handling(group):
    """Over: one person of each school came, but one."""
    course = _course(
        group,
        "Manual handling",
        "Beacon Safety Training",
        [_session(-25, 990023, 20)],
        opened=-45,
        decide=-35,
        award="Manual handling",
        renew_after_months=24,
        places=1,
        minimum=10,
        maximum=20,
        net_pence=0,
        description="Lifting and carrying without hurting yourself. The diocese pays.",
    )
    with on(school_day(-40)):
        for at in School.objects.filter(urn__in=catholic.MEMBERS[:12]):
            _fill(course, at, "Caretaker")
    _held(course, confirmed=-35, over=-24)


def _held(course, *, confirmed, over):
    with on(school_day(confirmed)):
        actions.confirm(course, by=organiser(course.group))
    with on(school_day(over)):
        missed, *came = course.places.order_by("pk")
        marks = dict.fromkeys(came, (Place.Attendance.ATTENDED, "")) | {missed: (Place.Attendance.ABSENT, "")}
        record_attendance(course.sessions.get(), marks, by=organiser(course.group))
    return course


def _first_aid(group):
    """Two places for each of seven schools, all taken; Moss Bank has still to say who takes one of its two."""
    course = _course(
        group,
        "First aid at work",
        "Red Kite Training",
        [_session(16, 990002, 14)],
        opened=-18,
        decide=6,
        award="First aid at work",
        renew_after_months=36,
        places=2,
        minimum=10,
        maximum=14,
        net_pence=1_250_00,
        description="Three hours of practice after reading at home. Bring loose clothes.",
    )
    with on(school_day(-12)):
        for at in School.objects.filter(urn__in=NORTH).exclude(urn=990001):
            _fill(course, at, "Teaching assistant", "Midday supervisor")
        head = holder(990001)
        site = put_in_post(school(990001), "site.990001@demo.example", "Keith Lomas", "site_manager", by=head)
        place, _ = reserve(course, school(990001), number=2, by=head)
        _name(place, person=site, by=holder(990001, "sbm"))
    with on(school_day(-7)):
        return actions.confirm(course, by=organiser(group))


def _reading(group):
    """Whether it goes ahead has to be decided now."""
    course = _course(
        group,
        "Reading fluency in key stage 2",
        "Northern Literacy Centre",
        [_session(14, 990003, 16), _session(19, 990001, 16)],
        opened=-9,
        decide=0,
        places=4,
        minimum=12,
        maximum=28,
        net_pence=960_00,
        description="How to read aloud with a class so that every child reads fluently by the end of year 4.",
    )
    with on(school_day(-4)):
        for at, head in heads([990002, 990003, 990004, 990007]):
            reserve(course, at, number=2, by=head)


def _mental_health(group):
    """More schools want to come than there are places: two of them wait, Moss Bank among them."""
    course = _course(
        group,
        "Listening to worried children",
        "Northmoor Children’s Health Service",
        [_session(30, 990003, 8, hour=9)],
        opened=-6,
        decide=20,
        places=2,
        minimum=4,
        maximum=8,
        net_pence=0,
        description="A morning with a clinical psychologist, for one or two people from each school.",
    )
    with on(school_day(-3)):
        for at, head in heads([990002, 990003, 990004, 990005]):
            reserve(course, at, number=2, by=head)
        reserve(course, school(990001), by=holder(990001))


def _governors(group, neighbours, officer):
    """The officer commissioned it for two groups and has to decide; a governor of Moss Bank is named for a place."""
    course = _course(
        group,
        "Safeguarding for governors",
        "Northmoor Council",
        [_session(11, 990001, 20, hour=18)],
        opened=-10,
        decide=0,
        by=officer,
        places=3,
        minimum=6,
        maximum=20,
        net_pence=280_00,
        vat_pence=0,
        description="What a governing body must check each year, and how to ask about it.",
    )
    with on(school_day(-9)):
        actions.invite(course, [neighbours], by=officer)
    with on(school_day(-5)):
        for at, head in heads([990002, 990003, 990004]):
            reserve(course, at, number=2, by=head)
        place, *_ = reserve(course, school(990001), by=holder(990001))
        _name(place, person=holder(990001, "chair_of_governors"), by=holder(990001))


def _managing_safely(group):
    """Two places for each of 21 schools, 42 in all, in three sessions of at most 20 at different times. Each takes
    three days, a week apart."""
    course = _course(
        group,
        "IOSH Managing Safely",
        "Beacon Safety Training",
        [
            _session(20, 990023, 20, hour=9, hours=6, weeks=3),
            _session(26, 990063, 20, hour=12, hours=6, weeks=3),
            _session(32, 990064, 20, hour=9, hours=6, weeks=3),
        ],
        opened=-20,
        decide=10,
        award="IOSH Managing Safely",
        renew_after_months=36,
        pass_mark=60,
        places=2,
        minimum=36,
        maximum=42,
        net_pence=6_250_00,
        by=holder(990009, "sbm"),
        description="The accredited course for people who manage staff or buildings. Choose the time that suits you.",
    )
    sessions = list(course.sessions.order_by("starts_at"))
    with on(school_day(-13)):
        for number, at in enumerate(School.objects.filter(urn__in=catholic.MEMBERS).order_by("urn")):
            site = at.posts.filter(job="site_manager").first()
            # Some schools have still to name the second person.
            jobs = ["Site manager"] if at.urn == 990009 or at.urn % 4 == 0 else ["Site manager", "Deputy head teacher"]
            _fill(course, at, *jobs, number=2, session=sessions[number % 3], first=site and site.user)
    with on(school_day(-6)):
        return actions.confirm(course, by=organiser(group))


def _course(group, title, provider, sessions, *, opened, decide, places, net_pence, vat_pence=None, by=None, **more):
    """A course of `group` that was opened for places on the school day `opened`; whether it goes ahead is decided on
    the school day `decide`. Its VAT is a fifth unless it is given."""
    decide_on = school_day(decide)
    course = Course(
        group=group,
        title=title,
        provider=provider,
        places_per_school=places,
        decide_on=decide_on,
        free_until=decide_on,
        net_pence=net_pence,
        vat_pence=net_pence // 5 if vat_pence is None else vat_pence,
        **more,
    )
    with on(school_day(opened)):
        by = by or organiser(group)
        actions.commission(course, sessions=sessions, by=by)
        return actions.open_for_places(course, by=by)


def _session(number, host, capacity, *, hour=13, hours=3, weeks=1):
    days = [school_day(number + 5 * week) for week in range(weeks)]
    times = [[moment(day, hour), moment(day, hour + hours)] for day in days]
    return Session(
        starts_at=times[0][0],
        ends_at=times[-1][1],
        days=times if weeks > 1 else [],
        host_school=school(host),
        room="Hall",
        capacity=capacity,
    )


def _fill(course, at, *jobs, number=None, session=None, first=None):
    """Reserve places for a school and say who takes them: the user `first`, then people with these `jobs`."""
    head = holder(990001 if at.urn == NOT_JOINED else at.urn)  # the organiser, where no head teacher has signed up
    places = reserve(course, at, number=number or len(jobs), session=session, by=head)
    for number, (place, job) in enumerate(zip(places, jobs, strict=False)):
        if first and not number:
            _name(place, person=first, by=head)
        else:
            _name(place, typed_name=someone_at(at, number), job=job, by=head)


def _name(place, *, by, **who):
    for field, value in who.items():
        setattr(place, field, value)
    name(place, by=by)


def _brought_from_elsewhere(at):
    """Qualifications that staff had before, which their school entered."""
    held = [
        ("Joanne Pickup", "Teacher", "British Sign Language, level 3", "Signature", None),
        (
            "Imran Shah",
            "Teaching assistant",
            "MiDAS minibus driver",
            "Northmoor Council",
            school_day(120),
        ),
    ]
    with on(school_day(-30)):
        for person, job, title, awarded_by, renew_by in held:
            said = {"name": person, "job": job, "title": title, "awarded_by": awarded_by, "renew_by": renew_by}
            qualification = Qualification(school=at, awarded_on=school_day(-150), **said)
            qualifications.keep(qualification, school=at, by=holder(at.urn))
