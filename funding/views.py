"""The money that a group awards: its budgets, and one of them."""

from django.shortcuts import redirect, render
from django.urls import reverse

from clusters import members
from clusters.models import Group, LocalAuthority
from clusters.permissions.guard import requires
from clusters.permissions.table import WHO_MAY, Permission
from common import dates
from common.money import pounds, short_pounds
from common.pages import form_page
from common.pagination import page_of
from common.school_days import year_of
from common.wording import count, listed
from funding import actions, emails
from funding.forms import BudgetForm, GiveForm
from funding.formula import without_figure
from funding.models import Budget
from funding.payments.actions import still_to_send

DECIDED = 10
"""How many decisions a budget's page shows at a time."""


@requires(Permission.FUNDING_VIEW, on=Group)
def group(request, group):
    """The budgets of a group. Where there is only one now, its own page is what people want."""
    budgets = list(Budget.objects.of_group(group).with_sums().for_listing())
    current = [budget for budget in budgets if budget.is_current]
    if len(current) == 1 and "all" not in request.GET:
        return redirect(current[0])
    return render(request, "funding/list.html", {"group": group, "budgets": budgets})


@requires(Permission.FUNDING_VIEW, on=Budget.objects.for_guard().with_sums())
def budget(request, budget):
    """What is left, who asks for what, and how one asks oneself."""
    rounds = list(budget.rounds.for_listing().with_undecided())
    requests = list(budget.requests.undecided_or_sent_back().for_listing())
    sees_fund = request.user.has_perm(Permission.FUND_VIEW, budget.fund)
    context = {
        "budget": budget,
        "purse": budget.purse(),
        "limit": budget.limit_of_fund() if sees_fund and not budget.why_closed else None,
        "rounds": rounds,
        "next_round": next((each for each in rounds if each.is_open), None),
        "next_to_meet": next((each for each in rounds if each.is_to_meet), None),
        "requests": requests,
        "drafts": budget.requests.where(request.user, may=Permission.FUNDING_WRITE).drafts().for_listing(),
        "decided": page_of(budget.requests.decided().for_listing().order_by("-decided_at", "-pk"), request, DECIDED),
        "panel": budget.panel.still_there().for_listing(),
    }
    if not (sees_fund or budget.holder_id) and request.user.has_perm(Permission.FUNDING_SET, budget):
        context["to_send"] = still_to_send(budget)  # officers send the council's money, but can't read the accounts
    return render(request, "funding/budget.html", context)


@requires(Permission.FUNDING_SET, on=Group)
def new_budget(request, group):
    """Enter how much money a group can award, as an amount or by a formula."""
    form = BudgetForm(request.POST or None, instance=Budget(group=group), initial=BudgetForm.of_this_year())
    who_plans = "plan" if request.user.has_perm(Permission.FUNDING_RUN, group) else "the chair or an organiser plans"
    return _budget_page(
        request,
        form,
        lambda form: actions.set_up(form.instance, by=request.user),
        title=f"Money that {group} can award",
        refusal=actions.why_not_set_up(group),
        done=f"The money is ready to award. Next, {who_plans} when the panel meets.",
        back=reverse("funding:group", args=[group.slug]),
        back_name="Funding",
    )


@requires(Permission.FUNDING_SET, on=Budget)
def change_budget(request, budget):
    """Change the amount or the rules."""
    return _budget_page(
        request,
        BudgetForm(request.POST or None, instance=budget),
        lambda form: actions.change(form.instance, seen=form.seen, by=request.user),
        title=f"Change {budget}",
        back=budget,
    )


@requires(Permission.FUNDING_SET, on=Budget)
def remove_budget(request, budget):
    """Remove a budget that was set up by mistake."""
    group, refusal = budget.group, actions.why_not_removed(budget)

    def act(_):
        actions.remove(budget, by=request.user)
        return redirect(f"{reverse('funding:group', args=[group.slug])}?all")

    return form_page(
        request,
        None,
        act,
        title=f"Remove {budget}?",
        lead=f"Use this if {group} was given {budget.amount} by mistake.",
        happens=[
            "The money is taken out of its fund. The fund is closed, and stays in the accounts",
            "Its panel and the panel’s dates are deleted. Meetings in the diary stay booked",
            "You can’t undo this, but you can set it up again",
        ],
        told=None if refusal else emails.who_hears_of_removal(budget),
        in_summary=True,
        refusal=refusal,
        button="Remove it",
        stops=True,
        done=f"{budget} has been removed.",
        back=budget,
    )


