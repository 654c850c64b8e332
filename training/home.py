"""What is to do in training: places to fill in, courses to confirm or cancel, attendance to record."""

from datetime import timedelta

from django.db.models import F, Prefetch
from django.urls import reverse
from django.utils import timezone

from clusters.models import Membership
from clusters.permissions.roles import BUDGET_HOLDERS, roles_for, roles_of
from clusters.permissions.table import WHO_MAY, Permission
from clusters.schools.models import school_names
from common.diary import Entry
from common.todo import AT_MOST, ToDo, soonest, soonest_by
from common.wording import count
from training.models import Course, Event, Place, Session, Swap

AHEAD = timedelta(days=7)
"""How long before the decision date a course is shown."""

HOSTING, GOING, WAITING, INVITED = "Hosting", "Going", "On the waiting list", "You can book"
"""What a diary says of a session."""


def waiting_for(user):
    """The first ToDos of `user` in training."""
    run = Course.objects.run_by(user)
    return soonest([*_places(user), *_swaps(user), *_courses(run), *_attendance(run), *_schools(user)])


def diary(user, *, at_most=AT_MOST):
    """An Entry for each day of the next sessions in which the person has a place, or that their school hosts, and for
    each event for which they can book."""
    states, hosts = _states_of(user), roles_of(user).places_with("school", BUDGET_HOLDERS)
    for_permission = "course__other_groups", Prefetch("course__places", Place.objects.only("course", "school"))
    sessions = Session.objects.in_diary(list(states), hosts=hosts).prefetch_related(*for_permission)
    own = ("uid", "starts_at", "ends_at", "days", "room", "event__session")
    of_course = ("course__title", "course__commissioned_by", "course__group__authority")
    for session in sessions.only(*own, *of_course, *school_names("host_school"))[:at_most]:
        may_see = user.has_perm(Permission.COURSE_VIEW, session.course)
        url = session.get_absolute_url() if may_see else reverse("training:list")
        if hasattr(session, "event"):
            url = reverse("training:event", args=[session.course_id])
        state = HOSTING if session.host_school_id in hosts else states[session.pk]
        kind = "yes" if state in (HOSTING, GOING) else "info"
        for day in session.each_day():
            if not day.has_begun:
                yield Entry(str(session.course), url, day.starts_at, day.in_short, state, kind)


def places_to_pass_on(post):
    """The places on courses to come that the person of `post` has for its school. One at an event is their own."""
    places = Place.objects.of_person(post.user).of_school(post.school).held().select_related("course")
    return places.filter(course__event=None, session__starts_at__gt=timezone.now()).order_by("session__starts_at")


def _states_of(user):
    """{session's id: what the diary says of it} where the person is invited, waits for a place or has one."""
    now = timezone.now()
    events = Event.objects.published().inviting(user).filter(session__ends_at__gt=now)
    tickets = user.tickets.confirmed().filter(event__session__ends_at__gt=now)
    places = Place.objects.of_person(user).held().filter(session__ends_at__gt=now).order_by()
    return {
        **dict.fromkeys(events.values_list("session", flat=True), INVITED),
        **{session: GOING if place else WAITING for session, place in tickets.values_list("event__session", "place")},
        **dict.fromkeys(places.values_list("session", flat=True), GOING),
    }


def from_decision(decision, user):
    """(course, what it is, its state) of each course that comes from `decision` and that `user` may see."""
    courses = Course.objects.where(user, may=Permission.COURSE_VIEW).filter(decision=decision).with_numbers()
    for course in courses.order_by("pk"):
        yield course, f"Training from {course.provider}", course.status[0]


def _places(user):
    """Places of the person's schools without a name or a session: of confirmed courses, due when the session begins,
    and those that came from the waiting list a few days ago."""
    places = Place.objects.where(user, may=Permission.PLACE_RESERVE).to_fill_in()
    places = places.select_related("course", "school", "session")
    places = places.only("course__title", "course__confirmed_at", "session__starts_at", *school_names("school"))
    waiting = {}
    for place in places.order_by(F("session__starts_at").asc(nulls_last=True), "pk"):
        waiting.setdefault((place.course, place.school), []).append(place)
    for (course, school), those in waiting.items():
        first, detail = those[0], f"{school.short_name} has {count(len(those), 'place')}"
        due = course.confirmed_at and first.session and first.session.starts_at
        url = f"{reverse('training:names', args=[course.pk])}?school={school.pk}"
        yield ToDo(f"{course}: who’s going?", detail, "Choose", url, due or None, school)


def _swaps(user):
    """Places that other schools offer to the person's."""
    books = WHO_MAY[Permission.PLACE_RESERVE]
    schools = roles_for(user, books).places_with("school", books)
    for swap in Swap.objects.open().filter(to_school__in=schools).for_listing()[:AT_MOST]:
        text = f"{swap.place.course}: {'swap days' if swap.session_id else 'take a place'}?"
        yield ToDo(
            text, f"{swap.from_school.short_name} asks", "Reply", swap.get_absolute_url(), about=swap.from_school
        )


def _schools(user):
    """Schools that ask the person, as business manager of their cluster, to book their training."""
    asking = Membership.objects.where(user, may=Permission.TRAINING_BOOK_FOR).asking_for_training_help()
    for each in asking.for_listing()[:AT_MOST]:
        text, url = f"Book training for {each.school.short_name}?", reverse("training:book_for", args=[each.pk])
        yield ToDo(text, str(each.group), "Answer", url, about=each.group, since=each.training_help_asked_at)


def _courses(run):
    """Courses that the person has to `run`, shortly before their decision date and after it."""
    courses = run.undecided(by=timezone.localdate() + AHEAD)
    courses = courses.select_related("group").only("title", "decide_on", "group__name").with_end()
    for course in courses.order_by(*soonest_by("decide_on"))[:AT_MOST]:
        text, group = f"{course}: {'did it take place' if course.is_over else 'is it going ahead'}?", course.group
        yield ToDo(text, str(group), "Decide", course.get_absolute_url(), course.decide_on, group)


def _attendance(run):
    """Sessions of the person's courses that have begun and where someone's attendance or result isn't recorded yet."""
    sessions = Session.objects.to_mark().filter(course__in=run.values("pk"))
    sessions = sessions.select_related("course__group").only("ends_at", "course__title", "course__group__name")
    for session in sessions.order_by("ends_at", "pk")[:AT_MOST]:
        text, url = f"{session.course}: who came?", reverse("training:attendance", args=[session.pk])
        if not session.lacks_marks:
            text, url = f"{session.course}: who passed?", reverse("training:results", args=[session.pk])
        yield ToDo(text, str(session.course.group), "Record", url, session.ends_at, session.course.group)
