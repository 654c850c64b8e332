"""The form by which a meeting is cancelled. It is booked and moved in home/booking."""

from django import forms

from common.forms import ReasonField


class CancelForm(forms.Form):
    reason = ReasonField(
        label="Why are you cancelling the meeting?",
        help_text="Everyone who was invited reads this",
        missing="Enter a reason for cancelling the meeting",
    )
    moves_agenda = forms.BooleanField(
        label="Move its agenda to the next meeting",
        help_text="With its papers and the schools’ views. Otherwise it stays with the cancelled meeting",
        required=False,
    )

    def __init__(self, data, *, meeting):
        super().__init__(data)
        if not meeting.agenda.accepted().exists():
            del self.fields["moves_agenda"]
