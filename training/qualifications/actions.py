"""Qualifications that courses award, and reminders to renew them."""

import calendar
from datetime import date, timedelta
from functools import partial

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from clusters import history
from clusters.models import Qualification
from clusters.qualifications import actions as qualifications
from common import dates
from common.wording import comparable, count
from outbox.models import label_of
from training.models import Course
from training.qualifications import emails
from training.qualifications.models import EARLY, LAST, Certificate, RenewalReminder, posts_taken_up

OWN = "You can’t enter your own qualification. Ask another head teacher or business manager at your school."
OWN_RESULT = "You can’t enter your own result. Ask someone else who runs the course."
AWARD_FIELDS = ["award", "provider", "renew_after_months", "pass_mark"]
"""The fields of a course that decide who gets which qualification."""


def award_or_withdraw(place, *, by):
    """Award the qualification of its course to whoever passed at `place`, and tell them; withdraw it if they didn't
    after all. Return a new qualification, or None. Call it in the action's transaction."""
    course, source = place.course, label_of(place)
    if not place.has_passed:
        given = Qualification.objects.filter(source=source)
        for qualification in given.select_for_update():
            emails.withdrawn(qualification, place, by=by)
        delete(given)
        return None
    if not course.award or Qualification.objects.filter(source=source).exists():
        return None
    if not place.person:
        holder = {"name": place.typed_name, "job": place.job, "school": place.school}
    elif place.person.posts.current().of_staff().filter(school=place.school).exists():
        holder = {"user": place.person}
    else:  # it counts for the school that sent its governor, who may work at another
        holder = {"user": place.person, "school": place.school}
    qualification = Qualification.objects.create(**_award_at(place), source=source, **holder)
    emails.awarded(qualification, place, by=by)
    return qualification


def _award_at(place):
    course, awarded_on = place.course, dates.in_london(place.session.ends_at).date()
    renew_by = months_later(awarded_on, course.renew_after_months) if course.renew_after_months else None
    return {"title": course.award, "awarded_by": course.provider, "awarded_on": awarded_on, "renew_by": renew_by}


def _remind_afresh(pk, renew_by):
    """Forget the reminders of the qualification `pk`, if `renew_by` isn't the day that they were about."""
    RenewalReminder.objects.filter(qualification=pk).exclude(qualification__renew_by=renew_by).delete()


def update_from_course(before, course, *, by):
    """Update the qualifications that `course` awarded to match it, in the caller's transaction. Raises
    ValidationError for a change that would take any away, and for whoever attended it themselves."""
    if all(getattr(before, name) == getattr(course, name) for name in AWARD_FIELDS):
        return
    places = list(course.places.attended().for_listing())
    awarded = awarded_at(places)
    if any(place.is_of(by) for place in places):
        raise ValidationError("You attended this course, so someone else must change its qualification or provider.")
    if awarded and course.pass_mark != before.pass_mark:
        raise ValidationError({"pass_mark": "People already have the qualification, so the pass mark can’t change"})
    if awarded and not course.award:
        raise ValidationError({"award": "People already have this qualification. Enter its name"})
    is_newly_awarded = not before.award or course.pass_mark != before.pass_mark
    for place in places:
        place.course = course
        if place in awarded:
            award = _award_at(place)
            same = Qualification.objects.filter(pk=awarded[place].pk)
            if same.select_for_update(no_key=True).exists():  # lock it before its reminders, as `remove` does
                _remind_afresh(awarded[place].pk, award["renew_by"])
                same.update(**award)
        elif is_newly_awarded and (not place.person or place.person.is_active):
            award_or_withdraw(place, by=by)


@transaction.atomic
def correct_name(place, *, name, by):
    """Correct the spelling of the name that was typed for `place`, also on the qualification, and tell the school.
    Raises ValidationError for one's own name."""
    course = Course.objects.locked(place.course)
    place = course.places.for_listing().get(pk=place.pk)
    before, name, was_own = place.typed_name, " ".join(name.split()), place.is_of(by)
    if not before or before == name:
        return
    place.typed_name = name
    if was_own or place.is_of(by):
        raise ValidationError(OWN_RESULT)
    place.version += 1
    place.save()
    Qualification.objects.filter(source=label_of(place)).update(name=name)
    history.record(f"corrected “{before}” to “{name}” on “{course}”", by=by, school=place.school, about=course)
    emails.name_corrected(place, before, by=by)


def awarded_at(places):
    """{place: the qualification that its person got there}."""
    by_source = {label_of(place): place for place in places}
    held = Qualification.objects.filter(source__in=by_source).select_related("certificate")
    return {by_source[each.source]: each for each in held}