def _missing_figures(form):
    """Warnings about the schools whose pupils the formula of `form` leaves out, or takes from their old school."""
    if not (form.cleaned_data.get("per_pupil") or form.cleaned_data.get("per_disadvantaged")):
        return []
    figures = {"pupils": "there are"}
    if form.cleaned_data.get("per_disadvantaged"):
        figures["fsm_percent"] = "are eligible for free school meals"
    missing = {words: without_figure(form.schools, field) for field, words in figures.items()}
    warnings = [
        f"The register doesn’t say how many pupils {words} at {listed(names)}."
        for words, names in missing.items()
        if names
    ]
    for school, old in form.with_old_pupils.items():
        warnings.append(
            f"{school} has had no census yet, so the pupils of {listed(sorted(map(str, old)))} count for it."
        )
    return warnings


def _without_organiser(groups):
    """A warning for each of `groups` in which nobody could award the money."""
    alone = members.groups_without(WHO_MAY[Permission.FUNDING_RUN], groups)
    return [f"{group} has no chair or organiser, so nobody can plan a panel yet." for group in alone]


def _given_before(form):
    """A warning for each budget that a group has for those days: it may have been given with a wrong rate."""
    said = form.cleaned_data
    return [
        f"{each.group} already has {each.amount} for some of these days, in “{each}”. This comes on top."
        for each in Budget.objects.overlapping(said["groups"], said["first_day"], said["last_day"])
    ]


def _budget_page(request, form, act, **page):
    """A second page says what the formula comes to."""

    def check(form):
        budget, before = form.instance, form.initial.get("amount_pence")
        happens = ["The amount goes into a fund of the group, from which schools are paid"]
        if budget.pk:
            happens = ["If the amount changes, the difference goes into or out of the group’s fund"]
            if actions.awards_follow(budget.first_day, form.initial["first_day"]):
                happens.append("Awards of which nothing has been paid move with the first day. We tell those schools")
        return {
            "title": f"{budget.group} can award {budget.amount}",
            "lead": "",
            "warnings": _missing_figures(form),
            "rows": [
                *([("Worked out from", budget.how_worked_out)] if budget.how_worked_out else []),
                *([("It was", pounds(before))] if before and before != budget.amount_pence else []),
                ("Kept as a reserve", pounds(budget.reserve_pence)),
                ("From", f"{dates.short_day(budget.first_day)} to {dates.short_day(budget.last_day)}"),
                ("Who holds the money", budget.held_by),
                ("Who decides", "A panel, which the group’s chair or organisers choose"),
            ],
            "happens": happens,
            "button": "Save it",
        }

    return form_page(request, form, act, check=check, **page)


@requires(Permission.AREA_RUN, on=LocalAuthority)
def give(request, authority):
    """Give several clusters money by one formula."""
    area = reverse("funding:area", args=[authority.code])

    def act(form):
        actions.give(form.budgets, by=request.user)
        return redirect(f"{area}?year={year_of(form.cleaned_data['first_day'])}")

    form = GiveForm(request.POST or None, authority=authority)
    return form_page(
        request,
        form,
        act,
        title="Give clusters money",
        lead="One formula for all of them. You see what each gets before anything is saved.",
        check=lambda form: {
            "title": f"{short_pounds(sum(each.amount_pence for each in form.budgets))} for "
            f"{count(len(form.budgets), 'cluster')}",
            "lead": f"From {dates.day(form.cleaned_data['first_day'])} to {dates.day(form.cleaned_data['last_day'])}.",
            "warnings": [
                *_missing_figures(form),
                *_without_organiser(form.cleaned_data["groups"]),
                *_given_before(form),
            ],
            "rows": [(each.group, f"{each.amount}\n{each.how_worked_out}") for each in form.budgets],
            "happens": [
                "The clusters’ chairs and organisers will see this in their daily summary",
                "They plan when a panel meets and choose who decides",
            ],
            "button": "Give it",
        },
        refusal="" if form.fields["groups"].queryset.exists() else "There are no clusters yet. Set one up first.",
        done="The clusters can award the money now.",
        back=area,
        back_name="Funding",
    )
