"""The emails about what follows a decision."""

from clusters import members
from clusters.permissions.people import people_with
from clusters.permissions.table import WHO_MAY, Permission
from funding.emails import who_asks, who_runs
from funding.panel.seats import why_not_answered_by
from outbox import actions as outbox


def ask_for_review(request):
    _send("review", request, who_asks(request))


def disagreed(request, disagreement, *, by):
    """Whoever may answer it or, if nobody may, whoever can invite someone who does."""
    people = people_with(WHO_MAY[Permission.FUNDING_HEAR], on=request)
    if to := [person for person in people if not why_not_answered_by(person, request)]:
        _send("disagrees", request, to, by=by, disagreement=disagreement)
    else:
        group = request.budget.group
        to = who_runs(request.budget) or members.officers_of(group.authority)
        _send("nobody_answers", request, to, group=group, disagreement=disagreement)


def answered(request, disagreement, *, by):
    """The school, and whoever disagreed unless they have left it. If the panel is to decide again, also whoever
    runs it, in their summary."""
    to = set(members.budget_holders([request.school]))
    if disagreement.person.has_perm(Permission.FUNDING_WRITE, request):
        to.add(disagreement.person)
    _send("answered", request, to, by=by, disagreement=disagreement)
    if disagreement.is_decided_again and not request.is_urgent:
        line, others = f"{by} has asked for this to be decided again", set(who_runs(request.budget)) - to
        outbox.tell(line, to=others, about=request, title=request.title_for_news, must_act=True, by=by)


def _send(template, request, to, **said):
    outbox.send(f"funding/results/emails/{template}", to=to, about=request, request=request, **said)
