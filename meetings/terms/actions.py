"""Save the terms of an authority, and the days on which a school is closed.

Terms are pasted a school year at a time. Closed days are text to change: `before` is what it said when the page was
opened, and what someone else has saved since stays.
"""

from datetime import timedelta

from django.core.exceptions import ValidationError
from django.db import transaction
from django.urls import reverse
from django.utils import timezone

from clusters import history, members
from clusters.models import LocalAuthority, School
from common.school_days import weekdays
from meetings.invited import who_runs
from meetings.models import Meeting
from meetings.terms.closures import by_school, holidays_of, in_a_row, unknown_days
from meetings.terms.models import ClosedDay, Term
from outbox import actions as outbox

IN_HOLIDAYS = "The term dates have changed, so this is now in the holidays"
MAYBE_IN_HOLIDAYS = "The term dates have changed, so this may now be in the holidays"
TWO_YEARS = timedelta(days=730)
NOT_CHARGED_YET = timedelta(days=40)
"""A month of shared staff is charged a week after it ends."""


@transaction.atomic
def set_terms(authority, terms, *, seen=(), by):
    """Let `terms` take the place of what is saved for their school years. Other years stay. If that changes days to
    come, or days that aren't charged yet, those who plan for the schools are told.

    `seen` are the saved terms of a year that is being corrected. Raises ValidationError if it has others by now.
    """
    LocalAuthority.objects.select_for_update(no_key=True).get(pk=authority.pk)
    if any(changes(authority, seen)):
        raise ValidationError("Someone else has just corrected this year, so nothing was saved. Check your lines.")
    new, gone = changes(authority, terms, corrected=seen)
    holidays = _holidays_ahead(authority)
    opposite = _line_about(changed_days(gone, new), authority)
    empties_a_year = {term.school_year for term in gone} - {term.school_year for term in terms}
    undoes_a_slip = outbox.take_back(opposite, about=authority) and not empties_a_year  # nobody has heard of it yet
    for term in gone:
        term.delete()
    for term in new:
        term.authority = authority
        term.full_clean()
        term.save()
    if new or gone:
        closed, opened = changed_days(new, gone)
        if not undoes_a_slip and (line := _line_about((closed, opened), authority)):
            leaders = members.budget_holders(authority.schools.open())
            outbox.tell(line, to=leaders, about=authority, url=reverse("dates"), by=by)
        # Meetings may have been booked before their year had any terms.
        closed |= _holidays_ahead(authority) - holidays
        opened |= {*weekdays(*term.days) for term in new}
        _tell_of_meetings(
            authority, closed, opened, groups=authority.groups.all(), hosts=authority.schools.all(), by=by
        )
        told = "; ".join([*map(str, new), *(f"no {term}" for term in gone)])
        history.record(f"changed the term dates: {told}", by=by, authority=authority)


def changed_days(new, gone, *, back=NOT_CHARGED_YET):
    """(days that were in term and no longer are, those that now are) if the terms `new` replace those `gone`, from as
    far `back` as that. A school year that had no terms is left out."""
    years, first = {term.school_year for term in gone}, timezone.localdate() - back
    was, now = (
        {day for term in terms if term.school_year in years for day in weekdays(*term.days) if day >= first}
        for terms in (gone, new)
    )
    return was - now, now - was


def _unknown(days, authority):
    """Those of `days` about which the terms of `authority` say nothing, as when only part of a year was entered."""
    return unknown_days(days, list(authority.terms.order_by("first_day")))


def _line_about(changed, authority):
    closed, opened = changed
    days = dict.fromkeys(closed, "now holidays") | dict.fromkeys(opened, "now in term")
    days |= dict.fromkeys(_unknown(closed, authority), "no term dates at the moment")
    said = "; ".join(map(str, in_a_row(days)))
    return said and f"The term dates have changed: {said}. Check bookings and shared staff on those days"


def _holidays_ahead(authority):
    today = timezone.localdate()
    return set(holidays_of([authority.pk], today, today + TWO_YEARS)[authority.pk])


def _tell_of_meetings(authority, closed, opened, *, groups, hosts, by=None):
    """Tell those who run meetings of `groups` or at the schools `hosts` on the days that are now `closed`, and take
    that back for those `opened`."""
    meetings, unknown = Meeting.objects.open().filter(starts_at__date__in=closed | opened), _unknown(closed, authority)
    for meeting in {*meetings.filter(group__in=groups), *meetings.filter(host_school__in=hosts)}:
        day = timezone.localdate(meeting.starts_at)
        for earlier in (IN_HOLIDAYS, MAYBE_IN_HOLIDAYS):
            outbox.take_back(earlier, about=meeting)
        if day in closed:
            line = MAYBE_IN_HOLIDAYS if day in unknown else IN_HOLIDAYS
            outbox.tell(line, to=who_runs(meeting), about=meeting, must_act=True, by=by)


def copy_terms(authority, *, to):
    """Give each authority of `to` the terms of `authority` for those school years of which it has none. The caller
    opens the transaction."""
    known = {(term.authority_id, term.school_year) for term in Term.objects.filter(authority__in=to)}
    Term.objects.bulk_create(
        Term(authority=each, first_day=term.first_day, last_day=term.last_day)
        for term in authority.terms.all()
        for each in to
        if (each.pk, term.school_year) not in known
    )


def change_calendar(schools, *, groups=(), old, new):
    """For `schools` and `groups` that have moved from the authority `old` to `new`: tell their leaders which days to
    come differ, and tell organisers of meetings that are now in the holidays. The caller opens the transaction."""
    closed, opened = changed_days(new.terms.all(), old.terms.all(), back=timedelta())
    if line := _line_about((closed, opened), new):
        outbox.tell(line, to=members.budget_holders(schools), about=new, url=reverse("dates"))
        _tell_of_meetings(new, closed, opened, groups=groups, hosts=schools)


def changes(authority, terms, *, corrected=()):
    """Which of `terms` are new, and which of those saved they remove: in their years, and in that of the terms that are
    being `corrected`."""
    saved, wanted = list(authority.terms.all()), {term.days for term in terms}
    known, years = {term.days for term in saved}, {term.school_year for term in [*terms, *corrected]}
    new = [term for term in terms if term.days not in known]
    return new, [term for term in saved if term.school_year in years and term.days not in wanted]


@transaction.atomic
def set_closed_days(school, closed, *, before=(), by):
    """Let `closed`, {day: why}, take the place of what was `before`. Return those on which the school was open, and
    the days on which it's open now."""
    School.objects.select_for_update(no_key=True).get(pk=school.pk)
    before, saved = dict(before), dict(school.closed_days.values_list("day", "reason"))
    new = {day: why for day, why in closed.items() if why not in (before.get(day), saved.get(day))}
    opened = {day: why for day, why in saved.items() if day in before and day not in closed}
    if not new and not opened:
        return {}, []
    school.closed_days.filter(day__in=[*new, *opened]).delete()
    ClosedDay.objects.bulk_create(ClosedDay(school=school, day=day, reason=why) for day, why in new.items())
    told = [f"closed on {each}" for each in in_a_row(new)]
    told += [f"open on {each.when}" for each in in_a_row(opened)]
    history.record(f"changed the closed days: {'; '.join(told)}", by=by, school=school)
    holidays = by_school([school], min(opened), max(opened))[school.pk] if opened else {}
    return {day: why for day, why in new.items() if day not in saved}, [day for day in opened if day not in holidays]
