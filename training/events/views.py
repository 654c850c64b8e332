"""Pages of events: what anyone or those invited see, and what organisers do."""

import re

from django.contrib import messages
from django.core.cache import caches
from django.http import HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.functional import SimpleLazyObject
from django.views.decorators.cache import never_cache

from accounts import attempts
from clusters.forms import GroupsForm
from clusters.models import Group
from clusters.permissions.guard import requires
from clusters.permissions.roles import roles_of
from clusters.permissions.table import Permission
from common import calendars, dates, pdf, separate
from common.guards import not_found, public
from common.pages import checksum, form_page
from common.pagination import page_of
from common.wording import count, lower_first
from meetings.terms import closures
from outbox.models import Email
from training.costs.views import warnings_of_cancelling
from training.events import actions
from training.events.calendars import entry_of
from training.events.forms import ChangeEventForm, EventForm
from training.forms import CancelForm
from training.models import Course, Event, Feedback, Session, Ticket
from training.tickets import actions as tickets
from training.tickets.forms import GuestForm, TicketForm

CONFIRM = "We’ve sent you an email. Your booking counts once you’ve confirmed it there."
INVITED_AGAIN = "If you add jobs, those people are invited. If the date changes, everyone invited is told."


def _open_to(user, pk):
    """The event, for anyone if it is public, and otherwise for those whom it invites and the people of its group; None
    for others."""
    event = Event.objects.find(pk)
    if event and event.is_published and (event.is_public or event.school_of(user)):
        return event
    if event and user.is_authenticated and event.tickets.of_person(user).with_place().exists():
        return event  # it was public when they booked
    return event if event and user.has_perm(Permission.COURSE_VIEW, event.course) else None


@public
@never_cache
def event(request, pk):
    """The event with its programme, and the form to book."""
    user = request.user
    event = _open_to(user, pk)
    if not event:
        return not_found(request)
    is_guest = not user.is_authenticated
    ticket = None if is_guest else event.tickets.for_page().of_person(user).first()
    form = (GuestForm if is_guest else TicketForm)(request.POST or None, event=event)

    def book(form):
        said = {name: value for name, value in form.cleaned_data.items() if not name.startswith("at_")}
        if user.is_authenticated:
            return tickets.book(event, form.items, **said, by=user)
        mailbox = re.sub(r"\+[^@]*", "", said["email"])  # ann+1@ and ann+2@ are one
        attempts.refuse_too_many(request, "book_event", f"{event.pk}:{mailbox}")
        tickets.ask(event, form.items, **said)  # only its owner may open the ticket
        return redirect(f"{event.get_absolute_url()}?asked=yes")

    why_no_form = "You have a ticket." if ticket else CONFIRM if "asked" in request.GET else ""
    more = {}
    if may_run := user.has_perm(Permission.COURSE_RUN, event):
        more["delivery"] = Email.objects.about(event.course).delivery()
        more["may_invite"] = roles_of(user).may_in_several_groups(Permission.COURSE_COMMISSION)
        more["said"] = Feedback.objects.of_course(event.course)
        more["can_cancel"] = not actions.why_not_cancelled(event)
    return form_page(
        request,
        form,
        book,
        title=str(event),
        refusal=event.why_closed or why_no_form or event.why_not(user),
        button="Book my place" if event.left else "Join the waiting list",
        done=_what_came_of_it,
        back=event,
        shows=(f"{event.price} {event.session}", "The time or the price has just changed. Please check it first."),
        template="training/events/event.html",
        event=event,
        course=event.course,
        ticket=ticket,
        day=form.day,
        is_guest=is_guest,
        may_run=may_run,
        counts_for=not is_guest and len(roles_of(user).jobs) > 1 and event.school_of(user),
        **more,
    )


def _what_came_of_it(ticket):
    if not isinstance(ticket, Ticket):
        return "Nearly done: open the email that we’ve just sent you, and confirm your place."
    return "You have a place." if ticket.place else "You’re on the waiting list."


