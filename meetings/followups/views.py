"""What the owner of an action does with it, or whoever runs the meeting."""

from django.core.exceptions import ValidationError
from django.shortcuts import redirect
from django.urls import reverse

from clusters import members
from clusters.permissions.guard import requires
from clusters.permissions.table import Permission
from common import dates
from common.pages import form_page, press
from meetings.followups import actions
from meetings.followups.forms import DropForm, OwnerForm
from meetings.invited import takes_part, who_runs
from meetings.models import Followup

answers = requires(
    Permission.FOLLOWUP_ANSWER, on=Followup.objects.announced().for_guard(), may_see=Permission.FOLLOWUP_ANSWER
)
"""Owners keep their actions when they leave the group."""


def _page_of(followup, user):
    """The page of the meeting, for those who can still see it."""
    return followup.meeting if user.has_perm(Permission.MEETING_VIEW, followup) else "home"


@answers
def followup(request, followup):
    """Accept an action, or choose who does it instead."""

    def answer(form):
        owner = form.cleaned_data["owner"]
        if owner == followup.owner:
            actions.accept(followup, by=request.user)
            return "You’ve taken it on." if owner == request.user else f"{owner} does it."
        actions.pass_on(followup, owner=owner, by=request.user)
        if owner == request.user:
            return "You’ve taken it on."
        return f"We’ll ask {owner} to do it in their next daily summary."

    def finish(_):
        if request.POST.get("owner", "") not in ("", str(followup.owner_id)):
            raise ValidationError(
                "You also chose someone else to do it, so nothing was saved. Either pass it on or say that it’s done."
            )
        actions.finish(followup, by=request.user)

    group = followup.meeting.group
    # Who has left passes it on to someone who runs the group, and doesn't learn who else is in it today.
    is_there = takes_part(request.user, followup.meeting)
    people = members.who_is_told(group) if is_there else members.organisers(group) or who_runs(followup.meeting)
    button = "Pass it on" if followup.accepted_at else "Accept or pass it on"
    whom = "you" if followup.owner == request.user else followup.owner
    asked = "By" if followup.accepted_at else f"{followup.passed_on_by or group} asks {whom} to do this by"
    return form_page(
        request,
        OwnerForm(request.POST or None, people=people, initial={"owner": followup.owner_id}),
        answer,
        title=str(followup),
        lead=f"{asked} {dates.near_day(followup.due_on)}. From {followup.meeting}, "
        f"{dates.near_day(followup.meeting.starts_at)}.",
        about="meetings/followups/_drop.html",
        button=button if followup.owner == request.user else "Save",
        refusal="" if followup.is_open else "This action has already been completed or dropped.",
        instead=("It’s done", finish, "It’s done."),
        done=str,
        followup=followup,
        back=_page_of(followup, request.user),
    )


@answers
def tick(request, followup):
    """Say that it's done, or undo that, with one press on the home page or the meeting's."""
    if request.method == "POST":
        act = actions.reopen if request.POST.get("press") == "undo" else actions.finish
        press(request, lambda: act(followup, by=request.user))
    page = "home" if "home" in request.GET else _page_of(followup, request.user)
    return redirect(f"{reverse('home')}#to-do" if page == "home" else f"{page.get_absolute_url()}#actions")


@answers
def drop(request, followup):
    """Say why nobody needs to do it any more."""
    return form_page(
        request,
        DropForm(request.POST or None),
        lambda form: actions.drop(followup, **form.cleaned_data, by=request.user),
        title=f"Drop “{followup}”?",
        refusal="" if followup.is_open else "This action has already been completed or dropped.",
        button="Drop it",
        done="The action has been dropped. You can undo this on the meeting’s page.",
        back=_page_of(followup, request.user),
    )
