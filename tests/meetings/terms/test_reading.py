"""Days are read as councils and schools write them."""

import io
import re
from datetime import date

import pytest

from meetings.terms.calendar_file import events_in
from meetings.terms.days import closed_days_in
from meetings.terms.reading import TermDates

TODAY = date(2026, 11, 23)
AUTUMN = ["1 September to 23 October 2026", "2 November to 18 December 2026"]
YEAR = [
    *AUTUMN,
    "4 January to 12 February 2027",
    "22 February to 25 March 2027",
    "12 April to 28 May 2027",
    "7 June to 20 July 2027",
]

WHOLE_TERMS = """
- Autumn term 2026
Term Starts: Tuesday 1 September 2026
Half Term Holiday: Monday 26 October 2026 to Friday 30 October 2026
Term Ends: Friday 18 December 2026
End of Term Holiday: Monday 21 December 2026 to Friday 1 January 2027
- Spring term 2027
Term Starts: Monday 4 January 2027
Half Term Holiday: Monday 15 February 2027 to Friday 19 February 2027
Term Ends: Thursday 25 March 2027
- Summer term 2027
Term Starts: Monday 12 April 2027
May Day: Monday 3 May 2027
Half Term Holiday: Monday 31 May 2027 to Friday 4 June 2027
Term Ends: Tuesday 20 July 2027
Summer Holiday Starts: Wednesday 21 July 2027
"""
WITHOUT_YEARS = """
Autumn Term 2026
Starts: Tuesday 1st September
Half Term: Monday 26th to Friday 30th October
Ends: Friday 18th December
Spring Term 2027
Starts: 4th January
Half term 15-19 February
Ends: Thursday 25th March
Summer Term
Starts: Monday 12th April
Half term: 31 May – 4 June
Ends: Tuesday 20th July
"""
SIX_TERMS = """
2026/27\tFrom\tTo
Term 1\tTuesday 1 September\tFriday 23 October
Term 2\tMonday 2 November\tFriday 18 December
Term 3\tJan 4th\tFeb 12th
Term 4\t22/02/2027\t25/03/2027
Term 5\tMonday 12 April 2027\tFriday 28 May 2027
Term 6 - 7 June to 20 July
"""
PROSE = """
The autumn term starts on Tuesday 1 September 2026 and ends on Friday 18 December 2026 (half term from Monday 26 October
to Friday 30 October 2026).
"""
OPEN_AND_CLOSED = """
Schools open\tTuesday 1 September 2026
Schools close\tFriday 23 October 2026
Schools reopen\tMonday 2 November 2026
Schools close\tFriday 18 December 2026
"""
HOLIDAYS_ALONE = """
Schools return on 1 September 2026
Half term holiday: 26 October 2026 to 30 October 2026
Christmas holiday: 21 December 2026 to 1 January 2027
"""
CLOSES_AND_REOPENS = """
Schools return on 1 September 2026
\tCloses\tRe-opens
October half term\tFriday 23 October 2026\tMonday 2 November 2026
Christmas\tFriday 18 December 2026\tMonday 4 January 2027
"""
CORRECTED = """
Autumn term: Tuesday 1 September to Friday 16 October 2026
Autumn term: Monday 2 November to Friday 18 December 2026
Autumn term: Tuesday 1 September to Friday 23 October 2026
"""


def short(term):
    """ "1 September to 23 October 2026"."""
    return f"{term.first_day:%-d %B} to {term.last_day:%-d %B %Y}"


def read(text):
    return TermDates(text, near=TODAY)


@pytest.mark.parametrize(
    ("text", "terms"),
    [
        (WHOLE_TERMS, YEAR),
        (WITHOUT_YEARS, YEAR),
        (SIX_TERMS, YEAR),
        (PROSE.replace("October\nto", "October to"), AUTUMN),
        (OPEN_AND_CLOSED, AUTUMN),
        (HOLIDAYS_ALONE, AUTUMN),
        (CLOSES_AND_REOPENS, AUTUMN),
        (CLOSES_AND_REOPENS.replace("\tCloses", "Please note. " * 50 + "\tCloses"), AUTUMN),
        (CORRECTED, AUTUMN),
    ],
    ids=[
        "whole terms",
        "no years",
        "six terms",
        "prose",
        "open, closed",
        "holidays alone",
        "closes, reopens",
        "long heading",
        "corrected",
    ],
)
def test_terms_are_read_as_councils_write_them(text, terms):
    found = read(text)

    assert [short(term) for term in found.terms] == terms
    assert found.left_out == []


