"""What every answer to a signed-in person carries, and the portal's own pages for what is missing or came too late."""

from django.conf import settings
from django.contrib.auth.middleware import LoginRequiredMiddleware
from django.core.exceptions import MiddlewareNotUsed
from django.http import Http404, HttpResponseForbidden
from django.urls import Resolver404, resolve
from django.views.defaults import page_not_found

from common.typed import signed_out_page


class AnswerMachines:
    """Answers load balancers and monitors before anything else: they ask by IP address, without https or a session."""

    ADDRESSES = ("/healthz", "/readyz", "/metrics")

    def __init__(self, get_response):
        self.get_response = get_response

    def __call__(self, request):
        if request.path_info in self.ADDRESSES:
            return resolve(request.path_info).func(request)
        return self.get_response(request)


class IgnoreCharset:
    """Browsers send our forms as UTF-8. Django would read them with any codec that the sender names, and some of those
    fail (idna) or take minutes (punycode)."""

    def __init__(self, get_response):
        self.get_response = get_response

    def __call__(self, request):
        request.encoding = None
        return self.get_response(request)


class KeepPrivate:
    """No browser or proxy keeps a copy of a page that was made for one person or may say what they typed (ASVS 5.0,
    14.3.2), and no page that is opened from it learns an address that ends in a secret."""

    def __init__(self, get_response):
        self.get_response = get_response

    def __call__(self, request):
        response = self.get_response(request)
        has_secret = request.resolver_match and "token" in request.resolver_match.kwargs
        is_account_page = request.path_info.startswith("/account/")
        if has_secret or is_account_page or request.method == "POST" or request.user.is_authenticated:
            response.headers.setdefault("Cache-Control", "private, no-store")
        if has_secret:
            response.headers.setdefault("Referrer-Policy", "origin")
        return response


class AskToSignIn(LoginRequiredMiddleware):
    """Django's; but where a form was sent after the session had ended, signing in would lose what was typed, so it is
    shown first. htmx is refused, because it would look for its part of the page in the page for signing in."""

    def handle_no_permission(self, request, view_func):
        if request.htmx:
            return HttpResponseForbidden()
        return signed_out_page(request) or super().handle_no_permission(request, view_func)


class NotFoundPageInDebug:
    """With DEBUG on, Django would answer with a list of every address; people who try the portal out get its page."""

    def __init__(self, get_response):
        if not settings.DEBUG:
            raise MiddlewareNotUsed
        self.get_response = get_response

    def __call__(self, request):
        try:
            resolve(request.path_info)
        except Resolver404 as missing:
            return page_not_found(request, missing)
        return self.get_response(request)

    def process_exception(self, request, exception):
        """The page where a view found nothing; any other fault is Django's to show."""
        return page_not_found(request, exception) if isinstance(exception, Http404) else None
