"""Scheduled tasks of partnerships: each looks for what is due and calls an action that claims it."""

from celery import shared_task
from django.utils import timezone

from common import tasks
from partnerships.audits import actions as audits
from partnerships.models import NeedsAudit


@shared_task
def remind_and_close_audits():
    """Remind schools a week before the last day to answer, and close audits that have run out."""
    due = NeedsAudit.objects.due_for_reminder(timezone.localdate() + audits.REMIND_AHEAD)
    if tasks.is_daytime():
        tasks.for_each(due.for_guard(), audits.remind)
    tasks.for_each(NeedsAudit.objects.run_out().for_guard(), audits.close)
