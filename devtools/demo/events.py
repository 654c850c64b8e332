"""The demo's events: a conference to come, on which people choose what they hear, and a training day that is over, with
what people said of it."""

from devtools.demo.lookup import heads, moment, on, organiser, school_day
from devtools.demo.people import SECONDARY
from training.events import actions
from training.events.forms import ProgrammeField
from training.feedback import actions as feedback
from training.models import Course, Event, Session
from training.tickets import actions as tickets

TALKS = """9am Tea and toast
9:30am What talking does for reading, Beth Lawson, main hall
11am Twenty words a week, Kasia Nowak, room 4 (24 places)
11am When a child says nothing, Hassan Ali, room 7 (3 places)
11am Talking in maths, Imran Sheikh, room 2 (24 places)
12:15pm Lunch, Cooked by the college’s catering students
1:15pm Two languages at home, Farah Aziz, room 4 (20 places)
1:15pm Reading aloud and stopping, Beth Lawson, main hall
2:30pm What we’ll do on Monday, main hall"""
SPEAKERS = [
    "Dr Beth Lawson, Northern Reading. She has heard 4,000 children read, and knows where it goes wrong.",
    "Hassan Ali, Speech therapist in Northmoor for 18 years. He works with children who say nothing at school.",
    "Kasia Nowak, Whinfield Academy. Her nursery children learn 20 new words a week.",
]
GUESTS = [
    ("Pat Rowe", "pat@parents.example", "Parent, Moss Bank", "No nuts"),
    ("Lee Quinn", "lee@library.example", "Northmoor library", ""),
]
BEFORE = """9am Tea and toast
9:30am Who is missing and why, Dr Amina Yusuf, hall
11am What worked for us, Three schools, hall
12:30pm Lunch"""
SAID = [
    ("yes", "Ringing home before 9:15, and asking how we can help.", "More time to talk to other schools."),
    ("yes", "The list of first questions.", ""),
    ("partly", "", "It was too long for one morning."),
]
CHANGED = "We ring on the first day and not on the third. Eight children are back who had missed half the autumn."


def build(group, secondary):
    """Plan the conference for `group` and the training day for the `secondary` schools, and let people book."""
    talks = _publish(
        group,
        46,
        TALKS,
        theme="Speech",
        title="Every child talks",
        kind="Conference on early language",
        description="A day for everyone who works with children aged 2 to 7: what helps them talk, and what helps them "
        "read later.",
        is_public=True,
        price="Free for schools and parents in Northmoor, £45 for everyone else",
        speakers=SPEAKERS,
        maximum=80,
    )
    options = list(talks.items.filter(capacity__isnull=False))
    with on(school_day(-2)):
        for number, (_, head) in enumerate(heads(range(990001, 990020))):
            if not head.email.startswith("head@"):
                tickets.book(talks, [options[number % 3], options[3]], by=head)
        for name, email, organisation, needs in GUESTS:
            said = {"name": name, "email": email, "organisation": organisation, "needs": needs}
            tickets.confirm(tickets.ask(talks, [options[0], options[3]], **said))
    _attendance_day(secondary)


def _attendance_day(group):
    """Over: all came that had a ticket. The first to answer also said three months later what has changed."""
    event = _publish(
        group,
        -60,
        BEFORE,
        theme="Attendance",
        published=-80,
        title="Back in school",
        kind="Training day on attendance",
        description="What brings back children who miss a lot of school.",
        speakers=["Dr Amina Yusuf, Studies why children stay away"],
        maximum=60,
    )
    with on(school_day(-70)):
        came = [head for _, head in heads(SECONDARY) if head != organiser(group)]
        booked = [tickets.book(event, [], by=head) for head in came]
    with on(school_day(-60)):
        for ticket in booked:
            tickets.check_in(ticket, has_come=True, by=organiser(group))
    with on(school_day(-59)):
        for ticket, (worth, useful, better) in zip(booked, SAID, strict=False):
            feedback.answer(ticket.place, worth=worth, useful=useful, better=better)
    with on(school_day(-2)):
        feedback.answer(booked[0].place, changed=CHANGED)


def _publish(group, day, programme, *, theme, published=-12, maximum, title, description, **said):
    """An event of `group` on that school day, at Northmoor College, which was published on another."""
    day = school_day(day)
    session = Session(starts_at=moment(day, 9), ends_at=moment(day, 15, 15), room="Northmoor College, Station Road")
    priority = group.priorities.filter(title__istartswith=theme).last()
    course = Course(group=group, title=title, description=description, maximum=maximum, priority=priority)
    with on(school_day(published)):
        event = Event(course=course, session=session, **said)
        by, items = organiser(group), ProgrammeField(longest=350).clean(programme)
        return Event.objects.find(actions.publish(actions.plan(event, items, by=by), by=by).pk)
