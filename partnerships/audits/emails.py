"""The emails about an audit of need, to the head teachers and business managers of the schools."""

from clusters import members
from clusters.permissions.people import people_with
from clusters.permissions.table import Permission, Role
from common import dates
from common.wording import listed
from outbox import actions as outbox
from partnerships.audits.models import ENOUGH_ANSWERS

TOO_FEW = "Fewer than three schools answered, so only the organisers see the result"
NOBODY = "No school answered"


def who_is_asked(group):
    return people_with({Role.BUDGET_HOLDER}, on=group)


def opened(audit, *, by):
    """Ask every school what it needs most."""
    _ask(audit, to=who_is_asked(audit.group), by=by)


def reminder(audit):
    """Ask the schools that haven't answered once more."""
    answered = {answer.school for answer in audit.answers.for_listing()}
    silent = [school for school in members.member_schools(audit.group) if school not in answered]
    by = audit.opened_by if audit.opened_by.has_perm(Permission.PARTNERSHIP_LEAD, audit) else None  # they may have left
    names = members.school_names_by_budget_holder(silent)
    _ask(audit, to=names, by=by, is_reminder=True, each=lambda reader: {"silent": listed(names[reader])})


def last_day_changed(audit, *, by):
    """Those that have answered hear it too: they can change their answer until then."""
    for closed in (TOO_FEW, NOBODY):
        outbox.take_back_ending(closed, about=audit)
    line, to = f"The last day to answer is now {dates.day(audit.closes_on)}", who_is_asked(audit.group)
    outbox.tell(line, to=to, about=audit, day=audit.closes_on, expires_at=audit.closes_at, by=by)


def year_changed(audit, *, by):
    line = f"{by} corrected the year: it’s about {audit.school_year}"
    outbox.tell(line, to=who_is_asked(audit.group), about=audit, by=by)


def result(audit, *, by):
    """Tell every member what is needed most, and stop the emails that still ask."""
    outbox.withdraw(about=audit)
    first = "; ".join(f"{place}. {theme}" for place, theme in enumerate(audit.themes.ranked()[:3], start=1))
    line, answers = f"What is needed most: {first}", audit.answers.count()
    if answers < ENOUGH_ANSWERS:
        line = f"The audit has closed. {TOO_FEW if answers else NOBODY}"
    outbox.tell(line, to=[*who_is_asked(audit.group), *members.organisers(audit.group)], about=audit, by=by)


def withdrawn(audit, *, by):
    """Tell the schools that were asked, and stop the emails about it that haven't gone out yet."""
    outbox.withdraw(about=audit)
    to = who_is_asked(audit.group)
    outbox.tell(f"{by} withdrew the audit of need for {audit.school_year}", to=to, about=audit.group, by=by)


def _ask(audit, **said):
    expires_at = audit.closes_at
    outbox.send(
        "partnerships/audits/emails/audit", about=audit, audit=audit, expires_at=expires_at, include_by=True, **said
    )
