"""A new academy has no pupils in the register until its first census, so those of its old school count."""

from clusters.models import Succession


def count_as_before(schools):
    """Give those of `schools` that have no number of pupils, without saving, that of the schools that they replace.
    Returns {each that got one: its old schools}. No query while all have their own."""
    uncounted, counted = [school for school in schools if school.pupils is None and not school.is_partner], {}
    links = Succession.objects.not_dismissed()
    earlier = links.filter(successor__in=uncounted).values("predecessor")
    links = list(links.filter(predecessor__in=earlier).select_related("predecessor")) if uncounted else []
    for school in uncounted:
        old = {link.predecessor for link in links if link.successor_id == school.pk}
        if old and all(_takes_all(school, link) for link in links if link.predecessor in old):
            school.pupils = sum(each.pupils for each in old)
            school.census_on = min(filter(None, (each.census_on for each in old)), default=None)
            counted[school] = old
    return counted


def _takes_all(school, link):
    """Whether all pupils of the old school of `link` are known to go to `school`."""
    is_whole = link.successor_id == school.pk and not link.is_split
    return is_whole and link.confirmed_at and link.predecessor.pupils is not None
