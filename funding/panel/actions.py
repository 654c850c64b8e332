"""Choose a panel, declare interests, vote, and decide. No award exceeds the budget, however many are made at once."""

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from clusters import history
from clusters.permissions.roles import roles_of
from clusters.permissions.table import Permission, Role
from common import constraints, editing, ordering
from common.money import pounds
from common.wording import count
from funding.models import Budget, FundingRequest, PanelMember, Remark, Vote
from funding.panel import emails
from funding.panel.seats import count_votes, may_record, may_take_back, seats_of, why_not_decided_by
from funding.payments.actions import promise
from funding.requests.names import refuse_identifiers
from ledger.funds.actions import NOT_ENOUGH, left_in
from outbox import actions as outbox

SENT_BACK = "This request has just been sent back to the school."
CANCEL_FIRST = "first ask whoever manages the group’s money to cancel that payment, which may include other schools"

# --- who is on the panel -------------------------------------------------------------------------------


@transaction.atomic
def choose(budget, posts, *, reserve=(), seen, by):
    """Let the people of `posts` be the panel of `budget`, those of `reserve` also award from the reserve. Who is new is
    asked first: nobody appoints themselves, but the chair of the group belongs to its panel.

    Raises editing.Overtaken if `budget` or its panel was changed after version `seen`.
    """
    editing.claim(budget, seen=seen)
    budget.save(update_fields=["version"])
    chosen, reserve = {post.user_id: post for post in posts}, {post.user_id for post in reserve}
    for member in budget.panel.still_there().exclude(person__in=chosen).for_listing():
        emails.taken_off(member, by=by)
    budget.panel.exclude(person__in=chosen).delete()
    there = {member.person_id: member for member in budget.panel.all()}
    is_chair = Role.CHAIR in roles_of(by).group.get(budget.group_id, set())
    own = there.get(by.pk)
    gains = (by.pk in chosen and not own) or (by.pk in reserve and not (own and own.awards_reserve))
    if gains and not is_chair:
        problem = "Only the chair or another organiser can put you on a panel, or let you award from the reserve."
        raise ValidationError({"posts": problem})
    for person, post in chosen.items():
        member = there.get(person) or PanelMember(budget=budget, person=post.user, invited_by=by)
        member.school, member.awards_reserve = post.school, person in reserve
        if person == by.pk and not member.accepted_at:
            member.accepted_at = timezone.now()
        is_new = member.pk is None or (bool(why_not_joined(member)) and not budget.group.is_closed)
        if is_new:
            member.invited_by = by
        constraints.save(member)
        if is_new and not member.accepted_at:
            emails.invited_to_panel(member, by=by)
    number = count(len(chosen), "person", "people")
    history.record(f"chose a panel of {number} for {budget}", by=by, group=budget.group, about=budget)


def why_not_joined(member):
    """Why the invitation of `member` can't be accepted; empty if it can."""
    if refusal := member.budget.group.why_closed:
        return refusal
    if member.accepted_at or member.invited_by.has_perm(Permission.FUNDING_RUN, member.budget):
        return ""
    return f"{member.invited_by} no longer chooses this panel. Ask the chair or an organiser to choose you again."


@transaction.atomic
def accept(member):
    """Join the panel. Raises ValidationError if they or their school have left, and if `why_not_joined` says so."""
    Budget.objects.locked(member.budget)
    if not member.budget.panel.still_there().filter(pk=member.pk).exists():
        raise ValidationError(f"You can’t join this panel: you no longer represent {member.school} in the group.")
    if refusal := why_not_joined(member):
        raise ValidationError(refusal)
    member.accepted_at = member.accepted_at or timezone.now()
    member.save(update_fields=["accepted_at"])
    return member.budget


@transaction.atomic
def decline(member, *, by):
    """Don't join it, or leave it."""
    budget = Budget.objects.locked(member.budget)
    if not budget.panel.filter(pk=member.pk).delete()[0]:
        return  # a second press
    outbox.withdraw(about=member)
    emails.left_panel(budget, by=by)
    if member.awards_reserve and member.accepted_at:
        emails.stood_aside(budget.requests.undecided().for_guard())


# --- before the decision -------------------------------------------------------------------------------


