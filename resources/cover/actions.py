"""What can be done with requests for cover."""

import copy

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from clusters import history
from clusters.members import refuse_outsiders
from clusters.models import Group
from clusters.permissions.table import Permission
from common import constraints, dates
from outbox import actions as outbox
from resources.bookings.times import refuse_unlikely
from resources.cover import emails
from resources.cover.candidates import asked, candidates
from resources.models import CoverRequest
from resources.staff.timetable import is_at_work

NOBODY_TO_ASK = "There is no other school in {}, so there is nobody to ask."
TOO_LATE = "This cover has begun or was cancelled. Speak to the school that asked."


@transaction.atomic
def ask(cover, *, by):
    """Ask the other schools of the group for someone who covers. Raises what `schools_to_ask` does."""
    cover.group, cover.asked_by = Group.objects.lock_open(cover.group), by
    refuse_outsiders(cover.group, [cover.school])
    schools = schools_to_ask(cover)
    _save(cover)
    _record(f"asked for cover: {cover}", cover, cover.school, by=by)
    emails.asked(cover, schools, by=by)
    return cover


def schools_to_ask(cover):
    """The schools that could send someone. Raises ValidationError if there is none, or the time is past."""
    refuse_unlikely(cover.starts_at)
    schools = asked(cover)
    if not schools and cover.qualification:
        held = f"holds “{cover.qualification}” until {dates.day(cover.last_day)}"
        raise ValidationError({"qualification": f"Nobody at the other schools of {cover.group} {held}"})
    if not schools:
        raise ValidationError(NOBODY_TO_ASK.format(cover.group))
    return schools


@transaction.atomic
def widen(cover, *, by=None):
    """Ask the schools too that are further away than those asked at first; `by` nobody if an hour has passed. Once."""
    nearest, now = asked(cover), timezone.now()
    if CoverRequest.objects.open().filter(pk=cover.pk, widened_at=None).update(widened_at=now):
        cover.widened_at = now
        if not by and cover.asked_by.has_perm(Permission.COVER_CANCEL, cover):  # they may have left
            by = cover.asked_by
        if others := [school for school in asked(cover) if school not in nearest]:
            _record(f"asked all other schools too: {cover}", cover, cover.school, by=by)
            emails.asked(cover, others, by=by)
    return cover


@transaction.atomic
def accept(cover, *, school, person=None, name="", by):
    """Promise that `school` sends the user `person`, or someone without an account called `name`. The first school
    that accepts has it. Raises ValidationError for the others, for someone who lacks the needed qualification, and
    for someone who covers elsewhere at that time."""
    cover = CoverRequest.objects.locked(cover)
    if cover.why_closed:
        raise ValidationError(cover.why_closed)
    if cover.school.is_closed:
        raise ValidationError(f"{cover.school} has closed.")
    refuse_outsiders(cover.group, [school])
    if school.is_partner:
        raise ValidationError("Only schools are asked for cover.")
    _name_who_comes(cover, school, person, name, by=by)
    _save(cover)
    _record(f"accepted the request for cover: {cover}, for {cover.school}", cover, school, by=by)
    emails.accepted(cover, by=by)
    return cover


@transaction.atomic
def send_someone_else(cover, *, person=None, name="", by):
    """Let another `person` or `name` come from the school that accepted, and tell both schools. Raises ValidationError
    once the cover has begun, and for someone whom `accept` would refuse."""
    cover = CoverRequest.objects.locked(cover)
    if not cover.can_be_withdrawn:
        raise ValidationError(TOO_LATE)
    if not by.has_perm(Permission.COVER_WITHDRAW, cover):
        raise ValidationError("Another school has taken this over meanwhile.")
    if (cover.person, cover.person_name) == (person, name):
        return cover  # a second press
    before = copy.copy(cover)
    _name_who_comes(cover, cover.lender, person, name, by=by)
    constraints.save(cover)
    _record(f"changed who covers for {cover.school}: {cover}", cover, cover.lender, by=by)
    emails.someone_else(cover, before, by=by)
    return cover


def _name_who_comes(cover, school, person, name, *, by):
    if cover.qualification:
        able = [(each.user, "" if each.user else each.name) for each in candidates(cover, [school])]
        if (person, name) not in able:
            raise ValidationError(f"Choose someone at {school} who holds “{cover.qualification}”.")
    if person and is_at_work(person, cover.starts_at, cover.ends_at):
        raise ValidationError(f"{person} works at another school then. Choose someone else.")
    cover.lender, cover.person, cover.person_name = school, person, name
    cover.accepted_by, cover.accepted_at = by, timezone.now()


