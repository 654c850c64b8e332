"""When one school follows another: a person confirms, and memberships move to the new school on the day it opens."""

from dataclasses import dataclass
from datetime import date

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import QuerySet, Value
from django.db.models.functions import Least
from django.utils import timezone

from clusters import emails, history, members
from clusters.models import Membership, School, Succession
from clusters.successions.memberships import (
    announce_closure,
    awaited_successors,
    end,
    ended_lately,
    join,
    join_beside,
    lock_groups_of,
)
from clusters.successions.models import ONE_DAY, day_of_move
from clusters.successions.people import invite, leave_time_to_finish, who_may_move
from common.wording import listed
from outbox import actions as outbox

IF_WRONG = ". If that’s wrong, ask the council’s governance officer to decide again"


@dataclass
class Plan:
    """What confirming would do."""

    memberships: list[Membership]
    successors: dict[School, date | None]
    """When each school takes over; None if the register does not say."""
    missing: list[int]
    """URNs of schools that follow and are not in the portal yet."""
    people: QuerySet
    """The posts of the old school whose holders may be invited to the new one: never across authorities."""
    stays_open: bool
    """Whether the old school splits and carries on. It then keeps its `memberships`, and the new ones join it there."""


def plan(succession, *, by):
    """The Plan of `succession`, as `by` may confirm it. Where a school splits, it has all new schools that nobody has
    decided about. Closed schools on the way are passed over."""
    school, successors, missing = succession.predecessor, {}, []
    others = school.successions.undecided().exclude(pk=succession.pk).for_listing()
    links, met = [succession, *others], {school.pk}
    stays_open = all(link.leaves_open(school) for link in links)
    while links:
        closed = []
        for link in links:
            if link.successor is None:
                missing.append(link.successor_urn)
            elif link.successor.pk not in met:
                met.add(link.successor.pk)
                if link.successor.is_closed:
                    closed.append(link.successor)
                else:
                    successors[link.successor] = day_of_move(link.predecessor, link.successor)
        links = Succession.objects.not_dismissed().filter(predecessor__in=closed).for_listing() if closed else []
    memberships = Membership.objects.movable().filter(school=school).select_related("group")
    if stays_open:
        memberships = memberships.filter(ends_on=None, group__authority=school.authority_id, group__closed_at=None)
    people = who_may_move(school, stays_open=stays_open).exclude(user=by).select_related("user", "school")
    if school.authority_id not in {successor.authority_id for successor in successors}:
        people = people.none()
    return Plan(
        list(memberships.order_by("group__name", "pk")),
        successors,
        missing,
        people.order_by("user__name", "pk"),
        stays_open,
    )


@transaction.atomic
def confirm(succession, *, on=None, people=(), by):
    """Put the schools that follow into the old school's groups, from the day each opened, and end the old memberships,
    unless the old school splits and stays open.

    `on` is that day if the register does not give it. `people` are posts of the old school whose holders are invited to
    the same ones at the new schools. A school of another authority is invited instead; groups of other authorities are
    told, and decide whom they invite. Raises ValidationError if it is decided, or if no school that follows is here.
    """
    succession = _locked(succession)
    school, planned = succession.predecessor, plan(succession, by=by)
    if not planned.successors and not planned.missing:
        raise ValidationError(
            f"{succession.successor} has closed, and no open school follows it. Dismiss this, or import newer links."
        )
    if not planned.successors:
        raise ValidationError(
            "The new school is not in the portal yet. Import a register file that has it, then confirm."
        )
    days = {successor: day or on for successor, day in planned.successors.items()}
    if None in days.values():
        raise ValidationError({"on": "Enter the day on which the new school takes over."})
    for membership in planned.memberships:
        if planned.stays_open:
            join_beside(membership, days, by=by)
        else:
            _hand_over(membership, days, moving=people, by=by)
    in_area = {each: day for each, day in days.items() if each.authority_id == school.authority_id}
    invite(people, in_area, stays_open=planned.stays_open, by=by)
    if school.closes_on:
        leave_time_to_finish(school, max(min(days.values()), school.closes_on))
    school.successions.undecided().exclude(successor=None).update(confirmed_at=timezone.now(), decided_by=by)
    emails.take_back_successor_awaited(school.memberships.filter(group__authority=school.authority_id))
    new = listed([each.name_beside(school) for each in days])
    history.record(f"confirmed that {new} follows {school}", by=by, school=school)


