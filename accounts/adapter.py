"""What allauth does differently here: nobody signs up by themselves, and its emails go through the outbox."""

import logging
import re
import time
from datetime import timedelta

from allauth.account import app_settings
from allauth.account.adapter import DefaultAccountAdapter, get_adapter
from allauth.account.authentication import get_authentication_records
from allauth.core.exceptions import ImmediateHttpResponse
from allauth.mfa.adapter import DefaultMFAAdapter
from allauth.mfa.stages import AuthenticateStage
from allauth.mfa.utils import is_mfa_enabled
from allauth.socialaccount.adapter import DefaultSocialAccountAdapter
from allauth.socialaccount.providers.base import AuthError, AuthProcess
from django.conf import settings
from django.contrib import messages
from django.core.exceptions import ValidationError
from django.shortcuts import redirect, render
from django.template.loader import render_to_string
from django.urls import reverse
from django.utils import timezone
from qrcode import QRCode

from accounts import actions, attempts, organisations, sessions
from accounts.models import User
from common.links import LONGEST_LINK
from outbox import actions as outbox

logger = logging.getLogger(__name__)

ERROR_CODES = re.compile(r"\b(?:invalid_(?:client|grant|request|scope)|unauthorized_client|AADSTS\d{1,8})\b")
"""Those of OAuth, and Microsoft's own."""


def log_refusal(email, why):
    """Log that a sign-in was refused. Nobody's address is written down, only whose it is."""
    person = User.objects.filter(email=User.objects.normalize_email(email)).values_list("pk", flat=True).first()
    logger.warning("A sign-in was refused %s: %s", why, f"person {person}" if person else "an unknown address")


def _second_steps_in(methods, user):
    """Those of allauth's `methods` that use two-step verification, in our words. The usual one of `user` is first."""
    found = {method["id"]: method for method in methods}
    code, key = "mfa_reauthenticate", "mfa_reauthenticate:webauthn"
    words = {code: "Use your authenticator app or a recovery code", key: "Use a passkey or security key"}
    if key in found and "totp" not in user.second_steps():
        words = {key: words[key], code: "Use a recovery code"}
    return [found[name] | {"description": said} for name, said in words.items() if name in found]


def _why_not_connected(user, sociallogin):
    """Why `user` can't connect the account of `sociallogin`; empty if they can."""
    name = organisations.name_of_provider(sociallogin.account)
    if not organisations.may_vouch_for(user.email, sociallogin):
        return f"You sign in here as {user.email}, which isn’t an address of {name}."
    if not organisations.belongs_to_organisation(sociallogin):
        return f"Choose your work account with {name}. If that is the one you chose, tell support."
    return ""


