"""The demo's learning partnership: secondary schools, colleges and the council; purpose, fee, priorities, measures."""

from collections import defaultdict
from datetime import date, timedelta
from pathlib import Path

from django.core.files.base import ContentFile

from clusters.models import Group, School
from clusters.permissions.table import Job
from common.school_days import first_of_year
from devtools.demo.lookup import due_in_term, heads, holder, on, school, school_day, schools
from devtools.demo.partnerships import found
from devtools.demo.people import SECONDARY
from documents import pictures, uploads
from ledger import actions as ledger
from ledger.payments import actions as payments
from ledger.shares import actions as shares
from partnerships import actions as partnerships
from partnerships import years
from partnerships.fees import actions as fees
from partnerships.measures import actions as measures
from partnerships.measures import figures
from partnerships.models import FeeScheme, Measure, Priority, Story
from partnerships.plans import actions as plan_items
from partnerships.priorities import actions as priorities
from partnerships.stories import actions as stories

PICTURES = Path(__file__).parent / "pictures"
PURPOSE = (
    "Secondary schools, colleges and the council of Northmoor work together so that every young person leaves "
    "education with what they need for the next step."
)
VALUES = [
    "Young people come before institutions",
    "We share what works, and say what does not",
    "We support each other, and challenge each other",
    "Money and decisions are open to every member",
]
PARTNERS = [
    ("Northmoor College", School.Kind.COLLEGE, ("Farida Siddiqui", "college@demo.example")),
    ("Northmoor Sixth Form College", School.Kind.COLLEGE, ("Owen Price", "sixthform@demo.example")),
    ("Northmoor Council", School.Kind.COUNCIL, None),
]
# (priority, why, schools whose development plans name it)
PRIORITIES = [
    (
        "Attendance of disadvantaged pupils",
        "Persistent absence of disadvantaged pupils is above that of similar towns in every one of the six schools.",
        [990021, 990022, 990023, 990024, 990063],
    ),
    (
        "Reading in years 7 and 8",
        "A quarter of pupils join year 7 below the expected standard in reading. Four plans name it first.",
        [990021, 990023, 990024, 990064],
    ),
    (
        "Routes after year 11",
        "Too many young people leave a course in their first term at college. Schools and colleges want to meet "
        "earlier in year 11.",
        [990022, 990024, 990063],
    ),
]
YEARS = [2018, 2021, 2022, 2023]
"""School years for which Progress 8 was published; it was not for 2024/25 and 2025/26."""
UNPUBLISHED = [2024, 2025]
OURS, OTHERS = "Northmoor", ["England", "North West", "Statistical neighbours"]
PROGRESS = {
    "Progress 8, all pupils": [
        ["-0.20", "-0.12", "-0.08", "0.05"],
        ["-0.03", "-0.03", "-0.03", "-0.03"],
        ["-0.18", "-0.16", "-0.20", "-0.17"],
        ["-0.15", "-0.11", "-0.11", "-0.11"],
    ],
    "Progress 8, disadvantaged pupils": [
        ["-0.49", "-0.51", "-0.53", "-0.30"],
        ["-0.45", "-0.55", "-0.57", "-0.57"],
        ["-0.63", "-0.69", "-0.75", "-0.71"],
        ["-0.52", "-0.56", "-0.58", "-0.57"],
    ],
}
STORIES = [
    (
        990021,
        "A whole week at the new school",
        "Year 6 spend five days with us in July, not one. **Fewer of them miss September.**",
        "visit",
        "Three children walk up the path to a large school",
    ),
    (
        990023,
        "Forty books that go round",
        "Four schools share reading boxes for years 7 and 8. Each class gets a new one every half term.",
        "books",
        "A box full of books",
    ),
    (
        990024,
        "Breakfast before every exam",
        "The college’s catering students cook it. Last summer they made 3,100.",
        "breakfast",
        "Toast and a mug of tea by a window",
    ),
]
"""(school, title, text, file in pictures/, what it shows)"""
RATES = {"school_pence": 250_00, "pupil_pence": 50, "partner_pence": 500_00}


