"""Scheduled tasks of the ledger: each looks for what is due and calls an action that claims it."""

from calendar import SATURDAY
from datetime import timedelta

from celery import shared_task
from django.utils import timezone

from clusters import members
from clusters.models import Group, School
from common import tasks
from ledger.models import Recharge, SharedInvoice
from ledger.recharges import actions
from ledger.shares import actions as shares

REMIND_AHEAD = timedelta(days=3)
HALF_A_YEAR = timedelta(weeks=26)
"""Emails say who was asked, and old ones are deleted."""


@shared_task
def remind_of_shares(after=0):
    """Ask schools once more before the last day to agree their shares, at hours when someone may work there."""
    if _is_working_time():
        today = timezone.localdate()
        near = SharedInvoice.objects.asked().filter(answer_by__range=(today, today + REMIND_AHEAD))
        tasks.in_batches(near.filter(reminded_at=None), shares.remind_in_time, task=remind_of_shares, after=after)


@shared_task(expires=3600)
def ask_newcomers(after=0):
    """Ask whoever has come to lead a school in the last few days about the shares that wait for it."""
    if tasks.is_daytime():
        groups = members.groups_joined_since(timezone.localdate() - tasks.A_LONG_WEEKEND)
        waiting = SharedInvoice.objects.asked().filter(group__in=groups, asked_at__gt=timezone.now() - HALF_A_YEAR)
        tasks.in_batches(waiting, shares.ask_newcomers, task=ask_newcomers, after=after)


@shared_task
def remind_of_late_payments(after=0):
    """Remind schools of what they should have paid, at hours when someone may work there."""
    if _is_working_time():
        late = School.objects.filter(pk__in=Recharge.objects.to_remind_of().paying_schools())
        tasks.in_batches(late, actions.remind_school, task=remind_of_late_payments, after=after)


@shared_task(expires=3600)
def remind_of_late_funds(after=0):
    """Remind those who manage a fund of what it should have paid, at the same hours."""
    if _is_working_time():
        late = Group.objects.filter(pk__in=Recharge.objects.to_remind_of().payable_by_funds().values("invoice__group"))
        tasks.in_batches(late, actions.remind_fund_managers, task=remind_of_late_funds, after=after)


def _is_working_time():
    return tasks.is_daytime() and timezone.localdate().weekday() < SATURDAY
