"""Write a request, send it to the panel, and take it back."""

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from clusters import history, members
from common import constraints, editing, ordering
from funding.models import Budget, CostLine, FundingRequest, Question
from funding.requests import emails
from outbox import actions as outbox

KEPT = ("sent_at", "round", "position", "panel_asks", "drafted_by")
"""What a school's own changes leave alone."""
LEFT_EMPTY = {
    FundingRequest.Kind.PUPIL: ["title"],
    FundingRequest.Kind.SEVERAL: ["case_reference"],
    FundingRequest.Kind.PROJECT: ["case_reference"],
    FundingRequest.Kind.ADVICE: ["case_reference", "support", "worked_if"],
}
NEEDED = {
    "title": "Say in a few words what it is for",
    "need": "Choose the kind of need",
    "difficulty": "Say what they find hard",
    "tried": "Say what you have tried",
}
NEEDED_FOR_MONEY = {
    "plan": "Say what you will do",
    "support": "Choose the kind of support",
    "worked_if": "Say how you will know that it worked",
}


@transaction.atomic
def save(request, *, lines, partners=(), sends=False, is_urgent=False, seen=None, by):
    """Save `request` with its new cost `lines` and the `partners` that take part. With `sends`, the panel gets it: the
    next one or, if it `is_urgent`, whoever awards from the reserve.

    Raises ValidationError if it was decided meanwhile, and when it is sent with something missing or after the end of
    its budget. The panel can still finish with what it has. Raises editing.Overtaken if it has changed since its
    fingerprint was `seen`.
    """
    said_before = None
    if request.pk:
        before = _locked_to_change(request, seen=seen)
        said_before = before.sent_at and _all_it_says(before)  # drafts have no votes
        for name in KEPT:
            setattr(request, name, getattr(before, name))
    else:
        Budget.objects.locked(request.budget)  # so that nobody removes it meanwhile
        request.drafted_by = by
    partners = partners if request.kind == request.Kind.PROJECT else ()
    # A school that has left or converted can still finish what it had sent.
    asking = [] if request.sent_at or request.panel_asks else [request.school]
    members.refuse_outsiders(request.budget.group, [*asking, *partners], field="partners")
    _fit(request, lines)
    is_new, was_urgent = request.sent_at is None, request.is_urgent
    if sends and is_new and not request.panel_asks and request.budget.why_closed:
        raise ValidationError(request.budget.why_closed)
    request.cant_wait = is_urgent and is_new and not sends
    if sends or request.sent_at:
        _check(request, lines)
        _choose_round(request, is_urgent=is_urgent)
    constraints.save(request)
    named_before = set() if is_new else set(request.partners.all())
    named = set(partners) - named_before
    request.partners.set(partners)
    request.lines.all().delete()
    for line in lines:
        line.request = request
    CostLine.objects.bulk_create(lines)
    votes = request.votes.filter(interest="")
    if votes and _all_it_says(request) != said_before:
        if not request.budget.group.is_closed:  # where nobody can vote
            emails.vote_again(request, [vote.person_id for vote in votes], by=by)
        votes.delete()
    if sends and is_new:
        _tell("sent", request, partners=partners, by=by)
    elif not is_new and request.asked_pence != before.asked_pence:
        _tell("changed", request, partners=partners, by=by)
        named = set(partners)
    if request.is_urgent and not was_urgent:
        emails.urgent(request, by=by)
    elif was_urgent and not request.is_urgent:
        emails.can_wait(request, by=by)
    if dropped := named_before - set(partners):
        emails.no_longer_named(request, dropped, by=by)
    if request.sent_at and named:
        emails.named(request, named, by=by)
    return request


def _locked_to_change(request, *, seen):
    stored = FundingRequest.objects.locked(request)
    if stored.why_closed:
        raise ValidationError(stored.why_closed)
    if seen and seen != stored.fingerprint():
        raise editing.Overtaken(stored)
    return stored


def _all_it_says(request):
    """What is stored of `request`, to compare."""
    lines = request.lines.order_by("pk").values_list("what", "number", "each_pence")
    return FundingRequest.objects.values().get(pk=request.pk), list(lines), set(request.partners.all())


