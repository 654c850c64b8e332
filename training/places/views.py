"""Pages about places: reserve them, say who takes them, and cancel them."""

from django.shortcuts import redirect

from clusters.permissions.guard import requires
from clusters.permissions.table import Permission
from common import dates
from common.pages import form_page
from common.wording import count
from training.costs.actions import invoice_of
from training.models import Course
from training.places import actions
from training.places.forms import NamesForm, ReserveForm
from training.places.models import Place
from training.places.schools import own_schools, school_that_sends, schools_of

NEW_TERMS = "The course’s price, numbers or dates have just changed. Please check that first."
BEING_PREPARED = "This course is being prepared. You can reserve places once it is open."


@requires(Permission.PLACE_RESERVE, on=Course)
def reserve(request, course):
    """Reserve places for one's school. Of several, ?school= says which; the course's page links to each."""
    places = list(course.places.not_cancelled().by_school())
    course.take_numbers_from(list(course.sessions.for_listing()), places)
    row = _own_row(request, course, places)
    if row is None:
        return redirect(course)
    refusal = course.why_closed
    if not course.opened_at:
        refusal = refusal or BEING_PREPARED
    elif row.school not in course.schools():
        refusal = refusal or f"{row.school} has left {course.for_whom}, so it can’t reserve more places."
    elif course.have_all_begun:
        refusal = refusal or actions.HAS_BEGUN
    elif row.allowed < 1:
        allowed = f"{row.school} has all the places it can have: {course.places_per_school}."
        refusal = refusal or f"{allowed} Once the course is confirmed, you can reserve more."
    left = f"{count(course.left, 'place')} left. If others are quicker, you join the waiting list"
    full = "The course is full, so you join the waiting list. We’ll email you as soon as you have a place"
    return form_page(
        request,
        ReserveForm(request.POST or None, course=course, allowed=row.allowed),
        lambda form: actions.reserve(
            course, row.school, **form.cleaned_data, only_waits=not course.left, by=request.user
        ),
        title="Reserve places",
        lead=f"For {row.school}. You can say who’s going later.",
        about="training/_numbers.html",
        happens=[
            left if course.left else full,
            course.terms_of_cancelling,
        ],
        shows=_terms_shown(request, course),
        button="Reserve" if course.left else "Join the waiting list",
        refusal=refusal,
        done=lambda places: _what_came_of_it(row.school, places),
        back=course.url_for(row.school),
        back_name=course,
        course=course,
    )


def _terms_shown(request, course):
    """The `shows` of a page that offers a place or the waiting list. Whoever asked to wait is asked again if a place
    has come free: they would have no time to turn it down. Whoever asked for a place may still end up waiting."""
    terms, seen = course.price_and_terms, request.POST.get("shown")
    when_full = f"{terms} full"
    if course.left and seen == when_full:
        return terms, actions.CAME_FREE
    if course.left or seen == terms:
        return terms, NEW_TERMS
    return when_full, NEW_TERMS


def _what_came_of_it(school, places):
    """ "Moss Bank Primary School has 1 more place and is on the waiting list for 1."."""
    held = sum(place.is_held for place in places)
    has = f"has {count(held, 'more place')}" if held else ""
    waits = f"is on the waiting list for {len(places) - held}" if held < len(places) else ""
    return f"{school} {' and '.join(filter(None, [has, waits]))}."


def _own_row(request, course, places):
    """The person's only school on `course`, or the one of several that ?school= names; None if it isn't theirs."""
    own = own_schools(course, schools_of(places), request.user)
    if chosen := request.GET.get("school"):
        own = [row for row in own if str(row.school.pk) == chosen]
    return own[0] if len(own) == 1 else None


@requires(Permission.PLACE_RESERVE, on=Course)
def names(request, course):
    """Say who takes the places of one's school, all on one form, and reserve more by naming people. The form is on the
    course's page too."""
    sessions, places = list(course.sessions.for_listing()), list(course.places.not_cancelled().by_school())
    course.take_numbers_from(sessions, places)
    row = _own_row(request, course, places)
    if row is None:
        return redirect(course)
    form = NamesForm(request.POST or None, course=course, row=row, sessions=sessions)
    refusal = "" if form.places else f"{row.school} has no places left to fill in."
    return form_page(
        request,
        form,
        lambda form: actions.fill_in(course, row.school, form.changed, by=request.user),
        title=f"Who is going from {row.school.short_name}?",
        lead=str(course),
        happens=[course.terms_of_cancelling] if row.held < len(form.places) else [],
        refusal=course.why_closed or (refusal if course.opened_at else BEING_PREPARED),
        done=lambda places: _who_goes(places, course, row.school),
        back=course.url_for(row.school),
        back_name=course,
        shows=(course.price_and_terms, NEW_TERMS),
        template="training/places/names.html",
        course=course,
    )


