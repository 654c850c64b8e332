"""Two-step verification: who needs it, for which pages, and where they are sent to set it up or use it."""

from allauth.account.authentication import get_authentication_records
from allauth.mfa.adapter import get_adapter
from django.conf import settings
from django.contrib import messages
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.http import url_has_allowed_host_and_scheme, urlencode

from accounts import organisations
from accounts.receivers import TWO_STEP_CONFIRMED, TWO_STEP_SET_UP
from clusters.permissions.roles import roles_of
from clusters.permissions.table import MONEY_MANAGERS, Permission, Role
from common.typed import what_was_typed

MANAGES_MONEY = {
    Permission.INVOICE_DRAFT,
    Permission.INVOICE_CHANGE,
    Permission.INVOICE_ISSUE,
    Permission.INVOICE_CANCEL,
    Permission.TERMS_SET,
    Permission.FINANCE_SET,
    Permission.FUND_ENTER,
    Permission.CONTRACT_RECORD,
    Permission.PARTNERSHIP_SET_FEE,
    Permission.FUNDING_SET,
    Permission.GROUP_INVITE_PEOPLE,
    Permission.JOB_HAND_OVER,
    Permission.GRANT_GIVE,
}
"""What issues recharges, says where they are paid, manages a group's accounts or lets others do so: it takes two-step
verification."""
MANAGES_MONEY_FOR = {
    Permission.RECHARGE_RECORD: MONEY_MANAGERS,
    Permission.POST_CHANGE: {Role.CHAIR} | MONEY_MANAGERS,
}
"""What takes it only for those who have one of these roles in some group."""
LETS_OTHERS_IN = {Permission.SCHOOL_INVITE_PEOPLE, Permission.LEADER_INVITE, Permission.POST_CHANGE}
"""What takes it only for those who have it at their organisation. One's own is asked for at every sign-in anyway."""

WANTED = "wanted_page"
SET_UP = "Set up two-step verification first. You need it to manage money, invoices or roles, or to work for a council."
USE = "Use two-step verification to continue."
OPEN_WITHOUT = {"account_logout", "account_reauthenticate", "accounts:stay", "accessibility", "cookies", "privacy"}
OPEN_WITHOUT |= {"account_request_reauthentication_code", "account_confirm_reauthentication_code", "council_colours"}
"""Pages that open without it, beside allauth's own, whose names begin with "mfa_"."""
ADD_A_FACTOR = {"mfa_activate_totp", "mfa_add_webauthn", "openid_connect_login", "openid_connect_callback"}
ADD_A_FACTOR |= {"account_email", "account_email_verification_sent"}
"""Pages by which someone gets another second factor. A new address brings that of the organisation it belongs to."""


def as_strict_as(permission):
    """Let a view take two-step verification like a page that asks for `permission`, because it can do as much harm."""

    def mark(view):
        view.as_strict_as = permission
        return view

    return mark


def is_needed(user, permission):
    """Whether `user` needs two-step verification for a page that asks for `permission`, or for none: officers and
    support staff need it for everything, anyone else to manage money."""
    roles = roles_of(user)
    return (
        user.is_staff
        or user.is_superuser
        or bool(roles.authority)
        or permission in MANAGES_MONEY
        or roles.anywhere(MANAGES_MONEY_FOR.get(permission, set()))
    )


class RequireTwoStepVerification:
    """Opens no page to someone who needs two-step verification for it, until this session has used it."""

    def __init__(self, get_response):
        self.get_response = get_response

    def __call__(self, request):
        return self.get_response(request)

    def process_view(self, request, view, args, kwargs):
        """What leads the person to set it up or use it; None where the page may open. One whose address holds a
        secret token opens for whoever has the link, signed in or not."""
        page = request.resolver_match.view_name or ""
        changes_factors = page in ADD_A_FACTOR or (page == "socialaccount_connections" and request.method == "POST")
        permission = getattr(view, "as_strict_as", getattr(view, "guard", None))
        if (changes_factors or permission in LETS_OTHERS_IN) and _has_gone_round_organisation(request):
            return _use_organisation(request)
        if not settings.REQUIRE_SECOND_FACTOR or page in OPEN_WITHOUT or page.startswith("mfa_") or "token" in kwargs:
            return None
        if request.user.is_authenticated and is_needed(request.user, permission):
            return _ask(request)
        return None


def _has_gone_round_organisation(request):
    """Whether the person's only second factor is their organisation's, and this session has used none. Whoever stole
    their password could otherwise set up one of their own, or invite a helper."""
    user = request.user
    if not user.is_authenticated or request.session.get(TWO_STEP_CONFIRMED) or _has_used_own(request):
        return False
    return organisations.has_second_factor(user) and not get_adapter().is_mfa_enabled(user)


def _ask(request):
    """The response that asks for it, or None where nothing is missing. Having set it up is not enough: this session
    must have used it, unless the person's organisation says that they used its own. The page that the person wanted is
    kept."""
    if request.session.get(TWO_STEP_CONFIRMED):
        return None
    wanted = _wanted(request)
    if not get_adapter().is_mfa_enabled(request.user):
        if _has_gone_round_organisation(request):
            return _use_organisation(request)
        if WANTED not in request.session or wanted != reverse("accounts:settings"):  # where that page's "Back" leads
            request.session[WANTED] = wanted
        return _send_to(request, reverse("mfa_index"), why=SET_UP)
    if _has_used_own(request):
        request.session.pop(WANTED, None)
        return None
    page = "mfa_reauthenticate" if "totp" in request.user.second_steps() else "mfa_reauthenticate_webauthn"
    return _send_to(request, reverse(page, query={"next": wanted}), why=USE)


def _send_to(request, url, *, why):
    """Whoever has just sent a form first reads that it wasn't saved, and can copy what they typed."""
    if request.method == "POST":
        page = {"url": url, "why": why, "typed": what_was_typed(request)}
        return render(request, "accounts/two_step_first.html", page, status=403)
    messages.warning(request, why)
    return redirect(url)


def _has_used_own(request):
    records = get_authentication_records(request, request.user)
    return request.session.get(TWO_STEP_SET_UP) or any(record["method"] == "mfa" for record in records)


def _use_organisation(request):
    is_way_back = request.resolver_match.view_name == "openid_connect_callback"  # which works only once
    again = f"{reverse('account_login')}?{urlencode({'next': reverse('home') if is_way_back else _wanted(request)})}"
    names = map(organisations.name_of_provider, organisations.accounts_with_second_factor(request.user))
    page = {"again": again, "typed": what_was_typed(request), "names": sorted(set(names))}
    return render(request, "accounts/use_organisation.html", page, status=403)


def _wanted(request):
    """The page that was asked for, or the one that a form was sent from."""
    if request.method == "GET":
        return request.get_full_path()
    came_from = request.headers.get("Referer", "")
    return came_from if url_has_allowed_host_and_scheme(came_from, {request.get_host()}) else reverse("home")
