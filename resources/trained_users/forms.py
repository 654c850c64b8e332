"""Choose who can help others with a contract."""

from django import forms

from clusters.models import Post
from resources.models import TrainedUser
from resources.supply.forms import StaffField, staff_of


class TrainedUserForm(forms.ModelForm):
    """Someone with a post at one of `schools`."""

    post = StaffField(
        Post.objects.none(),
        label="Who knows it well?",
        empty_label="Choose a person",
        help_text="You, or someone else with a role at your school",
        error_messages={"required": "Choose a person"},
    )

    class Meta:
        model = TrainedUser
        fields = []

    def __init__(self, *args, schools, **kwargs):
        super().__init__(*args, **kwargs)
        self.fields["post"].queryset = staff_of(schools)

    def clean(self):
        cleaned = super().clean()
        if post := cleaned.get("post"):
            self.instance.person, self.instance.school = post.user, post.school
        return cleaned
