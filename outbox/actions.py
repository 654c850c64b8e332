"""How other apps send emails: `send` what someone must act on, `tell` the rest, `withdraw` what is out of date.

Call these inside the action's transaction: if that is rolled back, nobody is emailed.
"""

import logging
from datetime import timedelta
from itertools import groupby

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import Q, Subquery
from django.utils import timezone

from common import replacing, tasks
from common.wording import cut
from outbox import rendering
from outbox.delivery import deliver
from outbox.models import BAD_ADDRESS, DISTRUSTED, SUMMARY, Email, Hold, News, Text, Unsubscribed, in_a_month, label_of
from outbox.outgoing import row_of

logger = logging.getLogger(__name__)

URGENT_LINE = "outbox/emails/line"
HAS_PUBLIC_PAGE = "clusters.group:"
"""How `News.about` begins for a group, whose page anyone can open."""
A_SECOND_PRESS = timedelta(hours=1)


def send(
    template,
    *,
    to,
    about=None,
    by=None,
    each=None,
    once="",
    may_repeat=False,
    attachments=(),
    reply_to=None,
    expires_at=None,
    day=None,
    include_by=False,
    is_secret=False,
    **context,
):
    """Email the users `to`, or one address of someone without an account, about the row `about`.

    `template` such as "meetings/emails/cancelled" is a Markdown file whose first line is the subject; `context` fills
    it. `each(user)` returns what is different for each reader: more context, or their own `attachments`. People whose
    account is closed get nothing, nor does `by`, who did it, unless `include_by`. Answers go to `by`, or `reply_to`.

    - `once` names a reminder, such as "60 days": it is sent once, however often a task asks.
    - `attachments` are (name, content type, text); `day` is shown as a calendar leaf.
    - After `expires_at`, by default a month, it is no longer worth sending.
    - The text of one that `is_secret`, such as a code to sign in with, is not kept once it is sent. Links that let
      someone in never are.

    An email that repeats the last one about the same thing within the hour is a second press, and is not sent,
    unless it `may_repeat`. Returns False if that leaves nobody to email.
    """
    if isinstance(to, str):
        readers = {to: None}
    else:
        readers = {user.email: user for user in to if user.is_active and (include_by or user != by)}
    context = {"by": by, **context}
    shared = None if each else rendering.subject_and_body(template, context)
    emails = []
    for address, user in readers.items():
        own = each(user) if each else {}
        subject, body = shared or rendering.subject_and_body(template, {**context, **own})
        emails.append(
            Email(
                recipient=user,
                address=address,
                sender=by,
                reply_to=(by.email if by else "") if reply_to is None else reply_to,
                about=label_of(about),
                is_secret=is_secret,
                template=template,
                once=once,
                subject=subject,
                body=body,
                day=day,
                attachments=[list(file) for file in own.get("attachments", attachments)],
                expires_at=expires_at or in_a_month(),
            )
        )
    emails = emails if once or may_repeat else _without_repeats(emails, about)
    Email.objects.bulk_create(emails, ignore_conflicts=bool(once))
    if emails:
        logger.info("%s waits to be sent: %s", template, ", ".join(str(email.message_id) for email in emails))
    transaction.on_commit(lambda: tasks.soon(deliver))
    return bool(emails)


def _without_repeats(emails, about):
    recent = Email.objects.about(about).filter(created_at__gt=timezone.now() - A_SECOND_PRESS).order_by("pk")
    last = {email.address: email for email in recent.filter(address__in=[email.address for email in emails])}
    return [email for email in emails if not (email.address in last and _repeats(email, last[email.address]))]


def _repeats(email, last):
    """Whether `email` says what the `last` one did, and no line for the summary has said something else since."""
    since = News.objects.filter(reader=last.recipient_id, about=last.about, created_at__gt=last.created_at)
    return _words(email) == _words(last) and not since.exists()


def _words(email):
    return email.subject, email.body, email.attachments


