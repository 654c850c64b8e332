"""The form of a shared priority."""

from django import forms

from common.editing import SharedForm
from partnerships import years
from partnerships.plans.needs import Needs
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
        self._offer_needs()

    def _offer_needs(self):
        needs = Needs(self.instance.group, self.instance.year)
        named = [need.text for need in needs.rows if need.among_first or need.in_plans]
        own = needs.met_by(self.instance).text
        if own in named or self.instance.need:
            self.initial["need"] = own
            named.append(own)
        self.fields["need"].choices = {"": "The one with the same name, if any"} | {text: text for text in named}
        if not named:
            del self.fields["need"]
