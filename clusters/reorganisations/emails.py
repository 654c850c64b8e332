"""Who is told about a reorganisation."""

from clusters import members
from clusters.permissions.table import ACCOUNTABLE
from outbox import actions as outbox


def asked(part, *, by):
    """The officers of the authority that takes something over are asked to agree, or to agree again."""
    to = members.officers_of(part.authority)
    outbox.send("clusters/reorganisations/emails/asked", to=to, about=part, by=by, part=part, plan=part.reorganisation)


def taken_back(part, *, reason, by):
    """The officers who made the plan hear at once that it can't take effect as things stand."""
    plan = part.reorganisation
    to, said = members.officers_of(plan.authority), {"part": part, "plan": plan, "reason": reason}
    outbox.take_back_ending(f" agreed for {part.authority}", about=plan)
    outbox.send("clusters/reorganisations/emails/taken_back", to=to, about=plan, by=by, may_repeat=True, **said)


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