def tell(line, *, to, about, url="", title="", must_act=False, day=None, expires_at=None, by=None):
    """Add `line`, such as "Moss Bank agreed its share", to the next daily summary of the users `to`.

    `by`, who did it, isn't told. The line is listed under the name of `about` and links to its page, unless there is
    another `title` or `url`.

    - If people `must_act` on it, it also reaches those who have stopped the summary.
    - If it's about a `day` so near that the summary could come too late, it's emailed now. After `expires_at` that
      email is no longer worth sending.
    """
    readers = {user for user in to if user.is_active and user != by}
    if not must_act:
        readers -= _who_want_no_summary(readers)
    title, url = (title or str(about))[:250], url or about.get_absolute_url()
    if is_urgent(day):
        # Not on behalf of `by`, who may not be allowed to read its title.
        send(URGENT_LINE, to=readers, about=about, expires_at=expires_at, line=line, title=title, url=url)
        # An earlier line may say the opposite, so a summary that has one gets this too.
        waiting = set(News.objects.filter(about=label_of(about)).values_list("reader", flat=True))
        readers = {user for user in readers if user.pk in waiting}
    News.objects.bulk_create(
        News(reader=user, about=label_of(about), title=title, url=url, line=cut(line, 500), must_act=must_act)
        for user in sorted(readers, key=lambda user: user.pk)
    )


def is_urgent(day):
    """Whether `tell` emails news about `day` now."""
    return bool(day) and day <= timezone.localdate() + tasks.A_LONG_WEEKEND


def tell_each(line, readers):
    """`tell` hundreds of people the same `line` about different rows. `readers` is [(user, what it's about)]."""
    line = cut(line, 500)
    without_summary = _who_want_no_summary([user for user, _ in readers])
    News.objects.bulk_create(
        News(reader=user, about=label_of(about), title=str(about)[:250], url=about.get_absolute_url(), line=line)
        for user, about in readers
        if user.is_active and user not in without_summary
    )


def retitle(*, about):
    """Let the lines that haven't gone out stand under the name that the row `about` has now."""
    News.objects.filter(about=label_of(about)).update(title=str(about)[:250])


def take_back(line, *, about, reader=None):
    """Remove `line` about the row `about` from the summaries that haven't gone out, or only from that of `reader`;
    return whether one had it."""
    news = News.objects.filter(about=label_of(about), line=cut(line, 500))
    removed, _ = (news.filter(reader=reader) if reader else news).delete()
    return removed > 0


def take_back_ending(words, *, about, url=""):
    """The same for all lines that end with `words`, or only for those of them that link to `url`."""
    news = News.objects.filter(about=label_of(about), line__endswith=words)
    (news.filter(url=url) if url else news).delete()


def take_back_all(*, about, but=()):
    """Remove all lines about the row `about` from the summaries that haven't gone out, except those of the users
    `but`. Its emails still go."""
    News.objects.filter(about=label_of(about)).exclude(reader__in=but).delete()


def withdraw(*, about, news_url="", but=()):
    """Cancel the emails, texts and news about the row `about` that have not gone out. With `news_url`, news that
    links to another address stays; so do emails of the templates `but`."""
    Email.objects.about(about).exclude(template__in=but).withdraw()
    Text.objects.about(about).withdraw()
    news = News.objects.filter(about=label_of(about))
    (news.filter(url=news_url) if news_url else news).delete()


def forget(*, about):
    """Withdraw what hasn't gone out about a row that is deleted, and keep of its emails only who got one, and when."""
    withdraw(about=about)
    Email.objects.about(about).update(subject="About something that has been deleted", body="")


def replace(text, new, *, pattern_of, about):
    """Write `new` wherever `pattern_of(text)` matches in the emails about the rows `about`, those that were sent
    already too. What has reached someone's mailbox stays there. The caller opens the transaction."""
    for name, written in (("subject", text), ("body", str(rendering.as_typed(text)))):
        replacing.replace(Email.objects.about(*about), Email._meta.get_field(name), pattern_of(written), new)


