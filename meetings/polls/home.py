"""What the home page shows of polls: dates to answer, and polls whose date can be chosen."""

from collections import defaultdict

from django.contrib.postgres.aggregates import ArrayAgg
from django.urls import reverse

from clusters.permissions.roles import roles_of
from common.todo import AT_MOST, ToDo
from meetings.models import Poll, PollDate


def waiting_for(user):
    """The first ToDos of `user` about polls. One query where nothing is asked."""
    seats = roles_of(user).seats
    polls = list(Poll.objects.waiting_near(user, seats)[:AT_MOST])
    if not polls:
        return
    dates, schools = defaultdict(list), roles_of(user).schools
    for date in PollDate.objects.offered().filter(poll__in=polls).annotate(answered_by=ArrayAgg("answers__school")):
        dates[date.poll_id].append(date)
    for poll in polls:
        if poll.is_open:
            for school in seats.get(poll.group_id, ()):
                if any(school not in date.answered_by for date in dates[poll.pk]):
                    url = f"{reverse('meetings:answer_poll', args=[poll.pk])}?school={school}"
                    detail = f"Say which dates suit {schools[school]}"
                    days = [date.starts_at for date in dates[poll.pk]]
                    yield ToDo(poll.title, detail, "Choose dates", url, poll.answer_by, days, press="all")
        if poll.asked_by_id == user.pk and (poll.told_at or not poll.is_open):
            detail = "Everyone has answered" if poll.is_open else "Replies have closed"
            since = poll.told_at or poll.closes_at
            yield ToDo(poll.title, detail, "Choose a date", poll.get_absolute_url(), about=poll.group, since=since)
