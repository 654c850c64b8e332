"""Post a council's notice to groups, and withdraw it."""

from collections import Counter

from django.db import transaction
from django.utils import timezone

from clusters import history, members
from common import constraints, dates
from outbox import actions as outbox
from partnerships.notices.models import Notice


@transaction.atomic
def post(notice, groups, *, by):
    """Post `notice` to `groups` and tell their people. It replaces an expired one with the same title."""
    if expired := Notice.objects.of_authority(notice.authority).expired().filter(title=notice.title).first():
        withdraw(expired, by=by)
    notice.posted_by = by
    constraints.save(notice)
    notice.groups.set(groups)
    _record("posted", notice, by=by)
    outbox.tell(
        f"News from {notice.authority}",
        to=members.who_is_told(*groups),
        about=notice,
        must_act=outbox.is_urgent(notice.ends_on),
        day=notice.ends_on,
        expires_at=notice.ends_on and dates.midnight(notice.ends_on),
        by=by,
    )
    return notice


@transaction.atomic
def withdraw(notice, *, by):
    """Hide `notice` from everyone but the authority's officers."""
    if Notice.objects.not_withdrawn().filter(pk=notice.pk).update(withdrawn_at=timezone.now()):
        outbox.withdraw(about=notice)
        _record("withdrew", notice, by=by)


def follow_groups(authority, *, otherwise):
    """Give each notice of `authority`, which has ended, to the authority where most of its groups are now, or else to
    `otherwise`. The caller opens the transaction."""
    notices = list(Notice.objects.filter(authority=authority).prefetch_related("groups"))
    taken = set(Notice.objects.not_withdrawn().exclude(authority=authority).values_list("authority", "title"))
    for notice in notices:
        there = Counter(group.authority_id for group in notice.groups.all())
        notice.authority_id = there.most_common(1)[0][0] if there else otherwise.pk
        if not notice.withdrawn_at and (notice.authority_id, notice.title) in taken:
            behind = f" ({authority})"
            notice.title = f"{notice.title[: 150 - len(behind)]}{behind}"
    Notice.objects.bulk_update(notices, ["authority", "title"])


def _record(verb, notice, *, by):
    """A line for the authority and one for each group."""
    text = f"{verb} the notice “{notice}”"
    history.record(text, by=by, authority=notice.authority, about=notice)
    for group in notice.groups.all():
        history.record(text, by=by, group=group, about=notice)
