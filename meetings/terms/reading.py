"""Read days from text as people write it: a few days, term dates copied from a council's website, a calendar file.

"Monday 26 to Friday 30 October" is one range, "4 January and 12 February" are two days. A year that is left out follows
from the weekday and from the days around it.
"""

import re
from dataclasses import dataclass
from datetime import date, timedelta
from difflib import get_close_matches
from itertools import pairwise

from common import dates
from common.forms import MONTHS
from common.school_days import bank_holidays, in_a_row, weekdays
from meetings.terms.calendar_file import REPEATS
from meetings.terms.models import ClosedDay, Term

ONE_DAY, THREE_WEEKS, ELEVEN_WEEKS = timedelta(days=1), timedelta(days=20), timedelta(days=77)
FIVE_MONTHS, ELEVEN_MONTHS, A_YEAR = timedelta(days=150), timedelta(days=335), timedelta(days=364)
LONGEST_REASON = ClosedDay._meta.get_field("reason").max_length
MOST_IN_A_LINE = 100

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
# What is left of a line where a day was misspelt: "Monday 12 Febuary".
MISSPELT = re.compile(rf"\b{WEEKDAY} +{NUMBER}\b(?: +[a-z]+)?", re.IGNORECASE)
NUMBER_AND_WORD = re.compile(rf"\b{NUMBER} +([a-z]+)", re.IGNORECASE)
# What stands between the first and the last day of a range.
TO = {"-", "to", "until", "till", "through", "through to", "up to and including"}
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


# --- term dates ---------------------------------------------------------------------------------------

SCHOOL_YEAR = re.compile(r"\b(20\d\d) *(?:/|-|–|to) *(?:20)?\d\d\b")
YEAR = re.compile(r"\b20\d\d\b")
# DAY would take such a day for one without a year.
OTHER_CENTURY = re.compile(rf"\d {MONTH} (?!20)(\d{{4}})\b", re.IGNORECASE)
# "Autumn 2027" or "2027 autumn", at the start of a line whose days may have no year.
SEASONS = "(?:autumn|spring|summer)"
SEASON = re.compile(rf"{SEASONS}(?: term)? 20\d\d(?:[/–-](?:20)?\d\d)?\b|20\d\d {SEASONS}\b", re.IGNORECASE)
# In the head of a table, a holiday if the term ends in the next column. Otherwise it's half of the term.
HALF_TERM = r"(?:half|mid)[ -]?term"
HALF_TERM_COLUMNS = re.compile(
    rf"{HALF_TERM} (?:start|begin).*?{HALF_TERM} (?:end|finish)\w*(?: date| on)?\W+(\w+(?: \w+){{0,2}})", re.IGNORECASE
)
# What a single day means: the first of these that is said of it.
MEANING = re.compile(
    r"""\b(?:
      (?P<known>bank\ holiday|may\ day|good\ friday|easter\ (?:sunday|monday))
    | (?P<inset>inset|in-?service|(?:staff\ |teacher\ )?(?:training|development)|non-?pupil|pd\ day)
    | (?P<holidays_start>(?:holidays?|(?:half|mid)[ -]?term|break)\ (?:starts?|begins?))
    | (?P<holidays_end>(?:holidays?|(?:half|mid)[ -]?term|break)\ (?:ends?|finish))
    | (?P<starts>start|begin|opens?\b|re-?open|return|resume|first\ day)
    | (?P<ends>ends?\b|finish|closes?\b|closure\ after|break(?:s|ing)?\ up|last\ day)
    | (?P<closed>closed|closure|holiday|(?:half|mid)[ -]?term|break)
    )""",
    re.IGNORECASE | re.VERBOSE,
)
TERM = re.compile(r"(?<!half[ -])(?<!mid[ -])\bterm\W*$", re.IGNORECASE)
# The head of a table whose days are the last and the first at school, not those of the holidays between them.
CLOSES_AND_REOPENS = re.compile(r"\bclos.*\bre-? ?open", re.IGNORECASE)
WEEK = re.compile(r"\b(?:week (?:commencing|beginning|of)|w/[bc])\W*$", re.IGNORECASE)
# What a calendar calls a term or holidays, besides the words of MEANING.
TERM_OR_HOLIDAYS = re.compile(
    rf"\b(?:terms?|{SEASONS}|winter|christmas|xmas|easter|whit|michaelmas|lent|hols|vacation|tymor|gwyliau)",
    re.IGNORECASE,
)


