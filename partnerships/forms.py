"""Forms of a partnership itself: setting it up, what it is, its clusters, working parties and members."""

from django import forms
from django.db.models import Q

from clusters.forms import GroupForm
from clusters.models import Group, School
from common.editing import SharedForm
from common.forms import Choice, EmailField, LinesField, MarkdownField
from common.validators import refuse_links

MOST_TICKED = 12
"""In a larger partnership no school is ticked at first: a working party is usually small."""


class SetUpForm(GroupForm):
    """A new partnership and its first organiser."""

    organiser_name = forms.CharField(
        label="Full name of the first organiser",
        max_length=120,
        validators=[refuse_links],
        widget=forms.TextInput({"autocomplete": "off"}),
    )
    organiser_email = EmailField(
        label="Email address of the first organiser",
        widget=forms.EmailInput({"autocomplete": "off", "spellcheck": "false"}),
        help_text="They get an email that invites them",
    )

    class Meta(GroupForm.Meta):
        fields = ["name", "purpose", "seats", "profile"]
        labels = {"name": "Name of the partnership"}

    @property
    def organiser(self):
        """The person whom a valid form names."""
        name = " ".join(self.cleaned_data["organiser_name"].split())
        return {"email": self.cleaned_data["organiser_email"], "name": name}


class DescribeForm(SharedForm, forms.ModelForm):
    values = LinesField(
        required=False,
        most=12,
        longest=200,
        widget=forms.Textarea({"rows": 5}),
        help_text="One on each line, in the order in which they are shown",
    )

    class Meta:
        model = Group
        fields = ["summary", "purpose", "values"]
        widgets = {"summary": forms.Textarea({"rows": 2}), "purpose": forms.Textarea({"rows": 5})}
        help_texts = {"purpose": "Why the partnership exists and what it does. Anyone can read this"}


class ConstitutionForm(SharedForm, forms.ModelForm):
    constitution = MarkdownField(required=False, max_length=50_000, rows=25)

    class Meta:
        model = Group
        fields = ["constitution"]


class ClustersForm(forms.Form):
    """Which clusters of its authority a partnership manages, and those of others that it manages already."""

    clusters = forms.ModelMultipleChoiceField(
        required=False,
        queryset=Group.objects.none(),
        widget=forms.CheckboxSelectMultiple({"class": "govuk-checkboxes--small"}),
    )
    marks_optional = False

    def __init__(self, *args, partnership, **kwargs):
        super().__init__(*args, **kwargs)
        own = Q(authority=partnership.authority_id) | Q(managed_by=partnership.pk)
        clusters = Group.objects.clusters().active().filter(own).select_related("managed_by")
        others = {each.pk: each.managed_by for each in clusters if each.managed_by_id not in (None, partnership.pk)}
        field = self.fields["clusters"]
        field.queryset = clusters
        field.choices = [
            (each.pk, Choice(each.name, f"Managed by {others[each.pk]} now" if each.pk in others else ""))
            for each in clusters
        ]
        self.initial["clusters"] = [each.pk for each in clusters if each.managed_by_id == partnership.pk]
        self.managers = [(each.pk, each.managed_by_id) for each in clusters if each.managed_by_id]


class WorkingPartyForm(GroupForm):
    """A working party or network: its task, who sits in it, and which of the partnership's `schools` take part."""

    schools = forms.ModelMultipleChoiceField(
        label="Who takes part?",
        queryset=School.objects.none(),
        widget=forms.CheckboxSelectMultiple({"class": "govuk-checkboxes--small"}),
    )
    field_order = ["name", "purpose", "schools"]

    class Meta(GroupForm.Meta):
        fields = ["name", "purpose", "seats", "profile"]
        labels = {"name": "Name of the working party or network", "purpose": "Its task"}
        help_texts = {"purpose": "What it is to do, and by when. Anyone can read this"}

    def __init__(self, *args, schools, **kwargs):
        super().__init__(*args, **kwargs)
        self.fields["schools"].queryset = schools
        if len(schools) <= MOST_TICKED:
            self.initial["schools"] = [school.pk for school in schools]
