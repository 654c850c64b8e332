"""Where the rest of an award goes."""

from django import forms

from clusters import members


class MoveForm(forms.Form):
    school = forms.ChoiceField(
        label="Which school needs it now?", error_messages={"required": "Choose a school, or none"}
    )

    def __init__(self, *args, request, paid_to, **kwargs):
        super().__init__(*args, **kwargs)
        schools = members.member_schools(request.budget.group)
        if len(paid_to) == 1:
            schools = schools.other_than(paid_to[0])
        self.schools = {str(school.pk): school for school in schools}
        self.fields["school"].choices = [
            ("", "Choose one"),
            *self.schools.items(),
            ("none", "None: it goes back into the budget"),
        ]

    def clean_school(self):
        return self.schools.get(self.cleaned_data["school"])
