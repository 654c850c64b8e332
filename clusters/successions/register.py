"""What the register's files change by themselves: memberships follow the days on which schools open and close."""

from datetime import date

from django.core.exceptions import ValidationError
from django.db.models import Q
from django.utils import timezone

from clusters import emails, history, members
from clusters.models import Membership, School, Succession
from clusters.successions.memberships import announce_closure, awaited_successors, end, ended_lately, lock_groups_of
from clusters.successions.models import ONE_DAY, day_of_move
from common.dates import short_day
from common.wording import listed
from outbox import actions as outbox


def end_memberships(closed, *, report, by):
    """End the memberships of the `closed` schools on the day after they closed. One whose successors are all not in the
    portal yet stays in its groups until one appears."""
    lock_groups_of(closed)
    schools, awaited = {school.pk: school for school in closed}, awaited_successors(closed)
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
            end(membership, ends_on, by=by)
            if not school.successions.not_dismissed().exists():
                announce_closure(membership, by=by)
            elif not was_known and (links := school.successions.confirmed().exclude(successor=None).for_listing()):
                # It joined this group after its conversion was confirmed, or it stayed in it after a split.
                if successors := _to_invite(links, group):
                    emails.school_left(membership, successors=successors, by=by)
                else:
                    announce_closure(membership, by=by)
            elif not was_known:
                emails.successor_awaited(membership, by=by)


def _to_invite(links, group):
    """The schools of `links` that take the place of a closed one and aren't in `group`."""
    inside = set(group.memberships.not_ended().values_list("school", flat=True))
    return [link.successor for link in links if link.successor_id not in inside and not link.split_off_earlier]


def follow_changes(before, *, report, by):
    """Let memberships follow where a file says something new of the day on which a school opens or closes. `before` is
    {school's id: the school as it was}."""
    lock_groups_of(list(before))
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
            memberships = [*school.memberships.not_ended().select_related("group"), *ended_lately([school])]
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
    was, day = day_of_move(school_before, successor_before), day_of_move(school, successor)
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
    for membership in ended_lately(schools):
        text = f"{membership.school} is back in {membership.group}, because it isn’t closed after all"
        as_before = {"ends_on": membership.would_end_on, "ended_with_school": False, "closing_told_on": None}
        if _save_unless_rejoined(membership, **as_before):
            report.add("note", text, urn=membership.school.urn)
            history.record(f"noted that {text}", by=by, group=membership.group, school=membership.school)
            outbox.tell(text, to=members.organisers(membership.group), about=membership.group, by=by)


def _move(link, was, day, *, by):
    """Let the two schools of `link` change places in their groups on `day`, where they did on the day `was`."""
    school, successor = link.predecessor, link.successor
    others = school.successions.confirmed().exclude(successor=None).for_listing()
    first = min(day_of_move(school, each.successor) or was for each in others)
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
    lock_groups_of(schools)
    ended = Membership.objects.filter(school__in=awaited_successors(schools), ended_with_school=True)
    for membership in ended.select_related("school", "group").order_by("pk"):
        if _save_unless_rejoined(membership, ends_on=membership.would_end_on, ended_with_school=False):
            text = f"{membership.school} stays in {membership.group} until its successor is in the register"
            report.add("gap", text, urn=membership.school.urn)
            history.record(f"noted that {text}", by=by, group=membership.group, school=membership.school)
