"""How a school takes over one membership of the school that it follows. The caller has locked the group."""

from clusters import actions as groups
from clusters import emails, history
from clusters.models import Membership
from common.dates import short_day


def join(successor, old, day, *, by):
    """Put `successor` in the place of the membership `old` from `day`, until the day that was planned for its end.
    Where schools merge, the earliest of these days counts, whichever is confirmed first. Returns the Membership that
    `successor` gets, or None if it gets no new one."""
    starts_on, ends_on = max(day, old.starts_on), old.planned_end
    if ends_on and ends_on <= starts_on:
        return None
    if successor.authority_id != old.school.authority_id:
        if not old.group.closed_at:
            groups.put_in(old.group, [successor], starts_on=starts_on, by=by)
        return None
    held = successor.memberships.filter(group=old.group).overlapping(day, ends_on)
    if held.exists():
        _start_no_later(held, old, starts_on, by=by)
        _end_no_later(held, old, starts_on, by=by)
        return None
    new = Membership.objects.create(school=successor, group=old.group, starts_on=starts_on, ends_on=ends_on)
    groups.stop_inviting(old.group, successor)
    _note_place_taken(successor, old, starts_on, by=by)
    if ends_on and not old.group.closed_at:
        emails.leaves_as_planned(successor, old, new.last_day, by=by)
    return new


def _start_no_later(held, old, starts_on, *, by):
    """Bring the first of the memberships `held` forward to `starts_on`, when their school takes over `old`."""
    first = held.earliest("starts_on")
    if first.starts_on > starts_on:
        first.starts_on = starts_on
        first.save(update_fields=["starts_on"])
        _note_place_taken(first.school, old, starts_on, by=by)


def _end_no_later(held, old, starts_on, *, by):
    """End the one of `held` that was taken over on `starts_on` when `old` would have ended. A school that was added to
    the group in its own right stays."""
    inherited, ends_on = held.filter(starts_on=starts_on, added_at=None), old.planned_end
    if ends_on and (new := inherited.exclude(ends_on__lte=ends_on).first()):
        new.ends_on = ends_on
        new.save(update_fields=["ends_on"])
        text = f"noted that {new.school} leaves {old.group} after {short_day(new.last_day)}, as {old.school} would"
        history.record(text, by=by, group=old.group, school=new.school)
        emails.leaves_as_planned(new.school, old, new.last_day, by=by)


def _note_place_taken(successor, old, day, *, by):
    text = f"put {successor} into {old.group} from {short_day(day)}, in the place of {old.school}"
    history.record(text, by=by, group=old.group, school=successor)
    if not old.group.closed_at:
        emails.membership_taken_over(successor, old, day, by=by)


def join_beside(old, days, *, by):
    """Add or invite each school of `days`, from its day, to the group of the membership `old`, which carries on."""
    for successor, day in days.items():
        starts_on = max(day, old.starts_on)
        if groups.put_in(old.group, [successor], starts_on=starts_on, by=by).new:
            emails.school_split_off(successor, old, starts_on, by=by)
