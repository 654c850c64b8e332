"""Scheduled tasks of meetings: each looks for what is due and calls an action that claims it."""

import logging
import time
from functools import partial
from imaplib import IMAP4
from itertools import takewhile

from celery import shared_task
from django.conf import settings
from django.db.models import Q
from django.utils import timezone

from accounts.models import User
from clusters import members
from common import tasks
from meetings import actions, emails
from meetings.agenda.actions import read_paper
from meetings.answers.links import read_reply_address
from meetings.calendars import mailbox, replies
from meetings.models import Meeting, Paper, Poll
from meetings.polls import actions as polls
from meetings.reminders import actions as reminders
from outbox.models import Hold

logger = logging.getLogger(__name__)


@shared_task
def remind(after=0):
    """Send the reminders that are due."""
    tasks.in_batches(Meeting.objects.with_due_reminders(), reminders.remind, task=remind, after=after)


@shared_task
def invite_newcomers(after=0):
    """Invite to the meetings ahead whoever came into their groups in the last few days, and ask them about polls.
    Whoever has a new email address is invited to the meetings again, and so is whoever missed one while their
    account was closed."""
    since = timezone.localdate() - tasks.A_LONG_WEEKEND
    groups = members.groups_joined_since(since)
    if not after:
        tasks.for_each(Poll.objects.open().filter(group__in=groups), polls.ask_newcomers)
    again = members.groups_that_tell(User.objects.to_invite_again(since).values("pk"))
    ahead = Meeting.objects.open().filter(Q(group__in=groups) | Q(group__in=again))
    tasks.in_batches(ahead, actions.invite_newcomers, task=invite_newcomers, after=after)


@shared_task
def follow_polls():
    """Remind schools of polls that close soon, and tell those who asked that they can choose."""
    if tasks.is_daytime():
        tasks.for_each(Poll.objects.with_due_reminders(), polls.remind_schools)
        tasks.for_each(Poll.objects.closed_untold(), polls.tell_it_closed)


@shared_task(expires=3600)
def warn_of_closed_hosts():
    """Tell those who run a meeting that its host school has closed."""
    if tasks.is_daytime():
        tasks.for_each(Meeting.objects.at_closed_schools().for_guard(), emails.host_is_gone)


@shared_task(expires=60)
def take_replies():
    """Keep what people answered with the buttons of their own calendar, where there is a mailbox for it. A copy
    that is on hold leaves it to the portal that may still be running."""
    if settings.REPLY_MAILBOX_URL and not Hold.objects.exists():
        read = partial(mailbox.for_each_new, replies.take, largest=replies.LARGEST, is_expected=read_reply_address)
        try:
            tasks.alone(read, task=take_replies)
        except (OSError, IMAP4.error) as error:
            logger.warning("The mailbox for replies can't be read, so they wait: %s", error)


@shared_task(expires=60, time_limit=50)
def read_papers():
    """Read what new papers say, so that the search finds it. A file that takes for ever is given up before the next run
    begins, so that it never keeps all workers from sending emails."""
    until = time.monotonic() + 20
    tasks.for_each(takewhile(lambda _: time.monotonic() < until, Paper.objects.unread()[:20]), read_paper)
