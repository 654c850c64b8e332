"""Each person's own account page, signing out, and the way to their organisation."""

import logging

from allauth.account.adapter import get_adapter as get_account_adapter
from allauth.account.decorators import reauthentication_required
from allauth.account.views import EmailView, confirm_login_code, logout
from allauth.mfa.adapter import get_adapter
from allauth.mfa.base.views import authenticate
from allauth.mfa.recovery_codes.views import download_recovery_codes
from allauth.mfa.totp.views import activate_totp
from allauth.socialaccount.providers.openid_connect import views as openid_connect
from django.conf import settings as portal
from django.contrib import messages
from django.http import Http404, HttpResponse
from django.middleware.csrf import rotate_token
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.http import urlencode

from accounts import organisations
from accounts.forms import NameForm
from common.guards import public, signed_in
from common.links import LONGEST_LINK
from common.pages import form_page

logger = logging.getLogger(__name__)


@public
def sign_in_code(request):
    """Enter the code from an email, with allauth."""
    return _say_if_too_late(request, confirm_login_code(request))


@public
def second_step(request):
    """Enter the code from an app or a recovery code, with allauth."""
    return _say_if_too_late(request, authenticate(request))


def _say_if_too_late(request, response):
    """Once the time to sign in has run out, allauth shows the first page again without saying why."""
    first_pages = (reverse("account_login"), reverse("account_request_login_code"))
    if request.method == "POST" and response.get("Location") in first_pages and not messages.get_messages(request):
        messages.warning(request, "That code no longer works. Please start again.")
        if wanted := request.POST.get("next", "")[:LONGEST_LINK]:
            return redirect(f"{response['Location']}?{urlencode({'next': wanted})}")
    return response


@signed_in
def set_up_app(request):
    """Set up an authenticator app with allauth, which would offer to turn it off after Back or a second press."""
    return redirect("mfa_index") if "totp" in request.user.second_steps() else activate_totp(request)


@signed_in
def download_codes(request):
    """Download the recovery codes with allauth. "Is it you?" leads back to their page, as a download shows no page."""
    if get_account_adapter().is_reauthentication_required(app="allauth.mfa"):
        return redirect("mfa_view_recovery_codes")
    return download_recovery_codes(request)


@public
def sign_out(request):
    """Sign out with allauth, and refuse the forms that were opened before.

    The receiver `refuse_earlier_forms` isn't called if the session has timed out or the button is pressed twice."""
    if request.method == "POST":
        rotate_token(request)
    return logout(request)


@public
def sign_in_at_organisation(request, provider_id):
    """Send someone to their organisation with allauth, by a page that goes on by itself. The organisation may pass them
    on to any host, and Chrome checks every redirect after a form against the security policy."""
    response = _unless_away(openid_connect.login, request, provider_id)
    if request.method == "POST" and response.status_code == 302:
        return render(request, "socialaccount/login_redirect.html", {"redirect_to": response["Location"]})
    return response


@public
def back_from_organisation(request, provider_id):
    """Let allauth sign in whoever their organisation sends back."""
    return _unless_away(openid_connect.callback, request, provider_id)


@public
def sign_out_at_organisation(request, provider_id):
    """Not offered. This hides allauth's pages for it, which fail when the organisation can't be reached."""
    raise Http404


def _unless_away(view, request, provider_id):
    """Both of allauth's views first ask the organisation for its addresses, and fail if it doesn't answer."""
    if "\0" in provider_id:  # allauth would look it up, which PostgreSQL refuses
        raise Http404
    try:
        return view(request, provider_id)
    except OSError as error:
        logger.warning("The organisation %s can't be reached for signing in: %s", provider_id, type(error).__name__)
        return render(request, "socialaccount/authentication_error.html", status=401)  # as allauth does


@signed_in
def stay(request):
    """An empty page that static/idle.js asks for: like any other, it keeps the session going."""
    return HttpResponse()


@signed_in
def settings(request):
    """The person's own account: what can be changed, and where."""
    page = {
        "has_two_step": get_adapter().is_mfa_enabled(request.user),
        "has_it_at_organisation": organisations.has_second_factor(request.user),
        "organisations": portal.ORGANISATIONS,
        "has_connected": organisations.has_connected(request.user.email),
        "sends_texts": bool(portal.NOTIFY_KEY),
    }
    return render(request, "accounts/settings.html", page)


@signed_in
def name(request):
    """Change one's name."""
    return form_page(
        request,
        NameForm(request.POST or None, instance=request.user),
        lambda form: form.instance.save(update_fields=["name"]),  # the rest may have changed since it was read
        title="Change your name",
        happens=["History keeps the name that you had at the time. The record of a shared invoice shows both"],
        done="Your name has been changed.",
        back="accounts:settings",
        back_name="Your account",
    )


@signed_in
@reauthentication_required
def email(request):
    """Change one's address with allauth, which by itself asks "Is it you?" only after the new one has been typed."""
    return EmailView.as_view()(request)
