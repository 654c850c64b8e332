"""The schools of a meeting: who sits for each, what it answered, and whether it came."""

from collections import Counter, defaultdict
from dataclasses import dataclass

from clusters import members
from clusters.models import Post, School, Succession
from clusters.schools.models import current_clusters
from common import dates
from meetings.answers.models import Answer
from meetings.answers.questions import kind_of
from meetings.attendance.models import Attendance

OTHERS = "Others"


@dataclass(frozen=True)
class SchoolRow:
    school: School
    posts: list[Post]
    answer: Answer | None
    """For the date and place that the meeting has now."""
    attendance: Attendance | None
    is_host: bool

    @property
    def person(self):
        """Who sits for the school: whoever answered, or else the first. None while nobody there has joined."""
        people = [post.user for post in self.posts if post.accepted_at]
        answered = [person for person in people if self.answer and person == self.answer.given_by]
        return next(iter(answered + people), None)

    @property
    def who(self):
        """Who came for the school, as far as it's known; before the meeting, who comes or would."""
        if self.attendance and self.attendance.state == Attendance.State.PRESENT:
            return self.attendance.person or self.attendance.name or self.substitute
        return self.substitute if self.is_sending else self.person

    @property
    def is_sending(self):
        """Whether someone else comes for the school."""
        return bool(self.answer and self.answer.choice == Answer.Choice.SENDING)

    @property
    def substitute(self):
        """The name of whom the school sends; empty if it sends nobody, or didn't say."""
        return self.answer.substitute if self.is_sending else ""

    @property
    def came(self):
        """(state, who came, the name of who came without an account) as recorded, or else as the school answered."""
        if self.attendance:
            return self.attendance.state, self.attendance.person, self.attendance.name
        return self.came_if(kind_of(self.answer) == "yes")

    def came_if(self, is_here, name=""):
        """The same if the school `is_here` or not. `name` is who came for it; by default whoever it said would come."""
        if not is_here:
            has_said_so = self.answer and self.answer.choice == Answer.Choice.CANT_COME
            return Attendance.State.APOLOGIES if has_said_so else Attendance.State.ABSENT, None, ""
        name = name or self.substitute
        known = {str(post.user): post.user for post in self.posts if post.accepted_at}
        person = known.get(name) if name else None if self.is_sending else self.person
        return Attendance.State.PRESENT, person, "" if person else name

    @property
    def is_here(self):
        """Whether the school is at the meeting, as far as it's known."""
        return self.came[0] == Attendance.State.PRESENT

    @property
    def detail(self):
        """What stands below the name: "Brook Lane, hosting", or "Whinfield Academy, for Amina Yusuf"."""
        if not self.who:
            if not self.person:
                return members.why_nobody(self.posts)
            return "Sending someone" if self.is_sending and not self.attendance else ""
        instead = f", for {self.person}" if self.person and self.who == self.substitute != str(self.person) else ""
        return f"{self.school.short_name}{', hosting' if self.is_host else ''}{instead}"


def rows_of(meeting, posts=None):
    """A row for every school that is in the group on the day, and any other that came. `posts`: those that sit
    for each school, where they are known already."""
    day = dates.in_london(meeting.starts_at).date() if meeting.has_begun else None
    posts = posts or members.seated_posts(meeting.group, day)
    answers = _by_school(meeting.answers.select_related("given_by"), posts)
    attendance = _by_school(meeting.attendances.select_related("person"), posts) if meeting.has_begun else {}
    answers = {school: each for school, each in answers.items() if each.schedule_version == meeting.schedule_version}
    if meeting.has_begun:
        former = [each for school, each in answers.items() if school not in posts and school not in attendance]
        answers = dict(reversed(inherited_answers(former, posts))) | answers
    followed = _successors_of([school for school in attendance if school not in posts])
    schools = [school for school in posts if school in attendance or school.pk not in followed]
    rows = []
    for school in dict.fromkeys([*schools, *attendance]):
        is_host = school.pk == meeting.host_school_id
        rows.append(SchoolRow(school, posts.get(school, []), answers.get(school), attendance.get(school), is_host))
    return rows


def inherited_answers(answers, posts):
    """(a school of `posts`, one of `answers` that it gave before it converted), the one that counts first. After a
    merger, that is the answer of someone who still sits for the school, and then "coming"."""
    became = Succession.objects.became([each.school_id for each in answers])
    found = [(school, each) for each in answers for school in posts if became.get(each.school_id) == school.pk]

    def rank(pair):
        school, answer = pair
        return answer.given_by_id not in {post.user_id for post in posts[school]}, kind_of(answer) != "yes"

    return sorted(found, key=rank)


def _successors_of(schools):
    """The ids of the academies that `schools` became. After a backdated conversion, a school is listed once."""
    confirmed = Succession.objects.confirmed()
    return set(confirmed.filter(predecessor__in=schools).values_list("successor", flat=True)) if schools else set()


def _by_school(rows, known):
    """{school: its row}. Of their schools, only those that aren't `known` are fetched."""
    schools = {school.pk: school for school in known}
    schools |= School.objects.in_bulk({row.school_id for row in rows} - schools.keys())
    for row in rows:
        row.school = schools[row.school_id]
    return {row.school: row for row in sorted(rows, key=lambda row: row.school.name)}


def by_answer(rows):
    """The rows of schools that take part, can't come and haven't answered: {"yes": [], "no": [], "wait": []}."""
    sorted_ = {"yes": [], "no": [], "wait": []}
    for row in rows:
        sorted_[kind_of(row.answer)].append(row)
    return sorted_


def by_attendance(rows):
    """{state: rows of the schools that were recorded so}; empty as long as nothing is recorded."""
    sorted_ = defaultdict(list)
    for row in rows:
        if row.attendance:
            sorted_[row.attendance.state].append(row)
    return dict(sorted_)


def roll_of_attendance(rows):
    """Who came, as the row of schools takes it."""
    states = [(row.school, row.attendance and row.attendance.state) for row in rows]
    return [
        (school, "yes" if state == Attendance.State.PRESENT else "no" if state else "wait") for school, state in states
    ]


def by_area(rows):
    """[(area, how many of its schools take part, can't come and haven't answered, "2 of 5")]; empty unless the schools
    are in clusters of several areas. One query."""
    found = current_clusters().filter(school__in=[row.school for row in rows]).select_related("group")
    # The cluster of a school's own phase comes last, and so counts, before one of all phases.
    clusters = {membership.school_id: membership.group for membership in found.order_by("group__phase", "group__name")}
    counts = defaultdict(Counter)
    for row in rows:
        cluster = clusters.get(row.school.pk)
        counts[(cluster.area or str(cluster)) if cluster else OTHERS][kind_of(row.answer)] += 1
    if len(counts) < 2:
        return []
    return [
        (area, each["yes"], each["no"], each["wait"], f"{each['yes']} of {each.total()}")
        for area, each in sorted(counts.items(), key=lambda item: (item[0] == OTHERS, item[0]))
    ]
