"""The demo's meetings: those held, with who came, and those ahead, some answered."""

from contextlib import nullcontext
from datetime import timedelta

from django.core.files.base import ContentFile

from devtools.demo import minutes
from devtools.demo.lookup import holder, last_june, moment, on, school, school_day
from devtools.demo.partnerships import paper
from documents import uploads
from meetings import actions
from meetings.agenda.actions import accept, add, change, give_views
from meetings.answers.actions import answer
from meetings.invited import invited_to
from meetings.models import AgendaItem, Answer, Meeting
from meetings.polls import actions as polls
from meetings.polls.grid import Grid

HEADS = [
    "Welcome and actions from last time 10 min",
    "Reading: what we saw in each other’s schools 30 min",
    "Training we might share 20 min",
]
BUDGETS = ["Energy bills: what each school pays", "Shared invoices this term", "Supply teachers: could we share some?"]
MODERATION = ["Year 2 writing: three books from each school", "Year 6 writing: greater depth", "What we take back"]
SPEECH = ["Speech therapy: who’s waiting, and for how long", "Moderation in the autumn"]
SWIMMING = ["Welcome", "News from each school", "Swimming: one teacher for all three schools"]
ATTENDANCE = ["Attendance in Year 9", "Small A level classes", "Summer exams: sharing invigilators"]
SITES = ["Site safety: who checks what", "Retreats for Year 6"]
TERMLY = ["News from the council", "Special needs: waiting times for assessments", "Falling rolls in Reception"]
GENERAL = ["What we achieved this year", "Next year’s priorities", "The fee and the accounts"]
PLANNING = ["What each school plans", "Who does what"]
GOVERNORS = ["Safeguarding: questions to ask", "Vacancies on our governing bodies", "Dates for training"]
# (group, meeting, when it is and when it was booked in school days from today, host, agenda). None: it's booked just
# now, so that its invitations are in the inbox.
HELD = [
    ("North primary cluster", "Head teachers’ meeting", -42, -60, 990003, BUDGETS),
    ("North primary cluster", "Moderation afternoon", -4, -18, 990004, MODERATION),
    ("Central primary cluster", "Head teachers’ meeting", -22, -40, 990014, HEADS),
    ("North governors’ group", "Governors’ briefing", -27, -45, 990002, GOVERNORS),
    ("Secondary cluster", "Secondary heads’ meeting", -16, -30, 990022, ATTENDANCE),
    ("Westfold cluster", "Head teachers’ meeting", -20, -35, 990027, SWIMMING),
    ("Catholic Schools Partnership", "Head teachers’ meeting", -36, -55, 990063, SITES),
]
UNWRITTEN = ("Planning next term", -1, -10, 990021, PLANNING)
"""A meeting of the secondary cluster, whose organisers have still to write its minutes."""
AHEAD = [
    ("North primary cluster", "Head teachers’ meeting", 8, -6, 990002, HEADS),
    ("North primary cluster", "Moderation afternoon", 27, None, 990001, MODERATION),
    ("Central primary cluster", "Head teachers’ meeting", 13, -8, 990008, HEADS),
    ("North governors’ group", "Governors’ briefing", 17, -4, 990001, GOVERNORS),
    ("Secondary cluster", "Secondary heads’ meeting", 14, -5, 990021, BUDGETS),
    ("Northmoor Learning Partnership", "Partnership board", 22, -9, 990024, BUDGETS),
    ("Northmoor Primary Heads", "Termly meeting", 42, -3, 990014, TERMLY),
    ("Catholic Schools Partnership", "Head teachers’ meeting", 18, -7, 990023, HEADS),
    ("Northmoor Together", "General meeting", 50, -2, 990021, GENERAL),
    ("Westfold cluster", "Head teachers’ meeting", 10, -4, 990025, HEADS),
]
ONLINE = {"Secondary cluster", "North primary cluster"}
# What schools answer to two Thursdays and to two other days: yes, if need be, no, or nothing yet.
SUITS = [("nn", "yy"), ("yy", "my"), ("nn", "yy"), ("yn", "ny"), ("y", "y")]
CHOICES = {"y": "yes", "m": "maybe", "n": "no"}
THURSDAY = 3
AFTERNOON, EVENING = (13, 30), (18, 0)
THERAPIST = {
    "text": "Speech and language therapist: which day in which school",
    "detail": "To decide: the order of schools and the start date.",
    "minutes": 40,
}
TIMETABLE = [
    ("Monday", "Moss Bank and Brook Lane, in turn"),
    ("Tuesday", "Harrow Edge"),
    ("Wednesday", "Larkhill, and Whinfield from Easter"),
]
WAITING = "School,Children waiting\nMoss Bank,6\nBrook Lane,4\nHarrow Edge,9\n"
VIEW = "We share a room with the nursery on Mondays and Tuesdays, so any other day suits us. Happy to go last."
REGRETS = "Our only cover teacher is away. We support the shared training."


