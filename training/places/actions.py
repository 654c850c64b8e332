"""A school's places on a course: reserve them, say who takes them, and cancel them.

A school on the waiting list has said already that it wants the place. So a place that comes free is given to the first
school waiting, which is told at once and may still cancel free for three school days, unless it only gets back what it
cancelled too late.
"""

import copy
from collections import Counter

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import F
from django.utils import timezone

from accounts.models import User
from clusters import history
from clusters.models import Post, School
from clusters.permissions.roles import roles_of
from common import constraints, dates, editing
from common.wording import count
from training.costs.actions import invoice_of
from training.models import Course, Session
from training.places import emails
from training.places.models import Place, last_day_to_cancel
from training.places.schools import count_by_school, school_that_sends, schools_that_send

HAS_BEGUN = "Every session of this course has begun, so no more places can be reserved."
CAME_FREE = "A place has just come free, so you haven’t joined the waiting list. You can take the place now."
WAITS = "The school is on the waiting list. You can name someone once it has the place."


@transaction.atomic
def reserve(course, school, *, number=1, session=None, only_waits=False, by):
    """Reserve `number` places on `course` for `school`, as many as are left; for the others it joins the waiting list.
    Return the new places, those that it has first.

    They go into `session`; without one into the only session there is, or into none yet. Raises ValidationError for a
    school from outside the group, more places than a school may have, and a session without so much room. Also
    if it `only_waits` and a place has come free: it would have no time to turn that down.
    """
    course = Course.objects.locked(course)
    _refuse_unless_reservable(course, school, number)
    now, held = timezone.now(), min(number, counted(course).left)
    if held and only_waits:
        raise ValidationError(CAME_FREE)
    session = _with_room(session, held) if session and held else _only_session(course, held)
    places = [Place(course=course, school=school, asked_at=now, asked_by=by) for _ in range(number)]
    for place in places[:held]:
        place.reserved_at, place.session = now, session
    Place.objects.bulk_create(places)
    _stop_charging(course, places[:held])
    reserved = f"reserved {count(held, 'place')}" if held else ""
    waits = f"joined the waiting list for {count(number - held, 'place')}" if number > held else ""
    what = " and ".join(filter(None, [reserved, waits]))
    _record(f"{what} on “{course}” for {school}", course, school, by=by)
    emails.reserved(course, school, what, by=by)
    if held:
        emails.changed_since_shared(course, f"{school} {reserved}", by=by)
    return places


@transaction.atomic
def take(course, *, only_waits=False, by):
    """Reserve a place on `course` for `by`, who sits in its group for a school; return it. A second press does nothing.

    Whoever waited and has a place now takes it by asking again. Raises ValidationError as `reserve` and `name` do.
    """
    course = Course.objects.locked(course)
    place = course.places.not_cancelled().asked_for_themselves(by, schools_that_send(by, course)).first()
    if place is None:
        place = reserve(course, school_that_sends(by, course), only_waits=only_waits, by=by)[0]
    if place.is_waiting or place.person == by:
        return place
    place.person = by
    return name(place, by=by)[0]


@transaction.atomic
def stop_waiting(course, *, by):
    """Take the place that `by` asked for themselves off the waiting list of `course`.

    Raises ValidationError if none waits: it may have moved up.
    """
    course = Course.objects.locked(course)
    place = course.places.waiting().asked_for_themselves(by, schools_that_send(by, course)).first()
    if place is None:
        raise ValidationError("You’re no longer on the waiting list. Your school may have the place now.")
    cancel(place, by=by)


@transaction.atomic
def fill_in(course, school, places, *, by):
    """Save who takes each of the `places` of `school` on `course`, as `name` does. Those that are new are reserved.

    Raises ValidationError also if fewer are left.
    """
    course = Course.objects.locked(course)
    new = [place for place in places if not place.pk]
    if len(new) > (left := counted(course).left):
        raise ValidationError(f"Places left: {left}. Name that many more people, and join the waiting list for others.")
    reserved = reserve(course, school, number=len(new), by=by) if new else []
    for place, wanted in zip(reserved, new, strict=True):
        place.person, place.typed_name, place.job = wanted.person, wanted.typed_name, wanted.job
        place.session = wanted.session or place.session
    filled = [place for place in places if place.pk] + reserved
    return name(*filled, by=by) if filled else filled


