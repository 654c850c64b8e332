"""The form of a school's own priorities."""

from django import forms

from common.forms import LinesField
from common.wording import comparable


class PlanForm(forms.Form):
    """What others in the group have too is ticked, so that it counts as the same; the rest is typed."""

    shared = forms.MultipleChoiceField(
        label="Which of these are in your school’s development plan?",
        required=False,
        widget=forms.CheckboxSelectMultiple,
    )
    own = LinesField(
        label="What else is in it?",
        required=False,
        longest=150,
        most=12,
        widget=forms.Textarea({"rows": 4}),
        help_text="One priority on each line. The plan itself stays with you",
    )
    marks_optional = False

    def __init__(self, *args, themes, entered, **kwargs):
        super().__init__(*args, **kwargs)
        self.fields["shared"].choices = [(theme, theme) for theme in themes]
        known = {comparable(theme): theme for theme in themes}
        self.initial["shared"] = [known[comparable(text)] for text in entered if comparable(text) in known]
        self.initial["own"] = [text for text in entered if comparable(text) not in known]
        # Ticked themes that are no longer offered count as the school's own, which can take it over the limit.
        self.fields["own"].most = max(self.fields["own"].most, len(self.initial["own"]))
        if not themes:
            del self.fields["shared"]
            self.fields["own"].label = "What is in your school’s development plan?"

    @property
    def texts(self):
        said = self.cleaned_data
        return list({comparable(text): text for text in [*said["own"], *said.get("shared", ())]}.values())
