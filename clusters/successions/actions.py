"""When one school follows another: a person confirms, and memberships move to the new school on the day it opens."""

from dataclasses import dataclass
from datetime import date, timedelta

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import Q, QuerySet, Value
from django.db.models.functions import Least
from django.utils import timezone

from clusters import emails, history, members
from clusters.models import Group, Membership, School, Succession
from clusters.successions.memberships import join, join_beside
from clusters.successions.models import LONG_BEFORE, opens_in_place
from clusters.successions.people import invite, leave_time_to_finish, who_may_move
from common.dates import short_day
from common.wording import listed
from outbox import actions as outbox

ONE_DAY = timedelta(days=1)
IF_WRONG = ". If that’s wrong, ask the council’s governance officer to decide again"


# --- deciding -------------------------------------------------------------------------------------------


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
                    successors[link.successor] = _day_of_move(link.predecessor, link.successor)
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


def _day_of_move(school, successor):
    """The day on which `successor` takes the place of `school`, or None if the register does not say. One that was
    there before takes it when `school` closes."""
    if opens_in_place(school, successor):
        return successor.opened_on
    return school.closes_on and school.closes_on + ONE_DAY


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
    if school.is_closed and school.closes_on and not _awaited_successors([school]):
        ending = list(school.memberships.not_ended().select_related("group").order_by("pk"))
        for membership in ending:
            _end(membership, max(school.closes_on + ONE_DAY, membership.starts_on), by=by)
        has_no_link = not school.successions.not_dismissed().exists()
        if has_no_link:  # organisers aren't told while there is one
            ending = dict.fromkeys([*ending, *_ended_lately([school])])
        for membership in ending:
            _announce_closure(membership, by=by)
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
    _lock_groups_of([succession.predecessor])
    return succession


def _hand_over(membership, days, *, moving=(), earlier=(), by):
    """End `membership`, and give its place to each school of `days` from its day, if the group is of the old school's
    authority. `moving` are the posts whose holders are invited there; `earlier` the schools that had the place before.
    """
    ends_on = max(min(days.values()), membership.starts_on)
    is_own = membership.group.authority_id == membership.school.authority_id
    joined = [join(successor, membership, day, by=by) for successor, day in days.items()] if is_own else []
    if not membership.ends_on or membership.ends_on > ends_on:
        _end(membership, ends_on, by=by)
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
    if days := {link.successor: _day_of_move(school, link.successor) for link in links}:
        _hand_over(membership, days, earlier=earlier, by=by)


# --- what the register's files change by themselves -------------------------------------------------------


def end_memberships(closed, *, report, by):
    """End the memberships of the `closed` schools on the day after they closed. One whose successors are all not in the
    portal yet stays in its groups until one appears."""
    _lock_groups_of(closed)
    schools, awaited = {school.pk: school for school in closed}, _awaited_successors(closed)
    for membership in Membership.objects.not_ended().filter(school__in=closed).select_related("group").order_by("pk"):
        school, group = schools[membership.school_id], membership.group
        if school.pk in awaited:
            urns = listed([str(urn) for urn in awaited[school.pk]])
            report.add(
                "gap", f"{school} stays in {group} until its successor {urns} is in the register", urn=school.urn
            )
            continue
        report.add("membership", f"{school} leaves {group} after {short_day(school.closes_on)}", urn=school.urn)
        ends_on = max(school.closes_on + ONE_DAY, membership.starts_on)
        planned = membership.planned_end
        if membership.ends_on != ends_on and not (planned and planned < ends_on):
            membership.school, was_known = school, membership.ended_with_school
            _end(membership, ends_on, by=by)
            if not school.successions.not_dismissed().exists():
                _announce_closure(membership, by=by)
            elif not was_known and (links := school.successions.confirmed().exclude(successor=None).for_listing()):
                # It joined this group after its conversion was confirmed, or it stayed in it after a split.
                if successors := _to_invite(links, group):
                    emails.school_left(membership, successors=successors, by=by)
                else:
                    _announce_closure(membership, by=by)
            elif not was_known:
                emails.successor_awaited(membership, by=by)


def _announce_closure(membership, *, by):
    """Tell the group of `membership` that its school has closed: once for each day of closing."""
    day = membership.school.closes_on
    if Membership.objects.filter(pk=membership.pk).exclude(closing_told_on=day).update(closing_told_on=day):
        emails.school_closed(membership, by=by)


