"""Say that a shared person is away, and take that back."""

from collections import Counter
from datetime import datetime, timedelta

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from clusters.permissions.roles import BUDGET_HOLDERS, roles_of
from common import constraints, dates
from common.school_days import weekdays
from outbox import actions as outbox
from resources.staff import emails
from resources.staff.models import DAY, SharedPerson
from resources.staff.timetable import visits

LONGEST_ABSENCE = timedelta(days=14)
"""For an absence that a school enters, and not the employer."""


@transaction.atomic
def be_away(absence, *, by):
    """Keep that the person doesn't come on some days, and tell the other side. Nobody pays for these. Raises
    ValidationError for days that are charged already, and if a school other than the employer enters more than two
    weeks: to stop paying for longer, it must give notice."""
    shared = absence.shared = SharedPerson.objects.locked(absence.shared)
    if absence.ends_on > shared.ends_on:
        raise ValidationError({"last_day": f"Choose a day up to {dates.day(shared.last_day)}, when the sharing ends"})
    if not shared.charged_until <= absence.starts_on < absence.ends_on:
        runs = f"{dates.day(shared.charged_until)} to {dates.day(shared.last_day)}"
        charged = f". Earlier days have already been charged, but {shared.employer} can correct the recharge"
        why = charged if shared.charged_until > shared.starts_on else ""
        raise ValidationError({"starts_on": f"Choose days from {runs}{why}"})
    if absence.school_id != shared.employer_id and _with_those_nearby(absence) > LONGEST_ABSENCE:
        problem = f"Enter up to 2 weeks of visits. For more, ask {shared.employer} to change the timetable, or leave"
        raise ValidationError({"last_day": problem})
    if absence.school_id != shared.employer_id and not _has_visit(absence):
        raise ValidationError({"starts_on": f"{absence.school} has no visit then. Choose the day of the visit"})
    if not visits(shared, absence.starts_on, absence.last_day):
        raise ValidationError({"starts_on": "The timetable has no visit then. Choose the day of the visit"})
    absence.said_by = by
    constraints.save(absence)
    emails.away(absence, by=by)
    return absence


def lost_for_good(absence):
    """The Visits that the employer calls off with `absence` and couldn't bring back, because they are over."""
    shared = absence.shared
    if absence.school_id != shared.employer_id or shared.is_free or absence.starts_on < shared.charged_until:
        return []
    found = visits(shared, absence.starts_on, min(absence.last_day, timezone.localdate()))
    return [visit for visit in found if visit.takes_place and visit.ends_at <= timezone.now()]


def _has_visit(absence):
    found = visits(absence.shared, absence.starts_on, absence.last_day)
    return any(each.school_id == absence.school_id for visit in found for each in visit.schools)


def _with_those_nearby(absence):
    """How many weeks `absence` takes away, together with those that its school entered for the two weeks before and
    after it. For someone who comes on Thursdays, each Thursday is a week."""
    first, after = absence.starts_on - LONGEST_ABSENCE, absence.ends_on + LONGEST_ABSENCE
    nearby = absence.shared.absences.filter(school=absence.school_id, starts_on__lt=after, ends_on__gt=first)
    days = {*weekdays(each.starts_on, each.last_day) for each in [absence, *nearby]}
    return timedelta(weeks=max(Counter(day.weekday() for day in days).values(), default=0))


@transaction.atomic
def come_after_all(absence, *, by):
    """Take back what `be_away` kept, as far as it isn't charged. The employer can only do so from today on: no
    school pays for a past day on which it was told, or said, that nobody came."""
    shared = SharedPerson.objects.locked(absence.shared)
    earliest = _first_day_to_come(shared, absence) if is_from_today(absence, by=by) else shared.charged_until
    first = max(absence.starts_on, earliest)
    if first >= absence.ends_on:
        raise ValidationError(
            "These days have passed or have already been charged. To charge for them, add a shared invoice."
        )
    same = shared.absences.filter(pk=absence.pk, ends_on__gt=first)
    if same.update(ends_on=first) if absence.starts_on < first else same.delete()[0]:
        absence.starts_on = first
        outbox.withdraw(about=absence)
        emails.away(absence, by=by, is_back=True)
        emails.promised_twice(shared)


def _first_day_to_come(shared, absence):
    """Today, or tomorrow if a visit that `absence` cancels today is already over."""
    today = timezone.localdate()
    over = [visit for visit in visits(shared, today, today) if visit.ends_at <= timezone.now()]
    schools = {each.school_id for visit in over for each in visit.schools}
    return today + DAY if absence.school_id in schools or (over and absence.school_id == shared.employer_id) else today


def refuse_missed_visits(host, before, after):
    """Raise ValidationError if `host`, by being open after all, brings back a visit that is over and that another
    school would pay for. `before` and `after` are what `timetable.expected_at` returns."""
    for shared, expected in after.items():
        for day, time, school_id in expected - before.get(shared, expected):
            is_over = datetime.combine(day, time.ends, dates.LONDON) <= timezone.now()
            if is_over and not shared.is_free and school_id not in (host.pk, shared.employer_id):
                why = "another school would pay for a visit from shared staff that it has already missed"
                raise ValidationError({"closed": f"Keep today as a closed day, or {why}"})


def is_from_today(absence, *, by):
    """Whether `by` takes `absence` back as the employer, and so not for days that are over."""
    led = roles_of(by).places_with("school", BUDGET_HOLDERS)
    return absence.school_id == absence.shared.employer_id or absence.school_id not in led
