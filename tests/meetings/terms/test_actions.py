"""Save terms and closed days."""

from datetime import date

import pytest

from clusters.models import HistoryLine
from meetings.models import ClosedDay, Term
from meetings.terms import actions
from meetings.terms.reading import TermDates

FIRST, SECOND = date(2027, 1, 4), date(2027, 2, 12)


def saved(authority):
    return [str(term) for term in authority.terms.all()]


def read(text):
    return TermDates(text, near=date(2026, 11, 23)).terms


def test_saving_the_same_terms_twice_changes_nothing(cast, terms):
    before = list(Term.objects.values_list("pk", flat=True))

    actions.set_terms(cast.ashworth, terms, by=cast.officer)

    assert list(Term.objects.values_list("pk", flat=True)) == before
    assert HistoryLine.objects.filter(authority=cast.ashworth).count() == 1


def test_new_terms_replace_those_of_their_school_year_alone(cast, terms):
    *this_year, next_year = map(str, terms)

    actions.set_terms(cast.ashworth, read("6 September to 16 December 2027"), by=cast.officer)
    assert saved(cast.ashworth) == [*this_year, "Autumn term: Monday 6 September to Thursday 16 December 2027"]

    actions.set_terms(cast.ashworth, [terms[-1]], by=cast.officer)
    assert saved(cast.ashworth) == [*this_year, next_year]


def test_two_terms_that_overlap_are_refused(cast):
    overlapping = [Term(first_day=FIRST, last_day=SECOND), Term(first_day=SECOND, last_day=SECOND)]

    with pytest.raises(Exception, match="Two terms overlap"):
        actions.set_terms(cast.ashworth, overlapping, by=cast.officer)


def test_two_people_change_closed_days_and_nothing_is_lost(cast):
    school = cast.moss_bank
    actions.set_closed_days(school, {FIRST: "INSET"}, by=cast.member)

    actions.set_closed_days(school, {SECOND: "boiler"}, before={FIRST: "INSET"}, by=cast.member)
    actions.set_closed_days(
        school, {FIRST: "INSET", date(2027, 5, 6): "polling day"}, before={FIRST: "INSET"}, by=cast.sbm
    )

    assert dict(ClosedDay.objects.values_list("day", "reason")) == {SECOND: "boiler", date(2027, 5, 6): "polling day"}
    lines = HistoryLine.objects.filter(school=school).order_by("pk").values_list("text", flat=True)
    assert list(lines) == [
        "changed the closed days: closed on Monday 4 January, INSET",
        "changed the closed days: closed on Friday 12 February, boiler; open on Monday 4 January",
        "changed the closed days: closed on Thursday 6 May, polling day",
    ]
