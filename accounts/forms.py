"""What people say about themselves: on joining, and later on their account page."""

import time

from allauth.account.adapter import get_adapter
from allauth.account.forms import ConfirmEmailVerificationCodeForm, RequestLoginCodeForm, ResetPasswordForm
from allauth.mfa.totp.forms import ActivateTOTPForm
from allauth.mfa.webauthn.forms import AddWebAuthnForm
from allauth.socialaccount import forms as social_forms
from django import forms
from django.contrib.auth.password_validation import validate_password

from accounts import actions, attempts, organisations
from accounts.models import User
from common.forms import OWN_NAME
from common.validators import refuse_invisible, refuse_links

KEY_KEPT_UNTIL = "app_key_kept_until"
TIME_TO_SET_UP = 15 * 60
WRONG_FIRST_CODE = (
    "The code is wrong. Check that your app has the key on this page and that your phone’s clock is right, then enter "
    "the code that it shows now"
)
TOO_MANY_EMAILS = "We’ve sent several emails to this address. Use the newest one, or try again in ten minutes"


class UsernameInput(forms.EmailInput):
    """Tells a password manager whose password it is. They overlook the type "hidden"."""

    is_hidden = True

    def __init__(self):
        super().__init__({"autocomplete": "username", "hidden": True})


class JoinForm(forms.Form):
    """The name and the first password of someone who was invited."""

    name = forms.CharField(
        validators=[refuse_links, refuse_invisible],
        label="Your full name",
        max_length=120,
        widget=OWN_NAME,
        error_messages={"required": "Enter your full name"},
    )
    username = forms.Field(required=False, widget=UsernameInput)
    password = forms.CharField(
        label="Choose a password",
        help_text="At least 12 characters. Three random words are easy to remember.",
        strip=False,
        widget=forms.PasswordInput({"autocomplete": "new-password"}),
        error_messages={"required": "Enter the password that you want to use"},
    )

    def __init__(self, *args, user, **kwargs):
        super().__init__(*args, initial={"name": user.name, "username": user.email}, **kwargs)
        self.user = user

    def clean(self):
        """Refuse passwords that are short, common or like the person's name."""
        cleaned = super().clean()
        del cleaned["username"]
        if "password" in cleaned:
            like = User(email=self.user.email, name=cleaned.get("name", ""))
            try:
                validate_password(cleaned["password"], like)
            except forms.ValidationError as error:
                self.add_error("password", error)
        return cleaned


class NameForm(forms.ModelForm):
    """How the portal calls a person."""

    class Meta:
        model = User
        fields = ["name"]
        labels = {"name": "Your full name"}
        widgets = {"name": OWN_NAME}
        error_messages = {"name": {"required": "Enter your full name"}}


class ActivateAppForm(ActivateTOTPForm):
    """The first code of an authenticator app that is being set up: there are no recovery codes to fall back on."""

    def __init__(self, data=None, **kwargs):
        """A phone may reload the page while its owner is in the app, so the key stays the same for a while. allauth
        makes a new one for every form without data."""
        session = get_adapter().request.session
        if data is None and time.time() > session.get(KEY_KEPT_UNTIL, 0):
            session[KEY_KEPT_UNTIL] = time.time() + TIME_TO_SET_UP
            super().__init__(**kwargs)
        else:
            super().__init__(data=data or {}, **kwargs)
            self.is_bound = data is not None

    def clean_code(self):
        """The code, refused with what to do while the app is set up."""
        try:
            return super().clean_code()
        except forms.ValidationError as error:
            raise forms.ValidationError(WRONG_FIRST_CODE if error.code == "incorrect_code" else error) from error


class AddKeyForm(AddWebAuthnForm):
    """Most people want a passkey, with which they sign in without a password."""

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        self.initial["passwordless"] = True


class LimitedEmails:
    """A form that sends an email to whatever address is typed, but only so many in ten minutes."""

    def clean_email(self):
        """The address, unless too many emails were sent to it from this browser or network."""
        email = super().clean_email()
        if not attempts.allow(get_adapter().request, "email", email):
            raise forms.ValidationError(TOO_MANY_EMAILS)
        return email


class CodeForm(LimitedEmails, RequestLoginCodeForm):
    """Asks for a code to sign in with. The sign-in page has a button for it, where the address is called "login"."""

    def __init__(self, data=None, **kwargs):
        super().__init__(data={"email": data["login"]} if data and "login" in data else data, **kwargs)


class ResetForm(LimitedEmails, ResetPasswordForm):
    """Asks for a link to choose another password."""


class NewAddressCodeForm(ConfirmEmailVerificationCodeForm):
    """The code that was sent to someone's new address."""

    def clean_code(self):
        """An old invitation doesn't keep the address taken. allauth only says that it's taken if the code is right."""
        try:
            return super().clean_code()
        except forms.ValidationError as error:
            if error.code == "email_taken" and actions.free_address(self.email):
                return self.cleaned_data["code"]
            raise


class DisconnectForm(social_forms.DisconnectForm):
    """Names each account by its organisation and address. allauth gives them all the name of their owner here, and
    fails on those of an organisation that was removed from the settings."""

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        self.accounts = self.fields["account"].queryset = organisations.accounts_of(self.request.user)
        self.fields["account"].label_from_instance = self._label

    def _label(self, account):
        addresses = ", ".join(organisations.addresses_at(account)) or account
        return f"{organisations.name_of_provider(account)}: {addresses}"
