"""Where the needs and the plans of a group's schools overlap."""

from dataclasses import dataclass
from math import inf

from django.db.models import Count, Q

from clusters import members
from common.wording import comparable
from partnerships.models import NeedsAudit, PlanItem, Theme

FIRST = 3
"""A theme counts as needed by a school that has it among so many first choices."""

MOST = 15


@dataclass
class Need:
    """One theme: how many schools have it `among_first` in the audit of need, and how many `in_plans`."""

    text: str
    among_first: int = 0
    in_plans: int = 0
    rank: float = inf
    """Where it stands in the result of the audit of need; last if no school chose it."""
    priority: object = None
    """The shared priority that the group made of it; None if it didn't."""


class Needs:
    """What the schools of `group` need in one school year, in the order of the audit of need, and then by how many
    plans have it. `among_first` is out of `counted`, the schools that answered the audit. Five queries."""

    def __init__(self, group, year):
        self.group = group
        self.schools = list(members.member_schools(group))
        audit = NeedsAudit.objects.with_result().filter(group=group, year=year).first()
        self.has_result = audit is not None
        self.counted = audit.answer_count if audit else len(self.schools)
        self.priorities = list(group.priorities.of_year(year).in_order().select_related("measure"))
        self._found = {}

        for priority in self.priorities:
            self.met_by(priority).priority = priority
        if audit:
            # Schools that have left still count: otherwise the difference would show what they answered.
            first = Count("rankings", filter=Q(rankings__place__lte=FIRST))
            for rank, theme in enumerate(audit.themes.by_points().annotate(among_first=first)):
                need = self.called(theme.text)
                if theme.schools:
                    need.rank, need.among_first = rank, theme.among_first
        items = PlanItem.objects.filter(school__in=self.schools, year=year)
        for text, number in items.values_list("text").annotate(Count("school")).order_by("text"):
            self.called(text).in_plans += number
        self.rows = sorted(self._found.values(), key=lambda need: (need.rank, -need.in_plans, need.text))

    @property
    def most_wanted(self):
        """As many as people read."""
        return self.rows[:MOST]

    def met_by(self, priority):
        """The Need that was chosen for `priority`, or else the one of the same name."""
        return self.called(priority.need or priority.title)

    def called(self, text):
        """The Need called `text`, whatever its capitals and punctuation."""
        return self._found.setdefault(comparable(text), Need(text))


def named_in(group, years):
    """{need: those of `years` in which a school has it among its first choices or in its plan}. Those of audits come
    first, and the most named before others. Two queries."""
    audits = NeedsAudit.objects.with_result().filter(group=group, year__in=years).values("pk")
    themes = Theme.objects.filter(audit__in=audits, rankings__place__lte=FIRST).values_list("text", "audit__year")
    items = PlanItem.objects.filter(school__in=members.member_schools(group), year__in=years)
    spellings, found = {}, {}
    for rows in (themes, items.values_list("text", "year")):
        for text, year, _ in rows.annotate(number=Count("pk")).order_by("-number", "text"):
            found.setdefault(spellings.setdefault(comparable(text), text), set()).add(year)
    return found
