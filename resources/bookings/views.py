"""Pages about bookings: booking, one booking, moving it, deciding on it, cancelling it, confirming the use."""

import copy

from django.core.exceptions import ValidationError
from django.shortcuts import redirect, render
from django.utils import timezone

from clusters.members import NOBODY_THERE
from clusters.models import School
from clusters.permissions.guard import requires
from clusters.permissions.table import Permission
from common import dates, school_days
from common.facts import facts
from common.guards import signed_in
from common.money import pounds
from common.pages import HAS_CHANGED, checksum, form_page, typed
from common.pagination import page_of
from common.wording import count
from meetings.models import Decision
from meetings.terms import closures
from outbox.models import Email
from resources.bookings import actions, emails, rooms, times, weekly
from resources.bookings.forms import BookingForm, CancelForm, DecideForm, MoveForm, RoomForm
from resources.models import Booking
from resources.schools import in_miles, metres_between, schools_that_book
from resources.uses.views import used_page

NEAREST = "resources/bookings/_nearest.html"


def booking_page(request, resource):
    """A resource and its week, beside the form by which one's school books it. The address may name a week or fill in a
    time: ?week=2027-01-18, or ?date=2027-01-14&start=10am&end=midday. Only weekly bookings have a second page, which
    says first in which weeks it can't be had."""
    booking = Booking(resource=resource, booked_by=request.user)
    may_book = not resource.why_closed and request.user.has_perm(Permission.RESOURCE_BOOK, resource)
    schools = schools_that_book(request.user, resource) if may_book else School.objects.none()
    sent = request.POST or request.GET
    form = BookingForm(
        sent or None,
        instance=booking,
        schools=schools,
        decisions=Decision.objects.recent_for(request.user, *resource.shared_with.all()) if schools else [],
    )
    errors = form.errors  # this reads the form
    if request.method != "POST" or sent.get("step") == "edit":
        errors.clear()  # whoever only looks has made no mistake yet
    if booking.starts_at:
        booking.copy_terms()
    involved = [*([booking.school] if booking.school_id else schools), resource.owner]
    asked = dates.in_london(booking.starts_at).date() if booking.starts_at else dates.day_in(sent.get("week"))
    known = closures.terms_of(involved)
    day, closed = _first_day(resource, involved, asked, known)
    week = times.Week(resource, day, form.chosen, closed[resource.owner_id])

    def check(form):
        actions.check(booking)
        weeks = weekly.weeks(booking, form.cleaned_data["until"])
        return weeks and _weekly(booking, weeks) | {"typed": [*typed(form), ("free_days", " ".join(_free_days(weeks)))]}

    def book(form):
        until, checked = form.cleaned_data["until"], request.POST.get("free_days")
        if checked is not None and _free_days(weekly.weeks(booking, until)) != checked.split():
            raise ValidationError("The free weeks have just changed. Nothing is booked yet, so check them again.")
        return actions.book(booking, until=until, by=request.user)

    return form_page(
        request,
        form,
        book,
        title=str(resource),
        adds="a booking",
        button=f"Ask {resource.owner.short_name}" if booking.needs_approval else "Book it",
        check=check,
        shows=(f"{resource.price} {resource.vat_percent}", "The price has just changed. Please check it."),
        refusal="" if schools else "You can’t book this.",
        done=_state_of_new,
        back="resources:list",
        back_name="Sharing",
        template="resources/detail.html",
        resource=resource,
        booking=booking,
        schools=schools,
        week=week,
        expired=[] if resource.why_closed else resource.expired_on(week.days[-1]),
        closures=closures.warnings(dict.fromkeys(involved), week.days[0], week.days[4], closed=closed, known=known),
        how_far=in_miles(metres_between(involved[0], resource.owner)),
        facts=facts(resource, but=("description", "place", "capacity", "price")),
    )


def _first_day(resource, schools, asked, known):
    """The day that was `asked` for; or else the next on which the first of `schools` is open and that leaves enough
    notice. With it, on which days they are closed from then on."""
    first = asked or max(timezone.localdate() + times.DAY, dates.in_london(times.earliest(resource)).date())
    closed = closures.by_school(schools, first - 6 * times.DAY, first + closures.LONGEST_HOLIDAYS, known=known)
    return asked or school_days.after(first - times.DAY, 1, closed=closed[schools[0].pk]), closed


def _free_days(weeks):
    return [f"{each.starts_at:%Y-%m-%d}" for each, why_not in weeks if not why_not]


