"""What can be done with courses. Sessions, places, qualifications and costs have actions of their own.

Whatever changes its places locks the course first, so that what is counted is what there is.
"""

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from clusters import history
from clusters.models import Group
from common import constraints, dates, editing
from common.facts import Change, changes, describe_changes
from outbox import actions as outbox
from resources.bookings import rooms
from training import emails
from training.costs.actions import invoice_of
from training.models import Course
from training.places import actions as places
from training.places.models import last_day_to_cancel
from training.qualifications import actions as qualifications


@transaction.atomic
def commission(course, *, sessions=(), by):
    """Keep `course`, with unsaved `sessions` if there are any. Nobody is told until it is open for places.

    Raises ValidationError for a closed group.
    """
    course.group, course.commissioned_by = Group.objects.lock_open(course.group), by
    course.full_clean()
    course.save()
    for session in sessions:
        session.course = course
        session.full_clean()
        session.save()
    _record(f"commissioned “{course}” from {course.provider}", course, by=by)
    return course


@transaction.atomic
def open_for_places(course, *, by):
    """Let the schools of the group reserve places, and tell their head teachers and business managers.

    Raises ValidationError if it is open already or its decision date has gone, and in a closed group.
    """
    Group.objects.lock_open(course.group)
    course = Course.objects.locked(course)
    if course.opened_at:
        raise ValidationError(f"This course was opened on {dates.day(course.opened_at)}.")
    if course.decide_on < timezone.localdate():
        raise ValidationError("The decision date has passed. Change it to a later day, then open the course.")
    _refuse_late_decision(course)
    course.opened_at, course.version = timezone.now(), course.version + 1
    course.save()
    _record(f"opened “{course}” for places", course, by=by)
    emails.opened(course, by=by)
    return course


@transaction.atomic
def invite(course, groups, *, by):
    """Let the schools of other `groups` reserve places on `course` as well. They are told if it is open for places.

    Raises ValidationError for a cancelled course, one whose sessions have all begun, and a closed group.
    """
    course, new = add_groups(course, groups, by=by)
    if not places.takes_people(course):
        raise ValidationError(places.HAS_BEGUN)
    if new and course.opened_at:
        emails.opened(course, new, is_full=not places.counted(course).left, by=by)
    return course


def add_groups(course, groups, *, by):
    """Add `groups` to those that are invited, in the caller's transaction. Return the course and which of them are
    new."""
    groups = [Group.objects.lock_open(group) for group in sorted(groups, key=lambda group: group.pk)]
    course = Course.objects.locked(course)
    before = course.groups
    new = [group for group in groups if group not in before]
    course.other_groups.add(*new)
    for group in new:
        history.record(f"invited {group} to “{course}”", by=by, group=group, about=course)
    return course, new


@transaction.atomic
def change(course, *, seen, by):
    """Save the values that `course` carries, and tell the schools that have places or wait for one. Return what
    changed.

    A larger course takes schools from the waiting list. Schools keep the last free day that they were promised, and can
    cancel free for some days if the price rises. Raises common.editing.Overtaken if it was changed after version
    `seen`, and ValidationError if it was cancelled or schools have more places than it would allow.
    """
    before = Course.objects.locked(course)
    editing.claim(course, seen=seen)
    changed = {"title": Change("Name", before.title, course.title)} if before.title != course.title else {}
    changed |= changes(before, course)
    news = describe_changes(changed)  # without what follows, which schools of other groups may not read
    for name in ("decision", "priority"):
        was, now = getattr(before, name), getattr(course, name)
        if was != now:
            changed[name] = Change(name.capitalize(), str(was or ""), str(now or ""))
    if not changed:
        return changed
    _refuse_fewer_than_taken(course)
    _refuse_late_decision(course)
    # Bringing the last free day forward mustn't use up the others' time to cancel.
    course.fell_short_at = None if course.free_until < before.free_until else before.fell_short_at
    course.full_clean()
    with constraints.checked(Course):
        course.save()
    qualifications.update_from_course(before, course, by=by)
    _record(f"changed “{before}”: {describe_changes(changed)}", course, by=by)
    free_until = _free_if_worse(course, before)
    if free_until and not invoice_of(course):  # a place that is on an invoice is free only once that is changed too
        news += f". You can cancel your places for free until {dates.day(free_until)}, if they haven’t started"
    if course.opened_at and news:
        costs_more = _is_dearer(course, before) or (free_until and course.minimum < before.minimum)
        emails.changed(course, news, is_urgent=bool(costs_more) and _can_still_cancel(course), by=by)
        places.fill_from_waiting_list(course, by=by)
    if "expected_price" in changed and not invoice_of(course):
        emails.price_changed(course, before, by=by)
    return changed


def _is_dearer(course, before):
    """Whether the price has risen, with or without VAT: not every member can reclaim VAT."""
    more = course.net_pence - before.net_pence
    return more > 0 or more + course.vat_pence - before.vat_pence > 0


