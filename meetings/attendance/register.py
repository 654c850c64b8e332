"""Which schools were at a meeting, and which weren't."""

from clusters import members
from common import dates
from meetings.answers.models import Answer
from meetings.attendance.models import Attendance


def was_there(meeting):
    """{school: whether it came}, by name, as the minutes have it: who is in the group may have changed since. Before
    they are begun, a school came if it said it would. One or three queries."""
    if recorded := meeting.attendances.select_related("school").order_by("school__name", "school__urn"):
        return {each.school: each.state == Attendance.State.PRESENT for each in recorded}
    schools = members.member_schools(meeting.group, dates.in_london(meeting.starts_at).date())
    coming = set(meeting.answers.up_to_date().exclude(choice=Answer.Choice.CANT_COME).values_list("school", flat=True))
    return {school: school.pk in coming for school in schools}


def schools_away(meeting):
    """The schools that weren't there, by name."""
    return [school for school, came in was_there(meeting).items() if not came]
