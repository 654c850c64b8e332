"""Record who does what after a meeting. Once the minutes have gone out its owner accepts it or passes it on, and does
it or drops it. Until the minutes are agreed, what they say of it can be corrected, and one that was forgotten can be
added."""

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from clusters import history
from clusters.permissions.table import Permission
from common import dates
from meetings.followups.models import FRESH, Followup
from meetings.invited import takes_part, who_may_see
from meetings.minutes.drafts import lock_draft, lock_minutes, lock_sent
from meetings.models import Meeting
from outbox import actions as outbox

NEEDS_WHO_AND_WHEN = "The minutes have gone out, so an action needs a person and a day."


@transaction.atomic
def record(meeting, *, text, owner=None, due_on=None, item=None, by):
    """Add to the draft of the minutes that `owner` does something by a day; who and when can follow later. Raises
    ValidationError once they have gone out, for someone who can't see the meeting, and for a day before it."""
    meeting = lock_draft(meeting, by=by)
    if same := meeting.followups.filter(item=item, text=text, owner=owner, due_on=due_on).first():
        return same  # a second press
    followup = Followup(meeting=meeting, item=item, recorded_by=by)
    return _save(followup, text=text, owner=owner, due_on=due_on, by=by)


@transaction.atomic
def add_late(meeting, *, text, owner=None, due_on=None, item=None, by):
    """Add an action that minutes which have gone out lack, and tell `owner` in the daily summary. Raises
    ValidationError for a draft, once the minutes are agreed, and without a person who can see the meeting and a day."""
    meeting = lock_sent(meeting, by=by)
    if not (owner and due_on):
        raise ValidationError(NEEDS_WHO_AND_WHEN)
    if same := meeting.followups.filter(item=item, text=text, owner=owner, due_on=due_on).first():
        return same  # a second press
    followup = _save(Followup(meeting=meeting, item=item, recorded_by=by), text=text, owner=owner, due_on=due_on, by=by)
    _record(f"added the action “{followup.in_minutes}” after the minutes went out", followup, by=by)
    line = f"{by} added to the minutes: {followup.in_minutes}"
    outbox.tell(line, to=[owner], about=followup, must_act=True, day=due_on, by=by)
    return followup


@transaction.atomic
def change(followup, *, text, owner=None, due_on=None, by):
    """Change what is to be done, who does it or by when. Once the minutes have gone out, those it concerns are told.

    Raises ValidationError as `record` does, but only once the minutes are agreed.
    """
    meeting = lock_minutes(followup.meeting, by=by)
    followup = _locked(followup)
    if (followup.text, followup.named_owner, followup.due_on) == (text, owner, due_on):
        return followup  # a second press
    if meeting.minutes.sent_at and not (owner and due_on):
        raise ValidationError(NEEDS_WHO_AND_WHEN)
    concerned = {followup.owner, followup.named_owner, owner}
    if owner == followup.named_owner:
        owner = followup.owner  # whoever it was passed on to keeps it
    else:
        followup.first_owner = followup.passed_on_by = None
        if owner != followup.owner:
            followup.done_at, followup.dropped_at, followup.why_dropped = None, None, ""  # open it for the new owner
    _save(followup, text=text, owner=owner, due_on=due_on, by=by)
    if meeting.minutes.sent_at:
        _record(f"corrected an action to “{followup.in_minutes}”", followup, by=by)
        told = who_may_see(meeting, concerned)
        line = f"{by} corrected the minutes: {followup.in_minutes}"
        if followup.owner != followup.named_owner:
            line += f". It stays with {followup.owner}"
        outbox.tell(line, to=told, about=followup, must_act=followup.is_open, by=by)
    return followup


@transaction.atomic
def remove(followup, *, by):
    """Take it out of the draft. Raises ValidationError once the minutes have gone out."""
    lock_draft(followup.meeting, by=by)
    followup.delete()