def test_terms_read_as_they_are_shown():
    shown = "\n".join(map(str, read(WHOLE_TERMS + "Term: 6 to 10 September 2027").terms))

    assert "Autumn term: Monday 6 September to Friday 10 September 2027" in shown
    assert "\n".join(map(str, read(shown).terms)) == shown


@pytest.mark.parametrize(
    ("line", "why"),
    [
        ("INSET day: Friday 4 September 2026", "Each school adds its own INSET days"),
        ("Half term: Monday 12 Febuary to Friday 16 February", "We can’t read “Monday 12 Febuary”"),
        ("Half term: 12 Febuary to 16 February", "We can’t read “12 Febuary”"),
        (
            "Autumn term: 4 September 2028 to 19 December 2029",
            "That’s more than a year. Check the weekdays and the years",
        ),
        ("Monday 22 February to Friday 24 March", "That’s more than a year. Check the weekdays and the years"),
        ("Term ends: Tuesday 31 September 2026", "There is no Tuesday 31 September 2026"),
        ("Term ends: Monday 17 July 2026", "17 July 2026 is a Friday"),
        ("Open evening: 8 October 2026, 6pm", ""),
        ("Governors’ visit: 8 October 2026", "Say whether a term starts or ends on that day"),
    ],
)
def test_lines_that_are_not_clear_are_left_out_with_the_reason(line, why):
    found = read(f"{OPEN_AND_CLOSED}\n{line}")

    assert [short(term) for term in found.terms] == AUTUMN
    assert found.left_out == ([(line, why)] if why else [])


def test_a_calendar_file_tells_terms_holidays_and_closed_schools():
    events = [
        ("20261026", "20261031", "Half term"),
        ("20260901", "20261219", "Autumn term"),
        ("20261012", "20261013", "Schools closed"),
    ]
    lines = [
        f"BEGIN:VEVENT\nDTSTART;VALUE=DATE:{a}\nDTEND;VALUE=DATE:{b}\nSUMMARY:{c}\nEND:VEVENT" for a, b, c in events
    ]
    file = io.BytesIO("\n".join(["BEGIN:VCALENDAR", *lines, "END:VCALENDAR"]).encode())

    found = read("\n".join(events_in(file.read())))

    assert [short(term) for term in found.terms] == [
        "1 September to 9 October 2026",
        "13 October to 23 October 2026",
        "2 November to 18 December 2026",
    ]


@pytest.mark.parametrize(
    ("text", "closed"),
    [
        ("4 January, 12 February INSET", {"2027-01-04": "INSET", "2027-02-12": "INSET"}),
        ("Inset days: 4th and 5th January 2027", {"2027-01-04": "INSET", "2027-01-05": "INSET"}),
        ("Friday 5 to Monday 8 March, new boiler", {"2027-03-05": "new boiler", "2027-03-08": "new boiler"}),
        ("12.2.27\n6 May (polling day)", {"2027-02-12": "INSET", "2027-05-06": "polling day"}),
        ("4 January INSET and 12 February INSET", {"2027-01-04": "INSET", "2027-02-12": "INSET"}),
        ("22 March\t19 April\t7 June", {"2027-03-22": "INSET", "2027-04-19": "INSET", "2027-06-07": "INSET"}),
        ("Wednesday 5 January 2028\n6.1.28", {"2028-01-05": "INSET", "2028-01-06": "INSET"}),
        ("4 January: INSET, boiler", {"2027-01-04": "INSET, boiler"}),
    ],
)
def test_closed_days_are_read_as_schools_write_them(text, closed):
    assert closed_days_in(text, today=TODAY) == {date.fromisoformat(day): why for day, why in closed.items()}