@transaction.atomic
def send_again(email):
    """Queue an email that failed once more. Raises ValidationError if it can't be sent again, also if its reader has
    left a job since: it may no longer be meant for them. Nor can one whose links no longer work."""
    queued = Email.objects.failed().filter(pk=email.pk, sent_at=None).exclude(recipient__is_active=False)
    again = {"state": Email.State.QUEUED, "next_try_at": timezone.now(), "last_error": ""}
    again |= {"attempts": 0, "unconfirmed_attempts": 0}
    if _has_left_since(email) or email.has_dead_links or not queued.update(**again):
        raise ValidationError(f"The email to {email.reader} can’t be sent again. Please contact them.")
    transaction.on_commit(lambda: tasks.soon(deliver))


def _has_left_since(email):
    """Whether its reader has left a job since `email` was written, other than the one that it's about."""
    ended = _jobs_left_since(email.created_at, email.recipient) if email.recipient else ()
    return any(label_of(post) != email.about for post in ended)


def _jobs_left_since(moment, user):
    since = (timezone.localdate(moment), timezone.localdate())
    return user.posts.filter(ends_on__range=since).exclude(accepted_at=None)


@transaction.atomic
def release(*, sent_until=None):
    """Let emails go out again after a backup was restored. Those queued before `sent_until` are dropped: the original
    has sent them. Of those queued since the restore, it can only have sent those that the portal itself sends
    `once`, such as reminders. Return how many were dropped."""
    restored = Q(created_at__lt=Subquery(Hold.objects.order_by("-since").values("since")[:1]))
    sent = Email.objects.filter(restored | Q(sender=None) & ~Q(once=""))
    number = sent.filter(created_at__lt=sent_until).withdraw() if sent_until else 0
    Text.objects.withdraw()  # they were for that day
    Hold.objects.all().delete()
    transaction.on_commit(lambda: tasks.soon(deliver))
    return number


@transaction.atomic
def summarise(user, *, until):
    """Send `user` the news from before `until`, grouped by topic. Topics that they must act on come first.

    Someone who has left a job meanwhile gets none about what they can no longer open, unless they must act on it: an
    action stays theirs."""
    news = list(News.objects.filter(reader=user, created_at__lt=until).select_for_update().order_by("about", "pk"))
    topics = [list(lines) for _, lines in groupby(news, key=lambda item: item.about)]
    if news and _jobs_left_since(min(item.created_at for item in news), user).exists():
        topics = [kept for lines in topics if (kept := _without_closed_pages(lines, user))]
    topics.sort(key=lambda lines: not any(item.must_act for item in lines))
    if topics:
        template = SUMMARY if wants_summary(user) else "outbox/emails/to_check"
        send(template, to=[user], about=user, topics=topics, others=len(topics) - 1)
    News.objects.filter(pk__in=[item.pk for item in news]).delete()


def _without_closed_pages(lines, user):
    """`lines`, all about one row, without those that lead to its pages if `user` can no longer open them."""
    row = None if lines[0].about.startswith(HAS_PUBLIC_PAGE) else row_of(lines[0].about)
    if not getattr(row, "MAY_SEE", None) or not hasattr(row, "get_absolute_url") or user.has_perm(row.MAY_SEE, row):
        return lines
    return [item for item in lines if item.must_act or not item.url.startswith(row.get_absolute_url())]


def wants_summary(user):
    """Whether `user` gets the daily summary, as everyone does who has not stopped it."""
    return not _who_want_no_summary([user])


def _who_want_no_summary(users):
    """Those of `users` who have stopped the daily summary."""
    stopped = set(Unsubscribed.objects.filter(user__in=users).values_list("user", flat=True))
    return {user for user in users if user.pk in stopped}


@transaction.atomic
def choose_summary(user_id, *, is_wanted):
    """Send the user a daily summary, or none. News that they must act on comes either way."""
    if is_wanted:
        Unsubscribed.objects.filter(user=user_id).delete()
    else:
        Unsubscribed.objects.get_or_create(user_id=user_id)
        News.objects.filter(reader=user_id, must_act=False).delete()


def record_bounce(bounce):
    """Save that the emails which `bounce` names didn't arrive."""
    sent = Email.objects.filter(message_id__in=bounce.message_ids, state=Email.State.SENT)
    why = DISTRUSTED if bounce.is_distrusted else BAD_ADDRESS
    sent.update(state=Email.State.FAILED, last_error=why)
