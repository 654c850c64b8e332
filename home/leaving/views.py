"""End a job at a school or in a group, or withdraw the invitation to it."""

from datetime import timedelta

from django.core.exceptions import PermissionDenied
from django.urls import reverse
from django.utils import timezone
from django.utils.html import format_html, format_html_join

import ledger.home
import resources.home
import training.home
from clusters import leaving
from clusters.models import Group, Post
from clusters.people import actions as people
from clusters.permissions.guard import requires
from clusters.permissions.roles import BUDGET_HOLDERS, roles_of
from clusters.permissions.table import GOVERNORS, Job, Permission
from common import dates
from common.pages import check_year, form_page
from common.wording import count
from home.leaving import actions
from home.leaving.forms import EndForm, LeavingForm, NoteForm, next_heads
from meetings.models import ConfidentialPart
from resources.models import SharedPerson


@requires(Permission.POST_CHANGE, on=Post)
def end_post(request, post):
    """End a post, or withdraw the invitation to it. A group's last organiser goes only with an officer's word."""
    if not post.may_be_changed_by(request.user):
        raise PermissionDenied
    if post.accepted_at and post.school_id:
        return _leave(request, post)
    needed = leaving.why_organiser_is_needed(post, reader=request.user)
    is_officer = request.user.has_perm(Permission.AREA_RUN, post)
    refusal = f"This ended on {dates.day(post.ends_on)}." if post.is_over else ""
    if needed and not is_officer:
        refusal = _how_to_replace(post, needed, by=request.user)
    return form_page(
        request,
        EndForm(request.POST or None, leaves_nobody=needed if is_officer else ""),
        lambda form: actions.end(post, **form.cleaned_data, by=request.user),
        refusal=refusal,
        stops=True,
        back=_back(post, by=request.user),
        **(_ending(post, by=request.user) if post.accepted_at else _withdrawing(post)),
    )


@requires(Permission.SCHOOL_INVITE_PEOPLE, on=Post)
def withdraw_invitation(request, post):
    """Withdraw an invitation to a school that one sent oneself. It's for a chair of governors, who removes nobody."""
    if post.offered_by_id != request.user.pk or not post.school_id:
        raise PermissionDenied
    return form_page(
        request,
        None,
        lambda _: people.withdraw(post, by=request.user),
        refusal="" if post.is_offered else post.problem,
        stops=True,
        back=post.school,
        **_withdrawing(post),
    )


@requires(Permission.POST_NOTE, on=Post.objects.for_guard().leading_a_school())
def write_note(request, post):
    """Write what the next head teacher or business manager should know. A business manager has no leaving page: the
    head teacher says when their role ends."""
    return form_page(
        request,
        NoteForm(request.POST or None, initial={"note": post.note}),
        lambda form: actions.write_note(post, **form.cleaned_data),
        title=f"A note for the next {post.job_in_text}",
        lead=str(post.school),
        happens=["Nobody sees it until your leaving date is entered", "You can change it until you leave"],
        done="Your note is saved.",
        back="accounts:settings",
        back_name="Your account",
    )


def _back(post, *, by):
    if not post.authority_id:
        return post.place
    return "home" if post.user == by else reverse("clusters:officers", args=[post.authority.code])


def _leave(request, post):
    """End a job at a school. Whoever leaves hands on what they did for its groups."""
    passes_on = _passes_on(post) if post.user == request.user else []
    return form_page(
        request,
        LeavingForm(request.POST or None, post=post, by=request.user),
        lambda form: actions.leave(post, **form.settled, by=request.user),
        refusal=f"This ended on {dates.day(post.ends_on)}." if post.is_over else "",
        stops=True,
        back=post.place,
        check=check_year("last_on"),
        template="home/leaving/leave.html",
        warnings=[*_not_accepted_yet(post), *(_would_be_lost(post) if post.user == request.user else [])],
        post=post,
        passes_on=passes_on,
        summary=f"{count(len(passes_on), 'thing')} that will pass to the next person",
        may_see_handover=post.job in BUDGET_HOLDERS and request.user.has_perm(Permission.SCHOOL_TAKE_OVER, post.school),
        **_ending(post, by=request.user),
    )


def _not_accepted_yet(post):
    return [
        f"The invitation to be {each.job_in_text} here hasn’t been accepted yet. If you save this first, "
        "roles in groups and open actions will pass to someone else."
        for each in post.school.posts.of_staff().offered_to(post.user)
        if not post.has_term
    ]


def _would_be_lost(post):
    """A warning for each confidential part that only the person of `post` can read. Nobody else may know of these."""
    for part in ConfidentialPart.objects.with_sole_reader(post.user, groups=leaving.groups_left_with(post)):
        if post.user.has_perm(Permission.MEETING_RECORD, part):
            yield format_html(
                'Only you can read a confidential part of the minutes of {}, {}. <a href="{}">Add another reader</a>, '
                "or it will be lost.",
                part.meeting.group,
                dates.day(part.meeting.starts_at),
                reverse("meetings:confidential_part", args=[part.pk]),
            )


