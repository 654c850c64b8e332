"""What a decision's page shows: who was there, what the other schools say, and what followed from it in every app."""

from datetime import date

from django.db.models import Min
from django.db.models.functions import Greatest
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
    asked = _asked_until(decision, came)
    still_asked = [school for school, last_day in asked.items() if not decision.why_closed(last_day)]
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
        "not_signed_up": _not_signed_up({each: day for each, day in asked.items() if each.pk not in replies}, meeting),
        "still_asked": still_asked,
        "has_objection": any(reply.is_objection for reply in replies.values()),
        "asked": [(school, asked[school]) for school in may_reply if school.pk not in replies],
        "may_reply": may_reply,
        "is_corrected_later": Correction.objects.after_agreeing(meeting).exists(),
        "followed": [
            *training.home.from_decision(decision, user),
            *ledger.home.from_decision(decision, user),
            *resources.home.from_decision(decision, user),
            *meetings.home.from_decision(decision),
        ],
    }


def _asked_until(decision, came):
    """{school that is or was asked: its last day to reply}. `came` is what `was_there` returns."""
    own_days = dict(decision.meeting.attendances.exclude(object_by=None).values_list("school", "object_by"))
    there, asked = {school: True for school, is_there in came.items() if is_there}, {}
    for away in (school for school in came if school not in there):
        last_day = decision.last_day(own_days.get(away.pk)) or timezone.localdate()
        for school in asked_afterwards({**there, away: False}, until=last_day):
            asked[school] = max(last_day, asked.get(school, last_day))
    return asked


def _not_signed_up(last_days, meeting):
    """Those of {school: its last day to reply} that had nobody to answer for them from the meeting until that day."""
    posts = Post.objects.filter(school__in=last_days, job__in=jobs_by_seat({Role.MEMBER, Role.DELEGATE}, meeting.group))
    posts = posts.exclude(accepted_at=None).exclude(ends_on__lte=timezone.localdate(meeting.starts_at))
    began = posts.values_list("school").annotate(day=Min(Greatest("starts_on", "accepted_at__date")))
    since, today = dict(began.order_by()), timezone.localdate()
    return [school for school, day in last_days.items() if since.get(school.pk, date.max) > min(day, today)]
