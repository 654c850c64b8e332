"""Invite all head teachers of an area from one list, remind those who haven't joined, and join by the emailed link."""

from collections import defaultdict

from allauth.account.forms import LoginForm
from django.conf import settings
from django.contrib import messages
from django.shortcuts import redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.debug import sensitive_post_parameters

from accounts import actions as accounts
from accounts import attempts
from accounts.forms import JoinForm
from accounts.models import Invitation
from clusters import members
from clusters.joining import actions
from clusters.joining.forms import InvitationsForm
from clusters.models import Grant, LocalAuthority, Post
from clusters.permissions.guard import requires
from clusters.permissions.table import (
    Permission,
    job_name,
)
from common import dates
from common.guards import public
from common.pages import form_page
from common.wording import count, listed, lower_first

SHOWN = 20
OPENED = "invitation"
"""Under this name a session keeps which invitation was opened."""


@requires(Permission.AREA_RUN, on=LocalAuthority)
def invite_all(request, authority):
    """Invite many people at once, from a pasted list or a spreadsheet."""
    return form_page(
        request,
        InvitationsForm(request.POST or None, request.FILES or None, authority=authority),
        lambda form: actions.invite_all(form.invitations, to_resend=form.to_resend, by=request.user),
        title="Invite head teachers and others",
        lead=f"For schools of {authority}. You’ll see who gets an email before anything is sent.",
        check=_check,
        done=lambda number: f"{count(number, 'invitation')} {'is' if number == 1 else 'are'} on the way.",
        back="home",
    )


def _check(form):
    """What the page says before the invitations are sent."""
    invitations = form.invitations
    rows = [
        (str(each["place"]), f"{each['name'] or 'No name'}, {lower_first(job_name(each['job']))}\n{each['email']}")
        for each in invitations
    ]
    happens = [
        f"{count(len(invitations), 'person gets', 'people get')} an email with a link to join",
        "Anyone who hasn’t joined gets a reminder after a week, and another two weeks later",
        "Nothing changes at a school until someone accepts",
    ]
    if form.left_out:
        happens.append(f"{listed(form.left_out)} {'is' if len(form.left_out) == 1 else 'are'} left out")
    warnings = list(form.same_address)
    if form.known:
        warnings.append(
            f"{listed(form.known)} {'has' if len(form.known) == 1 else 'have'} already joined or been invited"
        )
    names = defaultdict(set)
    for each in invitations:
        if each["name"]:
            names[each["email"]].add(each["name"])
    for email, called in names.items():
        if len(called) > 1:
            warnings.append(
                f"{listed(sorted(called))} have the same address, {email}. Whoever reads it gets both roles"
            )
    if form.filled:
        warnings.append(f"Someone else has this role, and keeps it until you remove them, at {listed(form.filled)}")
    for name, user in form.others_accounts():
        warnings.append(f"{user} signs in with {user.email}, so the role of {name} would go to their account")
    if form.no_role:
        role = lower_first(job_name(form.usual_job))
        warnings.append(f"The list gives no role for {listed(form.no_role)}, so they’re invited as {role}")
    if names := form.named_for_another_role():
        warnings.append(
            f"The list has {listed(names)} under “{form.name_heading[:100]}”, but they’re invited to a different role. "
            "If that’s wrong, change the role or leave out that column"
        )
    if form.invited:
        warnings.append(
            f"An invitation to the same role has gone to {listed(form.invited)}. If that’s wrong, withdraw it on the "
            "school’s page"
        )
    if form.doubled:
        warnings.append(f"The list gives two people a role that usually one has, at {listed(form.doubled)}")
    send = f"Send {count(len(invitations), 'invitation')}"
    return {
        "title": f"{send}?",
        "lead": "",
        "warnings": warnings,
        "rows": rows[:SHOWN],
        "about": "clusters/lists/_all.html",
        "others": rows[SHOWN:],
        "happens": happens,
        "button": send,
    }


@requires(Permission.AREA_RUN, on=LocalAuthority)
def remind_all(request, authority):
    """Invite every head teacher again who hasn't joined."""
    posts = list(Post.objects.unanswered_heads_of(authority, but=request.user))
    return form_page(
        request,
        None,
        lambda _: actions.remind_all(authority, by=request.user),
        title=f"Remind {count(len(posts), 'head teacher')}?" if posts else "Remind head teachers",
        lead="They get an email with a new link. Anyone we emailed in the last day won’t get another one."
        if posts
        else "",
        about="clusters/joining/_who.html" if posts else None,
        posts=[(post.school, post.holder, dates.day(post.offered_at)) for post in posts],
        button=f"Send {count(len(posts), 'reminder')}",
        refusal="" if posts else "Everyone who was invited has joined, or got an email in the last day.",
        done=lambda number: f"{count(number, 'reminder')} {'is' if number == 1 else 'are'} on the way.",
        back="home",
    )


@public
@never_cache
def open_invitation(request, token):
    """Where the email leads. Goes on at an address without the token, which no history, log or Referer then keeps."""
    request.session[OPENED] = accounts.hash_of(token)
    return redirect("clusters:join")


@public
@never_cache
@sensitive_post_parameters("password")
def join(request):
    """Accept an invitation and create the account, or learn why that isn't possible."""
    opened = Invitation.objects.with_hash(request.session.get(OPENED, ""))
    if opened and request.user == opened.user:
        messages.info(request, "You’ve already joined.")
        return redirect("home")
    problem = "unknown" if opened is None else "foreign" if request.user.is_authenticated else opened.problem
    if problem:
        status = {"unknown": 404, "foreign": 409}.get(problem, 410)
        page = {"invitation": opened, "problem": problem}
        return render(request, "clusters/joining/join_problem.html", page, status=status)

    def accept(form):
        user = actions.join(opened, **form.cleaned_data)
        del request.session[OPENED]
        attempts.forget(request, "password", user.email)  # they may have tried to sign in before they joined
        login = LoginForm({"login": user.email, "password": form.cleaned_data["password"]}, request=request)
        login.full_clean()
        grant = Grant.objects.for_guard().labelled(opened.about).first()
        return login.login(request, redirect_url=grant and grant.page)

    post = actions.post_of(opened)
    refusal = (post.problem or members.why_not_in_force(post)) if post else actions.why_too_late(opened)
    inviter = f"{opened.invited_by} invites you" if opened.invited_by else "You are invited"
    response = form_page(
        request,
        JoinForm(request.POST or None, user=opened.user),
        accept,
        title=f"Join {settings.PORTAL_NAME}",
        lead=f"{inviter} as {opened.purpose}.",
        about="accounts/_join_with_organisation.html" if settings.ORGANISATIONS and not refusal else "",
        happens=[
            f"You’ll sign in with the email address {opened.email}",
            f"You can accept until {actions.accept_until(opened)}",
            "If this isn’t for you, close this page. Nobody else can join with your address",
        ],
        shows=(
            str(opened.pk),
            "You’ve opened another invitation since. This is that one. Use the email’s link for the other.",
        ),
        refusal=refusal,
        is_for_role=bool(post),
        button="Accept and join",
        done=lambda _: f"Welcome, {request.user}. You have joined {settings.PORTAL_NAME}.",
        back="home",
    )
    if request.user.is_authenticated:
        attempts.remember_browser(response, request.user.email)
    return response
