"""The emails about shared budgets and the requests for their money: who is told what."""

from clusters import members
from clusters.permissions.people import people_with
from clusters.permissions.table import WHO_MAY, Permission, Role
from outbox import actions as outbox


def who_runs(budget):
    """The chair and the organisers of its group."""
    return people_with({Role.CHAIR, Role.ORGANISER}, on=budget.group)


def who_asks(request, schools=None):
    """Whoever wrote `request`, and the budget holders of `schools`: by default the one that asks."""
    return {request.drafted_by, *members.budget_holders(schools or [request.school])}


# --- a budget and its panel ------------------------------------------------------------------------------


def set_up(budget, *, by):
    """Whoever runs it, and whoever holds the money."""
    line = f"The group can award {budget.amount}. Next, plan when a panel meets"
    outbox.tell(line, to=who_runs(budget), about=budget, by=by)
    holder, authority = budget.holder, budget.group.authority
    told = members.budget_holders([holder]) if holder else members.officers_of(authority)
    line = f"{holder or authority} holds {budget.amount} that {budget.group} can award. If that’s wrong, tell {by}"
    outbox.tell(line, to=told, about=budget, by=by)


def invited_to_panel(member, *, by):
    """The person, who accepts or declines."""
    outbox.send("funding/emails/panel", to=[member.person], about=member, by=by, member=member)


def left_panel(budget, *, by):
    outbox.tell(f"{by} isn’t on the panel", to=who_runs(budget), about=budget, by=by)


def planned(budget, days, *, by):
    """All the group's people: on which `days` a panel meets."""
    outbox.tell(f"A panel meets on {days}", to=members.who_is_told(budget.group), about=budget, by=by)


def to_read(round):
    """The panel, with what the schools have sent."""
    requests, to = round.requests.undecided().for_listing(), _people_of(round.budget.panel.accepted())
    outbox.send("funding/emails/to_read", to=to, about=round, round=round, requests=requests)


# --- a request -------------------------------------------------------------------------------------------


def asked(request, *, by):
    """Whoever runs the budget reads of it tomorrow. If it's urgent, those who award the reserve are told now."""
    outbox.tell(request.asks, to=who_runs(request.budget), about=request.budget, by=by)
    if request.is_urgent:
        _send("urgent", request, _people_of(request.budget.panel.accepted().filter(awards_reserve=True)), by=by)


def named(request, schools, *, by):
    """The `schools` that it names as partners. Their people take no part in the decision, so they must hear of it."""
    line = f"{request.asks}. If your school doesn’t take part in that, tell the group’s organisers"
    outbox.tell(line, to=members.budget_holders(schools), about=request.budget, by=by)


def remarked(request, *, by):
    """Both sides."""
    line = f"{by} asks or answers something about a request of {request.school}"
    outbox.tell(line, to={request.drafted_by, *who_runs(request.budget)}, about=request.budget, by=by)


def sent_back(request, *, by):
    _send("sent_back", request, who_asks(request), by=by)


def decided(request, *, by):
    """All the schools that asked together or get the money, with when it is paid."""
    parts = list(request.instalments.for_listing())
    schools = {*request.schools, *(part.school for part in parts)}
    _send("decided", request, who_asks(request, schools), by=by, parts=parts)


def award_changed(request, schools, text, *, by):
    """The `schools` that get more or less now."""
    _send("moved", request, members.budget_holders(schools), by=by, text=text)


def ask_for_review(request):
    _send("review", request, who_asks(request))


def disagreed(request, disagreement, *, by):
    """Whoever may answer it and didn't decide."""
    to = people_with(WHO_MAY[Permission.FUNDING_HEAR], on=request).exclude(pk=request.decided_by_id)
    _send("disagrees", request, to, by=by, disagreement=disagreement)


def answered(request, disagreement, *, by):
    """Whoever disagreed, and their school."""
    to = {disagreement.person, *members.budget_holders([request.school])}
    _send("answered", request, to, by=by, disagreement=disagreement)


def _send(template, request, to, **said):
    outbox.send(f"funding/emails/{template}", to=to, about=request, request=request, **said)


def _people_of(panel):
    return [member.person for member in panel.select_related("person")]
