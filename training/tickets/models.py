"""Tickets: who comes to an event, or waits for a place, and which parts of the day they chose."""

from django.conf import settings
from django.core import signing
from django.db import models
from django.db.models import Exists, OuterRef, Q
from django.db.models.functions import Coalesce
from django.urls import reverse
from django.utils import timezone

from clusters.models import Post, School
from common.links import absolute
from outbox.tokens import is_signed_by


class TicketQuerySet(models.QuerySet):
    def for_page(self):
        related = ("event__course__group__authority", "event__session", "user", "place__school")
        return self.select_related(*related)

    def with_token(self, token):
        """The ticket to which the link in its owner's email leads; None if it doesn't work (any more)."""
        number = token.partition(":")[0]
        tickets = self.for_page().exclude(user__is_active=False)
        ticket = tickets.filter(pk=number).first() if number.isdecimal() and len(number) < 19 else None
        return ticket if ticket and is_signed_by(ticket.signer, token) else None

    def of_person(self, user):
        """Also one that they booked as a guest before their account had that address."""
        return self.filter(Q(user=user) | Q(user=None, email=user.email, confirmed_at__isnull=False))

    def confirmed(self):
        return self.filter(confirmed_at__isnull=False)

    def with_place(self):
        return self.filter(place__isnull=False)

    def waiting(self):
        """Those that wait for a place, in the order in which they get one."""
        waiting = self.confirmed().filter(place=None).exclude(user__is_active=False)
        return waiting.select_related("user").order_by("confirmed_at", "pk")

    def of_leavers(self):
        """Those for members' events to come whose person has left the school that their place counts for. As on
        courses, the people of a school that has closed or become an academy keep theirs."""
        posts = Post.objects.not_ended().filter(user=OuterRef("user"), school=OuterRef("place__school"))
        goes_on = School.objects.going_on().filter(pk=OuterRef("place__school"))
        ahead = self.filter(event__session__starts_at__gt=timezone.now(), event__course__cancelled_at=None)
        return ahead.filter(~Exists(posts), Exists(goes_on), event__is_public=False, user__isnull=False)

    def not_checked_in(self):
        """Those of people who have a place and haven't come, by name."""
        rows = self.filter(place__attendance="").select_related("user")
        return rows.order_by(Coalesce("user__name", "name"), "pk")

    def by_name(self):
        """Of people who have a place."""
        rows = self.with_place().select_related("user", "place__school")
        return sorted(rows, key=lambda ticket: str(ticket).casefold())


class Ticket(models.Model):
    """One person's for one event. Someone without an account confirms it by a link in an email; only then does it
    count. Without a `place` it waits for one.

    It is deleted some weeks after the event (home/personal_data/retention.py). The place stays, and says that someone
    came."""

    event = models.ForeignKey("training.Event", on_delete=models.CASCADE, related_name="tickets")
    place = models.OneToOneField("training.Place", on_delete=models.CASCADE, null=True, related_name="ticket")
    user = models.ForeignKey(settings.AUTH_USER_MODEL, on_delete=models.CASCADE, null=True, related_name="tickets")
    name = models.CharField(max_length=120, blank=True, help_text="Of someone without an account")
    email = models.EmailField(blank=True, help_text="The same")
    organisation = models.CharField(max_length=150, blank=True)
    needs = models.CharField(max_length=300, blank=True, help_text="What they eat, or need to take part")
    asked_at = models.DateTimeField(default=timezone.now)
    confirmed_at = models.DateTimeField(null=True)

    objects = TicketQuerySet.as_manager()

    class Meta:
        constraints = [
            models.CheckConstraint(
                condition=Q(user__isnull=False, email="") | Q(user=None) & ~Q(email="") & ~Q(name=""),
                name="ticket_of_a_known_person",
            ),
            models.CheckConstraint(
                condition=Q(place=None) | Q(confirmed_at__isnull=False), name="ticket_confirmed_before_it_has_a_place"
            ),
            models.UniqueConstraint(fields=["event", "user"], name="ticket_once_for_a_user"),
            models.UniqueConstraint(fields=["event", "email"], name="ticket_once_for_an_email", condition=~Q(email="")),
        ]

    def __str__(self):
        return str(self.user or self.name)

    def get_absolute_url(self):
        """Lets in whoever has it: only its owner may learn it."""
        return reverse("training:ticket", args=[self.token])

    @property
    def address(self):
        return self.user.email if self.user else self.email

    @property
    def token(self):
        """Lets whoever has it see and change the ticket. It stops working once the person's `link_salt` changes."""
        return self.signer.sign(self.pk)

    @property
    def signer(self):
        return signing.Signer(salt=f"training.ticket{self.user.link_salt if self.user else self.email}")

    @property
    def link(self):
        return absolute(self.get_absolute_url())

    @property
    def comes_from(self):
        """Their school or organisation."""
        return str((self.place and self.place.school) or self.organisation)


class ChoiceQuerySet(models.QuerySet):
    def for_listing(self):
        """In the order of the day."""
        return self.select_related("item").order_by("item__at")


class Choice(models.Model):
    """A part of the day that someone chose. While it is full, they wait."""

    ticket = models.ForeignKey(Ticket, on_delete=models.CASCADE, related_name="choices")
    item = models.ForeignKey("training.ProgrammeItem", on_delete=models.CASCADE, related_name="choices")
    is_waiting = models.BooleanField(default=True)

    objects = ChoiceQuerySet.as_manager()

    class Meta:
        constraints = [models.UniqueConstraint(fields=["ticket", "item"], name="choice_once")]

    def __str__(self):
        return f"{self.ticket}: {self.item}"