class AccountAdapter(DefaultAccountAdapter):
    """Signing in, and the emails about it."""

    error_messages = DefaultAccountAdapter.error_messages | {
        "account_inactive": "This account is closed. Ask your local authority’s governance officer",
        "duplicate_email": "This is already your email address. Enter another one",
        "email_password_mismatch": "The email address or the password is wrong. Check both, or sign in with a code",
        "email_taken": "This address has another account, or was sent an invitation. "
        "Ask whoever sent it to withdraw it, or ask support to free the address",
        "enter_current_password": "This isn’t your current password. Check it and try again",
        "incorrect_code": "The code is wrong. Check it, or ask for a new one",
        "incorrect_password": "The password is wrong. Check it and try again",
        "rate_limited": "Too many attempts. Wait a minute and try again",
        "too_many_login_attempts": "Too many wrong attempts, so nothing was done. Wait a few minutes and start again",
        "too_many_passwords": "Too many wrong attempts. Wait ten minutes, or sign in with a code sent by email",
    }

    def is_safe_url(self, url):
        try:
            return len(url) <= LONGEST_LINK and super().is_safe_url(url)
        except ValueError:  # such as for "//["
            return False

    def clean_email(self, email):
        """Refuse a new address that is longer than the database takes. allauth's form allows more."""
        longest = User._meta.get_field("email").max_length
        if len(email) > longest:
            raise ValidationError(f"Enter an email address of {longest} characters or fewer")
        return email

    def is_open_for_signup(self, request):
        """No: people come by invitation only."""
        return False

    def set_password(self, user, password):
        """Save only the password, and not if support has reset the account meanwhile. allauth would save all of `user`
        as it was read, and so reopen an account that has just been closed. Of two new passwords at the same moment, one
        that comes by the link in an email wins: the other may be a thief's."""
        unchanged = User.objects.filter(pk=user.pk, reset_at=user.reset_at)
        if self.request.resolver_match.url_name != "account_reset_password_from_key":
            unchanged = unchanged.filter(password=user.password)
        user.set_password(password)
        if not unchanged.update(password=user.password):
            stored = User.objects.get(pk=user.pk)
            if stored.check_password(password):  # they pressed twice, and must stay signed in
                user.password = stored.password

    def get_password_change_redirect_url(self, request):
        """The account's page, which says what was done; allauth would show the empty form again."""
        return reverse("accounts:settings")

    def pre_login(self, request, user, *, email, **options):
        """Refuse someone who proved that they read an address which the person no longer has."""
        if email and email.lower() != user.email:
            return redirect("account_login")
        return super().pre_login(request, user, email=email, **options)

    def login(self, request, user):
        """Sign `user` in, and log it."""
        super().login(request, user)
        sessions.begin(request.session)
        logger.info("Person %s signed in", user.pk)

    def get_login_stages(self):
        """allauth's, with our own second step."""
        own = {"allauth.mfa.stages.AuthenticateStage": "accounts.adapter.SecondStep"}
        return [own.get(stage, stage) for stage in super().get_login_stages()]

    def post_login(self, request, user, **options):
        """The answer to signing in; this browser is known from now on."""
        response = super().post_login(request, user, **options)
        attempts.remember_browser(response, user.email)
        return response

    def pre_authenticate(self, request, **credentials):
        """Refuse after too many wrong passwords."""
        if not attempts.allow(request, "password", credentials["email"]):
            log_refusal(credentials["email"], "after too many wrong passwords")
            raise self.validation_error("too_many_passwords")

    def authenticate(self, request, **credentials):
        """Whose password it is, or None."""
        user = super().authenticate(request, **credentials)
        if user:
            attempts.forget(request, "password", credentials["email"])
        return user

    def authentication_failed(self, request, **credentials):
        """Log whose password was wrong."""
        log_refusal(credentials["email"], "for a wrong password")

    def respond_user_inactive(self, request, user):
        """Log it, and say that the account is closed."""
        log_refusal(user.email, "because the account is closed")
        return super().respond_user_inactive(request, user)

    def is_reauthentication_required(self, *, app, **kwargs):
        """Whether the person must prove again who they are, because they last did so some time ago."""
        records = get_authentication_records(self.request, self.request.user)
        return not records or records[-1]["at"] < time.time() - app_settings.REAUTHENTICATION_TIMEOUT

    def get_reauthentication_methods(self, user):
        """How `user` may prove who they are: whoever has two-step verification uses it, for a password may be stolen.

        Each page asks twice, so the answer is kept for the request: it takes up to four queries."""
        if not hasattr(self.request, "reauthentication_methods"):
            methods = super().get_reauthentication_methods(user)
            self.request.reauthentication_methods = _second_steps_in(methods, user) or methods
        return self.request.reauthentication_methods

    def send_mail(self, template_prefix, email, context):
        """Send one of allauth's emails, such as "account/email/login_code"."""
        if account := context.get("account"):
            context = context | {"known_as": ", ".join(organisations.addresses_at(account))}
        has_code = "code" in context
        useful_for = timedelta(seconds=settings.ACCOUNT_LOGIN_BY_CODE_TIMEOUT) if has_code else timedelta(days=1)
        outbox.send(template_prefix, to=email, is_secret=has_code, expires_at=timezone.now() + useful_for, **context)


class TwoStepAdapter(DefaultMFAAdapter):
    """What browsers and authenticator apps show."""

    error_messages = DefaultMFAAdapter.error_messages | {
        "incorrect_code": "The code is wrong. Each code works only once, so check it or try another",
        "incorrect_key": "This key doesn’t work here. It may have been removed from your account. Try another way",
    }

    def validation_error(self, code, *args):
        """allauth has one error for a wrong code and a key that isn't accepted."""
        is_key = code == "incorrect_code" and self.request.POST.get("credential")
        return super().validation_error("incorrect_key" if is_key else code, *args)

    def get_public_key_credential_rp_entity(self):
        """The portal, under its own name."""
        return {**super().get_public_key_credential_rp_entity(), "name": settings.PORTAL_NAME}

    def generate_authenticator_name(self, user, type):
        """What a new key is called unless its owner names it."""
        taken = {key.data.get("name") for key in user.authenticator_set.filter(type=type)}
        names = ["My key", *(f"My key {number}" for number in range(2, len(taken) + 2))]
        return next(name for name in names if name not in taken)

    def build_totp_svg(self, url):
        """The picture of `url` as a part of the page: one inside an address would need a wider security policy."""
        code = QRCode()
        code.add_data(url)
        rows = code.get_matrix()
        dark = "".join(f"M{x} {y}h1v1h-1z" for y, row in enumerate(rows) for x, is_dark in enumerate(row) if is_dark)
        return render_to_string("mfa/totp/_picture.html", {"size": len(rows), "dark": dark})


