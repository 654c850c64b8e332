"""The forms of the list of supply staff."""

from django import forms

from clusters.models import Post
from common.forms import DateField
from resources.cover.models import Weekday
from resources.supply.models import SupplyPerson


class StaffField(forms.ModelChoiceField):
    """One of a school's staff, by their post."""

    def label_from_instance(self, post):
        return f"{post.user}, {post.title}"


def staff_of(schools):
    """The posts from which a StaffField lets people choose."""
    posts = Post.objects.current().accepted().of_staff().filter(school__in=schools)
    return posts.select_related("user", "school").order_by("user__name", "pk")


class DaysForm(forms.ModelForm):
    """What someone can do, and on which days."""

    days = forms.TypedMultipleChoiceField(
        label="On which days?",
        choices=Weekday,
        coerce=int,
        widget=forms.CheckboxSelectMultiple,
        error_messages={"required": "Choose at least one day"},
    )

    class Meta:
        model = SupplyPerson
        fields = ["skills", "days"]
        labels = {"skills": "What you can do"}


class AskForm(DaysForm):
    """Someone with a post at one of `schools`."""

    post = StaffField(
        Post.objects.none(),
        label="Who is it?",
        empty_label="Choose a person",
        help_text="Someone with a role at your school. Invite them to one first if they have none",
        error_messages={"required": "Choose a person"},
    )
    checked_on = DateField(
        label="When did your school check their DBS certificate?", help_text="Others see the day and your school’s name"
    )
    field_order = ["post", "work", "skills", "days", "checked_on"]

    class Meta:
        model = SupplyPerson
        fields = ["work", "skills", "days", "checked_on"]
        widgets = {"work": forms.RadioSelect}

    def __init__(self, *args, schools, **kwargs):
        super().__init__(*args, **kwargs)
        self.fields["work"].choices = self.fields["work"].choices[1:]
        self.fields["post"].queryset = staff_of(schools)

    def clean(self):
        cleaned = super().clean()
        if post := cleaned.get("post"):
            self.instance.person, self.instance.school = post.user, post.school
        return cleaned
