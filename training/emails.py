"""Who is told what about courses and sessions: the head teachers and business managers of the schools, those who run
the course, and the people who come."""

from collections import defaultdict

from clusters import members
from clusters.models import School
from clusters.permissions.people import people_with
from clusters.permissions.table import Role
from common import calendars, dates
from common.facts import facts
from outbox import actions as outbox
from outbox.models import Email
from training.helpers.emails import who_books
from training.places.emails import cancelled_since_shared, event_of, events_of, invite, uninvite, who_asked


def opened(course, groups=None, *, is_full=False, by):
    """The schools of `groups`, by default all that are invited, may reserve places, and their own people book one."""
    leaders, others = told_of_opening(groups or course.groups)
    said = {"sessions": course.sessions.open().for_listing(), "is_full": is_full}
    _send("opened", course, leaders, by=by, **said)
    _send("opened", course, others, by=by, books_own=True, **said)


def tell_newcomers(course):
    """The same for those who have had no email about it, don't run it, and aren't at a school that has places."""
    places = course.places.not_cancelled()
    know = set(Email.objects.about(course).values_list("recipient", flat=True))
    know |= {person.pk for person in [*course.organisers(), *_who_books_for(places)]}
    know |= set(places.values_list("person", flat=True))
    sessions = course.sessions.for_listing()
    for people, books_own in zip(told_of_opening(course.groups), (False, True), strict=True):
        if new := [person for person in people if person.pk not in know]:
            _send("opened", course, new, by=None, once="joined", sessions=sessions, books_own=books_own)


def told_of_opening(groups):
    """(who reserves places for a school in any of `groups`, who only books their own)."""
    groups = [group for group in groups if not group.is_closed]
    leaders = who_books(members.schools_in(groups))
    seated = dict.fromkeys(person for group in groups for person in people_with({Role.MEMBER}, on=group))
    return leaders, [person for person in seated if person not in leaders]


def changed(course, news, *, is_urgent, by):
    """Schools with places, or waiting for one: in their summary, unless they may want to cancel in time."""
    to = _who_books_for(course.places.not_cancelled())
    if is_urgent:
        _send("changed", course, to, by=by, news=news)
    else:
        outbox.tell(f"{by} changed the course: {news}", to=to, about=course, by=by)


def price_changed(course, before, *, by):
    """Schools that still pay for a place, in their summary. An unsent line about the price `before` is taken back."""
    line = "The price of the whole course is now: {}. The place that {} cancelled late still counts"
    for school in {place.school for place in course.places.cancelled_late().by_school()}:
        outbox.take_back(line.format(before.expected_price, school.short_name), about=course)
        news = line.format(course.expected_price, school.short_name)
        outbox.tell(news, to=who_books([school]), about=course, must_act=True, by=by)


def confirmed(course, *, is_short=False, free_until=None, by):
    """Each school is told its places and names who comes. The people named are told when and where. If it `is_short`
    of people, schools may be able to cancel `free_until` a day."""
    places = [*course.places.held().for_listing(), *course.queue().for_listing()]
    if not course.sessions.not_over().exists():
        line = f"{by} confirmed that it went ahead"
        line += ". Fewer places were booked than the minimum, so each costs more than planned" if is_short else ""
        outbox.tell(line, to=_who_books_for(course.places.held()), about=course, must_act=is_short, by=by)
        return
    schools_of = defaultdict(list)
    for school in dict.fromkeys(place.school for place in places):
        for person in who_books([school]):
            schools_of[person].append(school)

    def for_reader(person):
        theirs = [place for place in places if place.school in schools_of[person]]
        return {
            "schools": [_places_of(each, theirs) for each in schools_of[person]],
            "has_places": any(place.is_held for place in theirs),
            "attachments": _notes(course, theirs),
        }

    said = {"is_short": is_short, "free_until": free_until}
    _send("confirmed", course, schools_of, by=by, include_by=True, each=for_reader, **said)
    for place in places:
        invite(place, by=by)


