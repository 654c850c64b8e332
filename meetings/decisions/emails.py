"""Tell schools what they missed, and whoever runs a meeting that a school objects."""

from common.wording import listed
from meetings.invited import invited_to, who_booked, who_runs
from meetings.links import reply_link
from outbox import actions as outbox


def what_you_missed(meeting, decisions, schools, *, own_day=None, by):
    """Tell the people of `schools`, which weren't there, what was decided, what they are asked to do, and how to
    object. Returns those who get it: nobody is told of nothing. A school marked as away later hears of each new
    last day, its `own_day`."""
    if meeting.group.is_closed:
        return []  # its schools can no longer reply
    invited, asked = invited_to(meeting), {}
    for followup in meeting.followups.open():
        asked.setdefault(followup.owner_id, []).append(followup)
    missed = _schools_by_person(invited, schools)
    told = [person for person in missed if decisions or person.pk in asked]
    # A school that is marked as away later gets its own email, even if its head has had one for another school.
    only = f" for school {schools[0].pk}" if len(schools) == 1 else ""
    object_by = decisions[0].last_day(own_day) if decisions else None
    if own_day:
        only += f" until {object_by}"

    def each(person):
        theirs = missed[person]
        return {
            "schools": listed([school.short_name for school in theirs]),
            "were": "wasn’t" if len(theirs) == 1 else "weren’t",
            "decisions": [
                (decision, [(school, reply_link(decision, school, person)) for school in theirs])
                for decision in decisions
            ],
            "followups": asked.get(person.pk, []),
            "reason": f"you are {invited.job_of(person, among=theirs)}",
        }

    outbox.send(
        "meetings/decisions/emails/missed",
        to=told,
        about=meeting,
        by=by,
        include_by=True,
        reply_to=next((person.email for person in who_booked(meeting)), None),
        each=each,
        once=f"up to decision {getattr(meeting.decisions.last(), 'pk', 0)}{only}",
        meeting=meeting,
        object_by=object_by,
    )
    return told


def added(decision, schools, *, by):
    """Ask the people of `schools`, which weren't there, about a decision that the minutes lacked. The others read of it
    in their summary, even if they have stopped it: they may remember it differently."""
    line = f"{by} added this decision to the minutes of “{decision.meeting}”"
    _ask("meetings/decisions/emails/added", decision, schools, line_for_others=line, must_act=True, by=by)


def corrected(decision, before, schools, *, by):
    """Ask the people of `schools`, which weren't there, about the new words. The others read of it in their summary."""
    line = f"{by} corrected this decision. It said: {before}"
    _ask("meetings/decisions/emails/corrected", decision, schools, line_for_others=line, before=before, by=by)


def _ask(template, decision, schools, *, line_for_others, must_act=False, by, **context):
    meeting, invited = decision.meeting, invited_to(decision.meeting)
    asked = _schools_by_person(invited, schools)

    def each(person):
        links = [(school, reply_link(decision, school, person)) for school in asked[person]]
        return {"links": links, "schools": listed([school.short_name for school in asked[person]])}

    outbox.send(
        template,
        to=asked,
        about=decision,
        by=by,
        each=each,
        meeting=meeting,
        decision=decision,
        **context,
    )
    others = [person for person in invited.people if person not in asked]
    url = meeting.group.get_absolute_url() if meeting.group.is_closed else ""  # its schools can't open the decision
    outbox.tell(line_for_others, to=others, about=decision, url=url, must_act=must_act, by=by)


def was_there(meeting, school, *, by):
    """The people of `school`, in their summary: it was marked as there after the minutes went out."""
    to = _schools_by_person(invited_to(meeting), [school])
    outbox.tell(_was_there(school), to=to, about=meeting, must_act=True, by=by)


def take_back_was_there(meeting, school):
    outbox.take_back(_was_there(school), about=meeting)


def _was_there(school):
    return f"The minutes now say that {school.short_name} was there, so it can’t object to the decisions afterwards"


def _schools_by_person(invited, schools):
    """{person: those of `schools` for which they answer}, of the people who answer for any."""
    found = {
        person: [school for school in schools if school in invited.schools_of.get(person.pk, [])]
        for person in invited.people
    }
    return {person: theirs for person, theirs in found.items() if theirs}


def objected(reply, *, by):
    """Tell whoever runs the meetings, in their daily summary."""
    decision = reply.decision
    to = who_runs(decision.meeting)
    outbox.tell(f"{reply}: {reply.reason}", to=to, about=decision, must_act=True, by=by)


def objects_no_more(reply, *, by):
    """Tell the same people that the school now agrees."""
    decision = reply.decision
    outbox.tell(f"{reply.school.short_name} no longer objects", to=who_runs(decision.meeting), about=decision, by=by)
