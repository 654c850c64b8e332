"""Read a start and an end time together, where someone left out "pm"."""

import re

from common.forms import TimeField


def in_the_evening(at, typed):
    """The time `at`, or 12 hours later if it was `typed` like "8" or "7:30", which can mean either."""
    can_be_either = at.hour < 12 and re.fullmatch(r"[1-9][\d:.]*", str(typed).strip())
    return at.replace(hour=at.hour + 12) if can_be_either else at


def in_the_morning(at, typed):
    """The time `at`, or 12 hours earlier if it was `typed` like "5" or "6:30", which can mean either."""
    return at.replace(hour=at.hour % 12) if _could_be_am_or_pm(typed) else at


def read_hours(typed_start, typed_end):
    """(start, end) of something on one day. "6" to "8" and "7" to "9pm" are in the evening, "6" to "8am" isn't."""
    start, end = TimeField().clean(typed_start), TimeField().clean(typed_end)
    earlier = in_the_morning(start, typed_start)
    if earlier < min(start, end) and re.search(r"a\.?m|midday|noon", str(typed_end).lower()):
        return earlier, end
    if start.hour >= 12:
        return start, in_the_evening(end, typed_end)
    later = in_the_evening(start, typed_start)
    if later < end and "p" in str(typed_end).lower():  # "8:30" to "21:00" is a long day
        return later, end
    return start, end


def may_be_early(typed_start, typed_end):
    """Whether hours like "6:30" to "8:30", which are read as evening, could be someone's work before school."""
    ends_either = re.fullmatch(r"([1-9]|1[0-2])([:.]?\d\d)?", str(typed_end).strip())
    return bool(_could_be_am_or_pm(typed_start) and ends_either)


def read_working_hours(typed_start, typed_end):
    """Like `read_hours`, but work can begin before school: "6:30" to "15:00" starts in the morning."""
    start, end = read_hours(typed_start, typed_end)
    return in_the_morning(start, typed_start) if end < start else start, end


def _could_be_am_or_pm(typed):
    return re.fullmatch(r"[56][\d:.]*", str(typed).strip())


class HoursMixin:
    """For a form with the TimeFields `start` and `end`, in that order: each is read with the help of the other."""

    def clean_end(self):
        cleaned = self.cleaned_data
        if cleaned.get("start") and cleaned["end"]:
            cleaned["start"], cleaned["end"] = read_hours(self["start"].data, self["end"].data)
        return cleaned["end"]
