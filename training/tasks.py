"""Scheduled tasks of training: each looks for what is due and calls an action that claims it."""

from celery import shared_task
from django.utils import timezone

from clusters import members
from common import tasks
from training import actions
from training.feedback import actions as feedback
from training.models import Course, Place, RenewalReminder, Session, Ticket
from training.places import actions as places
from training.qualifications import actions as qualifications
from training.tickets import actions as tickets


@shared_task
def remind(after=0):
    """Remind people to decide whether their courses go ahead."""
    if tasks.is_daytime():
        tasks.in_batches(Course.objects.to_remind(), actions.remind_to_decide, task=remind, after=after)


@shared_task(expires=3600)
def remind_of_renewals(after=0):
    """Remind people of qualifications that run out."""
    if tasks.is_daytime():
        tasks.in_batches(RenewalReminder.objects.due(), qualifications.remind, task=remind_of_renewals, after=after)


@shared_task(expires=3600)
def ask_how_it_was(after=0):
    """Ask people about a session on the morning after it."""
    if tasks.is_daytime():
        tasks.in_batches(Session.objects.to_ask_how_it_was(), feedback.ask_how_it_was, task=ask_how_it_was, after=after)


@shared_task(expires=3600)
def ask_what_changed(after=0):
    """Ask people what has changed, three months after a session."""
    if tasks.is_daytime():
        due = Session.objects.to_ask_what_changed()
        tasks.in_batches(due, feedback.ask_what_changed, task=ask_what_changed, after=after)


@shared_task(expires=3600)
def ask_newcomers(after=0):
    """Tell whoever came into a group in the last few days of its courses that are open for places."""
    if tasks.is_daytime():
        groups = members.groups_joined_since(timezone.localdate() - tasks.A_LONG_WEEKEND)
        tasks.in_batches(Course.objects.open_in(groups), actions.ask_newcomers, task=ask_newcomers, after=after)


@shared_task(expires=3600)
def clear_places(after=0):
    """Give up places that nobody is left to use or to cancel, so that schools that wait get them; and take people off
    the places of schools that they have left, also at events for members."""
    if tasks.is_daytime():
        if not after:
            tasks.for_each(Place.objects.of_deserted_schools().for_guard(), places.cancel_with_school)
            tasks.for_each(Ticket.objects.of_leavers(), tickets.cancel_with_job)
        tasks.in_batches(Place.objects.of_leavers(), places.remove_leaver, task=clear_places, after=after)
