"""Term dates and closed days, each as text that can be changed."""

import re

from django import forms
from django.core.exceptions import ValidationError
from django.utils import timezone

from common import dates, separate
from common.school_days import next_weekday
from meetings.terms.calendar_file import events_in
from meetings.terms.closures import Closure, in_a_row
from meetings.terms.days import ELEVEN_WEEKS, closed_days_in
from meetings.terms.reading import THREE_WEEKS, TermDates

MOST_BYTES = 1_000_000
MOST_SECONDS = 5
"""An ordinary calendar of MOST_BYTES takes less than 2."""
LONGEST_TEXT = 100_000
"""Enough characters for over a thousand events."""
MOST_TERMS = 100
SOUNDS_OPEN = re.compile(r"(?<!half[ -])(?<!mid[ -])\bterm\b|\b(?:re-?)?open|\breturn", re.IGNORECASE)
MOST_YEARS_AHEAD = 5
UNREADABLE = "This isn’t a calendar file that we can read. Choose another that ends in .ics, or paste the dates"
CORRECTING = "Change the dates that are wrong, and leave the other lines as they are. To remove the year, empty the box"


class TermsForm(forms.Form):
    """Terms to add. `read` is what was understood.

    Those of a calendar file become lines of the text, so that they can be checked and put right like the others.
    """

    marks_optional = False

    text = forms.CharField(
        label="Term dates",
        required=False,
        max_length=20_000,
        widget=forms.Textarea({"rows": 14}),
        help_text="Paste a whole school year, as it is on your website. Other years stay as they are",
    )
    file = forms.FileField(
        label="Or add a calendar file",
        required=False,
        widget=forms.FileInput({"accept": ".ics,text/calendar"}),
        help_text="One that ends in .ics",
    )

    def __init__(self, *args, nation, **kwargs):
        super().__init__(*args, **kwargs)
        self.nation = nation
        if self.initial.get("text"):
            self.fields["text"].help_text = CORRECTING

    def clean_file(self):
        """The TermDates of the file, if there is one."""
        file = self.cleaned_data["file"]
        if not file:
            return None
        if file.size > MOST_BYTES:
            raise ValidationError("This file is too big for term dates. Choose one of up to 1 MB")
        try:
            text = "\n".join(separate.call(events_in, file.read(), seconds=MOST_SECONDS))
            if len(text) > LONGEST_TEXT:
                raise ValidationError("This calendar has too many events. Choose one with just the term dates")
            return TermDates(text, near=timezone.localdate(), nation=self.nation, is_a_calendar=True)
        except (separate.StoppedError, ValueError, OverflowError) as problem:
            raise ValidationError(UNREADABLE) from problem

    def clean(self):
        cleaned, today = super().clean(), timezone.localdate()
        text, in_file = cleaned.get("text", ""), cleaned.get("file")
        if in_file:
            self.data = self.data.copy()
            self.data["text"] = text = "\n".join([text, *map(str, in_file.terms)]).strip()
            self.files = {}  # the text has it now
        self.read = TermDates(text, near=today, nation=self.nation)
        self.read.left_out += in_file.left_out if in_file else []
        is_emptied = self.initial.get("text") and not (text or in_file)  # a year that was entered by mistake
        if not (self.read.terms or self.errors or is_emptied):
            self.add_error("text", "We found no terms. Write them like this: 1 September to 23 October 2026")
            for line, why in self.read.left_out[:3]:
                self.add_error("text", f"“{line}”: {why}")
        elif len(self.read.terms) > MOST_TERMS:
            self.add_error("text", f"That’s more than {MOST_TERMS} terms. Add a few school years at a time")
        return cleaned


class ClosedDaysForm(forms.Form):
    """The days on which a school is closed. `closed` is {day: why}, and `before` what it was at first."""

    marks_optional = False

    closed = forms.CharField(
        label="Closed days",
        required=False,
        max_length=5_000,
        widget=forms.Textarea({"rows": 8}),
        help_text="For example: 4 January, 12 February INSET. Start a new line for another reason",
    )
    before = forms.CharField(required=False, max_length=20_000, widget=forms.HiddenInput)

    def __init__(self, *args, school, **kwargs):
        super().__init__(*args, **kwargs)
        closed = _in_short_parts(in_a_row(dict(school.closed_days.to_come().values_list("day", "reason"))))
        lines = [f"{each.when.removesuffix(f' {each.last.year}')} {each.last.year}, {each.why}" for each in closed]
        self.initial["closed"] = self.initial["before"] = "\n".join(lines)

    def clean(self):
        cleaned, today = super().clean(), timezone.localdate()
        try:
            for name in ("before", "closed"):
                cleaned[name] = closed_days_in(cleaned.get(name, ""), today=today)
        except ValueError as problem:
            self.add_error("closed", str(problem))
            return cleaned
        added = [day for day in cleaned["closed"] if day not in cleaned["before"]]
        if over := [day for day in added if day < today]:
            self.add_error("closed", f"{dates.day(over[0])} has passed. Check the year")
            return cleaned
        if far := [day for day in added if day.year > today.year + MOST_YEARS_AHEAD]:
            self.add_error("closed", f"{dates.day(far[0])} is more than {MOST_YEARS_AHEAD} years away. Check the year")
            return cleaned
        # Past days decide what shared staff cost, so they stay as they are, whatever the hidden field says.
        for name in ("before", "closed"):
            cleaned[name] = {day: why for day, why in cleaned[name].items() if day >= today}
        return cleaned

    def like_terms(self):
        """The new Closures that are so long, or have such a reason, that the school may be open then."""
        closed, before = self.cleaned_data["closed"], self.cleaned_data["before"]
        new = in_a_row({day: why for day, why in closed.items() if day not in before})
        return [each for each in new if each.last - each.first > THREE_WEEKS or SOUNDS_OPEN.search(each.why)]


def _in_short_parts(closures):
    """`closures` in parts that are short enough to be read again: a longer one is taken for a mistyped year."""
    for each in closures:
        first = each.first
        while first <= each.last:
            last = min(each.last, first + ELEVEN_WEEKS)
            yield Closure(first, last, each.why)
            first = next_weekday(last)
