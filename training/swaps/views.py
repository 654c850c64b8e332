"""Pages on which schools swap places: ask for another day, give a place away, answer."""

from clusters.permissions.guard import requires
from clusters.permissions.table import Permission
from common import dates
from common.money import pounds
from common.pages import form_page
from training.costs.actions import invoice_of
from training.helpers.emails import who_books
from training.models import Course, Place, Swap
from training.swaps import actions
from training.swaps.forms import InReturnForm, OfferForm


@requires(Permission.PLACE_RESERVE, on=Place)
def swap_days(request, place):
    """Ask a school that goes on another day to swap."""
    others = place.course.places.on_other_days(place)
    return _offer(
        request,
        place,
        offers=dict.fromkeys((each.school, each.session) for each in others),
        title="Swap days with another school",
        label="Whose day would suit you?",
        happens=["If they accept, your place moves to their day, and theirs to yours", "Each school pays as before"],
        button="Ask them",
        refusal="" if others else "No other school has a place on another day.",
    )


@requires(Permission.PLACE_RESERVE, on=Place)
def give_place(request, place):
    """Offer a place to another school for good."""
    schools = actions.could_take(place)
    refusal = "" if schools else actions.NOBODY_ELSE
    return _offer(
        request,
        place,
        offers=[(school, None) for school in schools],
        title="Give the place to another school",
        label="Which school could use it?",
        happens=["If they accept, they say who goes", _who_pays(place, place.school, "They")],
        button="Offer it",
        refusal=actions.SCHOOLS_WAIT if place.course.queue().exists() else refusal,
    )


def _offer(request, place, *, offers, label, happens, refusal, **page):
    def offer(form):
        school, session = form.offer
        actions.offer(place, school, session=session, by=request.user)
        if who_books([school]):
            return "We’re asking them. You’ll get an email when they accept."
        return f"It’s offered, but {school.short_name} hasn’t signed up yet, so we can’t email them. Please tell them."

    return form_page(
        request,
        OfferForm(request.POST or None, offers=offers, label=label),
        offer,
        lead=", ".join(str(each) for each in (place.school, place.who, place.session) if each),
        happens=["They get an email if they’ve signed up. Nothing changes unless they accept", *happens],
        refusal=actions.why_not_offered(place) or refusal,
        done=str,
        back=place.course.url_for(place.school),
        back_name=place.course,
        **page,
    )


@requires(Permission.PLACE_RESERVE, on=Swap)
def swap(request, swap):
    """The school that was asked accepts or declines; the other one can take its offer back."""
    course, place = swap.place.course, swap.place
    is_asked = request.user.has_perm(Permission.PLACE_RESERVE, swap.to_school)
    back = {
        "back": course.url_for(swap.to_school if is_asked else swap.from_school),
        "back_name": course,
        "may_go_back": request.user.has_perm(Permission.COURSE_VIEW, course),
    }
    if not is_asked:
        return form_page(
            request,
            None,
            lambda _: actions.end(swap, by=request.user),
            title="Withdraw your offer",
            lead=f"{swap}: {course}.",
            button="Withdraw it",
            refusal=swap.why_closed,
            done="The offer has been withdrawn.",
            **back,
        )
    if swap.session and not swap.why_closed and not swap.places_in_return().exists():
        return form_page(
            request,
            None,
            lambda _: actions.end(swap, by=request.user),
            title=f"{swap}",
            lead=f"{swap.to_school} no longer has a place on {dates.near_day(swap.session.starts_at)}.",
            button="Decline",
            done="You declined.",
            **back,
        )
    form, happens = None, [f"{swap.to_school} says who goes", _who_pays(place, swap.from_school, swap.to_school)]
    happens += [] if swap.session else _terms(course, swap.to_school)
    if swap.session and not swap.why_closed:
        day = dates.near_day(place.session.starts_at)
        places = swap.places_in_return()
        form = InReturnForm(request.POST or None, places=places, label=f"Who goes on {day} instead?")
        theirs = f"{swap.from_school} goes on {dates.near_day(swap.session.starts_at)} instead"
        happens = [f"Whoever you choose goes on {day}", theirs, "Each school pays as before"]

    def accept(form):
        actions.accept(swap, own=form.chosen if swap.session else None, by=request.user)

    return form_page(
        request,
        form,
        accept,
        title=f"{swap}",
        lead=f"{course}, {place.session or 'no session chosen yet'}",
        happens=happens,
        button="Swap days" if swap.session else "Take the place",
        instead=("Decline", lambda _: actions.end(swap, by=request.user), "You declined."),
        refusal=swap.why_closed or actions.why_not_offered(place),
        done="Done. We’re telling both schools.",
        **back,
    )


def _terms(course, school):
    """What else `school` should know before it takes a place over."""
    if invoice_of(course):
        return []
    if course.places.of_school(school).cancelled_late().exists():
        late = f"{school} also still pays for the place that it cancelled late{course.only_if_it_costs}"
        return [course.terms_of_cancelling, late]
    return [course.terms_of_cancelling]


def _who_pays(place, before, after):
    """Who pays for `place` once it belongs to another school."""
    course = Course.objects.for_guard().get(pk=place.course_id)
    if not course.net_pence:
        return "The course is free"
    if not course.held:
        return ""  # the place was cancelled, which the page says
    if invoice_of(course):
        return f"The cost has already been shared, so {before} still pays for it unless the shared invoice is changed"
    pays = f"{after} pay{'' if after == 'They' else 's'} for it: {pounds(course.pence_per_place)} as things stand today"
    return f"{pays}. The whole course costs {course.expected_price}"
