"""Whom and when the demo speaks of: schools by URN, their people, school days before and after today."""

from contextlib import contextmanager
from datetime import datetime, time, timedelta
from functools import lru_cache

import time_machine
from django.utils import timezone

from clusters import actions as groups
from clusters.joining import actions as joining
from clusters.models import Post, School, SchoolInvitation
from clusters.people import actions as posts
from common.dates import LONDON
from common.school_days import weekdays
from ledger.models import PaymentTerms
from ledger.payment_terms.actions import set_terms
from meetings.terms import closures
from outbox.models import Email
from resources.uses.models import first_of_month

WITH_EVERY_CLOSURE = [990002, 990025]
"""Schools that are closed whenever any school of the demo is."""


def school(urn):
    return School.objects.get(urn=urn)


def schools(urns):
    """The schools of `urns`, by URN."""
    return list(School.objects.filter(urn__in=urns).order_by("urn"))


def holder(urn, job="head"):
    """Who holds the post `job` at a school. Raises Post.DoesNotExist where nobody does."""
    return Post.objects.select_related("user").get(school__urn=urn, job=job).user


def heads(urns):
    """[(school, its head teacher)] of those of `urns` whose head teacher has joined, by URN."""
    found = school_posts(urns, "head")
    return [(post.school, post.user) for post in found if post.accepted_at]


def school_posts(urns, job):
    """The posts `job` at the schools of `urns`, by URN."""
    rows = Post.objects.filter(school__urn__in=urns, job=job)
    return rows.select_related("school", "user").order_by("school__urn")


def day(ahead):
    """The day so many days from today; before it for a number below nothing."""
    return timezone.localdate() + timedelta(days=ahead)


def school_day(number):
    """The day that is so many school days after today, or before it for a number below nothing. 0 is today or, while
    schools are closed, the last day before. Every school of the demo is open then."""
    past, ahead = _school_days_around(day(0))
    return ahead[number - 1] if number > 0 else past[number - 1]


def school_day_from(first):
    """The first school day from the day `first` on."""
    past, ahead = _school_days_around(day(0))
    return next(each for each in past + ahead if each >= first)


def school_day_in(days):
    """The first school day that is at least so many `days` from today."""
    return school_day_from(day(days))


def last_june():
    """The number, for `school_day`, of the last school day in June that is three weeks ago or longer."""
    past, _ = _school_days_around(day(0))
    return next(-ago for ago, each in enumerate(reversed(past)) if ago > 15 and each.month == 6)


def last_month():
    """The number, for `school_day`, of the last school day that was a week or longer before this month began."""
    past, _ = _school_days_around(day(0))
    return next(-ago for ago, each in enumerate(reversed(past)) if each < first_of_month() - timedelta(days=7))


@lru_cache
def _school_days_around(today):
    """(those up to `today`, those after it)"""
    first, last = today - timedelta(days=450), today + timedelta(days=850)
    closed = set().union(*closures.by_school(School.objects.filter(urn__in=WITH_EVERY_CLOSURE), first, last).values())
    days = [each for each in weekdays(first, last) if each not in closed]
    return [each for each in days if each <= today], [each for each in days if each > today]


@contextmanager
def on(past):
    """Set the clock to a morning of the `past` while people do what they did then, by the same rules as today. The
    emails of that day count as sent."""
    with time_machine.travel(moment(past, 10)):
        yield
        Email.objects.due().order_by().update(state=Email.State.SENT, sent_at=timezone.now())


@contextmanager
def due_in_term(group):
    """Let the organiser of `group` allow longer to pay what is issued meanwhile, if it would fall due while schools are
    closed."""
    usual = PaymentTerms.of_group(group).days_to_pay
    _allow(group, (school_day_in(usual) - day(0)).days)
    yield
    _allow(group, usual)


def _allow(group, days_to_pay):
    terms = PaymentTerms.of_group(group)
    if terms.days_to_pay != days_to_pay:
        terms.days_to_pay = days_to_pay
        set_terms(terms, seen=terms.version if terms.pk else 0, by=organiser(group))


def moment(on, hour, minute=0):
    """The moment at which the clocks in London show that time on the day `on`."""
    return datetime.combine(on, time(hour, minute), LONDON)


def put_in_post(at, email, name, job, *, by, password=None, joins=True, **term):
    """Invite the person at `email` to a post and, unless `joins` is false, let them accept; return them."""
    post = posts.offer(at, email=email, name=name, job=job, by=by, **term)
    return accepted(post, password) if joins else post.user


def join(group, schools, *, since, by):
    """Put `schools` in `group`, each with its word."""
    groups.put_in(group, list(schools), starts_on=since, by=by)
    accept_invitations(group)


def accept_invitations(group):
    """Let the head teachers of the schools that are invited to `group`, and those who lead its partners, accept."""
    for invitation in SchoolInvitation.objects.open().filter(group=group):
        groups.accept(invitation, by=invitation.school.posts.get(job="head").user)


def appointed(group, user, job, *, by):
    """Let `user` hold the office `job` in `group`, on the word of both; return them."""
    return accepted(posts.offer(group, email=user.email, name=user.name, job=job, by=by))


def accepted(held, password=None):
    """The person of `held`, a post or an office, once they have pressed Accept; those who are new join with it."""
    if held.user.has_joined:
        return posts.accept(held, by=held.user).user
    return joining.join(held.user.invitations.open().first(), name=held.user.name, password=password)


def organiser(group):
    """Whoever has organised `group` longest."""
    return group.posts.filter(job="organiser").order_by("pk").first().user
