"""Academy conversions and mergers: what the register proposes, and deciding about it."""

from datetime import date

from django.shortcuts import render
from django.urls import reverse
from django.utils.html import format_html

from clusters import emails
from clusters.models import LocalAuthority, Post, Succession
from clusters.permissions.guard import requires
from clusters.permissions.table import Permission
from clusters.successions import actions
from clusters.successions.forms import SuccessionForm
from common import dates
from common.pages import check_year, form_page
from common.pagination import page_of


@requires(Permission.REGISTER_IMPORT, on=LocalAuthority)
def successions(request, authority):
    """What the register proposes for schools with groups or people, and which new schools are still missing."""
    found = Succession.objects.of_authority(authority).with_something_to_move().for_listing()
    context = {"authority": authority, "page": page_of(found.undecided(), request)}
    context["dismissed"] = found.dismissed_lately()
    return render(request, "clusters/successions/list.html", context)


@requires(Permission.REGISTER_IMPORT, on=Succession)
def succession(request, succession):
    """One proposal: confirm it, or dismiss it."""
    plan, school = actions.plan(succession, by=request.user), succession.predecessor
    successor, refusal = succession.new_name, _who_decided(succession)
    if succession.dismissed_at:
        url = reverse("clusters:reopen_succession", args=[succession.pk])
        refusal = format_html('{} <a href="{}">Decide again</a>', refusal, url)
    return form_page(
        request,
        SuccessionForm(request.POST or None, plan=plan),
        lambda form: actions.confirm(succession, **form.cleaned_data, by=request.user),
        title=f"Does {successor} split from {school}?" if plan.stays_open else f"Is {school} followed by {successor}?",
        about="clusters/successions/_about.html",
        warnings=[] if refusal else _warnings(succession, plan),
        happens=[
            *_if_confirmed(school, plan),
            "If you dismiss it, nothing moves, and a closed school leaves its groups"
            if len(plan.successors) + len(plan.missing) < 2
            else f"If you dismiss it, only {successor} is left out",
            "You can’t undo confirming. If you dismiss it, you can decide again later",
        ],
        refusal=refusal,
        check=check_year("on"),
        button="Confirm",
        instead=(
            "Dismiss",
            lambda _: actions.dismiss(succession, by=request.user),
            f"Dismissed. Nothing of {school} moves to {successor}.",
        ),
        done=_confirmed(school, plan),
        back=reverse("clusters:successions", args=[school.authority.code]),
        back_name="Academy conversions and mergers",
        succession=succession,
        school=school,
        plan=plan,
    )


@requires(Permission.REGISTER_IMPORT, on=Succession)
def reopen_succession(request, succession):
    """Take back that a proposal was dismissed."""
    return form_page(
        request,
        None,
        lambda _: actions.reopen(succession, by=request.user),
        title=f"Decide again whether {succession.new_name} follows {succession.predecessor}?",
        lead=_who_decided(succession),
        happens=[
            "It goes back on your list, to confirm or dismiss",
            "The new school doesn’t take the old one’s place in any group until you confirm it"
            if succession.successor
            else "From the next import until the new school is in the portal, the old one is in its groups again",
            "Roles in groups that have ended meanwhile don’t come back. Invite those people again",
        ],
        refusal="" if succession.dismissed_at else "This hasn’t been dismissed.",
        button="Decide again",
        done="You can now confirm it, or dismiss it again.",
        back=succession,
        back_name="Back",
    )


def _who_decided(succession):
    """A sentence; empty while nobody has."""
    if decided_at := succession.confirmed_at or succession.dismissed_at:
        verb = "confirmed" if succession.confirmed_at else "dismissed"
        return f"{succession.decided_by} {verb} this on {dates.day(decided_at)}."
    return ""


def _if_confirmed(school, plan):
    """What confirming does, in sentences."""
    elsewhere = "A new school of another council is invited instead. Other councils’ groups decide who they invite"
    if plan.stays_open:
        return [
            f"The register says that {school} stays open, so it stays in its groups. Its recharges, contracts, places "
            "and bookings stay with it",
            "If you confirm, the new school joins the groups listed here on that day. Their organisers are told, and "
            "so are its leaders, if they have signed up",
            elsewhere,
        ]
    return [
        "If you confirm, the new school joins the old one’s groups on that day, and the old memberships end then. "
        "Its leaders are told, if they have signed up",
        *(
            f"{successor} is closing too. Any school already confirmed to follow it takes its place in these groups"
            for successor in plan.successors
            if successor.closes_on
        ),
        elsewhere,
        "Recharges and staff qualifications stay with the old school. If it closes, its head teacher and business "
        "manager keep their roles there for about 4 months, to finish its business",
        "People keep their roles in a group if they move, or have another job at one of its schools or its council. "
        "Anyone else loses them once the old school has closed, after 4 weeks’ notice",
        "Contracts, shared staff and what it lends stop when it closes. The new school can take them up itself",
        "Places on courses and panels, bookings and awards don’t move. The groups’ organisers are told. Places and "
        "bookings that are still to come when the old school’s leaders have left are cancelled",
    ]


def _warnings(succession, plan):
    school = succession.predecessor
    warnings = [*_points_back(succession), *_shared_jobs(plan), *_not_accepted(school, plan)]
    if not (school.closes_on or plan.stays_open):
        warnings.append(
            f"The register gives no last day for {school} yet. Until you import one that does, its contracts, shared "
            "staff and what it lends carry on, and are charged as before."
        )
    return warnings


def _points_back(succession):
    """A sentence in a list if the register has the link the other way round too: confirming both swaps them back."""
    if not Succession.objects.not_dismissed().opposite_to(succession).exists():
        return []
    old, new = succession.predecessor, succession.successor
    also = f"The register also says that {old.name_beside(new)} follows {new.name_beside(old)}."
    return [f"{also} Confirm only the one that’s right, and dismiss the other."]


def _shared_jobs(plan):
    """A sentence for each person who would share a job at the new school that one person usually has."""
    held = Post.objects.not_ended().usually_held_alone_at(plan.successors)
    staying = [post for post in held if not post.ends_on or post.ends_on > (plan.successors[post.school] or date.min)]
    return [
        f"{other.school} already has a {post.job_in_text}, {other.holder}. "
        f"If you tick {post.user} below, it will have two."
        for post in plan.people
        for other in staying
        if other.job == post.job and other.user != post.user
    ]


def _not_accepted(school, plan):
    """A sentence for each person whose invitation to the old `school` waits: they can't be ticked."""
    if plan.stays_open or school.authority_id not in {each.authority_id for each in plan.successors}:
        return []
    offers = school.posts.offered().select_related("user").order_by("pk")
    return [
        f"{post.holder} hasn’t accepted the role of {post.job_in_text} yet, so doesn’t move. "
        "Invite them to the new school afterwards."
        for post in offers
    ]


def _confirmed(school, plan):
    invited = emails.only_invited(school, plan.successors)
    if plan.stays_open:
        return ". ".join(["Confirmed", f"{school} stays in its groups", *invited]) + "."
    some_move = plan.memberships and len(invited) < len(plan.successors)
    moved = [f"The memberships of {school} move to the new school"] if some_move else []
    return ". ".join(["Confirmed", *moved, *invited]) + "."