def _who_goes(places, course, school):
    """ "Saved. Going: Ann Lee; Sam Fox, caretaker.": everyone from `school`, also if only some `places` changed."""
    named = [place for place in places if place.is_named]
    if not named:
        return "Saved." if places else "Nothing changed."
    going = [place.who for place in course.places.held().of_school(school).by_school() if place.is_named]
    said = f"Saved. Going: {'; '.join(going)}."
    without = [place.who for place in named if place.is_held and not place.session]
    sessions = list(course.sessions.open().with_taken()) if without else []
    if any(session.room_left for session in sessions):
        return f"{said} Now choose a date too."
    return f"{said} No session has room yet for {'; '.join(without)}. Ask the organiser for one." if sessions else said


@requires(Permission.PLACE_TAKE, on=Course)
def take(request, course):
    """Book one's own place, as governors do for their training."""
    is_open, school = course.opened_at and actions.takes_people(course), school_that_sends(request.user, course)
    course.room_ahead = actions.counted(course).room_ahead
    return form_page(
        request,
        None,
        lambda _: actions.take(course, only_waits=not course.left, by=request.user),
        title=f"Book your place on {course}",
        about="training/_numbers.html",
        happens=[
            f"The place counts for {school}. Its head teacher and business manager see it in their daily summary",
            course.terms_of_cancelling,
        ],
        shows=_terms_shown(request, course),
        button="Book my place" if course.left else "Join the waiting list",
        refusal=course.why_closed or ("" if is_open else "You can’t book a place on this course now."),
        done=lambda place: "You have a place." if place.is_held else "Your school is on the waiting list.",
        back=course,
        course=course,
    )


@requires(Permission.PLACE_TAKE, on=Course)
def stop_waiting(request, course):
    """Leave the waiting list that one joined for oneself."""
    return form_page(
        request,
        None,
        lambda _: actions.stop_waiting(course, by=request.user),
        title="Leave the waiting list",
        lead=str(course),
        happens=["You’ll lose your place in the queue"],
        button="Leave the waiting list",
        stops=True,
        refusal=course.why_closed,
        done="You’re no longer on the waiting list.",
        back=course,
    )


@requires(Permission.PLACE_CANCEL, on=Place, may_see=Permission.PLACE_CANCEL)
def cancel(request, place):
    """Cancel a place or leave the waiting list, once one has seen what follows."""
    title = "Leave the waiting list" if place.is_waiting else "Cancel the place"
    pays = f"{place.school.short_name} pays" if place.school else "You pay"
    only_if = place.course.only_if_it_costs
    still_pays = f"{pays} for it until another school takes it{only_if}."
    if place.is_waiting:
        follows = "You’ll lose your place in the queue"
    elif invoice_of(place.course):
        follows = f"The cost has already been shared. {pays} for it unless the shared invoice is changed"
    elif actions.can_be_passed_on(place) and place.course.queue().first().school == place.school:
        follows = (
            f"{place.school.short_name} is first on the waiting list, so it gets this place back. "
            "If you don’t want it, leave the waiting list before you cancel"
        )
    elif actions.can_be_passed_on(place):
        follows = "The first school on the waiting list gets it"
        if place.course.net_pence:
            follows += " and pays for it"
        if not place.is_free_to_cancel:
            follows += f". {pays} if everyone on the list turns it down{only_if}"
    elif place.is_free_to_cancel:
        follows = f"It costs nothing until {dates.day(place.free_until)}"
    elif place.school and not request.user.has_perm(Permission.PLACE_RESERVE, place):
        follows = f"{still_pays} Your head teacher or business manager can send someone else instead"
    else:
        follows = f"{still_pays} Someone else can go instead"
    done = "You’re no longer on the waiting list." if place.is_waiting else "The place is cancelled."

    def cancel_place(_):
        place.still_pays = actions.cancel(place, by=request.user).still_pays

    return form_page(
        request,
        None,
        cancel_place,
        title=title,
        lead=", ".join(str(each) for each in (place.school, place.who, place.session) if each),
        happens=[follows],
        button=title,
        stops=True,
        refusal=actions.why_not_cancelled(place, by=request.user),
        done=lambda _: f"{done} {still_pays}" if place.still_pays else done,
        back=place.course.url_for(place.school),
        back_name=place.course,
        may_go_back=request.user.has_perm(Permission.COURSE_VIEW, place.course),
    )