def _passes_on(post):
    """(text, detail) of what waits for the person of `post` now, and then for whoever leads the school. Nothing for
    a governor, or for someone who works at another school too and keeps what concerns that."""
    works_at = [school for school, jobs in roles_of(post.user).jobs.items() if jobs - {*GOVERNORS}]
    if post.has_term or len(works_at) > 1:
        return []
    of_school = [each for each in training.home.waiting_for(post.user) if not isinstance(each.about, Group)]
    things = [*ledger.home.waiting_for(post.user), *of_school]
    found = [(thing.text, thing.summary) for thing in [*things, *resources.home.waiting_for(post.user)]]
    places = training.home.places_to_pass_on(post)
    return found + [(f"Your place on {place.course}", "The school can give it to someone else") for place in places]


def _ending(post, *, by):
    first = _who_follows(post) if post.job == Job.HEAD else []
    if post.ends_on and not post.school_id and post.last_day > timezone.localdate():
        first.append(f"The role ends today, instead of on {dates.day(post.last_day)}")
    if post.ends_on and post.school_id:
        first.append(f"This replaces the last day that is saved now, {dates.day(post.last_day)}")
    works_there = post.school_id and not post.has_term
    last = ["Replies, recharges, bookings and places on courses pass to the school’s leaders"] if works_there else []
    if post.school_id and post.user != by:
        last.append("If they leave open actions that aren’t listed here, we ask the group’s organisers to pass them on")
    last += [f"The next term, from {dates.day(each.starts_on)}, won’t begin" for each in leaving.next_terms(post)]
    last += [] if post.group_id else _other_roles(post, by=by)
    if post.job in (Job.HEAD, Job.CHAIR_OF_GOVERNORS):
        last.append("If the last day is within 4 weeks, any open invitations sent in this role are withdrawn")
    if post.job == Job.OFFICER:
        last.append("Open invitations sent in this role stop working. Another officer can send them again")
    if post.school_id and _is_shared_through(post):
        last.append("The timetable shared with other schools ends too. They would have to agree a new one")
    for each in Post.objects.that_follow(post).select_related("school").order_by("pk"):
        day = dates.day(each.starts_on - timedelta(days=1))
        last.append(f"If the last day is before {day}, the same role at {each.school} won’t begin")
    if post.user == by:
        happens = [
            "You’ll lose the access that came with this role, and leave any groups you’re in because of it",
            "You keep your account, your training record and roles that don’t depend on this one",
        ]
        title, button = f"Leaving {post.place}", "Leave"
        done = f"Your last day as {post.title} is saved." if post.school_id else f"You’re no longer {post.title}."
    else:
        happens = [
            f"{post.holder} gets an email saying that you removed them",
            "They’ll lose the access that came with this role, and leave any groups they’re in because of it",
            "They keep their account, and roles that don’t depend on this one",
        ]
        title, button = f"Remove {post.holder} as {post.job_in_text}", "Remove"
        done = f"Saved. We’re telling {post.holder}."
    return {"title": title, "happens": [*first, *happens, *last], "button": button, "done": done}


def _who_follows(post):
    invited = "{} is invited to be the next one from {}, at {}. To invite someone else, that must be withdrawn first"
    said = [
        f"{each.user} {each.news}"
        if each.accepted_at
        else invited.format(each.holder, dates.day(each.starts_on), each.user.email)
        for each in next_heads(post)
    ]
    if not Post.objects.not_ended().accepted().beside(post).exists():
        said.insert(0, f"{post.school} will have no {post.job_in_text} here until the next one accepts")
    return said


def _other_roles(post, *, by):
    """What becomes of the person's other roles at the school of `post` and in its or its council's groups, if `by` may
    see them."""
    ending = leaving.offices_that_end_with(post)
    if post.authority_id:
        others = leaving.offices_in_groups_of_council(post)
    else:
        others = [*leaving.jobs_kept_at_school(post), *leaving.offices_in_groups_of_school(post)]
    for each in dict.fromkeys([*ending, *others]):
        if not by.has_perm(Permission.POST_VIEW, each):
            continue
        if each not in ending:
            yield f"The role as {each.title} continues"
        elif leaving.other_jobs_end_on(each.group, post):
            school = "another school" if post.school_id else "a school"
            yield f"The role as {each.title} ends later, with the job at {school} in the group"
        else:
            yield f"The role as {each.title} ends too"


def _is_shared_through(post):
    """Whether other schools share the person of `post`, who has no other job at its school that goes on."""
    shared = SharedPerson.objects.of_person(post.user_id).employed_by(post.school).not_ended()
    return shared.exists() and not Post.objects.at_same_school(post).of_staff().exists()


def _withdrawing(post):
    return {
        "title": f"Withdraw the invitation to {post.holder}",
        "happens": [f"The invitation to {post.user.email} can no longer be accepted"],
        "button": "Withdraw the invitation",
        "done": f"The invitation to {post.holder} has been withdrawn.",
    }


def _how_to_replace(post, why, *, by):
    """`why` a group can't do without the organiser of `post`, and what to do first, with links."""
    ways = [(reverse("clusters:invite_to_group", args=[post.group.slug]), "appoint another organiser")]
    if by == post.user:
        ways.insert(0, (reverse("clusters:hand_over", args=[post.pk]), "hand over"))
    return format_html(
        "{} First {}. Only a governance officer can leave the group without one.",
        why,
        format_html_join(" or ", '<a href="{}">{}</a>', ways),
    )