class TermDates:
    """The `terms` that a text tells, not saved yet, and the lines `left_out`, each with the reason.

    Whether days are a term or holidays follows from how many they are, unless they are called a term: councils call
    both "half term". Later lines correct earlier ones. With `is_a_calendar`, events that aren't named like terms
    or holidays are left out.
    """

    def __init__(self, text, *, near, nation="ENG", is_a_calendar=False):
        self.left_out, self._is_a_calendar = [], is_a_calendar
        self._near, self._nation, self._heading = near, nation, ""
        self._terms, self._holidays = [], []
        # Starts of terms whose end isn't said (yet), and the days after ends whose start isn't said.
        self._started, self._over = [], []
        for line in filter(None, map(str.strip, text.splitlines())):
            try:
                self._read(line)
            except ValueError as problem:
                self.left_out.append((line, str(problem)))
        self.terms = self._worked_out()
        for day in self._started:
            if not any(term.first_day - THREE_WEEKS <= day <= term.last_day for term in self.terms):
                self.left_out.append((dates.day(day), "Say when the term that starts on that day ends"))

    def _read(self, line):
        if line.endswith(REPEATS):
            raise ValueError("We can’t read dates that repeat. Write the first and the last day")
        if self._is_a_calendar and not (MEANING.search(line) or TERM_OR_HOLIDAYS.search(line)):
            raise ValueError("Its name doesn’t say that it’s a term or a holiday")
        if self._is_a_calendar and (year := OTHER_CENTURY.search(line)):
            raise ValueError(f"Check the year {year[1]}")
        named = SEASON.match(line) or SCHOOL_YEAR.search(DAY.split(line)[0])
        found, rest = _days_in_row(line, self._heading, near=_middle_of(named[0]) if named else self._near)
        if not named and found and self._is_listed_below_its_term(found[0]):
            found, rest = _days_in_row(line, self._heading, near=found[0].first - A_YEAR)
        if len(found) > MOST_IN_A_LINE:
            raise ValueError("That’s too many dates for one line. Start a new line for each term")
        if not found:
            self._read_heading(line)
        for days in found:
            self._near = days.last
            meaning = _meaning_of(days.words, rest, line)
            if not meaning and days.first.month in (8, 9) and CLOSES_AND_REOPENS.search(self._heading):
                meaning = "starts"  # the first row of such a table says only when schools open
            meaning = meaning or _meaning_of(self._heading)
            if days.first < days.last:
                self._add(days.first, days.last, "term" if TERM.search(days.words) else meaning)
            elif meaning == "closed" and WEEK.search(days.words):
                self._add(days.first, days.first + (4 - days.first.weekday()) % 7 * ONE_DAY)  # until Friday
            else:
                self._add_day(days.first, meaning)

    def _is_listed_below_its_term(self, days):
        """Whether `days` are a holiday after all the terms so far, which a year earlier is the half term that one of
        them lacks."""
        is_week_or_two = WEEK.search(days.words) or ONE_DAY <= days.last - days.first < THREE_WEEKS
        if self._started or _meaning_of(days.words) != "closed" or not is_week_or_two:
            return False
        holidays = [first for first, _ in self._holidays]
        whole = [term for term in self._terms if not any(term[0] < day < term[1] for day in holidays)]
        is_after = all(last < days.first for _, last in self._terms)
        return is_after and any(first < days.first - A_YEAR < last - THREE_WEEKS for first, last in whole)

    def _read_heading(self, line):
        # It's searched again for every line below, so of a very long one only the ends are kept.
        self._heading = line if len(line) <= 500 else f"{line[:250]} {line[-250:]}"
        self._near = _middle_of(line) or self._near

    def _add(self, first, last, meaning=None):
        if last - first > A_YEAR:
            raise ValueError("That’s more than a year. Check the weekdays and the years")
        is_inside = any(term[0] < first and last < term[1] for term in self._terms)
        if meaning == "term" and is_inside and last - first < THREE_WEEKS:  # "Haf term" would replace the whole term
            raise ValueError("Those days are within another term. Do you mean half term?")
        if meaning == "term" or (last - first >= THREE_WEEKS and not _is_summer(first, last)):
            self._terms = [term for term in self._terms if term[1] < first or last < term[0]] + [(first, last)]
        elif meaning == "inset":
            raise ValueError("Each school adds its own INSET days")
        elif CLOSES_AND_REOPENS.search(self._heading):
            self._holidays.append((first + ONE_DAY, last - ONE_DAY))
        else:
            self._holidays.append((first, last))

    def _add_day(self, day, meaning):
        if meaning == "holidays_end" and self._over and timedelta() <= day - self._over[-1] < THREE_WEEKS:
            self._holidays.append((self._over.pop(), day))
        elif meaning in ("starts", "holidays_end"):
            self._started.append(day if meaning == "starts" else day + ONE_DAY)
        elif meaning in ("ends", "holidays_start"):
            last = day if meaning == "ends" else day - ONE_DAY
            if self._started:
                self._add(self._started.pop(), last)
            else:
                self._over.append(last + ONE_DAY)
        elif meaning == "closed":
            self._holidays.append((day, day))
        elif meaning == "inset":
            raise ValueError("Each school adds its own INSET days")
        elif meaning != "known":
            raise ValueError("Say whether a term starts or ends on that day")
        elif day.weekday() < 5 and day not in bank_holidays(day.year, self._nation):  # Easter Monday, in Scotland
            self._holidays.append((day, day))

    def _worked_out(self):
        """The terms without the holidays in them, and what lies between two holidays where no line says more."""
        closed = self._holidays + [(day, day) for day in self._over]
        closed += [(day - ONE_DAY, day - ONE_DAY) for day in self._started]
        for (_, before), (after, _) in pairwise(sorted(closed)):
            is_told = any(first < after and before < last for first, last in self._terms)
            if THREE_WEEKS < after - before < FIVE_MONTHS and not is_told and not _is_summer(before, after):
                self._terms.append((before + ONE_DAY, after - ONE_DAY))
        days = {day for term in self._terms for day in weekdays(*term)}
        days.difference_update(*(weekdays(*each) for each in self._holidays))
        return [Term(first_day=first, last_day=last) for first, last in in_a_row(days)]


