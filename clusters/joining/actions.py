"""Invite many people at once, remind those who haven't answered, and join by the link of an invitation."""

from datetime import datetime, time

from django.core.exceptions import ValidationError
from django.db import transaction
from django.urls import reverse
from django.utils import timezone

from accounts import actions as accounts
from clusters import members
from clusters.models import Grant, Post
from clusters.people import actions as people
from clusters.people import emails
from common import dates
from outbox import actions as outbox
from outbox.models import label_of


@transaction.atomic
def invite_all(invitations, *, to_resend=(), by):
    """Invite everyone, or nobody. Each of `invitations` is what `people.actions.offer` takes. `to_resend` has the posts
    of those who were invited before, by (place, job, email)."""
    for each in invitations:
        try:
            if (key := (each["place"], each["job"], each["email"])) in to_resend:
                people.resend(to_resend[key], by=by)
            else:
                people.offer(**each, by=by)
        except ValidationError as refusal:
            raise ValidationError(f"{each['name'] or each['email']}: {refusal.messages[0]}") from refusal
    return len(invitations)


@transaction.atomic
def remind(post):
    """Send the person of `post`, who hasn't answered, a new link: once for each time that is due, however many workers
    try. If whoever invited them no longer could, or someone else has accepted the job since, those who can invite them
    again are told instead."""
    if not Post.objects.to_remind().filter(pk=post.pk).update(reminded_at=timezone.now()):
        return
    if post.problem or people.is_overtaken(post):
        return  # it couldn't be accepted
    if members.why_not_in_force(post):
        line = f"{post.offered_by} can no longer make {post.holder} {post.title}. Invite them again if that’s right"
        _tell_who_could_invite(line, post)
    elif not Post.objects.not_replaced().filter(pk=post.pk).exists():  # we can't tell whether they share the job
        line = f"{post.holder} hasn’t accepted the role of {post.title}, but someone else has"
        _tell_who_could_invite(f"{line}. Withdraw the invitation, or send it again if it’s still right", post)
    else:
        person, until = post.user, datetime.combine(post.last_day_to_accept, time.max, dates.LONDON)
        _, token = accounts.invite(
            person.email, person.name, purpose=post.title, about=post, until=until, by=post.offered_by
        )
        emails.invitation(post, token=token, by=post.offered_by, is_reminder=True)


@transaction.atomic
def tell_of_expired(post):
    """Tell whoever invited the person of `post` and those who can do it again, once. The portal doesn't do it: after so
    long, someone else may have got the job."""
    if Post.objects.expired_by_first_week().filter(pk=post.pk).update(reminded_at=timezone.now()):
        line = f"{post.holder} was to be {post.title} from {dates.day(post.starts_on)}, but didn’t accept in time"
        _tell_who_could_invite(f"{line}. If that’s still right, they must be invited again", post)


def _tell_who_could_invite(line, post):
    if not post.place.is_closed:
        url = reverse("clusters:people", args=[post.school_id]) if post.school else ""
        outbox.tell(line, to=emails.who_could_invite(post), about=post.place, url=url, must_act=True)


def remind_all(authority, *, by):
    """Invite everyone again who was invited to lead a school of `authority` and hasn't joined; return how many.
    Whoever got an email about it in the last day isn't bothered."""
    posts = list(Post.objects.unanswered_heads_of(authority, but=by))
    for post in posts:
        people.resend(post, by=by)
    return len(posts)


@transaction.atomic
def join(invitation, *, name, password):
    """Create the account of the invited person, with the post that the `invitation` is for; return them. What else they
    are invited to waits for their answer. Raises ValidationError if the invitation can't be used."""
    if post := post_of(invitation):
        # Lock it before the person, as everywhere. `locked()` would fail if erasing them has just deleted it.
        Post.objects.select_for_update(no_key=True).filter(pk=post.pk).first()
    elif refusal := why_too_late(invitation):
        raise ValidationError(refusal)
    user = accounts.accept(invitation, name=name, password=password)
    if post:
        people.accept(post, by=user)
    return user


def post_of(invitation):
    """The offered post that `invitation` is for; None if it's for something else."""
    return next((each for each in Post.objects.offered_to(invitation.user) if label_of(each) == invitation.about), None)


def accept_until(invitation):
    """The last moment to accept `invitation`, in words. A grant may end before the link expires."""
    grant = Grant.objects.labelled(invitation.about).first()
    if grant and grant.ends_on and dates.midnight(grant.ends_on) < invitation.expires_at:
        return dates.day(grant.last_day)
    return dates.moment(invitation.expires_at)


def why_too_late(invitation):
    """Says so if the post or grant that `invitation` is for has ended before its link expires; else empty."""
    if (grant := Grant.objects.labelled(invitation.about).first()) and grant.is_over:
        return f"You could read {grant.subject} until {dates.day(grant.last_day)}. Ask for a new invitation."
    post = Post.objects.labelled(invitation.about).first()
    return post.problem if post and post.is_over else ""
