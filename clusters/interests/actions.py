"""Declare interests, and ask governors to."""

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from accounts.models import User
from clusters import history, members
from clusters.interests.models import DECLARE, Declaration
from clusters.models import Post, School
from clusters.permissions.roles import roles_of
from clusters.permissions.table import Job
from clusters.schools.models import school_names
from common import school_days
from outbox import actions as outbox


def schools_governed_by(user):
    """The schools to which `user` may declare interests, by name."""
    return School.objects.filter(pk__in=[school for school, jobs in roles_of(user).jobs.items() if jobs & DECLARE])


@transaction.atomic
def declare(interests, *, by):
    """Keep the `interests` of `by`, a list of texts, for each school that they help to govern; an empty list says that
    they have none. Head teacher and clerk are told of a change. The same once more in one school year changes nothing.

    Raises ValidationError for someone who governs no school.
    """
    schools = schools_governed_by(by)
    if not schools:
        raise ValidationError("Only governors, head teachers and clerks declare interests.")
    User.objects.select_for_update(no_key=True).get(pk=by.pk)
    for school in schools:
        last = Declaration.objects.of_person(by).filter(school=school).first()
        if last and last.is_of_this_year and last.interests == interests:
            continue
        Declaration.objects.create(user=by, school=school, interests=interests)
        outbox.take_back(_question(), about=school, reader=by)
        history.record(f"declared their interests for {school_days.year_in_words()}", by=by, school=school)
        if interests != (last.interests if last else []):
            to = members.holders_of([Job.HEAD, Job.GOVERNORS_CLERK], [school])[school.pk]
            what = "changed what they declare" if last else "made their first entry"
            outbox.tell(f"{by} {what} in the register of interests", to=to, about=school, by=by)


@transaction.atomic
def ask(authority):
    """Ask the governors of `authority` in their daily summary to declare interests: once a year, however many workers
    try. A post that someone is changing is left for the next run."""
    posts = Declaration.objects.posts_to_ask().filter(school__authority=authority)
    posts = posts.select_related("user", "school").only("user__is_active", *school_names("school"))
    posts = list(posts.select_for_update(of=["self"], no_key=True, skip_locked=True))
    Post.objects.filter(pk__in=[post.pk for post in posts]).update(interests_asked_on=timezone.localdate())
    outbox.tell_each(_question(), {(post.user, post.school) for post in posts})


def _question():
    return f"Do you have any interests to declare as a governor for {school_days.year_in_words()}? See your home page"