@transaction.atomic
def enter(session, entered, *, by):
    """Keep results and certificates of people who attended `session`. `entered` is {place: what is new of its "result"
    in per cent, the "number" of the certificate and its "file", a checked upload}.

    Whoever reaches the pass mark gets the qualification, and is told; a correction takes it back. Raises
    ValidationError for one's own result, and for the certificate of someone who hasn't passed.
    """
    course = Course.objects.locked(session.course)
    awarded, files = {}, {}
    for place in session.places.attended().for_listing():
        if not (new := entered.get(place)):
            continue
        if place.is_of(by):
            raise ValidationError(OWN_RESULT)
        if "result" in new:
            _keep_result(place, new["result"], by=by)
        awarded[place] = Qualification.objects.select_for_update(no_key=True).filter(source=label_of(place)).first()
        if new.get("number") or new.get("file"):
            if awarded[place] is None:
                if place.has_passed and course.award:
                    raise ValidationError(f"The school has deleted the qualification of {place.who}. Leave them out.")
                raise ValidationError(f"{place.who} hasn’t passed, so there is no certificate yet.")
            files[place] = new.get("file")
        if "number" in new and awarded[place]:
            awarded[place].number = new["number"]
            awarded[place].save()
    for place, file in files.items():
        if file:
            attach(file, awarded[place], by=by)
    if entered:
        people = count(len(entered), "person", "people")
        history.record(f"entered what {people} achieved on “{course}”", by=by, group=course.group, about=course)


def _keep_result(place, result, *, by):
    if result == place.result:
        return  # a list is pasted again once it has the certificates' numbers
    had_passed = place.has_passed
    place.result, place.version = result, place.version + 1
    place.save()
    # Another mark doesn't bring back a qualification that was deleted.
    newly_awarded = place.has_passed != had_passed and award_or_withdraw(place, by=by)
    if result is not None and not newly_awarded:
        emails.result(place, by=by)


@transaction.atomic
def keep(qualification, file=None, *, school, by):
    """Save a qualification that `school` enters or corrects for someone who works there, with a new `file` of the
    certificate, a checked upload. Raises ValidationError for one's own."""
    qualification.name = " ".join(qualification.name.split())
    qualification.title = " ".join(qualification.title.split())
    if qualification.user == by or (qualification.name and comparable(qualification.name) == comparable(str(by))):
        raise ValidationError(OWN)
    if qualification.pk:  # saving would bring back one that someone has just deleted
        before = Qualification.objects.select_for_update(no_key=True).get(pk=qualification.pk)
        if before.user_id != qualification.user_id:  # the wrong person was reminded
            RenewalReminder.objects.filter(qualification=before).delete()
    _remind_afresh(qualification.pk, qualification.renew_by)
    qualifications.record(qualification, school=school, by=by)
    if file:
        attach(file, qualification, by=by)
    return qualification


@transaction.atomic
def remove(qualification, *, school, by):
    """Delete a qualification that `school` entered."""
    same = Qualification.objects.filter(pk=qualification.pk)
    if same.select_for_update().exists():
        history.record(f"deleted a qualification of {qualification.holder}", by=by, school=school)
        delete(same)


def attach(file, qualification, *, by):
    """Keep the checked upload `file` as the certificate of `qualification`, in place of the one it had. Call it in the
    action's transaction."""
    _delete_files(Certificate.objects.filter(qualification=qualification))
    Certificate.store(file, by=by, qualification=qualification)


def delete(those):
    """Delete the qualifications of a queryset, with their files, in the caller's transaction."""
    _delete_files(Certificate.objects.filter(qualification__in=those))
    those.delete()


def _delete_files(certificates):
    for certificate in certificates:
        transaction.on_commit(partial(certificate.file.storage.delete, certificate.file.name))
    certificates.delete()


def months_later(day, months):
    """The same day `months` later; the last of the month where it has no such day."""
    year, month = divmod(day.year * 12 + day.month - 1 + months, 12)
    return date(year, month + 1, min(day.day, calendar.monthrange(year, month + 1)[1]))


@transaction.atomic
def remind(qualification):
    """Remind whoever holds `qualification`, and the head teacher and business manager of their school, to renew it.
    Once in each round; a school that they join after the last is told then."""
    Qualification.objects.select_for_update(no_key=True).get(pk=qualification.pk)
    if RenewalReminder.objects.due().filter(pk=qualification.pk).exists():
        is_last = qualification.renew_by <= timezone.localdate() + timedelta(days=LAST)
        reminder, is_new = qualification.renewal_reminders.get_or_create(days_ahead=LAST if is_last else EARLY)
        if is_new:
            emails.renewal(qualification)
        else:
            emails.renewal_at_new_schools(qualification, posts_taken_up(qualification.user, since=reminder.sent_at))
            reminder.sent_at = timezone.now()
            reminder.save()