@transaction.atomic
def vote(request, *, person, is_for=None, score=None, seen=None, by):
    """Let `person`, of the panel, be for or against `request`, or give it a score. Whoever runs the panel can record
    what others say in the room. Raises ValidationError if it has changed since its fingerprint was `seen`."""
    request = _locked_undecided(request)
    if seen and seen != request.fingerprint():
        raise ValidationError(f"The request has changed. {request.asks}. Read it again before you vote.")
    _seat_of(person, request, by=by, refuses_interest=True)
    said = {"score": score, "interest": ""} | ({} if is_for is None else {"is_for": is_for})
    _keep_vote(request, person, said, by=by)


@transaction.atomic
def declare(request, *, person, interest, by):
    """Say why `person`, of the panel, takes no part in deciding about `request`."""
    request = _locked_undecided(request)
    seat = _seat_of(person, request, by=by)
    refuse_identifiers(interest)
    if seat.vote and seat.vote.interest:
        return  # keep `recorded_by`: `may_take_back` goes by it
    said = {"is_for": None, "score": None, "interest": interest}
    _keep_vote(request, person, said, by=by)
    if seat.member.awards_reserve and not seat.interest:
        emails.stood_aside([FundingRequest.objects.locked(request)])  # with this vote


@transaction.atomic
def take_back(request, *, person, by):
    """Remove the vote or the interest of `person`, which was recorded by mistake. Raises ValidationError unless
    `may_take_back` allows it."""
    request = _locked_undecided(request)
    seat = _seat_of(person, request, by=by)
    if seat.vote is None:
        return  # a second press
    if not may_take_back(by, seat, request, records=may_record(by, request)):
        raise ValidationError("You can’t take this back.")
    seat.vote.delete()
    if seat.vote.interest or person != by:
        text = f"took back {'an interest in' if seat.vote.interest else 'a vote on'} a request from {request.school}"
        history.record(text, by=by, group=request.budget.group, about=request)
    emails.taken_back(seat.vote, request, by=by)


def _keep_vote(request, person, said, *, by):
    """`person` is told if `by` changes a vote that they gave themselves, or says that they have an interest."""
    own = request.votes.filter(person=person, recorded_by=person).first() if by != person else None
    if own and all(getattr(own, name) == value for name, value in said.items()):
        return
    Vote.objects.update_or_create(request=request, person=person, defaults=said | {"recorded_by": by})
    if own or (by != person and said["interest"]):
        did = "recorded that you have an interest, so you don’t vote" if said["interest"] else "changed your vote"
        line = f"{by} {did}. If that’s wrong, please tell them"
        outbox.tell(line, to=[person], about=request, title=request.title_for_news, must_act=True)


def _seat_of(person, request, *, by, refuses_interest=False):
    """`person` may be any user of the portal, so nothing is said of them to someone who may not record for them."""
    if person != by and not may_record(by, request):
        raise ValidationError("You can only answer for yourself.")
    seat = next((seat for seat in seats_of(request) if seat.member.person_id == person.pk), None)
    if seat is None:
        raise ValidationError("You’re not on the panel." if person == by else "That person is not on the panel.")
    if refuses_interest and seat.interest:
        raise ValidationError(f"{person} takes no part in this: {seat.interest}")
    return seat


@transaction.atomic
def remark(request, *, text, by):
    """Ask or answer something about `request` in writing. Both sides read of it in their daily summary."""
    Remark(request=request, text=text, person=by).full_clean()
    Remark.objects.create(request=request, text=text, person=by)
    emails.remarked(request, by=by)
    return request


@transaction.atomic
def move_up(request):
    """Let the panel decide about `request` before the one above it."""
    Budget.objects.locked(request.budget)
    request.round.requests.lock_all()
    ordering.move_up(request, request.round.requests.sent().for_listing())


# --- the decision --------------------------------------------------------------------------------------


