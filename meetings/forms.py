"""The forms by which a past meeting is found and a meeting is cancelled. It is booked and moved in home/booking."""

from datetime import date

from django import forms

from common import dates
from common.forms import ReasonField
from common.school_days import year_in_words, year_of


class FindForm(forms.Form):
    """It offers the groups and years of `meetings`, so that it names nothing that the person may not see."""

    marks_optional = False

    q = forms.CharField(label="Find", max_length=100, required=False, widget=forms.TextInput({"type": "search"}))
    group = forms.TypedChoiceField(coerce=int, required=False)
    year = forms.TypedChoiceField(label="School year", coerce=int, required=False)

    def __init__(self, data, *, meetings):
        super().__init__(data)
        self.meetings, groups = meetings, list(meetings.groups())
        first = min((year_of(dates.in_london(since)) for _, _, since in groups), default=year_of())
        years = range(year_of(), first - 1, -1)
        self.fields["group"].choices = [("", "All your groups"), *((pk, name) for pk, name, _ in groups)]
        self.fields["year"].choices = [("", "All years"), *((year, year_in_words(year)) for year in years)]

    def found(self):
        """The meetings that were asked for, the latest first. A made-up choice counts as none."""
        self.is_valid()
        meetings = self.meetings
        if group := self.cleaned_data.get("group"):
            meetings = meetings.of_group(group)
        if year := self.cleaned_data.get("year"):
            meetings = meetings.starting_between(dates.midnight(date(year, 9, 1)), dates.midnight(date(year + 1, 9, 1)))
        if words := self.cleaned_data.get("q"):
            meetings = meetings.mentioning(words)
        return meetings.latest_first()


class CancelForm(forms.Form):
    reason = ReasonField(
        label="Tell them why",
        help_text="Everyone who was invited reads this",
        required=False,
    )
    moves_agenda = forms.BooleanField(
        label="Keep its agenda for the next meeting that is booked",
        help_text="Papers and the schools’ views go with it, and suggested items are added to it",
        required=False,
    )

    def __init__(self, data, *, meeting, following):
        super().__init__(data)
        if not meeting.agenda.not_put_off().exists():
            del self.fields["moves_agenda"]
            return
        self.initial["moves_agenda"] = meeting.agenda.prepared().exists()
        if following:
            day = dates.near_day(following.starts_at)
            self.fields["moves_agenda"].label = f"Move its agenda to the meeting on {day}"
