"""The forms by which a group lets others read what it keeps to itself."""

from datetime import timedelta

from django import forms
from django.core.exceptions import ValidationError
from django.utils import timezone

from clusters.models import Grant
from common.forms import Choice, DateField, EmailField
from common.validators import refuse_invisible, refuse_links, refuse_unlikely


class LastDayForm(forms.Form):
    """Until when someone may read."""

    marks_optional = False

    last_on = DateField(
        label="Until which day?",
        called="the last day",
        required=False,
        validators=[refuse_unlikely],
        help_text="Leave this empty if there’s no end date. You can stop it at any time",
    )

    def clean_last_on(self):
        day = self.cleaned_data["last_on"]
        if day and day < timezone.localdate():
            raise ValidationError("The last day must be today or later")
        return day

    @property
    def ends_on(self):
        """The day after the last; None if there is none."""
        last = self.cleaned_data.get("last_on")
        return last and last + timedelta(days=1)


class GrantForm(LastDayForm, forms.ModelForm):
    """Who may read what of the grant's group, and until when: `matched`, the group beside it, or one person."""

    reader = forms.ChoiceField(label="Who can read it?", widget=forms.RadioSelect)
    name = forms.CharField(
        label="Their full name", max_length=120, required=False, validators=[refuse_links, refuse_invisible]
    )
    email = EmailField(
        label="Their email address",
        required=False,
        help_text="If they haven’t joined the portal, they are invited",
    )
    field_order = ["reader", "name", "email", "what"]

    class Meta:
        model = Grant
        fields = ["what"]
        labels = {"what": "What can they read?"}
        widgets = {"what": forms.RadioSelect}

    def __init__(self, *args, matched, **kwargs):
        super().__init__(*args, **kwargs)
        self.matched = matched
        person = ("person", Choice("One person", "For example an auditor, or an adviser of the trust"))
        everyone = "Everyone who is in that group, or joins it later"
        group = [(matched.pk, Choice(str(matched), everyone))] if matched else []
        self.fields["reader"].choices = [*group, person]
        if not matched:
            self.initial["reader"] = "person"
        self.fields["what"].choices = Grant.What.choices

    def clean(self):
        """Fill in the grant. One person is named in full; a group needs no name."""
        cleaned = super().clean()
        self.instance.ends_on = self.ends_on
        if cleaned.get("reader") not in (None, "person"):
            self.instance.to_group = self.matched
            if cleaned.get("name") or cleaned.get("email"):
                self.add_error("reader", "Choose “One person”, or clear the name and email address")
        elif not self.errors and not (cleaned["name"] and cleaned["email"]):
            self.add_error("email", "Enter the person’s full name and email address")
        return cleaned
