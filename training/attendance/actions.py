"""Record who came to a session of a course."""

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from accounts.models import User
from clusters import history
from clusters.models import Post
from common import constraints, dates
from common.wording import count
from outbox import actions as outbox
from training.costs.actions import ATTENDED
from training.helpers.emails import who_books
from training.models import Course, Feedback, Session
from training.places.actions import fill_from_waiting_list
from training.places.emails import changed_since_shared
from training.places.models import Place
from training.qualifications import actions as qualifications

OWN_PLACE = "You can’t record that you attended yourself. Ask another organiser, or the governance officer."


@transaction.atomic
def record_attendance(session, marks, *, by):
    """Keep who came: `marks` is {place: (Place.Attendance, the name of someone who came for an unnamed place)}. Other
    places stay as they are. Whoever came without being in `session` is put into it. Return the new qualifications.

    Whoever attended gets the qualification that the course awards, unless it has a pass mark; a correction takes it
    back. Raises ValidationError before the last day of the session, for someone who attended without a name, and where
    `by` says that they attended.
    """
    course = Course.objects.locked(session.course)
    session = Session.objects.for_guard().get(pk=session.pk)
    if session.cancelled_at or not session.is_on_last_day:
        raise ValidationError(f"You can record who came from {dates.moment(session.marked_from)}.")
    if _take_in(session, [place.pk for place, (mark, _) in marks.items() if mark == Place.Attendance.ATTENDED]):
        fill_from_waiting_list(course, by=by)  # they may have left room in a later session
    places = [place for place in session.places.for_listing() if place in marks]
    came_before = _who_came(places)
    changed = [place for place in places if _mark(place, *marks[place], by)]
    if _who_came(places) != came_before:
        changed_since_shared(course, "Attendance changed", split=ATTENDED, by=by)
    if changed:
        came = count(session.places.attended().count(), "person", "people")
        text = f"recorded that {came} came to “{course}” on {dates.moment(session.starts_at)}"
        history.record(text, by=by, group=course.group, about=course)
    awarded = [qualifications.award_or_withdraw(place, by=by) for place in changed]
    return [qualification for qualification in awarded if qualification]


@transaction.atomic
def record_stand_in(place, *, name, by):
    """Keep that the person called `name` attended instead of whoever was named for `place`, and gets what the course
    awards instead of them: on their own record, if `_person_called` finds them.
    Raises what `record_attendance` does."""
    course = Course.objects.locked(place.course)
    place, name = course.places.for_listing().get(pk=place.pk), " ".join(name.split())
    before = place.name_alone
    if before == name:  # a second press, or they came after all
        record_attendance(place.session, {place: (Place.Attendance.ATTENDED, "")}, by=by)
        return
    record_attendance(place.session, {place: (Place.Attendance.ABSENT, "")}, by=by)
    Feedback.objects.filter(place=place, place_passed_on_at=None).update(first_author=place.person)
    Feedback.objects.filter(place=place).update(place_passed_on_at=timezone.now())
    with constraints.checked(Place):
        course.places.filter(pk=place.pk).update(person=_person_called(name, place), typed_name="", job="")
    record_attendance(place.session, {place: (Place.Attendance.ATTENDED, name)}, by=by)
    text = f"recorded that {name} came to “{course}” instead of {before}"
    history.record(text, by=by, school=place.school, about=course)
    outbox.tell(f"{by} {text}", to=who_books([place.school]), about=course, by=by)


@transaction.atomic
def record_everyone(session, *, by):
    """Record that everyone named for `session` attended of whom nothing is recorded yet, but not `by`. Return how many
    they are. Raises ValidationError before the session begins."""
    unmarked = [place for place in session.places.for_listing() if place.is_named and not place.attendance]
    marks = {place: (Place.Attendance.ATTENDED, "") for place in unmarked if not place.is_of(by)}
    record_attendance(session, marks, by=by)
    return len(marks)


def _who_came(places):
    return [place for place in places if place.attendance == Place.Attendance.ATTENDED]


def _take_in(session, ids):
    """Move the places with `ids` into `session`, raising its capacity if needed: these people did come. Return how
    many were moved."""
    others = Place.objects.that_may_come_to(session).exclude(session=session).filter(pk__in=ids)
    if (more := others.count()) > session.room_left:
        Session.objects.filter(pk=session.pk).update(capacity=session.capacity + more - session.room_left)
    with constraints.checked(Place):
        return others.update(session=session)


def _person_called(name, place):
    """The one person called `name` at the school of `place`. None also if they have another place on the course or at
    that time: nobody can be named for both."""
    staff = Post.objects.current().filter(school=place.school)
    known = User.objects.filter(pk__in=staff.values("user"), name__iexact=name)
    others = (Place.objects.during(place.session) | Place.objects.filter(course=place.course)).exclude(pk=place.pk)
    return known[0] if len(known) == 1 and not others.filter(person=known[0]).exists() else None


def _mark(place, attendance, name, by):
    """Keep the attendance of one place; whether that changed something."""
    if attendance == place.attendance and (place.is_named or not name):
        return False
    if not place.is_named:
        place.typed_name = " ".join(name.split())
    if attendance == Place.Attendance.ATTENDED:
        if not place.is_named:
            raise ValidationError(f"Enter who came for {place.school}.")
        if place.is_of(by):
            raise ValidationError(OWN_PLACE)
    if attendance == Place.Attendance.ABSENT:
        place.result = None
    place.attendance, place.marked_at, place.marked_by = attendance, timezone.now(), by
    place.version += 1
    place.save()
    return True
