"""The demo's term dates, and some schools' INSET days."""

from datetime import date, timedelta

from django.utils import timezone

from clusters import members
from common.school_days import bank_holidays
from devtools.demo.lookup import heads, on
from devtools.demo.people import PRIMARY
from meetings.terms import actions
from meetings.terms.reading import TermDates

ONE_DAY, ONE_WEEK = timedelta(days=1), timedelta(days=7)


def build(made):
    """Let the officers of both authorities paste their dates, from last year's to next year's, and heads of the North
    cluster add INSET days."""
    today = timezone.localdate()
    year = today.year if today.month > 7 else today.year - 1
    for name, october in ("North primary cluster", 31), ("Westfold cluster", 24):
        authority = made[name].authority
        text = "\n".join(line for number in (-1, 0, 1) for line in _dates(year + number, october))
        officer = members.officers_of(authority).first()
        with on(_monday(year, 6, 21)):
            actions.set_terms(authority, TermDates(text, near=today).terms, by=officer)
    back, half_term = _reopened(_monday(year, 12, 23) + 2 * ONE_WEEK), _monday(year + 1, 2, 21)
    for number, (school, head) in enumerate(heads(PRIMARY["North primary cluster"])):
        days = [back, half_term - 3 * ONE_DAY] if number % 2 else [back]
        with on(_monday(year, 7, 7)):
            actions.set_closed_days(school, dict.fromkeys(days, "INSET"), by=head)


def _dates(year, october):
    """The lines of a council's website for the school year that begins in `year`. `october`: the last day on which
    the first half term can begin."""
    good_friday = next(day for day, name in bank_holidays(year + 1).items() if name == "Good Friday")
    holidays = {
        "October half term": (_monday(year, 10, october), ONE_WEEK),
        "Christmas": (_monday(year, 12, 23), 2 * ONE_WEEK),
        "February half term": (_monday(year + 1, 2, 21), ONE_WEEK),
        "Easter": (good_friday, 2 * ONE_WEEK + 3 * ONE_DAY),
        "May half term": (_monday(year + 1, 5, 31), ONE_WEEK),
    }
    lines = [f"School year: {date(year, 9, 1):%d %B %Y} to {_monday(year + 1, 7, 24) + ONE_DAY:%d %B %Y}"]
    for name, (first, long) in holidays.items():
        lines.append(f"{name}: {first:%d %B %Y} to {_reopened(first + long) - ONE_DAY:%d %B %Y}")
    return lines


def _reopened(day):
    """`day`, or the next that is no bank holiday."""
    while day in bank_holidays(day.year):
        day += ONE_DAY
    return day


def _monday(year, month, day):
    """The last Monday up to a day."""
    latest = date(year, month, day)
    return latest - latest.weekday() * ONE_DAY
