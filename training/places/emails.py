"""Who is told what about places: the head teacher and business manager of the school, and the people who come."""

from django.db.models import Sum
from django.utils import timezone

from clusters import members
from clusters.permissions.roles import roles_of
from common import calendars, dates
from common.facts import facts
from ledger.shares.emails import managers_of
from outbox import actions as outbox
from training.costs.actions import BOOKED, invoice_of
from training.helpers.emails import who_books

NAME_TAKEN_OFF = "Your school has taken your name off your place"


def reserved(course, school, what, *, by):
    """Whoever else books for the school, in their summary."""
    outbox.tell(f"{by} {what} for {school}", to=who_books([school]), about=course, by=by)


def fell_short(course, schools, free_until):
    """`schools`, whose places now cost more than planned, in their summary."""
    line = "Cancellations took it below its minimum, so each place may cost more than planned. "
    line += f"You can cancel for free until {dates.day(free_until)}"
    outbox.take_back(line, about=course)  # once, however many places are cancelled today
    outbox.tell(line, to=who_books(schools), about=course, must_act=True)


def late_places_cost_more(course):
    """Schools that still pay for a place that they cancelled, in their summary, once a day."""
    for school in {place.school for place in course.places.cancelled_late().by_school()}:
        line = "It’s below its minimum after more cancellations, "
        line += f"so the place that {school.short_name} cancelled late may cost more than planned"
        outbox.take_back(line, about=course)
        outbox.tell(line, to=who_books([school]), about=course, must_act=True)


def moved_up(course, places):
    """Schools that waited and have a place now, and people who waited for their own. Answers go to an organiser, not to
    the school that made room."""
    news = {}
    for school in dict.fromkeys(place.school for place in places):
        theirs, books = [place for place in places if place.school == school], who_books([school])
        has = {"school": school, "places": theirs, "in_all": course.places.held().of_school(school).count()}
        for person in dict.fromkeys([*books, *who_asked(theirs)]):
            news.setdefault(person, []).append(has | {"is_own": person not in books})
    if news:
        outbox.send(
            "training/places/emails/moved_up",
            to=news,
            about=course,
            each=lambda person: {"schools": news[person]},
            may_repeat=True,  # the words are the same for another place
            reply_to=next((person.email for person in course.organisers()), ""),
            course=course,
            has_invoice=bool(invoice_of(course)),
        )
    told = {has["school"] for theirs in news.values() for has in theirs}
    for school in dict.fromkeys(place.school for place in places if place.school not in told):
        line = f"{school} has moved up from the waiting list, and we can’t tell anyone there. Please contact the school"
        outbox.tell(line, to=course.organisers(), about=course, must_act=True, day=timezone.localdate())


def schools_not_told(course):
    """Those that have a place on `course` or wait for one, and where nobody would hear of it."""
    places = list(course.places.not_cancelled().of_schools().by_school())
    leaders = members.budget_holders_by_school(list(dict.fromkeys(place.school for place in places)))
    return [
        school
        for school, people in leaders
        if not (people or who_books([school]) or who_asked([each for each in places if each.school == school]))
    ]


def who_asked(places):
    """Those who asked for `places`, as long as they have a job at the school. A governor asks for their own."""
    return [each.asked_by for each in places if each.asked_by and each.school_id in roles_of(each.asked_by).jobs]


def cancelled(before, what, *, still_pays, is_taken, by):
    """Whoever else books for the school, and whoever runs the course unless another school takes the place, in their
    summary. Whoever was to come is told not to."""
    course, school = before.course, before.school
    to = who_books([school])
    if before.is_held and not is_taken:
        to = [*to, *course.organisers()]
    pays = f", and still pays for it until another school takes it{course.only_if_it_costs}" if still_pays else ""
    outbox.tell(f"{school} {what}{pays}", to=to, about=course, by=by)
    why = "your school cancelled the place" if by else f"{school} has closed"
    if course.confirmed_at:
        uninvite(before, why=why, by=by)
    elif before.person not in to:
        _own_place_changed(before, f"You’re no longer going: {why}", by=by)


def handed_over(before, school):
    """Whoever was to take the place that `school` has now. There is no sender, who would see to whom it went."""
    if before.course.confirmed_at:
        uninvite(before, why=f"your school gave the place to {school}", by=None)
    elif before.person not in who_books([before.school]):  # they get the email about the swap
        _own_place_changed(before, f"Your school gave your place to {school}", by=None)


def _own_place_changed(before, line, *, by):
    """Whoever booked the place `before` for themselves, in their summary. Others hear of their place only once the
    course is confirmed."""
    if before.person_id and before.person_id == before.asked_by_id and who_asked([before]):
        outbox.tell(line, to=[before.person], about=before.course, must_act=True, by=by)


def pays_again(place):
    """The leaders of the school that cancelled `place` too late, in their summary."""
    line = f"The place that {place.school} cancelled was turned down, so it pays for it until another school takes it"
    line += place.course.only_if_it_costs
    outbox.tell(line, to=members.budget_holders([place.school]), about=place.course, must_act=True)


def changed_since_shared(course, what, *, split=BOOKED, once=False, by):
    """Whoever can change the shared invoice of `course`, in their summary, if it has that `split`. With `once`, a
    summary has the line only once."""
    invoice = invoice_of(course)
    if invoice and invoice.split == split:
        line = f"{what} after the cost was shared. Check that the shares are still right"
        if once:
            outbox.take_back(line, about=invoice)
        outbox.tell(line, to=managers_of(invoice), about=invoice, url=invoice.shares_url, must_act=True, by=by)


