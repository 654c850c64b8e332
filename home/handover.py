"""What someone needs who takes over from the last head teacher or business manager of a school."""

from datetime import timedelta

from django.db.models import Exists, OuterRef
from django.utils import timezone

import training.home
from clusters.models import Group, Post
from clusters.permissions.roles import BUDGET_HOLDERS, roles_of
from clusters.permissions.table import Job, Permission
from common.todo import AT_MOST
from documents.models import Document
from home import person
from ledger.models import Recharge, Share
from meetings import home as meetings
from meetings.models import Decision

NEW_FOR = timedelta(days=60)
"""So long the home page leads to it."""
GROUPS = 12
DECISIONS = 10
NOTES = 3
ACTING_FOR = timedelta(days=366)
"""Earlier notes are shown too where the last person stayed for less than this: they may only have been acting."""


def schools_taken_over_by(user):
    """The schools at which `user` followed someone else in the last two months, the latest first."""
    schools = [school for school, day in roles_of(user).since.items() if day > timezone.localdate() - NEW_FOR]
    if not schools:
        return []
    mine = Post.objects.current().filter(user=user, school__in=schools, job__in=BUDGET_HOLDERS).select_related("school")
    posts = mine.filter(Exists(_former(OuterRef("school"), OuterRef("job"), user))).order_by("-starts_on", "pk")
    return list(dict.fromkeys(post.school for post in posts))


def page_of(school, user):
    """All that the template needs, as `user` may see it."""
    job = Job.HEAD if Job.HEAD in roles_of(user).jobs[school.pk] else Job.SBM
    groups = list(Group.objects.where(user, may=Permission.GROUP_SEE_PEOPLE).active().joined_by([school])[:GROUPS])
    ahead = meetings.next_meetings(user)
    diary = sorted([*meetings.diary(ahead), *training.home.diary(user)], key=lambda entry: entry.starts_at)
    runs_groups = Post.objects.current().accepted().in_groups().filter(group__in=groups).exclude(user=user)
    colleagues = Post.objects.current().accepted().filter(school=school).exclude(user=user)
    papers = Document.objects.where(user, may=Permission.DOCUMENT_VIEW).filter(group__in=groups)
    to_do = person.to_do_of(user)
    former = list(_former(school, job, user)[:NOTES])
    return {
        "school": school,
        "former": next(iter(former), None),
        "notes": [post for post in former if post.note and former[0].ends_on - post.ends_on < ACTING_FOR],
        "to_do": to_do,
        "is_cut": len(to_do) == AT_MOST,
        "waiting": sum(map(meetings.is_waiting, meetings.open_meetings(user).values())),
        "diary": diary[: person.DATES * 2],
        "decisions": Decision.objects.recent_for(user, *groups).with_groups()[:DECISIONS],
        "recharges": Recharge.objects.unpaid().payable_by([school]).for_listing(),
        "shares": Share.objects.asked().of_school(school).with_answers().for_listing(),
        "documents": papers.latest(),
        "groups": groups,
        "colleagues": colleagues.for_listing(),
        "organisers": runs_groups.for_listing().select_related("group", "user").order_by("group__name", "job"),
        "officers": Post.objects.current().accepted().filter(authority=school.authority).for_listing(),
    }


def _former(school, job, user):
    """The posts of those who had `job` at `school`, the last first, with what they wanted the next person to know."""
    posts = Post.objects.filter(school=school, job=job, accepted_at__isnull=False, ends_on__isnull=False)
    posts = posts.filter(starts_on__lte=timezone.localdate())
    return posts.not_called_off().exclude(user=user).select_related("user").order_by("-ends_on", "-pk")
