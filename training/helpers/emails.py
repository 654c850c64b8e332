"""Who is told that a cluster's business manager books a school's training: both sides."""

from django.urls import reverse
from django.utils import timezone

from clusters import members
from clusters.models import Membership, Post
from clusters.permissions.people import people_with
from clusters.permissions.table import Job, Role
from outbox import actions as outbox


def managers(group):
    """The business managers of `group` who joined."""
    return people_with({Role.CLUSTER_SBM}, on=group)


def who_books(schools):
    """The head teachers and business managers of `schools`, and whoever they let book their training."""
    groups = Membership.objects.with_training_help().filter(school__in=schools).values("group")
    posts = Post.objects.current().filter(group__in=groups, job=Job.CLUSTER_SBM).accepted().by_name()
    return list(dict.fromkeys([*members.budget_holders(schools), *(post.user for post in posts)]))


def asked(membership, to, *, by):
    """The business managers, who agree or decline."""
    link = reverse("training:book_for", args=[membership.pk])
    template, once = "training/helpers/emails/asked", f"asked at {timezone.now()}"  # asking anew is no second press
    outbox.send(template, to=to, about=membership, by=by, once=once, membership=membership, link=link)


def accepted(membership, *, by):
    """The school's head teacher and business manager."""
    school = membership.school
    line = f"{by} now books training for {school}, and sees and enters its staff’s qualifications"
    outbox.tell(line, to=members.budget_holders([school]), about=school, by=by)


def ended(membership, *, by):
    """Both sides."""
    to = [*members.budget_holders([membership.school]), *managers(membership.group)]
    line = f"The business manager of {membership.group} doesn’t book training for {membership.school}"
    outbox.tell(line, to=to, about=membership.school, by=by)