def _fit(request, lines):
    """Empty what its kind doesn't need, and work out what it asks for."""
    for name in LEFT_EMPTY[request.kind]:
        setattr(request, name, "")
    if request.kind != request.Kind.SEVERAL:
        request.pupils = 1 if request.kind == request.Kind.PUPIL else None
    if request.kind == request.Kind.ADVICE:
        lines.clear()
        request.terms, request.own_share_pence = 1, 0
    request.asked_pence = request.terms * sum(line.pence for line in lines) - request.own_share_pence


def _check(request, lines):
    if request.kind == request.Kind.ADVICE and request.pk and request.instalments.exists():
        raise ValidationError({"kind": "Money is already promised for this. To ask for advice, start a new request"})
    needed = NEEDED | ({} if request.kind == request.Kind.ADVICE else NEEDED_FOR_MONEY)
    if request.kind == request.Kind.PUPIL:
        needed = {"case_reference": "Enter the council’s case reference", **needed}
        needed.pop("title")
    missing = {name: sentence for name, sentence in needed.items() if not getattr(request, name)}
    answered = dict(request.answers)
    for question in Question.objects.of_authority(request.budget.group.authority).filter(is_needed=True):
        if question.text not in answered:
            missing[f"question_{question.pk}"] = f"Answer the question “{question}”"
    if request.kind != request.Kind.ADVICE and request.asked_pence <= 0:
        missing["own_share_pence"] = "Enter what it costs. The school’s own share must be less than that"
    if missing:
        raise ValidationError(missing)


def _choose_round(request, *, is_urgent):
    """Let it go to the next panel, unless it has gone to one already. Money that is promised stays part of the reserve,
    or of the rest, when it is decided about again."""
    if request.pk and request.instalments.exists():
        is_urgent = request.from_reserve
    if is_urgent:
        request.round, request.position = None, ordering.LAST
    elif request.sent_at is None or request.round is None:
        request.round, request.position = request.budget.rounds.lock_next(), ordering.LAST
        if request.round is None:
            raise ValidationError("No panel is planned yet. Save this for later, and ask the group’s organiser.")
    request.sent_at = request.sent_at or timezone.now()


def _tell(verb, request, *, partners, by):
    """History doesn't repeat what the school wrote: it can't be removed there."""
    group = request.budget.group
    for place in ({"group": group}, {"school": request.school}):
        history.record(f"{verb} a request: {request.asks}", by=by, about=request, **place)
    emails.asked(request, partners, by=by)


@transaction.atomic
def withdraw(request, *, by):
    """Delete `request`. Raises ValidationError once it is decided."""
    request = FundingRequest.objects.locked(request)
    if refusal := why_not_withdrawn(request):
        raise ValidationError(refusal)
    if request.sent_at:
        history.record("withdrew a request", by=by, school=request.school, about=request)
        history.record(f"withdrew a request of {request.school}", by=by, group=request.budget.group, about=request)
    if request.sent_at or request.panel_asks:
        emails.withdrawn(request, by=by)
    outbox.forget(about=request)
    request.delete()


def why_not_withdrawn(request):
    """Why the school can't withdraw `request`; empty if it can."""
    if request.decided_at:
        return request.why_closed
    first = "" if request.sent_at else "send it again and "  # until then only the school sees it
    if request.instalments.exists():
        return f"Money has been promised for this. If you no longer need it, {first}tell the group’s chair."
    if hasattr(request, "disagreement"):
        return f"This was decided once, so its record stays. If you no longer need it, {first}tell the group’s chair."
    return ""


@transaction.atomic
def send_back(request, *, question, by):
    """Ask the school something before the panel decides. It can change the request and send it again."""
    request = FundingRequest.objects.locked(request)
    if request.decided_at:
        raise ValidationError(request.why_closed)
    if request.sent_at is None:
        return request  # a second press
    request.cant_wait = request.is_urgent
    request.panel_asks, request.sent_at, request.round = question, None, None
    constraints.save(request)
    request.votes.filter(interest="").delete()
    history.record(f"sent a request back to {request.school}", by=by, group=request.budget.group, about=request)
    emails.sent_back(request, was_urgent=request.cant_wait, by=by)
    return request
