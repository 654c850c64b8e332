"""Pages that make and change groups, and say which schools are in them. The page of a group itself is in `home`."""

from django.core.exceptions import ValidationError
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils import timezone
from django.utils.http import urlencode

from clusters import actions, members
from clusters.forms import (
    FORM_OF,
    ClusterForm,
    FeaturesForm,
    GroupForm,
    NewGovernorGroupForm,
    PutInForm,
    WithdrawForm,
)
from clusters.models import Group, HistoryLine, LocalAuthority, Post, School, SchoolInvitation, Succession
from clusters.permissions.guard import requires
from clusters.permissions.table import GOVERNORS, Job, Permission, Profile
from common import dates
from common.money import short_pounds
from common.pages import form_page
from common.pagination import newest_first

STILL_AWARDS = (
    "Before you turn off “Money to award”, decide all requests and pay all awards. Afterwards they’re on nobody’s list "
    "of things to do"
)


@requires(Permission.GROUP_SEE_HISTORY, on=Group)
def group_history(request, group):
    """Everything that happened in the group, the newest first."""
    lines = newest_first(HistoryLine.objects.of_group(group), request)
    return render(request, "clusters/history.html", {"place": group, "lines": lines})


@requires(Permission.AREA_RUN, on=LocalAuthority)
def new_cluster(request, authority):
    """Make a cluster; its schools come next."""

    def make(form):
        cluster = actions.create(form.instance, by=request.user)
        return redirect("clusters:put_in", slug=cluster.slug)

    group = Group(kind=Group.Kind.CLUSTER, authority=authority, seats=[Job.HEAD])
    return form_page(
        request,
        ClusterForm(request.POST or None, instance=group),
        make,
        title="Set up a cluster",
        button="Set up the cluster",
        done="The cluster is set up. Add its schools next.",
        back=authority,
    )


@requires(Permission.AREA_RUN, on=LocalAuthority)
def new_governor_group(request, authority):
    """Make a governor group, matched to a cluster or without one."""
    group = Group(
        kind=Group.Kind.GOVERNORS, authority=authority, seats=GOVERNORS, profile=Profile.FORUM, state="established"
    )
    return form_page(
        request,
        NewGovernorGroupForm(request.POST or None, instance=group),
        lambda form: actions.establish(form.instance, with_schools=form.cleaned_data["with_schools"], by=request.user),
        title="Set up a governor group",
        button="Set up the governor group",
        done=lambda group: f"{group} is set up.",
        back=authority,
    )


@requires(Permission.GROUP_EDIT, on=Group)
def edit_group(request, group):
    """Change what is said about a group."""
    form_of = FORM_OF.get(group.kind, GroupForm)
    is_officer = request.user.has_perm(Permission.AREA_RUN, group)
    return form_page(
        request,
        form_of(request.POST or None, instance=group, for_officer=is_officer),
        lambda form: actions.change(form.instance, seen=form.seen, by=request.user),
        title=f"Change {group}",
        back=group,
    )


@requires(Permission.GROUP_EDIT, on=Group)
def features(request, group):
    """Choose what a group uses besides meetings, training, costs and sharing."""
    return form_page(
        request,
        FeaturesForm(request.POST or None, group=group),
        lambda form: actions.use(group, form.cleaned_data["features"], by=request.user),
        title=f"What {group} uses",
        warnings=[STILL_AWARDS] if Group.Feature.FUNDING in group.features else [],
        refusal=group.why_closed,
        back=group,
    )


# --- schools of a group ---------------------------------------------------------------------------------


@requires(Permission.GROUP_INVITE_SCHOOLS, on=Group)
def put_in(request, group):
    """Add schools, after a page that says which join at once and which are invited."""
    return form_page(
        request,
        PutInForm(request.POST or None, group=group),
        lambda form: actions.put_in(group, **form.settled, by=request.user),
        title=f"Add schools to {group}",
        lead="Tick schools, paste a list, or both. You’ll see what will happen before anything is saved.",
        check=lambda form: _check(group, form, request.user),
        refusal=group.why_closed,
        done=lambda plan: plan.done,
        back=group,
    )


