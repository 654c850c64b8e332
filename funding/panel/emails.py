"""The emails about a panel and what it decides."""

from clusters.emails import tell_members
from funding.emails import nobody_decides, people_of, who_asks, who_runs
from funding.panel.seats import who_awards_reserve, why_no_part
from funding.payments.emails import award_changed
from outbox import actions as outbox


def invited_to_panel(member, *, by):
    """The person, who accepts or declines."""
    outbox.send("funding/panel/emails/panel", to=[member.person], about=member, by=by, member=member)


def taken_off(member, *, by):
    """The person, in their summary. An invitation that hasn't gone out yet isn't sent."""
    outbox.withdraw(about=member)
    line = "You’re no longer on the panel" if member.accepted_at else "Your invitation to the panel was withdrawn"
    tell_members(line, to=[member.person], about=member.budget, by=by)


def left_panel(budget, *, by):
    outbox.tell(f"{by} isn’t on the panel", to=who_runs(budget), about=budget, by=by)


def remarked(request, *, by):
    """Both sides, and those of the panel who wrote something before."""
    line = f"{by} wrote a question or an answer on a request from {request.school}"
    wrote = people_of(request.budget.panel.accepted().filter(person__in=request.remarks.values("person")))
    tell_members(line, to={*who_asks(request), *who_runs(request.budget), *wrote}, about=request.budget, by=by)


def taken_back(vote, request, *, by):
    """Its person, in their summary. Of an interest that they had declared themselves, whoever runs the panel."""
    said = {"about": request, "title": request.title_for_news, "must_act": True, "by": by}
    if vote.interest and vote.person == by:
        runs = [each for each in who_runs(request.budget) if not why_no_part(each, request)]
        outbox.tell(f"{by} has no interest in this after all, and takes part again", to=runs, **said)
    else:
        what = "the interest that was recorded for you" if vote.interest else "your vote"
        outbox.tell(f"{by} took back {what}. You can take part until it’s decided", to=[vote.person], **said)


def stood_aside(requests):
    """Those who choose the panel, once, if any of a budget's `requests` can't wait and nobody is left to decide it."""
    for request in requests:
        if request.is_urgent and not who_awards_reserve(request):
            nobody_decides(request.budget, about=request, is_urgent=True)
            return


def decided(request, were_to_get, *, by):
    """All the schools that asked together or get the money, with when it is paid. Any other school that `were_to_get`
    it by an earlier decision only reads that it won't."""
    parts = list(request.instalments.for_listing())
    schools = {*request.schools, *(part.school for part in parts)}
    for school in were_to_get - schools:
        award_changed(request, [school], f"The request was decided again, and {school} no longer gets the money", by=by)
    to, own = who_asks(request, schools), who_asks(request)
    outbox.send(
        "funding/panel/emails/decided",
        to=to,
        about=request,
        by=by,
        each=lambda reader: {"may_disagree": reader in own},
        request=request,
        parts=parts,
        is_stopped=parts and request.outcome not in (request.Outcome.ALL, request.Outcome.PART),
    )
