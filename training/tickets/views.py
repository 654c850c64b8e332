"""A person's ticket, by the link in their email; and who comes, for the organisers."""

from django.contrib import messages
from django.db.models import Prefetch, prefetch_related_objects
from django.shortcuts import redirect, render
from django.urls import reverse
from django.views.decorators.cache import never_cache

from clusters.permissions.guard import requires
from clusters.permissions.table import Permission
from common.guards import public
from common.pages import HAS_CHANGED, answered_before, checksum, form_page, press
from common.wording import comparable
from training.models import Event, Ticket
from training.tickets import actions
from training.tickets.forms import LetInForm, TicketForm, WalkInForm
from training.tickets.models import Choice

HAS_FILLED_UP = (
    "The session that you chose has just filled up, so nothing was saved. Check your choice, then save again."
)


@public
@never_cache
def ticket(request, token):
    """Confirm, see or change one's ticket without signing in."""
    ticket = Ticket.objects.with_token(token)
    if ticket is None:
        return _gone(request)
    if not ticket.confirmed_at:
        return form_page(
            request,
            None,
            lambda _: actions.confirm(ticket),
            title=f"Confirm your place: {ticket.event}",
            is_full=ticket.event.session.places.count() >= ticket.event.course.maximum,
            shows=(checksum(ticket.event.price, ticket.event.session, ticket, ticket.needs), HAS_CHANGED),
            button="Confirm my place",
            done=lambda ticket: (
                "Thank you. Your ticket is on its way to you by email."
                if ticket.place
                else "Thank you. You’re on the waiting list."
            ),
            **_about(ticket),
        )
    form = TicketForm(request.POST or None, event=ticket.event, ticket=ticket)
    return form_page(
        request,
        form,
        lambda form: actions.change(ticket, form.items, needs=form.cleaned_data["needs"]),
        title=f"Your ticket: {ticket.event}",
        shows=(_full_when_shown(request, form), HAS_FILLED_UP),
        **_about(ticket),
    )


@public
@never_cache
def cancel_ticket(request, token):
    """Give up one's place without signing in."""
    ticket = Ticket.objects.with_token(token)
    if ticket is None:
        return _gone(request)

    def cancel(_):
        actions.cancel(ticket)
        return redirect(ticket.event if actions.is_for(ticket.event, ticket) else "training:events")

    return form_page(
        request,
        None,
        cancel,
        title="Cancel your place?" if ticket.place else "Leave the waiting list?",
        happens=["Someone else can have it" if ticket.place else "You’ll lose your turn", "We’ll delete your booking"],
        button="Cancel my place" if ticket.place else "Leave the waiting list",
        stops=True,
        done="It’s cancelled, and we’ve deleted your booking.",
        **_about(ticket) | {"about": ""},
    )


def _full_when_shown(request, form):
    """The options that the page showed as full; those that are now, if one that was chosen has filled up since. Whoever
    chooses that gives up what they had, and waits."""
    now = " ".join(["full", *sorted(form.full)])
    shown = request.POST.get("shown", now)
    chosen = {value for name, value in request.POST.items() if name.startswith("at_")}
    return now if chosen & form.full - set(shown.split()) else shown


def _about(ticket):
    """What both pages say of it."""
    return {
        "about": "training/tickets/_about.html",
        "back": ticket.event,
        "may_go_back": ticket.event.is_public or ticket.user_id is not None,
        "refusal": ticket.event.why_closed,
        "event": ticket.event,
        "ticket": ticket,
        "choices": ticket.choices.for_listing(),
    }


def _gone(request):
    """Whoever presses twice gets the first answer again."""
    return answered_before(request) or render(request, "training/tickets/gone.html", status=404)


def _numbered(number, tickets):
    """The one of `tickets` with the `number` that a page sent; None if it is gone."""
    return next((each for each in tickets if str(each.pk) == number), None)


