"""What the demo's meetings left behind: notes, decisions and actions."""

from datetime import timedelta

from common import dates
from devtools.demo.lookup import school_day_from
from meetings.decisions import actions as decisions
from meetings.followups import actions as followups
from meetings.minutes import actions
from meetings.models import Meeting

THERAPIST = "We share one speech and language therapist from September."
# What was said about an item of the agenda, what was decided, and what someone does about it.
SAID = {
    "Speech therapy: who’s waiting, and for how long": (
        "61 children across the cluster are waiting for speech therapy, some since last spring. Four schools each buy "
        "single days. One therapist for all of us costs less, and gets to know the children.",
        THERAPIST,
        "Ask three therapists for a quote",
    ),
    "Moderation in the autumn": (
        "Each school brings three books from Year 2 and three from Year 6.",
        "",
        "Find a date that suits the Year 6 teachers",
    ),
    "Energy bills: what each school pays": (
        "Gas costs between £41 and £68 a pupil. The two schools with the highest bills have old boilers.\n\n"
        "The council’s energy team can read meters every half hour, free of charge.",
        "We ask the council to read our meters every half hour from next term.",
        "Send last year’s bills to the council’s energy team",
    ),
    "Shared invoices this term": (
        "All schools have agreed their part of the phonics training. One invoice still needs its delivery note.",
        "",
        "Find the delivery note for the reading books",
    ),
    "Supply teachers: could we share some?": (
        "Most schools paid an agency on more than 30 days last year. Two teachers who have just retired would like to "
        "work one or two days a week.",
        "We share two supply teachers until the summer, and pay for the days we use.",
        "Ask both teachers which days they can work",
    ),
    "Year 2 writing: three books from each school": (
        "We agreed on 19 of 21 books. Where we didn’t, it was about spelling.",
        "Spelling counts only for the words that were taught.",
        "",
    ),
    "Year 6 writing: greater depth": (
        "Examples of a change between formal and informal language were hard to find.",
        "",
        "Put the best examples into one folder for all schools",
    ),
    "What we take back": ("Each school shows its own staff two of the books.", "", ""),
    "Reading: what we saw in each other’s schools": (
        "Ten minutes of reading aloud after lunch works in every school that tried it.",
        "Every class reads aloud for ten minutes a day until Easter.",
        "",
    ),
    "Training we might share": (
        "Speech and language came first, then paediatric first aid.",
        "We look for speech and language training for one teacher from each school.",
        "Ask three trainers for a price",
    ),
    "Swimming: one teacher for all three schools": (
        "The pool has a free lane on Tuesday mornings. One coach could collect all three classes.",
        "We share a swimming teacher and a coach on Tuesdays.",
        "Ask the pool to keep the lane for us",
    ),
    "Attendance in Year 9": (
        "Attendance drops in Year 9 at every school, most of all on Fridays. A phone call works better than a text.",
        "We ring home by 10am on the first day of any absence.",
        "Collect each school’s Friday figures",
    ),
    "Small A level classes": (
        "No school has more than four students for German or music.",
        "We teach German and music together from September.",
        "Compare the sixth form timetables",
    ),
    "Summer exams: sharing invigilators": ("Two schools are short in the first week.", "", "List who could help"),
    "Site safety: who checks what": (
        "Several schools have nobody with a current safety certificate.",
        "Every school has two people trained in site safety by the summer.",
        "Ask each school who it will send",
    ),
    "Retreats for Year 6": ("The retreat centre can take three schools at a time.", "", "Ask the centre for dates"),
    "Safeguarding: questions to ask": ("Ask for figures on attendance before each visit.", "", ""),
}


def write_up(meeting, *, by):
    """Write the minutes of a meeting that was held, send them out, and agree those of the one before."""
    notes = {}
    for place, item in enumerate(meeting.agenda.all()):
        note, decision, action = SAID.get(item.text, ("", "", ""))
        notes[item.pk] = "", note
        if decision:
            decisions.record(meeting, item=item, text=decision, by=by)
        if action:
            followups.record(meeting, item=item, text=action, owner=_owner(meeting, place), due_on=_due(meeting), by=by)
    actions.write(meeting, notes, by=by)
    actions.send(meeting, by=by)
    for earlier in Meeting.objects.before(meeting)[:1]:
        actions.agree(earlier.minutes, at=meeting, by=by)


def _owner(meeting, place):
    """One of those who came."""
    people = [answer.given_by for answer in meeting.answers.up_to_date().order_by("pk") if answer.choice == "coming"]
    return people[place % len(people)]


def _due(meeting):
    return school_day_from(dates.in_london(meeting.starts_at).date() + timedelta(days=20))
