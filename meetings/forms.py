"""The form by which a meeting is cancelled. It is booked and moved in home/booking."""

from django import forms

from common.forms import ReasonField


class CancelForm(forms.Form):
    reason = ReasonField(
        label="Tell them why",
        help_text="Everyone who was invited reads this",
        required=False,
    )
    moves_agenda = forms.BooleanField(
        label="Move its agenda to the next meeting",
        help_text="With papers, views and suggested items. Otherwise it stays with the cancelled meeting",
        required=False,
    )

    def __init__(self, data, *, meeting):
        super().__init__(data)
        if not meeting.agenda.not_put_off().exists():
            del self.fields["moves_agenda"]