@transaction.atomic
def name(*places, by):
    """Save who takes each of `places` and in which session, as they carry them; return them. Two can change places with
    each other. The people of a confirmed course are told.

    Raises common.editing.Overtaken if a colleague changed one since it was read, and ValidationError once its session
    has begun, for someone from another school, for a full session, and for someone who has a place on the course or
    is in another session at that time.
    """
    course = Course.objects.locked(places[0].course)
    before = save(*places, by=by)
    if course.confirmed_at:
        emails.sessions_left(before, places, by=by)
    for place in places:
        when = f", {place.session}" if place.session else ""
        text = f"named {place.who or 'nobody'} for a place on “{course}”{when}"
        history.record(text, by=by, school=place.school, about=course)  # the group needn't know who
    return places


def save(*places, by):
    """Save `places` of one course as they carry their people and sessions, and tell the people if the course is
    confirmed. Two can change with each other. Return them as they were. The caller has locked the course."""
    before = [editing.claim(place, seen=place.version) for place in places]
    for place, was in zip(places, before, strict=True):
        if was.why_closed:
            raise ValidationError(was.why_closed)
        if was.is_waiting:
            raise ValidationError(WAITS)
        _refuse_strangers(place)
    Place.objects.filter(pk__in=[place.pk for place in places]).update(person=None, session=None)
    wanted = Counter(place.session for place in places if place.session)
    sessions = {session: _with_room(session, number) for session, number in wanted.items()}
    for place in places:
        place.session = sessions.get(place.session)
        if place.person and place.session:
            refuse_clashes(place.session, [place.person])
        with constraints.checked(Place):
            place.save()
    if places and places[0].course.confirmed_at:
        emails.named(before, places, by=by)
    else:
        emails.named_before_confirmation(before, places, by=by)
    return before


def put_into_only_session(course):
    """Put the places that were reserved before `course` had a session into the only one that it has ever had, if they
    fit. Whoever is in another session then is left for their school. The caller's transaction has locked the course."""
    places = course.places.held().without_session()
    if course.sessions.count() == 1 and (session := _only_session(course, places.count())):
        busy = [place.person_id for place in Place.objects.clashing_with(session, places.values("person"))]
        with constraints.checked(Place):
            places.exclude(person__in=busy).update(session=session, version=F("version") + 1)


def hand_over(place, school, *, by):
    """Let `school` have `place` from now on: it says who goes, and pays. Whoever was to come is told not to. The
    caller's transaction has locked the course. Raises ValidationError if `school` has all the places it may have."""
    course, before = place.course, copy.copy(place)
    _refuse_too_many(course, school, 1)
    place.school, place.asked_by, place.version = school, by, place.version + 1
    place.asked_at = place.reserved_at = timezone.now()
    place.also_free_until = None
    place.person, place.typed_name, place.job = None, "", ""
    place.save()
    _record(f"took a place on “{course}” over from {before.school}", course, school, by=by)
    emails.changed_since_shared(course, f"{school} took a place over from {before.school}", by=by)
    emails.handed_over(before, school)


@transaction.atomic
def cancel(place, *, by):
    """Cancel `place`, or leave the waiting list. The first school waiting gets it and is told. Return the place, which
    `still_pays` if it was cancelled too late and nobody has taken it. If a school turns down a place that another had
    cancelled too late, that one pays for it again.

    Raises ValidationError once its session has begun, if it was cancelled before, and for its person once they have
    left the school.
    """
    course = Course.objects.locked(place.course)
    before = Place.objects.for_guard().get(pk=place.pk)
    if refusal := why_not_cancelled(before, by=by):
        raise ValidationError(refusal)
    place = copy.copy(before)
    place.cancelled_at, place.still_pays = timezone.now(), not before.is_free_to_cancel
    place.session, place.person, place.typed_name, place.job = None, None, "", ""
    place.version += 1
    place.save()
    what = "cancelled a place" if before.is_held else "left the waiting list"
    _record(f"{what} on “{course}” for {place.school}", course, place.school, by=by)
    late = Place.objects.filter(pk=before.instead_of_id) if before.can_be_turned_down else Place.objects.none()
    late.update(still_pays=True)
    is_taken = bool(fill_from_waiting_list(course, given_back=before, by=by))
    if pays_again := late.paid().for_guard().first():
        _record(f"charged {pays_again.school} again for a place on “{course}”", course, pays_again.school, by=None)
        emails.pays_again(pays_again)
    place.refresh_from_db(fields=["still_pays"])
    emails.cancelled(before, what, still_pays=place.still_pays, is_taken=is_taken, by=by)
    if before.is_held and not place.still_pays:
        emails.changed_since_shared(course, f"{place.school} {what}", by=by)
        if course.confirmed_at and not is_taken and gives_time_to_cancel(course) and _can_add_days(course):
            _let_others_cancel(course, place.school)
        if not (is_taken or pays_again) and is_short(course) and not invoice_of(course):
            emails.late_places_cost_more(course)
    return place


