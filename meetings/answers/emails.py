"""Who is told what schools answer."""

from django.utils import timezone

from common import dates
from common.wording import cut
from meetings.answers.models import Answer
from meetings.invited import invited_to, who_booked, who_may_see
from outbox import actions as outbox


def answered(answer, *, by):
    """Tell whoever booked the meeting, in their daily summary."""
    _tell(str(answer), answer.meeting, by=by)


def undone(answer, *, by):
    """Take the answer out of their summary. If it has gone out, or there were earlier ones, say that it was undone."""
    if not outbox.take_back(str(answer), about=answer.meeting) or answer.version > 1:
        _tell(f"{answer.school.short_name} withdrew its answer", answer.meeting, by=by)


def undecided(question):
    """Tell them that a school may come: that is no answer yet."""
    _tell(f"{question.school.short_name} may come", question.meeting, by=question.person)


def replaced(before, answer):
    """Tell a colleague whose "Coming" `answer` has overruled, and take back that the school wasn't coming."""
    was_no, is_no = (each.choice == Answer.Choice.CANT_COME for each in (before, answer))
    if was_no and not is_no:
        outbox.take_back(_has_declined(before.given_by, answer.school), about=answer.meeting)
    elif is_no and not was_no and before.given_by_id != answer.given_by_id:
        dropped_out(answer, also=[before.given_by])


def dropped_out(answer, *, also=()):
    """Tell the colleagues of someone who declined, one of whom may still mean to go."""
    invited, school, meeting, by = invited_to(answer.meeting), answer.school, answer.meeting, answer.given_by
    to = [person for person in invited.people if school in invited.schools_of.get(person.pk, [])]
    outbox.tell(
        _has_declined(by, school),
        to=[*to, *who_may_see(meeting, also)],
        about=meeting,
        must_act=True,
        day=timezone.localdate(meeting.starts_at),
        expires_at=meeting.ends_at,
        by=by,
    )


def _has_declined(person, school):
    return f"{person} has declined, so {school.short_name} is down as not coming. If you’re going, say so"


def suggested(question, starts_at):
    """Tell them that someone would rather meet at another time."""
    line = f"{question.school.short_name} suggests {dates.moment(starts_at)} instead"
    _tell(line, question.meeting, by=question.person)


def commented(question, comment, *, address):
    """Pass on what someone typed with the answer in their calendar. `address` is theirs if it wasn't invited."""
    school = question.school.short_name
    who = f"{address}, for {school}," if address else school
    _tell_once(f"{who} wrote: “{cut(comment, 300)}”", question)


def answered_from(question, address, status):
    """Tell them that another address has answered for a school that sends someone."""
    line = f"{address} {'accepted' if status == 'ACCEPTED' else 'may come'} for {question.school.short_name}"
    _tell_once(line, question)


def _tell_once(line, question):
    """The same reply may arrive twice."""
    outbox.take_back(line, about=question.meeting)
    _tell(line, question.meeting, by=question.person)


def _tell(line, meeting, *, by):
    outbox.tell(line, to=who_booked(meeting), about=meeting, url=meeting.answers_url, by=by)
