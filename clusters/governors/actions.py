"""Keep what a council knows of its governors: their terms of office and certificates."""

import copy

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from clusters import history
from clusters.models import Post
from clusters.people import emails
from clusters.people.actions import NOT_YOURSELF, already_ended
from clusters.qualifications import actions as qualifications
from common import constraints, dates
from common.wording import lower_first


@transaction.atomic
def keep(terms, certificates, *, by):
    """Save everything, or nothing. `terms` is {post: what `set_term` takes}; `certificates` are pairs of
    a Qualification to save and the school in whose history it stands."""
    for post, term in terms.items():
        try:
            set_term(post, **term, by=by)
        except ValidationError as refusal:
            raise ValidationError(f"{post.holder}: {refusal.messages[0]}") from refusal
    for certificate, school in certificates:
        qualifications.record(certificate, school=school, by=by)


@transaction.atomic
def set_term(post, *, ends_on=None, starts_on=None, category=None, by):
    """Renew or correct the term of office of `post`: it runs until the day before `ends_on`, and the person is told.
    `starts_on` is since when they serve, at the latest since they were invited; `category`, which type of governor they
    are. What is None stays as it is.

    Raises ValidationError for one's own post, for one that is over, and for a day that has gone.
    """
    if post.user == by:
        raise ValidationError(NOT_YOURSELF)
    post = Post.objects.locked(post)
    if post.is_over:
        raise ValidationError(already_ended(post))
    if ends_on and ends_on <= max(timezone.localdate(), post.starts_on):
        raise ValidationError("The last day of the term must be today or later, and not before it begins.")
    before = copy.copy(post)
    post.starts_on = min(starts_on or post.starts_on, post.latest_start)
    post.ends_on = ends_on or post.ends_on
    post.category = post.category if category is None else category
    is_renewed = before.ends_on and post.ends_on > before.ends_on
    if is_renewed:
        post.notice_at = None
    with constraints.checked(Post):
        post.save(update_fields=["starts_on", "ends_on", "category", "notice_at"])
    if (post.starts_on, post.category) != (before.starts_on, before.category):
        what = lower_first(post.get_category_display() or "governor")
        text = f"recorded {post.holder} as {what} since {dates.day(post.starts_on)}"
        history.record(text, by=by, about=post, school=post.school)
    if post.ends_on != before.ends_on:
        verb = "renewed" if is_renewed else "set"
        text = f"{verb} the term of office of {post.holder} as {post.title}, until {dates.day(post.last_day)}"
        history.record(text, by=by, about=post, school=post.school)
        if post.accepted_at:
            emails.term_set(post, before, by=by)
    return post


@transaction.atomic
def tell_of_term(post):
    """Tell the person of `post` and those who look after their school that the term of office ends: once for each term,
    however many workers try."""
    if Post.objects.with_term_ending().filter(pk=post.pk).update(term_told_on=post.ends_on):
        emails.term_ends(post)