@requires(Permission.COURSE_RUN, on=Event)
def guests(request, event):
    """Who comes and what they need; on the day, a press checks each of them in."""
    everyone, may_add = event.tickets.by_name(), not actions.why_no_walk_in(event)
    walked_in = event.session.places.walked_in() if may_add else []
    if place := _numbered(request.POST.get("remove"), walked_in):
        press(request, lambda: actions.remove_walk_in(event, place, by=request.user))
        return redirect(request.get_full_path())
    pressed = request.POST.get("come") or request.POST.get("undo")
    ticket = _numbered(pressed, everyone)
    if pressed and not ticket:
        messages.error(request, "That person no longer has a place, so they aren’t checked in.")
        return redirect(request.get_full_path())
    if ticket and event.is_today_or_over and not event.course.cancelled_at:
        is_done = press(request, lambda: actions.check_in(ticket, has_come="come" in request.POST, by=request.user))
        return redirect(request.get_full_path() + (f"#ticket-{ticket.pk}" if is_done else ""))
    typed = request.GET.get("q", "").strip()
    prefetch_related_objects(everyone, Prefetch("choices", Choice.objects.for_listing()))
    # Tickets are deleted some weeks after the event, but their places stay.
    places = [*(each.place for each in everyone), *walked_in] if everyone else event.session.places.all()
    came_anyway = {comparable(place.typed_name) for place in walked_in}
    context = {
        "event": event,
        "typed": typed,
        "tickets": [each for each in everyone if typed.casefold() in f"{each} {each.comes_from}".casefold()],
        "number": len(places),
        "here": sum(place.attendance == "attended" for place in places),
        "waiting": [each for each in event.tickets.waiting() if comparable(str(each)) not in came_anyway],
        "walked_in": walked_in,
        "may_add": may_add,
    }
    return render(request, "training/tickets/guests.html", context)


@requires(Permission.COURSE_RUN, on=Event)
def remove_guest(request, event):
    """Take back the ticket that the address names, such as one that nobody seems to be behind."""
    ticket = _numbered(request.GET.get("ticket"), event.tickets.confirmed().for_page())
    back = reverse("training:guests", args=[event.pk])
    if ticket is None:
        return answered_before(request) or redirect(back)
    if ticket.place:
        happens = ["They’ll get an email saying their place is cancelled"]
        first = next((each for each in event.tickets.waiting() if actions.is_for(event, each)), None)
        happens.append(f"{first} gets it at once. You can’t undo this" if first else "Someone else can have it")
    else:
        happens = ["They’ll get an email saying they’re no longer on the waiting list"]
    return form_page(
        request,
        None,
        lambda _: actions.remove(ticket, by=request.user),
        title=f"Remove {ticket}?",
        happens=happens,
        button="Remove",
        stops=True,
        refusal=event.why_closed,
        done=f"{ticket} has been removed.",
        back=back,
    )


@requires(Permission.COURSE_RUN, on=Event)
def let_in(request, event):
    """At the door, give the waiting ticket that the address names a free place, or that of someone who hasn't come."""
    ticket = _numbered(request.GET.get("ticket"), event.tickets.waiting())
    back = reverse("training:guests", args=[event.pk])
    if ticket is None:
        if not (answered := answered_before(request)):
            messages.warning(request, "That person is no longer on the waiting list.")
        return answered or redirect(back)
    is_full = "Everyone who has a place is here. To let more in, change the event and add places."
    refusal = "" if event.left or event.tickets.not_checked_in().exists() else is_full
    passed_on = [] if event.left else ["The other person gets an email, and goes on the waiting list"]
    return form_page(
        request,
        None if event.left else LetInForm(request.POST or None, event=event),
        lambda form: actions.let_in(ticket, **form.cleaned_data, by=request.user),
        title=f"Let {ticket} in",
        happens=[f"{ticket} is checked in", *passed_on],
        button="Let them in",
        refusal=refusal if event.is_under_way else actions.NOT_UNDER_WAY,
        done=f"{ticket} is checked in.",
        back=back,
    )


@requires(Permission.COURSE_RUN, on=Event)
def add_walk_in(request, event):
    """Record someone who came without booking."""

    def add(form):
        actions.add_walk_in(event, **form.cleaned_data, by=request.user)

    return form_page(
        request,
        WalkInForm(request.POST or None, schools=event.course.schools()),
        add,
        title="Someone came without booking",
        happens=["Every place is taken, so the event gets one more"]
        if event.session.has_begun and not event.left
        else [],
        button="Check them in",
        refusal=actions.why_no_walk_in(event),
        done="They’re checked in.",
        back=reverse("training:guests", args=[event.pk]),
        back_name="Check in",
    )
