"""Read days from text as people write it: a line of term dates, or the days on which a school is closed.

"Monday 26 to Friday 30 October" is one range, "4 January and 12 February" are two days. A year that is left out follows
from the weekday and from the days around it.
"""

import re
from dataclasses import dataclass
from datetime import date, timedelta
from difflib import get_close_matches

from common import dates
from common.forms import MONTHS
from common.school_days import weekdays
from meetings.terms.models import ClosedDay

ELEVEN_WEEKS, ELEVEN_MONTHS, A_YEAR = timedelta(days=77), timedelta(days=335), timedelta(days=364)
LONGEST_REASON = ClosedDay._meta.get_field("reason").max_length

WEEKDAYS = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"]
WEEKDAY = r"(?:mon|tue(?:s)?|wed(?:nes)?|thu(?:rs?)?|fri|sat(?:ur)?|sun)(?:day)?\b[.,]*"
MONTH = rf"(?:{'|'.join(f'{name[:3]}(?:{name[3:]})?' for name in MONTHS)}|sept)\b"
NUMBER = r"\d\d?(?:st|nd|rd|th)?"
UNIT = r"(?:days?|weeks?|noon|midday|[ap]\.?m)\b"
DAY = re.compile(
    rf"""(?:\b(?P<weekday>{WEEKDAY})\s+)?(?<!\d)
    (?: (?P<number>{NUMBER})\ +(?:of\ +)?(?P<month>{MONTH})
      | (?P<month_first>{MONTH})\ +(?P<then_number>{NUMBER})(?!\d)
      | (?P<figures>\d\d?[./]\d\d?[./](?:20)?\d\d)(?!\d)
    )
    (?:,?\ +(?P<year>20\d\d)(?!\d))?""",
    re.IGNORECASE | re.VERBOSE,
)
# The "13" of "Monday 13 to Friday 17 October", whose month stands with the "17". Not the "1" of "Term 1".
WITHOUT_MONTH = re.compile(
    rf"""(?: (?<!term\ )(?<!terms\ ) | (?<=half[\ -]term\ ) ) (?<![\d/.])({NUMBER})(?!/\d\d?/)
    (?=(?: (?:\s*[,&/+-]\s* | \s+(?:to|and)\s+) (?:{WEEKDAY}\s+)? {NUMBER} ){{1,9}} \s+({MONTH}))""",
    re.IGNORECASE | re.VERBOSE,
)
# Other ways to write days, and how each is rewritten so that DAY can read it.
SPELLINGS = {
    "[\u2010-\u2015−]": "-",
    rf"(?<=\d )({MONTH})\.(?= *(?:-|to\b|20\d\d))": r"\1",  # 25 Oct. - 29 Oct.
    rf" *\({WEEKDAY}\)": "",  # 25 October (Mon)
    rf"\bthe ({NUMBER})\b": r"\1",  # Monday the 25th
    rf"\b({NUMBER}) of (?={MONTH})": r"\1 ",  # 25th to 29th of October
    rf"\bbetween ((?:{WEEKDAY} )?\d[^,]{{0,30}}?) and ": r"\1 to ",
    r"\b(20\d\d)-(\d\d)-(\d\d)\b": r"\3/\2/\1",  # 2027-10-25
    rf"\b(\d\d?)-({MONTH})-(?:20)?(\d\d)\b(?!-{MONTH})": r"\1 \2 20\3",  # 25-Oct-27
    rf"({NUMBER} )?\b({MONTH}) ({NUMBER})( *(?:[-&]|to|and) *)({NUMBER})(?![\w:./]| (?:{MONTH}|{UNIT}))": (  # Oct 25-29
        lambda found: found[0] if found[1] else found.expand(r"\2 \3\4 \2 \5")
    ),
}
SHORT_YEAR = re.compile(rf"\b({NUMBER} {MONTH}) (\d\d)\b(?! {MONTH})", re.IGNORECASE)
WITHOUT_YEAR = re.compile(r"(?<![\d/])(?!1/2\b)\d\d?/(?:0?[1-9]|1[0-2])\b")
# The "3" of "INSET day 3 - Friday 12 February" and the "2" of "Spring 2 - 22 February", which count things.
COUNTED = re.compile(
    rf"\b(?:(?:day|inset)\ \d(?=\ *[-,]\ *{WEEKDAY}) | (?:autumn|spring|summer)\ [12](?=\ *-))",
    re.IGNORECASE | re.VERBOSE,
)
# "INSET day 3 - 12 February", where the 3 may count or be a day.
UNCLEAR = re.compile(rf"\b(?:day|inset) (\d) *[-,] *(\d\d?)(?:st|nd|rd|th)? +{MONTH}", re.IGNORECASE)
SCHOOL_YEAR = re.compile(r"\b(20\d\d) *(?:/|-|–|to) *(?:20)?\d\d\b")
# What is left of a line where a day was misspelt: "Monday 12 Febuary".
MISSPELT = re.compile(rf"\b{WEEKDAY} +{NUMBER}\b(?: +[a-z]+)?", re.IGNORECASE)
NUMBER_AND_WORD = re.compile(rf"\b{NUMBER} +([a-z]+)", re.IGNORECASE)
# What stands between the first and the last day of a range.
TO = {"-", "to", "until", "till", "through", "through to", "up to and including"}
# A single word between two days, once each is replaced by "@". The first may lack its month.
WORD_BETWEEN = re.compile(rf"(?:@|(?<!term )\b{NUMBER})\s+([a-z]\w*)\s+(?=@)", re.IGNORECASE)
# Too short to be found by their likeness. Other short words are labels, such as "HT" and "T2".
MISTYPED_TO = {"o", "t", "ot", "t0", "ti", "tp", "ro", "yo"}
# Why a school is closed if nobody says more.
INSET = re.compile(r"(?:inset(?: days?)?)?", re.IGNORECASE)


