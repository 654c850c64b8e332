"""What is pointed out before a meeting is booked or moved. Nothing here refuses anything."""

from datetime import timedelta

from clusters import members
from clusters.models import Membership
from clusters.permissions.table import Permission
from common import dates
from common.wording import count, listed
from meetings.models import Meeting
from meetings.terms import closures

# Hours on which nobody remarks: from 7am until before 9pm.
USUAL_HOURS = range(7, 21)
# So many clashes are named; more wouldn't make the point clearer.
CLASHES_NAMED = 3


def warnings(meeting, invited, *, by, closed=None):
    """Sentences for the person `by`, who books or moves `meeting`. `closed`: as for closures.warnings."""
    starts_at = dates.in_london(meeting.starts_at)
    closed = closures.warnings(invited.posts, starts_at.date(), closed=closed)
    about_time = [*closed, *about_the_time(starts_at), *_about_clashes(meeting, invited, by)]
    return [*about_time, *about_the_host(meeting, invited), *_about_leaving(meeting, invited, starts_at.date())]


def _about_leaving(meeting, invited, day):
    """A school that only becomes an academy can still host."""
    host = meeting.host_school
    if host not in invited.posts or meeting.group.memberships.of_school(host).on(day).exists():
        return
    if not meeting.group.memberships.on(day).filter(school__in=host.successions.confirmed().values("successor")):
        yield f"{host} will have left the group by then. Please ask them whether you can still meet there."


def about_the_host(meeting, invited):
    """A sentence if nobody at the host school would hear of the meeting."""
    host = meeting.host_school
    if host in invited.posts and not any(post.accepted_at for post in invited.posts[host]):
        yield f"Nobody at {host} gets an invitation yet. Please ask them whether you can meet there."


def about_the_time(starts_at):
    """A sentence if `starts_at`, in London time, is an unusual hour for a meeting."""
    if starts_at.hour not in USUAL_HOURS:
        yield f"The meeting starts at {dates.clock(starts_at)}. Check that this is the time you mean."


def _about_clashes(meeting, invited, by):
    invited = {user.pk: user for user in invited.people}
    clashes = Meeting.objects.at_the_time_of(meeting).filter(group__in=members.groups_that_tell(list(invited)))
    # With a LIMIT, PostgreSQL may walk through every council's meetings by date.
    for other in list(clashes.prefetch_related("group"))[:CLASHES_NAMED]:
        busy = [invited[user.pk] for user in members.who_is_told(other.group) if user.pk in invited]
        names = listed([*map(str, busy[:3]), *([f"{len(busy) - 3} more"] if len(busy) > 3 else [])])
        have = "has" if len(busy) == 1 else "have"
        # A meeting that `by` may not see isn't named to them.
        which = f": {other} ({other.group})" if by.has_perm(Permission.MEETING_VIEW, other) else ""
        yield f"{names} {have} another meeting at that time on {dates.near_day(meeting.starts_at)}{which}."


def of_series(meetings, schools):
    """A sentence about each of a group's new `meetings` at whose time any of its `schools` has another. One query."""
    days = [dates.in_london(meeting.starts_at).date() for meeting in meetings]
    taken = times_taken(meetings[0], schools, days[0], days[-1]) if meetings else []
    for meeting in meetings:
        if busy := {school for school, start, end in taken if start < meeting.ends_at and meeting.starts_at < end}:
            have = count(len(busy), "school has", "schools have")
            yield f"{have} another meeting at that time on {dates.near_day(meeting.starts_at)}."


def times_taken(meeting, schools, first, last):
    """[(school's id, start, end)] of other meetings from the day `first` to `last` that keep people of `schools` from
    `meeting`: those of groups in which the same posts sit. One query."""
    seated = Membership.objects.current().filter(school__in=schools, group__seats__overlap=meeting.group.seats)
    between = seated.filter(
        group__meetings__cancelled_at=None,
        group__meetings__starts_at__gte=dates.midnight(first),
        group__meetings__starts_at__lt=dates.midnight(last + timedelta(days=1)),
    )
    found = between.values_list("group__meetings__starts_at", "group__meetings__ends_at", "group__meetings", "school")
    return [(school, start, end) for start, end, other, school in sorted(found) if other != meeting.pk]
