"""The form of a shared priority."""

from django import forms

from common.editing import SharedForm
from common.wording import comparable, listed
from partnerships import years
from partnerships.plans.needs import named_in
from partnerships.priorities.models import Priority


class PriorityForm(SharedForm, forms.ModelForm):
    """A priority, and which of the things that the group measures should improve."""

    need = forms.ChoiceField(
        label="The need that it meets",
        required=False,
        help_text="Your plan shows how many schools have this need, whatever you call the priority",
    )
    year = forms.TypedChoiceField(label="School year", coerce=int, widget=forms.RadioSelect)

    class Meta:
        model = Priority
        fields = ["title", "need", "reason", "year", "measure"]
        widgets = {"reason": forms.Textarea({"rows": 4})}

    def __init__(self, *args, asks_year=True, **kwargs):
        super().__init__(*args, **kwargs)
        priority = self.instance
        self.fields["year"].choices = dict(years.choices(before=1)) | {priority.year: priority.school_year}
        if not asks_year:
            del self.fields["year"]
        measures = priority.group.measures.order_by("title")
        self.fields["measure"].queryset, self.fields["measure"].empty_label = measures, "Nothing that we measure"
        if not measures:
            del self.fields["measure"]
        self._offer_needs(dict(self.fields["year"].choices) if asks_year else {})

    def _offer_needs(self, offered_years):
        """Those of every year that can be chosen, each with its years: the page isn't drawn again when one is."""
        priority = self.instance
        self.needs = named_in(priority.group, list(offered_years) or [priority.year])
        choices = {}
        for text, named in self.needs.items():
            labels = [offered_years[year] for year in sorted(named) if year in offered_years]
            choices[text] = f"{text} ({listed(labels)})" if labels else text
        wanted = comparable(priority.need or priority.title)
        same = [text for text in self.needs if comparable(text) == wanted]
        if priority.need or (same and priority.year in self.needs[same[0]]):
            own = self.initial["need"] = same[0] if same else priority.need
            choices.setdefault(own, own)
        self.fields["need"].choices = {"": "The one with the same name, if any"} | choices
        if not choices:
            del self.fields["need"]

    def clean(self):
        """Refuse a need of another year, unless the priority had it already."""
        cleaned = super().clean()
        need, year = cleaned.get("need"), cleaned.get("year")
        if need and year and need != self.initial.get("need") and year not in self.needs.get(need, ()):
            self.add_error("need", f"Choose a need of {years.label(year)}, or another school year")
        return cleaned