@dataclass(frozen=True)
class Days:
    """Days in a line of text, and the words before them."""

    first: date
    last: date
    words: str


def days_in(line, *, near, to=TO, in_order=True):
    """The Days in a `line`, and what it says after the last. Years that are left out are those `near` a day or, where
    the days are `in_order` or one has its year, near the day before. Two days with one of the words `to` between them
    are a range.

    Raises ValueError, in a sentence, for a day that can't be read or doesn't exist.
    """
    line = _with_whole_years(line.replace("\xa0", " ").replace("\u200b", ""))
    for written, same in SPELLINGS.items():
        line = re.sub(written, same, line, flags=re.IGNORECASE)
    _refuse_unclear(line)
    line = WITHOUT_MONTH.sub(r"\1 \2", COUNTED.sub(r"\g<0>:", line))
    matches = list(DAY.finditer(line))
    if misspelt := _misspelt_in(DAY.sub("|", line)):
        raise ValueError(f"We can’t read “{misspelt[0]}”")
    _refuse_mistyped_to(line)
    if not matches and not SCHOOL_YEAR.search(line) and (figures := WITHOUT_YEAR.search(line)):
        raise ValueError(f"Write the month of “{figures[0]}” in words, or add its year")
    for match in matches:
        if match["year"] or match["figures"]:
            near, in_order = _date(match, near), True
            break
    found, end = [], 0
    for match in matches:
        day, words = _date(match, near), line[end : match.start()]
        before = found[-1] if found else None
        is_range = before and before.first == before.last and words.strip(" \t|*").lower() in to
        if is_range and day < before.first and not in_order:
            raise ValueError(f"Check the days up to {dates.short_day(day)}. The first must be today or later")
        if is_range and before.last < day:
            found[-1] = Days(before.first, day, before.words)
        else:
            found.append(Days(day, day, words))
        near, end = day if in_order else near, match.end()
    return found, line[end:]


def _with_whole_years(line):
    """ "21 Dec 2026 - 1 Jan 2027" for "21 Dec 26 - 1 Jan 27". After only one of its days, such a number may as well be
    another day, or say how many there are."""
    years = [int(year) for _, year in SHORT_YEAR.findall(line)]
    are_years = 1 < len(years) == len(DAY.findall(line)) and max(years) - min(years) <= 1
    return SHORT_YEAR.sub(r"\1 20\2", line) if are_years else line


def _refuse_unclear(line):
    """Raise ValueError where a number may be a date or may count INSET days. Two days in a row are dates, as in
    "INSET 4 - 5 January", unless the first stands apart after "day": "INSET day 1 - 2 September"."""
    if found := UNCLEAR.search(line):
        are_in_a_row = int(found[2]) == int(found[1]) + 1
        stands_apart = re.match(r"day \d[ ,]", found[0], re.IGNORECASE)
        if stands_apart or not are_in_a_row:
            raise ValueError(f"We can’t tell whether {found[1]} is a date in “{found[0]}”. Add its month, or remove it")


