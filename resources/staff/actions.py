"""Share someone with other schools: build the timetable, ask the schools, agree and leave, charge for it."""

import copy
from collections import Counter
from datetime import date, timedelta

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from clusters import history
from clusters.members import refuse_outsiders
from clusters.models import Group, Post
from common import constraints, dates
from outbox import actions as outbox
from outbox.models import label_of
from resources.prices import Unit
from resources.staff import emails
from resources.staff.models import BUSY, DAY, TWICE, SharedPerson, SharingSchool, WeeklyTime
from resources.staff.timetable import month_to_charge
from resources.uses.actions import CFR_CODES, issue

PRICE_IS_AGREED = "A school has agreed to this price. For another one, stop sharing and start again."
LAST_DAY_IS_AGREED = "A school has agreed to these dates. You can stop sharing sooner, or share them again afterwards."


@transaction.atomic
def share(shared, *, by):
    """Begin the timetable of someone who works at a school. Nobody is asked before it has times."""
    shared.group = Group.objects.lock_open(shared.group)
    refuse_outsiders(shared.group, [shared.employer])
    _check_last_day(shared)
    shared.shared_by, shared.charged_until = by, shared.starts_on
    constraints.save(shared)
    _record("shares someone", shared, shared.employer, by=by)
    return shared


def _check_last_day(shared):
    if shared.last_day < timezone.localdate():
        raise ValidationError({"last_day": "The last day has passed. Check the year"})
    staff = Post.objects.on(shared.last_day).of_staff().filter(school=shared.employer)
    if shared.person and not staff.filter(user=shared.person):
        raise ValidationError({"last_day": f"{shared.person} will have left {shared.employer}. Choose an earlier day"})


@transaction.atomic
def correct(shared, *, job_title, person_name="", by):
    """Correct what someone does and, if they have no account, their name. The schools that were asked are told."""
    shared = SharedPerson.objects.locked(shared)
    before = str(shared)
    shared.job_title, shared.person_name = job_title, person_name
    if str(shared) != before:
        try:
            constraints.save(shared)
        except ValidationError as refusal:
            if TWICE not in refusal.messages:
                raise
            raise ValidationError({"person_name": "Someone with this name is already shared"}) from refusal
        emails.corrected(shared, before, by=by)
        _record("corrected the name or job title of someone who is shared", shared, shared.employer, by=by)


@transaction.atomic
def change_price(shared, *, rate_pence, vat_percent, by):
    """Correct the price of an hour. Schools that were asked must be asked again. Raises ValidationError once one has
    agreed."""
    shared = SharedPerson.objects.locked(shared)
    if shared.has_agreed_price():
        raise ValidationError(PRICE_IS_AGREED)
    if (rate_pence, vat_percent) == (shared.rate_pence, shared.vat_percent):
        return
    shared.rate_pence, shared.rate_unit = rate_pence, Unit.HOUR if rate_pence else ""
    shared.vat_percent = vat_percent
    constraints.save(shared)
    _take_back_questions(shared)
    _record("changed the price for sharing someone", shared, shared.employer, by=by)


@transaction.atomic
def change_last_day(shared, *, last_day, by):
    """Correct until when someone is shared. Schools that were asked must be asked again. Raises ValidationError if
    `why_last_day_stays` says so."""
    shared = SharedPerson.objects.locked(shared)
    if refusal := why_last_day_stays(shared):
        raise ValidationError(refusal)
    if last_day == shared.last_day:
        return
    times = WeeklyTime.objects.filter(shared=shared)
    latest = max([shared.starts_on, *times.values_list("starts_on", flat=True)])
    if last_day < latest:
        raise ValidationError({"last_day": f"Choose a day from {dates.day(latest)}, when the timetable begins"})
    before, shared.ends_on = shared.ends_on, last_day + DAY
    _check_last_day(shared)
    constraints.save(shared)
    times.filter(ends_on__gte=min(before, shared.ends_on)).update(ends_on=shared.ends_on)
    _take_back_questions(shared)
    _record("changed the last day of sharing someone", shared, shared.employer, by=by)


