"""Open an audit of need, answer it for a school, remind those that haven't answered, close it."""

from datetime import timedelta

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from clusters import history, members
from clusters.models import Group, Succession
from common import constraints, dates, editing
from common.school_days import year_of
from outbox import actions as outbox
from partnerships.audits import emails
from partnerships.audits.models import ENOUGH_ANSWERS, AuditAnswer, NeedsAudit, Ranking, Theme

FEWEST, MOST = 2, 15
"""Themes of one audit."""
REMIND_AHEAD = timedelta(days=7)
CLOSED = "This audit of need is closed, so nothing in it can be changed."


@transaction.atomic
def open_audit(audit, themes, *, by):
    """Ask the schools of the audit's group which of `themes`, a list of texts, they need most.

    Raises ValidationError for a last day that has gone, too few or too many themes, and in a closed group.
    """
    if not FEWEST <= len(themes) <= MOST:
        raise ValidationError({"themes": f"Enter {FEWEST} to {MOST} themes, one on each line."})
    _refuse_past(audit.closes_on)
    Group.objects.lock_open(audit.group)
    if audit.closes_on <= timezone.localdate() + REMIND_AHEAD:
        audit.reminded_at = timezone.now()  # or the reminder would follow the invitation within minutes
    constraints.save(audit)
    Theme.objects.bulk_create(Theme(audit=audit, text=text, position=number) for number, text in enumerate(themes))
    _record(f"opened the audit of need for {audit.school_year}, until {dates.day(audit.closes_on)}", audit, by=by)
    emails.opened(audit, by=by)
    return audit


@transaction.atomic
def change(audit, *, closes_on, year, by):
    """Let the schools answer until the end of `closes_on` about the school year `year`, and tell them. An audit that
    closed without a result opens again. Raises ValidationError for a day that has gone, for a year that has another
    audit, and once there is a result."""
    _refuse_past(closes_on)
    Group.objects.lock_open(audit.group)
    audit = NeedsAudit.objects.select_for_update(no_key=True).filter(pk=audit.pk).first()
    if not audit or not can_change(audit):
        raise ValidationError(CLOSED)
    if audit.year != year:
        audit.year = year
        constraints.save(audit)
        outbox.retitle(about=audit)
        _record(f"changed the year of the audit of need to {audit.school_year}", audit, by=by)
        emails.year_changed(audit, by=by)
    if audit.closes_on != closes_on or audit.closed_at:
        did = "moved the last day of the audit of need to" if audit.is_open else "opened the audit of need again, until"
        audit.closes_on, audit.reminded_at, audit.closed_at = closes_on, None, None
        audit.save()
        _record(f"{did} {dates.day(closes_on)}", audit, by=by)
        emails.last_day_changed(audit, by=by)


def can_change(audit):
    """Whether `audit` is open or could open again."""
    return audit.is_open or can_reopen(audit, answers=audit.answers.count())


def can_reopen(audit, *, answers):
    """Not once members have seen a result: a later answer could be worked out from how it changes."""
    return audit.year >= year_of() and answers < ENOUGH_ANSWERS


@transaction.atomic
def answer(audit, school, *, themes, comment="", seen=0, by):
    """Save `themes`, the most needed first, as what `school` needs, in place of the answer with the version `seen`.

    Raises ValidationError once the audit is closed, and common.editing.Overtaken if a colleague answered meanwhile.
    """
    audit = _lock_open(audit)
    given = audit.answers.of_school(school).first() or AuditAnswer(audit=audit, school=school)
    if given.version != seen:
        raise editing.Overtaken(given)
    given.comment, given.given_by, given.given_at, given.version = comment, by, timezone.now(), seen + 1
    given.save()
    # An academy answers in place of the school that it was.
    of_leavers = audit.answers.exclude(school__in=members.member_schools(audit.group))
    if of_leavers.exists():
        of_leavers.filter(school__in=Succession.objects.former_schools([school.pk])).delete()
    given.rankings.all().delete()
    Ranking.objects.bulk_create(
        Ranking(answer=given, theme=theme, place=place) for place, theme in enumerate(themes, start=1)
    )
    # Not in the group's history: where few have answered, the result would show what they chose.
    history.record(f"answered the audit of need for {audit.school_year}", by=by, school=school, about=audit)
    return given


@transaction.atomic
def remind(audit):
    """Remind the schools that haven't answered `audit`, once."""
    if NeedsAudit.objects.open().filter(pk=audit.pk, reminded_at=None).update(reminded_at=timezone.now()):
        emails.reminder(audit)


@transaction.atomic
def close(audit, *, by=None):
    """Close `audit` and tell the schools the result, once. Without `by` its time has run out."""
    Group.objects.lock_open(audit.group)
    closing = NeedsAudit.objects.all() if by else NeedsAudit.objects.run_out()  # it may have just got more time
    if closing.filter(pk=audit.pk, closed_at=None).update(closed_at=timezone.now()):
        _record(f"closed the audit of need for {audit.school_year}", audit, by=by)
        emails.result(audit, by=by)


@transaction.atomic
def withdraw(audit, *, by):
    """Delete `audit`, so that another can be opened for its year. Raises ValidationError once a school has answered."""
    Group.objects.lock_open(audit.group)
    if not NeedsAudit.objects.select_for_update().filter(pk=audit.pk).exists():
        return  # a second press
    if audit.answers.exists():
        raise ValidationError("A school has just answered, so you can close the audit but not withdraw it.")
    _record(f"withdrew the audit of need for {audit.school_year}", audit, by=by)
    emails.withdrawn(audit, by=by)
    audit.delete()


def _refuse_past(closes_on):
    if closes_on < timezone.localdate():
        raise ValidationError({"closes_on": "The last day to answer must be today or later."})


def _lock_open(audit):
    audit = NeedsAudit.objects.select_for_update(no_key=True).filter(pk=audit.pk).first()
    if not audit or not audit.is_open:
        raise ValidationError(CLOSED)
    return audit


def _record(text, audit, *, by):
    history.record(text, by=by, group=audit.group, about=audit)
