"""Schools with the same name, and what tells them apart: there are many called Sacred Heart."""

from collections import defaultdict

from clusters.models import Membership, School
from common.wording import comparable, short_school_name

DETAILS = ("town", "street", "postcode", "register_number")
"""A school says the first of these that none of its namesakes shares."""


def outdated():
    """The schools whose `told_apart_by` has to change, with the new value set but not saved.

    Namesakes matter where people meet both: they are in the same authority, or have been in groups of it."""
    columns = ("name", "local_name", "told_apart_by", "authority", "status", *DETAILS)
    schools = list(School.objects.still_named().only(*columns))
    areas = defaultdict(set, {school.pk: {school.authority_id} for school in schools})
    for pk, authority in Membership.objects.across_borders().values_list("school", "group__authority"):
        areas[pk].add(authority)
    names = {school.pk: comparable(short_school_name(school.plain_name.title())) for school in schools}
    called = defaultdict(list)
    for school in schools:
        for area in areas[school.pk]:
            called[names[school.pk], area].append(school)
    for school in schools:
        detail = _detail(school, [*called[names[school.pk], area] for area in areas[school.pk]])
        if detail != school.told_apart_by:
            school.told_apart_by = detail
            yield school


def _detail(school, namesakes):
    """What tells `school` from the rest of `namesakes`; empty if nothing does, or has to."""
    others = [other for other in namesakes if not _is_same_site(school, other)]
    if not others:
        return ""
    for field in DETAILS:
        own = getattr(school, field)
        if own and comparable(own) not in {comparable(getattr(other, field)) for other in others}:
            return own
    return ""


def _is_same_site(school, other):
    """An academy often keeps the name of the school that it was, and people think of them as one. The register may
    give it another postcode in the same street."""
    if school == other or (school.postcode and school.postcode == other.postcode):
        return True
    here, there = (comparable(f"{each.street} {each.town}") for each in (school, other))
    return bool(school.street) and here == there and school.is_closed != other.is_closed
