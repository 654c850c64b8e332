"""Pages on which those who run a course record who came."""

from django.urls import reverse

from clusters.permissions.guard import requires
from clusters.permissions.table import Permission
from common import dates
from common.pages import checksum, form_page
from common.wording import count
from training.attendance import actions
from training.attendance.forms import LIST_CHANGED, AttendanceForm, StandInForm
from training.models import Place, Session


def _why_no_attendance(session, places):
    """Why nobody can record who came; empty if they can."""
    if not session.is_on_last_day:
        closed = f"You can record who came from {dates.moment(session.marked_from)}."
    else:
        closed = "" if places else "Nobody was booked on this session, so there’s nothing to record."
    return session.course.why_closed or closed


@requires(Permission.COURSE_RUN, on=Session)
def attendance(request, session):
    """Record who came. Whoever did gets the qualification that the course awards."""
    course, places = session.course, Place.objects.that_may_come_to(session).for_listing()
    booked = [place for place in places if place.session_id == session.pk]
    places = [*booked, *(place for place in places if place not in booked)]
    if course.pass_mark:
        awards = f"Anyone who scores at least {course.pass_mark}% gets a qualification, once you enter the results"
    else:
        awards = f"Everyone who attended gets a qualification: {course.award}. "
        awards += "Their schools are told, and so are they if they have an account"
    return form_page(
        request,
        AttendanceForm(request.POST or None, session=session, places=places, by=request.user),
        lambda form: actions.record_attendance(session, form.marks, by=request.user),
        title="Who came?",
        lead=f"{course}, {session}",
        about="training/attendance/_everyone.html",
        happens=[awards, "You can correct this later. Anyone who didn’t attend loses the qualification and its file"]
        if course.award
        else ["Nobody is told"],
        shows=(checksum(*sorted((place.pk, place.name_alone) for place in places)), LIST_CHANGED),
        refusal=_why_no_attendance(session, places),
        done=lambda awarded: f"Attendance is recorded. New qualifications: {len(awarded)}.",
        back=course,
        session=session,
        unmarked=[
            place for place in booked if place.is_named and not place.attendance and not place.is_of(request.user)
        ],
        has_names=any(place.is_named for place in booked),
    )


@requires(Permission.COURSE_RUN, on=Session)
def stand_in(request, session):
    """Record that someone else came than was named for a place."""
    places = session.places.named().for_listing()
    awards = [
        f"They get the qualification{' if they pass' if session.course.pass_mark else ''}",
        "It goes on their own record if the name is exactly as in the portal and they weren’t booked elsewhere",
        "Any result and certificate of the person who was booked is deleted",
    ]
    return form_page(
        request,
        StandInForm(request.POST or None, places=places),
        lambda form: actions.record_stand_in(**form.cleaned_data, by=request.user),
        title="Someone else came",
        lead=f"{session.course}, {session}",
        happens=[
            "They are recorded as having attended",
            *(awards if session.course.award else []),
            "The school sees this in its daily summary",
        ],
        refusal=_why_no_attendance(session, places),
        back=reverse("training:attendance", args=[session.pk]),
        back_name="Who came?",
    )


@requires(Permission.COURSE_RUN, on=Session)
def everyone(request, session):
    """Record at one press that everyone came. Whoever didn't is corrected on the page that follows."""

    def done(number):
        left = " You can’t record yourself." if session.places.of_person(request.user).unmarked() else ""
        return f"{count(number, 'person', 'people')} attended. If someone didn’t, correct it here.{left}"

    return form_page(
        request,
        None,
        lambda _: actions.record_everyone(session, by=request.user),
        title="Did everyone come?",
        lead=f"{session.course}, {session}",
        happens=["Everyone who is named attended, except you", "You can correct this afterwards"],
        button="Everyone attended",
        refusal=_why_no_attendance(session, session.taken),
        done=done,
        back=reverse("training:attendance", args=[session.pk]),
        back_name="Who came",
    )
