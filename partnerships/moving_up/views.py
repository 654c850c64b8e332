"""Pages for pupils who move up."""

from django.core.exceptions import PermissionDenied
from django.shortcuts import render
from django.urls import reverse

from clusters import members
from clusters.models import Group
from clusters.permissions.guard import requires
from clusters.permissions.roles import BUDGET_HOLDERS, roles_of
from clusters.permissions.table import Job, Permission
from common.pages import form_page
from partnerships import years
from partnerships.moving_up import actions
from partnerships.moving_up.forms import MoveForm, TickForm
from partnerships.moving_up.models import Move


@requires(Permission.PARTNERSHIP_VIEW, on=Group, may_see=Permission.PARTNERSHIP_VIEW)
def moves(request, group):
    """Between which schools pupils move up this year, and how far both have come."""
    year = years.year_of()
    context = {
        "group": group,
        "school_year": years.label(year),
        "moves": group.moves.of_year(year).for_listing(),
        "may_add": bool(members.schools_led_by(request.user, group)),
    }
    return render(request, "partnerships/moving_up/list.html", context)


@requires(Permission.PARTNERSHIP_VIEW, on=Group, may_see=Permission.PARTNERSHIP_VIEW)
def add_move(request, group):
    """Add two schools between which pupils move up."""
    own = members.schools_led_by(request.user, group)
    if not own:
        raise PermissionDenied
    year, schools = years.year_of(), members.member_schools(group)
    return form_page(
        request,
        MoveForm(request.POST or None, schools=schools, own=own),
        lambda form: actions.add(Move(group=group, year=year, **form.cleaned_data), by=request.user),
        title="Add two schools that pupils move between",
        lead="Both schools tick what they have done. Nothing on the list is about a child.",
        button="Add them",
        refusal="" if len(schools) > 1 else f"{group} has only one school so far.",
        done=lambda move: _who_is_told(move, own),
        back=reverse("partnerships:moves", args=[group.slug]),
        back_name="Moving up",
    )


def _who_is_told(move, own):
    """What to say to whoever added `move`, and leads the schools `own`."""
    other = move.next_school if move.school in own else move.school
    if other in own:
        return "They’ve been added."
    if members.holders_of([Job.HEAD], [other]):
        return "We’re telling the other school."
    return f"They’ve been added. The head teacher of {other.short_name} hasn’t signed up yet. Please contact them."


@requires(Permission.MOVE_TICK, on=Move)
def move(request, move):
    """Tick what one's own school has done; for someone who leads both, what both have."""
    led = roles_of(request.user).places_with("school", BUDGET_HOLDERS)
    schools = {"school": move.school, "next": move.next_school}
    own = [side for side, school in schools.items() if school.pk in led]
    ticks = list(move.ticks.all())
    ticked = [each for each in ticks if each.is_ticked(*own)]
    return form_page(
        request,
        TickForm(request.POST or None, move=move, initial={"steps": ticked}),
        lambda form: actions.tick(move, form.changed, sides=own, by=request.user),
        title=str(move),
        about="partnerships/moving_up/_other.html",
        others=[
            (school, [each for each in ticks if each.is_ticked(side)])
            for side, school in schools.items()
            if side not in own
        ],
        move=move,
        back=reverse("partnerships:moves", args=[move.group.slug]),
        may_go_back=request.user.has_perm(Permission.PARTNERSHIP_VIEW, move.group),
        back_name="Moving up",
    )


@requires(Permission.MOVE_TICK, on=Move)
def remove_move(request, move):
    """Take two schools off the list."""
    return form_page(
        request,
        None,
        lambda _: actions.remove(move, by=request.user),
        title=f"Remove “{move}”?",
        happens=["What both schools ticked is deleted", "Nobody gets an email"],
        button="Remove it",
        stops=True,
        done="It’s been removed.",
        back=reverse("partnerships:moves", args=[move.group.slug]),
        may_go_back=request.user.has_perm(Permission.PARTNERSHIP_VIEW, move.group),
        back_name="Moving up",
    )
