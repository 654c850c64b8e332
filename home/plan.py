"""A group's plan for a school year: what its schools need, what they do about it, and what has changed."""

from collections import defaultdict

from django.db.models import Count, Q, Sum
from django.urls import reverse
from django.utils import timezone

from clusters import members
from clusters.permissions.table import Permission
from clusters.schools.models import in_number
from common import dates
from common.money import pounds
from common.wording import count
from ledger.models import SharedInvoice
from outbox.models import label_of
from partnerships import years
from partnerships.plans.needs import Needs
from training.models import Feedback, Place, Session

TERMS = ["Autumn", "Spring", "Summer"]
SUMMER_TERM_FROM = (4, 10)
"""Month and day: about the middle of the Easter holidays."""


def page_of(group, user, *, year="", chosen=""):
    """All that the template needs. `chosen` is the number of the priority whose story is told; the first by default."""
    year = years.shown(year, with_next=True)
    is_open = year >= years.year_of()
    needs = Needs(group, year)
    sessions = _sessions(needs.priorities)
    priority = next((each for each in needs.priorities if str(each.pk) == chosen), None) or next(
        iter(needs.priorities), None
    )
    return {
        "group": group,
        "year": year,
        "is_open": is_open,
        "school_year": years.label(year),
        "needs": needs,
        "own": members.schools_answered_for(user, group) if is_open else [],
        "priority_url": reverse("partnerships:new_priority", args=[group.slug], query={"year": year}),
        "terms": TERMS,
        "now": _term_of(timezone.localdate()) if year == years.year_of() else None,
        "years": years.picks(year, with_next=True),
        "rows": [(each, _by_term(sessions[each.pk])) for each in needs.priorities],
        "picks": [(each, f"?year={year}&priority={each.pk}#changed", each == priority) for each in needs.priorities],
        "priority": priority,
        "story": priority and _story(priority, needs, sessions[priority.pk], user),
    }


def _term_of(day):
    autumn, spring, summer = TERMS
    if day.month >= 9:
        return autumn
    return spring if (day.month, day.day) < SUMMER_TERM_FROM else summer


def _by_term(sessions):
    return [(term, [session for session in sessions if _term_of(session.day) == term]) for term in TERMS]


def _sessions(priorities):
    """{priority's id: the sessions of its courses}, each with its `day` and how many people `came`."""
    came = Count("places", filter=Q(places__attendance=Place.Attendance.ATTENDED))
    found = Session.objects.filter(course__priority__in=priorities, course__cancelled_at=None, cancelled_at=None)
    by_priority = defaultdict(list)
    for session in found.annotate(came=came).select_related("course").order_by("starts_at", "pk"):
        session.day = dates.in_london(session.starts_at).date()
        by_priority[session.course.priority_id].append(session)
    return by_priority


def _story(priority, needs, sessions, user):
    """(what, more) of each step from the need to the measure that should improve."""
    need, everyone = needs.met_by(priority), in_number(needs.schools)
    if need.among_first:
        yield f"{need.among_first} of the {needs.counted} who answered asked for it", "In their top three needs"
    if need.in_plans:
        yield f"{need.in_plans} of {everyone} have it in their own plan", priority.reason
    over = [session for session in sessions if session.came]
    if over:
        people = count(Place.objects.attended().filter(session__in=over).number_of_people(), "person", "people")
        yield f"{people} came to {count(len(over), 'event')}", _cost(over, needs.group, user)
        if changed := Feedback.objects.what_changed().filter(place__session__in=over)[:2]:
            yield "Three months later they say", " ".join(f"“{each.changed}”" for each in changed)
    if impact := impact_of(priority):
        yield impact, "Our work is one of several things that affect this"


def impact_of(priority):
    """ "Attendance: from 91.1% (2025/26) to 92.4% (2026/27)": the last figure before its year, and that of its year.
    Until there are both, the latest is where the work starts from. Empty without a figure."""
    measure = priority.measure
    ours = measure.comparators.all()[:1] if measure else []
    known = [each for line in ours for each in line.figures.all() if each.has_value and each.year <= priority.year]
    said = [_in_words(figure, measure) for figure in known]
    if len(known) > 1 and known[-1].year == priority.year:
        return f"{measure}: from {said[-2]} to {said[-1]}"
    return f"{measure}: we start from {said[-1]}" if known else ""


def _in_words(figure, measure):
    return f"{measure.format(figure.value)} ({figure.school_year}{', provisional' if figure.is_provisional else ''})"


def _cost(sessions, group, user):
    """What the courses of `sessions` cost, for those who may see the group's accounts."""
    if not user.has_perm(Permission.ACCOUNTS_VIEW, group):
        return ""
    invoices = SharedInvoice.objects.issued().not_cancelled().about(*{label_of(session.course) for session in sessions})
    cost = invoices.aggregate(cost=Sum("net_pence", default=0))["cost"]
    return f"They cost {pounds(cost)}" if cost else ""
