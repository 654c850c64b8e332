"""Book a room for a meeting, and cancel a meeting with its room."""

from clusters import members
from clusters.permissions.guard import requires
from clusters.permissions.table import Permission
from common.pages import HAS_CHANGED, form_page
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
    """Cancel a meeting, and tell everyone who is invited."""
    people = count(len(invited_to(meeting).people), "person", "people")
    following = Meeting.objects.following(meeting).first()
    return form_page(
        request,
        CancelForm(request.POST or None, meeting=meeting, following=following),
        lambda form: actions.cancel(meeting, **form.cleaned_data, by=request.user),
        title="Cancel this meeting?",
        about="home/rooms/_meeting.html",
        meeting=meeting,
        shows=(f"{meeting.when}, {people}, {following and following.when}", HAS_CHANGED),
        happens=[
            f"We email {people} now",
            "It’s removed from everyone’s calendar",
            "You can’t undo this. You can book it again",
        ],
        refusal=meeting.why_closed,
        button=f"Cancel and tell {people}",
        stops=True,
        done="The meeting is cancelled.",
        back=meeting,
    )
