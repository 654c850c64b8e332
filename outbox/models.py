"""Emails with what became of them, the news that waits for a daily summary, and who wants no summary."""

import uuid
from datetime import timedelta

from django.conf import settings
from django.contrib.auth import get_user_model
from django.db import models
from django.db.models import Exists, F, Min, OuterRef, Q, Subquery
from django.db.models.functions import Coalesce
from django.utils import timezone

from outbox import rendering
from outbox.outgoing import Hold, Outgoing, OutgoingQuerySet, in_a_month, label_of
from outbox.texts.models import Mobile, Text

__all__ = ["Email", "Hold", "Mobile", "News", "Text", "Unsubscribed", "in_a_month", "label_of"]

TOO_MANY = 5
DISTRUSTED = "Their mail server doesn’t trust the portal’s emails. Tell your IT team."
BAD_ADDRESS = "The address isn’t accepting emails."
SUMMARY = "outbox/emails/summary"


def _sent_to_new_address():
    same = Email.objects.filter(about=OuterRef("about"), recipient=OuterRef("recipient"), subject=OuterRef("subject"))
    return Exists(same.filter(state=Email.State.SENT, pk__gt=OuterRef("pk")).exclude(address=OuterRef("address")))


class EmailQuerySet(OutgoingQuerySet):
    def sent_by(self, user):
        """Those that went out because of what `user` did."""
        return self.filter(sender=user)

    def failed(self):
        """Those that did not arrive and are still worth sending: the same hasn't gone to a new address since."""
        return self.filter(~_sent_to_new_address(), state=Email.State.FAILED, expires_at__gt=timezone.now())

    def with_working_links(self):
        """Those whose reader has the same address still, and whose account hasn't been reset since."""
        is_later = Q(recipient__reset_at=None) | Q(created_at__gte=F("recipient__reset_at"))
        return self.filter(is_later, address=F("recipient__email"))

    def last_to(self, people):
        """The last one that was sent, or failed, to the present address of each of `people`, who are ids."""
        own = Email.objects.filter(recipient=OuterRef("pk"), address=OuterRef("email"))
        last = own.filter(state__in=[Email.State.SENT, Email.State.FAILED]).order_by("-pk").values("pk")[:1]
        return self.filter(pk__in=get_user_model().objects.filter(pk__in=people).values(last=Subquery(last)))

    def delivery(self):
        """{state: how many}, without those that failed and have gone to a new address since."""
        return OutgoingQuerySet.delivery(self.exclude(_sent_to_new_address(), state=Email.State.FAILED))

    def urgent(self):
        """Those that are worth sending for less than an hour, such as a code to sign in with."""
        return self.filter(expires_at__lt=timezone.now() + timedelta(hours=1))

    def have_moved_since(self, moment):
        """Whether the email ahead of those that are due left after `moment`: some servers take only 30 a minute."""
        ahead = self.filter(pk__lt=Subquery(self.due().values("pk")[:1]), sent_at__isnull=False).order_by("-pk")
        return self.filter(pk=Subquery(ahead.values("pk")[:1]), sent_at__gt=moment).exists()

    def due_since(self):
        """Since when the longest-waiting email has been due; None when none is."""
        return self.due().order_by().aggregate(since=Min("next_try_at"))["since"]

    def are_refused(self):
        """Whether the mail server took none of the newest emails, which went to too many people for it to be them."""
        in_turn = self.filter(sent_at__isnull=False, is_secret=False)  # codes to sign in with go ahead of older ones
        newest_sent = in_turn.order_by("-pk").values("pk")[:1]
        refused = self.filter(Q(state=Email.State.FAILED) | Q(state=Email.State.QUEUED, attempts__gt=3))
        refused = refused.exclude(recipient=None)  # anyone can type a guest's address
        since = refused.filter(pk__gt=Coalesce(Subquery(newest_sent), 0))
        return since.order_by().values("address").distinct().count() >= TOO_MANY

    def in_short(self):
        """Newest first, with only the recipient and the subject."""
        named = ("address", "subject", "recipient__name", "recipient__email")
        return self.select_related("recipient").only(*named).order_by("-pk")

    def for_listing(self):
        """Newest first, without the texts."""
        return self.select_related("recipient").defer("body", "attachments").order_by("-pk")

    def failed_for_listing(self):
        """The `failed` ones, newest first, with the texts, which say whether their links still work."""
        return self.failed().select_related("recipient").defer("attachments").order_by("-pk")


