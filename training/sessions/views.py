"""Pages on which whoever runs a course adds, moves and cancels its sessions."""

import copy

from clusters.permissions.guard import requires
from clusters.permissions.table import Permission
from common import dates
from common.pages import HAS_CHANGED, checksum, form_page
from meetings.terms import closures
from resources.bookings.views import room_page
from training.costs.actions import invoice_of
from training.costs.views import days_to_cancel
from training.forms import CancelForm, ChangeSessionForm, SessionForm
from training.models import Course, Session
from training.sessions import actions


@requires(Permission.COURSE_RUN, on=Course)
def add_session(request, course):
    """Add a time at which the course is given. The form starts from the place and the hours of the session before."""
    session, initial = Session(course=course), {}
    if last := course.sessions.for_listing().last():
        session.host_school, session.room, session.capacity = last.host_school, last.room, last.capacity
        initial = dict(zip(("start", "end"), (dates.in_london(at).time() for at in last.times[0]), strict=True))
    return form_page(
        request,
        SessionForm(request.POST or None, instance=session, initial=initial),
        lambda form: actions.add_session(form.instance, by=request.user),
        title="Add a session",
        adds="a session",
        lead="We’ll tell schools that haven’t chosen a session yet." if course.opened_at else "Nobody is told yet.",
        check=lambda form: _check(form.instance),
        button="Add the session",
        refusal=course.why_closed,
        done="The session has been added.",
        back=course,
    )


@requires(Permission.COURSE_RUN, on=Session)
def change_session(request, session):
    """Move a session or change where it is."""
    told = (
        "The schools with places in it are told." if session.taken else "Nobody is booked on it yet, so nobody is told."
    )
    return form_page(
        request,
        ChangeSessionForm(request.POST or None, instance=copy.copy(session)),
        lambda form: actions.change_session(form.instance, seen=form.seen, by=request.user),
        title="Change a session",
        lead=f"Currently {session}, {session.where}. {told}",
        happens=days_to_cancel("If the day changes", session.course) if session.taken and not session.has_begun else [],
        check=lambda form: _check(form.instance, before=session),
        button="Save the session",
        refusal=session.why_fixed,
        done="The session is saved.",
        back=session.course,
    )


def _check(session, *, before=None):
    """What to check before `session` is saved: days on which schools of the group are closed, and whether the course
    still has room if the session is smaller than `before`."""
    course = session.course
    schools = course.schools()
    days = [[dates.in_london(at).date() for at in times] for times in session.times]
    warnings = [*closures.warnings(schools, first, last) for first, last in days]
    title = "Check the date" if warnings else "Check the places"
    if before and before.taken <= session.capacity < before.capacity:  # fewer than are taken is refused
        warnings += too_little_room(course, [session, *course.sessions.not_cancelled().other_than(session)])
    return warnings and {"title": title, "lead": f"{session}.", "warnings": warnings}


def too_little_room(course, sessions):
    """A warning, in a list, if schools can reserve more places than the `sessions` hold."""
    room = sum(session.capacity for session in sessions)
    if not 0 < room < course.maximum:
        return []
    said = f"The course has {course.maximum} places, but its sessions have room for only {room}."
    return [f"{said} Add a session, make more room or lower the maximum."]


@requires(Permission.COURSE_RUN, on=Session)
def hold_session_room(request, session):
    """Book a room that is free when the session is."""
    return room_page(
        request,
        session,
        lambda room: actions.hold_room(session, room, by=request.user),
        schools=session.course.schools(),
        refusal=session.why_closed,
    )


@requires(Permission.COURSE_RUN, on=Session)
def cancel_session(request, session):
    """Cancel a session, with the reason that its schools read."""
    or_cancel = "or cancel for free"
    if invoice_of(session.course):
        or_cancel = "or cancel. The cost has already been shared, so they pay unless the shared invoice is changed"
    happens = []
    if session.taken:
        happens.append(f"Schools keep their places, and choose another session {or_cancel}")
        happens.append("They get an email, and so do the people who have it in their calendar")
    if actions.depending_on(session):
        undecided = "Schools that haven’t chosen a session get an email, because there won’t be room for everyone"
        happens.append(f"{undecided}. They can wait {or_cancel}")
    return form_page(
        request,
        CancelForm(request.POST or None),
        lambda form: actions.cancel_session(session, **form.cleaned_data, by=request.user),
        title="Cancel this session?",
        about="training/sessions/_cancel.html",
        session=session,
        shows=(checksum(str(session), session.where, *happens), HAS_CHANGED),
        happens=happens or ["Nobody is told, because nobody is booked on it"],
        button="Cancel the session",
        stops=True,
        refusal=session.why_closed,
        done="The session is cancelled.",
        back=session.course,
    )
