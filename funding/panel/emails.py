"""The emails about a panel and what it decides."""

from funding.emails import who_asks, who_runs
from outbox import actions as outbox


def invited_to_panel(member, *, by):
    """The person, who accepts or declines."""
    outbox.send("funding/panel/emails/panel", to=[member.person], about=member, by=by, member=member)


def taken_off(member, *, by):
    """The person, in their summary. An invitation that hasn't gone out yet isn't sent."""
    outbox.withdraw(about=member)
    line = "You’re no longer on the panel" if member.accepted_at else "Your invitation to the panel was withdrawn"
    outbox.tell(line, to=[member.person], about=member.budget, by=by)


def left_panel(budget, *, by):
    outbox.tell(f"{by} isn’t on the panel", to=who_runs(budget), about=budget, by=by)


def remarked(request, *, by):
    """Both sides."""
    line = f"{by} asks or answers something about a request of {request.school}"
    outbox.tell(line, to={*who_asks(request), *who_runs(request.budget)}, about=request.budget, by=by)


def decided(request, *, by):
    """All the schools that asked together or get the money, with when it is paid."""
    parts = list(request.instalments.for_listing())
    to = who_asks(request, {*request.schools, *(part.school for part in parts)})
    own = who_asks(request)
    outbox.send(
        "funding/panel/emails/decided",
        to=to,
        about=request,
        by=by,
        each=lambda reader: {"may_disagree": reader in own},
        request=request,
        parts=parts,
    )
