"""The email about a series."""

from common import calendars
from common.facts import facts
from meetings.answers.links import answer_link, reply_address
from meetings.calendars.events import event_of
from meetings.invited import invited_to
from meetings.models import Answer
from outbox import actions as outbox


def invitation(series, meetings, *, to=None, by):
    """Invite the people `to`, by default everyone, to all `meetings` at once. Mail programs take only one meeting from
    an invitation, so the calendar entries come as a file that adds them all; if one is moved later, its own email moves
    the entry."""
    invited, events = invited_to(meetings[0]), [(meeting, event_of(meeting)) for meeting in meetings]
    given = Answer.objects.to(meetings).select_related("school")
    answers = {(each.meeting_id, each.school_id): each for each in given}

    def questions(meeting, user):
        schools = invited.schools_of.get(user.pk, [])
        return [(each, answers.get((meeting.pk, each.pk)), answer_link(meeting, each, user)) for each in schools]

    outbox.send(
        "meetings/series/emails/invitation",
        to=invited.people if to is None else to,
        about=series,
        by=by,
        include_by=True,
        each=lambda user: {
            "rows": [(meeting, questions(meeting, user)) for meeting in meetings],
            "is_asked": any(
                (meeting.pk, school.pk) not in answers
                for meeting in meetings
                for school in invited.schools_of.get(user.pk, [])
            ),
            "has_booked": user.pk == series.booked_by_id,
            "attachments": [
                calendars.several([(event, reply_address(meeting, user)) for meeting, event in events], to=user)
            ],
        },
        expires_at=max(meeting.ends_at for meeting in meetings),
        series=series,
        title=meetings[0].title,
        number=len(meetings),
        facts=facts(meetings[0], but=("when", "where", "join_link")),
    )