def why_not_cancelled(place, *, by):
    """Why `by` can't cancel `place`; empty if they can. A leaver stays named until `remove_leaver` has run."""
    has_left = by and by == place.person and place.school_id not in roles_of(by).jobs
    if has_left and Place.objects.of_leavers().filter(pk=place.pk).exists():
        return f"You’ve left {place.school}, so it decides who takes this place."
    return place.why_closed


def _can_add_days(course):
    """After the last free day, only the cancellation that takes `course` below its minimum gives others more days to
    cancel. If it fell short before, no place may have been reserved since that day. Otherwise two schools could keep
    giving them to each other."""
    if timezone.localdate() <= course.free_until:
        return True
    is_repeat = course.fell_short_at and course.places.filter(reserved_at__date__gt=course.free_until).exists()
    return not is_repeat and course.places.paid().count() == course.minimum - 1


def _let_others_cancel(course, school):
    """`school` has left a confirmed `course` short of its minimum, so the others can cancel free for some days. It's
    told too if another school has given it the same days."""
    held, last_day = course.places.held().exclude(session__starts_at__lte=timezone.now()), last_day_to_cancel(course)
    Course.objects.filter(pk=course.pk).update(fell_short_at=timezone.now())
    held.exclude(school=school).keep_free_until(last_day)
    free = held.filter(also_free_until__gte=last_day)
    emails.fell_short(course, {place.school for place in free.by_school()}, max(last_day, course.free_until))


def cancel_with_school(place):
    """Free the place of a school that has closed, if it can still be cancelled."""
    if not place.why_closed and takes_people(place.course):
        cancel(place, by=None)


@transaction.atomic
def remove_leaver(place):
    """Let the school name someone else for `place`, whose person has left it. A second run does nothing."""
    Course.objects.locked(place.course)
    if before := Place.objects.of_leavers().for_guard().filter(pk=place.pk).first():
        Place.objects.filter(pk=place.pk).update(person=None, job="", version=F("version") + 1)
        before.version += 1
        text = f"took {before.person}, who won’t be at the school, off a place on “{before.course}”"
        history.record(text, by=None, school=before.school, about=before.course)
        emails.person_left(before)


def fill_from_waiting_list(course, *, given_back=None, by):
    """Move schools up while places are left, in the caller's transaction with the course locked. Return the places.
    A school that only gets the place that it has just `given_back` has no more time to cancel than it had."""
    if not takes_people(course):
        return []
    moved_up = list(course.queue().select_related("school")[: counted(course).left])
    last_day = moved_up and last_day_to_cancel(course)
    for place in moved_up:
        place.course, place.session = course, _only_session(course, 1)
        place.reserved_at, place.version = timezone.now(), place.version + 1
        if given_back and place.school and place.school == given_back.school:
            place.also_free_until = given_back.also_free_until
        elif not course.places.of_school(place.school).cancelled_late().exists():
            place.also_free_until = last_day
        place.save()
        _record(f"moved {place.school} up from the waiting list of “{course}”", course, place.school, by=None)
    _stop_charging(course, moved_up)
    emails.moved_up(course, moved_up)
    for school in dict.fromkeys(place.school for place in moved_up):
        emails.changed_since_shared(course, f"{school} moved up from the waiting list", by=None)
    return moved_up


def _refuse_unless_reservable(course, school, number):
    if course.group.why_closed:
        raise ValidationError(course.group.why_closed)
    if not course.opened_at:
        raise ValidationError("This course is being prepared. You can reserve places once it is open.")
    if not takes_people(course):
        raise ValidationError(HAS_BEGUN)
    if school not in course.schools():
        raise ValidationError(f"{school} isn’t in {course.for_whom}, so it can’t reserve places.")
    _refuse_too_many(course, school, number)


