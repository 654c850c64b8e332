"""The form by which a meeting is cancelled. It is booked and moved in home/booking."""

from django import forms

from common import dates
from common.forms import ReasonField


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
        elif following:
            day = dates.near_day(following.starts_at)
            self.fields["moves_agenda"].label = f"Move its agenda to the meeting on {day}"
