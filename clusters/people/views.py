"""Inviting people to posts, handing over, terms of office, ending posts."""

from datetime import timedelta

from django.core.exceptions import PermissionDenied
from django.shortcuts import redirect
from django.urls import reverse
from django.utils import timezone

from clusters import members
from clusters.governors import actions as governors
from clusters.models import Group, LocalAuthority, Membership, Post, School
from clusters.people import actions
from clusters.people.forms import HandOverForm, InvitationForm, JobsForm, RepresentativesForm, TermForm
from clusters.people.models import Category
from clusters.permissions.guard import requires
from clusters.permissions.table import (
    AUTHORITY_JOBS,
    GROUP_JOBS,
    LEADERS,
    SOLE,
    Job,
    Permission,
    job_name,
)
from common import dates
from common.pages import form_page, next_page
from common.wording import has_last_name


@requires(Permission.SCHOOL_INVITE_PEOPLE, on=School)
def invite_to_school(request, school):
    """Invite someone to a post at the school. Its chair of governors invites governors and the next head teacher."""
    return _invite(request, school, _jobs_to_give(request, school, school.jobs))


@requires(Permission.GROUP_INVITE_PEOPLE, on=Group)
def invite_to_group(request, group):
    """Invite someone to a post in the group."""
    return _invite(request, group, _jobs_to_give(request, group, GROUP_JOBS))


@requires(Permission.AREA_RUN, on=LocalAuthority)
def officers(request, authority):
    """The governance officers and advisers of a council. They appoint one another; the first comes from the server."""
    here = reverse("clusters:officers", args=[authority.code])
    posts = Post.objects.of_council(authority)
    page = {"title": f"Who looks after {authority}", "about": "clusters/people/_officers.html", "posts": posts}
    return _invite(request, authority, AUTHORITY_JOBS, then=here, **page)


@requires(Permission.AREA_RUN, on=LocalAuthority)
def jobs(request, authority):
    """Add roles that people can have at the schools of an authority."""
    return form_page(
        request,
        JobsForm(request.POST or None, initial={"jobs": authority.added_jobs}),
        lambda form: actions.set_jobs(authority, form.cleaned_data["jobs"], by=request.user),
        title=f"Roles at schools of {authority}",
        lead="Add what your schools have besides head teachers, SENCOs and the other usual roles. "
        "People can be invited to these roles, and groups can be made of them.",
        done="Saved.",
        back=authority,
    )


def _jobs_to_give(request, place, jobs):
    if request.POST.get("job") in LEADERS and not request.user.has_perm(Permission.LEADER_INVITE, place):
        raise PermissionDenied
    return [job for job in jobs if members.may_invite(request.user, place, job)]


def _invite(request, place, jobs, *, then="", **page):
    """`then` is the address that opens afterwards, instead of the page of `place`."""

    def invite(form):
        actions.offer(place, **form.cleaned_data, by=request.user)
        return redirect(then or place)

    starts_on = max(dates.day_in(request.GET.get("starts_on")) or timezone.localdate(), timezone.localdate())
    return form_page(
        request,
        InvitationForm(
            request.POST or None, initial=request.GET.dict() | {"starts_on": starts_on}, place=place, jobs=jobs
        ),
        invite,
        lead="You’ll see who gets an email before anything is sent.",
        check=lambda form: _check(place, form.cleaned_data, request.user),
        refusal=f"{place} is closed, so nobody can be given a role there." if place.is_closed else "",
        done="The invitation is on its way.",
        **{"title": f"Invite someone to {place}", "back": place, **page},
    )


def _who_shares(post, day, reader):
    """A sentence on who else has the job of `post` after `day`, if usually one person has it."""
    others = Post.objects.not_ended().beside(post) if post.job in SOLE else []
    others = [other for other in others if not other.ends_on or other.ends_on > day]
    until = "you remove them" if all(other.can_be_ended_by(reader) for other in others) else "they’re removed"
    names = " and ".join(other.holder for other in others)
    return f"{names} will have this role too, until {until}." if names else ""


def _check(place, invitation, user):
    """What the page says before an invitation is sent."""
    job, name, category = invitation["job"], invitation["name"], invitation.get("category")
    shared = _who_shares(Post.at(place, job=job), invitation["starts_on"], user)
    return {
        "title": "Check the invitation",
        "lead": f"{_whose_address(place, invitation)} {shared}".strip(),
        "rows": [
            ("Role", Post.at(place, job=job).job_name),
            ("Person", name),
            ("Email address", invitation["email"]),
            ("From", dates.day(invitation["starts_on"])),
            *([("Type of governor", Category(category).label)] if category else []),
        ],
        "happens": [
            f"{name} gets an email invitation from you",
            "Nothing changes until they accept",
            "You can withdraw the invitation at any time",
        ],
        "button": "Send the invitation",
    }


def _whose_address(place, invitation):
    """Warn that an address such as head@ still belongs to someone else who has or had a role at `place`, or
    at a school of it."""
    posts = members.posts_around(place) if isinstance(place, Group) else place.posts
    post, name = posts.accepted().at_address(invitation["email"]).first(), invitation["name"]
    if not post or has_last_name(post.user, name):
        return ""
    who = (
        post.user if post.place == place else "Someone with another name"
    )  # a group doesn't see all of a school's people
    return (
        f"{who} signs in with {post.user.email}, so the role would go to their account. "
        f"If {name} is someone else, go back and enter their own address, or ask support to free this one first."
    )


