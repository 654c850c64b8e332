"""Schools swap places on a course, or one gives its place to another. Nothing changes until the other one accepts."""

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from clusters import history
from common import dates
from outbox import actions as outbox
from training.models import Course, Place, Swap
from training.places import actions as places
from training.places.schools import count_by_school
from training.swaps import emails

NOBODY_ELSE = "Every other school has all the places it can have. You can name someone else, or cancel the place."
NO_SESSION_LEFT = "Every session of this course has begun, so the place stays as it is."
SCHOOLS_WAIT = "Schools are waiting for a place. Cancel yours, and the first of them gets it."


def could_take(place):
    """The other schools on the course that can have one place more."""
    course = place.course
    numbers = count_by_school(course.places.not_cancelled().select_related("school"))
    others = [school for school in course.schools() if school != place.school]
    return [school for school in others if course.confirmed_at or numbers[school.pk] < course.places_per_school]


def why_not_offered(place):
    """Why no other school can have `place` any more; empty while one can."""
    return place.why_closed or ("" if place.session or places.takes_people(place.course) else NO_SESSION_LEFT)


@transaction.atomic
def offer(place, to_school, *, session=None, by):
    """Offer `place` to `to_school`: for one of its places in `session`, or for good. Return the Swap. Pressed twice, it
    is offered once.

    Raises ValidationError once the place's session has begun, for a school that isn't on the course or has no place in
    `session`, and for a place to give away while other schools wait for one.
    """
    course = Course.objects.locked(place.course)
    place = Place.objects.for_guard().get(pk=place.pk)
    if problem := why_not_offered(place) or (places.WAITS if place.is_waiting else ""):
        raise ValidationError(problem)
    if to_school == place.school or to_school not in course.schools():
        raise ValidationError(f"Choose another school of {course.for_whom}.")
    if session and not (place.session and course.places.of_school(to_school).filter(session=session).exists()):
        raise ValidationError(f"{to_school} has no place on {dates.day(session.starts_at)} any more. Choose another.")
    if not session and course.queue().exists():
        raise ValidationError(SCHOOLS_WAIT)
    if not session and to_school not in could_take(place):
        raise ValidationError(f"{to_school} has all the places it can have. Choose another school.")
    said = {"place": place, "place_version": place.version, "to_school": to_school, "session": session}
    said["from_school"] = place.school
    if same := Swap.objects.open().filter(**said).first():
        return same
    swap = Swap.objects.create(**said, offered_by=by)
    what = f"asked {to_school} to swap days" if session else f"offered {to_school} a place"
    history.record(f"{what} on “{course}”", by=by, school=place.school, about=course)
    emails.offered(swap, by=by)
    return swap


@transaction.atomic
def accept(swap, *, own=None, by):
    """Accept `swap` for the school to which it was offered: `own` is its place that goes to the other day. Accepted
    twice, it is accepted once. Both schools are told, and the people of a confirmed course.

    Raises ValidationError if the place was changed since or its session has begun, for a school that has all the places
    it may have or has left the group, and for a place to take over while other schools wait for one.
    """
    course = Course.objects.locked(swap.place.course)
    swap = Swap.objects.for_guard().get(pk=swap.pk)
    if swap.accepted_at:
        return swap
    if problem := swap.why_closed or why_not_offered(swap.place):
        raise ValidationError(problem)
    if swap.to_school not in course.schools():
        raise ValidationError(f"{swap.to_school} is no longer in {course.for_whom}.")
    if not swap.session and course.queue().exists():
        raise ValidationError("Schools are waiting for a place, so you can no longer take this one.")
    swap.place.course, day = course, swap.place.session
    if swap.session:
        _change_days(swap, own, by=by)
    else:
        places.hand_over(swap.place, swap.to_school, by=by)
    swap.accepted_at = timezone.now()
    swap.save(update_fields=["accepted_at"])
    emails.accepted(swap, day, by=by)
    return swap


def _change_days(swap, own, *, by):
    theirs, own = swap.place, own and swap.places_in_return().filter(pk=own.pk).first()
    if own is None:
        raise ValidationError(f"Choose one of your places on {dates.day(swap.session.starts_at)}.")
    own.course, theirs.session, own.session = theirs.course, own.session, theirs.session
    if places.why_not_there(theirs) or Place.objects.clashing_with(
        theirs.session, [theirs.person] if theirs.person else []
    ):
        # Who goes for another school, and what else they attend, is that school's own business.
        raise ValidationError(f"{theirs.school} can no longer come on that day. Ask them, or decline this swap.")
    places.save(theirs, own, by=None)  # a sender would see to whom the other school's email went
    for place, other in ((theirs, own), (own, theirs)):
        text = f"swapped days with {other.school} on “{place.course}”, now {place.session}"
        history.record(text, by=by, school=place.school, about=place.course)


@transaction.atomic
def end(swap, *, by):
    """Decline `swap`, or take it back. The other school reads it in its summary. Raises ValidationError once it was
    accepted."""
    if Swap.objects.filter(pk=swap.pk, accepted_at=None, ended_at=None).update(ended_at=timezone.now()):
        outbox.withdraw(about=swap)
        emails.ended(swap, by=by)
        return
    swap.refresh_from_db(fields=["accepted_at", "ended_at"])
    if swap.accepted_at:
        raise ValidationError(swap.why_closed)
