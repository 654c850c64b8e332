"""Who is told about shared staff. Only the schools concerned and the person learn who it is."""

from django.utils import timezone

from clusters import members
from clusters.models import School
from clusters.permissions.table import Permission
from common import dates
from outbox import actions as outbox
from outbox.models import Email
from resources.cover.models import CoverRequest
from resources.staff.models import DAY, WeeklyTime
from resources.staff.timetable import AWAY, CLOSED_FOR_GOOD, coming_months, is_at_work, visits

STILL_TO_ASK = "The timetable has times that the schools haven’t been asked about. Nothing is charged until they agree"


def still_to_ask(shared):
    """The employer's leaders, also whoever changed the timetable, unless they ask the schools before their summary."""
    take_back_still_to_ask(shared)
    outbox.tell(STILL_TO_ASK, to=members.budget_holders([shared.employer]), about=shared, must_act=True)


def take_back_still_to_ask(shared):
    outbox.take_back(STILL_TO_ASK, about=shared)


def asked(sharing, *, by):
    """Ask the leaders of a school, with what it would cost. The person reads that it's asked."""
    outbox.tell(f"{sharing.school} is asked", to=filter(None, [sharing.shared.person]), about=sharing.shared, by=by)
    to, months = members.budget_holders([sharing.school]), coming_months(sharing.shared, sharing)
    times = [(time, len(schools)) for time, schools in sharing.shared.times.items() if sharing in schools]
    _send("asked", sharing, to=to, by=by, shared=sharing.shared, sharing=sharing, months=months, times=times)


def corrected(shared, before, *, by):
    """The person, and the leaders of the schools that have them or are asked: they must know who comes."""
    schools = [each.school for each in shared.schools.all() if each.agreed_at or each.asked_at]
    to = [*members.budget_holders([shared.employer, *schools]), *filter(None, [shared.person])]
    to = [person for person in to if person.has_perm(Permission.STAFF_VIEW, shared)]
    outbox.retitle(about=shared)
    outbox.tell(f"{by} corrected “{before}” to “{shared}”", to=to, about=shared, must_act=True, by=by)


def no_longer_asked(sharing, shared, *, by):
    """The leaders of a school that was asked and hasn't answered, in their summary."""
    if Email.objects.about(sharing).exists():
        outbox.withdraw(about=sharing)
        line = f"{shared.employer} has withdrawn its request to share a member of staff with {sharing.school}"
        outbox.tell(line, to=members.budget_holders([sharing.school]), about=shared.group, by=by)


def answered(sharing, news, *, must_act=False, by):
    """The employer and the person read what a school answered."""
    shared = sharing.shared
    to = [*members.budget_holders([shared.employer]), *filter(None, [shared.person])]
    outbox.tell(f"{sharing.school} {news}", to=to, about=shared, must_act=must_act, by=by)


def ended(shared, times, last_day, *, is_stopping, by):
    """The schools that had agreed, and the person, learn what ends: `times` is {weekly time: the SharingSchools}."""
    if times:
        schools = {each.school for those in times.values() for each in those}
        has_closed = by is None and School.objects.already_gone().filter(pk=shared.employer_id).exists()
        schools |= {shared.employer} if has_closed else set()
        to = [*members.budget_holders(schools), *filter(None, [shared.person])]
        rest = {"has_timetable": WeeklyTime.objects.filter(shared=shared).exists(), "goes_on": not is_stopping}
        rest |= {"has_closed": has_closed, "overcharged": has_closed and _overcharged(shared, shared.employer)}
        # An officer who ends the person's job would read who was shared in the emails sent on their behalf.
        sender = by if by and by.has_perm(Permission.STAFF_VIEW, shared) else None
        _send("ended", shared, to=to, by=sender, shared=shared, times=times, last_day=last_day, **rest)


def host_leaves(sharing, *, by):
    """The schools that join a lesson at one that has given notice, in their summary."""
    shared = sharing.shared
    if sharing.ends_on < shared.ends_on and (guests := _guests_of(sharing.school, shared, on=sharing.ends_on)):
        line = f"{sharing.school} is leaving on {dates.day(sharing.last_day)}. The lessons that you join there "
        line += f"carry on, so agree with {shared.employer} where they’ll be"
        outbox.tell(line, to=members.budget_holders(guests - {shared.employer}), about=shared, must_act=True, by=by)


def _guests_of(host, shared, *, on):
    """The other schools that, on the day `on`, have agreed to a time that is held at `host`."""
    hosted = [
        each for time, those in shared.times.items() if time.place == host and time.ends_on > on for each in those
    ]
    return {each.school for each in hosted if each.counts_on(on)} - {host}


def school_closed(shared, school):
    """The employer, the person and the schools that join a lesson at `school`. Where it has become an academy, the
    visits would otherwise go on unpaid."""
    guests = _guests_of(school, shared, on=timezone.localdate())
    to = [*members.budget_holders([shared.employer, *guests]), *filter(None, [shared.person])]
    line = f"{school} has closed. Its times, and any held there, aren’t charged after {dates.day(school.closes_on)}"
    sentences = [line, _overcharged(shared, school), "To carry on, the employer ends them and adds new ones"]
    outbox.tell(". ".join(filter(None, sentences)), to=to, about=shared, must_act=True)


