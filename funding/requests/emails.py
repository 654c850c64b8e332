"""The emails about a request until it's decided."""

from clusters import members
from funding.emails import people_of, who_asks, who_runs
from outbox import actions as outbox


def asked(request, *, by):
    """Whoever runs the budget reads of it tomorrow."""
    outbox.tell(request.asks, to=who_runs(request.budget), about=request.budget, by=by)


def urgent(request, *, by):
    """Those who award the reserve, now."""
    to = people_of(request.budget.panel.accepted().filter(awards_reserve=True))
    outbox.send("funding/requests/emails/urgent", to=to, about=request, by=by, request=request)


def named(request, schools, *, by):
    """The `schools` that it names as partners. Their people take no part in the decision, so they must hear of it."""
    line = f"{request.asks}. If your school doesn’t take part in that, tell the group’s organisers"
    outbox.tell(line, to=members.budget_holders(schools), about=request.budget, by=by)


def sent_back(request, *, by):
    outbox.send("funding/requests/emails/sent_back", to=who_asks(request), about=request, by=by, request=request)