class Email(Outgoing):
    """One email to one person. It is kept as evidence of who was told."""

    recipient = models.ForeignKey(
        settings.AUTH_USER_MODEL, on_delete=models.PROTECT, null=True, related_name="emails", db_index=False
    )
    address = models.EmailField()
    sender = models.ForeignKey(
        settings.AUTH_USER_MODEL, on_delete=models.PROTECT, null=True, related_name="emails_sent", db_index=False
    )
    reply_to = models.EmailField(blank=True)
    template = models.CharField(max_length=80)
    once = models.CharField(max_length=80, blank=True, help_text="Which reminder it is, such as “60 days”")
    subject = models.CharField(max_length=250)
    body = models.TextField(help_text="In Markdown. Links that let someone in are removed once it is sent")
    is_secret = models.BooleanField(default=False, help_text="The text is not kept once it is sent")
    day = models.DateField(null=True, help_text="Shown as a calendar leaf beside the first heading")
    attachments = models.JSONField(default=list, help_text="[name, content type, text] of each")
    message_id = models.UUIDField(default=uuid.uuid4, unique=True)
    unconfirmed_attempts = models.SmallIntegerField(
        default=0, db_default=0, help_text="The mail server didn’t answer, so each may have delivered a copy"
    )

    objects = EmailQuerySet.as_manager()

    class Meta:
        constraints = [
            *Outgoing.Meta.constraints,
            models.UniqueConstraint(
                fields=["about", "address", "template", "once"], name="email_once", condition=~Q(once="")
            ),
        ]
        indexes = [
            *Outgoing.Meta.indexes,
            models.Index(fields=["about", "address"], name="email_about"),
            models.Index(fields=["recipient", "-id"], name="email_recipient"),
            models.Index(fields=["sender", "-id"], name="email_sender"),
        ]

    def __str__(self):
        return f"{self.subject} to {self.address}"

    @property
    def reader(self):
        """How the sender knows whoever gets it. Needs `recipient`."""
        return str(self.recipient or self.address)

    @property
    def came_back(self):
        """Whether it left and could not be delivered. Its links are gone, so it can't be sent again."""
        return self.state == self.State.FAILED and self.sent_at is not None

    @property
    def was_distrusted(self):
        """Whether it came back because of who sent it, so that the address may be right."""
        return self.last_error == DISTRUSTED

    @property
    def has_bad_address(self):
        """Whether its address was refused, at once or by a report that came back."""
        return self.state == self.State.FAILED and self.last_error.startswith(BAD_ADDRESS)

    @property
    def why_failed(self):
        """For whoever caused it. Support reads the mail server's own words, in `last_error`."""
        if self.was_distrusted:
            return DISTRUSTED
        return BAD_ADDRESS if self.has_bad_address else "The mail server didn’t take it."

    @property
    def has_new_address(self):
        """Whether its reader's address has changed since. Needs `recipient`."""
        return bool(self.recipient) and self.recipient.email != self.address

    @property
    def has_dead_links(self):
        """Whether it has links that were signed for an address that its reader no longer has, or before their account
        was reset. Needs `recipient`."""
        reset_at = self.recipient and self.recipient.reset_at
        is_outdated = self.has_new_address or bool(reset_at and self.created_at < reset_at)
        return is_outdated and rendering.without_secrets(self.body) != self.body

    @property
    def can_be_refused(self):
        return self.template == SUMMARY

    @property
    def text(self):
        return rendering.text_of(rendering.without_secrets(self.body))


class News(models.Model):
    """One line of someone's next daily summary."""

    reader = models.ForeignKey(settings.AUTH_USER_MODEL, on_delete=models.CASCADE, related_name="+")
    about = models.CharField(max_length=80, db_index=True)
    title = models.CharField(max_length=250)
    url = models.CharField(max_length=250)
    line = models.CharField(max_length=500)
    must_act = models.BooleanField(default=False, db_default=False)
    created_at = models.DateTimeField(default=timezone.now)

    def __str__(self):
        return f"{self.title}: {self.line}"


class Unsubscribed(models.Model):
    """Someone who wants no daily summary. Every other email asks its reader for something, so it always comes."""

    user = models.OneToOneField(settings.AUTH_USER_MODEL, on_delete=models.CASCADE, primary_key=True, related_name="+")

    def __str__(self):
        return str(self.user)