def _save(followup, *, text, owner, due_on, by):
    is_new_owner = owner != followup.owner
    if owner and is_new_owner and not owner.has_perm(Permission.MEETING_VIEW, followup.meeting):
        raise ValidationError({"owner": f"{owner} can’t see this meeting. Choose someone else."})
    if due_on and due_on < dates.in_london(followup.meeting.starts_at).date():
        raise ValidationError({"due_on": "Choose a day after the meeting."})
    followup.text, followup.owner, followup.due_on = text, owner, due_on
    if is_new_owner:
        followup.accepted_at = timezone.now() if owner == by else None  # whoever takes something on has accepted it
    followup.full_clean()
    followup.save()
    return followup


@transaction.atomic
def accept(followup, *, by):
    """Say that one will do it. Raises ValidationError for someone else's action."""
    followup = _open(followup)
    if followup.owner != by:
        raise ValidationError({"owner": f"Only {followup.owner} can accept this. Choose who does it instead."})
    followup.accepted_at = followup.accepted_at or timezone.now()
    followup.save()


@transaction.atomic
def pass_on(followup, *, owner, by):
    """Ask `owner`, who is told in the daily summary, to do it instead. Raises ValidationError if it's done or dropped,
    and for someone who can't see the meeting."""
    followup = _open(followup)
    if followup.owner == owner:
        return  # a second press
    _tell_owner(f"{by} passed this action on to {owner}", followup, by=by)
    followup.passed_on_by, followup.first_owner = by, followup.named_owner
    _save(followup, text=followup.text, owner=owner, due_on=followup.due_on, by=by)
    _record(f"passed “{followup}” on to {owner}", followup, by=by)
    outbox.tell(f"{by} asks you: {followup}", to=[owner], about=followup, must_act=True, by=by)


@transaction.atomic
def finish(followup, *, by):
    """Say that it's done."""
    followup = _locked(followup)
    if followup.is_open:
        followup.done_at = timezone.now()
        followup.save()
        _record(f"did “{followup}”", followup, by=by)
        _tell_owner(f"{by} marked this action as done", followup, by=by)


@transaction.atomic
def drop(followup, *, reason, by):
    """Say why nobody needs to do it any more."""
    followup = _locked(followup)
    if followup.is_open:
        followup.dropped_at, followup.why_dropped = timezone.now(), reason
        followup.full_clean()
        followup.save()
        _record(f"dropped “{followup}”: {reason}", followup, by=by)
        _tell_owner(f"{by} dropped this action: {reason}", followup, by=by)


@transaction.atomic
def reopen(followup, *, by):
    """Undo `finish` and `drop`. Raises ValidationError for an owner who has left the group, unless it was just now."""
    followup = _locked(followup)
    if not followup.is_open:
        is_fresh = timezone.now() - (followup.done_at or followup.dropped_at) < FRESH
        if not (is_fresh or takes_part(by, followup.meeting)):
            raise ValidationError("You’ve left the group, so ask its organiser to reopen this action.")
        followup.done_at, followup.dropped_at, followup.why_dropped = None, None, ""
        followup.save()
        _record(f"reopened “{followup}”", followup, by=by)
        _tell_owner(f"{by} reopened this action", followup, by=by)


def _locked(followup):
    """`followup` as it is now, with its meeting locked."""
    meeting = Meeting.objects.locked(followup.meeting)
    followup = meeting.followups.select_related("owner").get(pk=followup.pk)
    followup.meeting = meeting
    return followup


def _open(followup):
    followup = _locked(followup)
    if not followup.is_open:
        raise ValidationError("This action has already been completed or dropped.")
    return followup


def _tell_owner(line, followup, *, by):
    if followup.owner != by and who_may_see(followup.meeting, [followup.owner]):
        outbox.tell(line, to=[followup.owner], about=followup, must_act=True, by=by)


def _record(text, followup, *, by):
    history.record(text, by=by, group=followup.meeting.group, about=followup.meeting)
