"""Forms of a measure: what is measured against whom, and the figures by year."""

from django import forms
from django.core.exceptions import ValidationError

from common.editing import SharedForm
from common.forms import LinesField
from partnerships import years
from partnerships.measures import figures
from partnerships.measures.models import Measure


class MeasureForm(SharedForm, forms.ModelForm):
    """A measure with the names of its lines."""

    ours = forms.CharField(
        label="Name of the partnership’s own line", max_length=80, help_text="Such as the name of the borough"
    )
    others = LinesField(
        label="Comparators",
        longest=80,
        required=False,
        widget=forms.Textarea({"rows": 4}),
        help_text="One on each line, such as England or Statistical neighbours",
    )

    class Meta:
        model = Measure
        fields = ["title", "unit", "decimals", "better", "source", "is_public"]
        widgets = {
            "unit": forms.TextInput({"class": "govuk-input--width-5"}),
            "decimals": forms.NumberInput({"class": "govuk-input--width-2"}),
            "better": forms.RadioSelect,
        }

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        for line in self.instance.comparators.all() if self.instance.pk else ():
            if line.is_ours:
                self.initial["ours"] = line.name
            else:
                self.initial.setdefault("others", []).append(line.name)

    def clean_is_public(self):
        is_public, measure = self.cleaned_data["is_public"], self.instance
        if is_public and not measure.is_public and (shown := measure.group.measures.public().first()):
            raise ValidationError(f"The public page shows one chart. Untick this for “{shown}” first")
        return is_public

    @property
    def lines(self):
        """The names of the lines, as the actions take them."""
        return {"ours": self.cleaned_data["ours"], "others": self.cleaned_data["others"]}


class FigureField(forms.CharField):
    """One box of the table, such as "England, 2018/19"."""

    def __init__(self, *, measure, **kwargs):
        self.measure = measure
        box = forms.TextInput({"class": "govuk-input--width-10", "autocomplete": "off"})
        super().__init__(required=False, max_length=40, widget=box, **kwargs)

    def clean(self, value):
        """The Figure that the box says; None if it is empty."""
        text, unit = super().clean(value), self.measure.unit
        if unit and any(sign in text and sign not in unit for sign in "£%"):
            raise ValidationError(f"{self.label} must be in {unit}")
        return figures.read(text, decimals=self.measure.decimals, called=self.label)


class FiguresForm(SharedForm, forms.Form):
    """A box for every line and year of a measure: ten years, and always some before the earliest figure."""

    of_rows = "Year"

    def __init__(self, *args, instance, **kwargs):
        self.instance, self.lines = instance, list(instance.comparators.all())
        super().__init__(*args, **kwargs)
        self.known = {(line.pk, figure.year): figure for line in self.lines for figure in line.figures.all()}
        this = years.year_of()
        first = min([this - 9, *(year - 3 for _, year in self.known)])
        self.years = range(max(first, years.EARLIEST), this + 1)
        for year in self.years:
            for line in self.lines:
                name, label = _name(line, year), f"{line}, {years.label(year)}"
                self.fields[name] = FigureField(label=label, measure=instance)
                if figure := self.known.get((line.pk, year)):
                    self.initial[name] = figures.typed(figure, decimals=instance.decimals)

    @property
    def rows(self):
        """(school year, its boxes), the latest first."""
        return [(years.label(year), [self[_name(line, year)] for line in self.lines]) for year in reversed(self.years)]

    @property
    def figures(self):
        """{(line's id, year): Figure or None} of all boxes. One that wasn't touched keeps the decimals it hides."""
        boxes = {(line.pk, year): _name(line, year) for year in self.years for line in self.lines}
        return {
            key: self.cleaned_data[name] if name in self.changed_data else self.known.get(key)
            for key, name in boxes.items()
        }

    @property
    def over_100_percent(self):
        """(label, figure) of the boxes that were changed to more than 100%."""
        changed = [
            (self[name].label, self.cleaned_data[name]) for name in self.changed_data if name.startswith("figure")
        ]
        return [
            (label, self.instance.format(figure.value))
            for label, figure in changed
            if self.instance.unit == "%" and figure and figure.has_value and figure.value > 100
        ]


def _name(line, year):
    return f"figure_{line.pk}_{year}"
