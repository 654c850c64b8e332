"""How the people of a school move to those that follow it. The caller opens the transaction."""

from datetime import date

from django.db.models import Exists, OuterRef, Q, Value
from django.db.models.functions import Greatest
from django.utils import timezone

from clusters.models import Post
from clusters.people import actions as posts
from clusters.periods import TIME_TO_FINISH
from clusters.permissions.roles import BUDGET_HOLDERS


def who_may_move(school, *, stays_open):
    """The posts at `school` whose people can be invited to a school that follows it. One that `has_moved` ends, or has
    ended, only because they went to another school of the same split."""
    moved = _moved(school, user=OuterRef("user"), job=OuterRef("job"), starts_on=OuterRef("ends_on"))
    held = school.posts.accepted().annotate(has_moved=Exists(moved))
    return held.not_ended() if stays_open else held.not_ended() | held.filter(has_moved=True)


def _moved(school, **same):
    """Posts at the schools that were already confirmed to follow `school`."""
    return Post.objects.not_ended().filter(school__in=school.successions.confirmed().values("successor"), **same)


def invite(held, days, *, stays_open, by):
    """Invite the person of each post in `held` to the same one at each school from its day of `days`, and end the old
    ones on the first of them, but for those who have a closed school's business to finish. A school that `stays_open`
    has no such business."""
    for post in held if days else ():
        has_business = post.job in BUDGET_HOLDERS and not stays_open
        # Where a school splits and one of the new ones was confirmed before, the old school's leaders are finishing.
        is_finishing = has_business and post.school.successions.replacing().exists()
        first = max(min(days.values()), post.starts_on)
        # The others have moved already, and taken the rest of their term with them.
        lasts = _moved(post.school, user=post.user_id, job=post.job, starts_on=post.ends_on).first() or post
        if lasts.ends_on and lasts.ends_on <= first:
            continue
        ends_on, notice_at = (None, None) if is_finishing else (lasts.ends_on, lasts.notice_at)
        if not has_business:  # a term of office goes on at the new school
            post.ends_on = post.term_told_on = min(first, post.ends_on or first)
        elif not post.school.closes_on:  # the register may say so later
            post.ends_on = min(post.ends_on or date.max, max(first, timezone.localdate()) + TIME_TO_FINISH)
        post.save(update_fields=["ends_on", "term_told_on"])  # first, because the invitation says when it ends
        for school, day in days.items():
            has_it = school.posts.filter(Q(ends_on=None) | Q(ends_on__gt=day), user=post.user_id, job=post.job).exists()
            if not has_it and not (ends_on and ends_on <= day):
                term = {"starts_on": max(day, post.starts_on), "ends_on": ends_on, "notice_at": notice_at}
                person = {"email": post.user.email, "name": post.user.name}
                posts.offer(school, job=post.job, category=post.category, **person, **term, by=by)


def leave_time_to_finish(school, first):
    """End the posts of those who lead `school` some months after the day `first`, whether or not they move across."""
    ends_on = max(first, timezone.localdate()) + TIME_TO_FINISH
    leaders = school.posts.filter(Q(ends_on=None) | Q(ends_on__gt=ends_on), job__in=BUDGET_HOLDERS)
    leaders.update(ends_on=Greatest("starts_on", Value(ends_on)))