@transaction.atomic
def dismiss(succession, *, by):
    """Leave the memberships alone. A closed school that only waited for this successor leaves its groups. Raises
    ValidationError if it is decided."""
    succession = _locked(succession)
    school, new = succession.predecessor, succession.new_name
    text = f"dismissed that {new} follows {school}"
    succession.dismissed_at, succession.decided_by = timezone.now(), by
    succession.save(update_fields=["dismissed_at", "decided_by"])
    history.record(text, by=by, school=school)
    if not school.successions.undecided().exists():
        emails.take_back_successor_awaited(school.memberships.all())
    if school.is_closed and school.closes_on and not awaited_successors([school]):
        ending = list(school.memberships.not_ended().select_related("group").order_by("pk"))
        for membership in ending:
            end(membership, max(school.closes_on + ONE_DAY, membership.starts_on), by=by)
        has_no_link = not school.successions.not_dismissed().exists()
        if has_no_link:  # organisers aren't told while there is one
            ending = dict.fromkeys([*ending, *ended_lately([school])])
        for membership in ending:
            announce_closure(membership, by=by)
        if ending and has_no_link:
            line = f"{by} decided that {new} doesn’t follow {school}, so it won’t take its place in any group"
            outbox.tell(line + IF_WRONG, to=members.leaders_of(school), about=school, must_act=True, by=by)


@transaction.atomic
def reopen(succession, *, by):
    """Undo `dismiss`, so that it can be confirmed after all."""
    dismissed = Succession.objects.dismissed().filter(pk=succession.pk)
    if dismissed.update(dismissed_at=None, decided_by=None):
        school = succession.predecessor
        outbox.take_back_ending(IF_WRONG, about=school)
        history.record(f"reopened the question whether {succession.new_name} follows {school}", by=by, school=school)


def _locked(succession):
    """The succession as it is now, with the old school's groups locked. Raises ValidationError if it is decided."""
    list(succession.predecessor.successions.order_by("pk").select_for_update(no_key=True))
    succession = Succession.objects.for_listing().get(pk=succession.pk)
    if succession.confirmed_at or succession.dismissed_at:
        raise ValidationError("Someone else has already decided this. Nothing was changed.")
    lock_groups_of([succession.predecessor])
    return succession


def _hand_over(membership, days, *, moving=(), earlier=(), by):
    """End `membership`, and give its place to each school of `days` from its day, if the group is of the old school's
    authority. `moving` are the posts whose holders are invited there; `earlier` the schools that had the place before.
    """
    ends_on = max(min(days.values()), membership.starts_on)
    is_own = membership.group.authority_id == membership.school.authority_id
    joined = [join(successor, membership, day, by=by) for successor, day in days.items()] if is_own else []
    if not membership.ends_on or membership.ends_on > ends_on:
        end(membership, ends_on, by=by)
    if is_own:
        emails.school_followed(membership, successors=days, moving=moving, by=by)
    else:
        emails.school_left(membership, successors=days, by=by)
    for new in joined:
        if new and new.school.closes_on:
            _follow_chain(new, earlier=[*earlier, membership.school], by=by)


def _follow_chain(membership, *, earlier, by):
    """Hand a closing school's new `membership` over to the schools that were already confirmed to follow it. It never
    goes back to an `earlier` one: the register's links can form a circle."""
    school = membership.school
    links = school.successions.confirmed().filter(successor__in=School.objects.not_closed())
    links = links.exclude(successor__in=earlier).for_listing()
    if days := {link.successor: day_of_move(school, link.successor) for link in links}:
        _hand_over(membership, days, earlier=earlier, by=by)


@transaction.atomic
def end_last_posts(school):
    """End the posts that are left at `school`, which closed long ago. A second run does nothing."""
    today = timezone.localdate()
    if school.posts.not_ended().update(starts_on=Least("starts_on", Value(today)), ends_on=today):
        history.record("ended everyone’s roles, a year after the school closed", by=None, school=school)