@requires(Permission.GROUP_SET_SCHOOLS, on=Membership)
def invite_representatives(request, membership):
    """Invite those who represent one school in a group, several at once."""
    group, school = membership.group, membership.school
    permission = Permission.LEADER_INVITE if LEADERS & set(group.seats) else Permission.SCHOOL_INVITE_PEOPLE
    if membership.is_over or school.is_partner or not request.user.has_perm(permission, school):
        raise PermissionDenied
    return form_page(
        request,
        RepresentativesForm(request.POST or None, group=group),
        lambda form: actions.offer_all(school, form.invitations, by=request.user),
        title=f"Invite representatives of {school}",
        lead="Leave out anything you don’t know. You’ll see who gets an email before anything is sent.",
        check=lambda form: {
            "title": "Check the invitations",
            "lead": " ".join(filter(None, (_whose_address(school, each) for each in form.invitations))),
            "rows": [_representative_row(school, each, request.user) for each in form.invitations],
            "happens": [
                "Each of them gets an email. Nothing changes until they accept",
                f"From then on they see the meetings of {group} and are invited to new ones",
            ],
            "button": "Send the invitations",
        },
        done="The invitations are on their way.",
        back=group,
    )


def _representative_row(school, invitation, user):
    shared = _who_shares(Post.at(school, job=invitation["job"]), invitation["starts_on"], user)
    lines = [invitation["name"], invitation["email"], f"From {dates.day(invitation['starts_on'])}", shared]
    return job_name(invitation["job"]), "\n".join(lines).strip()


@requires(Permission.POST_CHANGE, on=Post)
def invite_again(request, post):
    """Invite someone again who has not accepted."""
    _refuse_unless_may_change(request, post)
    shared = _who_shares(post, post.starts_on, request.user)
    return form_page(
        request,
        None,
        lambda _: actions.resend(post, by=request.user),
        title=f"Invite {post.holder} again",
        lead=f"They were last invited on {dates.moment(post.offered_at)}. {shared}".strip(),
        happens=[
            f"A new email goes to {post.user.email}, and the link in the earlier one stops working",
            "If the address is wrong, withdraw the invitation and invite them at the right one",
        ],
        button="Send the invitation again",
        refusal=actions.why_not_resent(post, by=request.user) if post.is_offered else post.problem,
        done="The invitation is on its way.",
        back=post.place,
    )


def _refuse_unless_may_change(request, post):
    if not post.may_be_changed_by(request.user):
        raise PermissionDenied


@requires(Permission.JOB_HAND_OVER, on=Post.objects.in_groups().for_guard())
def hand_over(request, post):
    """Offer what someone does in a group to someone else; while nobody has answered, withdraw that."""
    group = post.group
    last_day = post.ends_on and dates.day(post.last_day)
    if offered := post.successors.offered().for_guard().first():
        stays = f"{post.user}’s last day is still {last_day}" if last_day else f"{post.user} carries on"
        return form_page(
            request,
            None,
            lambda _: actions.withdraw(offered, by=request.user),
            title=f"Withdraw the offer to {offered.user}?",
            lead=f"{offered.user} was asked on {dates.day(offered.offered_at)} to become {post.title}.",
            happens=[stays, f"{offered.user} will be told"],
            button="Withdraw the offer",
            stops=True,
            done="The offer has been withdrawn.",
            back=group,
        )
    at_most = f", but not after {last_day}" if last_day else ""
    invitations_lapse = (
        f"After the handover, {post.user}’s open invitations to run the group or lead one of its organisations may "
        "stop working. A governance officer can send them again"
    )
    return form_page(
        request,
        HandOverForm(request.POST or None, post=post),
        lambda form: actions.hand_over(post, **form.cleaned_data, by=request.user),
        title=f"Hand over: {post.title}",
        warnings=[
            f"{post.user} is also {each.title}. That role isn’t included: hand it over on the page for {each.group}."
            for each in Post.objects.current().accepted().of_parts(group, user=post.user)
        ],
        happens=[
            f"{post.user} stays {post.job_in_text} until the other person accepts{at_most}",
            "Until then you can withdraw the offer here",
            *([invitations_lapse] if post.job in {Job.ORGANISER, Job.CHAIR} else []),
        ],
        button="Ask them to take over",
        refusal="" if post.is_held else f"{post.holder} doesn’t have this role today, so it can’t be handed over.",
        done="The person you chose gets an email.",
        back=group,
    )


@requires(Permission.POST_CHANGE, on=Post)
def term(request, post):
    """Renew a term of office, or set until when it runs."""
    if not post.has_term:
        raise PermissionDenied
    _refuse_unless_may_change(request, post)
    reminder = "60 days before it ends, we tell them, the head teacher, the clerk and the governance officers"
    return form_page(
        request,
        TermForm(request.POST or None, post=post),
        lambda form: governors.set_term(
            post,
            ends_on=form.cleaned_data["last_on"] + timedelta(days=1),
            category=form.cleaned_data.get("category"),
            by=request.user,
        ),
        title=f"Term of office of {post.holder}",
        lead=f"It ends on {dates.day(post.last_day)}." if post.ends_on else "It has no end date.",
        warnings=[f"{post.holder} is leaving. Only choose a later day if it’s agreed that they’re staying on."]
        if post.notice_at and not post.is_over
        else [],
        happens=[
            *(["We’ll tell them if the day changes"] if post.accepted_at else []),
            *([] if post.notice_at else [reminder]),
            "After that day they no longer see the school’s groups, unless the term is renewed in time",
            "Any role in a group, such as its chair, still ends on the day they were to leave. Give it to them again"
            if post.notice_at
            else "A role in a group, such as its chair, goes on until someone ends it",
        ],
        button="Save the term of office",
        refusal=f"This term ended on {dates.day(post.last_day)}. Invite them again." if post.is_over else "",
        done="The term of office is saved.",
        back=next_page(request) or reverse("clusters:people", args=[post.school_id]),
        back_name="Governor groups" if next_page(request) else "People and roles",
    )
