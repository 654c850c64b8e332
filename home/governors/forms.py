"""Which places of schools in governor groups an officer looks at."""

from django import forms

from clusters.models import Group


class GovernorGroupsForm(forms.Form):
    marks_optional = False

    group = forms.ModelChoiceField(Group.objects.none(), required=False, empty_label="All groups")
    only = forms.ChoiceField(
        label="Show",
        required=False,
        choices=[
            ("", "All schools"),
            ("vacant", "Nobody represents the school"),
            ("silent", "Not heard from for two meetings"),
            ("ending", "A term of office ends within 90 days"),
        ],
    )
    sort = forms.ChoiceField(label="Sort by", required=False, choices=[("", "Most urgent"), ("school", "School name")])

    def __init__(self, *args, groups, **kwargs):
        super().__init__(*args, **kwargs)
        self.fields["group"].queryset = groups

    @property
    def chosen(self):
        """What was chosen, as `places` takes it; a made-up choice counts as none."""
        self.is_valid()
        return {name: self.cleaned_data.get(name) for name in self.fields}