def _weekly(booking, weeks):
    """What the page says before the school of `booking` has it every week."""
    owner, free = booking.resource.owner, [each for each, why_not in weeks if not why_not]
    pence = sum(each.planned_pence or 0 for each in [booking, *free])
    label = "Both bookings" if len(free) == 1 else f"All {len(free) + 1} bookings"
    total = [(label, f"About {pounds(pence)}{' without VAT' if booking.vat_percent else ''}")] if free and pence else []
    left_out = [f"Not on {dates.day(each.starts_at)}: {why_not}" for each, why_not in weeks if why_not]
    days, both = [dates.in_london(each.starts_at).date() for each in free], [booking.school, owner]
    return {
        "title": "Check before you book",
        "rows": [("What", booking.resource.name), *_rows(booking, [each.when for each in free]), *total],
        "warnings": [*left_out, *closures.beyond_terms(both, days, closures.terms_of(both))],
        "happens": [f"{owner} approves or rejects them. Until then the times are kept for you"]
        * booking.needs_approval,
        "told": emails.who_is_told(booking),
    }


def room_page(request, thing, act, *, schools, refusal):
    """Choose a room for `thing`, and call `act(room)`."""
    free, held = rooms.rooms_for(thing, schools, request.user), Booking.objects.held_for(thing).first()
    has = f"{held.resource} is currently booked for it. That booking will be cancelled." if held else ""
    priced = next((room for room in free if room.rate_pence), None)
    payers = rooms.payers(priced, thing, schools=schools, by=request.user)[:1] if priced else []
    days = [timezone.localdate(start) for start, _ in thing.times]
    return form_page(
        request,
        RoomForm(request.POST or None, rooms=free),
        lambda form: act(form.cleaned_data["room"]) and None,
        title="Book a room for it",
        lead=f"{thing.when}. {has}".strip(),
        happens=[
            *(f"If another school charges for the room, {school} pays" for school in payers),
            "If you move or cancel it, the room moves or is cancelled too",
            "If this changes the room or the school, everyone invited is told where to come",
            "If a meeting moves to another school, the schools answer again",
        ],
        shows=(checksum(thing.when, has, *((room.pk, room.price, room.vat_percent) for room in free)), HAS_CHANGED),
        check=lambda form: closures.page_to_check([form.cleaned_data["room"].owner], *days),
        button="Book the room",
        refusal=refusal or ("" if free else "No room that you can book is free then. Ask the host school for one."),
        done="The room is booked, or we’ve asked its school to approve it.",
        back=thing,
    )


@signed_in
def bookings(request):
    """All bookings to come that the person may see, or with ?when=past all the others."""
    is_past = request.GET.get("when") == "past"
    seen = Booking.objects.where(request.user, may=Permission.BOOKING_VIEW).for_listing()
    context = {"page": page_of(seen.past() if is_past else seen.upcoming(), request), "is_past": is_past}
    return render(request, "resources/bookings/bookings.html", context)


@requires(Permission.BOOKING_VIEW, on=Booking.objects.for_guard().with_recharge())
def booking(request, booking):
    """One booking: when, for whom, what it costs, whether it's approved."""
    context = {
        "booking": booking,
        "why_not_changed": actions.why_not_changed(booking, by=request.user),
        "later_weeks": Booking.objects.later_weeks(booking),
        "answers_for": booking.answers_for(request.user),
        "may_change_use": booking.may_replace_figure(request.user),
        "delivery": booking.booked_by == request.user and Email.objects.about(booking).delivery(),
    }
    return render(request, "resources/bookings/detail.html", context)


@requires(Permission.BOOKING_MOVE, on=Booking)
def move(request, booking):
    """Move a booking to another time."""

    def check(form):
        warnings = _warnings(form.instance)
        return warnings and {"title": "Check the date", "lead": f"{form.instance.when}.", "warnings": warnings}

    approves = f"{booking.resource.owner} must approve the new time, unless you only shorten the booking"
    return form_page(
        request,
        MoveForm(request.POST or None, instance=copy.copy(booking), initial=_time_in(request)),
        lambda form: actions.move(form.instance, seen=form.seen, by=request.user),
        title=f"Move the booking of {booking.resource}",
        lead=f"Currently {booking.when}.",
        about=NEAREST,
        warnings=_if_held(booking, "The {} stays at its time. If you move that instead, the room moves with it."),
        happens=[approves, "If it rejects the new time, you don’t get the old one back"]
        if booking.needs_approval
        else [],
        told=emails.who_is_told(booking),
        button="Move it",
        check=check,
        refusal=actions.why_not_changed(booking, by=request.user),
        done=_state_of,
        back=booking,
    )


