"""The emails about a request until it's decided."""

from clusters import members
from clusters.emails import tell_members
from funding.emails import nobody_decides, people_of, who_asks, who_runs
from funding.panel.seats import who_awards_reserve
from outbox import actions as outbox
from outbox.models import Email


def asked(request, partners, *, by):
    """Whoever runs the budget reads of it tomorrow. `named` tells those who lead one of its `partners`."""
    to = set(who_runs(request.budget)) - set(members.budget_holders(partners) if partners else ())
    outbox.tell(request.asks, to=to, about=request.budget, by=by)


def urgent(request, *, by):
    """Those who award the reserve and have no interest, now. If there is none, those who choose them."""
    if to := who_awards_reserve(request):
        # It may be sent back, and come again within the hour.
        outbox.send("funding/requests/emails/urgent", to=to, about=request, by=by, may_repeat=True, request=request)
    else:
        nobody_decides(request.budget, about=request, is_urgent=True)


def named(request, schools, *, by):
    """The `schools` that it names as partners. Their people take no part in the decision, so they must hear of it."""
    for school, people in members.budget_holders_by_school(schools):
        line = f"{request.asks}. If {school.short_name} doesn’t take part in that, tell the group’s organisers"
        tell_members(line, to=people, about=request.budget, must_act=True, by=by)


def can_wait(request, *, by):
    """Those who were asked to decide at once."""
    Email.objects.about(request).filter(template="funding/requests/emails/urgent").withdraw()
    line = f"{request.school.short_name} now says that this can wait for the panel"
    outbox.tell(line, to=who_awards_reserve(request), about=request, title=request.title_for_news, by=by)


def no_longer_named(request, schools, *, by):
    for school, people in members.budget_holders_by_school(schools):
        line = f"{request.school.short_name} no longer names {school.short_name} in its request"
        tell_members(line, to=people, about=request.budget, by=by)


def vote_again(request, people, *, by):
    """Whoever voted on the earlier version and is still on the panel. `people` are their ids."""
    to = people_of(request.budget.panel.still_there().filter(person__in=people))
    line = f"{request.school.short_name} changed its request. Please vote again"
    outbox.tell(line, to=to, about=request, title=request.title_for_news, must_act=True, by=by)


def sent_back(request, *, was_urgent, by):
    """Its school, with the panel for which it can be sent again."""
    said = {"request": request, "was_urgent": was_urgent, "round": request.budget.rounds.open().first()}
    to = who_asks(request)
    outbox.send("funding/requests/emails/sent_back", to=to, about=request, may_repeat=True, by=by, **said)


def withdrawn(request, *, by):
    """Whoever runs the budget, the partners that were told of it and, if it couldn't wait, those asked to decide."""
    partners = members.budget_holders(request.partners.all()) if request.sent_at else []
    to = {*who_runs(request.budget), *partners, *(who_awards_reserve(request) if request.is_urgent else [])}
    tell_members(f"{request.school.short_name} withdrew a request", to=to, about=request.budget, by=by)
