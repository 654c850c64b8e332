"""Pages about courses."""

import copy

from django.shortcuts import redirect, render

from clusters import members
from clusters.forms import GroupsForm
from clusters.models import Group, Membership, School
from clusters.permissions.guard import requires
from clusters.permissions.roles import roles_of
from clusters.permissions.table import Permission
from clusters.schools.models import NAME_COLUMNS
from common.facts import facts
from common.guards import signed_in
from common.money import pounds
from common.pages import check_year, checksum, form_page
from common.pagination import page_of
from common.wording import count, listed
from meetings.models import Decision
from meetings.terms import closures
from outbox.models import Email
from training import actions
from training.costs.views import days_to_cancel, warnings_of_cancelling
from training.emails import told_of_opening
from training.forms import (
    CancelForm,
    ChangeCourseForm,
    CourseForm,
)
from training.models import Course, Feedback, Swap
from training.places.actions import HAS_BEGUN, counted, gives_time_to_cancel, takes_people
from training.places.emails import schools_not_told
from training.places.forms import NamesForm
from training.places.models import Place
from training.places.schools import own_schools, schools_of, schools_that_send
from training.sessions.views import too_little_room

CHANGES_AWARDS = (
    "Another provider, qualification or time to renew also changes the record of everyone who has already attended. "
    "If it’s only for later sessions, add a new course instead."
)

NEVER_ENDS = "Enter after how many months the qualification must be renewed. Without that, it never ends."


@signed_in
def list_(request):
    """The person's courses, those to come or with ?when=past those that were; beside them what is their own."""
    user = request.user
    helped = Membership.objects.where(user, may=Permission.TRAINING_BOOK_FOR).with_training_help()
    context = {
        "places": Place.objects.of_person(user).to_come(),
        "swaps": Swap.objects.where(user, may=Permission.PLACE_RESERVE).open().for_listing(),
        "qualifications": user.qualifications.not_replaced().select_related("certificate").order_by("renew_by", "pk"),
        "schools": School.objects.where(user, may=Permission.QUALIFICATION_VIEW).only(*NAME_COLUMNS, "authority")[:20],
        "helped": helped.for_listing(),
        "groups": list(Group.objects.where(user, may=Permission.COURSE_COMMISSION).active().only("name", "slug")[:7]),
    }
    return _list(request, Course.objects.concerning(user), **context)


@requires(Permission.COURSE_VIEW, on=Group, may_see=Permission.COURSE_VIEW)
def group(request, group):
    """The courses of one group."""
    return _list(request, Course.objects.of_group(group), group=group)


def _list(request, courses, **context):
    is_past, courses = request.GET.get("when") == "past", courses.for_listing()
    page = page_of(courses.past() if is_past else courses.not_over(), request)
    return render(request, "training/list.html", {"page": page, "is_past": is_past, "is_next": not is_past, **context})


@requires(Permission.COURSE_VIEW, on=Course.objects.for_page())
def detail(request, course):
    """One course: who goes from the person's school (of several, ?school= says which), its sessions, and what a place
    would cost. An event has a page of its own."""
    if hasattr(course, "event"):
        return redirect(course.event)
    sessions, places = (
        list(course.sessions.for_listing()),
        [each for each in course.places.all() if not each.cancelled_at],
    )
    course.take_numbers_from(sessions, places)
    queue = list(course.queue().select_related("school")) if course.waiting else []
    course.waiting = len(queue)
    user, rows = request.user, schools_of(places)
    own = own_schools(course, rows, user)
    context = {
        "course": course,
        "facts": facts(course, but=["description"]),
        "sessions": sessions,
        "own": own,
        "rows": rows if user.has_perm(Permission.COURSE_SEE_PLACES, course) else None,
        "queue": queue,
        "cancelled_late": [each for each in course.places.all() if each.still_pays],
    }
    if own and course.opened_at and not course.cancelled_at:
        row = next((row for row in own if str(row.school.pk) == request.GET.get("school")), own[0])
        context["may_ask_cover"] = row.school in members.schools_led_by(user, course.group)
        context |= {"row": row, "form": NamesForm(course=course, row=row, sessions=sessions)}
        context["swaps"] = Swap.objects.open().of_course(course).for_listing()
    senders = schools_that_send(user, course) - {row.school.pk for row in own}  # such as one that they govern
    if (senders or not own) and user.has_perm(Permission.PLACE_TAKE, course):
        context["may_take_place"] = not course.have_all_begun
        context["own_place"] = next((place for place in places if place.person_id == user.pk), None)
        waiting = {place.school_id for place in places if place.is_waiting and place.asked_by_id == user.pk}
        context["is_waiting"] = bool(waiting & senders)
    if user.has_perm(Permission.COURSE_RUN, course):
        context["delivery"] = Email.objects.about(course).delivery()
        context["may_invite"] = roles_of(user).may_in_several_groups(Permission.COURSE_COMMISSION)
        if any(session.is_over for session in sessions):
            context["said"] = Feedback.objects.of_course(course)
    return render(request, "training/detail.html", context)


