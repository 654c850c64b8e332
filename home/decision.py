"""What a decision's page shows: who was there, what the other schools say, and what followed from it in every app."""

import ledger.home
import meetings.home
import resources.home
import training.home
from clusters.permissions.roles import roles_of
from meetings.attendance.register import asked_afterwards, was_there
from meetings.minutes.models import Correction


def page_of(decision, user):
    """All that the template needs."""
    meeting, came = decision.meeting, was_there(decision.meeting)
    replies = {reply.school_id: reply for reply in decision.replies.select_related("given_by")}
    asked = asked_afterwards(came, until=decision.object_by)
    others = [school for school in came if school.pk in replies and school not in asked]
    away = [(school, replies.get(school.pk)) for school in [*asked, *others]]
    own = roles_of(user).seats.get(meeting.group_id, ())
    may_reply = [school for school in asked if school.pk in own and not decision.why_closed]
    return {
        "decision": decision,
        "meeting": meeting,
        "came": [school for school, is_there in came.items() if is_there],
        "roll": [(school, "yes" if is_there else "no") for school, is_there in came.items()],
        "away": away,
        "has_objection": any(reply.is_objection for reply in replies.values()),
        "asked": [school for school in may_reply if school.pk not in replies],
        "may_reply": may_reply,
        "is_corrected_later": Correction.objects.after_agreeing(meeting).exists(),
        "followed": [
            *training.home.from_decision(decision, user),
            *ledger.home.from_decision(decision, user),
            *resources.home.from_decision(decision, user),
            *meetings.home.from_decision(decision),
        ],
    }
