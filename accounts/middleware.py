"""What happens while the cache can't be reached, and to a form that is sent before "Is it you?" is answered."""

import logging

from allauth.account.adapter import get_adapter
from allauth.core.exceptions import ReauthenticationRequired
from django.contrib import messages
from django.shortcuts import redirect, render
from django.utils.http import urlencode
from kombu.exceptions import OperationalError as BrokerAway
from redis.exceptions import ConnectionError as CacheAway
from redis.exceptions import TimeoutError as CacheSlow

logger = logging.getLogger(__name__)


class CacheAwayMiddleware:
    """Shows a page of its own where a request failed because the cache or the broker can't be reached."""

    def __init__(self, get_response):
        self.get_response = get_response

    def __call__(self, request):
        return self.get_response(request)

    def process_exception(self, request, exception):
        """The page that says so, or None for any other exception."""
        if not isinstance(exception, CacheAway | CacheSlow | BrokerAway):
            return None
        logger.error("The cache is away: %s", exception)
        return render(request, "accounts/cache_away.html", status=503)


class ForgetUnconfirmedForms:
    """A form that leads to "Is it you?" must be sent again. allauth would keep it, and act on it once the owner has
    confirmed who they are, though a passer-by may have sent it."""

    # Setting up an app needs the QR code of a page that has asked already. Opening it again would show a new code.
    # Adding a key is different: allauth also accepts the challenge for signing in, which anyone can get.
    KEPT = {"mfa_activate_totp"}

    def __init__(self, get_response):
        self.get_response = get_response

    def __call__(self, request):
        return self.get_response(request)

    def process_exception(self, request, exception):
        """A redirect to "Is it you?", or None to leave the exception to allauth, whose middleware must stand above."""
        is_unconfirmed = isinstance(exception, ReauthenticationRequired) and request.method == "POST"
        if not is_unconfirmed or request.resolver_match.view_name in self.KEPT:
            return None
        if not (methods := get_adapter().get_reauthentication_methods(request.user)):
            return None
        messages.warning(request, "Nothing has changed yet. Confirm that it’s you, then try again.")
        return redirect(f"{methods[0]['url']}?{urlencode({'next': request.get_full_path()})}")
