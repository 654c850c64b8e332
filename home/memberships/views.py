"""Pages on which a school leaves a group, is removed from it, or stays after all."""

from django.core.exceptions import PermissionDenied

from clusters import actions as groups
from clusters import leaving, members
from clusters.forms import LeaveForm, TakeOutForm
from clusters.models import Membership, OwnMembership, Succession
from clusters.permissions.guard import requires
from clusters.permissions.table import Permission
from common import dates
from common.pages import check_year, form_page
from common.wording import possessive
from home import actions
from ledger.models import Recharge, Share


@requires(Permission.SCHOOL_LEAVE_GROUP, on=OwnMembership)
def leave_group(request, membership):
    """Take one's own school out of a group, once one has read what it still owes there."""
    school, group = membership.school, membership.group
    may_see = request.user.has_perm(Permission.STATEMENT_VIEW, school)
    return form_page(
        request,
        LeaveForm(request.POST or None, membership=membership),
        lambda form: actions.leave_group(membership, **form.cleaned_data, by=request.user),
        title=f"Leave {group}",
        about="home/_still_owed.html" if may_see else "",
        leaving=True,
        recharges=Recharge.objects.unpaid().payable_by([school]).of_group(group).for_listing(),
        shares=Share.objects.asked().of_school(school).of_group(group).with_answers().for_listing(),
        lists={
            f"Once {school.short_name} has left": [
                "It isn’t invited to meetings. Delete later ones from your calendars",
                *leaving.what_ends_with(membership),
            ],
            "What carries on": [
                "Course places, bookings and cover, charged as usual",
                "Contracts and shared staff: you pay until you leave those too",
                *leaving.what_stays_after(membership, reader=request.user),
            ],
            "Who is told": ["Organisers, your school’s people and anyone who has to act, in their daily summary"],
        },
        refusal=f"{possessive(school)} last day is {dates.day(membership.last_day)}." if membership.is_over else "",
        check=check_year("ends_on"),
        button="Leave the group",
        stops=True,
        done=lambda _: f"{school} is no longer in {group} from {dates.day(membership.ends_on)}.",
        back=school,
    )


@requires(Permission.GROUP_INVITE_SCHOOLS, on=Membership)
def keep_in(request, membership):
    """Let a member that was to leave stay after all. Its own side agrees to that, as it did to joining."""
    group, member = membership.group, membership.school
    refusal = group.why_closed or membership.why_not_kept
    plan = None if refusal else groups.plan(group, [member], starts_on=membership.ends_on, by=request.user)
    if plan and not plan.button:
        refusal = f"{member} has already been {'invited to stay' if plan.waiting else 'added again'}."
    is_asked = plan and plan.invited
    asked = [f"{member} is invited to stay. If nobody accepts for it, it leaves as planned"]
    stays = ["It stays a member, with no gap", "Its leaders and the group’s organisers see this in their daily summary"]
    return form_page(
        request,
        None,
        lambda _: groups.keep_in(membership, by=request.user),
        title=f"Keep {member} in {group}?",
        lead="" if refusal else f"Its last day was to be {dates.day(membership.last_day)}.",
        warnings=[] if refusal else [*_other_clusters(membership), *_academies_left_out(membership)],
        happens=asked if is_asked else stays,
        refusal=refusal,
        button="Invite it to stay" if is_asked else "Keep it",
        done=f"{member} has been invited to stay." if is_asked else f"{member} is staying in {group}.",
        back=group.members_url,
        back_name=str(group),
    )


def _academies_left_out(membership):
    """A warning for each academy that follows the school and, because that was to leave, doesn't take its place."""
    return [
        f"{link.successor.name_beside(link.predecessor)} follows {link.predecessor}. It won’t join unless you add it."
        for link in Succession.objects.left_behind_by([membership.school], membership.group)
    ]


def _other_clusters(membership):
    """A warning for each other cluster that a school which was to leave its cluster will be in: it may be moving."""
    if not membership.group.is_cluster:
        return []
    later = membership.school.memberships.of_clusters().overlapping(membership.ends_on, None).for_listing()
    return [f"It will be in {each.group} too, unless it’s removed there." for each in later]


@requires(Permission.GROUP_INVITE_SCHOOLS, on=Membership)
def take_out(request, membership):
    """End a school's time in a group. Which schools a cluster has is for its council's officers to say."""
    group, member = membership.group, membership.school
    if not (group.is_part or member.is_partner or request.user.has_perm(Permission.GROUP_SET_SCHOOLS, group)):
        raise PermissionDenied
    posts = members.seated_posts(group, schools=[member])[member]
    people = ", ".join(f"{post.holder} ({post.job_in_text})" for post in posts)
    refusal = f"{member} left the group on {dates.day(membership.ends_on)}." if membership.is_over else ""
    return form_page(
        request,
        TakeOutForm(request.POST or None, membership=membership),
        lambda form: actions.leave_group(membership, **form.cleaned_data, by=request.user),
        title=f"Remove {member} from {group}",
        lead=f"It {'joins' if membership.is_to_come else 'joined'} on {dates.day(membership.starts_on)}.",
        happens=[
            *([f"Once it has left, these people no longer represent it in the group: {people}"] if people else []),
            *leaving.what_ends_with(membership),
            *leaving.what_stays_after(membership, reader=request.user),
            "Any meetings that it was to host stay booked there until an organiser moves them",
            "The school’s earlier answers and meetings are kept",
            "Invitations that its people already have aren’t removed from their calendars",
            "The group’s organisers and the school’s people see this in their daily summary",
            *members.not_signed_up([(member, members.leaders_of(member))]),
        ],
        check=check_year("ends_on"),
        button="Remove it",
        stops=True,
        refusal=refusal,
        done=lambda _: f"{member} is no longer in {group} from {dates.day(membership.ends_on)}.",
        back=group,
    )
