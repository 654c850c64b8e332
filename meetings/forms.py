"""The form by which a meeting is cancelled. It is booked and moved in home/booking."""

from django import forms

from common.forms import ReasonField


class CancelForm(forms.Form):
    reason = ReasonField(
        label="Why are you cancelling the meeting?",
        help_text="Everyone who was invited reads this",
        missing="Enter a reason for cancelling the meeting",
    )