def why_last_day_stays(shared):
    """Why the last day of `shared` can't be changed; empty if it can."""
    if shared.is_over:
        return "This has ended."
    return LAST_DAY_IS_AGREED if shared.has_agreed_price() else ""


def _take_back_questions(shared):
    """What the schools were asked has changed, and none has agreed yet."""
    others = shared.schools.exclude(school=shared.employer)
    for sharing in others:
        outbox.withdraw(about=sharing)
    if others.update(asked_at=None, declined_at=None):
        emails.still_to_ask(shared)


@transaction.atomic
def add_time(time, *, schools, by):
    """Put `time` into the timetable for `schools`, which agree to it once they are asked. What the employer gets itself
    needs no asking."""
    shared = time.shared = SharedPerson.objects.locked(time.shared)
    refuse_outsiders(shared.group, {*schools, time.place})
    if not shared.starts_on <= time.starts_on < shared.ends_on:
        runs = f"{dates.day(shared.starts_on)} to {dates.day(shared.last_day)}"
        raise ValidationError({"starts_on": f"Choose a day from {runs}"})
    time.ends_on = shared.ends_on
    constraints.save(time)
    for school in schools:
        if school == shared.employer:
            agreed = {"agreed_at": timezone.now(), "agreed_by": by}
            sharing, _ = SharingSchool.objects.get_or_create(shared=shared, school=school, defaults=agreed)
        else:
            # What a school was asked before has changed, so it's asked again.
            same, changed = {"shared": shared, "school": school}, {"asked_at": None, "declined_at": None}
            sharing, _ = SharingSchool.objects.update_or_create(**same, agreed_at=None, defaults=changed)
            outbox.withdraw(about=sharing)
            emails.still_to_ask(shared)
        sharing.times.add(time)
    return time


@transaction.atomic
def add_times(time, *, weekdays, schools, by):
    """`add_time` on each of `weekdays`, or on none of them."""
    for weekday in weekdays:
        each = copy.copy(time)
        each.weekday = weekday
        try:
            add_time(each, schools=schools, by=by)
        except ValidationError as refusal:
            if BUSY not in refusal.messages:
                raise
            raise ValidationError(f"{each.get_weekday_display()}: {BUSY} {_how_to_free(each)}") from refusal


def _how_to_free(time):
    """What to do about the times that are in the way of `time`."""
    same_day = WeeklyTime.objects.filter(shared=time.shared, weekday=time.weekday, ends_on__gt=time.starts_on)
    in_the_way = same_day.filter(starts__lt=time.ends, ends__gt=time.starts).order_by("ends_on").last()
    if in_the_way and in_the_way.ends_on < time.shared.ends_on:
        return f"Or choose a first day after {dates.day(in_the_way.last_day)}, when that ends."
    return "To change a time, or add a school to it, end it in the timetable and add it again."


@transaction.atomic
def ask(shared, *, by):
    """Ask the schools that haven't been asked yet. Raises ValidationError if there are none, and in a closed group."""
    shared = SharedPerson.objects.locked(shared)
    Group.objects.lock_open(shared.group)
    schools = [each for each in shared.schools.all() if not (each.asked_at or each.agreed_at)]
    if not schools:
        raise ValidationError("All schools in the timetable have been asked.")
    for sharing in schools:
        sharing.asked_at, sharing.asked_by = timezone.now(), by
        sharing.save()
        emails.asked(sharing, by=by)
    emails.take_back_still_to_ask(shared)
    return shared


