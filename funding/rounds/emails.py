"""The emails about the days on which a panel meets."""

from clusters import members
from funding.emails import nobody_decides, people_of, who_runs
from outbox import actions as outbox


def planned(budget, days, *, by):
    """All the group's people: on which `days` a panel meets."""
    outbox.tell(f"A panel meets on {days}", to=members.who_is_told(budget.group), about=budget, by=by)


def changed(budget, days, *, by):
    """The same people."""
    outbox.tell(f"Changed: a panel meets on {days}", to=members.who_is_told(budget.group), about=budget, by=by)


def to_read(round):
    """The panel, with what the schools have sent."""
    requests, to = round.requests.undecided().for_listing(), people_of(round.budget.panel.accepted())
    if requests and not to and (round.budget.has_votes or not who_runs(round.budget)):
        nobody_decides(round.budget, about=round)
    elif requests:
        outbox.send("funding/rounds/emails/to_read", to=to, about=round, round=round, requests=requests)
