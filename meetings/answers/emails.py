"""Who is told what schools answer."""

from django.utils import timezone

from common import dates
from common.wording import cut
from meetings.answers.models import Answer
from meetings.invited import invited_to, who_booked, who_may_see, who_runs
from outbox import actions as outbox

ANOTHER_ADDRESS = "Someone using your invitation from another email address"


def answered(answer, *, by):
    """Tell whoever booked the meeting, in their daily summary."""
    _tell(str(answer), answer.meeting, by=by)


def undone(answer, *, by):
    """Take the answer out of their summary. If it has gone out, or there were earlier ones, say that it was undone.
    Say so too if a school of the same name gave the same answer: their lines can't be told apart."""
    has_namesake = str(answer) in map(str, answer.meeting.answers.select_related("school"))
    if has_namesake or not outbox.take_back(str(answer), about=answer.meeting) or answer.version > 1:
        _tell(f"{answer.school.short_name} withdrew its answer", answer.meeting, by=by)


def undecided(question):
    """Tell them that a school may come: that is no answer yet."""
    _tell(f"{question.school.short_name} may come", question.meeting, by=question.person)


def replaced(before, answer):
    """Tell the school's other people if `answer` says that it isn't coming after all: an Accept in their calendar isn't
    kept while a colleague is coming. The other way round, take that back, whoever had declined."""
    was_no, is_no = (each.choice == Answer.Choice.CANT_COME for each in (before, answer))
    if was_no and not is_no:
        outbox.take_back_ending(_has_declined(answer.school), about=answer.meeting, url=_card_of(answer))
    elif is_no and not was_no and before.schedule_version == answer.schedule_version:
        invited, by = invited_to(answer.meeting), answer.given_by
        to = [person for person in invited.people if answer.school in invited.schools_of.get(person.pk, [])]
        _say_not_coming(answer, by, to=[*to, *who_may_see(answer.meeting, [before.given_by])], by=by)


def declined_from_elsewhere(answer):
    """Tell someone that another address declined in their name: an alias, or one that they forwarded it to."""
    _say_not_coming(answer, ANOTHER_ADDRESS, to=[answer.given_by], by=None)


def _say_not_coming(answer, who, *, to, by):
    meeting, line = answer.meeting, f"{who} {_has_declined(answer.school)}"
    day, url = timezone.localdate(meeting.starts_at), _card_of(answer)
    outbox.tell(line, to=to, about=meeting, url=url, must_act=True, day=day, expires_at=meeting.ends_at, by=by)


def _card_of(answer):
    """Where the school answers on the meeting's page. Unlike its short name, no other school has the same."""
    return f"{answer.meeting.get_absolute_url()}#answer-{answer.meeting_id}-{answer.school_id}"


def _has_declined(school):
    return f"has declined, so {school.short_name} is down as not coming. If you’re going, say so"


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


def other_replied(meeting, person, *, status, note, address):
    """Tell them what someone who answers for no school said in their calendar, or those who run the meeting if that
    person booked it. `address` is that of whoever replied, if it wasn't invited."""
    who = f"{address}, for {person}," if address else person
    answers = {"ACCEPTED": f"{who} is coming", "TENTATIVE": f"{who} may come", "DECLINED": f"{who} can’t come"}
    lines = list(filter(None, [answers.get(status), note and f"{who} wrote: “{cut(note, 300)}”"]))
    for line in [*(answers.values() if status in answers else ()), *lines]:
        outbox.take_back(line, about=meeting)
    to = who_runs(meeting) if person == meeting.booked_by else who_booked(meeting)
    for line in lines:
        outbox.tell(line, to=to, about=meeting, url=meeting.answers_url, by=person)


def _tell_once(line, question):
    """The same reply may arrive twice."""
    outbox.take_back(line, about=question.meeting)
    _tell(line, question.meeting, by=question.person)


def _tell(line, meeting, *, by):
    outbox.tell(line, to=who_booked(meeting), about=meeting, url=meeting.answers_url, by=by)
