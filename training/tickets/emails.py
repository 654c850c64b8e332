"""What someone with a ticket is told. People without an account get the same, at the address that they gave."""

from clusters import members
from common import calendars
from common.wording import count
from outbox import actions as outbox
from training.costs.actions import ATTENDED, BOOKED
from training.events.calendars import entry_of
from training.places.emails import changed_since_shared

PEOPLE_CHANGED = "The list of people changed"


def please_confirm(ticket):
    """A link to whoever owns the address. Nothing that was typed is in the email, so nobody can write to strangers."""
    _send("please_confirm", ticket.event, [ticket])


def ticket(ticket, *, has_moved_up=False, was_asked_again=False):
    """What they have or wait for, with the day for their calendar."""
    why = {"has_moved_up": has_moved_up, "was_asked_again": was_asked_again}
    _send("ticket", ticket.event, [ticket], in_calendar=ticket.place is not None, **why)


def place_passed_on(ticket):
    """They hadn't come, and someone who was waiting has their place."""
    _send("passed_on", ticket.event, [ticket])


def changed(event, changes, lost, chose_moved, new_options):
    """Another time, place or price; parts of the day that are `lost`, by ticket; the ids of the tickets that chose a
    part that has moved; the parts that couldn't be chosen before. Return the tickets that any of it concerns."""
    tickets, told = event.tickets.confirmed().for_page(), []
    placed, waiting = [each for each in tickets if each.place_id], [each for each in tickets if not each.place_id]
    programme = {"lost": lost, "chose_moved": chose_moved, "new_options": new_options}
    for those, said in [(placed, changes), (waiting, without_link(changes))]:
        those = [ticket for ticket in those if said or new_options or ticket in lost or ticket.pk in chose_moved]
        _send("changed", event, those, changes=said.values(), in_calendar=True, **programme)
        told += those
    return told


def without_link(changes):
    """The `changes` that anyone may read: the link to join is only for those with a place."""
    return {name: change for name, change in changes.items() if name != "join_link"}


def cancelled(event, tickets, *, why, is_for_them=True, is_removed=False):
    """The event is cancelled, and `why`; or they gave up their ticket, or it `is_removed` by an organiser."""
    removes = why or "Your place is cancelled"
    context = {"why": why, "is_for_them": is_for_them, "is_removed": is_removed}
    _send("cancelled", event, tickets, in_calendar=True, removes=removes, **context)


def turned_away(event, tickets):
    """They waited, and the event is no longer for them."""
    _send("turned_away", event, tickets)


def place_added_or_removed(place, event):
    """Whoever can change the shared invoice of `event`, in their summary, if `place` counts in its split."""
    if place.school_id:
        changed_since_shared(event.course, PEOPLE_CHANGED, split=BOOKED, once=True, by=None)
        if place.attendance:
            attendance_changed(event)


def walk_ins_changed(school, event, *, by):
    """The budget holders of `school`, which may have to pay for them, in one line of their summary. That is kept longer
    than the names, so it leaves them out."""
    if school is None:
        return
    ending = f"from {school} who came without booking. If that’s wrong, please tell the event’s organiser"
    outbox.take_back_ending(ending, about=event.course)
    number = event.session.places.walked_in().filter(school=school).count()
    line = f"The list now has {count(number, 'person', 'people') if number else 'nobody'} {ending}"
    outbox.tell(line, to=members.budget_holders([school]), about=event.course, by=by)


def attendance_changed(event):
    """The same people, if it's split by who came."""
    changed_since_shared(event.course, PEOPLE_CHANGED, split=ATTENDED, once=True, by=None)


def _send(template, event, tickets, *, lost=None, in_calendar=False, removes="", **context):
    def about(ticket):
        entry = entry_of(event, ticket=ticket, why=removes) if in_calendar and ticket.place_id else None
        return {
            "ticket": ticket,
            "choices": ticket.choices.for_listing(),
            "lost": (lost or {}).get(ticket, ()),
            "attachments": [calendars.invitation(entry, to=ticket.user or ticket)] if entry else [],
        }

    said = {"about": event.course, "day": event.day, "event": event, "expires_at": event.session.ends_at, **context}
    by_user = {ticket.user: ticket for ticket in tickets if ticket.user}
    template = f"training/tickets/emails/{template}"
    if by_user:
        outbox.send(template, to=by_user, each=lambda user: about(by_user[user]), **said)
    for each in tickets:
        if not each.user:
            outbox.send(template, to=each.email, **said, **about(each))
