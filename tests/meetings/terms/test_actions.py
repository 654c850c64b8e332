"""Save terms and closed days."""

from datetime import date

import pytest

from clusters.models import HistoryLine
from home import actions as home
from meetings.models import ClosedDay, Term
from meetings.terms import actions
from meetings.terms.reading import TermDates
from tests import factories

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


def test_schools_and_organisers_hear_that_a_half_term_has_moved(cast, told, news_to):
    def spring(last, first):
        days = (date(2027, 1, 4), date(2027, 2, last)), (date(2027, 2, first), date(2027, 3, 25))
        return [Term(first_day=first_day, last_day=last_day) for first_day, last_day in days]

    factories.meeting(cast.cluster, cast.organiser, cast.moss_bank, day="2027-02-11")
    told()
    actions.set_terms(cast.ashworth, spring(12, 22), by=cast.officer)
    assert not told()

    actions.set_terms(cast.ashworth, spring(5, 15), by=cast.officer)

    heard = told()
    assert "8 to 12 February, now holidays; 15 to 19 February, now in term" in heard[cast.sbm.email][0]
    assert "The term dates have changed, so this is now in the holidays" in heard[cast.organiser.email]

    actions.set_terms(cast.ashworth, spring(12, 22), by=cast.officer)
    assert "this is now in the holidays" not in str(news_to(cast.organiser))


def test_whoever_runs_a_meeting_hears_that_its_host_is_closed(cast, news_to):
    factories.meeting(cast.cluster, cast.organiser, cast.moss_bank, day="2027-01-14")

    home.set_closed_days(cast.moss_bank, {date(2027, 1, 14): "INSET"}, by=cast.sbm)

    assert "is now closed on Thursday 14 January" in news_to(cast.organiser)[-1]

    home.set_closed_days(cast.moss_bank, {}, before={date(2027, 1, 14): "INSET"}, by=cast.sbm)
    (line,) = news_to(cast.organiser)
    assert "is open on Thursday 14 January" in line


def test_they_get_emails_if_the_meeting_is_soon(cast, emails_to, news_to):
    factories.meeting(cast.cluster, cast.organiser, cast.moss_bank, day="2026-11-24")
    tomorrow = {date(2026, 11, 24): "Boiler"}

    home.set_closed_days(cast.moss_bank, tomorrow, by=cast.sbm)
    home.set_closed_days(cast.moss_bank, {}, before=tomorrow, by=cast.sbm)

    closed, opened = emails_to(cast.organiser)
    assert "is now closed on Tuesday 24 November" in closed.text
    assert "is open on Tuesday 24 November" in opened.text
    assert news_to(cast.organiser) == []


def test_a_term_that_is_left_out_is_not_called_holidays(cast, told):
    spring = Term(first_day=date(2027, 1, 4), last_day=date(2027, 3, 25))
    summer = Term(first_day=date(2027, 4, 12), last_day=date(2027, 7, 20))
    actions.set_terms(cast.ashworth, [spring, summer], by=cast.officer)
    factories.meeting(cast.cluster, cast.organiser, cast.moss_bank, day="2027-04-22")

    actions.set_terms(cast.ashworth, [spring], by=cast.officer)

    heard = told()
    assert "12 April to 20 July, no term dates at the moment" in heard[cast.sbm.email][-1]
    assert "The term dates have changed, so this may now be in the holidays" in heard[cast.organiser.email]


def test_the_email_that_a_host_is_closed_expires_with_the_meeting(cast, emails_to):
    meeting = factories.meeting(cast.cluster, cast.organiser, cast.moss_bank, day="2026-11-24")
    meeting.refresh_from_db()

    home.set_closed_days(cast.moss_bank, {date(2026, 11, 24): "Flood"}, by=cast.sbm)

    email = emails_to(cast.organiser)[-1]
    assert email.expires_at == meeting.ends_at
    assert f"{cast.moss_bank} is now closed on Tuesday 24 November" in email.body


def test_whoever_booked_a_meeting_before_there_were_terms_hears_that_it_is_in_the_holidays(cast, news_to):
    for day in ("2027-02-09", "2027-02-16"):
        factories.meeting(cast.cluster, cast.organiser, cast.moss_bank, day=day, title=day)

    actions.set_terms(cast.ashworth, read("4 January to 12 February 2027\n22 February to 25 March"), by=cast.officer)

    assert news_to(cast.organiser) == [f"2027-02-16: {actions.IN_HOLIDAYS}"]
    assert news_to(cast.sbm) == []
