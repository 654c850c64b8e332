"""The emails about polls: who is asked, who is reminded, and who can choose."""

from datetime import timedelta

from django.db.models import Max
from django.utils import timezone

from clusters import members
from clusters.permissions.table import Permission
from common import dates
from meetings.invited import Invited, seated_since, who_runs
from meetings.links import reply_link
from meetings.polls.grid import Grid
from outbox import actions as outbox
from outbox.models import Email

JUST_ASKED = timedelta(hours=1)
TIME_TO_CHOOSE = "meetings/polls/emails/answered"
WITHDREW = "withdrew its answer"


def asked(poll, *, by):
    """Ask the people of each school which dates suit it."""
    _ask("asked", poll, by=by)


def asked_later(poll):
    """The same for those who have had no email about it, or none since the day they took on another school."""
    sent = Email.objects.about(poll).order_by().values_list("recipient")
    told_on = {poll.asked_by_id: timezone.localdate(poll.asked_at)} | dict(sent.annotate(day=Max("created_at__date")))
    since = seated_since(poll.group, Invited(*members.seated_and_told(poll.group)))
    _ask("asked", poll, by=None, but={person for person, day in told_on.items() if day >= since.get(person, day)})


def added(poll, date, *, by):
    """Ask the schools about one more `date`, except people who have just been asked and still have other dates to
    answer: the link in that email shows this one too."""
    grid = Grid(poll)
    # A school with only the new date left has no reason to open its link again.
    had_answered = [post.user_id for school, posts in grid.posts.items() if grid.left(school) == 1 for post in posts]
    recent = Email.objects.about(poll).filter(
        template="meetings/polls/emails/asked",
        state__in=[Email.State.QUEUED, Email.State.SENT],
        created_at__gt=timezone.now() - JUST_ASKED,
    )
    just_asked = set(recent.exclude(recipient__in=had_answered).values_list("recipient", flat=True))
    _ask("asked", poll, by=by, but=just_asked, added=date)


def please_answer(poll, *, by=None):
    """Ask those that haven't answered every date once more, once a day; return how many people that are."""
    return _ask("reminder", poll, by=by, once=f"asked on {timezone.localdate()}")


def who_chooses(poll):
    """Whoever asked, or those who run the group if they have left."""
    return [poll.asked_by] if poll.asked_by.has_perm(Permission.MEETING_MOVE, poll) else who_runs(poll)


def time_to_choose(poll):
    """Say that a date can be chosen."""
    grid = Grid(poll)
    outbox.send(
        TIME_TO_CHOOSE,
        to=who_chooses(poll),
        about=poll,
        may_repeat=True,  # after a school has withdrawn its answer
        each=lambda user: {"has_asked": user == poll.asked_by},
        poll=poll,
        grid=grid,
        day=dates.in_london(grid.best.date.starts_at).date() if grid.best else None,
    )
    if not grid.waiting:
        outbox.take_back_ending(WITHDREW, about=poll)


def undone(poll, school, *, by):
    """Withdraw the email that everyone has answered. If it has gone out, say in the summary that `school` hasn't."""
    emails = Email.objects.about(poll).filter(template=TIME_TO_CHOOSE)
    emails.withdraw()
    if emails.readers().exists():
        outbox.tell(f"{school.short_name} {WITHDREW}", to=who_chooses(poll), about=poll, by=by)


def _ask(template, poll, *, by, once="", but=(), **context):
    grid, schools = Grid(poll), {}
    waiting, choosers = [school for school, _ in grid.waiting], who_chooses(poll)
    for school in waiting:
        for post in grid.posts[school]:
            if post.accepted_at and post.user_id not in but and school not in schools.setdefault(post.user, []):
                schools[post.user].append(school)
    outbox.send(
        f"meetings/polls/emails/{template}",
        to=list(schools),
        about=poll,
        by=by,
        reply_to=next((person.email for person in choosers), None),
        chooser=" or ".join(map(str, choosers)) or "Whoever runs the group",
        each=lambda user: {"questions": [(school, reply_link(poll, school, user)) for school in schools[user]]},
        once=once,
        expires_at=poll.closes_at,
        poll=poll,
        columns=grid.asked,
        **context,
    )
    return len(schools)
