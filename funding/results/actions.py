"""Say what came of an award, or that one disagrees with a decision."""

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from clusters import history
from common import constraints, dates, editing, ordering
from funding.models import Disagreement, FundingRequest, Review
from funding.panel.seats import OWN_SCHOOL, why_not_answered_by
from funding.requests import emails as request_emails
from funding.results import emails
from meetings.terms.closures import school_day_after

DAYS_TO_DISAGREE = DAYS_TO_ANSWER = 10
"""School days."""
NO_PANEL = "There’s no panel planned that could reconsider it. The group’s chair or an organiser must plan one first."


@transaction.atomic
def review(review, *, seen=None, by):
    """Save what a school says came of an award, so that others can start from it. Said again, it is replaced.

    Raises editing.Overtaken if what is stored is no longer `seen`, which is {field: value}."""
    before = getattr(FundingRequest.objects.locked(review.request), "review", None)
    if before and seen and any(getattr(before, name) != value for name, value in seen.items()):
        raise editing.Overtaken(before)
    review.written_by, review.written_at = by, timezone.now()
    constraints.save(review)
    history.record("said what came of an award", by=by, school=review.request.school, about=review.request)
    return review.request


@transaction.atomic
def remove_review(request, *, by):
    """Delete what a school wrote on the wrong award. The review is then on its to-do list once it is due."""
    request = FundingRequest.objects.locked(request)
    if Review.objects.filter(request=request).delete()[0]:
        history.record("removed the review of an award", by=by, school=request.school, about=request)


@transaction.atomic
def ask_for_review(request):
    """Ask the school what came of its award, once."""
    claimed = FundingRequest.objects.filter(pk=request.pk, review_asked_at=None).update(review_asked_at=timezone.now())
    if claimed:
        emails.ask_for_review(FundingRequest.objects.with_own_award().get(pk=request.pk))


def last_day_to_disagree(request):
    """Until when its school can disagree with the decision about `request`."""
    return school_day_after(
        timezone.localdate(request.decided_at), DAYS_TO_DISAGREE, authority=request.school.authority
    )


def why_no_disagreement(request):
    """Why its school can't disagree with the decision about `request`, from for_guard(); empty if it can."""
    if not request.decided_at:
        return "This isn’t decided yet."
    if hasattr(request, "disagreement"):
        return "You’ve already said that you disagree. You can only do this once."
    last_day = last_day_to_disagree(request)
    return "" if timezone.localdate() <= last_day else f"You could disagree until {dates.near_day(last_day)}."


@transaction.atomic
def disagree(request, *, text, by):
    """Say why one's school disagrees. Whoever didn't decide answers within 10 school days."""
    request = FundingRequest.objects.locked(request)
    if refusal := why_no_disagreement(request):
        raise ValidationError(refusal)
    answer_by = school_day_after(timezone.localdate(), DAYS_TO_ANSWER, authority=request.budget.group.authority)
    disagreement = Disagreement(request=request, text=text, person=by, answer_by=answer_by)
    constraints.save(disagreement)
    history.record(f"disagreed with a decision for {request.school}", by=by, group=request.budget.group, about=request)
    emails.disagreed(request, disagreement, by=by)
    return request


@transaction.atomic
def answer(disagreement, *, text, is_decided_again, by):
    """Answer a school that disagrees: the decision stands, or the request is decided again. Until then what was
    promised stays promised."""
    request = FundingRequest.objects.locked(disagreement.request)
    disagreement = Disagreement.objects.get(pk=disagreement.pk)
    if disagreement.answered_at:
        raise ValidationError("Someone has already answered.")
    if refusal := why_not_answered_by(by, request):
        raise ValidationError(refusal)
    disagreement.answer, disagreement.is_decided_again = text, is_decided_again
    disagreement.answered_by, disagreement.answered_at = by, timezone.now()
    constraints.save(disagreement)
    if is_decided_again:
        if request.round:
            request.round, request.position = request.budget.rounds.lock_next(), ordering.LAST
            if request.round is None:
                raise ValidationError(NO_PANEL)
        request.outcome, request.decided_at, request.decided_by = "", None, None
        constraints.save(request)
        request.votes.filter(interest__in=["", OWN_SCHOOL]).delete()  # what people declared themselves stays
        if request.is_urgent:
            request_emails.urgent(FundingRequest.objects.locked(request), by=by)  # read again: its votes were deleted
    history.record(f"answered the disagreement of {request.school}", by=by, group=request.budget.group, about=request)
    emails.answered(request, disagreement, by=by)
    return request