@transaction.atomic
def agree(sharing, *, asked_at, by):
    """Let the school get its times and pay for them from today on. Raises ValidationError if the timetable has changed
    since the school was asked `asked_at`, as the page said, and for whoever asked: nobody makes two schools pay each
    other alone."""
    shared, sharing = _locked(sharing)
    if sharing.agreed_at:
        return sharing  # a second press
    Group.objects.lock_open(shared.group)
    refuse_outsiders(shared.group, [sharing.school])
    if not sharing.asked_at or sharing.asked_at.isoformat() != asked_at:
        raise ValidationError(f"{shared.employer} has changed the timetable or the price. Check it, then agree again.")
    if by == sharing.asked_by and not shared.is_free:
        raise ValidationError(f"You asked {sharing.school} yourself. Someone else there has to agree.")
    sharing.agreed_at, sharing.agreed_by, sharing.declined_at = timezone.now(), by, None
    constraints.save(sharing)
    _record("agreed to share someone", shared, sharing.school, by=by)
    emails.answered(sharing, "agreed", by=by)
    emails.promised_twice(shared)
    return sharing


@transaction.atomic
def decline(sharing, *, by):
    """Say no. The school can still agree later."""
    _, sharing = _locked(sharing)
    if not sharing.waits:
        return
    sharing.declined_at = timezone.now()
    sharing.save()
    emails.answered(sharing, "declined", by=by)


def day_after_notice():
    """The first day without them for a school that leaves today: notice is until the end of the next month."""
    return (timezone.localdate().replace(day=1) + timedelta(days=63)).replace(day=1)


@transaction.atomic
def leave(sharing, *, by):
    """Take a school out once its notice is over, from all the times that it has agreed to."""
    shared, sharing = _locked(sharing)
    if not sharing.agreed_at or sharing.ends_on:
        raise ValidationError(f"{sharing} is already leaving.")
    sharing.ends_on = min(day_after_notice(), shared.ends_on)
    staying = shared.schools.filter(school=sharing.school, agreed_at__isnull=False, ends_on=None)
    staying.update(ends_on=sharing.ends_on)
    _end_times_that_nobody_gets(shared, sharing)
    _record(f"stops sharing someone after {dates.day(sharing.last_day)}", shared, sharing.school, by=by)
    emails.answered(sharing, f"is leaving on {dates.day(sharing.last_day)}", must_act=True, by=by)
    emails.host_leaves(sharing, by=by)


def _end_times_that_nobody_gets(shared, leaving):
    """End the times that only the `leaving` school still had, so that another school can have them."""
    staying, ends_on = shared.schools.filter(ends_on=None), leaving.ends_on
    times = WeeklyTime.objects.filter(shared=shared, schools__school=leaving.school).exclude(schools__in=staying)
    times.filter(starts_on__lt=ends_on, ends_on__gt=ends_on).update(ends_on=ends_on)
    times.filter(starts_on__gte=ends_on).delete()


@transaction.atomic
def end(shared, times, *, last_day, is_stopping=False, by):
    """End `times` after `last_day`, and tell the schools that get them. Those to which no school has agreed are
    deleted. Unless the employer `is_stopping` altogether, other times may follow."""
    shared = SharedPerson.objects.locked(shared)
    if last_day < timezone.localdate():
        raise ValidationError({"last_day": "The day must be today or later"})
    ended = {}
    for time, schools in shared.times.items():
        if time not in times:
            continue
        agreed = [each for each in schools if each.agreed_at]
        if agreed and time.ends_on > last_day + DAY:
            ended[time] = [each for each in agreed if not each.has_left_by(last_day)]
        if not agreed or time.starts_on > last_day:
            WeeklyTime.objects.filter(pk=time.pk).delete()
        elif time in ended:
            time.ends_on = last_day + DAY
            time.save()
    for sharing in SharingSchool.objects.filter(shared=shared, times=None, agreed_at=None):
        emails.no_longer_asked(sharing, shared, by=by)
        sharing.delete()
    if not SharingSchool.objects.filter(shared=shared, asked_at=None, agreed_at=None).exists():
        emails.take_back_still_to_ask(shared)
    emails.ended(shared, ended, last_day, is_stopping=is_stopping, by=by)
    return shared


@transaction.atomic
def stop(shared, *, last_day, by):
    """Stop sharing someone after `last_day`. Nothing is left of them if they never came. Returns whether something
    is."""
    shared = end(shared, list(shared.times), last_day=last_day, is_stopping=True, by=by)
    _record("stops sharing someone", shared, shared.employer, by=by)
    if WeeklyTime.objects.filter(shared=shared).exists():
        shared.ends_on = min(shared.ends_on, last_day + DAY)
        shared.save()
        return True
    outbox.take_back_all(about=shared)
    shared.delete()
    return False