@requires(Permission.BOOKING_DECIDE, on=Booking)
def decide(request, booking):
    """Approve or reject what a school asked for, with the following weeks."""
    # The email links to the first week. If that is cancelled, has begun or was moved, another may come first.
    is_moved_first = booking.sequence and not booking.repeats_id
    waiting = (booking.why_closed or is_moved_first) and Booking.objects.all_weeks(booking).to_decide().first()
    if waiting and waiting != booking and request.method == "GET":
        return redirect("resources:decide", waiting.pk)
    asked = actions.times_of(booking)

    def answer(form):
        if form.cleaned_data["decision"] == "approve":
            approved = actions.approve(booking, seen=str(asked), by=request.user)
            rooms.announce(approved)
            return approved
        return actions.reject(booking, reason=form.cleaned_data["reason"], by=request.user)

    def done(_):
        if not emails.borrowers(booking):
            return f"The answer is saved. {NOBODY_THERE.format(booking.school)}."
        return f"The answer is saved. {booking.school} gets an email."

    return form_page(
        request,
        DecideForm(request.POST or None),
        answer,
        title=f"{booking.school} asks for {booking.resource}",
        rows=_rows(booking, asked[1:]),
        happens=_if_rejected(booking, asked),
        told=emails.who_is_told(booking),
        button="Save the answer",
        refusal=booking.why_closed or ("" if booking.is_asked else "This booking has already been approved."),
        done=done,
        back=booking,
    )


def _if_rejected(booking, asked):
    has_later = len(asked) > 1
    if not booking.sequence:
        return ["Your answer is for the later weeks too"] if has_later else []
    later = "If you approve it, the later weeks are approved too. If you reject it, you still need to decide on them"
    moved = f"{booking.school} has moved this booking. If you reject it, it doesn’t get its earlier time back"
    return [later, moved] if has_later else [moved]


@requires(Permission.BOOKING_CANCEL, on=Booking)
def cancel(request, booking):
    """Cancel a booking, with the reason that the other school reads."""
    return form_page(
        request,
        CancelForm(request.POST or None, later=Booking.objects.later_weeks(booking)),
        lambda form: actions.cancel(booking, **form.cleaned_data, by=request.user),
        title=f"Cancel the booking of {booking.resource}",
        rows=booking.rows,
        warnings=_if_held(booking, "The {} still goes ahead, so it will need another room."),
        happens=["Others can book the time straight away"],
        told=emails.who_is_told(booking),
        button="Cancel the booking",
        stops=True,
        refusal=actions.why_not_changed(booking, by=request.user),
        done="The booking is cancelled.",
        back=booking,
    )


@requires(Permission.USE_AGREE, on=Booking)
def used(request, booking):
    """Say how much was used, or confirm what the other school said."""
    return used_page(request, booking, title=f"{booking.resource}: how much was it?", rows=booking.rows)


def _rows(booking, also):
    """What both schools need to know, and the times in the following weeks that go with it."""
    return [*booking.rows, *([("Later weeks", "\n".join(also))] if also else [])]


def _if_held(booking, warning):
    """`warning` in a list, with "meeting" or "session" in it, if `booking` is the room of one."""
    thing = None if booking.why_closed else booking.needed_for()
    return [warning.format(thing._meta.verbose_name)] if thing else []


def _time_in(request):
    """What the address says of the time: ?date=2027-01-14&start=10am&end=midday."""
    day = dates.day_in(request.GET.get("date"))
    return request.GET.dict() | {"date": day} if day else {}


def _warnings(booking):
    """Whether the school that books or the one that lends is closed on that day."""
    schools = dict.fromkeys([booking.school, booking.resource.owner])
    return closures.warnings(schools, dates.in_london(booking.starts_at).date())


def _state_of(booking):
    if booking.is_asked:
        return f"{booking.resource} is kept for you until {booking.resource.owner} has approved it."
    return f"{booking} is booked."


def _state_of_new(booking):
    later = Booking.objects.later_weeks(booking).count()
    weeks = f" The same goes for {count(later, 'more week')}." if later else ""
    return _state_of(booking) + weeks
