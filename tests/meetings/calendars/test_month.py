"""A sheet of the calendar, with meetings and holidays."""

from datetime import UTC, date, datetime, time

import pytest

from meetings import actions
from meetings.calendars import month
from meetings.models import Meeting
from meetings.terms import actions as terms_actions
from meetings.terms import closures
from meetings.terms.reading import TermDates
from tests import factories
from tests.pages import words

DATES = "2 November to 18 December 2026\n4 January to 12 February 2027\n22 February to 25 March 2027"


@pytest.fixture
def terms(cast):
    terms_actions.set_terms(cast.ashworth, TermDates(DATES, near=date(2026, 11, 23)).terms, by=cast.officer)


@pytest.fixture
def sheet(cast, terms):
    """The weeks of 14 December to 5 February, each in a few words."""
    for school in (cast.moss_bank, cast.brook_lane):
        terms_actions.set_closed_days(school, {date(2027, 1, 4): "INSET"}, by=cast.officer)
    terms_actions.set_closed_days(cast.moss_bank, {date(2027, 1, 8): "boiler"}, by=cast.officer)

    def shown():
        schools = [cast.moss_bank, cast.brook_lane]
        first, last = date(2026, 12, 17), date(2027, 1, 14)
        closed = closures.around(schools, first, last)
        weeks = month.sheet(first, last, meetings=Meeting.objects.all(), closed=closed)
        return [str(week.band) if week.band else [_words(day) for day in week.days] for week in weeks]

    return shown


def _words(day):
    said = [str(day.on.day), day.why_closed or day.note, *map(str, day.meetings)]
    return " ".join(filter(None, said)) + "!" * len(day.closed)


def test_weeks_in_which_all_schools_are_closed_are_one_band(sheet, meeting):
    assert sheet() == [
        ["14", "15", "16", "17", "18 term ends"],
        "21 December to 1 January, Christmas holidays",
        ["4 INSET!!", "5 term starts", "6", "7", "8!"],
        ["11", "12", "13", "14 Spring meeting", "15"],
    ]


def test_a_meeting_at_a_weekend_in_the_holidays_is_shown_below_their_band(cast, sheet, draft):
    at = datetime(2026, 12, 27, 10, tzinfo=UTC)
    actions.schedule(draft(starts_at=at, ends_at=at.replace(hour=11)), by=cast.organiser)

    assert sheet()[1] == "21 December to 1 January, Christmas holidays"
    assert sheet()[2][4:] == ["25 Christmas holidays!!", "26", "27 Spring meeting"]


@pytest.mark.parametrize(
    ("day", "change"),
    [
        (date(2026, 12, 11), ""),
        (date(2026, 12, 16), "Term ends on Friday"),
        (date(2026, 12, 17), "Term ends tomorrow"),
        (date(2026, 12, 18), "Term ends today"),
        (date(2026, 12, 29), "Term starts on Monday 4 January"),
        (date(2027, 1, 3), "Term starts tomorrow"),
    ],
)
def test_the_weeks_ahead_say_when_term_ends_and_starts(cast, terms, now, day, change):
    now.move_to(datetime.combine(day, time(9), UTC))

    ahead = month.ahead([], schools=[cast.moss_bank])

    assert ahead.next_change([cast.moss_bank]) == change
    assert ahead == month.ahead([], schools=[], authorities=[cast.ashworth.pk])


def test_the_name_of_a_month_stands_where_it_begins(cast, terms, now):
    now.move_to(datetime(2026, 12, 17, 9, tzinfo=UTC))

    assert month.ahead([], schools=[cast.moss_bank]).named == [date(2027, 1, 4), date(2027, 2, 1)]

    now.move_to(datetime(2027, 1, 2, 9, tzinfo=UTC))

    assert month.ahead([], schools=[cast.moss_bank]).named == [date(2027, 1, 4), date(2027, 2, 1)]


def test_a_closed_day_in_the_holidays_does_not_end_a_term(cast, terms, now):
    now.move_to(datetime(2026, 12, 31, 9, tzinfo=UTC))
    cast.moss_bank.closed_days.create(day="2026-12-31", reason="site closed")

    assert month.ahead([], schools=[cast.moss_bank]).next_change([cast.moss_bank]) == "Term starts on Monday"


def test_someone_at_two_schools_reads_where_term_starts_later(cast, terms, now, sign_in):
    factories.post(cast.organiser, cast.moss_bank, "sbm")
    cast.brook_lane.closed_days.create(day="2027-01-04", reason="INSET day")
    now.move_to(datetime(2026, 12, 31, 9, tzinfo=UTC))

    assert "Term starts on Monday, except at Brook Lane." in words(sign_in(cast.organiser).get("/"))


def test_term_ends_before_an_inset_day_of_all_ones_schools(cast, terms, now):
    cast.moss_bank.closed_days.create(day="2026-12-18", reason="INSET day")
    now.move_to(datetime(2026, 12, 15, 9, tzinfo=UTC))

    assert month.ahead([], schools=[cast.moss_bank]).next_change([cast.moss_bank]) == "Term ends on Thursday"


@pytest.mark.parametrize(("today", "change"), [(date(2027, 7, 15), "Term ends tomorrow"), (date(2027, 8, 10), "")])
def test_no_first_day_of_term_is_made_up_while_next_years_dates_are_missing(cast, now, today, change):
    cast.ashworth.terms.create(first_day="2027-06-07", last_day="2027-07-16")
    now.move_to(today)

    assert month.ahead([], schools=[cast.moss_bank]).next_change([cast.moss_bank]) == change
