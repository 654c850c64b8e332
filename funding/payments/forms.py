"""Where the rest of an award goes."""

from django import forms

from clusters import members
from clusters.models import School
from funding.payments.actions import school_paid_for


class MoveForm(forms.Form):
    school = forms.ModelChoiceField(
        School.objects.none(),
        label="Which school needs it now?",
        required=False,
        empty_label="None: it can be awarded again",
    )
    marks_optional = False

    def __init__(self, *args, request, **kwargs):
        super().__init__(*args, **kwargs)
        schools = members.member_schools(request.budget.group)
        self.fields["school"].queryset = schools.other_than(school_paid_for(request))
