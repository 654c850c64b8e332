"""Schools × governor groups: who represents each school, and how often it comes. For officers: home/governors."""

from dataclasses import dataclass
from datetime import timedelta

from django.db.models import BooleanField, Count, Exists, F, Func, OuterRef, Q, Subquery
from django.db.models.functions import Coalesce
from django.utils import timezone

from clusters.models import Group, Membership, Post
from clusters.schools.models import school_names
from common import dates, school_days
from meetings.answers.models import Answer
from meetings.attendance.models import Attendance
from meetings.models import Meeting

SOON = timedelta(days=90)


@dataclass(frozen=True)
class Place:
    """One school in one governor group, with the people who sit in it for the school, invited ones among them."""

    membership: Membership
    """One of those that `places` gives."""
    posts: list[Post]

    @property
    def last_came_at(self):
        return self.membership.last_came_at

    @property
    def school(self):
        return self.membership.school

    @property
    def group(self):
        return self.membership.group

    @property
    def is_vacant(self):
        """Whether nobody who joined represents the school."""
        return not any(post.has_holder for post in self.posts)

    @property
    def attendance(self):
        """ "3 of 4": at how many meetings the school was this year, of those whose attendance is on record."""
        return f"{self.membership.came} of {self.membership.recorded}" if self.membership.recorded else ""

    @property
    def needs(self):
        """[(words, kind)] of what an officer should look at, as the tag `state` takes them."""
        is_invited = any(post.is_offered and not post.has_expired for post in self.posts)
        needs = [
            (self.is_vacant, ("Invited" if is_invited else "Vacant", "wait")),
            (self.membership.is_silent, ("Not heard from", "wait")),
            (self.membership.is_ending, ("Term ends soon", "wait")),
        ]
        return [said for is_so, said in needs if is_so]


def groups_of(authority):
    """The governor groups of `authority` that still meet, by name."""
    return Group.objects.governor_groups().active().of_authority(authority).order_by("name")


def places(authority, *, group=None, only="", sort=""):
    """The memberships of schools in the governor groups of `authority`, or in one `group`, as `with_people` takes them.
    Those that need attention come first; with `sort="school"` they stand by school.

    With `only`, those where nobody who joined represents the school ("vacant"), of which nothing was heard for the last
    two meetings ("silent"), or where a term of office runs out within SOON ("ending").
    """
    this_year = _on_record().filter(meeting__starts_at__gte=dates.midnight(school_days.first_of_year()))
    rows = _memberships([group] if group else groups_of(authority)).annotate(
        last_came_at=Subquery(_came().order_by("-meeting__starts_at").values("meeting__starts_at")[:1]),
        recorded=_number_of(this_year),
        came=_number_of(this_year.filter(state=Attendance.State.PRESENT)),
        is_vacant=~Exists(_representatives()),
        is_silent=_is_silent(),
        is_ending=Exists(_representatives().filter(ends_on__lte=timezone.localdate() + SOON)),
    )
    if only:
        rows = rows.filter(**{f"is_{only}": True})
    by_school = ["school", "group__name", "pk"]
    needs = ["-is_vacant", "-is_silent", "-is_ending", "group__name", "school", "pk"]
    of_group = ["group__name", "group__slug", "group__seats"]
    of_school = ["school__authority", "school__register_number"]
    rows = rows.select_related("group", "school").only(*of_group, *of_school, *school_names("school"))
    return rows.order_by(*(by_school if sort == "school" else needs))


def counted(groups):
    """(its id, its schools, those that nobody who joined represents) for each of `groups` that has schools."""
    numbers = {"schools": Count("pk"), "vacant": Count("pk", filter=~Exists(_representatives()))}
    return _memberships(groups).order_by().values("group").annotate(**numbers).values_list("group", *numbers)


def with_people(memberships):
    """The places of `memberships`, which `places` gave. One query."""
    memberships = list(memberships)
    at_school = {each.school_id: [] for each in memberships}
    for post in Post.objects.held_or_offered().filter(school__in=at_school).by_name():
        at_school[post.school_id].append(post)
    return [
        Place(each, [post for post in at_school[each.school_id] if post.job in each.group.seats])
        for each in memberships
    ]


def _memberships(groups):
    return Membership.objects.current().of_schools().filter(group__in=groups)


def _representatives():
    """The posts of today, of people who joined, that sit in the group of a membership for its school."""
    has_a_seat = Func(
        F("job"),
        OuterRef("group__seats"),
        template="(%(expressions)s))",
        arg_joiner=" = ANY(",
        output_field=BooleanField(),
    )
    return Post.objects.current().accepted().filter(has_a_seat, school=OuterRef("school"))


def _on_record():
    """What was recorded of the school of a membership at meetings of its group."""
    return Attendance.objects.filter(school=OuterRef("school"), meeting__group=OuterRef("group"))


def _came():
    return _on_record().filter(state=Attendance.State.PRESENT)


def _number_of(attendances):
    numbers = attendances.order_by().values("school").annotate(number=Count("pk"))
    return Coalesce(Subquery(numbers.values("number")), 0)


def _is_silent():
    """Whether the group has met twice since the school is in it, and for the last two meetings nobody answered, came or
    sent apologies."""

    def held(outer):
        """The meetings of the group, the latest first; `outer` leads from them to the membership."""
        since = {"group": outer("group"), "starts_at__date__gte": outer("starts_on"), "starts_at__lte": timezone.now()}
        return Meeting.objects.not_cancelled().filter(**since).order_by("-starts_at", "-pk").values("pk")

    last_two = held(lambda name: OuterRef(OuterRef(name)))[:2]
    heard = _on_record().exclude(state=Attendance.State.ABSENT).filter(meeting__in=last_two)
    answered = Answer.objects.filter(school=OuterRef("school"), meeting__in=last_two)
    return Q(Exists(held(OuterRef)[1:2])) & ~Q(Exists(heard)) & ~Q(Exists(answered))
