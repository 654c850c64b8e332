"""A group's school year on two pages, for governors and funders: written from what the portal has on record."""

from collections import Counter, defaultdict
from datetime import date

from django.db.models import Count, Q, Sum
from django.template.defaultfilters import floatformat
from django.utils import timezone

from clusters import members
from clusters.models import School
from clusters.permissions.table import Job, Permission
from clusters.schools.models import in_number
from common import dates
from common.money import pounds
from common.templatetags.kit import MOST_MARKS
from common.wording import count
from home.plan import impact_of
from ledger.models import SharedInvoice
from meetings.attendance.models import Attendance
from meetings.models import Decision, Followup, Meeting
from partnerships import years
from partnerships.models import HelpDay
from resources.bookings.models import Booking
from resources.cover.models import CoverRequest
from training.models import Feedback, Place

DECISIONS = 10
GIVEN = ["Training places", "Lent", "Borrowed", "Cover given", "Cover received", "Help given", "Help received"]
"""The columns of what each school gave and got."""


def page_of(group, user, chosen=""):
    """All that the template needs about the school year `chosen`, such as "2025"; by default this one."""
    year, today = years.shown(chosen), timezone.localdate()
    begins, ends = (dates.midnight(date(each, 9, 1)) for each in (year, year + 1))
    schools = members.member_schools(group, min(today, date(year + 1, 8, 31)))
    during = {"starts_at__gte": begins, "starts_at__lt": min(ends, timezone.now())}
    posts = group.posts.current().accepted().filter(job__in=[Job.CHAIR, Job.ORGANISER]).for_listing()
    decisions = Decision.objects.of_group_since(group, date(year, 9, 1)).filter(meeting__starts_at__lt=ends)
    decisions = list(decisions) if user.has_perm(Permission.MEETING_VIEW, group) else []
    latest = f": the latest {DECISIONS} of {len(decisions)}" if len(decisions) > DECISIONS else ""
    shares = _given_and_got(group, schools, during, year)
    return {
        "group": group,
        "title": f"Our year {years.label(year)}",
        "is_over": year < years.year_of(),
        "picks": years.picks(year),
        "schools": schools,
        "marked": schools if len(schools) <= MOST_MARKS else [],
        "figures": list(_figures(group, during, year, user)),
        "priorities": [
            (priority, impact_of(priority)) for priority in group.priorities.of_year(year).in_order().with_figures()
        ],
        "decisions": decisions[:DECISIONS],
        "decided": f"What we decided{latest}",
        "stories": group.stories.that_went_well().filter(shared_at__gte=begins, shared_at__lt=ends).order_by("-pk")[:3],
        "changed": _what_changed(group, during),
        "given": GIVEN,
        "shares": shares,
        "together": [(name, sum(dict(numbers)[name] for _, numbers in shares)) for name in GIVEN],
        "next": group.priorities.of_year(year + 1).in_order(),
        "responsible": posts if user.has_perm(Permission.GROUP_SEE_PEOPLE, group) else [],
        "today": today,
    }


def _figures(group, during, year, user):
    """(number, what it is) of what the group did."""
    met = Meeting.objects.of_group(group).not_cancelled().filter(**during)
    there = Attendance.objects.filter(meeting__in=met).aggregate(
        all=Count("pk"), came=Count("pk", filter=Q(state=Attendance.State.PRESENT))
    )
    number = met.count()
    if there["all"]:
        share = floatformat(100 * there["came"] / there["all"], 0)
        yield number, f"meeting{'' if number == 1 else 's'}, with {share}% attendance by schools"
    elif number:
        yield number, f"meeting{'' if number == 1 else 's'}"
    if places := _places(group, during).count():
        yield places, f"place{'' if places == 1 else 's'} attended on courses and events"
    followups = Followup.objects.numbers_since(date(year, 9, 1), group=group, until=date(year + 1, 9, 1))
    if followups["actions"]:
        yield followups["done"], f"of {count(followups['actions'], 'action')} done"
    if user.has_perm(Permission.ACCOUNTS_VIEW, group):
        bought = SharedInvoice.objects.of_group(group).issued().not_cancelled()
        # Neither fees, nor awards that a fund pays out, nor a month's cover and bookings.
        originals = bought.filter(into_fund=None, items=[], corrects=None)
        originals = originals.filter(posting_on__gte=date(year, 9, 1), posting_on__lt=date(year + 1, 9, 1))
        with_corrections = bought.filter(Q(pk__in=originals) | Q(corrects__in=originals))
        if net := with_corrections.aggregate(net=Sum("net_pence"))["net"]:
            yield pounds(net), "bought together, without VAT"


def _places(group, during):
    sessions = {f"session__{lookup}": moment for lookup, moment in during.items()}
    return Place.objects.attended().filter(course__group=group, **sessions)


def _what_changed(group, during):
    """What people say three months after they came."""
    said = Feedback.objects.what_changed().filter(place__in=_places(group, during).values("pk"))
    return said.select_related("place__course")[:3]


def _given_and_got(group, schools, during, year):
    """[(school, [(name, number) for each of GIVEN])] of `schools` and former members that had any."""
    found = defaultdict(Counter)
    for school, number in _places(group, during).order_by().values_list("school").annotate(Count("pk")):
        found[school]["Training places"] = number
    booked = Booking.objects.used().filter(group=group, **during).order_by()
    for owner, school, number in booked.values_list("resource__owner", "school").annotate(Count("pk")):
        if owner != school:
            found[owner]["Lent"] += number
            found[school]["Borrowed"] += number
    gave, got = CoverRequest.objects.of_group(group).filter(**during).hours()
    for school in {*gave, *got}:
        found[school].update({"Cover given": gave[school], "Cover received": got[school]})
    days = HelpDay.objects.filter(offer__request__group=group, on__gte=date(year, 9, 1), on__lt=date(year + 1, 9, 1))
    for school, number in days.by_school().items():
        found[school].update({"Help given": number["given"], "Help received": number["received"]})
    if others := found.keys() - {school.pk for school in schools} - {None}:  # such as one that became an academy
        schools = [*schools, *School.objects.filter(pk__in=others, memberships__group=group).distinct()]
    return [(school, [(name, found[school.pk][name]) for name in GIVEN]) for school in schools if school.pk in found]


def words_of(page):
    """The same for the PDF: only texts and numbers."""
    return {
        "title": page["title"],
        "group": str(page["group"]),
        "schools": in_number(page["schools"]) + ("" if page["is_over"] else ". The year so far"),
        "figures": [[str(number), what] for number, what in page["figures"]],
        "priorities": [[str(priority), priority.reason, impact] for priority, impact in page["priorities"]],
        "decided": page["decided"],
        "decisions": [f"{decision} ({dates.near_day(decision.meeting.starts_at)})" for decision in page["decisions"]],
        "stories": [str(story) for story in page["stories"]],
        "changed": [each.changed for each in page["changed"]],
        "given": page["given"],
        "shares": [
            [name, *(f"{float(number):g}" for _, number in numbers)]
            for name, numbers in [
                *((school.short_name, numbers) for school, numbers in page["shares"]),
                *([("All schools", page["together"])] if page["shares"] else []),
            ]
        ],
        "next": [str(priority) for priority in page["next"]],
        "responsible": [f"{post.user}, {post.job_in_text}" for post in page["responsible"]],
        "taken": f"Taken from the group’s own records on {dates.day(page['today'])}.",
    }