def build(made, *, officer, password):
    """Found the partnership, which manages the secondary cluster; `made` gets it by its name."""
    partnership = Group(
        kind=Group.Kind.PARTNERSHIP,
        name="Northmoor Learning Partnership",
        summary="Secondary schools, colleges and the council. It manages the secondary cluster.",
        purpose=PURPOSE,
        values=VALUES,
        seats=[Job.HEAD],
    )
    made[partnership.name] = found(
        partnership,
        made,
        schools(SECONDARY),
        organisers=[990021, 990024],
        partners=PARTNERS,
        password=password,
        by=officer,
    )
    lead = holder(990021)
    with on(school_day(-50)):
        partnerships.manage(partnership, [made["Secondary cluster"]], by=officer)
        for title, lines in PROGRESS.items():
            _measure(partnership, title, lines, lead)
    with on(max(school_day(-40), first_of_year())):
        _priorities(partnership, lead)
    with on(school_day(-12)):
        for story in STORIES:
            _tell(partnership, *story)
    _fees(partnership, lead)


def _priorities(partnership, lead):
    year, plans = years.year_of(), defaultdict(list)
    for title, reason, urns in PRIORITIES:
        priority = Priority(group=partnership, title=title, reason=reason, year=year)
        priorities.agree(priority, by=lead)
        for at in schools(urns):
            plans[at].append(title)
    for at, titles in plans.items():
        plan_items.enter(at, titles, year=year, by=holder(at.urn))


def _tell(partnership, urn, title, text, name, shows):
    """A story with its picture, for everyone."""
    by = holder(urn)
    story = Story(group=partnership, title=title, text=text, school=school(urn), reach=Story.Reach.PUBLIC)
    stories.share(story, by=by)
    file = ContentFile((PICTURES / f"{name}.png").read_bytes(), f"{name}.png")
    stories.add_picture(story, pictures.drawn_anew(uploads.check(file)), shows=shows, by=by)


def _measure(partnership, title, lines, lead):
    """A measure with the partnership's own line and three beside it."""
    source = "Department for Education, key stage 4 performance"
    measure = Measure(group=partnership, title=title, source=source, is_public=title.endswith("all pupils"))
    measures.choose(measure, ours=OURS, others=OTHERS, by=lead)
    readings = {}
    for comparator, values in zip(measure.comparators.order_by("-is_ours", "position"), lines, strict=True):
        written = dict(zip(YEARS, values, strict=True)) | dict.fromkeys(UNPUBLISHED, "not published")
        for year, text in written.items():
            readings[comparator.pk, year] = figures.read(text, decimals=2)
    measures.enter(measure, readings, seen=measure.version, by=lead)


def _fees(partnership, lead):
    """Last year's fee is in the fund; this year's is asked, and some schools have agreed."""
    this = years.year_of()
    monday = date.fromisocalendar(this - 1, 46, 1)  # in November, after half term
    with on(monday):
        scheme = FeeScheme(group=partnership, **RATES)
        fees.set_scheme(scheme, seen=0, by=lead)
        last = _collect(partnership, this - 1, lead)
    with on(monday + timedelta(days=1)), due_in_term(partnership):
        for share in last.invoice.shares.select_related("school"):
            shares.agree(share, by=share.school.posts.get(job="head").user)
        ledger.issue(last.invoice, by=lead)
    with on(monday + timedelta(weeks=2)):
        for number, recharge in enumerate(last.invoice.recharges.order_by("pk"), start=1):
            payment = payments.record(recharge, reference=f"Journal {4100 + number}", by=lead)
            payments.confirm(payment, by=holder(990024))
    with on(school_day(-6)):
        _agree(_collect(partnership, this, lead), [990022, 990023, 990024, 990063])


def _agree(fee, urns):
    for at, head in heads(urns):
        shares.agree(fee.invoice.shares.get(school=at), by=head)


def _collect(partnership, year, lead):
    total = fees.bill_of(partnership, year).total_pence
    return fees.collect(partnership, year=year, seen_pence=total, by=lead)