def cancelled_since_shared(course, *, by):
    """Whoever can withdraw or credit the shared invoice of `course`, in their summary."""
    if invoice := invoice_of(course):
        line = f"{course} is cancelled. Unless the schools still pay for it, withdraw or credit its shared invoice"
        outbox.tell(line, to=managers_of(invoice), about=invoice, url=invoice.shares_url, must_act=True, by=by)


def person_left(before):
    """Whoever books for the school. The person is told not to come."""
    is_there = before.person.posts.current().filter(school=before.school).exists()
    line = f"{before.person} {'is leaving' if is_there else 'has left'} {before.school}. Say who takes their place"
    day = before.session and dates.in_london(before.session.starts_at).date()
    ends_at = before.session and before.session.ends_at
    outbox.tell(line, to=who_books([before.school]), about=before.course, must_act=True, day=day, expires_at=ends_at)
    if before.course.confirmed_at:
        uninvite(before, why=f"you {'are leaving' if is_there else 'have left'} {before.school}", by=None)


def named(before, places, *, by):
    """Whoever takes one of the `places` of a confirmed course now, or no longer, or at another time than `before`.
    Nothing changes for someone who only moves from one place to another."""
    went, goes = ({place.person: place.session for place in each} for each in (before, places))
    for was, place in zip(before, places, strict=True):
        session = goes.get(was.person)
        if session != was.session:
            if was.person in goes:
                why = "you are in another session" if session else "your school will choose your session later"
            else:
                why = "someone else takes the place" if place.is_named else "your school has taken your name off it"
            uninvite(was, why=why, has_moved=bool(session), by=by)
    for place in places:
        if went.get(place.person) != place.session:
            invite(place, by=by)


def named_before_confirmation(before, places, *, by):
    """Whoever booked one of `places` for themselves, and no longer has the session that they had `before`."""
    goes = {place.person: place.session for place in places}
    for was in before:
        if was.person not in goes:
            _own_place_changed(was, NAME_TAKEN_OFF, by=by)
        elif goes[was.person] != was.session:
            _own_place_changed(was, _session_now(goes[was.person]), by=by)
    went = {was.person for was in before}
    for place in places:
        is_new = place.person and place.person not in went
        if is_new and outbox.take_back(NAME_TAKEN_OFF, about=place.course, reader=place.person):
            outbox.tell(_session_now(place.session), to=[place.person], about=place.course, must_act=True, by=by)


def _session_now(session):
    return f"Your session is now: {session or 'not chosen yet'}"


def sessions_left(before, places, *, by):
    """Leaders whose school is no longer in a session that it had `before`, in their summary. The session was sent for
    their calendars when the course was confirmed. A line about a session that `places` are back in is taken back."""
    course = places[0].course
    for school, session in _schools_in_sessions(places):
        outbox.take_back(_line_about_leaving(school, session), about=course)
    for school, session in _schools_in_sessions(before):
        if not session.places.of_school(school).exists():
            outbox.tell(_line_about_leaving(school, session), to=who_books([school]), about=course, by=by)


def _schools_in_sessions(places):
    """Each (school, session) of `places`, once."""
    return dict.fromkeys((place.school, place.session) for place in places if place.session)


def _line_about_leaving(school, session):
    return f"{school} no longer has anyone in the session on {session}. Please check your calendar"


def invite(place, *, by, changes=(), dropped=()):
    """Send whoever takes `place`, if they have an account, its session for their calendar, without the days that were
    `dropped`."""
    _send("invitation", place, by=by, changes=changes, dropped=dropped)


def uninvite(place, *, why, has_moved=False, by):
    """Tell whoever was to take `place`, as it was before, not to come, and remove the session from their calendar."""
    _send("cancelled", place, by=by, why=why.rstrip("."), has_moved=has_moved)


def events_of(session, course, **options):
    """The days of `session` in a calendar file."""
    return [event_of(day, course, **options) for day in session.each_day()]


def event_of(session, course, *, version=0, why="", is_busy=True):
    """A day of a `session` in a calendar file, or `why` to remove it. `version` rises as places change: programs
    follow the file with the highest sequence."""
    host = session.host_school
    place = [session.room, host and host.name_and_address]
    said = [f"Cancelled: {why}"] if why else []
    said += [
        f"{fact.label}: {fact.value}"
        for fact in _facts_for_people(session, course)
        if fact.name not in ("when", "where")
    ]
    return calendars.event(
        session,
        group=course.group,
        status="CANCELLED" if why else "CONFIRMED",
        summary=f"{course} ({course.group})",
        location=", ".join(filter(None, place)) or session.join_link,
        description="\n".join(said),
        sequence=session.sequence + version + bool(why),
        is_busy=is_busy,
    )


def _facts_for_people(session, course):
    return [*facts(session), *(fact for fact in facts(course) if fact.name not in course.TERMS)]


def _send(template, place, *, by, why="", dropped=(), **context):
    """Email the person named for `place`, with a file for their calendar for each day of its session. The sequence of
    the files rises each time."""
    person, session, course = place.person, place.session, place.course
    if person and session:
        # Of all places, because the person may have had another before; twice, because a cancellation adds one.
        version = 2 * course.places.aggregate(all=Sum("version"))["all"]
        events = events_of(session, course, version=version, why=why)
        events += [event_of(day, course, version=version, why="It moved") for day in dropped]
        outbox.send(
            f"training/places/emails/{template}",
            to=[person],
            about=place,
            by=by,
            include_by=True,
            attachments=calendars.invitations(events, to=person),
            expires_at=max(day.ends_at for day in [session, *dropped]),
            day=dates.in_london(session.starts_at).date(),
            course=course,
            session=session,
            facts=_facts_for_people(session, course),
            place=place,
            why=why,
            **context,
        )
