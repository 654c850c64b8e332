"""What a decision's page shows: who was there, what the other schools say, and what followed from it in every app."""

from django.utils import timezone

import ledger.home
import meetings.home
import resources.home
import training.home
from clusters.models import Post
from clusters.permissions.people import jobs_by_seat
from clusters.permissions.roles import roles_of
from clusters.permissions.table import Role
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
        "not_signed_up": _not_signed_up([school for school, reply in away if not reply], decision),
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


def _not_signed_up(schools, decision):
    """Those of `schools` that had nobody to answer for them from the meeting until the last day to reply."""
    meeting, today = decision.meeting, timezone.localdate()
    last_day = min(decision.object_by or today, today)
    posts = Post.objects.filter(school__in=schools, job__in=jobs_by_seat({Role.MEMBER, Role.DELEGATE}, meeting.group))
    posts = posts.filter(starts_on__lte=last_day, accepted_at__date__lte=last_day)
    signed_up = posts.exclude(ends_on__lte=timezone.localdate(meeting.starts_at)).values_list("school", flat=True)
    return [school for school in schools if school.pk not in signed_up]
