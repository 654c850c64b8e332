"""What the home page shows of clusters: posts and invitations to answer, and what an officer decides."""

from datetime import timedelta

from django.urls import reverse

from clusters.models import Declaration, GroupRequest, Post, ReorganisationPart, SchoolInvitation, Transfer
from clusters.permissions.roles import roles_of
from clusters.permissions.table import BOARD, Permission
from clusters.schools.models import school_names
from common import school_days
from common.todo import AT_MOST, ToDo, soonest


def waiting_for(user):
    """The first ToDos of `user` in clusters."""
    decides = user.is_superuser or roles_of(user).authority
    return soonest([*_posts(user), *_invitations(user), *_interests(user), *(_for_officers(user) if decides else ())])


def _for_officers(user):
    yield from _transfers(user)
    yield from _requests(user)
    yield from _reorganisations(user)


def _posts(user):
    if not roles_of(user).has_offers:
        return
    named = ("offered_by__name", "offered_by__email", "group__name", "authority__name", *school_names("school"))
    offers = Post.objects.offered_to(user).filter(group__closed_at=None)
    for post in offers.only("job", "starts_on", "offered_at", *named)[:AT_MOST]:
        by = f"{post.offered_by} invites you" if post.offered_by else "You’re invited"
        yield ToDo(post.question, by, "Reply", post.answer_url, post.last_day_to_accept, post.place)


def _invitations(user):
    """Groups that the person's schools are invited to join. Invitations to stay come first: they can be due sooner than
    they expire."""
    invitations = SchoolInvitation.objects.waiting_for(user).with_staying().select_related("group", "school")
    invitations = invitations.only("starts_on", "expires_on", "group__name", *school_names("school"))
    for invitation in invitations.order_by("-is_to_stay", "expires_on", "pk")[:AT_MOST]:
        text = f"{'Stay in' if invitation.is_to_stay else 'Join'} {invitation.group}?"
        detail = f"{invitation.school.short_name} is invited"
        yield ToDo(text, detail, "Reply", invitation.get_absolute_url(), invitation.answer_by, invitation.group)


def _interests(user):
    """Governors declare their interests each school year. Who had none last time says so again with one press."""
    is_governor = any(jobs & {*BOARD} for jobs in roles_of(user).jobs.values())
    if is_governor and (post := Declaration.objects.post_due_of(user)):
        text, page = f"Your interests as a governor, {school_days.year_in_words()}", reverse("clusters:declare")
        if post.last_interests:
            yield ToDo(text, f"Last time: {'; '.join(post.last_interests)}", "Check", page)
        else:
            detail = "Businesses, charities or family that the school deals with"
            yield ToDo(text, detail, "Nothing to declare", page, press="nothing", page=page)


def _transfers(user):
    """Schools that another council wants to take over from the officer's."""
    for transfer in Transfer.objects.where(user, may=Permission.SCHOOL_TRANSFER).open().for_listing()[:AT_MOST]:
        text, detail = f"Is {transfer.school.short_name} moving council?", f"{transfer.to_authority} has asked"
        yield ToDo(text, detail, "Decide", transfer.get_absolute_url(), transfer.last_day, transfer.school)


def _requests(user):
    """Requests for governor groups that an officer decides."""
    requests = GroupRequest.objects.where(user, may=Permission.REQUEST_DECIDE).waiting()
    for request in requests.select_related("cluster")[:AT_MOST]:
        text, detail = f"A governor group for {request.cluster}?", f"Asked for by {request.name}"
        yield ToDo(text, detail, "Decide", request.get_absolute_url(), about=request.cluster)


def _reorganisations(user):
    """What the officer's council is asked to take over from another."""
    parts = ReorganisationPart.objects.where(user, may=Permission.AREA_RUN).to_agree().for_guard()
    for part in parts.order_by("reorganisation__takes_effect_on", "pk")[:AT_MOST]:
        plan, text = (
            part.reorganisation,
            f"Will {part.authority} take over schools from {part.reorganisation.authority}?",
        )
        last_day = plan.takes_effect_on - timedelta(days=1)
        yield ToDo(text, f"{plan.planned_by} has asked", "Check", part.get_absolute_url(), last_day)