@transaction.atomic
def withdraw(cover, *, reason, by):
    """Say that nobody can come after all, tell both schools why, and ask the others again. If the group or the school
    that asked has closed, the request ends instead."""
    cover = CoverRequest.objects.locked(cover)
    if not cover.can_be_withdrawn:
        raise ValidationError(TOO_LATE)
    others, why_it_ends = emails.schools_asked_again(cover), cover.why_not_asked_again
    _record(f"can’t cover for {cover.school} after all: {cover}", cover, cover.lender, by=by)
    outbox.withdraw(about=cover, but=[*emails.NOT_NEEDED, emails.TAKEN] if why_it_ends else emails.NOT_NEEDED)
    emails.withdrawn(cover, others, reason=reason, by=by)
    cover.lender = cover.person = cover.accepted_by = cover.accepted_at = None
    cover.person_name = ""
    if why_it_ends:
        cover.cancelled_by, cover.cancelled_at, cover.reason = by, timezone.now(), why_it_ends
    cover.save()
    if not cover.cancelled_at:  # not in the name of `by`, who would get the replies
        emails.asked(cover, others, is_again=True, by=None)
    return cover


@transaction.atomic
def withdraw_with_school(cover):
    """Ask the other schools again, because the one that was to send someone has closed. A second run does nothing."""
    cover = CoverRequest.objects.locked(cover)
    if CoverRequest.objects.lent_by_closed_schools().filter(pk=cover.pk).exists():
        withdraw(cover, reason=f"{cover.lender} has closed", by=None)


@transaction.atomic
def withdraw_with_person(cover):
    """The same, because the person who was to come leaves. Once it has begun or its group has closed, nobody else can
    be asked, and both schools are only warned."""
    cover = CoverRequest.objects.locked(cover)
    affected = CoverRequest.objects.whose_person_leaves().filter(pk=cover.pk)
    if affected.still_needed().exists():
        withdraw(cover, reason=f"The person who was to come will have left {cover.lender}", by=None)
    elif affected.exists():
        emails.person_leaves(cover)


@transaction.atomic
def warn_of_closure(cover):
    """Tell both schools, once, that one of them closes before `cover` is over."""
    cover = CoverRequest.objects.locked(cover)
    if CoverRequest.objects.whose_lender_closes().filter(pk=cover.pk).exists():
        emails.lender_closes(cover)
    if CoverRequest.objects.whose_school_closes().filter(pk=cover.pk).exists():
        emails.school_closes(cover)


@transaction.atomic
def warn_of_qualification(cover):
    """Tell both schools, once, that whoever comes may lack the qualification. The cover stays booked, because
    someone may only have corrected a name on the record."""
    cover = CoverRequest.objects.locked(cover)
    if cover.lacks_qualification():
        emails.unqualified(cover)


@transaction.atomic
def cancel(cover, *, reason, is_still_needed=False, by):
    """Cancel a request, and tell those who were asked, or the school that sends someone, why."""
    cover = CoverRequest.objects.locked(cover)
    if not cover.can_be_cancelled:
        raise ValidationError("This cover has begun, is over or was cancelled.")
    cover.cancelled_by, cover.cancelled_at, cover.reason = by, timezone.now(), reason
    waiting = emails.who_waits_for_a_text(cover)  # before `_save` takes that text back
    _save(cover)
    _record(f"cancelled the request for cover: {cover}", cover, cover.school, by=by)
    emails.cancelled(cover, is_still_needed=is_still_needed, also_text=waiting, by=by)
    return cover


@transaction.atomic
def cancel_with_group(group, *, by):
    """Cancel the requests that nobody has accepted, because `group` closes. The schools that asked are told too."""
    waiting = CoverRequest.objects.of_group(group).open()
    for cover in waiting.select_for_update(no_key=True, of=["self"]).order_by("pk"):
        emails.cancelled_with_group(cancel(cover, reason=f"{group} has closed", is_still_needed=True, by=by), by=by)


def _save(cover):
    """Store a new state, and take back emails about the one before that haven't gone out, except those by which
    someone learns that they aren't needed."""
    constraints.save(cover)
    outbox.withdraw(about=cover, but=[*emails.NOT_NEEDED, emails.TAKEN])


def _record(text, cover, school, *, by):
    """Write it into the histories of the group and of `school`, which acts. Who covers stays between two schools."""
    history.record(text, by=by, group=cover.group, school=school, about=cover)
