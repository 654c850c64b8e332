"""Book a room for a meeting, and cancel a meeting with its room."""

from django.urls import reverse
from django.utils.html import format_html

from clusters import members
from clusters.permissions.guard import requires
from clusters.permissions.table import Permission
from common.pages import form_page
from common.wording import count
from home.rooms import actions
from meetings.forms import CancelForm
from meetings.invited import invited_to
from meetings.models import Meeting
from resources.bookings.views import room_page


@requires(Permission.MEETING_MOVE, on=Meeting)
def hold_room(request, meeting):
    """Book a room that is free when the meeting is."""
    return room_page(
        request,
        meeting,
        lambda room: actions.hold(meeting, room, by=request.user),
        schools=members.member_schools(meeting.group),
        refusal=meeting.why_closed,
    )


@requires(Permission.MEETING_CANCEL, on=Meeting)
def cancel_meeting(request, meeting):
    """Cancel a meeting, with the reason that everyone reads."""
    people = count(len(invited_to(meeting).people), "person", "people")
    return form_page(
        request,
        CancelForm(request.POST or None, meeting=meeting),
        lambda form: actions.cancel(meeting, **form.cleaned_data, by=request.user),
        title="Cancel this meeting?",
        lead=format_html(
            '{}, {}. To hold it at another time, <a href="{}">move it instead</a>.',
            meeting,
            meeting.when,
            reverse("move_meeting", args=[meeting.pk]),
        ),
        happens=[
            f"{people} get an email now, with your reason",
            "It’s removed from everyone’s calendar",
        ],
        refusal=meeting.why_closed,
        button=f"Cancel and tell {people}",
        stops=True,
        done="The meeting is cancelled.",
        back=meeting,
    )
