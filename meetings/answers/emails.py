"""Who is told what schools answer."""

from django.utils import timezone

from common import dates
from common.wording import cut
from meetings.invited import invited_to, who_booked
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


def dropped_out(question):
    """Tell the colleagues of someone who declined, one of whom may still mean to go."""
    invited, school, meeting = invited_to(question.meeting), question.school, question.meeting
    to = [person for person in invited.people if school in invited.schools_of.get(person.pk, [])]
    line = f"{question.person} has declined, so {school.short_name} is down as not coming. If you’re going, say so"
    day = timezone.localdate(meeting.starts_at)
    outbox.tell(line, to=to, about=meeting, must_act=True, day=day, expires_at=meeting.ends_at, by=question.person)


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