def _free_if_worse(course, before):
    """Let schools keep the last free day of `before`, and cancel free for some days if a place may cost more.
    Returns the last of those days; None if nothing is worse, or if it's too late to cancel."""
    today, free_until = timezone.localdate(), max(course.free_until, before.free_until)
    may_become_short = course.net_pence and today <= before.free_until
    is_short = not course.confirmed_at and places.is_short(before)
    needs_fewer = course.minimum < before.minimum and (is_short or may_become_short)
    if (_is_dearer(course, before) or needs_fewer) and _can_still_cancel(course):
        free_until = max(free_until, last_day_to_cancel(course))
    if free_until == course.free_until or free_until < today or not places.takes_people(course):
        return None
    course.places.held().exclude(session__starts_at__lte=timezone.now()).keep_free_until(free_until)
    return free_until


def _can_still_cancel(course):
    """Whether a session lies ahead, and no school has been asked to agree a share yet."""
    invoice = invoice_of(course)
    return places.takes_people(course) and not (invoice and (invoice.is_asked or invoice.is_issued))


@transaction.atomic
def confirm(course, *, by):
    """Decide that `course` goes ahead. Schools are told what their places are; the people named, when and where.
    With fewer people than its minimum, schools can cancel free for some days.

    Raises ValidationError if it was confirmed before, has no session or nobody has a place.
    """
    course = Course.objects.locked(course)
    if course.confirmed_at:
        raise ValidationError(f"This course was confirmed on {dates.day(course.confirmed_at)}.")
    if not course.opened_at:
        raise ValidationError("Open the course for places before you confirm it.")
    if not course.sessions.not_cancelled().exists():
        raise ValidationError("Add a session first, so that people can be told when and where the course is.")
    if not course.places.held().exists():
        raise ValidationError("No school has a place, so there is nobody to train. Cancel the course instead.")
    course.confirmed_at, course.version = timezone.now(), course.version + 1
    course.save()
    places.put_into_only_session(course)
    _record(f"confirmed “{course}”", course, by=by)
    is_short, free_until = places.is_short(course), None
    if is_short and _can_still_cancel(course):
        last_day = last_day_to_cancel(course)
        course.places.held().keep_free_until(last_day)
        free_until = max(course.free_until, last_day) if places.gives_time_to_cancel(course) else None
    emails.confirmed(course, is_short=is_short, free_until=free_until, by=by)
    return course


@transaction.atomic
def cancel(course, *, reason, seen=None, by):
    """Cancel `course` and tell everyone concerned why.

    Raises ValidationError if `why_not_cancelled` says so, and if someone confirmed or changed it after version `seen`
    (None: it is cancelled in any case).
    """
    course = Course.objects.locked(course)
    if seen not in (None, course.version):
        what = "confirmed" if course.confirmed_at else "changed"
        raise ValidationError(f"Someone {what} this course while you had this page open. Check it first.")
    if refusal := why_not_cancelled(course):
        raise ValidationError(refusal)
    course.cancelled_at, course.cancel_reason, course.version = timezone.now(), reason, course.version + 1
    course.save()
    outbox.withdraw(about=course)
    _record(f"cancelled “{course}”: {reason}", course, by=by)
    rooms.release(*course.sessions.not_cancelled(), reason="The course is cancelled", by=by)
    if course.opened_at:
        emails.cancelled(course, by=by)
    course.places.update(person=None)  # they're free for other training at that time
    return course


def why_not_cancelled(course):
    """Why `course` can't be cancelled any more; empty while it can, and if it never went ahead."""
    went_ahead = course.confirmed_at or invoice_of(course) or course.places.exclude(attendance="").exists()
    if went_ahead and (begun := course.sessions.not_cancelled().begun().first()):
        return (
            f"The session on {dates.moment(begun.starts_at)} has begun, so the course can no longer be cancelled. "
            "You can still change its remaining days, and cancel sessions that haven’t begun."
        )
    return ""


@transaction.atomic
def remind_to_decide(course):
    """Remind those who run `course`, once for each decision date, to confirm or cancel it."""
    if Course.objects.to_remind().filter(pk=course.pk).update(reminded_on=timezone.localdate()):
        emails.decision_due(Course.objects.for_guard().get(pk=course.pk))


@transaction.atomic
def ask_newcomers(course):
    """Tell those who came into its groups, or joined the portal, after `course` was opened, unless it's full."""
    course = Course.objects.select_for_update(no_key=True).get(pk=course.pk)
    if not course.cancelled_at and course.places.held().count() < course.maximum:
        emails.tell_newcomers(course)


def _refuse_fewer_than_taken(course):
    """The database refuses this too; here it is said with the numbers."""
    held = course.places.held().count()
    if course.maximum < held:
        raise ValidationError({"maximum": f"Schools already have {held} places. Enter {held} or more."})
    most = course.places.most_of_a_school()
    if course.places_per_school < most and not course.confirmed_at:
        raise ValidationError({"places_per_school": f"A school already has {most} places. Enter {most} or more."})


def _refuse_late_decision(course):
    first = course.sessions.for_listing().first()
    if first and course.decide_on > dates.in_london(first.starts_at).date():
        day = dates.day(first.starts_at)
        raise ValidationError(f"The decision date must not be after the first session, {day}. Change one of the two.")


def _record(text, course, *, by):
    history.record(text, by=by, group=course.group, about=course)
