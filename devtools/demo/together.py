"""The demo's town-wide partnership, for all sectors: working parties, an audit of need each year, stories, notices."""

from clusters.models import Group, School
from clusters.networks import actions as networks
from clusters.permissions.table import Job
from devtools.demo.lookup import (
    accept_invitations,
    appointed,
    day,
    heads,
    holder,
    on,
    school,
    school_day,
    schools,
)
from devtools.demo.partnerships import answer_questions, first_organiser, found, officer_authority, paper, put_on_file
from documents.models import Document
from partnerships import years
from partnerships.audits import actions as audits
from partnerships.models import NeedsAudit, Notice, Story
from partnerships.notices import actions as notices
from partnerships.stories import actions as stories

NAME = "Northmoor Together"
PURPOSE = (
    "Every school and college in Northmoor, from nursery to sixth form, asks once a year what it needs most and "
    "arranges it together: training days, conferences, and help from school to school."
)
VALUES = ["All sectors, one town", "We ask before we buy", "Every school gives and every school gets"]
PARTNERS = [
    ("Northmoor College", School.Kind.COLLEGE, None),
    ("Northmoor Council", School.Kind.COUNCIL, None),
    ("Northmoor Children’s Health Service", School.Kind.HEALTH, ("Ngozi Barker", "health@demo.example")),
    ("Northmoor Employers’ Forum", School.Kind.EMPLOYER, None),
]
CONSTITUTION = """## Who belongs

Every school in Northmoor, and partners that the members invite.

## How we decide

- Each member has one vote. A school that cannot come sends its view before the meeting.
- Decisions about money need two thirds of the schools.
- The yearly audit of need decides what is commissioned.

## Who does what

| Office | Elected for | Does |
|---|---|---|
| Organiser | two years | calls meetings, opens the audit |
| Working party | one year | reports to every meeting |

## Leaving

A school leaves at the end of a school year, and says so by Easter.
"""
MINUTES = [
    ("Present", "48 schools and 3 partners. 6 schools sent apologies with a written view."),
    ("Audit of need", "Speech and language comes first. Agreed: the first training day is about it."),
    ("Constitution", "Agreed as it stands."),
    ("Attendance", "The working party reports next time."),
]
QUESTIONS = [
    ("What does it cost a school?", "Membership is free. Each event says beforehand what a place on it costs."),
    ("Who chooses the themes of the training days?", "The schools do: **the audit of need** ranks them each spring."),
    (
        "Can a school in difficulty ask for help?",
        "Yes. Write to the organisers: another school that has met the same problem will visit within two weeks.",
    ),
    ("Can academies join?", "Yes. It doesn’t matter who runs a school."),
]
PARTIES = {
    "Early language network": (
        "Nursery and reception leads compare how they check and support children’s speech.",
        [990001, 990002, 990011, 990038, 990043, 990053],
    ),
    "Attendance working party": (
        "One way to follow up absence across all schools, ready for September.",
        [990008, 990016, 990021, 990022, 990024, 990048],
    ),
    "Digital working party": (
        "What schools buy, how they keep it safe, and which of it they could buy together.",
        [990003, 990014, 990028, 990033, 990063],
    ),
}
THEMES = [
    "Speech and language in the early years",
    "Attendance",
    "Adapting teaching for pupils with special needs",
    "Pupils’ mental health",
    "Reading across the curriculum",
    "Retaining support staff",
    "Saving energy in school buildings",
]
STORIES = [
    (
        990003,
        Story.Kind.GOOD_PRACTICE,
        "Ten minutes of talk a day",
        "Every class from nursery to year 2 talks about one picture for ten minutes after lunch. After two terms "
        "**31 of 44** children who were behind in speech have caught up.\n\nCome and watch on any Tuesday.",
    ),
    (
        990022,
        Story.Kind.PROBLEM,
        "Year 9 boys stop coming in spring",
        "Attendance of boys in year 9 falls by six points between January and Easter. We have tried letters and "
        "rewards. *Who has found something that lasts?*",
    ),
    (
        990016,
        Story.Kind.SOLUTION,
        "One supply teacher for three schools",
        "We share a teacher with Low Fold and Millrace, who knows all three schools.\n\nWhat it saves us:\n\n"
        "- the agency’s fee\n- explaining everything to someone new\n- looking for cover before seven in the morning",
    ),
]
NOTICES = [
    (
        "School admissions open",
        "Parents can apply for places in reception and year 7. Please put the dates on your website.\n\n"
        "Questions: **admissions@northmoor.example**",
        60,
    ),
    (
        "Money for shared early language work",
        "The council pays half of what a cluster spends on speech and language this year, up to £2,000.00. "
        "Ask your governance officer before you commission anything.",
        90,
    ),
]