def _to_invite(links, group):
    """The schools of `links` that take the place of a closed one and aren't in `group`."""
    inside = set(group.memberships.not_ended().values_list("school", flat=True))
    return [link.successor for link in links if link.successor_id not in inside and not link.split_off_earlier]


@transaction.atomic
def end_last_posts(school):
    """End the posts that are left at `school`, which closed long ago. A second run does nothing."""
    today = timezone.localdate()
    if school.posts.not_ended().update(starts_on=Least("starts_on", Value(today)), ends_on=today):
        history.record("ended everyone’s roles, a year after the school closed", by=None, school=school)


def follow_changes(before, *, report, by):
    """Let memberships follow where a file says something new of the day on which a school opens or closes. `before` is
    {school's id: the school as it was}."""
    _lock_groups_of(list(before))
    confirmed = Succession.objects.confirmed().exclude(successor=None)
    reopened = School.objects.open().filter(pk__in=[pk for pk, was in before.items() if was.is_closed])
    _put_back(reopened.exclude(successions__in=confirmed), report=report, by=by)
    links = confirmed.filter(Q(predecessor__in=before) | Q(successor__in=before))
    for link in links.for_listing():
        school = link.predecessor
        if text := _follow(link, before.get(school.pk, school), before.get(link.successor_id, link.successor), by=by):
            report.add("note", text, urn=school.urn)
            to = [*members.officers_of(school.authority), *members.leaders_of(school)]
            outbox.tell(text, to=to, about=school, must_act=True, by=by)
    _say_what_stopped(before, by=by)


def _say_what_stopped(before, *, by):
    """Tell the leaders and groups of each school that is still open, though the last day that it had `before` has
    passed. What ended then isn't brought back: the other schools may have made other plans."""
    today = timezone.localdate()
    passed = [pk for pk, was in before.items() if was.closes_on and was.closes_on < today]
    for school in School.objects.open().filter(pk__in=passed).exclude(closes_on__lt=today):
        was = before[school.pk]
        if was.is_closed or school.successions.confirmed().exists():
            text = (
                f"{school} is still open, but the portal had {short_day(was.closes_on)} as its last day. Any "
                "contracts, shared staff, cover and lending that stopped then don’t start again by themselves, and "
                "nothing is charged for them. Please agree with the other schools what to set up again"
            )
            memberships = [*school.memberships.not_ended().select_related("group"), *_ended_lately([school])]
            groups = {each.group for each in memberships}
            to = [*members.leaders_of(school), *(person for group in groups for person in members.organisers(group))]
            outbox.tell(text, to=to, about=school, must_act=True, by=by)


def _follow(link, school_before, successor_before, *, by):
    """Move the memberships of a confirmed `link` to its new day. Returns what people must know, if anything."""
    school, successor = link.predecessor, link.successor
    if school.status == School.Status.OPEN and school_before.status != School.Status.OPEN:
        return (
            f"The register no longer says that {school} closes. If it stays open, put it back into its groups, and "
            f"check whether {successor} should join them. People’s roles here still end, so invite its head teacher "
            "and business manager again, and renew its governors’ terms"
        )
    if link.leaves_open(school_before):  # the two never changed places
        return _follow_opening(link, successor_before.opened_on, by=by)
    was, day = _day_of_move(school_before, successor_before), _day_of_move(school, successor)
    if school_before.is_closed or not was or day in (None, was):
        return ""
    if link.split_off_earlier and not successor.memberships.filter(starts_on=was).exists():
        return ""  # it joined beside the old school, and takes nobody's place
    _move(link, was, day, by=by)
    return (
        f"{successor} now takes the place of {school} on {short_day(day)}, not on {short_day(was)}. Their groups "
        "follow the new day. Contracts with suppliers and people’s roles don’t: please check them at both schools"
    )


def _follow_opening(link, was, *, by):
    """If the school that splits off no longer opens on the day `was`, let it join the old school's groups on its new
    day instead. Returns what people must know, if anything."""
    school, day, groups = link.successor, link.successor.opened_on, []
    if not was or day in (None, was):
        return ""
    for old in link.predecessor.memberships.not_ended().select_related("group").order_by("group__name", "pk"):
        for new in school.memberships.filter(group=old.group, starts_on=max(was, old.starts_on)):
            starts_on = min(max(day, old.starts_on), new.ends_on or date.max)
            if starts_on != new.starts_on and _save_unless_rejoined(new, starts_on=starts_on):
                text = f"noted that {school} now joins {old.group} on {short_day(starts_on)}"
                history.record(text, by=by, group=old.group, school=school)
                if starts_on == day:
                    groups.append(str(old.group))
    joins = f", so it joins {listed(groups)} then" if groups else ""
    return (
        f"{school} now opens on {short_day(day)}, not on {short_day(was)}{joins}. Please check when it joins "
        f"{'any other' if groups else 'its'} groups, and people’s roles at both schools"
    )


