"""The emails about the days on which a panel meets."""

from django.utils import timezone

from clusters import members
from clusters.emails import tell_members
from clusters.permissions.people import people_with
from clusters.permissions.table import WHO_MAY, Permission
from common import dates
from common.wording import listed
from funding.emails import PLAN_NEXT, nobody_decides, people_of, who_asks, who_runs
from funding.panel.seats import seats_of, why_no_part
from outbox import actions as outbox


def planned(budget, days, *, by):
    """All the group's people: on which `days` a panel meets."""
    outbox.take_back(PLAN_NEXT, about=budget)
    outbox.tell(f"A panel meets on {days}", to=members.who_is_told(budget.group), about=budget, by=by)


def changed(round, before, days, *, by):
    """The same people, and those whose requests wait for it. At once, if the summary could come too late."""
    budget, closes_earlier = round.budget, round.closes_on < before.closes_on
    affected = [round.closes_on] if closes_earlier else []
    if round.meets_on != before.meets_on:
        affected += [round.meets_on, before.meets_on]
    day = min((each for each in affected if each >= timezone.localdate()), default=None)
    waiting = {*who_asks(request) for request in round.requests.undecided().for_guard()}
    to = [person for person in waiting if person.has_perm(Permission.FUNDING_VIEW, budget)]
    to += members.who_is_told(budget.group)
    outbox.tell(f"Changed: a panel meets on {days}", to=to, about=budget, must_act=closes_earlier, day=day, by=by)


def removed(budget, day, *, by):
    """All the group's people."""
    line = f"The panel no longer meets on {dates.near_day(day)}"
    tell_members(line, to=members.who_is_told(budget.group), about=budget, day=day, by=by)


def to_read(round):
    """The panel, with what the schools have sent; and whoever can find someone, if nobody could vote or record."""
    requests, to = round.requests.undecided().for_listing(), people_of(round.budget.panel.accepted())
    if requests and not to and (round.budget.has_votes or not who_runs(round.budget)):
        nobody_decides(round.budget, about=round)
    elif requests:
        outbox.send("funding/rounds/emails/to_read", to=to, about=round, round=round, requests=requests)
        if round.budget.has_votes and any(all(seat.interest for seat in seats_of(each)) for each in requests):
            nobody_decides(round.budget, about=round, has_panel=True)
        recorders = people_with(WHO_MAY[Permission.FUNDING_RUN], on=round.budget.group)
        if left := [request for request in requests if all(why_no_part(each, request) for each in recorders)]:
            _nobody_records(round, left)


def _nobody_records(round, requests):
    """The chair and the organisers or, where there is none, the officers."""
    to = who_runs(round.budget) or members.officers_of(round.budget.group.authority)
    schools = listed(list(dict.fromkeys(str(request.school) for request in requests)))
    outbox.send("funding/rounds/emails/nobody_records", to=to, about=round, budget=round.budget, schools=schools)
