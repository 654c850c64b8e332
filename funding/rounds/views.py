"""Plan when panels meet."""

from clusters import members
from clusters.permissions.guard import requires
from clusters.permissions.table import Permission
from common import dates
from common.pages import form_page
from funding.models import Budget, Round
from funding.rounds import actions
from funding.rounds.dates import suggested
from funding.rounds.forms import PlanForm, RoundForm
from meetings.terms import closures


@requires(Permission.FUNDING_RUN, on=Budget)
def plan_rounds(request, budget):
    """Suggest a panel for each term, by the council's term dates."""

    def rounds(form):
        return suggested(budget, each_half_term=form.cleaned_data["often"] == "half")

    def check(form):
        if not (found := rounds(form)):
            return None  # the action refuses, and says why
        return {
            "title": "Are these dates right?",
            "lead": "You can change each of them afterwards.",
            "rows": [
                (f"Panel on {dates.near_day(each.panel_on)}", f"Schools ask by {dates.near_day(each.closes_on)}")
                for each in found
            ],
            "happens": ["Everyone in the group will see the dates in their daily summary"],
            "button": "Save these dates",
        }

    return form_page(
        request,
        PlanForm(request.POST or None),
        lambda form: actions.plan(rounds(form), by=request.user),
        title="When does the panel meet?",
        lead="You’ll see all the dates before anything is saved.",
        check=check,
        refusal=budget.group.why_closed,
        done="The dates are saved. Invite people to each panel as you would to any meeting.",
        back=budget,
    )


@requires(Permission.FUNDING_RUN, on=Budget)
def new_round(request, budget):
    """Plan one more panel on a day of one's own."""
    return form_page(
        request,
        RoundForm(request.POST or None, instance=Round(budget=budget)),
        lambda form: actions.plan([form.instance], by=request.user),
        title="Plan one more panel",
        check=_closed_schools,
        button="Plan it",
        refusal=budget.group.why_closed,
        done="The panel is planned.",
        back=budget,
    )


@requires(Permission.FUNDING_RUN, on=Round)
def change_round(request, round):
    """Change the days of one panel, or remove it."""
    if round.budget.group.is_closed:
        return form_page(
            request,
            None,
            lambda _: actions.remove(round, by=request.user),
            title=f"Remove the panel on {dates.near_day(round.meets_on)}?",
            lead=f"{round.budget.group} is closed, so its panels can’t be moved.",
            refusal=round.budget.group.why_closed if round.requests.exists() else "",
            button="Remove this panel",
            stops=True,
            done="The panel has been removed.",
            back=round.budget,
        )
    return form_page(
        request,
        RoundForm(request.POST or None, instance=round),
        lambda form: actions.change(form.instance, by=request.user),
        title="When does this panel meet?",
        happens=["Everyone in the group will see new dates in their daily summary, or get an email if it can’t wait"],
        check=_closed_schools,
        button="Save",
        instead=("Remove this panel", lambda _: actions.remove(round, by=request.user), "The panel has been removed."),
        back=round.budget,
    )


def _closed_schools(form):
    round = form.instance
    return closures.page_to_check(members.member_schools(round.budget.group), round.closes_on, round.meets_on)
