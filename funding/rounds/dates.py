"""When panels could meet: in the third week of each term or half term, a week after the last day to ask."""

from django.utils import timezone

from funding.models import Round
from funding.terms import terms_from
from meetings.terms.closures import school_day_after
from meetings.terms.models import Term

BEFORE_IT_CLOSES, BEFORE_THE_PANEL = 7, 5
"""School days."""


def suggested(budget, *, each_half_term):
    """New Rounds of `budget`, not saved, for the terms in which none is planned yet."""
    authority, day = budget.group.authority, max(budget.first_day, timezone.localdate())
    if each_half_term:
        terms = list(Term.objects.filter(authority=authority, last_day__gte=day, first_day__lte=budget.last_day))
    else:
        terms = [term for term in terms_from(authority, day, 6) if term.first_day <= budget.last_day]
    planned = list(budget.rounds.for_listing())
    rounds = []
    for term in terms:
        if any(term.first_day <= each.meets_on <= term.last_day for each in planned):
            continue
        closes_on = school_day_after(max(term.first_day, day), BEFORE_IT_CLOSES, authority=authority)
        panel_on = school_day_after(closes_on, BEFORE_THE_PANEL, authority=authority)
        if panel_on <= min(term.last_day, budget.last_day):
            rounds.append(Round(budget=budget, closes_on=closes_on, panel_on=panel_on))
    return rounds