def _overcharged(shared, school):
    """What to say if the register was so late that days after `school` closed have been charged; empty otherwise."""
    first, last = school.closes_on + DAY, shared.charged_until - DAY
    if shared.is_free or last < first:
        return ""
    after_closing = [visit for visit in visits(shared, first, last) if CLOSED_FOR_GOOD in visit.missed.values()]
    if not any(school.pk in (shared.employer_id, visit.time.place_id, *visit.missed) for visit in after_closing):
        return ""
    return f"Days up to {dates.day(last)} were charged before we knew, so check whether those recharges need correcting"


def away(absence, *, by, is_back=False):
    """Each school that the person doesn't come to learns who covers, or where to ask for someone. What a school itself
    says, its leaders and the employer read in their summary, unless it's about the next few days."""
    shared = absence.shared
    day = absence.starts_on if absence.last_day >= timezone.localdate() else None
    if absence.school_id != shared.employer_id:
        line = f"{by} has withdrawn this: {absence}" if is_back else f"{absence.school} says: {absence}"
        to = members.budget_holders([shared.employer, absence.school])
        if shared.person and day:
            to = [*to, shared.person]  # who would otherwise travel there
        outbox.tell(line, to=to, about=shared, must_act=True, day=day, by=by)
        if guests := set(members.budget_holders(_guests_during(absence, is_back=is_back))) - set(to):
            pays = "" if shared.is_free else ", and pay for it unless you say the same"
            line += "" if is_back else f". You join a lesson there then{pays}"
            outbox.tell(line, to=guests, about=shared, must_act=True, day=day, by=by)
        return
    line = f"{by} recorded that you’re {'no longer ' if is_back else ''}{absence}"
    outbox.tell(line, to=filter(None, [shared.person]), about=shared, must_act=True, day=day, by=by)
    missed = {}
    for visit in visits(shared, absence.starts_on, absence.last_day):
        for sharing in visit.schools:
            is_open = visit.missed.get(sharing.school_id) == (None if is_back else AWAY)
            if is_open and sharing.counts_on(visit.day) and not sharing.is_employer:
                missed.setdefault(sharing.school, []).append(visit)
    inside = () if shared.group.is_closed else members.member_schools(shared.group)
    for school, those in missed.items():
        to, context = members.budget_holders([school]), {"school": school, "visits": those, "is_back": is_back}
        context["to_come"] = [visit for visit in those if visit.day >= timezone.localdate()]
        context["may_ask_cover"] = school in inside
        _send("away", absence, to=to, by=by, shared=shared, absence=absence, **context)


def _guests_during(absence, *, is_back):
    """The other schools that join a lesson at the school that entered `absence`, on any of its days."""
    found = visits(absence.shared, absence.starts_on, absence.last_day)
    return {
        each.school
        for visit in found
        for each in visit.schools
        if visit.time.place == absence.school != each.school
        and each.counts_on(visit.day)
        and (visit.takes_place_for(each) or (is_back and visit.missed.get(each.school_id) == AWAY))
    }


def closed_days_changed(school, before, after, *, by):
    """The person, their employer and the schools that join a lesson at `school` learn of visits that it has called off
    by closing, and of those that are on again. `before` and `after` are what `timetable.expected_at` returns."""
    for shared, now in after.items():
        was = before.get(shared, now)
        closed, opened = (sorted({day for day, *_ in those}) for those in (was - now, now - was))
        others = {pk for *_, pk in was ^ now} - {school.pk}
        if others or (was != now and school != shared.employer):  # an employer tells its own staff that it's closed
            to = [*members.budget_holders([shared.employer_id, *others]), *filter(None, [shared.person])]
            context = {"school": school, "closed": closed, "opened": opened, "is_host": bool(others)}
            _send("closed", shared, to=to, by=by, shared=shared, **context)


def promised_twice(shared):
    """A school that has promised the person as cover for a time at which their timetable now has them elsewhere."""
    if not shared.person:
        return
    for cover in CoverRequest.objects.upcoming().filter(person=shared.person).for_guard():
        if is_at_work(shared.person, cover.starts_at, cover.ends_at):
            line = f"{shared.person} is now also due at another school then, by their timetable. Please choose one"
            outbox.take_back(line, about=cover)
            to = members.budget_holders([cover.lender])
            # This runs each time a school agrees: only the first time is worth an email.
            was_emailed = Email.objects.about(cover).filter(template=outbox.URGENT_LINE, recipient__in=to).exists()
            day = None if was_emailed else timezone.localdate(cover.starts_at)
            outbox.tell(line, to=to, about=cover, must_act=True, day=day, expires_at=cover.ends_at)


def _send(template, about, *, to, by, **context):
    outbox.send(f"resources/staff/emails/{template}", to=to, about=about, by=by, **context)
