"""Forms by which schools ask for help, offer it, and say what came of it."""

from decimal import Decimal

from django import forms

from clusters.models import School
from common.editing import SharedForm
from common.forms import Choice, DateField, LinesField
from common.validators import refuse_links, refuse_unlikely
from partnerships.support.emails import heads_by_school
from partnerships.support.models import HelpDay, HelpOffer, HelpRequest

OTHER = "other"
DAYS = [(Decimal("0.5"), "Half a day"), (Decimal(1), "1 day"), (Decimal(2), "2 days"), (Decimal(3), "3 days")]


class AskForm(forms.ModelForm):
    """What a school needs, and which of the `others` in its group can read it. `strengths` is {school's id: what it can
    help with}."""

    theme = forms.ChoiceField(
        label="What do you need help with?",
        widget=forms.RadioSelect,
        error_messages={"required": "Choose what you need help with"},
    )
    other = forms.CharField(
        label="What else?", required=False, max_length=80, validators=[refuse_links], help_text="For “Something else”"
    )
    schools = forms.ModelMultipleChoiceField(
        School.objects.none(),
        label="Who can see it?",
        widget=forms.CheckboxSelectMultiple,
        help_text="Only the head teachers and business managers of these schools",
        error_messages={"required": "Choose at least one school"},
    )
    field_order = ["theme", "other", "text", "schools"]
    marks_optional = False

    class Meta:
        model = HelpRequest
        fields = ["text"]
        widgets = {"text": forms.Textarea({"rows": 3})}
        help_texts = {"text": "What happens now, and what you would like to see instead"}

    def __init__(self, *args, themes, others, strengths, **kwargs):
        super().__init__(*args, **kwargs)
        self.fields["theme"].choices = [*((theme, theme) for theme in themes), (OTHER, "Something else")]
        field = self.fields["schools"]
        field.queryset = School.objects.filter(pk__in=[school.pk for school in others])
        hints = {pk: f"Can help with {', '.join(own)}" for pk, own in strengths.items() if own}
        heads = heads_by_school(others)
        hints |= {each.pk: "Can’t be asked until its leader has signed up" for each in others if not heads[each.pk]}
        field.choices = [
            (each.pk, Choice(each.short_name, hints[each.pk]) if each.pk in hints else each.short_name)
            for each in others
        ]

    def clean(self):
        cleaned = super().clean()
        if cleaned.get("theme") == OTHER:
            cleaned["theme"] = cleaned.get("other", "")
            if not cleaned["theme"] and "other" not in self.errors:
                self.add_error("other", "Enter what you need help with")
        elif cleaned.get("theme") and cleaned.get("other"):
            self.add_error("other", "Choose “Something else”, or clear this")
        self.instance.theme = cleaned.get("theme", "")
        return cleaned


class OfferForm(SharedForm, forms.Form):
    text = forms.CharField(
        label="What can you offer?",
        max_length=1000,
        widget=forms.Textarea({"rows": 3}),
        help_text="Who could help, how, and from when. For example, two mornings with your reading lead",
        error_messages={"required": "Enter what you can offer"},
    )


class VisitForm(forms.ModelForm):
    days = forms.TypedChoiceField(label="How long was it?", choices=DAYS, coerce=Decimal, widget=forms.RadioSelect)
    on = DateField(label="When was it?", called="the date", validators=[refuse_unlikely])
    field_order = ["on", "days", "what"]

    class Meta:
        model = HelpDay
        fields = ["on", "days", "what"]


class WriteForm(SharedForm, forms.ModelForm):
    class Meta:
        model = HelpOffer
        fields = ["title", "changed", "figure"]
        widgets = {"changed": forms.Textarea({"rows": 5})}
        help_texts = {
            "title": "For example, Maths without worksheets",
            "changed": "What the schools did together, and what is different now",
            "figure": "For example, 41% to 63% of the class know their tables. Never anything about one child",
        }

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        self.fields["title"].required = self.fields["changed"].required = True


class StrengthsForm(SharedForm, forms.Form):
    themes = LinesField(
        label="What can your school help others with?",
        required=False,
        longest=80,
        most=12,
        widget=forms.Textarea({"rows": 6}),
        help_text="One on each line, such as “Maths in year 3”. Your groups’ schools see it when they look for help",
    )
