"""Scheduled tasks of money that groups award."""

from celery import shared_task

from common import tasks
from funding.models import FundingRequest, Round
from funding.results import actions as results
from funding.rounds import actions as rounds


@shared_task(expires=3600)
def ask_for_reviews(after=0):
    """Ask schools what came of their awards, at hours when someone may work there."""
    if tasks.is_daytime():
        due = FundingRequest.objects.to_review().filter(review_asked_at=None)
        tasks.in_batches(due.for_guard(), results.ask_for_review, task=ask_for_reviews, after=after)


@shared_task(expires=3600)
def tell_panels(after=0):
    """Ask panels to read what schools have sent, on the morning after the last day to ask."""
    if tasks.is_daytime():
        tasks.in_batches(Round.objects.to_read().for_guard(), rounds.tell_panel, task=tell_panels, after=after)