def _days_in_row(line, heading, *, near):
    """`days_in` a line that may be the row of a table, where nothing stands between the cells. A row of a term's start,
    its half term and its end is two ranges."""
    found, rest = days_in(line, near=near)
    has_only_cells = not any(days.words.strip() for days in found[1:])
    columns = HALF_TERM_COLUMNS.search(heading)
    if has_only_cells and len(found) == 4 and columns and _meaning_of(columns[1]) == "ends":
        found[1:3] = [Days(found[1].first, found[2].last, "")]
    if has_only_cells and [days.first < days.last for days in found] == [False, True, False]:
        start, half_term, end = found
        return [Days(start.first, end.last, start.words), half_term], rest
    return days_in(line, near=near, to=TO | {""})


def _meaning_of(*texts):
    """The MEANING of the first of `texts` that has one."""
    return next((match.lastgroup for match in map(MEANING.search, texts) if match), None)


def _middle_of(words):
    """The middle of the school year or the year that `words` name, if any."""
    if years := SCHOOL_YEAR.search(words):
        return date(int(years[1]) + 1, 2, 1)
    year = YEAR.search(words)
    return year and date(int(year[0]), 7, 1)


def _is_summer(first, last):
    return first <= date(last.year, 8, 1) <= last and last - first < ELEVEN_WEEKS
