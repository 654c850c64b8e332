"""The form by which anyone writes to the organisers of a group."""

from django import forms

from accounts.models import User
from common.forms import OWN_EMAIL, OWN_NAME, EmailField


class ContactForm(forms.Form):
    name = forms.CharField(label="Your name", max_length=120, widget=OWN_NAME)
    email = EmailField(
        label="Your email address", max_length=254, widget=OWN_EMAIL, help_text="We’ll send the reply to this address"
    )
    message = forms.CharField(
        label="Your message",
        max_length=4000,
        widget=forms.Textarea({"rows": 8}),
        help_text="Don’t include anything that could identify a child",
    )

    def clean_email(self):
        """In lower case, so that capitals make no second sender."""
        return User.objects.normalize_email(self.cleaned_data["email"])
