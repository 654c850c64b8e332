"""The form that confirms that one school follows another."""

from django import forms

from clusters.models import Post
from common.dates import short_day
from common.forms import DateField
from common.validators import refuse_unlikely


class SuccessionForm(forms.Form):
    on = DateField(
        called="the day on which the new school takes over",
        label="When does the new school take over?",
        help_text="The register doesn’t give the day",
        validators=[refuse_unlikely],
    )
    people = forms.ModelMultipleChoiceField(
        Post.objects.none(),
        required=False,
        label="Who moves to the new school?",
        widget=forms.CheckboxSelectMultiple({"class": "govuk-checkboxes--small"}),
        help_text="Each person you tick is invited to the same role there, and leaves the old school. If there are "
        "several new schools, they choose. Anyone whose role ends before the move isn’t invited",
    )

    def __init__(self, *args, plan, **kwargs):
        super().__init__(*args, **kwargs)
        if None not in plan.successors.values():
            del self.fields["on"]
        elif plan.stays_open:
            self.fields["on"].label = "When does the new school open?"
        self.fields["people"].queryset = plan.people
        self.fields["people"].label_from_instance = _label
        if not plan.people:
            del self.fields["people"]


def _label(post):
    until = f" until {short_day(post.last_day)}" if post.ends_on and not post.has_moved else ""
    return f"{post.user}, {post.job_in_text}{until}"
