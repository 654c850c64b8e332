"""What the home page shows of polls: dates to answer, and polls whose date can be chosen."""

from collections import defaultdict
from datetime import timedelta

from django.urls import reverse
from django.utils import timezone

from clusters.permissions.roles import roles_of
from clusters.permissions.table import MEETING_ORGANISERS, Permission
from common.todo import AT_MOST, ToDo
from meetings.models import Poll, PollDate

TIME_TO_CHOOSE = timedelta(days=3)
"""After so long a closed poll waits for the organisers too: whoever asked may have left."""


def waiting_for(user):
    """The first ToDos of `user` about polls."""
    return [each for each in cards_for(user) if each.press != "undo"]


def cards_for(user):
    """The same, and those of which they have just said that every date suits. One query where nothing is asked."""
    seats = roles_of(user).seats
    groups = [*seats, *roles_of(user).places_with("group", MEETING_ORGANISERS)]
    polls = list(Poll.objects.waiting_near(user, groups)[:AT_MOST])
    if not polls:
        return
    dates, schools = defaultdict(list), roles_of(user).schools
    for date in PollDate.objects.to_answer().filter(poll__in=polls).with_schools(user):
        dates[date.poll_id].append(date)
    for poll in polls:
        if poll.is_open:
            for school in seats.get(poll.group_id, ()):
                yield from _card(poll, dates[poll.pk], school, schools[school])
        is_theirs = poll.asked_by_id == user.pk or poll.closes_at < timezone.now() - TIME_TO_CHOOSE
        if is_theirs and (poll.told_at or not poll.is_open) and user.has_perm(Permission.MEETING_MOVE, poll):
            detail = "Everyone who was asked has answered" if poll.is_open else "Replies have closed"
            since = poll.told_at or poll.closes_at
            yield ToDo(poll.title, detail, "Choose a date", poll.get_absolute_url(), about=poll.group, since=since)


def _card(poll, dates, school, name):
    """One press says that all dates suit, unless that would replace an answer."""
    url, days = f"{reverse('meetings:answer_poll', args=[poll.pk])}?school={school}", [date.starts_at for date in dates]
    answered = [school in date.answered_by for date in dates]
    if not all(answered):
        press = "" if any(answered) else "all"
        yield ToDo(poll.title, f"Say which dates suit {name}", "Choose dates", url, poll.answer_by, days, press=press)
    elif all(school in date.just_said_yes for date in dates):
        yield ToDo(poll.title, f"Every date suits {name}", "Change", url, poll.answer_by, days, press="undo")
