"""Start a smaller group inside a cluster or a partnership."""

from django.db import transaction
from django.utils import timezone

from clusters import actions as groups
from clusters import history, members
from clusters.models import Group, Post
from clusters.people import actions as posts
from clusters.permissions.table import LEADERS, Job
from outbox import actions as outbox


@transaction.atomic
def start(group, schools, *, by):
    """Make `group`, a working party or network of the group that manages it, with `by` as its organiser; add `schools`
    or, where their own side must agree, invite them. Raises ValidationError if the managing group is closed."""
    groups.lock_addresses()  # authorities come before groups
    Group.objects.lock_open(group.managed_by)
    groups.create(group, by=by)
    posts.found(group, by=by)
    joined = groups.put_in(group, schools, starts_on=timezone.localdate(), by=by).new
    if group.kind == Group.Kind.NETWORK:
        _ask_who_sits_in(group, joined, by=by)
    text = f"started the {group.get_kind_display().lower()} “{group}”"
    history.record(text, by=by, group=group.managed_by, about=group)
    return group


def _ask_who_sits_in(group, schools, *, by):
    """Tell the head teachers of `schools` that have nobody in the network. Schools that are invited to it read the same
    in their invitation."""
    missing = [school for school, posts in members.seated_posts(group, schools=schools).items() if not posts]
    heads = Post.objects.current().accepted().filter(school__in=missing, job=Job.HEAD).select_related("user")
    what = "Tell your governance officer" if set(group.seats) <= LEADERS else "Say"  # heads can't invite those
    line = f"{what} who the {group.seats_in_text} at your school is"
    outbox.tell(line, to=[post.user for post in heads], about=group, must_act=True, by=by)
