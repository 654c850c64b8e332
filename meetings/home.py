"""What the home page shows of meetings: those that wait for a person's reply, and those that are next."""

from django.urls import reverse

from clusters.permissions.roles import roles_of
from clusters.permissions.table import Permission, Role
from common import dates
from common.diary import Entry
from common.todo import AT_MOST, ToDo, soonest
from meetings.answers.models import Answer
from meetings.answers.questions import answers_to, kind_of, questions_for
from meetings.attendance.register import asked_in_place_of
from meetings.models import Decision, Followup, Meeting, Reply

AHEAD = 20
"""How many meetings the dates of a home page show."""
CARDS = 3
"""How many it asks about at a time: each with the answers of all its schools."""


def next_meetings(user, *, at_most=AHEAD):
    """{meeting: {school's id: its answer, or None}}: the next meetings in the person's diary, and the schools for which
    they can still answer. Without those of groups whose papers they may only read. Two queries."""
    meetings = Meeting.objects.concerning(user, to_read=False).upcoming().for_listing()
    return replies_to(list(meetings[:at_most]), user)


def open_meetings(user):
    """{meeting: {school's id: its answer, or None}} for every meeting that the person's schools can still answer,
    however far ahead. Two queries."""
    meetings = Meeting.objects.concerning(user, to_read=False).filter(group__in=list(roles_of(user).seats))
    return replies_to(list(meetings.open().for_listing()), user)


def replies_to(meetings, user):
    """{meeting: {school's id: its answer, or None}} for the schools for which the person answers. One query."""
    seats = roles_of(user).seats
    given = {
        (answer.meeting_id, answer.school_id): answer
        for answer in Answer.objects.to(meetings).up_to_date().filter(school__in=set().union(*seats.values()))
    }
    return {
        meeting: {school: given.get((meeting.pk, school)) for school in seats.get(meeting.group_id, ())}
        if meeting.is_open
        else {}
        for meeting in meetings
    }


def is_waiting(replies):
    """Whether a school's answer is missing among those that `replies_to` gives for a meeting."""
    return None in replies.values()


def unanswered(meetings, user):
    """Those of `meetings` that wait for the person's reply, as a list. Two queries."""
    return [meeting for meeting, replies in replies_to(list(meetings), user).items() if is_waiting(replies)]


def questions(user, meetings):
    """The first Questions that wait for the person's reply, the next meeting first; after them those that they answered
    a few minutes ago, so that they see what they said; booking a meeting answers it too, and needs no such word.
    `meetings`: as `open_meetings` gives them."""

    def is_just_given(answer):
        return answer and answer.was_just_given_by(user)

    waiting = [meeting for meeting, replies in meetings.items() if is_waiting(replies)][:CARDS]
    others = {meeting: replies for meeting, replies in meetings.items() if meeting.booked_by_id != user.pk}
    fresh = [meeting for meeting, replies in others.items() if any(map(is_just_given, replies.values()))]
    asked = questions_for(user, answers_to(dict.fromkeys([*waiting, *fresh])))
    unanswered = [question for question in asked if question.answer is None]
    return unanswered + [question for question in asked if is_just_given(question.answer)]


def waiting_for_reply(user):
    """The first Questions that wait for the person's reply. One that moved waits again."""
    return [question for question in questions(user, open_meetings(user)) if question.answer is None]


def waiting_for(user):
    """The first ToDos of `user` from meetings, but for those to answer."""
    return soonest([*_minutes(user), *_decisions(user), *_followups(user)])


