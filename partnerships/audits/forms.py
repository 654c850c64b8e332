"""Forms of the audit of need: opening one, and a school's answer."""

from django import forms

from common.editing import SharedForm
from common.forms import DateField, LinesField
from common.validators import refuse_unlikely
from common.wording import comparable, without_bullet
from partnerships import years
from partnerships.audits.models import CHOICES, AuditAnswer, NeedsAudit, Theme

LABELS = ["First choice", "Second choice", "Third choice", "Fourth choice", "Fifth choice"]


class WhenForm(forms.Form):
    """Which year an audit is about, and until when it's answered."""

    year = forms.TypedChoiceField(label="School year to plan for", coerce=int, widget=forms.RadioSelect)
    closes_on = DateField(label="Last day to answer", validators=[refuse_unlikely])

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        own = self.initial.get("year")  # it may have passed
        self.fields["year"].choices = dict(years.choices()) | ({own: years.label(own)} if own else {})


class AuditForm(WhenForm, forms.ModelForm):
    themes = LinesField(
        longest=Theme._meta.get_field("text").max_length,
        widget=forms.Textarea({"rows": 8}),
        help_text=f"One on each line, such as Reading in key stage 2. Each member chooses up to {CHOICES}",
    )

    class Meta:
        model = NeedsAudit
        fields = ["themes", "year", "closes_on"]

    def clean_themes(self):
        """Each once, however it is capitalised, and without a column that numbers them."""
        themes, lines = {}, self.cleaned_data["themes"]
        if len(lines) > 1 and all(line.startswith(f"{number} ") for number, line in enumerate(lines, start=1)):
            lines = [line.partition(" ")[2] for line in lines]
        for text in map(without_bullet, lines):
            themes.setdefault(comparable(text), text)
        return list(themes.values())


class AnswerForm(SharedForm, forms.ModelForm):
    """Up to five of `themes`, the most needed first, and a comment."""

    class Meta:
        model = AuditAnswer
        fields = ["comment"]
        labels = {"comment": "Anything else that you need"}
        widgets = {"comment": forms.Textarea({"rows": 3})}

    def __init__(self, *args, themes, **kwargs):
        super().__init__(*args, **kwargs)
        by_id = {str(theme.pk): theme for theme in themes}
        options = [("", "Choose a theme"), *((pk, theme.text) for pk, theme in by_id.items())]
        self.places = [f"choice_{place}" for place in range(1, min(CHOICES, len(themes)) + 1)]
        for name, label in zip(self.places, LABELS, strict=False):
            self.fields[name] = forms.TypedChoiceField(
                label=label,
                choices=options,
                coerce=by_id.get,
                empty_value=None,
                required=name == self.places[0],
                error_messages={"required": "Choose the theme that you need most"},
            )
        self.order_fields(self.places)
        if self.instance.pk:
            self.initial |= {f"choice_{ranking.place}": ranking.theme_id for ranking in self.instance.rankings.all()}

    def clean(self):
        """Each theme at most once, and no place left out between two."""
        cleaned = super().clean()
        chosen, is_ended = set(), False
        for name in self.places:
            theme = cleaned.get(name)
            if theme is None:
                is_ended = True
            elif theme in chosen:
                self.add_error(name, f"You’ve already chosen “{theme}”. Choose another theme")
            elif is_ended and not self.errors:
                self.add_error(name, "Choose a theme for the previous choice first")
            chosen.add(theme)
        return cleaned

    @property
    def answer(self):
        """What a valid form says, as `actions.answer` takes it."""
        themes = [self.cleaned_data[name] for name in self.places if self.cleaned_data[name]]
        return {"themes": themes, "comment": self.cleaned_data["comment"], "seen": self.seen}
