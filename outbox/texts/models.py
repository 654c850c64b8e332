"""Texts, and the mobile numbers of people who want them."""

import uuid
from datetime import timedelta

from django.conf import settings
from django.db import models
from django.utils import timezone

from outbox.outgoing import Outgoing, OutgoingQuerySet

PERSON = settings.AUTH_USER_MODEL


class Mobile(models.Model):
    """Where someone wants texts. It counts once they have pressed the link that was texted there."""

    user = models.OneToOneField(PERSON, on_delete=models.CASCADE, primary_key=True, related_name="mobile")
    number = models.CharField(max_length=13, help_text="Such as +447700900123")
    confirmed_at = models.DateTimeField(null=True)

    def __str__(self):
        """ "07700 900123"."""
        return f"0{self.number[3:7]} {self.number[7:]}"


class TextQuerySet(OutgoingQuerySet):
    def since_yesterday(self):
        """Those written in the last 24 hours."""
        return self.filter(created_at__gt=timezone.now() - timedelta(days=1))

    def on_their_way(self):
        """Those that Notify took and that may still fail to reach a phone, while that matters."""
        now = timezone.now()
        return self.filter(state=Text.State.SENT, next_try_at__lte=now, expires_at__gt=now)


class Text(Outgoing):
    """One text to one person, to the number that they have when it leaves."""

    EMPTIED = {"body": "", "answer_url": ""}

    recipient = models.ForeignKey(PERSON, on_delete=models.CASCADE, related_name="texts")
    body = models.CharField(max_length=300)
    answer_url = models.CharField(max_length=300, blank=True, help_text="Ends the text, and is removed once it is sent")
    reference = models.UUIDField(default=uuid.uuid4, unique=True)

    objects = TextQuerySet.as_manager()

    class Meta(Outgoing.Meta):
        indexes = [*Outgoing.Meta.indexes, models.Index(fields=["about"], name="text_about")]

    def __str__(self):
        """Leaves out the message, because support staff see this."""
        return f"Text {self.pk}"
