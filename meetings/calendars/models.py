"""The private address of a person's meetings, for their calendar program, and that of their own calendar."""

import hashlib
import secrets
from contextlib import suppress

from cryptography.exceptions import InvalidTag
from cryptography.hazmat.primitives.ciphers.aead import AESGCM
from django.conf import settings
from django.db import models
from django.utils import timezone

NONCE = 12
"""Bytes before what is encrypted, without which the same address would look the same twice."""


def hash_of(token):
    return hashlib.sha256(token.encode()).hexdigest()


class CalendarAddressQuerySet(models.QuerySet):
    def of_person(self, user):
        return self.filter(user=user)

    def with_token(self, token):
        """The address that `token` opens, if its person still has an account; or None."""
        found = self.filter(user__is_active=True, user__joined_at__isnull=False, token_hash=hash_of(token))
        return found.select_related("user").first()

    def add(self, user, about=""):
        """Give `user` another address and return its token, which is kept nowhere. `about`: as in the model."""
        token = secrets.token_urlsafe(32)
        self.create(user=user, token_hash=hash_of(token), about=about)
        return token


class CalendarAddress(models.Model):
    """One for each calendar program that its person uses, since only the hash of its token is kept."""

    user = models.ForeignKey(settings.AUTH_USER_MODEL, on_delete=models.CASCADE, related_name="calendar_addresses")
    token_hash = models.CharField(max_length=64, unique=True, editable=False)
    about = models.CharField(
        max_length=60,
        blank=True,
        db_default="",
        default="",
        editable=False,
        help_text="The row whose calendar it is, as emails name it; empty for the person’s meetings",
    )
    created_at = models.DateTimeField(default=timezone.now)

    objects = CalendarAddressQuerySet.as_manager()

    def __str__(self):
        return f"Calendar address of {self.user}"


class OwnCalendarQuerySet(models.QuerySet):
    def of_person(self, user):
        return self.filter(user=user)

    def keep(self, own):
        """Save `own` in place of what its person gave us before."""
        self.update_or_create(user=own.user, defaults={"encrypted": own.encrypted})


class OwnCalendar(models.Model):
    """Where a person's own calendar can be read. Whoever knows the address can read it: it is encrypted, and shown to
    nobody again. Nothing else of the calendar is kept."""

    user = models.OneToOneField(settings.AUTH_USER_MODEL, on_delete=models.CASCADE, related_name="own_calendar")
    encrypted = models.BinaryField()

    objects = OwnCalendarQuerySet.as_manager()

    def __str__(self):
        return f"Own calendar of {self.user}"

    @property
    def address(self):
        """Empty if the portal's secret key has changed since, and the earlier one is no longer among its settings."""
        encrypted = bytes(self.encrypted)
        for key in (settings.SECRET_KEY, *settings.SECRET_KEY_FALLBACKS):
            with suppress(InvalidTag):
                return _cipher(key).decrypt(encrypted[:NONCE], encrypted[NONCE:], None).decode()
        return ""

    @address.setter
    def address(self, address):
        nonce = secrets.token_bytes(NONCE)
        self.encrypted = nonce + _cipher(settings.SECRET_KEY).encrypt(nonce, address.encode(), None)


def _cipher(key):
    return AESGCM(hashlib.sha256(f"own calendar {key}".encode()).digest())
