"""What people do with their ticket for an event, and who gets what becomes free.

Whatever gives or takes a place locks the course first, so that what is counted is what there is.
"""

from itertools import islice

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from accounts.models import User
from clusters import history
from clusters.permissions.table import Permission
from common import constraints
from common.wording import comparable
from training.models import Choice, Course, Place, Ticket
from training.tickets import emails

OWN_TICKET = "You can’t check yourself in. Ask someone else who organises the event."
NOT_UNDER_WAY = "You can pass on a place once the event has begun, and until it ends."


@transaction.atomic
def ask(event, items, *, name, email, organisation="", needs=""):
    """Let someone without an account confirm by email that they want to come. Until they do, they have no place.

    Whoever has a ticket already gets it again: nobody learns here whether someone comes.
    """
    _refuse_closed(event)
    if event.course.group.why_closed:
        raise ValidationError(event.course.group.why_closed)
    said = {"name": name, "organisation": organisation, "needs": needs, "asked_at": timezone.now()}
    user = User.objects.who_joined().filter(email=email).first()
    ticket = event.tickets.of_person(user).first() if user else None
    if ticket is None:
        ticket, _ = Ticket.objects.select_for_update().get_or_create(event=event, email=email, defaults=said)
    if ticket.confirmed_at:
        emails.ticket(ticket, was_asked_again=True)
        return ticket
    Ticket.objects.filter(pk=ticket.pk).update(**said)
    _choose(ticket, items)
    emails.please_confirm(ticket)
    return ticket


@transaction.atomic
def confirm(ticket):
    """Count `ticket`, whose owner has read our email. Return it; a second press does nothing."""
    ticket = _locked(ticket)
    event = ticket.event
    if ticket.confirmed_at:
        return ticket
    _refuse_closed(event)
    if user := User.objects.who_joined().filter(email=ticket.email).first():
        if booked := event.tickets.for_page().of_person(user).first():
            ticket.delete()  # they signed in and booked before they read our email
            emails.ticket(booked, was_asked_again=True)
            return booked
        ticket.user, ticket.name, ticket.email = user, "", ""
    if not (event.is_public or (user and event.school_of(user))):  # it was public when they asked
        raise ValidationError(f"This event is now only for: {event.for_whom}.")
    return _admit(event, ticket)


@transaction.atomic
def book(event, items, *, needs="", by):
    """Book for `by`, who has an account. Return their ticket, which waits if the event is full; a second press does
    nothing. Raises ValidationError if the event isn't for them."""
    event.course = Course.objects.locked(event.course)
    if ticket := event.tickets.for_page().of_person(by).first():
        return ticket
    if refusal := event.why_not(by):
        raise ValidationError(refusal)
    ticket = Ticket.objects.create(event=event, user=by, needs=needs)
    _choose(ticket, items)
    return _admit(event, ticket)


@transaction.atomic
def change(ticket, items, *, needs):
    """Choose other parts of the day, or say what one needs."""
    ticket = _locked(ticket)
    event = ticket.event
    _refuse_closed(event)
    Ticket.objects.filter(pk=ticket.pk).update(needs=needs)
    if _choose(ticket, items):
        fill(event, but=ticket)
        emails.ticket(ticket)
    return ticket


@transaction.atomic
def cancel(ticket, *, is_removed=False):
    """Give up a place, or a turn on the waiting list; it `is_removed` if someone else does so. Whoever waits first gets
    what becomes free."""
    ticket = _locked(ticket)
    event = ticket.event
    _refuse_closed(event)
    if ticket.confirmed_at:
        emails.cancelled(event, [ticket], why="", is_for_them=is_for(event, ticket), is_removed=is_removed)
    ticket.delete()
    if ticket.place:
        ticket.place.delete()
        emails.place_added_or_removed(ticket.place, event)
    fill(event)


@transaction.atomic
def remove(ticket, *, by):
    """`cancel` someone else's ticket. The group's history says who did that, but not whose it was."""
    cancel(ticket, is_removed=True)
    _record("removed someone’s booking for", ticket.event.course, by=by)


def _record(what, course, *, by):
    history.record(f"{what} “{course}”", by=by, group=course.group, about=course)