def _refuse_too_many(course, school, number):
    """Raise ValidationError where `school` would have more than each is promised. Once the course is confirmed, they
    can have whatever is left, or wait for it."""
    has = count_by_school(course.places.not_cancelled().select_related("school"))[school.pk]
    allowed = max(course.places_per_school - has, 0)
    if number > allowed and not course.confirmed_at:
        more = f"{allowed} more" if allowed else "no more"
        raise ValidationError(f"{school} can reserve {more}: each school can have {course.places_per_school}.")


def _refuse_strangers(place):
    """Locks the person, so that two courses that name them at the same moment ask one after the other."""
    if place.person:
        User.objects.select_for_update(no_key=True).get(pk=place.person_id)
    if refusal := why_not_there(place):
        raise ValidationError({"person": refusal})


def why_not_there(place):
    """Why the person of `place` can't go for its school; empty if they can, or if it has none."""
    if place.person is None:
        return ""
    posts = Post.objects.filter(school=place.school, user=place.person)
    if not posts.current().exists():
        return f"{place.person} doesn’t have a role at {place.school}. Choose someone who does."
    if place.session and not posts.still_there_on(timezone.localdate(place.session.starts_at)).exists():
        goes_on = School.objects.going_on().filter(pk=place.school_id)
        return f"{place.person} will have left by then. Choose someone else." if goes_on.exists() else ""
    return ""


def refuse_clashes(session, people):
    """Raise ValidationError if one of `people` is in another session on any day of `session`."""
    if clash := next(iter(Place.objects.clashing_with(session, people)), None):
        problem = f"{clash.person} is in another session at that time. Choose someone else or another session."
        raise ValidationError(problem, code="person")


def counted(course):
    """`course` with its numbers as they are now, and with `room_ahead`."""
    course = Course.objects.with_numbers().get(pk=course.pk)
    if course.begins_at and course.begins_at <= timezone.now():
        course.take_numbers_from(list(course.sessions.for_listing()), list(course.places.not_cancelled()))
    return course


def can_be_passed_on(place):
    """Whether a school that waits would get `place` if it were cancelled."""
    course = place.course
    return course.queue().exists() and takes_people(course) and (counted(course).room_ahead or 0) >= 0


def takes_people(course):
    """Whether some session lies ahead, or there is none yet."""
    sessions = course.sessions.not_cancelled()
    return sessions.open().exists() or not sessions.exists()


def _with_room(session, number):
    """`session` as it is now. Raises ValidationError if `number` more places don't go into it."""
    session = Session.objects.for_guard().get(pk=session.pk)
    if session.why_closed:
        raise ValidationError({"session": f"{session.why_closed} Choose another."})
    if number > session.room_left:
        left = count(session.room_left, "place") if session.room_left else "no places"
        problem = f"The session on {dates.moment(session.starts_at)} has {left} left. Choose another, or decide later."
        raise ValidationError({"session": problem})
    return session


def _only_session(course, number):
    """The session of a course that has one, if `number` places still go into it."""
    sessions = list(course.sessions.for_listing()[:2])
    is_possible = len(sessions) == 1 and not sessions[0].has_begun and number <= sessions[0].room_left
    return sessions[0] if is_possible else None


def _stop_charging(course, taken):
    """For each of the places `taken`, one that was cancelled too late is no longer paid for: the same school's, or else
    the one that was cancelled first."""
    late = list(course.places.cancelled_late().order_by("cancelled_at", "pk")) if taken else []
    for place in taken:
        place.instead_of = next((each for each in late if each.school_id == place.school_id), None)
        late = [each for each in late if each != place.instead_of]
    for place, first in zip([place for place in taken if not place.instead_of], late, strict=False):
        place.instead_of = first
    instead = [place for place in taken if place.instead_of]
    Place.objects.bulk_update(instead, ["instead_of"])
    Place.objects.filter(pk__in=[place.instead_of_id for place in instead]).update(still_pays=False)


def _record(text, course, school=None, *, by):
    history.record(text, by=by, group=course.group, school=school, about=course)


def gives_time_to_cancel(course):
    """Whether `course`, once confirmed, has so few people that schools can cancel free for some days. A place that is
    on an invoice is free only once that is changed too."""
    return is_short(course) and takes_people(course) and not invoice_of(course)


def is_short(course):
    """Whether a place costs more than schools were told it would at most."""
    return bool(course.net_pence) and course.places.paid().count() < course.minimum
