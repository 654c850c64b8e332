"""What a group gets by a formula, from the figures in the register of schools."""

from common.money import pounds
from common.wording import count, listed


def work_out(schools, *, per_school=0, per_pupil=0, per_disadvantaged=0):
    """(pence, how) for `schools`, from the pence for each of them, for each pupil on roll and for each pupil eligible
    for free school meals: "7 schools at £500.00 and 1,940 pupils at £12.50". A partner, such as a college, isn't
    counted."""
    schools = [school for school in schools if not school.is_partner]
    pupils = sum(school.pupils or 0 for school in schools)
    eligible = sum(round((school.pupils or 0) * (school.fsm_percent or 0) / 100) for school in schools)
    parts = [
        (count(len(schools), "school"), len(schools), per_school or 0),
        (count(pupils, "pupil"), pupils, per_pupil or 0),
        (f"{count(eligible, 'pupil')} eligible for free school meals", eligible, per_disadvantaged or 0),
    ]
    parts = [part for part in parts if part[2]]
    how = listed([f"{who} at {pounds(pence)}" for who, _, pence in parts]) if parts else ""
    return sum(number * pence for _, number, pence in parts), how


def without_figure(schools, field):
    """The names of those of `schools` of which the register doesn't say `field`."""
    return sorted(school.short_name for school in schools if not school.is_partner and getattr(school, field) is None)
