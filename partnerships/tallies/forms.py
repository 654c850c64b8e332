"""What a group counts, and the numbers of one school."""

from django import forms

from common.editing import SharedForm
from common.forms import LinesField
from partnerships.tallies.models import TermNumber

USUAL = [
    "Pupils who came through in-year fair access",
    "Suspensions",
    "Permanent exclusions",
    "Breakfast club places",
    "After-school club places",
    "Holiday camp places",
]


class TalliesForm(SharedForm, forms.Form):
    titles = LinesField(
        label="What do your schools count each term?",
        required=False,
        longest=120,
        most=12,
        widget=forms.Textarea({"rows": 8}),
        help_text="One on each line. Only numbers, never anything about a child",
    )


class NumbersForm(forms.Form):
    """A box for each of the `tallies` and each term of the school year. `known` is {(tally's id, term): number}."""

    of_rows = "How many"
    lines = TermNumber.Term.labels
    marks_optional = False

    def __init__(self, *args, tallies, known, **kwargs):
        super().__init__(*args, **kwargs)
        self.tallies = tallies
        for tally in tallies:
            for term in TermNumber.Term:
                box = forms.NumberInput({"class": "govuk-input--width-3", "inputmode": "numeric"})
                self.fields[_name(tally, term)] = forms.IntegerField(
                    label=f"{tally}, {term.label}", required=False, min_value=0, max_value=9999, widget=box
                )
                self.fields[_name(tally, term)].show_hidden_initial = True  # a colleague may enter others meanwhile
                self.initial[_name(tally, term)] = known.get((tally.pk, term))

    @property
    def rows(self):
        """(what is counted, its boxes)."""
        return [(tally, [self[_name(tally, term)] for term in TermNumber.Term]) for tally in self.tallies]

    @property
    def numbers(self):
        """{(tally, term): number, or None} of the boxes that were changed."""
        boxes = {_name(tally, term): (tally, term) for tally in self.tallies for term in TermNumber.Term}
        return {boxes[name]: self.cleaned_data[name] for name in self.changed_data}


def _name(tally, term):
    return f"number_{tally.pk}_{term}"
