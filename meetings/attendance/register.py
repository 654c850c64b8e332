"""Which schools were at a meeting, and which weren't."""

from datetime import date

from django.utils import timezone

from clusters import members
from clusters.models import Succession
from common import dates
from meetings.answers.models import Answer
from meetings.attendance.models import Attendance


def was_there(meeting):
    """{school: whether it came}, by name, as the minutes have it: who is in the group may have changed since. Before
    they are begun, a school came if it said it would, also before it converted. One to four queries."""
    if recorded := meeting.attendances.select_related("school").order_by("school__name", "school__urn"):
        return {each.school: each.state == Attendance.State.PRESENT for each in recorded}
    schools = members.member_schools(meeting.group, dates.in_london(meeting.starts_at).date())
    choices = dict(meeting.answers.up_to_date().values_list("school", "choice"))
    coming = {school for school, choice in choices.items() if choice != Answer.Choice.CANT_COME}
    academies = Succession.objects.became(coming - {school.pk for school in schools}).values()
    coming |= set(academies) - choices.keys()
    return {school: school.pk in coming for school in schools}


def schools_away(meeting):
    """The schools that weren't there, and are asked about its decisions."""
    return asked_afterwards(was_there(meeting))


def asked_in_place_of(school_id, meeting):
    """The schools that are asked because this one wasn't at `meeting`. One or two queries."""
    came = was_there(meeting)
    return asked_afterwards({each: is_there for each, is_there in came.items() if is_there or each.pk == school_id})


def own_last_days(meeting):
    """{school that is asked: its last day to reply}, of those marked as away after the minutes had gone out."""
    late = meeting.attendances.exclude(object_by=None).select_related("school").order_by("object_by")
    return {school: each.object_by for each in late for school in asked_afterwards({each.school: False})}


def asked_afterwards(came, *, until=None):
    """The same from what `was_there` returns. For a school that has become an academy since, the academy is asked, if
    that was by the day `until`. After a split, each new school is asked, unless it had opened long before."""
    day = min(until or date.max, timezone.localdate())
    away = [school for school, is_there in came.items() if not is_there]
    if closed := [school for school in away if school.closes_on and school.closes_on < day]:
        links = Succession.objects.confirmed().filter(predecessor__in=closed).exclude(successor=None).order_by("pk")
        successors = {}
        for link in links.select_related("predecessor", "successor"):
            if not link.split_off_earlier:
                successors.setdefault(link.predecessor_id, []).append(link.successor)
        away = dict.fromkeys(each for school in away for each in successors.get(school.pk, [school]))
    return [school for school in away if not came.get(school)]