def _put_back(schools, *, report, by):
    """Put `schools` back into the groups that they left in the last year because the register had them as closed."""
    for membership in _ended_lately(schools):
        text = f"{membership.school} is back in {membership.group}, because it isn’t closed after all"
        as_before = {"ends_on": membership.would_end_on, "ended_with_school": False, "closing_told_on": None}
        if _save_unless_rejoined(membership, **as_before):
            report.add("note", text, urn=membership.school.urn)
            history.record(f"noted that {text}", by=by, group=membership.group, school=membership.school)
            outbox.tell(text, to=members.organisers(membership.group), about=membership.group, by=by)


def _ended_lately(schools):
    """The memberships of open groups that ended in the last year because one of `schools` closed."""
    ended = Membership.objects.filter(school__in=schools, ended_with_school=True, group__closed_at=None)
    return ended.filter(ends_on__gt=timezone.localdate() - LONG_BEFORE).select_related("school", "group").order_by("pk")


def _move(link, was, day, *, by):
    """Let the two schools of `link` change places in their groups on `day`, where they did on the day `was`."""
    school, successor = link.predecessor, link.successor
    others = school.successions.confirmed().exclude(successor=None).for_listing()
    first = min(_day_of_move(school, each.successor) or was for each in others)
    ended = school.memberships.filter(ended_with_school=True).select_related("group").order_by("pk")
    for old in ended:
        _save_unless_rejoined(old, ends_on=max(min(first, old.would_end_on or first), old.starts_on))
        for new in successor.memberships.filter(group=old.group, starts_on=max(was, old.starts_on)):
            _save_unless_rejoined(new, starts_on=min(max(day, old.starts_on), new.ends_on or date.max))
        text = f"noted that {successor} now takes the place of {school} on {short_day(day)}"
        history.record(text, by=by, group=old.group, school=school)


def _save_unless_rejoined(membership, **values):
    """Save `values`, unless the school has joined the group again meanwhile; return whether they were saved."""
    for name, value in values.items():
        setattr(membership, name, value)
    try:
        membership.validate_constraints()
    except ValidationError:
        return False
    membership.save(update_fields=values)
    return True


def resume_memberships(schools, *, report, by):
    """Take back that memberships of `schools` ended when they closed, if their successors are all not in the portal
    yet."""
    _lock_groups_of(schools)
    ended = Membership.objects.filter(school__in=_awaited_successors(schools), ended_with_school=True)
    for membership in ended.select_related("school", "group").order_by("pk"):
        if _save_unless_rejoined(membership, ends_on=membership.would_end_on, ended_with_school=False):
            text = f"{membership.school} stays in {membership.group} until its successor is in the register"
            report.add("gap", text, urn=membership.school.urn)
            history.record(f"noted that {text}", by=by, group=membership.group, school=membership.school)


def _awaited_successors(schools):
    """{school's id: URNs of its successors} for those of `schools` of whose successors none is in the portal."""
    found = {}
    for link in Succession.objects.not_dismissed().filter(predecessor__in=schools).order_by("successor_urn"):
        found.setdefault(link.predecessor_id, []).append(link)
    return {
        school: [link.successor_urn for link in links]
        for school, links in found.items()
        if not any(link.successor_id for link in links)
    }


def _end(membership, ends_on, *, by):
    if not membership.ended_with_school:
        membership.would_end_on = membership.ends_on
    membership.ends_on, membership.ended_with_school = ends_on, True
    membership.save(update_fields=["ends_on", "would_end_on", "ended_with_school"])
    school, group = membership.school, membership.group
    last_day = short_day(ends_on - ONE_DAY)
    text = f"ended the membership of {school} in {group} after {last_day}: it closed or was followed by another"
    history.record(text, by=by, group=group, school=school)


def _lock_groups_of(schools):
    """Whoever else would change the schools of these schools' groups waits."""
    list(Group.objects.locked().filter(pk__in=Membership.objects.filter(school__in=schools).values("group")))
