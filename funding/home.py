"""What waits for someone of the money that their groups award. Nobody else is asked about."""

from django.urls import reverse
from django.utils import timezone

from clusters.permissions.roles import roles_of
from clusters.permissions.table import MONEY_MANAGERS, WHO_MAY, Permission
from common import dates
from common.money import pounds
from common.todo import ToDo, soonest
from common.wording import count
from funding.models import Budget, FundingRequest, Instalment, PanelMember, Round
from funding.panel.seats import who_awards_reserve, why_not_answered_by
from ledger.parties import former_schools_of, works_at


def waiting_for(user):
    """The first ToDos of `user`. No query for people whose groups award no money, a few for the others."""
    if not roles_of(user).awarding:
        return []
    disagreements = _to_answer(user, FundingRequest.objects.filter(budget__group__in=_run_by(user)))
    payments = [*_to_move(user), *_to_pay(user)]
    return soonest([*_panels(user), *_own(user), *disagreements, *_to_plan(user), *_nobody_decides(user), *payments])


def waiting_in(authority, officer):
    """The ToDos of a governance officer in groups that they don't run. In a small one, nobody else can answer a school
    that disagrees."""
    requests = FundingRequest.objects.of_authority(authority).exclude(budget__group__in=_run_by(officer))
    return _to_answer(officer, requests)


def _panels(user):
    """Panels that ask the person to join, and requests on which they haven't voted."""
    seats = list(PanelMember.objects.of_person(user).order_by("pk"))
    for member in seats:
        if not (member.accepted_at or member.budget.why_closed):
            text, group = f"Will you join the panel for {member.budget}?", member.budget.group
            yield ToDo(text, str(group), "Answer", member.get_absolute_url(), about=group)
    budgets = {member.budget_id: member for member in seats if member.accepted_at}
    waiting = {}
    for asks in FundingRequest.objects.to_read(user, budgets) if budgets else ():
        member = budgets[asks.budget_id]
        if not asks.is_urgent or member.awards_reserve:
            waiting.setdefault((asks.budget_id, asks.round), []).append(asks)
    for (budget, panel), requests in waiting.items():
        detail, url = str(budgets[budget].budget), requests[0].get_absolute_url()
        verb = "Read and vote on" if budgets[budget].budget.has_votes else "Read"
        text = f"{verb} {count(len(requests), 'request')} for money" if panel else "Decide an urgent request"
        due = panel.meets_on if panel and not panel.needs_a_day else None
        yield ToDo(text, detail, "Read", url, due, budgets[budget].budget.group)


def _own(user):
    """What the panel asks about requests of their schools, and awards of which they should say what came of them."""
    own = FundingRequest.objects.where(user, may=Permission.FUNDING_WRITE)
    for asks in own.waiting().select_related("school").order_by("pk"):
        if asks.sent_at:
            url = reverse("funding:review", args=[asks.pk])
            yield ToDo(f"What came of “{asks}”?", "Others can learn from it", "Write", url, asks.review_on, asks.school)
        else:
            yield ToDo(f"The panel has a question about “{asks}”", str(asks.school), "Answer", asks.get_absolute_url())


def _run_by(user):
    return roles_of(user).places_with("group", WHO_MAY[Permission.FUNDING_HEAR])


def _to_answer(user, requests):
    """The schools of `requests` that disagree with a decision, if `user` can answer them."""
    requests = requests.to_answer().select_related("budget", "school", "disagreement", "decided_by")
    for asks in requests.prefetch_related("partners", "votes").order_by("disagreement__answer_by", "pk"):
        if not why_not_answered_by(user, asks):
            text, due = f"{asks.school.short_name} disagrees with a decision", asks.disagreement.answer_by
            url = reverse("funding:answer_disagreement", args=[asks.pk])
            yield ToDo(text, str(asks.budget), "Answer", url, due, asks.school)


def _to_plan(user):
    """Money for which schools can't ask yet, panels whose meeting was cancelled, and those that left a request
    undecided."""
    groups = roles_of(user).places_with("group", WHO_MAY[Permission.FUNDING_RUN])
    for budget in Budget.objects.without_panel(groups) if groups else ():
        text, page = "Plan when the panel meets", "funding:plan_rounds"
        if budget.has_sent_back:
            text, page = "Plan a panel for a request that was sent back", "funding:new_round"
        yield ToDo(text, str(budget), "Plan", reverse(page, args=[budget.pk]), about=budget.group)
    for panel in Round.objects.unfinished(groups) if groups else ():
        budget = panel.budget
        if panel.meeting and panel.meeting.cancelled_at:
            url = reverse("funding:change_round", args=[panel.pk])
            yield ToDo("Choose a new day for the panel", str(budget), "Choose", url, about=budget.group)
        else:
            text = f"The panel of {dates.short_day(panel.meets_on)} left a request undecided"
            yield ToDo(text, str(budget), "Open", budget.get_absolute_url(), about=budget.group)


def _nobody_decides(user):
    """Budgets with an urgent request, where whoever awards from the reserve has left or has an interest."""
    groups = roles_of(user).places_with("group", WHO_MAY[Permission.FUNDING_RUN])
    urgent = FundingRequest.objects.undecided().filter(round=None, budget__group__in=groups)
    urgent = urgent.filter(budget__group__closed_at=None).select_related("budget__group", "school").order_by("pk")
    for budget in dict.fromkeys(asks.budget for asks in urgent if not who_awards_reserve(asks)):
        text, url = "Nobody can decide an urgent request", reverse("funding:choose_panel", args=[budget.pk])
        yield ToDo(text, str(budget), "Choose", url, timezone.localdate(), budget.group)


def _to_move(user):
    """Awards that would go on being paid to a school that has closed."""
    groups = roles_of(user).places_with("group", WHO_MAY[Permission.FUNDING_RUN])
    instalments = Instalment.objects.of_closed_schools(groups).select_related("school", "request")
    for each in instalments.order_by("request", "due_on").distinct("request") if groups else ():
        verb, button = ("ask a colleague to move", "Open") if works_at(each.school, user) else ("move", "Move")
        text = f"{each.school.short_name} has closed: {verb} its award"
        url = reverse("funding:move_award", args=[each.request_id])
        yield ToDo(text, str(each.request), button, url, each.due_on, each.school)


def _to_pay(user):
    """Awards that are due, for whoever manages the money of a group."""
    groups = roles_of(user).places_with("group", MONEY_MANAGERS)
    for budget in Budget.objects.with_due(groups, own=list(roles_of(user).jobs)) if groups else ():
        is_own = budget.own_pence or any(school in former_schools_of(user) for school in budget.closed_schools)
        verb, button = ("Ask a colleague to pay", "Open") if is_own else ("Pay", "Pay")
        url = reverse("funding:pay", args=[budget.pk])
        yield ToDo(f"{verb} {pounds(budget.due_pence)} to schools", str(budget), button, url, about=budget.group)