@transaction.atomic
def cancel_with_job(ticket):
    """Cancel the `ticket` of someone who has left their school, unless they run the event, or have or are offered a job
    at another of its schools. A second run does nothing."""
    course = Course.objects.locked(ticket.event.course)
    ticket = Ticket.objects.of_leavers().for_page().filter(pk=ticket.pk).first()
    if not ticket or ticket.event.why_closed or ticket.user.has_perm(Permission.COURSE_RUN, ticket.event):
        return
    if not ticket.user.posts.not_ended().filter(school__in=course.schools()).exists():
        cancel(ticket, is_removed=True)


@transaction.atomic
def check_in(ticket, *, has_come, by):
    """Record that someone is there, or that they aren't after all."""
    if ticket.user == by:
        raise ValidationError(OWN_TICKET)
    marked = (Place.Attendance.ATTENDED, timezone.now(), by) if has_come else ("", None, None)
    said = dict(zip(("attendance", "marked_at", "marked_by"), marked, strict=True))
    Place.objects.filter(pk=ticket.place_id).update(**said)
    if ticket.place.school_id:
        emails.attendance_changed(ticket.event)


@transaction.atomic
def add_walk_in(event, *, name, school, by):
    """From the day on, record that someone of `school` came without booking. Raises ValidationError if `why_no_walk_in`
    says so, for someone who has a ticket, and if the event is full and hasn't begun."""
    course = event.course = Course.objects.locked(event.course)
    if refusal := why_no_walk_in(event):
        raise ValidationError(refusal)
    if same := event.session.places.filter(typed_name=name, school=school).first():
        return same  # a second press
    _refuse_known_person(event, name, school, by=by)
    if event.session.places.count() >= course.maximum:
        _add_a_place(event)
    now = timezone.now()
    came = {"attendance": Place.Attendance.ATTENDED, "marked_at": now, "marked_by": by}
    place = Place.objects.create(
        course=course, session=event.session, school=school, typed_name=name, asked_by=by, reserved_at=now, **came
    )
    emails.place_added_or_removed(place, event)
    emails.walk_ins_changed(school, event, by=by)
    _record("added someone who came without booking to", course, by=by)
    return place


def _refuse_known_person(event, name, school, *, by):
    """They would count twice. Someone who waits can be let in only while the event is under way."""
    if comparable(name) == comparable(str(by)):
        raise ValidationError({"name": OWN_TICKET})
    for ticket in (event.tickets.confirmed() if event.is_under_way else event.tickets.with_place()).for_page():
        if comparable(name) == comparable(str(ticket)) and (not ticket.place or ticket.place.school in (school, None)):
            where = "has booked. Go back and check them in" if ticket.place else "is waiting. Go back and let them in"
            raise ValidationError({"name": f"{ticket} {where}"})


def _add_a_place(event):
    """For someone who is there. Before the start, it would go to the waiting list if they were removed again."""
    if not event.session.has_begun:
        raise ValidationError("Every place is taken. Once the event has begun, you can add people all the same.")
    course = event.course
    course.maximum = course.places_per_school = event.session.capacity = course.maximum + 1
    course.version += 1
    course.save()
    event.session.save(update_fields=["capacity"])


def why_no_walk_in(event):
    """Why nobody can be added to `event` at the door; empty if they can."""
    if event.course.cancelled_at:
        return event.why_closed
    return "" if event.is_published and event.is_today_or_over else "You can add people from the day of the event."


@transaction.atomic
def remove_walk_in(event, place, *, by):
    """Take back what `add_walk_in` recorded."""
    Course.objects.locked(event.course)
    if event.session.places.walked_in().filter(pk=place.pk).delete()[0]:
        emails.place_added_or_removed(place, event)
        emails.walk_ins_changed(place.school, event, by=by)
        _record("removed someone who came without booking from", event.course, by=by)
        fill(event)


@transaction.atomic
def let_in(ticket, *, instead_of=None, by):
    """On the day, give the waiting `ticket` a free place, or that of someone who hasn't come, and check it in. The
    other person is told, and goes on the waiting list: if they come late, they can be let in the same way."""
    ticket = _locked(ticket)
    event = ticket.event
    if ticket.place:
        raise ValidationError(f"{ticket} already has a place.")
    if not event.is_under_way:
        raise ValidationError(NOT_UNDER_WAY)
    old = instead_of and _take_place_of(_locked(instead_of))
    if not old and event.session.places.count() >= event.course.maximum:
        raise ValidationError("The last free place has just gone. Go back, and let them in again.")
    ticket.place = _place_for(ticket, event)
    ticket.save()
    if not old or old.school_id != ticket.place.school_id:
        for place in filter(None, [old, ticket.place]):
            emails.place_added_or_removed(place, event)
    check_in(ticket, has_come=True, by=by)
    fill(event, but=ticket)


