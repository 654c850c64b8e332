"""A new academy has no pupils in the register until its first census, so those of its old school count."""

from clusters.models import Succession


def fill_in_pupils(schools, *, count_once=False):
    """Set `pupils` and `fsm_percent` on each of `schools` that has no pupils, from the schools that it replaces.
    With `count_once`, skip an academy whose old school is in `schools`. Nothing is saved.
    Returns {school that was filled in: its old schools}."""
    uncounted = [school for school in schools if school.pupils is None and not school.is_partner]
    if not uncounted:
        return {}
    standing = Succession.objects.not_dismissed()
    old_schools = standing.filter(successor__in=uncounted).values("predecessor")
    links = list(standing.filter(predecessor__in=old_schools).select_related("predecessor"))
    filled = {}
    for school in uncounted:
        old = {link.predecessor for link in links if link.successor_id == school.pk}
        if count_once and not old.isdisjoint(schools):
            continue
        if old and all(_takes_all(school, link) for link in links if link.predecessor in old):
            school.pupils = sum(each.pupils for each in old)
            school.census_on = min(filter(None, (each.census_on for each in old)), default=None)
            if school.pupils and school.fsm_percent is None and None not in {each.fsm_percent for each in old}:
                school.fsm_percent = sum(each.fsm_percent * each.pupils for each in old) / school.pupils
            filled[school] = old
    return filled


def _takes_all(school, link):
    """Whether all pupils of the old school of `link` are known to go to `school`."""
    is_whole = link.successor_id == school.pk and not link.is_split
    return is_whole and link.confirmed_at and link.predecessor.pupils is not None
