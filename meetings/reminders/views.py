"""The button that reminds schools of a meeting."""

from django.shortcuts import redirect

from clusters.permissions.guard import requires
from clusters.permissions.table import Permission
from common.pages import press
from common.wording import count
from meetings.models import Meeting
from meetings.reminders import actions


@requires(Permission.MEETING_MOVE, on=Meeting)
def remind(request, meeting):
    """Ask the schools that haven't answered once more."""
    if request.method == "POST":
        press(
            request,
            lambda: actions.remind_schools(meeting, by=request.user),
            lambda people: (
                f"We’re reminding {count(people, 'person', 'people')} now, unless we already have today."
                if people
                else "There’s nobody left to remind."
            ),
        )
    return redirect(meeting)