@requires(Permission.COURSE_COMMISSION, on=Group)
def commission(request, group):
    """Describe a course. Nobody is told before it is open for places."""
    initial = {name: request.GET.get(name) for name in ("decision", "award", "maximum", "places_per_school")}
    initial |= group.courses.rules_for(initial["award"].replace("\0", "")) if initial["award"] else {}
    return form_page(
        request,
        CourseForm(
            request.POST or None,
            instance=Course(group=group, title=request.GET.get("title", "")[:150]),
            initial=initial,
            decisions=Decision.objects.recent_for(request.user, group),
        ),
        lambda form: actions.commission(form.instance, by=request.user),
        title="Commission a course",
        adds="a course",
        lead="Nobody is told yet. You add the sessions next, and then open the course for places.",
        warnings=[NEVER_ENDS] if initial["award"] and not initial.get("renew_after_months") else [],
        check=_check_deadlines,
        button="Save the course",
        done="The course is saved. Add its sessions, then open it for places.",
        back=group,
    )


def _check_deadlines(form):
    """A second page if schools are closed on a new decision date or last day to cancel for free, or if that last day
    may have the wrong year."""
    course = form.instance
    days = [getattr(course, name) for name in ("decide_on", "free_until") if name in form.changed_data]
    closed, year = closures.page_to_check(course.schools(), *days), check_year("free_until")(form)
    return closed | {"warnings": year["warnings"] + closed["warnings"]} if closed and year else closed or year


def _check_change(form):
    """The same, and also if the course gets more places than its sessions hold."""
    course, page = form.instance, _check_deadlines(form)
    is_raised = course.maximum > form.initial["maximum"]
    if not (is_raised and (warnings := too_little_room(course, course.sessions.not_cancelled()))):
        return page
    if page:
        return page | {"warnings": page["warnings"] + warnings}
    return {"title": "Check the places", "warnings": warnings}


@requires(Permission.COURSE_RUN, on=Course)
def open_(request, course):
    """Open a course for places, once one has seen who is told."""
    schools = members.budget_holders_by_school(course.schools())
    sessions = course.sessions.for_listing()
    when = "\n".join(f"{session}, {session.where}" for session in sessions)
    happens = [f"Schools of {course.for_whom} can reserve up to {count(course.places_per_school, 'place')} each"]
    told = [person for people in told_of_opening(course.groups) for person in people]
    return form_page(
        request,
        None,
        lambda _: actions.open_for_places(course, by=request.user),
        title="Open the course for places",
        rows=[("Sessions", when or "None yet. Schools won’t know when the course is")],
        warnings=too_little_room(course, sessions),
        happens=[*happens, *members.not_signed_up(schools)],
        told=told,
        button="Open the course",
        refusal=course.why_closed,
        done=f"The course is open{', and we’re telling the schools' if told else ''}.",
        back=course,
    )