def _refuse_mistyped_to(line):
    """Raise ValueError for "26 October ot 30 October", which would be read as two single days."""
    for word in WORD_BETWEEN.findall(DAY.sub("@", line).lower()):
        if word in MISTYPED_TO or (word not in TO and get_close_matches(word, TO, cutoff=0.7)):
            raise ValueError(f"We can’t read “{word}” between two days. Write “to” or “and”")


def _misspelt_in(rest):
    """The match of what was meant as a day in the `rest` of a line, if any."""
    numbered = NUMBER_AND_WORD.finditer(rest)
    like_months = (match for match in numbered if get_close_matches(match[1].lower(), MONTHS, cutoff=0.75))
    return MISSPELT.search(rest) or next(like_months, None)


def _date(match, near):
    """The day that a `match` of DAY says."""
    if match["figures"]:
        number, month, year = map(int, re.split("[./]", match["figures"]))
        years = [year if year > 99 else 2000 + year]
    else:
        number = int(re.sub(r"\D", "", match["number"] or match["then_number"]))
        named = (match["month"] or match["month_first"])[:3].lower()
        month = next(at for at, name in enumerate(MONTHS, start=1) if name.startswith(named))
        years = [int(match["year"])] if match["year"] else [near.year, near.year - 1, near.year + 1]
    possible = [day for year in years if (day := _real(year, month, number))]
    weekday = WEEKDAYS.index(match["weekday"][:3].lower()) if match["weekday"] else None
    fitting = [day for day in possible if weekday in (None, day.weekday())]
    if not possible:
        raise ValueError(f"There is no {match[0].strip()}")
    if not fitting:
        raise ValueError(f"{dates.short_day(possible[0])} is a {possible[0]:%A}")
    return min(fitting, key=lambda day: abs(day - near))


def _real(year, month, number):
    try:
        return date(year, month, number)
    except ValueError:
        return None


def closed_days_in(text, *, today):
    """{day: why} of lines such as "4 January, 12 February INSET", which mean days to come. Raises ValueError, in a
    sentence, for a line that isn't clear."""
    closed = {}
    for line in filter(None, map(str.strip, text.splitlines())):
        found, rest = days_in(line, near=today + A_YEAR / 2, in_order=False)
        if not found:
            raise ValueError(f"We can’t read the day in “{line}”. Write it like 4 January")
        ends_with_year = line.removesuffix(rest).endswith(str(found[-1].last.year))
        year = not ends_with_year and re.match(r"[\s,.'’]+(\d\d)\b", rest)
        if year and 0 <= int(year[1]) - today.year % 100 <= 3:
            raise ValueError(f"We can’t tell whether {year[1]} is the year in “{line}”. If so, write 20{year[1]}")
        why, *between = (_bare(words) for words in (f"{found[0].words}{rest}", *(days.words for days in found[1:])))
        if not {"", why} >= set(between):
            raise ValueError(
                f"We can’t tell which day is closed for which reason in “{line}”. Start a new line for each"
            )
        if len(why) > LONGEST_REASON:
            raise ValueError(f"Shorten “{why}” to {LONGEST_REASON} characters or fewer")
        in_figures = {_date(match, today).year for match in DAY.finditer(line) if match["figures"]}
        for days in found:
            has_year = any(day.year in in_figures or str(day.year) in line for day in (days.first, days.last))
            # A day that has just passed, or one with a wrong weekday, is read as next year's.
            if days.first > today + ELEVEN_MONTHS and not has_year:
                raise ValueError(f"Do you mean {dates.day(days.first)}? Add the year, and check any weekday")
            on = list(weekdays(days.first, days.last))
            if not on:
                raise ValueError(f"{dates.day(days.first)} is at a weekend, when schools are closed anyway")
            if days.last - days.first > ELEVEN_WEEKS:
                raise ValueError(f"Check the years in “{line}”")
            closed |= dict.fromkeys(on, "INSET" if INSET.fullmatch(why) else why)
    return closed


def _bare(words):
    return re.sub(r"(?:\band|&)\s*$", "", words).strip(" \t,;:.-–()•*/+")