@pytest.mark.parametrize(
    ("text", "problem"),
    [
        ("Easter", "We can’t read the day in “Easter”. Write it like 4 January"),
        ("12 Febuary, 22 March INSET", "We can’t read “12 Febuary”"),
        ("Saturday 9 January", "Saturday 9 January 2027 is at a weekend, when schools are closed anyway"),
        ("Wednesday 5 January", "Do you mean Wednesday 5 January 2028? Add the year, and check any weekday"),
        (
            "4 January 2027, Wednesday 5 January",
            "Do you mean Wednesday 5 January 2028? Add the year, and check any weekday",
        ),
        (
            "4/1/27, Wednesday 5 January",
            "Do you mean Wednesday 5 January 2028? Add the year, and check any weekday",
        ),
        ("4 January 2027 to 4 January 2028", "Check the years in “4 January 2027 to 4 January 2028”"),
        (
            "Friday 12 Feb, snow day maybe 3 May",
            "We can’t tell which day is closed for which reason in “Friday 12 Feb, snow day maybe 3 May”. Start a new "
            "line for each",
        ),
        (f"4 January, {'x' * 61}", f"Shorten “{'x' * 61}” to 60 characters or fewer"),
    ],
)
def test_closed_days_that_are_not_clear_are_refused(text, problem):
    with pytest.raises(ValueError, match=re.escape(problem)) as refusal:
        closed_days_in(text, today=TODAY)
    assert str(refusal.value) == problem


@pytest.mark.parametrize(
    ("line", "days"),
    [
        ("4 January 2027 28 staff at training", ["2027-01-04"]),
        ("4 January 12 noon", ["2027-01-04"]),
        ("4 January 27 January", ["2027-01-04", "2027-01-27"]),
        ("23 November, no heating", ["2026-11-23"]),
        ("4 January, 21 July INSET", ["2027-01-04", "2027-07-21"]),
        ("21 July, 4 January INSET", ["2027-01-04", "2027-07-21"]),
        ("INSET day 3 - Friday 12 February 2027", ["2027-02-12"]),
        ("INSET 3 – Friday 12 February", ["2027-02-12"]),
        ("INSET day 4-5 January", ["2027-01-04", "2027-01-05"]),
        ("INSET 4 - 5 January", ["2027-01-04", "2027-01-05"]),
        ("Monday 4 - 5 January", ["2027-01-04", "2027-01-05"]),
    ],
)
def test_closed_days_are_the_next_of_that_name_and_no_number_that_counts_them(line, days):
    assert sorted(map(str, closed_days_in(line, today=date(2026, 11, 23)))) == days


@pytest.mark.parametrize(
    ("pasted", "terms"),
    [
        (f"{WHOLE_TERMS}Summer Holiday Ends: Tuesday 31 August 2027", YEAR),
        (f"{WHOLE_TERMS}Autumn term starts: Wednesday 1 September 2027", YEAR),
        ("Autumn term: 1 September to 18 December 2026\nMid-term: 26 to 30 October 2026", AUTUMN),
        (
            "Term starts: 1 September 2026\nTerm ends: 18 December 2026\n"
            "Half term starts: 26 October 2026\nHalf term ends: 30 October 2026",
            AUTUMN,
        ),
        ("Spring 1 - 4 January to 12 February 2027\nSpring 2 - 22 February to 25 March 2027", YEAR[2:4]),
    ],
    ids=["summer ends", "autumn starts", "mid-term", "half term below", "numbered halves"],
)
def test_holidays_are_never_taken_for_a_term(pasted, terms):
    assert [short(term) for term in TermDates(pasted, near=date(2026, 11, 23)).terms] == terms


@pytest.mark.parametrize(
    ("line", "sentence"),
    [
        ("INSET 3 - 12 February", "can’t tell whether 3 is a date"),
        ("INSET day 1 - 2 September", "can’t tell whether 1 is a date"),
        ("INSET day 3, 12 February", "can’t tell whether 3 is a date"),
        ("4 Jan ’28", "whether 28 is the year"),
        ("4 Jan 28 Inset 2027/28", "whether 28 is the year"),
        ("4 Jan 28", "whether 28 is the year"),
        ("INSET 4 January 27, boiler", "whether 27 is the year"),
        ("22 - 25 November no heating", "The first must be today or later"),
    ],
)
def test_closed_days_are_not_guessed(line, sentence):
    with pytest.raises(ValueError, match=sentence):
        closed_days_in(line, today=date(2026, 11, 23))


