"""What organisers do with an event. What people do with their own tickets is in training/tickets."""

from datetime import date, datetime

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from clusters import history
from clusters.models import Group
from common import constraints, dates, editing
from common.facts import Change, changes, describe_changes
from outbox import actions as outbox
from training import actions as courses
from training.events import emails
from training.models import Choice, Course, Event, Place
from training.places.emails import cancelled_since_shared
from training.tickets import actions as tickets
from training.tickets import emails as ticket_emails

HAS_PASSED = "The date of this event has passed. Change it first."


@transaction.atomic
def plan(event, items, *, by):
    """Keep `event`, whose course and session are new too, with the `items` of its programme. Nobody is told until it is
    published.

    Raises ValidationError for a closed group.
    """
    course, session = event.course, event.session
    course.group, course.commissioned_by = Group.objects.lock_open(course.group), by
    _fit(course, session)
    constraints.save(course)
    session.course = course
    constraints.save(session)
    event.course, event.session = course, session
    event.save()
    _set_programme(event, items)
    _record(f"planned “{course}”", course, by=by)
    return event


@transaction.atomic
def publish(event, *, by):
    """Let people book, and tell those whom it is for.

    Raises ValidationError if it was published before or has begun, and in a closed group.
    """
    Group.objects.lock_open(event.course.group)
    course = Course.objects.locked(event.course)
    if course.opened_at:
        raise ValidationError(f"This event was published on {dates.day(course.opened_at)}.")
    if event.session.has_begun:
        raise ValidationError(HAS_PASSED)
    course.opened_at = course.confirmed_at = timezone.now()
    course.version += 1
    course.save()
    _record(f"published “{course}”", course, by=by)
    emails.published(event, by=by)
    return event


@transaction.atomic
def invite(event, groups, *, by):
    """Let the people of other `groups` come too. They are told if the event is published."""
    course, new = courses.add_groups(event.course, groups, by=by)
    if new and course.opened_at:
        _count_for_schools(Event.objects.for_guard().get(pk=event.pk))
        emails.published(event, new, by=by)
    return event


@transaction.atomic
def change(event, items, *, seen, by):
    """Save what `event`, its course and its session carry, with the `items` of its programme. Whoever has a ticket is
    told of another time, place or price, of anything new to choose, and if what they chose has moved or gone. Others
    are invited if it's now for them, or on another day. Return whether anyone was told.

    Raises common.editing.Overtaken if it was changed after version `seen`, and ValidationError once it is over, for
    another start once it has begun, and for fewer places than people have.
    """
    course, session = event.course, event.session
    is_published = Course.objects.locked(course).opened_at is not None
    editing.claim(course, seen=seen)
    before = type(session).objects.select_related("host_school").get(pk=session.pk)
    if is_published and before.is_over:
        raise ValidationError("This event is over, so it can no longer be changed.")
    if is_published and before.has_begun and before.starts_at != session.starts_at:
        raise ValidationError("This event has begun, so it can’t be moved.")
    taken = session.places.count()
    if course.maximum < taken:
        raise ValidationError({"maximum": f"{taken} people already have a place. Enter {taken} or more."})
    _fit(course, session)
    constraints.save(course)
    changed = changes(before, session)
    session.sequence += bool(changed)
    stored = Event.objects.get(pk=event.pk)
    if stored.price != event.price:
        changed["price"] = Change("Price", stored.price or "Free", event.price or "Free")
    if event.is_public and not stored.is_public:
        _record(f"made “{course}” public", course, by=by)
    if has_new_day := dates.in_london(before.starts_at).date() != event.day:
        session.places.walked_in().delete()
        session.places.update(attendance="", marked_at=None, marked_by=None)
    # Whoever has other training at the new time keeps the place, but not their name on it: see `tickets`.
    elsewhere = Place.objects.during(session).exclude(session=session).filter(person__isnull=False)
    session.places.filter(person__in=elsewhere.values("person")).update(person=None)
    with constraints.checked(Place):
        session.save()
        _name_again(event, but=elsewhere.values("person"))
    event.save()
    programme = {item.pk: (item.at, item.title, item.detail) for item in event.items.all()}
    offered = _options(event)
    lost = _set_programme(event, items)
    new_options = [item for item in _options(event) if item not in offered]
    moved = [item for item in items if programme.get(item.pk) != (item.at, item.title, item.detail)]
    chose_moved = set(Choice.objects.filter(item__in=moved).values_list("ticket", flat=True))
    for_all = ticket_emails.without_link(changed)
    _record(f"changed “{course}”{': ' if for_all else ''}{describe_changes(for_all)}", course, by=by)
    if (stored.is_public, stored.jobs) != (event.is_public, event.jobs):
        tickets.turn_away(event)
        _count_for_schools(event)
    told = ticket_emails.changed(event, changed, lost, chose_moved, new_options)
    tickets.fill(event)
    is_anyone_invited = (
        is_published and not session.has_begun and emails.changed(event, stored, has_new_day=has_new_day, by=by)
    )
    return bool(told or is_anyone_invited)