@transaction.atomic
def stop_with_job(person, school, *, ends_on, by):
    """Stop sharing `person` when their last job at `school` ends: on `ends_on` or later.
    Being a governor doesn't count."""
    jobs = Post.objects.filter(user=person, school=school, accepted_at__isnull=False).of_staff()
    for post in jobs.order_by("starts_on"):
        if post.starts_on <= ends_on:
            ends_on = max(ends_on, post.ends_on or date.max)
    for shared in SharedPerson.objects.of_person(person).filter(employer=school, ends_on__gt=ends_on):
        stop(shared, last_day=max(ends_on - DAY, timezone.localdate()), by=by)


@transaction.atomic
def stop_with_school(shared):
    """Stop sharing someone whose employer has closed, so that another school can share them. A second run does
    nothing."""
    if SharedPerson.objects.of_closed_schools().select_for_update(no_key=True).filter(pk=shared.pk).first():
        stop(shared, last_day=timezone.localdate(), by=None)


@transaction.atomic
def leave_with_school(sharing):
    """Take out a school that has closed, and tell those who may still count on its times. A second run does nothing."""
    shared, sharing = _locked(sharing)
    school = sharing.school
    if shared.schools.of_closed_schools().filter(school=school).update(ends_on=school.closes_on + DAY):
        _record(f"took {school}, which has closed, out of sharing someone", shared, school, by=None)
        emails.school_closed(shared, school)


@transaction.atomic
def charge(shared):
    """Issue a recharge to each school for what took place in the first month that isn't charged yet. Nobody is asked
    again: the schools agreed to the timetable. Return the shared invoices."""
    shared = SharedPerson.objects.locked(shared)
    if not SharedPerson.objects.to_charge().filter(pk=shared.pk).exists():
        return []  # a second run
    found, after = month_to_charge(shared)
    shared.charged_until = after
    shared.save(update_fields=["charged_until"])
    by_school = {}
    for (sharing, route), times in found.items():
        if any(each.net_pence for each in times.values()):  # an invoice of £0.00 would be refused
            by_school.setdefault((sharing.school, route), []).append((sharing, times))
    recharges = Counter(school for school, _ in by_school)
    return [
        _charge(shared, school, parts, after - DAY, is_part=recharges[school] > 1)
        for (school, _), parts in by_school.items()
    ]


def _charge(shared, school, parts, last_day, *, is_part):
    """If it `is_part` of a month, its title gives the first day."""
    first_day = min(each.first_day for _, times in parts for each in times.values())
    when = f"from {first_day.day} {last_day:%B %Y}" if is_part else f"{last_day:%B %Y}"
    items = [
        {"text": _line(shared, time, each), "net_pence": each.net_pence, "vat_pence": each.vat_pence}
        for _, times in parts
        for time, each in times.items()
    ]
    return issue(
        items,
        to=school,
        lender=shared.employer,
        agreed_by={school: parts[-1][0].agreed_by},
        by=shared.shared_by,
        group=shared.group,
        title=f"{shared.job_title}, {when}",
        weights_source="the timetable that both schools agreed",
        used_on=first_day,
        invoiced_on=last_day,
        cfr_code=CFR_CODES.get(shared.work, ""),
        about=label_of(shared),
    )


def _line(shared, time, total):
    schools = len(shared.times[time])
    return f"{time}, {time.place}: {total.in_hours}" + (f", shared by {schools} schools" if schools > 1 else "")


def _locked(sharing):
    shared = SharedPerson.objects.locked(sharing.shared)
    return shared, SharingSchool.objects.for_guard().get(pk=sharing.pk)


def _record(text, shared, school, *, by):
    """History keeps no name, and neither group nor school reads where someone is on which day."""
    history.record(f"{text}: {shared.job_title}", by=by, group=shared.group, school=school, about=shared)
