"""The forms for a message to the organisers of a group, or to everyone in it."""

from django import forms

from accounts.models import User
from common.forms import OWN_EMAIL, OWN_NAME, EmailField


class MessageForm(forms.Form):
    message = forms.CharField(
        label="Your message",
        max_length=4000,
        widget=forms.Textarea({"rows": 8}),
        help_text="Don’t include anything that could identify a child",
    )


class ContactForm(MessageForm):
    name = forms.CharField(label="Your name", max_length=120, widget=OWN_NAME)
    email = EmailField(
        label="Your email address", max_length=254, widget=OWN_EMAIL, help_text="We’ll send the reply to this address"
    )

    field_order = ["name", "email", "message"]

    def clean_email(self):
        """In lower case, so that capitals make no second sender."""
        return User.objects.normalize_email(self.cleaned_data["email"])


class WriteToAllForm(MessageForm):
    subject = forms.CharField(max_length=120)

    field_order = ["subject", "message"]
