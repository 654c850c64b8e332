"""Pay what was awarded, and change where it goes."""

from django.urls import reverse
from django.utils.html import format_html

from clusters import members
from clusters.permissions.guard import requires
from clusters.permissions.table import Permission
from clusters.permissions.two_step import as_strict_as
from common.money import pounds
from common.pages import form_page
from common.wording import listed
from funding.models import Budget, FundingRequest, Instalment
from funding.payments import actions
from funding.payments.forms import MoveForm
from ledger.models import Recharge
from outbox.models import label_of

DECIDED_AGAIN = "{} for {} is for a request that is being decided again. If it may get less, decide it first."


@requires(Permission.FUNDING_SET, on=Budget)
def pay(request, budget):
    """Let the fund pay all that is due to the schools."""
    due = Instalment.objects.of_budget(budget).due().for_paying()
    records = request.user.has_perm(Permission.RECHARGE_RECORD, budget.group)
    who = "you record" if records else "the group’s organiser or business manager records"
    holder_gone, has_several_years = _holder_gone(budget), len(actions.by_financial_year(due)) > 1

    def act(_):
        invoice = actions.pay(budget, by=request.user)
        return budget if has_several_years or not request.user.has_perm(Permission.INVOICE_VIEW, invoice) else invoice

    return form_page(
        request,
        None,
        act,
        title=f"Pay {pounds(sum(each.pence for each in due))} to the schools?" if due else "Pay the schools",
        lead="" if holder_gone else f"{budget.held_by} holds the money.",
        warnings=[
            *holder_gone,
            *_schools_gone(budget, due),
            *_paid_before(request.user, budget, due),
            *(DECIDED_AGAIN.format(pounds(each.pence), each.school) for each in due.of_undecided()),
        ],
        rows=[(each.school, pounds(each.pence)) for each in due],
        happens=[
            *(["What was due in different financial years is paid separately"] if has_several_years else []),
            "Each school gets an email about what it is paid",
            "Those who hold or manage the money see it in their daily summary",
            f"Once the money has gone, {who} it. It counts when the school confirms it",
            "It can’t be undone, only cancelled and credited",
        ],
        refusal=budget.group.why_closed or actions.why_not_paid_by(request.user, due),
        button="Pay it",
        done=f"We’re telling the schools. Once the money has gone, {who} each payment.",
        back=budget,
    )


def _holder_gone(budget):
    """A warning if the school that held the money has closed."""
    if not (budget.holder and budget.holder.is_closed):
        return []
    warning = '{}, which held the money, has closed. <a href="{}#id_holder">Say who holds it now</a> before you pay.'
    return [format_html(warning, budget.holder, reverse("funding:change_budget", args=[budget.pk]))]


def _schools_gone(budget, due):
    """A warning for each school that is to be paid but has closed or left the group."""
    inside = members.member_schools(budget.group)
    return [
        f"{school} has {'closed' if school.is_closed else f'left {budget.group}'}. "
        "To pay another school instead, the chair or an organiser must first move its award."
        for school in actions.schools_of(due)
        if school.is_closed or school not in inside
    ]


def _paid_before(user, budget, due):
    """Warnings about schools that may still have the money of a cancelled payment."""
    if not user.has_perm(Permission.RECHARGE_VIEW, budget.group):  # officers pay, but can't read the accounts
        return [
            f"An earlier payment to {school} was cancelled. Check with the group that the school hasn’t kept the money."
            for school in actions.schools_of(each for each in due if each.invoice_id)
        ]
    refunds = Recharge.objects.about(label_of(budget)).payable_by(actions.schools_of(due)).for_listing()
    return [
        f"{each.payer} was paid before, and its refund of {pounds(each.left_pence)} hasn’t been confirmed yet."
        for each in refunds
    ]


@as_strict_as(Permission.FUNDING_SET)
@requires(Permission.FUNDING_RUN, on=FundingRequest.objects.awarded().for_guard())
def move_award(request, asks):
    """A pupil moves, or a school closes or needs the money no longer."""
    unpaid = asks.instalments.unpaid().for_listing()
    left, paid_to = sum(each.pence for each in unpaid), actions.schools_of(unpaid)
    return form_page(
        request,
        MoveForm(request.POST or None, request=asks, paid_to=paid_to),
        lambda form: actions.move(asks, **form.cleaned_data, by=request.user),
        title="Has something changed?",
        lead=f"{pounds(left)} of “{asks}” is still to be paid to {listed(map(str, paid_to))}." if left else "",
        warnings=[_closure_warning(school, unpaid) for school in paid_to if school.is_closed],
        happens=[
            "The schools concerned get an email",
            "Money already paid isn’t affected",
            "If no school needs it, you can’t undo this",
        ],
        refusal="" if left else "It’s all been paid.",
        done="The award has been changed.",
        back=asks,
    )


def _closure_warning(school, unpaid):
    earlier = [
        each for each in unpaid if each.school == school and school.closes_on and each.due_on <= school.closes_on
    ]
    if not earlier:
        return f"{school} has closed."
    amount = pounds(sum(each.pence for each in earlier))
    return f"{school} has closed. {amount} was due before then. If it should still get that, have it paid first."
