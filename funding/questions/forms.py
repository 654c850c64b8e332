"""One more question for schools."""

from django import forms

from common.forms import LinesField
from funding.models import Question


class QuestionForm(forms.ModelForm):
    choices = LinesField(
        label="Answers to choose from",
        longest=80,
        most=10,
        required=False,
        widget=forms.Textarea({"rows": 3}),
        help_text="One on each line, if schools choose one of several",
    )
    marks_optional = False

    class Meta:
        model = Question
        fields = ["text", "kind", "choices", "is_needed"]
        widgets = {"kind": forms.RadioSelect}
        help_texts = {"text": "For example, Does the pupil have an education, health and care plan?"}

    def clean(self):
        cleaned = super().clean()
        if cleaned.get("choices") and cleaned.get("kind") not in (None, Question.Kind.CHOICE):
            self.add_error("kind", f"Choose “{Question.Kind.CHOICE.label}”, or clear the answers to choose from")
        return cleaned
