"""Who is told about a reorganisation."""

from clusters import members
from clusters.permissions.table import ACCOUNTABLE
from outbox import actions as outbox


def asked(part, *, by):
    """The officers of the authority that takes something over are asked to agree, or to agree again. Once the day has
    come they can't, so they're asked when there is another."""
    if part.agreed_at:
        _no_longer_agreed(part)
    if part.reorganisation.has_come:
        return
    to = members.officers_of(part.authority)
    outbox.send("clusters/reorganisations/emails/asked", to=to, about=part, by=by, part=part, plan=part.reorganisation)


def agreed(part, *, by):
    """The officers of the other councils read it in their daily summary, or in an email if the day is near."""
    plan = part.reorganisation
    _tell([plan, *_other_parts(part)], f"{by} agreed for {part.authority}", plan, by=by)


def taken_back(part, *, reason, by):
    """The officers of both councils hear at once why the plan can't take effect as things stand. Those of the other
    councils in it only learn that it waits."""
    plan, template = part.reorganisation, "clusters/reorganisations/emails/taken_back"
    _no_longer_agreed(part)
    said, planners = {"part": part, "plan": plan, "reason": reason}, set(members.officers_of(plan.authority))
    for about, to in (plan, planners), (part, set(members.officers_of(part.authority)) - planners):
        outbox.send(template, to=to, about=about, by=by, may_repeat=True, url=about.get_absolute_url(), **said)
    line = f"{part.authority} has taken back its agreement. Nothing moves unless it agrees again"
    _tell(_other_parts(part), line, plan, by=by)


def _no_longer_agreed(part):
    for row in [part.reorganisation, *_other_parts(part)]:
        outbox.take_back_ending(f" agreed for {part.authority}", about=row)


def _other_parts(part):
    return part.reorganisation.parts.of_others().for_guard().exclude(pk=part.pk)


def _tell(rows, line, plan, *, by):
    """Tell the officers of each of `rows`, which are `plan` or its parts."""
    for row in rows:
        to = members.officers_of(row.authority)
        outbox.tell(line, to=to, about=row, must_act=True, day=plan.takes_effect_on, by=by)


def missed(plan):
    """The officers of every council in `plan` hear, once for each day that was planned, that nothing has moved."""
    told = set()
    for row in [plan, *plan.parts.of_others().for_guard()]:
        to = set(members.officers_of(row.authority)) - told
        said = {"plan": plan, "url": row.get_absolute_url(), "is_planner": row == plan}
        outbox.send("clusters/reorganisations/emails/missed", to=to, about=row, once=f"{plan.takes_effect_on}", **said)
        told |= to


def done(part, *, officers, to_invite):
    """What came to the authority, for its officers, who can send the invitations `to_invite` again. The leaders of its
    schools read it in their daily summary."""
    said = {"part": part, "plan": part.reorganisation, "to_invite": to_invite}
    outbox.send("clusters/reorganisations/emails/done", to=officers, about=part, **said)
    moved = [school for school in [*part.open_schools, *part.its_partners] if not school.is_closed]
    leaders = members.holders_of(ACCOUNTABLE, moved)
    line = f"Its council is now {part.authority}, because councils were reorganised. It stays in its groups"
    outbox.tell_each(line, [(person, school) for school in moved for person in leaders[school.pk]])


def ended(division, *, officers):
    """Where everything is now, for those who looked after it until yesterday."""
    outbox.send("clusters/reorganisations/emails/ended", to=officers, about=division.plan, division=division)
