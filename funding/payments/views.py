"""Pay what was awarded, and change where it goes."""

from clusters.permissions.guard import requires
from clusters.permissions.table import Permission
from common.money import pounds
from common.pages import form_page
from funding.models import Budget, FundingRequest, Instalment
from funding.payments import actions
from funding.payments.forms import MoveForm


@requires(Permission.FUNDING_SET, on=Budget)
def pay(request, budget):
    """Let the fund pay all that is due to the schools."""
    due = Instalment.objects.of_budget(budget).due().for_listing()
    return form_page(
        request,
        None,
        lambda _: actions.pay(budget, by=request.user),
        title=f"Pay {pounds(sum(each.pence for each in due))} to the schools?" if due else "Pay the schools",
        lead=f"{budget.held_by} holds the money.",
        rows=[(each.school, pounds(each.pence)) for each in due],
        happens=[
            "Each school gets an email about what it is paid",
            "Once the money has gone, record it there. It counts when the school confirms it",
            "You can’t undo this, but you can cancel and credit it",
        ],
        refusal="" if due else "Nothing is due now.",
        button="Pay it",
        done="We’re telling the schools. Record each payment once the money has gone.",
        back=budget,
    )


@requires(Permission.FUNDING_RUN, on=FundingRequest.objects.awarded().for_guard())
def move_award(request, asks):
    """A pupil moves, or a school needs the money no longer."""
    left = sum(each.pence for each in asks.instalments.unpaid())
    return form_page(
        request,
        MoveForm(request.POST or None, request=asks),
        lambda form: actions.move(asks, **form.cleaned_data, by=request.user),
        title="Has something changed?",
        lead=f"{pounds(left)} of “{asks}” isn’t paid yet.",
        happens=["Both schools get an email", "Money already paid isn’t affected"],
        refusal="" if left else "It’s all been paid.",
        done="The award has been changed.",
        back=asks,
    )