@public
def event_ics(request, pk):
    """The event for one's calendar."""
    event = _open_to(request.user, pk)
    if not event:
        return not_found(request)
    booked = event.tickets.for_page().with_place()
    ticket = booked.of_person(request.user).first() if request.user.is_authenticated else None
    return _calendar(calendars.single(entry_of(event, ticket=ticket)), "event")


@public
def programme(request, pk):
    """The programme to print."""
    event = _open_to(request.user, pk)
    if not event:
        return not_found(request)
    words = {
        "title": str(event),
        "group": event.kind,
        "about": event.course.description,
        "facts": [["When", str(event.session)], ["Where", event.session.where]],
        "day": [[dates.clock(at), [[item.title, item.detail] for item in items]] for at, items in event.programme()],
        "speakers": event.speakers_in_parts,
    }
    if event.course.cancelled_at:
        words["facts"].insert(0, ["Cancelled", event.course.cancel_reason])
    # Anyone can ask for it, and drawing starts a process. Changed words have another key, so it's never out of date.
    key = f"programme:{event.pk}:{checksum(words)}"
    drawn = caches["template_fragments"].get_or_set(key, lambda: _programme_pdf(words))
    if not drawn:
        messages.error(request, "Sorry, we couldn’t make the PDF. You can print this page instead.")
        return redirect(event)
    return HttpResponse(drawn, content_type="application/pdf")


def _programme_pdf(words):
    """Empty if it fails, so that the failure is cached too."""
    try:
        return pdf.draw("training/events/programme.typ", **words)
    except separate.StoppedError:
        return b""


@public
def events(request):
    """Events to come that anyone can go to. A country has thousands, so everyone shares a copy of the first page, which
    is made anew every five minutes. An address with a `?` doesn't use the copy, because the links to other pages repeat
    what follows it."""
    page = SimpleLazyObject(lambda: page_of(Event.objects.to_come().public().for_listing(), request))
    return render(request, "training/events/list.html", {"events": page})


@public
def events_ics(request):
    """The next 50 of them for calendar programs, which fetch it again and again. They share a copy too."""
    return _calendar(caches["template_fragments"].get_or_set("events.ics", _next_events), "events")


def _next_events():
    entries = [entry_of(event) for event in Event.objects.to_come().public().for_calendars()[:50]]
    return calendars.published(entries, name="Events")


def _calendar(file, called):
    response = HttpResponse(file, content_type="text/calendar; charset=utf-8")
    response["Content-Disposition"] = f'attachment; filename="{called}.ics"'
    return response


@requires(Permission.COURSE_COMMISSION, on=Group)
def plan_event(request, group):
    """Say all about a new event on one page."""
    event = Event(course=Course(group=group, title=request.GET.get("title", "")[:150]), session=Session())
    return form_page(
        request,
        EventForm(request.POST or None, event=event),
        lambda form: actions.plan(form.event, form.cleaned_data["programme"], by=request.user),
        title="Plan an event",
        adds="an event",
        check=_closed_schools,
        lead="Nobody is told yet. You’ll see the page as others will, and then publish it.",
        button="See the page",
        done="",
        back=reverse("training:group", args=[group.slug]),
        back_name="Training",
    )


@requires(Permission.COURSE_RUN, on=Event)
def change_event(request, event):
    """Change what is said of an event."""
    told = (
        "We’ll tell everyone with a ticket if the time, the place or the price changes, or you add a choice."
        if event.taken
        else "Nobody is told."
    )
    if event.taken:
        told += " People it’s no longer for are taken off the waiting list, and told."
    if event.is_published and not event.session.has_begun:
        told = f"{told if event.taken else ''} {INVITED_AGAIN}".strip()
    return form_page(
        request,
        ChangeEventForm(request.POST or None, event=event),
        lambda form: actions.change(form.event, form.cleaned_data["programme"], seen=form.seen, by=request.user),
        title="Change the event",
        check=_check_change,
        button="Save",
        lead=told,
        refusal=actions.why_not_changed(event),
        done=lambda told: "Saved. We’re telling everyone it affects." if told else "Saved.",
        back=event,
    )