@transaction.atomic
def decide(request, *, outcome, reason, by, pence=0, seen=None):
    """Record what was decided about `request`, promise the money, and tell the schools why. `pence`: how much, if it is
    only a part. Raises ValidationError if the budget hasn't that much left, and if it has changed since its fingerprint
    was `seen`."""
    budget = Budget.objects.locked(request.budget)
    request = FundingRequest.objects.locked(request)
    if request.decided_at:
        if (request.outcome, request.decided_by) == (outcome, by):
            return request  # a second press
        raise ValidationError("Someone has already recorded a decision.")
    if not request.sent_at:
        raise ValidationError(SENT_BACK)
    if refusal := why_not_decided_by(by, request):
        raise ValidationError(refusal)
    seats = seats_of(request)
    pence = check_award(request, seats, outcome=outcome, pence=pence, seen=seen)
    if pence:
        _refuse_too_much(budget, request, pence, by=by)
    _keep_who_took_part(request, seats, by=by)
    request.outcome, request.reason = outcome, reason
    request.decided_at, request.decided_by, request.from_reserve = timezone.now(), by, request.is_urgent
    were_to_get = {part.school for part in request.instalments.unpaid().for_listing()}
    promise(request, pence)
    constraints.save(request)
    result = f"awarded {pounds(pence)} to" if pence else "decided about a request of"
    source = " from the reserve" if pence and request.from_reserve else ""
    history.record(f"{result} {request.by_schools}{source}", by=by, group=budget.group, about=request)
    emails.decided(request, were_to_get, by=by)
    return request


def _keep_who_took_part(request, seats, *, by):
    """Leave the votes that count, and one for each member who stood aside, whoever joins or leaves the panel later."""
    voters = [seat.member.person_id for seat in seats if not seat.interest]
    request.votes.filter(interest="").exclude(person__in=voters).delete()
    for seat in seats:
        if seat.interest:
            stood_aside = {"interest": seat.interest, "recorded_by": by}
            request.votes.get_or_create(person_id=seat.member.person_id, defaults=stood_aside)


def check_award(request, seats, *, outcome, pence, seen):
    """The pence that `outcome` would award. Raises ValidationError if the request or the votes don't allow it. Whether
    there is enough money is only known under the locks of `decide`."""
    outcomes = FundingRequest.Outcome
    if seen and seen != request.fingerprint():
        raise ValidationError(f"The request has changed. {request.asks}. Read it again before you decide.")
    pence = {outcomes.ALL: request.asked_pence, outcomes.PART: pence or 0}.get(outcome, 0)
    if outcome == outcomes.PART and not 0 < pence < request.asked_pence:
        raise ValidationError({"pence": f"Enter less than {pounds(request.asked_pence)}, which is what they asked for"})
    if pence and pence < (paid := request.instalments.paid_pence()):
        raise ValidationError(f"{pounds(paid)} is already paid or being paid. To award less, {CANCEL_FIRST}.")
    if pence:
        _refuse_without_votes(request, seats)
    return pence


def _refuse_without_votes(request, seats):
    """Where the panel votes, more must be for an award than against it."""
    if not request.budget.has_votes or request.is_urgent:
        return
    if all(seat.interest for seat in seats):
        raise ValidationError("Nobody who can vote on this has joined the panel yet.")
    votes = count_votes(seats)
    if votes["yes"] <= votes["maybe"]:
        so_far = f"{votes['yes']} for, {votes['maybe']} against"
        raise ValidationError(f"The panel hasn’t agreed to this: {so_far}. Its members vote on the request’s page.")


def _refuse_too_much(budget, request, pence, *, by):
    """Whoever awards at the same moment waits for the lock of `budget`, and then sees what is left."""
    purse = budget.purse()
    promised = sum(request.instalments.values_list("pence", flat=True))
    left = promised + (purse.reserve_left if request.is_urgent else purse.left)
    if pence > left:
        source = "The reserve" if request.is_urgent else str(budget)
        raise ValidationError(f"{source} has {pounds(max(left, 0))} left, which is less than {pounds(pence)}.")
    in_fund = promised + left_in(budget.fund)
    if pence > in_fund:
        if not by.has_perm(Permission.FUND_VIEW, budget.fund):
            raise ValidationError(NOT_ENOUGH.format(budget.fund))
        why = "Money was taken out of the fund, is promised for something else or is still to be refunded."
        most = f"Only {pounds(in_fund)}" if in_fund > 0 else "Nothing"
        raise ValidationError(f"{most} can be awarded. {why}")


def _locked_undecided(request):
    request = FundingRequest.objects.locked(request)
    if request.decided_at:
        raise ValidationError("This has already been decided.")
    if not request.sent_at:
        raise ValidationError(SENT_BACK)
    return request