def _places_of(school, places):
    """(`school`, those of `places` that it holds, for how many it waits)."""
    own = [place for place in places if place.school == school]
    return school, [place for place in own if place.is_held], sum(place.is_waiting for place in own)


def cancelled(course, *, by):
    """The schools with places or waiting, those who run the course, and the people who were to come."""
    places = course.places.not_cancelled().for_listing()
    to = [*_who_books_for(places), *_not_invited(course, places), *course.organisers()]
    to += _who_books_for(course.places.cancelled_late())  # they were told to expect a cost
    group = course.group
    if group.is_closed and course.commissioned_by in members.budget_holders(members.member_schools(group)):
        to.append(course.commissioned_by)  # they no longer run it, but may have booked the trainer
    _send("cancelled", course, to, by=by, attachments=_notes(course, places, why=course.cancel_reason))
    cancelled_since_shared(course, by=by)
    if course.confirmed_at:
        for place in places:
            uninvite(place, why=course.cancel_reason, by=by)


def decision_due(course):
    """Those who run the course confirm or cancel it today. Needs the course's numbers."""
    _send("decision_due", course, course.organisers() or members.officers_of(course.group.authority), by=None)


def session_added(session, *, free_until, by):
    """Schools whose places are in no session yet, in their summary."""
    to = _who_books_for(session.course.places.held().without_session())
    line = f"New session: {session}. Choose a session for your places"
    if free_until:
        line += f", or cancel them for free by {dates.day(free_until)}"
    outbox.tell(line, to=to, about=session.course, must_act=True, by=by)


def session_changed(session, changes, *, dropped=(), free_until=None, by):
    """The schools with places in the session, and the people who come. `dropped` are days that it had before."""
    course, places = session.course, session.places.for_listing()
    books, files = _who_books_for(places), _notes(course, places, dropped=dropped)
    to = [*books, *_not_invited(course, places)]
    said = {"session": session, "changes": changes.values(), "free_until": free_until}
    _send("session_changed", course, to, by=by, attachments=files, each=lambda user: {"books": user in books}, **said)
    if course.confirmed_at:
        for place in places:
            invite(place, by=by, changes=changes.values(), dropped=dropped)


def session_cancelled(session, places, *, free_until, has_others, by):
    """The schools whose `places` were to be in the session choose another, if the course `has_others` with room.
    Whoever was to come is told not to. `free_until` is None once the cost has been shared."""
    course, why = session.course, session.cancel_reason
    books, files = who_books({place.school for place in places}), _notes(course, places, why=why)
    said = {"session": session, "free_until": free_until, "has_others": has_others}
    to = [*books, *_not_invited(course, places)]
    _send("session_cancelled", course, to, by=by, attachments=files, each=lambda user: {"books": user in books}, **said)
    if course.confirmed_at:
        for place in places:
            uninvite(place, why=why, by=by)


def _not_invited(course, places):
    """Those who asked for one of `places` and haven't named someone else, if no calendar entry tells them."""
    own = [
        each for each in places if not each.is_named or (each.person_id == each.asked_by_id and not course.confirmed_at)
    ]
    return who_asked(own)


def _send(template, course, to, *, by, **context):
    """An email with a file goes to `by` too, whose calendar has to follow."""
    facts_said = {"course": course, "facts": facts(course)}
    context.setdefault("include_by", bool(context.get("attachments")))
    outbox.send(f"training/emails/{template}", to=to, about=course, by=by, **facts_said, **context)


def _notes(course, places, *, why="", dropped=()):
    """The sessions of `places` in a calendar file, by which leaders of a school can keep them in mind; none before the
    course is confirmed."""
    sessions = dict.fromkeys(place.session for place in places if place.session)
    if not sessions or not course.confirmed_at:
        return []
    days = [*events_of(session, course, why=why, is_busy=False) for session in sessions]
    days += [event_of(day, course, why="It moved", is_busy=False) for day in dropped]
    return [calendars.note(days)]


def _who_books_for(places):
    """Whoever books training for the schools that have any of `places`."""
    return who_books(School.objects.filter(pk__in=places.order_by().values("school")))
