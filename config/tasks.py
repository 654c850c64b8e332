"""What happens by itself to the portal as a whole."""

from celery import shared_task

from clusters.leaving import offices_after_closures
from clusters.models import Reorganisation
from common import tasks
from config import notices
from config.reconcile import STEPS, run_step
from home.leaving.actions import end_after_closure
from home.reorganising.actions import take_effect


@shared_task(expires=3600)
def reconcile(step=0, found=0):
    """Look every night for what doesn't add up. /readyz says so, and the log names each difference. Each step reads
    whole tables, so it queues the next one and lets other tasks in between."""
    found += len(run_step(STEPS[step]))
    if step + 1 < len(STEPS):
        reconcile.delay(step=step + 1, found=found)
    else:
        notices.reconciled(found)


@shared_task(expires=60)
def reorganise():
    """At midnight, give the schools and groups of an authority to those that take them over."""
    tasks.for_each(Reorganisation.objects.due().for_guard(), take_effect)


@shared_task(expires=3600)
def end_roles_after_closures(after=0):
    """End the roles in groups of people whose school has closed, after a warning."""
    tasks.in_batches(offices_after_closures(), end_after_closure, task=end_roles_after_closures, after=after)
