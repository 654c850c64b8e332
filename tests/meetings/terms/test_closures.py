"""Who is closed on which day, and what is said to whoever picks one."""

from datetime import UTC, date, datetime, timedelta

import pytest
from django.utils import timezone

from clusters.models import LocalAuthority
from meetings.terms import actions, closures
from tests import factories

CHRISTMAS, JANUARY, MAY_DAY = date(2026, 12, 21), date(2027, 1, 4), date(2027, 5, 3)


@pytest.fixture
def schools(cast):
    return [cast.moss_bank, cast.brook_lane]


@pytest.fixture
def inset(cast):
    actions.set_closed_days(cast.moss_bank, {JANUARY: "INSET"}, by=cast.member)


@pytest.mark.parametrize(
    ("day", "sentences"),
    [
        (date(2026, 12, 18), []),
        (CHRISTMAS, ["Both schools are closed on Monday 21 December: Christmas holidays."]),
        (date(2026, 12, 26), ["Saturday 26 December 2026 is at a weekend."]),
        (JANUARY, ["Moss Bank Primary School is closed on Monday 4 January: INSET."]),
        (date(2027, 2, 15), ["Both schools are closed on Monday 15 February: half term."]),
        (date(2027, 3, 26), ["Both schools are closed on Friday 26 March: Easter holidays."]),
        (MAY_DAY, ["Both schools are closed on Monday 3 May: bank holiday."]),
        (date(2027, 8, 2), ["Both schools are closed on Monday 2 August: summer holidays."]),
        (
            date(2027, 12, 20),
            ["We don’t have the term dates for Monday 20 December 2027. Check that the schools are open."],
        ),
    ],
)
def test_whoever_picks_a_day_is_warned(terms, inset, schools, day, sentences):
    assert closures.warnings(schools, day) == sentences


def test_one_sentence_names_all_the_days_beyond_the_terms_but_no_bank_holiday(terms, schools):
    assert closures.warnings(schools, date(2027, 12, 13), date(2028, 1, 3))[-1] == (
        "We don’t have the term dates for Monday 20 December 2027 to Friday 31 December 2027. "
        "Check that the schools are open."
    )
    assert closures.warnings(schools, date(2028, 5, 1)) == [
        "Both schools are closed on Monday 1 May 2028: bank holiday."
    ]


def test_a_council_without_any_term_dates_causes_no_warning_about_every_day(schools):
    assert closures.warnings(schools, date(2027, 12, 20)) == []


def test_whoever_picks_several_days_is_warned_once_for_each_reason(terms, inset, schools):
    assert closures.warnings(schools, date(2026, 12, 17), date(2027, 1, 5)) == [
        "Both schools are closed from 21 December to 1 January: Christmas holidays.",
        "Moss Bank Primary School is closed on Monday 4 January: INSET.",
    ]


def test_holidays_that_have_begun_are_named_whole(cast):
    today = timezone.localdate()
    monday = today - timedelta(days=today.weekday() + 7)
    for first, last in (-60, -3), (21, 60):
        days = {"first_day": monday + timedelta(days=first), "last_day": monday + timedelta(days=last)}
        cast.ashworth.terms.create(**days)

    assert closures.coming_up(cast.moss_bank)[0].first == monday


def test_across_authorities_each_school_has_its_own_holidays(cast, terms, schools):
    LocalAuthority.objects.filter(pk=cast.elsewhere.pk).update(nation="SCT")
    schools = [*schools, cast.far_away, factories.partner()]

    assert closures.warnings(schools, CHRISTMAS) == [
        "Moss Bank Primary School and Brook Lane Primary School are closed on Monday 21 December: Christmas holidays."
    ]
    assert closures.warnings(schools, date(2028, 8, 7)) == [
        "Far Away Primary School is closed on Monday 7 August 2028: bank holiday.",
        "We don’t have the term dates for Monday 7 August 2028. Check that the schools are open.",
    ]


def test_many_schools_are_counted(terms, schools):
    schools += [factories.partner(), *(factories.school() for _ in range(5))]
    assert closures.warnings(schools, CHRISTMAS)[0].startswith("All 7 schools are closed")

    schools += [factories.school(area=factories.authority("802", "Elsewhere")) for _ in range(5)]
    assert closures.warnings(schools, CHRISTMAS)[0].startswith("7 of the 12 schools are closed")


@pytest.mark.parametrize("count", [1, 5])
def test_it_takes_two_queries(terms, inset, schools, count, django_assert_num_queries):
    schools += [factories.school(area=factories.authority(f"80{n}", f"Area {n}")) for n in range(3, 3 + count)]

    with django_assert_num_queries(2):
        found = closures.by_school(schools, CHRISTMAS, MAY_DAY)

    assert found[schools[0].pk][JANUARY] == "INSET"


def test_what_comes_next_at_a_school(cast, terms, inset):
    assert [str(each) for each in closures.coming_up(cast.moss_bank)] == [
        "21 December to 1 January, Christmas holidays",
        "Monday 4 January, INSET",
        "15 to 19 February, half term",
        "26 March to 9 April, Easter holidays",
        "Monday 3 May, bank holiday",
    ]


def test_holidays_are_no_school_days_and_christmas_is_assumed_where_terms_are_missing(cast, terms):
    def after(authority):
        return closures.school_day_after(date(2026, 12, 17), 3, authority=authority)

    assert after(cast.ashworth) == date(2027, 1, 5)
    assert after(cast.elsewhere) == date(2027, 1, 4)


def test_the_next_school_day_is_one_on_which_the_school_itself_is_open(cast, terms):
    tomorrow = timezone.localdate() + timedelta(days=1)
    actions.set_closed_days(cast.moss_bank, {tomorrow: "INSET"}, by=cast.member)

    assert closures.next_school_day(cast.brook_lane) == tomorrow
    assert closures.next_school_day(cast.moss_bank) == tomorrow + timedelta(days=1)


def test_an_organisation_that_is_no_school_works_with_schools_when_these_are_open(cast, terms, now):
    now.move_to(datetime(2026, 12, 24, 9, tzinfo=UTC))

    assert closures.next_school_day(factories.partner(area=cast.ashworth)) == date(2027, 1, 4)
    assert closures.next_school_day(factories.partner(area=cast.elsewhere)) == date(2026, 12, 29)


def test_summer_holidays_follow_the_last_term_that_is_known(cast):
    cast.ashworth.terms.create(first_day=date(2027, 6, 7), last_day=date(2027, 7, 20))

    closed = closures.by_school([cast.moss_bank], date(2027, 7, 1), date(2027, 9, 30))[cast.moss_bank.pk]

    assert (min(closed), max(closed)) == (date(2027, 7, 21), date(2027, 8, 31))


@pytest.mark.parametrize(
    ("term_ends", "last_closed"), [(date(2027, 7, 16), date(2027, 8, 31)), (date(2027, 6, 25), date(2027, 8, 6))]
)
def test_the_summer_holidays_are_estimated_while_next_years_dates_are_missing(cast, term_ends, last_closed):
    cast.ashworth.terms.create(first_day="2027-06-07", last_day=term_ends)

    closed = closures.by_school([cast.moss_bank], term_ends, date(2027, 9, 30))[cast.moss_bank.pk]

    assert max(day for day, why in closed.items() if why == "probably holidays") == last_closed
