"""Import the register's file of links: who follows whom, proposed and never applied by itself.

The register names each link from either side or from both, with or without a date, sometimes in a circle. Its names
of schools go stale, so only URNs are read.
"""

from clusters.models import School, Succession
from clusters.register import rows
from clusters.successions import register as successions

FORWARDS = {"Successor", "Successor - merged", "Successor - amalgamated", "Successor - Split School"}
BACKWARDS = {"Predecessor", "Predecessor - merged", "Predecessor - amalgamated", "Predecessor - Split School"}
EITHER_WAY = "Result of Amalgamation"


def import_links(run, file, report):
    """Bring in what `file` says of the schools of `run`'s authorities."""
    held = {school.urn: school for school in School.objects.schools().select_related("authority").defer("names")}
    codes, links = run.authority_codes, {}
    for line, row, problem in file.rows():
        try:
            if problem:
                raise rows.BadRow(problem)
            own, other = rows.urn(row["URN"]), rows.urn(row["LinkURN"])
            if own == other:
                raise rows.BadRow("the school is linked to itself")
        except rows.BadRow as fault:
            report.refuse(str(fault), line=line, urn=row["URN"][:20])
            continue
        pair = _in_order(own, other, row["LinkType"], held)
        if pair is None:
            report.skip("Neither successor nor predecessor, such as a sixth form centre")
        elif pair[0] not in held or (codes and held[pair[0]].authority.code not in codes):
            report.skip("Of a school that the portal does not hold, or of another authority")
        else:
            _keep(links, pair, row, line, report)
    stored = {(link.predecessor_id, link.successor_urn): link for link in Succession.objects.all()}
    for (old, new), (link_type, linked_on, line) in links.items():
        values = {
            "link_type": link_type[:60],
            "linked_on": linked_on,
            "successor_id": getattr(held.get(new), "pk", None),
        }
        link = stored.get((held[old].pk, new)) or Succession(predecessor=held[old], successor_urn=new)
        if link.pk and all(getattr(link, name) == value for name, value in values.items()):
            report.count("unchanged")
            continue
        kind = "changed" if link.pk else "new"
        report.count(kind)
        report.add(kind, f"{new} follows {old}{': new facts' if link.pk else ''}", line=line, urn=old)
        for name, value in values.items():
            setattr(link, name, value)
        link.save()
    # A closed school whose successors are all missing goes back into the groups that it left when it closed.
    successions.resume_memberships({held[old] for old, _ in links}, report=report, by=run.started_by)


def _in_order(own, other, link_type, held):
    """(predecessor, successor), or None if the link says nothing of the kind."""
    if link_type in FORWARDS:
        return own, other
    if link_type in BACKWARDS:
        return other, own
    if link_type == EITHER_WAY:
        closed = [urn for urn in (own, other) if urn in held and held[urn].is_closed]
        if not closed and own in held and other in held:  # it is still to come
            closed = [urn for urn in (own, other) if held[urn].closes_on]
        if len(closed) == 1:
            return (own, other) if closed == [own] else (other, own)
    return None


def _keep(links, pair, row, line, report):
    """Keep a link as (type, day, line). If its other half was read before, keep the type of the successor and the day
    of whichever has one."""
    cell, day = row.get("LinkEstablishedDate", ""), None
    try:
        day = rows.day(cell)
    except ValueError as fault:
        report.add("note", f"LinkEstablishedDate “{cell[:20]}” {fault}: read as not known", line=line)
    link = (row["LinkType"], day, line)
    if pair in links:
        report.skip("The other half of a link already read")
        first, second = sorted([links[pair], link], key=lambda half: half[0] not in FORWARDS)
        link = (first[0], first[1] or second[1], first[2])
    elif pair[::-1] in links:
        report.add("note", f"{pair[0]} and {pair[1]} each follow the other", line=line, urn=pair[0])
    links[pair] = link