HOLIDAYS_BELOW = """Term dates 2026/27
Autumn term\t1st Sept – 18th Dec
Spring term\t4th Jan – 25th March
Summer term\t12th April – 20th July
Autumn Half Term\t26th Oct – 30th Oct
Christmas Holiday\t21st Dec – 1st Jan
Spring Half Term\t15th Feb – 19th Feb
Summer Half Term\t31st May – 4th June"""
CLOSURES = """Re-open on\tTuesday 1 September 2026
Mid term closure\tMonday 26 October – Friday 30 October 2026 (inclusive)
Closure after school on\tFriday 18 December 2026"""
OPENS_FIRST = """\tCloses\tRe opens
Autumn term\t\tTuesday 1st September 2026
October half term\tFriday 23rd October 2026\tMonday 2nd November 2026
Christmas\tFriday 18th December 2026\tMonday 4th January 2027"""


@pytest.mark.parametrize(
    ("pasted", "terms"),
    [
        (HOLIDAYS_BELOW, YEAR),
        (HOLIDAYS_BELOW.partition("Autumn Half")[0] + "Half terms: 26 to 30 Oct, 15 to 19 Feb, 31 May to 4 June", YEAR),
        ("Term 1 2027/28: 6 September to 22 October", ["6 September to 22 October 2027"]),
        (CLOSURES, AUTUMN),
        (OPENS_FIRST, AUTUMN),
        ("Autumn 2027\t2nd Sept – 17th Dec", ["2 September to 17 December 2027"]),
        ("Term\tStart\tHalf term\tEnd\nAutumn\t1 September 2026\t26 to 30 October 2026\t18 December 2026", AUTUMN),
        ("Term\tStart\tEnd\tHalf term\nAutumn\t1 September 2026\t18 December 2026\t26 to 30 October 2026", AUTUMN),
    ],
    ids=[
        "holidays below",
        "half terms in one line",
        "school year in the name",
        "closures",
        "opens first",
        "year in the name",
        "half term between",
        "half term last",
    ],
)
def test_terms_are_read_from_tables(pasted, terms):
    assert [short(term) for term in read(pasted).terms] == terms


@pytest.mark.parametrize(
    "week",
    [
        "week commencing 26 October",
        "w/c Sunday 25 October",
        "Monday 26 October (one week)",
        "Sat 24th Oct for a week",
        "26 October 2026, 5 days",
        "26 October \u2010 30 October",
        "26 October \u200bto 30 October",
        "26 October up to and including 30 October",
    ],
)
def test_a_half_term_is_a_whole_week(week):
    found = read(f"Autumn term: 1 September to 18 December 2026\nHalf term: {week}")

    assert [short(term) for term in found.terms] == AUTUMN


@pytest.mark.parametrize("line", ["Half term: w/c 19 October (2 weeks)", "Half term starts 19 October for two weeks"])
def test_a_half_term_can_be_given_by_its_first_day_and_its_length(line):
    found = read(f"Term starts 1 September 2026\n{line}\nTerm ends 18 December")

    assert [short(term) for term in found.terms] == ["1 September to 16 October 2026", AUTUMN[1]]


@pytest.mark.parametrize(
    ("line", "length"),
    [
        ("Half term starts 24 October", "(9 days)"),
        ("Half term starts Wednesday 28 October", "(one week)"),
        ("Term ends 23 October\nOccasional holiday 19 October", "(one week before half term)"),
    ],
)
def test_other_lengths_close_no_school(line, length):
    def terms(line):
        found = read(f"Term starts 1 September 2026\n{line}\nTerm starts 2 November\nTerm ends 18 December")
        return [short(term) for term in found.terms]

    assert terms(f"{line} {length}") == terms(line)


