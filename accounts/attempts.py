"""How often someone may try to sign in, or to write, as one person. Attempts are counted for each place that they come
from, so that nobody can use up another person's.

A place is the browser in which that person signed in before, or else a network address. A whole school shares one
address: whoever guesses there does not stop the person in their own browser.
"""

import ipaddress

from allauth.account.adapter import get_adapter
from allauth.core import ratelimit
from django.conf import settings
from django.core.exceptions import ValidationError
from django.utils.crypto import get_random_string

YEAR = 365 * 24 * 60 * 60


def allow(request, action, email):
    """Count an attempt as `email` at `action`, one of ACCOUNT_RATE_LIMITS; return whether it may go on."""
    return ratelimit.consume(request, action=action, key=_place(request, email))


def refuse_too_many(request, action, email):
    """Count an attempt like `allow`. Raises ValidationError if there were too many."""
    if not allow(request, action, email):
        raise ValidationError(
            "Too many messages came from this email address or this internet connection in the last hour. Wait an "
            "hour, then send it"
        )


def forget(request, action, email):
    """Begin to count anew."""
    ratelimit.clear(request, action=action, key=_place(request, email))


def remember_browser(response, email):
    """Let the browser that gets `response` be counted by itself from now on when it signs in as `email`."""
    response.set_signed_cookie(
        settings.BROWSER_COOKIE_NAME,
        get_random_string(22),
        salt=email.lower(),
        max_age=YEAR,
        secure=settings.SESSION_COOKIE_SECURE,
        httponly=True,
        samesite="Lax",
    )


def _place(request, email):
    email = email.lower()
    browser = request.get_signed_cookie(settings.BROWSER_COOKIE_NAME, default="", salt=email, max_age=YEAR)
    return f"{email} {browser or _network(get_adapter().get_client_ip(request))}"


def _network(address):
    """The part of an IPv6 address that its owner cannot change at will; an IPv4 address as it is, also where a load
    balancer writes it as ::ffff:192.0.2.1."""
    if ":" not in address:
        return address
    return ipaddress.IPv6Address(address).ipv4_mapped or ipaddress.ip_network(f"{address}/64", strict=False)