def _check(group, form, by):
    """What the page says before schools are added. Raises ValidationError if there is nothing to do."""
    plan = actions.plan(group, **form.settled, by=by)
    if not plan.button:
        raise ValidationError(plan.why_nothing_changes)
    seated = members.seated_posts(group, max(plan.starts_on, timezone.localdate()), schools=plan.new)
    people = [f"{post.holder}, {post.job_in_text}" for posts in seated.values() for post in posts]
    new = School.objects.with_clusters().in_bulk([school.pk for school in plan.new]) if group.is_cluster else {}
    elsewhere = [
        f"{school} ({joined.group})"
        for school in new.values()
        for joined in school.cluster_memberships
        if not joined.ends_on or joined.ends_on > plan.starts_on
    ]
    rows = {
        f"Join on {dates.day(plan.starts_on)}": plan.new,
        "Stay in their other cluster too": elsewhere,
        "New members of the group": people,
        "Invited": plan.invited,
        "Already invited": plan.waiting,
        "Declined last time": plan.declined,
        "Already in the group": plan.members,
        "Already joining later": plan.joining_later,
        "Left out": form.left_out,
    }
    happens = []
    if plan.invited:
        happens.append("Invited schools join once their head teacher or their council’s governance officer accepts")
    if plan.new:
        told = "Nobody at the schools that join is told now"
        if any(each.school in plan.new for each in plan.asked):
            told = "A head teacher is told only if their school was invited before"
        happens.append(f"{told}. Schools that join are invited to the group’s meetings from then on")
        for each in group.memberships.leaving_on(plan.starts_on).of_any(plan.new).with_members():
            happens.append(f"{each.school} stays instead of leaving. Its leaders and the organisers are told that")
        for link in Succession.objects.left_behind_by(plan.new, group):
            new = link.successor.name_beside(link.predecessor)
            happens.append(f"{new} follows {link.predecessor}. It won’t join unless you add it too")
    if governors := getattr(group, "governor_group", None):
        happens.append(f"This doesn’t add them to {governors}. Do that on its own page")
    return {
        "title": "Check before you add schools",
        "lead": "",
        "rows": [(label, "\n".join(map(str, lines))) for label, lines in rows.items() if lines],
        "happens": [*happens, "To undo it, remove a school on the group’s page"],
        "button": plan.button,
    }


@requires(Permission.GROUP_INVITE_SCHOOLS, on=Group)
def invited_schools(request, group):
    """The schools that were invited and are not members, with what came of it. Open invitations can be withdrawn."""
    invitations = SchoolInvitation.objects.not_accepted(group).with_staying()
    states = [
        each.problem or f"No answer yet. It can accept until {dates.day(each.answer_by)}." for each in invitations
    ]
    return form_page(
        request,
        WithdrawForm(request.POST or None, invitations=invitations.open()),
        lambda form: actions.withdraw(form.cleaned_data["invitation"], by=request.user),
        title="Invited members",
        rows=[(each.school, state) for each, state in zip(invitations, states, strict=True)],
        refusal="" if any(not each.problem for each in invitations) else "No invitations are waiting for a reply.",
        button="Withdraw the invitation",
        done="The invitation has been withdrawn.",
        back=group,
    )


@requires(Permission.SCHOOL_JOIN_GROUP, on=SchoolInvitation)
def school_invitation(request, invitation):
    """Accept or decline for the invited school."""
    group, school = invitation.group, invitation.school
    seats = [Post.at(school, job=seat).job_in_text for seat in group.seats]

    day = dates.day(invitation.starts_on)
    verb, ongoing, invites = "join", "joining", f"from {day}"
    if invitation.is_to_stay:
        verb, ongoing, invites = "stay in", "staying in", f"to stay. Unless you accept, you leave on {day}"
    limit = short_pounds(school.silence_limit_pence)
    silence = f"Not answering about a cost counts as agreement, up to {limit} in 12 months. You can change this limit"

    def accept(_):
        actions.accept(invitation, by=request.user)
        seat = members.seat_to_fill(request.user, group, school)
        if seat and len(group.seats) == 1 and not members.seated_posts(group, schools=[school])[school]:
            invite = reverse("clusters:invite_to_school", args=[school.pk])
            return redirect(f"{invite}?{urlencode({'job': seat})}")
        return group

    return form_page(
        request,
        None,
        accept,
        title=f"Invitation from {group}" if invitation.problem else f"Will {school} {verb} {group}?",
        lead="" if invitation.problem else f"{invitation.invited_by} invites you {invites}. {group.purpose}",
        about="clusters/_fee.html",
        group=group,
        happens=[
            f"Who comes to its meetings: your {', '.join(seats)}" if seats else "Nobody attends its meetings yet",
            "The other members see who that is",
            "You may be asked to share costs, and get an email about each one first",
            *([silence] if school.silence_limit_pence and actions.leads(school, request.user) else []),
            f"{school} can leave on any day",
            f"You can answer until {dates.day(invitation.answer_by)}",
        ],
        refusal=_why_not_answered(invitation, request.user),
        button="Accept",
        instead=(
            "Decline",
            lambda _: actions.decline(invitation, by=request.user),
            f"{school} won’t {verb} {group}.",
        ),
        done=f"{school} is {ongoing} {group}.",
        back="home",
    )


def _why_not_answered(invitation, user):
    """An officer may have added the school since, whatever became of its invitation."""
    group, school = invitation.group, invitation.school
    came_to_nothing = invitation.problem and not (invitation.accepted_at or group.is_closed)
    if came_to_nothing and (membership := group.memberships.not_ended().of_school(school).first()):
        return f"{school} has been added to {group}, from {dates.day(membership.starts_on)}."
    return group.why_closed or actions.why_not_answered(invitation, by=user)