def _check_change(form):
    """A second page if schools are closed on a new day, a new start leaves the programme behind, or people lose what
    they chose in it."""
    page, start = _closed_schools(form), form.cleaned_data["start"]
    early = [item for item in form.cleaned_data["programme"] if item.at < start]
    if early and start > form.initial["start"]:
        warning = f"“{early[0].title}” is at {dates.clock(early[0].at)}, before the new start. Check the programme."
        page = {"title": "Check the changes", "warnings": [warning, *(page["warnings"] if page else [])]}
    dropped = [item for item in actions.left_out_of(form.cleaned_data["programme"], form.event) if item.taken]
    if not dropped:
        return page
    chosen = [f"{count(item.taken, 'person', 'people')} will lose their place in “{item.title}”." for item in dropped]
    return {
        "title": "Check the changes",
        "lead": "People keep their place in a renamed workshop only if it has the same time, speaker and room.",
        "warnings": [*chosen, *(page["warnings"] if page else [])],
    }


def _closed_schools(form):
    """A second page if schools are closed on the day, unless the event was on that day already."""
    day, course = form.cleaned_data["date"], form.event.course
    if day == form.initial.get("date"):
        return None
    return closures.page_to_check(course.schools(), day)


@requires(Permission.COURSE_RUN, on=Event)
def publish_event(request, event):
    """Let people book, once one has seen who is told."""
    whom, told = lower_first(event.for_whom), event.invited()
    too_late = actions.HAS_PASSED if event.session.has_begun else ""
    return form_page(
        request,
        None,
        lambda _: actions.publish(event, by=request.user),
        title=f"Publish “{event}”?",
        happens=[
            "Anyone can find the page on the internet and book" if event.is_public else f"Who can book: {whom}",
            f"{count(event.course.maximum, 'person', 'people')} can come. Others join a waiting list",
        ],
        told=told,
        button="Publish it",
        refusal=event.why_closed or ("It’s already been published." if event.is_published else too_late),
        done=f"It’s published{', and we’re letting people know' if told else ''}.",
        back=event,
    )


@requires(Permission.COURSE_RUN, on=Event)
def invite_groups(request, event):
    """Invite other groups. All their people share the places."""
    groups = Group.objects.where(request.user, may=Permission.COURSE_COMMISSION).beside(event.course.groups)
    told = "The people it’s for get an email." if event.is_published else "Nobody is told before you publish it."
    return form_page(
        request,
        GroupsForm(request.POST or None, groups=groups),
        lambda form: actions.invite(event, form.cleaned_data["groups"], by=request.user),
        title="Invite other groups",
        lead=told,
        button="Invite them",
        refusal=event.why_closed or ("" if groups else "There are no other groups you can invite."),
        done="They’ve been invited.",
        back=event,
    )


@requires(Permission.COURSE_RUN, on=Event)
def cancel_event(request, event):
    """Cancel an event, with the reason that everyone reads."""
    tickets, is_to_come = event.tickets.confirmed().count(), event.is_published and not event.session.has_begun
    return form_page(
        request,
        CancelForm(request.POST or None),
        lambda form: actions.cancel(event, **form.cleaned_data, by=request.user),
        title=f"Cancel {event}?",
        warnings=warnings_of_cancelling(event.course),
        happens=[
            f"{count(tickets, 'person gets', 'people get')} an email with your reason"
            if tickets
            else "Nobody has booked",
            *(["Others who were invited see it in their daily summary"] if is_to_come else []),
            *(["Its page is public, and will show your reason"] if event.is_public and event.is_published else []),
            "A cancelled event can’t be reinstated",
        ],
        button="Cancel the event",
        stops=True,
        refusal=actions.why_not_cancelled(event),
        done="The event is cancelled.",
        back=event,
    )
