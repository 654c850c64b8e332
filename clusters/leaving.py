"""What ends and what stays when someone leaves a job, or a school closes or leaves a group."""

from datetime import date
from functools import reduce
from operator import or_

from django.db.models import Exists, Max, OuterRef, Q
from django.utils import timezone

from clusters import members
from clusters.models import Group, Membership, Post, School, Succession
from clusters.permissions.scope import PARTS
from clusters.permissions.table import GOVERNORS, GROUP_JOBS, Job, Permission
from common import dates

SEATS_GOVERNORS = Q(group__seats__overlap=GOVERNORS)


def groups_left_with(post):
    """The groups in which the person of `post`, a job at a school or a council, is by that job alone, and not also by
    another at a school or at the groups' council. What they do in groups of other schools doesn't concern this one.
    Jobs that they are leaving too don't count, and a governor's or clerk's only in groups that governors sit in."""
    others = _other_jobs(post).staying()
    schools, councils = others.filter(school__isnull=False), others.filter(authority__isnull=False)
    by_this = _memberships_by(Post.objects.filter(pk=post.pk)).values("group")
    by_others = _memberships_by(schools).not_ended().values("group")
    if post.authority_id:
        left = Group.objects.filter(authority=post.authority_id)
    else:
        left = Group.objects.any_of(Q(pk__in=by_this), Q(managed_by__in=by_this))
    left = left.exclude(pk__in=by_others).exclude(managed_by__in=by_others, kind__in=PARTS)
    return left.exclude(authority__in=councils.values("authority"))


def gone_from(group, post):
    """The first day on which the person of `post`, which ends, is no longer in `group`, one of `groups_left_with`."""
    return max(post.ends_on, other_jobs_end_on(group, post) or post.ends_on)


def end_of_offer(offer):
    """(the `ends_on` that the `offer` of a post in a group gets, "your school" or "the council") if its person is
    leaving the group's schools or council, or has left since it was made. (None, "") if they stay, and if the post is
    meant for after they have left."""
    offered_on = timezone.localdate(offer.offered_at)
    inside = Membership.objects.filter(group__in=members.drawn_on_by(offer.group)).exclude(ends_on__lte=offered_on)
    is_near = Q(school__in=inside.values("school")) | Q(authority=offer.group.authority_id)
    jobs = offer.user.posts.accepted().filter(is_near, notice_at__isnull=False)
    days = []
    for job in jobs.filter(Q(ends_on__gt=offered_on) | Q(notice_at__gt=offer.offered_at)):
        if not offer.replaces_id and job.notice_at <= offer.offered_at and job.ends_on <= offer.starts_on:
            continue  # offered for afterwards
        if groups_left_with(job).filter(pk=offer.group_id).exists():
            days.append((gone_from(offer.group, job), "your school" if job.school_id else "the council"))
    return max(days, default=(None, ""))


def other_jobs_end_on(group, post):
    """The last `ends_on` of the other jobs by which the person of `post` is in `group`; None if there is none."""
    inside = Membership.objects.not_ended().filter(group__in=members.drawn_on_by(group))
    counts = ~Q(job__in=GOVERNORS) | Q(school__in=inside.filter(SEATS_GOVERNORS).values("school"))
    others = _other_jobs(post).filter(Q(counts, school__in=inside.values("school")) | Q(authority=group.authority_id))
    return others.aggregate(last=Max("ends_on"))["last"]


def _memberships_by(posts):
    """The memberships by which `posts` at schools bring their people into groups."""
    as_staff = Q(school__in=posts.exclude(job__in=GOVERNORS).values("school"))
    return Membership.objects.filter(as_staff | SEATS_GOVERNORS, school__in=posts.values("school"))


def _other_jobs(post):
    others = Post.objects.not_ended().accepted().filter(user=post.user_id).exclude(pk=post.pk)
    return others.exclude(pk__in=next_terms(post))


def next_terms(post):
    """The later terms of office that were entered as posts of their own, and end with `post`. Once its person has
    resigned or been removed, any that is left was offered afterwards, and stands."""
    if not post.has_term or post.notice_at:
        return Post.objects.none()
    same = Post.objects.not_ended().filter(user=post.user_id, school=post.school_id, job=post.job)
    return same.to_come().filter(starts_on__gt=post.starts_on).order_by("starts_on")


def jobs_kept_at_school(post):
    """The other jobs that the person of `post` has at its school, and that don't end with it."""
    return Post.objects.at_same_school(post).exclude(pk__in=next_terms(post)).order_by("pk")


def offices_that_end_with(post):
    """The jobs in groups that the person of `post` has only because of that job at a school or a council."""
    offices = Post.objects.not_ended().accepted().filter(user=post.user_id, group__in=groups_left_with(post))
    return offices.for_guard().order_by("group__name", "pk")


def offices_in_groups_of_school(post):
    """The jobs that the person of `post` has in the groups of its school, and isn't leaving."""
    groups = Membership.objects.not_ended().filter(school=post.school_id).values("group")
    return _other_jobs(post).staying().filter(group__in=groups).for_guard().order_by("group__name", "pk")


def offices_in_groups_of_council(post):
    """The jobs that the person of `post`, a job at a council, has in its groups, and isn't leaving."""
    offices = _other_jobs(post).staying().filter(group__authority=post.authority_id)
    return offices.for_guard().order_by("group__name", "pk")


