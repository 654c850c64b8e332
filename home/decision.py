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
from meetings.attendance.register import asked_afterwards, own_last_days, was_there
from meetings.minutes.models import Correction


def page_of(decision, user):
    """All that the template needs."""
    meeting, came = decision.meeting, was_there(decision.meeting)
    replies = {reply.school_id: reply for reply in decision.replies.select_related("given_by")}
    own_days = own_last_days(meeting)
    latest = decision.last_day(max(own_days.values(), default=None))
    asked = asked_afterwards(came, until=latest)
    still_asked = [school for school in asked if not decision.why_closed(own_days.get(school))]
    others = [school for school in came if school.pk in replies and school not in asked]
    away = [(school, replies.get(school.pk)) for school in [*asked, *others]]
    own = roles_of(user).seats.get(meeting.group_id, ())
    may_reply = [school for school in still_asked if school.pk in own]
    return {
        "decision": decision,
        "meeting": meeting,
        "came": [school for school, is_there in came.items() if is_there],
        "roll": [(school, "yes" if is_there else "no") for school, is_there in came.items()],
        "away": away,
        "not_signed_up": _not_signed_up([school for school, reply in away if not reply], meeting, until=latest),
        "still_asked": still_asked,
        "has_objection": any(reply.is_objection for reply in replies.values()),
        "asked": [(each, decision.last_day(own_days.get(each))) for each in may_reply if each.pk not in replies],
        "may_reply": may_reply,
        "is_corrected_later": Correction.objects.after_agreeing(meeting).exists(),
        "followed": [
            *training.home.from_decision(decision, user),
            *ledger.home.from_decision(decision, user),
            *resources.home.from_decision(decision, user),
            *meetings.home.from_decision(decision),
        ],
    }


def _not_signed_up(schools, meeting, *, until):
    """Those of `schools` that had nobody to answer for them from the meeting `until` the last day to reply."""
    today = timezone.localdate()
    last_day = min(until or today, today)
    posts = Post.objects.filter(school__in=schools, job__in=jobs_by_seat({Role.MEMBER, Role.DELEGATE}, meeting.group))
    posts = posts.filter(starts_on__lte=last_day, accepted_at__date__lte=last_day)
    signed_up = posts.exclude(ends_on__lte=timezone.localdate(meeting.starts_at)).values_list("school", flat=True)
    return [school for school in schools if school.pk not in signed_up]