def _take_place_of(absent):
    """Put `absent` on the waiting list. Returns the place that they had, which is deleted."""
    if not absent.place or absent.place.attendance:
        raise ValidationError({"instead_of": f"{absent} has been checked in or has no place. Choose someone else"})
    place, absent.place = absent.place, None
    absent.save()
    absent.choices.update(is_waiting=True)
    place.delete()
    emails.place_passed_on(absent)
    return place


def turn_away(event):
    """Take those whom `event` is no longer for off its waiting list, and tell them. In the caller's transaction, with
    the course locked."""
    others = [each for each in event.tickets.waiting().for_page() if not is_for(event, each)]
    emails.turned_away(event, others)
    for ticket in others:
        ticket.delete()


def fill(event, *, but=None):
    """Give what is free to those who wait, the first first, and tell them, `but` whoever is told anyway. Once the
    event has begun nobody moves up for a place: they may be at home. In the caller's transaction, with the course
    locked."""
    left = 0 if event.session.has_begun else event.course.maximum - event.session.places.count()
    moved_up = dict.fromkeys(islice((each for each in event.tickets.waiting() if is_for(event, each)), max(left, 0)))
    for ticket in moved_up:
        ticket.place = _place_for(ticket, event)
        ticket.save()
        emails.place_added_or_removed(ticket.place, event)
    waiting = Choice.objects.filter(item__event=event, is_waiting=True, ticket__place__isnull=False)
    waiting = list(waiting.select_related("ticket__user").order_by("pk"))
    items = {item.pk: item for item in event.items.with_taken()} if waiting else {}
    for choice in waiting:
        item = items[choice.item_id]
        if not item.is_full:
            item.taken += 1
            choice.is_waiting = False
            choice.save()
            moved_up.setdefault(choice.ticket)
    for ticket in moved_up:
        if ticket != but:
            emails.ticket(Ticket.objects.for_page().get(pk=ticket.pk), has_moved_up=True)


def is_for(event, ticket):
    """Whether `event` is for the person of `ticket`, who may have left their school since they asked."""
    return event.is_public or bool(ticket.user and event.school_of(ticket.user))


def _admit(event, ticket):
    ticket.confirmed_at = timezone.now()
    with constraints.checked(Place):
        ticket.save()
        fill(event, but=ticket)
    ticket = Ticket.objects.for_page().get(pk=ticket.pk)
    emails.ticket(ticket)
    return ticket


def _choose(ticket, items):
    """Keep what was chosen before, and its turn. Return whether anything changed."""
    before = set(ticket.choices.values_list("item", flat=True))
    now = {item.pk for item in items}
    ticket.choices.exclude(item__in=now).delete()
    Choice.objects.bulk_create(Choice(ticket=ticket, item=item) for item in items if item.pk not in before)
    return before != now


def _place_for(ticket, event):
    """A new place in the session. Whoever has other training at that time has it without their name: the database keeps
    one person out of two sessions at once."""
    user, session = ticket.user, event.session
    is_elsewhere = user and Place.objects.of_person_during(user, session).exists()
    return Place.objects.create(
        course=event.course,
        session=session,
        school=event.school_of(user) if user else None,
        asked_by=user,
        person=None if is_elsewhere else user,
        asked_at=ticket.asked_at,
        reserved_at=timezone.now(),
    )


def _locked(ticket):
    """`ticket` as it is once nobody else gives or takes a place. Raises ValidationError if it is gone."""
    Course.objects.locked(ticket.event.course)
    if ticket := Ticket.objects.for_page().filter(pk=ticket.pk).first():
        return ticket
    raise ValidationError("This ticket was cancelled.")


def _refuse_closed(event):
    if event.why_closed or not event.is_published:
        raise ValidationError(event.why_closed or "Nobody can book yet.")
