"""What a school answers about its share, and when no answer counts as agreement."""

from django import forms

from common.editing import SharedForm
from common.forms import Choice, PoundsField, ReasonField
from common.pagination import id_in
from ledger.shares.actions import CHANGED

HIGHEST_LIMIT = 10_000_000  # in pence: more than £100,000 is a slip of the finger


class AnswerForm(forms.Form):
    """What the school answers about `share`. A hidden field remembers which version of it the page showed:
    nobody agrees to an amount that they haven't seen, or replaces a question that they haven't read."""

    marks_optional = False

    answer = forms.ChoiceField(
        widget=forms.RadioSelect,
        choices=[
            ("agree", Choice("Yes, we agree", "Your colleagues don’t need to answer as well")),
            ("query", Choice("No, we have a question", "The recharges aren’t issued until it is answered")),
        ],
        error_messages={"required": "Choose what the school answers"},
    )
    reason = ReasonField(
        label="Your question",
        required=False,
        max_length=500,
        help_text="Or say what should change. Everyone who can open the shared invoice will see it",
    )

    version = forms.CharField(widget=forms.HiddenInput, required=False)

    def __init__(self, data=None, *, share, **kwargs):
        now = share.version
        self.is_changed = bool(data) and data.get("version") != now
        super().__init__({**data.dict(), "version": now} if data else None, **kwargs)
        self.initial["version"] = now
        self.fields["answer"].label = f"Does {share.school} agree its share?"

    def clean(self):
        cleaned = super().clean()
        if self.is_changed:
            raise forms.ValidationError(CHANGED)
        if cleaned.get("answer") == "query" and not cleaned.get("reason") and "reason" not in self.errors:
            self.add_error("reason", "Enter your question, so that it can be answered")
        if cleaned.get("answer") == "agree" and cleaned.get("reason"):
            self.add_error("reason", "This isn’t sent if you agree. Choose “No, we have a question”, or clear it")
        return cleaned


class ReplyForm(forms.Form):
    share = forms.ModelChoiceField(
        None, widget=forms.HiddenInput, error_messages={"invalid_choice": "This was changed"}
    )
    reply = ReasonField(label="Your answer", max_length=500, missing="Enter your answer")

    def __init__(self, *args, invoice, **kwargs):
        super().__init__(*args, **kwargs)
        self.fields["share"].queryset = invoice.shares.select_related("invoice")

    @property
    def question(self):
        """What the school asks now; empty if it has no question."""
        shares = self.fields["share"].queryset.select_related("school", "agreement")
        share = shares.filter(pk=id_in(self["share"].value() or "")).first()
        is_asked = share and share.answer and share.answer.is_question
        return f"{share.school} asks: “{share.answer.reason}”" if is_asked else ""


class SilenceLimitForm(SharedForm, forms.Form):
    limit = PoundsField(
        label="If we don’t reply, treat it as agreed up to",
        called="the amount",
        at_most=HIGHEST_LIMIT,
        help_text="In pounds, with VAT, for 12 months. Enter 0 if you always want to answer",
    )