def book(groups, *, officer):
    """Hold the meetings of the past, and book those ahead."""
    june = last_june()
    for name, title, number, *more in [(HELD[0][0], HELD[0][1], june, june - 15, 990007, SPEECH), *HELD]:
        _hold(_meeting(groups[name], title, number, *more, officer=officer), number)
    _hold(*_chosen_together(groups["North primary cluster"]))
    _hold(_meeting(groups["Secondary cluster"], *UNWRITTEN, officer=officer), UNWRITTEN[1], is_written_up=False)
    soon, *others = [_meeting(groups[name], *more, officer=officer) for name, *more in AHEAD]
    with on(school_day(-2)):
        answer(soon, school(990002), choice=Answer.Choice.COMING, by=holder(990002))
        answer(soon, school(990003), choice=Answer.Choice.COMING, is_online=True, by=holder(990003))
        answer(soon, school(990007), choice=Answer.Choice.CANT_COME, by=holder(990007))
        _prepare(soon)
        for meeting in others:
            _st_brigids_comes(meeting)
    days, answer_by = _four_days(28), school_day(9)
    with on(school_day(-1)):
        _answer(_ask(groups["North primary cluster"], "Planning the spring training day", days, answer_by=answer_by))


def _chosen_together(group):
    """A meeting of last month whose date the schools chose, and its school day."""
    days = _four_days(-12)
    with on(school_day(-32)):
        poll = _ask(group, "Reading week: who does what", days, answer_by=days[0] - timedelta(days=7))
    with on(school_day(-28)):
        _answer(poll)
    with on(school_day(-27)):
        date = poll.dates.offered().first()
        meeting = polls.choose(date, reason="The library van only comes that day", by=poll.asked_by)
    return meeting, next(number for number in range(-12, 0) if school_day(number) == days[0])


def _four_days(number):
    """Four days from the school day `number` on, two of them Thursdays."""
    days = [school_day(each) for each in range(number, number + 12) if each]
    thursdays = [day for day in days if day.weekday() == THURSDAY][:2]
    others = [day for day in days if day.weekday() != THURSDAY]
    return sorted([*thursdays, others[0], others[4]])


def _ask(group, title, days, *, answer_by):
    """Ask which of four afternoons suit."""
    times = [(moment(day, 13, 30), moment(day, 15, 30)) for day in days]
    by = group.posts.filter(job="organiser").last().user
    meeting = Meeting(group=group, title=title, host_school=school(990003), place="The library")
    return polls.ask(meeting, times=times, answer_by=answer_by, agenda=PLANNING, by=by)


def _answer(poll):
    """Let the others answer, but not Moss Bank, whose head teacher the demo signs in as."""
    others = [(at, head) for at, head in Grid(poll).people.items() if head != poll.asked_by and at.urn != 990001]
    for (thursdays, other_days), (at, head) in zip(SUITS, others, strict=False):
        left = {True: list(thursdays), False: list(other_days)}
        for date in poll.dates.offered():
            if choices := left[date.starts_at.weekday() == THURSDAY]:
                polls.answer(date, at, choice=CHOICES[choices.pop(0)], by=head)


def _meeting(group, title, number, booked, host, agenda, *, officer):
    starts_at = moment(school_day(number), *(EVENING if group.kind == group.Kind.GOVERNORS else AFTERNOON))
    with on(school_day(booked)) if booked else nullcontext():
        # Not the first organiser, whom the demo signs in as: the school of whoever books is coming already.
        by = officer if group.kind == group.Kind.GOVERNORS else group.posts.filter(job="organiser").last().user
        meeting = Meeting(
            group=group,
            title=title,
            starts_at=starts_at,
            ends_at=starts_at + timedelta(hours=2),
            host_school=school(host),
            place="The hall",
            join_link=f"https://meet.example/{group.slug}" if group.name in ONLINE else "",
        )
        return actions.schedule(meeting, agenda=agenda, by=by)


def _prepare(meeting):
    """Let heads suggest items, one of them with papers, on which a school that can't come gives its view."""
    therapist = add(
        AgendaItem(meeting=meeting, **THERAPIST),
        paper=_file("Proposed timetable.pdf", paper("Proposed timetable", TIMETABLE)),
        by=holder(990003),
    )
    change(therapist, paper=_file("Children waiting, by school.csv", WAITING.encode()), seen=1, by=holder(990003))
    accept(therapist, by=meeting.booked_by)
    give_views(meeting, school(990007), {therapist.pk: VIEW}, by=holder(990007))
    add(AgendaItem(meeting=meeting, text="Coach to the science fair: who’s coming?", minutes=10), by=holder(990004))


def _file(name, content):
    return uploads.check(ContentFile(content, name))


def _hold(meeting, number, *, is_written_up=True):
    """Let most schools answer and come, on the school day `number`. Each fifth sends apologies: lately, the one that
    the demo signs in as, so that it has a decision to reply to."""
    with on(school_day(number - 4)):
        for place, (at, posts) in enumerate(invited_to(meeting).posts.items()):
            person = next((post.user for post in posts if post.accepted_at), None)
            if person and place % 5 == (3 if number > -5 else 4):
                answer(meeting, at, choice=Answer.Choice.CANT_COME, by=person)
                give_views(meeting, at, {meeting.agenda.accepted().last().pk: REGRETS}, by=person)
            elif person:
                answer(meeting, at, choice=Answer.Choice.COMING, by=person)
    if is_written_up:
        with on(school_day(number + 1)):
            minutes.write_up(meeting, by=meeting.booked_by)


def _st_brigids_comes(meeting):
    """If it is in the group, so that its business manager finds the meetings of one school on the home page."""
    at = school(990009)
    if at.memberships.filter(group=meeting.group_id).exists():
        answer(meeting, at, choice=Answer.Choice.COMING, by=holder(at.urn))
