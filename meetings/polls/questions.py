"""What a poll asks one school, as its page shows it to whoever answers."""

from dataclasses import dataclass, field

from django.utils.functional import cached_property

from accounts.models import User
from clusters.models import School
from common.wording import count
from meetings.models import Poll, PollAnswer
from meetings.polls.grid import Column, Grid


@dataclass
class Question:
    """Which dates of `poll` suit `school`? `person` is asked, and answers for it."""

    poll: Poll
    school: School
    person: User
    grid: Grid = field(init=False)

    def __post_init__(self):
        self.grid = Grid(self.poll)

    def __str__(self):
        return f"Which dates suit {self.school.short_name}?"

    @cached_property
    def slots(self):
        return [Slot(column, self.school, column == self._best) for column in self.grid.asked]

    @property
    def _best(self):
        """The date that suits most, once others than the reader's school have answered."""
        best = self.grid.best
        return best if best and best.suits[0] > 1 else None

    @property
    def people(self):
        """(school, who answers for it, how many dates are left) of each school at which someone has signed up; nobody
        where they are too many to read."""
        if self.grid.is_large:
            return []
        return [(school, person, self.grid.left(school)) for school, person in self.grid.people.items()]

    @property
    def left(self):
        return self.grid.left(self.school)


@dataclass(frozen=True)
class Slot:
    """One date, with three answers to press."""

    column: Column
    school: School
    is_best: bool

    @property
    def date(self):
        return self.column.date

    @property
    def given(self):
        return self.column.answers[self.school]

    @property
    def options(self):
        """(value, label, kind) of each button."""
        return [(choice.value, choice.label, choice.value) for choice in PollAnswer.Choice]

    @property
    def others(self):
        """ "2 others can, 1 if need be"."""
        yes, maybe = (sum(each != self.school for each in those) for those in (self.column.yes, self.column.maybe))
        said = [f"{count(yes, 'other')} can"] if yes else []
        return ", ".join(
            [*said, *([f"{maybe} if need be" if said else f"{count(maybe, 'other')} if need be"] * bool(maybe))]
        )