def _minutes(user):
    """The minutes that the person writes, from the start of the meeting until they are sent out; before it, that
    they take the notes; and afterwards, corrections that nobody has answered."""
    running = roles_of(user).places_with("group", {Role.ORGANISER, Role.CLERK})
    chaired = roles_of(user).places_with("group", {Role.CHAIR})
    # Given a LIMIT, PostgreSQL may walk through all the country's meetings by date, expecting to find these few early.
    found = Meeting.objects.to_write_up(user, groups=running, chaired=chaired).select_related("group")
    meetings = [each for each in found if user.has_perm(Permission.MEETING_RECORD, each)]  # they may have left a group
    for meeting in meetings:
        text, button, url = "Take the notes", "See the meeting", meeting.get_absolute_url()
        if meeting.has_corrections:
            text, button = "Answer corrections to the minutes", "Answer"
            url = reverse("meetings:minutes", args=[meeting.pk])
        elif meeting.has_begun:
            text, button, url = "Write the minutes", "Write", reverse("meetings:write_minutes", args=[meeting.pk])
        when = f"{meeting}, {dates.near_day(meeting.starts_at)}"
        is_now = meeting.has_begun and not meeting.is_over
        yield ToDo(text, when, button, url, about=meeting.group, since=meeting.starts_at, is_now=is_now)


def _decisions(user):
    """Decisions to which the person's schools, which weren't there, can still reply."""
    seats = roles_of(user).seats
    if not seats:
        return
    own = set().union(*seats.values())
    missed = Decision.objects.missed_by(own).filter(meeting__group__in=list(seats)).select_related("meeting__group")
    asked = {(decision, decision.missed_by): decision.reply_by for decision in missed if decision.missed_by in own}
    asked |= _asked_of_academies([decision for decision in missed if decision.missed_by not in own])
    for (decision, pk), last_day in asked.items():
        if pk in seats.get(decision.meeting.group_id, ()):
            url = f"{reverse('meetings:reply', args=[decision.pk])}?school={pk}"
            group = decision.meeting.group
            school = roles_of(user).schools[pk] if len(seats[group.pk]) > 1 else "your school"
            yield ToDo(f"Decided: {decision}", f"Reply for {school}", "Reply", url, last_day, group)


def _asked_of_academies(missed):
    """{(decision, id of a school that is asked in place of the one that `missed` it): last day}, until it replies.
    Nearly always there are none, and then no query is made."""
    replied = set(Reply.objects.filter(decision__in=missed).values_list("decision", "school")) if missed else ()
    absences = {(decision.missed_by, decision.meeting) for decision in missed}
    academies = {absence: asked_in_place_of(*absence) for absence in absences}
    return {
        (decision, school.pk): decision.reply_by
        for decision in missed
        for school in academies[decision.missed_by, decision.meeting]
        if (decision.pk, school.pk) not in replied
    }


def _followups(user):
    """The actions that the person has to do. One that is accepted is ticked off in place."""
    for followup in Followup.objects.on_home_page(user)[:AT_MOST]:
        url, group = reverse("meetings:tick", args=[followup.pk]), followup.meeting.group
        about, page = (followup.due_on, group), reverse("meetings:followup", args=[followup.pk])
        if followup.done_at:
            yield ToDo(followup.text, "Done", "Undo", f"{url}?home", *about, press="undo", is_done=True)
        elif followup.accepted_at:
            yield ToDo(followup.text, str(group), "Done", f"{url}?home", *about, press="done", page=page)
        else:
            asked = f"{followup.passed_on_by or group} asks you"
            yield ToDo(followup.text, asked, "Reply", page, *about)


def from_decision(decision):
    """(followup, who does it, its state) of each action under the same item of the agenda."""
    if decision.item_id:
        for followup in Followup.objects.filter(item=decision.item_id).select_related("owner"):
            yield followup, f"Action: {followup.owner}", followup.state


def diary(meetings):
    """An Entry for each of `meetings`, which `next_meetings` gave."""
    for meeting, replies in meetings.items():
        yield Entry(
            str(meeting), meeting.get_absolute_url(), meeting.starts_at, meeting.in_short, *state_of(meeting, replies)
        )


def state_of(meeting, replies):
    """What a diary says of the meeting in a word, and the kind of state that this is."""
    if meeting.cancelled_at:
        return "Cancelled", "away"
    if is_waiting(replies):
        return "Reply", "wait"
    coming = [answer for answer in replies.values() if kind_of(answer) == "yes"]
    if coming:
        return "Hosting" if meeting.host_school_id in replies else coming[0].get_choice_display(), "yes"
    return (Answer.Choice.CANT_COME.label, "away") if replies else ("", "")
