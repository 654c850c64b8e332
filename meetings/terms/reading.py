"""Read term dates that were copied from a council's website, or come from a calendar file."""

import re
from datetime import date, timedelta
from itertools import pairwise

from common import dates
from common.school_days import bank_holidays, in_a_row, weekdays
from meetings.terms.calendar_file import REPEATS
from meetings.terms.days import A_YEAR, DAY, ELEVEN_WEEKS, MONTH, SCHOOL_YEAR, TO, Days, days_in
from meetings.terms.models import Term

ONE_DAY, THREE_WEEKS, FIVE_MONTHS = timedelta(days=1), timedelta(days=20), timedelta(days=150)
MOST_IN_A_LINE = 100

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
# How long holidays last that are given by their first day: "Monday 23 October (one week)".
LENGTH = re.compile(r"\W*(?:for )?(?:(?:a|one|1) week|(?:five|5) days|(?P<two>(?:two|2) weeks))\W*", re.IGNORECASE)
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
        self._terms, self._holidays, self._overlapped = [], [], []
        # Starts of terms whose end isn't said (yet), and the days after ends whose start isn't said.
        self._started, self._over = [], []
        for line in filter(None, map(str.strip, text.splitlines())):
            try:
                self._read(line)
            except ValueError as problem:
                self.left_out.append((line, str(problem)))
        self.terms = self._worked_out()
        kept = {term.when for term in self.terms}
        self.left_out += [(when, why) for when, why in self._overlapped if when not in kept]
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
                self._add(days.first, _friday_from(days.first))
            else:
                self._add_day(days.first, meaning)
            if days is found[-1] and days.first == days.last and meaning in ("closed", "holidays_start"):
                self._add_length(days.first, rest)

    def _add_length(self, first, words):
        """Holidays from a Monday or the weekend before it, if the `words` after that day say how long they are."""
        if (said := LENGTH.fullmatch(words)) and first.weekday() in (5, 6, 0):
            self._holidays.append((first, _friday_from(first) + timedelta(weeks=1 if said["two"] else 0)))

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
            self._add_term(first, last)
        elif meaning == "inset":
            raise ValueError("Each school adds its own INSET days")
        elif CLOSES_AND_REOPENS.search(self._heading):
            self._holidays.append((first + ONE_DAY, last - ONE_DAY))
        else:
            self._holidays.append((first, last))

    def _add_term(self, first, last):
        """It replaces those that it overlaps. Unless they are much the same, one of the two may be mistyped."""
        for start, end in [term for term in self._terms if first <= term[1] and term[0] <= last]:
            self._terms.remove((start, end))
            if start != first or last - end > THREE_WEEKS:
                earlier, later = Term(first_day=start, last_day=end), Term(first_day=first, last_day=last)
                self._overlapped.append((earlier.when, f"It overlaps {later.when}. Check both lines"))
        self._terms.append((first, last))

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
        days = {*weekdays(*term) for term in self._terms}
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


def _friday_from(day):
    """`day` if it's a Friday, or else the next one."""
    return day + (4 - day.weekday()) % 7 * ONE_DAY


def _is_summer(first, last):
    return first <= date(last.year, 8, 1) <= last and last - first < ELEVEN_WEEKS
