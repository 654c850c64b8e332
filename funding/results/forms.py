"""What came of an award, and what a school does that disagrees."""

from django import forms

from common.editing import SharedForm
from common.forms import PoundsField, ReasonField
from funding.models import Review
from funding.requests.models import Need


class ReviewForm(SharedForm, forms.ModelForm):
    spent_pence = PoundsField(label="What did you spend?", called="what you spent")
    reached = forms.ChoiceField(label="Did it work?", choices=Review.Reached, widget=forms.RadioSelect)

    class Meta:
        model = Review
        fields = ["reached", "text", "before", "after", "spent_pence"]
        widgets = {"text": forms.Textarea({"rows": 4})}
        labels = {"before": "A figure from before", "after": "The same figure now"}
        help_texts = {"before": "For example, 2 of 9 speak in sentences", "text": "Never anything about one child"}

    def clean(self):
        empty = [name for name in ("before", "after") if self.cleaned_data.get(name) == ""]
        if len(empty) == 1:
            self.add_error(empty[0], "Enter both figures, or leave both empty")
        return super().clean()


class DisagreeForm(forms.Form):
    text = ReasonField(label="Why do you disagree?", max_length=2000, missing="Say why you disagree")


class AnswerForm(forms.Form):
    is_decided_again = forms.TypedChoiceField(
        label="What happens?",
        coerce=lambda choice: choice == "yes",
        widget=forms.RadioSelect,
    )
    text = ReasonField(label="Why?", max_length=2000, missing="Say why. The school reads this")

    def __init__(self, *args, request, **kwargs):
        super().__init__(*args, **kwargs)
        who = "Whoever awards from the reserve" if request.is_urgent else "The next panel"
        self.fields["is_decided_again"].choices = [("no", "The decision stands"), ("yes", f"{who} decides again")]


class SearchForm(forms.Form):
    q = forms.CharField(label="Search the reviews", required=False, widget=forms.TextInput({"type": "search"}))
    need = forms.ChoiceField(label="Need", choices=[("", "All"), *Need.choices], required=False)
    marks_optional = False
