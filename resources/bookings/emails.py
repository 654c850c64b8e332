"""The emails about bookings. Both schools' calendars follow, so whoever did it gets the email too."""

from urllib.parse import urlencode

from django.urls import reverse

from clusters.permissions.people import people_with
from clusters.permissions.table import Role
from common import calendars, dates
from common.links import absolute
from common.wording import count
from outbox import actions as outbox
from outbox.models import Email
from resources.bookings import times
from resources.models import Booking

APPROVE, APPROVE_AGAIN, WAITING = "Approve or reject", "Moved, please approve again", "Waiting for approval"
OPEN_AFTER_ALL = "{} is open that day after all"
PAPERS_IN_ORDER = "The required documents are now valid for that day"
LATER_PAPERS_IN_ORDER = f"{PAPERS_IN_ORDER}, and for your later bookings until they next run out"

State = Booking.State
STATUS = {State.ASKED: "TENTATIVE", State.BOOKED: "CONFIRMED"}


def lenders(booking):
    """The head teachers and business managers of the school that lends."""
    return list(people_with({Role.LENDER}, on=booking))


def borrowers(booking):
    """Whoever booked, as long as they belong to the school; after them its head teachers and business managers."""
    return list(people_with({Role.SELF}, on=booking) or people_with({Role.HEAD, Role.SBM}, on=booking))


def who_is_told(booking):
    """Who gets an email about `booking`: the school that lends only if it approves bookings, or did so before."""
    lending = lenders(booking) if booking.needs_approval else _lenders_told_before(booking)
    return list(dict.fromkeys([*lending, *borrowers(booking)]))


def _lenders_told_before(booking):
    """Those who have `booking` in their calendar from when it needed approval."""
    if not booking.pk or booking.is_own:
        return []
    told = set(Email.objects.about(booking, booking.repeats or booking).values_list("recipient", flat=True))
    return [user for user in lenders(booking) if user.pk in told]


def send(booking, news, *, weeks=(), before="", by):
    """Tell both schools the `news`, such as "Approved", of `booking` and of those in the following `weeks`, and bring
    their calendars up to date. Where the owner needn't approve bookings, it reads of them in its daily summary."""
    to, lending = who_is_told(booking), lenders(booking)
    without_room = booking.needed_for() if booking.is_off else None
    who_finds_another = borrowers(booking) if without_room else []
    events = [_event_of(each) for each in [booking, *weeks]]

    def each(user):
        decides = booking.is_asked and user in lending
        subject = news if decides or not booking.is_asked else WAITING
        if weeks and not booking.is_off:
            attachments = [calendars.several([(event, "") for event in events], to=user)]
        else:
            attachments = calendars.invitations(events, to=user)
        own = {"decides": decides, "news": subject, "attachments": attachments}
        return own | {"without_room": without_room if user in who_finds_another else None}

    cancelled_too = weeks if booking.state == Booking.State.CANCELLED else []
    outbox.send(
        "resources/bookings/emails/booking",
        to=to,
        about=booking,
        by=by,
        include_by=True,
        each=each,
        expires_at=max(week.ends_at for week in [booking, *cancelled_too]),
        day=dates.in_london(booking.starts_at).date(),
        booking=booking,
        weeks=weeks,
        later_weeks_stay=booking.is_off and not weeks and Booking.objects.later_weeks(booking).exists(),
        before=before,
        kind=without_room and without_room._meta.verbose_name,
        another=_elsewhere(booking) if _is_out_of_reach(booking) else booking.resource.get_absolute_url(),
    )
    others = [user for user in lending if user not in to]
    more = f", and {count(len(weeks), 'more week')} up to {dates.near_day(weeks[-1].starts_at)}" if weeks else ""
    outbox.tell(f"{news} for {booking.school}, {booking.when}{more}", to=others, about=booking.resource, by=by)


def withdraw_requests(booking):
    """Once no week of `booking` waits for approval, stop the emails that say so, whichever week they are about."""
    weeks = Booking.objects.all_weeks(booking)
    if not any(week.is_asked for week in weeks):
        for news in (APPROVE, APPROVE_AGAIN, WAITING):
            Email.objects.about(*weeks).filter(subject__startswith=f"{news}:").withdraw()


def closed_those_days(bookings, why, *, by):
    """The owner is closed on the days of `bookings`, which one person made of one thing: one email for them all."""
    first, *later = bookings
    _in_doubt(first, f"{first.resource.owner} is closed that day: {why}.", later=later, by=by)
    for booking in bookings:
        outbox.take_back(OPEN_AFTER_ALL.format(first.resource.owner), about=booking)


