"""How a membership ends with its school, and how the school that follows takes it over. The caller has locked the
group, with `lock_groups_of`."""

from django.utils import timezone

from clusters import actions as groups
from clusters import emails, history
from clusters.models import Group, Membership, Succession
from clusters.successions.models import LONG_BEFORE, ONE_DAY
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


def end(membership, ends_on, *, by):
    if not membership.ended_with_school:
        membership.would_end_on = membership.ends_on
    membership.ends_on, membership.ended_with_school = ends_on, True
    membership.save(update_fields=["ends_on", "would_end_on", "ended_with_school"])
    school, group = membership.school, membership.group
    last_day = short_day(ends_on - ONE_DAY)
    text = f"ended the membership of {school} in {group} after {last_day}: it closed or was followed by another"
    history.record(text, by=by, group=group, school=school)


def announce_closure(membership, *, by):
    """Tell the group of `membership` that its school has closed: once for each day of closing."""
    day = membership.school.closes_on
    if Membership.objects.filter(pk=membership.pk).exclude(closing_told_on=day).update(closing_told_on=day):
        emails.school_closed(membership, by=by)


def ended_lately(schools):
    """The memberships of open groups that ended in the last year because one of `schools` closed."""
    ended = Membership.objects.filter(school__in=schools, ended_with_school=True, group__closed_at=None)
    return ended.filter(ends_on__gt=timezone.localdate() - LONG_BEFORE).select_related("school", "group").order_by("pk")


def awaited_successors(schools):
    """{school's id: URNs of its successors} for those of `schools` of whose successors none is in the portal."""
    found = {}
    for link in Succession.objects.not_dismissed().filter(predecessor__in=schools).order_by("successor_urn"):
        found.setdefault(link.predecessor_id, []).append(link)
    return {
        school: [link.successor_urn for link in links]
        for school, links in found.items()
        if not any(link.successor_id for link in links)
    }


def lock_groups_of(schools):
    """Whoever else would change the schools of these schools' groups waits."""
    list(Group.objects.locked().filter(pk__in=Membership.objects.filter(school__in=schools).values("group")))
