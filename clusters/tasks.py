"""Scheduled tasks of clusters: each finds what is due and calls an action."""

from celery import shared_task
from django.conf import settings
from django.utils import timezone

from clusters import actions
from clusters.governors import actions as governors
from clusters.interests import actions as interests
from clusters.joining import actions as joining
from clusters.models import Declaration, ImportRun, LocalAuthority, Membership, Post, Reorganisation, School
from clusters.register import actions as register
from clusters.register import fetching
from clusters.reorganisations import actions as reorganisations
from clusters.schools import actions as schools
from clusters.successions import actions as successions
from common import tasks


@shared_task
def read_file(pk):
    """Read an uploaded register file, unless that is done or being done."""
    if run := ImportRun.objects.filter(pk=pk).first():
        register.read_waiting(run)


@shared_task(expires=60)
def read_fetched(after=0):
    """Read the weekly register for one authority after the other."""
    tasks.in_batches(ImportRun.objects.automatic().waiting(), register.read_waiting, task=read_fetched, after=after)


@shared_task(expires=60)
def sweep():
    """Read files that wait, and delete those that nobody brought in."""
    for run in ImportRun.objects.uploaded().waiting():
        read_file.delay(run.pk)
    tasks.for_each(ImportRun.objects.with_old_file(timezone.now() - register.KEPT_FOR), register.delete_file)


@shared_task(expires=3600)
def update_register():
    """Bring in the Department for Education's latest register once a week, if the council turns that on."""
    if settings.REGISTER_URL:
        fetching.update()


@shared_task(expires=300)
def tell_namesakes_apart():
    """Look for namesakes again: imports, new names, new members and moves to another council all change them."""
    schools.tell_namesakes_apart()


@shared_task(expires=3600)
def tell_of_terms(after=0):
    """Tell people of terms of office that end soon."""
    tasks.in_batches(
        Post.objects.with_term_ending().for_guard(), governors.tell_of_term, task=tell_of_terms, after=after
    )


@shared_task(expires=3600)
def empty_closed_schools():
    """End the roles that nobody has ended at schools which closed a year ago."""
    tasks.for_each(School.objects.long_closed_with_people(), successions.end_last_posts)


@shared_task(expires=3600)
def ask_for_interests(after=0):
    """Ask governors each September what interests they have."""
    authorities = LocalAuthority.objects.filter(pk__in=Declaration.objects.posts_to_ask().values("school__authority"))
    tasks.in_batches(authorities, interests.ask, task=ask_for_interests, after=after)


@shared_task(expires=3600)
def remind_invited(after=0):
    """Remind people who haven't answered an invitation, at hours when someone may work there, and tell of those that
    have expired by their first day."""
    if tasks.is_daytime():
        if not after:
            tasks.for_each(Post.objects.expired_by_first_week().for_guard(), joining.tell_of_expired)
        tasks.in_batches(Post.objects.to_remind().for_guard(), joining.remind, task=remind_invited, after=after)


@shared_task(expires=3600)
def relink_news_of_leavers(after=0):
    """Change the links of waiting news for the people of schools whose last day in a group was yesterday."""
    ended = Membership.objects.ending_today().select_related("group", "school")
    tasks.in_batches(ended, actions.relink_news, task=relink_news_of_leavers, after=after)


@shared_task(expires=3600)
def tell_of_missed_reorganisations():
    """Tell councils that a plan's day has come and nothing has moved."""
    tasks.for_each(Reorganisation.objects.just_missed().for_guard(), reorganisations.tell_that_nothing_moved)
