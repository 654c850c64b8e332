"""Forms for items of an agenda, their papers, and what schools think of them."""

from django import forms

from common.editing import SharedForm
from documents.forms import UploadField
from meetings.agenda.models import AgendaItem, View

HOURS = 8 * 60


class ItemForm(forms.ModelForm):
    """What an item says, and one more paper for it."""

    minutes = forms.IntegerField(
        label="How many minutes?",
        required=False,
        min_value=1,
        max_value=HOURS,
        widget=forms.NumberInput({"class": "govuk-input--width-3"}),
    )
    paper = UploadField(label="Add a paper", required=False)

    class Meta:
        model = AgendaItem
        fields = ["text", "detail", "minutes"]
        help_texts = {"detail": "For example: to decide the order of schools"}
        widgets = {"detail": forms.Textarea({"rows": 3})}


class ChangeItemForm(SharedForm, ItemForm):
    """With `agenda`, the items in their order, also where the item stands among them."""

    field_order = ["text", "detail", "minutes", "place", "paper"]
    place = forms.TypedChoiceField(label="Number on the agenda", coerce=int)

    def __init__(self, *args, agenda=(), **kwargs):
        super().__init__(*args, **kwargs)
        if self.instance in agenda:
            self.fields["place"].choices = [(number, number) for number in range(1, len(agenda) + 1)]
            self.initial["place"] = agenda.index(self.instance) + 1  # older agendas have gaps in `position`
        else:
            del self.fields["place"]


class ViewsForm(SharedForm, forms.Form):
    """What `school` thinks of each of `items`."""

    marks_optional = False

    def __init__(self, *args, items, school, **kwargs):
        super().__init__(*args, **kwargs)
        for item in items:
            given = next((view.text for view in item.views.all() if view.school_id == school.pk), "")
            self.fields[str(item.pk)] = forms.CharField(
                label=item.text,
                required=False,
                max_length=View._meta.get_field("text").max_length,
                initial=given,
                widget=forms.Textarea({"rows": 3}),
            )

    def clean(self):
        gone = [text for name, text in self.data.items() if name.isdecimal() and name not in self.fields]
        if lost := " ".join(f"“{text}”" for text in gone if text.strip()):
            raise forms.ValidationError(f"An item has left the agenda, so nothing was sent. You wrote about it: {lost}")
        has_views = any(field.initial for field in self.visible_fields())
        if not (self.errors or self.texts or has_views):
            raise forms.ValidationError("Enter your view on at least one item")

    @property
    def texts(self):
        """{item's id: text}, of those that were changed."""
        return {int(name): self.cleaned_data[name] for name in self.changed_data if name.isdecimal()}
