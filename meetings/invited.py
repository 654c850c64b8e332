"""Who is invited to a meeting, who runs it, and who hears what schools answer."""

from dataclasses import dataclass
from datetime import date

from django.utils import timezone
from django.utils.functional import cached_property

from accounts.models import User
from clusters import members
from clusters.models import Post, School
from clusters.permissions.people import people_with
from clusters.permissions.roles import roles_of
from clusters.permissions.table import Permission, Role


@dataclass(frozen=True)
class Invited:
    """`posts` holds every member school with the posts that sit in the group, also those that nobody has accepted yet.
    `people` are the ones who get emails, each once."""

    posts: dict[School, list[Post]]
    people: list[User]

    @cached_property
    def schools_of(self):
        """{person's id: schools they answer for}."""
        found = {}
        for school, posts in self.posts.items():
            for user in _holders(posts):
                found.setdefault(user, []).append(school)
        return found

    @cached_property
    def others(self):
        """People who answer for no school."""
        return [user for user in self.people if user.pk not in self.schools_of]

    def job_of(self, person, among=None):
        """ "head teacher of Moss Bank"; empty for someone who sits for no school, or for none `among` these."""
        for school in among or self.posts:
            for post in self.posts[school]:
                if post.user_id == person.pk:
                    return f"{post.job_in_text} of {school.short_name}"
        return ""


def _holders(posts):
    return {post.user_id for post in posts if post.accepted_at}


def invited_to(meeting, schools=None):
    """Who is invited to `meeting` today: the people of its group's schools, those with a job in the group, and whoever
    booked it, as long as they take part. Pass the group's `schools` if you have them, to save a query."""
    posts, invited = members.seated_and_told(meeting.group, schools)
    booker = meeting.booked_by
    is_outside = booker.is_active and booker not in invited
    if is_outside and takes_part(booker, meeting.group):
        invited.append(booker)
    return Invited(posts, invited)


def seated_since(group, invited):
    """{person's id: the latest day on which they began to sit in `group` for one of the `invited` schools or, if they
    sit for none, the day since when they have a job in it}."""
    joined_on, since = dict(group.memberships.current().values_list("school", "starts_on")), {}
    for school, posts in invited.posts.items():
        for person in _holders(posts):
            held = [post for post in posts if post.user_id == person and post.accepted_at]
            first = min(map(_held_since, held))
            since[person] = max(first, joined_on.get(school.pk, first), since.get(person, first))
    for post in group.posts.current().accepted().filter(user__in=invited.others):
        since[post.user_id] = min(_held_since(post), since.get(post.user_id, date.max))
    return since


def _held_since(post):
    return max(post.starts_on, timezone.localdate(post.accepted_at))


def who_runs(meeting):
    """Whoever booked `meeting`, and its group's chairs, organisers and clerks: they decide what schools ask for.
    Where all of them have left, the governance officers."""
    people = people_with({Role.SELF, Role.CHAIR, Role.VICE_CHAIR, Role.ORGANISER, Role.CLERK}, on=meeting)
    return people or members.officers_of(meeting.group.authority)


def who_may_see(meeting, people):
    """Those of `people` who may still see `meeting`: whoever has left the group learns nothing more of it."""
    return [person for person in people if person and person.has_perm(Permission.MEETING_VIEW, meeting)]


def who_booked(meeting):
    """Who hears what schools answer: whoever booked `meeting` or, once they have left, those who run it."""
    return [meeting.booked_by] if takes_part(meeting.booked_by, meeting) else who_runs(meeting)


def takes_part(user, meeting_or_group):
    """Whether `user` belongs to the group. Someone who has left may still read its papers, by a grant."""
    return user.has_perm(Permission.AGENDA_SUGGEST, meeting_or_group)


def school_counted_in(group, person):
    """The id of the school that is coming if `person` chooses when `group` (its id) meets. None if they answer for
    several, or only for someone else, as a business manager does for the head teacher."""
    roles = roles_of(person)
    schools = roles.seats.get(group, ())
    return min(schools) if len(schools) == 1 and Role.MEMBER in roles.group.get(group, ()) else None