class SocialAccountAdapter(DefaultSocialAccountAdapter):
    """Accounts of people's own organisations. They let in people who have joined or were invited, and nobody else."""

    error_messages = DefaultSocialAccountAdapter.error_messages | {
        "no_password": "Choose a password first, under “Your account”. Then you can remove this account",
    }

    def is_open_for_signup(self, request, sociallogin):
        """No: people come by invitation only. Log why the account was refused, and show what to do."""
        address, has_another = organisations.address_of(sociallogin), False
        if not address:
            why = "the organisation doesn't vouch for the address"
        elif not organisations.may_vouch_for(address, sociallogin):
            why = "the address isn't in the organisation's domains"
        elif has_another := organisations.has_connected(address):
            why = "another account is connected"
        else:
            why = "there is no invitation"
        log_refusal(address, f"because {why}")
        page = "socialaccount/another_account.html" if has_another else "account/signup_closed.html"
        known_as = next(iter(organisations.addresses_at(sociallogin.account)), "")
        raise ImmediateHttpResponse(render(request, page, {"known_as": known_as}))

    def pre_social_login(self, request, sociallogin):
        """Whoever connects an account confirms who they are first, then starts again. allauth would keep the account,
        which may be a passer-by's, and connect it when the owner next confirms anything.

        An organisation's domains count here too: an officer who is a school's governor would otherwise let whoever runs
        its directory in."""
        if sociallogin.state.get("process") != AuthProcess.CONNECT or request.user.is_anonymous:
            return
        if refusal := _why_not_connected(request.user, sociallogin):
            log_refusal(request.user.email, "for an account that the organisation doesn't vouch for in its domains")
            messages.warning(request, f"The account isn’t connected. {refusal}")
            raise ImmediateHttpResponse(redirect("socialaccount_connections"))
        if get_adapter().is_reauthentication_required(app="allauth.socialaccount"):
            confirm = reverse("account_reauthenticate", query={"next": reverse("socialaccount_connections")})
            messages.info(request, "The account isn’t connected yet. Confirm that it’s you, then connect it again.")
            raise ImmediateHttpResponse(redirect(confirm))

    def on_authentication_error(self, request, provider, error=None, exception=None, extra_context=None):
        """Log why, such as "invalid_client" for a secret that has run out. Codes only: the rest may name someone.
        Then offer another way to the page that the person wanted."""
        codes = ERROR_CODES.findall(f"{request.GET.get('error_description', '')} {exception}")
        why = " ".join([type(exception).__name__ if exception else str(error), *dict.fromkeys(codes[:5])])
        logger.warning("Signing in at an organisation failed: %s", why)
        wanted = (extra_context or {}).get("state", {}).get("next") or request.GET.get("next")
        page = {"sign_in": reverse("account_login", query={"next": wanted} if wanted else None)}
        if error == AuthError.CANCELLED:
            raise ImmediateHttpResponse(render(request, "socialaccount/login_cancelled.html", page))
        raise ImmediateHttpResponse(render(request, "socialaccount/authentication_error.html", page, status=401))

    def authenticate_by_email(self, sociallogin):
        """(person, address) when someone signs in like this for the first time, or None. Someone who was invited has
        joined then: their organisation vouches for the address to which the invitation went."""
        address = User.objects.normalize_email(organisations.address_of(sociallogin))
        user = User.objects.filter(email=address).first()
        if user is None or not organisations.may_vouch_for(address, sociallogin):
            return None
        if sociallogin.state.get("process") == AuthProcess.CONNECT:
            return None
        if organisations.has_connected(address):
            return None  # an address such as head@ may have passed to their successor
        if not user.has_joined:
            invitation = user.invitations.open().filter(email=address).first()
            if invitation is None:
                return None
            name = user.name or organisations.name_of(sociallogin)
            try:
                user = actions.accept(invitation, name=name, password=None)
            except ValidationError:  # withdrawn just now, or used in another tab
                user = User.objects.who_joined_once().filter(email=address).first()
        return (user, address) if user else None


class SecondStep(AuthenticateStage):
    """Asks for the second factor while someone signs in, unless their organisation has just done so.

    That counts only for an account that is connected: a new one may belong to whoever inherited the address."""

    def handle(self):
        """(response, whether to go on), as allauth wants it."""
        sociallogin = (self.login.signal_kwargs or {}).get("sociallogin")
        is_confirmed = sociallogin and organisations.has_confirmed_two_steps(sociallogin)
        if is_confirmed and sociallogin.account.pk:
            return None, True
        response, goes_on = super().handle()
        if response and is_confirmed:
            messages.info(self.request, "You only need to do this once, to connect your organisation’s account.")
        return response, goes_on

    def is_resumable(self, request):
        """Not once support has turned it off: this step and the sign-in page would lead to each other for ever."""
        return bool(self.login.user) and is_mfa_enabled(self.login.user)
