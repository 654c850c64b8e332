"""Set partnerships up, say which clusters they manage, and add and end members."""

from django.db import transaction
from django.db.models import Q

from clusters import actions as groups
from clusters import history, members
from clusters.models import Group
from clusters.people import actions as posts
from clusters.permissions.table import Job
from common import dates
from meetings import emails as meeting_emails
from outbox import actions as outbox


@transaction.atomic
def set_up(partnership, *, email, name, by):
    """Make `partnership`, and invite the person at `email` to be its first organiser."""
    groups.create(partnership, by=by)
    posts.offer(partnership, email=email, name=name, job=Job.ORGANISER, by=by)
    return partnership


@transaction.atomic
def manage(partnership, clusters, *, by):
    """Let `partnership` manage `clusters`, and no other open one any longer. Returns (those begun, those ended)."""
    chosen = {cluster.pk for cluster in clusters}
    its_own = Q(managed_by=partnership.pk, kind=Group.Kind.CLUSTER, closed_at=None)
    concerned = list(Group.objects.locked().filter(its_own | Q(pk__in=chosen)).select_related("managed_by"))
    begun = [each for each in concerned if each.pk in chosen and each.managed_by_id != partnership.pk]
    ended = [each for each in concerned if each.pk not in chosen]
    for cluster in [*begun, *ended]:
        is_new = cluster.pk in chosen
        text = f"{'put' if is_new else 'took'} {cluster} {'under' if is_new else 'from under'} {partnership}"
        for group in {cluster, partnership, cluster.managed_by} - {None}:
            history.record(text, by=by, group=group, about=cluster)
        cluster.managed_by_id = partnership.pk if is_new else None
        cluster.version += 1
        cluster.save(update_fields=["managed_by", "version"])
    return begun, ended


def who_is_told(schools):
    """{school's id: who reads in their daily summary that it joins or leaves}."""
    return members.holders_of([Job.HEAD], schools)


@transaction.atomic
def add_schools(partnership, schools, *, starts_on, by):
    """Add `schools` from the day `starts_on` and tell their head teachers, or invite them where their own side must
    agree; return the Plan of `clusters.actions.put_in`."""
    plan = groups.put_in(partnership, schools, starts_on=starts_on, by=by)
    invited_before = {each.school for each in plan.asked}  # `put_in` has told their head teachers
    others = [school for school in plan.new if school not in invited_before]
    heads = who_is_told(others)
    for school in others:
        line = f"{by} added {school} as a member from {dates.day(starts_on)}"
        outbox.tell(line, to=heads[school.pk], about=partnership, by=by)
    return plan


@transaction.atomic
def end_membership(membership, *, ends_on, by):
    """End `membership` and tell the head teacher: `ends_on` is the first day on which the school is no longer in."""
    groups.take_out(membership, ends_on=ends_on, by=by)
    meeting_emails.host_leaves(membership, by=by)
    school = membership.school
    line = f"{by} ended the membership of {school} from {dates.day(ends_on)}"
    outbox.tell(line, to=who_is_told([school])[school.pk], about=membership.group, must_act=True, by=by)