def test_cancelled_and_repeated_events_of_a_calendar_file_close_no_school():
    events = [
        "DTSTART:20260901\nDTEND:20261024\nSUMMARY:Autumn term",
        "DTSTART:20261005\nDTEND:20261010\nSUMMARY:Half term\nSTATUS:CANCELLED",
        "DTSTART:20261012\nDTEND:20261013\nSUMMARY:Half term\nRRULE:FREQ=DAILY;COUNT=5",
    ]
    lines = ["BEGIN:VCALENDAR", *(f"BEGIN:VEVENT\n{event}\nEND:VEVENT" for event in events), "END:VCALENDAR"]

    found = read("\n".join(events_in("\n".join(lines).encode())))

    assert [short(term) for term in found.terms] == AUTUMN[:1]
    assert [why for _, why in found.left_out] == ["We can’t read dates that repeat. Write the first and the last day"]


@pytest.mark.parametrize(
    "then",
    [
        "School closed: 1 September\nTerm starts: 2 September\nTerm ends: 22 October",
        "Autumn half term 1: 2 September to 22 October",
        "Summer holiday: 21 July to 1 September\nOctober half term: 25 to 29 October",
    ],
)
def test_the_autumn_after_a_summer_term_is_of_the_same_year(then):
    assert [short(term) for term in read(WHOLE_TERMS + then).terms] == [*YEAR, "2 September to 22 October 2027"]


@pytest.mark.parametrize(
    ("head", "between"),
    [
        ("Starts\tHalf term starts\tHalf term ends\tEnds", "26 October\t30 October"),
        ("Half term starts\tHalf term ends\tHalf term starts\tHalf term ends", "23 October\t2 November"),
        ("First day\tMid-term start date\tMid-term end date\tLast day", "26 October\t30 October"),
        ("Half term starts\tHalf term ends\tSchool reopens\tTerm ends", "23 October\t2 November"),
        ("Half term starts\tHalf term ends\tBack to school\tTerm ends", "23 October\t2 November"),
        ("Half term starts\tHalf term ends\tPupils back\tTerm ends", "23 October\t2 November"),
        ("Term starts\tHalf term ends\tHalf term starts\tTerm ends", "23 October\t2 November"),
    ],
)
def test_a_table_may_have_four_columns(head, between):
    found = read(f"Term\t{head}\nAutumn\t1 September 2026\t{between}\t18 December 2026")

    assert [short(term) for term in found.terms] == AUTUMN


def test_the_year_may_stand_before_the_season():
    (term,) = read("2028 autumn term: 4 September to 15 December").terms

    assert term.first_day == date(2028, 9, 4)


def test_a_day_that_has_just_passed_isnt_taken_for_next_years():
    with pytest.raises(ValueError, match="Do you mean Tuesday 4 January 2028"):
        closed_days_in("4 January, 12 February INSET", today=date(2027, 1, 5))


def test_a_misspelt_half_term_does_not_replace_its_term():
    typo = "Haf term: 15 February to 19 February 2027"

    found = read(f"Spring term: 4 January to 25 March 2027\n{typo}")

    assert [(term.first_day, term.last_day) for term in found.terms] == [(date(2027, 1, 4), date(2027, 3, 25))]
    assert found.left_out == [(typo, "Those days are within another term. Do you mean half term?")]


@pytest.mark.parametrize(
    ("typed", "left_out"),
    [
        ("Autumn term 1 Sep - 18 Dec 2026 HT 26 Oct - 30 Oct", 0),
        ("T1 1 Sep 2026 - 23 Oct 2026 T2 2 Nov 2026 - 18 Dec 2026", 0),
        (f"Term 1: {AUTUMN[0]}\nTerm 2: {AUTUMN[1]}\nAutumn term: 1 Sep to 18 Dec 2026\nHalf term 26 to 30 October", 0),
        ("Autumn term: 1 September to 18 December 2026\nSpring term: 1 September 2026 to 25 March 2027", 1),
    ],
)
def test_only_what_is_lost_is_named_as_left_out(typed, left_out):
    assert len(TermDates(typed, near=TODAY).left_out) == left_out
