"""What a meeting asks each school, "Is Moss Bank coming?", as pages show it to those who may answer."""

from collections import defaultdict
from dataclasses import dataclass
from datetime import timedelta

from accounts.models import User
from clusters.models import Membership, School
from clusters.permissions.roles import roles_of
from clusters.permissions.table import Profile, Role
from clusters.schools.models import school_names
from common import dates
from meetings.answers.models import Answer
from meetings.models import Meeting

KINDS = {Answer.Choice.COMING: "yes", Answer.Choice.SENDING: "maybe", Answer.Choice.CANT_COME: "no"}


@dataclass(frozen=True)
class Question:
    """Is `school` coming to `meeting`? `answers` are those of all its schools: {school: Answer or None}."""

    meeting: Meeting
    school: School
    person: User
    """Who is asked, and may answer for the school."""
    answers: dict[School, Answer | None]
    is_one_of_several: bool
    """Whether the person answers for other schools too."""

    def __str__(self):
        return f"Is {self.school.short_name} coming?"

    @property
    def answer(self):
        """What the school answered for the present time and place."""
        return self.answers[self.school]

    def has_colleague_coming(self):
        """Whether someone else, who still answers for the school, has said that it takes part. One query."""
        given = self.answer
        if not given or given.choice == Answer.Choice.CANT_COME or given.given_by_id == self.person.pk:
            return False
        return self.school.pk in roles_of(given.given_by).seats.get(self.meeting.group_id, ())

    @property
    def is_host(self):
        """Whether the meeting is at the school."""
        return self.school.pk == self.meeting.host_school_id

    @property
    def options(self):
        """(value, label, kind) of each button."""
        return [(choice.value, choice.label, KINDS[choice]) for choice in choices(self.meeting)]

    @property
    def may_join_online(self):
        """Whether a school that comes can choose how."""
        is_coming = self.answer and self.answer.choice == Answer.Choice.COMING
        return is_coming and bool(self.meeting.where and self.meeting.join_link)

    @property
    def may_undo(self):
        return bool(self.answer) and self.answer.may_be_undone_by(self.person)

    @property
    def roll(self):
        """Who is coming, for the row of schools."""
        return roll_of(self.answers)

    @property
    def id(self):
        """Names the question's card on a page."""
        return f"answer-{self.meeting.pk}-{self.school.pk}"

    @property
    def url(self):
        """The card on the meeting's page."""
        return f"{self.meeting.get_absolute_url()}#{self.id}"

    @property
    def about(self):
        """ "Head teachers’ meeting, Thursday 14 January: is Moss Bank coming?"."""
        return f"{self.meeting}, {dates.near_day(self.meeting.starts_at)}: is {self.school.short_name} coming?"

    @property
    def sentence(self):
        """ "You’re coming", where the reader said so for their only school; else "Moss Bank is coming". A deputy
        answers for the head teacher, who is the one listed."""
        is_theirs = self.answer.given_by_id == self.person.pk and not self.is_one_of_several
        is_theirs = is_theirs and Role.MEMBER in roles_of(self.person).group.get(self.meeting.group_id, ())
        return self.answer.to_its_school if is_theirs else str(self.answer)


def choices(meeting):
    """The answers that the group of `meeting` allows. Members of a statutory board are appointed by name, so nobody can
    come in their place."""
    is_board = meeting.group.profile == Profile.STATUTORY
    return [choice for choice in Answer.Choice if not (is_board and choice == Answer.Choice.SENDING)]


def answers_to(meetings, members=None):
    """{meeting: {school: its answer, or None}} for the schools that are in its group today. Two queries, or one where
    their memberships are known already."""
    meetings, schools, given = list(meetings), defaultdict(list), {}
    if not meetings:
        return {}
    if members is None:
        members = Membership.objects.current().filter(group__in={meeting.group_id for meeting in meetings})
        members = members.order_by("school__name", "school__urn").select_related("school")
        members = members.only("group", *school_names("school"))
    by_id = {member.school_id: member.school for member in members}
    for member in members:
        schools[member.group_id].append(member.school)
    for answer in Answer.objects.to(meetings).up_to_date().filter(school__in=by_id).select_related("given_by"):
        answer.school = by_id[answer.school_id]
        given[answer.meeting_id, answer.school_id] = answer
    return {
        meeting: {school: given.get((meeting.pk, school.pk)) for school in schools[meeting.group_id]}
        for meeting in meetings
    }


def questions_for(person, answers):
    """A Question for each school for which `person` may answer. `answers` as `answers_to` gives them."""
    seats = roles_of(person).seats
    is_one_of_several = len(set().union(*seats.values())) > 1
    return [
        Question(meeting, school, person, schools, is_one_of_several)
        for meeting, schools in answers.items()
        for school in schools
        if school.pk in seats.get(meeting.group_id, ())
    ]


def questions_between(person, first, last):
    """Those about meetings from the day `first` to the day `last` at which the school is still expected."""
    start, end = dates.midnight(first), dates.midnight(last + timedelta(days=1))
    meetings = Meeting.objects.concerning(person, to_read=False).open().starting_between(start, end).for_listing()
    expected = (None, Answer.Choice.COMING)
    return [
        each for each in questions_for(person, answers_to(meetings)) if (each.answer and each.answer.choice) in expected
    ]


def roll_of(answers):
    """[(school, "yes", "no" or "wait")], as the row of schools takes them."""
    return [(school, kind_of(answer)) for school, answer in answers.items()]


def kind_of(answer):
    """Whether a school takes part: "yes", "no", or "wait" while it hasn't answered."""
    if answer is None:
        return "wait"
    return "no" if answer.choice == Answer.Choice.CANT_COME else "yes"
