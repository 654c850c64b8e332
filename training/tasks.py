"""Scheduled tasks of training: each looks for what is due and calls an action that claims it."""

from celery import shared_task
from django.utils import timezone

from clusters import members
from common import tasks
from training import actions
from training.feedback import actions as feedback
from training.models import Course, Place, RenewalReminder, Session
from training.places import actions as places
from training.qualifications import actions as qualifications


@shared_task
def remind():
    """Remind people of decisions and renewals that are due, and ask them about what they came to."""
    if tasks.is_daytime():
        tasks.for_each(Course.objects.to_remind(), actions.remind_to_decide)
        tasks.for_each(RenewalReminder.objects.due(), qualifications.remind)
        tasks.for_each(Session.objects.to_ask_how_it_was(), feedback.ask_how_it_was)
        tasks.for_each(Session.objects.to_ask_what_changed(), feedback.ask_what_changed)


@shared_task(expires=3600)
def ask_newcomers(after=0):
    """Tell whoever came into a group in the last few days of its courses that are open for places."""
    if tasks.is_daytime():
        groups = members.groups_joined_since(timezone.localdate() - tasks.A_LONG_WEEKEND)
        tasks.in_batches(Course.objects.open_in(groups), actions.ask_newcomers, task=ask_newcomers, after=after)


@shared_task(expires=3600)
def clear_places():
    """Give up places that nobody is left to use or to cancel, so that schools that wait get them; and take people off
    the places of schools that they have left."""
    if tasks.is_daytime():
        tasks.for_each(Place.objects.of_leavers().for_guard(), places.remove_leaver)
        tasks.for_each(Place.objects.of_deserted_schools().for_guard(), places.cancel_with_school)
