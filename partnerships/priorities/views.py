"""Pages of shared priorities."""

from django.shortcuts import redirect, render
from django.urls import reverse
from django.views.decorators.http import require_POST

from clusters.models import Group
from clusters.permissions.guard import requires
from clusters.permissions.table import Permission
from common.pages import form_page, press
from common.wording import count
from partnerships import years
from partnerships.priorities import actions
from partnerships.priorities.forms import PriorityForm
from partnerships.priorities.models import Priority


@requires(Permission.PARTNERSHIP_VIEW, on=Group, may_see=Permission.PARTNERSHIP_VIEW)
def priorities(request, group):
    """The priorities of every year."""
    context = {"group": group, "priorities": group.priorities.for_listing()}
    return render(request, "partnerships/priorities/list.html", context)


@requires(Permission.PARTNERSHIP_LEAD, on=Group, may_see=Permission.PARTNERSHIP_VIEW)
def new_priority(request, group):
    """Set a priority. Links from a group's plan give the ?year=, and then the form leads back to that plan."""
    is_from_plan, year = "year" in request.GET, years.this_or_next(request.GET.get("year"))
    priority = Priority(group=group, year=year, title=request.GET.get("title", "")[:150])
    plan = reverse("plan", args=[group.slug], query={"year": year})

    def agree(form):
        actions.agree(priority, by=request.user)
        return redirect(plan) if is_from_plan else priority

    return form_page(
        request,
        PriorityForm(request.POST or None, instance=priority, asks_year=not is_from_plan),
        agree,
        title=f"Set a priority for {priority.school_year}" if is_from_plan else "Set a priority",
        button="Set the priority",
        done="The priority is set.",
        adds="a priority",
        back=plan if is_from_plan else reverse("partnerships:priorities", args=[group.slug]),
        back_name="Our plan" if is_from_plan else "Shared priorities",
    )


@requires(Permission.PARTNERSHIP_LEAD, on=Priority)
def change_priority(request, priority):
    return form_page(
        request,
        PriorityForm(request.POST or None, instance=priority),
        lambda form: actions.change(form.instance, seen=form.seen, by=request.user),
        title="Change a priority",
        back=reverse("partnerships:priorities", args=[priority.group.slug]),
        back_name="Shared priorities",
    )


@requires(Permission.PARTNERSHIP_LEAD, on=Priority)
@require_POST
def move_priority(request, priority):
    """Move a priority up by one."""
    press(request, lambda: actions.move_up(priority))
    return redirect("partnerships:priorities", slug=priority.group.slug)


@requires(Permission.PARTNERSHIP_LEAD, on=Priority)
def remove_priority(request, priority):
    linked = priority.courses.count()
    lost = f"{count(linked, 'course or event', 'courses and events')} will no longer count towards it, even if you do"
    return form_page(
        request,
        None,
        lambda _: actions.remove(priority, by=request.user),
        title=f"Remove “{priority}”?",
        happens=[
            f"It is no longer a priority for {priority.school_year}",
            "Nobody gets an email. To undo it, set it again",
            *([lost] if linked else []),
        ],
        button="Remove it",
        stops=True,
        done=f"“{priority}” is no longer a priority for {priority.school_year}.",
        back=reverse("partnerships:priorities", args=[priority.group.slug]),
        back_name="Shared priorities",
    )
