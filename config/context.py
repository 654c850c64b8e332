"""What every page's frame needs: whose portal it is, and whether it's a demo."""

from hashlib import sha256

from django.conf import settings


def portal(request):
    """The names the base template uses."""
    return {
        "portal_name": settings.PORTAL_NAME,
        "council": settings.COUNCIL,
        "two_step_is_off": not settings.REQUIRE_SECOND_FACTOR,
        "csrf_fingerprint": csrf_fingerprint(request),
    }


def csrf_fingerprint(request):
    """Lets portal.js tell signing out from a timeout: the CSRF cookie changes when someone signs in or out."""
    return sha256(request.COOKIES.get(settings.CSRF_COOKIE_NAME, "").encode()).hexdigest()[:16]