def offices_after_closures():
    """The jobs in groups about which to ask `closed_school_of`: those of people who were at a school that has closed
    and didn't simply move across, and those whose people were warned."""
    same = Post.objects.not_ended().accepted().filter(user=OuterRef("user"), job=OuterRef("job"))
    moved = same.filter(school__predecessions__predecessor=OuterRef("school"))
    jobs = Post.objects.accepted().filter(~Exists(moved), school__in=_ended_by_closure().values("school"))
    offices = Post.objects.current().filter(job__in=GROUP_JOBS)
    return offices.filter(Q(user__in=jobs.values("user")) | Q(lapses_on__isnull=False))


def closed_school_of(office):
    """The school that has closed and by which alone the person of `office`, a job in a group, was in that group. None
    if they carry on or may yet, and if they got `office` after it closed."""
    group, posts = office.group, office.user.posts.not_called_off()
    if not seats_governors(group):
        posts = posts.exclude(job__in=GOVERNORS)
    ended = _ended_by_closure().filter(group__in=members.drawn_on_by(group), school__in=posts.values("school"))
    if Succession.objects.undecided().filter(predecessor__in=ended.values("school")).exists():
        return None
    for membership in ended.filter(ends_on__gt=office.starts_on).select_related("school").order_by("pk"):
        until_then = posts.exclude(ends_on__lt=membership.ends_on)
        job = until_then.accepted().filter(school=membership.school).first()
        if job and not _carries_on(job, group, until_then, since=membership.ends_on):
            return membership.school
    return None


def seats_governors(group):
    """Whether governors or their clerks sit in `group`."""
    return not set(group.seats).isdisjoint(GOVERNORS)


def _ended_by_closure():
    closed = Membership.objects.filter(ended_with_school=True, school__status=School.Status.CLOSED)
    return closed.filter(ends_on__lte=timezone.localdate(), school__closes_on__lt=timezone.localdate())


def _carries_on(job, group, posts, *, since):
    """Whether the person of `job` is still in `group` by another job, or one of their `posts`, held or offered, is at a
    school that follows or that was still in the group on the day `since`."""
    if not groups_left_with(job).filter(pk=group.pk).exists() or other_jobs_end_on(group, job):
        return True
    elsewhere = (posts.accepted() | posts.not_expired()).filter(school__isnull=False).exclude(school=job.school_id)
    # Such a job may be over by now, as when a term runs out. This closure is then no reason to end anything.
    stayed_in = Membership.objects.filter(group__in=members.drawn_on_by(group)).exclude(ends_on__lte=since)
    if elsewhere.filter(notice_at=None, school__in=stayed_in.values("school")).exists():
        return True
    return job.school_id in Succession.objects.former_schools(list(elsewhere.values_list("school", flat=True)))


def why_organiser_is_needed(post, *, reader):
    """A sentence for `reader` if ending `post` today leaves its group without an organiser, now or once the others have
    left; otherwise empty."""
    if post.job != Job.ORGANISER or not post.accepted_at or post.is_over:
        return ""
    nobody_from = today = timezone.localdate()
    for other in Post.objects.not_ended().accepted().beside(post):
        if other.starts_on <= nobody_from:
            nobody_from = max(nobody_from, _expected_end(other))
    who, who_is = ("you", "You’re") if post.user == reader else (post.user, f"{post.user} is")
    if nobody_from == today:
        return f"{who_is} the last organiser of {post.group}."
    if post.is_held and nobody_from < _expected_end(post):
        return f"Without {who}, {post.group} would have no organiser from {dates.day(nobody_from)}."
    return ""


def _expected_end(office):
    return min(office.ends_on or date.max, office.lapses_on or date.max)


def seats_lost_with(post):
    """The groups of its school to whose meetings the person of `post` is no longer invited without it, though they may
    still work there: a head teacher who goes back to teaching."""
    groups = Group.objects.filter(pk__in=Membership.objects.not_ended().filter(school=post.school_id).values("group"))
    others = _other_jobs(post)

    def keeps_seat(group):
        schools = group.memberships.not_ended().values("school")
        return others.filter(reduce(or_, members.ways_into([group], schools))).exists()

    return [group for group in groups if post.job in group.seats and not keeps_seat(group)]


def offices_of_school(membership):
    """The jobs in the group of `membership` that people of its school have."""
    staff = membership.school.posts.not_ended().values("user")
    offices = membership.group.posts.not_ended().accepted().filter(user__in=staff)
    return offices.select_related("user").order_by("user__name", "pk")


def taking_its_place(membership):
    """The memberships to come of the schools that follow that of `membership`, and no other school of its group."""
    if not membership.ended_with_school:
        return []
    of_group, links = Membership.objects.not_ended().filter(group=membership.group_id), Succession.objects.confirmed()
    merging = of_group.filter(ended_with_school=True).exclude(pk=membership.pk).values("school")
    following = links.filter(predecessor=membership.school_id).values("successor")
    to_come = of_group.filter(school__in=following, starts_on__gt=timezone.localdate(), added_at=None)
    shared = links.filter(predecessor__in=merging).exclude(successor=None).values("successor")
    return to_come.exclude(school__in=shared).select_related("school")


def what_ends_with(membership):
    """Sentences about what ends with `membership`."""
    return [
        "The group can no longer book what it lends",
        "It loses any seats on funding panels",
        "It stops moving up waiting lists, unless a course is also for another group that it’s in",
        *(f"{each.school}, which follows it, won’t join" for each in taking_its_place(membership)),
    ]


def what_stays_after(membership, *, reader):
    """Sentences for `reader` about what has to be ended separately from `membership`."""
    school, group = membership.school, membership.group
    visible = offices_of_school(membership) if reader.has_perm(Permission.GROUP_SEE_PEOPLE, group) else []
    return [
        *(f"{each.user} stays {each.job_in_text} until that role is ended" for each in visible),
        *(f"{school} stays in {part}" for part in members.parts_of(group).joined_by([school])),
    ]