def why_not_changed(event):
    """Why nothing of `event` can be changed; empty if something can, such as a wrong link while it's under way."""
    return "" if event.is_under_way else event.why_closed


def why_not_cancelled(event):
    """Why `event` can't be cancelled; empty if it can: until its end, unless it has begun and people have come."""
    if event.is_under_way and event.session.places.attended().exists():
        return "People have come to this event, so it can no longer be cancelled."
    return why_not_changed(event)


@transaction.atomic
def cancel(event, *, reason, by):
    """Cancel `event`, and tell everyone who has a ticket why. Raises ValidationError if `why_not_cancelled` says
    so."""
    course = event.course = Course.objects.locked(event.course)
    if refusal := why_not_cancelled(event):
        raise ValidationError(refusal)
    course.cancelled_at, course.cancel_reason, course.version = timezone.now(), reason, course.version + 1
    course.save()
    outbox.withdraw(about=course)
    _record(f"cancelled “{course}”: {reason}", course, by=by)
    ticket_emails.cancelled(event, event.tickets.confirmed().for_page(), why=reason)
    if event.is_published and not event.session.has_begun:
        emails.cancelled(event, reason=reason, by=by)
    cancelled_since_shared(course, by=by)
    event.tickets.update(needs="")
    course.places.update(attendance="", marked_at=None, marked_by=None)  # check-in opens before it begins
    course.places.update(person=None)  # they're free for other training at that time
    return event


def _name_again(event, *, but):
    """Put people's names back on the places that lost them to other training, `but` for those who still have some."""
    unnamed = event.tickets.filter(user__isnull=False, place__isnull=False, place__person=None)
    for ticket in unnamed.exclude(user__in=but):
        Place.objects.filter(pk=ticket.place_id).update(person=ticket.user_id)


def _count_for_schools(event):
    """Let the places of those who booked as members of the public count for their schools, once these are invited."""
    for ticket in event.tickets.filter(user__isnull=False, place__isnull=False, place__school=None).select_related(
        "user", "place"
    ):
        if school := event.school_of(ticket.user):
            Place.objects.filter(pk=ticket.place_id).update(school=school)
            ticket.place.school = school
            ticket_emails.place_added_or_removed(ticket.place, event)


def _fit(course, session):
    """Fill in what a course must say and an event doesn't ask."""
    day = dates.in_london(session.starts_at).date()
    course.provider = str(course.group)
    course.minimum, course.places_per_school = 1, course.maximum
    course.decide_on = course.free_until = day
    course.net_pence = course.net_pence or 0
    session.capacity = course.maximum


def _options(event):
    """The parts of the day that people choose between."""
    return [item for _, items in event.programme() if len(items) > 1 for item in items]


def left_out_of(items, event):
    """The saved items of `event` that aren't among the new `items`; those that are get their ids. One that moved, or
    has another title with the same speaker and room, is still the one that people chose."""
    old = list(event.items.with_taken().order_by("at", "pk"))
    for item in items:
        item.event, item.pk = event, None
    for is_same in (_is_unmoved, _has_same_title, _is_renamed):
        for item in items:
            same = [] if item.pk else [each for each in old if is_same(each, item)]  # a workshop may run twice
            if known := min(same, key=lambda each: _time_between(each, item), default=None):
                old.remove(known)
                item.pk = known.pk
    return old


def _set_programme(event, items):
    """Keep `items` as the programme. Return {ticket: what it had chosen and is no more}."""
    old, lost = left_out_of(items, event), {}
    for choice in Choice.objects.filter(item__in=old).for_listing().select_related("ticket__user"):
        lost.setdefault(choice.ticket, []).append(choice.item)
    event.items.filter(pk__in=[item.pk for item in old]).delete()
    for item in items:
        item.save()
    for item in event.items.with_taken():
        if item.capacity is not None and item.capacity < item.taken:
            problem = f"{item.taken} people already have a place in “{item.title}”. Enter {item.taken} places or more."
            raise ValidationError({"programme": problem})
    return lost


def _is_unmoved(before, after):
    return (before.at, before.title) == (after.at, after.title)


def _has_same_title(before, after):
    return before.title == after.title


def _is_renamed(before, after):
    return before.at == after.at and before.detail == after.detail != ""


def _time_between(one, other):
    return abs(datetime.combine(date.min, one.at) - datetime.combine(date.min, other.at))


def _record(text, course, *, by):
    history.record(text, by=by, group=course.group, about=course)
