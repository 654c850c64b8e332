"""What machines and browsers ask for: health checks, robots.txt, and the page for a form from elsewhere."""

from django.conf import settings
from django.contrib import messages
from django.contrib.sitemaps import GenericSitemap
from django.contrib.sitemaps.views import sitemap as contrib_sitemap
from django.http import HttpResponse, JsonResponse
from django.middleware.csrf import rotate_token
from django.shortcuts import redirect, render
from django.urls import reverse
from django.views.decorators.cache import cache_control

from clusters.models import Group
from common import pdf
from common.guards import public
from common.links import absolute
from common.templatetags.portal import VISITOR
from common.typed import is_from_another_site, what_was_typed
from config import health, notices
from partnerships.models import Story
from training.models import Event

SIGN_IN_STEPS = {"mfa_authenticate", "account_confirm_login_code", "openid_connect_login"}

SITEMAPS = {
    "groups": GenericSitemap({"queryset": Group.objects.active().order_by("pk")}),
    "events": GenericSitemap({"queryset": Event.objects.published().public().order_by("pk")}),
    "stories": GenericSitemap({"queryset": Story.objects.public()}),
}
FOR_ONE_PERSON = ("/account/", "/admin/", "/answer/", "/calendar/", "/emails/")


def forbidden(request, exception):
    """The page for PermissionDenied. Whoever loses a role while a form is open can copy what they typed."""
    return render(request, "403.html", {"exception": str(exception), "typed": what_was_typed(request)}, status=403)


def csrf_failure(request, reason=""):
    """The page for a form that cannot be shown to come from the person's own browser: Django calls it by its name.

    Someone has usually signed in or out since the form was opened, so somebody else may be at the computer."""
    if request.user.is_anonymous and request.resolver_match.url_name == "account_logout":
        # The session has already ended. If it only timed out, other tabs' forms are still valid: refuse them too.
        if not is_from_another_site(request):
            rotate_token(request)
        return redirect("home")
    if request.user.is_authenticated and request.resolver_match.url_name in SIGN_IN_STEPS:
        messages.info(request, f"You’re already signed in as {request.user}.")  # in another tab
        return redirect("home")
    typed, typed_by = what_was_typed(request), request.POST.get("typed_by")
    if typed_by in (VISITOR, str(request.user.pk)):
        return render(request, "403_csrf.html", {"typed": typed}, status=403)
    return render(request, "403_csrf.html", {"is_held_back": typed and typed_by}, status=403)


@public
@cache_control(public=True, max_age=60 * 60)
def council_colours(request):
    """The council's three colours, in place of those in portal.css."""
    names = ["--brand", "--brand-deep", "--brand-pale"]
    colours = "; ".join(f"{name}: {colour}" for name, colour in zip(names, settings.COUNCIL["colours"], strict=False))
    return HttpResponse(f":root {{ {colours} }}", content_type="text/css; charset=utf-8")


@public
@cache_control(public=True, max_age=24 * 60 * 60)
def preview(request):
    """The picture beside a link to the portal that someone shares."""
    return HttpResponse(pdf.picture("kit/preview.typ"), content_type="image/png")


@public
def sitemap(request):
    """The pages that search engines should find."""
    return contrib_sitemap(request, SITEMAPS)


@public
def robots(request):
    """What search engines leave alone: accounts, and addresses that are for one person."""
    lines = ["User-agent: *", *(f"Disallow: {path}" for path in FOR_ONE_PERSON)]
    lines.append(f"Sitemap: {absolute(reverse('sitemap'))}")
    return HttpResponse("\n".join(lines) + "\n", content_type="text/plain; charset=utf-8")


@public
def healthz(request):
    """The process is alive, and of which release: no database, no broker."""
    return JsonResponse({"status": "alive", "version": settings.VERSION})


@public
def readyz(request):
    """Whether the portal can do its work: 200, or 503 with what is wrong in words. Notices are of what someone should
    look into although it works."""
    problems = health.problems()
    found = {"status": "not ready" if problems else "ready", **problems}
    if "database" not in problems and (said := notices.notices()):
        found["notices"] = said
    return JsonResponse(found, status=503 if problems else 200)