def build(made, *, officer):
    """Found the partnership with all that its members do in it; `made` gets it by its name."""
    partnership = Group(
        kind=Group.Kind.PARTNERSHIP,
        name=NAME,
        summary="Every school and college in the town. It asks each year what they need most, and arranges it.",
        purpose=PURPOSE,
        values=VALUES,
        constitution=CONSTITUTION,
        seats=[Job.HEAD],
    )
    town = School.objects.schools().filter(authority=officer_authority(made))
    made[NAME] = found(partnership, made, town, organisers=[990022, 990011], partners=PARTNERS, by=officer)
    with on(school_day(-40)):
        _start(partnership)
    _audits(partnership)
    with on(school_day(-8)):
        for urn, kind, title, text in STORIES:
            story = Story(group=partnership, kind=kind, title=title, text=text, school=school(urn))
            story.reach = Story.Reach.MEMBERS if kind == Story.Kind.PROBLEM else Story.Reach.PUBLIC
            stories.share(story, by=holder(urn))
        for title, text, ahead in NOTICES:
            notice = Notice(authority=partnership.authority, title=title, text=text, ends_on=day(ahead))
            notices.post(notice, [partnership], by=officer)


def _start(partnership):
    """Answer questions, put minutes on file, and start the working parties."""
    answer_questions(partnership, QUESTIONS)
    put_on_file(
        partnership,
        "general-meeting.pdf",
        paper(f"General meeting of {NAME}", MINUTES),
        title="Minutes of the last general meeting",
        kind=Document.Kind.MINUTES,
        reach=Document.Reach.MEMBERS,
    )
    for name, (purpose, urns) in PARTIES.items():
        party = Group(
            kind=Group.Kind.WORKING_PARTY,
            authority=partnership.authority,
            managed_by=partnership,
            name=name,
            purpose=purpose,
            seats=[Job.HEAD],
        )
        networks.start(party, schools(urns), by=holder(urns[0]))
        accept_invitations(party)
        appointed(party, holder(urns[1]), Job.ORGANISER, by=holder(urns[0]))


def _audits(partnership):
    """This year's was asked last year and is closed with a result; next year's is open."""
    lead, year = first_organiser(partnership), years.year_of()
    asked = [urn for urn in range(990002, 990063) if urn % 3 or urn % 7 == 0]
    closed_on, closes_on = school_day(-88), school_day(14)
    with on(school_day(-100)):
        settled = _audit(partnership, year, closed_on, asked, by=lead)
    with on(closed_on):
        audits.close(settled, by=lead)
    with on(school_day(-7)):
        _audit(partnership, year + 1, closes_on, [990009, *asked[::4]], by=lead)


def _audit(partnership, year, closes_on, answered, *, by):
    """An audit that the schools of `answered` have answered, each as its own pupils need."""
    audit = NeedsAudit(group=partnership, year=year, closes_on=closes_on, opened_by=by)
    audits.open_audit(audit, THEMES, by=by)
    themes = list(audit.themes.all())
    for at, head in heads(answered):
        if at.authority_id == partnership.authority_id:
            audits.answer(audit, at, themes=_needs(themes, at.urn), by=head)
    return audit


def _needs(themes, number):
    """Three themes of which the earlier ones are chosen more often, by the `number` of a school."""
    first = (number % 2) * (number % 3)
    second = (first + 1 + number % 4) % len(themes)
    third = next(at for at in range(len(themes)) if at not in (first, second))
    return [themes[first], themes[second], themes[third]]