def owner_closes(bookings):
    """The owner closes for good before `bookings`, which one person made: one email, unless its last day changes."""
    first = bookings[0]
    resource = first.resource
    once = f"{resource.owner.closes_on} {first.school_id} {first.booked_by_id}"
    said = {"resource": resource, "school": first.school, "bookings": bookings, "elsewhere": _elsewhere(first)}
    outbox.send("resources/bookings/emails/owner_closes", to=borrowers(first), about=resource, once=once, **said)


def school_closes(bookings):
    """The school that made `bookings` closes before them. The owner hears too, because it would charge that school."""
    first = bookings[0]
    once = f"own {first.school.closes_on} {first.school_id} {first.booked_by_id}"
    to = dict.fromkeys([*borrowers(first), *lenders(first)])
    said = {"resource": first.resource, "school": first.school, "bookings": bookings}
    outbox.send("resources/bookings/emails/school_closes", to=to, about=first.resource, once=once, **said)


def paper_expires(bookings, paper, *, by):
    """A document expires before the days of `bookings`, which one person made: one email for them all."""
    first, *later = bookings
    _in_doubt(first, f"A required document expires before then: {paper}.", later=later, by=by)
    for booking in bookings:
        outbox.take_back(PAPERS_IN_ORDER, about=booking)
        outbox.take_back(LATER_PAPERS_IN_ORDER, about=booking)


def _in_doubt(booking, why, *, later=(), by):
    """Say `why` the school may not be able to have what it booked, and where something else is free then."""
    template = "resources/bookings/emails/in_doubt"
    said = {"booking": booking, "why": why, "later": later, "elsewhere": _elsewhere(booking)}
    outbox.send(template, to=borrowers(booking), about=booking, by=by, **said)


def open_after_all(booking, *, by):
    """Take back that the owner is closed on the day of `booking`."""
    outbox.tell(
        OPEN_AFTER_ALL.format(booking.resource.owner), to=borrowers(booking), about=booking, must_act=True, by=by
    )


def papers_in_order(bookings, *, by):
    """Take back that a document expires before the days of `bookings`. One line covers them all."""
    first, *later = bookings
    line = LATER_PAPERS_IN_ORDER if later else PAPERS_IN_ORDER
    outbox.tell(line, to=borrowers(first), about=first, must_act=True, by=by)


def resource_changed(resource, news, *, by):
    """Each other school that has booked it, with a link to its next booking."""
    coming = Booking.objects.to_cancel_with(resource).exclude(school=resource.owner).for_guard().order_by("-starts_at")
    for booking in {booking.school_id: booking for booking in coming}.values():
        line = f"{by} changed what {booking.school.short_name} booked: {news}"
        outbox.tell(line, to=borrowers(booking), about=resource, url=booking.get_absolute_url(), must_act=True, by=by)


def _is_out_of_reach(booking):
    """Whether what was booked is no longer shared with whoever booked it."""
    resource = booking.resource
    return resource.withdrawn_at or (booking.is_off and not booking.booked_by.has_perm(resource.MAY_SEE, resource))


def _elsewhere(booking):
    """Where someone finds what else of its kind is free at that time."""
    day = dates.in_london(booking.starts_at).date()
    part = next((part for part in times.Part if part.on(day).contains(booking)), times.Part.ALL_DAY)
    return f"{reverse('resources:list')}?{urlencode({'day': day, 'part': part, 'kind': booking.resource.kind})}"


def event_for_all(booking):
    """What everyone who can see a resource may know of its bookings: which school has it, and when."""
    resource = booking.resource
    return calendars.event(
        booking,
        group=resource.owner,
        status=STATUS[booking.state],
        summary=f"{resource}: {booking.school}",
        location=resource.place,
        url=absolute(resource.get_absolute_url()),
        is_busy=False,
    )


def _event_of(booking):
    resource = booking.resource
    return calendars.event(
        booking,
        group=resource.owner,
        status=STATUS.get(booking.state, "CANCELLED"),
        summary=f"{resource}: {booking.purpose} ({booking.school})",
        location=", ".join(filter(None, [resource.place, str(resource.owner)])),
        description="\n".join([booking.get_state_display(), *(f"{label}: {value}" for label, value in booking.rows)]),
        url=absolute(booking.get_absolute_url()),
    )
