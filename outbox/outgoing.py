"""What emails and texts have in common: they wait in the database, and one worker takes each."""

from datetime import timedelta

from django.apps import apps
from django.conf import settings
from django.contrib.auth import get_user_model
from django.db import models, transaction
from django.db.models import Case, Count, Exists, Q, Value, When
from django.utils import timezone

USEFUL_FOR = timedelta(days=30)


def label_of(row):
    """How emails, invitations and history lines name the `row` they are about: "meetings.meeting:17". Returns a string
    as it is."""
    if row is None or isinstance(row, str):
        return row or ""
    return f"{row._meta.concrete_model._meta.label_lower}:{row.pk}"


def row_of(label):
    """The row of which `label_of` gave `label`; None if it's empty, or the row is gone."""
    model, _, pk = label.partition(":")
    return apps.get_model(model).objects.filter(pk=pk).first() if label else None


def in_a_month():
    return timezone.now() + USEFUL_FOR


class Hold(models.Model):
    """While there is one, nothing goes out: this is a copy of a portal that may still be running, and that has sent
    what was due. `manage.py restore` makes it, `manage.py release_emails` ends it."""

    since = models.DateTimeField(default=timezone.now)

    def __str__(self):
        return f"Emails on hold since {self.since}"


class OutgoingQuerySet(models.QuerySet):
    def about(self, *rows):
        return self.filter(about__in=[label_of(row) for row in rows])

    def to(self, user):
        return self.filter(recipient=user)

    def due(self):
        """Those that should go out now, the one that has waited longest first. None while emails are on hold."""
        now = timezone.now()
        due = self.filter(state=Outgoing.State.QUEUED, next_try_at__lte=now, expires_at__gt=now)
        return due.filter(~Exists(Hold.objects.all())).order_by("next_try_at")

    def not_sent(self):
        return self.filter(state__in=[Outgoing.State.QUEUED, Outgoing.State.FAILED])

    def drop_late(self):
        """Give up those that are no longer worth sending. One that came back was sent in time."""
        late = self.not_sent().filter(expires_at__lte=timezone.now(), sent_at=None)
        return late.update(state=Outgoing.State.EXPIRED, **self.model.EMPTIED)

    def withdraw(self):
        """Cancel those that have not gone out. Return how many. One that bounced stays failed, and expires now."""
        state = Case(When(sent_at=None, then=Value(Outgoing.State.WITHDRAWN)), default=Value(Outgoing.State.FAILED))
        return self.not_sent().update(state=state, expires_at=timezone.now(), **self.model.EMPTIED)

    drop_late.alters_data = withdraw.alters_data = True

    def readers(self):
        """The people to whom those went that were sent."""
        sent = self.filter(state=Outgoing.State.SENT)
        return get_user_model().objects.filter(pk__in=sent.values("recipient"))

    def older_than(self, moment):
        """Those written before `moment` that no longer wait to be sent."""
        return self.filter(created_at__lt=moment).exclude(state=Outgoing.State.QUEUED)

    @transaction.atomic
    def claim(self):
        """Take the next one that is due, for this worker alone; None when there is none.

        A worker that dies never says what became of it, so it is due again after OUTBOX_LEASE.
        """
        claimed = self.due().select_related("recipient").select_for_update(skip_locked=True, of=("self",)).first()
        if claimed:
            claimed.attempts += 1
            claimed.next_try_at = timezone.now() + settings.OUTBOX_LEASE
            claimed.save(update_fields=["attempts", "next_try_at"])
        return claimed

    claim.alters_data = True

    def delivery(self):
        """{state: how many}, for outbox/_delivery.html."""
        return dict(self.order_by().values_list("state").annotate(Count("pk")))


class Outgoing(models.Model):
    """Something to one person. It is kept as evidence of who was told."""

    EMPTIED = {"body": ""}
    """What is left of the words of one that isn't sent."""

    class State(models.TextChoices):
        QUEUED = "queued", "On the way"
        SENT = "sent", "Sent"
        FAILED = "failed", "Not delivered"
        EXPIRED = "expired", "Not sent in time"
        WITHDRAWN = "withdrawn", "Not sent: something changed"

    about = models.CharField(max_length=80, blank=True, help_text="Such as meetings.meeting:17")
    state = models.CharField(max_length=10, choices=State, default=State.QUEUED)
    created_at = models.DateTimeField(default=timezone.now)
    expires_at = models.DateTimeField(default=in_a_month)
    next_try_at = models.DateTimeField(default=timezone.now)
    attempts = models.PositiveSmallIntegerField(default=0)
    last_error = models.CharField(max_length=500, blank=True)
    sent_at = models.DateTimeField(null=True)

    class Meta:
        abstract = True
        constraints = [
            models.CheckConstraint(
                condition=Q(state__in=["queued", "sent", "failed", "expired", "withdrawn"]),
                name="%(class)s_state_is_known",
            ),
            models.CheckConstraint(
                condition=Q(sent_at__isnull=False) | ~Q(state="sent"), name="%(class)s_that_was_sent_says_when"
            ),
        ]
        indexes = [
            models.Index(fields=["next_try_at"], name="%(class)s_due", condition=Q(state="queued")),
            models.Index(fields=["expires_at"], name="%(class)s_expires", condition=Q(state__in=["queued", "failed"])),
        ]
