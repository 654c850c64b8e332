"""Which dates of a poll suit which school, and which of them is best."""

from collections import defaultdict
from dataclasses import dataclass
from datetime import timedelta

from django.utils import timezone
from django.utils.functional import cached_property

from clusters import members
from clusters.models import School, Succession
from clusters.schools.models import in_number
from common import dates
from common.templatetags.kit import MOST_MARKS
from common.wording import listed
from meetings.models import Answer, Poll, PollAnswer, PollDate

LOOKED_BACK = timedelta(days=730)
OFTEN = 2
"""A school that couldn't come on so many earlier Thursdays may not be able to on the next."""


@dataclass(frozen=True)
class Column:
    """One date, and what each school answers to it: "yes", "maybe", "no", or "wait" while it hasn't."""

    date: PollDate
    answers: dict[School, str]

    @property
    def yes(self):
        return self._schools("yes")

    @property
    def maybe(self):
        return self._schools("maybe")

    @property
    def no(self):
        return self._schools("no")

    @property
    def roll(self):
        return list(self.answers.items())

    @property
    def suits(self):
        """How well it suits: first how many can come, then how many of them without trouble."""
        return len(self.yes) + len(self.maybe), len(self.yes), -len(self.no)

    @property
    def summary(self):
        """ "5 schools can come, 1 of them if need be, and 1 can’t"."""
        maybe, cannot = len(self.maybe), len(self.no)
        said = f"{in_number(self.yes + self.maybe)} can come"
        if maybe:
            said += f", {maybe} of them if need be"
        return f"{said}{', and' if maybe else ' and'} {cannot} can’t" if cannot else said

    def _schools(self, kind):
        return [school for school, answer in self.answers.items() if answer == kind]


class Grid:
    """The answers of all schools that are in the poll's group today, or were when it ended. Four queries."""

    def __init__(self, poll):
        self.poll, self.ended_at = poll, poll.meeting.booked_at if poll.meeting else poll.cancelled_at
        self.posts = members.seated_posts(poll.group, self.ended_at and timezone.localdate(self.ended_at))
        answers = PollAnswer.objects.filter(date__poll=poll).order_by("given_at")
        given = {(answer.date_id, answer.school_id): answer.choice for answer in answers}
        if poll.closes_at <= (self.ended_at or timezone.now()):
            given = _of_former_schools(answers, {school.pk for school in self.posts}) | given
        self.answered_by = {answer.school_id: answer.given_by_id for answer in answers}
        self.columns = [
            Column(date, {school: given.get((date.pk, school.pk), "wait") for school in self.posts})
            for date in poll.dates.offered()
        ]

    @property
    def is_large(self):
        """Whether there are too many schools to show each at once."""
        return len(self.posts) > MOST_MARKS

    @property
    def times_differ(self):
        """Whether the day alone doesn't say when a date is."""
        return len({column.date.hours for column in self.columns}) > 1

    @property
    def rows(self):
        """(school, [(its answer, whether the date is the best)]) for each school."""
        return [
            (school, [(column.answers[school], column == self.best) for column in self.columns])
            for school in self.posts
        ]

    @cached_property
    def people(self):
        """{school: who answers for it}, of the schools at which someone has signed up. Only they can be waited for."""
        found = {school: [post.user for post in posts if post.has_holder] for school, posts in self.posts.items()}
        return {
            school: next((each for each in people if each.pk == self.answered_by.get(school.pk)), people[0])
            for school, people in found.items()
            if people
        }

    @property
    def not_joined(self):
        """(school, why nobody answers for it) of those at which nobody has signed up yet."""
        return [
            (school, members.why_nobody(posts)) for school, posts in self.posts.items() if school not in self.people
        ]

    @cached_property
    def asked(self):
        """The Columns that need an answer: not that of a suggested date which passed while the poll was open."""
        until = min(filter(None, [timezone.now(), self.poll.closes_at, self.ended_at]))
        return [column for column in self.columns if column.date.starts_at >= until]

    def left(self, school):
        """How many dates `school` hasn't answered yet."""
        return sum(column.answers[school] == "wait" for column in self.asked)

    @property
    def waiting(self):
        """(school, who answers for it) for those that haven't answered every date."""
        return [(school, person) for school, person in self.people.items() if self.left(school)]

    @property
    def answered(self):
        """How many schools have answered every date."""
        return sum(not self.left(school) for school in self.posts)

    @property
    def all_answered(self):
        """Whether every school has, even those where nobody had signed up and for which nobody waits."""
        return 0 < self.answered == len(self.posts)

    @cached_property
    def best(self):
        """The Column that suits most schools, of the dates that lie ahead; the earliest of several. Once a date
        is chosen, of those that lay ahead then."""
        since = self.poll.meeting.booked_at if self.poll.meeting_id else timezone.now()
        ahead = [column for column in self.columns if column.date.starts_at > since]
        return max(ahead, key=lambda column: column.suits, default=None)

    @property
    def why_best(self):
        """ "Wednesday 20 January suits them all"."""
        if not self.best or not self.best.suits[0]:
            return ""
        if self.best.no or self.best.maybe:
            return f"{self.best.date.day} suits best: {self.best.summary}"
        return f"{self.best.date.day} suits {'them all' if self.all_answered else 'everyone who has answered'}"


def _of_former_schools(answers, schools):
    """{(date's id, one of the ids `schools`): what it chose before it converted or split}, for when it's too late to
    ask again. After a merger, the worse answer counts."""
    gone = [answer for answer in answers if answer.school_id not in schools]
    links = Succession.objects.in_place_of({answer.school_id for answer in gone})
    gone.sort(key=lambda answer: ("yes", "maybe", "no").index(answer.choice))
    return {
        (answer.date_id, link.successor_id): answer.choice
        for answer in gone
        for link in links
        if link.predecessor_id == answer.school_id
    }


def ruled_out_before(grid):
    """Sentences such as "Moss Bank and Harrow Edge couldn’t come on 4 earlier Thursdays", about the weekdays that the
    poll offers. They count meetings and polls of the last two years. Two queries."""
    poll, since = grid.poll, timezone.now() - LOOKED_BACK
    earlier = Poll.objects.before(poll).filter(asked_at__gt=since)
    refused = PollAnswer.objects.filter(date__poll__in=earlier, choice=PollAnswer.Choice.NO)
    away = Answer.objects.up_to_date().filter(
        meeting__group=poll.group,
        meeting__starts_at__range=(since, poll.asked_at),
        choice=Answer.Choice.CANT_COME,
    )
    days = defaultdict(set)
    for school, starts_at in (
        *refused.values_list("school", "date__starts_at"),
        *away.values_list("school", "meeting__starts_at"),
    ):
        day = dates.in_london(starts_at).date()
        days[f"{day:%A}", school].add(day)
    sentences = []
    for weekday in dict.fromkeys(f"{dates.in_london(column.date.starts_at):%A}" for column in grid.columns):
        names = defaultdict(list)
        for school in grid.posts:
            names[len(days[weekday, school.pk])].append(school.short_name)
        sentences += [
            f"{listed(those)} couldn’t come on {times} earlier {weekday}s"
            for times, those in sorted(names.items(), reverse=True)
            if times >= OFTEN
        ]
    return sentences