@requires(Permission.COURSE_RUN, on=Course)
def invite(request, course):
    """Invite other groups of the same kind to a course. All schools share its places."""
    groups = Group.objects.where(request.user, may=Permission.COURSE_COMMISSION).beside(course.groups)
    too_late = "" if takes_people(course) else HAS_BEGUN

    def check(form):
        chosen = form.cleaned_data["groups"]
        told = [person for people in told_of_opening(chosen) for person in people]
        return {
            "title": f"Invite {listed([str(group) for group in chosen])}?",
            "lead": "",
            "told": told if course.opened_at else [],
            "button": "Invite them",
        }

    return form_page(
        request,
        GroupsForm(request.POST or None, groups=groups),
        lambda form: actions.invite(course, form.cleaned_data["groups"], by=request.user),
        title="Invite other groups",
        lead=f"{course} is for {course.for_whom}.",
        check=check,
        happens=[
            f"Their schools reserve places like those of {course.group}, from the same {course.maximum}",
            f"{course.group} still runs the course",
            "You can’t take the invitation back",
        ],
        refusal=course.why_closed or too_late or ("" if groups else "There are no other groups you can invite."),
        done="They’ve been invited.",
        back=course,
    )


@requires(Permission.COURSE_RUN, on=Course)
def change(request, course):
    """Change what is said of a course."""
    told = (
        "Schools with places or on the waiting list are told what changed." if course.opened_at else "Nobody is told."
    )
    return form_page(
        request,
        ChangeCourseForm(
            request.POST or None,
            instance=copy.copy(course),
            decisions=Decision.objects.recent_for(request.user, course.group),
            may_see_meetings=request.user.has_perm(Permission.MEETING_VIEW, course.group),
        ),
        lambda form: actions.change(form.instance, seen=form.seen, by=request.user),
        title="Change the course",
        check=_check_change,
        button="Save",
        lead=told,
        happens=days_to_cancel("If the price rises", course) if course.opened_at else [],
        warnings=[CHANGES_AWARDS] if course.award and course.places.attended().exists() else [],
        refusal=course.why_closed,
        done=lambda changed: "The change is saved." if changed else "Nothing changed, so nobody is told.",
        back=course,
    )


@requires(Permission.COURSE_RUN, on=Course)
def confirm(request, course):
    """Decide that a course goes ahead."""
    course.room_ahead = counted(course).room_ahead
    warnings = []
    if course.missing:
        pence = not course.has_invoice and course.pence_per_place
        price = pence and f" A place costs {pounds(pence)} if nobody else comes."
        short = f"It is {count(course.missing, 'person', 'people')} short of the minimum of {course.minimum}."
        free = gives_time_to_cancel(course) and " Schools get three school days to cancel for free."
        warnings = [f"{short}{price or ''}{free or ''}"]
    sessions = course.sessions.not_cancelled()
    if is_ahead := any(not session.is_over for session in sessions):
        warnings += too_little_room(course, sessions) + _not_told(course)
    return form_page(
        request,
        None,
        lambda _: actions.confirm(course, by=request.user),
        title=f"Confirm {course}?",
        about="training/_numbers.html",
        happens=[
            "Each school is told which places it has, and says who’s going",
            "Each person named who has an account gets an email with the session for their calendar",
        ]
        if is_ahead
        else ["It has taken place, so the schools only see this in their daily summary"],
        warnings=warnings,
        button="Confirm the course",
        refusal=course.why_closed,
        done="The course is confirmed. We’re telling the schools.",
        back=course,
        course=course,
        is_confirming=True,
    )


@requires(Permission.COURSE_RUN, on=Course)
def cancel(request, course):
    """Cancel a course, with the reason that everyone reads."""
    told = "Schools with places or on the waiting list get an email with your reason"
    warnings = list(warnings_of_cancelling(course))
    changed = f"This course has changed since you opened the page{', and is confirmed' if course.confirmed_at else ''}."
    return form_page(
        request,
        CancelForm(request.POST or None),
        lambda form: actions.cancel(course, **form.cleaned_data, seen=course.version, by=request.user),
        title=f"Cancel {course}?",
        warnings=warnings + _not_told(course),
        shows=(checksum(course.version, *warnings), f"{changed} Check that you still want to cancel it."),
        happens=[
            "A cancelled course can’t be reinstated",
            told if course.opened_at else "Nobody is told, because the course isn’t open for places yet",
        ],
        button="Cancel the course",
        stops=True,
        refusal=course.why_closed or actions.why_not_cancelled(course),
        done="The course is cancelled.",
        back=course,
    )


def _not_told(course):
    """A warning, in a list, about the schools that won't hear what is decided."""
    names = [str(school) for school in schools_not_told(course)]
    return [f"{members.NOBODY_THERE.format(listed(names))}."] if names else []
